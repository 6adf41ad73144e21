"""Runs steps one after the other, prints what happened and writes it down as a page."""
import time

from load import now
from pauses import Pauses

# An election and what clients need to find the new leader; a look by the load takes a quarter of a second.
MOVE_BEFORE_MILLIS = 5_000
MOVE_AFTER_MILLIS = 15_000


class Step:
    def __init__(self, title, done, seen, seconds, report, disturbing):
        self.title = title
        self.done = done
        self.seen = seen
        self.seconds = seconds
        self.report = report
        self.disturbing = disturbing

    def errors(self):
        """How many errors clients saw, and from the first to the last of them how long."""
        errors = self.report["errors"] if self.report else []
        if not errors:
            return "none"
        span = (errors[-1]["at"] - errors[0]["at"] + errors[0]["millis"]) / 1000
        kinds = sorted({short(error["text"]) for error in errors})
        return f"{len(errors)} within {span:.1f} s: " + "; ".join(kinds)

    def load(self):
        if not self.report:
            return "no clients"
        return (f"{self.report['acknowledged']} writes acknowledged, "
                f"the slowest took {self.report['slowestMillis']} ms, "
                f"leader changes: {len(self.report['moves'])}")


def short(text):
    """An error without addresses, so that equal ones are told once."""
    for mark in (": connection error", " desc = ", "dial tcp"):
        before, found, after = text.partition(mark)
        if found:
            return (after if mark == " desc = " else before + mark).strip()[:100]
    return text[:100]


def unexplained(report, pauses):
    """Errors that no move of the leader explains, and no pause of the whole machine."""
    reasons = [(move["at"], move["at"]) for move in report["moves"]] + pauses
    return [error for error in report["errors"] if not any(
        error["at"] >= began - MOVE_BEFORE_MILLIS
        and error["at"] - error["millis"] <= ended + MOVE_AFTER_MILLIS for began, ended in reasons)]


class Transcript:
    def __init__(self):
        self.steps = []
        self.load = None
        self.pauses = Pauses()

    def run(self, title, done, action, disturbing=False):
        """The action says what it saw; `disturbing` takes a member away, clients may notice."""
        print(f"--  {title}", flush=True)
        began, since = time.monotonic(), now()
        seen = action()
        report = self.load.report(since) if self.load else None
        paused = sum(ended - start for start, ended in self.pauses.since(since)) / 1000
        if paused:
            seen += f". The machine was paused for {paused:.0f} s"
        step = Step(title, done, seen, time.monotonic() - began, report, disturbing)
        self.steps.append(step)
        print(f"ok  {step.seconds:6.1f} s  {seen}\n      {step.load()}; errors: {step.errors()}",
              flush=True)
        if report:
            if report["stale"]:
                raise AssertionError(f"reads that missed an acknowledged write: {report['stale']}")
            errors = unexplained(report, self.pauses.since(since))
            if len(self.steps) > 1 and self.steps[-2].disturbing:
                # A write of the step before may time out only now.
                errors = [error for error in errors if error["at"] - error["millis"] >= since]
            if errors and not disturbing:
                raise AssertionError(f"errors without a move of the leader: {errors}")

    def page(self, facts):
        lines = ["# Acceptance test of the operator", "",
                 "`src/test/kube/operator-acceptance.sh` creates this page. `src/test/kube/README.md`",
                 "describes the test. If a step fails, the run ends without a page.", ""]
        lines += [f"- {fact}" for fact in facts] + [""]
        for number, step in enumerate(self.steps, 1):
            lines += [f"## {number}. {step.title}", "", f"- Action: {step.done}",
                      f"- Result: {step.seen}", f"- Time: {step.seconds:.0f} s"]
            if step.report:
                lines += [f"- Clients: {step.load()}", f"- Client errors: {step.errors()}"]
            lines.append("")
        return "\n".join(lines)
