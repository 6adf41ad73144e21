"""Runs the queries of the dashboard and the alert rules against a Prometheus that scrapes three members and a backup agent.

usage: monitoring.py DIRECTORY_OF_ETCDCTL
"""

import contextlib
import json
import re
import ssl
import subprocess
import sys
import tempfile
import time
import urllib.parse
import urllib.request
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

from cluster import Cluster, Setup, Timing, output
from members import Failure, free_address
from report import Report

REPOSITORY = Path(__file__).resolve().parents[3]
RULES = sorted((REPOSITORY / "deploy/prometheus").glob("*-rules.yaml"))
# No operator runs here. Its unit tests compare the names in its rules with its gauges.
LOADED = [file for file in RULES if file.name != "operator-rules.yaml"]
VARIABLES = {"$namespace": ".*", "$job": "members", "$backup": ".*", "$__rate_interval": "1m"}
SECONDS_MAX = 90
# One appears with the first alarm, and the other is that of a follower.
NOT_ALWAYS_THERE = {"etcd_debugging_server_alarms", "metastore_follower_other_history"}


@contextlib.contextmanager
def running(command: Sequence[object], log: Path, environment: dict[str, str]) -> Iterator[None]:
    with log.open("wb") as file, subprocess.Popen([str(word) for word in command], stdout=file, stderr=file,
                                                  env=environment) as process:
        try:
            yield
        finally:
            process.kill()


def ask(prometheus: str, path: str, **parameters: str) -> Any:
    with urllib.request.urlopen(f"http://{prometheus}/api/v1/{path}?{urllib.parse.urlencode(parameters)}") as response:
        return json.load(response)["data"]


def dashboard_queries() -> list[str]:
    dashboard = json.loads((REPOSITORY / "deploy/grafana/metastore.json").read_text())
    queries = [target["expr"] for panel in dashboard["panels"] for target in panel.get("targets", [])]
    queries += [found[1] for variable in dashboard["templating"]["list"]
                if (found := re.fullmatch(r"label_values\((.*), \w+\)", variable["query"]))]
    return [re.sub(r"\$\w+", lambda name: VARIABLES[name[0]], query) for query in queries]


def missing(prometheus: str) -> list[str]:
    """Panels that would be empty, and metrics of the rules that nobody has."""
    rules = [rule for group in ask(prometheus, "rules")["groups"] for rule in group["rules"]]
    metrics = {name for rule in rules for name in re.findall(r"\b(?:metastore|etcd)_\w+", rule["query"])}
    queries = ["count(etcd_server_has_leader == 1) == 3", *dashboard_queries(), *sorted(metrics - NOT_ALWAYS_THERE)]

    def has_figures(query: str) -> bool:
        return any(series["value"][1] != "NaN" for series in ask(prometheus, "query", query=query)["result"])
    return [query for query in queries if not has_figures(query)] + [
        f"{rule['name']}: {rule['health']}, {rule['state']}" for rule in rules
        if rule["health"] != "ok" or (rule["state"] != "inactive" and rule["name"] != "MetaStoreDiskAlmostFull")]


def broken_links() -> list[str]:
    broken = []
    for file in RULES:
        for alert in file.read_text().split("- alert: ")[1:]:
            link = re.search(r'runbook_url: "{{ \$externalLabels.metastore_docs }}([\w./-]+)(?:#(.+))?"', alert)
            page = REPOSITORY / "docs" / link[1] if link else None
            headings = re.findall(r"^#+ (.+)", page.read_text(), re.MULTILINE) if page and page.exists() else []
            if not link or not headings or (link[2] and link[2] not in [text.lower().replace(" ", "-") for text in headings]):
                broken.append(f"{alert.split()[0]} has no link to a section of the manual")
    return broken


def check(cluster: Cluster, files: Path) -> None:
    agent, prometheus = free_address(cluster.ports), free_address(cluster.ports)
    tls = {"ca_file": str(files / "ca.crt"), "cert_file": str(files / "client.crt"), "key_file": str(files / "client.key")}
    settings = cluster.directory / "prometheus.yml"
    settings.write_text(json.dumps({
        "global": {"scrape_interval": "1s", "evaluation_interval": "1s"}, "rule_files": [str(file) for file in LOADED],
        "scrape_configs": [
            {"job_name": "members", "scheme": "https", "tls_config": tls, "static_configs": [{"targets": cluster.endpoints()}]},
            {"job_name": "agent", "static_configs": [{"targets": [agent]}]}]}))
    access = ["--endpoints", f"https://{cluster.endpoints()[0]}", "--cacert", tls["ca_file"], "--cert", tls["cert_file"],
              "--key", tls["key_file"]]
    backup = [cluster.setup.server, "backup", "run", cluster.directory / "backup", "--listen-metrics-url", f"http://{agent}",
              "--allow-unencrypted", *access, "--work-dir", cluster.directory / "work"]
    scraping = ["prometheus", f"--config.file={settings}", f"--storage.tsdb.path={cluster.directory}/series",
                f"--web.listen-address={prometheus}"]
    context = ssl.create_default_context(cafile=tls["ca_file"])
    context.load_cert_chain(tls["cert_file"], tls["key_file"])
    # A new cluster reaches its level a moment after its start.
    for command in ["upgrade", "finish", "--yes"], ["tenant", "add", "acme"]:
        output([cluster.setup.server, *command, *access, "--dial-timeout", "30s", "--command-timeout", "30s"])
    with (running(backup, cluster.directory / "agent.log", cluster.environment),
          running(scraping, cluster.directory / "prometheus.log", cluster.environment)):
        deadline, left = time.monotonic() + SECONDS_MAX, ["Prometheus does not respond"]
        while left:
            if time.monotonic() > deadline:
                raise Failure("; ".join(left))
            cluster.etcdctl("put", "key", "value")
            urllib.request.urlopen(f"https://{cluster.endpoints()[0]}/kv/key", context=context).close()
            time.sleep(1)
            with contextlib.suppress(OSError):
                left = missing(prometheus)


def main() -> None:
    report = Report(REPOSITORY / "target/monitoring/run", [])
    for problem in broken_links():
        report.fail(problem)
    with tempfile.TemporaryDirectory(prefix="metastore-monitoring.") as scratch:
        setup = Setup(REPOSITORY / "metastore", Path(sys.argv[1]), Path(), Path(scratch), Timing())
        with Cluster(setup, report, "memory", [], tls=True) as cluster:
            cluster.start(3)
            check(cluster, Path(scratch, "certificates"))
            report.say(f"all {len(dashboard_queries())} queries of the dashboard have figures, and no alert fires")
    sys.exit(1 if report.failures else 0)


if __name__ == "__main__":
    main()
