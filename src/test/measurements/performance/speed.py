"""Three members under the load of a Kubernetes API server, with objects of 2 KiB."""

import contextlib
import json
from collections.abc import Callable, Sequence
from functools import partial

import load
from cluster import Cluster, Setup, output
from members import Failure
from report import Report, Row

PARTS = {
    "start": "the start, and the very first transaction, watch and compaction",
    "cold": "the first 40 s of load",
    "warm": "rate, CPU time and memory after the warm-up",
    "p99": "1,000 writes per second",
    "lists": "warm beside ten lists of 500 objects per second",
    "single": "one writer",
    "repeated": "one small put or read, repeated by a client that needs little CPU time",
}
MORE = {
    "paced-lists": "p99 beside the same lists",
    "requests": "other kinds of requests, from `metastore bench`",
}

# The arguments of `metastore bench`, and the number of events for each put.
REQUESTS = {
    "Puts, 1,000 clients": ("put --key-space 100000 --clients 1000 --connections 100", 1),
    "Linearizable reads, 1,000 clients": ("range --key-space 1000 --clients 1000 --connections 100", 1),
    "Serializable reads, 1,000 clients": ("range --serializable --key-space 1000 --clients 1000 --connections 100", 1),
    "Transactions of 10 puts, 100 clients": ("txn --ops 10 --key-space 100000 --clients 100 --connections 10", 1),
    "Events to 1,000 watchers of one key": ("watch --watchers 1000 --streams 10 --connections 10 --rate 100", 1000),
    "Puts of 512 KiB, 10 clients": ("put --value-size 524288 --key-space 100 --clients 10 --connections 10", 1),
}


def headline(prefix: str, label: str, rates: tuple[str, str] = ("≥ 2 ×", "≥ 1.4 ×")) -> list[Row]:
    return [
        Row(f"{prefix}p99", f"{label}p99 at 1,000 writes per second, ms", "≤ 0.5 ×", "≤ 0.5 ×"),
        Row(f"{prefix}cpu", f"{label}CPU time of all members for a write, µs", "≤ 0.45 ×", "≤ 0.7 ×"),
        Row(f"{prefix}rate", f"{label}Writes per second", *rates),
        Row(f"{prefix}cold", f"{label}Writes per second, first 40 s of new processes", "≥ 0.8 ×", "≥ 0.8 ×"),
        Row(f"{prefix}resident", f"{label}Resident memory of a member, MB", "≤ 1.2 ×", "≤ 1.2 ×"),
    ]


ROWS = [
    *headline("", ""),
    Row("single", "Writes per second, one writer at the leader", "≥ 1.2 ×", "≥ 1.1 ×"),
    Row("put", "Repeated put at the leader, per second", "≥ 2.5 ×", "≥ 2 ×"),
    Row("range", "Repeated read at a follower, per second", "≥ 1.9 ×", "≥ 1.4 ×"),
    *headline("lists-", "Beside lists: ", ("≥ 1.7 ×", "≥ 1.2 ×")),
    Row("list", "p99 of a list of 500 objects, beside 1,000 writes per second, ms"),
    Row("start", "Until three new members serve, s"),
    Row("idle", "Resident memory of a new member, MB"),
    *(Row(f"first-{key}", f"The very first {call}, ms", "≤ 50", "≤ 50")
      for key, call in [("txn", "transaction"), ("watch", "watch, with a write and its event"), ("compaction", "compaction")]),
    *(Row(name, f"{name}, per second") for name in REQUESTS),
]
# The history of a fast product must fit.
FLAGS = ["--quota-backend-bytes", 8 * 2**30]

Step = tuple[str, Callable[[Cluster], None]]


def measure(setup: Setup, report: Report, products: Sequence[str], parts: set[str]) -> None:
    others = {"lists": lists, "paced-lists": paced_lists, "single": single, "repeated": repeated, "requests": requests}
    steps = [(name, step) for name, step in others.items() if name in parts for _ in range(setup.timing.repeats)]
    in_turn(setup, report, products, [("start", partial(start, parts=parts)), *writes(setup, parts), *steps])
    if new := parts & {"start", "cold"}:
        for _ in range(setup.timing.repeats - 1):
            in_turn(setup, report, products, [("start", partial(start, parts=new)), *writes(setup, new)])


def in_turn(setup: Setup, report: Report, products: Sequence[str], steps: list[Step], tls: bool = False) -> None:
    """A machine's speed changes within minutes, so all products take a step before any takes the next."""
    with contextlib.ExitStack() as stack:
        clusters = [stack.enter_context(Cluster(setup, report, product, FLAGS, tls)) for product in products]
        for name, step in steps:
            for cluster in clusters:
                with cluster.part(name), cluster.turn() if len(clusters) > 1 else contextlib.nullcontext():
                    step(cluster)


def start(cluster: Cluster, parts: set[str]) -> None:
    """Always makes the first calls, so that the load begins in the same state whatever is measured."""
    seconds = cluster.start(3)
    resident = sum(member.resident_bytes() for member in cluster.members) / len(cluster.members)
    first = load.once(cluster, "-first", seconds=0)
    if "start" in parts:
        cluster.add("start", seconds)
        cluster.add("idle", resident / 1e6)
        for call in "txn", "watch", "compaction":
            cluster.add(f"first-{call}", first[f"{call}Millis"])


def writes(setup: Setup, parts: set[str]) -> list[Step]:
    """The first seconds of load also begin the warm-up for all later parts, and the lead of "warm" ends it."""
    timing = setup.timing
    rest_of_warm_up = timing.warm_up - timing.cold - (timing.lead if "warm" in parts else 0)

    def cold(cluster: Cluster) -> None:
        cluster.add("cold", load.windows(cluster, [timing.cold])[timing.cold].per_second)

    def warm_up(cluster: Cluster) -> None:
        load.windows(cluster, [rest_of_warm_up])

    def warm(cluster: Cluster) -> None:
        add_warm(cluster, "", load.steady(cluster))

    def p99(cluster: Cluster) -> None:
        cluster.add("p99", load.steady(cluster, "-rate", 1000).p99_millis)

    steps = [("cold", cold, parts - {"start"}), ("warm-up", warm_up, rest_of_warm_up > 0 and parts - {"start", "cold"}),
             *[("warm", warm, "warm" in parts), ("p99", p99, "p99" in parts)] * timing.repeats]
    return [(name, step) for name, step, wanted in steps if wanted]


def add_warm(cluster: Cluster, prefix: str, window: load.Window) -> None:
    cluster.add(f"{prefix}rate", window.per_second)
    cluster.add(f"{prefix}cpu", window.cpu_micros)
    cluster.add(f"{prefix}resident", window.resident_bytes / 1e6)


def lists(cluster: Cluster) -> None:
    add_warm(cluster, "lists-", load.steady(cluster, "-lists", 10))


def paced_lists(cluster: Cluster) -> None:
    paced = load.steady(cluster, "-lists", 10, "-rate", 1000)
    cluster.add("lists-p99", paced.p99_millis)
    cluster.add("list", paced.list_p99_millis)


def single(cluster: Cluster) -> None:
    cluster.add("single", load.brief(cluster, "-workers", 1, at=cluster.leader_first()).per_second)


def repeated(cluster: Cluster) -> None:
    leader, follower, _ = cluster.leader_first()
    for request, member in ("put", leader), ("range", follower):
        cluster.add(request, load.brief(cluster, "-repeat", request, at=[member]).per_second)


def requests(cluster: Cluster) -> None:
    seconds = cluster.setup.timing.short / 2
    for name, (arguments, each) in REQUESTS.items():
        load.rest(cluster)
        result = json.loads(output([
            cluster.setup.server, "bench", *arguments.split(), "--endpoints", ",".join(cluster.endpoints()), "-w", "json",
            "--command-timeout", "60s", "--warm-up", f"{seconds}s", "--duration", f"{seconds}s"]))
        first, last = result["series"][0], result["series"][-1]
        if first["failed"] or last["failed"] or result["unanswered"] or last["succeeded"] != each * first["succeeded"]:
            raise Failure(f"{name}: not every request has had its responses: {json.dumps(result)[:500]}")
        cluster.add(name, last["perSecond"])
