"""The tenants of an API server move between two clusters, behind HAProxy. pool.sh runs it in a mount namespace.

    pool_moves.py ETCD_DIRECTORY KUBERNETES_DIRECTORY [--long]
"""

import contextlib
import json
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import client
import objects
import sites
from cluster import Setup, output
from members import Failure
from move import API_SERVER, NAMESPACE, Workload, cache_fills
from pool import USERS, Pool, name_hosts, running_pool
from report import Report
from scenario import Step
from sites import PATIENCE_SECONDS, expect, until

LONG = "--long" in sys.argv
OTHER = {"a": "b", "b": "a"}
EVENTS = objects.path_of(NAMESPACE, "events")
# The source and the target after each step of a move.
STEPS = {
    "copying": ("here primary", "copying"),
    "arriving": ("here primary", "arriving standby"),
    "leaving": ("leaving primary", "arriving standby"),
    "yielded": ("leaving standby", "arriving standby"),
    "promoted": ("leaving standby", "arriving primary"),
    "here": ("leaving standby", "here primary"),
}


@contextlib.contextmanager
def api_server(pool: Pool) -> Iterator[client.Api]:
    command = ["bash", "-c", API_SERVER, "bash", Path(__file__).parent, Path(sys.argv[2], "kube-apiserver"), pool.directory,
               pool.url("acme"), f"--etcd-servers-overrides=/events#{pool.url('acme-events')}",
               f"--etcd-cafile={pool.authority}/ca.crt", f"--etcd-certfile={pool.authority}/client.crt",
               f"--etcd-keyfile={pool.authority}/client.key"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as shell:
        if not (address := shell.stdout.readline().strip()):
            raise Failure("the API server has not started")
        try:
            yield client.Api(address, pool.directory / "pki")
        except client.Failure as failure:
            raise Failure(f"{Step.current}: {failure}") from failure


class Moves:
    def __init__(self, pool: Pool, api: client.Api) -> None:
        self.pool, self.api, self.home = pool, api, "a"
        self.etcdctl = pool.etcdctl("acme")
        api.create("/api/v1/namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
        self.workload = Workload(api)
        self.workload.go_on()
        self.fills = cache_fills(api)

    def header(self) -> dict[str, int]:
        return json.loads(output([*self.etcdctl, "get", "absent", "-w", "json"]))["header"]

    def write_once(self) -> int:
        """The revision of a write that is sent again and again with the same ID."""
        status, written = self.pool.ask(self.home, "POST", "batch", {"operations": [{"op": "put", "key": "once", "value": "1"}]},
                                        {"Idempotency-Key": "once", "Metastore-Tenant": "acme"})
        expect("the status of the repeated write", status, 200)
        return written["revision"]

    def queue(self) -> list[str]:
        return output([*self.etcdctl, "get", "--prefix", "deploy/", "--keys-only", "--sort-by", "CREATE"]).split()

    def move(self) -> None:
        self.home = OTHER[self.home]
        self.pool.run(*self.pool.moving("acme", "--to", self.home))
        self.settled()

    def settled(self) -> None:
        expect("the tenant at home", self.pool.state(self.home, "acme"), "here primary")
        if (away := self.pool.state(OTHER[self.home], "acme")) not in ("", "gone standby"):
            raise Failure(f"the other cluster has the tenant as {away}")
        self.workload.go_on()

    def unnoticed(self, count: int) -> None:
        pool, backup = self.pool, self.pool.directory / "backup"

        def spans() -> list[dict[str, int]]:
            return json.loads(output([pool.setup.server, "backup", "list", backup, "-w", "json"]))["spans"]

        def await_backup(revision: int) -> None:
            until(f"the backup has revision {revision}", lambda: any(span["lastRevision"] >= revision for span in spans()))

        with Step(f"{count} moves fail no call; a lock, its waiter, a quiet watch, a request ID and a backup go along") as step, \
                pool.beside("lock", *self.etcdctl, "lock", "--ttl", 20, "deploy") as lock, \
                pool.beside("watch", *self.etcdctl, "watch", "quiet") as watch, \
                pool.beside("agent", pool.setup.server, "backup", "run", backup, "--interval", "1s", "--work-dir", pool.directory,
                       "--allow-unencrypted", *pool.access("acme")) as agent:
            until("the lock is held", lambda: lock.pid() and "deploy/" in lock.log.read_text())
            until("the backup has a base", lambda: agent.pid() and list(backup.rglob("*base*")))
            holder, written, header, begun = lock.log.read_text().strip(), self.write_once(), self.header(), time.monotonic()
            with pool.beside("waiter", *self.etcdctl, "lock", "--ttl", 20, "deploy") as waiter:
                until("a second client waits", lambda: len(self.queue()) == 2)
                for _ in range(count):
                    # A compaction that overtakes the agent leaves a gap, with or without a move.
                    revision = self.header()["revision"]
                    await_backup(revision)
                    output([*self.etcdctl, "compaction", revision])
                    self.move()
                    expect("the revision of the repeated write", self.write_once(), written)
                    header, before = self.header(), header
                    expect("the cluster ID, and a higher term", (header["cluster_id"], header["raft_term"] > before["raft_term"]),
                           (before["cluster_id"], True))
                expect("the holder of the lock", lock.pid() and self.queue()[0], holder)
                lock.send(signal.SIGINT)
                until("the waiter has the lock", lambda: waiter.pid() and "deploy/" in waiter.log.read_text())
            output([*self.etcdctl, "put", "quiet", "awake"])
            until("the quiet watch has its event", lambda: watch.pid() and "awake" in watch.log.read_text())
            step.note(f"longest pause {self.workload.pause_since(begun):.2f} s")
            expect("failed writes", self.workload.failed, [])
            await_backup(header["revision"])
            expect("unbroken spans of the backup", len(spans()), 1)

    def consistent(self) -> None:
        with Step("check consistency finds no fault during moves"), self.pool.beside(
                "check", self.pool.setup.server, "check", "consistency", "--cluster=false", "--duration", "60s",
                "--rate", 20, *self.pool.access("acme")) as check:
            while check.running():
                self.move()
            if "PASS" not in check.log.read_text():
                raise Failure(check.log.read_text())

    def events(self) -> None:
        with Step("the events have a tenant of their own, and move"):
            objects.create_events(self.api, NAMESPACE)
            self.pool.run(*self.pool.moving("acme-events", "--to", "b"))
            expect("events after their move", len(self.api.get(EVENTS)["items"]), 20)
            expect("events in the tenant acme", output([*self.etcdctl, "get", "--prefix", "/registry/events/", "--keys-only"]), "")

    def stopped_after(self, step: str, then: Callable[[subprocess.Popen[str]], None]) -> int:
        """Lets the command run in slices that are too short for two requests. Returns its exit code."""
        pool, target = self.pool, OTHER[self.home]
        with pool.launch(*pool.moving("acme", "--to", target, "--timeout", "5m")) as command:
            try:
                deadline, pause = time.monotonic() + PATIENCE_SECONDS, 0.2
                while True:
                    time.sleep(pause)
                    command.send_signal(signal.SIGSTOP)
                    there = pool.state(target, "acme")
                    if there.startswith(STEPS[step][1]) and pool.state(self.home, "acme") == STEPS[step][0]:
                        then(command)
                        command.send_signal(signal.SIGCONT)
                        return command.wait(2 * PATIENCE_SECONDS)
                    if command.poll() is not None or time.monotonic() > deadline:
                        command.kill()
                        raise Failure(f"the move has not stopped after '{step}': {command.communicate()[0]}")
                    pause = 0.002 if there.startswith(("arriving", "here")) else 0.03 if there.startswith("copying") else 0.2
                    command.send_signal(signal.SIGCONT)
            finally:
                command.kill()

    def killed(self, step: str, abort: bool) -> None:
        with Step(f"a move that is killed after '{step}' is {'undone' if abort else 'continued'}"):
            self.stopped_after(step, subprocess.Popen.kill)
            if abort:
                self.pool.run(*self.pool.moving("acme", "--abort"))
                self.settled()
                return
            if step in ("promoted", "here"):
                self.pool.run(*self.pool.moving("acme", "--abort"), code=1)
            self.move()

    def leaderless(self, step: str, role: str) -> None:
        members = self.pool.clusters[self.home if role == "source" else OTHER[self.home]]
        with Step(f"the leader of the {role} is killed after '{step}'") as shown:
            first = members.leader_first()[0]
            leader = next(member for member in members.members if member.client == first)
            shown.note(f"exit code {self.stopped_after(step, lambda _: leader.kill())}")
            members.launch(leader)
            leader.await_ready()
            self.move()

    def check(self) -> None:
        with Step("each write has had its event, and the API server has listed nothing again"):
            self.workload.check()
            now = cache_fills(self.api)
            expect("caches that were filled again", [labels for labels in self.fills if now[labels] != self.fills[labels]], [])


def work(setup: Setup, report: Report) -> None:
    name_hosts(setup.scratch, "acme", "acme-events")
    with running_pool(setup, report, ("memory", "rocksdb"), 3) as pool:
        pool.add("acme")
        pool.add("acme-events", "--cluster", "a")
        for words in USERS:
            output([*pool.etcdctl("acme"), *words])
        with api_server(pool) as api:
            moves = Moves(pool, api)
            moves.unnoticed(20 if LONG else 2)
            if LONG:
                moves.events()
                for step in STEPS:
                    moves.killed(step, abort=False)
                    for role in "source", "target":
                        moves.leaderless(step, role)
                for step in list(STEPS)[:4]:
                    moves.killed(step, abort=True)
                moves.consistent()
            moves.check()


if __name__ == "__main__":
    sites.run("pool", [], Path(sys.argv[1]), work)
