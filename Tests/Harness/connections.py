"""Persistent HTTP and Redis connections. A request that gets no response in time fails the test."""

import itertools
import json
import select
import socket
from dataclasses import dataclass
from typing import Any

from client import Client
from http_messages import Request
from waiting import PATIENCE


class NoResponseError(AssertionError):
    """The node has crashed or hangs."""


@dataclass
class Response:
    status: int
    headers: dict[str, str]  # Names in lower case.
    text: str

    def json(self) -> Any:
        return json.loads(self.text) if self.headers.get("content-type", "").endswith(("/json", "+json")) else {}

    @property
    def code(self) -> str:
        return str(self.json().get("code", "")) if self.status >= 400 else ""

    def __str__(self) -> str:
        return f"{self.status} {self.text:.400}"


def bearer(credential: str) -> dict[str, str]:
    return {"Authorization": f"Bearer {credential}"} if credential else {}


class HTTPClient:
    """Uses `Client`'s connection, since `http.client` costs more per request than the node."""

    def __init__(self, port: int, patience: float = PATIENCE) -> None:
        self.port, self.patience = port, patience
        self.connection: Client | None = None

    def close(self) -> None:
        if self.connection:
            self.connection.close()
        self.connection = None

    def send(self, request: Request, headers: dict[str, str]) -> Response:
        # The node closes idle connections.
        if self.connection and select.select([self.connection.socket], [], [], 0)[0]:
            self.close()
        body, fields = request.body or b"", {"Host": f"127.0.0.1:{self.port}"} | request.headers | headers
        if request.body is not None or request.method in ("POST", "PUT", "PATCH"):
            fields.setdefault("Content-Length", str(len(body)))
        lines = [f"{request.method} {request.target or '/'} HTTP/1.1", *map(": ".join, fields.items()), "\r\n"]
        data = "\r\n".join(lines).encode("latin-1") + body
        try:
            if not self.connection:
                self.connection = Client(self.port, "")
                self.connection.socket.settimeout(self.patience)
            self.connection.socket.sendall(data)
            return self.receive(self.connection, request.method)
        except (OSError, ValueError) as error:
            self.close()
            raise NoResponseError(f"No response ({error!r}) to {request!s:.1000}") from None

    def receive(self, connection: Client, method: str) -> Response:
        first, *lines = connection.take_until(b"\r\n\r\n").decode("latin-1").split("\r\n")
        status = int(first.removeprefix("HTTP/1.1 ")[:3])
        fields = {name.lower(): value.strip() for name, value in (line.split(":", 1) for line in lines)}
        is_endless = fields.get("content-type", "").startswith("text/event-stream")
        if method == "HEAD" or status in (204, 304):
            body = b""
        elif "content-length" in fields:
            body = connection.take(int(fields["content-length"]))
        elif fields.get("transfer-encoding") == "chunked":
            body = connection.take_chunk() if is_endless else b"".join(iter(connection.take_chunk, b""))
        else:
            # The body ends with the connection.
            parts = filter(None, itertools.chain([connection.buffer], iter(lambda: connection.socket.recv(65536), b"")))
            body = next(parts, b"") if is_endless else b"".join(parts)
        if is_endless or fields.get("connection", "").lower() == "close":
            self.close()
        return Response(status, fields, body.decode(errors="replace"))

    def ask(self, credential: str, method: str, path: str, body: object = None) -> Response:
        data = None if body is None else json.dumps(body).encode()
        return self.send(Request(method, path, {"Content-Type": "application/json"}, data), bearer(credential))

    def require(self, credential: str, method: str, path: str, body: object = None) -> Any:
        response = self.ask(credential, method, path, body)
        assert response.status < 300, f"{method} {path} {body}: {response}"
        return response.json()


@dataclass
class ErrorReply:
    text: str


class RedisClient:
    """Returns error replies as they are, which client libraries don't."""

    def __init__(self, port: int, credential: str) -> None:
        self.socket = socket.create_connection(("127.0.0.1", port), PATIENCE)
        self.replies = self.socket.makefile("rb")
        if credential:
            self.ask("AUTH", credential)

    def close(self) -> None:
        self.replies.close()
        self.socket.close()

    def ask(self, *command: str) -> Any:
        return self.pipeline([list(command)])[0]

    def pipeline(self, commands: list[list[str]]) -> list[Any]:
        """A lone surrogate stands for a byte that isn't UTF-8."""
        encoded = [[word.encode(errors="surrogateescape") for word in words] for words in commands]
        data = b"".join(b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%s\r\n" % (len(word), word) for word in words) for words in encoded)
        try:
            self.socket.sendall(data)
            return [self.read() for _ in commands]
        except OSError as error:
            raise NoResponseError(f"No reply ({error!r}) to {commands!s:.1000}") from None

    def read(self) -> Any:
        line = self.replies.readline().decode(errors="replace")
        match line[:1], line[1:-2]:
            case "", _:
                raise ConnectionError("closed by the node")
            case "-", text:
                return ErrorReply(text)
            case ":", number:
                return int(number)
            case ("$" | "*", "-1") | ("_", _):
                return None
            case "$", length:
                return self.replies.read(int(length) + 2)[:-2].decode(errors="replace")
            case ("*" | "%" | ">") as kind, count:
                return [self.read() for _ in range(int(count) * (2 if kind == "%" else 1))]
        return line[1:-2]
