"""How much history of real pods fits into the quota, and how much memory it takes. With TLS and default settings."""

import contextlib
import dataclasses
import statistics
from collections.abc import Sequence

import load
from cluster import COMMAND_SECONDS_MAX, Cluster, Setup
from report import Report, Row

PARTS = {
    "quota": "one member takes versions of pods until it has no space",
    "resident": "three members of each product, all at once, take 200 pod writes per second for ten minutes",
}
MORE: dict[str, str] = {}
ROWS = [
    Row("history-versions", "Versions of pods that fit into the default quota", "≥ 10 ×"),
    Row("history-VmRSS", "Ten minutes of 200 pod writes per second: resident memory of a member, MB", "≤ 0.333 ×"),
    Row("history-RssAnon", "Ten minutes of 200 pod writes per second: the same without mapped files, MB"),
    Row("history-size", "Ten minutes of 200 pod writes per second: size of the store, MB"),
    Row("history-writes", "Ten minutes of 200 pod writes per second: writes that were made", detail=True),
]


@dataclasses.dataclass(frozen=True)
class Scale:
    seconds: int = 600
    # Memory is the mean of so many seconds at the end.
    sampled_seconds: int = 20
    quota_flags: tuple[object, ...] = ()


SMOKE = Scale(3, 2, ("--quota-backend-bytes", 16 << 20))


def measure(setup: Setup, report: Report, products: Sequence[str], parts: set[str], scale: Scale) -> None:
    for product in products if "quota" in parts else []:
        with Cluster(setup, report, product, scale.quota_flags, tls=True) as cluster, cluster.part("quota"):
            cluster.start(1)
            # 50 pods in a transaction stay below the limit for a request.
            filled = load.once(cluster, "-exhaust", "-workers", 4, "-objects", 200, seconds=COMMAND_SECONDS_MAX)
            cluster.add("history-versions", filled["count"])
    if "resident" in parts:
        with contextlib.ExitStack() as stack:
            resident([stack.enter_context(Cluster(setup, report, product, [], tls=True)) for product in products], scale)


def resident(clusters: Sequence[Cluster], scale: Scale) -> None:
    for cluster in clusters:
        cluster.start(3)
    marks = [word for before in range(scale.sampled_seconds) for word in ("-at", f"{scale.seconds - before}s")]
    flags = ["-recorded", "-objects", 3000, "-rate", 200, "-compact", "24h", *marks]
    samples: dict[Cluster, dict[str, list[float]]] = {cluster: {"VmRSS": [], "RssAnon": []} for cluster in clusters}
    with contextlib.ExitStack() as stack:
        lines = {cluster: stack.enter_context(load.kubeload(cluster, flags, scale.seconds))[0] for cluster in clusters}
        for _ in range(scale.sampled_seconds):
            for cluster, line in lines.items():
                line()
                for field, values in samples[cluster].items():
                    values.append(cluster.mean_memory_bytes(field))
        for cluster, line in lines.items():
            cluster.add("history-writes", line()["count"])
            cluster.add("history-size", cluster.status()["dbSize"] / 1e6)
            for field, values in samples[cluster].items():
                cluster.add(f"history-{field}", statistics.mean(values) / 1e6)
