"""One member with an index of pods: what it saves a search, and what it costs a write."""

import dataclasses
import http.client
import json
import statistics
import time
from collections.abc import Callable
from typing import Any

import pods
from cluster import Cluster, Setup
from members import Failure
from report import Report, Row

PARTS = {
    "search": "the time to build an index, its memory, and ten hits with it",
    "cost": "CPU time of writes that change the indexed field, in turn with and without the index",
}
MORE: dict[str, str] = {}
HITS = 10
GOALS_MILLIS = {100_000: "≤ 20", 1_000_000: "≤ 50"}
PREFIX = "/registry/pods/"
FIELD = "spec.nodeName"
# The memory engine takes data up to two fifths of its heap.
HEAP_BYTES_PER_POD = 8000
HEAP_BYTES_MIN = 2**30
BUILD_SECONDS_MAX = 600


@dataclasses.dataclass(frozen=True)
class Work:
    pods: int
    rounds: int
    searches: int = 1000
    writes: int = 20_000


SMOKE = Work(200, rounds=1, searches=20, writes=100)


def rows(count: int) -> list[Row]:
    goal = GOALS_MILLIS.get(count, "")
    return [
        Row("index-build", f"Building an index of {count:,} pods, s"),
        Row("index-bytes", "Its memory for each pod, bytes"),
        Row("index-median", "Ten hits with it, over HTTP on the same machine, median, ms", goal, goal),
        Row("index-p99", "The same, p99, ms", goal, goal),
        Row("index-write", "CPU time of a write without an index, one at a time over HTTP, µs"),
        Row("index-added", "What one index adds to it, µs"),
        Row("index-cost", "CPU time with the index, relative to that without", "≤ 1.15", "≤ 1.15"),
    ]


def on_node(number: int, node: int) -> bytes:
    return pods.as_protobuf(number, f"n{node}")


def measure(setup: Setup, report: Report, product: str, parts: set[str], work: Work) -> None:
    with Cluster(setup, report, product, ["--quota-backend-bytes=-1"]) as cluster:
        heap = max(HEAP_BYTES_MIN, HEAP_BYTES_PER_POD * work.pods) // 2**20
        cluster.environment["METASTORE_JAVA_OPTS"] = f"-Xmx{heap}m {cluster.environment.get('METASTORE_JAVA_OPTS', '')}"
        cluster.start(1)
        pods.store(cluster.members[0].client, PREFIX, work.pods, lambda number: on_node(number, number % (work.pods // HITS)))
        cluster.settle()
        for part in search, cost:
            if part.__name__ in parts:
                with cluster.part(part.__name__):
                    part(cluster, work)


def connect(cluster: Cluster) -> Callable[..., Any]:
    """Gives a function that sends a request on one connection, and returns the data of the response."""
    connection = http.client.HTTPConnection(cluster.members[0].client, timeout=60)

    def ask(method: str, path: str, body: bytes | None = None) -> Any:
        connection.request(method, path, body, {"Content-Type": "application/json"} if method == "POST" else {})
        response = connection.getresponse()
        text = response.read()
        if response.status >= 300:
            raise Failure(f"{method} {path} has failed: {text[:300]!r}")
        return json.loads(text)["data"] if path.startswith("/api/") else None
    return ask


def build(cluster: Cluster) -> Any:
    """Adds the index, and returns its status when it is ready."""
    ask = connect(cluster)
    ask("POST", "/api/v1/indexes", json.dumps({"name": "by-node", "prefix": PREFIX, "field": FIELD}).encode())
    deadline = time.monotonic() + BUILD_SECONDS_MAX
    while (status := ask("GET", "/api/v1/indexes")["items"][0])["state"] != "READY":
        if status["state"] != "BUILDING" or time.monotonic() > deadline:
            raise Failure(f"the index is not ready: {status}")
        time.sleep(0.05)
    return status


def search(cluster: Cluster, work: Work) -> None:
    begun = time.monotonic()
    status = build(cluster)
    cluster.add("index-build", time.monotonic() - begun)
    cluster.add("index-bytes", status["memoryBytes"] / work.pods)
    ask = connect(cluster)
    for first in range(0, work.rounds * work.searches, work.searches):
        millis = []
        for number in range(first, first + work.searches):
            begun = time.monotonic()
            found = ask("GET", f"/api/v1/find?prefix={PREFIX}&where={FIELD}=n{number % (work.pods // HITS)}&select=status.phase")
            millis.append(1000 * (time.monotonic() - begun))
            if found.get("index") != "by-node" or len(found["items"]) != HITS:
                raise Failure(f"the search has not found {HITS} pods with the index: {str(found)[:300]}")
        cluster.add("index-median", statistics.median(millis))
        cluster.add("index-p99", statistics.quantiles(millis, n=100, method="inclusive")[-1])
    ask("DELETE", "/api/v1/indexes/by-node")


def cost(cluster: Cluster, work: Work) -> None:
    def write(turn: int) -> float:
        """Each put moves a pod to another node, which is the most that an index can have to do."""
        values = [on_node(number, work.pods * turn + number) for number in range(work.writes)]
        cluster.compact()
        cluster.settle()
        ask = connect(cluster)
        before = cluster.cpu_seconds()
        for number, value in enumerate(values):
            ask("PUT", f"/kv/{PREFIX}pod-{number % work.pods}", value)
        # The index catches up meanwhile.
        time.sleep(0.5)
        return 1e6 * (cluster.cpu_seconds() - before) / work.writes

    # The first round warms up.
    for number in range(work.rounds + 1):
        without = write(2 * number + 1)
        build(cluster)
        indexed = write(2 * number + 2)
        connect(cluster)("DELETE", "/api/v1/indexes/by-node")
        if number:
            cluster.add("index-write", without)
            cluster.add("index-added", indexed - without)
            cluster.add("index-cost", indexed / without)
