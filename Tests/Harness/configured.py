"""Real nodes with settings and variables of a test's choice, and all three HTTP listeners."""

import contextlib
import http.client
import json
import os
import tempfile
import unittest
from pathlib import Path
from typing import Any

from laureld import SMALL_SEGMENTS, Laureld, on_free_ports
from waiting import PATIENCE


class ConfiguredTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-api-")))
        self.running = self.enterContext(contextlib.ExitStack())

    def start(self, *settings: str, **variables: str) -> None:
        """Kills the previous node, and continues with its data."""
        self.running.close()
        listeners = ("http", "admin", "telemetry")
        settings += ("shards=2", SMALL_SEGMENTS, *on_free_ports(*listeners))
        self.node = self.running.enter_context(Laureld(self.folder, *settings, environment=os.environ | variables))
        self.ports = {name: self.node.port(name) for name in listeners}
        self.greeting, self.key = self.node.greeting, self.node.secret("admin.key")

    def connect(self, listener: str = "http") -> http.client.HTTPConnection:
        return self.enterContext(contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.ports[listener], timeout=PATIENCE)))

    def ask(self, method: str, path: str, body: object = None, headers: dict[str, str] | None = None) -> Any:
        is_admin = path.startswith("/admin/")
        key = (self.folder / "laurel-data/operator.key").read_text().strip() if is_admin else self.key
        with contextlib.closing(self.connect("admin" if is_admin else "http")) as client:
            client.request(method, path, json.dumps(body) if body is not None else None,
                           {"Authorization": f"Bearer {key}", "Content-Type": "application/json", **(headers or {})})
            return json.load(client.getresponse())

    def metrics(self) -> str:
        with contextlib.closing(self.connect("telemetry")) as client:
            client.request("GET", "/metrics")
            return client.getresponse().read().decode()
