"""A pod with etcdctl and the certificates of some users."""
from lab import ON_FIRST_NODE

CERTIFICATES = "/tls"


class Visitor:
    def __init__(self, cluster, **secrets):
        """Keyword arguments: the secret of each user."""
        self.cluster = cluster
        self.pod = f"visitor-{cluster.name}"
        self.secrets = secrets

    def start(self):
        mounts = [{"name": user, "mountPath": f"{CERTIFICATES}/{user}"} for user in self.secrets]
        volumes = [{"name": user, "secret": {"secretName": secret}} for user, secret in self.secrets.items()]
        self.cluster.apply({
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {"name": self.pod},
            "spec": {
                **ON_FIRST_NODE,
                "securityContext": {"runAsNonRoot": True, "runAsUser": 10001},
                "containers": [{
                    "name": "etcdctl",
                    "image": "localhost/etcdctl:1",
                    "imagePullPolicy": "Never",
                    "volumeMounts": mounts,
                }],
                "volumes": volumes,
                "terminationGracePeriodSeconds": 1,
            },
        })
        self.cluster.await_ready(self.pod)
        return self

    def etcdctl(self, user, *arguments):
        """What etcdctl prints when it succeeds."""
        answer = self._run(user, *arguments)
        assert answer.returncode == 0, answer.stderr
        return answer.stdout

    def refused(self, user, reason, *arguments):
        """Requires that the member refuses the user for this reason; without a user, no certificate is presented."""
        answer = self._run(user, *arguments)
        assert answer.returncode and reason in answer.stderr, (user, arguments, answer.stdout, answer.stderr)

    def _run(self, user, *arguments):
        own = [f"--cert={CERTIFICATES}/{user}/tls.crt", f"--key={CERTIFICATES}/{user}/tls.key"] if user else []
        return self.cluster.lab.kubectl(
            "exec", self.pod, "--", "/etcdctl", f"--endpoints=https://{self.cluster.name}-client.default:2379",
            f"--cacert={CERTIFICATES}/root/ca.crt", *own, *arguments, check=False)
