"""A real node behind the proxy."""

import json
import os
import tempfile
import unittest
from pathlib import Path
from typing import Any

from http_messages import send_json
from laureld import SMALL_SEGMENTS, Document, Laureld, on_free_ports
from player_tokens import SIGNING_KEYS, token
from proxy import Proxy

SUM = {"columns": [{"type": "integer", "operator": "sum"}]}


class Stage(unittest.TestCase):
    maxDiff = None

    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-sdks-")))
        settings = [*on_free_ports("http", "admin", "redis"), "shards=2", SMALL_SEGMENTS, "attachment-bytes=1048576"]
        node = self.laureld = self.enterContext(Laureld(self.folder, *settings))
        self.port, self.admin, self.redis = node.port(), f"http://127.0.0.1:{node.port('admin')}", node.port("redis")
        self.project, self.key = "default", node.secret("admin.key")
        self.environment = {**os.environ, "LAUREL_KEY": self.key, "LAUREL_TOKEN": token("ann")}
        self.configure(player_tokens=SIGNING_KEYS)
        self.assertIn("leaderboards", self.ask("GET", "/v1/leaderboards", None, {"Authorization": f"Bearer {token('ann')}"}))
        self.renew_proxy()

    def renew_proxy(self) -> None:
        self.proxy = Proxy(self.port)
        self.addCleanup(self.proxy.close)

    def configure(self, **settings: object) -> None:
        self.assertNotIn("code", self.administer("PATCH", f"/projects/{self.project}/settings", settings))

    def administer(self, method: str, path: str, body: object = None) -> Any:
        return json.loads(self.laureld.ask_as_operator(method, path, body or None).body)

    def make_key(self, *scopes: str, **more: object) -> str:
        key = str(self.administer("POST", f"/projects/{self.project}/keys", {"name": "test", "scopes": scopes, **more})["key"])
        self.assertNotEqual(self.ask("GET", "/v1/leaderboards", None, {"Authorization": f"Bearer {key}"}).get("status"), 401)
        return key

    def enter_test_project(self) -> None:
        """From here on, keys and settings are those of a project whose clocks can be set."""
        self.project = self.administer("POST", "/tenants/default/projects", {"id": "lab", "name": "Lab", "environment": "test"})["id"]
        self.key = self.environment["LAUREL_KEY"] = self.make_key("read", "write", "admin")

    def ask(self, method: str, path: str, body: object = None, headers: dict[str, str] | None = None) -> Any:
        """Asks the node itself."""
        return json.loads(send_json(self.port, self.key, method, path, body or None, headers).body or "null")

    def create(self, name: str, definition: Document | None = None) -> None:
        self.ask("DELETE", f"/v1/leaderboards/{name}")
        self.assertEqual(self.ask("POST", "/v1/leaderboards", {"id": name, **(definition or {})}).get("id"), name)

    def submit(self, board: str, user: str, score: int) -> None:
        self.assertIn("rank", self.ask("POST", "/v1/scores/update", {"leaderboard": board, "user": user, "score": score}))

    def scores(self, board: str) -> Document:
        pages = [self.ask("GET", f"/v1/leaderboards/{board}/top?limit=1000")]
        while pages[-1]["next"]:
            pages.append(self.ask("GET", f"/v1/leaderboards/{board}/top?limit=1000&cursor={pages[-1]['next']}"))
        return {entry["user"]: entry["score"] for page in pages for entry in page["entries"]}
