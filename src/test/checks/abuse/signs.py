"""What shows, for each kind of abuse, that it has reached the member and met the intended limit."""

import dataclasses
import re
import urllib.request

import kinds


@dataclasses.dataclass(frozen=True)
class Sign:
    """All parts that are given must be seen."""

    metric: str = ""
    """A pattern for counters of the member, of which one must rise."""
    reply: bytes = b""
    """A pattern that the abuser must receive."""
    closed: bool = False
    """Whether the member must close a connection."""
    connections: int = 1
    """How many connections the abuser must open."""


def refusal(limit: str) -> Sign:
    return Sign(metric=f'metastore_client_refusals_total.*"{limit}"')


def status(code: str, closed: bool = False) -> Sign:
    return Sign(reply=f"HTTP/1.1 {code}".encode(), closed=closed)


CALM_DOWN = Sign(reply=b"too_many_pings", closed=True)
GO_AWAY = Sign(reply=b"\x07\0\0\0\0\0", closed=True)
MEMORY = Sign(metric="metastore_message_memory_(refusals|dropped_connections)_total")

SIGNS = {
    "idle connections": refusal("max-connections-per-address"),
    "silent connections": refusal("connection-start-timeout"),
    "requests byte by byte": refusal("connection-start-timeout"),
    # Nothing forbids this.
    "connections that come and go": Sign(connections=1_000),
    "calls opened and reset": GO_AWAY,
    "pings": CALM_DOWN,
    "settings": CALM_DOWN,
    "window updates": CALM_DOWN,
    "priorities": CALM_DOWN,
    "unknown frames": CALM_DOWN,
    "empty data": GO_AWAY,
    "continuations": GO_AWAY,
    "headers that unpack to much": GO_AWAY,
    "calls without an end": refusal("max-open-calls"),
    "watchers": Sign(reply=b"mvcc: too many watchers"),
    "answers not read": MEMORY,
    "messages without an end": MEMORY,
    # They are only spread out. This is the beginning of the response to the third one.
    "largest puts": Sign(reply=b"\0\0\0\0\0\x05\0\0\0\0.\x0a"),
    "messages that unpack to a gigabyte": Sign(reply=b"after decompression larger than max"),
    "deep JSON": status("400"),
    # Its key is just below the limit.
    "large JSON": status("200"),
    "repeated JSON": status("400"),
    "chunks that are none": Sign(closed=True),
    "two lengths": status("400", closed=True),
    "upgrades to HTTP/2": status("101", closed=True),
    kinds.GUESSES: Sign(metric="metastore_passwords_rejected_total"),
}


def counters(port: int) -> dict[str, float]:
    with urllib.request.urlopen(f"http://127.0.0.1:{port}/metrics", timeout=60) as answer:
        lines = answer.read().decode().splitlines()
    return {name: float(count) for name, _, count in (line.rpartition(" ") for line in lines if line[:1].isalpha())}


def has_risen(pattern: str, before: dict[str, float], after: dict[str, float]) -> bool:
    return any(count > before.get(name, 0) for name, count in after.items() if re.match(pattern, name))
