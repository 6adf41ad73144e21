"""Three nodes whose certificates and static pods kubeadm has written, an S3 server, and the administrator's own machine."""
import base64
import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import time
import urllib.request

import archive
import base_image
import cgroups
import network
from client import Api, Failure, in_parallel
from node import ENVIRONMENT, Node
from processes import Processes

S3 = f"http://{network.ADDRESS}:9000"
SECONDS_MAX = 900
PROGRAMS = ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler")
SHARED_KEYS = "ca.crt ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key etcd/ca.crt etcd/ca.key"


def output_of(command, **options):
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=SECONDS_MAX,
                          check=False, **options)
    if done.returncode:
        raise Failure(f"{command[-1]}\nended with {done.returncode}:\n{done.stdout}")
    return done.stdout


def until(what, condition):
    """Returns the first true result of a condition, which may fail before that."""
    end, last = time.monotonic() + SECONDS_MAX, None
    while time.monotonic() < end:
        try:
            if last := condition():
                return last
        except (Failure, OSError) as failure:
            last = failure
        time.sleep(2)
    raise Failure(f"waited in vain until {what}: {last}")


class ControlNode(Node):
    boot = pathlib.Path(__file__).resolve().with_name("boot.sh")

    def __init__(self, directory, number):
        super().__init__(directory, number, f"cp{number}")
        self.peer_url = f"https://{self.network.address}:2380"

    def prepare(self, version, members):
        kubelet = self._kubelet("/etc/kubernetes/pki/ca.crt") | {"staticPodPath": "/etc/kubernetes/manifests"}
        own = {"kind": "InitConfiguration", "localAPIEndpoint": {"advertiseAddress": self.network.address},
               "nodeRegistration": {"name": self.name, "criSocket": f"unix://{self.socket}"}}
        initial = ",".join(f"{member.name}={member.peer_url}" for member in members)
        cluster = {"kind": "ClusterConfiguration", "kubernetesVersion": version, "imageRepository": "localhost",
                   "etcd": {"local": {"imageTag": "3.6.0", "extraArgs": [{"name": "initial-cluster", "value": initial}]}}}
        settings = "\n---\n".join(json.dumps(part | {"apiVersion": "kubeadm.k8s.io/v1beta4"}) for part in (own, cluster))
        self._write({"kubelet.json": json.dumps(kubelet), "kubeadm.yaml": settings})
        (self.home / "kubeconfig").symlink_to("/etc/kubernetes/kubelet.conf")

    def login(self):
        """What to put before a script, as with ssh."""
        return ["nsenter", f"--target={self._first_process()}", "--net", "--mount", "--pid", "--uts", *ENVIRONMENT, "bash", "-c"]

    def shell(self, script, text=None):
        return output_of([*self.login(), "set -e\n" + script], input=text)

    def kubeadm(self, words):
        return self.shell(f"{shutil.which('kubeadm')} {words} --config {self.home}/kubeadm.yaml")

    def signal_etcd(self, name):
        """Finds the process by the port that it has in the network of this node."""
        process = re.search(r"pid=(\d+)", self.shell("ss -Hltnp sport 2380"))[1]
        self.shell(f"kill -{name} {process}")

    def metrics(self, name, port=2388):
        """The values of a metric of its agent."""
        with urllib.request.urlopen(f"http://{self.network.address}:{port}/metrics", timeout=10) as page:
            found = re.findall(rf"^metastore_{name}(?:{{.*}})? (\S+)", page.read().decode(), re.MULTILINE)
        return [float(value) for value in found]


class Premises:
    def __init__(self, lab):
        self.lab = lab
        self.directory = lab / "run"
        self.desk = self.directory / "desk"
        self.processes = Processes(self.directory, network.HUB)
        self.nodes = [ControlNode(self.directory, number) for number in (1, 2, 3)]
        self.environment = os.environ | {"HOME": str(self.desk), "KUBECONFIG": str(self.desk / "kubeconfig"), "TZ": "UTC",
                                         "PATH": f"{self.desk}:{os.environ['PATH']}"}
        self.api = None

    def up(self):
        cgroups.create(network.HUB)
        for name in ("share/etcd", "buckets/backups", "desk"):
            (self.directory / name).mkdir(parents=True)
        self.processes.start("s3", "minio", "server", "--address", S3.removeprefix("http://"), self.directory / "buckets",
                             env={"MINIO_ROOT_USER": "your-key-id", "MINIO_ROOT_PASSWORD": "your-secret-key",
                                  "MINIO_UPDATE": "off", "MINIO_BROWSER": "off", "HOME": str(self.directory)})
        version = re.match(r"v[\d.]+", output_of(["kubeadm", "version", "-o", "short"]))[0]
        images = [self._image(name, "3.6.0" if name == "etcd" else version) for name in PROGRAMS]
        for node in self.nodes:
            node.prepare(version, self.nodes)
            node.power_on()
        in_parallel(lambda node: self._load(node, images), self.nodes)
        self._start_control_plane()
        self._furnish_desk()
        until("the nodes are ready", lambda: self.shell("kubectl wait node cp1 cp2 cp3 --for condition=Ready"))
        self.shell("""kubectl label nodes --all node-role.kubernetes.io/control-plane=
                      kubectl taint nodes --all node-role.kubernetes.io/control-plane:NoSchedule""")

    def _image(self, program, tag):
        file, root = self.lab / f"images/{program}.tar", self.directory / program
        if not file.exists():
            (root / "bin").mkdir(parents=True)
            shutil.copy(shutil.which(program), root / "bin")
            # The programs of conda-forge need the loader of the C library.
            output_of(["cp", "--parents", *base_image.needed_libraries([shutil.which("true")]), root])
            archive.write(file, f"localhost/{program}:{tag}", root)
            shutil.rmtree(root)
        return file

    def _load(self, node, images):
        until("containerd listens", node.socket.exists)
        for file in (*images, self.lab / "images/pause.tar", self.lab / "images/metastore-service.tar"):
            node.ctr("images", "import", file)
        image = "metastore-service:" + self.package("*.deb").name.split("_")[1]
        node.ctr("images", "tag", f"docker.io/metastore/{image}", f"registry.example.com/{image}")

    def package(self, pattern):
        return next((self.lab / "packages").glob(pattern))

    def _start_control_plane(self):
        first, *others = self.nodes
        first.kubeadm("init phase certs all")
        keys = first.shell(f"tar -C /etc/kubernetes/pki -c {SHARED_KEYS} | base64")
        for node in others:
            node.shell("mkdir /etc/kubernetes/pki; base64 -d | tar -C /etc/kubernetes/pki -x", keys)
            node.kubeadm("init phase certs all")
        for phase in ("kubeconfig all", "etcd local", "control-plane apiserver"):
            for node in self.nodes:
                node.kubeadm(f"init phase {phase}")
        # Further ones would only wait for their lease, and take time from the few cores.
        for program in ("controller-manager", "scheduler"):
            first.kubeadm(f"init phase control-plane {program}")

    def _furnish_desk(self):
        output_of(["tar", "-C", self.desk, "--strip-components=1", "-xf", self.package("*-linux-*.tar.gz")])
        logins = "".join(f'root@{node.name}) exec {shlex.join(node.login())} "$2" ;;\n' for node in self.nodes)
        (self.desk / "ssh").write_text(f"#!/bin/sh\ncase $1 in\n{logins}*) exit 255 ;;\nesac\n")
        (self.desk / "ssh").chmod(0o755)
        config = self.nodes[0].shell("cat /etc/kubernetes/super-admin.conf")
        (self.desk / "kubeconfig").touch(0o600)
        (self.desk / "kubeconfig").write_text(config)
        for file, field in (("ca.crt", "certificate-authority"), ("admin.crt", "client-certificate"), ("admin.key", "client-key")):
            (self.desk / file).write_bytes(base64.b64decode(re.search(rf"{field}-data: (\S+)", config)[1]))
        self.api = Api(f"https://{self.nodes[0].network.address}:6443", self.desk)

    def shell(self, script, text=None):
        """Runs a script on the administrator's machine, until a command fails."""
        return output_of(["bash", "-eo", "pipefail", "-c", script], cwd=self.desk, env=self.environment, input=text)

    def down(self):
        for node in self.nodes:
            node.remove()
        self.processes.stop()
        cgroups.remove(network.HUB)
