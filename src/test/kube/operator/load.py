"""Clients in a pod: src/test/go/acknowledged."""
import json
import time
import urllib.request

from lab import ON_FIRST_NODE
from security import USER

PORT = 8080
ANSWER_SECONDS = 120


class Load:
    def __init__(self, cluster, members, *flags):
        self.cluster = cluster
        self.members = members
        self.flags = flags
        self.pod = f"load-{cluster.name}"
        self.address = None

    def start(self):
        name = self.cluster.name
        hosts = [f"https://{name}-{n}.{name}-peers.default.svc:2379" for n in range(self.members)]
        self.cluster.apply({
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {"name": self.pod, "labels": {"app": "load"}},
            "spec": {
                **ON_FIRST_NODE,
                "securityContext": {"runAsNonRoot": True, "runAsUser": 10001},
                "containers": [{
                    "name": "load",
                    "image": "localhost/acknowledged:1",
                    "imagePullPolicy": "Never",
                    "args": [f"--service=https://{name}-client.default.svc:2379",
                             f"--members={','.join(hosts)}", f"--listen=:{PORT}", "--tls=/tls", *self.flags],
                    "volumeMounts": [{"name": "tls", "mountPath": "/tls"}],
                    "readinessProbe": {"tcpSocket": {"port": PORT}, "periodSeconds": 1},
                }],
                "volumes": [{"name": "tls", "secret": {"secretName": f"{name}.{USER}"}}],
            },
        })
        self.cluster.await_ready(self.pod)
        self.address = self.cluster.pod(self.pod)["status"]["podIP"]

    def _call(self, method, path):
        request = urllib.request.Request(f"http://{self.address}:{PORT}{path}", method=method)
        with urllib.request.urlopen(request, timeout=ANSWER_SECONDS) as answer:
            return json.load(answer)

    def report(self, since):
        """What clients saw since that time, in milliseconds since the epoch."""
        return self._call("GET", f"/report?since={since}")

    def stop(self):
        return self._call("POST", "/stop")

    def check(self):
        return self._call("POST", "/check")


def now():
    return int(time.time() * 1000)
