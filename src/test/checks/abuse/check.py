#!/usr/bin/env python3
"""Checks that each abuse meets its limit, and that the member serves others in time meanwhile.

Waits for signs and not for time, so that it passes on busy machines, too. A slow attempt is only repeated if the machine stood still.
Started by abuse.sh --check."""

import argparse
import multiprocessing.context
import os
import re
import resource
import statistics
import subprocess
import sys
import threading
import time

import abuse
import gateway
import http2
import kinds
import signs

ATTEMPTS = 5
CALLS = 20
MEDIAN_MILLIS_MAX = 1_000
STRICT_P99_MILLIS_MAX = 100
PAUSE_SECONDS = 0.005
LOOK_SECONDS = 0.5
SIGN_SECONDS_MAX = 120
STRICT_SECONDS = 3
END_SECONDS_MAX = 60
TICK_MILLIS = 10
LATE_MILLIS_MAX = 50


class Harm(Exception):
    """A reason for the check to fail."""


class Standstill(threading.Thread):
    """Measures for how many milliseconds this process does not run, without short delays."""

    def __init__(self):
        super().__init__(daemon=True)
        self.millis, self.ended, self.looked = 0, False, time.monotonic()

    def run(self):
        while not self.ended:
            time.sleep(TICK_MILLIS / 1000)
            before, self.looked = self.looked, time.monotonic()
            late = (self.looked - before) * 1000 - TICK_MILLIS
            self.millis += late if late > LATE_MILLIS_MAX else 0

    def __enter__(self):
        self.start()
        return self

    def __exit__(self, *_):
        self.ended = True
        self.join()


# Only a forked process has the abusers that test_check.py plants.
class Abuser(multiprocessing.context.ForkProcess):
    """One kind of abuse in a process of its own, and what it has met."""

    def __init__(self, kind, port, strict):
        super().__init__(daemon=True)
        self.kind, self.port, self.strict, self.sign = kind, port, strict, signs.SIGNS[kind]
        self.connections, self.replied, self.closed, self.stopped = (multiprocessing.RawValue("i") for _ in range(4))
        self.last_reply = multiprocessing.RawArray("B", b" " * 200)
        self.counted = not self.sign.metric
        self.parent = os.getpid()

    def run(self):
        kinds.connect, kinds.received, kinds.closed = self.connect, self.receive, self.lose
        if self.strict:
            # Clients usually have a machine of their own.
            os.nice(10)
        else:
            # More would only take processor time.
            kinds.SENDERS, kinds.CONNECTIONS = 1, 1_000
            kinds.UNREAD_ANSWERS, kinds.UNFINISHED_MESSAGES = 20, 200
        kinds.KINDS[self.kind](self.port, self.running)
        if self.running():
            sys.exit("the abuse has ended by itself")

    def running(self):
        enough = not self.strict and self.kind in kinds.ENDED and not self.missing()
        # Nobody else ends this process if the check is killed.
        return os.getppid() == self.parent and not self.stopped.value and not enough

    def connect(self, *arguments):
        connection = http2.connect(*arguments)
        self.connections.value += 1
        return connection

    def receive(self, data):
        self.last_reply[:] = data[-200:].rjust(200)
        if not self.replied.value and re.search(self.sign.reply, data, re.DOTALL):
            self.replied.value = True

    def lose(self):
        self.closed.value = self.connections.value > 0

    def missing(self):
        """The first part of its sign that has not been seen, or an empty text."""
        if self.connections.value < self.sign.connections:
            return f"the abuser has opened {self.connections.value} of {self.sign.connections} connections"
        if self.sign.reply and not self.replied.value:
            return f"the abuser has not received {self.sign.reply!r}, but {bytes(self.last_reply).strip()!r}"
        if self.sign.closed and not self.closed.value:
            return "the abuser was not disconnected"
        return "" if self.counted else f"{self.sign.metric} has not risen"

    def require_no_failure(self):
        if self.exitcode:
            raise Harm(f"{self.kind}: the abuser has ended with {self.exitcode}")


def call_beside(abusers, client, before, seconds):
    """Calls until all abusers have met their limits, and a little longer. Returns the milliseconds of each call."""
    millis, calls_since, begun = [], 0, time.monotonic()
    looked = begun
    while calls_since < CALLS or time.monotonic() - begun < seconds:
        for abuser in abusers:
            abuser.require_no_failure()
        if all(abuser.connections.value for abuser in abusers):
            sent = time.monotonic()
            client.call(kinds.PUT, b"\x0a\x09bystander\x12\x01v")
            millis.append((time.monotonic() - sent) * 1000)
            calls_since += not any(abuser.missing() for abuser in abusers)
        for abuser in abusers:
            if not abuser.counted and time.monotonic() - looked > LOOK_SECONDS:
                abuser.counted = signs.has_risen(abuser.sign.metric, before, signs.counters(abuser.port))
                looked = time.monotonic()
        if time.monotonic() - begun > SIGN_SECONDS_MAX and not calls_since:
            raise Harm("; ".join(f"{abuser.kind}: {abuser.missing()}" for abuser in abusers if abuser.missing()))
        time.sleep(PAUSE_SECONDS)
    return millis


def attempt(together, port, strict, token):
    """Abuses the member in some ways at once. Returns the milliseconds of another client's calls, and of standstills meanwhile."""
    before = signs.counters(port)
    abusers = [Abuser(kind, port, strict) for kind in together]
    for abuser in abusers:
        abuser.start()
    try:
        client = http2.Client(port, token)
        with client.connection, Standstill() as standstill:
            millis = call_beside(abusers, client, before, STRICT_SECONDS if strict else 0)
        for abuser in abusers:
            abuser.stopped.value = True
        for abuser in abusers:
            abuser.join(END_SECONDS_MAX)
            if abuser.is_alive():
                raise Harm(f"{abuser.kind}: the abuser does not end")
            abuser.require_no_failure()
        return millis, standstill.millis
    except OSError as failure:
        raise Harm(f"another client was not served: {failure}") from failure
    finally:
        for abuser in abusers:
            abuser.kill()
            abuser.join()
        abuse.await_closed(port)


def p99_on_etcd(kind):
    """Others may wait as long as they would there. 0 if etcd has not survived it."""
    command = [os.path.dirname(__file__) + ".sh", "--etcd", "--seconds", str(STRICT_SECONDS), "--only", kind]
    table = subprocess.run(command, capture_output=True, text=True, check=False).stdout
    return next((float(row.split("|")[5]) for row in table.splitlines() if row.startswith(f"| {kind} |")), 0)


def check(together, port, strict=False, token=None):
    """Returns how long another client has waited, or raises Harm."""
    usual_max = STRICT_P99_MILLIS_MAX if strict else MEDIAN_MILLIS_MAX
    if strict:
        # The member compiles the code that this abuse needs.
        attempt(together, port, strict, token)
    for number in range(1, ATTEMPTS + 1):
        millis, stood = attempt(together, port, strict, token)
        median, p99 = (statistics.quantiles(millis, n=100, method="inclusive")[part - 1] for part in (50, 99))
        waits = f"{len(millis)} calls, median {median:.0f} ms, p99 {p99:.0f} ms, longest {max(millis):.0f} ms, attempt {number}"
        millis_max = max(usual_max, p99_on_etcd(*together)) if strict and p99 > usual_max else usual_max
        if (p99 if strict else median) <= millis_max:
            return waits + (f"; {millis_max:.0f} ms on etcd" if millis_max > usual_max else "")
        failure = f"others have waited more than {millis_max:.0f} ms, and the machine stood still for {stood:.0f} ms: {waits}"
        if stood < usual_max / 2 or number == ATTEMPTS:
            break
        print(f"repeating {', '.join(together)}, because {failure}", flush=True)
    raise Harm(failure)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--port", type=int, required=True)
    parser.add_argument("--strict", action="store_true")
    parser.add_argument("--only", action="append", choices=list(kinds.KINDS))
    options = parser.parse_args()
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))

    chosen = [kind for kind in kinds.KINDS if kind in (options.only or kinds.KINDS)]
    # The member takes ten seconds to disconnect a client, so these run at the same time.
    ended = [] if options.strict else [kind for kind in chosen if kind in kinds.ENDED]
    failed = False
    for together in filter(None, [ended, *([kind] for kind in chosen if kind not in ended)]):
        token = gateway.sign_in(options.port) if kinds.GUESSES in together else None
        begun = time.monotonic()
        try:
            result = f"ok, {check(together, options.port, options.strict, token)}"
        except Harm as harm:
            result, failed = f"FAILED, {harm}", True
        print(f"{time.monotonic() - begun:5.1f} s  {', '.join(together)}: {result}", flush=True)
    sys.exit("the check of abuse has failed" if failed else 0)


if __name__ == "__main__":
    main()
