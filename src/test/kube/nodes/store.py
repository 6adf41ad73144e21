"""A cluster of members as its administrator handles it."""
import contextlib
import json
import os
import pathlib
import re
import subprocess
import tempfile

from client import Failure
from cluster import Cluster, await_true
from security import AUTH

WAIT_SECONDS = 300
# Members live for minutes and share two cores, so Java's second compiler would cost more than it saves.
JAVA_OPTIONS = "-XX:TieredStopAtLevel=1"
SPEC = {
    "replicas": 3,
    "tls": {},
    "auth": AUTH,
    "storage": {"size": "1Gi"},
    "resources": {"requests": {"cpu": "100m", "memory": "256Mi"}, "limits": {"memory": "1Gi"}},
    "pod": {
        "javaOptions": JAVA_OPTIONS,
        # Kubernetes evicts the pods of a dead node after five minutes, which is before a usual replaceAfter.
        "tolerations": [{"key": "node.kubernetes.io/unreachable", "effect": "NoExecute", "tolerationSeconds": 10}],
    },
}


def conditions(resource):
    return {condition["type"]: condition for condition in resource.get("status", {}).get("conditions", [])}


class Store(Cluster):
    witness = None

    def create(self, **spec):
        self.apply_resource("MetaStoreCluster", self.name, {**SPEC, **spec})

    def apply_resource(self, kind, name, spec):
        self.apply({"apiVersion": "metastore.io/v1alpha1", "kind": kind, "metadata": {"name": name}, "spec": spec})

    def delete(self):
        """With all that would outlive the resource."""
        self.kubectl("delete", "msc", self.name, "--ignore-not-found")
        self.kubectl("delete", "sts,msb,job,pod,pvc,secret", "-l", f"app.kubernetes.io/instance={self.name}",
                     "--grace-period=1")

    @contextlib.contextmanager
    def changed(self, spec):
        """Takes the change back afterwards, unless the case fails and has to be described."""
        before = self.get("msc", self.name)["spec"]
        self.patch(spec)
        yield
        self.kubectl("patch", "msc", self.name, "--type=json", "-p",
                     json.dumps([{"op": "replace", "path": "/spec", "value": before}]))

    def condition(self, kind):
        return conditions(self.get("msc", self.name))[kind]

    def await_condition(self, kind, status, pattern=""):
        """Waits for that status of the present specification, and for the pattern in "reason: message"."""
        def holds():
            resource = self.get("msc", self.name)
            found = conditions(resource)[kind]
            assert resource["status"]["observedGeneration"] == resource["metadata"]["generation"], "not observed"
            assert found["status"] == status and re.search(pattern, f"{found['reason']}: {found['message']}"), found
            return found
        return await_true(f"{self.name} has {kind}={status} {pattern}", holds, WAIT_SECONDS)

    def await_step(self, pattern):
        await_true(f"the step {pattern}", lambda: re.search(pattern, self.status()["step"]), WAIT_SECONDS)

    def await_healthy(self):
        self.await_condition("Progressing", "False")
        self.await_condition("Ready", "True")

    def await_replaced(self, pod, member):
        def replaced():
            return any(m["pod"] == pod and m["id"] != member and m["healthy"] and not m["learner"]
                       for m in self.status()["members"])
        await_true(f"a new voter in {pod}", replaced, WAIT_SECONDS)

    def restarted_since(self, starts):
        now = self.starts()
        return [pod for pod, start in starts.items() if now.get(pod) != start]

    def give_up(self, pod):
        """The manual's command for a member whose volume is lost."""
        self.kubectl("delete", f"pvc/data-{pod}", f"pod/{pod}", "--wait=false")

    def volume(self, claim):
        return self.lab.volumes / self.get("pvc", claim)["spec"]["volumeName"]

    def capacities(self):
        claims = self.listed("pvc", f"app.kubernetes.io/instance={self.name}")
        return [claim["status"]["capacity"]["storage"] for claim in claims]

    def credentials(self, user="root"):
        return {file: self.secret_text(f"{self.name}.{user}", file) for file in ("ca.crt", "tls.crt", "tls.key")}

    def etcdctl(self, *arguments, pod=None, credentials=None, text=None):
        """What etcdctl prints, over a new connection to the service or to one pod."""
        with self._etcdctl(pod, credentials) as program:
            answer = self.lab.nodes[0].run(*program, *arguments, text=text)
        if answer.returncode:
            raise Failure(f"etcdctl {' '.join(arguments)}: {answer.stderr.strip()[-400:]}")
        return answer.stdout.strip()

    @contextlib.contextmanager
    def open_watch(self, *arguments):
        """Runs etcdctl watch through the service, and yields the file with its output and errors."""
        output = self.lab.directory / f"watch-{self.name}.log"
        with self._etcdctl() as program, output.open("w") as file:
            command = self.lab.nodes[0].inside(*program, "watch", *arguments)
            with subprocess.Popen(command, stdout=file, stderr=file) as watch:
                try:
                    yield output
                finally:
                    watch.kill()

    @contextlib.contextmanager
    def _etcdctl(self, pod=None, credentials=None):
        host = f"{pod}.{self.name}-peers" if pod else f"{self.name}-client"
        with tempfile.TemporaryDirectory(dir=self.lab.directory) as files:
            for name, content in (credentials or self.credentials()).items():
                pathlib.Path(files, name).write_text(content)
            yield [os.environ["METASTORE_ETCDCTL"], f"--endpoints=https://{host}.default.svc:2379", "--dial-timeout=5s",
                   "--command-timeout=20s", f"--cacert={files}/ca.crt", f"--cert={files}/tls.crt",
                   f"--key={files}/tls.key"]

    @contextlib.contextmanager
    def frozen_disk(self, pod):
        """Each write to the pod's volume hangs. It must have the class ext4."""
        volume = self.volume(f"data-{pod}")
        assert volume.is_mount(), "this would freeze the file system of the machine"
        subprocess.run(["fsfreeze", "--freeze", volume], check=True)
        try:
            yield
        finally:
            subprocess.run(["fsfreeze", "--unfreeze", volume], check=True)

    def fill(self, megabytes):
        for number in range(megabytes):
            self.etcdctl("put", f"bulk/{number}", text=os.urandom(500_000).hex())

    def describe(self):
        print(self.lab.kubectl("get", "pods,pvc", "-o", "wide", "-l", f"app.kubernetes.io/instance={self.name}").stdout)
        for pod in self.starts():
            print(f"{pod}:\n{self.lab.kubectl('logs', pod, '--tail=10', '--request-timeout=5s', check=False).stdout}")
