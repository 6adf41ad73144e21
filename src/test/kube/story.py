"""A namespace's objects are deleted by mistake, and the store is restored to the second before."""

from __future__ import annotations

import math
import threading
import time
from collections.abc import Callable

import objects
from client import Api, Failure, Gone

NAMESPACE = "shop"
NAMES = [f"settings-{number}" for number in range(5)]
SECONDS = 60


class Informer:
    """Keeps the names at a path as a controller does: it watches, and lists only when told to."""

    def __init__(self, api: Api, path: str) -> None:
        self._api, self._path = api, path
        self.names: frozenset[str] = frozenset()
        self._revision = ""
        self._list()
        threading.Thread(target=self._follow, daemon=True).start()

    def _list(self) -> None:
        listed = self._api.get(self._path)
        self._revision = listed["metadata"]["resourceVersion"]
        self.names = frozenset(thing["metadata"]["name"] for thing in listed["items"])

    def _follow(self) -> None:
        while True:
            try:
                if not self._revision:
                    self._list()
                stream = self._api.watch(self._path, SECONDS, resourceVersion=self._revision)
                for kind, thing in stream:
                    self._revision = thing["metadata"]["resourceVersion"]
                    name = {thing["metadata"]["name"]}
                    self.names = self.names - name if kind == "DELETED" else self.names | name
            except Gone:
                self._revision = ""
            except (Failure, OSError):
                # The store is away.
                time.sleep(0.2)

    def await_names(self, wanted: list[str]) -> None:
        deadline = time.monotonic() + SECONDS
        while self.names != set(wanted):
            if time.monotonic() > deadline:
                raise Failure(f"the watch shows {sorted(self.names)}, not {wanted}")
            time.sleep(0.05)


def tell(api: Api, restore: Callable[[int], None]) -> None:
    """`restore` takes the store back to a time, in seconds since 1970."""
    namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}}
    api.create("/api/v1/namespaces", namespace)
    path = objects.path_of(NAMESPACE, "configmaps")
    informer = Informer(api, path)
    created = [api.create(path, objects.config_map(name)) for name in NAMES]
    informer.await_names(NAMES)
    # A busy agent may miss the mark of one second.
    good = math.ceil(time.time()) + 2
    time.sleep(good - time.time())
    api.call("DELETE", path).expect(200)
    informer.await_names([])
    restore(good)
    informer.await_names(NAMES)
    found = api.get(path)["items"]
    if list(map(objects.fingerprint, found)) != list(map(objects.fingerprint, created)):
        raise Failure("the restored objects have another uid or resourceVersion")
