"""An HTTP request, its response, and their connection. `http.client` costs more per request than the node."""

import contextlib
import itertools
import json
import socket
from dataclasses import dataclass
from typing import Any

from waiting import PATIENCE

EVENT_STREAM = "text/event-stream"


@dataclass
class Answer:
    status: int
    kind: str  # The content type without its parameters; empty if there is none.
    body: bytes

    def documents(self) -> list[Any]:
        """The JSON in it."""
        def refuse(word: str) -> None:
            raise ValueError(f"{word} isn't JSON")

        texts = self.body.splitlines() if self.kind.endswith("ndjson") else [self.body] if self.kind.endswith("json") else []
        return [json.loads(text.decode(), parse_constant=refuse) for text in texts]


@dataclass
class Request:
    method: str
    target: str
    headers: dict[str, str]
    body: bytes | None

    def send(self, port: int, seconds: float = PATIENCE) -> Answer:
        with contextlib.closing(Connection(port, seconds)) as node:
            node.socket.sendall(self.encoded(port, {}))
            status, fields = node.take_head()
            kind = fields.get("content-type", "").partition(";")[0]
            return Answer(status, kind, b"" if kind == EVENT_STREAM else node.take_body(self.method, status, fields))

    def encoded(self, port: int, more_headers: dict[str, str]) -> bytes:
        body, fields = self.body or b"", {"Host": f"127.0.0.1:{port}"} | self.headers | more_headers
        if self.body is not None or self.method in ("POST", "PUT", "PATCH"):
            fields.setdefault("Content-Length", str(len(body)))
        lines = [f"{self.method} {self.target or '/'} HTTP/1.1", *map(": ".join, fields.items()), "\r\n"]
        return "\r\n".join(lines).encode("latin-1") + body


class Connection:
    def __init__(self, port: int, seconds: float = PATIENCE) -> None:
        self.socket = socket.create_connection(("127.0.0.1", port), seconds)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.buffer = b""

    def close(self) -> None:
        self.socket.close()

    def take_head(self) -> tuple[int, dict[str, str]]:
        """The status, and the fields by their names in lower case."""
        first, *lines = self.take_until(b"\r\n\r\n").decode("latin-1").split("\r\n")
        if not first.startswith("HTTP/1."):
            raise ConnectionError(f"the response begins with {first!r:.200}")
        return int(first.split()[1]), {name.lower(): value.strip() for name, value in [line.split(":", 1) for line in lines]}

    def take_body(self, method: str, status: int, fields: dict[str, str]) -> bytes:
        """Of an event stream, only the first part."""
        if method == "HEAD" or status in (204, 304):
            return b""
        if "content-length" in fields:
            return self.take(int(fields["content-length"]))
        if fields.get("transfer-encoding") == "chunked":
            parts = iter(self.take_chunk, b"")
        else:
            # The body ends with the connection.
            parts = filter(None, itertools.chain([self.buffer], iter(lambda: self.socket.recv(65536), b"")))
        return next(parts, b"") if fields.get("content-type", "").startswith(EVENT_STREAM) else b"".join(parts)

    def take_chunk(self) -> bytes:
        return self.take(int(self.take_until(b"\r\n"), 16) + 2)[:-2]

    def take_until(self, separator: bytes) -> bytes:
        while separator not in self.buffer:
            self.fill()
        taken, _, self.buffer = self.buffer.partition(separator)
        return taken

    def take(self, count: int) -> bytes:
        parts = []
        while len(self.buffer) < count:
            # Appending to the buffer would copy a long body again and again.
            parts.append(self.buffer)
            count, self.buffer = count - len(self.buffer), b""
            self.fill()
        parts.append(self.buffer[:count])
        self.buffer = self.buffer[count:]
        return b"".join(parts)

    def fill(self) -> None:
        if not (data := self.socket.recv(65536)):
            raise ConnectionError("the server closed the connection")
        self.buffer += data


def send_json(port: int, key: str, method: str, path: str, body: object = None, headers: dict[str, str] | None = None, *,
              seconds: float = PATIENCE) -> Answer:
    """A request to the public API or the admin API, on a connection of its own."""
    fields = {"Authorization": f"Bearer {key}", "Content-Type": "application/json", **(headers or {})}
    return Request(method, path, fields, None if body is None else json.dumps(body).encode()).send(port, seconds)
