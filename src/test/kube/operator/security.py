"""Who gets in, and how certificates change."""
import json
import ssl

from authority import Authority
from cluster import await_true
from handshake import alert
from visitor import Visitor

USER = "load"
CLIENT_PORT = 2379
PEER_PORT = 2380
ROLE = {"name": USER, "permissions": [{"access": "readwrite", "prefix": f"{USER}/"}]}
AUTH = {"roles": [ROLE], "users": [{"name": USER, "roles": [USER]}]}


class Security:
    def __init__(self, cluster):
        self.cluster = cluster
        self.authority = f"{cluster.name}-ca"
        self.members = f"{cluster.name}-tls"

    def strangers(self):
        """Requests of those who may not make them."""
        self._check_alerts()
        self._create_secret("nobody", *self._authority().issue("nobody"))
        name = self.cluster.name
        visitor = Visitor(self.cluster, root=f"{name}.root", load=f"{name}.{USER}", nobody="nobody").start()
        visitor.refused("nobody", "permission denied", "get", f"{USER}/")
        visitor.refused(USER, "permission denied", "put", "other", "x")
        visitor.refused(USER, "permission denied", "user", "list")
        assert visitor.etcdctl("root", "user", "list").split() == [USER, "root"]
        self._check_policy()
        return ("rejected: connections without a certificate or with one of another authority; requests of an unknown "
                f"user; the user `{USER}` outside its keys, as an administrator and on the peer port. The network "
                "policy allows only members to connect to the peer port")

    def _check_alerts(self):
        lab = self.cluster.lab
        foreign = lab.certificates.path("admin.crt"), lab.certificates.path("admin.key")
        own = lab.directory / f"{USER}.crt", lab.directory / f"{USER}.key"
        for file, key in zip(own, ("tls.crt", "tls.key")):
            file.write_text(self.cluster.secret_text(f"{self.cluster.name}.{USER}", key))
        address = self.cluster.pod(self.cluster.leader())["status"]["podIP"]
        assert alert((address, CLIENT_PORT), *own) is None
        for port, certificate in ((CLIENT_PORT, ()), (CLIENT_PORT, foreign),
                                  (PEER_PORT, ()), (PEER_PORT, foreign), (PEER_PORT, own)):
            assert "CERTIFICATE" in str(alert((address, port), *certificate)), (port, certificate)

    def _check_policy(self):
        policy = self.cluster.get("networkpolicy", self.cluster.name)["spec"]
        assert policy["policyTypes"] == ["Ingress"], policy
        for rule in policy["ingress"]:
            if any(port["port"] == PEER_PORT for port in rule["ports"]):
                assert [source["podSelector"] for source in rule["from"]] == [policy["podSelector"]], policy

    def renew(self):
        """The certificate of the members expires soon. The operator looks at it when the specification changes."""
        pods = self.cluster.starts()
        aged = self._authority().shorten(
            self.cluster.secret_text(self.members, "tls.crt"), self.cluster.secret_text(self.members, "tls.key"))
        self._replace(aged)
        self.cluster.patch({"auth": {**AUTH, "users": [*AUTH["users"], {"name": "audit", "roles": [USER]}]}})
        await_true("a renewed certificate", lambda: self.cluster.secret_text(self.members, "tls.crt") != aged)
        renewed = ssl.PEM_cert_to_DER_cert(self.cluster.secret_text(self.members, "tls.crt"))
        for pod in pods:
            address = self.cluster.pod(pod)["status"]["podIP"], CLIENT_PORT
            await_true(f"its use by {pod}", lambda there=address: ssl.PEM_cert_to_DER_cert(
                ssl.get_server_certificate(there)) == renewed)
        assert self.cluster.starts() == pods
        return "the operator renewed it; all members present the new one to clients, and no pod restarted"

    def _authority(self):
        return Authority(self.cluster.secret_text(self.authority, "tls.crt"),
                         self.cluster.secret_text(self.authority, "tls.key"))

    def _create_secret(self, name, certificate, key):
        self.cluster.apply({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name},
                            "stringData": {"tls.crt": certificate, "tls.key": key}})

    def _replace(self, certificate):
        self.cluster.kubectl("patch", "secret", self.members, "--type=merge", "-p",
                             json.dumps({"stringData": {"tls.crt": certificate}}))
