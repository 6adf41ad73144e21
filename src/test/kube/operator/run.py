#!/usr/bin/env python3
"""The acceptance run on a cluster that lab.py has started; runs in its network namespace.

usage: run.py LAB_DIRECTORY PAGE.md"""
import datetime
import os
import pathlib
import sys

HERE = pathlib.Path(__file__).resolve().parent
sys.path[:0] = [str(HERE.parent / "lab"), str(HERE.parent)]

# pylint: disable=wrong-import-position
from closing import Closing
from cluster import Cluster
from lab import Lab
from security import Security
from steps import Steps
from transcript import Transcript

NAME = "acceptance"


def run(steps, security, closing, do):
    do("The operator is installed", "`kubectl apply --server-side -k` with `deploy/crds` and "
       "`deploy/kustomize/cluster-wide`", steps.install)
    do("Invalid resources are rejected", "`kubectl apply` with invalid resources", steps.refuse)
    do("A cluster with one member is created", "`kubectl apply` with a `MetaStoreCluster` with one "
       "replica, TLS, a user and a role; then eight clients start, with 80 writes per second", steps.create)
    do("Scaling from 1 to 3 members", "`kubectl scale msc --replicas=3`", lambda: steps.scale(3))
    do("Strangers are rejected", "`etcdctl` in a pod, with different certificates", security.strangers)
    do("A certificate is renewed", "the certificate of the members is replaced by one that expires in five days",
       security.renew)
    do("Scaling from 3 to 5 members", "`kubectl scale msc --replicas=5`", lambda: steps.scale(5))
    do("Scaling from 5 to 3 members", "`kubectl scale msc --replicas=3`", lambda: steps.scale(3), disturbing=True)
    do("Invalid changes are rejected", "`kubectl patch` and `kubectl scale`", steps.refuse_changes)
    do("Upgrade", "a new `version`, which is another tag of the same image", steps.roll, disturbing=True)
    do("A pod is deleted", "`kubectl delete pod` for the leader", steps.lose_pod, disturbing=True)
    do("A pod and its volume are deleted", "`kubectl delete pvc` and `kubectl delete pod` for a follower",
       steps.lose_volume, disturbing=True)
    do("The leader's process is frozen", "`ctr tasks pause`, later `ctr tasks resume`", steps.freeze,
       disturbing=True)
    do("The leader is disconnected", "`ip link set … down` for the pod's network link, later `up`",
       steps.partition, disturbing=True)
    do("The API server is unavailable", "its process is suspended for 40 s", steps.no_api_server)
    do("The operator is killed while it scales up", "scaling from 3 to 5 members; the active operator "
       "pod is deleted twice without a grace period", lambda: steps.operator_killed(5))
    do("Volumes are enlarged", "`storage.size: 2Gi`", lambda: steps.grow_volumes(5))
    do("The operator is killed while it scales down", "scaling from 5 to 3 members, as before",
       lambda: steps.operator_killed(3), disturbing=True)
    do("A backup is created", "`kubectl apply` with a `MetaStoreBackup` that writes to a claim", closing.backup)
    do("No acknowledged write is lost", "the clients stop; all keys are read, and their values and "
       "revisions are compared", closing.check)
    do("A new cluster is created from the backup", "`restore` in a new `MetaStoreCluster` with three members",
       closing.restore)
    do("Clusters are deleted", "`kubectl delete msc`", closing.remove)
    do("The operator manages a single namespace", "`deploy/kustomize/one-namespace` instead of "
       "`cluster-wide`; a cluster with one member and the memory engine", closing.one_namespace)


def main(directory, page):
    lab = Lab(directory)
    cluster = Cluster(lab, NAME)
    transcript = Transcript()
    began = datetime.datetime.now(datetime.timezone.utc)
    run(Steps(cluster, transcript), Security(cluster), Closing(cluster, transcript), transcript.run)
    versions = cluster.get("node", lab.nodes[0].name)["status"]["nodeInfo"]
    pathlib.Path(page).write_text(transcript.page([
        f"Date: {began:%Y-%m-%d %H:%M} UTC",
        f"Kubernetes {versions['kubeletVersion']}: API server, controller manager, scheduler, "
        f"kubelet, kube-proxy; {versions['containerRuntimeVersion']}, runc; CoreDNS; "
        "Kubernetes' own objects are in etcd 3.7.3",
        f"{os.cpu_count()} processors for the whole test, one node",
        "Volumes are directories. A driver that belongs to the test creates and enlarges them. The "
        "pod network does not enforce network policies.",
        "Half of the clients use the service, the others choose one of the members. If a write "
        "fails, its outcome is unknown: the key may exist or not.",
    ]))


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(*sys.argv[1:])
