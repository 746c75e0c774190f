"""An idle node does little work, and players that are counted in bulk are counted exactly."""

import contextlib
import re
import sqlite3
import tempfile
import time
import unittest
from pathlib import Path

from configured import ConfiguredTest
from laureld import SMALL_SEGMENTS, Laureld, on_free_ports
from waiting import eventually


class IdleNode(unittest.TestCase):
    def test_a_round_of_housekeeping_does_not_wake_an_event_loop_for_each_shard(self) -> None:
        folder = self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-api-"))
        node = self.enterContext(Laureld(Path(folder), *on_free_ports("http"), "shards=256", SMALL_SEGMENTS))
        loops = []
        for thread in Path(f"/proc/{node.process.pid}/task").iterdir():
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):
                if (thread / "comm").read_text().startswith("NIO-"):
                    loops.append(thread / "status")
        self.assertTrue(loops)

        def wake_ups() -> int:
            return sum(int(re.findall(r"^voluntary_ctxt_switches:\s+(\d+)", loop.read_text(), re.M)[0]) for loop in loops)

        # Some rounds include a reading of the meters, which asks every shard.
        counts = []
        for _ in range(10):
            before = wake_ups()
            time.sleep(1.1)
            counts.append(wake_ups() - before)
            if counts[-1] < 64 + 16 * len(loops):
                return
        self.fail(f"wake-ups of {len(loops)} event loops in each round: {counts}")


class QueuedPlayers(ConfiguredTest):
    def total(self, report: str, field: str) -> int:
        return sum(day[field] for day in self.ask("GET", f"/admin/v1/projects/default/{report}")["items"])

    def rows(self, table: str) -> int:
        with contextlib.closing(sqlite3.connect(self.folder / "laurel-data/history.sqlite")) as history:
            return int(history.execute(f"SELECT count(*) FROM {table}").fetchone()[0])

    def play(self, players: range) -> None:
        updates = [{"leaderboard": "race", "user": f"player-{number}", "score": 1} for number in players]
        self.assertEqual(len(self.ask("POST", "/v1/scores/update", {"updates": updates})["results"]), len(players))

    def test_they_count_once_through_a_crash_and_an_erasure(self) -> None:
        self.start()
        self.ask("POST", "/v1/leaderboards", {"id": "race"})
        self.play(range(500))
        self.node.catch_up("feed")
        self.assertEqual(self.total("activity", "scores"), 500)
        self.assertGreater(self.rows("history_visits"), 0)
        self.play(range(250, 750))
        self.start()
        self.assertNotIn("code", self.ask("DELETE", "/v1/users/player-300"))
        self.node.catch_up("feed")
        self.assertEqual(self.total("activity", "scores"), 1000)
        self.assertEqual(self.total("players/summary", "new"), 750)
        eventually(lambda: self.rows("history_players") == 749)
        self.assertEqual(self.rows("history_visits"), 0)
