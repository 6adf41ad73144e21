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

import objects
import sites
from cluster import Setup, output
from members import Failure, Member
from move import API_SERVER, NAMESPACE, Workload, cache_fills
from pool import DOMAIN, Pool, running_pool
from report import Report
from scenario import Step
from sites import PATIENCE_SECONDS, expect, until

import client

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


def url(pool: Pool, tenant: str) -> str:
    return f"https://{tenant}.{DOMAIN}:{pool.port}"


def access(pool: Pool, tenant: str = "acme") -> list[object]:
    return ["--endpoints", url(pool, tenant), "--cacert", pool.authority / "ca.crt", "--cert", pool.authority / "client.crt",
            "--key", pool.authority / "client.key"]


@contextlib.contextmanager
def api_server(pool: Pool) -> Iterator[client.Api]:
    command = ["bash", "-c", API_SERVER, "bash", Path(__file__).parent, Path(sys.argv[2], "kube-apiserver"), pool.directory,
               url(pool, "acme"), f"--etcd-servers-overrides=/events#{url(pool, 'acme-events')}",
               f"--etcd-cafile={pool.authority}/ca.crt", f"--etcd-certfile={pool.authority}/client.crt",
               f"--etcd-keyfile={pool.authority}/client.key"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as shell:
        if not (address := shell.stdout.readline().strip()):
            raise Failure("the API server has not started")
        try:
            yield client.Api(address, pool.directory / "pki")
        except client.Failure as failure:
            raise Failure(f"{Step.current}: {failure}") from failure


@contextlib.contextmanager
def beside(pool: Pool, name: str, *command: object) -> Iterator[Member]:
    process = Member(name, pool.directory, pool.clusters["a"].ports)
    process.start(command, pool.clusters["a"].environment)
    try:
        yield process
    finally:
        process.kill()


class Moves:
    def __init__(self, pool: Pool, api: client.Api) -> None:
        self.pool, self.api, self.home = pool, api, "a"
        self.etcdctl = [pool.setup.etcd / "etcdctl", *access(pool), "--command-timeout", "60s", "--dial-timeout", "60s"]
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
        with Step(f"{count} moves fail no call; a lock, a request ID and a backup go along") as step, \
                beside(pool, "lock", *self.etcdctl, "lock", "--ttl", 20, "deploy") as lock, \
                beside(pool, "agent", pool.setup.server, "backup", "run", backup, "--interval", "1s", "--work-dir", pool.directory,
                       *access(pool)) as agent:
            until("the lock is held", lambda: lock.pid() and "deploy/" in lock.log.read_text())
            until("the backup has a base", lambda: agent.pid() and list(backup.rglob("*base*")))
            holder, written, cluster_id, begun = lock.log.read_text().strip(), self.write_once(), self.header()["cluster_id"], time.monotonic()
            for _ in range(count):
                self.move()
                expect("the revision of the repeated write", self.write_once(), written)
            step.note(f"longest pause {self.workload.pause_since(begun):.2f} s")
            expect("failed writes", self.workload.failed, [])
            header = self.header()
            expect("the cluster ID", header["cluster_id"], cluster_id)
            expect("the holder of the lock", lock.pid() and output([*self.etcdctl, "get", "--prefix", "deploy/", "--keys-only"]).strip(), holder)

            def spans() -> list[dict[str, int]]:
                return json.loads(output([pool.setup.server, "backup", "list", backup, "-w", "json"]))["spans"]
            until("the backup has the last revision", lambda: spans()[-1]["lastRevision"] >= header["revision"])
            expect("unbroken spans of the backup", len(spans()), 1)

    def consistent(self) -> None:
        with Step("check consistency finds no fault during moves"), beside(
                self.pool, "check", self.pool.setup.server, "check", "consistency", "--cluster=false", "--duration", "60s",
                "--rate", 20, *access(self.pool)) as check:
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

    def mistakes(self) -> None:
        pool, target = self.pool, OTHER[self.home]
        with Step("a move with too little disk or quota, or with an address command that hangs, leaves the tenant where it is"):
            small, plain = pool.directory / "small", pool.directory / "plain.yaml"
            small.mkdir()
            output(["mount", "-t", "tmpfs", "-o", "size=64k", "tmpfs", small])
            try:
                said = pool.run("tenant", "move", "acme", "--to", target, "--work-dir", small, code=1)
            finally:
                output(["umount", small])
            expect("the refusal names the flag", "--work-dir has room for" in said, True)
            pool.add("filler", "--cluster", target, "--quota", "2GiB", "--overcommit")
            expect("the refusal names the way out", "--overcommit" in pool.run(*pool.moving("acme", "--to", target), code=1), True)
            pool.run("tenant", "remove", "filler", "--yes")
            plain.write_text(json.dumps({"clusters": json.loads(pool.file.read_text())["clusters"], "address": pool.haproxy.client}))
            said = pool.run(*pool.moving("acme", "--to", target, "--pool", plain, "--address-command", "sleep 600",
                                         "--address-timeout", "1s"), code=1)
            expect("the failure names the command", "the address command has not ended within 1 s" in said, True)
            self.settled()

    def cluster_down(self) -> None:
        with Step("a cluster that is down blocks only its own tenants"):
            for member in self.pool.clusters[OTHER[self.home]].members:
                member.kill()
            self.workload.go_on()
            listed = self.pool.run("tenant", "list", code=1)
            expect("the list names the cluster", f"the cluster {OTHER[self.home]} does not respond" in listed and "acme" in listed, True)
            expect("a new tenant goes to the other one", f"to the cluster {self.home}" in self.pool.add("late"), True)

    def check(self) -> None:
        with Step("each write has had its event, and the API server has listed nothing again"):
            self.workload.check()
            now = cache_fills(self.api)
            expect("caches that were filled again", [labels for labels in self.fills if now[labels] != self.fills[labels]], [])


def work(setup: Setup, report: Report) -> None:
    hosts = setup.scratch / "hosts"
    hosts.write_text(f"127.0.0.1 localhost acme.{DOMAIN} acme-events.{DOMAIN}\n")
    output(["mount", "--bind", hosts, "/etc/hosts"])
    with running_pool(setup, report, ("memory", "rocksdb"), 3 if LONG else 1) as pool:
        pool.add("acme")
        pool.add("acme-events", "--cluster", "a")
        with api_server(pool) as api:
            moves = Moves(pool, api)
            moves.events()
            moves.unnoticed(20 if LONG else 2)
            for step in STEPS if LONG else []:
                moves.killed(step, abort=False)
                for role in "source", "target":
                    moves.leaderless(step, role)
            for step in list(STEPS)[:4] if LONG else ["yielded"]:
                moves.killed(step, abort=True)
            if LONG:
                moves.consistent()
            moves.mistakes()
            moves.cluster_down()
            moves.check()


if __name__ == "__main__":
    sites.run("pool", [], Path(sys.argv[1]), work)
