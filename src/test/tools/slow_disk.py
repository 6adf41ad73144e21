#!/usr/bin/env python3
"""Runs a program as if its disk were slow. The program keeps the process ID.

Linux reports each sync, and on request each pread, to a second process, which lets it go on after the delay. No other call is slowed
down. A read that continues the one before does not wait, because Linux reads ahead. Nor do reads through a mapped file, which are etcd's.
"""

import argparse
import contextlib
import ctypes
import fcntl
import heapq
import os
import platform
import select
import signal
import struct
import time
from pathlib import Path

# The numbers of seccomp, fsync, fdatasync and pread64.
CALLS = {"x86_64": (317, 74, 75, 17), "aarch64": (277, 82, 83, 67)}
SET_PDEATHSIG, SET_TIMERSLACK, SET_NO_NEW_PRIVS = 1, 29, 38
SET_MODE_FILTER, NEW_LISTENER, WAIT_KILLABLE_RECV = 1, 8, 32
LOAD_NUMBER, JUMP_IF_EQUAL, RETURN = 0x20, 0x15, 0x06
ALLOW, NOTIFY, CONTINUE = 0x7FFF0000, 0x7FC00000, 1
RECEIVE, SEND, NOTIFICATION_BYTES = 0xC0502100, 0xC0182101, 80
REREAD_SECONDS = 0.02

libc = ctypes.CDLL(None, use_errno=True)


def listen(seccomp: int, calls: list[int]) -> int:
    """From now on, these calls of this process and its children are reported to the returned file."""
    steps = [(LOAD_NUMBER, 0, 0, 0), *((JUMP_IF_EQUAL, len(calls) - i, 0, call) for i, call in enumerate(calls)),
             (RETURN, 0, 0, ALLOW), (RETURN, 0, 0, NOTIFY)]
    code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *step) for step in steps))
    libc.prctl(SET_NO_NEW_PRIVS, 1, 0, 0, 0)
    listener = int(libc.syscall(seccomp, SET_MODE_FILTER, NEW_LISTENER | WAIT_KILLABLE_RECV,
                                struct.pack("HP", len(steps), ctypes.addressof(code))))
    if listener < 0:
        raise OSError(ctypes.get_errno(), "a slow disk needs Linux 5.19 with seccomp")
    return listener


def delay(listener: int, delays: Path, read: int, tally: int) -> None:
    """One thread serves all calls, because it shares the cores with the program."""
    waiting: list[tuple[float, int]] = []
    # Where the last read of each thread and file has ended.
    ends: dict[tuple[int, int], int] = {}
    millis, reread = [0.0], 0.0
    while True:
        # The caller may have been killed meanwhile.
        with contextlib.suppress(FileNotFoundError):
            if waiting and waiting[0][0] <= time.monotonic():
                fcntl.ioctl(listener, SEND, struct.pack("QqiI", heapq.heappop(waiting)[1], 0, 0, CONTINUE))
            elif select.select([listener], [], [], max(0, waiting[0][0] - time.monotonic()) if waiting else None)[0]:
                notification = bytearray(NOTIFICATION_BYTES)
                fcntl.ioctl(listener, RECEIVE, notification)
                number, thread, _, call, _, _, file, _, count, offset = struct.unpack_from("QIIiIQQQQQ", notification)
                now = time.monotonic()
                if now > reread:
                    millis, reread = [float(word) for word in delays.read_text().split()], now + REREAD_SECONDS
                if call == read:
                    heapq.heappush(waiting, (now + (0 if ends.get((thread, file)) == offset else millis[1] / 1000), number))
                    ends[thread, file] = offset + count
                else:
                    heapq.heappush(waiting, (now + millis[0] / 1000, number))
                    os.write(tally, b".")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--delays", type=Path, required=True, metavar="FILE",
                        help="has the milliseconds to add to each sync, and optionally those for each pread; replace it to change them")
    parser.add_argument("--tally", default=os.devnull, metavar="FILE", help="gets one byte for each sync")
    parser.add_argument("program", nargs=argparse.REMAINDER)
    options = parser.parse_args()
    seccomp, fsync, fdatasync, read = CALLS[platform.machine()]
    calls = [fsync, fdatasync, read][:1 + len(options.delays.read_text().split())]
    tally = os.open(options.tally, os.O_WRONLY | os.O_CREAT | os.O_APPEND)
    listener = listen(seccomp, calls)
    if os.fork():
        os.close(listener)
        os.execvp(options.program[0], options.program)
    libc.prctl(SET_PDEATHSIG, signal.SIGKILL, 0, 0, 0)
    libc.prctl(SET_TIMERSLACK, 1, 0, 0, 0)
    delay(listener, options.delays, read, tally)


if __name__ == "__main__":
    main()
