"""Three real API servers each know only their own member, as with kubeadm. A controller manager holds its lease through the first.

The disk of that first member stalls, or another member is lost. No request to the API server of a running member may fail, and the
controller manager must keep its lease. Needs root, loop devices, Go and OpenSSL.
"""

import argparse
import concurrent.futures
import contextlib
import http.client
import json
import signal
import ssl
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from machines import READY_SECONDS_MAX, TESTS, Machines, Stall, prepared
from members import Failure, Member
from report import TITLES, Report

# A controller manager renews its lease every 2 s, and ends when that has failed for 10 s.
FAULT_SECONDS = 14
# The loss of a follower needs no election.
LOST_FOLLOWER_SECONDS = 4
SECONDS_AFTER = 2
# As long as the controller manager waits for a renewal.
REQUEST_SECONDS_MAX = 5
PAUSE_SECONDS = 0.1
LEASE = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-controller-manager"
MAPS = "/api/v1/namespaces/kube-system/configmaps"
LOSSES = ("silent", "killed")
CASES = [f"{role}-{fault}" for fault in (*Stall, *LOSSES) for role in ("follower", "leader")]
# Prints the port when the API server is ready, and ends it with the input.
SERVE = """source "$0"; apiserver_stop_seconds=0; trap apiserver_stop EXIT
apiserver_certificates "$2" >&2 && apiserver_start "$@" && echo "${apiserver_url##*:}" && cat"""


class ApiServer:
    """Starts at once, and ends with the stack. One thread at a time calls it."""

    def __init__(self, stack: contextlib.ExitStack, cluster: Machines, member: Member, programs: Path) -> None:
        self.name, self.home, files = member.name, cluster.directory / f"api-{member.name}", cluster.certificates
        self.home.mkdir()
        (self.home / "apiserver.log").symlink_to(cluster.kept(f"{member.name}.apiserver.log"))
        self.process = stack.enter_context(subprocess.Popen(
            ["bash", "-c", SERVE, TESTS / "kube/apiserver.sh", programs / "kube-apiserver", self.home, f"https://{member.client}",
             f"--etcd-cafile={files}/ca.crt", f"--etcd-certfile={files}/client.crt", f"--etcd-keyfile={files}/client.key"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE))

    def connect(self) -> None:
        if not self.process.stdout or not (port := self.process.stdout.readline()):
            raise Failure(f"the API server of {self.name} has not started")
        tls = ssl.create_default_context(cafile=self.home / "pki/ca.crt")
        tls.load_cert_chain(self.home / "pki/admin.crt", self.home / "pki/admin.key")
        self.connection = http.client.HTTPSConnection("127.0.0.1", int(port), timeout=REQUEST_SECONDS_MAX, context=tls)

    def call(self, method: str, path: str, body: object = None) -> Any:
        try:
            self.connection.request(method, path, json.dumps(body) if body else None, {"Content-Type": "application/apply-patch+yaml"})
            response = self.connection.getresponse()
            text = response.read().decode()
        except (OSError, http.client.HTTPException) as error:
            self.connection.close()
            raise Failure(f"{method} {path} at {self.name}: {error!r}") from error
        if response.status not in (http.client.OK, http.client.CREATED):
            raise Failure(f"{method} {path} at {self.name}: {response.status} {text[:300]}")
        return json.loads(text)

    def write_and_read(self) -> None:
        """The list comes from the API server's cache, so it needs the member's watch."""
        data = {"at": str(time.time_ns())}
        self.call("PATCH", f"{MAPS}/{self.name}?fieldManager=test",
                  {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": self.name}, "data": data})
        read = [self.call("GET", f"{MAPS}/{self.name}"), *self.call("GET", f"{MAPS}?fieldSelector=metadata.name={self.name}")["items"]]
        if [each["data"] for each in read] != [data, data]:
            raise Failure(f"{self.name} has read {read} after writing {data}")

    def call_until(self, ended: threading.Event) -> tuple[list[float], list[Failure]]:
        """Returns the seconds of each round, and what has failed."""
        times, failures = [], []
        while not ended.wait(PAUSE_SECONDS):
            begun = time.monotonic()
            try:
                self.write_and_read()
            except Failure as failure:
                failures.append(failure)
            times.append(time.monotonic() - begun)
        return times, failures


def eventually(attempt: Callable[[], Any]) -> Any:
    deadline = time.monotonic() + READY_SECONDS_MAX
    while time.monotonic() < deadline:
        with contextlib.suppress(Failure):
            return attempt()
        time.sleep(PAUSE_SECONDS)
    return attempt()


class ControllerManager:
    """Holds its lease, with the default times. It ends with the stack."""

    def __init__(self, stack: contextlib.ExitStack, server: ApiServer, programs: Path, log: Path) -> None:
        self.server = server
        with log.open("wb") as out:
            self.process = stack.enter_context(subprocess.Popen(
                ["setpriv", "--pdeathsig", "KILL", programs / "kube-controller-manager", "--kubeconfig", server.home / "kubeconfig",
                 "--secure-port=0", "--controllers=namespace,serviceaccount,deployment,replicaset"], stdout=out, stderr=out))
        stack.callback(self.process.kill)
        self.acquired = self.lease()["acquireTime"]

    def lease(self) -> Any:
        return eventually(lambda: self.server.call("GET", LEASE))["spec"]

    def await_renewal(self) -> None:
        renewed, deadline = self.lease()["renewTime"], time.monotonic() + FAULT_SECONDS
        while self.process.poll() is None and time.monotonic() < deadline and (lease := self.lease())["acquireTime"] == self.acquired:
            if lease["renewTime"] != renewed:
                return
            time.sleep(PAUSE_SECONDS)
        raise Failure("the controller manager has lost its lease")


def give_role(cluster: Machines, member: Member, leads: bool) -> None:
    leader = cluster.await_well()[0]
    if (leader == member) != leads:
        successor = member if leads else cluster.members[-1]
        cluster.etcdctl("move-leader", f"{cluster.status(successor.client)['header']['member_id']:x}", at=leader.client)
        if cluster.await_well()[0] != successor:
            raise Failure(f"{successor.name} has not become the leader")


@contextlib.contextmanager
def lost(cluster: Machines, member: Member, killed: bool) -> Iterator[None]:
    if killed:
        member.kill()
        yield
        member.restart(cluster.environment)
    else:
        member.send(signal.SIGSTOP)
        yield
        member.send(signal.SIGCONT)


def go_through(cluster: Machines, servers: dict[Member, ApiServer], case: str) -> None:
    role, fault = case.split("-")
    is_loss = fault in LOSSES
    sick = cluster.members[1 if is_loss else 0]
    eventually(lambda: give_role(cluster, sick, role == "leader"))
    called = [server for member, server in servers.items() if not (is_loss and member == sick)]
    for server in called:
        eventually(server.write_and_read)
    ended = threading.Event()
    with concurrent.futures.ThreadPoolExecutor() as threads:
        try:
            callers = [threads.submit(server.call_until, ended) for server in called]
            with lost(cluster, sick, fault == "killed") if is_loss else cluster.machines[sick].stalled(Stall(fault)):
                time.sleep(LOST_FOLLOWER_SECONDS if is_loss and role == "follower" else FAULT_SECONDS)
            time.sleep(SECONDS_AFTER)
        finally:
            ended.set()
    times = [seconds for caller in callers for seconds in caller.result()[0]]
    cluster.note(f"{case}: {len(times)} rounds of a write, a read and a list; the slowest took {max(times):.2f} s")
    if failures := [failure for caller in callers for failure in caller.result()[1]]:
        cluster.fail(f"{case}: {len(failures)} requests have failed, such as {failures[0]}")


def main() -> None:
    parser = argparse.ArgumentParser(prog="own-member.sh", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--programs", type=Path, required=True, help=argparse.SUPPRESS)
    parser.add_argument("--cases", nargs="+", choices=CASES, default=CASES, metavar="CASE", help=f"by default all: {' '.join(CASES)}")
    parser.add_argument("--store", choices=list(TITLES), default="memory")
    parser.add_argument("--launcher", type=Path, default=TESTS.parents[1] / "metastore", help="another build, such as a release")
    options = parser.parse_args()
    report = Report(TESTS.parents[1] / "target/own-member" / time.strftime("%Y%m%d-%H%M%S") / "report", [])
    with prepared(options.launcher) as setup, Machines(setup, report, options.store) as cluster, contextlib.ExitStack() as stack:
        cluster.start(3)
        servers = {member: ApiServer(stack, cluster, member, options.programs) for member in cluster.members}
        for server in servers.values():
            server.connect()
        manager = ControllerManager(stack, servers[cluster.members[0]], options.programs, cluster.kept("controller-manager.log"))
        for case in options.cases:
            go_through(cluster, servers, case)
            manager.await_renewal()
    if report.failures:
        sys.exit(f"FAILED; the logs are in {report.path.parent}")
    print("no request has failed, and the controller manager has kept its lease")


if __name__ == "__main__":
    main()
