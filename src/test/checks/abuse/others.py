"""How long other clients wait for their calls."""

import multiprocessing
import statistics
import time

import http2
import kinds

PAUSE_SECONDS = 0.002


class Others:
    """A client in a process of its own that puts one key again and again."""

    def __init__(self, port, seconds, token=None):
        self.results = multiprocessing.Queue()
        self.process = multiprocessing.Process(target=self.call, args=(port, seconds, token))
        self.process.start()

    def call(self, port, seconds, token):
        client, millis, failures = None, [], 0
        end = time.monotonic() + seconds
        while time.monotonic() < end:
            begun = time.monotonic()
            try:
                client = client or http2.Client(port, token)
                client.call(kinds.PUT, b"\x0a\x09bystander\x12\x01v")
                millis.append((time.monotonic() - begun) * 1000)
            except OSError:
                failures += 1
                client = None
            time.sleep(PAUSE_SECONDS)
        self.results.put((millis, failures))

    def wait(self):
        """Reads the results when all calls have ended."""
        self.millis, self.failures = self.results.get()
        self.process.join()
        return self

    def percentile(self, part):
        """Milliseconds that so many percent of the calls took at most; infinity if one failed."""
        if self.failures or len(self.millis) < 2:
            return float("inf")
        return statistics.quantiles(self.millis, n=100, method="inclusive")[part - 1]
