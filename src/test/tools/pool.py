"""Two clusters with TLS, users and default settings behind a real HAProxy on 127.0.0.1, and the administrator's commands for them."""

import contextlib
import http.client
import json
import ssl
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from cluster import Cluster, Setup, output
from members import Failure, Member, free_address
from report import Report
from sites import PATIENCE_SECONDS, until

DOMAIN = "store.test"
# The name in the certificate client.crt gets the role root.
USERS = [["user", "add", "root", "--no-password"], ["user", "add", "client", "--no-password"], ["role", "add", "root"],
         ["user", "grant-role", "root", "root"], ["user", "grant-role", "client", "root"], ["auth", "enable"]]


def name_hosts(scratch: Path, *tenants: str) -> None:
    """Lets the host names of tenants lead to this machine, and no other name anywhere. Needs a mount namespace."""
    (scratch / "hosts").write_text(f"127.0.0.1 localhost {' '.join(f'{tenant}.{DOMAIN}' for tenant in tenants)}\n")
    (scratch / "nsswitch.conf").write_text("passwd: files\ngroup: files\nhosts: files\n")
    for name in "hosts", "nsswitch.conf":
        output(["mount", "--bind", scratch / name, f"/etc/{name}"])


class PoolCluster(Cluster):
    def __init__(self, setup: Setup, report: Report, product: str, name: str, ports: set[int]) -> None:
        super().__init__(setup, report, product, ["--initial-cluster-token", name, "--proxy-protocol-from", "127.0.0.1"], tls=True)
        self.ports = ports
        self.health: dict[Member, str] = {}

    def launch(self, member: Member, state: str = "new") -> None:
        health = self.health.setdefault(member, f"http://{free_address(self.ports)}")
        program = [self.setup.server, "server", *self.flags, "--listen-metrics-urls", health]
        member.start(member.command(program, self.scheme, self.members, state), self.environment)

    def new_member(self) -> Member:
        self.members.append(Member(f"m{len(self.members)}", self.directory, self.ports))
        return self.members[-1]


class Pool:
    """All tenants have the authority in `authority`, with the certificate client.crt."""

    def __init__(self, setup: Setup, clusters: dict[str, PoolCluster], ports: set[int]) -> None:
        self.setup, self.clusters = setup, clusters
        self.directory, self.files = clusters["a"].directory, setup.scratch / "certificates"
        self.authority, self.file = self.directory / "tenant", self.directory / "pool.yaml"
        self.haproxy = Member("haproxy", self.directory, ports)
        self.port = int(self.haproxy.client.split(":")[1])
        self.environment = clusters["a"].environment | {
            "METASTORE_POOL": str(self.file), "ETCDCTL_CACERT": f"{self.files}/ca.crt", "ETCDCTL_CERT": f"{self.files}/client.crt",
            "ETCDCTL_KEY": f"{self.files}/client.key", "ETCDCTL_COMMAND_TIMEOUT": "30s", "ETCDCTL_DIAL_TIMEOUT": "10s"}
        self.administrator = ssl.create_default_context(cafile=self.files / "ca.crt")
        self.administrator.load_cert_chain(self.files / "client.crt", self.files / "client.key")

    def start(self) -> None:
        for kind in ["ca"], ["client", "client"]:
            output([self.setup.server, "cert", *kind, "--dir", self.authority])
        (self.authority / "ca.crt").rename(self.authority / "own.crt")
        (self.authority / "ca.crt").write_bytes((self.files / "ca.crt").read_bytes())
        haproxy = {"bind": self.haproxy.client, "map": "tenants.map", "socket": "haproxy.sock", "proxy-protocol": True}
        self.file.write_text(f"{self.described()}haproxy: {json.dumps(haproxy)}\n")
        (self.directory / "haproxy.cfg").write_text(output([self.setup.server, "pool", "haproxy", self.file]))
        self.haproxy.start(["/usr/sbin/haproxy", "-f", self.directory / "haproxy.cfg"], self.environment)
        until("HAProxy has its socket", lambda: self.haproxy.pid() and (self.directory / "haproxy.sock").exists())

    def described(self) -> str:
        """The clusters, as the pool's file has them."""
        return "clusters:\n" + "".join(
            f"  {name}:\n    endpoints: {json.dumps([f'https://{each}' for each in cluster.endpoints()])}\n"
            f"    health: {json.dumps(list(cluster.health.values()))}\n" for name, cluster in self.clusters.items())

    def url(self, tenant: str) -> str:
        return f"https://{tenant}.{DOMAIN}:{self.port}"

    def access(self, tenant: str) -> list[object]:
        """The flags of one of the tenant's own clients."""
        return ["--endpoints", self.url(tenant), "--cacert", self.authority / "ca.crt", "--cert", self.authority / "client.crt",
                "--key", self.authority / "client.key"]

    def etcdctl(self, tenant: str) -> list[object]:
        return [self.setup.etcd / "etcdctl", *self.access(tenant), "--command-timeout", "60s", "--dial-timeout", "60s"]

    @contextlib.contextmanager
    def beside(self, name: str, *command: object) -> Iterator[Member]:
        process = Member(name, self.directory, self.clusters["a"].ports)
        process.start(command, self.clusters["a"].environment)
        try:
            yield process
        finally:
            process.kill()

    def launch(self, *words: object) -> subprocess.Popen[str]:
        return subprocess.Popen([str(word) for word in (self.setup.server, *words)], env=self.environment, text=True,
                                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

    def run(self, *words: object, code: int = 0) -> str:
        with self.launch(*words) as process:
            try:
                said = process.communicate(timeout=2 * PATIENCE_SECONDS)[0]
            finally:
                process.kill()
        if process.returncode != code:
            raise Failure(f"exit code {process.returncode} of {words}: {said}")
        return said

    def add(self, name: str, *flags: object) -> str:
        return self.run("tenant", "add", name, "--host", f"{name}.{DOMAIN}", "--authority", self.authority / "own.crt", *flags)

    def moving(self, name: str, *flags: object) -> list[object]:
        return ["tenant", "move", name, "--work-dir", self.directory, *flags]

    def ask(self, cluster: str, method: str, path: str, body: object = None, headers: dict[str, str] | None = None) -> tuple[int, Any]:
        """A request of the administrator to the first member that responds."""
        for member in self.clusters[cluster].members:
            with contextlib.suppress(OSError), contextlib.closing(
                    http.client.HTTPSConnection(member.client, context=self.administrator, timeout=PATIENCE_SECONDS)) as connection:
                connection.request(method, f"/api/v1/{path}", None if body is None else json.dumps(body).encode(),
                                   {"Content-Type": "application/json", **(headers or {})})
                response = connection.getresponse()
                return response.status, json.loads(response.read())
        raise Failure(f"no member of {cluster} responds")

    def state(self, cluster: str, name: str) -> str:
        """The place and the mode of a tenant, such as "leaving primary"; empty if the cluster has none."""
        status, found = self.ask(cluster, "GET", f"tenants/{name}")
        return "{place} {mode}".format(**found["data"]["tenant"]) if status == http.HTTPStatus.OK else ""


@contextlib.contextmanager
def running_pool(setup: Setup, report: Report, products: tuple[str, str], members: int) -> Iterator[Pool]:
    files: Path = setup.scratch / "certificates"
    if not files.exists():
        for kind in ["ca"], ["member", "member", "--hosts", f"127.0.0.1,*.{DOMAIN}"], ["client", "client"]:
            output([setup.server, "cert", *kind, "--dir", files])
    ports: set[int] = set()
    with PoolCluster(setup, report, products[0], "a", ports) as a, PoolCluster(setup, report, products[1], "b", ports) as b:
        pool = Pool(setup, {"a": a, "b": b}, ports)
        try:
            for cluster in a, b:
                cluster.start(members)
                for words in USERS:
                    cluster.etcdctl(*words)
            pool.start()
            yield pool
        except Failure:
            # The inner of the two clusters hides the failure from the other.
            a.failed = True
            raise
        finally:
            pool.haproxy.kill()
