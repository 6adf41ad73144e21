"""Measures a standby under the load of a Kubernetes API server at 1,000 writes per second, over a link with a round trip
of 40 ms. The follower and the switch run at the site of the standby. Nothing else should use the machine.

The lag of a write counts from when it was sent to the source until a watcher of the standby has its event.
The exit code is 1 if something has failed. A missed goal does not change it.
"""

import argparse
import contextlib
import http.client
import itertools
import json
import subprocess
import threading
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import load
import sites
from cluster import Cluster, Setup, cpu_seconds
from main import describe, positive
from members import Failure
from relay import Relay
from report import Report, Row
from sites import Sites, expect, until

RATE = 1000
ROUND_TRIP_SECONDS = 0.04
FLAGS = ["--quota-backend-bytes", 8 * 2**30]
ROWS = [Row(key, label, goal, goal) for key, label, goal in [
    ("rate", "Writes per second that the standby receives", f"≥ {0.95 * RATE:.0f}"),
    ("p50", "Lag at the median, ms", ""),
    ("p99", "Lag at p99, ms", "≤ 1000"),
    ("cpu", "CPU time of the follower for a write, µs", ""),
    ("resume", "After an outage, until the standby moves again, s", ""),
    ("catch-up", "From then until it has caught up, writes per second", f"≥ {3 * RATE}"),
    ("memory", "Peak memory of the follower, MB", "≤ 200"),
    ("switch", "Pause of writes in a switch from MetaStore, s", "≤ 2"),
    ("resume-etcd", "After an outage of etcd's link, until the standby moves again, s", ""),
    ("catch-up-etcd", "From then until it has caught up with etcd, writes per second", f"≥ {3 * RATE}"),
    ("switch-etcd", "Pause of writes in a switch from etcd, s", "≤ 5"),
]]


def call(address: str, path: str, body: object, seconds: float = 60) -> Any:
    """Through the JSON gateway, because starting etcdctl takes too long for a clock."""
    with contextlib.closing(http.client.HTTPConnection(address, timeout=seconds)) as connection:
        connection.request("POST", path, json.dumps(body))
        response = connection.getresponse()
        if response.status != 200:
            raise OSError(f"{path} at {address}: {response.status} {response.read()[:200]!r}")
        return json.load(response)


def revision(cluster: Cluster) -> int:
    return int(call(cluster.endpoints()[0], "/v3/maintenance/status", {})["header"]["revision"])


@contextlib.contextmanager
def writes(cluster: Cluster) -> Iterator[subprocess.Popen[bytes]]:
    """A load whose calls may fail. It does not compact, since an outage is shorter than Kubernetes' five minutes."""
    command = [cluster.setup.load, "-endpoints", ",".join(cluster.endpoints()), "-rate", str(RATE),
               "-duration", "1h", "-compact", "1h"]
    with (cluster.directory / "writes.log").open("wb") as log, subprocess.Popen(command, stdout=log, stderr=log) as process:
        try:
            yield process
        finally:
            process.kill()


def measure_lag(both: Sites, warm_up: int, seconds: int) -> None:
    target, end = both.target, warm_up + seconds
    with (load.kubeload(both.source, ["-rate", RATE], end + 1) as (written, _),
          load.kubeload(target, ["-lag", "-at", f"{warm_up}s", "-at", f"{end}s"], end) as (line, _)):
        line()
        before = cpu_seconds(both.follower.pid())
        window = line()
        used = cpu_seconds(both.follower.pid()) - before
        written()
    if not window["count"]:
        raise Failure("the standby has received no write")
    target.add("rate", window["perSecond"])
    target.add("p50", window["p50Millis"])
    target.add("p99", window["p99Millis"])
    target.add("cpu", 1e6 * used / window["count"])


def measure_outage(both: Sites, relay: Relay, seconds: int, row: str = "") -> None:
    """The load goes on while the standby catches up."""
    source, target = both.source, both.target
    relay.redirect(dict.fromkeys(both.link))
    time.sleep(seconds)
    stopped_at, repaired = revision(target), time.monotonic()
    relay.redirect(dict(zip(both.link, source.endpoints(), strict=True)))
    until("the standby moves again", lambda: revision(target) > stopped_at)
    resumed, resumed_at = time.monotonic(), revision(target)
    until("the standby has caught up", lambda: revision(source) - revision(target) < RATE / 2)
    target.add(f"resume{row}", resumed - repaired)
    target.add(f"catch-up{row}", (revision(target) - resumed_at) / (time.monotonic() - resumed))


def measure_switch(both: Sites, others: subprocess.Popen[bytes]) -> float:
    """The longest time without a write, for a client that tries the standby when the source fails."""
    acknowledged: list[tuple[float, int, Cluster]] = []
    over = threading.Event()

    def write() -> None:
        for cluster in itertools.cycle([both.source, both.target]):
            with contextlib.suppress(OSError, http.client.HTTPException):
                while not over.wait(0.01):
                    answer = call(cluster.endpoints()[0], "/v3/kv/put", {"key": "cHJvYmU="}, seconds=1)
                    acknowledged.append((time.monotonic(), int(answer["header"]["revision"]), cluster))
                return
            # Its writers do not back off, and would take the cores for requests that fail.
            others.kill()

    writer = threading.Thread(target=write)
    writer.start()
    try:
        until("the source is written to", lambda: acknowledged)
        both.switch()
        until("the new primary is written to", lambda: acknowledged[-1][2] is both.target)
    finally:
        over.set()
        writer.join()
    pairs = list(itertools.pairwise(acknowledged))
    expect("revisions that went back", [(before[1], after[1]) for before, after in pairs if after[1] <= before[1]], [])
    return max(after[0] - before[0] for before, after in pairs)


@contextlib.contextmanager
def two_sites(source: Cluster, target: Cluster, members: int) -> Iterator[tuple[Sites, Relay]]:
    source.start(members)
    target.start(members)
    source.etcdctl("put", "first", "")
    with contextlib.closing(Relay(ROUND_TRIP_SECONDS)) as relay:
        both = Sites(source, target, [relay.to(address) for address in source.endpoints()])
        with both.following():
            yield both, relay


def measure(setup: Setup, report: Report, options: argparse.Namespace) -> None:
    report.facts = describe(setup)
    storage, seconds = options.storage, options.seconds
    with (Cluster(setup, report, storage, FLAGS) as source, Cluster(setup, report, storage, FLAGS) as target,
          two_sites(source, target, options.members) as (both, relay)):
        measure_lag(both, seconds * 3 // 2, seconds)
        with writes(source) as others:
            measure_outage(both, relay, max(2, seconds // 2))
            target.add("memory", both.follower.resident_bytes(peak=True) / 1e6)
            target.add("switch", measure_switch(both, others))
    with (Cluster(setup, report, "etcd", FLAGS) as source, Cluster(setup, report, storage, FLAGS) as target,
          two_sites(source, target, options.members) as (both, relay), writes(source) as others):
        time.sleep(seconds / 4)
        measure_outage(both, relay, max(2, seconds // 4), "-etcd")
        target.add("switch-etcd", measure_switch(both, others))


def main() -> None:
    parser = argparse.ArgumentParser("standby.sh speed", description=__doc__)
    parser.add_argument("--seconds", type=positive, default=40, metavar="N",
                        help="in which the lag is measured (40); the warm-up takes 1.5 times as long, and the outage half")
    parser.add_argument("--members", type=positive, default=3, metavar="N", help="of each cluster (3)")
    parser.add_argument("--storage", choices=["memory", "rocksdb"], default="rocksdb", help="of MetaStore (rocksdb)")
    for supplied in "--etcd", "--load":
        parser.add_argument(supplied, type=Path, required=True, help=argparse.SUPPRESS)
    options = parser.parse_args()
    sites.run("speed", ROWS, options.etcd, lambda setup, report: measure(setup, report, options), options.load)


if __name__ == "__main__":
    main()
