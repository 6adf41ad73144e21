"""Many tenants with a continuous backup and a standby: what these take, and how long it takes to get all tenants back.

Each cluster has one member. Like the other parts with tenants, it has no TLS: the agent and the follower open only a few connections.
"""

import base64
import contextlib
import dataclasses
import http.client
import itertools
import json
import os
import shutil
import threading
import time
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

from cluster import Cluster, Setup, cpu_seconds, output
from members import Failure, Member
from report import Report, Row
from tenants import tenant_endpoint

PARTS = {"disaster": "an agent and a follower beside tenants of 1 MB, of which a tenth takes a write each second; then the cluster is lost"}
MORE: dict[str, str] = {}
ROWS = [
    *(row for name in ("agent", "follower") for row in [
        Row(f"{name}-memory", f"The {name}: most resident memory, MB", "≤ 300", "≤ 300"),
        Row(f"{name}-threads", f"The {name}: most threads", "≤ 80", "≤ 80"),
        Row(f"{name}-cores", f"The {name}: CPU time once it is ready, % of a core")]),
    Row("copies-ready", "From their start until both are ready, s"),
    Row("promote-all", "Promoting all tenants, s", "≤ 10", "≤ 10"),
    Row("restore-all", "From the backup to a member that serves all tenants, s", "≤ 120", "≤ 120"),
]
VALUES, VALUE_BYTES, FILLED_AT_ONCE = 250, 4000, 100
READY_SECONDS_MAX = 1800


@dataclasses.dataclass(frozen=True)
class Scale:
    tenants: int = 1000
    steady_seconds: float = 60


def measure(setup: Setup, report: Report, products: Sequence[str], scale: Scale) -> None:
    flags = ["--quota-backend-bytes", 8 << 30]
    for product in [product for product in products if product != "etcd"]:
        with Cluster(setup, report, product, flags) as source, Cluster(setup, report, product, flags) as standby, source.part("disaster"):
            disaster(source, standby, scale)


def ask(connection: http.client.HTTPConnection, tenant: str, call: str, body: object) -> Any:
    connection.request("POST", f"/v3/kv/{call}", json.dumps(body).encode(), {"metastore-tenant": tenant})
    response = connection.getresponse()
    text = response.read()
    if response.status != http.HTTPStatus.OK:
        raise Failure(f"{call} in {tenant}: {text[:500]!r}")
    return json.loads(text)


def connect(member: Member) -> contextlib.closing[http.client.HTTPConnection]:
    return contextlib.closing(http.client.HTTPConnection(member.client, timeout=60))


def first_key() -> dict[str, str]:
    return {"key": base64.b64encode(b"!").decode(), "value": base64.b64encode(os.urandom(VALUE_BYTES)).decode()}


def fill(cluster: Cluster, names: Sequence[str]) -> None:
    for first in range(0, len(names), FILLED_AT_ONCE):
        endpoints = [tenant_endpoint(cluster.members[0], name) for name in names[first:first + FILLED_AT_ONCE]]
        output([cluster.setup.load, "-turns", "-stores", "-rate", 1, "-objects", VALUES, "-size", VALUE_BYTES, "-endpoints", ",".join(endpoints)])


def contents(member: Member, names: Sequence[str]) -> list[object]:
    """The number of keys in each tenant, and the value that changes."""
    with connect(member) as connection:
        found = [ask(connection, name, "range", {"key": "AA==", "range_end": "AA==", "limit": 1}) for name in names]
    return [(each["count"], each["kvs"][0]["value"]) for each in found]


@contextlib.contextmanager
def writing(cluster: Cluster, names: Sequence[str]) -> Iterator[None]:
    over = threading.Event()

    def write(own: Sequence[str]) -> None:
        begun = time.monotonic()
        try:
            with connect(cluster.members[0]) as connection:
                for number, name in enumerate(itertools.cycle(own)):
                    if over.wait(begun + number / len(own) - time.monotonic()):
                        return
                    ask(connection, name, "put", first_key())
        except (Failure, OSError) as failure:
            cluster.fail(f"a write has failed: {failure}")

    threads = [threading.Thread(target=write, args=[names[first:first + 10]]) for first in range(0, len(names), 10)]
    for thread in threads:
        thread.start()
    try:
        yield
    finally:
        over.set()
        for thread in threads:
            thread.join()


class Copier:
    """An agent or a follower, and the most threads that it was seen to have."""

    def __init__(self, cluster: Cluster, name: str, *words: object) -> None:
        self.process, self.threads = Member(name, cluster.directory, cluster.ports), 0
        self.process.start([cluster.setup.server, *words, "--work-dir", cluster.directory / "work",
                            "--listen-metrics-url", f"http://{self.process.client}"], cluster.environment)

    def is_ready(self) -> bool:
        self.threads = max(self.threads, len(list(Path(f"/proc/{self.process.pid()}/task").iterdir())))
        with contextlib.suppress(OSError), connect(self.process) as connection:
            connection.request("GET", "/readyz")
            return connection.getresponse().status == http.HTTPStatus.OK
        return False


def await_first_copies(cluster: Cluster, copiers: Sequence[Copier]) -> None:
    begun = time.monotonic()
    while sum(copier.is_ready() for copier in copiers) < len(copiers):
        if time.monotonic() - begun > READY_SECONDS_MAX:
            raise Failure("the agent or the follower does not become ready")
        time.sleep(0.5)
    cluster.add("copies-ready", time.monotonic() - begun)


def watch(cluster: Cluster, copiers: Sequence[Copier], seconds: float) -> None:
    before, begun = [cpu_seconds(copier.process.pid()) for copier in copiers], time.monotonic()
    while time.monotonic() - begun < seconds:
        if behind := [copier.process.name for copier in copiers if not copier.is_ready()]:
            raise Failure(f"no longer ready: {', '.join(behind)}")
        time.sleep(0.5)
    for copier, used in zip(copiers, before, strict=True):
        process = copier.process
        cluster.add(f"{process.name}-cores", 100 * (cpu_seconds(process.pid()) - used) / (time.monotonic() - begun))
        cluster.add(f"{process.name}-memory", process.resident_bytes(peak=True) / 1e6)
        cluster.add(f"{process.name}-threads", copier.threads)


def disaster(source: Cluster, standby: Cluster, scale: Scale) -> None:
    names, location = [f"t{number}" for number in range(scale.tenants)], source.directory / "backup"
    for cluster in source, standby:
        cluster.start(1)
    old, new, program = source.members[0], standby.members[0], source.setup.server
    fill(source, names)
    source.report.say("the tenants are filled; the first copies take several minutes")
    with contextlib.ExitStack() as running:
        copiers = [Copier(source, "agent", "backup", "run", location, "--allow-unencrypted", "--endpoints", old.client),
                   Copier(source, "follower", "standby", "follow", "--all-tenants", "--from", old.client, "--endpoints", new.client)]
        for copier in copiers:
            running.callback(copier.process.kill)
        await_first_copies(source, copiers)
        with writing(source, names[::10]):
            watch(source, copiers, scale.steady_seconds)
        expected = contents(old, names)
        # Longer than the agent's interval.
        time.sleep(8)
        old.kill()
        begun = time.monotonic()
        output([program, "standby", "promote", "--all-tenants", "--accept-data-loss", "--endpoints", new.client])
        source.add("promote-all", time.monotonic() - begun)
    if contents(new, names) != expected:
        raise Failure("the standby differs")
    new.kill()
    shutil.rmtree(old.data)
    begun = time.monotonic()
    output([program, "backup", "restore", location, "--data-dir", old.data, "--storage", source.product, "--name", old.name,
            "--initial-cluster", f"{old.name}=http://{old.advertised}"])
    source.start()
    if contents(old, names) != expected:
        raise Failure("the restored cluster differs")
    source.add("restore-all", time.monotonic() - begun)
