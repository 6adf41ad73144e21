"""One member with much data, many watchers or many leases."""

import contextlib
import dataclasses
import json
import shutil
import subprocess
import tempfile
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import load
import pods
from cluster import Cluster, Setup, Timing, output
from members import Failure, Member
from relay import Relay
from report import Report, Row

PARTS = {
    "fill": "only what every run has: the rate of filling, the size on disk, and memory",
    "writes": "rate and p99, in turn with an empty member",
    "compaction": "CPU time of a compaction after 5,000 writes",
    "backup": "`snapshot save` of etcdctl and of MetaStore beside writes, and the restore",
    "restart": "the start after SIGKILL",
    "transfer": "a new member gets the data",
    "distant": "up to 800 MB of the same with a round trip of 40 ms, and with a break in the middle",
}
MORE = {
    "watchers": "writes beside 10,000 watchers of other keys",
    "upkeep": "p99 beside hashes, compactions and defragmentations",
    "stream": "all keys in one streamed range",
    "query": "`metastore find` with conditions among 100,000 pods, and p99 beside it",
    "leases": "100,000 leases are granted, renewed and expire",
}
UPKEEP = {"hash": "hashes", "compact": "compactions", "defrag": "defragmentations"}
LEASE_PHASES = ["grant", "keepalive", "expiry"]
# Megabytes per second always count the values, however they are stored or sent.
ROWS = [
    Row("fill", "Filling, MB/s"),
    Row("disk", "Size on disk, relative to the values", rocksdb="≤ 1"),
    Row("quota", "Size in use (`dbSizeInUse`), relative to the values", rocksdb="≤ 1"),
    Row("compaction", "CPU time of a compaction after 5,000 writes, s", rocksdb="≤ 0.5"),
    Row("transfer", "A new member gets the data, MB/s", rocksdb="≥ 150"),
    Row("distant", "A part of that transfer with a round trip of 40 ms, MB/s", rocksdb="≥ 20"),
    Row("resume", "Bytes sent for a part with a break in the middle, relative to those kept", rocksdb="≤ 1.1"),
    Row("save", "`etcdctl snapshot save` to another device beside 1,000 writes per second, MB/s", rocksdb="≥ 100"),
    Row("beside-save", "p99 of these writes, relative to that without a backup", rocksdb="≤ 2"),
    Row("own-save", "`metastore snapshot save` to the member's disk beside the same writes, MB/s"),
    Row("beside-own-save", "p99 of those writes, relative to that without a backup"),
    Row("restore", "Restoring the backup, MB/s", rocksdb="≥ 100"),
    Row("restart", "Ready after SIGKILL, s", rocksdb="≤ 10"),
    Row("full-rate", "Writes per second"),
    Row("rate-kept", "The same, relative to an empty store", rocksdb="≥ 0.8"),
    Row("full-p99", "p99 at 1,000 writes per second, ms"),
    Row("p99-kept", "The same p99, relative to an empty store", rocksdb="≤ 1.2"),
    Row("peak", "Most resident memory, MB"),
    Row("budget", "Its growth since the start with a resident heap, relative to the budget", rocksdb="≤ 1"),
    Row("watchers", "Writes per second beside the watchers, relative to those without"),
    *(Row(f"beside-{key}", f"p99 beside {work}, relative to that without", rocksdb="≤ 2" if key == "defrag" else "")
      for key, work in UPKEEP.items()),
    *(Row(f"{key}-{form}", f"{figure}, {form}", memory="≤ 2", rocksdb="≤ 2") for form in pods.FORMATS
      for key, figure in [("query", "`metastore find` among the pods, s"), ("beside-query", "p99 beside it, relative to that without")]),
    Row("stream", "Streaming all keys, MB/s"),
    Row("stream-memory", "Growth of resident memory meanwhile, MB"),
    *(Row(f"{phase}-{key}", f"Leases, {phase}: {figure}") for phase in LEASE_PHASES
      for key, figure in [("seconds", "duration, s"), ("pauseMillis", "longest put meanwhile, ms")]),
]
FILLED = "/registry/configmaps/"
# The load fills with 8 writers and 50 keys in a transaction.
FILL_STEP = 400
# Filling or a transfer that is slower than this has failed.
BYTES_PER_SECOND_MIN = 5e6
# RocksDB merges for minutes after it was filled.
LONG_PATIENCE = 20
# Compactions three times as often as in the table of speed allow shorter windows: at 10 s, and then every 5 s.
COMPACTING = ("-compact", "5s")
POD_BYTES_MIN = 10_000
POD_MIX = ("-mix", "-objects", 5000)
TIMING = Timing(warm_up=60, lead=8, window=15)
# Before the break of a distant transfer, and again after it.
DISTANT_BYTES_MAX = 400_000_000
# A restore for the memory engine has the backup, its sorted rows and a snapshot with each value twice.
RESTORE_DISK_FACTOR = 4.5
# etcdctl syncs its whole file at once. On the disk of the member, all writes would wait for that.
OTHER_DEVICE = Path("/dev/shm")
# That device is memory, of which the member and its cached files need the rest.
OTHER_DEVICE_FACTOR = 2.5


@dataclasses.dataclass(frozen=True)
class Store:
    keys_wanted: int
    value_bytes: int
    budget: int
    heap: int
    rounds: int
    watchers: int = 10_000
    leases: int = 100_000
    pods: int = 100_000
    # Longer than it takes to grant all of them.
    lease_seconds: int = 60
    flags: tuple[str, ...] = ()

    @property
    def keys(self) -> int:
        return max(1, round(self.keys_wanted / FILL_STEP)) * FILL_STEP

    @property
    def bytes(self) -> int:
        return self.keys * self.value_bytes

    @property
    def load(self) -> list[object]:
        return [*COMPACTING, *(POD_MIX if self.value_bytes >= POD_BYTES_MIN else ())]

    @property
    def seconds_max(self) -> float:
        return 120 + self.bytes / BYTES_PER_SECOND_MIN


def measure(setup: Setup, report: Report, product: str, parts: set[str], store: Store) -> None:
    with new_cluster(setup, report, product, store) as cluster:
        cluster.start(1)
        member = cluster.members[0]
        at_start = member.resident_bytes()
        fill(cluster, store)
        # Its writes also truncate the log, so that a new member needs a snapshot.
        if parts != {"fill"}:
            warm_up(cluster, store)
        peak = 0
        # A backup displaces the store from the system's cache, and after a restart the member is no longer warm.
        for part in writes, compaction, watchers, upkeep, stream, query, leases, transfer, distant, backup, restart:
            if part.__name__ in parts:
                peak = max(peak, member.resident_bytes(peak=True))
                with cluster.part(part.__name__):
                    part(cluster, store)
        peak = max(peak, member.resident_bytes(peak=True))
        cluster.add("peak", peak / 1e6)
        if product == "rocksdb":
            cluster.add("budget", (peak - at_start) / store.budget)
        if backup_file(cluster).exists():
            with cluster.part("restore"):
                restore(cluster, store)


def new_cluster(setup: Setup, report: Report, product: str, store: Store) -> Cluster:
    cluster = Cluster(setup, report, product, ["--quota-backend-bytes=-1", *store.flags])
    if product == "rocksdb":
        cluster.flags += ["--rocksdb-memory-bytes", store.budget]
        # With the whole heap resident from the start, all growth is outside of it.
        heap = f"-Xms{store.heap} -Xmx{store.heap} -XX:+AlwaysPreTouch"
        cluster.environment["METASTORE_JAVA_OPTS"] = f"{heap} {cluster.environment.get('METASTORE_JAVA_OPTS', '')}"
    return cluster


def timed(work: Callable[[], object]) -> float:
    begun = time.monotonic()
    work()
    return time.monotonic() - begun


def check_keys(cluster: Cluster, store: Store, at: str = "") -> None:
    found = cluster.ask("get", FILLED, "--prefix", "--limit", 1, "--keys-only", "--consistency", "s", at=at).get("count", 0)
    if found != store.keys:
        raise Failure(f"a member has {found} of {store.keys} keys")


def fill(cluster: Cluster, store: Store) -> None:
    cluster.report.say(f"{cluster.product:8}filling with {store.keys:,} values of {store.value_bytes:,} bytes …")
    filled = load.once(cluster, "-fill", store.keys, "-size", store.value_bytes, seconds=store.seconds_max)
    cluster.add("fill", store.bytes / 1e6 * filled["perSecond"] / filled["count"])
    cluster.settle(LONG_PATIENCE)
    cluster.add("disk", cluster.members[0].disk_bytes() / store.bytes)
    cluster.add("quota", cluster.status()["dbSizeInUse"] / store.bytes)


def warm_up(cluster: Cluster, store: Store) -> None:
    # A single member gets all requests and more of the cores.
    seconds = cluster.setup.timing.warm_up / 2
    cluster.report.say(f"{cluster.product:8}{seconds:g} s of warm-up …")
    load.once(cluster, *store.load, seconds=seconds)
    # The first compaction reads all that was filled, and may take longer than the warm-up.
    load.rest(cluster)


def writes(cluster: Cluster, store: Store) -> None:
    with new_cluster(cluster.setup, cluster.report, cluster.product, store) as empty:
        empty.start(1)
        warm_up(empty, store)

        def both(*flags: object) -> list[load.Window]:
            found = []
            for each in empty, cluster:
                found.append(load.steady(each, *store.load, *flags))
                each.settle()
            return found

        for _ in range(store.rounds):
            small, large = both()
            cluster.add("full-rate", large.per_second)
            cluster.add("rate-kept", large.per_second / max(1, small.per_second))
            small, large = both("-rate", 1000)
            cluster.add("full-p99", large.p99_millis)
            cluster.add("p99-kept", large.p99_millis / small.p99_millis)


def compaction(cluster: Cluster, store: Store) -> None:
    for _ in range(store.rounds):
        cluster.compact()
        load.once(cluster, "-rate", 1000, seconds=cluster.setup.timing.short / 2)
        cluster.settle(LONG_PATIENCE)
        before = cluster.cpu_seconds()
        cluster.compact()
        cluster.settle(LONG_PATIENCE)
        cluster.add("compaction", cluster.cpu_seconds() - before)


def watchers(cluster: Cluster, store: Store) -> None:
    for _ in range(store.rounds):
        alone = load.brief(cluster).per_second
        cluster.add("watchers", load.brief(cluster, "-watchers", store.watchers).per_second / max(1, alone))


def p99_alone(cluster: Cluster) -> float:
    return max(0.001, load.p99_beside(cluster, lambda: time.sleep(cluster.setup.timing.window)))


def p99_beside_repeated(cluster: Cluster, work: Callable[[], object]) -> float:
    def again_and_again() -> None:
        left = cluster.setup.timing.short
        while left > 0:
            left -= timed(work)
    return load.p99_beside(cluster, again_and_again)


def upkeep(cluster: Cluster, _: Store) -> None:
    alone = p99_alone(cluster)
    works: dict[str, Callable[[], object]] = {
        "hash": lambda: cluster.etcdctl("endpoint", "hashkv"), "compact": cluster.compact, "defrag": lambda: cluster.etcdctl("defrag")}
    for key, work in works.items():
        cluster.add(f"beside-{key}", p99_beside_repeated(cluster, work) / alone)


def backup_file(cluster: Cluster) -> Path:
    return cluster.directory / "backup.db"


def backup(cluster: Cluster, store: Store) -> None:
    alone = p99_alone(cluster)

    def save(key: str, command: list[object]) -> None:
        def work() -> None:
            cluster.add(key, store.bytes / 1e6 / timed(lambda: output(command)))
        cluster.add(f"beside-{key}", load.p99_beside(cluster, work) / alone)

    if shutil.disk_usage(OTHER_DEVICE).free > OTHER_DEVICE_FACTOR * store.bytes:
        with tempfile.TemporaryDirectory(dir=OTHER_DEVICE) as other:
            save("save", cluster.etcdctl_command("snapshot", "save", f"{other}/backup.db"))
    else:
        cluster.report.say(f"{cluster.product:8}{OTHER_DEVICE} is too small for a backup by etcdctl")
    save("own-save", [cluster.setup.server, "snapshot", "save", backup_file(cluster), "--endpoints", cluster.members[0].client])


def restore(cluster: Cluster, store: Store) -> None:
    """Needs the disk space of the member, which it ends."""
    cluster.members[0].kill()
    shutil.rmtree(cluster.members[0].data)
    file, target, ended = backup_file(cluster), cluster.directory / "restored", threading.Event()

    def make_room() -> None:
        while not ended.wait(0.2):
            # MetaStore creates this directory when it has read the backup.
            if (cluster.directory / "restored.new/member").exists():
                file.unlink(missing_ok=True)

    program, flags = (cluster.setup.etcd / "etcdutl", []) if cluster.product == "etcd" else (
        cluster.setup.server, ["--storage", cluster.product])
    if cluster.product == "memory" and shutil.disk_usage(cluster.directory).free + file.stat().st_size < RESTORE_DISK_FACTOR * store.bytes:
        threading.Thread(target=make_room).start()
    try:
        seconds = timed(lambda: output([program, "snapshot", "restore", file, "--data-dir", target, *flags]))
    finally:
        ended.set()
    cluster.add("restore", store.bytes / 1e6 / seconds)


def stream(cluster: Cluster, store: Store) -> None:
    command = [str(word) for word in cluster.etcdctl_command("get", FILLED, "--prefix", "--stream")]
    with load.sampling(cluster.members[0].resident_bytes) as resident:
        begun = time.monotonic()
        ended = subprocess.run(command, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True, check=False)
    if ended.returncode != 0:
        raise Failure(ended.stderr[-500:])
    cluster.add("stream", store.bytes / 1e6 / (time.monotonic() - begun))
    cluster.add("stream-memory", (max(resident) - resident[0]) / 1e6)


def query(cluster: Cluster, store: Store) -> None:
    if cluster.product == "etcd":
        return
    address = cluster.members[0].client
    for form, encode in pods.FORMATS.items():
        pods.store(address, f"/{form}/pods/", store.pods, encode)
    cluster.settle(LONG_PATIENCE)
    alone = p99_alone(cluster)
    for form in pods.FORMATS:
        def find(form: str = form) -> None:
            found = output([cluster.setup.server, "find", "--endpoints", address, "--prefix", f"/{form}/pods/", "-l", "app=web",
                            "--where", "spec.nodeName=n7", "--select", "status.phase"]).count("\tRunning\n")
            if found != pods.wanted(store.pods):
                raise Failure(f"the search has found {found} of {pods.wanted(store.pods)} pods")

        # The first one counts, because people search rarely.
        cluster.add(f"query-{form}", timed(find))
        cluster.add(f"beside-query-{form}", p99_beside_repeated(cluster, find) / alone)


def leases(cluster: Cluster, store: Store) -> None:
    with load.kubeload(cluster, ["-leases", store.leases, "-ttl", f"{store.lease_seconds}s"], load.DAY_SECONDS) as (line, _):
        for phase in LEASE_PHASES:
            for key, value in line().items():
                cluster.add(f"{phase}-{key}", value)


def restart(cluster: Cluster, store: Store) -> None:
    # Right after writes, so that there is a log to replay.
    load.once(cluster, seconds=cluster.setup.timing.short)
    cluster.members[0].kill()
    cluster.add("restart", cluster.start())
    check_keys(cluster, store)


def transfer(cluster: Cluster, store: Store) -> None:
    """From the start of a learner until it has the latest write."""
    cluster.settle(LONG_PATIENCE)
    revision = cluster.ask("put", "latest", "")["header"]["revision"]
    with learner(cluster) as member:
        begun = time.monotonic()
        member.await_ready(store.seconds_max)
        while cluster.status(member.client)["header"]["revision"] < revision:
            if time.monotonic() - begun > store.seconds_max:
                raise Failure(f"{member.name} has not caught up within {store.seconds_max:.0f} s")
            time.sleep(0.2)
        cluster.add("transfer", store.bytes / 1e6 / (time.monotonic() - begun))
        check_keys(cluster, store, member.client)


def distant(cluster: Cluster, store: Store) -> None:
    first, half = cluster.members[0], min(DISTANT_BYTES_MAX, store.bytes // 8)
    status = cluster.status()

    def advertise(address: str) -> None:
        first.advertised = address
        cluster.etcdctl("member", "update", f"{status['header']['member_id']:x}", "--peer-urls", f"http://{address}")

    with contextlib.closing(Relay(round_trip_seconds=0.04)) as relay:
        def reached(mark: int) -> tuple[float, int]:
            deadline = time.monotonic() + 120 + half / BYTES_PER_SECOND_MIN
            while relay.forwarded < mark:
                if time.monotonic() > deadline:
                    raise Failure(f"only {relay.forwarded} bytes went through the relay")
                time.sleep(0.01)
            return time.monotonic(), relay.forwarded

        relay.break_at = half
        # Either side may open the connection of a transfer.
        advertise(relay.to(first.peer))
        try:
            with learner(cluster, relay) as member:
                (begun, before), (broken, after) = reached(half // 20), reached(half)
                reached(2 * half)
                member.kill()
                kept = sum(file.stat().st_size for file in member.data.glob("member/snap*/**/*") if file.is_file())
                cluster.add("resume", relay.forwarded / max(1, kept))
                # The files are sent, and the values count.
                cluster.add("distant", (after - before) / 1e6 / (broken - begun) * store.bytes / status["dbSize"])
        finally:
            advertise(first.peer)


@contextlib.contextmanager
def learner(cluster: Cluster, relay: Relay | None = None) -> Iterator[Member]:
    """A new member that has just been started. It is removed afterwards."""
    member = cluster.new_member()
    if relay:
        member.advertised = relay.to(member.peer)
    identity = None
    try:
        adding = cluster.etcdctl_command("member", "add", member.name, "--learner", "--peer-urls", f"http://{member.advertised}")
        identity = json.loads(output([*adding, "-w", "json"]))["member"]["ID"]
        cluster.launch(member, "existing")
        yield member
    finally:
        member.kill()
        cluster.members.remove(member)
        shutil.rmtree(member.data, ignore_errors=True)
        if identity:
            cluster.etcdctl("member", "remove", f"{identity:x}")
