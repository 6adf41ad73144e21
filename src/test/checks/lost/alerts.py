"""Starts Prometheus with the shipped rules, and waits for its alerts. Their names lack the prefix MetaStore here."""

import contextlib
import json
import signal
import subprocess
import time
import urllib.parse
import urllib.request
from collections.abc import Callable
from typing import Any

from machines import HOME, LOGS
from members import Failure

ADDRESS = "127.0.0.1:9090"
WAIT_SECONDS_MAX = 300
# No proxy of the environment exists in this network.
DIRECT = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def wait_until(what: str, holds: Callable[[], object]) -> None:
    start = time.monotonic()
    while time.monotonic() - start < WAIT_SECONDS_MAX:
        with contextlib.suppress(OSError):
            if holds():
                print(f"  {what}, after {time.monotonic() - start:.0f} s")
                return
        time.sleep(1)
    with contextlib.suppress(OSError):
        what += f"; the alerts are {active()}"
    raise Failure(f"waited in vain until {what}")


def ask(path: str, **parameters: object) -> Any:
    with DIRECT.open(f"http://{ADDRESS}/api/v1/{path}?{urllib.parse.urlencode(parameters)}") as response:
        return json.load(response)["data"]


def active(state: str = "") -> set[str]:
    """Those that are pending or firing, unless a state is given."""
    return {alert["labels"]["alertname"].removeprefix("MetaStore") for alert in ask("alerts")["alerts"] if state in ("", alert["state"])}


def await_firing(*names: str) -> None:
    wait_until(f"firing: {', '.join(names)}", lambda: active("firing").issuperset(names))


def rules() -> dict[str, Any]:
    return {rule["name"].removeprefix("MetaStore"): rule for group in ask("rules")["groups"] for rule in group["rules"]}


def await_history_changed(since: float) -> None:
    """The alert may still fire for an earlier change, so its query must also hold for the time since then."""
    before, after = rules()["HistoryChanged"]["query"].split("[10m:")
    wait_until("Prometheus sees another history", lambda: ask("query", query=f"{before}[{time.monotonic() - since + 15:.0f}s:{after}")["result"])
    await_firing("HistoryChanged")


def await_quiet() -> None:
    """All targets respond, and no alert is even pending. That of a changed history must be due to end by itself."""
    wait_until("the alerts have cleared", lambda: ask("query", query="min(up) == 1")["result"] and active() <= {"HistoryChanged"})
    if broken := [name for name, rule in rules().items() if rule["health"] == "err"]:
        raise Failure(f"these rules fail: {broken}")
    if ask("query", query=rules()["HistoryChanged"]["query"], time=time.time() + 11 * 60)["result"]:
        raise Failure("MetaStoreHistoryChanged would not end after ten minutes")


def await_history_known() -> None:
    wait_until("Prometheus knows the history", lambda: ask("query", query="last_over_time((metastore_history_id != 0)[1m:15s])")["result"])


class Prometheus:
    def __init__(self, command: str) -> None:
        self.file = HOME / "prod/prometheus/prometheus.yml"
        with (LOGS / "prometheus.log").open("w") as log:
            self.process = subprocess.Popen(command.split(), cwd=HOME, stdout=log, stderr=log)

    def replace_targets(self, old: str, new: str) -> None:
        self.file.write_text(self.file.read_text().replace(old, new))
        self.process.send_signal(signal.SIGHUP)
