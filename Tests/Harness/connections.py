"""Persistent HTTP and Redis connections. A request that gets no response in time fails the test."""

import json
import select
import socket
from dataclasses import dataclass
from typing import Any

from http_messages import EVENT_STREAM, Connection, Request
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
    def __init__(self, port: int, patience: float = PATIENCE) -> None:
        self.port, self.patience = port, patience
        self.connection: Connection | None = None

    def close(self) -> None:
        if self.connection:
            self.connection.close()
        self.connection = None

    def send(self, request: Request, headers: dict[str, str]) -> Response:
        # The node closes idle connections.
        if self.connection and select.select([self.connection.socket], [], [], 0)[0]:
            self.close()
        data = request.encoded(self.port, headers)
        try:
            connection = self.connection = self.connection or Connection(self.port, self.patience)
            connection.socket.sendall(data)
            status, fields = connection.take_head()
            body = connection.take_body(request.method, status, fields)
        except (OSError, ValueError) as error:
            self.close()
            raise NoResponseError(f"No response ({error!r}) to {request!s:.1000}") from None
        if fields.get("content-type", "").startswith(EVENT_STREAM) or fields.get("connection", "").lower() == "close":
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
