"""The faults of the table, and the goals for each."""

import dataclasses
import enum
import re

from machines import Stall

SLOWEST_MILLIS_MAX = 300
# The default election timeout, with its random part, and then the election.
SILENT_PAUSE_MILLIS_MAX = 2000


class Fault(enum.StrEnum):
    """In the order in which they run. Restarts come late, because they leave a member with code that is not compiled yet."""

    NONE = "none"
    FOLLOWER = "follower"
    LEADER = "leader"
    SILENT = "silent"
    KILLED = "killed"
    HALF_CORE = "half-core"
    ROLLING = "rolling"
    SINGLE = "single"


class Figure(enum.StrEnum):
    CALLS_THERE = "Calls there"
    FAILED_THERE = "Failed there"
    SLOWEST_THERE = "Slowest there, ms"
    CALLS = "Calls elsewhere"
    FAILED = "Failed elsewhere"
    SLOWEST = "Slowest elsewhere, ms"
    PAUSE = "Pause, ms"
    P99 = "p99, ms"
    STALE_READS = "Stale reads"
    MISSED_EVENTS = "Missed events"
    SLOWEST_EVENT = "Slowest event, ms"
    ENDED_WATCHES = "Ended watches"
    LOST_LOCKS = "Lost locks"
    DOUBLE_LOCKS = "Locks held twice"
    TERMS = "New terms"


Figures = dict[Figure, float]
# The goals that are a multiple of etcd's figure. The p99 of a rolling restart is only shown: it depends on the cores that the compilers get.
RATIOS_MAX = {Fault.KILLED: (Figure.PAUSE, 0.25)}


@dataclasses.dataclass(frozen=True)
class Case:
    fault: Fault
    seconds: float = 5
    stall: Stall | None = None

    def __str__(self) -> str:
        return f"{self.fault}-{self.seconds:g}-{self.stall}" if self.stall else self.fault.value

    def limits(self, store: str) -> Figures:
        limits: Figures = dict.fromkeys([Figure.FAILED, Figure.STALE_READS, Figure.MISSED_EVENTS, Figure.DOUBLE_LOCKS], 0)
        if store == "rocksdb" and self.stall == Stall.READS:
            # A member that cannot read its state has to reject its clients.
            return limits
        limits |= dict.fromkeys([Figure.FAILED_THERE, Figure.LOST_LOCKS], 0)
        match self.fault:
            case Fault.NONE | Fault.FOLLOWER | Fault.LEADER:
                limits |= dict.fromkeys([Figure.SLOWEST_THERE, Figure.SLOWEST, Figure.SLOWEST_EVENT], SLOWEST_MILLIS_MAX)
                limits |= dict.fromkeys([Figure.TERMS, Figure.ENDED_WATCHES], 0)
            case Fault.SILENT:
                limits[Figure.PAUSE] = SILENT_PAUSE_MILLIS_MAX
            case Fault.HALF_CORE:
                limits[Figure.TERMS] = 0
        return limits


def parse(row: str, stalls: list[Stall]) -> list[Case]:
    if named := re.fullmatch(r"(follower|leader|single)-([0-9.]+)(?:-(\w+))?", row):
        return [Case(Fault(named[1]), float(named[2]), stall) for stall in ([Stall(named[3])] if named[3] else stalls)]
    if row in (Fault.FOLLOWER, Fault.LEADER, Fault.SINGLE):
        raise ValueError(f"the row {row} needs seconds, as in {row}-6")
    return [Case(Fault(row))]
