"""Nodes restart while Postgres is down, and don't start with a control database that lacks their keys."""

import contextlib
import signal
import tempfile
import unittest
import urllib.request
from pathlib import Path
from unittest import mock

from client import Client
from laureld import Document
from ports import free_port
from servers import Cluster, Standalone
from waiting import PATIENCE, eventually

TOP = "GET /v1/leaderboards/race/top"


class Outage(unittest.TestCase):
    cluster: Cluster

    @classmethod
    def setUpClass(cls) -> None:
        cls.cluster = Cluster(Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="laurel-outage-"))))
        cls.addClassCleanup(cls.cluster.close)
        cls.cluster.extra_settings[0] = {"telemetry": f"127.0.0.1:{free_port()}"}
        cls.cluster.open()

    def ask(self, key: Document, request: str, body: object = None, node: int = 0) -> Document:
        with contextlib.closing(Client(self.cluster.ports[node], key["key"])) as client:
            return client.ask(request, body)

    def make_key(self) -> Document:
        return self.cluster.administer("POST /projects/default/keys", {"name": "game", "scopes": ["read", "write", "admin"]})

    def assert_refused(self, servers: Standalone, reason: str, **settings: str) -> None:
        before = servers.extra_settings[0]
        servers.extra_settings[0] = before | settings
        self.assertRaisesRegex(AssertionError, reason, servers.start)
        del servers.processes["node-0"]
        servers.extra_settings[0] = before

    def test_a_cluster_restarts_with_its_keys_and_catches_up(self) -> None:
        cluster, key, revoked = self.cluster, self.make_key(), self.make_key()
        self.assertNotIn("code", self.ask(key, "POST /v1/leaderboards", {"id": "race"}))
        cluster.catch_up("access", "placement")
        for node in range(3):
            self.assertIn("entries", self.ask(revoked, TOP, node=node))
        cluster.administer(f"POST /keys/{revoked['id']}/revoke")
        # Polls, to show that nodes learn of a revocation by themselves.
        eventually(lambda: all(self.ask(revoked, TOP, node=node).get("code") == "invalid_api_key" for node in range(3)))
        postgres = cluster.processes.pop("postgres")
        postgres.send_signal(signal.SIGINT)
        postgres.wait(PATIENCE)
        # Its audit entry waits in the spool.
        self.assertNotIn("code", self.ask(key, "PUT /v1/hidden/spooled"))

        cluster.stop(signal.SIGKILL)
        cluster.start()
        for node in range(3):
            score = {"leaderboard": "race", "user": f"user-{node}", "score": node}
            self.assertNotIn("code", self.ask(key, "POST /v1/scores/update", score, node))
            with contextlib.closing(Client(cluster.ports[node], revoked["key"])) as client:
                client.send(TOP)
                self.assertEqual(client.receive()["status"], 503)
        cluster.stop(signal.SIGTERM, 1)
        with mock.patch.object(cluster, "database", free_port()):
            self.assert_refused(cluster, "control database can't be opened.*other connection settings")
        cluster.start()
        self.assertEqual(len(self.ask(key, TOP)["entries"]), 3)
        with urllib.request.urlopen(f"http://{cluster.settings(0)['telemetry']}/metrics", timeout=PATIENCE) as metrics:
            self.assertRegex(metrics.read().decode(), r'db_client_operation_duration_seconds_count\{.*"postgresql".*error_type')

        cluster.resume_postgres()
        eventually(lambda: self.ask(revoked, TOP)["code"] == "invalid_api_key")
        new = self.make_key()
        cluster.catch_up("access", "placement", "feed")
        for node in range(3):
            self.assertIn("entries", self.ask(new, TOP, node=node))
            self.assertIn(f"user-{node}", str(self.ask(new, "GET /v1/events")))
        self.assertEqual(sum("spooled" in entry["target"] for entry in cluster.administer("GET /audit")["items"]), 1)

    def test_a_standalone_node_keeps_to_its_database_and_replaces_a_damaged_copy(self) -> None:
        node = Standalone(Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-outage-"))))
        self.addCleanup(node.close)
        empty = f"postgres://postgres@127.0.0.1:{self.cluster.database}/postgres"
        node.start()
        node.stop(signal.SIGTERM)
        self.assert_refused(node, "keys are in SQLite", control=empty)

        (node.data(0) / "control.sqlite").unlink()
        copy = node.data(0) / "control-copy.sqlite"
        copy.write_text("damaged" * 1000)
        down = f"postgres://postgres@127.0.0.1:{free_port()}/postgres"
        self.assert_refused(node, "refused.*control-copy.sqlite can't be read.*not a database", control=down)
        node.extra_settings[0] = {"control": empty}
        node.start()
        node.stop(signal.SIGTERM)
        self.assertIn(b"admin.key", copy.read_bytes())
        self.assertEqual(copy.stat().st_mode & 0o777, 0o600)
        node.extra_settings[0] = {}
        self.assert_refused(node, "keys are in Postgres")
