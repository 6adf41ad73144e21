"""A tenant whose limits are raised, in turns with "default" in the same three members, with TLS."""

import random
import shutil
from pathlib import Path

from cluster import Cluster, output
from load import kubeload
from report import Row, paired

POD = ["-size", 12_000]
# The flags of kubeload. The writes come first, because they compact the history that the last load needs.
LOADS: dict[str, list[object]] = {
    "writes": ["-mix", "-compact", "1s"],
    "lists": ["-list", "range", "-page", 500, *POD],
    "lists of keys": ["-list", "range", "-page", 500, "-keys-only", *POD],
    "catch-ups": ["-catch-up", *POD],
}
ROWS = [row for name in LOADS for row in [
    Row(f"parity-{name}-default", f"In default: {name} per second"),
    Row(f"parity-{name}", "In a tenant with raised limits, relative to that", "≥ 0.9", "≥ 0.9"),
    Row(f"parity-{name}-low", "The lower end of its interval"),
    Row(f"parity-{name}-high", "The upper end of its interval")]]
RAISED = ["--quota", "1GiB", "--overcommit", "--scan-percent", 100, "--writes-per-second", 10**6, "--reads-per-second", 10**6,
          "--write-bytes-per-second", "10GiB", "--read-bytes-per-second", "10GiB"]


def measure(cluster: Cluster, objects: int, turn_seconds: float, turns: int, warm_turns: int) -> None:
    cluster.start(3)
    stores = {"default": cluster.certificates, "tenant": add_tenant(cluster)}
    order = random.Random(0)
    for name, flags in LOADS.items():
        # Reads have less code to compile, and no compactions to even out.
        writes = name == "writes"
        warm = warm_turns // (2 if writes else 4)
        seconds = turn_seconds / (2 if writes else 4)
        rates: dict[str, list[float]] = {store: [] for store in stores}
        for turn in range(-warm, 2 * turns if writes else turns):
            if turn == 0:
                # At full load, Java's compiler gets too little time to finish.
                cluster.settle()
            # In a fixed order, periodic work such as a snapshot could always meet the same one.
            for store in order.sample(sorted(stores), len(stores)):
                with kubeload(cluster, [*flags, "-objects", objects, "-certs", stores[store]], seconds) as (line, _):
                    rates[store].append(line()["perSecond"])
        add(cluster, name, rates["tenant"][warm:], rates["default"][warm:])


def add_tenant(cluster: Cluster) -> Path:
    """Returns the certificates of its client."""
    server, own, files = cluster.setup.server, cluster.certificates, cluster.directory / "tenant"
    assert own
    for kind in ["ca"], ["client", "client"]:
        output([server, "cert", *kind, "--dir", files])
    output([server, "tenant", "add", "raised", "--authority", files / "ca.crt", *RAISED,
            "--endpoints", f"https://{cluster.members[0].client}", "--command-timeout", "60s", "--dial-timeout", "60s",
            "--cacert", own / "ca.crt", "--cert", own / "client.crt", "--key", own / "client.key"])
    shutil.copy(own / "ca.crt", files / "ca.crt")
    return files


def add(cluster: Cluster, name: str, in_tenant: list[float], in_default: list[float]) -> None:
    for rate in in_default:
        cluster.add(f"parity-{name}-default", rate)
    if compared := paired(in_tenant, in_default):
        ratio, (low, high) = compared
        for suffix, value in ("", ratio), ("-low", low), ("-high", high):
            cluster.add(f"parity-{name}{suffix}", value)
