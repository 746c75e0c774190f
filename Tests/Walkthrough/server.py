"""A node and a browser for taking pictures."""

import contextlib
import json
import random
import tempfile
import urllib.request
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from laureld import Laureld, on_free_ports
from pages import launch
from playwright.sync_api import Browser, sync_playwright


class Server:
    """The addresses and the public API of a new node."""

    def __init__(self, node: Laureld) -> None:
        self.http, self.key = f"http://127.0.0.1:{node.port()}", node.secret("admin.key")
        self.link = next(line.split()[-1] for line in node.greeting.splitlines() if line.startswith("The dashboard"))

    def send(self, method: str, path: str, body: bytes, kind: str = "application/json") -> Any:
        request = urllib.request.Request(self.http + path, body, {"X-Api-Key": self.key, "Content-Type": kind}, method=method)
        with urllib.request.urlopen(request) as answer:
            return json.load(answer)

    def score(self, user: str, score: float) -> None:
        self.send("POST", "/v1/scores/update", json.dumps({"leaderboard": "lap-times", "user": user, "score": score}).encode())


def players(server: Server) -> None:
    """The first weekend: 60,000 players."""
    chance = random.Random(7)
    rows = [
        json.dumps({"leaderboard": "lap-times", "user": f"player{number}", "score": round(38.7 + chance.expovariate(1 / 14), 2)})
        for number in range(60_000)
    ]
    known = {"Mira": 38.21, "فهد": 38.34, "Łukasz": 38.42, "北风": 38.57, "NightOwl": 52.4}
    rows += [json.dumps({"leaderboard": "lap-times", "user": name, "score": score}) for name, score in known.items()]
    server.send("POST", "/v1/scores/bulk", "\n".join(rows).encode(), "application/x-ndjson")


@contextlib.contextmanager
def studio(laureld: str, *options: str) -> Iterator[tuple[Server, Browser]]:
    """An empty server and a browser, which both end with the block."""
    with (tempfile.TemporaryDirectory() as folder, sync_playwright() as tools,
          Laureld(Path(folder), *on_free_ports("http", "admin"), program=[Path(laureld).resolve(), *options]) as node,
          launch(tools) as browser):
        yield Server(node), browser
