"""Times each feature through each interface that has it, with a small input and a large one. One member, with TLS.

In etcd's column, a command is etcdctl's if that has it, and otherwise ours beside etcd."""

import base64
import contextlib
import dataclasses
import json
import os
import statistics
import subprocess
import time
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path

import load
from cluster import Cluster, Setup, output
from members import Failure, Member
from report import Report, Row

PARTS = {"grpc": "etcdctl as a client of each store", "gateway": "etcd's JSON gateway", "rest": "plain HTTP",
         "console": "the calls of the console's pages", "commands": "our commands, beside etcdctl", "java": "the Java client",
         "restore": "the CPU time of a restore of a million small keys, and of the start after it"}
MORE: dict[str, str] = {}
PREFIX = "/app/"
SECONDS_MAX = 300
CLIENT_TIMES = Path(__file__).resolve().parents[4] / "service/src/jmh/java/io/metastore/benchmarks/ClientTimes.java"


@dataclasses.dataclass(frozen=True)
class Input:
    """The keys of a folder, and the size of the value that is read and written alone."""

    keys: int
    value_bytes: int


@dataclasses.dataclass(frozen=True)
class Scale:
    inputs: tuple[Input, ...] = (Input(400, 100), Input(50_000, 1_000_000))
    restored_keys: int = 1_000_000


SMOKE = Scale((Input(20, 100),), 400)
SIZES = ("small", "large")

# etcdctl has these too. The file "value" is their standard input.
SHARED = {"put": "put value", "get": "get value", "list": f"get --prefix {PREFIX}", "keys": f"get --prefix {PREFIX} --keys-only",
          "lease": "lease grant 60", "lock": "lock job true", "members": "member list", "users": "user list",
          "endpoint": "endpoint status", "hash": "endpoint hashkv", "save": "snapshot save saved.db", "defrag": "defrag"}
OWN = {"ls": f"ls {PREFIX}", "du": f"du {PREFIX}", "find": f"find --prefix {PREFIX} --where number=7", "export": f"export {PREFIX}",
       "history": "history value", "actions": "undo /gone/", "undo": "undo /gone/ --before {deleted} --dry-run", "status": "status",
       "backup-history": "history value --backup backups", "backup-actions": "undo /gone/ --backup backups",
       "verify": "backup verify backups"}
JAVA = ("put", "get", "list", "txn", "lock", "cache")
# The method, the path and the body.
Request = tuple[str, str, object]


def encoded(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def requests(value: str, deleted: int) -> dict[str, dict[str, Request]]:
    key, folder = {"key": encoded("value")}, {"key": encoded(PREFIX), "range_end": encoded(f"{PREFIX[:-1]}0")}
    put = key | {"value": encoded(value)}
    return {
        "gateway": {"put": ("POST", "/v3/kv/put", put), "get": ("POST", "/v3/kv/range", key), "list": ("POST", "/v3/kv/range", folder),
                    "count": ("POST", "/v3/kv/range", folder | {"count_only": True}),
                    "txn": ("POST", "/v3/kv/txn", {"success": [{"request_put": put}]}), "lease": ("POST", "/v3/lease/grant", {"TTL": 60}),
                    "members": ("POST", "/v3/cluster/member/list", {}), "metrics": ("GET", "/metrics", None)},
        "rest": {"put": ("PUT", "/api/v1/keys/value", {"value": value}), "get": ("GET", "/kv/value", None),
                 "page": ("GET", f"/kv?prefix={PREFIX}&limit=1000", None), "lease": ("POST", "/api/v1/leases", {"ttl": 60}),
                 "txn": ("POST", "/api/v1/batch", {"operations": [{"op": "put", "key": "value", "value": value}]}),
                 "save": ("GET", "/api/v1/backup", None)},
        "console": {"ls": ("GET", f"/api/v1/keys?prefix={PREFIX}&delimiter=/", None), "du": ("GET", f"/api/v1/top/space?prefix={PREFIX}", None),
                    "find": ("GET", f"/api/v1/find?prefix={PREFIX}&where=number%3D7", None), "history": ("GET", "/api/v1/history/value", None),
                    "actions": ("GET", "/api/v1/actions?prefix=/gone/", None), "status": ("GET", "/api/v1/status", None),
                    "undo": ("POST", "/api/v1/undo?wait=60s", {"prefix": "/gone/", "revision": deleted - 1}),
                    "leases": ("GET", "/api/v1/leases?keys=true", None)},
    }


NAMES = {"grpc": [*SHARED], **{part: [*calls] for part, calls in requests("", 0).items()}, "commands": ["import", *SHARED, *OWN], "java": [*JAVA]}
ROWS = [
    *(row for part, names in NAMES.items() for name in names for size in SIZES for row in [
        Row(f"{part}-{name}-{size}", f"{part}: {name}, {size}, ms"),
        *[Row(f"{part}-{name}-{size}-cpu", f"{part}: {name}, {size}: CPU time of the command, ms")] * (part == "commands")]),
    Row("restore-cpu", "A million small keys: CPU time of the restore, s"),
    Row("restore-start-cpu", "A million small keys: CPU time of the start after it, s")]


def measure(setup: Setup, report: Report, products: Sequence[str], parts: set[str], scale: Scale) -> None:
    for product in products:
        for size, given in zip(SIZES, scale.inputs if parts - {"restore"} else [], strict=False):
            with Cluster(setup, report, product, [], tls=True) as cluster, contextlib.chdir(cluster.directory):
                cluster.start(1)
                Features(cluster, size, given).measure(parts)
        if "restore" in parts:
            with Cluster(setup, report, product, []) as cluster, cluster.part("restore"):
                restore(cluster, scale.restored_keys)


def run(command: Sequence[object], given: str = os.devnull) -> tuple[float, float]:
    """Returns the seconds on the clock, and those of CPU time."""
    words = [str(word) for word in command]
    begun = time.monotonic()
    with open(given, "rb") as stdin, subprocess.Popen(words, stdin=stdin, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as process:
        said = process.stderr.read() if process.stderr else ""
        # The sum of all children would include a killed member, which Python may reap at any start of a process.
        _, status, used = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode:
        raise Failure(f"exit code {process.returncode} of {' '.join(words)}: {said[-500:]}")
    return time.monotonic() - begun, used.ru_utime + used.ru_stime


class Features:
    """Fills a store with one folder of JSON values and a deleted one, and works in the directory of its cluster."""

    def __init__(self, cluster: Cluster, size: str, given: Input) -> None:
        self.cluster, self.size, self.given = cluster, size, given
        self.value = "v" * given.value_bytes
        Path("value").write_text(self.value)
        for folder in "/gone/", PREFIX:
            with open("export", "w") as file:
                for number in range(given.keys):
                    value = json.dumps({"number": number, "text": "t" * 200})
                    print(json.dumps({"key": f"{folder}team-{number % 20}/{number}", "value": value}), file=file)
            self.imported = run(self.ours("import"), "export")
        self.deleted = cluster.ask("del", "--prefix", "/gone/")["header"]["revision"]
        run(cluster.etcdctl_command("put", "value"), "value")

    def ours(self, arguments: str) -> list[object]:
        words = arguments.split()
        connection = ["--endpoints", f"https://{self.cluster.members[0].client}", *self.cluster.access()]
        return [self.cluster.setup.server, *words, *([] if words[:2] == ["backup", "verify"] else connection)]

    def measure(self, parts: set[str]) -> None:
        steps: dict[str, Callable[[], None]] = {"grpc": self.grpc, "gateway": partial(self.http, "gateway"), "commands": self.commands, "java": self.java}
        if self.cluster.product != "etcd":
            steps |= {part: partial(self.http, part) for part in ("rest", "console")}
        for part, step in steps.items():
            if part in parts:
                with self.cluster.part(f"{part}, {self.size}"):
                    step()

    def add(self, part: str, name: str, seconds: float, suffix: str = "") -> None:
        self.cluster.add(f"{part}-{name}-{self.size}{suffix}", 1000 * seconds)

    def time_command(self, command: Sequence[object]) -> tuple[float, float]:
        times = []
        for _ in range(self.cluster.setup.timing.repeats):
            # Our command does not overwrite a snapshot.
            Path("saved.db").unlink(missing_ok=True)
            times.append(run(command, "value"))
        walls, cpus = zip(*times, strict=True)
        return statistics.median(walls), statistics.median(cpus)

    def grpc(self) -> None:
        for name, arguments in SHARED.items():
            self.add("grpc", name, self.time_command(self.cluster.etcdctl_command(*arguments.split()))[0])

    def commands(self) -> None:
        self.add_command("import", self.imported)
        self.back_up()
        for name, arguments in (SHARED | OWN).items():
            theirs = self.cluster.product == "etcd" and name in SHARED
            command = self.cluster.etcdctl_command(*arguments.split()) if theirs else self.ours(arguments.format(deleted=self.deleted))
            with self.cluster.part(name):
                self.add_command(name, self.time_command(command))

    def add_command(self, name: str, seconds: tuple[float, float]) -> None:
        self.add("commands", name, seconds[0])
        self.add("commands", name, seconds[1], "-cpu")

    def back_up(self) -> None:
        agent = Member("agent", self.cluster.directory, set())
        agent.start(self.ours("backup run backups --allow-unencrypted"), self.cluster.environment)
        try:
            deadline = time.monotonic() + SECONDS_MAX
            while subprocess.run([self.cluster.setup.server, "backup", "verify", "backups"], capture_output=True, check=False).returncode:
                agent.pid()
                if time.monotonic() > deadline:
                    raise Failure(f"the agent has stored no backup within {SECONDS_MAX} s")
                time.sleep(1)
        finally:
            agent.kill()

    def http(self, part: str) -> None:
        with contextlib.closing(self.cluster.connect(self.cluster.members[0], SECONDS_MAX)) as connection:
            for name, (method, path, body) in requests(self.value, self.deleted)[part].items():
                sent, times = None if body is None else json.dumps(body), []
                for _ in range(1 + self.cluster.setup.timing.repeats):
                    begun = time.monotonic()
                    connection.request(method, path, sent, {} if sent is None else {"Content-Type": "application/json"})
                    response = connection.getresponse()
                    answer = response.read()
                    times.append(time.monotonic() - begun)
                    if response.status // 100 != 2:
                        raise Failure(f"{method} {path} has the status {response.status}: {answer[:500]!r}")
                self.add(part, name, statistics.median(times[1:]))

    def java(self) -> None:
        cluster = self.cluster
        libraries = cluster.setup.server.parent / "service/target/quarkus-app/lib"
        said = output([cluster.setup.java, "-cp", f"{libraries}/main/*:{libraries}/boot/*", CLIENT_TIMES,
                       f"https://{cluster.members[0].client}", cluster.certificates, PREFIX, self.given.value_bytes, cluster.setup.timing.repeats])
        for name, millis in (line.split("\t") for line in said.splitlines()):
            self.add("java", name, float(millis) / 1000)


def restore(cluster: Cluster, keys: int) -> None:
    cluster.start(1)
    member, saved = cluster.members[0], cluster.directory / "saved.db"
    load.once(cluster, "-fill", keys, "-size", 20, seconds=SECONDS_MAX)
    cluster.etcdctl("snapshot", "save", saved)
    member.kill()
    member.data.rename(member.home / "old")
    own = cluster.product != "etcd"
    peer = f"http://{member.peer}"
    command = [cluster.setup.server if own else cluster.setup.etcd / "etcdutl", "snapshot", "restore", saved, "--data-dir", member.data,
               "--name", member.name, "--initial-cluster", f"{member.name}={peer}", "--initial-advertise-peer-urls", peer,
               *["--storage", cluster.product] * own]
    cluster.add("restore-cpu", run(command)[1])
    cluster.start()
    cluster.add("restore-start-cpu", cluster.cpu_seconds())
    if (found := cluster.ask("get", "--prefix", "/registry/", "--limit", 1).get("count")) != keys:
        raise Failure(f"the restored member has {found} of {keys} keys")
