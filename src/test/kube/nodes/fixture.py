"""What one case works with. Afterwards, it checks each watched cluster, and leaves the lab fit for the next case."""
import contextlib

from cluster import OPERATOR_NAMESPACE, await_true
from helm import Helm
from store import WAIT_SECONDS, Store, conditions
from witness import Witness

OPERATOR_LABEL = "lab.metastore.io/operator"


class Fixture:
    def __init__(self, lab, shared_name):
        self.lab = lab
        self.helm = Helm(lab)
        self.shared_store = Store(lab, shared_name)
        self.kubectl = self.shared_store.kubectl
        self.stores = []
        self.kept = None
        self.objects = []
        self.touched_nodes = set()
        self.afterwards = contextlib.ExitStack()

    def __enter__(self):
        if not self.helm.has_operator():
            self.helm.install_operator()
        return self

    def __exit__(self, failure, *_):
        passed = False
        try:
            if not failure:
                self._verify()
                passed = True
        finally:
            with self.afterwards:
                self._clean_up(passed)

    def shared(self, keep=True, watched=True):
        """Three watched members on three nodes. With keep, they stay for the next case, unless this one fails."""
        store = self.shared_store
        self.kept = store if keep else None
        self.stores.append(store)
        store.create(spread="Nodes")
        store.await_healthy()
        return self.watch(store) if watched else store

    def store(self, name):
        """A cluster that the case creates itself."""
        self.stores.append(Store(self.lab, name))
        return self.stores[-1]

    def create(self, name, **spec):
        store = self.store(name)
        store.create(**spec)
        store.await_healthy()
        return self.watch(store)

    @staticmethod
    def watch(store):
        store.witness = Witness(store)
        store.witness.start()
        return store

    def delete_afterwards(self, *objects):
        self.objects += objects

    def claim(self, name):
        self.shared_store.create_claim(name)
        self.delete_afterwards(f"pvc/{name}")
        return name

    def move_operator(self, nodes):
        """Runs as many replicas on these nodes, with the chart's tolerations. Their successors may use node-0."""
        names = [node.name for node in nodes]
        self.afterwards.callback(self.helm.install_operator)
        self.kubectl("label", "nodes", "--all", f"{OPERATOR_LABEL}-")
        self.kubectl("label", "nodes", *names, f"{OPERATOR_LABEL}=allowed")
        self.helm.install_operator(replicas=len(nodes), nodeSelector={OPERATOR_LABEL: "allowed"},
                                   tolerations=[{"key": "clients", "operator": "Exists"}])

        def moved():
            places = {pod["metadata"]["name"]: pod["spec"]["nodeName"] for pod in self.shared_store.operator_pods()}
            return set(places.values()) <= set(names) and self.shared_store.operator_leader() in places
        await_true(f"the operator runs only on {names}", moved, WAIT_SECONDS)
        self.kubectl("label", "nodes", self.lab.nodes[0].name, f"{OPERATOR_LABEL}=allowed")

    def power_off(self, node):
        self.touched_nodes.add(node)
        node.power_off()

    def disconnect(self, node):
        self.touched_nodes.add(node)
        node.network.disconnect()

    def cordon(self, node):
        self.touched_nodes.add(node)
        self.kubectl("cordon", node.name)

    def bring_back(self, *nodes):
        for node in nodes:
            if not node.is_on():
                node.power_on()
            node.network.connect()
        for node in nodes:
            await_true(f"{node.name} is registered", lambda node=node: self.kubectl("uncordon", node.name))
            await_true(f"{node.name} takes pods", lambda node=node: self._takes_pods(node))
            self.touched_nodes.discard(node)

    def _takes_pods(self, node):
        found = self.shared_store.get("node", node.name)
        return conditions(found)["Ready"]["status"] == "True" and not found["spec"].get("taints")

    def _verify(self):
        for store in self.stores:
            if store.witness:
                store.await_healthy()
                store.witness.verify()

    def _clean_up(self, passed):
        for store in self.stores:
            if store.witness:
                store.witness.close()
        if not passed:
            for store in self.stores:
                store.describe()
            print(self.lab.kubectl(
                "-n", OPERATOR_NAMESPACE, "logs", "deployment/metastore-operator", "--tail=15", check=False).stdout)
        self.bring_back(*self.touched_nodes)
        if self.objects:
            self.kubectl("delete", *self.objects, "--ignore-not-found", "--wait=false")
        for store in self.stores:
            if not passed or store is not self.kept:
                store.delete()
