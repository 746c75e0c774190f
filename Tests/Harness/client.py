"""A minimal keep-alive client for the JSON APIs."""

import json
import re
import time

from http_messages import Connection
from laureld import Document
from waiting import PATIENCE

LENGTH = re.compile(rb"content-length: *(\d+)", re.IGNORECASE)
RETRIED = ("unavailable", "overloaded")


class Lines(str):
    """A body in NDJSON."""


class Client(Connection):
    def __init__(self, port: int, key: str) -> None:
        super().__init__(port)
        self.key, self.retries = key, 0

    def ask(self, request: str, body: object = None, *, key: str | None = None, once: str | None = None) -> Document:
        """`request` is a method and a path, and `once` the idempotency key. Retries the errors that promise that nothing happened."""
        end = time.monotonic() + PATIENCE
        while True:
            self.send(request, body, key=key, once=once)
            response = self.receive()
            if response.get("code") not in RETRIED or time.monotonic() > end:
                return response
            self.retries += 1
            time.sleep(0.3)

    def read_all(self, requests: list[str]) -> list[Document]:
        """Pipelines the requests."""
        self.socket.sendall(b"".join(map(self.encode, requests)))
        responses = [self.receive() for _ in requests]
        return [self.ask(request) if response.get("status") == 503 else response for request, response in zip(requests, responses)]

    def send(self, request: str, body: object = None, *, key: str | None = None, once: str | None = None) -> None:
        self.socket.sendall(self.encode(request, body, key, once))

    def encode(self, request: str, body: object = None, key: str | None = None, once: str | None = None) -> bytes:
        head = f"{self.translate(request)} HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer {key or self.key}\r\n"
        if once:
            head += f"Idempotency-Key: {once}\r\n"
        if body is None:
            return f"{head}\r\n".encode()
        kind, content = ("x-ndjson", self.translate(body)) if isinstance(body, Lines) else ("json", self.translate(json.dumps(body)))
        return f"{head}Content-Type: application/{kind}\r\nContent-Length: {len(content)}\r\n\r\n{content}".encode()

    def translate(self, text: str) -> str:
        return text

    def receive(self) -> Document:
        head, body = self.take_until(b"\r\n\r\n"), b""
        if length := LENGTH.search(head):
            body = self.take(int(length[1]))
        elif b"chunked" in head:
            body = b"".join(iter(self.take_chunk, b""))
        return self.parse(body.decode() or "{}")

    def parse(self, text: str) -> Document:
        document: Document = json.loads(text)
        return document
