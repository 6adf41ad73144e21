"""A slow or broken network between members, on loopback."""

import contextlib
import queue
import socket
import threading
import time

CHUNK_BYTES = 2**18
# Of each direction of a connection. This is like a TCP window of at most 16 MiB.
CHUNKS_IN_FLIGHT_MAX = 64


class Relay:
    """Forwards connections. It delays their bytes, counts them, and can break all connections once."""

    def __init__(self, round_trip_seconds: float) -> None:
        self.round_trip_seconds = round_trip_seconds
        self.forwarded = 0
        self.break_at: int | None = None
        self.lock = threading.Lock()
        self.listeners: list[socket.socket] = []
        self.connections: list[socket.socket] = []
        self.targets: dict[str, str | None] = {}

    def to(self, address: str) -> str:
        """Returns a new address that leads to this one."""
        listener = socket.create_server(("127.0.0.1", 0))
        self.listeners.append(listener)
        own = f"127.0.0.1:{listener.getsockname()[1]}"
        self.targets[own] = address
        threading.Thread(target=self.accept, args=(listener, own), daemon=True).start()
        return own

    def redirect(self, targets: dict[str, str | None]) -> None:
        """Lets addresses of the relay lead to others, or nowhere, and breaks all connections."""
        with self.lock:
            self.targets |= targets
            shut(self.connections)
            self.connections.clear()

    def close(self) -> None:
        shut(self.listeners + self.connections)

    def accept(self, listener: socket.socket, own: str) -> None:
        with listener, contextlib.suppress(OSError):
            while True:
                threading.Thread(target=self.connect, args=(listener.accept()[0], own), daemon=True).start()

    def connect(self, near: socket.socket, own: str) -> None:
        with self.lock:
            target = self.targets[own]
            self.connections.append(near)
        if not target:
            near.close()
            return
        with near, contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", int(target.split(":")[1]))) as far:
            self.connections.append(far)
            back = threading.Thread(target=self.forward, args=(far, near), daemon=True)
            back.start()
            self.forward(near, far)
            back.join()

    def forward(self, source: socket.socket, target: socket.socket) -> None:
        in_flight: queue.Queue[tuple[float, bytes]] = queue.Queue(CHUNKS_IN_FLIGHT_MAX)

        def receive() -> None:
            with contextlib.suppress(OSError):
                while chunk := source.recv(CHUNK_BYTES):
                    in_flight.put((time.monotonic() + self.round_trip_seconds / 2, chunk))
            in_flight.put((0, b""))

        target.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        threading.Thread(target=receive, daemon=True).start()
        for due, chunk in iter(in_flight.get, (0, b"")):
            time.sleep(max(0, due - time.monotonic()))
            try:
                target.sendall(chunk)
                self.count(len(chunk))
            except OSError:
                shut([source])
        shut([source, target])

    def count(self, size: int) -> None:
        with self.lock:
            self.forwarded += size
            if self.break_at is not None and self.forwarded >= self.break_at:
                self.break_at = None
                shut(list(self.connections))


def shut(sockets: list[socket.socket]) -> None:
    for each in sockets:
        with contextlib.suppress(OSError):
            each.shutdown(socket.SHUT_RDWR)
