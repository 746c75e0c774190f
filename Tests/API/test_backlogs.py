"""When the history is behind, only the flooding project's score events wait or get a gap."""

import contextlib
import os
import sqlite3
import subprocess
import tempfile
import unittest
from datetime import datetime
from pathlib import Path
from unittest import mock

import redis
from client import Client
from fixtures.postgres_history import WithPostgres
from fixtures.replays import ReplayTest, by
from fixtures.strikes import WEEKS, StrikeTest
from laureld import PROGRAMS, Document
from ports import free_port
from waiting import PATIENCE, eventually


class BacklogTest(ReplayTest):
    def sql(self, statement: str) -> list[object]:
        with contextlib.closing(sqlite3.connect(self.node.folder / "laurel-data/history.sqlite", timeout=PATIENCE)) as history, history:
            return history.execute(statement).fetchall()

    def stall(self, name: str, condition: str = "1") -> None:
        self.sql(f"CREATE TRIGGER {name} BEFORE UPDATE ON history_places WHEN {condition} BEGIN SELECT RAISE(ABORT, '{name}'); END")

    def resume(self) -> None:
        """Ends the stall of everything, so that the feed reads the log as it is now, in one round.

        A round that is under way has seen less of the log, so it must fail first.
        """
        self.stall("last_round")
        self.sql("DROP TRIGGER everything")
        eventually(lambda: "last_round" in str(self.node.administer("GET", "/feed", {})["problem"]))
        self.sql("DROP TRIGGER last_round")

    def flood(self, board: str, count: int, **more: object) -> None:
        updates = [{"leaderboard": board, "user": f"u{number}", "score": 1, **more} for number in range(100)]
        for _ in range(count // 100):
            self.assertNotIn("code", self.node.ask("POST", "/v1/scores/update", {"updates": updates}))

    def events(self, query: str, key: str | None = None) -> list[Document]:
        pages = [self.node.ask("GET", f"/v1/events?limit=1000&{query}", key=key)]
        while pages[-1]["more"]:
            pages.append(self.node.ask("GET", f"/v1/events?limit=1000&{query}&cursor={pages[-1]['next']}", key=key))
        return [event for page in pages for event in page["events"]]

    def await_next_door(self) -> None:
        """Polls, because the feed can't catch up while the test keeps a backlog from draining."""
        eventually(lambda: self.events("type=score.changed", self.node.live_key))

    def play_next_door(self) -> None:
        self.node.ask("POST", "/v1/leaderboards", {"id": "quiet"}, key=self.node.live_key)
        self.node.ask("POST", "/v1/scores/update", {"leaderboard": "quiet", "user": "zoe", "score": 1}, key=self.node.live_key)

    def totals(self, user: str) -> list[int]:
        return [event["data"]["score"] for event in self.events(f"type=score.changed&user={user}")]


class Overload(BacklogTest):
    def test_deferred_scores_are_overtaken_and_then_stored_once(self) -> None:
        self.create("xp", **by("sum"))
        self.create("cup", **by("sum"))
        self.create("gone", dimensions=["country"])
        self.node.catch_up("feed")
        self.assertEqual(len(self.events("type=leaderboard.created")), 3)
        self.stall("everything")
        self.stall("draining", "NEW.record = OLD.record")
        self.flood("xp", 12_000)
        self.play("cup", ann=[50, 2], eve=[7])
        self.node.on("cup", "DELETE /entries/ann")
        self.node.ask("DELETE", "/v1/users/eve")
        self.play("cup", ann=[3, 4], eve=[1])
        self.submit("gone", "bob", 9, dimensions={"country": "de"})
        self.node.on("gone", "DELETE")
        self.play_next_door()
        self.node.on("cup", "POST /replays", by("best"))
        self.resume()

        self.await_next_door()
        self.assertEqual(len(self.events("type=entry.removed,user.erased,leaderboard.deleted")), 3)
        self.assertEqual((self.totals("ann"), self.sql("SELECT DISTINCT project FROM history_backlogs")), ([], [("play",)]))
        eventually(lambda: self.events("type=leaderboard.changed"))
        self.node.restart(orderly=False)
        self.sql("DROP TRIGGER draining")

        exported = self.node.ask("GET", "/v1/users/bob/export")["events"]
        self.assertIn("score.changed", [event["type"] for event in exported])
        self.assertEqual((self.totals("ann"), self.totals("eve")), ([50, 52, 3, 7], [1]))
        for user in ("u0", "u99"):
            self.assertEqual(self.totals(user), list(range(1, 121)))
        self.switch("cup", "adopt")
        self.assertEqual(self.scores("cup"), {"ann": 4, "eve": 1})
        for table in ("backlogs", "backlog_notes", "score_gaps", "gaps"):
            self.assertEqual(self.sql(f"SELECT * FROM history_{table}"), [])


class ManyProjects(BacklogTest):
    def test_an_evenly_spread_overload_is_deferred(self) -> None:
        keys, scopes = [], ["admin", "write", "read"]
        for number in range(40):
            self.node.administer("POST", "/tenants/default/projects", {"id": f"game{number}", "name": "Game"})
            keys.append(self.node.administer("POST", f"/projects/game{number}/keys", {"name": "k", "scopes": scopes})["key"])
        self.assertNotIn("code", self.node.ask("GET", "/v1/leaderboards", key=keys[-1]))
        for key in keys:
            self.node.ask("POST", "/v1/leaderboards", {"id": "xp", **by("sum")}, key=key)
        self.stall("everything")
        self.stall("draining", "NEW.record = OLD.record")
        updates = [{"leaderboard": "xp", "user": f"u{number}", "score": 1} for number in range(50)]
        for key in keys * 8:
            self.node.ask("POST", "/v1/scores/update", {"updates": updates}, key=key)
        self.play_next_door()
        self.node.restart(orderly=False)
        self.sql("DROP TRIGGER everything")
        self.await_next_door()
        self.assertEqual(self.sql("SELECT count(DISTINCT project) FROM history_backlogs"), [(40,)])
        self.sql("DROP TRIGGER draining")
        self.node.catch_up("feed")
        self.assertEqual(self.sql("SELECT * FROM history_backlogs"), [])
        for key in keys:
            self.assertEqual([event["data"]["score"] for event in self.events("type=score.changed&user=u7", key)], list(range(1, 9)))


class Erasure(BacklogTest):
    def test_a_very_active_player_vanishes_at_once_and_is_removed_in_steps(self) -> None:
        def stored() -> list[object]:
            return self.sql("SELECT sum(scores) FROM (SELECT scores FROM history_blocks_1 UNION ALL SELECT scores FROM history_tails_1)")

        self.create("xp", **by("sum"))
        self.flood("xp", 26_000)
        self.node.catch_up("feed")
        self.assertEqual(len(self.totals("u1")), 260)
        self.sql("CREATE TRIGGER held BEFORE DELETE ON history_erasures BEGIN SELECT RAISE(ABORT, 'held'); END")
        self.node.ask("DELETE", "/v1/users/u1")
        self.play("xp", u1=[7])
        self.node.catch_up("feed")
        self.assertEqual((self.totals("u1"), self.sql("SELECT DISTINCT member FROM history_erasures")), ([7], [("u1",)]))
        self.sql("DROP TRIGGER held")
        self.node.restart(orderly=False)
        # Polls, to show that the erasure goes on by itself.
        eventually(lambda: not self.sql("SELECT * FROM history_erasures"))
        self.assertEqual((self.totals("u1"), stored()), ([7], [(26_000 - 260 + 1,)]))


class Damage(BacklogTest):
    def test_the_feed_continues_after_records_that_it_cannot_decode(self) -> None:
        for board in ("lost", "damaged", "sound"):
            self.create(board, **WEEKS)
        self.node.catch_up("feed")
        self.assertEqual(len(self.events("type=leaderboard.created")), 3)
        self.sql("DELETE FROM history_boards WHERE leaderboard = 'lost'")
        self.sql("UPDATE history_boards SET definition = 'x' WHERE leaderboard = 'damaged'")
        self.node.restart(orderly=True)
        for score, board in enumerate(("lost", "damaged", "lost", "sound")):
            self.submit(board, "ann", score)
        self.node.catch_up("feed")
        self.assertEqual(sorted(self.totals("ann")), [1, 3])
        self.assertEqual([gap["reason"] for gap in self.node.administer("GET", "/feed", {})["gaps"]], ["unreadable"])


class RedisTest(BacklogTest):
    port: int

    @classmethod
    def setUpClass(cls) -> None:
        cls.port = free_port()
        cls.enterClassContext(mock.patch.dict(
            os.environ, LAUREL_HISTORY_LOG_BYTES=str(64 << 20), LAUREL_CHECKPOINT_BYTES=str(1 << 20), LAUREL_CHECKPOINT_SECONDS="1",
            LAUREL_REDIS=f"127.0.0.1:{cls.port}"))
        super().setUpClass()


class Removals(RedisTest):
    def test_a_flood_of_removals_is_deferred(self) -> None:
        self.create("xp")
        batches = [[f"u{start + number}" for number in range(500)] for start in range(0, 12_000, 500)]
        with redis.Redis("127.0.0.1", self.port, password=self.node.key) as client:
            for users in batches:
                client.zadd("xp", dict.fromkeys(users, 1))
            self.node.catch_up("feed")
            self.assertTrue(self.totals("u11999"))
            self.assertEqual(self.sql("SELECT * FROM history_backlogs"), [])
            self.stall("everything")
            self.stall("draining", "NEW.record = OLD.record")
            for users in batches:
                client.zrem("xp", *users)
        self.play_next_door()
        self.resume()
        self.await_next_door()
        self.assertEqual(self.events("type=entry.removed&user=u11999"), [])
        self.sql("DROP TRIGGER draining")
        self.node.catch_up("feed")
        self.assertEqual(self.sql("SELECT * FROM history_backlogs"), [])
        self.assertEqual(self.sql("SELECT count(*), count(DISTINCT member) FROM history_events_1 WHERE type = 'r'"), [(12_000, 12_000)])


class DamagedLog(RedisTest):
    def test_the_feed_continues_behind_the_next_checkpoint(self) -> None:
        self.create("xp")
        self.node.catch_up("feed")
        self.assertTrue(self.events("type=leaderboard.created"))
        self.stall("everything")
        self.play("xp", unlucky=[1], bob=[1])
        with min((self.node.folder / "laurel-data/log").glob("0*")).open("r+b") as segment:
            segment.seek(segment.read().index(b"unlucky"))
            segment.write(b"damaged")
        eventually(lambda: self.node.administer("GET", "/feed", {})["problem"])
        self.resume()
        # The gap needs a checkpoint, which comes on a timer.
        eventually(lambda: self.sql("SELECT * FROM history_gaps"))
        self.play("xp", ann=[5])
        self.node.catch_up("feed")
        self.assertEqual(self.totals("ann"), [5])


class Outage(RedisTest):
    @classmethod
    def setUpClass(cls) -> None:
        cls.enterClassContext(mock.patch.dict(os.environ, LAUREL_BACKUP=cls.enterClassContext(tempfile.TemporaryDirectory())))
        super().setUpClass()

    def test_rare_events_survive_a_cut_of_the_log_and_a_kill(self) -> None:
        def succeeds(*command: str) -> bool:
            ran = subprocess.run([PROGRAMS / "laurel", *command], cwd=self.node.folder, capture_output=True, check=False, timeout=PATIENCE)
            return ran.returncode == 0

        eventually(lambda: succeeds("backup", "verify", os.environ["LAUREL_BACKUP"]), costly=True)
        self.create("xp", **by("sum"), **WEEKS)
        self.node.catch_up("feed")
        self.assertTrue(self.events("type=leaderboard.created"))
        self.stall("everything")
        self.flood("xp", 1000, metadata={"padding": "x" * 1000})
        self.node.on("xp", "POST /clock", to="2031-03-12T12:00:00Z")
        self.node.ask("DELETE", "/v1/users/u1")
        self.play_next_door()
        data = self.node.folder / "laurel-data"
        first = min((data / "log").glob("0*"))
        # Values fill the log cheaply. The last ones keep checkpoints coming.
        with redis.Redis("127.0.0.1", self.port, password=self.node.key) as client:
            for number in range(1400):
                client.set("filler", f"{number:60000}")
            eventually(lambda: client.set("filler", os.urandom(60_000)) and not first.exists(), steady=True)
        self.flood("xp", 100)
        self.node.restart(orderly=False)
        self.sql("DROP TRIGGER everything")

        self.node.catch_up("feed")
        # A cut of the log can add a file after that round.
        eventually(lambda: not any((data / "feed-spool").iterdir()))
        self.assertEqual(self.totals("u0")[-1], 11)
        self.assertEqual(len(self.events("type=season.closed,user.erased")), 2)
        self.assertEqual(len(self.events("type=score.changed", self.node.live_key)), 1)
        self.assertEqual(self.totals("u0"), sorted(set(self.totals("u0"))))
        self.assertEqual(self.sql("SELECT DISTINCT project FROM history_score_gaps"), [("play",)])
        self.assertEqual(self.sql("SELECT * FROM history_gaps"), [])
        (gap,) = self.node.administer("GET", "/feed", {})["gaps"]
        *_, before, after = self.events("type=score.changed&user=u0")
        times = [datetime.fromisoformat(time) for time in (before["timestamp"], gap["from"], gap["to"], after["timestamp"])]
        self.assertEqual(times, sorted(times))

        self.assertTrue(succeeds("feed", "refill", "--from", os.environ["LAUREL_BACKUP"], "--set", "shards=4"))
        self.assertEqual((sorted(self.totals("u0")), self.totals("u1")), (list(range(1, 12)), [1]))


class Replaced(BacklogTest):
    def test_an_empty_history_gets_the_events_that_the_log_has(self) -> None:
        self.create("xp", **by("sum"), **WEEKS)
        self.create("gone")
        self.play("xp", ann=[1], eve=[1])
        self.node.catch_up("feed")
        self.assertTrue(self.totals("eve"))
        self.stall("everything")
        self.play("xp", ann=[2])
        self.node.on("gone", "DELETE")
        self.node.ask("DELETE", "/v1/users/eve")
        self.node.on("xp", "POST /clock", to="2031-03-12T12:00:00Z")
        eventually(lambda: self.node.administer("GET", "/feed", {})["problem"])
        with mock.patch.dict(os.environ, LAUREL_HISTORY=f"sqlite:{self.node.folder}/empty.sqlite"):
            self.node.restart(orderly=True)
        self.node.catch_up("due_work", "feed")
        self.assertEqual(len(self.events("type=season.closed,user.erased,leaderboard.deleted")), 3)
        self.assertEqual((self.totals("ann"), self.node.administer("GET", "/feed", {})["gaps"]), ([1, 3], []))
        # The file is removed only after the round has ended.
        eventually(lambda: not any((self.node.folder / "laurel-data/feed-bookmarks").iterdir()))


class Refilled(StrikeTest):
    def test_a_score_that_was_stored_late_is_listed_by_its_arrival(self) -> None:
        ids = self.play("xp", 1, 50, 7, **by("sum"))
        self.sql("UPDATE history_events_1 SET turn = (SELECT max(value) FROM history_turn), number = 999 WHERE id = ?", ids[1])
        pages = [self.node.on("xp", "GET /scores/eve", limit=1)]
        while pages[-1]["next"]:
            pages.append(self.node.on("xp", "GET /scores/eve", limit=1, cursor=pages[-1]["next"]))
        self.assertEqual([score["id"] for page in pages for score in page["scores"]], ids[::-1])


class StartDuringOutage(unittest.TestCase):
    def test_a_node_starts_without_its_history_and_catches_up(self) -> None:
        server = WithPostgres(Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-api-"))))
        self.addCleanup(server.close)
        server.open()
        psql = [str(server.tools / "psql"), server.url.removesuffix("postgres") + "template1", "-Xqc"]
        subprocess.run([*psql, "ALTER DATABASE postgres ALLOW_CONNECTIONS false"], check=True, timeout=PATIENCE)
        server.kill()
        client = self.enterContext(contextlib.closing(Client(server.ports[0], (server.data(0) / "admin.key").read_text().strip())))
        client.ask("POST /v1/leaderboards", {"id": "xp"})
        self.assertEqual(client.ask("POST /v1/scores/update", {"leaderboard": "xp", "user": "ann", "score": 1})["rank"], 1)
        access = [f"--admin=127.0.0.1:{server.admin}", f"--token=@{server.data(0)}/operator.key"]
        shown = subprocess.run([PROGRAMS / "laurel", "feed", "status", *access], capture_output=True, check=False, timeout=PATIENCE)
        self.assertEqual(shown.returncode, 5, shown)
        self.assertRegex(shown.stderr.decode(), r"can't be read(?s:.*)holds [1-9]\d* of at most 8589934592 bytes")

        subprocess.run([*psql, "ALTER DATABASE postgres ALLOW_CONNECTIONS true"], check=True, timeout=PATIENCE)
        # Polls, to show that the feed resumes by itself.
        eventually(lambda: client.ask("GET /v1/events?type=score.changed").get("events"))
        self.assertEqual(server.administer("GET /feed")["gaps"], [])
