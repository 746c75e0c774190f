"""An HTTP request and its response."""

import contextlib
import http.client
import json
from dataclasses import dataclass
from typing import Any

from waiting import PATIENCE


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
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=seconds)) as node:
            node.request(self.method, self.target, self.body, self.headers)
            with node.getresponse() as response:
                kind = response.headers.get("Content-Type", "").partition(";")[0]
                return Answer(response.status, kind, b"" if kind == "text/event-stream" else response.read())


def send_json(port: int, key: str, method: str, path: str, body: object = None, headers: dict[str, str] | None = None, *,
              seconds: float = PATIENCE) -> Answer:
    """A request to the public API or the admin API, on a connection of its own."""
    fields = {"Authorization": f"Bearer {key}", "Content-Type": "application/json", **(headers or {})}
    return Request(method, path, fields, None if body is None else json.dumps(body).encode()).send(port, seconds)
