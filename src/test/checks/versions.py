"""Moves keys, history, leases, users and roles from several versions of etcd, with authentication on.

    versions.py DIRECTORY_OF_ETCDCTL DIRECTORY_OF_ETCD...
"""

import dataclasses
import sys
import tempfile
from pathlib import Path

import sites
from cluster import Cluster, Setup, output
from members import Failure
from report import Report
from sites import Sites, expect

ROOT = "root:secret"


def change(both: Sites, name: str) -> None:
    """Every kind of change that a standby has to copy."""
    def do(*words: object) -> str:
        return both.source.etcdctl(*words, "--user", ROOT)

    kept, revoked, _ = (do("lease", "grant", 600).split()[1] for _ in range(3))
    do("put", f"/{name}/leased", "x", "--lease", kept)
    do("put", f"/{name}/revoked", "x", "--lease", revoked)
    for key in "changed", "changed", "deleted/1", "deleted/2":
        do("put", f"/{name}/{key}", key)
    do("del", f"/{name}/deleted/", "--prefix")
    do("compaction", "--physical", both.revision(both.source) - 2)
    do("lease", "revoke", revoked)
    do("role", "add", name)
    do("role", "grant-permission", name, "readwrite", f"/{name}/", "--prefix")
    do("user", "add", f"{name}:password-of-{name}")
    do("user", "grant-role", name, name)


def fall_behind(both: Sites) -> None:
    """etcd cuts what a follower has missed into fragments of about 2 MB."""
    both.follower.kill()
    for number in range(25):
        both.source.etcdctl("put", f"/missed/{number % 2}", "x" * 120_000, "--user", ROOT)
    both.follow()


def delete_much(both: Sites) -> None:
    """One revision that is larger than any request, and whose response etcd cuts into fragments."""
    for number in range(60):
        both.source.etcdctl("put", f"/many/{number}/{'k' * 100_000}", "x", "--user", ROOT)
    expect("deleted keys", both.source.etcdctl("del", "/many/", "--prefix", "--user", ROOT).strip(), "60")


def contents(both: Sites, cluster: Cluster) -> dict[str, object]:
    def ask(*words: object) -> dict:
        return {name: value for name, value in both.ask(cluster, *words).items() if name != "header"}

    leases = [ask("lease", "timetolive", f"{lease['id']:x}", "--keys") for lease in ask("lease", "list")["leases"]]
    return {
        "revision": both.revision(cluster),
        "hash": both.hash(cluster, 0),
        "keys": ask("get", "", "--prefix"),
        "leases": sorted((lease["id"], lease["granted-ttl"], lease["keys"]) for lease in leases),
        "authentication": ask("auth", "status"),
        "users": {name: ask("user", "get", name) for name in ask("user", "list")["users"]},
        # For the role root, which may do everything, only etcd 3.5 shows no permission.
        "roles": {name: name == "root" or ask("role", "get", name) for name in ask("role", "list")["roles"]},
    }


def check_access(target: Cluster, name: str) -> None:
    user = ["--user", f"{name}:password-of-{name}"]
    target.etcdctl("put", f"/{name}/moved", "x", *user)
    try:
        target.etcdctl("put", "/other", "x", *user)
    except Failure as failure:
        if "permission denied" in str(failure):
            return
        raise
    raise Failure(f"{name} may write outside the prefix of its role")


def move(setup: Setup, report: Report, server: Path) -> None:
    version = output([server / "etcd", "--version"]).split()[2]
    programs = Path(tempfile.mkdtemp(dir=setup.scratch))
    (programs / "etcd").symlink_to(server / "etcd")
    (programs / "etcdctl").symlink_to(setup.etcd / "etcdctl")
    cheap = ["--bcrypt-cost", 4]
    with (Cluster(dataclasses.replace(setup, etcd=programs), report, "etcd", cheap) as source,
          Cluster(setup, report, "rocksdb", cheap) as target):
        source.start(3)
        target.start(1)
        for words in ["user", "add", ROOT], ["role", "add", "root"], ["user", "grant-role", "root", "root"], ["auth", "enable"]:
            source.etcdctl(*words)
        both = Sites(source, target, user=ROOT)
        change(both, "before")
        with both.following():
            change(both, "during")
            delete_much(both)
            fall_behind(both)
            delete_much(both)
            wanted = contents(both, source)
            both.switch()
            for name, found in contents(both, target).items():
                expect(f"{name} after the move from etcd {version}", found, wanted[name])
            for name in "before", "during":
                check_access(target, name)
        report.say(f"etcd {version}: equal {', '.join(wanted)}; users sign in and keep their rights")


def move_all(setup: Setup, report: Report) -> None:
    for server in sys.argv[2:]:
        move(setup, report, Path(server))


if __name__ == "__main__":
    sites.run("versions", [], Path(sys.argv[1]), move_all)
