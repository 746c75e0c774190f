"""Review rules decide in the step that takes a score."""

import urllib.error
import urllib.request

from fixtures.players import PlayerTest
from laureld import Document
from waiting import PATIENCE

BEYOND = {"rule": "beyond", "score": 500, "then": "hide"}
WEEK: Document = {"now": "2031-03-05T12:00:00Z", "windows": [{"name": "week", "every": "week"}]}


class Reviews(PlayerTest):
    def checked(self, board: str, *rules: Document, **definition: object) -> None:
        self.create(board, **definition)
        self.assertIn("rules", self.node.on(board, "PUT /rules", {"rules": rules or [BEYOND]}))
        self.submit(board, "ann", 50)

    def reviews(self, query: str) -> list[Document]:
        return list(self.node.ask("GET", f"/v1/reviews?{query}")["reviews"])

    def decide(self, board: str, decision: str, index: int = 0) -> None:
        review = self.reviews(f"leaderboard={board}")[index]
        self.assertEqual(self.node.ask("POST", f"/v1/reviews/{review['id']}", {"decision": decision})["id"], review["id"])

    def assert_visible(self, board: str, *users: str, **query: object) -> None:
        self.assertEqual(tuple(self.scores(board, **query)), users)

    def test_a_cheat_just_before_the_end_wins_nothing(self) -> None:
        self.checked("cup", **WEEK, tournament={})
        self.submit("cup", "eve", 9999)
        self.node.ask("POST", "/v1/scores/update", {"updates": [{"leaderboard": "cup", "user": "fay", "score": n} for n in (1, 999)]})
        self.node.ask("POST", "/v1/scores/atomic", {"updates": [{"leaderboard": "cup", "user": "gus", "score": 999}]})
        self.node.on("cup", "POST /clock", seconds=7 * 86400)
        self.node.catch_up("due_work", "feed")
        closed = self.events("leaderboard=cup&type=season.closed")
        self.assertEqual([entry["user"] for entry in closed[0]["data"]["first"]], ["ann"])
        self.assertEqual({event["data"]["user"] for event in self.events("leaderboard=cup&type=leader.changed")}, {"ann"})
        self.assertEqual([review["user"] for review in self.reviews("leaderboard=cup")], ["gus", "fay", "eve"])
        self.assertNotIn("review.opened", [event["type"] for event in self.events("leaderboard=cup")])

    def test_an_increment_is_rounded_before_it_is_checked(self) -> None:
        self.create("tenths", columns=[{"decimals": 1}])
        self.node.on("tenths", "PUT /rules", {"rules": [{"rule": "beyond", "score": 0.3, "then": "hide"}]})
        for score in (0.1, 0.2):
            self.submit("tenths", "ann", score, operator="sum")
        self.assert_visible("tenths", "ann")

    def test_each_cause_is_lifted_separately(self) -> None:
        self.checked("causes")
        self.submit("causes", "eve", 600)
        self.node.on("causes", "PUT /hidden/eve")
        self.decide("causes", "keep")
        self.assert_visible("causes", "ann")
        self.decide("causes", "reopen")
        self.node.on("causes", "DELETE /hidden/eve")
        self.assert_visible("causes", "ann")
        self.node.on("causes", "DELETE /hidden/eve")
        self.assert_visible("causes", "ann")
        self.decide("causes", "reopen")
        self.node.on("causes", "DELETE /hidden/eve")
        self.assert_visible("causes", "eve", "ann")
        self.assertEqual([(r["state"], r["hidden"]) for r in self.reviews("leaderboard=causes")], [("open", False)])

    def test_keeping_a_score_does_not_excuse_a_better_one(self) -> None:
        self.checked("again")
        self.submit("again", "eve", 600)
        self.decide("again", "keep")
        self.submit("again", "eve", 550)
        self.assert_visible("again", "eve", "ann")
        for score in (700, 9000):
            self.submit("again", "eve", score)
        self.decide("again", "keep", 1)
        self.assert_visible("again", "ann")
        self.decide("again", "hide")
        for score in range(9001, 9012):
            self.submit("again", "eve", score)
        self.assertEqual([review["state"] for review in self.reviews("leaderboard=again")], ["hidden"] * 8)

    def test_later_scores_do_not_displace_the_hold_of_a_review(self) -> None:
        def state() -> str:
            return str(self.node.on("held", "GET /result", window="week", season="2031-W10")["state"])

        self.checked("held", BEYOND | {"then": "note"}, **WEEK, hold_claims="reviews")
        for score in (*range(501, 508), 9999):
            self.submit("held", "eve", score)
        self.node.on("held", "POST /clock", seconds=7 * 86400)
        self.node.ask("POST", "/v1/scores/update", {"updates": [{"leaderboard": "held", "user": "eve", "score": n} for n in (1e4, 2e4)]})
        for index in range(1, 8):
            self.decide("held", "keep", index)
        self.assertEqual(state(), "held")
        self.assertEqual([(each["score"], each["breaches"]) for each in self.reviews("leaderboard=held&state=open")], [(20000, 3)])
        self.decide("held", "keep")
        self.assertEqual(state(), "settled")

    def test_a_kept_score_excuses_no_gain_in_a_run_dimension(self) -> None:
        self.checked("tracks", **WEEK, dimensions=[{"name": "map", "of": "run"}])
        self.submit("tracks", "eve", 900, dimensions={"map": "ice"})
        self.decide("tracks", "keep")
        self.submit("tracks", "eve", 800, dimensions={"map": "ice"})
        self.assert_visible("tracks", "eve", "ann")
        self.submit("tracks", "eve", 800, dimensions={"map": "lava"})
        self.assert_visible("tracks", "ann")

    def test_sums_are_judged_by_increment_and_best_scores_by_result(self) -> None:
        self.checked("sum", BEYOND, {"rule": "jump", "factor": 3}, columns=[{"name": "xp", "operator": "sum"}])
        self.checked("best")
        for _ in range(6):
            self.submit("sum", "ann", 100)
            self.submit("best", "ann", 100, operator="sum", build="1")
        self.assertEqual((self.scores("sum"), self.reviews("leaderboard=sum")), ({"ann": 650}, []))
        self.assert_visible("best")

    def test_pace_counts_unchanged_scores_without_a_history(self) -> None:
        self.configure(history="none")
        self.addCleanup(self.configure, history="changes")
        self.checked("pace", {"rule": "pace", "scores": 3, "seconds": 3600, "then": "hide"})
        for _ in range(2):
            self.submit("pace", "ann", 1)
        self.assert_visible("pace", "ann")
        self.submit("pace", "ann", 1)
        self.assertEqual([review["reason"] for review in self.reviews("leaderboard=pace")], ["4 scores within 3600 seconds."])
        self.submit("pace", "ann", 60)
        self.assertEqual([review["breaches"] for review in self.reviews("leaderboard=pace")], [2])
        self.decide("pace", "keep")
        self.submit("pace", "ann", 1)
        self.assert_visible("pace", "ann")

    def test_jumps_and_outliers_follow_the_order(self) -> None:
        self.checked("laps", {"rule": "jump", "factor": 5}, {"rule": "outlier", "factor": 4}, columns=[{"name": "time", "order": "asc"}])
        updates = [{"leaderboard": "laps", "user": f"u{n}", "score": n} for n in range(51, 150)]
        self.node.ask("POST", "/v1/scores/update", {"updates": updates})
        self.submit("laps", "ann", 10)
        self.assertEqual([review["reason"] for review in self.reviews("leaderboard=laps")], [
            "10 is 5.9 times better than what it takes to be in the best tenth, 59.",
            "10 is 5 times better than the player's score before, 50."])

    def test_reviews_survive_restarts_and_reach_parts_on_disk(self) -> None:
        self.checked("runs", dimensions=[{"name": "map", "of": "run"}])
        self.checked("other")
        self.submit("runs", "zed", 5, dimensions={"map": "ice"})
        self.assert_visible("runs", "zed", dimension="map:ice")
        self.submit("other", "zed", 600)
        self.node.restart(orderly=True)
        self.submit("runs", "zed", 700, dimensions={"map": "lava"})
        for orderly in (False, True):
            self.node.restart(orderly=orderly)
            self.assertEqual([review["score"] for review in self.reviews("user=zed&state=open")], [700, 600])
            for part in ("map:ice", "map:lava"):
                self.assert_visible("runs", dimension=part)
        self.decide("runs", "keep")
        self.assert_visible("runs", "zed", dimension="map:lava")
        self.node.ask("DELETE", "/v1/users/zed")
        self.assertEqual(self.reviews("user=zed"), [])

    def test_pages_continue_across_leaderboards(self) -> None:
        for board in ("left", "right"):
            self.checked(board)
        updates = [{"leaderboard": board, "user": f"u{n}", "score": 999} for n in range(7) for board in ("left", "right")]
        self.node.ask("POST", "/v1/scores/update", {"updates": updates})
        self.decide("left", "keep", 3)
        page = self.node.ask("GET", "/v1/reviews?limit=3")
        found = page["reviews"]
        while page["next"]:
            page = self.node.ask("GET", f"/v1/reviews?limit=3&cursor={page['next']}")
            found += page["reviews"]
        self.assertEqual(found, self.reviews("limit=1000"))
        self.assertEqual(len({review["id"] for review in found if review["leaderboard"] in ("left", "right")}), 14)

    def test_a_recreated_leaderboard_inherits_nothing(self) -> None:
        self.checked("twice")
        self.configure(public_boards=[{"slug": "twice", "leaderboard": "twice"}])
        self.submit("twice", "eve", 600)
        self.node.on("twice", "DELETE")
        self.create("twice")
        self.submit("twice", "eve", 700)
        self.assert_visible("twice", "eve")
        self.assertEqual((self.node.on("twice", "GET /rules"), self.reviews("leaderboard=twice")), ({"rules": []}, []))
        with self.assertRaisesRegex(urllib.error.HTTPError, "404") as refusal:
            urllib.request.urlopen(f"http://127.0.0.1:{self.node.port}/b/twice", timeout=PATIENCE)
        refusal.exception.close()

    def test_the_filter_lets_moderators_look_up_any_name(self) -> None:
        self.configure(filter={"mode": "block"})
        query = "user=%3Cscript%3Ealert(1)%3C/script%3E"
        self.assertEqual(self.node.ask("GET", f"/v1/events?{query}")["code"], "request_blocked")
        self.assertEqual(self.reviews(query), [])

    def test_every_new_leader_is_announced(self) -> None:
        self.create("lead", **WEEK, columns=[{"name": "points", "operator": "latest"}])
        for user, score in [("ann", 5), ("max", 9), ("max", 1), ("max", 9)]:
            self.submit("lead", user, score)
        for path in ("/v1/leaderboards/lead/hidden/max", "/v1/hidden/max"):
            self.node.ask("PUT", path)
            self.node.ask("DELETE", path)
        self.node.on("lead", "DELETE /entries/max")
        self.node.catch_up("due_work", "feed")
        self.assertTrue(self.events("leaderboard=lead&type=entry.removed"))
        leads = [event["data"] for event in self.events("leaderboard=lead&type=leader.changed")]
        for window in (None, "week"):
            self.assertEqual([lead["user"] for lead in leads if lead.get("window") == window], ["ann", "max"] * 4 + ["ann"])
