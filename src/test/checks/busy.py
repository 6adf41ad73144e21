#!/usr/bin/env python3
"""Runs a command beside busy loops, and stops its processes again and again: all of them, or one. Ends with its status."""

import argparse
import contextlib
import os
import random
import signal
import subprocess
import sys
import time
from pathlib import Path

STOP_SECONDS = 3
RUN_SECONDS = (2, 30)


def processes(group: int) -> list[int]:
    found = []
    for entry in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            if os.getpgid(int(entry.name)) == group:
                found.append(int(entry.name))
    return found


def send(target: int, number: signal.Signals) -> None:
    with contextlib.suppress(ProcessLookupError):
        os.kill(target, number)


def disturb(command: subprocess.Popen[bytes]) -> int:
    """Returns the number of stops when the command has ended."""
    stops = 0
    while True:
        with contextlib.suppress(subprocess.TimeoutExpired):
            command.wait(random.uniform(*RUN_SECONDS))
            return stops
        everything = -command.pid
        target = random.choice([everything, random.choice(processes(command.pid) or [everything])])
        send(target, signal.SIGSTOP)
        time.sleep(STOP_SECONDS)
        send(target, signal.SIGCONT)
        stops += 1


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--loops", type=int, default=16, help="16 by default")
    parser.add_argument("program")
    parser.add_argument("arguments", nargs=argparse.REMAINDER)
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    with contextlib.ExitStack() as started:
        # All stay in this session. Linux would give another one half of the processors, however many loops there are.
        for _ in range(options.loops):
            loop = started.enter_context(subprocess.Popen(["sh", "-c", "while :; do :; done"]))
            started.callback(loop.kill)
        command = subprocess.Popen([options.program, *options.arguments], stdin=subprocess.DEVNULL, process_group=0)
        started.callback(send, -command.pid, signal.SIGKILL)
        stops = disturb(command)
    print(f"beside {options.loops} busy loops and with {stops} stops of {STOP_SECONDS} s, it ended with {command.returncode}")
    return 1 if command.returncode else 0


if __name__ == "__main__":
    sys.exit(main())
