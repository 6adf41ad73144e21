#!/usr/bin/env python3
"""A driver of volumes. It makes one when the scheduler has chosen a node for its claim, lets it grow, and removes it
with the claim. It has no volume above 1 TiB.

usage: volumes.py DIRECTORY_OF_THE_LAB

local     a directory that only one node has; the default class
fixed     the same, but Kubernetes refuses to expand it
ext4      a file system on a loop device of one node, which can be frozen but not expanded
movable   every node can mount it, and its size is enforced. It is a tmpfs, so it counts as memory of its pod"""
import pathlib
import re
import subprocess
import sys
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))

import control_plane
from client import Api, Failure

CLASSES = ("local", "fixed", "ext4", "movable")
BYTES_MAX = 1 << 40
LOOK_SECONDS = 1
CLAIMS = "/api/v1/persistentvolumeclaims"
VOLUMES = "/api/v1/persistentvolumes"


def requested_bytes(claim):
    number, unit = re.fullmatch(r"(\d+)([KMGT])i", claim["spec"]["resources"]["requests"]["storage"]).groups()
    return int(number) << 10 * ("KMGT".index(unit) + 1)


class Volumes:
    def __init__(self, lab):
        self.api = Api(control_plane.SERVER, lab / "pki")
        self.directory = lab / "volumes"

    def run(self):
        for name in CLASSES:
            default = {"storageclass.kubernetes.io/is-default-class": str(name == "local").lower()}
            self.api.create("/apis/storage.k8s.io/v1/storageclasses", {
                "metadata": {"name": name, "annotations": default},
                "provisioner": "lab.metastore.io/volumes",
                "volumeBindingMode": "WaitForFirstConsumer",
                "allowVolumeExpansion": name in ("local", "movable"),
            })
        while True:
            time.sleep(LOOK_SECONDS)
            try:
                self._look()
            except (Failure, OSError, subprocess.CalledProcessError) as error:
                # Not fatal, as for a real driver; the step that waits for the volume will tell.
                print(error, flush=True)

    def _look(self):
        volumes = {volume["metadata"]["name"]: volume
                   for volume in self.api.get(VOLUMES)["items"]}
        for claim in self.api.get(CLAIMS)["items"]:
            node = claim["metadata"].get("annotations", {}).get("volume.kubernetes.io/selected-node")
            if not node or requested_bytes(claim) > BYTES_MAX:
                continue
            name = f"volume-{claim['metadata']['uid']}"
            if name not in volumes:
                self._make(name, claim, node)
            elif claim["status"]["phase"] == "Bound":
                self._grow(volumes[name], claim)
        for name, volume in volumes.items():
            if volume["status"].get("phase") == "Released":
                self._remove(name)

    def _make(self, name, claim, node):
        path = self.directory / name
        path.mkdir(exist_ok=True)
        host = {"key": "kubernetes.io/hostname", "operator": "In", "values": [node]}
        if claim["spec"]["storageClassName"] == "ext4" and not path.is_mount():
            image = path.with_suffix(".image")
            subprocess.run(["mkfs.ext4", "-q", "-F", image, f"{requested_bytes(claim) >> 10}k"], check=True)
            subprocess.run(["mount", "-o", "loop", image, path], check=True)
            # The loop device keeps the file until the last unmount.
            image.unlink()
        if claim["spec"]["storageClassName"] == "movable":
            subprocess.run(["mount", "-t", "tmpfs", "-o", f"size={requested_bytes(claim)},mode=755", "none", path],
                           check=True)
            host = {"key": "kubernetes.io/hostname", "operator": "Exists"}
        self.api.create(VOLUMES, {
            "metadata": {"name": name},
            "spec": {
                "storageClassName": claim["spec"]["storageClassName"],
                "capacity": {"storage": claim["spec"]["resources"]["requests"]["storage"]},
                "accessModes": claim["spec"]["accessModes"],
                "claimRef": {key: claim["metadata"][key] for key in ("namespace", "name", "uid")},
                "local": {"path": str(path)},
                "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [host]}]}},
            },
        })

    def _remove(self, name):
        """The files of a local volume stay, because a node that is cut off may still use them."""
        path = self.directory / name
        if path.is_mount():
            subprocess.run(["umount", "--lazy", path], check=True)
        self.api.call("DELETE", f"{VOLUMES}/{name}").expect(200, 404)

    def _grow(self, volume, claim):
        wanted = claim["spec"]["resources"]["requests"]["storage"]
        if volume["spec"]["capacity"]["storage"] != wanted:
            path = self.directory / volume["metadata"]["name"]
            if path.is_mount():
                subprocess.run(["mount", "-o", f"remount,size={requested_bytes(claim)}", path], check=True)
            volume["spec"]["capacity"]["storage"] = wanted
            self.api.update(VOLUMES, volume)
        if claim["status"]["capacity"]["storage"] != wanted:
            claim["status"]["capacity"]["storage"] = wanted
            metadata = claim["metadata"]
            self.api.call("PUT", f"/api/v1/namespaces/{metadata['namespace']}/persistentvolumeclaims/"
                                 f"{metadata['name']}/status", claim).expect(200, 409)


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    Volumes(pathlib.Path(sys.argv[1])).run()
