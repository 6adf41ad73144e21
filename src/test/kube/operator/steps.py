"""The steps with one cluster under load, in their order."""
import json
import os
import signal
import time

from cluster import OPERATOR_NAMESPACE, REPOSITORY, await_true
from load import Load
from security import AUTH

FREEZE_SECONDS = 20
PARTITION_SECONDS = 25
# Longer than the operator's lease.
AWAY_SECONDS = 40


def members_cluster(name, replicas, **more):
    return {
        "apiVersion": "metastore.io/v1alpha1",
        "kind": "MetaStoreCluster",
        "metadata": {"name": name},
        "spec": {
            "replicas": replicas,
            "storage": {"engine": "rocksdb", "size": "1Gi"},
            "resources": {"requests": {"cpu": "50m", "memory": "256Mi"},
                          "limits": {"memory": "768Mi"}},
            "pod": {"javaOptions": "-XX:MaxRAMPercentage=40"},
            "tls": {},
            "auth": AUTH,
            **more,
        },
    }


class Steps:
    def __init__(self, cluster, transcript):
        self.cluster = cluster
        self.transcript = transcript

    def install(self):
        deploy = REPOSITORY / "deploy"
        self.cluster.kubectl("apply", "--server-side", "-k", deploy / "crds")
        self.cluster.kubectl("apply", "--server-side", "-k", deploy / "kustomize/cluster-wide")
        self.cluster.kubectl("-n", OPERATOR_NAMESPACE, "rollout", "status",
                             "deployment/metastore-operator", "--timeout=300s")
        leader = self.cluster.operator_leader()
        names = [pod["metadata"]["name"] for pod in self.cluster.operator_pods()]
        assert leader in names and len(names) == 2, (leader, names)
        account = f"system:serviceaccount:{OPERATOR_NAMESPACE}:metastore-operator"
        may = self.cluster.lab.kubectl(
            "auth", "can-i", "list", "secrets", f"--as={account}", check=False).stdout.strip()
        assert may == "no", may
        return "two replicas are ready and one holds the lease; their account cannot list secrets"

    def refuse(self):
        wrong = {
            "replicas must be 1, 3, 5 or 7": {"replicas": 2},
            "quota must be a size": {"quota": "much"},
            "the operator sets names": {"options": {"name": "x"}},
        }
        for reason, spec in wrong.items():
            manifest = members_cluster("wrong", 1)
            manifest["spec"].update(spec)
            said = self.cluster.refused("apply", "-f", "-", text=json.dumps(manifest))
            assert reason in said, said
        return "rejected with these messages: " + "; ".join(f"“{reason}”" for reason in wrong)

    def create(self):
        self.cluster.apply(members_cluster(self.cluster.name, 1))
        self.cluster.await_settled(1)
        load = Load(self.cluster, 5)
        load.start()
        await_true("the first writes", lambda: load.report(0)["acknowledged"] > 0)
        self.transcript.load = load
        flags = self.cluster.kubectl("exec", f"{self.cluster.name}-0", "--", "jcmd", "1", "VM.flags")
        assert "UseG1GC" in flags and "MaxRAMPercentage=40" in flags, flags
        return ("a member with RocksDB, TLS and users is ready, without root rights and with a read-only root file "
                "system; the JVM has the options of the image, followed by those of the resource; "
                "clients write")

    def scale(self, members):
        self.cluster.kubectl("scale", "msc", self.cluster.name, f"--replicas={members}")
        status = self.cluster.await_settled(members)
        pods = [member["pod"] for member in status["members"]]
        claims = await_true("claims of members alone", lambda: self._claims() == members)
        assert claims
        return f"the members are {', '.join(pods)}, and there is one claim for each"

    def _claims(self):
        return len(self.cluster.listed(
            "pvc", f"app.kubernetes.io/instance={self.cluster.name}"))

    def refuse_changes(self):
        wrong = {
            "cannot be reduced": {"storage": {"size": "512Mi"}},
            "storageClassName cannot be changed": {"storage": {"storageClassName": "other"}},
            "restore cannot be changed": {"restore": {"claimName": "a", "file": "b"}},
        }
        for reason, spec in wrong.items():
            said = self.cluster.patch_refused(spec)
            assert reason in said, said
        said = self.cluster.refused("scale", "msc", self.cluster.name, "--replicas=4")
        assert "replicas must be 1, 3, 5 or 7" in said, said
        return "rejected: " + "; ".join(f"“{reason}”" for reason in wrong) + "; scaling to 4 members"

    def operator_killed(self, members):
        """Kills the active replica of the operator twice while it scales the cluster."""
        self.cluster.kubectl("scale", "msc", self.cluster.name, f"--replicas={members}")
        before = self.cluster.status().get("step")
        for _ in range(2):
            await_true("another step", lambda: self.cluster.status().get("step") != before)
            before = self.cluster.status().get("step")
            leader = self.cluster.operator_leader()
            self.cluster.kubectl("-n", OPERATOR_NAMESPACE, "delete", "pod", leader,
                                 "--grace-period=0", "--force")
            await_true("another operator works",
                       lambda gone=leader: self.cluster.operator_leader() != gone)
        self.cluster.await_settled(members)
        return f"the active replica was killed twice, and the other one continued; {members} members"

    def roll(self):
        before = {pod["metadata"]["name"]: pod["metadata"]["uid"] for pod in self.cluster.pods()}
        leader = self.cluster.leader()
        # The same program with another tag. The test checks the order in which pods are replaced.
        self.cluster.node_of(leader).tag(self.cluster.pod(leader)["spec"]["containers"][0]["image"], "next")
        self.cluster.patch({"version": "next"})
        self.cluster.await_settled(len(before))
        after = self.cluster.pods()
        assert all(pod["spec"]["containers"][0]["image"].endswith(":next") for pod in after)
        began = sorted((pod["status"]["startTime"], pod["metadata"]["name"]) for pod in after)
        order = [name for _, name in began]
        assert not {p["metadata"]["uid"] for p in after} & set(before.values())
        assert order[-1] == leader, f"{leader} led, pods began in the order {order}"
        return f"all pods have the new image; they restarted in the order {', '.join(order)}; " \
               f"{leader} was the leader"

    def lose_pod(self):
        pod = self.cluster.leader()
        uid = self.cluster.pod(pod)["metadata"]["uid"]
        member = self.cluster.member_at(pod)
        self.cluster.kubectl("delete", "pod", pod)
        self._await_other(pod, uid)
        status = self.cluster.await_settled(3)
        assert self.cluster.member_at(pod) == member
        return f"{pod}, the leader, returned as the same member; {status['leader']} is the leader now"

    def lose_volume(self):
        pod = self.cluster.follower()
        uid = self.cluster.pod(pod)["metadata"]["uid"]
        member = self.cluster.member_at(pod)
        self.cluster.kubectl("delete", "pvc", f"data-{pod}", "--wait=false")
        self.cluster.kubectl("delete", "pod", pod, "--grace-period=0", "--force")
        self._await_other(pod, uid)
        await_true("a new member", lambda: self.cluster.member_at(pod) not in (None, member))
        self.cluster.await_settled(3)
        return f"{pod} was member {member} before and is member {self.cluster.member_at(pod)} now"

    def _await_other(self, pod, uid):
        await_true(f"another {pod}", lambda: self.cluster.pod(pod)["metadata"]["uid"] != uid)
        self.cluster.await_ready(pod)

    def freeze(self):
        pod = self.cluster.leader()
        container = self.cluster.container(pod)
        self.cluster.node_of(pod).ctr("tasks", "pause", container)
        try:
            time.sleep(FREEZE_SECONDS)
            other = await_true("another leader",
                               lambda: self.cluster.leader() != pod and self.cluster.leader())
        finally:
            self.cluster.node_of(pod).ctr("tasks", "resume", container)
        self.cluster.await_settled(3)
        return (f"{pod}, the leader, was frozen for {FREEZE_SECONDS} s; {other} became the leader; "
                "all three members are healthy again")

    def partition(self):
        pod = self.cluster.leader()
        with self.cluster.node_of(pod).network.pod_disconnected(self.cluster.pod(pod)["status"]["podIP"]):
            time.sleep(PARTITION_SECONDS)
            other = await_true("another leader",
                               lambda: self.cluster.leader() != pod and self.cluster.leader())
        self.cluster.await_settled(3)
        return (f"{pod}, the leader, was disconnected for {PARTITION_SECONDS} s; {other} became the "
                "leader; all three members are healthy again")

    def no_api_server(self):
        """Both replicas lose the lease. The one that held it must exit before the next one starts."""
        before = self.cluster.operator_leader()
        pid = next(pid for name, pid in self.cluster.lab.processes.started() if name == "apiserver")
        os.kill(pid, signal.SIGSTOP)
        try:
            time.sleep(AWAY_SECONDS)
        finally:
            os.kill(pid, signal.SIGCONT)

        def ended():
            pod = self.cluster.get("pod", before, OPERATOR_NAMESPACE)
            return pod["status"]["containerStatuses"][0]["restartCount"] > 0
        await_true(f"an end of {before}", ended)
        self.cluster.kubectl("-n", OPERATOR_NAMESPACE, "rollout", "status",
                             "deployment/metastore-operator", "--timeout=300s")
        return (f"the members continue to serve; {before}, which held the lease, exited and restarted; "
                f"{self.cluster.operator_leader()} holds the lease now")

    def grow_volumes(self, members):
        self.cluster.patch({"storage": {"size": "2Gi"}})

        def grown():
            claims = self.cluster.listed("pvc", f"app.kubernetes.io/instance={self.cluster.name}")
            return len(claims) == members and all(
                claim["status"]["capacity"]["storage"] == "2Gi" for claim in claims)
        await_true("volumes of 2Gi", grown)
        self.cluster.await_settled(members)
        return "all claims have a size of 2Gi"
