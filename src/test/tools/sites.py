"""A source and its standby on 127.0.0.1: the follower between them, the switch, and what both must agree on."""

import contextlib
import http.client
import signal
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from typing import Any

from cluster import Cluster, Setup, Timing
from members import Failure, Member
from report import Report, Row

REPOSITORY = Path(__file__).resolve().parents[3]
PATIENCE_SECONDS = 120
# What `standby switch` says when it has stopped the writes, and etcd is to be ended.
WAITS_FOR_STOP = "Stop all members of etcd now"


def run(name: str, rows: list[Row], etcd: Path, work: Callable[[Setup, Report], None], load: Path = Path()) -> None:
    """Ends the program: with 1 if something has failed. The logs of a failure stay in target/standby."""
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    report = Report(REPOSITORY / "target/standby" / f"{name}-{time.strftime('%Y%m%d-%H%M%S')}", rows)
    with tempfile.TemporaryDirectory(prefix="metastore-standby.") as scratch:
        try:
            work(Setup(REPOSITORY / "metastore", etcd, load, Path(scratch), Timing()), report)
        except (Failure, OSError) as failure:
            report.fail(str(failure))
        except KeyboardInterrupt:
            report.fail("the run was interrupted")
    if report.figures:
        print(report.markdown())
    if report.failures:
        report.say(f"the logs are {report.path}.*")
    sys.exit(1 if report.failures else 0)


def until(what: str, condition: Callable[[], object], seconds: float = PATIENCE_SECONDS) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            raise Failure(f"waited {seconds} s in vain until {what}")
        time.sleep(0.05)


def expect(what: str, found: object, wanted: object) -> None:
    if found != wanted:
        raise Failure(f"{what}: {found}, not {wanted}")


class Sites:
    """Two clusters. `link` has the addresses at which the site of the standby reaches the source."""

    def __init__(self, source: Cluster, target: Cluster, link: Sequence[str] = (), user: str = "") -> None:
        self.source, self.target = source, target
        self.link = list(link or source.endpoints())
        self.user = user
        self.follower = Member("follower", target.directory, target.ports)

    def command(self, name: str) -> list[str]:
        words: list[object] = [self.target.setup.server, "standby", name, "--work-dir", self.target.directory]
        for cluster, flag, addresses, side in [(self.source, "--from", self.link, "--from-"),
                                               (self.target, "--endpoints", self.target.endpoints(), "--")]:
            words += [flag, ",".join(f"{cluster.scheme}://{address}" for address in addresses)]
            if files := cluster.certificates:
                words += [f"{side}cacert", files / "ca.crt", f"{side}cert", files / "client.crt", f"{side}key", files / "client.key"]
        if self.user:
            words += ["--from-user", self.user]
        return [str(word) for word in words]

    def ask(self, cluster: Cluster, *arguments: object) -> Any:
        return cluster.ask(*arguments, *(["--user", self.user] if self.user else []))

    def revision(self, cluster: Cluster) -> int:
        return int(self.ask(cluster, "endpoint", "status")[0]["Status"]["header"]["revision"])

    def hash(self, cluster: Cluster, revision: int) -> tuple[int, int]:
        """Of the whole history up to a revision, with the revision of the last compaction."""
        found = self.ask(cluster, "endpoint", "hashkv", "--rev", revision)[0]["HashKV"]
        return found["hash"], found["compact_revision"]

    @contextlib.contextmanager
    def following(self) -> Iterator[None]:
        try:
            self.follow()
            yield
        except Failure:
            # The inner of the two clusters keeps its logs by itself, and then hides the failure from the other.
            self.source.failed = self.target.failed = True
            raise
        finally:
            self.follower.kill()

    def start_follower(self) -> None:
        self.follower.start([*self.command("follow"), "--listen-metrics-url", f"http://{self.follower.client}"],
                            self.target.environment)

    def follow(self) -> None:
        """Starts the follower, and waits until the standby has what the source has now."""
        wanted = self.revision(self.source)
        self.start_follower()

        def reached() -> bool:
            self.follower.pid()
            with contextlib.suppress(OSError), contextlib.closing(http.client.HTTPConnection(self.follower.client)) as asked:
                asked.request("GET", "/readyz")
                return asked.getresponse().status == 200 and self.revision(self.target) >= wanted
            return False
        until(f"the standby is at revision {wanted}", reached)

    def switch(self, stop_etcd: Callable[[], None] | None = None) -> None:
        """Runs `standby switch`. If the source is etcd, its members end when the command asks for that."""
        said = []
        # A relay accepts connections even when the member behind it has ended.
        flags = ["--yes"] if self.link == list(self.source.endpoints()) else ["--yes", "--source-stopped"]
        with subprocess.Popen([*self.command("switch"), *flags], env=self.target.environment, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as process:
            watchdog = threading.Timer(PATIENCE_SECONDS, process.kill)
            watchdog.start()
            try:
                for line in process.stdout or []:
                    said.append(f"{time.time():.3f} {line}")
                    if WAITS_FOR_STOP in line:
                        (stop_etcd or self.stop_source)()
                if process.wait() != 0:
                    raise Failure(f"exit code {process.returncode} of standby switch: {''.join(said[-10:])}")
            finally:
                watchdog.cancel()
                process.kill()
                (self.target.directory / "switch.log").write_text("".join(said))

    def stop_source(self) -> None:
        for member in self.source.members:
            member.send(signal.SIGTERM)
