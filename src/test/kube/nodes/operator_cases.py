"""The operator itself is upgraded and started."""
import pathlib
import subprocess

from cluster import REPOSITORY, await_true
from store import SPEC, WAIT_SECONDS


def upgrade(fixture):
    """Resources of the last release go on. Its clusters get the new image one at a time, and a failure stops that."""
    first, second = _run_last_release(fixture)
    tenant = {file: second.secret_text("acme.tenant.root", file) for file in ("ca.crt", "tls.crt", "tls.key")}
    second.etcdctl("put", "of", "acme", credentials=tenant)
    old_image, starts = second.status()["image"], second.starts()

    # The first cluster cannot come back from its restart.
    node = first.node_of(f"{first.name}-0")
    fixture.cordon(node)
    fixture.helm.install_operator()
    first.await_condition("Ready", "False", "unschedulable")
    first.witness.await_judged(f"{first.name}-0")
    assert second.condition("ImageAccepted")["reason"] == "Queued"
    assert second.condition("Ready")["status"] == "True"
    assert not second.restarted_since(starts)

    fixture.bring_back(node)
    await_true("the new image", lambda: second.status()["image"] != old_image, WAIT_SECONDS)
    second.await_healthy()
    assert all(pod["spec"]["containers"][0]["image"] != old_image for pod in first.pods() + second.pods())
    _await_ready(fixture, "metastorepool/old", "metastoretenant/acme", "msb/old")
    assert second.etcdctl("get", "of", "--print-value-only", credentials=tenant) == "acme"
    second.witness.require_no_errors()


def _run_last_release(fixture):
    """Its operator makes a pool with one member, and three members with a tenant and a backup."""
    fixture.shared_store.delete()
    release = subprocess.run([REPOSITORY / "src/test/builders/build.sh", "release"], check=True,
                             stdout=subprocess.PIPE, text=True).stdout.strip()
    fixture.afterwards.callback(fixture.helm.install_operator)
    fixture.helm.install_operator(pathlib.Path(release))
    first, second = fixture.store("old-a"), fixture.store("old-b")
    await_true("only the old operator", lambda: len(first.operator_pods()) == 1)
    fixture.delete_afterwards("metastorepool/old", "metastoretenant/acme", "msb/old")
    first.apply_resource("MetaStorePool", "old",
                         {"clusters": [{"name": first.name}], "template": {**SPEC, "replicas": 1}})
    second.create(storage={"engine": "rocksdb", "size": "1Gi"})
    first.await_settled(1)
    second.await_settled(3)
    second.apply_resource("MetaStoreTenant", "acme", {"cluster": {"name": second.name}, "quota": "16Mi"})
    second.apply_resource("MetaStoreBackup", "old", {"clusterName": second.name, "claimName": fixture.claim("old")})
    _await_ready(fixture, "metastoretenant/acme")
    await_true("the backup", lambda: second.get("msb", "old")["status"]["phase"] == "Completed", WAIT_SECONDS)
    return fixture.watch(first), fixture.watch(second)


def _await_ready(fixture, *resources):
    fixture.kubectl("wait", *resources, "--for=condition=Ready", f"--timeout={WAIT_SECONDS}s")


def little_cpu(fixture):
    """The operator starts at the first attempt and does its work with no more CPU than it requests."""
    store = fixture.shared()
    resources = store.operator_pods()[0]["spec"]["containers"][0]["resources"]
    resources["limits"]["cpu"] = resources["requests"]["cpu"]
    fixture.afterwards.callback(fixture.helm.install_operator)
    fixture.helm.install_operator(resources=resources)
    await_true("only the new operator", lambda: len(store.operator_pods()) == 1)
    with store.changed({"replaceAfter": "1h"}):
        store.await_healthy()
    assert store.operator_pods()[0]["status"]["containerStatuses"][0]["restartCount"] == 0


CASES = (upgrade, little_cpu)
