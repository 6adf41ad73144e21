"""A tenant whose limits are raised, in turns with "default" in the same three members, with TLS."""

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
    for name, flags in LOADS.items():
        # Reads have less code to compile, and no compactions to even out.
        warm, seconds = (warm_turns // 2, turn_seconds) if name == "writes" else (warm_turns // 4, turn_seconds / 4)
        rates: dict[str, list[float]] = {store: [] for store in stores}
        for turn in range(-warm, turns):
            # Each goes first as often, because members still get faster.
            for store in sorted(stores, reverse=turn % 2 == 1):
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
