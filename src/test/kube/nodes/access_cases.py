"""Clients keep their access, and others get none."""
import json
import time

import policy
from client import Failure
from cluster import await_true
from store import WAIT_SECONDS, conditions
from visitor import Visitor


def deleted_resource(fixture):
    """A cluster that is deleted and applied again has its data, and serves clients with their old files."""
    store = fixture.shared()
    old = store.credentials()
    store.kubectl("delete", "msc", store.name)
    await_true("no pods", lambda: not store.pods(), WAIT_SECONDS)
    store.create(spread="Nodes")
    store.await_healthy()
    store.etcdctl("put", "old", "files", credentials=old)


def replaced_ca(fixture):
    """The CA is replaced without a restart or a failed request. Clients load their secret once."""
    store = fixture.shared()
    old, starts = store.credentials(), store.starts()
    generation = store.get("msc", store.name)["spec"]["tls"].get("ca", {}).get("generation", 1) + 1
    store.patch({"tls": {"ca": {"generation": generation}}})
    _connect_until(store, old, "AwaitingClients")
    store.witness.require_no_errors()
    store.witness.verify()

    fixture.watch(store)
    store.patch({"tls": {"ca": {"loaded": generation}}})
    new = store.credentials()
    _connect_until(store, new, "Current")
    store.witness.require_no_errors()
    assert not store.restarted_since(starts)
    for pod in starts:
        assert not _is_served(store, pod, {**old, "ca.crt": new["ca.crt"]})


def deleted_ca(fixture):
    """If the secret of the CA is deleted, the cluster stays Ready, and the old files of clients still work."""
    store = fixture.shared(keep=False)
    old = store.credentials()
    store.kubectl("delete", "secret", f"{store.name}-ca")
    _connect_until(store, old, "AwaitingClients")
    store.etcdctl("put", "new", "files")
    store.witness.require_no_errors()


def _connect_until(store, credentials, reason):
    """Until the condition CaCurrent has that reason, each member accepts new connections, and the cluster is Ready."""
    until = time.monotonic() + 2 * WAIT_SECONDS
    while time.monotonic() < until:
        found = conditions(store.get("msc", store.name))
        assert found["Ready"]["status"] == "True", found
        for pod in store.starts():
            store.etcdctl("put", "new", "connection", pod=pod, credentials=credentials)
        if found.get("CaCurrent", {}).get("reason") == reason:
            return
        time.sleep(2)
    raise AssertionError(f"waited in vain for {reason}: {found}")


def _is_served(store, pod, credentials):
    try:
        return store.etcdctl("put", "old", "files", "--command-timeout=3s", pod=pod, credentials=credentials)
    except Failure:
        return False


def listed_clients(fixture):
    """With clients.from, a stranger is locked out, while the clients, the operator and a backup get through."""
    store = fixture.shared()
    stranger = Visitor(store, root=f"{store.name}.root")
    fixture.delete_afterwards(f"pod/{stranger.pod}", "msb/admitted")
    with policy.enforced(store):
        stranger.start().etcdctl("root", "get", "x")
        with store.changed({"clients": {"from": [{"podSelector": {"matchLabels": {"app": "load"}}}]}}):
            store.await_healthy()
            store.apply_resource("MetaStoreBackup", "admitted",
                                 {"clusterName": store.name, "claimName": fixture.claim("admitted")})
            store.kubectl("wait", "msb/admitted", "--for=condition=Ready", f"--timeout={WAIT_SECONDS}s")
            stranger.refused("root", "deadline exceeded", "get", "x")
            # For a new specification, the operator has to ask the members again.
            store.patch({"replaceAfter": "1h"})
            store.await_healthy()
            store.witness.await_writes()
    store.witness.require_no_errors()


def close_member(fixture):
    """With clients.trafficDistribution, the service leads to the member in the client's zone."""
    store = fixture.shared()
    zone = store.node_of(store.leader()).zone
    close = {int(store.member_at(pod), 16) for pod in store.starts() if store.node_of(pod).zone == zone}
    store.kubectl("label", "--overwrite", "node", fixture.lab.nodes[0].name, f"topology.kubernetes.io/zone={zone}")

    def reached():
        return {json.loads(store.etcdctl("get", "x", "--write-out=json"))["header"]["member_id"] for _ in range(10)}
    await_true("all members are reached", lambda: len(reached()) == 3, WAIT_SECONDS)
    with store.changed({"clients": {"trafficDistribution": "PreferClose"}}):
        await_true(f"only {zone} is reached", lambda: reached() == reached() == close, WAIT_SECONDS)


CASES = (deleted_resource, replaced_ca, deleted_ca, listed_clients, close_member)
