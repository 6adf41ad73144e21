"""A node: containerd with runc, kubelet and kube-proxy, in namespaces of their own."""
import json
import os
import pathlib
import shutil
import signal
import subprocess
import time

import cgroups
import control_plane
import network
from processes import Processes

PAUSE_IMAGE = "localhost/pause:1"
# Nothing else of the machine's environment reaches a node, such as a proxy.
ENVIRONMENT = ("env", "-i", "PATH=/usr/sbin:/usr/bin:/sbin:/bin")


class Node:
    boot = pathlib.Path(__file__).resolve().with_name("boot.sh")

    def __init__(self, lab_directory, number, name=None):
        self.name = name or f"node-{number}"
        self.zone = "zone-" + "cab"[number % 3]
        self.home = lab_directory / self.name
        self.socket = self.home / "containerd.sock"
        self.network = network.NodeNetwork(number)
        self.processes = Processes(self.home, self.network.namespace)

    def install(self, certificates):
        certificates.make_for_node(self.name, self.network.address)
        serving = {"tlsCertFile": str(certificates.path(f"{self.name}.crt")),
                   "tlsPrivateKeyFile": str(certificates.path(f"{self.name}.key"))}
        self._write({
            "kubeconfig": certificates.kubeconfig(self.name, control_plane.SERVER).read_text(),
            "kubelet.json": json.dumps(self._kubelet(certificates.path("ca.crt")) | serving),
            "proxy.json": json.dumps(self._proxy(certificates)),
        })

    def _write(self, settings):
        """Writes these files, and those that every node has."""
        for directory in ("disk", "plugins"):
            (self.home / directory).mkdir(exist_ok=True)
        files = settings | {
            "resolv.conf": f"nameserver {network.ADDRESS}\nsearch cluster.local\noptions ndots:5\n",
            "plugins/lab.conflist": json.dumps(self.network.plugins(self.home / "disk/addresses")),
            "containerd.toml": self._containerd(),
        }
        for name, text in files.items():
            (self.home / name).write_text(text)

    def is_on(self):
        return self._first_process() is not None

    def power_on(self):
        self.network.create()
        cgroups.create(self.network.namespace)
        self.processes.start(
            "node", "unshare", "--mount", "--propagation=slave", "--uts", "--pid", "--fork", "--kill-child",
            "--mount-proc", *ENVIRONMENT, self.boot, self.home, self.network.address, self.zone,
            os.environ["METASTORE_KUBE"])

    def power_off(self):
        """All processes end at once, and no connection is closed. What they have written stays, synced or not."""
        self.network.remove()
        cgroups.thaw(self.network.namespace)
        if first := self._first_process():
            os.kill(first, signal.SIGKILL)
        while self.is_on():
            time.sleep(0.1)
        cgroups.remove(self.network.namespace)

    def remove(self):
        """Only the logs and the settings stay."""
        self.power_off()
        shutil.rmtree(self.home / "disk", ignore_errors=True)

    def run(self, *command, text=None):
        """Runs a program of the machine on this node, where it reaches services by their names."""
        return subprocess.run(self.inside(*command), input=text, check=False, capture_output=True, text=True)

    def inside(self, *command):
        return ["nsenter", f"--target={self._first_process()}", "--net", "--mount", *ENVIRONMENT, *map(str, command)]

    def ctr(self, *arguments):
        subprocess.run(["ctr", "-a", self.socket, "-n", "k8s.io", *arguments], check=True, stdout=subprocess.DEVNULL)

    def tag(self, image, tag):
        self.ctr("images", "tag", "--force", f"docker.io/{image}", f"docker.io/{image.rpartition(':')[0]}:{tag}")

    def _first_process(self):
        """The child of unshare. The kernel ends all other processes of the node with it."""
        for _, parent in self.processes.started():
            if child := subprocess.run(["pgrep", "-P", str(parent)], check=False, capture_output=True).stdout:
                return int(child)
        return None

    def _containerd(self):
        # No AppArmor and no lowering of OOM scores: the machine may itself be a container.
        return f'''version = 2
root = "{self.home}/disk/containerd"
disabled_plugins = ["io.containerd.snapshotter.v1.btrfs", "io.containerd.snapshotter.v1.zfs",
    "io.containerd.snapshotter.v1.devmapper", "io.containerd.internal.v1.opt",
    "io.containerd.internal.v1.tracing"]
[grpc]
  address = "{self.socket}"
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "{PAUSE_IMAGE}"
  stream_server_address = "127.0.0.1"
  disable_apparmor = true
  restrict_oom_score_adj = true
  netns_mounts_under_state_dir = true
  [plugins."io.containerd.grpc.v1.cri".cni]
    bin_dir = "/usr/lib/cni"
    conf_dir = "{self.home}/plugins"
'''

    def _kubelet(self, authority):
        return {
            "apiVersion": "kubelet.config.k8s.io/v1beta1",
            "kind": "KubeletConfiguration",
            "address": self.network.address,
            "authentication": {"anonymous": {"enabled": False}, "webhook": {"enabled": False},
                               "x509": {"clientCAFile": str(authority)}},
            "authorization": {"mode": "AlwaysAllow"},
            "containerRuntimeEndpoint": f"unix://{self.socket}",
            "cgroupDriver": "cgroupfs",
            "cgroupRoot": f"/{self.network.namespace}",
            "failCgroupV1": False,
            "failSwapOn": False,
            "oomScoreAdj": 0,
            "makeIPTablesUtilChains": False,
            "clusterDomain": "cluster.local",
            "clusterDNS": [network.ADDRESS],
            # A changed secret reaches its pods within this time, instead of a minute.
            "syncFrequency": "15s",
            # The node shares the machine: what others use of it is no reason to evict anything.
            "evictionHard": {"memory.available": "100Mi", "nodefs.available": "1%",
                             "imagefs.available": "1%", "nodefs.inodesFree": "1%"},
            "imageGCHighThresholdPercent": 100,
            "imageGCLowThresholdPercent": 99,
            "podLogsDir": str(self.home / "log/pods"),
            "volumePluginDir": "/run/volume-plugins",
        }

    @staticmethod
    def _proxy(certificates):
        return {
            "apiVersion": "kubeproxy.config.k8s.io/v1alpha1",
            "kind": "KubeProxyConfiguration",
            "mode": "nftables",
            "clientConnection": {"kubeconfig": str(certificates.path("admin.kubeconfig"))},
            "clusterCIDR": network.POD_NETWORK,
            "oomScoreAdj": 0,
            # Leaves the machine's own limits alone.
            "conntrack": {"maxPerCore": 0, "min": 0, "tcpEstablishedTimeout": "0s", "tcpCloseWaitTimeout": "0s"},
        }
