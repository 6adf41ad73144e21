"""Shows what clients see while one machine is sick, beside real etcd. Needs root, loop devices, two cores and Go.

Three members have TLS and default settings. Each running one gets 50 writes and 50 reads a second, none of which is repeated.
It also has a watcher, and the holder of a lock of 10 s for which a client of another member waits. "There" is at the sick member.

rows:
  none                       no fault, which shows the noise of this machine
  follower-SECONDS[-STALL]   its disk stalls; from 10 s on, a snapshot falls due meanwhile
  leader-SECONDS[-STALL]     the same for the leader
  silent, killed             the leader gets SIGSTOP or SIGKILL; the pause is the longest time without a write
  half-core                  a follower restarts with a CPU limit of half a core
  rolling                    all restart in turn, 20 s apart, below one client that knows them all and makes 200 calls a second with real pods
  single-SECONDS[-STALL]     the disk of a single member stalls, with one lock and no writes

stalls:
  syncs    the device finishes no write
  writes   the file system is frozen
  reads    it is frozen, its cache is emptied, and the device finishes no read
"""

import argparse
import contextlib
import sys
import time
from pathlib import Path

from cases import RATIOS_MAX, Fault, parse
from faults import Trial, warm_up
from machines import TESTS, Machines, Stall, prepared
from report import TITLES
from table import Table

ROWS = ",".join([*(f"{role}-{stall}" for role in ("follower", "leader") for stall in ("1.5", "6", "6-syncs", "6-reads", "30")),
                 "silent,killed,half-core,rolling,single-15"])


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="sick-machine.sh", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--rows", default=ROWS, help="name one several times to repeat it; default: %(default)s")
    parser.add_argument("--stalls", default="writes", help="for the rows that name none; default: %(default)s")
    parser.add_argument("--stores", default=",".join(TITLES), type=lambda text: text.split(","), help="default: %(default)s")
    parser.add_argument("--launcher", type=Path, default=TESTS.parents[1] / "metastore", help="another build, such as a release")
    parser.add_argument("--warm-up", type=float, default=20, metavar="SECONDS", help="default: %(default)s")
    parser.add_argument("--out", type=Path, default=TESTS.parents[1] / "target/sick-machine" / time.strftime("%Y%m%d-%H%M%S"),
                        metavar="DIRECTORY", help="gets table.md, table.json and the members' logs; by default below target/sick-machine")
    parser.add_argument("--dump", action="store_true", help="also keep the threads of the sick member in mid-stall, which disturbs it")
    parser.add_argument("--check", action="store_true", help="fail if MetaStore misses a goal")
    options = parser.parse_args()
    try:
        stalls = [Stall(name) for name in options.stalls.split(",")]
        options.cases = sorted((case for row in options.rows.split(",") for case in parse(row, stalls)),
                               key=lambda case: list(Fault).index(case.fault))
    except ValueError as error:
        parser.error(f"{error}; --help lists the rows and stalls")
    if not set(options.stores) <= set(TITLES):
        parser.error(f"the stores are {', '.join(TITLES)}")
    if options.check and "etcd" not in options.stores and any(case.fault in RATIOS_MAX for case in options.cases):
        parser.error(f"the goal for {' and '.join(RATIOS_MAX)} is a ratio to etcd; add it to --stores")
    return options


def main() -> None:
    options = parse_options()
    table = Table(options.out / "table", options.cases)
    with prepared(options.launcher) as setup:
        for store in options.stores:
            for size in 3, 1:
                if cases := [case for case in options.cases if (case.fault == Fault.SINGLE) == (size == 1)]:
                    with Machines(setup, table, store) as cluster:
                        cluster.start(size)
                        if size > 1:
                            warm_up(cluster, options.warm_up)
                        for case in cases:
                            with cluster.part(str(case)), contextlib.ExitStack() as stack:
                                table.record(case, store, Trial(stack, cluster, case, options.dump).run())
    for store in options.stores:
        if store != "etcd":
            (table.failures if options.check else table.notes).extend(table.missed_goals(store))
    table.write()
    print(f"{table.markdown()}\n\nThe table and the logs are in {options.out}")
    sys.exit(1 if table.failures else 0)


if __name__ == "__main__":
    main()
