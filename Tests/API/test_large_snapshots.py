"""A snapshot that is large enough to be copied in steps, while scores wait for it."""

import time

from configured import ConfiguredTest
from waiting import eventually

PLAYERS = 10_000
DAY = 86_400


class LargeSnapshots(ConfiguredTest):
    def test_a_day_ends_with_and_without_scores_arriving(self) -> None:
        self.start("history=off")
        self.ask("POST", "/admin/v1/tenants/default/projects", {"id": "play", "name": "Play", "environment": "test"})
        self.key = self.ask("POST", "/admin/v1/projects/play/keys", {"name": "all", "scopes": ["read", "write", "admin"]})["key"]
        definition = {"id": "race", "windows": [{"name": "days", "every": "day", "snapshots": 2}]}
        self.assertIn("id", self.ask("POST", "/v1/leaderboards", definition))
        self.offset = self.count = 0
        self.jump(to=1)
        while self.count < PLAYERS:
            self.add_leaders(1000)

        today = self.running_season()
        export, header = "/v1/leaderboards/race/top?limit=2&window=days", {"Laurel-Export": "begun-before-midnight"}
        self.jump(to=DAY - 2)
        cursor = self.ask("GET", f"{export}&season={today}", headers=header)["next"]
        self.check_reads_at_midnight(today)
        page = self.ask("GET", f"{export}&season={today}&cursor={cursor}", headers=header)
        self.assertEqual([entry["score"] for entry in page.get("entries", [])], [PLAYERS - 2, PLAYERS - 3], page)

        def is_replaced() -> bool:
            self.add_leaders(1)
            return self.snapshot_size() > PLAYERS

        self.add_leaders(1)
        self.jump(to=DAY - 2)
        eventually(is_replaced, steady=True)
        self.add_leaders(1)
        self.assertLess(self.snapshot_size(), self.count)
        self.assertEqual(self.ask("GET", "/v1/leaderboards/race/top")["total"], self.count)

    def check_reads_at_midnight(self, today: str) -> None:
        """They come before the snapshot is sealed, unless the machine is very busy."""
        eventually(lambda: self.running_season() != today, steady=True)
        self.assertEqual(self.snapshot_size(), PLAYERS)
        self.assertEqual(self.ask("GET", "/v1/leaderboards/race/top?at=2100-01-01T00:00:00Z").get("season"), today)
        # Polls, to show that seasons close by themselves.
        eventually(lambda: any(season["final"] for season in self.ask("GET", "/v1/leaderboards/race/seasons")["seasons"]))

    def running_season(self) -> str:
        return str(self.ask("GET", "/v1/leaderboards/race/top?limit=1&window=days")["season"])

    def jump(self, to: int) -> None:
        """To a second of the day. A jump past its end would take the snapshot at once."""
        seconds = (to - int(time.time()) - self.offset) % DAY or DAY
        self.assertNotIn("error", self.ask("POST", f"/v1/leaderboards/race/clock?seconds={seconds}"))
        self.offset += seconds

    def add_leaders(self, count: int) -> None:
        scores = range(self.count + 1, self.count + count + 1)
        self.ask("POST", "/v1/scores/update", {"updates": [{"leaderboard": "race", "user": f"p{each}", "score": each} for each in scores]})
        self.count += count

    def snapshot_size(self) -> int:
        """Each score is one more than the last, so a snapshot of one moment has as many entries as its leader has points."""
        page = self.ask("GET", "/v1/leaderboards/race/top?limit=1&window=days&season=previous")
        if not page.get("entries"):
            return 0
        self.assertEqual(page["entries"][0]["score"], page["total"])
        return int(page["total"])
