#!/usr/bin/env python3
"""A whole Kubernetes cluster in namespaces of this machine.

usage: lab.py up DIRECTORY WORKERS IMAGE.tar...   starts it, with these images
       lab.py import DIRECTORY IMAGE.tar...       adds or replaces images
       lab.py kubectl DIRECTORY ARGUMENT...       talks to it
       lab.py down DIRECTORY                      ends it; the logs stay

node-0 always exists. If there are workers, it is reserved for the operator and for clients, which must outlive them.
METASTORE_KUBE, METASTORE_ETCD and METASTORE_KUBE_DNS name the programs; open.sh sets them."""
import functools
import os
import pathlib
import shutil
import subprocess
import sys
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))

import cgroups
import control_plane
import network
from certificates import Certificates
from node import Node
from processes import Processes

from client import Api, in_parallel

NODE_SECONDS = 600
ON_FIRST_NODE = {"nodeSelector": {"kubernetes.io/hostname": "node-0"}, "tolerations": [{"operator": "Exists"}]}
IMAGES_OF_WORKERS = ("pause.tar", "-service.tar", "metastore-operator.tar")


class Lab:
    def __init__(self, directory):
        self.directory = pathlib.Path(directory).resolve()
        self.volumes = self.directory / "volumes"
        self.processes = Processes(self.directory, network.HUB)
        self.certificates = Certificates(self.directory / "pki")
        self.kubeconfig = self.certificates.path("admin.kubeconfig")
        self.nodes = [Node(self.directory, number) for number, _ in enumerate(self.directory.glob("node-*/disk"))]

    @functools.cached_property
    def api(self):
        """Only for a process in the namespace of the hub."""
        return Api(control_plane.SERVER, self.certificates.directory)

    def up(self, workers):
        network.create_hub()
        cgroups.create(network.HUB)
        self.certificates.make(network.ADDRESS, network.API_SERVICE_ADDRESS)
        self.certificates.kubeconfig("admin", control_plane.SERVER)
        control_plane.start(self.processes, pathlib.Path(os.environ["METASTORE_KUBE"]), os.environ["METASTORE_ETCD"],
                            self.certificates, self.directory)
        control_plane.start_dns(self.processes, os.environ["METASTORE_KUBE_DNS"], self.kubeconfig, self.directory)
        self._start_volumes()
        self.nodes = [Node(self.directory, number) for number in range(1 + workers)]
        for node in self.nodes:
            node.install(self.certificates)
            node.power_on()
        for node in self.nodes:
            self._await_node(node)
        if workers:
            self.kubectl("taint", "node", self.nodes[0].name, "clients:NoSchedule")

    def _start_volumes(self):
        self.volumes.mkdir()
        # Nodes see what is mounted below a shared mount after their start.
        subprocess.run(["mount", "--bind", "--make-shared", self.volumes, self.volumes], check=True)
        self.processes.start("volumes", sys.executable, pathlib.Path(__file__).with_name("volumes.py"), self.directory)

    def _await_node(self, node):
        until = time.monotonic() + NODE_SECONDS
        while self.kubectl("wait", "node", node.name, "--for=condition=Ready", check=False).returncode:
            if time.monotonic() > until:
                raise TimeoutError(f"{node.name} did not become ready")
            time.sleep(1)

    def import_images(self, files):
        for file in files:
            nodes = self.nodes if file.endswith(IMAGES_OF_WORKERS) else self.nodes[:1]
            in_parallel(lambda node, file=file: node.ctr("images", "import", file), nodes)

    def kubectl(self, *arguments, check=True, text=None, timeout=120):
        return subprocess.run(self.kubectl_command(*arguments), check=check, capture_output=True, text=True,
                              input=text, timeout=timeout)

    def kubectl_command(self, *arguments):
        return [*network.inside(network.HUB), f"{os.environ['METASTORE_KUBE']}/kubectl",
                f"--kubeconfig={self.kubeconfig}", f"--cache-dir={self.directory / 'kubectl'}", *map(str, arguments)]

    def down(self):
        # A process that waits for a frozen disk cannot be killed.
        for volume in filter(pathlib.Path.is_mount, self.volumes.glob("volume-*")):
            subprocess.run(["fsfreeze", "--unfreeze", volume], check=False, capture_output=True)
        for node in self.nodes:
            node.remove()
        self.processes.stop()
        self.processes.table.unlink(missing_ok=True)
        network.remove(network.HUB)
        cgroups.remove(network.HUB)
        subprocess.run(["umount", "--recursive", "--lazy", self.volumes], check=False, capture_output=True)
        for name in ("etcd", "volumes"):
            shutil.rmtree(self.directory / name, ignore_errors=True)


def main(command, directory, *arguments):
    # No proxy can be reached from the lab.
    os.environ.update(no_proxy="*", NO_PROXY="*")
    lab = Lab(directory)
    if command == "up":
        lab.up(int(arguments[0]))
        lab.import_images(arguments[1:])
    elif command == "import":
        lab.import_images(arguments)
    elif command == "down":
        lab.down()
    elif command == "kubectl":
        os.execvp("nsenter", lab.kubectl_command(*arguments))
    else:
        sys.exit(__doc__)


if __name__ == "__main__":
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    main(*sys.argv[1:])
