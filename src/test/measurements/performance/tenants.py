"""Tenants on one member: beside as many etcd processes, a thousand of them, and beside a neighbour at its limits."""

import contextlib
import dataclasses
import http.client
import json
import signal
import statistics
import time
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from pathlib import Path

import load
import ordinary
import parity
from cluster import Cluster, Setup, output
from members import Failure, Member
from ordinary import Turn
from report import Report, Row

PARTS = {
    "many": "100 tenants with 5 MB and 10 writes per second each, and 100 etcd processes",
    "clusters": "12 tenants with 5 MB and 10 writes per second each on three members, and 12 clusters of three etcd processes",
    "thousand": "1,000 idle tenants, beside a member without any",
    "neighbour": "100 writes per second in one tenant, while another does all that its default limits allow",
    "parity": "writes, lists and watchers that catch up in a tenant with raised limits, beside default; three members with TLS",
}
MORE: dict[str, str] = {}
# The flags of kubeload. A tenant can only delete as many keys as it may write.
HARMS: dict[str, list[object]] = {
    "flood": ["-workers", 100],
    "list": ["-workers", 20],
    "delete": ["-workers", 1, "-size", 20, "-objects", 2000],
    "compact": ["-workers", 10],
}
ROWS = [
    *(row for key, stores in [("many", "Many stores"), ("clusters", "Stores with three copies")] for row in [
        Row(f"{key}-memory", f"{stores}: memory of all processes, with shared pages counted once, MB", *["≤ 0.25 ×"] * 2 * (key == "many")),
        Row(f"{key}-cores", f"{stores}: CPU time of all processes, % of a core", *["≤ 0.5 ×"] * 2 * (key == "many")),
        Row(f"{key}-median", f"{stores}: median, ms"),
        Row(f"{key}-p99", f"{stores}: p99, ms")]),
    Row("add-median", "Adding a tenant: median, ms", "≤ 100", "≤ 100"),
    Row("add-p99", "Adding a tenant: p99, ms", "≤ 100", "≤ 100"),
    Row("thousand-memory", "Idle tenants: more resident memory, MB", "≤ 100", "≤ 100"),
    Row("thousand-cores", "Idle tenants: more CPU time, % of a core", "≤ 2", "≤ 2"),
    Row("thousand-restart", "Idle tenants: ready after SIGKILL, s", "≤ 10", "≤ 10"),
    Row("neighbour", "Beside an idle neighbour: p99, ms"),
    *(row for harm in HARMS for row in [
        Row(f"{harm}-p99", f"Beside a neighbour that does '{harm}': p99, relative to that", "≤ 2", "≤ 2"),
        Row(f"{harm}-low", "The lower end of its interval"),
        Row(f"{harm}-high", "The upper end of its interval"),
        Row(f"{harm}-rate", "The neighbour's requests per second")]),
    Row("largest", "Beside one deletion of as many keys as a write may have: the slowest write, ms"),
    *parity.ROWS,
]
WRITES_PER_STORE = 10


@dataclasses.dataclass(frozen=True)
class Scale:
    stores: int = 100
    idle_tenants: int = 1000
    # Of 2 KiB each.
    objects: int = 2500
    keys_per_write: int = 100_000
    turn_seconds: float = 4
    warm_turns: int = 12
    turns: int = 6
    clusters: int = 12


def measure(setup: Setup, report: Report, products: Sequence[str], parts: set[str], scale: Scale) -> None:
    if "many" in parts:
        many(setup, report, products, scale, copies=1)
    if "clusters" in parts:
        many(setup, report, products, dataclasses.replace(scale, stores=scale.clusters), copies=3)
    for name, part in ("thousand", thousand), ("neighbour", neighbour):
        for product in [product for product in products if product != "etcd" and name in parts]:
            with Cluster(setup, report, product, []) as cluster, cluster.part(name):
                part(cluster, scale)
    for product in [product for product in products if product != "etcd" and "parity" in parts]:
        with Cluster(setup, report, product, [], tls=True) as cluster, cluster.part("parity"):
            parity.measure(cluster, scale.objects, scale.turn_seconds, scale.turns + scale.turns // 3, scale.warm_turns)


def call(member: Member, method: str, path: str, body: object, host: str = "") -> float:
    """Returns the milliseconds that it took."""
    begun = time.monotonic()
    with contextlib.closing(http.client.HTTPConnection(member.client, timeout=60)) as connection:
        connection.request(method, f"/api/v1/{path}", json.dumps(body).encode(),
                           {"Content-Type": "application/json", "Host": host or member.client})
        response = connection.getresponse()
        text = response.read()
    if response.status >= http.HTTPStatus.MULTIPLE_CHOICES:
        raise Failure(f"{method} {path}: {text[:500]!r}")
    return 1000 * (time.monotonic() - begun)


def add_tenant(member: Member, name: str) -> float:
    return call(member, "POST", "tenants", {"name": name, "hosts": [f"{name}.test"], "open": True, "overcommit": True})


def tenant_endpoint(member: Member, name: str) -> str:
    add_tenant(member, name)
    return f"{member.client}/{name}.test"


@contextlib.contextmanager
def turns_at(cluster: Cluster, endpoints: Sequence[str], rate: int, scale: Scale) -> Iterator[Callable[[], Turn]]:
    command = [cluster.setup.load, "-json", "-turns", "-stores", "-rate", rate, "-duration", f"{scale.turn_seconds}s",
               "-objects", scale.objects, "-endpoints", ",".join(endpoints)]
    with ordinary.talk(command, cluster.directory / "turns.log") as next_line:
        next_line(False)
        yield partial(ordinary.timed, cluster, lambda: list(json.loads(next_line(True))["millis"]))


def start_stores(cluster: Cluster, count: int, copies: int) -> list[str]:
    """The clients of the stores are spread over the members."""
    if cluster.product != "etcd":
        cluster.start(copies)
        return [tenant_endpoint(cluster.members[number % copies], f"t{number}") for number in range(count)]
    groups = [[cluster.new_member() for _ in range(copies)] for _ in range(count)]
    for group in groups:
        for member in group:
            member.start(member.command([cluster.setup.etcd / "etcd"], "http", group), cluster.environment)
    for member in cluster.members:
        member.await_ready()
    return [group[0].client for group in groups]


def signal_all(cluster: Cluster, number: signal.Signals) -> None:
    for member in cluster.members:
        member.send(number)


def proportional_bytes(member: Member) -> int:
    return 1024 * int(Path(f"/proc/{member.pid()}/smaps_rollup").read_text().split("Pss:")[1].split()[0])


def many(setup: Setup, report: Report, products: Sequence[str], scale: Scale, copies: int) -> None:
    """Between its turns, a product is suspended, because a hundred idle processes would disturb the others."""
    name = "many" if copies == 1 else "clusters"
    taken: dict[str, list[Turn]] = {product: [] for product in products}
    with contextlib.ExitStack() as stack:
        turns = {}
        for product in products:
            report.say(f"{product:8}{name} …")
            cluster = stack.enter_context(Cluster(setup, report, product, []))
            turns[cluster] = stack.enter_context(
                turns_at(cluster, start_stores(cluster, scale.stores, copies), WRITES_PER_STORE * scale.stores, scale))
            stack.callback(signal_all, cluster, signal.SIGCONT)
            for _ in range(scale.warm_turns):
                turns[cluster]()
            signal_all(cluster, signal.SIGSTOP)
        for _ in range(scale.turns):
            for cluster, turn in turns.items():
                signal_all(cluster, signal.SIGCONT)
                # Members that wake up together may first elect a leader.
                time.sleep(copies * scale.turn_seconds / 4)
                taken[cluster.product].append(turn())
                signal_all(cluster, signal.SIGSTOP)
        for cluster in turns:
            cluster.add(f"{name}-memory", sum(proportional_bytes(member) for member in cluster.members) / 1e6)
        for key, figure in ("cores", ordinary.percent_of_a_core), ("median", ordinary.quantile(0.5)), ("p99", ordinary.quantile(0.99)):
            ordinary.add(report, f"{name}-{key}", figure, taken)


def thousand(cluster: Cluster, scale: Scale) -> None:
    """Each tenant has had a client. The member without tenants gets as many requests, so that both compile alike."""
    with Cluster(cluster.setup, cluster.report, cluster.product, []) as plain:
        for each in cluster, plain:
            each.start(1)
        member, names, adding = cluster.members[0], [f"t{number}" for number in range(scale.idle_tenants)], []
        for name in names:
            adding.append(add_tenant(member, name))
            call(member, "PUT", "keys/k", {"value": name}, f"{name}.test")
            for key in name, f"{name}/k":
                call(plain.members[0], "PUT", f"keys/{key}", {"value": name})
        cluster.add("add-median", statistics.median(adding))
        cluster.add("add-p99", ordinary.quantile(0.99)([Turn(adding, 0)]))
        time.sleep(5 * scale.turn_seconds)
        before, seconds = cluster.cpu_seconds() - plain.cpu_seconds(), 4 * scale.turn_seconds
        time.sleep(seconds)
        cluster.add("thousand-cores", 100 * (cluster.cpu_seconds() - plain.cpu_seconds() - before) / seconds)
        cluster.add("thousand-memory", (member.resident_bytes() - plain.members[0].resident_bytes()) / 1e6)
    member.kill()
    seconds = cluster.start()
    cluster.add("thousand-restart", seconds + call(member, "PUT", "keys/k", {"value": ""}, f"{names[-1]}.test") / 1000)


def neighbour(cluster: Cluster, scale: Scale) -> None:
    """Each kind of harm has a tenant of its own. The first round only warms up."""
    cluster.start(1)
    member = cluster.members[0]
    at = {harm: [tenant_endpoint(member, harm)] for harm in HARMS}
    taken: dict[str, list[Turn]] = {harm: [] for harm in ["", *HARMS]}
    with turns_at(cluster, at["list"], 1, scale):
        pass
    with turns_at(cluster, [tenant_endpoint(member, "victim")], 100, scale) as turn:
        for harm, flags in HARMS.items():
            with load.kubeload(cluster, ["-harm", harm, *flags], scale.warm_turns * scale.turn_seconds / 4, at[harm]) as (line, _):
                for _ in range(scale.warm_turns // 4):
                    turn()
                line()
        for _ in range(scale.turns):
            cluster.settle()
            taken[""].append(turn())
            for harm, flags in HARMS.items():
                with load.kubeload(cluster, ["-harm", harm, *flags], load.DAY_SECONDS, at[harm]) as (line, end):
                    time.sleep(scale.turn_seconds / 4)
                    taken[harm].append(turn())
                    end()
                    cluster.add(f"{harm}-rate", line()["perSecond"])
        cluster.add("largest", beside_largest_deletion(cluster, turn, scale))
    p99 = ordinary.quantile(0.99)
    cluster.add("neighbour", p99(taken[""]))
    for harm in HARMS:
        low, high = ordinary.interval(p99, taken[harm], taken[""])
        for key, value in ("p99", p99(taken[harm]) / p99(taken[""])), ("low", low), ("high", high):
            cluster.add(f"{harm}-{key}", value)


def beside_largest_deletion(cluster: Cluster, turn: Callable[[], Turn], scale: Scale) -> float:
    member, objects = cluster.members[0], ["-size", 20, "-objects", scale.keys_per_write]
    at = [tenant_endpoint(member, "largest")]
    call(member, "PUT", "tenants/largest", {"limits": {"writesPerSecond": scale.keys_per_write}})
    output([cluster.setup.load, "-turns", "-stores", "-rate", 1, "-endpoints", *at, *objects])
    call(member, "PUT", "tenants/largest", {"limits": {"writesPerSecond": 1000}})
    cluster.settle()
    with load.kubeload(cluster, ["-harm", "delete", "-workers", 1, *objects], scale.turn_seconds, at) as (line, _):
        slowest = max(turn().millis)
        if not line()["count"]:
            raise Failure("the deletion has not ended within the turn")
    return slowest
