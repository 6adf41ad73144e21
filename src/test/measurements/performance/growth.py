"""How the time of a list grows with its length, with Range and RangeStream, on three members with TLS."""

from collections.abc import Sequence

from cluster import Cluster, Setup
from load import kubeload
from report import Report, Row

PARTS = {"range-pages": "Range in pages of 500",
         "stream-pages": "RangeStream in pages of 500",
         "range-whole": "One Range",
         "stream-whole": "One RangeStream"}
MORE: dict[str, str] = {}
ROWS = [row for part, label in PARTS.items() for row in [
    Row(f"{part}-short", f"{label}: the short list, ms"),
    Row(f"{part}-long", f"{label}: ten times the keys, ms"),
    Row(f"{part}-growth", f"{label}: how many times as long", "≤ 12", "≤ 12")]]
KEYS = 10_000
VALUE_BYTES = 400


def measure(setup: Setup, report: Report, products: Sequence[str], parts: set[str], keys: int) -> None:
    chosen = [part for part in PARTS if part in parts]
    for product in products:
        with Cluster(setup, report, product, [], tls=True) as cluster, cluster.part("growth of lists"):
            cluster.start(3)
            # Fills the store and warms it up.
            for part in chosen:
                millis(cluster, part, keys)
                millis(cluster, part, 10 * keys)
            cluster.settle()
            for part in chosen * setup.timing.repeats:
                short, long = millis(cluster, part, keys), millis(cluster, part, 10 * keys)
                cluster.add(f"{part}-short", short)
                cluster.add(f"{part}-long", long)
                cluster.add(f"{part}-growth", long / short)


def millis(cluster: Cluster, part: str, keys: int) -> float:
    """The median time of the lists of one turn."""
    call, form = part.split("-")
    flags = ["-list", call, "-page", 500 if form == "pages" else 0, "-objects", keys, "-size", VALUE_BYTES]
    with kubeload(cluster, flags, cluster.setup.timing.short / 5) as (line, _):
        return float(line()["p50Millis"])
