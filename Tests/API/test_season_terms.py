"""Setting up the next season doesn't reach one that has ended, however long it waits to close."""

import json

from restartable import BoardTest

MONDAY = {"window": "day", "season": "2031-03-03"}
GOLD, CUP = {"name": "gold", "rank": 1}, {"name": "cup", "rank": 1, "standings": True}
RACES = {"dimensions": [{"name": "track", "of": "run"}], "standings": {"points": [10, 5, 2]}, "rewards": [CUP]}


class SeasonTerms(BoardTest):
    def start(self, board, grace=7200, **definition):
        self.board = board
        self.create(board, now="2031-03-03T12:00:00Z", windows=[{"name": "day", "every": "day", "grace": grace}], **definition)

    def go(self, time):
        self.do("POST /clock", to=f"2031-03-{time}:00Z")
        self.node.catch_up("due_work")

    def prize(self, user, **query):
        answer = self.node.on(self.board, f"POST /rewards/{user}/claim", **MONDAY | query)
        return answer.get("reward") or answer["code"]

    def race(self):
        """Bob has 20 points, and Ann 20 with fewer wins. Without alps, or with 8 points for second place, she leads."""
        laps = (("ann", 50, "alps"), ("bob", 60, "alps"), ("ann", 30, "coast"), ("bob", 40, "coast"), ("ann", 20, "dune"))
        for user, score, track in laps:
            self.assertNotIn("code", self.submit(self.board, user, score, dimensions={"track": track}))

    def leader(self, **query):
        return self.do("GET /top", standings="true", **query)["entries"][0]["user"]

    def play_run(self, user, score):
        ticket = self.do("POST /runs", {"user": user})["ticket"]
        return self.submit(self.board, user, score, run=ticket)["run"]

    def test_new_rewards_and_holds_begin_with_the_running_season(self):
        self.start("rewards", rewards=[GOLD])
        self.play(ann=5)
        self.go("04T00:05")
        for name in ("tin", "iron"):
            self.do("PATCH", {"rewards": [GOLD | {"name": name}], "hold_claims": "confirmation"})
        self.play(bob=1)
        self.node.restart(orderly=False)
        waiting = self.do("GET /result", **MONDAY)
        self.assertEqual((waiting["state"], [place["reward"] for place in waiting["places"]]), ("open", ["gold"]))
        self.go("05T03:00")
        self.assertEqual([self.prize("ann"), self.prize("bob", season="2031-03-04")], ["gold", "claims_held"])
        self.do("POST /result/confirm", window="day", season="2031-03-04")
        self.assertEqual(self.prize("bob", season="2031-03-04"), "iron")

    def test_each_waiting_season_keeps_its_own(self):
        self.start("several", grace=3 * 86400, rewards=[GOLD])
        for day, name in (("04", "tin"), ("05", "iron")):
            self.play(ann=int(day))
            self.go(f"{day}T12:00")
            self.do("PATCH", {"rewards": [GOLD | {"name": name}]})
        self.play(ann=9)
        self.go("10T12:00")
        self.assertEqual([self.prize("ann", season=f"2031-03-0{day}") for day in "345"], ["gold", "tin", "iron"])

    def test_a_season_whose_first_score_is_late_keeps_them_too(self):
        self.start("late", rewards=[GOLD])
        self.go("04T00:05")
        self.do("PATCH", {"rewards": []})
        self.submit("late", "ann", 5, at="2031-03-03T23:00:00Z")
        self.go("04T03:00")
        self.assertEqual(self.prize("ann"), "gold")

    def test_a_waiting_run_does_not_change_the_prize(self):
        self.start("waiting", grace=0, rewards=[GOLD], runs={"verify": {"by": "moderator"}})
        run = self.play_run("bob", 9)
        self.go("04T09:00")
        self.do("PATCH", {"rewards": [GOLD | {"name": "tin"}]})
        self.do(f"POST /runs/{run}/verdict", {"verdict": "accept"})
        self.go("04T10:00")
        self.assertEqual(self.prize("bob"), "gold")

    def test_the_champion_stays(self):
        changes = {"retired": ("PUT /levels/alps", {"retired": True}), "points": ("PATCH", {"standings": {"points": [10, 8]}}),
                   "removed": ("PATCH", {"standings": None, "rewards": []})}
        for name, change in changes.items():
            with self.subTest(name):
                self.start(name, **RACES)
                self.race()
                self.go("04T00:05")
                self.do(*change)
                self.assertEqual(self.leader(**MONDAY), "bob")
                if name != "removed":
                    self.assertEqual(self.leader(), "ann")
                self.go("04T03:00")
                self.assertEqual([self.prize(user, standings="true") for user in ("ann", "bob")], ["no_reward", "cup"])

    def test_a_level_that_returns_does_not_count_in_the_ended_season(self):
        self.start("returned", **RACES)
        self.race()
        self.do("PUT /levels/alps", {"retired": True})
        self.go("04T00:05")
        self.do("PUT /levels/alps", {"retired": False})
        self.go("04T03:00")
        self.assertEqual([self.leader(**MONDAY), self.leader()], ["ann", "bob"])

    def test_clans_are_scored_as_they_were(self):
        self.start("clans", dimensions=["clan"], groups=[{"dimension": "clan"}])
        for user, score, clan in (("ann", 4, "red"), ("bob", 4, "red"), ("cid", 5, "blue")):
            self.submit("clans", user, score, dimensions={"clan": clan})
        self.go("04T00:05")
        self.do("PATCH", {"groups": [{"dimension": "clan", "score": "average"}]})
        for time in ("04T00:10", "04T03:00"):
            self.go(time)
            first = [json.dumps(self.do("GET /groups", **query)["groups"][0]) for query in (MONDAY, {})]
            self.assertEqual(['"red"' in row for row in first], [True, False])

    def test_a_clock_that_goes_back_forgets_them(self):
        self.start("back", rewards=[GOLD])
        self.go("04T00:05")
        self.do("PATCH", {"rewards": [GOLD | {"name": "tin"}]})
        self.go("03T12:00")
        self.play(ann=5)
        self.go("04T03:00")
        self.assertEqual(self.prize("ann"), "tin")

    def test_a_season_that_closes_late_can_still_be_claimed(self):
        self.start("kept", grace=0, rewards=[GOLD], runs={"verify": {"by": "moderator"}}, expire={"seasons_kept": 2})
        self.play(ann=50)
        self.go("03T23:00")
        run = self.play_run("bob", 90)
        for time in ("04T12:00", "05T12:00", "06T18:00"):
            self.go(time)
            self.play(cid=1)
        self.do(f"POST /runs/{run}/verdict", {"verdict": "reject"})
        self.do("POST /clock", wait=60)
        self.go("07T01:00")
        self.assertEqual(self.prize("ann"), "gold")
        self.play(cid=1)
        self.go("08T01:00")
        self.assertEqual(self.prize("ann"), "no_reward")

    def test_nothing_removes_its_ranking_before_it_closes(self):
        self.start("cleared", **RACES)
        self.race()
        self.go("04T00:05")
        self.submit("cleared", "cid", 1, dimensions={"track": "new"})
        self.do("POST /levels/new/clear")
        self.assertEqual(self.node.on("cleared", "POST /levels/alps/clear")["code"], "season_not_final")
        self.assertIn("Season 2031-03-03 has ended", self.node.on("cleared", "PATCH", {"windows": [], "rewards": []})["detail"])
        self.go("04T03:00")
        self.do("POST /levels/alps/clear")
        self.assertEqual(self.prize("bob", standings="true"), "cup")

    def test_its_prizes_outlast_its_window(self):
        self.start("gone", grace=0, **RACES)
        self.race()
        self.go("04T00:05")
        self.do("PATCH", {"windows": [], "rewards": []})
        self.node.restart(orderly=True)
        self.assertEqual([row["user"] for row in self.do("GET /winners", window="day")["winners"]], ["bob"])
        self.assertEqual(self.prize("bob", standings="true"), "cup")
        self.go("05T00:05")
        self.assertEqual(self.prize("ann", standings="true"), "unknown_window")

    def test_a_re_ranking_waits_for_the_closing(self):
        self.start("reranked", rewards=[GOLD])
        self.play(ann=5, bob=5)
        self.go("04T00:05")
        path = f"/replays/{self.do('POST /replays', {'tie': 'last'})['id']}"
        self.node.catch_up("feed", "replays")
        self.assertIn("2031-03-03 has ended", self.node.on("reranked", f"POST {path}/adopt")["detail"])
        self.go("04T03:00")
        self.do(f"POST {path}/adopt")
        self.node.catch_up("feed", "replays")
        self.assertEqual((list(self.scores("reranked")), self.prize("ann")), (["bob", "ann"], "gold"))

    def test_its_winners_are_verified_after_that_is_turned_off(self):
        for name, time in (("ended", "04T00:05"), ("closed", "04T03:00")):
            with self.subTest(name):
                self.start(name, rewards=[GOLD], runs={"verify": {"by": "moderator", "top": 1}})
                self.play(ann=9)
                self.assertNotIn("code", self.submit(name, "bob", 8, run=self.do("POST /runs", {"user": "bob"})["ticket"]))
                self.go(time)
                self.do("PATCH", {"runs": {"verify": None}})
                self.go("04T03:30")
                self.do("PUT /hidden/ann")
                self.assertEqual(self.prize("bob"), "claims_held")
                self.node.catch_up("due_work")
                (run,) = self.do("GET /runs")["runs"]
                self.do(f"POST /runs/{run['id']}/verdict", {"verdict": "accept"})
                self.assertEqual(self.prize("bob"), "gold")

    def test_a_late_run_is_verified_after_that_is_turned_off(self):
        self.start("tardy", rewards=[GOLD], runs={"seed": "season", "ticket_seconds": 86400, "verify": {"by": "moderator"}})
        self.play(ann=5)
        ticket = self.do("POST /runs", {"user": "bob"})["ticket"]
        self.go("04T00:05")
        self.do("PATCH", {"runs": {"verify": None}})
        self.assertTrue(self.submit("tardy", "bob", 99, run=ticket, at="2031-03-03T23:00:00Z").get("pending"))
        self.assertNotIn("pending", self.submit("tardy", "cid", 99, run=self.do("POST /runs", {"user": "cid"})["ticket"]))
