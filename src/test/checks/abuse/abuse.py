#!/usr/bin/env python3
"""Abuses a running member in every way, one after the other; started by abuse.sh."""

import argparse
import collections
import multiprocessing
import os
import pathlib
import resource
import statistics
import sys
import time
import urllib.request

import gateway
import kinds
from others import Others

P99_MILLIS_MAX = 1_000
SETTLE_SECONDS = 1
SETTLE_SECONDS_MAX = 60

SOCKETS = pathlib.Path("/proc/net/tcp6")

# As that file shows them.
ABUSER, ESTABLISHED, CLOSED_BY_CLIENT = "0200007F", "01", "08"


def abuse(kind, port, seconds):
    """Does harm with the processor time that nobody else wants.

    Clients usually have a machine of their own. Here, the work of this process would delay the others, too."""
    os.sched_setscheduler(0, os.SCHED_IDLE, os.sched_param(0))
    end = time.monotonic() + seconds
    kinds.KINDS[kind](port, lambda: time.monotonic() < end)


def await_closed(port):
    """Waits until the server has closed the abuser's connections, so that they do not count for the next kind.

    It first reads what the abuser has sent before it left."""
    end = time.monotonic() + SETTLE_SECONDS_MAX
    while time.monotonic() < end and any(is_abuser(line.split(), port) for line in SOCKETS.read_text().splitlines()):
        time.sleep(0.2)


def is_abuser(connection, port):
    _, local, remote, state = connection[:4]
    return (local.endswith(f":{port:04X}") and remote.partition(":")[0].endswith(ABUSER)
            and state in (ESTABLISHED, CLOSED_BY_CLIENT))


def refusals(port):
    """How often clients met each limit, by its name."""
    with urllib.request.urlopen(f"http://127.0.0.1:{port}/metrics", timeout=30) as answer:
        lines = answer.read().decode().splitlines()
    return {line.split('"')[1] if '"' in line else line.split()[0].removeprefix("metastore_"):
            float(line.split()[-1])
            for line in lines
            if line.startswith("metastore_") and "refusals" in line or "dropped_conn" in line
            if not line.startswith("#")}


def measure(kind, options, token):
    """Prints one row. Returns the 99th percentiles: just before and during."""
    usual = Others(options.port, options.seconds, token).wait().percentile(99)
    before = refusals(options.port)
    others = Others(options.port, options.seconds, token)
    abuser = multiprocessing.Process(target=abuse, args=(kind, options.port, options.seconds))
    abuser.start()
    others.wait()
    abuser.terminate()
    abuser.join()
    if abuser.exitcode > 0:
        sys.exit(f"{kind}: the abuser has ended with {abuser.exitcode}")
    await_closed(options.port)
    time.sleep(SETTLE_SECONDS)
    met = [f"{name} {count - before.get(name, 0):.0f}"
           for name, count in refusals(options.port).items() if count > before.get(name, 0)]
    during = others.percentile(99)
    print(f"| {kind} | {len(others.millis)} | {others.percentile(50):.1f} | {usual:.1f} | {during:.1f} "
          f"| {max(others.millis, default=0):.0f} | {others.failures} | {', '.join(met)} |", flush=True)
    return usual, during


def measure_signed_in(kind, options):
    """Wrong passwords need authentication, which would refuse the other kinds early."""
    if kind != kinds.GUESSES:
        return measure(kind, options, None)
    token = gateway.sign_in(options.port)
    try:
        return measure(kind, options, token)
    finally:
        gateway.sign_out(options.port, token)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--port", type=int, required=True)
    parser.add_argument("--seconds", type=float, default=10)
    parser.add_argument("--rounds", type=int, default=1)
    parser.add_argument("--only", action="append", choices=list(kinds.KINDS))
    options = parser.parse_args()
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    # The first calls of a member are slow.
    Others(options.port, options.seconds).wait()
    print("| abuse | others' calls | median ms | p99 before | p99 during | longest ms | failed "
          "| limits met |\n|---|---|---|---|---|---|---|---|")
    rows = collections.defaultdict(list)
    for _ in range(options.rounds):
        for kind in options.only or kinds.KINDS:
            rows[kind].append(measure_signed_in(kind, options))
        gateway.compact(options.port)
    if options.rounds > 1:
        print("\n| median of the rounds after the first | p99 before | p99 during |\n|---|---|---|")
        for kind, measured in rows.items():
            print(f"| {kind} |", " | ".join(f"{statistics.median(row):.1f}" for row in zip(*measured[1:])), "|")
    slowest = max(during for measured in rows.values() for _, during in measured)
    sys.exit(0 if slowest <= P99_MILLIS_MAX else "others were not always served within a second")


if __name__ == "__main__":
    main()
