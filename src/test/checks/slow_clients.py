#!/usr/bin/env python3
"""Members with TLS, 512 MiB and a full quota serve watchers, lists, exports, a backup and a new member at once, all over slow links.
No member may end, and all must finish. Needs root, because the kernel enforces the limit.
"""

import argparse
import contextlib
import json
import os
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path

TESTS = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(TESTS / "tools"))
from members import Failure, Member, free_address, kill

MEMORY_BYTES = 512 << 20
FOLLOWER_BYTES_PER_SECOND = 4_000_000
PATIENCE_SECONDS = 900
# The default of 2 GiB would take ten minutes over the slow link. This is still more than the heap and than the cache.
ROCKSDB_QUOTA_BYTES = 300_000_000


def run(*command: object) -> str:
    return subprocess.check_output([str(word) for word in command], text=True, timeout=PATIENCE_SECONDS).strip()


@contextlib.contextmanager
def limited(member: Member) -> Iterator[list[object]]:
    """Gives what to put before the member's command, and ends the member afterwards."""
    version_1 = re.search(r":memory:(.*)", Path("/proc/self/cgroup").read_text())
    group = Path("/sys/fs/cgroup" + (f"/memory{version_1[1]}" if version_1 else "")) / f"metastore-{os.getpid()}-{member.name}"
    run(TESTS / "tools/enable-controllers.sh", group.parent)
    group.mkdir()
    try:
        (group / ("memory.limit_in_bytes" if version_1 else "memory.max")).write_text(str(MEMORY_BYTES))
        with contextlib.suppress(OSError):
            (group / ("memory.swappiness" if version_1 else "memory.swap.max")).write_text("0")
        yield ["sh", "-c", 'echo $$ >"$0" && exec "$@"', group / "cgroup.procs"]
    finally:
        member.kill()
        group.rmdir()


def storage_flags(storage: str) -> list[str]:
    return [f"--storage={storage}"] + ([f"--quota-backend-bytes={ROCKSDB_QUOTA_BYTES}"] if storage == "rocksdb" else [])


def on_loopback(address: str) -> tuple[str, int]:
    return "127.0.0.1", int(address.rpartition(":")[2])


def relay_slowly(member: Member) -> None:
    def copy(source: socket.socket, target: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while data := source.recv(64 << 10):
                target.sendall(data)
                time.sleep(len(data) / FOLLOWER_BYTES_PER_SECOND)
            target.shutdown(socket.SHUT_RDWR)

    with socket.create_server(on_loopback(member.advertised)) as listener:
        while True:
            near = listener.accept()[0]
            try:
                far = socket.create_connection(on_loopback(member.peer))
            except OSError:
                near.close()
                continue
            for ends in (near, far), (far, near):
                threading.Thread(target=copy, args=ends, daemon=True).start()


def check(options: argparse.Namespace, directory: Path, stack: contextlib.ExitStack) -> None:
    load = run(TESTS / "builders/build.sh", "own", "kubeload") + "/kubeload"
    etcdctl = run(TESTS / "builders/build.sh", "etcd") + "/etcdctl"
    for certificate in ["ca"], ["member", "member"], ["client", "client"]:
        run(options.launcher, "cert", *certificate, "--dir", directory)
    files = {"cert": "member.crt", "key": "member.key", "trusted-ca": "ca.crt"}
    flags = [f"--{side}{kind}-file={directory / name}" for side in ("", "peer-") for kind, name in files.items()]
    flags += storage_flags(options.storage)

    def start(member: Member, cluster: Sequence[Member], state: str) -> None:
        program = [*stack.enter_context(limited(member)), options.launcher, "server", *flags]
        member.start(member.command(program, "https", cluster, state), {**os.environ, "METASTORE_CLASS_ARCHIVE": "never"})

    def ask(member: Member, *words: str) -> str:
        return run(etcdctl, f"--endpoints=https://{member.client}", f"--cacert={directory}/ca.crt", f"--cert={directory}/client.crt",
                   f"--key={directory}/client.key", "--dial-timeout=60s", "--command-timeout=60s", *words)

    def leads(member: Member) -> bool:
        status = json.loads(ask(member, "endpoint", "status", "-wjson"))[0]["Status"]
        return bool(status["leader"] == status["header"]["member_id"])

    ports: set[int] = set()
    *voters, newcomer = members = [Member(f"member{number}", directory, ports) for number in range(options.members + 1)]
    for voter in voters:
        start(voter, voters, "new")
    for voter in voters:
        voter.await_ready()
    leader = next(filter(leads, voters))
    clients = [load, "-endpoints", leader.client, "-certs", directory, "-objects", options.keys, "-watchers", 300, "-workers", 10]
    print(run(*clients, "-slow", "fill", "-size", 600 if options.storage == "memory" else 12_000), flush=True)

    newcomer.advertised = free_address(ports)
    threading.Thread(target=relay_slowly, args=[newcomer], daemon=True).start()
    ask(leader, "member", "add", newcomer.name, "--learner", f"--peer-urls=https://{newcomer.advertised}")
    start(newcomer, members, "existing")
    print(run(*clients, "-slow", "read"), flush=True)
    newcomer.await_ready()

    if len({ask(member, "get", "--prefix", "/", "--consistency=s", "--hex") for member in members}) != 1:
        raise Failure("the members have different keys")
    ask(leader, "put", "still", "writable")
    for member in members:
        print(f"{member.name} has taken at most {member.resident_bytes(peak=True) >> 20} MiB, with its mapped files")
    kill(members)


def in_scratch_directory(steps: Callable[[argparse.Namespace, Path, contextlib.ExitStack], None], options: argparse.Namespace) -> None:
    """After a failure, it shows the logs, keeps the directory and exits."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    directory = Path(tempfile.mkdtemp(prefix="metastore-slow."))
    try:
        with contextlib.ExitStack() as stack:
            steps(options, directory, stack)
    except (Failure, subprocess.SubprocessError) as failure:
        for log in sorted(directory.glob("*/latest")):
            print(f"{log} ends with:", *log.read_text(errors="replace").splitlines()[-10:], sep="\n", file=sys.stderr)
        sys.exit(str(failure))
    shutil.rmtree(directory)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("storage", choices=["memory", "rocksdb"])
    parser.add_argument("--members", type=int, default=3, help="besides the new one")
    parser.add_argument("--keys", type=int, default=400, help="each client reads so many values of 15 kB, at 100 kB a second")
    parser.add_argument("--launcher", default=TESTS.parents[1] / "metastore", help="another build, such as a release")
    in_scratch_directory(check, parser.parse_args())


if __name__ == "__main__":
    main()
