"""Stores pods of 2 KiB in the two formats of Kubernetes, for searches."""

import base64
import http.client
import json
import random
from collections.abc import Callable

from members import Failure

NODES = 100
APPS = ["web", "db", "cache", "batch"]
KEYS_IN_A_TRANSACTION = 100


def pod(number: int) -> tuple[dict[str, str], str, list[tuple[str, str]]]:
    """Its labels, its node, and the variables of its container, which make up its size."""
    noise = random.Random(number)
    labels = {"app": APPS[number // NODES % len(APPS)], "pod-template-hash": f"{noise.getrandbits(40):010x}", "tier": "backend"}
    return labels, f"n{number % NODES}", [(f"SETTING_{each}", f"{noise.getrandbits(192):048x}") for each in range(28)]


def as_json(number: int) -> bytes:
    labels, node, variables = pod(number)
    container = {"name": "main", "image": "web:1", "env": [{"name": name, "value": value} for name, value in variables[:23]]}
    return json.dumps({
        "apiVersion": "v1", "kind": "Pod", "metadata": {"name": f"pod-{number}", "namespace": "default", "labels": labels},
        "spec": {"containers": [container], "nodeName": node}, "status": {"phase": "Running"}}, separators=(",", ":")).encode()


def field(number: int, *parts: bytes | str) -> bytes:
    """A field of protobuf with a length. Number and length must be small enough for one and two bytes."""
    content = b"".join(part.encode() if isinstance(part, str) else part for part in parts)
    size = len(content)
    return bytes([number << 3 | 2, *([size] if size < 128 else [size & 127 | 128, size >> 7])]) + content


def as_protobuf(number: int, other_node: str = "") -> bytes:
    labels, node, variables = pod(number)
    metadata = field(1, field(1, f"pod-{number}"), field(3, "default"),
                     *(field(11, field(1, name), field(2, value)) for name, value in labels.items()))
    container = field(2, field(1, "main"), field(2, "web:1"),
                      *(field(7, field(1, name), field(2, value)) for name, value in variables))
    raw = field(2, metadata, field(2, container, field(10, other_node or node)), field(3, field(1, "Running")))
    return b"k8s\0" + field(1, field(1, "v1"), field(2, "Pod")) + raw


FORMATS: dict[str, Callable[[int], bytes]] = {"protobuf": as_protobuf, "json": as_json}


def store(address: str, prefix: str, count: int, encode: Callable[[int], bytes]) -> None:
    connection = http.client.HTTPConnection(address, timeout=60)
    for first in range(0, count, KEYS_IN_A_TRANSACTION):
        puts = [{"request_put": {"key": base64.b64encode(f"{prefix}pod-{number}".encode()).decode(),
                                 "value": base64.b64encode(encode(number)).decode()}}
                for number in range(first, min(count, first + KEYS_IN_A_TRANSACTION))]
        connection.request("POST", "/v3/kv/txn", json.dumps({"success": puts}))
        response = connection.getresponse()
        text = response.read()
        if response.status != 200:
            raise Failure(f"storing pods has failed: {text[:300]!r}")
    connection.close()


def wanted(count: int) -> int:
    """How many of them have the first app and are on the node n7."""
    return len(range(7, count, NODES * len(APPS)))
