"""Two clusters behind HAProxy: how long writes wait in a move, and how much the second cluster adds."""

import contextlib
import dataclasses
import signal
import threading
import time
from collections.abc import Iterator, Sequence

import load
from cluster import Setup, cpu_seconds
from members import Member
from pool import DOMAIN, Pool, running_pool
from report import Report, Row

PARTS = {
    "move": "100 writes per second through HAProxy, while their tenant moves between clusters of three",
    "scaling": "two tenants at full load in one cluster and in two; each has one member with a quarter of a core",
}
MORE: dict[str, str] = {}
ROWS = [
    Row("move-pause", "A move: the slowest write, ms", "≤ 2000", "≤ 2000"),
    Row("move-seconds", "A move: the whole command, s"),
    Row("one-cluster", "One cluster: writes per second"),
    Row("two-clusters", "Two clusters: writes per second, relative to that", "≥ 1.7", "≥ 1.7"),
]
CORE_SHARE = 0.25
SLICE_SECONDS = 0.005


@dataclasses.dataclass(frozen=True)
class Scale:
    members: int = 3
    moves: int = 6
    warm_seconds: float = 30
    turn_seconds: float = 6
    turns: int = 6


def measure(setup: Setup, report: Report, products: Sequence[str], parts: set[str], scale: Scale) -> None:
    for product in [product for product in products if product != "etcd"]:
        for name, part, members in ("move", moves, scale.members), ("scaling", scaling, 1):
            if name in parts:
                with running_pool(setup, report, (product, product), members) as pool, pool.clusters["a"].part(name):
                    part(pool, scale)


def writing(pool: Pool, tenant: str, seconds: float, *flags: object):
    return load.kubeload(pool.clusters["a"], ["-certs", pool.authority, "-objects", 2500, *flags], seconds,
                         [f"{pool.haproxy.client}/{tenant}.{DOMAIN}"])


def moves(pool: Pool, scale: Scale) -> None:
    """The first move meets code that has never run, and counts like the others."""
    pool.add("acme")
    with writing(pool, "acme", scale.warm_seconds, "-rate", 100) as (line, _):
        line()
    for number in range(scale.moves):
        with writing(pool, "acme", load.DAY_SECONDS, "-rate", 100, "-at", "1s") as (line, end):
            line()
            begun = time.monotonic()
            pool.run(*pool.moving("acme", "--to", "ba"[number % 2]))
            pool.clusters["a"].add("move-seconds", time.monotonic() - begun)
            time.sleep(2)
            end()
            pool.clusters["a"].add("move-pause", line()["maxMillis"])


@contextlib.contextmanager
def limited(members: Sequence[Member]) -> Iterator[None]:
    """Suspends each process whenever it has had more than its share, as a quota of the system would."""
    over, begun = threading.Event(), time.monotonic()
    before = {member.pid(): cpu_seconds(member.pid()) for member in members}

    def limit() -> None:
        while not over.wait(SLICE_SECONDS):
            allowed = CORE_SHARE * (time.monotonic() - begun)
            for member, (pid, used) in zip(members, before.items(), strict=True):
                member.send(signal.SIGSTOP if cpu_seconds(pid) - used > allowed else signal.SIGCONT)

    thread = threading.Thread(target=limit)
    thread.start()
    try:
        yield
    finally:
        over.set()
        thread.join()
        for member in members:
            member.send(signal.SIGCONT)


def scaling(pool: Pool, scale: Scale) -> None:
    for name, cluster in ("both", "a"), ("near", "a"), ("far", "b"):
        pool.add(name, "--cluster", cluster, "--writes-per-second", 10**6, "--write-bytes-per-second", "1GiB", "--quota", "900MiB",
                 "--scan-percent", 100)

    def rate(second: str, seconds: float) -> float:
        with writing(pool, "both", seconds) as (one, _), writing(pool, second, seconds) as (other, _):
            return float(one()["perSecond"] + other()["perSecond"])

    for _ in range(2):
        rate("far", scale.warm_seconds)
    members = [cluster.members[0] for cluster in pool.clusters.values()]
    for _ in range(scale.turns):
        with limited(members):
            alone = rate("near", scale.turn_seconds)
        with limited(members):
            together = rate("far", scale.turn_seconds)
        pool.clusters["a"].add("one-cluster", alone)
        pool.clusters["a"].add("two-clusters", together / alone)
