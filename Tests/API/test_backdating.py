"""Scores that are dated in the past: by a player's token, and as a backfill with a key."""

import contextlib
import http.client
import json
import subprocess
from datetime import date, timedelta

from fixtures.players import PlayerTest, player
from laureld import PROGRAMS, Document
from waiting import PATIENCE

WEEKS: Document = {"now": "2031-03-05T12:00:00Z", "windows": [{"name": "week", "every": "week"}], "rewards": [{"name": "gold", "rank": 1}]}
LAST_WEEK, LONG_AGO = "2031-03-02T12:00:00Z", "2019-05-01T00:00:00Z"


class DatedTest(PlayerTest):
    def play(self, board: str, at: str, once: str | None = None, **more: object) -> Document:
        score = {"leaderboard": board, "user": "eve", "score": 1, "at": at, **more}
        return self.node.ask("POST", "/v1/scores/update", score, key=player("eve"), once=once)

    def seasons(self, board: str) -> dict[str, int]:
        return {season["season"]: season["entries"] for season in self.node.on(board, "GET /seasons")["seasons"]}

    def replay(self, board: str, **changes: object) -> None:
        path = f"/replays/{self.node.on(board, 'POST /replays', changes)['id']}"
        self.node.catch_up("feed", "replays")
        self.assertEqual(self.node.on(board, f"GET {path}")["state"], "ready")
        self.node.on(board, f"POST {path}/adopt")
        self.node.catch_up("feed", "replays")
        self.assertEqual(self.node.on(board, f"GET {path}")["state"], "adopted")

    def undo(self, board: str) -> None:
        path = f"/replays/{self.node.on(board, 'GET /replays')['replays'][0]['id']}"
        self.node.on(board, f"POST {path}/undo")
        self.node.catch_up("feed", "replays")
        self.assertEqual(self.node.on(board, f"GET {path}")["state"], "ready")


class EndedSeasons(DatedTest):
    def test_undo_keeps_a_score_that_was_late_only_under_the_other_rules(self) -> None:
        self.create("daily", now=WEEKS["now"], windows=WEEKS["windows"])
        self.submit("daily", "ann", 5)
        self.replay("daily", windows=[{"name": "week", "every": "day"}])
        self.assertTrue(self.play("daily", "2031-03-03T12:00:00Z")["windows"][0]["late"])
        self.undo("daily")
        self.assertEqual(self.seasons("daily"), {"2031-W10": 2})

    def test_undo_keeps_a_score_after_an_early_end_that_the_replay_left_out(self) -> None:
        self.create("emptied", **WEEKS)
        self.submit("emptied", "ann", 5)
        self.node.on("emptied", "POST /seasons/end?window=week")
        self.node.on("emptied", "POST /clock?to=2031-03-05T14:00:00Z")
        self.replay("emptied", without_users=["ann"])
        self.submit("emptied", "bob", 7)
        self.undo("emptied")
        self.assertEqual(self.seasons("emptied"), {"2031-W10": 1, "2031-W10.2": 1})

    def test_a_replay_keeps_a_season_that_was_ended_early(self) -> None:
        self.create("cut", **WEEKS)
        self.submit("cut", "ann", 5)
        self.node.on("cut", "POST /clock?to=2031-03-05T13:00:00Z")
        self.node.on("cut", "POST /seasons/end?window=week")
        self.node.on("cut", "POST /clock?to=2031-03-05T14:00:00Z")
        self.submit("cut", "bob", 7)
        self.replay("cut")
        self.assertEqual(self.seasons("cut"), {"2031-W10": 1, "2031-W10.2": 1})

    def test_an_old_score_stays_out_of_a_window_that_a_replay_adds(self) -> None:
        self.create("widened", now="2031-03-25T12:00:00Z")
        self.play("widened", LONG_AGO)
        self.submit("widened", "ann", 0)
        self.replay("widened", windows=[{"name": "month", "every": "month"}])
        self.assertEqual(self.seasons("widened"), {"2031-03": 1})
        self.assertEqual(len(self.node.on("widened", "GET /top")["entries"]), 2)

    def test_no_way_to_submit_lets_a_token_open_one(self) -> None:
        boards = ["single", "batch", "atomic-a", "atomic-b", "bulk"]
        for board in boards:
            self.create(board, **WEEKS)
        for at, season in [(LAST_WEEK, "2031-W09"), (LONG_AGO, "2019-W18")]:
            scores = [{"leaderboard": board, "user": "eve", "score": 1, "at": at} for board in boards]
            results = [self.play("single", at)]
            for path, updates in [("update", scores[1:2]), ("atomic", scores[2:4])]:
                results += self.node.ask("POST", f"/v1/scores/{path}", {"updates": updates}, key=player("eve"))["results"]
            self.assertEqual([(one["windows"][0]["season"], one["windows"][0].get("late")) for one in results], [(season, True)] * 4)
            with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.node.port, timeout=PATIENCE)) as upload:
                headers = {"Authorization": f"Bearer {player('eve')}", "Content-Type": "application/x-ndjson"}
                upload.request("POST", "/v1/scores/bulk", json.dumps(scores[4]).encode(), headers)
                self.assertEqual(json.load(upload.getresponse())["rejected"], 0)
        self.node.restart(orderly=False)
        self.replay("single")
        for board in boards:
            self.assertEqual((self.scores(board), self.seasons(board)), ({"eve": 1}, {"2031-W10": 0}), board)

    def test_a_token_opens_a_season_in_its_grace_period(self) -> None:
        self.create("grace", **WEEKS | {"windows": [{"name": "week", "every": "week", "grace": 3 * 86400}]})
        self.play("grace", LAST_WEEK)
        self.node.on("grace", "POST /clock", seconds=86400)
        self.assertEqual(self.node.on("grace", "POST /rewards/eve/claim", window="week", season="2031-W09")["reward"], "gold")

    def test_a_backfill_takes_no_tokens_and_pays_nothing(self) -> None:
        self.create("past", **WEEKS)
        self.submit("past", "ann", 5, at=LAST_WEEK)
        self.submit("past", "ann", 5)
        self.node.restart(orderly=True)
        self.play("past", LAST_WEEK)
        self.assertEqual(self.scores("past", window="week", season="2031-W09"), {"ann": 5})
        for seconds in (1, 7 * 86400):
            self.node.on("past", "POST /clock", seconds=seconds)
            self.assertEqual(self.node.on("past", "GET /rewards", window="week", season="2031-W09")["winners"], [])
            self.assertEqual(self.node.on("past", "POST /rewards/ann/claim", window="week", season="2031-W09")["code"], "no_reward")
        self.assertEqual(self.node.on("past", "POST /rewards/ann/claim", window="week", season="2031-W10")["reward"], "gold")
        query = "leaderboard=past&type=season.opened,season.closed"
        self.node.catch_up("due_work", "feed")
        self.assertEqual([(event["data"]["season"], event["data"].get("backfill")) for event in self.events(query)],
                         [("2031-W09", True), ("2031-W10", None)] * 2)

    def test_a_long_import_warns_and_leaves_room_for_live_scores(self) -> None:
        self.create("days", now="2031-03-05T00:10:00Z", windows=[{"name": "day", "every": "day", "grace": 3600}])
        rows = "user,score,at\n" + "".join(f"ann,1,{date(2031, 3, 1) - timedelta(count)}\n" for count in range(1001))
        (self.node.folder / "key").write_text(self.node.key)
        command = [str(PROGRAMS / "laurel"), "import", "-", "--leaderboard", "days", "--http", f"127.0.0.1:{self.node.port}"]
        done = subprocess.run([*command, "--key", "@key"], input=rows, cwd=self.node.folder, capture_output=True, text=True, check=False)
        self.assertIn(" 1 refused", done.stdout)
        self.assertIn("about 1001 seasons", done.stderr)
        for at in (None, "2031-03-04T23:59:00Z"):
            self.assertEqual(self.submit("days", "bob", 5, at=at)["windows"][0]["rank"], 1)


class OfflineAge(DatedTest):
    offline_seconds = 3600

    def test_a_tie_is_backdated_no_further(self) -> None:
        self.create("tie", **WEEKS)
        self.submit("tie", "ann", 1, at="2031-03-05T10:30:00Z")
        self.submit("tie", "bob", 1, at="2031-03-05T11:30:00Z")
        self.play("tie", "2031-03-04T00:00:00Z", once="run")
        for window in (None, "week"):
            self.assertEqual(list(self.scores("tie", window=window)), ["ann", "eve", "bob"])
        self.assertTrue(self.play("tie", "2031-03-04T00:00:00Z", once="run")["replayed"])

    def test_an_old_score_does_not_move_into_the_running_season(self) -> None:
        self.create("old", **WEEKS)
        self.submit("old", "ann", 5)
        self.play("old", LONG_AGO)
        self.replay("old")
        self.assertEqual((self.scores("old"), self.seasons("old")), ({"ann": 5, "eve": 1}, {"2031-W10": 1}))
        self.create("cup", tournament={}, **WEEKS)
        self.assertEqual(self.play("cup", LONG_AGO)["code"], "tournament_closed")
