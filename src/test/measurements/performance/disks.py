"""One member with RocksDB, whose reads miss the cache and wait for the disk."""

import load
import speed
from cluster import Cluster, Setup
from report import Report, Row

PARTS = {
    "beyond-cache": "one member with RocksDB and a store far beyond its cache, with and without 1 ms for each read",
}
MORE: dict[str, str] = {}
ROWS = [
    Row("cached-rate", "Beyond the cache: writes per second, if reads do not wait"),
    Row("uncached-rate", "The same at 1 ms a read, relative to that", "", "≥ 0.8"),
    Row("cached-events", "Beyond the cache: p99 of an event's delay at full load, if reads do not wait, ms"),
    Row("uncached-events", "The same at 1 ms a read, ms"),
    Row("cached-read", "Beyond the cache: p99 of a cached read beside others, if those do not wait, ms"),
    Row("uncached-read", "The same at 1 ms a read, relative to that", "", "≤ 1"),
]


def measure(setup: Setup, report: Report, objects: int = 40_000) -> None:
    with Cluster(setup, report, "rocksdb", [*speed.FLAGS, "--rocksdb-memory-bytes", 64 << 20]) as cluster, cluster.part("beyond-cache"):
        beyond_cache(cluster, objects)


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
