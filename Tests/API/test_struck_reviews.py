"""Keeping the review of a struck score excuses no other score."""

from stage import Document
from test_strikes import W10, WEEKS, StrikeTest


class StruckReviews(StrikeTest):
    def cheat(self, board: str, rule: Document, *scores: int) -> None:
        self.create(board, **WEEKS, rewards=[{"name": "gold", "rank": 1}], hold_claims="reviews")
        self.node.on(board, "PUT /rules", {"rules": [{**rule, "then": "hide"}]})
        self.submit(board, "ann", 50)
        for score in scores:
            self.submit(board, "eve", score)

    def strike_and_keep(self, board: str, score: int) -> None:
        reviews = self.node.ask("GET", f"/v1/reviews?state=open&leaderboard={board}")["reviews"]
        self.assertEqual([review["score"] for review in reviews], [score])
        self.strike(board, reviews[0]["id"])
        self.node.ask("POST", f"/v1/reviews/{reviews[0]['id']}", {"decision": "keep"})

    def test_the_next_breach_is_reviewed_before_prizes_are_paid(self) -> None:
        rules: list[Document] = [{"rule": "beyond", "score": 500}, {"rule": "jump", "factor": 10}]
        for rule in rules:
            board = rule["rule"]
            self.cheat(board, rule, 30, 999, 800, 900)
            self.end_week(board)
            for score in (999, 900, 800):
                self.assertEqual(self.node.on(board, "GET /result", **W10)["state"], "held")
                self.assertEqual(self.scores(board), {"ann": 50})
                self.strike_and_keep(board, score)
            self.assertEqual(self.scores(board, **W10), {"ann": 50, "eve": 30})
            self.assertEqual(self.node.on(board, "GET /result", **W10)["state"], "settled")

    def test_a_later_breach_is_hidden_again(self) -> None:
        self.cheat("again", {"rule": "beyond", "score": 500}, 30, 9999)
        self.strike_and_keep("again", 9999)
        self.submit("again", "eve", 9998)
        self.assertEqual(self.scores("again"), {"ann": 50})

    def test_options_in_the_body_are_refused(self) -> None:
        (score,) = self.play("body", 7)
        self.assertEqual(self.node.on("body", f"PUT /strikes/{score}", {"dry_run": True}).get("code"), "unknown_field")
        self.assertEqual(self.scores("body"), {"eve": 7})
