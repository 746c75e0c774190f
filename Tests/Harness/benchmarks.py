"""What the benchmarks in loadtest share: a node that can be measured and filled with many leaderboards."""

import concurrent.futures
import contextlib
import http.client
import itertools
import json
import os
import shutil
import socket
import sys
import time
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, Self

from laureld import Laureld, on_free_ports


class BenchmarkNode(Laureld):
    """Serves HTTP and the Redis protocol on free ports. `environment` adds to that of this process."""

    patience = 1800

    def __init__(self, program: str, data: str | Path, *settings: str, environment: Mapping[str, str] | None = None) -> None:
        super().__init__(Path.cwd(), *on_free_ports("http", "redis"), *settings, data=Path(data), program=[program],
                         environment={**os.environ, **(environment or {})})
        self.scores = itertools.count(1)

    def __enter__(self) -> Self:
        super().__enter__()
        self.key = self.secret("admin.key")
        return self

    def __exit__(self, *_: object) -> None:
        super().__exit__()
        # The node's log may explain a figure or a failure.
        sys.stderr.write(self.unread())

    def connect(self) -> http.client.HTTPConnection:
        return http.client.HTTPConnection("127.0.0.1", self.port(), timeout=self.patience)

    def request(
        self, connection: http.client.HTTPConnection, method: str, path: str, body: Any = None, kind: str = "application/json"
    ) -> tuple[int, Any]:
        connection.request(method, path, body, {"X-Api-Key": self.key, "Content-Type": kind})
        answer = connection.getresponse()
        return answer.status, json.loads(answer.read() or b"{}")

    def resident(self) -> int:
        with open(f"/proc/{self.process.pid}/status") as file:
            return next(int(line.split()[1]) * 1024 for line in file if line.startswith("VmRSS"))

    def file_count(self) -> int:
        """Files and connections that it has open."""
        return len(os.listdir(f"/proc/{self.process.pid}/fd"))

    def processor_time(self) -> float:
        with open(f"/proc/{self.process.pid}/stat") as file:
            fields = file.read().rsplit(")", 1)[1].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")

    def create(self, numbers: Sequence[int], definition: dict[str, Any], connections: int = 8, window: int = 200) -> None:
        """Creates leaderboards over a few connections, each of which has as many requests under way as `window`."""

        def work(numbers: Sequence[int]) -> None:
            with socket.create_connection(("127.0.0.1", self.port())) as connection:
                for start in range(0, len(numbers), window):
                    some = numbers[start : start + window]
                    requests = []
                    for number in some:
                        body = json.dumps({"id": name(number), **definition})
                        requests.append(
                            f"POST /v1/leaderboards HTTP/1.1\r\nHost: localhost\r\nX-Api-Key: {self.key}\r\n"
                            f"Content-Type: application/json\r\nContent-Length: {len(body)}\r\n\r\n{body}"
                        )
                    connection.sendall("".join(requests).encode())
                    answered, rest = 0, b""
                    while answered < len(some):
                        data = connection.recv(1 << 20)
                        if not data:
                            raise RuntimeError("a connection was closed")
                        rest += data
                        answered += rest.count(b"HTTP/1.1 201")
                        if b"HTTP/1.1 4" in rest or b"HTTP/1.1 5" in rest:
                            raise RuntimeError(rest[-1000:].decode())
                        rest = rest[-11:]

        with concurrent.futures.ThreadPoolExecutor(connections) as threads:
            for done in [threads.submit(work, numbers[index::connections]) for index in range(connections)]:
                done.result()

    def upload(self, count: int, user: str) -> float:
        """One line for each leaderboard, with a better score than ever before. Returns the seconds for each."""
        score = next(self.scores)
        parts = [range(first, min(first + 10_000, count)) for first in range(0, count, 10_000)]
        lines = [
            "".join(f'{{"leaderboard":"{name(number)}","user":"{user}","score":{score}}}\n' for number in part).encode()
            for part in parts
        ]
        begun = time.monotonic()
        status, answer = self.request(self.connect(), "POST", "/v1/scores/bulk", iter(lines), "application/x-ndjson")
        assert status == 200 and answer["accepted"] == count, answer
        return (time.monotonic() - begun) / count


def name(number: int) -> str:
    return f"board-{number:07d}"


def summary(times: list[float]) -> str:
    """The p50 and the p99 of sorted times in seconds."""
    half, most = (1000 * times[min(len(times) - 1, len(times) * percent // 100)] for percent in (50, 99))
    return f"p50 {half:.1f} ms, p99 {most:.1f} ms"


@contextlib.contextmanager
def scratch(directory: str | Path) -> Iterator[Path]:
    """Empties or creates the directory, and removes it after the block."""
    shutil.rmtree(directory, ignore_errors=True)
    os.makedirs(directory, exist_ok=True)
    try:
        yield Path(directory).resolve()
    finally:
        shutil.rmtree(directory, ignore_errors=True)
