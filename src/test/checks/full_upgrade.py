#!/usr/bin/env python3
"""A release with 512 MiB fills its quota. This build must open that store with the same memory, serve the same data and take writes.
Needs root, because the kernel enforces the limit.
"""

import argparse
import contextlib
import json
import os
import subprocess
from pathlib import Path

from slow_clients import (
    TESTS,
    Failure,
    Member,
    in_scratch_directory,
    limited,
    run,
    storage_flags,
)

NOISE_BYTES = 100_000


def check(options: argparse.Namespace, directory: Path, stack: contextlib.ExitStack) -> None:
    load = run(TESTS / "builders/build.sh", "own", "kubeload") + "/kubeload"
    member = Member("member", directory, set())
    etcdctl = [run(TESTS / "builders/build.sh", "etcd") + "/etcdctl", f"--endpoints={member.client}", "--dial-timeout=60s", "--command-timeout=120s"]
    limit = stack.enter_context(limited(member))

    def start(launcher: Path) -> None:
        program = [*limit, launcher, "server", *storage_flags(options.storage)]
        member.start(member.command(program, "http", [member]), {**os.environ, "METASTORE_CLASS_ARCHIVE": "never"})
        member.await_ready()

    def contents() -> dict[str, object]:
        keys = json.loads(run(*etcdctl, "get", "--prefix", "/", "-wjson"))
        return {"keys": keys["kvs"], "revision": keys["header"]["revision"],
                "hash": json.loads(run(*etcdctl, "endpoint", "hashkv", "-wjson"))[0]["HashKV"]["hash"],
                "quota": json.loads(run(*etcdctl, "endpoint", "status", "-wjson"))[0]["Status"]["dbSizeQuota"]}

    def free_bytes() -> int:
        status = json.loads(run(*etcdctl, "endpoint", "status", "-wjson"))[0]["Status"]
        return int(status["dbSizeQuota"] - status["dbSizeInUse"])

    def put_noise(key: str, *flags: str) -> None:
        subprocess.run([*etcdctl, "put", key, *flags], input=os.urandom(NOISE_BYTES), stdout=subprocess.DEVNULL, check=True)

    start(options.release / "metastore")
    print(run(load, "-endpoints", member.client, "-slow", "fill", "-objects", options.whole, "-size", options.size, "-workers", 10), flush=True)
    while (free := free_bytes()) > 4 * NOISE_BYTES:
        put_noise(f"/rest/{free}")
    before = contents()
    member.kill()

    start(options.launcher)
    if changed := [name for name, value in contents().items() if value != before[name]]:
        raise Failure(f"the upgrade has changed: {', '.join(changed)}")
    run(*etcdctl, "snapshot", "save", directory / "backup.db")
    put_noise("/new")
    put_noise("/leased", "--lease", run(*etcdctl, "lease", "grant", 600).split()[1])
    if alarms := run(*etcdctl, "alarm", "list"):
        raise Failure(alarms)
    print(f"it opened with {free} bytes of the quota free, and has taken at most {member.resident_bytes(peak=True) >> 20} MiB, with its mapped files")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("release", type=Path, help="the directory of its build")
    parser.add_argument("storage", choices=["memory", "rocksdb"])
    parser.add_argument("--whole", type=int, default=10, help="random values of 15 kB that are written first")
    parser.add_argument("--size", type=int, default=600, help="of the versions that fill the rest, and differ in eight bytes")
    parser.add_argument("--launcher", type=Path, default=TESTS.parents[1] / "metastore", help="another build to upgrade to")
    in_scratch_directory(check, parser.parse_args())


if __name__ == "__main__":
    main()
