"""A cluster of MetaStore or etcd for a check or a measurement: runs clients against it, and reads what it uses."""

import collections
import contextlib
import dataclasses
import http.client
import json
import os
import re
import shutil
import signal
import ssl
import statistics
import subprocess
import tempfile
import time
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any, Self

from members import Failure, Member
from report import Report

COMMAND_SECONDS_MAX = 3600
# The share of a core below which a member has no work left.
IDLE_CORES = 0.1
# Linux keeps 15 characters of the name of a thread.
COMPILERS = "C CompilerThre"


@dataclasses.dataclass(frozen=True)
class Timing:
    """Seconds. The load compacts at 30 s and then every 15 s, so a window after the lead has two compactions."""

    cold: float = 40
    warm_up: float = 110
    lead: float = 20
    window: float = 30
    short: float = 10
    settle_max: float = 30
    # How often a round measures each figure.
    repeats: int = 3


@dataclasses.dataclass(frozen=True)
class Setup:
    server: Path
    etcd: Path
    load: Path
    scratch: Path
    timing: Timing

    @property
    def java(self) -> Path:
        """The one that the launcher takes."""
        return Path(os.environ["JAVA_HOME"], "bin/java") if os.environ.get("JAVA_HOME") else Path("java")


def output(command: Sequence[object], seconds: float = COMMAND_SECONDS_MAX) -> str:
    words = [str(word) for word in command]
    try:
        ended = subprocess.run(words, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=seconds, check=False)
    except subprocess.TimeoutExpired:
        raise Failure(f"not done within {seconds:.0f} s: {' '.join(words)}") from None
    if ended.returncode != 0:
        raise Failure(f"exit code {ended.returncode} of {' '.join(words)}: {ended.stderr[-500:]}")
    return ended.stdout


def cpu_seconds(pid: int) -> float:
    """From the clock of the process, which is far more precise than the ticks in /proc."""
    # The ID that clock_getcpuclockid gives on Linux.
    return time.clock_gettime(~pid << 3 | 2)


class Cluster:
    """Leaving it kills its members and removes their data. After a failure, the report keeps their logs."""

    def __init__(self, setup: Setup, report: Report, product: str, flags: Sequence[object], tls: bool = False) -> None:
        self.setup, self.report, self.product, self.flags = setup, report, product, list(flags)
        self.directory = Path(tempfile.mkdtemp(dir=setup.scratch, prefix=f"{product}."))
        self.environment = os.environ | {"AWS_EC2_METADATA_DISABLED": "true"}
        self.members: list[Member] = []
        self.ports: set[int] = set()
        self.scheme = "https" if tls else "http"
        self.certificates = setup.scratch / "certificates" if tls else None
        self.failed = False
        self.leader = 0
        self.threads: dict[Path, tuple[str, float]] = {}
        # What starts each member.
        self.wrapper: list[object] = []
        if product != "etcd":
            self.flags += ["--storage", product]
        if self.certificates:
            self.secure(self.certificates)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, kind: object, error: BaseException | None, trace: object) -> bool:
        for member in self.members:
            member.kill()
        if isinstance(error, Failure):
            self.fail(str(error))
        if self.failed:
            for log in *self.directory.glob("*.log"), *self.directory.glob("*/start*.log"):
                shutil.copy(log, ".".join([str(self.report.path), *log.relative_to(self.directory.parent).parts]))
        shutil.rmtree(self.directory)
        return isinstance(error, Failure)

    def secure(self, files: Path) -> None:
        if not files.exists():
            for kind in ["ca"], ["member", "member"], ["client", "client"]:
                output([self.setup.server, "cert", *kind, "--dir", files])
        for side in "--", "--peer-":
            self.flags += [f"{side}cert-file", files / "member.crt", f"{side}key-file", files / "member.key",
                           f"{side}trusted-ca-file", files / "ca.crt", f"{side}client-cert-auth"]

    def slow_down(self, *millis: float) -> None:
        """Sets the delay of each sync, and optionally of each read. The first call must precede the start."""
        delays, next_delays = self.directory / "delays", self.directory / "delays.next"
        next_delays.write_text(" ".join(map(str, millis)))
        next_delays.replace(delays)
        self.wrapper = [Path(__file__).with_name("slow_disk.py"), "--delays", delays, "--tally", self.directory / "syncs"]

    def syncs(self) -> int:
        """Of all members, since they were slowed down."""
        return (self.directory / "syncs").stat().st_size

    def new_member(self) -> Member:
        self.members.append(Member(f"m{len(self.ports) // 2}", self.directory, self.ports))
        return self.members[-1]

    def launch(self, member: Member, state: str = "new") -> None:
        program = [self.setup.etcd / "etcd"] if self.product == "etcd" else [self.setup.server, "server"]
        member.start(member.command([*self.wrapper, *program, *self.flags], self.scheme, self.members, state), self.environment)

    def start(self, new_members: int = 0) -> float:
        """Starts all members, and returns the seconds until the last one serves."""
        for _ in range(new_members):
            self.new_member()
        begun = time.monotonic()
        for member in self.members:
            self.launch(member)
        for member in self.members:
            member.await_ready()
        return time.monotonic() - begun

    def connect(self, member: Member, seconds: float) -> http.client.HTTPConnection:
        if not (files := self.certificates):
            return http.client.HTTPConnection(member.client, timeout=seconds)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.load_verify_locations(files / "ca.crt")
        context.load_cert_chain(files / "client.crt", files / "client.key")
        return http.client.HTTPSConnection(member.client, timeout=seconds, context=context)

    def await_readyz(self, member: Member, seconds: float) -> None:
        """Asks on one connection, because a handshake for each attempt would slow the member down."""
        deadline, answer = time.monotonic() + seconds, ""
        with contextlib.closing(self.connect(member, seconds)) as connection:
            while time.monotonic() < deadline:
                member.pid()
                try:
                    connection.request("GET", "/readyz")
                    response = connection.getresponse()
                    answer = response.read().decode()
                    if response.status == http.client.OK:
                        return
                except (OSError, http.client.HTTPException) as error:
                    answer = repr(error)
                    connection.close()
                time.sleep(0.1)
        raise Failure(f"/readyz of {member.name} has not passed within {seconds:.0f} s: {answer}")

    def add(self, key: str, value: float) -> None:
        self.report.add(self.product, key, value)

    def note(self, text: str) -> None:
        self.report.note(f"{self.product}: {text}")

    def fail(self, text: str) -> None:
        self.failed = True
        self.report.fail(f"{self.product}: {text}")

    @contextlib.contextmanager
    def part(self, name: str) -> Iterator[None]:
        """A failure ends the part, and the run goes on."""
        self.report.say(f"{self.product:8}{name} …")
        try:
            yield
        except Failure as failure:
            self.fail(f"{name}: {failure}")

    @contextlib.contextmanager
    def turn(self) -> Iterator[None]:
        """Between its turns, the members are suspended. Even idle ones would disturb others, by collecting garbage."""
        try:
            for member in self.members:
                member.send(signal.SIGCONT)
            if self.leader:
                self.restore_leader()
            yield
            self.leader = self.status().get("leader", 0)
        finally:
            for member in self.members:
                member.send(signal.SIGSTOP)

    def restore_leader(self, attempts: int = 30) -> None:
        """The pause may have caused an election, and only the former leader has compiled a leader's code."""
        for _ in range(attempts):
            time.sleep(1)
            for member in self.members:
                member.pid()
            with contextlib.suppress(Failure):
                if all(self.status(endpoint).get("leader") == self.leader for endpoint in self.endpoints()):
                    return
                self.etcdctl("move-leader", f"{self.leader:x}", at=self.leader_first()[0])
        raise Failure("the former leader does not lead again")

    def endpoints(self) -> list[str]:
        return [member.client for member in self.members]

    def cpu_seconds(self) -> float:
        return sum(cpu_seconds(member.pid()) for member in self.members)

    def thread_seconds(self) -> dict[str, float]:
        """The CPU time of all members by the names of their threads, without digits. One that has ended counts as it was last seen."""
        for member in self.members:
            for thread in Path(f"/proc/{member.pid()}/task").iterdir():
                with contextlib.suppress(OSError):
                    name = re.sub(r"\d", "", (thread / "comm").read_text()).strip("-# \n")
                    self.threads[thread] = name, int((thread / "schedstat").read_text().split()[0]) / 1e9
        sums: dict[str, float] = collections.defaultdict(float)
        for name, seconds in self.threads.values():
            sums[name] += seconds
        return sums

    def written_bytes(self) -> int:
        """What all members have caused to be written to disks."""
        lines = (line for member in self.members for line in Path(f"/proc/{member.pid()}/io").read_text().splitlines())
        return sum(int(line.split()[1]) for line in lines if line.startswith("write_bytes:"))

    def mean_memory_bytes(self, field: str) -> float:
        return statistics.mean(member.memory_bytes(field) for member in self.members)

    def access(self) -> list[object]:
        """The flags with a client's certificates."""
        files = self.certificates
        return ["--cacert", files / "ca.crt", "--cert", files / "client.crt", "--key", files / "client.key"] if files else []

    def etcdctl_command(self, *arguments: object, at: str = "") -> list[object]:
        return [self.setup.etcd / "etcdctl", "--endpoints", f"{self.scheme}://{at or self.members[0].client}", *self.access(),
                "--dial-timeout", "30s", "--command-timeout", f"{COMMAND_SECONDS_MAX}s", *arguments]

    def etcdctl(self, *arguments: object, at: str = "") -> str:
        for member in self.members:
            member.pid()
        return output(self.etcdctl_command(*arguments, at=at))

    def ask(self, *arguments: object, at: str = "") -> Any:
        return json.loads(self.etcdctl(*arguments, "-w", "json", at=at))

    def status(self, at: str = "") -> Any:
        return self.ask("endpoint", "status", at=at)[0]["Status"]

    def leader_first(self) -> list[str]:
        def follows(endpoint: str) -> bool:
            status = self.status(endpoint)
            return bool(status.get("leader") != status["header"]["member_id"])
        return sorted(self.endpoints(), key=follows)

    def compact(self) -> None:
        # A put, because a revision can be compacted only once.
        self.etcdctl("compaction", "--physical", self.ask("put", "compacted", "")["header"]["revision"])

    def settle(self, patience: float = 1) -> None:
        """Waits until the members are idle, so that the work that one measurement has left does not count in the next."""
        deadline = time.monotonic() + patience * self.setup.timing.settle_max
        while time.monotonic() < deadline:
            before = self.cpu_seconds()
            time.sleep(1)
            if self.cpu_seconds() - before < IDLE_CORES * len(self.members):
                return
