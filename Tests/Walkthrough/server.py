"""A node and a browser for taking pictures."""

import contextlib
import json
import random
import subprocess
import tempfile
import threading
import time
import urllib.error
import urllib.request
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from pages import launch
from playwright.sync_api import Browser, sync_playwright


class Server:
    """laureld on free ports, with an empty data directory."""

    def __init__(self, laureld: str, directory: str, *options: str) -> None:
        arguments = [laureld, "--data-dir", directory, "--http", "127.0.0.1:0", "--admin", "127.0.0.1:0", *options]
        self.process = subprocess.Popen(arguments, stdout=subprocess.PIPE, text=True)
        self.http, self.link = "", ""
        assert self.process.stdout is not None
        while not (self.http and self.link):
            line = self.process.stdout.readline()
            if not line:
                raise SystemExit("laureld did not start")
            if line.startswith("Laurel listens on "):
                self.http = line.split()[3].rstrip(",")
            if line.startswith("The dashboard"):
                self.link = line.split()[-1]
        threading.Thread(target=self.process.stdout.read, daemon=True).start()
        self.key = Path(directory, "admin.key").read_text().strip()
        # It listens before it has recovered.
        while True:
            with contextlib.suppress(urllib.error.HTTPError), urllib.request.urlopen(self.http + "/readyz"):
                return
            time.sleep(0.05)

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
    with tempfile.TemporaryDirectory() as directory, sync_playwright() as tools:
        server = Server(laureld, directory + "/data", *options)
        try:
            browser = launch(tools)
            yield server, browser
            browser.close()
        finally:
            server.process.terminate()
            server.process.wait()
