"""A real node with a certificate, and an HTTP/2 client that sends whatever frames a test chooses."""

import json
import socket
import ssl
import struct
from typing import NamedTuple

from configured import ConfiguredTest
from processes import run
from stage import SUM
from waiting import PATIENCE

DATA, HEADERS, RESET, SETTINGS, PING, GOAWAY, WINDOW_UPDATE, CONTINUATION = 0, 1, 3, 4, 6, 7, 8, 9
END_STREAM, ACK, END_HEADERS = 1, 1, 4
NO_ERROR, PROTOCOL_ERROR, REFUSED_STREAM, CANCEL, ENHANCE_YOUR_CALM = 0, 1, 7, 8, 11


class Frame(NamedTuple):
    kind: int
    flags: int
    stream: int
    payload: bytes = b""

    def encoded(self) -> bytes:
        return len(self.payload).to_bytes(3) + struct.pack(">BBI", self.kind, self.flags, self.stream) + self.payload

    def split(self) -> list["Frame"]:
        """A head of any size, in frames that the server accepts."""
        first, *rest = (self.payload[start:start + 16384] for start in range(0, len(self.payload), 16384))
        frames = [Frame(HEADERS, self.flags & END_STREAM, self.stream, first)]
        frames += (Frame(CONTINUATION, 0, self.stream, part) for part in rest)
        return [*frames[:-1], frames[-1]._replace(flags=frames[-1].flags | END_HEADERS)]

    @property
    def error(self) -> int:
        return int.from_bytes(self.payload[4:8] if self.kind == GOAWAY else self.payload)


def literal(text: str) -> bytes:
    """An HPACK string."""
    if len(text) < 127:
        return bytes([len(text)]) + text.encode()
    length, rest = [127], len(text) - 127
    while rest >= 128:
        length.append(128 | rest % 128)
        rest //= 128
    return bytes([*length, rest]) + text.encode()


class FrameClient:
    def __init__(self, connection: ssl.SSLSocket, key: str, window: int) -> None:
        self.connection, self.key = connection, key
        connection.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + Frame(SETTINGS, 0, 0, struct.pack(">HI", 4, window)).encoded())
        self.until(SETTINGS)

    def head(self, stream: int, request: str, **more: str) -> Frame:
        """Only a GET ends with its head."""
        method, path = request.split()
        fields = {":method": method, ":scheme": "https", ":authority": "localhost", ":path": path, "x_api_key": self.key,
                  "content_type": "application/json", **more}
        block = b"".join(b"\0" + literal(name.replace("_", "-")) + literal(value) for name, value in fields.items())
        return Frame(HEADERS, END_HEADERS | (END_STREAM if method == "GET" else 0), stream, block)

    def send(self, *frames: Frame) -> None:
        self.connection.sendall(b"".join(frame.encoded() for frame in frames))

    def read(self, count: int) -> bytes:
        data = b""
        while len(data) < count:
            if not (more := self.connection.recv(count - len(data))):
                raise EOFError
            data += more
        return data

    def until(self, *kinds: int) -> Frame:
        """Skips other frames. Raises EOFError when the server closes the connection."""
        while True:
            length, kind, flags, stream = struct.unpack(">3sBBI", self.read(9))
            frame = Frame(kind, flags, stream, self.read(int.from_bytes(length)))
            if kind in kinds:
                return frame

    def body(self) -> bytes:
        frame = self.until(DATA, RESET)
        assert frame.kind == DATA, frame
        return frame.payload + (b"" if frame.flags & END_STREAM else self.body())


class SecureTest(ConfiguredTest):
    def serve(self, *settings: str) -> None:
        """Starts a node with the leaderboard `race`, which sums scores."""
        self.certificate = self.folder / "certificate.pem"
        run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=localhost",
            "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", "key.pem", "-out", self.certificate, cwd=self.folder)
        self.start("tls-certificate=certificate.pem", "tls-key=key.pem", *settings)
        self.url = f"https://127.0.0.1:{self.ports['http']}"
        self.curl("/v1/leaderboards", "--fail", "--json", json.dumps({"id": "race", **SUM}))

    def curl(self, path: str, *options: str) -> str:
        return run("curl", "-sS", "--noproxy", "*", "--max-time", str(PATIENCE), "--cacert", self.certificate,
                   "-H", f"X-Api-Key: {self.key}", *options, self.url + path)

    def totals(self) -> dict[str, int]:
        return {entry["user"]: entry["score"] for entry in json.loads(self.curl("/v1/leaderboards/race/top"))["entries"]}

    def context(self, protocol: str) -> ssl.SSLContext:
        context = ssl.create_default_context(cafile=self.certificate)
        context.set_alpn_protocols([protocol])
        return context

    def open(self, context: ssl.SSLContext, session: ssl.SSLSession | None = None) -> ssl.SSLSocket:
        plain = socket.create_connection(("127.0.0.1", self.ports["http"]), PATIENCE)
        plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        return self.enterContext(context.wrap_socket(plain, server_hostname="127.0.0.1", session=session))

    def client(self, window: int = 65535) -> FrameClient:
        return FrameClient(self.open(self.context("h2")), self.key, window)
