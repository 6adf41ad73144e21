#!/usr/bin/env python3
"""Floods a member with handshakes of TLS while another client connects anew for each request.

Started by abuse.sh."""

import argparse
import multiprocessing
import ssl
import statistics
import sys
import time

import http2

P99_MILLIS_MAX = 1_000
SENDERS = 2
PAUSE_SECONDS = 0.01
UNFINISHED_MAX = 2_000
REQUEST = b"GET /version HTTP/1.1\r\nHost: abuse\r\nConnection: close\r\n\r\n"


def trusting():
    context = ssl.create_default_context()
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    return context


def first_message():
    """What a client sends before it hears anything."""
    sent = ssl.MemoryBIO()
    try:
        trusting().wrap_bio(ssl.MemoryBIO(), sent).do_handshake()
    except ssl.SSLWantReadError:
        return sent.read()


def begin(port):
    """Begins handshakes and ends none."""
    hello, unfinished = first_message(), []
    while True:
        try:
            unfinished.append(http2.connect(port, hello))
        except OSError:
            time.sleep(PAUSE_SECONDS)
        if len(unfinished) == UNFINISHED_MAX:
            unfinished.pop(0).close()


def repeat(port):
    """Ends each handshake and begins another one."""
    context = trusting()
    while True:
        try:
            context.wrap_socket(http2.connect(port)).close()
        except OSError:
            time.sleep(PAUSE_SECONDS)


def measure(port, seconds, name, flood=None):
    """Prints a row. Returns the 99th percentile, or infinity if a connection failed."""
    senders = [multiprocessing.Process(target=flood, args=(port,)) for _ in range(SENDERS if flood else 0)]
    for sender in senders:
        sender.start()
    context, millis, failed, end = trusting(), [], 0, time.monotonic() + seconds
    while time.monotonic() < end:
        begun = time.monotonic()
        try:
            with context.wrap_socket(http2.connect(port, address=http2.OTHERS)) as connection:
                connection.sendall(REQUEST)
                failed += not connection.recv(1 << 16).startswith(b"HTTP/1.1 200")
        except OSError:
            failed += 1
        millis.append((time.monotonic() - begun) * 1000)
        time.sleep(PAUSE_SECONDS)
    for sender in senders:
        sender.terminate()
        sender.join()
    p99 = statistics.quantiles(millis, n=100, method="inclusive")[98] if len(millis) > 1 else float("inf")
    print(f"| {name} | {len(millis)} | {statistics.median(millis):.0f} | {p99:.0f} | {max(millis):.0f} | {failed} |",
          flush=True)
    return float("inf") if failed else p99


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--port", type=int, required=True)
    parser.add_argument("--seconds", type=float, default=10)
    options = parser.parse_args()
    print("| handshakes | others' connections | median ms | p99 ms | longest ms | failed |\n|---|---|---|---|---|---|")
    # The first ones of a member are slow.
    measure(options.port, options.seconds, "none")
    slowest = max(measure(options.port, options.seconds, name, flood)
                  for name, flood in (("none", None), ("ended and begun anew", repeat),
                                      ("begun and never ended", begin)))
    sys.exit(0 if slowest <= P99_MILLIS_MAX else "others could not always connect within a second")


if __name__ == "__main__":
    main()
