"""HTTP/2 as a client may put it on the wire, byte by byte."""

import socket
import struct

DATA, HEADERS, PRIORITY, RST_STREAM, SETTINGS, PING, WINDOW_UPDATE, CONTINUATION = (
    0, 1, 2, 3, 4, 6, 8, 9)
END_STREAM = ACK = 1
INITIAL_WINDOW_SIZE = 4
END_HEADERS = 4
PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
TIMEOUT_SECONDS = 30

# Some limits are for each address, so those who behave have another one.
ABUSER, OTHERS = "127.0.0.2", "127.0.0.1"

# From Linux, missing in Python's module: the port may be in use for other connections.
IP_BIND_ADDRESS_NO_PORT = 24


def frame(kind, flags, stream, payload=b""):
    return struct.pack(">I", len(payload))[1:] + struct.pack(">BBI", kind, flags, stream) + payload


def field(name, value):
    """A header without compression; both texts are shorter than 127 bytes."""
    return b"\0" + bytes([len(name)]) + name.encode() + bytes([len(value)]) + value.encode()


def call_headers(path):
    return b"\x83\x86" + b"".join(field(name, value) for name, value in (
        (":path", path), (":authority", "abuse"), ("content-type", "application/grpc"),
        ("te", "trailers")))


def call(stream, path, more=b""):
    """Begins a call."""
    return frame(HEADERS, END_HEADERS, stream, call_headers(path) + more)


def message(stream, content, end=True):
    return frame(DATA, END_STREAM if end else 0, stream, struct.pack(">BI", 0, len(content)) + content)


def start():
    """The client's first bytes. Both sides may then send any amount. The server allows it in its
    settings, which take effect when the client accepts them."""
    any_amount = struct.pack(">HI", INITIAL_WINDOW_SIZE, 2**31 - 1)
    return (PREFACE + frame(SETTINGS, 0, 0, any_amount) + frame(SETTINGS, ACK, 0)
            + frame(WINDOW_UPDATE, 0, 0, struct.pack(">I", 2**30)))


def connect(port, first=b"", address=ABUSER):
    connection = socket.socket()
    connection.settimeout(TIMEOUT_SECONDS)
    connection.setsockopt(socket.IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, 1)
    connection.bind((address, 0))
    connection.connect(("127.0.0.1", port))
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    if first:
        connection.sendall(first)
    return connection


def exactly(connection, size):
    data = b""
    while len(data) < size:
        more = connection.recv(size - len(data))
        if not more:
            raise ConnectionError("the server closed the connection")
        data += more
    return data


class Client:
    """A client that behaves: one call after the other on one connection."""

    def __init__(self, port, token=None):
        self.connection = connect(port, start(), OTHERS)
        self.credentials = field("token", token) if token else b""
        self.stream = -1

    def call(self, path, content):
        """Returns when the response is complete; fails when it is an error."""
        self.stream += 2
        self.connection.sendall(
            call(self.stream, path, self.credentials) + message(self.stream, content))
        answered = False
        while True:
            head = exactly(self.connection, 9)
            payload = exactly(self.connection, int.from_bytes(head[:3], "big"))
            kind, flags, stream = head[3], head[4], int.from_bytes(head[5:], "big")
            if kind in (SETTINGS, PING) and not flags & ACK:
                self.connection.sendall(frame(kind, ACK, 0, payload if kind == PING else b""))
            answered |= kind == DATA and stream == self.stream
            if stream == self.stream and (kind == RST_STREAM or flags & END_STREAM):
                if not answered:
                    raise ConnectionError("the call failed")
                return
