"""Score events are small in both databases, Postgres can query them, and holding an expired table doesn't stop new ones."""

import contextlib
import json
import random
import re
import sqlite3
import subprocess
import tempfile
import unittest
import uuid
from pathlib import Path

from client import Client
from fixtures import score_blocks
from fixtures.postgres_history import WithPostgres
from laureld import REPOSITORY, Document
from servers import Standalone
from stage import SUM
from waiting import PATIENCE, eventually

COUNT = 8000
WINDOWS = [{"name": "weekly", "every": "week"}, {"name": "daily", "every": "day"}]


class HistoryStorage(unittest.TestCase):
    def start(self, kind: type[Standalone]) -> None:
        self.server = kind(Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-api-"))))
        self.addCleanup(self.server.close)
        self.server.open()
        key = (self.server.data(0) / "admin.key").read_text().strip()
        self.client = self.enterContext(contextlib.closing(Client(self.server.ports[0], key)))
        board = {"id": "xp", **SUM, "windows": WINDOWS, "dimensions": ["country"]}
        self.assertIn("id", self.client.ask("POST /v1/leaderboards", board))

    def events(self, user: str) -> list[Document]:
        return list(self.client.ask(f"GET /v1/events?type=score.changed&user={user}")["events"])

    def store(self, user: str) -> None:
        self.client.ask("POST /v1/scores/update", {"leaderboard": "xp", "user": user, "score": 1})
        self.server.catch_up("feed")
        self.assertTrue(self.events(user))

    def fill(self) -> list[str]:
        """Each player has two scores."""
        chance = random.Random(1)
        users = [str(uuid.UUID(bytes=chance.randbytes(16))) if number % 2 else f"player-{number}" for number in range(COUNT // 2)]
        updates = [{"leaderboard": "xp", "user": user, "score": chance.randint(1, 999), "dimensions": {"country": f"c{number % 40}"}}
                   for number, user in enumerate(users * 2)]
        for start in range(0, COUNT, 100):
            self.assertNotIn("code", self.client.ask("POST /v1/scores/update", {"updates": updates[start:start + 100]}))
        self.store("last")
        return users

    def test_scores_are_small_in_sqlite_and_an_erasure_rewrites_their_blocks(self) -> None:
        self.start(Standalone)
        users = self.fill()
        history = self.enterContext(contextlib.closing(sqlite3.connect(self.server.data(0) / "history.sqlite", timeout=PATIENCE)))
        (size,) = history.execute("SELECT sum(pgsize) FROM dbstat JOIN sqlite_schema USING (name) WHERE tbl_name GLOB '*_1'").fetchone()
        self.assertLess(size / COUNT, 80)
        before = set(score_blocks.rows(history))
        self.assertEqual(len(before), COUNT + 1)
        leavers = [*users[:2], "last"]
        for user in leavers:
            self.client.ask(f"DELETE /v1/users/{user}")
        self.server.catch_up("feed")
        self.assertEqual([event for user in leavers for event in self.events(user)], [])
        self.assertEqual(set(score_blocks.rows(history)), {row for row in before if row[7] not in leavers})
        self.assertEqual(len(self.events(users[2])), 2)
        # A search by time doesn't read earlier blocks.
        with history:
            history.execute("UPDATE history_blocks_1 SET numbers = x'ff'")
        self.assertEqual(self.client.ask("GET /v1/events?since=9999-01-01T00:00:00Z").get("more"), False)

    def test_season_endings_are_found_without_reading_other_events(self) -> None:
        self.start(Standalone)
        self.store("ann")
        query = "SELECT details FROM history_events_1 WHERE project = ? AND type IN ('e', 'f', 'F', 'G') AND at <= ?"
        with contextlib.closing(sqlite3.connect(self.server.data(0) / "history.sqlite", timeout=PATIENCE)) as history:
            self.assertIn("history_endings_1", history.execute(f"EXPLAIN QUERY PLAN {query}", ("default", 0)).fetchone()[3])

    def test_a_cursor_from_before_a_restore_continues_with_the_new_history(self) -> None:
        self.start(Standalone)
        with contextlib.closing(sqlite3.connect(self.server.data(0) / "history.sqlite", timeout=PATIENCE)) as history, history:
            history.execute("UPDATE history_turn SET value = value + 10000 WHERE id = 1")
        self.store("ann")
        cursor = self.client.ask("GET /v1/events")["next"]
        self.server.restore()
        self.client = self.enterContext(contextlib.closing(Client(self.server.ports[0], self.client.key)))
        self.store("bob")
        page = self.client.ask(f"GET /v1/events?user=bob&type=score.changed&cursor={cursor}")
        self.assertEqual(page["events"], self.events("bob"))
        self.assertEqual(self.client.ask(f"GET /v1/events?type=score.changed&cursor={page['next']}")["events"], [])

    def test_postgres(self) -> None:
        self.start(WithPostgres)
        self.check_size_and_queries()
        self.check_expiry()

    def check_size_and_queries(self) -> None:
        assert isinstance(self.server, WithPostgres)
        users, sql = self.fill(), self.server.sql
        size = sql("SELECT pg_total_relation_size('history_blocks_1') + pg_total_relation_size('history_index_1')")
        self.assertLess(int(size) / COUNT, 80)
        example = re.findall(r"```sql\n(.*?)```", (REPOSITORY / "docs/operate/history.md").read_text(), re.DOTALL)[0]
        self.assertEqual(dict(line.split("|")[:2] for line in sql(example).splitlines()), dict.fromkeys(users, "2") | {"last": "1"})
        for event in self.events(users[1]):
            at = f"timestamptz '{event['timestamp']}'"
            row = json.loads(sql(f"SELECT to_json(s) FROM history_scores('default', {at}, {at} + '1 ms') s WHERE id = '{event['id']}'"))
            self.assertEqual({"leaderboard": row["leaderboard"], "user": row["member"]} | row["data"], event["data"])
            self.assertEqual(sql(f"SELECT count(*) FROM history_scores('default', {at}, {at})"), "0")
        self.client.ask("POST /v1/scores/update", {"leaderboard": "xp", "user": "nul", "score": 1, "metadata": {"z": "\\u0000\0🏁"}})
        self.server.catch_up("feed")
        (event,) = self.events("nul")
        text = sql(f"SELECT data->'metadata'->>'z' FROM history_scores('default', '{event['timestamp']}') WHERE member = 'nul'")
        self.assertEqual(text, "\\u0000\ufffd🏁")

    def check_expiry(self) -> None:
        assert isinstance(self.server, WithPostgres)
        sql = self.server.sql

        def submit(user: str) -> None:
            self.client.ask("POST /v1/scores/update", {"leaderboard": "xp", "user": user, "score": 1})

        def store_two_days_later(user: str) -> None:
            """Doesn't read the old volumes, because a slow reader postpones their expiry."""
            last = sql("SELECT max(number) FROM history_volumes")
            sql("UPDATE history_volumes SET period = period - 2, begun_at = begun_at - 2 * 86400000")
            submit(user)
            self.server.catch_up("feed")
            self.assertNotEqual(sql("SELECT max(number) FROM history_volumes"), last)

        def warns(state: str) -> bool:
            submit("other")
            return any("can't delete expired events" in line and state in line for line in self.server.complaints())

        def has_dropped() -> bool:
            submit("other")
            return sql("SELECT count(*) FROM pg_tables WHERE tablename ~ '^history_.*_[123]$'") == "0"

        sql("CREATE VIEW harmless AS SELECT * FROM history_scores('default'); CREATE VIEW report AS TABLE history_events_1")
        store_two_days_later("ann")
        store_two_days_later("bob")
        eventually(lambda: warns("2BP01"))
        sql("DROP VIEW report")
        psql: list[str | Path] = [self.server.tools / "psql", "-XAtq", self.server.url]
        with subprocess.Popen(psql, stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0) as dump:
            assert dump.stdin and dump.stdout
            dump.stdin.write(b"BEGIN; LOCK history_blocks_1 IN ACCESS SHARE MODE; SELECT 1;\n")
            dump.stdout.readline()
            store_two_days_later("cid")
            eventually(lambda: warns("55P03"))
        self.assertTrue(self.events("last"))
        store_two_days_later("dan")
        eventually(has_dropped)
        self.server.catch_up("feed")
        self.assertEqual(sql("SELECT member FROM harmless WHERE member != 'other' ORDER BY turn").split(), ["cid", "dan"])
