"""What a longer wait, a reopening, a strike or an erasure does to a run."""

from typing import Any

from laureld import Document
from restartable import DAY, BoardTest

ALPS: Document = {"dimensions": {"track": "alps"}}
DAYS = [{"name": "day", "every": "day"}]


def verify(top: int | str, hours: int = 72) -> Document:
    return {"verify": {"by": "server", "top": top, "wait_seconds": hours * 3600}}


class RunChanges(BoardTest):
    def begin(self, board: str, runs: Document, **scores: int) -> None:
        self.board = board
        self.create(board, now="2031-03-03T23:30:00Z", windows=DAYS, dimensions=[{"name": "track", "of": "run"}],
                    rewards=[{"name": "gold", "rank": 1}], runs=runs)
        self.trust(**scores)

    def trust(self, **scores: int) -> None:
        for user, score in scores.items():
            self.assertNotIn("code", self.submit(self.board, user, score, **ALPS))

    def finish(self, user: str, score: int) -> str:
        """With a ticket, a key's score is treated as a player's. Returns the path of its run."""
        ticket = self.do("POST /runs", {"user": user, **ALPS})
        self.assertNotIn("code", self.submit(self.board, user, score, run=ticket["ticket"], **ALPS))
        return f"/runs/{self.do('GET /runs', user=user, limit=100)['runs'][-1]['id']}"

    def decide(self, run: str, verdict: str) -> Document:
        return self.do(f"POST {run}/verdict", {"verdict": verdict})

    def clock(self, to: str) -> None:
        self.do("POST /clock", to=to)
        self.node.catch_up("due_work")

    def test_a_run_is_screened_by_the_review_rules_of_its_arrival(self) -> None:
        self.begin("rules", verify("all"))
        before = self.finish("ann", 200)
        self.do("PUT /rules", {"rules": [{"rule": "beyond", "score": 100, "then": "hide"}]})
        during = self.finish("eve", 300)
        self.decide(before, "accept")
        self.do("PUT /rules", {"rules": []})
        self.node.restart(orderly=True)
        self.decide(during, "accept")
        for query in ({}, {"ranking": "track:alps"}):
            self.assertEqual([entry["user"] for entry in self.do("GET /top", **query)["entries"]], ["ann"])

    def test_the_limit_on_decided_runs_spares_the_best_of_each_day(self) -> None:
        self.begin("many", verify("all"))
        self.decide(monday := self.finish("ann", 1), "reject")
        self.clock("2031-03-04T12:00:00Z")
        for score in range(10, 62):
            self.decide(self.finish("ann", score), "reject")
        kept = self.do("GET /runs", user="ann", limit=100)["runs"]
        self.assertEqual((len(kept), self.do(f"GET {monday}")["state"], kept[-1]["score"]), (50, "rejected", 61))

    def test_a_stored_run_has_its_rank_of_all_time_and_says_when_it_was_reopened(self) -> None:
        def shown() -> tuple[Any, ...]:
            found = self.do(f"GET {run}")
            return found.get("rank"), found.get("previous_rank"), found.get("reopened_at", "")[:10]

        self.begin("ranks", verify("all"), bob=50, cid=5, ann=1)
        run = self.finish("ann", 9)
        self.assertEqual(shown(), (2, 3, ""))
        self.decide(run, "reject")
        self.next_day()
        self.do("POST /runs/reopen", {})
        self.node.restart(orderly=False)
        self.assertEqual(shown(), (2, 3, "2031-03-04"))
        self.trust(dan=20)
        self.decide(run, "accept")
        self.node.restart(orderly=True)
        self.assertEqual(shown(), (3, 4, "2031-03-04"))

    def test_a_longer_wait_reaches_waiting_runs_and_their_season_and_a_shorter_one_does_not(self) -> None:
        self.begin("waits", verify("all", hours=1), bob=100)
        runs = [self.finish(f"p{number}", number) for number in range(70)]
        self.clock("2031-03-04T00:10:00Z")
        for hours in (10, 2):
            self.do("PATCH ", {"runs": verify("all", hours)})
        self.node.restart(orderly=False)
        self.clock("2031-03-04T09:00:00Z")
        self.assertEqual([each["expires_at"][:13] for each in self.do("GET /runs", limit=100)["runs"]], ["2031-03-04T10"] * 70)
        self.assertEqual(self.decide(runs[69], "accept")["state"], "accepted")
        self.assertEqual(self.scores(self.board, **DAY, dimension="track:alps"), {"bob": 100, "p69": 69})
        self.clock("2031-03-04T11:00:00Z")
        self.assertEqual((self.do("GET /runs")["runs"], self.do("GET /result", **DAY)["state"]), ([], "settled"))

    def test_a_wait_that_is_raised_during_the_grace_period_holds_the_season_as_long(self) -> None:
        self.begin("grace", verify("all", hours=2), bob=100)
        self.do("PATCH ", {"windows": [DAYS[0] | {"grace": 3600}]})
        run = self.finish("ann", 7)
        self.clock("2031-03-04T00:10:00Z")
        self.do("PATCH ", {"runs": verify("all", hours=10)})
        self.clock("2031-03-04T01:10:00Z")
        self.clock("2031-03-04T09:00:00Z")
        self.assertEqual(self.decide(run, "accept")["state"], "accepted")
        self.assertEqual(self.scores(self.board, **DAY), {"bob": 100, "ann": 7})

    def test_a_levels_prize_can_be_claimed_as_soon_as_the_result_is_confirmed(self) -> None:
        self.board = "prompt"
        self.create("prompt", now="2031-03-03T12:00:00Z", windows=DAYS, dimensions=[{"name": "track", "of": "run"}],
                    hold_claims="confirmation", rewards=[{"name": "gold", "rank": 1, "dimension": "track"}])
        for track in range(40):
            self.submit("prompt", "ann", 5, dimensions={"track": f"t{track}"})
        self.do("POST /clock", to="2031-03-05T12:00:00Z")
        self.assertEqual(self.do("POST /result/confirm", **DAY)["state"], "settled")
        self.assertEqual(self.do("POST /rewards/ann/claim", ranking="track:t9", **DAY).get("reward"), "gold")
        self.assertEqual(len(self.node.on("prompt", "POST /winners/ann/claim", once="all", **DAY)["prizes"]), 39)

    def test_a_closed_season_keeps_its_checked_top(self) -> None:
        self.begin("kept", verify(1), top=99)
        self.finish("ann", 7)
        self.clock("2031-03-04T12:00:00Z")
        self.do("PATCH ", {"runs": verify(10)})
        self.node.restart(orderly=False)
        self.assertEqual((self.scores(self.board, **DAY), self.scores(self.board)), ({"top": 99, "ann": 7}, {"top": 99}))

    def test_a_winner_who_is_erased_before_their_verdict_leaves_the_prize_to_the_next(self) -> None:
        self.begin("gone", verify(1), ann=9, bob=5)
        run = self.finish("eve", 7)
        self.clock("2031-03-04T12:00:00Z")
        self.do("PUT /hidden/ann")
        self.assertEqual(self.claim("eve"), "claims_held")
        self.node.catch_up("due_work")
        self.assertEqual(self.do(f"GET {run}")["state"], "pending")
        self.node.restart(orderly=True)
        self.erase("eve")
        self.node.restart(orderly=False)
        self.assertEqual((self.claim("bob"), self.erased_places()), ("gold", {}))

    def test_an_erasure_reaches_an_undecided_winner_in_the_trash(self) -> None:
        self.begin("trashed", verify(1), ann=9, bob=5)
        self.finish("eva", 7)
        self.clock("2031-03-04T12:00:00Z")
        self.do("PUT /hidden/ann")
        self.assertEqual(self.claim("eva"), "claims_held")
        self.node.catch_up("due_work")
        self.do("DELETE")
        self.node.restart(orderly=True)
        self.erase("eva")
        self.node.restart(orderly=False)
        self.do("POST /undelete")
        self.assertEqual((self.claim("bob"), self.erased_places()), ("gold", {}))
        self.assertEqual(self.scores(self.board, **DAY, dimension="track:alps"), {"bob": 5})

    def test_a_rejection_does_not_undo_a_correction(self) -> None:
        self.board = "corrected"
        self.create(self.board, now="2031-03-03T23:30:00Z", windows=[DAYS[0] | {"grace": 7200}], runs=verify(1),
                    dimensions=[{"name": "track", "of": "run"}])
        self.trust(top=99, ann=8)
        self.clock("2031-03-04T00:30:00Z")
        self.trust(top=99)
        self.submit(self.board, "ann", 2, operator="set", **ALPS)
        self.decide(self.finish("ann", 3), "reject")
        for query in ({}, {"dimension": "track:alps"}):
            self.assertEqual(self.scores(self.board, **query), {"top": 99, "ann": 2})

    def test_a_rejection_does_not_undo_a_backdated_correction_to_the_same_score(self) -> None:
        for name, level in (("same-on-level", ALPS), ("same", {})):
            with self.subTest(name):
                self.begin(name, verify(1), top=99)
                ticket = self.do("POST /runs", {"user": "ann", **level})
                self.submit(self.board, "ann", 3, run=ticket["ticket"], **level)
                (run,) = self.do("GET /runs", user="ann")["runs"]
                self.submit(self.board, "ann", 3, operator="set", at="2031-03-03T20:00:00Z", **level)
                self.decide(f"/runs/{run['id']}", "reject")
                for query in ({}, DAY, *[{"dimension": "track:alps"}] * bool(level)):
                    self.assertEqual(self.scores(self.board, **query), {"top": 99, "ann": 3}, query)

    def test_a_rejection_after_a_strike_falls_back_to_an_older_score(self) -> None:
        self.begin("older", verify(1), top=99, ann=3, bob=2)
        self.trust(ann=5, bob=4)
        runs = [self.finish(user, 7) for user in ("ann", "bob")]
        self.node.catch_up("feed")
        struck = [self.do(f"GET /scores/{user}")["scores"][1] for user in ("ann", "bob")]
        self.assertEqual([each["score"] for each in struck], [5, 4])
        for each in struck:
            self.do(f"PUT /strikes/{each['id']}")
        self.do(f"DELETE /strikes/{struck[1]['id']}")
        for run in runs:
            self.decide(run, "reject")
        for query in ({}, DAY, DAY | {"dimension": "track:alps"}):
            self.assertEqual(self.scores(self.board, **query), {"top": 99, "bob": 4, "ann": 3})
