"""An ordinary day: few writes, from the first minute of new processes on."""

import contextlib
import dataclasses
import json
import math
import os
import random
import statistics
import subprocess
import time
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path

from cluster import Cluster, Setup, output
from members import Failure
from report import Report, Row

PARTS = {
    "idle": "three members without load, until 25 s after their start",
    "api": "three members below a real API server, with pods, events and leases",
    "direct": "three members under the imitation of an API server",
    "alone": "one member on a core of its own, with a real API server and the load on another",
}
MORE: dict[str, str] = {}
LOADS = {"api": "API server", "direct": "Imitation", "alone": "One member on its own core"}
ROWS = [
    *(row for part, label in LOADS.items() for row in [
        Row(f"{part}-first", f"{label}: p99 in the first minute, ms", "≤ 2 ×", "≤ 2 ×"),
        Row(f"{part}-p99", f"{label}: p99 from the second minute on, ms", "≤ 1 ×", "≤ 1 ×"),
        Row(f"{part}-median", f"{label}: median, ms", "≤ 1 ×", "≤ 1 ×"),
        Row(f"{part}-cores", f"{label}: CPU time of the members, % of a core", "≤ 0.8 ×", "≤ 0.8 ×"),
        Row(f"{part}-resident", f"{label}: resident memory of a member at the end, MB", "≤ 150", "≤ 150"),
        Row(f"{part}-own", f"{label}: the same without mapped files, MB")]),
    Row("idle-cores", "No load: CPU time of the members, % of a core", "≤ 0.5 ×", "≤ 0.5 ×"),
    Row("idle-resident", "No load: resident memory of a member, MB", "≤ 120", "≤ 120"),
    Row("idle-own", "No load: the same without mapped files, MB"),
]
APISERVER = Path(__file__).resolve().parents[2] / "kube/apiserver.sh"
RESAMPLES = 400
# The share of the resamples that lies outside of an interval, on each side.
TAIL = 0.025


@dataclasses.dataclass(frozen=True)
class Day:
    """Each product takes the turns of its first minute at once, and the later ones alternately with the others."""

    rate: int = 150
    turn_seconds: float = 5
    first_turns: int = 12
    later_turns: int = 24


@dataclasses.dataclass(frozen=True)
class Turn:
    millis: list[float]
    cores: float


Figure = Callable[[Sequence[Turn]], float]


def quantile(share: float) -> Figure:
    """Of the requests of all turns together."""
    def of(turns: Sequence[Turn]) -> float:
        pooled = sorted(millis for turn in turns for millis in turn.millis)
        return pooled[math.ceil(share * len(pooled)) - 1]
    return of


def percent_of_a_core(turns: Sequence[Turn]) -> float:
    return 100 * statistics.mean(turn.cores for turn in turns)


def interval(figure: Figure, own: Sequence[Turn], etcd: Sequence[Turn]) -> tuple[float, float]:
    """Where the ratio lies with 95 % confidence. It resamples pairs of whole turns, because slow requests come in groups."""
    chance, ratios = random.Random(0), []
    for _ in range(RESAMPLES):
        chosen = chance.choices(range(len(own)), k=len(own))
        ratios.append(figure([own[each] for each in chosen]) / figure([etcd[each] for each in chosen]))
    ratios.sort()
    return ratios[int(TAIL * RESAMPLES)], ratios[-1 - int(TAIL * RESAMPLES)]


def add(report: Report, key: str, figure: Figure, turns: dict[str, list[Turn]]) -> None:
    for product, own in turns.items():
        compared = product != "etcd" and "etcd" in turns
        report.add(product, key, figure(own), interval(figure, own, turns["etcd"]) if compared else None)


def measure(setup: Setup, report: Report, products: Sequence[str], parts: set[str], day: Day, rounds: int = 1) -> None:
    for part in [name for name in PARTS if name in parts]:
        first: dict[str, list[Turn]] = {product: [] for product in products}
        later: dict[str, list[Turn]] = {product: [] for product in products}
        failures = len(report.failures)
        for _ in range(rounds):
            with contextlib.ExitStack() as stack:
                clusters = [stack.enter_context(Cluster(setup, report, product, [])) for product in products]
                if part == "idle":
                    idle(clusters, day, later)
                else:
                    loaded(clusters, part, day, first, later)
                for cluster in clusters:
                    for key, field in ("resident", "VmRSS"), ("own", "RssAnon"):
                        cluster.add(f"{part}-{key}", statistics.mean(member.memory_bytes(field) for member in cluster.members) / 1e6)
        if len(report.failures) == failures:
            add(report, f"{part}-cores", percent_of_a_core, later)
            if part != "idle":
                add(report, f"{part}-first", quantile(0.99), first)
                add(report, f"{part}-p99", quantile(0.99), later)
                add(report, f"{part}-median", quantile(0.5), later)


def timed(cluster: Cluster, work: Callable[[], list[float]]) -> Turn:
    begun, before = time.monotonic(), cluster.cpu_seconds()
    millis = work()
    return Turn(millis, (cluster.cpu_seconds() - before) / (time.monotonic() - begun))


def idle(clusters: Sequence[Cluster], day: Day, turns: dict[str, list[Turn]]) -> None:
    """Idle members do not disturb each other, so all products share the same turns."""
    for cluster in clusters:
        cluster.start(3)
    time.sleep(2 * day.turn_seconds)
    for _ in range(5):
        begun, before = time.monotonic(), [cluster.cpu_seconds() for cluster in clusters]
        time.sleep(0.6 * day.turn_seconds)
        for cluster, used in zip(clusters, before, strict=True):
            turns[cluster.product].append(Turn([], (cluster.cpu_seconds() - used) / (time.monotonic() - begun)))


def loaded(clusters: Sequence[Cluster], part: str, day: Day, first: dict[str, list[Turn]], later: dict[str, list[Turn]]) -> None:
    """Between its turns, a product is idle. It is not suspended, because members react to pauses."""
    with contextlib.ExitStack() as stack:
        turns = []
        for cluster in clusters:
            cluster.report.say(f"{cluster.product:8}{part}: the first minute …")
            turns.append(stack.enter_context(load(cluster, part, day)))
            first[cluster.product] += [timed(cluster, turns[-1]) for _ in range(day.first_turns)]
        clusters[0].report.say(f"{'':8}{part}: {day.later_turns} turns each …")
        for _ in range(day.later_turns):
            for cluster, turn in zip(clusters, turns, strict=True):
                later[cluster.product].append(timed(cluster, turn))


@contextlib.contextmanager
def on_core(number: int | None) -> Iterator[None]:
    """Processes that start meanwhile stay on one of the cores."""
    cores = os.sched_getaffinity(0)
    if number is not None:
        os.sched_setaffinity(0, {sorted(cores)[number]})
    try:
        yield
    finally:
        os.sched_setaffinity(0, cores)


@contextlib.contextmanager
def load(cluster: Cluster, part: str, day: Day) -> Iterator[Callable[[], list[float]]]:
    """Starts the members, and gives a function that takes one turn."""
    alone = part == "alone"
    with on_core(0 if alone else None):
        cluster.start(1 if alone else 3)
    with contextlib.ExitStack() as stack:
        with on_core(-1 if alone else None):
            target: list[object] = ["-endpoints", ",".join(cluster.endpoints()), "-objects", 10 * day.rate]
            if part != "direct":
                target = ["-apiserver", api_server(cluster, stack), "-certs", cluster.directory / "pki", "-objects", 2 * day.rate]
            next_line = stack.enter_context(talk(
                [cluster.setup.load, "-json", "-turns", "-rate", day.rate, "-duration", f"{day.turn_seconds}s", *target],
                cluster.directory / "kubeload.log"))
        next_line(False)
        yield lambda: list(json.loads(next_line(True))["millis"])


def api_server(cluster: Cluster, stack: contextlib.ExitStack) -> str:
    """Starts one that ends with the stack, and returns its URL."""
    programs = output([APISERVER.parents[1] / "builders/build.sh", "kubernetes"]).strip()
    script = ('set -e; source "$0"; trap apiserver_stop EXIT; apiserver_certificates "$2"; apiserver_start "$@"; '
              'echo "$apiserver_url"; cat >/dev/null')
    servers = ",".join(f"http://{endpoint}" for endpoint in cluster.endpoints())
    command = ["bash", "-c", script, APISERVER, f"{programs}/kube-apiserver", cluster.directory, servers]
    return stack.enter_context(talk(command, cluster.directory / "start-apiserver.log"))(False).strip()


@contextlib.contextmanager
def talk(command: Sequence[object], errors: Path) -> Iterator[Callable[[bool], str]]:
    """Runs a program that ends with its input. Gives a function that reads a line, if wanted after it has sent an empty one."""
    with errors.open("wb") as log, subprocess.Popen([str(word) for word in command], stdin=subprocess.PIPE,
                                                    stdout=subprocess.PIPE, stderr=log, bufsize=0) as process:
        def problem() -> Failure:
            return Failure(f"exit code {process.wait()} of {command[0]}: {errors.read_text()[-500:]}")

        def next_line(asking: bool) -> str:
            assert process.stdin and process.stdout
            if asking:
                process.stdin.write(b"\n")
            if line := process.stdout.readline():
                return line.decode()
            raise problem()

        yield next_line
        process.communicate()
        if process.returncode != 0:
            raise problem()
