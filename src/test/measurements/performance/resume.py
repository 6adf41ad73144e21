"""The quiet watchers of one member arrive at the two others, each on its own connection, and have missed a long history."""

import dataclasses
from collections.abc import Sequence

from cluster import Cluster, Setup, output
from load import kubeload
from report import Report, Row

PARTS = {"same": "all watch one folder from one revision",
         "own": "each watches its own folder from its own revision",
         "large": "all watch a folder of 20,000 keys, each from its own revision",
         "ranges": "each watches another range with these 20,000 keys, from its own revision",
         "connect": "like the first, but each client must connect first, as behind a balancer"}
MORE: dict[str, str] = {}
ROWS = [row for part in PARTS for row in [
    Row(f"resume-{part}", f"Watchers resume ({part}): until the last has the next change, s", "≤ 1 ×", "≤ 1 ×"),
    Row(f"resume-{part}-cpu", f"Watchers resume ({part}): CPU time of all members, s", "≤ 1 ×", "≤ 1 ×"),
    Row(f"resume-{part}-prompt", f"Watchers resume ({part}): one beside them that has missed little, ms")]]
SECONDS_MAX = 300


@dataclasses.dataclass(frozen=True)
class Scale:
    watchers: int = 500
    versions: int = 300_000
    objects: int = 20_000


def measure(setup: Setup, report: Report, products: Sequence[str], parts: set[str], scale: Scale) -> None:
    for product in products:
        with Cluster(setup, report, product, []) as cluster, cluster.part("resume"):
            cluster.start(3)
            output([setup.load, "-versions", scale.versions, "-objects", scale.objects, "-size", 100, "-workers", 500,
                    "-endpoints", cluster.leader_first()[0]])
            for part in [part for part in PARTS if part in parts] * setup.timing.repeats:
                resume(cluster, part, scale)


def resume(cluster: Cluster, part: str, scale: Scale) -> None:
    cluster.settle()
    with kubeload(cluster, ["-resume", part, "-watchers", scale.watchers], SECONDS_MAX, cluster.endpoints()[:2]) as (line, _):
        line()
        before = cluster.cpu_seconds()
        result = line()
        used = cluster.cpu_seconds() - before
    cluster.add(f"resume-{part}", result["maxMillis"] / 1000)
    cluster.add(f"resume-{part}-cpu", used)
    cluster.add(f"resume-{part}-prompt", result["events"]["maxMillis"])
