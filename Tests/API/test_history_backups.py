"""Events, cursors, analytics, replays and webhooks continue after a restore."""

import contextlib
import datetime
import random
import signal
import sqlite3
import subprocess
import tempfile
import threading
import time
import unittest
from base64 import b64decode
from pathlib import Path

from client import Client
from fixtures.event_stream import Publishing
from fixtures.postgres_history import WithPostgres
from fixtures.restores import passed_moment
from fixtures.webhooks import Receiver
from laureld import PROGRAMS, Document
from processes import run
from servers import Cluster, Standalone
from stage import SUM
from waiting import PATIENCE, eventually

ENDPOINTS = "/projects/default/endpoints"
BOARD = "/v1/leaderboards/xp"


class Source(WithPostgres):
    """A standalone node with changeable settings. It has Postgres only if `open` is called."""

    def __init__(self, folder: Path, **more: object) -> None:
        super().__init__(folder)
        self.more = more

    def settings(self, index: int) -> Document:
        return Standalone.settings(self, index) | {"webhook-allow": "127.0.0.1"} | self.more


class Target(Cluster):
    size = 1

    def settings(self, index: int) -> Document:
        return super().settings(index) | {"webhook-allow": "127.0.0.1"}


class HistoryBackups(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-api-")))
        self.backup = self.folder / "backup"
        self.receiver = self.enterContext(Receiver())
        threading.Thread(target=self.receiver.serve_forever, args=(0.05,), daemon=True).start()
        self.addCleanup(self.receiver.shutdown)

    def start(self, server: Standalone, *, postgres: bool = False) -> None:
        self.server = server
        self.addCleanup(server.close)
        (server.open if postgres else server.start)()
        self.key = server.administer("POST /projects/default/keys", {"name": "test", "scopes": ["admin", "write", "read"]})["key"]
        self.ask("POST /v1/leaderboards", {"id": "xp", **SUM})

    def ask(self, request: str, body: object = None) -> Document:
        with contextlib.closing(Client(self.server.ports[0], self.key)) as client:
            response = client.ask(request, body)
        self.assertNotIn("code", response)
        return response

    def submit(self, *users: str) -> None:
        self.ask("POST /v1/scores/update", {"updates": [{"leaderboard": "xp", "user": user, "score": 1} for user in users]})

    def store(self, *users: str) -> None:
        self.submit(*users)
        self.server.catch_up("feed")
        self.assertEqual(self.scorers()[-len(users):], [*users])

    def page(self) -> Document:
        return self.ask("GET /v1/events?limit=1000")

    def scorers(self, cursor: str = "") -> list[str]:
        page = self.ask("GET /v1/events?limit=1000&type=score.changed" + (cursor and f"&cursor={cursor}"))
        return [event["data"]["user"] for event in page["events"]]

    def counted(self, what: str) -> int:
        report = "activity" if what == "scores" else "players/summary"
        return sum(day[what] or 0 for day in self.server.administer(f"GET /projects/default/{report}?days=2")["items"])

    def top(self) -> dict[str, int]:
        return {entry["user"]: entry["score"] for entry in self.ask(f"GET {BOARD}/top")["entries"]}

    def subscribe(self, path: str) -> str:
        body = {"url": f"http://127.0.0.1:{self.receiver.server_port}{path}", "types": ["leaderboard.created"]}
        return f"{ENDPOINTS}/{self.server.administer(f'POST {ENDPOINTS}', body)['id']}"

    def received(self, path: str, count: int) -> list[str]:
        return [message["data"]["leaderboard"] for message in self.receiver.wait(path, count)]

    def expect_replay(self, replay: str, state: str) -> None:
        self.server.catch_up("feed", "replays")
        self.assertEqual(self.ask(f"GET {BOARD}/replays/{replay}")["state"], state)

    def switch(self, replay: str, verb: str) -> None:
        self.ask(f"POST {BOARD}/replays/{replay}/{verb}")
        self.expect_replay(replay, "adopted" if verb == "adopt" else "ready")

    def back_up(self, code: int = 0) -> str:
        done = subprocess.run([PROGRAMS / "laurel", "backup", self.backup, "--admin", f"127.0.0.1:{self.server.admin}", "--token",
                               f"@{self.server.data(0)}/operator.key"], capture_output=True, text=True, check=False, timeout=PATIENCE)
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stderr

    def restore(self, *words: str) -> None:
        if "node-0" in self.server.processes:
            self.server.stop(signal.SIGKILL)
        self.server.generation += 1
        run(PROGRAMS / "laurel", "restore", self.backup, "--to-directory", self.server.data(0), f"--set=log-segment-bytes={16 << 20}",
            *words, env=self.server.environment)
        self.server.start()

    def wait_for_archive(self) -> None:
        moment = now()
        eventually(lambda: (self.server.administer("GET /backup/status").get("complete_until") or "") > moment)

    def use_everything(self) -> None:
        self.sent, self.paused, self.busy = map(self.subscribe, ("/sent", "/paused", "/busy"))
        self.server.administer(f"POST {self.paused}/pause")
        self.store("ann", "ann", "ann", "bob", "leaver")
        self.middle = self.page()["next"]
        self.ask("POST /v1/leaderboards", {"id": "before"})
        self.ask("DELETE /v1/users/leaver")
        self.replay = self.ask(f"POST {BOARD}/replays", {"without_users": ["bob"]})["id"]
        self.switch(self.replay, "adopt")
        self.store("cid")
        self.server.catch_up("deliveries")
        self.assertTrue(self.server.administer(f"GET {self.sent}/deliveries?state=delivered")["items"])
        self.assertTrue(self.server.administer(f"GET {self.busy}").get("failing_since"))
        self.before = self.state()

    def state(self) -> list[object]:
        deliveries = [self.server.administer(f"GET {endpoint}/deliveries") for endpoint in (self.sent, self.busy)]
        return [self.page(), self.scorers(self.middle), self.counted("players"), self.counted("scores"), self.top(), *deliveries]

    def check_everything(self) -> None:
        self.assertEqual(self.state(), self.before)
        owed = self.receiver.messages["/busy"][0]
        self.server.administer(f"POST {self.busy}/deliveries/{owed['id']}/retry")
        self.assertEqual(self.receiver.wait("/busy", 2)[1] | {"late": True}, owed | {"late": True})
        cursor = self.page()["next"]
        self.ask("POST /v1/leaderboards", {"id": "after"})
        self.store("dan")
        self.assertEqual(self.scorers(cursor), ["dan"])
        self.assertEqual(self.received("/sent", 2), ["before", "after"])
        self.assertNotIn("/paused", self.receiver.messages)
        self.server.administer(f"POST {self.paused}/resume")
        self.assertCountEqual(self.received("/paused", 2), ["before", "after"])

        self.switch(self.replay, "undo")
        self.ask(f"PUT {BOARD}/strikes/{self.ask(f'GET {BOARD}/scores/ann')['scores'][0]['id']}?user=ann")
        self.assertEqual(self.top(), {"ann": 2, "bob": 1, "cid": 1, "dan": 1})
        self.switch(self.ask(f"POST {BOARD}/replays", {"columns": [{"type": "integer", "operator": "best"}]})["id"], "adopt")
        self.assertEqual(self.top()["ann"], 1)
        self.assertEqual(self.server.administer("GET /feed")["gaps"], [])

    def test_from_sqlite_to_postgres_and_back_into_other_shards(self) -> None:
        self.start(node := Source(self.folder), postgres=True)
        self.use_everything()
        self.back_up()
        node.more = {"history": node.url}
        self.restore(f"--set=history={node.url}")
        self.assertEqual(self.state(), self.before)
        self.assertEqual(node.sql("SELECT count(*) FROM history_scores('default')"), "5")
        self.backup = self.folder / "second"
        self.back_up()
        node.more = {"shards": 3}
        self.restore("--shards=3")
        self.check_everything()

    def test_scores_are_backed_up_while_the_history_is_unreadable(self) -> None:
        self.start(Source(self.folder))
        self.store("ann")
        self.back_up()
        self.store("bob")
        events = self.page()["events"]
        with contextlib.closing(sqlite3.connect(self.server.data(0) / "history.sqlite", timeout=PATIENCE)) as history:
            history.execute("DROP TABLE history_days")
        self.assertIn("Scores are backed up", self.back_up(code=5))
        self.restore()
        self.assertEqual((self.page()["events"], self.counted("players")), (events, 2))

    def test_an_archive_has_what_came_after_its_snapshot(self) -> None:
        self.start(Source(self.folder, backup=self.backup))
        self.wait_for_archive()
        self.use_everything()
        self.wait_for_archive()
        self.restore()
        self.check_everything()

    def test_a_second_restore_from_the_first_ones_base_repeats_nothing(self) -> None:
        self.start(Source(self.folder, backup=self.backup))
        self.wait_for_archive()
        self.restore()
        self.use_everything()
        self.wait_for_archive()
        self.server.stop(signal.SIGKILL)
        for full in sorted(self.backup.glob("bases/000002-*"))[1:]:
            full.unlink()
        self.restore()
        self.check_everything()

    def test_migrate_takes_everything_from_sqlite_into_a_cluster(self) -> None:
        self.start(node := Source(self.folder))
        self.use_everything()
        node.stop(signal.SIGTERM)
        self.server = cluster = Target(self.folder)
        self.addCleanup(cluster.close)
        cluster.environment = node.environment
        cluster.start_services()
        cluster.generation = 1
        run(PROGRAMS / "laurel", "migrate", "--data-dir", node.data(0), "--to-directory", cluster.data(0), *cluster.prepare_restore(),
            env=cluster.environment)
        cluster.start()
        self.check_everything()

    def test_an_adoption_can_be_undone_although_its_replay_was_dropped_after_the_point(self) -> None:
        self.start(Source(self.folder))
        self.store("ann", "bob")
        replay = self.ask(f"POST {BOARD}/replays", {"without_users": ["ann"]})["id"]
        self.switch(replay, "adopt")
        moment = passed_moment()
        self.ask(f"DELETE {BOARD}/replays/{replay}")
        self.back_up()
        self.restore("--at", moment)
        self.assertEqual((self.top(), self.ask(f"GET {BOARD}/replays/{replay}")["state"]), ({"bob": 1}, "adopted"))
        self.switch(replay, "undo")
        self.assertEqual(self.top(), {"ann": 1, "bob": 1})

    def test_player_counts_and_retention_are_as_they_were_at_the_point(self) -> None:
        def play(seed: int) -> None:
            choice, today = random.Random(seed), datetime.datetime.now(datetime.UTC)
            days = [(today - datetime.timedelta(days=choice.randrange(1, 30))).isoformat() for _ in range(200)]
            updates = [{"leaderboard": "xp", "user": f"u{choice.randrange(30 * seed)}", "score": 1, "at": day} for day in days]
            self.ask("POST /v1/scores/update", {"updates": updates})
            self.server.catch_up("feed")
            self.assertEqual(self.counted("scores"), 200 * seed)

        def analytics() -> list[set[tuple[object, ...]]]:
            self.counted("players")
            with contextlib.closing(sqlite3.connect(self.server.data(0) / "history.sqlite", timeout=PATIENCE)) as history:
                return [{row for row in history.execute(f"SELECT * FROM history_{table}") if any(row[keys:])}
                        for table, keys in (("days", 2), ("players", 1), ("spans WHERE step > 0", 4))]

        self.start(Source(self.folder))
        play(1)
        before, moment = analytics(), passed_moment()
        play(2)
        self.back_up()
        self.restore("--at", moment)
        self.assertEqual(analytics(), before)

    def test_nothing_from_beyond_the_point_is_restored(self) -> None:
        self.start(Source(self.folder))
        self.subscribe("/sent")
        replay = self.ask(f"POST {BOARD}/replays", {"without_users": ["ann"]})["id"]
        self.store("ann", "bob")
        self.expect_replay(replay, "ready")
        time.sleep(0.01)
        moment = now()
        time.sleep(0.01)
        self.switch(replay, "adopt")
        self.ask("POST /v1/leaderboards", {"id": "beyond"})
        self.store(*[f"late-{number}" for number in range(500)])
        page = self.page()
        self.receiver.wait("/sent", 1)
        self.back_up()
        self.restore("--at", moment)
        self.assertEqual(self.page()["events"], [event for event in page["events"] if event["timestamp"] < moment])
        self.assertEqual((self.counted("scores"), self.counted("players")), (2, 2))
        self.expect_replay(replay, "ready")
        self.store("cid")
        self.assertEqual((self.scorers(page["next"]), self.top()), (["cid"], {"ann": 1, "bob": 1, "cid": 1}))
        self.ask("POST /v1/leaderboards", {"id": "after"})
        self.assertEqual(self.received("/sent", 2), ["beyond", "after"])

    def test_a_backlog_and_records_that_the_feed_has_not_read_get_their_events(self) -> None:
        self.start(Source(self.folder))
        self.store("ann", "leaver")
        with contextlib.closing(sqlite3.connect(self.server.data(0) / "history.sqlite", timeout=PATIENCE)) as history, history:
            # Defers those scores. The transaction also blocks the feed.
            for table in ("tails_1", "spans", "events_1 WHERE member IS NOT NULL"):
                history.execute(f"DELETE FROM history_{table}")
            history.execute("INSERT INTO history_backlogs SELECT shard, 'default', 1, record, 0, 0, NULL, NULL FROM history_places"
                            " WHERE record > 0")
            self.submit("bob", "leaver")
            self.ask("DELETE /v1/users/leaver")
            self.submit("cid")
            self.server.stop(signal.SIGKILL)
        # Because of the erasure, the backup has only checkpoints of the shards.
        run(PROGRAMS / "laurel", "backup", self.backup, "--data-dir", self.server.data(0), env=self.server.environment)
        self.restore()
        self.store("dan")
        self.assertEqual((self.scorers(), self.counted("scores")), (["ann", "bob", "cid", "dan"], 6))
        self.assertEqual(self.server.administer("GET /feed")["gaps"], [])

    def test_a_backlog_that_began_after_the_snapshot_counts_once(self) -> None:
        def sql(statement: str) -> list[object]:
            with contextlib.closing(sqlite3.connect(self.server.data(0) / "history.sqlite", timeout=PATIENCE)) as history, history:
                return history.execute(statement).fetchall()

        def stall(name: str, condition: str = "1") -> None:
            sql(f"CREATE TRIGGER {name} BEFORE UPDATE ON history_places WHEN {condition} BEGIN SELECT RAISE(ABORT, '{name}'); END")

        self.start(Source(self.folder, backup=self.backup))
        self.store("ann")
        self.wait_for_archive()
        stall("everything")
        stall("draining", "NEW.record = OLD.record")
        for _ in range(120):
            self.submit(*[f"u{number}" for number in range(100)])
        # Once the current round has failed, the feed meets all scores in one round, and defers the last.
        stall("last_round")
        sql("DROP TRIGGER everything")
        eventually(lambda: "last_round" in str(self.server.administer("GET /feed").get("problem")))
        sql("DROP TRIGGER last_round")
        eventually(lambda: sql("SELECT * FROM history_backlogs"))
        self.wait_for_archive()
        self.restore()
        events = self.ask("GET /v1/events?limit=1000&type=score.changed&user=u99")["events"]
        self.assertEqual([event["data"]["score"] for event in events], list(range(1, 121)))
        self.assertEqual((self.counted("scores"), self.counted("players")), (12_001, 101))

    def test_everything_in_a_data_directory_is_backed_up_or_left_out_on_purpose(self) -> None:
        self.start(Source(self.folder))
        self.store("ann")
        self.server.stop(signal.SIGTERM)
        backed_up = {"log", "checkpoints", "control.sqlite", "history.sqlite"}
        left_out = {"node.yaml", "log.mark", "clock.json", "admin.key", "operator.key", "feed-spool", "audit.spool", "databases.json"}
        self.assertEqual({file.name for file in self.server.data(0).iterdir()} - left_out, backed_up)

    def test_cursors_and_the_stream_skip_nothing_after_pg_restore(self) -> None:
        cluster = Publishing(self.folder)
        cluster.size, cluster.ports = 1, cluster.ports[:1]
        self.start(cluster, postgres=True)
        url, dump = cluster.settings(0)["history"], self.folder / "dump"

        def expect_in_stream(user: str) -> None:
            cluster.catch_up("deliveries")
            subject = "lrl.twin0.events.default.score.changed"
            self.assertTrue(cluster.stream("INFO.LRL-twin0-events", {"subjects_filter": subject})["state"].get("subjects"))
            last = cluster.stream("MSG.GET.LRL-twin0-events", {"last_by_subj": subject})
            self.assertIn(user.encode(), b64decode(last["message"]["data"]))

        run(cluster.tools / "pg_dump", "-Fc", "-f", dump, url)
        for number in range(8):
            self.store(f"old-{number}")
        # Polls, to show that the publisher runs by itself.
        eventually(lambda: "LRL-twin0-events" in cluster.stream("NAMES")["streams"])
        expect_in_stream("old-7")
        page = self.page()
        cluster.stop(signal.SIGKILL)
        run(cluster.tools / "psql", "-Xc", "DROP SCHEMA public CASCADE; CREATE SCHEMA public", url)
        run(cluster.tools / "pg_restore", "-d", url, dump)
        cluster.start()
        self.store("new-0")
        expect_in_stream("new-0")
        self.assertEqual(self.scorers(page["next"])[-1:], ["new-0"])
        self.assertEqual(self.page()["events"][:-1], page["events"])


def now() -> str:
    return datetime.datetime.now(datetime.UTC).isoformat(timespec="milliseconds").replace("+00:00", "Z")
