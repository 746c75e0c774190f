"""Real nodes with settings and variables of a test's choice, and all three HTTP listeners."""

import contextlib
import http.client
import json
import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path
from typing import Any

from stage import PATIENCE, PROGRAMS, Child


class ConfiguredTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-api-")))
        self.running = self.enterContext(contextlib.ExitStack())

    def start(self, *settings: str, **variables: str) -> None:
        """Kills the previous node, and continues with its data."""
        self.running.close()
        listeners = {"http": "listens on", "admin": "administered on", "telemetry": "Metrics are at"}
        settings += ("shards=2", "log-segment-bytes=16777216", *(f"{name}=127.0.0.1:0" for name in listeners))
        self.node = self.running.enter_context(Child(
            PROGRAMS / "laureld", *(f"--set={each}" for each in settings),
            cwd=self.folder, env=os.environ | variables, stderr=subprocess.STDOUT))
        self.greeting = ""
        while not all(words in self.greeting for words in ("Laurel is ready.", *listeners.values())):
            self.greeting += self.node.line()
        self.ports = {name: int(re.findall(rf"{words} https?://127.0.0.1:(\d+)", self.greeting)[0]) for name, words in listeners.items()}
        self.key = (self.folder / "laurel-data/admin.key").read_text().strip()

    def connect(self, listener: str = "http") -> http.client.HTTPConnection:
        return self.enterContext(contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.ports[listener], timeout=PATIENCE)))

    def ask(self, method: str, path: str, body: object = None) -> Any:
        is_admin = path.startswith("/admin/")
        key = (self.folder / "laurel-data/operator.key").read_text().strip() if is_admin else self.key
        with contextlib.closing(self.connect("admin" if is_admin else "http")) as client:
            client.request(method, path, json.dumps(body) if body is not None else None,
                           {"Authorization": f"Bearer {key}", "Content-Type": "application/json"})
            return json.load(client.getresponse())

    def metrics(self) -> str:
        with contextlib.closing(self.connect("telemetry")) as client:
            client.request("GET", "/metrics")
            return client.getresponse().read().decode()
