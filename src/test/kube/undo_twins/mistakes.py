"""The accidents. Each is one command, and its maker knows some words that its row in the list must have."""

import dataclasses
from collections.abc import Callable

from shop import FLAWS, RELEASE, run

HELM, KUBECTL = ["helm3", "helm4"], ["kubectl"]
PRUNED = ["core/v1/Secret", "core/v1/Service", "core/v1/ConfigMap", "core/v1/PersistentVolumeClaim", "apps/v1/Deployment", "apps/v1/StatefulSet"]


@dataclasses.dataclass(frozen=True)
class Mistake:
    # Takes a shop and a source of chance.
    make: Callable
    # What may have installed the shop.
    tools: list
    # A regular expression for the column WHAT.
    words: str


def uninstall(shop, chance):
    shop.helm("uninstall", RELEASE, *chance.choice([[], [], ["--keep-history"], ["--cascade=foreground"]]))


def install_bad_version(shop, chance):
    shop.install(shop.manifests(flaws=chance.sample(FLAWS, chance.randint(2, len(FLAWS)))))


def delete_definition(shop, _):
    run("kubectl", "delete", "crd", f"gadgets.{shop.group}")


def prune(shop, chance):
    """Applies a folder that has only the config maps. Perhaps they have changed, too."""
    few = [item for item in shop.manifests(chance.choice(["1", "wrong"])) if item["kind"] == "ConfigMap"]
    shop.install(few, "--prune", f"--selector=part-of={shop.name}", *(f"--prune-allowlist={kind}" for kind in PRUNED))


def delete_by_label(shop, chance):
    kinds = ["configmaps", "statefulsets", *chance.sample(["deployments", "services", "secrets", "pvc", "rolebindings"], chance.randint(2, 5))]
    chance.shuffle(kinds)
    cascade = chance.choice(["background", "background", "foreground"])
    run("kubectl", "delete", ",".join(kinds), "--all-namespaces", f"--selector=tier=api-{shop.name}", f"--cascade={cascade}")


MISTAKES = {
    "helm uninstall": Mistake(uninstall, HELM, f"Helm uninstalled {RELEASE}"),
    "helm upgrade": Mistake(install_bad_version, HELM, f"Helm upgraded {RELEASE}"),
    "deleted definition": Mistake(delete_definition, HELM + KUBECTL, "gadgets"),
    "wrong apply": Mistake(install_bad_version, KUBECTL, "kubectl.* changed"),
    "prune": Mistake(prune, KUBECTL, "deleted"),
    "deletion by label": Mistake(delete_by_label, HELM + KUBECTL, "deleted"),
}
# After such an accident, the colleague writes this config map: one that it has changed, deleted or created.
CONFLICTS = [("wrong apply", "settings"), ("deletion by label", "settings"), ("wrong apply", "debug")]
