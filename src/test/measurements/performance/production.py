"""Three members as production runs them: default settings, TLS with client certificates everywhere, and real pods."""

import dataclasses
import signal
import statistics
import time
from collections.abc import Sequence

import load
from cluster import COMPILERS, Cluster, Setup
from members import POLL_SECONDS, Failure, Member
from report import Report, Row

PARTS = {
    "full": "pods at full load, in the first minute and when the members are warm; it also runs before the parts down to restart",
    "random": "full load with unrelated values",
    "paced": "150 writes per second",
    "paced-random": "the same with unrelated values",
    "lists": "six clients list pods in pages of 500",
    "counts": "six clients count these pods",
    "fanout": "20 changes per second for 300 clients",
    "keepalives": "1,000 keepalives per second",
    "past": "a watcher that catches up, and a list at an old revision",
    "resume": "1,500 watchers resume at once",
    "restart": "a rolling restart under a steady client",
    "slow-disk": "full load on a new cluster, with 3 ms more for each sync",
}
MORE = {"sustained": "a quarter of an hour at full load, with the settings of init and compactions as in Kubernetes",
        "unchanged": "pods at full load beside 700 MB that never change; it runs after the parts down to resume"}
# At most 14 s of history are kept: at 4,000 writes per second, less than half of the default quota.
COMPACT = ["-compact", "7s"]
SYNC_MILLIS = 3
PACED_RATE = 150
RANDOM_BYTES = 12_000
# Members are warm when Java's compilers take less than this part of their CPU time.
COMPILING_MAX = 0.05
# The quota of init, 4 GiB, would not hold ten minutes of full load in etcd.
INIT_FLAGS = ["--auto-compaction-retention", "24h", "--quota-backend-bytes", 32 << 30]
SECONDS_MAX = 120


@dataclasses.dataclass(frozen=True)
class Scale:
    """Times are in seconds. A pair is the beginning and the end of what is measured, from the start of its load."""

    minute: float = 60
    # The longest warm-up. It alternates between a light load, which leaves the cores to the compilers, and the full one.
    warm_up: float = 300
    light: float = 30
    # How often a short load is repeated at most, until its own code is compiled.
    attempts: int = 3
    # The first compaction comes after 14 s, and RocksDB's merges follow it. Earlier rates are higher than a cluster can keep.
    writes: tuple[float, float] = (21, 49)
    paced: tuple[float, float] = (14, 35)
    others: tuple[float, float] = (4, 9)
    past: float = 3
    between_restarts: float = 3
    # A p99 depends on the number of undisturbed calls, so the client goes on if the restarts take less than this.
    steady: float = 45
    steady_rate: int = 200
    pods: int = 3000
    listed_pods: int = 1500
    past_pods: int = 500
    clients: int = 300
    resuming: int = 1500
    missed: int = 20_000
    unchanged: int = 58_400


SMOKE = Scale(minute=1, warm_up=1, light=1, attempts=1, writes=(0.5, 2), paced=(0.5, 2), others=(0.5, 2), past=0.2, between_restarts=0.5,
              steady=1, steady_rate=20, pods=100, listed_pods=100, past_pods=20, clients=10, resuming=20, missed=200, unchanged=400)


def rows(scale: Scale) -> list[Row]:
    full, slow = "Pods at full load", f"Pods at full load, {SYNC_MILLIS} ms more for a sync"
    sustained = "Pods at full load, compacted every five minutes"
    random, paced = "Unrelated values of 12 kB at full load", f"{PACED_RATE} pod writes per second"
    paced_random, unchanged = f"{PACED_RATE} unrelated values of 12 kB per second", f"{full}, beside 700 MB that never change"
    fanout, keepalives = f"20 changes per second to {scale.clients} clients", "1,000 keepalives per second"
    resume = f"{scale.resuming:,} watchers resume, {scale.missed:,} revisions behind"
    restart = f"Rolling restart at {scale.steady_rate} calls per second"
    return [
        Row("pods-start", "Three new members: until all are ready, s", detail=True),
        Row("pods-cold", f"{full}, first minute: writes per second", "≥ 0.7 ×", "≥ 0.7 ×"),
        Row("warm-up-cpu", "CPU time of a member's compilers during the warm-up, s"),
        Row("pods-rate", f"{full}: writes per second", "≥ 1.5 ×", "≥ 1 ×"),
        Row("pods-cpu", f"{full}: CPU time for a write, ms", "", "≤ 1 ×"),
        Row("pods-events", f"{full}: p99 from a write to its event, ms"),
        Row("pods-resident", f"{full}: resident memory of a member, MB"),
        Row("pods-own", f"{full}: resident memory without mapped files, at the end, MB", detail=True),
        *(row for key, label in [("slow-disk", slow), ("random", random), ("unchanged", unchanged)] for row in [
            Row(f"{key}-rate", f"{label}: writes per second"),
            Row(f"{key}-cpu", f"{label}: CPU time for a write, ms"),
            Row(f"{key}-events", f"{label}: p99 from a write to its event, ms", detail=True)]),
        Row("slow-disk-syncs", f"{slow}: syncs of all members for a write, with the warm-up", detail=True),
        Row("sustained-rate", f"{sustained}: writes per second", "", "≥ 1 ×"),
        Row("sustained-least", f"{sustained}: writes per second in the slowest of ten minutes"),
        Row("sustained-cpu", f"{sustained}: CPU time for a write, ms", "", "≤ 1 ×"),
        Row("paced-median", f"{paced}: median latency, ms", "", "≤ 1 ×"),
        Row("paced-p99", f"{paced}: p99 latency, ms"),
        Row("paced-cpu", f"{paced}: CPU time for a write, ms", detail=True),
        Row("paced-random-cpu", f"{paced_random}: CPU time for a write, ms"),
        Row("paced-random-disk", f"{paced_random}: written to the disks for a write, kB"),
        Row("page-cpu", "Six clients list pods: CPU time for a page of 500, ms", "≤ 1 ×", "≤ 1 ×"),
        Row("page-rate", "Six clients list pods: pages per second", detail=True),
        Row("count-cpu", f"Six clients count {scale.listed_pods:,} pods: CPU time for a count, µs"),
        Row("fanout-cpu", f"{fanout}: CPU time for an event, µs", "≤ 1 ×", "≤ 1 ×"),
        Row("fanout-p99", f"{fanout}: p99 from a write to its event, ms", detail=True),
        Row("keepalive-cpu", f"{keepalives}: CPU time for one, ms"),
        Row("keepalive-median", f"{keepalives}: median latency, ms"),
        Row("keepalive-p99", f"{keepalives}: p99 latency, ms", detail=True),
        Row("past-catch-up", f"A watcher catches up on ten versions of {scale.past_pods} pods, ms"),
        Row("past-old-list", f"A list of {scale.past_pods} pods, nine versions ago, ms"),
        Row("resume-time", f"{resume}: until all have the next change, s", "≤ 1 ×", "≤ 1 ×"),
        Row("resume-cpu", f"{resume}: CPU time, s", "≤ 1 ×", "≤ 1 ×", detail=True),
        Row("rolling-p99", f"{restart}: p99 latency, ms", "≤ 2 ×", "≤ 2 ×"),
        Row("rolling-max", f"{restart}: the slowest call, ms", detail=True),
        Row("rolling-failed", f"{restart}: failed calls", "≤ 0", "≤ 0"),
        Row("rolling-calls", f"{restart}: all calls", detail=True),
        Row("rolling-away", f"{restart}: mean time from SIGTERM until a member is ready, s", "≤ 1.5 ×", "≤ 1.5 ×"),
        Row("rolling-stop", f"{restart}: mean time from SIGTERM until it has ended, s", detail=True),
    ]


def measure(setup: Setup, report: Report, products: Sequence[str], parts: set[str], scale: Scale) -> None:
    steps = {"random": random, "paced": paced, "paced-random": paced_random, "lists": lists, "counts": counts, "fanout": fanout,
             "keepalives": keepalives, "past": past, "resume": resume, "unchanged": unchanged, "restart": rolling_restart}
    for product in products if parts - {"slow-disk", "sustained"} else []:
        with Cluster(setup, report, product, [], tls=True) as cluster:
            cluster.add("pods-start", start(cluster))
            with cluster.part("full"):
                full(cluster, scale)
            for name, step in steps.items():
                if name in parts:
                    with cluster.part(name):
                        cluster.compact()
                        step(cluster, scale)
    # Delaying syncs costs CPU time even at a delay of 0, and cannot begin in a running process.
    for product in products if "slow-disk" in parts else []:
        with Cluster(setup, report, product, [], tls=True) as cluster, cluster.part("slow-disk"):
            slow_disk(cluster, scale)
    for product in products if "sustained" in parts else []:
        with Cluster(setup, report, product, INIT_FLAGS, tls=True) as cluster, cluster.part("sustained"):
            sustained(cluster, scale)


def start(cluster: Cluster) -> float:
    begun = time.monotonic()
    cluster.start(3)
    for member in cluster.members:
        cluster.await_readyz(member, SECONDS_MAX)
    return time.monotonic() - begun


def pods(scale: Scale) -> list[object]:
    return ["-recorded", "-objects", scale.pods, *COMPACT]


def warm_up(cluster: Cluster, scale: Scale) -> None:
    """Loads the members until their compilers are done. etcd has none."""
    if cluster.product == "etcd":
        return
    deadline = time.monotonic() + scale.warm_up
    while time.monotonic() < deadline:
        load.once(cluster, *pods(scale), "-rate", PACED_RATE, seconds=scale.light)
        *_, window = load.windows(cluster, [scale.light / 6, scale.light * 2 / 3], *pods(scale)).values()
        if window.compiling < COMPILING_MAX:
            return
    cluster.note(f"the compilers were not done after a warm-up of {scale.warm_up:g} s; --warm-up allows more")


def between(cluster: Cluster, seconds: tuple[float, float], *flags: object, attempts: int = 1) -> load.Window:
    """The window begins when the clients are connected, so it has no handshakes."""
    for _ in range(attempts):
        window = load.windows(cluster, seconds, *flags)[seconds[1]]
        if window.compiling < COMPILING_MAX:
            break
    else:
        cluster.note(f"kubeload {' '.join(map(str, flags))}: the compilers still had {window.compiling:.0%} of the CPU time")
    if not window.per_second:
        cluster.note(f"kubeload {' '.join(map(str, flags))} had no response while it was measured, so its times are lower bounds")
    return window


def add_writes(cluster: Cluster, part: str, window: load.Window) -> None:
    cluster.add(f"{part}-rate", window.per_second)
    cluster.add(f"{part}-cpu", window.cpu_micros / 1000)
    cluster.add(f"{part}-events", window.event_p99_millis)
    note_threads(cluster, part, window.thread_micros)


def note_threads(cluster: Cluster, part: str, thread_micros: dict[str, float]) -> None:
    """Names the threads that have a hundredth of the CPU time or more. Those of etcd all have one name."""
    if cluster.product != "etcd":
        busiest = sorted(thread_micros.items(), key=lambda thread: -thread[1])
        shares = [f"{name} {micros:.0f}" for name, micros in busiest if micros >= sum(thread_micros.values()) / 100]
        cluster.note(f"{part}, µs for a request: {', '.join(shares)}")


def full(cluster: Cluster, scale: Scale) -> None:
    cluster.add("pods-cold", load.windows(cluster, [scale.minute], *pods(scale))[scale.minute].per_second)
    warm_up(cluster, scale)
    if cluster.product != "etcd":
        cluster.add("warm-up-cpu", cluster.thread_seconds()[COMPILERS] / len(cluster.members))
    window = between(cluster, scale.writes, *pods(scale))
    add_writes(cluster, "pods", window)
    cluster.add("pods-resident", window.resident_bytes / 1e6)
    cluster.add("pods-own", cluster.mean_memory_bytes("RssAnon") / 1e6)


def slow_disk(cluster: Cluster, scale: Scale) -> None:
    cluster.slow_down(SYNC_MILLIS)
    start(cluster)
    before = cluster.syncs()
    warm_up(cluster, scale)
    add_writes(cluster, "slow-disk", between(cluster, scale.writes, *pods(scale)))
    # Each write has made one revision.
    cluster.add("slow-disk-syncs", (cluster.syncs() - before) / cluster.status()["header"]["revision"])


def random(cluster: Cluster, scale: Scale) -> None:
    add_writes(cluster, "random", between(cluster, scale.writes, "-size", RANDOM_BYTES, "-objects", scale.pods, *COMPACT))


def paced(cluster: Cluster, scale: Scale) -> None:
    window = between(cluster, scale.paced, *pods(scale), "-rate", PACED_RATE)
    cluster.add("paced-median", window.median_millis)
    cluster.add("paced-p99", window.p99_millis)
    cluster.add("paced-cpu", window.cpu_micros / 1000)


def paced_random(cluster: Cluster, scale: Scale) -> None:
    window = between(cluster, scale.paced, "-size", RANDOM_BYTES, "-objects", scale.pods, *COMPACT, "-rate", PACED_RATE)
    cluster.add("paced-random-cpu", window.cpu_micros / 1000)
    cluster.add("paced-random-disk", window.written_bytes / 1000)
    note_threads(cluster, "paced-random", window.thread_micros)


def unchanged(cluster: Cluster, scale: Scale) -> None:
    load.once(cluster, "-fill", scale.unchanged, "-size", RANDOM_BYTES, seconds=SECONDS_MAX)
    add_writes(cluster, "unchanged", between(cluster, scale.writes, *pods(scale)))


def sustained(cluster: Cluster, scale: Scale) -> None:
    """The first compaction comes after ten minutes, so only the last five are a whole period."""
    start(cluster)
    ends = [minute * scale.minute for minute in range(5, 16)]
    _, *minutes = load.windows(cluster, ends, "-recorded", "-objects", scale.pods, "-compact", f"{5 * scale.minute}s").values()
    rates = [minute.per_second for minute in minutes]
    period = minutes[5:]
    cluster.add("sustained-rate", statistics.mean(rates[5:]))
    cluster.add("sustained-least", min(rates))
    cluster.add("sustained-cpu", sum(minute.cpu_micros * minute.per_second for minute in period) / (sum(rates[5:]) or 1) / 1000)
    cluster.note(f"writes per second from the sixth minute on: {', '.join(f'{rate:.0f}' for rate in rates)}")
    cluster.note(f"in the last five, compilers had {statistics.mean(minute.compiling for minute in period):.0%} of the CPU time")


def lists(cluster: Cluster, scale: Scale) -> None:
    window = between(cluster, scale.others, "-listers", 6, "-objects", scale.listed_pods, attempts=scale.attempts)
    cluster.add("page-cpu", window.cpu_micros / 1000)
    cluster.add("page-rate", window.per_second)
    note_threads(cluster, "lists", window.thread_micros)


def counts(cluster: Cluster, scale: Scale) -> None:
    window = between(cluster, scale.others, "-listers", 6, "-count-only", "-objects", scale.listed_pods, attempts=scale.attempts)
    cluster.add("count-cpu", window.cpu_micros)
    note_threads(cluster, "counts", window.thread_micros)


def fanout(cluster: Cluster, scale: Scale) -> None:
    window = between(cluster, scale.others, "-fanout", "-watchers", scale.clients, "-rate", 20, "-size", 500, attempts=scale.attempts)
    cluster.add("fanout-cpu", window.cpu_micros)
    cluster.add("fanout-p99", window.p99_millis)


def keepalives(cluster: Cluster, scale: Scale) -> None:
    window = between(cluster, scale.others, "-keepalives", "-workers", scale.clients, "-rate", 1000, attempts=scale.attempts)
    cluster.add("keepalive-cpu", window.cpu_micros / 1000)
    cluster.add("keepalive-median", window.median_millis)
    cluster.add("keepalive-p99", window.p99_millis)


def past(cluster: Cluster, scale: Scale) -> None:
    flags = ["-recorded", "-objects", scale.past_pods, "-workers", min(100, scale.past_pods)]
    for read in "catch-up", "old-list":
        cluster.add(f"past-{read}", load.once(cluster, f"-{read}", *flags, seconds=scale.past)["p50Millis"])


def resume(cluster: Cluster, scale: Scale) -> None:
    """The watchers arrive at two members, as after the loss of the third."""
    flags = ["-resume", scale.missed, "-watchers", scale.resuming, "-workers", 200]
    with load.kubeload(cluster, flags, SECONDS_MAX, cluster.leader_first()[:2]) as (line, _):
        line()
        before = cluster.cpu_seconds()
        result = line()
        used = cluster.cpu_seconds() - before
    cluster.add("resume-time", result["maxMillis"] / 1000)
    cluster.add("resume-cpu", used)


def rolling_restart(cluster: Cluster, scale: Scale) -> None:
    """The leader is the last, so that each product has to change it once."""
    leader = cluster.leader_first()[0]
    flags = ["-steady", "-rate", scale.steady_rate, "-objects", 250, "-at", f"{scale.between_restarts}s"]
    times = []
    with load.kubeload(cluster, flags, load.DAY_SECONDS) as (line, end):
        line()
        earliest_end = time.monotonic() - scale.between_restarts + scale.steady
        for member in sorted(cluster.members, key=lambda each: each.client == leader):
            times.append(restart(cluster, member))
            time.sleep(scale.between_restarts)
        time.sleep(max(0, earliest_end - time.monotonic()))
        end()
        result = line()
    errors = result.get("errors", {})
    for key, value in [("p99", result["p99Millis"]), ("max", result["maxMillis"]), ("failed", sum(errors.values())),
                       ("calls", result["count"]), ("away", statistics.mean(ready for _, ready in times)),
                       ("stop", statistics.mean(ended for ended, _ in times))]:
        cluster.add(f"rolling-{key}", value)
    cluster.note(f"rolling restart: the members were away for {', '.join(f'{ready:.1f}' for _, ready in times)} s")
    for message, count in errors.items():
        cluster.note(f"rolling restart: {count} × {message}")
        # The report then keeps the logs of the members.
        cluster.failed = True


def restart(cluster: Cluster, member: Member) -> tuple[float, float]:
    """Returns the seconds from SIGTERM until the process has ended, and until the next one is ready."""
    begun = time.monotonic()
    member.send(signal.SIGTERM)
    while member.running():
        if time.monotonic() - begun > SECONDS_MAX:
            raise Failure(f"{member.name} has not ended within {SECONDS_MAX} s of SIGTERM")
        time.sleep(POLL_SECONDS)
    ended = time.monotonic() - begun
    member.restart(cluster.environment)
    cluster.await_readyz(member, SECONDS_MAX)
    return ended, time.monotonic() - begun
