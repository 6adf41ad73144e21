"""Compares the status of a cluster with what clients see, all the time and without asking the operator:

- If writes have failed for 30 s, the cluster is not Ready.
- If a voter has been missing for 30 s, it is Degraded.
- In the end, every acknowledged write exists.

Only the last status of an operator that a case has killed may be wrong, because its time shows its age."""
import concurrent.futures
import threading
import time
import urllib.request

from client import Failure, in_parallel
from cluster import await_true
from load import Load, now
from store import WAIT_SECONDS, conditions
from transcript import unexplained

FAULT_SECONDS = 30
# The operator sees the end of a fault before the service has its endpoints again.
RECOVERY_SECONDS = 10
LOOK_SECONDS = 2
WRITES = "writes"


class Fault:
    """Writes that fail, or a missing voter. A status is judged once the fault has outlasted it."""

    def __init__(self, began):
        self.began = began
        self.statuses = []
        self.judged = False
        self.concealed = False

    def goes_on(self, at, reported):
        if at - self.began >= FAULT_SECONDS:
            self.statuses.append((at, reported))
        outlasted = [told for then, told in self.statuses if at - then >= RECOVERY_SECONDS]
        self.judged, self.concealed = bool(outlasted), not all(outlasted)


class Witness:
    def __init__(self, store):
        self.store = store
        replicas = store.get("msc", store.name)["spec"]["replicas"]
        self.voters = [f"{store.name}-{number}" for number in range(replicas)]
        self.load = Load(store, replicas, "--writers=2", "--rate=4")
        self.faults = {}
        self.concealed = set()
        self.told = None
        self.excused_observations = set()
        self.stopped = threading.Event()
        self.watching = None
        self.may_lose = lambda keys: not keys

    def start(self):
        self._delete_load()
        await_true("a first request", lambda: self.store.etcdctl("del", "--prefix", "load/"), WAIT_SECONDS)
        self.load.start()
        self.await_writes()
        self.watching = concurrent.futures.ThreadPoolExecutor(1).submit(self._watch)

    def await_writes(self):
        since = now() + 1000
        await_true("acknowledged writes", lambda: self.load.report(since)["acknowledged"], WAIT_SECONDS)

    def await_judged(self, fault):
        """Waits until WRITES or a pod has failed for so long that the rule for it has been applied."""
        await_true(f"a long failure of {fault}", lambda: self.faults[fault].judged, WAIT_SECONDS)

    def require_no_errors(self):
        """Except while the leader changes."""
        errors = unexplained(self.load.report(0), [])
        assert not errors, errors

    def verify(self):
        self.await_writes()
        self.stopped.set()
        self.watching.result()
        report = self.load.stop()
        verdict = await_true("a reading of all keys", self.load.check, WAIT_SECONDS)
        print(f"    {self.store.name}: {verdict['acknowledged']} writes acknowledged, {len(verdict['lost'])} lost, "
              f"{len(report['errors'])} requests failed")
        assert not self.concealed, f"the status has concealed the failure of {self.concealed}"
        assert not report["stale"], report["stale"]
        assert not verdict["wrong"] and self.may_lose(verdict["lost"]), verdict

    def close(self):
        self.stopped.set()
        self._delete_load()

    def _delete_load(self):
        self.store.kubectl("delete", "pod", self.load.pod, "--ignore-not-found", "--force")

    def _watch(self):
        while not self.stopped.wait(LOOK_SECONDS):
            try:
                resource = self.store.get("msc", self.store.name)
            except Failure:
                # A deleted cluster has no status.
                self.faults.clear()
                continue
            self._look(resource)

    def _look(self, resource):
        at = time.monotonic()
        true = {kind for kind, condition in conditions(resource).items() if condition["status"] == "True"}
        excused = resource.get("status", {}).get("observedAt") in self.excused_observations
        subjects = [WRITES, *self.voters]
        for subject, works in zip(subjects, in_parallel(self._works, subjects)):
            if works:
                self.faults.pop(subject, None)
                continue
            fault = self.faults.setdefault(subject, Fault(at))
            fault.goes_on(at, excused or ("Ready" not in true if subject == WRITES else "Degraded" in true))
            if fault.concealed:
                self.concealed.add(subject)
        line = (f"{self.store.name} [{' '.join(sorted(true & {'Ready', 'Degraded'}))}] "
                f"failing: {' '.join(self.faults) or 'nothing'}; {resource.get('status', {}).get('step')}")
        if line != self.told:
            print(f"    {time.strftime('%X')} {line}")
        self.told = line

    def _works(self, subject):
        try:
            return self._takes_writes() if subject == WRITES else self._votes(subject)
        except (Failure, KeyError, OSError):
            return False

    def _takes_writes(self):
        """After an outage, the load can take a minute to connect again. So a new client tries too."""
        return (self.load.report(now() - 1000)["acknowledged"]
                or self.store.etcdctl("put", "witness", "x", "--command-timeout=3s"))

    def _votes(self, pod):
        """A learner fails this check."""
        with urllib.request.urlopen(f"http://{self.store.pod(pod)['status']['podIP']}:2381/readyz", timeout=3):
            return True
