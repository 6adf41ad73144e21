"""Installs the charts."""
import json
import subprocess

from cluster import OPERATOR_NAMESPACE, REPOSITORY
from lab import ON_FIRST_NODE


class Helm:
    def __init__(self, lab):
        self.lab = lab

    def run(self, *arguments, values=None):
        return subprocess.run(["helm", f"--kubeconfig={self.lab.kubeconfig}", *arguments],
                              input=json.dumps(values), check=False, capture_output=True, text=True)

    def install_cluster(self, name, spec, seconds):
        spec = {"secureWhenCreated": False, **spec}
        return self.run("upgrade", "--install", name, REPOSITORY / "deploy/helm/metastore", "--values=-", "--wait",
                        f"--timeout={seconds}s", values={"spec": spec})

    def has_operator(self):
        return self.run("status", "operator", "-n", OPERATOR_NAMESPACE).returncode == 0

    def install_operator(self, sources=REPOSITORY, **values):
        answer = self.run(
            "upgrade", "--install", "operator", sources / "deploy/helm/metastore-operator", "-n", OPERATOR_NAMESPACE,
            "--create-namespace", "--values=-", "--wait", "--timeout=10m",
            values={"replicas": 1, **ON_FIRST_NODE, **values})
        assert answer.returncode == 0, answer.stderr
