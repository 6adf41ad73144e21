"""The cache of a controller, as client-go keeps it."""
import threading
import time

from client import Failure, Gone


def essence(thing):
    """An object without what differs between a list, a watch and kubectl."""
    return {field: thing["metadata"][field] for field in ("uid", "resourceVersion")} | {"data": thing.get("data")}


def by_name(listed):
    return {thing["metadata"]["name"]: essence(thing) for thing in listed["items"]}


class Informer:
    """Resumes its watch after every failure, and lists again only if the server says that its revision is gone."""

    def __init__(self, api, path):
        self.api, self.path = api, path
        self._list()
        threading.Thread(target=self._follow, daemon=True).start()

    def _list(self):
        listed = self.api.get(self.path)
        self.objects, self.version = by_name(listed), listed["metadata"]["resourceVersion"]

    def _follow(self):
        while True:
            try:
                self._watch()
            except (Failure, OSError):
                time.sleep(1)

    def _watch(self):
        try:
            for kind, thing in self.api.watch(self.path, 30, resourceVersion=self.version):
                name, self.version = thing["metadata"]["name"], thing["metadata"]["resourceVersion"]
                others = {other: known for other, known in self.objects.items() if other != name}
                self.objects = others if kind == "DELETED" else others | {name: essence(thing)}
        except Gone:
            self._list()
