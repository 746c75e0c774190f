"""Seasons by the system's tzdata, compared with Python's zoneinfo, and while the rules change."""

import struct
from datetime import datetime, timedelta
from itertools import pairwise
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

from configured import ConfiguredTest
from waiting import eventually


def tzif(rule: str) -> bytes:
    """A zone without transitions."""
    return 2 * (b"TZif3" + bytes(15) + struct.pack(">6I", 0, 0, 0, 0, 1, 4) + bytes(6) + b"UTC\0") + f"\n{rule}\n".encode()


class TimeZones(ConfiguredTest):
    def start_with(self, **cities: bytes) -> None:
        zones = self.folder / "zones"
        (zones / "Europe").mkdir(parents=True, exist_ok=True)
        (zones / "tzdata.zi").write_text("# version 2099z\nL Europe/Oslo Arctic/Longyearbyen\n")
        for city, content in cities.items():
            (zones / "Europe" / city).write_bytes(content)
        self.start(TZDIR=str(zones))

    def create(self, board: str, zone: str) -> None:
        windows = [{"name": "w", "every": "day", "timezone": zone}]
        self.assertNotIn("code", self.ask("POST", "/v1/leaderboards", {"id": board, "windows": windows}))

    def submit(self, board: str, at: str) -> None:
        self.assertIn("rank", self.ask("POST", "/v1/scores/update", {"leaderboard": board, "user": at, "score": 1, "at": at}))

    def seasons(self, board: str) -> list[Any]:
        """Those with scores, oldest first."""
        return [each for each in reversed(self.ask("GET", f"/v1/leaderboards/{board}/seasons")["seasons"]) if each["entries"]]

    def enter_test_project(self) -> None:
        self.ask("POST", "/admin/v1/tenants/default/projects", {"id": "lab", "name": "Lab", "environment": "test"})
        self.key = self.ask("POST", "/admin/v1/projects/lab/keys", {"name": "test", "scopes": ["read", "write", "admin"]})["key"]
        self.assertIn("leaderboards", self.ask("GET", "/v1/leaderboards"))

    def test_days_begin_at_local_midnight(self) -> None:
        self.start()
        self.enter_test_project()
        zones = ["America/Vancouver", "Africa/Casablanca", "Europe/Dublin", "Australia/Lord_Howe", "America/Nuuk", "America/Santiago",
                 "Asia/Jerusalem", "Pacific/Chatham", "Africa/Cairo", "Asia/Kolkata"]
        for number, name in enumerate(zones):
            self.create(f"z{number}", name)
            # Files list transitions up to 2037 at most, and then have a yearly rule.
            for month in (None, "2060-02", "2060-08"):
                if month:
                    self.assertIn("now", self.ask("POST", f"/v1/leaderboards/z{number}/clock?to={month}-15T00:00:00Z"))
                seasons = self.ask("GET", f"/v1/leaderboards/z{number}/resets?limit=100")["seasons"]
                self.assertEqual(len(seasons), 100)
                for season in seasons:
                    begin, zone = datetime.fromisoformat(season["begin"]), ZoneInfo(name)
                    self.assertLess((begin - timedelta(seconds=1)).astimezone(zone).date(), begin.astimezone(zone).date(), name)

    def test_missing_and_damaged_zones_have_built_in_rules(self) -> None:
        cut = Path("/usr/share/zoneinfo/Europe/Paris").read_bytes()[:-9]
        self.start_with(Oslo=tzif("<-05>5"), Rome=tzif("EST5EDT,0/0,J365/25"), Paris=cut, Berlin=cut[:60])
        for words in ("tzdata 2099z", "Europe/Paris can't be read", "Europe/Berlin can't be read"):
            self.assertIn(words, self.greeting)
        self.assertIn('tzdata="2099z"', self.metrics())
        hours = {"Europe/Oslo": "05", "Arctic/Longyearbyen": "05", "Europe/Rome": "04", "Europe/Paris": "23", "US/Pacific": "08"}
        for number, (zone, hour) in enumerate(hours.items()):
            self.create(f"z{number}", zone)
            self.submit(f"z{number}", "2024-01-10T12:00:00Z")
            self.assertEqual(self.seasons(f"z{number}")[0]["begin"][11:13], hour, zone)

    def test_it_warns_without_tzdata(self) -> None:
        self.start(TZDIR=str(self.folder / "missing"))
        self.assertIn("Install tzdata", self.greeting)
        self.create("race", "Europe/Oslo")

    def test_new_seasons_fit_beside_those_of_other_rules(self) -> None:
        self.start_with(Oslo=tzif("AAA5"), Rome=tzif("AAA5"))
        edges, middles = ["10T04:30", "11T05:30"], ["09T12:00", "11T12:00"]
        boards = {f"{city}{number}": times for city in ("oslo", "rome") for number, times in enumerate((edges + middles, middles + edges))}
        for board in boards:
            self.create(board, f"Europe/{board[:-1].title()}")
            self.submit(board, "2024-01-10T05:30:00Z")
            self.submit(board, "2024-01-11T04:30:00Z")
        stored = {board: self.seasons(board) for board in boards}
        self.start_with(Oslo=tzif("AAA4"), Rome=tzif("AAA6"))
        for board, times in boards.items():
            self.assertEqual(self.seasons(board), stored[board])
            for time in times:
                self.submit(board, f"2024-01-{time}:00Z")
            seasons = self.seasons(board)
            self.assertEqual([(each["season"], each["entries"]) for each in seasons], [(f"2024-01-{day:02}", 2) for day in (9, 10, 11)])
            self.assertEqual(seasons[1:2], stored[board])
            for earlier, later in pairwise(seasons):
                self.assertEqual(earlier["end"], later["begin"], board)

    def test_a_replay_keeps_the_seasons_of_other_rules(self) -> None:
        self.start_with(Oslo=tzif("AAA5"))
        self.create("race", "Europe/Oslo")
        for at in ("2024-01-10T05:30:00Z", "2024-01-11T04:30:00Z"):
            self.submit("race", at)
        self.start_with(Oslo=tzif("AAA4"))
        path = "/v1/leaderboards/race/replays/" + self.ask("POST", "/v1/leaderboards/race/replays", {"tie": "last"})["id"]
        # Polls, to show that replays advance by themselves.
        eventually(lambda: self.ask("GET", path)["state"] == "ready")
        self.ask("POST", f"{path}/adopt")
        self.node.catch_up("feed", "replays")
        self.assertEqual(self.ask("GET", path)["state"], "adopted")
        self.assertEqual([(each["begin"][:13], each["entries"]) for each in self.seasons("race")], [("2024-01-10T05", 2)])

    def test_players_stay_in_an_event_that_they_joined_under_other_rules(self) -> None:
        self.start_with(Oslo=tzif("AAA5"))
        self.enter_test_project()
        window = {"name": "w", "from": "2060-01-10T12:00:00Z", "until": "2060-01-11T12:00:00Z", "timezone": "Europe/Oslo"}
        self.ask("POST", "/v1/leaderboards", {"id": "cup", "windows": [window], "tournament": {"join_required": True}})
        joined = self.ask("PUT", "/v1/leaderboards/cup/tournament/players/ann")
        self.start_with(Oslo=tzif("AAA4"))
        self.enter_test_project()
        self.assertEqual(self.ask("PUT", "/v1/leaderboards/cup/tournament/players/ann")["me"], joined["me"])
        self.ask("POST", "/v1/leaderboards/cup/clock?to=2060-01-10T13:00:00Z")
        self.assertIn("rank", self.ask("POST", "/v1/scores/update", {"leaderboard": "cup", "user": "ann", "score": 1}))
        self.assertEqual([each["season"] for each in self.seasons("cup")], [joined["season"]])
