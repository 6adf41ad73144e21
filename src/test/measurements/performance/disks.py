"""Pods of 10 to 20 KB with small leases and events, on disks that take their time."""

from collections.abc import Sequence
from functools import partial
from typing import Any

import load
import speed
from cluster import Cluster, Setup
from report import Report, Row

PARTS = {
    "full": "three members at full load, on the plain disk and with syncs of 2 and 10 ms",
    "paced": "the same at 300 writes per second, with single reads and locks",
    "beyond-cache": "one member with RocksDB and a store far beyond its cache, with and without 1 ms for each read",
}
MORE: dict[str, str] = {}
DISKS = {0: "Plain disk", 2: "Syncs of 2 ms", 10: "Syncs of 10 ms"}
MIX = ["-mix", "-objects", 5000]
ROWS = [
    *(Row(f"{key}-{millis}", f"{disk}, {label}", *goals) for millis, disk in DISKS.items() for key, label, goals in [
        ("full-rate", "full load: writes per second", ("≥ 2 ×", "≥ 1.5 ×")),
        ("full-events", "full load: p99 of an event's delay, ms", ("≤ 1 ×", "≤ 1 ×")),
        ("full-cpu", "full load: CPU time of all members for a write, µs", ()),
        ("full-syncs", "full load: syncs of all members for a write", ()),
        ("paced-writes", "300 per second: p99 of a write, ms", ("≤ 1 ×", "≤ 1 ×")),
        ("paced-events", "300 per second: p99 of an event's delay, ms", ("≤ 1 ×", "≤ 1 ×")),
        ("paced-reads", "300 per second: p99 of a read, ms", ()),
        ("paced-locks", "300 per second: p99 of taking and releasing a lock, ms", ())]),
    Row("cached-rate", "Beyond the cache: writes per second, if reads do not wait"),
    Row("uncached-rate", "The same at 1 ms a read, relative to that", "", "≥ 0.8"),
    Row("cached-events", "Beyond the cache: p99 of an event's delay at full load, if reads do not wait, ms"),
    Row("uncached-events", "The same at 1 ms a read, ms"),
    Row("cached-read", "Beyond the cache: p99 of a cached read beside others, if those do not wait, ms"),
    Row("uncached-read", "The same at 1 ms a read, relative to that", "", "≤ 1"),
]


def measure(setup: Setup, report: Report, products: Sequence[str], parts: set[str], large_store: int = 40_000) -> None:
    steps: list[speed.Step] = [(f"{name}, {millis} ms", partial(step, millis=millis))
                               for name, step in [("full", full), ("paced", paced)] if name in parts
                               for _ in range(setup.timing.repeats) for millis in DISKS]
    if steps:
        speed.in_turn(setup, report, products, [("warm-up", warm_up), *steps])
    if "beyond-cache" in parts and "rocksdb" in products:
        with Cluster(setup, report, "rocksdb", [*speed.FLAGS, "--rocksdb-memory-bytes", 64 << 20]) as cluster, cluster.part("beyond-cache"):
            beyond_cache(cluster, large_store)


def warm_up(cluster: Cluster) -> None:
    """Java's compiler gets little time at full load, so most of this is paced. etcd only needs its objects."""
    cluster.slow_down(0)
    cluster.start(3)
    timing = cluster.setup.timing
    if cluster.product != "etcd":
        load.once(cluster, *MIX, seconds=timing.short)
        load.once(cluster, *MIX, "-rate", 300, "-probes", seconds=timing.warm_up)
    load.once(cluster, *MIX, "-probes", seconds=timing.short)


def turn(cluster: Cluster, millis: int, *flags: object) -> tuple[Any, float, int]:
    """A load with one compaction of its own writes. Also returns its CPU time and its syncs."""
    cluster.slow_down(millis)
    cluster.compact()
    seconds, cpu, syncs = cluster.setup.timing.lead, cluster.cpu_seconds(), cluster.syncs()
    result = load.once(cluster, *MIX, "-compact", f"{seconds / 3}s", *flags, seconds=seconds)
    return result, cluster.cpu_seconds() - cpu, cluster.syncs() - syncs


def full(cluster: Cluster, millis: int) -> None:
    result, cpu, syncs = turn(cluster, millis)
    writes = max(1, result["count"])
    for key, value in [("rate", result["perSecond"]), ("events", result["events"]["p99Millis"]), ("cpu", 1e6 * cpu / writes),
                       ("syncs", syncs / writes)]:
        cluster.add(f"full-{key}-{millis}", value)


def paced(cluster: Cluster, millis: int) -> None:
    result, _, _ = turn(cluster, millis, "-rate", 300, "-probes")
    for key in "writes", "events", "reads", "locks":
        cluster.add(f"paced-{key}-{millis}", result.get(key, result)["p99Millis"])


def beyond_cache(cluster: Cluster, objects: int) -> None:
    cluster.slow_down(0, 0)
    cluster.start(1)
    pods, timing = ["-size", 15_000, "-objects", objects], cluster.setup.timing
    load.once(cluster, *pods, seconds=timing.warm_up)

    def rate_and_read(millis: int) -> tuple[float, float]:
        cluster.slow_down(0, 0)
        cluster.compact()
        cluster.slow_down(0, millis)
        writing = load.once(cluster, *pods, seconds=timing.lead)
        cluster.add("uncached-events" if millis else "cached-events", writing["events"]["p99Millis"])
        reading = load.once(cluster, *pods, "-rate", 100, "-probes", "-cold-readers", 8, seconds=timing.short)
        return writing["perSecond"], reading["reads"]["p99Millis"]

    for _ in range(timing.repeats):
        for key, cached, uncached in zip(("rate", "read"), rate_and_read(0), rate_and_read(1), strict=True):
            cluster.add(f"cached-{key}", cached)
            cluster.add(f"uncached-{key}", uncached / cached if cached else 0)
