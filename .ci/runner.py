"""Runs the tiers of .ci/run or .ci/long. Each is a shell function tier_NAME, and the comment above it describes it.

--release takes those with ", release" in their first line, and calls release_NAME in place of tier_NAME if there is one."""

import argparse
import contextlib
import ctypes
import dataclasses
import fcntl
import hashlib
import json
import os
import re
import resource
import signal
import subprocess
import sys
import time
import traceback
from collections.abc import Callable, Iterator
from pathlib import Path

BUILD = "build"
"""The tier whose results all later ones use."""

LANES = 2
"""How many tiers run at once if their first line ends with "shares". All others have the machine for themselves."""

SOURCES = r"(^|/)pom\.xml$|^\.mvn/|./src/(main|test|fixtures)/|^src/test/(java|resources)/|^deploy/prometheus/"
"""What the build compiles or packs. Scripts and pages are read where they are."""

NO_PRODUCT = r"(^|/)src/(test|fixtures|jmh)/|^(docs|\.ci|\.github)/|\.md$"
"""What may change while the tiers that have passed for a release still count."""

LOGS = Path("target/ci")
BUILT = LOGS / "built.json"
USUAL_MINUTES = 10
CLEANING_SECONDS = 30
PR_SET_PDEATHSIG = 1
PR_SET_CHILD_SUBREAPER = 36


@dataclasses.dataclass(frozen=True)
class Tier:
    name: str
    description: str
    shares: bool
    expected_seconds: float
    in_release: bool
    form: str = "tier"
    """How the name of its function begins."""


@dataclasses.dataclass(frozen=True)
class Result:
    passed: bool
    seconds: float
    cpu_seconds: float


def read_tiers(script: Path) -> list[Tier]:
    found = re.findall(r"(?m)^# (.*)\ntier_([\w-]+)\(\) \{(?: # (?:(\d+) minutes(, release)?)?(?:, )?(shares)?)?$", script.read_text())
    defined = re.findall(r"(?m)^tier_([\w-]+)", script.read_text())
    if unread := set(defined) - {name for _, name, *_ in found}:
        sys.exit(f"{script}: write a comment and then \"tier_NAME() {{\" for {', '.join(sorted(unread))}")
    return [Tier(name, description, bool(shares), 60 * int(minutes or USUAL_MINUTES), bool(release))
            for description, name, minutes, release, shares in found]


def release_tiers(script: Path, tiers: list[Tier]) -> list[Tier]:
    short = {name: description for description, name in re.findall(r"(?m)^# (.*)\nrelease_([\w-]+)\(\) \{$", script.read_text())}
    chosen = [dataclasses.replace(tier, description=short[tier.name], form="release") if tier.name in short else tier
              for tier in tiers if tier.in_release or tier.name == BUILD]
    if unused := set(re.findall(r"(?m)^release_([\w-]+)", script.read_text())) - {tier.name for tier in chosen if tier.name in short}:
        sys.exit(f'{script}: the short form of {some(sorted(unused))} needs a comment, and a tier with ", release" in its first line')
    # Only neighbours can share the machine. With the longest first, both lanes end at about the same time.
    sharing = sorted((tier for tier in chosen if tier.shares), key=lambda tier: -tier.expected_seconds)
    build, *alone = (tier for tier in chosen if not tier.shares)
    return [build, *sharing, *alone]


def git(*arguments: str) -> str:
    result = subprocess.run(["git", *arguments], stdout=subprocess.PIPE, text=True, errors="surrogateescape", check=False)
    if result.returncode:
        sys.exit(f"git {arguments[0]} has failed; the gates need a clone of the repository")
    return result.stdout


def some(paths: list[str]) -> str:
    return ", ".join(paths[:3]) + (f" and {len(paths) - 3} more" if len(paths) > 3 else "")


def read_sources() -> dict[str, str]:
    """The time counts beside the content: a file that was changed back may have been compiled in between."""
    paths = git("ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0")
    files = [Path(path) for path in paths if re.search(SOURCES, path)]
    return {str(file): f"{file.stat().st_mtime_ns} {hashlib.sha256(file.read_bytes()).hexdigest()}" for file in files if file.is_file()}


def require_built(script: Path, sources: dict[str, str]) -> None:
    advice = f'leave out --built, or first run "{script} {BUILD}"'
    try:
        built = dict(json.loads(BUILT.read_text()))
    except (OSError, ValueError, TypeError):
        sys.exit(f"the tier {BUILD} has not passed in this checkout; {advice}")
    if changed := sorted(path for path in built.keys() | sources.keys() if built.get(path) != sources.get(path)):
        sys.exit(f"the classes are stale, because the build has not seen the changes of {some(changed)}; {advice}")


class History:
    """When each tier last ran on this machine, and how long that took. It outlasts a checkout."""

    option = "--for"

    def __init__(self, name: str) -> None:
        cache = Path(os.environ.get("METASTORE_TOOLS") or Path.home() / ".cache/metastore")
        self.file = cache / f"ci-{name}.json"

    def read(self) -> dict[str, tuple[float, float]]:
        try:
            return {name: (float(at), float(took)) for name, (at, took) in json.loads(self.file.read_text()).items()}
        except FileNotFoundError:
            return {}
        except (OSError, ValueError, TypeError, AttributeError) as error:
            print(f"{self.file} cannot be read, so all tiers count as never run: {error}", file=sys.stderr)
            return {}

    def add(self, tier: Tier, result: Result) -> None:
        # A failure may have come early.
        took = result.seconds if result.passed else max(result.seconds, tier.expected_seconds)
        self.write(tier, self.read() | {tier.name: (time.time(), took)})

    def write(self, tier: Tier, entries: dict[str, tuple[float, float]]) -> None:
        unfinished = self.file.with_suffix(f".{os.getpid()}")
        try:
            self.file.parent.mkdir(parents=True, exist_ok=True)
            unfinished.write_text(json.dumps(entries))
            unfinished.replace(self.file)
        except OSError as error:
            print(f"{self.option} will not know that {tier.name} has run: {error}", file=sys.stderr)


def committed_product() -> str:
    entries = [entry for entry in git("ls-tree", "-rz", "HEAD").split("\0") if not re.search(NO_PRODUCT, entry.partition("\t")[2])]
    return hashlib.sha256(os.fsencode("\0".join(entries))).hexdigest()[:16]


def uncommitted() -> list[str]:
    """Without new files in the root, such as the log of this run."""
    entries = git("--no-optional-locks", "status", "--porcelain", "-z", "--no-renames", "--untracked-files=all").split("\0")
    return [entry[3:] for entry in entries if entry and not re.fullmatch(r"\?\? [^/]*", entry)]


def uncommitted_product() -> list[str]:
    return [path for path in uncommitted() if not re.search(NO_PRODUCT, path)]


class Release(History):
    """The tiers that have passed on the product's code. --for learns nothing from them, or a short form would put off the long one."""

    option = "--release"

    def __init__(self, script: Path) -> None:
        if changed := uncommitted_product():
            sys.exit(f"--release checks a commit, and some tiers clone it; commit or remove the changes of {some(changed)}")
        self.product, self.has_changed = committed_product(), False
        self.commit = git("rev-parse", "HEAD").strip() + (f" with uncommitted {some(rest)}" if (rest := uncommitted()) else "")
        super().__init__(f"{script.name}-release-{self.product}")
        self.passed = self.read()

    def add(self, tier: Tier, result: Result) -> None:
        self.has_changed |= bool(uncommitted_product()) or committed_product() != self.product
        if self.has_changed:
            return
        self.passed.pop(tier.name, None)
        if result.passed:
            self.passed[tier.name] = (time.time(), result.seconds)
        self.write(tier, self.passed)

    def report(self, tiers: list[Tier]) -> None:
        if self.has_changed:
            print(f"the product's code has changed since commit {self.commit}, so the last tier does not count; run --release again")
        elif missing := [tier.name for tier in tiers if tier.name not in self.passed]:
            print(f"the release check is incomplete on commit {self.commit}; --release goes on with: {' '.join(missing)}")
        else:
            minutes = sum(self.passed[tier.name][1] for tier in tiers) / 60
            print(f"the release check has passed on commit {self.commit}; its {len(tiers)} tiers add up to {minutes:.0f} minutes")


def longest_waiting(tiers: list[Tier], ran: dict[str, tuple[float, float]], left: Callable[[], float]) -> Iterator[Tier]:
    """Those that fit into the time that is left. The first one always runs, or a long tier would wait for ever."""
    last = {tier: ran.get(tier.name, (0, tier.expected_seconds)) for tier in tiers}
    for place, tier in enumerate(sorted(tiers, key=lambda one: last[one][0])):
        if place == 0 or last[tier][1] < left():
            yield tier


def supervise(script: Path, tier: Tier, passed: list[str]) -> int:
    """Runs a tier below this process, which adopts all that the tier starts: so their CPU time counts, and none stays."""
    minutes_max = float(os.environ["CI_MINUTES_MAX"])

    def end(number: int, _: object) -> None:
        if number == signal.SIGALRM:
            print(f"{tier.name} has not ended within {minutes_max:g} minutes; CI_MINUTES_MAX sets this limit", flush=True)
        signal.signal(signal.SIGTERM, signal.SIG_IGN)
        os.killpg(0, signal.SIGTERM)

    signal.signal(signal.SIGTERM, end)
    signal.signal(signal.SIGALRM, end)
    signal.setitimer(signal.ITIMER_REAL, 60 * minutes_max)
    # Also if the runner is killed.
    ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, signal.SIGTERM, 0, 0, 0)
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    variables = {"CI_TIER": tier.name, "CI_FORM": tier.form, "CI_PASSED": " ".join(passed)}
    shell = subprocess.Popen(["bash", script], env=os.environ | variables, stdin=subprocess.DEVNULL)
    while (ended := os.wait())[0] != shell.pid:
        pass
    # The traps of its scripts get the time to remove mounts and files.
    deadline = time.monotonic() + (CLEANING_SECONDS if os.WIFSIGNALED(ended[1]) else 0)
    with contextlib.suppress(ChildProcessError):
        while time.monotonic() < deadline:
            os.waitpid(-1, os.WNOHANG)
            time.sleep(0.05)
    while left := children():
        for pid in left:
            os.kill(pid, signal.SIGKILL)
            os.waitpid(pid, 0)
    return 1 if ended[1] else 0


def children() -> list[int]:
    found = []
    for stat in Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):
            if int(stat.read_bytes().rpartition(b")")[2].split()[1]) == os.getpid():
                found.append(int(stat.parent.name))
    return found


class Run:
    """The tiers that are under way, and the results of those that have ended."""

    def __init__(self, script: Path, history: History) -> None:
        self.script, self.history, self.began = script, history, time.monotonic()
        self.running: dict[int, tuple[Tier, float, Path | None]] = {}
        self.results: dict[str, Result] = {}
        self.interrupted = False

    def elapsed(self) -> float:
        return time.monotonic() - self.began

    def start(self, tier: Tier, shares: bool) -> None:
        """Returns when the tier has ended, or if it shares the machine, when another one can start."""
        if not shares:
            self.finish()
        log = LOGS / f"{tier.name}.log" if shares else None
        print(f"\n== {tier.name} starts at {self.elapsed():.0f} s{f', with its output in {log}' if log else ''}: {tier.description}",
              flush=True)
        if (pid := os.fork()) == 0:
            status = 1
            try:
                os.setpgid(0, 0)
                if log:
                    os.dup2(os.open(log, os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_APPEND, 0o644), 1)
                    os.dup2(1, 2)
                status = supervise(self.script, tier, [name for name, result in self.results.items() if result.passed])
            except Exception:  # noqa: BLE001 - this copy of the runner must not go on
                traceback.print_exc()
            finally:
                os._exit(status)
        self.running[pid] = (tier, self.elapsed(), log)
        self.finish(all_but=LANES - 1 if shares else 0)

    def finish(self, all_but: int = 0) -> None:
        while len(self.running) > all_but:
            self.record(*os.wait4(-1, 0))

    def record(self, pid: int, status: int, usage: resource.struct_rusage) -> None:
        tier, began, log = self.running.pop(pid)
        result = self.results[tier.name] = Result(status == 0, self.elapsed() - began, usage.ru_utime + usage.ru_stime)
        if log:
            print(f"\n== the output of {tier.name}\n{log.read_text(errors='replace')}", end="")
        print(f"== {tier.name} {'passed' if result.passed else 'FAILED'} in {result.seconds:.0f} s, "
              f"with {result.cpu_seconds:.0f} s of CPU time", flush=True)
        if not self.interrupted:
            self.history.add(tier, result)

    def interrupt(self) -> None:
        self.interrupted = True
        signal.signal(signal.SIGINT, signal.SIG_IGN)
        print(f"\ninterrupted; the tiers get {CLEANING_SECONDS} s to clean up", file=sys.stderr)
        for pid in self.running:
            os.kill(pid, signal.SIGTERM)
        self.finish()

    def report(self, wanted: list[Tier]) -> bool:
        """Prints the table, and returns whether all tiers have run and passed."""
        print(f"\n{'seconds':>8} {'CPU':>6}  tier")
        for name, result in self.results.items():
            print(f"{result.seconds:8.0f} {result.cpu_seconds:6.0f}  {name}{'' if result.passed else ': FAILED'}")
        print(f"{self.elapsed():8.0f} {sum(one.cpu_seconds for one in self.results.values()):6.0f}  all")
        failed = [name for name, result in self.results.items() if not result.passed]
        missing = [tier.name for tier in wanted if tier.name not in self.results]
        if missing:
            print(f"not run: {' '.join(missing)}")
        if failed:
            again = ["--release"] if isinstance(self.history, Release) else []
            print(f"to repeat what has failed: {self.script} {' '.join(again + failed + missing)}")
        return not failed and not missing


def seconds(text: str) -> int:
    if not (match := re.fullmatch(r"([1-9]\d*)([smh])", text)):
        raise argparse.ArgumentTypeError(f'"{text}" is no duration such as 30m, 90m or 2h')
    return int(match[1]) * {"s": 1, "m": 60, "h": 3600}[match[2]]


def listing(tiers: list[Tier]) -> str:
    return "\n".join(f"{tier.name:<14} {tier.description}" for tier in tiers)


def parse(script: Path, tiers: list[Tier], arguments: list[str]) -> argparse.Namespace:
    about = "\n".join(line[2:] for line in script.read_text().split("\nset ")[0].splitlines()[1:])
    parser = argparse.ArgumentParser(prog=str(script), description=about, epilog=listing(tiers),
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("tiers", nargs="*", metavar="TIER", help="all by default")
    parser.add_argument("--list", action="store_true", help="print the tiers")
    parser.add_argument("--built", action="store_true", help=f"leave out the tier {BUILD}; refused if the sources have changed since it ran")
    choice = parser.add_mutually_exclusive_group()
    choice.add_argument("--release", action="store_true",
                        help="run the tiers that a release needs, some in a short form, unless they have passed on the same product code")
    choice.add_argument("--for", dest="seconds", type=seconds, metavar="DURATION",
                        help="run the tiers that have not run on this machine for the longest time, for about as long, such as 30m")
    options = parser.parse_intermixed_args(arguments)
    if unknown := set(options.tiers) - {tier.name for tier in tiers}:
        parser.error(f"there is no tier {', '.join(sorted(unknown))} here; see .ci/run --list and .ci/long --list")
    if options.seconds and tiers[0].name != BUILD:
        parser.error("a change must pass all of these tiers; --for spreads out those of .ci/long")
    if options.release and not any(tier.in_release for tier in tiers):
        parser.error("a release must pass all of these tiers; --release chooses among those of .ci/long")
    if options.release and (others := set(options.tiers) - {tier.name for tier in release_tiers(script, tiers)}):
        parser.error(f"--release has no tier {', '.join(sorted(others))}; see --release --list")
    if not re.fullmatch(r"\d+(\.\d+)?", os.environ["CI_MINUTES_MAX"]):
        parser.error("CI_MINUTES_MAX must be a number of minutes, such as 40")
    return options


def main(script: Path, arguments: list[str]) -> bool:
    tiers = read_tiers(script)
    options = parse(script, tiers, arguments)
    if options.release:
        tiers = release_tiers(script, tiers)
    if options.list:
        print(listing(tiers))
        return True
    LOGS.mkdir(parents=True, exist_ok=True)
    try:
        fcntl.flock(os.open(LOGS / "lock", os.O_WRONLY | os.O_CREAT), fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        sys.exit("another run is using this checkout; wait for it, or make a second clone")
    build = next(tier for tier in tiers if tier.name == BUILD)
    named = [tier for tier in tiers if tier.name in options.tiers] or tiers
    early = [tier for tier in named if tiers.index(tier) < tiers.index(build)]
    late = [tier for tier in named if tiers.index(tier) > tiers.index(build)]
    release = Release(script) if options.release else None
    if release:
        print(f"the release check of commit {release.commit}")
        if not options.tiers and (done := [tier.name for tier in late if tier.name in release.passed]):
            print(f"passed earlier on the same product code: {' '.join(done)}")
            late = [tier for tier in late if tier.name not in done]
    # Before any tier, because the build takes over what an earlier one has compiled.
    sources = read_sources()
    if (late and not options.built) or BUILD in options.tiers:
        early.append(build)
        BUILT.unlink(missing_ok=True)
    elif late:
        require_built(script, sources)

    run, wanted = Run(script, release or History(script.name)), early + ([] if options.seconds else late)
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    try:
        for tier in early:
            run.start(tier, tier.shares and len(named) > 1)
        run.finish()
        if build not in early or run.results[BUILD].passed:
            if build in early:
                BUILT.write_text(json.dumps(sources))
            chosen = longest_waiting(late, run.history.read(), lambda: options.seconds - run.elapsed()) if options.seconds else late
            for tier in chosen:
                if release and release.has_changed:
                    break
                run.start(tier, tier.shares and len(late) > 1)
            run.finish()
    except KeyboardInterrupt:
        run.interrupt()
    passed = run.report(wanted) and not run.interrupted
    if release:
        release.report([tier for tier in tiers if tier.in_release])
        return passed and not release.has_changed
    if options.seconds and not run.interrupted and (waiting := [tier.name for tier in late if tier.name not in run.results]):
        print(f"left for another time: {' '.join(waiting)}")
    return passed


if __name__ == "__main__":
    sys.exit(0 if main(Path(sys.argv[1]), sys.argv[2:]) else 1)
