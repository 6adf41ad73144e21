"""Measures MetaStore beside real etcd, and shows each goal beside its figure. Nothing else should use the machine.

By default: three members with TLS and real pods, under the load of a Kubernetes API server and others. A round takes about 35 minutes.
With --history: how many versions of pods fit into the quota, and the memory for ten minutes of them; by default without RocksDB.
With --small: three members without TLS, with objects of 2 KiB and other requests. A round takes up to an hour.
With --tool: three members under etcd's own load tool, without TLS and with it.
With --features: each feature through each interface, with a small input and a large one, and a restore.
With --ordinary: few writes from the start on, also through a real API server. A round takes half an hour.
With --size: one member with that much data, by default on RocksDB, in turn with an empty one.
With --tenants: many tenants on one member, beside as many etcd processes, and beside each other. It takes 20 minutes.
With --pools: a move of a tenant, and two clusters beside one. It needs HAProxy.
With --recovery: the agent and the follower beside many tenants, their restore, and their promotion.
With --growth: lists of that many keys and of ten times as many, with Range and RangeStream. It takes a few minutes.
With --undo: the time of an undo of that many keys and of ten times as many, and its estimate of the room. It takes ten minutes.
With --indexes: one member of MetaStore with an index of that many pods.
The exit code is 1 if a request has failed, except in the rolling restart, which counts them. A missed goal does not change it.
"""

import argparse
import dataclasses
import os
import platform
import re
import shutil
import signal
import sys
import tempfile
import time
from pathlib import Path
from types import ModuleType

import disks
import features
import growth
import history
import indexes
import loadtool
import ordinary
import pools
import production
import recovery
import size
import speed
import tenants
import undo
from cluster import Cluster, Setup, Timing, output
from members import Failure
from report import Report

REPOSITORY = Path(__file__).resolve().parents[4]
PRODUCTS = ["etcd", "memory", "rocksdb"]
# The most is needed by a restore, which runs without the store. That of RocksDB keeps the files in which it has sorted the rows.
DISK_FACTOR = 3


def parser() -> argparse.ArgumentParser:
    parts = "\n".join(
        f"\n{title}:\n" + "\n".join(f"  {name:14}{text}" for name, text in described.items())
        for title, described in [("parts", production.PARTS), ("only if named", production.MORE), ("only if named alone", disks.PARTS),
                                 ("parts with --history", history.PARTS),
                                 ("parts with --small", speed.PARTS), ("with --small and --more", speed.MORE),
                                 ("parts with --tool", loadtool.PARTS), ("parts with --features", features.PARTS),
                                 ("parts with --ordinary", ordinary.PARTS),
                                 ("parts with --size", size.PARTS), ("with --size and --more", size.MORE),
                                 ("parts with --tenants", tenants.PARTS), ("parts with --pools", pools.PARTS),
                                 ("parts with --recovery", recovery.PARTS), ("parts with --indexes", indexes.PARTS),
                                 ("parts with --growth", growth.PARTS), ("parts with --undo", undo.PARTS)])
    made = argparse.ArgumentParser("performance.sh", description=__doc__, epilog=parts,
                                   formatter_class=argparse.RawDescriptionHelpFormatter)
    add = made.add_argument
    add("--only", default="", metavar="LIST", help="products (etcd,memory,rocksdb) and parts, separated by commas")
    add("--more", action="store_true", help="also the parts that are listed below under --more")
    add("--rounds", type=positive, metavar="N", help="measurements of which the median counts (1 by default and with --history, else 3)")
    add("--turns", type=positive, default=Timing.repeats, metavar="N", help="with --small, --tool, --features, --growth and beyond-cache: turns in each part (3)")
    add("--small", action="store_true", dest="speed", help="measure objects of 2 KiB, and other requests")
    add("--tool", action="store_true", dest="loadtool", help="measure with etcd's load tool")
    add("--features", action="store_true", help="time each feature through each interface")
    add("--warm-up", type=positive, metavar="SECONDS",
        help="load before the warm figures (until the compilers are done, at most 300; with --small, 110); with --size, each store gets half of it (60)")
    add("--server", type=Path, default=REPOSITORY / "metastore", metavar="LAUNCHER", help="another build of MetaStore")
    add("--ordinary", type=positive, nargs="?", const=ordinary.Day.rate, metavar="RATE", help="writes per second (150)")
    add("--tenants", action="store_true", help="measure tenants")
    add("--pools", action="store_true", help="measure pools")
    add("--recovery", type=positive, nargs="?", const=recovery.Scale.tenants, metavar="TENANTS", help="tenants of 1 MB (1000)")
    add("--history", action="store_true", help="measure what the history of pods takes")
    add("--growth", type=positive, nargs="?", const=growth.KEYS, metavar="KEYS", help="keys of the short list (10000)")
    add("--undo", type=positive, nargs="?", const=undo.KEYS, metavar="KEYS", help="keys of the small undo (100000)")
    add("--size", type=byte_count, help="bytes of all values, such as 4GB")
    add("--value", type=byte_count, default="4KiB", metavar="SIZE", help="with --size: bytes of a value (4KiB); from 10000 on, the load has pods")
    add("--budget", type=byte_count, default="1GiB", metavar="SIZE", help="with --size: --rocksdb-memory-bytes (1GiB)")
    add("--heap", type=byte_count, default="1GiB", metavar="SIZE", help="with --size: Java's heap on RocksDB (1GiB)")
    add("--indexes", type=pod_count, metavar="PODS", help="pods in the index; 100000 and 1000000 have goals")
    add("--out", type=Path, default=REPOSITORY / "target/performance", metavar="DIRECTORY",
        help="for the tables, their JSON and the logs of failures (target/performance); the data goes to TMPDIR")
    add("--smoke", action="store_true", help="every part of all tables for a moment, or with --only or --history just those; says nothing about speed")
    for supplied in "--etcd", "--load":
        add(supplied, type=Path, required=True, help=argparse.SUPPRESS)
    return made


def positive(text: str) -> int:
    if not re.fullmatch(r"[1-9]\d*", text):
        raise argparse.ArgumentTypeError(f"{text} is not a whole number from 1")
    return int(text)


def pod_count(text: str) -> int:
    if positive(text) % indexes.HITS:
        raise argparse.ArgumentTypeError(f"{text} is not a multiple of {indexes.HITS}")
    return int(text)


def byte_count(text: str) -> int:
    units = {"": 1, "MB": 10**6, "GB": 10**9, "KiB": 2**10, "MiB": 2**20, "GiB": 2**30}
    number = text.rstrip("KMGiB")
    if not number.isdecimal() or text[len(number):] not in units:
        raise argparse.ArgumentTypeError(f"{text} is not a size such as 256, 4KiB or 16GB")
    return positive(number) * units[text[len(number):]]


def choose(options: argparse.Namespace) -> tuple[ModuleType, list[str], set[str]]:
    """The table, the products and the parts to measure."""
    words = set(options.only.split(",")) - {""}
    tables = size, ordinary, tenants, pools, recovery, history, growth, undo, indexes, speed, loadtool, features
    chosen = [table for table in tables if getattr(options, table.__name__)]
    if len(chosen) > 1:
        parser().error("each run measures one table; give only one of --size, --history, --small and the like")
    table = chosen[0] if chosen else speed if options.more else disks if words & set(disks.PARTS) else production
    if unknown := words - {*PRODUCTS, *table.PARTS, *table.MORE}:
        parser().error(f"--only does not know {', '.join(sorted(unknown))}; see --help")
    if options.smoke and words and table not in (production, history):
        parser().error("with --smoke, --only selects from the default table and from --history")
    usual = {size: ["rocksdb"], history: ["etcd", "memory"]}.get(table, PRODUCTS)
    products = [name for name in PRODUCTS if name in words] or usual
    parts = words - set(PRODUCTS) or set(table.PARTS)
    return table, products, parts | set(table.MORE) if options.more else parts


def production_scale(options: argparse.Namespace) -> production.Scale:
    return production.SMOKE if options.smoke else production.Scale(warm_up=options.warm_up or production.Scale.warm_up)


def describe(setup: Setup) -> dict[str, str]:
    memory = os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES") / 2**30
    model = re.search(r"^model name\s*: (.+)", Path("/proc/cpuinfo").read_text(), re.MULTILINE)
    try:
        commit = output(["git", "-C", setup.server.parent, "describe", "--always", "--dirty"]).strip()
    except Failure:
        commit = "unknown"
    return {
        "Arguments": " ".join(sys.argv[5:]) or "none",
        "Machine": f"{os.cpu_count()} × {model[1] if model else platform.machine()}, {memory:.0f} GiB",
        # This builds the program if it is outdated.
        "MetaStore": f"{output([setup.server, 'version']).splitlines()[0].split()[-1]}, commit {commit}",
        "Java": f"{output([setup.java, '--version']).splitlines()[0]} {os.environ.get('METASTORE_JAVA_OPTS', '')}".strip(),
        "etcd": output([setup.etcd / "etcd", "--version"]).splitlines()[0].split()[-1],
    }


def smoke(setup: Setup, report: Report) -> None:
    """Each part runs on MetaStore at least once, and each engine under both kinds of load."""
    production.measure(setup, report, ["rocksdb"], {*production.PARTS, *production.MORE}, production.SMOKE)
    history.measure(setup, report, ["etcd", "memory"], set(history.PARTS), history.SMOKE)
    for product, parts in ("etcd", {"warm", "repeated"}), ("memory", {*speed.PARTS, *speed.MORE}):
        speed.measure(setup, report, [product], parts)
    loadtool.measure(setup, report, ["memory"], set(loadtool.PARTS), loadtool.SMOKE)
    features.measure(setup, report, ["etcd", "memory"], set(features.PARTS), features.SMOKE)
    disks.measure(setup, report, objects=2000)
    ordinary.measure(setup, report, ["etcd", "memory"], set(ordinary.PARTS), ordinary.Day(60, 1, first_turns=3, later_turns=5))
    tenants.measure(setup, report, ["etcd", "memory"], set(tenants.PARTS), tenants.Scale(3, 20, 200, 1000, 1, 4, 2, 2))
    pools.measure(dataclasses.replace(setup, scratch=Path(tempfile.mkdtemp(dir=setup.scratch))), report, ["memory"], set(pools.PARTS),
                  pools.Scale(1, 1, 1, 2, 1))
    recovery.measure(setup, report, ["memory"], recovery.Scale(10, 2))
    growth.measure(setup, report, ["memory"], set(growth.PARTS), 200)
    undo.measure(setup, report, ["etcd"], set(undo.PARTS), 2000)
    # A new member must need a snapshot, although the log is short.
    store = size.Store(50_000, 256, budget=2**29, heap=2**29, rounds=1, watchers=200, leases=100, pods=400, lease_seconds=5,
                       flags=("--snapshot-count", "400"))
    for product, parts in ("rocksdb", {*size.PARTS, "upkeep"}), ("memory", {*size.MORE, "backup", "restart"}):
        size.measure(setup, report, product, parts, store)
    size.measure(setup, report, "etcd", {"writes"}, size.Store(400, size.POD_BYTES_MIN, store.budget, store.heap, rounds=1))
    indexes.measure(setup, report, "rocksdb", set(indexes.PARTS), indexes.SMOKE)


def measure(setup: Setup, report: Report, options: argparse.Namespace) -> None:
    table, products, parts = choose(options)
    factor = DISK_FACTOR if "backup" in parts and products != ["rocksdb"] else DISK_FACTOR - 1
    if options.size and shutil.disk_usage(setup.scratch).free < factor * options.size:
        raise Failure(f"{setup.scratch.parent} needs room for {factor} times --size; TMPDIR chooses another place")
    if products != ["etcd"]:
        # A first start may have to create the class archive.
        with Cluster(setup, report, products[-1], []) as cluster:
            cluster.start(1)
    if options.indexes:
        for product in products:
            if product != "etcd":
                indexes.measure(setup, report, product, parts, indexes.Work(options.indexes, options.rounds))
        return
    if options.size:
        store = size.Store(options.size // options.value, options.value, options.budget, options.heap, options.rounds)
        for product in products:
            size.measure(setup, report, product, parts, store)
        return
    if options.loadtool:
        loadtool.measure(setup, report, products, parts, loadtool.Scale(options.warm_up or loadtool.Scale.warm_up))
        return
    if options.features:
        features.measure(setup, report, products, parts, features.Scale())
        return
    if options.ordinary:
        ordinary.measure(setup, report, products, parts, ordinary.Day(options.ordinary), options.rounds)
        return
    if options.tenants:
        tenants.measure(setup, report, products, parts, tenants.Scale())
        return
    if options.pools:
        pools.measure(setup, report, products, parts, pools.Scale())
        return
    if options.recovery:
        recovery.measure(setup, report, products, recovery.Scale(options.recovery))
        return
    if options.growth:
        growth.measure(setup, report, products, parts, options.growth)
        return
    if options.undo:
        undo.measure(setup, report, products, parts, options.undo)
        return
    for number in range(options.rounds):
        first = number % len(products)
        report.say(f"round {number + 1} of {options.rounds}")
        order = products[first:] + products[:first]
        if table is production:
            production.measure(setup, report, order, parts, production_scale(options))
        elif table is history:
            history.measure(setup, report, order, parts, history.SMOKE if options.smoke else history.Scale())
        elif table is disks:
            disks.measure(setup, report)
        else:
            speed.measure(setup, report, order, parts)


def main() -> None:
    options = parser().parse_args()
    table, _, _ = choose(options)
    for_manual = table in (production, history, loadtool)
    options.rounds = options.rounds or (1 if for_manual else 3)
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    timing = Timing(1, 1, 0.5, 1, 0.5, 0, repeats=1) if options.smoke else size.TIMING if options.size else Timing(repeats=options.turns)
    if options.warm_up and not options.smoke:
        timing = dataclasses.replace(timing, warm_up=options.warm_up)
    name = "smoke" if options.smoke else f"size-{options.size / 1e9:g}GB" if options.size else table.__name__
    rows = [*production.rows(production_scale(options)), *history.ROWS, *disks.ROWS, *speed.ROWS, *ordinary.ROWS, *size.ROWS,
            *loadtool.ROWS, *features.ROWS, *tenants.ROWS, *pools.ROWS, *recovery.ROWS, *growth.ROWS, *undo.ROWS,
            *indexes.rows(options.indexes or indexes.SMOKE.pods)]
    report = Report(options.out / f"{name}-{time.strftime('%Y%m%d-%H%M%S')}", rows)
    with tempfile.TemporaryDirectory(prefix="metastore-performance.") as scratch:
        setup = Setup(options.server.resolve(), options.etcd, options.load, Path(scratch), timing)
        try:
            report.facts = describe(setup)
            if options.smoke and not (options.only or options.history):
                smoke(setup, report)
            else:
                measure(setup, report, options)
        except (Failure, OSError) as failure:
            report.fail(str(failure))
        except KeyboardInterrupt:
            report.fail("the run was interrupted")
    print(report.markdown())
    if for_manual:
        print(f"\n{report.manual_table()}")
        Path(f"{report.path}.manual.md").write_text(f"{report.manual_table()}\n", encoding="utf-8")
    report.say(f"written to {report.path}.md and .json")
    sys.exit(1 if report.failures else 0)


if __name__ == "__main__":
    main()
