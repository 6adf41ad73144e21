"""A second client, who makes the same changes in both sets of a pair. Nothing of that may be taken back."""

import time

from cluster import VERSIONS, path
from shop import RBAC, binding, deployment_spec
from workloads import template

PREFIX = "other-"
MANAGER = "colleague"
# By kind: the fields of an object with a name and a text.
FIELDS = {
    "ConfigMap": lambda _, text: {"data": {"text": text}},
    "Secret": lambda _, text: {"stringData": {"text": text}},
    "Deployment": lambda name, text: {"spec": deployment_spec(name, text)},
    "RoleBinding": lambda _, text: binding(text, "admin"),
    "Job": lambda name, _: {"spec": {"template": template(name, restartPolicy="Never")}},
}


def write(space, kind, name, text, labels, manager=MANAGER):
    """Creates or replaces an object."""
    body = {"apiVersion": VERSIONS.get(kind, RBAC), "kind": kind, "metadata": {"name": name, "labels": labels}, **FIELDS[kind](name, text)}
    answer = space.api.call("POST", collection(space, kind), body, fieldManager=manager)
    if answer.status == 409:
        answer = space.api.call("PUT", f"{collection(space, kind)}/{name}", body, fieldManager=manager)
    answer.expect(200, 201)


def collection(space, kind):
    return path(kind, space.name) if kind in VERSIONS else f"/apis/{RBAC}/namespaces/{space.name}/{kind.lower()}s"


class Chore:
    """Creates, changes or deletes one object."""

    def __init__(self, shops, phase, verb, chance):
        self.verb = verb
        self.kind = chance.choice([kind for kind in FIELDS if (kind, verb) != ("Job", "change")])
        self.name = f"{PREFIX}{phase}-{verb}"
        side = chance.randrange(2)
        self.spaces = chance.sample([shop.spaces[side] for shop in shops], 2)
        self.labels = shops[0].style.common_labels | chance.choice([{}, {"app": self.name}])
        # At the same time, only its name tells a client from another.
        self.manager = MANAGER if phase == "beside" else chance.choice([MANAGER, "kubectl-client-side-apply"])
        self.delay_seconds = chance.choice([chance.uniform(-2, 3), chance.uniform(0, 0.6)])
        self.span = None

    def prepare(self):
        if self.verb != "create":
            for space in self.spaces:
                write(space, self.kind, self.name, "old", self.labels)

    def do(self):
        began = time.time()
        for space in self.spaces:
            if self.verb == "delete":
                space.api.call("DELETE", f"{collection(space, self.kind)}/{self.name}", propagationPolicy="Background").expect(200)
            else:
                write(space, self.kind, self.name, "new", self.labels, self.manager)
        self.span = (began, time.time())
