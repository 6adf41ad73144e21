"""The table of the drill, with a line for each case and store."""

import statistics
from pathlib import Path

from cases import RATIOS_MAX, Case, Figure, Figures
from report import TITLES, Report, Row, number


class Table(Report):
    def __init__(self, path: Path, cases: list[Case]) -> None:
        super().__init__(path, [Row(f"{case}/{figure.name.lower()}", f"{case}: {figure}") for case in cases for figure in Figure])
        self.cases = list(dict.fromkeys(cases))

    def record(self, case: Case, store: str, figures: Figures) -> None:
        self.say(f"{store:8}{case}: " + "; ".join(f"{figure}: {number(value)}" for figure, value in figures.items() if value))
        for figure, value in figures.items():
            self.figures.setdefault(f"{case}/{figure.name.lower()}", {}).setdefault(store, []).append(value)
        self.write()

    def result(self, case: Case, store: str) -> Figures:
        """Of a case that was repeated: the median pause and p99, the slowest call, and the sum of each count."""
        result: Figures = {}
        for figure in Figure:
            if values := self.figures.get(f"{case}/{figure.name.lower()}", {}).get(store):
                match figure:
                    case Figure.PAUSE | Figure.P99:
                        result[figure] = statistics.median(values)
                    case Figure.SLOWEST_THERE | Figure.SLOWEST | Figure.SLOWEST_EVENT:
                        result[figure] = max(values)
                    case _:
                        result[figure] = sum(values)
        return result

    def missed_goals(self, store: str) -> list[str]:
        missed = []
        for case in self.cases:
            limits = case.limits(store)
            if case.fault in RATIOS_MAX and (etcd := self.result(case, "etcd")):
                compared, ratio = RATIOS_MAX[case.fault]
                limits[compared] = ratio * etcd[compared]
            missed += [f"{store}: {case}: {figure}: {number(value)}, but the goal is at most {number(limits[figure])}"
                       for figure, value in self.result(case, store).items() if value > limits.get(figure, value)]
        return missed

    def markdown(self) -> str:
        lines = [f"| Row | Store | {' | '.join(Figure)} |", "|---" * (len(Figure) + 2) + "|"]
        for case in self.cases:
            for store in TITLES:
                if result := self.result(case, store):
                    lines.append(f"| {case} | {store} | {' | '.join(number(result[each]) if each in result else '' for each in Figure)} |")
        return "\n".join([*lines, "", *(f"- {note}" for note in self.notes), *(f"- FAILED: {failure}" for failure in self.failures)])
