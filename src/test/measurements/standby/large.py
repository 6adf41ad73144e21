"""Measures a standby and a continuous backup of etcd with much data: the first copy, and a large deletion. Each cluster
has one member. etcd has TLS, users and tokens of five minutes, and the link to it has a round trip of 40 ms.

During the first copy, etcd takes 500 writes per second and compacts every minute. The time of a deletion counts from
when etcd has carried it out.
The exit code is 1 if something has failed. A missed goal does not change it.
"""

import argparse
import contextlib
import http.client
import os
import re
import time
from collections.abc import Iterator
from pathlib import Path

import load
import sites
from cluster import Cluster, Setup, cpu_seconds
from main import describe, positive
from members import Failure, Member
from relay import Relay
from report import Report, Row
from sites import Sites, expect, until

ROUND_TRIP_SECONDS = 0.04
USER = "root:secret"
QUOTA = ["--quota-backend-bytes", 16 * 2**30]
VALUE_BYTES = 2000
# What such a value takes in the pages of etcd's database.
STORED_BYTES = 4400
SECONDS_MAX = 1800
ROWS = [Row(key, label, goal, goal) for key, label, goal in [
    ("database", "The database of etcd, MB", ""),
    ("etcdctl", "For comparison, `etcdctl snapshot save` over the same link, MB per second", ""),
    ("download", "From the start of the follower until it has that file, MB per second", ""),
    ("copy", "Until the standby has loaded it, MB per second", "≥ 50"),
    ("cpu-source", "CPU time until then, s: etcd", ""),
    ("cpu-follower", "The follower", ""),
    ("cpu-standby", "The standby", ""),
    ("caught-up", "From the start until it has caught up, s", ""),
    ("follower", "Peak memory of the follower, MB", "≤ 200"),
    ("base", "From the start of the agent until it has stored a base of that size, MB per second", "≥ 50"),
    ("agent", "Peak memory of the agent, MB", "≤ 200"),
    ("deletion-standby", "A deletion is in the standby after, s", "≤ 30"),
    ("deletion-backup", "It is in the backup after, s", "≤ 30"),
    ("deletion-follower", "Peak memory of the follower with it, MB", "≤ 200"),
    ("deletion-agent", "Peak memory of the agent with it, MB", "≤ 200"),
]]


def metric(process: Member, name: str) -> float:
    """0 while the process starts."""
    process.pid()
    with contextlib.suppress(OSError), contextlib.closing(http.client.HTTPConnection(process.client)) as connection:
        connection.request("GET", "/metrics")
        found = re.search(rf"(?m)^metastore_{name} (.*)", connection.getresponse().read().decode())
        return float(found[1]) if found else 0
    return 0


@contextlib.contextmanager
def two_sites(setup: Setup, report: Report, keys: int, value_bytes: int) -> Iterator[Sites]:
    secret = setup.scratch / "token.key"
    secret.write_bytes(os.urandom(32))
    tokens = ["--auth-token", f"jwt,priv-key={secret},sign-method=HS256,ttl=5m"]
    with (Cluster(setup, report, "etcd", [*QUOTA, *tokens], tls=True) as source,
          Cluster(setup, report, "rocksdb", QUOTA) as target, contextlib.closing(Relay(ROUND_TRIP_SECONDS)) as relay):
        source.start(1)
        target.start(1)
        report.say(f"filling etcd with {keys:,} values of {value_bytes:,} bytes …")
        load.once(source, "-fill", keys, "-size", value_bytes, seconds=SECONDS_MAX)
        # The load signs in with its certificate.
        for user in USER, "client:unused":
            source.etcdctl("user", "add", user)
            source.etcdctl("user", "grant-role", user.partition(":")[0], "root")
        source.etcdctl("auth", "enable")
        both = Sites(source, target, [relay.to(address) for address in source.endpoints()], USER)
        try:
            yield both
        finally:
            both.follower.kill()


@contextlib.contextmanager
def backing_up(both: Sites) -> Iterator[Member]:
    """Gives an agent that has stored its first base."""
    target, files = both.target, both.source.certificates or Path()
    agent = Member("agent", target.directory, target.ports)
    agent.start([target.setup.server, "backup", "run", agent.data, "--allow-unencrypted", "--endpoints", f"https://{both.link[0]}",
                 "--cacert", files / "ca.crt", "--cert", files / "client.crt", "--key", files / "client.key", "--user", USER,
                 "--work-dir", target.directory, "--listen-metrics-url", f"http://{agent.client}"], target.environment)
    try:
        until("there is a base", lambda: metric(agent, "backup_ready"), SECONDS_MAX)
        yield agent
    finally:
        agent.kill()


def measure_first_copy(both: Sites) -> None:
    source, target, follower = both.source, both.target, both.follower

    def megabytes() -> float:
        return int(source.status()["dbSize"]) / 1e6

    with load.kubeload(source, ["-rate", 500, "-compact", "1m", "-at", "1s"], 2 * SECONDS_MAX) as (line, stop):
        line()
        target.add("database", megabytes())
        size, began = megabytes(), time.monotonic()
        source.etcdctl("snapshot", "save", target.directory / "etcdctl.db", at=both.link[0])
        target.add("etcdctl", size / (time.monotonic() - began))
        (target.directory / "etcdctl.db").unlink()
        size = megabytes()
        began, source_cpu, target_cpu = time.monotonic(), source.cpu_seconds(), target.cpu_seconds()
        both.start_follower()
        until("the follower has the file", lambda: follower.pid() and "loading revision" in follower.log.read_text(), SECONDS_MAX)
        target.add("download", size / (time.monotonic() - began))
        until("the standby has its copy", lambda: metric(follower, "follower_revision") > 1, SECONDS_MAX)
        target.add("copy", size / (time.monotonic() - began))
        target.add("cpu-source", source.cpu_seconds() - source_cpu)
        target.add("cpu-follower", cpu_seconds(follower.pid()))
        target.add("cpu-standby", target.cpu_seconds() - target_cpu)
        until("the standby has caught up", lambda: metric(follower, "follower_lag_seconds") < 2, SECONDS_MAX)
        target.add("caught-up", time.monotonic() - began)
        target.add("follower", follower.resident_bytes(peak=True) / 1e6)
        expect("snapshots for the first copy", follower.log.read_text().count("taking a snapshot"), 1)
        follower.kill()
        size, began = megabytes(), time.monotonic()
        with backing_up(both) as agent:
            target.add("base", size / (time.monotonic() - began))
            target.add("agent", agent.resident_bytes(peak=True) / 1e6)
        stop()


def measure_deletion(both: Sites, keys: int) -> None:
    target = both.target
    both.follow()
    with backing_up(both) as agent:
        count = ["get", "--prefix", "/registry/", "--limit", 1]
        expect("keys", both.source.ask(*count)["count"], keys)
        revision = both.revision(both.source) + 1
        # etcd gives up the response after seven seconds, but not the deletion.
        with contextlib.suppress(Failure):
            both.source.etcdctl("del", "--prefix", "/registry/")
        until("etcd has deleted them", lambda: int(both.source.status()["header"]["revision"]) == revision)
        deleted = time.monotonic()
        expect("keys that are left", both.source.ask(*count).get("count", 0), 0)
        waiting = {"deletion-standby": (both.follower, "follower_revision"), "deletion-backup": (agent, "backup_restorable_revision")}

        def arrived() -> bool:
            for row, (process, name) in list(waiting.items()):
                if metric(process, name) >= revision:
                    target.add(row, time.monotonic() - deleted)
                    del waiting[row]
            return not waiting
        until("both have the deletion", arrived)
        target.add("deletion-follower", both.follower.resident_bytes(peak=True) / 1e6)
        target.add("deletion-agent", agent.resident_bytes(peak=True) / 1e6)


def measure(setup: Setup, report: Report, options: argparse.Namespace) -> None:
    report.facts = describe(setup)
    if options.only != "copy":
        with two_sites(setup, report, options.deleted, 100) as both:
            measure_deletion(both, options.deleted)
    if options.only != "deletion":
        with two_sites(setup, report, options.megabytes * 10**6 // STORED_BYTES, VALUE_BYTES) as both:
            measure_first_copy(both)


def main() -> None:
    parser = argparse.ArgumentParser("standby.sh large", description=__doc__)
    parser.add_argument("--megabytes", type=positive, default=2000, metavar="N", help="of etcd's database in the first copy (2000)")
    parser.add_argument("--only", choices=["copy", "deletion"], help="one of the two measurements")
    parser.add_argument("--deleted", type=positive, default=500_000, metavar="N", help="keys, a multiple of 400 (500000)")
    for supplied in "--etcd", "--load":
        parser.add_argument(supplied, type=Path, required=True, help=argparse.SUPPRESS)
    options = parser.parse_args()
    sites.run("large", ROWS, options.etcd, lambda setup, report: measure(setup, report, options), options.load)


if __name__ == "__main__":
    main()
