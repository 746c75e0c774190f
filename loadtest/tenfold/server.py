"""A node as an operator runs it: with the admin API, the dashboard and metrics."""

import concurrent.futures
import http.client
import json
import math
import pathlib
import socket
import threading
import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, Self, TypeVar

from benchmarks import BenchmarkNode
from laureld import on_free_ports
from waiting import eventually

PIPELINE_LENGTH = 32
THREAD_COUNT = 16

Result = TypeVar("Result")


class WrongAnswerError(Exception):
    """The node refused a request, or its answer differs from what it has acknowledged."""


def expect(what: str, found: object, wanted: object) -> None:
    if found != wanted:
        raise WrongAnswerError(f"{what}: {str(found)[:300]} instead of {str(wanted)[:300]}")


class Listener:
    """One of the node's ports, with the headers that it needs."""

    def __init__(self, url: str, headers: Mapping[str, str]) -> None:
        self.url = url
        self.connection = http.client.HTTPConnection(url.split("/")[2], timeout=1800)
        self.headers = {"Content-Type": "application/json", **headers}
        self.used = time.monotonic()

    def fetch(self, path: str, method: str = "GET", body: Any = None) -> bytes:
        # The node closes silent connections.
        if time.monotonic() > self.used + 5:
            self.connection.close()
        self.connection.request(method, path, None if body is None else json.dumps(body).encode(), self.headers)
        answer = self.connection.getresponse()
        content = answer.read()
        self.used = time.monotonic()
        if answer.status >= 400:
            raise WrongAnswerError(f"{method} {path}: {answer.status} {content[:300]!r}")
        if cookie := answer.headers["Set-Cookie"]:
            self.headers["Cookie"] = cookie.split(";")[0]
        return content

    def ask(self, path: str, method: str = "GET", body: Any = None) -> Any:
        return json.loads(self.fetch(path, method, body) or b"{}")

    def in_parallel(self, count: int, work: Callable[["Listener", int], Result]) -> list[Result]:
        """Does `work` for the numbers below `count`. Each thread has a copy of this listener."""
        local = threading.local()

        def connect() -> None:
            local.listener = Listener(self.url, self.headers)

        with concurrent.futures.ThreadPoolExecutor(THREAD_COUNT, initializer=connect) as threads:
            return list(threads.map(lambda number: work(local.listener, number), range(count)))

    def walk(self, path: str, field: str) -> tuple[list[Any], str]:
        """All items of a list, and the path of its last page. `path` has a query."""
        items, page_path = [], path
        while True:
            page = self.ask(page_path)
            items += page[field]
            if not page.get("more", page["next"]):
                return items, page_path
            page_path = f"{path}&cursor={page['next']}"


class Server(BenchmarkNode):
    """Its listeners are `api`, `admin`, `dashboard` and `metrics`."""

    def __init__(self, laureld: str, data: pathlib.Path, *settings: str, environment: Mapping[str, str] | None = None) -> None:
        super().__init__(laureld, data, *on_free_ports("admin", "telemetry"), "log-level=warning", *settings, environment=environment)

    def __enter__(self) -> Self:
        super().__enter__()
        api, admin, metrics = (f"http://127.0.0.1:{self.port(listener)}" for listener in ("http", "admin", "telemetry"))
        self.api = Listener(api, {"X-Api-Key": self.key})
        self.admin = Listener(admin, {"Authorization": f"Bearer {self.secret('operator.key')}"})
        self.metrics = Listener(metrics, {})
        self.dashboard = Listener(admin, {})
        return self

    def sign_in(self) -> None:
        link = self.admin.fetch("/enter", "POST").decode()
        self.dashboard.fetch(link[link.index("/enter") :].split('"')[0].strip())

    def processor_time(self) -> float:
        """What /proc has in hundredths of a second, from the process's clock in nanoseconds (clock_getcpuclockid)."""
        return time.clock_gettime(~self.process.pid << 3 | 2)

    def disk_bytes(self, pattern: str = "**/*") -> int:
        total = 0
        for path in self.data.glob(pattern):
            try:
                total += path.stat().st_blocks * 512
            except FileNotFoundError:
                continue
        return total

    def await_history(self) -> None:
        # The polls count towards the node's processor time.
        eventually(lambda: not self.admin.ask("/admin/v1/feed")["waiting_bytes"], seconds=math.inf, steady=True, costly=True)
        expect("gaps in the history", self.admin.ask("/admin/v1/feed")["gaps"], [])

    def keep_history(self, events: str) -> None:
        self.admin.ask("/admin/v1/projects/default/settings", "PATCH", {"history": events})

    def counted_scores(self, project: str = "default") -> int:
        """How many scores the history has counted."""
        return sum(day["scores"] for day in self.admin.ask(f"/admin/v1/projects/{project}/activity?days=400")["items"])

    def enter(self, scores: Iterable[tuple[str, str, int]]) -> None:
        """Uploads scores, each a leaderboard, a user and a number. All must change their entries."""
        lines = (f'{{"leaderboard":"{board}","user":"{user}","score":{score}}}\n' for board, user, score in scores)
        parts = iter(lambda: "".join(line for _, line in zip(range(10_000), lines)).encode(), b"")
        status, answer = self.request(self.connect(), "POST", "/v1/scores/bulk", parts, "application/x-ndjson")
        expect(f"upload {answer}", (status, answer.get("accepted")), (200, answer.get("lines")))

    def send(self, requests: Sequence[str], connections: Sequence[socket.socket]) -> None:
        """Sends whole HTTP requests in pipelines, on all connections at once. All must succeed."""
        for start in range(0, len(requests), PIPELINE_LENGTH * len(connections)):
            some = requests[start : start + PIPELINE_LENGTH * len(connections)]
            pipelines = [(connection, some[index :: len(connections)]) for index, connection in enumerate(connections)]
            for connection, pipeline in pipelines:
                connection.sendall("".join(pipeline).encode())
            for connection, pipeline in pipelines:
                answers = b""
                while answers.count(b"HTTP/1.1 ") < len(pipeline) or (pipeline and not answers.rstrip().endswith(b"}")):
                    data = connection.recv(1 << 20)
                    expect("a connection is open", bool(data), True)
                    answers += data
                expect(f"successes among {answers[-300:]!r}", answers.count(b"HTTP/1.1 2"), len(pipeline))
