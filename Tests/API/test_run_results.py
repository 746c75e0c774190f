"""What seasons, prizes and moderation do with runs that have no verdict yet."""

import json
from typing import Any

from restartable import DAY, BoardTest
from stage import Document, eventually
from test_partial_restores import laurel

ALPS: Document = {"dimensions": {"track": "alps"}}
TRACKS = [{"name": "track", "of": "run"}]


class RunResults(BoardTest):
    def start(self, board: str, **definition: Any) -> None:
        self.board = board
        game: Document = {"windows": [{"name": "day", "every": "day"}], "rewards": [{"name": "gold", "rank": 1}],
                          "runs": {"verify": {"by": "server", "top": 1}}}
        self.create(board, now="2031-03-03T12:00:00Z", **game | definition)

    def finish(self, user: str, score: int, **more: Any) -> str:
        """With a ticket, a key's score is treated as a player's. Returns the run's ID."""
        ticket = self.do("POST /runs", {"user": user, **more})
        self.assertNotIn("code", self.submit(self.board, user, score, run=ticket["ticket"], **more))
        return str(ticket["id"])

    def state(self, run: str) -> str:
        answer = self.node.on(self.board, f"GET /runs/{run}")
        return str(answer.get("state") or answer["code"])

    def decide(self, run: str, verdict: str) -> str:
        return str(self.do(f"POST /runs/{run}/verdict", {"verdict": verdict})["state"])

    def await_result(self, **query: Any) -> None:
        eventually(lambda: self.do("GET /result", **DAY | query)["state"] == "settled")

    def test_a_season_waits_for_its_only_score_through_restarts(self) -> None:
        self.start("only", dimensions=TRACKS, rewards=[{"name": "gold", "rank": 1}, {"name": "yeti", "rank": 1, "dimension": "track"}])
        run = self.finish("ann", 5, **ALPS)
        self.next_day()
        for orderly in (False, True):
            self.node.restart(orderly=orderly)
            self.assertEqual(self.claim("ann"), "season_not_final")
        self.decide(run, "accept")
        self.await_result(dimension="track:alps")
        self.assertEqual(self.claim("ann"), "gold")
        self.assertEqual(self.do("POST /rewards/ann/claim", dimension="track:alps", **DAY)["reward"], "yeti")
        closed = eventually(lambda: self.node.ask("GET", "/v1/events?leaderboard=only&type=season.closed")["events"])
        self.assertEqual(['"ann"' in json.dumps(event) for event in closed], [True])

    def test_a_tournament_waits_until_a_run_expires_even_with_verification_off(self) -> None:
        self.start("cup", tournament={"window": "day", "duration_seconds": 14 * 3600, "close_after_duration": True})
        self.play(ann=1)
        run = self.finish("eve", 9)
        self.do("PATCH", {"runs": None})
        self.do("POST /clock", seconds=3 * 3600)
        self.assertEqual((self.state(run), self.claim("ann")), ("pending", "season_not_final"))
        self.do("POST /clock", seconds=70 * 3600)
        self.await_result()
        self.assertEqual((self.state(run), self.ranks()), ("expired", {"ann": 1}))

    def test_a_ban_after_the_closing_pays_no_unverified_entry(self) -> None:
        self.start("ban")
        self.play(ann=100)
        runs = {"eve": self.finish("eve", 90), "bob": self.finish("bob", 80)}
        self.next_day()
        self.play(zoe=500)
        self.await_result()
        self.do("PUT /hidden/ann")
        for user, verdict in (("eve", "reject"), ("bob", "accept")):
            self.assertEqual((self.claim(user), self.do("GET /rewards", **DAY)["winners"]), ("claims_held", []))
            waiting = eventually(lambda: self.do("GET /runs")["runs"])
            self.assertEqual([run["id"] for run in waiting], [runs[user]])
            self.decide(runs[user], verdict)
        self.assertEqual([self.claim("eve"), self.claim("bob")], ["no_reward", "gold"])

    def test_a_rejected_score_returns_through_no_strike_or_replay(self) -> None:
        self.start("sticks")
        self.play(ann=100, eve=10)
        replaced, run = self.finish("eve", 40), self.finish("eve", 50)
        self.assertEqual([self.state(replaced), self.state(run)], ["run_not_found", "unverified"])
        self.do("PATCH", {"runs": {"verify": {"by": "server", "top": 2}}})
        eventually(lambda: self.state(run) == "pending")
        self.decide(run, "reject")
        self.assertEqual(self.scores("sticks", **DAY), {"ann": 100, "eve": 10})
        self.play(eve=70)
        found = eventually(lambda: [each for each in self.do("GET /scores/eve")["scores"] if each["score"] == 70])
        self.do(f"PUT /strikes/{found[0]['id']}")
        path = "/replays/" + self.do("POST /replays", {"windows": [{"name": name, "every": name} for name in ("day", "week")]})["id"]
        self.do(f"POST {path}/adopt")
        eventually(lambda: self.do(f"GET {path}")["state"] == "adopted")
        for window in (None, "day", "week"):
            self.assertEqual(self.scores("sticks", window=window), {"ann": 100, "eve": 10}, window)

    def test_runs_stay_with_their_scores_through_clears(self) -> None:
        self.start("clears", dimensions=TRACKS)
        self.submit("clears", "ann", 1, **ALPS)
        kept, lost = self.finish("bob", 5), self.finish("cid", 6, **ALPS)
        self.do("POST /clear")
        self.assertEqual(self.state(kept), "run_not_found")
        self.do("POST /undo-clear")
        self.do("DELETE")
        self.do("POST /undelete")
        self.do("POST /levels/alps/clear")
        self.assertEqual([self.decide(kept, "accept"), self.decide(lost, "accept")], ["accepted", "expired"])
        self.assertEqual(self.scores("clears"), {"bob": 5})

    def test_a_partial_restore_repeats_rejections(self) -> None:
        self.start("restored")
        self.play(ann=100, eve=10)
        runs = [self.finish("eve", 50), self.finish("mal", 900), self.finish("bob", 200)]
        laurel(self.node.folder, self.node.admin, "backup", "copy", "--no-verify")
        for run, verdict in zip(runs, ("reject", "reject", "accept"), strict=True):
            self.decide(run, verdict)
        laurel(self.node.folder, self.node.admin, "restore-part", "copy", "--project", "play", "--leaderboard", "restored", "--replace")
        self.assertEqual([self.state(run) for run in runs], ["rejected", "rejected", "pending"])
        self.assertEqual(self.scores("restored"), {"ann": 100, "eve": 10})
