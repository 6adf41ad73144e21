"""Network namespaces: a hub with a bridge for the control plane, and one for each node. No route leaves them."""
import contextlib
import json
import subprocess

HUB = "metastore-lab"
BRIDGE = "nodes"
ADDRESS = "10.244.0.1"
POD_NETWORK = "10.245.0.0/16"
SERVICE_NETWORK = "10.96.0.0/16"
API_SERVICE_ADDRESS = "10.96.0.1"
NODES_MAX = 10


def _ip(namespace, command, check=True):
    return subprocess.run(["ip", "-n", namespace, *command.split()], check=check, capture_output=True).stdout


def _create(namespace):
    subprocess.run(["ip", "netns", "add", namespace], check=True)
    _ip(namespace, "link set lo up")
    subprocess.run([*inside(namespace), "sysctl", "-qw", "net.ipv4.ip_forward=1"], check=True)


def inside(namespace):
    """What to put before a command that is to run there."""
    return ["nsenter", f"--net=/run/netns/{namespace}"]


def create_hub():
    _create(HUB)
    # A bridge without a hardware address takes that of a port, and loses it with that node.
    _ip(HUB, f"link add {BRIDGE} address 02:00:00:00:01:00 type bridge")
    _ip(HUB, f"addr add {ADDRESS}/24 dev {BRIDGE}")
    _ip(HUB, f"link set {BRIDGE} up")


def remove(namespace):
    subprocess.run(["ip", "netns", "del", namespace], check=False, capture_output=True)


class NodeNetwork:
    """The namespace of one node, and its cable to the hub."""

    def __init__(self, number):
        self.number = number
        self.namespace = f"{HUB}-{number}"
        self.address = f"10.244.0.1{number}"
        self.pods = f"10.245.{number}.0/24"
        self.cable = f"node{number}"

    def create(self):
        _create(self.namespace)
        # The other nodes remember the hardware address beyond a reboot.
        _ip(HUB, f"link add {self.cable} up type veth peer name eth0 address 02:00:00:00:00:0{self.number} "
                 f"netns {self.namespace}")
        _ip(HUB, f"route replace {self.pods} via {self.address}")
        _ip(self.namespace, f"addr add {self.address}/24 dev eth0")
        _ip(self.namespace, "link set eth0 up")
        # The node itself reaches services, too: it needs a route before kube-proxy gives it another.
        _ip(self.namespace, f"route add {SERVICE_NETWORK} dev eth0")
        for other in map(NodeNetwork, range(NODES_MAX)):
            if other.number != self.number:
                _ip(self.namespace, f"route add {other.pods} via {other.address}")
        self.connect()

    def remove(self):
        _ip(HUB, f"link del {self.cable}", check=False)
        remove(self.namespace)

    def connect(self):
        _ip(HUB, f"link set {self.cable} master {BRIDGE}")

    def disconnect(self):
        _ip(HUB, f"link set {self.cable} nomaster")

    @contextlib.contextmanager
    def pod_disconnected(self, address):
        link = json.loads(_ip(self.namespace, f"-j route get {address}"))[0]["dev"]
        _ip(self.namespace, f"link set {link} down")
        try:
            yield
        finally:
            _ip(self.namespace, f"link set {link} up")
            _ip(self.namespace, f"route replace {address} dev {link}")

    @contextlib.contextmanager
    def calls_refused(self, port):
        """The node's own programs, such as the kubelet, cannot connect to this port. Pods and other nodes can."""
        nft = [*inside(self.namespace), "nft"]
        subprocess.run([*nft, ("add table ip refused; add chain ip refused own { type filter hook output priority 0; };"
                               f" add rule ip refused own tcp dport {port} reject")], check=True)
        try:
            yield
        finally:
            subprocess.run([*nft, "delete table ip refused"], check=True)

    def plugins(self, address_directory):
        """What the container runtime is told about the network of pods."""
        return {
            "cniVersion": "0.4.0",
            "name": "lab",
            "plugins": [{
                "type": "ptp",
                "ipam": {
                    "type": "host-local",
                    "dataDir": str(address_directory),
                    "ranges": [[{"subnet": self.pods}]],
                    "routes": [{"dst": "0.0.0.0/0"}],
                },
            }],
        }
