"""Collects the figures of a run, and shows their medians beside the goals."""

import dataclasses
import json
import math
import statistics
import sys
import time
from pathlib import Path

Interval = tuple[float, float]
# Student's t for 95 %, by the number of turns. Beyond these, the last one errs on the safe side.
T_VALUES = {3: 4.30, 4: 3.18, 5: 2.78, 6: 2.57, 7: 2.45, 8: 2.36, 9: 2.31}
TITLES = {"etcd": "etcd", "memory": "Memory engine", "rocksdb": "RocksDB"}


@dataclasses.dataclass(frozen=True)
class Row:
    """Goals are such as "≥ 150", or "≥ 1.7 ×" for a ratio to etcd."""

    key: str
    label: str
    memory: str = ""
    rocksdb: str = ""
    # Whether the manual's table leaves it out.
    detail: bool = False
    # A goal for one of our commands beside etcd.
    etcd: str = ""


def number(value: float) -> str:
    return f"{value:,.0f}" if abs(value) >= 100 else f"{value:.3g}"


def paired(values: list[float], etcd: list[float]) -> tuple[float, Interval] | None:
    """The ratio of figures that were measured in turn, and its interval of 95 %. That takes three pairs."""
    if len(values) != len(etcd) or len(values) < min(T_VALUES) or min(*values, *etcd) <= 0:
        return None
    logs = [math.log(own / other) for own, other in zip(values, etcd, strict=True)]
    mean, half = statistics.mean(logs), T_VALUES[min(len(logs), max(T_VALUES))] * statistics.stdev(logs) / math.sqrt(len(logs))
    return math.exp(mean), (math.exp(mean - half), math.exp(mean + half))


def cell(values: list[float], etcd: list[float], goal: str, interval: Interval | None = None) -> str:
    """The median, the range of the rounds, the ratio to etcd with its interval, and the goal."""
    if not values:
        return ""
    median = statistics.median(values)
    base = statistics.median(etcd) if etcd else 0
    text = number(median) + (f" ({number(min(values))} to {number(max(values))})" if len(values) > 1 else "")
    times, interval = paired(values, etcd) or (median / base if base > 0 else 0, interval)
    if base > 0:
        text = f"**{times:.2f} ×** {f'[{interval[0]:.2f} to {interval[1]:.2f}] ' if interval else ''}{text}"
    if not goal or (goal.endswith("×") and base <= 0):
        return text
    sign, limit, *ratio = goal.split()
    if ratio and interval and interval[0] < float(limit) < interval[1]:
        return f"{text}; goal {goal} within the noise"
    figure = times if ratio else median
    met = figure >= float(limit) if sign == "≥" else figure <= float(limit)
    return f"{text}; goal {goal} {'met' if met else 'MISSED'}"


def short_cell(values: list[float], etcd: list[float], goal: str) -> str:
    """The median and its ratio to etcd's. A figure with an absolute goal has no ratio."""
    if not values:
        return ""
    median, base = statistics.median(values), statistics.median(etcd or [0])
    if base <= 0 or (goal and not goal.endswith("×")):
        return number(median)
    return f"{number(median)} ({median / base:.2f} ×)"


class Report:
    """Its files are up to date after each figure, so an interrupted run leaves what it has measured."""

    def __init__(self, path: Path, rows: list[Row]) -> None:
        self.path = path
        self.rows = {row.key: row for row in rows}
        self.facts: dict[str, str] = {}
        self.figures: dict[str, dict[str, list[float]]] = {}
        self.intervals: dict[str, dict[str, Interval]] = {}
        self.failures: list[str] = []
        self.notes: list[str] = []
        self.begun = time.monotonic()
        path.parent.mkdir(parents=True, exist_ok=True)

    def say(self, text: str) -> None:
        minutes, seconds = divmod(int(time.monotonic() - self.begun), 60)
        print(f"{minutes:3}:{seconds:02}  {text}", file=sys.stderr, flush=True)

    def add(self, product: str, key: str, value: float, interval: Interval | None = None) -> None:
        """The interval is that of the ratio to etcd."""
        if interval:
            self.intervals.setdefault(key, {})[product] = interval
        self.say(f"{product:8}{self.rows[key].label}: {number(value)}")
        self.figures.setdefault(key, {}).setdefault(product, []).append(value)
        self.write()

    def note(self, text: str) -> None:
        self.say(text)
        self.notes.append(text)
        self.write()

    def fail(self, text: str) -> None:
        self.say(f"FAILED: {text}")
        self.failures.append(text)
        self.write()

    def write(self) -> None:
        rows = [dataclasses.asdict(row) | {"figures": self.figures[key], "intervals": self.intervals.get(key, {})}
                for key, row in self.rows.items() if key in self.figures]
        everything = {"facts": self.facts, "rows": rows, "notes": self.notes, "failures": self.failures}
        Path(f"{self.path}.json").write_text(json.dumps(everything, indent=1, ensure_ascii=False), encoding="utf-8")
        Path(f"{self.path}.md").write_text(self.markdown(), encoding="utf-8")

    def markdown(self) -> str:
        products = sorted({product for figures in self.figures.values() for product in figures})
        lines = [f"- {name}: {fact}" for name, fact in self.facts.items()]
        lines += ["", f"| | {' | '.join(products)} |", "|---" * (len(products) + 1) + "|"]
        for key, row in self.rows.items():
            if figures := self.figures.get(key):
                cells = [cell(figures.get(product, []), [] if product == "etcd" else figures.get("etcd", []),
                              getattr(row, product, ""), self.intervals.get(key, {}).get(product)) for product in products]
                lines.append(f"| {row.label} | {' | '.join(cells)} |")
        remarks = [*self.notes, *(f"FAILED: {failure}" for failure in self.failures)]
        return "\n".join([*lines, "", *(f"- {' '.join(remark.split())}" for remark in remarks)])

    def manual_table(self) -> str:
        products = [product for product in TITLES if any(product in figures for figures in self.figures.values())]
        lines = [f"| | {' | '.join(TITLES[product] for product in products)} |", "|---" * (len(products) + 1) + "|"]
        for key, row in self.rows.items():
            if not row.detail and (figures := self.figures.get(key)):
                cells = [short_cell(figures.get(product, []), [] if product == "etcd" else figures.get("etcd", []), getattr(row, product, ""))
                         for product in products]
                lines.append(f"| {row.label} | {' | '.join(cells)} |")
        return "\n".join(lines)
