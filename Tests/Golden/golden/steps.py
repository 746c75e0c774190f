"""What a recording consists of: requests with their answers, one a line."""

import csv
import hashlib
import http.client
import io
import json
import re
import time
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any, Protocol

from golden.node import PATIENCE
from golden.resp import Connection

Step = dict[str, Any]
"""A request, and what came back.

- `title`: names it
- `http`, `admin` or `receiver`: method and target; with `headers`, and a body as `json` or `text`
- `form`: the same for the dashboard; the target may be a link that it issued
- `redis`: the words of a command; with `on`, the name of a connection
- `save`: names for parts of the answer, which later requests have as `{{name}}`
- `until`: asked again until one of these parts of the answer is what stands here
- `loose`: only what kind of answer comes is compared, since it is another one each time
- `varies`: like `loose` on a new node, but compared in full on the recorded data
- `state`: only reads what was stored, so on the recorded data even ids and times must be the same
- `history`: needs the history, which the backups of older releases don't have
- `answer`: what came
"""

HEADERS = [
    "allow", "cache-control", "content-type", "etag", "idempotency-replayed", "laurel-age", "location", "ratelimit-policy",
    "retry-after", "vary", "access-control-allow-origin", "access-control-allow-methods",
]  # fmt: skip


def read(path: Path) -> list[Step]:
    return [json.loads(line) for line in path.read_text().splitlines()]


def write(path: Path, steps: Iterable[Step]) -> None:
    path.write_text("".join(json.dumps(step, ensure_ascii=False, separators=(",", ":")) + "\n" for step in steps))


class Served(Protocol):
    """A node that can be asked."""

    ports: dict[str, int]

    def secret(self, name: str) -> str: ...


class Player:
    """Sends the requests of steps to a node. `names` has what earlier answers gave, and the node's own secrets."""

    def __init__(self, node: Served, names: dict[str, str] | None = None) -> None:
        self.node = node
        self.names = {"admin-key": node.secret("admin.key"), "operator": node.secret("operator.key")} | (names or {})
        self._connections: dict[str, Connection] = {}
        self._idle: dict[str, tuple[http.client.HTTPConnection, float]] = {}

    def play(self, steps: Iterable[Step]) -> Iterator[Step]:
        """The same steps with the answers of this node."""
        try:
            for step in steps:
                yield step | {"answer": self._ask(step)}
        finally:
            for connection in self._connections.values():
                connection.close()
            for idle, _ in self._idle.values():
                idle.close()
            self._connections, self._idle = {}, {}

    def _ask(self, step: Step) -> Any:
        if not step.get("admin", "GET").startswith("GET"):
            # Queued audit entries take revisions. Reading the log waits for them, so that they precede this change.
            self._ask_http({"admin": "GET /audit?limit=1", "headers": {"Authorization": "Bearer {{operator}}"}})
        end = time.monotonic() + PATIENCE
        while True:
            answer = self._ask_redis(step) if "redis" in step else self._ask_http(step)
            if "until" not in step or any(has(answer, path, value) for path, value in step["until"].items()):
                break
            if time.monotonic() > end:
                raise TimeoutError(f"{step['title']}: {answer}")
            # The pause only leaves the processor to who is asked.
            time.sleep(0.05)
        for name, path in step.get("save", {}).items():
            self.names[name] = str(part(answer, path))
        return answer

    def _ask_redis(self, step: Step) -> Any:
        name = step.get("on", "")
        if name not in self._connections:
            self._connections[name] = Connection(self.node.ports["redis"])
        return self._connections[name].ask([self._filled(word) for word in step["redis"]])

    def _ask_http(self, step: Step) -> dict[str, Any]:
        kind = next(kind for kind in ("http", "admin", "form", "receiver") if kind in step)
        method, target = self._filled(step[kind]).split(" ", 1)
        if kind == "admin":
            target = "/admin/v1" + target
        elif kind == "form":
            kind, target = "admin", re.sub("^http://[^/]+", "", target)
        headers = {name: self._filled(value) for name, value in step.get("headers", {}).items()}
        body = None
        if "json" in step:
            body = self._filled(json.dumps(step["json"], ensure_ascii=False)).encode()
            headers.setdefault("Content-Type", "application/json")
        elif "text" in step:
            body = self._filled(step["text"]).encode()
        connection = self._http_connection(kind)
        sent_at = time.monotonic()
        try:
            connection.request(method, target, body, headers)
            response = connection.getresponse()
            content = response.read()
            # A node may close the connection after a refusal, or after a body that it didn't need.
            if response.status == 200 and body is None:
                self._idle[kind] = connection, sent_at
        finally:
            if kind not in self._idle:
                connection.close()
        kept = {name: value for name in HEADERS if (value := response.getheader(name)) is not None}
        return {"status": response.status, "headers": kept} | content_of(kept.get("content-type", ""), content)

    def _http_connection(self, kind: str) -> http.client.HTTPConnection:
        """The previous request's connection, if it is too recent for the node to close it as idle."""
        if kind in self._idle:
            connection, used_at = self._idle.pop(kind)
            if time.monotonic() - used_at < 1:
                return connection
            connection.close()
        return http.client.HTTPConnection("127.0.0.1", self.node.ports[kind], timeout=PATIENCE)

    def _filled(self, text: str) -> str:
        return re.sub(r"\{\{([a-z0-9-]+)\}\}", lambda name: self.names[name[1]], text)


def content_of(kind: str, content: bytes) -> dict[str, Any]:
    """A body as JSON; of other bytes, whether there are any, and the digest of a download."""
    if not content:
        return {}
    if "ndjson" in kind:
        return {"lines": [json.loads(line) for line in content.splitlines()]}
    if "json" in kind:
        try:
            return {"json": json.loads(content)}
        except ValueError:
            return {"text": content.decode(errors="replace")}
    if "csv" in kind:
        return {"bytes": True, "rows": list(csv.DictReader(io.StringIO(content.decode())))}
    if "octet-stream" in kind:
        return {"bytes": True, "sha256": hashlib.sha256(content).hexdigest()}
    return {"bytes": True}


def has(answer: Any, path: str, wanted: Any) -> bool:
    try:
        return bool(part(answer, path) == wanted)
    except (KeyError, IndexError):
        return False


def part(value: Any, path: str) -> Any:
    """What stands in `value` under names and numbers with points between them."""
    for name in path.split("."):
        value = value[int(name)] if isinstance(value, list) else value[name]
    return value
