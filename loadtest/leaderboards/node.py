"""A node with many leaderboards, for the programs in this folder."""

import concurrent.futures
import contextlib
import http.client
import itertools
import json
import os
import signal
import socket
import subprocess
import threading
import time
from collections.abc import Sequence
from typing import Any


class Node:
    """Runs laureld on free ports of 127.0.0.1."""

    def __init__(self, laureld: str, directory: str, *options: str) -> None:
        self.process = subprocess.Popen(
            [laureld, "--data-dir", directory, "--http", "127.0.0.1:0", "--redis", "127.0.0.1:0", *options],
            stdout=subprocess.PIPE,
            text=True,
        )
        self.lines: list[str] = []
        # Whatever it says must not fill the pipe.
        threading.Thread(target=self.listen, daemon=True).start()
        self.port = int(self.said("Laurel listens on http://").split("http://127.0.0.1:")[1].split(",")[0])
        with open(os.path.join(directory, "admin.key")) as file:
            self.key = file.read().strip()
        self.directory = directory
        self.scores = itertools.count(1)
        while self.request(self.connect(), "GET", "/readyz")[0] != 200:
            time.sleep(0.1)

    def listen(self) -> None:
        assert self.process.stdout is not None
        for line in self.process.stdout:
            self.lines.append(line.strip())

    def said(self, words: str) -> str:
        """The line that begins with these words, once it is there."""
        while not (found := [line for line in self.lines if line.startswith(words)]):
            if self.process.poll() is not None:
                raise SystemExit("laureld has ended")
            time.sleep(0.01)
        return found[0]

    def connect(self) -> http.client.HTTPConnection:
        return http.client.HTTPConnection("127.0.0.1", self.port, timeout=1800)

    def request(
        self, connection: http.client.HTTPConnection, method: str, path: str, body: Any = None, kind: str = "application/json"
    ) -> tuple[int, Any]:
        connection.request(method, path, body, {"X-Api-Key": self.key, "Content-Type": kind})
        answer = connection.getresponse()
        return answer.status, json.loads(answer.read() or b"{}")

    def administer(self, method: str, path: str, body: Any = None) -> Any:
        """A request to the admin API, which must be on and must succeed."""
        with open(os.path.join(self.directory, "operator.key")) as file:
            headers = {"Authorization": f"Bearer {file.read().strip()}", "Content-Type": "application/json"}
        port = int(self.said("Laurel is administered on").rsplit(":", 1)[1])
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=600)) as connection:
            connection.request(method, f"/admin/v1/{path}", None if body is None else json.dumps(body), headers)
            answer = connection.getresponse()
            document = json.loads(answer.read())
        assert answer.status < 300, document
        return document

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

    def stop(self) -> float:
        begun = time.monotonic()
        self.process.send_signal(signal.SIGTERM)
        self.process.wait(timeout=1800)
        return time.monotonic() - begun

    def create(self, numbers: Sequence[int], definition: dict[str, Any], connections: int = 8, window: int = 200) -> None:
        """Creates leaderboards over a few connections, each of which has as many requests under way as `window`."""

        def work(numbers: Sequence[int]) -> None:
            with socket.create_connection(("127.0.0.1", self.port)) as connection:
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
