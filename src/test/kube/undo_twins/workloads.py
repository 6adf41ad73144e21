"""What the twin namespaces contain, what is deleted there, and what changes afterwards."""

import dataclasses
from collections.abc import Callable

from cluster import until
from ways import BY_NAME, IMPORT, JOB, ONLY_DELETED, REST, UNDO


def delete_victims(pair):
    for kind, name in pair.workload.victims:
        pair.harmed.delete(kind, name, pair.policy)
    if not pair.workload.victims:
        pair.harmed.api.call("DELETE", pair.harmed.path).expect(200)
        until("the namespace is gone", lambda: pair.harmed.api.call("GET", pair.harmed.path).status == 404)


@dataclasses.dataclass(frozen=True)
class Workload:
    create: Callable
    # Kinds and names. Without any, the namespace is deleted.
    victims: list
    # Each takes a namespace and a number from 1 to 3. They run in any order.
    changes: list
    # Takes the pair.
    mistake: Callable = delete_victims
    # Those that are meant for this mistake.
    ways: tuple = (UNDO, ONLY_DELETED, BY_NAME, IMPORT, REST, JOB)
    # The policies of the deletion. Without any, the victims are changed.
    policies: tuple = ("Background", "Background", "Foreground")
    # Whether the deletion is still waiting for a finalizer when it is taken back.
    held: bool = False
    # Takes a namespace, and returns the faults that its objects do not show.
    inspect: Callable = lambda _: []


def template(app, **spec):
    return {"metadata": {"labels": {"app": app}}, "spec": {"containers": [{"name": app, "image": app}], **spec}}


def replicated(app):
    return {"replicas": 2, "selector": {"matchLabels": {"app": app}}, "template": template(app)}


def web(space):
    space.create("Deployment", "web", spec=replicated("web"))
    space.create("Service", "web", spec={"selector": {"app": "web"}, "ports": [{"port": 80}]})


def database(space):
    # There are spare volumes, so that a claim that is created again gets an empty one.
    space.add_volumes(4)
    claims = {
        "podManagementPolicy": "Parallel",
        "persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete"},
        "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": space.claim_spec()}],
    }
    space.create("StatefulSet", "db", spec=replicated("db") | claims)


def job(space):
    space.create("Job", "work", spec={"completions": 5, "template": template("work", restartPolicy="Never")})


def shared_claim(space):
    space.add_volumes(1)
    owners = [space.create("ConfigMap", name) for name in "ab"]
    space.create("PersistentVolumeClaim", "shared", owners, spec=space.claim_spec())


def widget(space, finalizers=()):
    space.add_volumes(2)
    space.create("Widget", "queue", spec={"size": 0}, finalizers=finalizers)


def all_of_them(space):
    for create in (web, database, job, shared_claim, widget):
        create(space)


def scale_web(space, number):
    space.change("Deployment", "web", "spec", replicas=number)


def release_pod(space, _):
    space.change("Pod", space.waiting_pod("web"), "metadata", labels={})


def scale_database(space, number):
    space.change("StatefulSet", "db", "spec", replicas=number)


def evict_database(space, _):
    space.delete("Pod", "db-0")


def finish_pod(space, _=None):
    space.change("Pod", space.waiting_pod("work"), "status", phase="Succeeded")


def delete_one_owner(space, number):
    space.delete("ConfigMap", "abb"[number - 1])


def resize_widget(space, number):
    space.change("Widget", "queue", "spec", size=number)


WORKLOADS = {
    "deployment": Workload(web, [("Deployment", "web")], [scale_web, release_pod]),
    "stateful set": Workload(database, [("StatefulSet", "db")], [scale_database, evict_database]),
    "job": Workload(job, [("Job", "work")], [finish_pod]),
    "both owners": Workload(shared_claim, [("ConfigMap", "a"), ("ConfigMap", "b")], [delete_one_owner]),
    "custom resource": Workload(widget, [("Widget", "queue")], [resize_widget]),
    "namespace": Workload(all_of_them, [], [release_pod, scale_database, finish_pod, delete_one_owner, resize_widget]),
    "one owner": Workload(shared_claim, [("ConfigMap", "a")], [delete_one_owner]),
    "service": Workload(web, [("Service", "web"), ("Deployment", "web")], [scale_web, release_pod]),
}
