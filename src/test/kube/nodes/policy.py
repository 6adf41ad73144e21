"""Enforces one network policy with nftables, which the lab's network plugin does not.

It knows only ingress rules with numbered ports and matchLabels. Nodes and the hub are always admitted."""
import concurrent.futures
import contextlib
import threading

import network

NO_TABLE = "add table ip admitted\ndelete table ip admitted\n"


@contextlib.contextmanager
def enforced(store):
    stopped = threading.Event()
    with concurrent.futures.ThreadPoolExecutor(1) as thread:
        following = thread.submit(_follow, store, stopped)
        try:
            yield
        finally:
            stopped.set()
            following.result()


def _follow(store, stopped):
    loaded = None
    try:
        while not stopped.wait(0.5):
            table = _table(store.lab.api, store.get("networkpolicy", store.name)["spec"])
            if table != loaded:
                _load(store.lab, table)
            loaded = table
    finally:
        _load(store.lab, "")


def _load(lab, table):
    for node in lab.nodes[1:]:
        answer = node.run("nft", "-f", "-", text=NO_TABLE + table)
        assert answer.returncode == 0, answer.stderr


def _table(api, policy):
    rules = []
    for rule in policy["ingress"]:
        sources = [network.POD_NETWORK]
        if rule.get("from"):
            sources = [address for peer in rule["from"] for address in _addresses(api, peer)]
        rules += [f"ip saddr {source} tcp dport {port['port']} accept" for source in sources for port in rule["ports"]]
    # This also cuts connections that were open before.
    rules += [f"ip saddr {network.POD_NETWORK} ip daddr {address} ct direction original drop"
              for address in _addresses(api, policy)]
    return "\n".join(["table ip admitted {", "chain pods {", "type filter hook forward priority 0", *rules, "}", "}\n"])


def _addresses(api, peer):
    namespaces = ["default"]
    if "namespaceSelector" in peer:
        namespaces = [found["metadata"]["name"] for found in _select(api, "namespaces", peer["namespaceSelector"])]
    return [pod["status"]["podIP"] for namespace in namespaces
            for pod in _select(api, f"namespaces/{namespace}/pods", peer["podSelector"]) if "podIP" in pod["status"]]


def _select(api, path, selector):
    labels = ",".join(f"{key}={value}" for key, value in selector["matchLabels"].items())
    return api.get(f"/api/v1/{path}", labelSelector=labels)["items"]
