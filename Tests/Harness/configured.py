"""Real nodes with settings and variables of a test's choice, and all three HTTP listeners."""

import contextlib
import http.client
import json
import os
import tempfile
import unittest
from pathlib import Path
from typing import Any

from http_messages import Answer, send_json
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

    def call_api(self, method: str, path: str, body: object = None, headers: dict[str, str] | None = None) -> Answer:
        """The path decides between the admin API, as the operator, and the public API."""
        listener, key = ("admin", self.node.secret("operator.key")) if path.startswith("/admin/") else ("http", self.key)
        return send_json(self.ports[listener], key, method, path, body, headers)

    def ask(self, method: str, path: str, body: object = None, headers: dict[str, str] | None = None) -> Any:
        return json.loads(self.call_api(method, path, body, headers).body)

    def metrics(self) -> str:
        with contextlib.closing(self.connect("telemetry")) as client:
            client.request("GET", "/metrics")
            return client.getresponse().read().decode()
