"""Runs src/test/go/kubeload against a cluster."""

import contextlib
import dataclasses
import json
import signal
import statistics
import subprocess
import threading
from collections.abc import Callable, Iterator, Sequence
from typing import Any

from cluster import COMPILERS, Cluster
from members import Failure

# What a load may take beyond its duration, before and after.
PATIENCE_SECONDS = 180
DAY_SECONDS = 86_400


@dataclasses.dataclass(frozen=True)
class Window:
    """A stretch of a load: its requests, the CPU time of all members for each, and the mean memory of a member."""

    per_second: float
    p99_millis: float
    cpu_micros: float
    resident_bytes: float
    median_millis: float
    event_p99_millis: float
    # The part of the CPU time that Java's compilers have taken.
    compiling: float
    written_bytes: float
    # The CPU time for a request, by the names of the threads.
    thread_micros: dict[str, float]
    list_p99_millis: float = 0


@contextlib.contextmanager
def kubeload(cluster: Cluster, flags: Sequence[object], seconds: float,
             at: Sequence[str] = ()) -> Iterator[tuple[Callable[[], Any], Callable[[], None]]]:
    """Gives a function that reads the next line, and one that ends the load early. Failed calls go into the report."""
    secure = ["-certs", cluster.certificates] if cluster.certificates else []
    words = [str(word) for word in [cluster.setup.load, "-json", "-endpoints", ",".join(at or cluster.endpoints()),
                                    "-duration", f"{seconds}s", *secure, *flags]]
    errors = cluster.directory / "kubeload.log"
    with errors.open("wb") as log, subprocess.Popen(words, stdout=subprocess.PIPE, stderr=log, text=True) as process:
        def problem() -> str:
            return f"exit code {process.wait()} of kubeload {' '.join(words[2:])}: {errors.read_text()[-500:]}"

        def line() -> Any:
            assert process.stdout
            if text := process.stdout.readline():
                return json.loads(text)
            raise Failure(problem())

        watchdog = threading.Timer(seconds + PATIENCE_SECONDS, process.kill)
        watchdog.start()
        try:
            yield line, lambda: process.send_signal(signal.SIGINT)
            if process.wait() != 0:
                cluster.fail(problem())
        finally:
            watchdog.cancel()
            process.kill()


def once(cluster: Cluster, *flags: object, seconds: float) -> Any:
    with kubeload(cluster, flags, seconds) as (line, _):
        return line()


def windows(cluster: Cluster, ends: Sequence[float], *flags: object, at: Sequence[str] = (),
            attempts: int = 5) -> dict[float, Window]:
    """One load, in windows that end at these seconds."""
    ends = sorted(set(ends))
    found, begin, cpu, threads, written = {}, 0.0, cluster.cpu_seconds(), cluster.thread_seconds(), cluster.written_bytes()
    marks = [word for end in ends for word in ("-at", f"{end}s")]
    with kubeload(cluster, [*flags, *marks], ends[-1], at) as (line, _):
        for end in ends:
            with sampling(lambda: cluster.mean_memory_bytes("VmRSS")) as resident:
                part = line()
            used, wrote, earlier = cluster.cpu_seconds() - cpu, cluster.written_bytes() - written, threads
            threads, count = cluster.thread_seconds(), max(1, part["count"])
            spent = {name: seconds - earlier.get(name, 0) for name, seconds in threads.items()}
            # Without a response, the requests have taken at least the whole window.
            whole = 1000 * (end - begin)
            median, p99 = (part["p50Millis"], part["p99Millis"]) if part["count"] else (whole, whole)
            found[end] = Window(part["perSecond"], p99, 1e6 * used / count, statistics.mean(resident),
                                median, part.get("events", {}).get("p99Millis", whole), spent.get(COMPILERS, 0) / used if used else 0,
                                wrote / count, {name: 1e6 * seconds / count for name, seconds in spent.items()})
            begin, cpu, written = end, cpu + used, written + wrote
        total = line()
    if not total["count"]:
        if attempts == 1 or ends[-1] > 2:
            raise Failure("no request has succeeded")
        # On a busy machine, the second of a smoke run can end before the first response.
        return windows(cluster, ends, *flags, at=at, attempts=attempts - 1)
    found[begin] = dataclasses.replace(found[begin], list_p99_millis=total.get("lists", {}).get("p99Millis", 0))
    return found


def steady(cluster: Cluster, *flags: object) -> Window:
    """Writes that begin without history, measured from when they are compacted regularly."""
    timing = cluster.setup.timing
    rest(cluster)
    return windows(cluster, [timing.lead, timing.lead + timing.window], *flags)[timing.lead + timing.window]


def brief(cluster: Cluster, *flags: object, at: Sequence[str] = ()) -> Window:
    """A load that does not depend on compactions, after a warm-up of the same length."""
    short = cluster.setup.timing.short / 2
    rest(cluster)
    return windows(cluster, [short, 2 * short], *flags, at=at)[2 * short]


def p99_beside(cluster: Cluster, work: Callable[[], object]) -> float:
    """Of 1,000 writes per second, without their compactions, for as long as the work takes."""
    rest(cluster)
    with kubeload(cluster, ["-rate", 1000, "-compact", "24h", "-at", "0.5s"], DAY_SECONDS) as (line, end):
        line()
        work()
        end()
        return float(line()["p99Millis"])


def rest(cluster: Cluster) -> None:
    cluster.compact()
    cluster.settle()


@contextlib.contextmanager
def sampling(read: Callable[[], float]) -> Iterator[list[float]]:
    samples, over = [read()], threading.Event()

    def sample() -> None:
        # Whoever uses a member that has ended reports it.
        with contextlib.suppress(Failure, OSError, IndexError):
            while not over.wait(0.2):
                samples.append(read())

    threading.Thread(target=sample).start()
    try:
        yield samples
    finally:
        over.set()
