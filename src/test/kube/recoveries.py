"""An API server keeps running while its store is restored from a file, restored again, and forced.

    recoveries.py ETCD_DIRECTORY KUBERNETES_DIRECTORY

No step has a flag for revisions. Each time, kubectl must list exactly the objects that the store has.
"""

import shutil
import sys
from pathlib import Path

import sites
from cluster import Cluster, Setup, output
from members import Failure
from move import api_server
from report import Report
from scenario import Step
from sites import expect, until

NAMESPACE = "recovered"


class Recoveries:
    def __init__(self, store: Cluster, server: str) -> None:
        self.store, self.member = store, store.members[0]
        pki = store.directory / "pki"
        self.kubectl = [Path(sys.argv[2]) / "kubectl", "--server", server, "--certificate-authority", pki / "ca.crt",
                        "--client-certificate", pki / "admin.crt", "--client-key", pki / "admin.key",
                        "--cache-dir", store.directory / "kubectl", "--request-timeout", "10s", "-n", NAMESPACE]
        output([*self.kubectl, "create", "namespace", NAMESPACE])
        self.create("kept")

    def create(self, name: str) -> None:
        def created() -> bool:
            try:
                return bool(output([*self.kubectl, "create", "configmap", name]))
            except Failure as failure:
                return "already exists" in str(failure)
        until(f"{name} is created", created)

    def listed(self) -> list[str]:
        try:
            return output([*self.kubectl, "get", "configmaps", "-o", "jsonpath={.items[*].metadata.name}"]).split()
        except Failure:
            return []

    def check(self, new: str) -> None:
        self.member.await_ready()
        self.create(new)
        keys = self.store.etcdctl("get", "--prefix", "--keys-only", f"/registry/configmaps/{NAMESPACE}/").split()
        stored = [key.rpartition("/")[2] for key in keys]
        expect("the objects in the store", stored, ["kept", new])
        until(f"kubectl lists exactly {stored}", lambda: self.listed() == stored)

    def restore(self, file: Path, new: str) -> None:
        self.lose("lost")
        peer = f"https://{self.member.peer}"
        output([self.store.setup.server, "snapshot", "restore", file, "--data-dir", self.member.data, "--name", self.member.name,
                "--initial-cluster", f"{self.member.name}={peer}", "--initial-advertise-peer-urls", peer])
        self.store.launch(self.member)
        self.check(new)

    def force(self, copy: Path, new: str) -> None:
        self.lose("lost")
        shutil.copytree(copy, self.member.data)
        self.store.flags.append("--force-new-cluster")
        self.store.launch(self.member)
        self.check(new)

    def lose(self, name: str) -> None:
        self.create(name)
        until(f"kubectl lists {name}", lambda: name in self.listed())
        self.member.kill()
        shutil.rmtree(self.member.data)


def recover(setup: Setup, report: Report) -> None:
    with Cluster(setup, report, "memory", [], tls=True) as store:
        store.failed = True
        store.start(1)
        with api_server(Path(sys.argv[2]), store, store.endpoints()[0]) as api:
            steps = Recoveries(store, api.server)
            file, copy = store.directory / "saved.db", store.directory / "behind"
            store.etcdctl("snapshot", "save", file)
            store.members[0].kill()
            shutil.copytree(store.members[0].data, copy)
            store.start()
            with Step("restored from a file"):
                steps.restore(file, "new-1")
            with Step("restored from the same file again"):
                steps.restore(file, "new-2")
            with Step("a member that was behind is forced"):
                steps.force(copy, "new-3")
        store.failed = False


if __name__ == "__main__":
    sites.run("recoveries", [], Path(sys.argv[1]), recover)
