"""A cluster whose members each have a machine that can fall sick: a disk on a loop device, and control groups. Needs root."""

import contextlib
import enum
import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from cluster import Cluster, Setup, Timing, output
from members import Failure, Member
from report import Report

TESTS = Path(__file__).resolve().parents[1]
GROUPS = Path("/sys/fs/cgroup")
GROUPS_VERSION_2 = (GROUPS / "cgroup.procs").exists()
CPU_PERIOD_MICROS = 100_000
READY_SECONDS_MAX = 180
BLOCK_BYTES = 4096
# Java keeps a mapped file here, whatever its temporary directory is.
JAVA_COUNTERS = "/tmp/hsperfdata_root"

# Runs when its input ends, so also after the test was killed. The arguments are the mount point and the control groups.
CLEAN_UP = """
trap '' HUP INT TERM PIPE
cat
if device=$(mountpoint --fs-devno "$0"); then
    for limit in "$1"/blkio.throttle.*_bps_device; do echo "$device 0" >"$limit"; done
    echo "$device rbps=max wbps=max" >"$1/io.max"
    fsfreeze --unfreeze "$0"
fi
for group; do
    for attempt in $(seq 100); do
        if [ ! -d "$group" ] || rmdir "$group"; then break; fi
        xargs -r kill -KILL <"$group/cgroup.procs"
        sleep 0.1
    done
done
umount --lazy "$0"
rm "$0.image"
"""


class Stall(enum.StrEnum):
    # The device finishes no write. Programs still write into the system's cache.
    SYNCS = "syncs"
    # The file system is frozen.
    WRITES = "writes"
    # It is frozen, the system's cache loses what is not mapped, and the device finishes no read.
    READS = "reads"


class Machine:
    """The member's directory becomes a disk with its data, its output and its temporary files."""

    def __init__(self, member: Member, stack: contextlib.ExitStack) -> None:
        self.disk = member.home
        name = f"metastore-{os.getpid()}-{member.name}"
        self.io, self.cpu = (GROUPS / ("" if GROUPS_VERSION_2 else controller) / name for controller in ("blkio", "cpu"))
        stack.enter_context(subprocess.Popen(["sh", "-c", CLEAN_UP, self.disk, self.io, self.cpu], stdin=subprocess.PIPE,
                                             stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True))
        output([TESTS / "tools/enable-controllers.sh", GROUPS])
        for directory in self.disk, self.io, self.cpu, Path(JAVA_COUNTERS):
            directory.mkdir(exist_ok=True)
        output(["mkfs.ext4", "-q", "-b", BLOCK_BYTES, f"{self.disk}.image", "16G"])
        output(["mount", "-o", "loop,noatime,noinit_itable", f"{self.disk}.image", self.disk])
        self.device = output(["mountpoint", "--fs-devno", self.disk]).strip()
        (self.disk / "tmp/counters").mkdir(parents=True)
        for probe in "read", "written":
            (self.disk / probe).write_bytes(b"." * BLOCK_BYTES)

    def inside(self) -> list[str]:
        """What to put before a command that runs on this machine."""
        script = ('echo $$ >"$1/cgroup.procs" && echo $$ >"$2/cgroup.procs" && shift 2 && '
                  f'mount --bind "$0/counters" {JAVA_COUNTERS} && '
                  'TMPDIR=$0 METASTORE_JAVA_OPTS="-Djava.io.tmpdir=$0 $METASTORE_JAVA_OPTS" exec "$@"')
        return ["unshare", "--mount", "sh", "-c", script, str(self.disk / "tmp"), str(self.io), str(self.cpu)]

    @contextlib.contextmanager
    def stalled(self, stall: Stall) -> Iterator[None]:
        """Fails if another program could use the disk meanwhile, because any store would pass such a stall."""
        with contextlib.ExitStack() as stack:
            access = ["if=/dev/zero", f"of={self.disk}/written", "conv=notrunc" + (",fdatasync" if stall == Stall.SYNCS else "")]
            if stall == Stall.SYNCS:
                stack.enter_context(self.device_hangs("write"))
            else:
                output(["fsfreeze", "--freeze", self.disk])
                stack.callback(output, ["fsfreeze", "--unfreeze", self.disk])
            if stall == Stall.READS:
                self.empty_cache()
                stack.enter_context(self.device_hangs("read"))
                access = [f"if={self.disk}/read", "of=/dev/null"]
            probe = subprocess.Popen([*self.inside(), "dd", *access, f"bs={BLOCK_BYTES}", "count=1", "status=none"])
            yield
            if probe.poll() is not None:
                raise Failure(f"the {stall} of {self.disk} did not stall")
        probe.wait(READY_SECONDS_MAX)

    @contextlib.contextmanager
    def device_hangs(self, direction: str) -> Iterator[None]:
        """At two bytes a second, one block takes half an hour."""
        limit, key, unlimited = (("io.max", f"{direction[0]}bps=", "max") if GROUPS_VERSION_2
                                 else (f"blkio.throttle.{direction}_bps_device", "", "0"))
        try:
            (self.io / limit).write_text(f"{self.device} {key}2")
            yield
        finally:
            (self.io / limit).write_text(f"{self.device} {key}{unlimited}")

    def empty_cache(self) -> None:
        for path in filter(Path.is_file, self.disk.rglob("*")):
            with path.open("rb") as file:
                os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)

    @contextlib.contextmanager
    def limited(self, cores: float) -> Iterator[None]:
        limit, unlimited = ("cpu.max", "max") if GROUPS_VERSION_2 else ("cpu.cfs_quota_us", "-1")
        try:
            (self.cpu / limit).write_text(str(int(cores * CPU_PERIOD_MICROS)))
            yield
        finally:
            (self.cpu / limit).write_text(unlimited)


class Machines(Cluster):
    """Members with TLS and default settings. Leaving it keeps their logs beside the report, and removes the machines."""

    def __init__(self, setup: Setup, report: Report, product: str) -> None:
        super().__init__(setup, report, product, [], tls=True)
        self.machines: dict[Member, Machine] = {}
        self.stack = contextlib.ExitStack()

    def __exit__(self, kind: object, error: BaseException | None, trace: object) -> bool:
        with self.stack:
            for log in self.directory.glob("*/start*.log"):
                shutil.copy(log, self.kept(f"{log.parent.name}-of-{len(self.members)}.{log.name}"))
        return super().__exit__(kind, error, trace)

    def kept(self, name: str) -> Path:
        return self.report.path.with_name(f"{self.product}.{name}")

    def launch(self, member: Member, state: str = "new") -> None:
        self.machines[member] = Machine(member, self.stack)
        self.wrapper = [*self.machines[member].inside()]
        super().launch(member, state)

    def await_well(self) -> list[Member]:
        """Waits until all serve and none reports a trouble. Returns them, the leader first."""
        deadline = time.monotonic() + READY_SECONDS_MAX
        while time.monotonic() < deadline:
            for member in self.members:
                self.await_readyz(member, READY_SECONDS_MAX)
            statuses = {member: self.status(member.client) for member in self.members}
            leaders = [member for member, status in statuses.items() if status.get("leader") == status["header"]["member_id"]]
            if len(leaders) == 1 and not any(status.get("errors") for status in statuses.values()):
                return leaders + [member for member in self.members if member not in leaders]
            time.sleep(0.5)
        raise Failure(f"the members were not well within {READY_SECONDS_MAX} s: {statuses}")

    def term(self, members: list[Member]) -> int:
        """The other members need not run."""
        answers = (output(self.etcdctl_command("endpoint", "status", "-w", "json", at=member.client)) for member in members)
        return max(int(json.loads(answer)[0]["Status"]["raftTerm"]) for answer in answers)


@contextlib.contextmanager
def prepared(launcher: Path) -> Iterator[Setup]:
    """Provides the programs, and a directory for the disks. SIGTERM then cleans up as SIGINT does."""
    if os.geteuid() != 0:
        sys.exit("this needs root, to let disks on loop devices stall")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    etcd, own = (Path(output([TESTS / "builders/build.sh", *name]).strip()) for name in (["etcd"], ["own", "kubeload"]))
    with tempfile.TemporaryDirectory(prefix="metastore-machines.") as scratch:
        yield Setup(launcher.resolve(), etcd, own / "kubeload", Path(scratch), Timing())
