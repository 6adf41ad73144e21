"""Measures for rest-cost.sh."""

import argparse
import contextlib
import pathlib
import re
import selectors
import socket
import statistics
import subprocess
import sys
import tempfile
import threading
import time
import urllib.request

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tools"))
from cluster import cpu_seconds

CLIENTS = 32
VALUE = b"x" * 256
PUTS_PER_SECOND = 5
PATIENCE_SECONDS = 300
WARM_UP_SECONDS = 5
GRPC = ["-H", "content-type: application/grpc", "-H", "te: trailers"]


def main():
    options = arguments()
    with tempfile.TemporaryDirectory() as directory:
        if options.requests:
            for name, calls in requests(options.url, directory).items():
                compare(name, calls, options)
        if options.watchers:
            watchers(options, directory)


def arguments():
    parser = argparse.ArgumentParser()
    parser.add_argument("--url", required=True)
    parser.add_argument("--pid", type=int, required=True)
    parser.add_argument("--requests", type=int, default=300_000)
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--watchers", type=int, default=10_000)
    parser.add_argument("--seconds", type=int, default=20)
    return parser.parse_args()


def requests(url, directory):
    """The same request over gRPC, the basis of the ratios, and over HTTP."""
    def file(name, content):
        path = pathlib.Path(directory, name)
        path.write_bytes(content)
        return str(path)

    value = file("value", VALUE)
    put = ["-d", value, "-H", ":method: PUT"]
    return {
        "GET of a key": {
            "gRPC": [*GRPC, "-d", file("range", message((1, b"cost"))), url + "/etcdserverpb.KV/Range"],
            "HTTP/1.1": ["--h1", url + "/kv/cost"],
            "HTTP/2": [url + "/kv/cost"],
        },
        "PUT of 256 bytes": {
            "gRPC": [*GRPC, "-d", file("put", message((1, b"cost"), (2, VALUE))),
                     url + "/etcdserverpb.KV/Put"],
            "HTTP/1.1": ["--h1", *put, url + "/kv/cost"],
            "HTTP/2": [*put, url + "/kv/cost"],
        },
    }


def message(*fields):
    """A message of gRPC with fields of bytes."""
    body = b"".join(field(number, content) for number, content in fields)
    return b"\0" + len(body).to_bytes(4, "big") + body


def field(number, content):
    return bytes([number << 3 | 2]) + length(len(content)) + content


def length(number):
    """The length of a field in protobuf."""
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + length(number >> 7)


def compare(name, calls, options):
    put(options.url)
    micros = {way: [] for way in calls}
    for number in range(options.rounds + 1):
        for way, call in calls.items():
            cost = run(call, options, options.requests)
            if number > 0:  # The first round warms up.
                micros[way].append(cost)
    report(name, "request", micros)


def run(call, options, count):
    """The member's processor time for one of `count` requests, in microseconds."""
    before = cpu_seconds(options.pid)
    done = subprocess.run(["h2load", "-n", str(count), "-c", str(CLIENTS), *call],
                          capture_output=True, text=True, check=True).stdout
    cpu = cpu_seconds(options.pid) - before
    if f"{count} 2xx, 0 3xx, 0 4xx, 0 5xx" not in done:
        sys.exit(f"not all requests succeeded:\n{done}")
    return cpu * 1e6 / count


def report(name, unit, micros):
    medians = {way: statistics.median(values) for way, values in micros.items()}
    basis = next(iter(medians.values()))
    for way, median in medians.items():
        print(f"{name:24} {way:10} {median:10.1f} µs for each {unit} {median / basis:6.2f} ×", flush=True)


def put(url, key="cost"):
    request = urllib.request.Request(f"{url}/kv/{key}", VALUE, method="PUT")
    with urllib.request.urlopen(request, timeout=60) as answer:
        answer.read()


def watchers(options, directory):
    """A put that all watchers see. Events over HTTP/1.1 need a connection for each watcher."""
    count = options.watchers
    watch = pathlib.Path(directory, "watch")
    watch.write_bytes(message((1, field(1, b"watched"))))
    grpc = [*GRPC, "-d", str(watch), options.url + "/etcdserverpb.Watch/Watch"]
    events = [options.url + "/api/v1/watch?key=watched"]
    shared = max(1, count // 100)
    compare_watchers("100 a connection", options, {
        "gRPC": lambda: streams(grpc, shared, options),
        "HTTP/2": lambda: streams(events, shared, options)})
    compare_watchers("a connection each", options, {
        "gRPC": lambda: streams(grpc, count, options),
        "HTTP/1.1": lambda: sockets(options)})


def compare_watchers(name, options, ways):
    micros = {way: [] for way in ways}
    for number in range(options.rounds + 1):
        for way, start in ways.items():
            with start():
                await_watchers(options.url, options.watchers)
                steady(options, WARM_UP_SECONDS)
                cost = steady(options, options.seconds)
            await_watchers(options.url, 0)
            if number > 0:  # The first round warms up.
                micros[way].append(cost)
    report(f"{options.watchers:,}, {name}", "put", micros)


def steady(options, seconds):
    """The member's processor time for one of the puts that come at a steady rate."""
    events = metric(options.url, "etcd_debugging_mvcc_events_total")
    before = cpu_seconds(options.pid)
    begin = time.monotonic()
    puts = seconds * PUTS_PER_SECOND
    for number in range(1, puts + 1):
        put(options.url, "watched")
        time.sleep(max(0, begin + number / PUTS_PER_SECOND - time.monotonic()))
    cpu = cpu_seconds(options.pid) - before
    events = metric(options.url, "etcd_debugging_mvcc_events_total") - events
    if events < 0.9 * puts * options.watchers:  # A few may still be on their way.
        sys.exit(f"{events} events of {puts} puts were sent to {options.watchers} watchers")
    return cpu * 1e6 / puts


def await_watchers(url, count):
    end = time.monotonic() + PATIENCE_SECONDS
    while metric(url, "etcd_debugging_mvcc_watcher_total") != count:
        if time.monotonic() > end:
            sys.exit(f"there are not {count} watchers")
        time.sleep(0.5)


def metric(url, name):
    with urllib.request.urlopen(url + "/metrics", timeout=PATIENCE_SECONDS) as answer:
        lines = answer.read().decode().splitlines()
    return next(float(line.split()[1]) for line in lines if line.startswith(name + " "))


@contextlib.contextmanager
def streams(call, connections, options):
    """Streams over HTTP/2, which h2load opens and reads."""
    load = subprocess.Popen(
        ["h2load", "-D", str(PATIENCE_SECONDS + options.seconds), "-c", str(connections),
         "-m", str(options.watchers // connections), *call], stdout=subprocess.DEVNULL)
    try:
        yield
    finally:
        load.kill()
        load.wait()


@contextlib.contextmanager
def sockets(options):
    """Event streams over HTTP/1.1, each with a connection of its own."""
    host, port = options.url.removeprefix("http://").split(":")
    ended = threading.Event()
    with selectors.DefaultSelector() as selector, contextlib.ExitStack() as clients:
        def read():
            while not ended.is_set():
                for key, _ in selector.select(timeout=0.1):
                    key.fileobj.recv(1 << 16)

        for _ in range(options.watchers):
            client = clients.enter_context(
                socket.create_connection((host, int(port)), timeout=PATIENCE_SECONDS))
            client.sendall(f"GET /api/v1/watch?key=watched HTTP/1.1\r\nHost: {host}\r\n\r\n".encode())
            selector.register(client, selectors.EVENT_READ)
        reader = threading.Thread(target=read)
        reader.start()
        try:
            yield
        finally:
            ended.set()
            reader.join()


main()
