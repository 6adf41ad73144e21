"""Planned work goes unnoticed, and mistakes can be taken back."""
import os
import subprocess

from cluster import REPOSITORY, await_true
from store import SPEC, WAIT_SECONDS

DRAIN = ("drain", "--ignore-daemonsets", "--delete-emptydir-data")


def drain(fixture):
    """The member on a drained node waits for it with its local volume, and the budget refuses a second drain."""
    store = fixture.shared()
    pod = store.leader()
    first, second = store.node_of(pod), store.node_of(store.follower())
    fixture.cordon(first)
    store.kubectl(*DRAIN, first.name)
    store.await_condition("Degraded", "True", "unschedulable")
    fixture.cordon(second)
    assert "disruption budget" in store.refused(*DRAIN, second.name, "--timeout=10s")
    store.witness.await_judged(pod)
    fixture.bring_back(first, second)
    store.await_healthy()
    store.witness.require_no_errors()


def drain_movable(fixture):
    """With a volume that can move, the same member continues on another node."""
    store = fixture.create("moving", storage={"size": "512Mi", "storageClassName": "movable"})
    pod = store.leader()
    member, node = store.member_at(pod), store.node_of(pod)
    fixture.cordon(node)
    store.kubectl(*DRAIN, node.name, f"--pod-selector=app.kubernetes.io/instance={store.name}")
    store.await_ready(pod)
    store.await_healthy()
    assert store.node_of(pod) is not node and store.member_at(pod) == member
    store.witness.require_no_errors()


def restart(fixture):
    """kubectl rollout restart restarts each member, the leader last. The column VERSION fits spec.version."""
    store = fixture.shared()
    starts, leader = store.starts(), store.leader()
    store.kubectl("rollout", "restart", f"statefulset/{store.name}")
    await_true("three restarts", lambda: len(store.restarted_since(starts)) == 3, WAIT_SECONDS)
    store.await_healthy()
    assert max(store.pods(), key=lambda pod: pod["status"]["startTime"])["metadata"]["name"] == leader
    store.witness.require_no_errors()
    version = subprocess.check_output([REPOSITORY / "deploy/version.sh"], text=True).strip()
    assert version in store.kubectl("get", "msc", store.name).split()


def single_restart(fixture):
    """The planned restart of an only member brings no advice to restore a backup."""
    store = fixture.create("single", replicas=1)
    store.patch({"pod": {"annotations": {"restarted": "1"}}})
    store.await_condition("Ready", "False", "Restarting")
    store.await_healthy()
    events = store.kubectl("events", f"--for=msc/{store.name}")
    assert "restart pod 0" in events and "backup" not in events, events


def wrong_size(fixture):
    """A size that the driver cannot provide is corrected, although the claim has asked for it."""
    store = fixture.create("slip", replicas=1)
    store.patch({"storage": {"size": "100Ti"}})
    store.await_healthy()
    assert store.get("pvc", "data-slip-0")["spec"]["resources"]["requests"]["storage"] == "100Ti"
    store.patch({"storage": {"size": "100Gi"}})
    await_true("the right size", lambda: store.capacities() == ["100Gi"], WAIT_SECONDS)


def fixed_size(fixture):
    """If the storage class cannot expand, the status says so, and the size can be taken back."""
    store = fixture.create("fixed", replicas=1, storage={"size": "1Gi", "storageClassName": "fixed"})
    with store.changed({"storage": {"size": "100Ti"}}):
        refusal = store.await_condition("Applied", "False", "resize")["message"]
        assert "Exception" not in refusal and "Status(" not in refusal, refusal
    assert "cannot be reduced" in store.patch_refused({"storage": {"size": "512Mi"}})


def adopted_volume(fixture):
    """A cluster takes over the data of a stopped etcd, with the claim, directory and user of Bitnami's chart."""
    store = fixture.store("adopted")
    claim = fixture.claim("data-etcd-0")
    node = fixture.lab.nodes[1]
    store.kubectl("annotate", "pvc", claim, f"volume.kubernetes.io/selected-node={node.name}")
    data = await_true("its volume", lambda: store.volume(claim), WAIT_SECONDS) / "data"
    _write_with_etcd(fixture.lab, data, "from", "etcd")
    subprocess.run(["chown", "-R", "1001:1001", data], check=True)
    files = _contents(data)

    user = {"runAsNonRoot": True, "runAsUser": 1001, "runAsGroup": 1001, "fsGroup": 1001}
    store.create(restore={"claimName": claim, "file": "data"}, pod={**SPEC["pod"], "securityContext": user})
    store.await_healthy()
    fixture.watch(store)
    for pod in store.starts():
        assert store.etcdctl("get", "from", "--print-value-only", pod=pod) == "etcd"
    assert _contents(data) == files


def _write_with_etcd(lab, directory, key, value):
    url = "http://127.0.0.1:12379"
    lab.processes.start("old-etcd", os.environ["METASTORE_ETCD"], f"--data-dir={directory}",
                        f"--listen-client-urls={url}", f"--advertise-client-urls={url}",
                        "--listen-peer-urls=http://127.0.0.1:12380")
    try:
        subprocess.run([os.environ["METASTORE_ETCDCTL"], f"--endpoints={url}", "--dial-timeout=60s",
                        "--command-timeout=60s", "put", key, value], check=True, capture_output=True)
    finally:
        lab.processes.stop("old-etcd")


def _contents(directory):
    return {file: hash(file.read_bytes()) for file in directory.rglob("*") if file.is_file()}


CASES = (drain, drain_movable, restart, single_restart, wrong_size, fixed_size, adopted_volume)
