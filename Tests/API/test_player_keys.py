"""A player who guesses an idempotency key of the game's server, or of another player, takes nothing from them."""

from fixtures.players import PlayerTest, player
from laureld import Document

UPDATE, ATOMIC = "/v1/scores/update", "/v1/scores/atomic"
SUM = [{"type": "integer", "operator": "sum"}]


class PlayerKeys(PlayerTest):
    def send(self, route: str, key: str, *scores: tuple[str, str, int], by: str | None = None) -> Document:
        """A single score for `UPDATE` is sent by itself."""
        updates = [{"leaderboard": board, "user": user, "score": score} for board, user, score in scores]
        body = updates[0] if route == UPDATE and len(updates) == 1 else {"updates": updates}
        return self.node.ask("POST", route, body, key=by and player(by), once=key)

    def test_the_servers_scores_count_once_with_keys_that_a_player_sent_first(self) -> None:
        # A shard keeps its first keys in a table, and later ones in its archive.
        for board, crowd in (("few", 0), ("many", 100)):
            self.create(board, columns=SUM)
            self.send(UPDATE, f"crowd-{board}", *[(board, "cat", 0)] * (crowd + 2))
            single, own, batch = f"single-{board}", f"own-{board}", f"batch-{board}"
            for key in (single, own, f"{batch}/1"):
                self.send(UPDATE, key, (board, "eve", 1), by="eve")
            self.node.restart(orderly=True)
            for is_retry in (None, True):
                outcomes = [self.send(UPDATE, single, (board, "ann", 10)), self.send(UPDATE, own, (board, "eve", -100)),
                            *self.send(UPDATE, batch, (board, "bob", 20), (board, "bob", 30))["results"]]
                self.assertEqual([outcome.get("code") or outcome.get("replayed") for outcome in outcomes], [is_retry] * 4)
                self.assertTrue(self.send(UPDATE, single, (board, "eve", 1), by="eve")["replayed"])
                self.assertEqual(self.scores(board), {"bob": 50, "ann": 10, "cat": 0, "eve": -97})
                self.node.restart(orderly=False)
            self.assertEqual(self.send(UPDATE, single, (board, "ann", 11))["code"], "idempotency_key_reused")
            self.assertEqual([self.node.on(board, f"GET /receipts/{single}", user=user)["score"] for user in (None, "eve")], [10, 1])

    def test_a_player_cannot_stop_a_transaction_by_sending_a_part_of_it(self) -> None:
        for board in ("games", "rating"):
            self.create(board, columns=SUM)
        match = [("games", "ann", 1), ("games", "eve", 1), ("rating", "eve", -50), ("rating", "ann", 50)]
        self.send(UPDATE, "match/1", match[1], by="eve")
        self.send(UPDATE, "match/2", ("rating", "eve", 0), by="eve")
        for is_retry in (None, True):
            self.assertEqual([result.get("replayed") for result in self.send(ATOMIC, "match", *match)["results"]], [is_retry] * 4)
            self.assertEqual([self.scores("games"), self.scores("rating")], [{"eve": 2, "ann": 1}, {"ann": 50, "eve": -50}])

    def test_the_server_can_resend_a_players_transaction_but_not_reuse_its_own_key(self) -> None:
        for board in ("coins", "gems"):
            self.create(board, columns=SUM)
        purchase = [("coins", "ann", -5), ("gems", "ann", 1)]
        self.send(ATOMIC, "purchase", *purchase, by="ann")
        self.assertEqual([result["replayed"] for result in self.send(ATOMIC, "purchase", *purchase)["results"]], [True, True])
        self.send(UPDATE, "gift/0", purchase[0])
        self.assertEqual(self.send(ATOMIC, "gift", *purchase)["code"], "idempotency_key_reused")
        self.assertEqual([self.scores("coins"), self.scores("gems")], [{"ann": -10}, {"ann": 1}])
