#!/usr/bin/env python3
"""Starts and ends members of MetaStore or etcd on 127.0.0.1, for all tests outside Java.

Each member has a directory below DIRECTORY with its `data`, `endpoint`, `command`, `pid` and a log for each start, of which
`latest` is the last one. So any process can go on with a cluster that another one has started.
"""

import argparse
import contextlib
import os
import random
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Mapping, Sequence
from pathlib import Path

READY_SECONDS_MAX = 600
# After this, a member that was asked to end is killed.
END_SECONDS_MAX = 20
POLL_SECONDS = 0.02


class Failure(Exception):
    """Something did not work."""


def free_address(given: set[int]) -> str:
    """Below the ports of outgoing connections, one of which could otherwise take it during a restart."""
    below = int(Path("/proc/sys/net/ipv4/ip_local_port_range").read_text().split()[0])
    while True:
        port = random.randrange(10000, below)
        with socket.socket() as probe, contextlib.suppress(OSError):
            probe.bind(("127.0.0.1", port))
            if port not in given:
                given.add(port)
                return f"127.0.0.1:{port}"


def process_state(pid: int) -> list[str]:
    """The fields of /proc/PID/stat, from the third one on."""
    return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()


class Member:
    """A process with addresses and a directory of its own. It may also be an agent or a follower."""

    def __init__(self, name: str, directory: Path, ports: set[int]) -> None:
        self.name, self.home = name, directory / name
        self.data, self.log = self.home / "data", self.home / "latest"
        self.client, self.peer = free_address(ports), free_address(ports)
        # Where other members reach it.
        self.advertised = self.peer

    def command(self, program: Sequence[object], scheme: str, cluster: Sequence[Member], state: str = "new") -> list[object]:
        client = f"{scheme}://{self.client}"
        return [*program, "--name", self.name, "--data-dir", self.data,
                "--listen-client-urls", client, "--advertise-client-urls", client,
                "--listen-peer-urls", f"{scheme}://{self.peer}", "--initial-advertise-peer-urls", f"{scheme}://{self.advertised}",
                "--initial-cluster", ",".join(f"{each.name}={scheme}://{each.advertised}" for each in cluster),
                "--initial-cluster-state", state]

    def start(self, command: Sequence[object], environment: Mapping[str, str]) -> None:
        self.home.mkdir(exist_ok=True)
        (self.home / "endpoint").write_text(f"{self.client}\n")
        (self.home / "command").write_text("".join(f"{word}\n" for word in command))
        self.restart(environment)

    def restart(self, environment: Mapping[str, str]) -> None:
        log = self.home / f"start{len(list(self.home.glob('*.log')))}.log"
        # It has no output of the caller, so that who reads the caller's output sees its end.
        with log.open("wb") as out:
            # A class archive that is made beside a member would disturb it.
            process = subprocess.Popen((self.home / "command").read_text().splitlines(), env={"METASTORE_CLASS_ARCHIVE": "first", **environment},
                                       stdin=subprocess.DEVNULL, stdout=out, stderr=out)
        (self.home / "started").write_text(process_state(process.pid)[19])
        (self.home / "pid").write_text(f"{process.pid}\n")
        self.log.unlink(missing_ok=True)
        self.log.symlink_to(log.name)

    def running(self) -> int:
        """Its process id while it has a thread, and with it files and ports; or else 0."""
        with contextlib.suppress(OSError):
            pid = int((self.home / "pid").read_text())
            state = process_state(pid)
            # The number of a process that has ended may belong to another one by now.
            if state[19] == (self.home / "started").read_text() and (state[0] not in "ZX" or int(state[17]) > 1):
                return pid
        return 0

    def pid(self) -> int:
        if not (pid := self.running()):
            raise Failure(f"{self.name} has ended: {self.log.read_text(errors='replace')[-500:]}")
        return pid

    def await_ready(self, seconds: float = READY_SECONDS_MAX) -> None:
        deadline = time.monotonic() + seconds
        while b"ready to serve client requests" not in self.log.read_bytes():
            self.pid()
            if time.monotonic() > deadline:
                raise Failure(f"{self.name} was not ready within {seconds:.0f} s")
            time.sleep(POLL_SECONDS)

    def send(self, number: signal.Signals) -> None:
        if pid := self.running():
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, number)

    def kill(self) -> None:
        self.send(signal.SIGKILL)
        while self.running():
            time.sleep(POLL_SECONDS)

    def resident_bytes(self, peak: bool = False) -> int:
        return self.memory_bytes("VmHWM" if peak else "VmRSS")

    def memory_bytes(self, field: str) -> int:
        return 1024 * int(Path(f"/proc/{self.pid()}/status").read_text().split(f"{field}:")[1].split()[0])

    def disk_bytes(self) -> int:
        # It counts a linked file once, and fails if a file vanishes meanwhile.
        counted = subprocess.run(["du", "-sB1", self.data], capture_output=True, check=False)
        return int(counted.stdout.split()[0])


def kill(members: Sequence[Member]) -> None:
    """All at once, as a crash does."""
    for member in members:
        member.send(signal.SIGKILL)
    for member in members:
        member.kill()


def end(members: Sequence[Member]) -> None:
    deadline = time.monotonic() + END_SECONDS_MAX
    for member in members:
        member.send(signal.SIGTERM)
    for member in members:
        while member.running() and time.monotonic() < deadline:
            time.sleep(POLL_SECONDS)
        if member.running():
            print(f"{member.name} did not end in time, it is killed", file=sys.stderr)
    kill(members)


def main(arguments: list[str]) -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter,
                                     usage="%(prog)s ACTION DIRECTORY [NAME...] [OPTION...] [-- PROGRAM [FLAG...]]")
    parser.add_argument("action", choices=["start", "restart", "kill", "end", "addresses"],
                        help="start needs names and a program; addresses prints a free one for each name")
    parser.add_argument("directory", type=Path)
    parser.add_argument("names", nargs="*", help="all members in the directory by default")
    parser.add_argument("--scheme", default="http", help="https if the flags name certificates")
    parser.add_argument("--patience", type=float, default=READY_SECONDS_MAX, help="seconds until a member must serve")
    split = arguments.index("--") if "--" in arguments else len(arguments)
    options, program, ports = parser.parse_args(arguments[:split]), arguments[split + 1:], set()
    names = options.names or sorted(file.parent.name for file in options.directory.glob("*/command"))
    members = [Member(name, options.directory, ports) for name in names]
    match options.action:
        case "addresses":
            print(*(member.client for member in members), sep="\n")
        case "kill":
            kill(members)
        case "end":
            end(members)
        case _:
            for member in members:
                if options.action == "start":
                    member.start(member.command(program, options.scheme, members), os.environ)
                else:
                    member.restart(os.environ)
            for member in members:
                member.await_ready(options.patience)


if __name__ == "__main__":
    try:
        main(sys.argv[1:])
    except Failure as failure:
        sys.exit(str(failure))
