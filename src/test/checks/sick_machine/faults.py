"""Brings about each fault below steady clients, and sums up what they have seen."""

import collections
import contextlib
import json
import os
import select
import signal
import subprocess
import time
from pathlib import Path
from typing import Any

from cases import Case, Fault, Figure, Figures
from machines import READY_SECONDS_MAX, Machines, Stall
from members import Failure, Member, end

# At each member. Half of them are writes.
CALLS_PER_SECOND = 100
# In all, as in the benchmark.
ROLLING_CALLS_PER_SECOND = 200
SECONDS_BEFORE = 1
# Clients go on after a fault, because catching up can hold them up too.
SECONDS_AFTER = 3
# As the manual advises, and the operator does.
SECONDS_BETWEEN_RESTARTS = 20
# The default of --snapshot-count.
SNAPSHOT_ENTRIES = 10_000
# A snapshot falls due so long after a stall has begun. Only long stalls get one, because it takes time to fill the log.
SECONDS_TO_SNAPSHOT = 2
LONG_STALL_SECONDS = 10
TOTALS = {Figure.STALE_READS: "staleReads", Figure.MISSED_EVENTS: "missedEvents", Figure.ENDED_WATCHES: "endedWatches",
          Figure.LOST_LOCKS: "lostLocks", Figure.DOUBLE_LOCKS: "doubleLocks"}


class Clients:
    """A kubeload that has begun. It ends with the stack."""

    def __init__(self, stack: contextlib.ExitStack, cluster: Machines, members: list[Member], *flags: object) -> None:
        command = ["setpriv", "--pdeathsig", "KILL", cluster.setup.load, "-json", "-certs", cluster.certificates, "-duration", "1h",
                   "-endpoints", ",".join(member.client for member in members), *flags]
        self.process = stack.enter_context(subprocess.Popen([str(word) for word in command], stdout=subprocess.PIPE))
        stack.callback(self.process.kill)
        self.line()

    def line(self) -> Any:
        out = self.process.stdout
        if not out or not select.select([out], [], [], READY_SECONDS_MAX)[0] or not (line := out.readline()):
            raise Failure("the clients have ended or hang")
        return json.loads(line)

    def end(self) -> Any:
        self.process.send_signal(signal.SIGINT)
        return self.line()


def warm_up(cluster: Machines, seconds: float) -> None:
    with contextlib.ExitStack() as stack:
        clients = Clients(stack, cluster, cluster.await_well(), "-local", "-rate", 3 * CALLS_PER_SECOND, "-size", 256)
        time.sleep(seconds)
        clients.end()


def pin(pid: int, cores: set[int]) -> None:
    for thread in Path(f"/proc/{pid}/task").glob("*"):
        with contextlib.suppress(ProcessLookupError):
            os.sched_setaffinity(int(thread.name), cores)


class Trial:
    """One case on a cluster that is well. When the stack is closed, all members run again."""

    def __init__(self, stack: contextlib.ExitStack, cluster: Machines, case: Case, dump: bool) -> None:
        self.stack, self.cluster, self.case, self.dump = stack, cluster, case, dump
        self.leader, *self.followers = cluster.await_well()
        # A restart begins with the follower that has started last, so that the warm members serve.
        self.followers.sort(key=lambda member: member.log.lstat().st_mtime, reverse=True)
        self.sick = self.followers[0] if case.fault in (Fault.FOLLOWER, Fault.HALF_CORE) else self.leader
        self.others = [member for member in cluster.members if member != self.sick]
        self.cores = os.sched_getaffinity(0)
        self.snapshot_due = bool(case.stall and self.others and case.seconds >= LONG_STALL_SECONDS)

    def run(self) -> Figures:
        self.cluster.compact()
        witnesses = self.others or [self.sick]
        term = self.cluster.term(witnesses)
        figures = self.restart_all() if self.case.fault == Fault.ROLLING else self.sicken_one()
        return figures | {Figure.TERMS: self.cluster.term(witnesses) - term}

    def sicken_one(self) -> Figures:
        called = self.others + ([self.sick] if self.case.stall or self.case.fault == Fault.NONE else [])
        clients = Clients(self.stack, self.cluster, called, "-local", "-rate", CALLS_PER_SECOND if self.others else 0,
                          "-workers", len(called), "-until-index", self.index_before_snapshot() if self.snapshot_due else 0)
        time.sleep(SECONDS_BEFORE)
        self.cluster.report.say(f"{self.cluster.product:8}{self.case} begins at {time.strftime('%X')} at {self.sick.name}")
        if self.case.stall:
            self.stall(self.case.stall)
        elif self.case.fault == Fault.HALF_CORE:
            self.stack.enter_context(self.cluster.machines[self.sick].limited(0.5))
            self.restart(self.sick, clients)
        else:
            if self.case.fault == Fault.KILLED:
                self.sick.kill()
                self.stack.callback(self.sick.restart, self.cluster.environment)
            elif self.case.fault == Fault.SILENT:
                self.stack.callback(self.sick.send, signal.SIGCONT)
                self.sick.send(signal.SIGSTOP)
            time.sleep(self.case.seconds)
        return self.sum_up(clients.end())

    def index_before_snapshot(self) -> int:
        """Holds until a member restarts, and begins to count anew."""
        ahead = (SECONDS_BEFORE + SECONDS_TO_SNAPSHOT) * len(self.cluster.members) * CALLS_PER_SECOND // 2
        return ((int(self.cluster.status()["raftIndex"]) + ahead) // SNAPSHOT_ENTRIES + 1) * SNAPSHOT_ENTRIES - ahead

    def snapshots(self) -> set[str]:
        """Those of MetaStore's healthy members. The sick one counts the same entries."""
        return {f"{member.name}/{name}" for member in self.others for _, names, _ in os.walk(member.data)
                for name in names if name.startswith("snapshot_")}

    def stall(self, stall: Stall) -> None:
        before, pid = self.snapshots(), self.sick.pid()
        with self.cluster.machines[self.sick].stalled(stall):
            time.sleep(self.case.seconds / 2)
            if self.dump and self.cluster.product != "etcd":
                with self.cluster.kept(f"{self.case}.threads").open("wb") as out:
                    self.stack.enter_context(subprocess.Popen(["jcmd", str(pid), "Thread.print"], stdout=out, stderr=out))
            time.sleep(self.case.seconds / 2)
            if self.snapshot_due and self.cluster.product != "etcd" and not self.snapshots() - before:
                self.cluster.fail(f"{self.case}: no snapshot fell due during the stall")
        time.sleep(SECONDS_AFTER)

    def restart(self, member: Member, clients: Clients) -> None:
        """The member starts on a core of its own, as it would on its own machine."""
        own = {max(self.cores)}
        if own == self.cores:
            raise Failure("a restart needs two cores")
        self.stack.callback(self.unpin)
        for pid in clients.process.pid, *(each.pid() for each in self.cluster.members):
            pin(pid, own if pid == member.pid() else self.cores - own)
        end([member])
        pin(os.getpid(), own)
        member.restart(self.cluster.environment)
        self.cluster.await_readyz(member, READY_SECONDS_MAX)
        time.sleep(SECONDS_AFTER)

    def unpin(self) -> None:
        for pid in os.getpid(), *(member.running() for member in self.cluster.members):
            pin(pid, self.cores)

    def restart_all(self) -> Figures:
        """One client knows all members. The leader is the last, so that each store has to change it once."""
        clients = Clients(self.stack, self.cluster, self.cluster.members, "-steady", "-rate", ROLLING_CALLS_PER_SECOND, "-objects", 250,
                          "-at", f"{SECONDS_BEFORE}s")
        for member in *self.followers, self.leader:
            self.restart(member, clients)
            if member != self.leader:
                time.sleep(SECONDS_BETWEEN_RESTARTS - SECONDS_AFTER)
        seen = clients.end()
        self.note_errors([seen])
        return {Figure.CALLS: seen["count"], Figure.FAILED: sum(seen.get("errors", {}).values()), Figure.SLOWEST: seen["maxMillis"],
                Figure.P99: seen["p99Millis"]}

    def sum_up(self, seen: list[Any]) -> Figures:
        self.note_errors(seen)
        figures: Figures = {figure: sum(each[field] for each in seen) for figure, field in TOTALS.items()}
        if elsewhere := seen[:len(self.others)]:
            for there in seen[len(self.others):]:
                figures |= {Figure.CALLS_THERE: there["calls"], Figure.FAILED_THERE: there["failed"], Figure.SLOWEST_THERE: there["slowestMillis"]}
            figures |= {Figure.CALLS: sum(each["calls"] for each in elsewhere), Figure.FAILED: sum(each["failed"] for each in elsewhere),
                        Figure.SLOWEST: max(each["slowestMillis"] for each in elsewhere),
                        Figure.PAUSE: max(each["pauseMillis"] for each in elsewhere),
                        Figure.SLOWEST_EVENT: max(each["slowestEventMillis"] for each in seen)}
        return figures

    def note_errors(self, seen: list[Any]) -> None:
        errors: collections.Counter[str] = collections.Counter()
        for each in seen:
            errors.update(each.get("errors", {}))
        for message, count in errors.most_common(3):
            self.cluster.note(f"{self.case}: {count} × {message}")
