"""An erasure reaches the history late, and must not affect what came after it."""

import contextlib
import tempfile
import unittest
from datetime import UTC, datetime, timedelta
from pathlib import Path

from client import Client
from fixtures.postgres_history import WithPostgres
from fixtures.strikes import StrikeTest
from laureld import Document
from servers import Standalone
from waiting import eventually


class LateErasures(StrikeTest):
    def test_a_later_replay_still_leaves_out_the_returning_player(self) -> None:
        self.play("race", 5)
        self.sql("CREATE TRIGGER stall BEFORE UPDATE ON history_places BEGIN SELECT RAISE(ABORT, 'stalled'); END")
        self.node.ask("DELETE", "/v1/users/eve")
        for score in (1, 2, 3):
            self.submit("race", "eve", score)
        self.node.on("race", "POST /replays", {"without_users": ["eve"]})
        self.sql("DROP TRIGGER stall")
        self.ids("race", 3)
        self.node.catch_up("feed")
        self.assertTrue(self.node.ask("GET", "/v1/events?type=user.erased")["events"])
        self.assertIn('"eve"', self.sql("SELECT progress FROM history_replays")[0][0])


class LateAnalytics(StrikeTest):
    def test_a_returned_player_keeps_only_their_new_day(self) -> None:
        self.create("race")
        for user in ("eve", "bob"):
            self.submit("race", user, 1, at=f"{datetime.now(UTC) - timedelta(days=5):%FT%TZ}")
        self.ids("race", 1)
        self.sql("CREATE TRIGGER stall BEFORE UPDATE ON history_places BEGIN SELECT RAISE(ABORT, 'stalled'); END")
        for user in ("eve", "bob"):
            self.node.ask("DELETE", f"/v1/users/{user}")
        for score in (1, 2):
            self.submit("race", "eve", score)
        self.sql("DROP TRIGGER stall")
        self.ids("race", 2)
        eventually(lambda: self.sql("SELECT last_day - first_day < 2 FROM history_players") == [(1,)])


class SharedControl(WithPostgres):
    def settings(self, index: int) -> Document:
        return Standalone.settings(self, index) | {"control": self.url}


class SkewedClocks(unittest.TestCase):
    def test_an_audit_entry_from_a_fast_clock_is_redacted(self) -> None:
        server = SharedControl(Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-api-"))))
        self.addCleanup(server.close)
        server.open()
        client = self.enterContext(contextlib.closing(Client(server.ports[0], (server.data(0) / "admin.key").read_text().strip())))
        target = "SELECT target FROM audit_log WHERE action = 'player.hide'"
        client.ask("PUT /v1/hidden/eve")
        server.catch_up("access")
        self.assertEqual(server.sql(target), "default/eve")
        server.sql("UPDATE audit_log SET at = at + 240000 WHERE action = 'player.hide'")
        client.ask("DELETE /v1/users/eve")
        server.catch_up("feed", "retention")
        self.assertEqual(server.sql(target), "default/a player")
