"""Three members under etcd's own load tool, which is what people run first. Values have 256 bytes."""

import dataclasses
import re
import time
from collections.abc import Sequence
from functools import partial

import load
import production
import speed
from cluster import COMPILERS, Cluster, Setup, output
from members import Failure
from report import Report, Row

PARTS = {"plain": "without TLS", "tls": "with TLS and client certificates"}
MORE: dict[str, str] = {}
MANY = "--conns 100 --clients 1000"
SOME = "--conns 10 --clients 100"
VALUE_BYTES = 256
PUT = f"--key-size 16 --val-size {VALUE_BYTES} --key-space-size 100000"
# The reads have keys of their own, so that they do not depend on how long the warm-up has written.
READ_KEY, LISTED_PREFIX, LISTED_KEYS = "read", "/registry/", 10_000
WATCHERS = 1000


@dataclasses.dataclass(frozen=True)
class Load:
    """The arguments end with the flag that takes the number of requests. Goals are for the ratio of CPU times."""

    label: str
    arguments: str
    requests: int
    memory: str = ""
    rocksdb: str = ""
    calls_for_each: int = 1


OF_MANY, OF_ONE = ("≤ 0.5 ×", "≤ 0.6 ×"), ("≤ 0.8 ×", "≤ 0.8 ×")
LOADS = {
    "put": Load("A put, 1,000 clients", f"put {PUT} {MANY} --total", 30_000, *OF_MANY),
    "txn": Load("A transaction with a put, 1,000 clients", f"txn-put {PUT} {MANY} --total", 20_000, *OF_MANY),
    "get": Load("A get, 1,000 clients", f"range {READ_KEY} {MANY} --total", 40_000, *OF_MANY),
    "serializable": Load("A serializable get, 1,000 clients", f"range {READ_KEY} --consistency s {MANY} --total", 40_000, *OF_MANY),
    "stm": Load("An STM transaction, 100 clients", f"stm --keys 100000 --keys-per-txn 2 --val-size {VALUE_BYTES} {SOME} --total", 5000, *OF_MANY),
    "list": Load("A list of 500 keys, 100 clients", f"range {LISTED_PREFIX} --prefix --limit 500 {SOME} --total", 1500, *OF_MANY),
    "count": Load("A count of 10,000 keys, 100 clients", f"range {LISTED_PREFIX} --prefix --count-only {SOME} --total", 5000),
    "keepalive": Load("A keepalive, 100 clients", f"lease-keepalive {SOME} --total", 10_000),
    "lone-put": Load("A put, one client", f"put {PUT} --total", 1500, *OF_ONE),
    "lone-get": Load("A get, one client", f"range {READ_KEY} --total", 3000, *OF_ONE),
    "lock": Load("A lock around a transaction, 10 clients", "stm --stm-locker lock-client --keys 100 --conns 10 --clients 10 --total", 400, *OF_ONE),
    "event": Load("An event, 1,000 watchers", f"watch --streams 10 --watch-per-stream {WATCHERS // 10} --conns 10 --clients 10 --put-total", 300,
                  *OF_ONE, calls_for_each=WATCHERS),
}
FIRST = dataclasses.replace(LOADS["put"], requests=100_000)
ROWS = [*(row for part, tls in [("plain", ""), ("tls", ", with TLS")] for row in [
    Row(f"tool-{part}-first", f"The first 100,000 puts of a new cluster{tls}: per second", "≥ 1 ×", "≥ 1 ×"),
    *(Row(f"tool-{part}-{name}", f"{each.label}{tls}: CPU time, µs", each.memory, each.rocksdb) for name, each in LOADS.items()),
    *(Row(f"tool-{part}-{name}-rate", f"{each.label}{tls}: per second", detail=True) for name, each in LOADS.items())]),
    Row("tool-target", "Puts from a cheap client, 100 at a time: per second", "≥ 30000", "≥ 30000"),
    Row("tool-target-p99", "Puts from a cheap client, 100 at a time: p99 latency, ms", "≤ 10", "≤ 10")]


@dataclasses.dataclass(frozen=True)
class Scale:
    # The longest warm-up, in seconds. It repeats all loads until the compilers are done.
    warm_up: float = 300
    # The part of each load's requests that is sent.
    share: float = 1


SMOKE = Scale(warm_up=0, share=0.01)


def measure(setup: Setup, report: Report, products: Sequence[str], parts: set[str], scale: Scale) -> None:
    for part in sorted(parts):
        turns = [(part, partial(turn, part=part, scale=scale))] * setup.timing.repeats
        speed.in_turn(setup, report, products, [("start", partial(start, part=part, scale=scale)), *turns], tls=part == "tls")


def start(cluster: Cluster, part: str, scale: Scale) -> None:
    production.start(cluster)
    cluster.add(f"tool-{part}-first", run(cluster, FIRST, scale)[0])
    cluster.etcdctl("put", READ_KEY, "v" * VALUE_BYTES)
    load.once(cluster, "-fill", LISTED_KEYS, "-size", VALUE_BYTES, seconds=production.SECONDS_MAX)
    if cluster.product != "etcd":
        warm_up(cluster, scale)


def warm_up(cluster: Cluster, scale: Scale) -> None:
    deadline = time.monotonic() + scale.warm_up
    while time.monotonic() < deadline:
        cpu, compilers = cluster.cpu_seconds(), cluster.thread_seconds()[COMPILERS]
        for each in LOADS.values():
            run(cluster, each, scale)
        if cluster.thread_seconds()[COMPILERS] - compilers < production.COMPILING_MAX * (cluster.cpu_seconds() - cpu):
            return
        cluster.settle()
    cluster.note(f"the compilers were not done after a warm-up of {scale.warm_up:g} s; --warm-up allows more")


def turn(cluster: Cluster, part: str, scale: Scale) -> None:
    load.rest(cluster)
    for name, each in LOADS.items():
        earlier, cpu = cluster.thread_seconds(), cluster.cpu_seconds()
        rate, calls = run(cluster, each, scale)
        micros = 1e6 * (cluster.cpu_seconds() - cpu) / calls
        cluster.add(f"tool-{part}-{name}", micros)
        cluster.add(f"tool-{part}-{name}-rate", rate)
        threads = {thread: 1e6 * (seconds - earlier.get(thread, 0)) / calls for thread, seconds in cluster.thread_seconds().items()}
        production.note_threads(cluster, f"{part} {name}", threads)
    if part == "plain":
        # The tool takes so much of two cores that it limits the rate. The cheap client has no TLS.
        window = load.brief(cluster, "-repeat", "put", at=cluster.leader_first()[:1])
        cluster.add("tool-target", window.per_second)
        cluster.add("tool-target-p99", window.p99_millis)


def run(cluster: Cluster, each: Load, scale: Scale) -> tuple[float, int]:
    """Returns the rate that the tool reports, and the number of calls or events."""
    requests = max(1, round(each.requests * scale.share))
    endpoints = ",".join(f"{cluster.scheme}://{endpoint}" for endpoint in cluster.endpoints())
    said = output([cluster.setup.etcd / "benchmark", *each.arguments.split(), requests, "--endpoints", endpoints, *cluster.access()],
                  load.PATIENCE_SECONDS)
    # The tool exits with 0 although calls have failed.
    _, failed, errors = said.partition("Error distribution")
    if failed or not (rates := re.findall(r"Requests/sec:\s+([\d.]+)", said)):
        raise Failure(f"benchmark {each.arguments}: {(errors or said)[-500:]}")
    return float(rates[-1]), requests * each.calls_for_each
