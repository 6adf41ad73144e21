"""The API server of the tenant acme is restored to an earlier second, while that of globex works. tenants.sh starts both.

    tenants.py METASTORE DIRECTORY URL_OF_ACME URL_OF_GLOBEX
"""

import json
import subprocess
import sys
from datetime import UTC, datetime
from pathlib import Path

import client
import objects
import story
from members import Failure
from move import NAMESPACE, Workload, cache_fills
from scenario import Step
from sites import PATIENCE_SECONDS, expect, until

SHOP = objects.path_of(story.NAMESPACE, "configmaps")


def metastore(*words: object) -> str:
    done = subprocess.run([sys.argv[1], *map(str, words)], capture_output=True, text=True, timeout=PATIENCE_SECONDS, check=False)
    if done.returncode:
        raise Failure(f"exit code {done.returncode} of {words}: {done.stderr}")
    return done.stdout


def restore(acme: client.Api, backup: Path, second: int) -> None:
    acme.create(SHOP, objects.config_map("too-late"))
    moment = datetime.fromtimestamp(second, UTC)

    def stored() -> bool:
        spans = json.loads(metastore("backup", "list", backup, "--tenant", "acme", "-w", "json"))["spans"]
        return any(datetime.fromisoformat(span["until"]) >= moment for span in spans if "until" in span)
    until(f"the backup of acme reaches {moment}", stored)
    print(metastore("tenant", "restore", "acme", backup, "--before", f"{moment:%FT%TZ}", "--yes", "--work-dir", backup.parent), end="")


def refilled(api: client.Api, before: dict[str, int]) -> list[str]:
    now = cache_fills(api)
    return [labels for labels in before if now[labels] != before[labels]]


def main() -> None:
    directory = Path(sys.argv[2])
    acme, globex = client.Api(sys.argv[3], directory / "acme/pki"), client.Api(sys.argv[4], directory / "globex/pki")
    with Step("globex has objects with the names that acme will use, and writes and watches"):
        for name in story.NAMESPACE, NAMESPACE:
            globex.create("/api/v1/namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
        own = objects.by_name(globex.create(SHOP, objects.config_map(name, owner="globex")) for name in story.NAMES)
        workload = Workload(globex)
        workload.go_on()
        fills = {api: cache_fills(api) for api in (acme, globex)}
    with Step("acme deletes its objects and is restored; its watch shows them again"):
        story.tell(acme, lambda second: restore(acme, directory / "backup", second))
        acme.create(SHOP, objects.config_map("afterwards"))
        acme.call("GET", f"/api/v1/namespaces/{NAMESPACE}").expect(404)
        # This also proves that the metric would show it for globex.
        expect("acme has listed its config maps again", any('"configmaps"' in one for one in refilled(acme, fills[acme])), True)
    with Step("globex has had no failed write, has watched every event once and in order, and has listed nothing again") as step:
        workload.go_on()
        workload.check()
        expect("failed writes of globex", workload.failed, [])
        expect("caches that globex has filled again", refilled(globex, fills[globex]), [])
        objects.compare("the objects of globex", objects.by_name(globex.get(SHOP)["items"]), own)
        step.note(f"{len(workload.events)} events, longest pause {workload.pause_since(0):.2f} s")


if __name__ == "__main__":
    try:
        main()
    except (Failure, client.Failure, OSError) as failure:
        sys.exit(f"FAILED {Step.current}: {failure}")
