"""Who may join, claim, switch groups, choose an operator and set a clock."""

import base64

from laureld import Document
from player_tokens import SECRET, token
from restartable import NodeTest

RULES: Document = {"windows": [{"name": "long", "from": "2020-01-01T00:00:00Z", "until": "2099-01-01T00:00:00Z"}], "dimensions": ["clan"],
                   "tournament": {}, "groups": [{"dimension": "clan"}], "rewards": [{"name": "medal", "rank": 1}]}


class Permissions(NodeTest):
    def outcomes(self, board: str, user: str, key: str) -> dict[str, str | None]:
        """The code of each request's error."""
        score = {"leaderboard": board, "user": user, "score": 1}
        answers = {
            "join": self.node.on(board, f"PUT /tournament/players/{user}", key=key),
            "group": self.node.on(board, f"PUT /memberships/{user}", group="owls", key=key),
            "atomic": self.node.ask("POST", "/v1/scores/atomic", {"updates": [score]}, key=key),
            "claim": self.node.on(board, f"POST /rewards/{user}/claim", window="long", season=self.season(board), key=key),
            "operator": self.node.ask("POST", "/v1/scores/update", score | {"operator": "set"}, key=key),
            "atomic operator": self.node.ask("POST", "/v1/scores/atomic", {"updates": [score | {"operator": "set"}]}, key=key),
            "attempts": self.node.on(board, f"PUT /tournament/players/{user}/attempts", extra=1, key=key),
            "clock": self.node.on(board, "POST /clock", seconds=1, key=key),
            "fill": self.node.on(board, "POST /fill", players=1, key=key)}
        return {name: answer.get("code") for name, answer in answers.items()}

    def season(self, board: str) -> str:
        return str(self.node.on(board, "GET /tournament")["season"])

    def expect(self, outcomes: dict[str, str | None], *, playing: str | None, administering: str | None, testing: str | None) -> None:
        self.assertEqual(outcomes, {
            "join": playing, "group": playing, "atomic": playing, "claim": playing or "season_not_final", "operator": administering,
            "atomic operator": administering, "attempts": administering, "clock": testing, "fill": testing})

    def test_keys_by_their_scopes(self) -> None:
        self.create("cup", **RULES)
        missing = "missing_scope"
        for key, playing, others in [(self.node.make_key("play", "read"), missing, missing),
                                     (self.node.make_key("play", "write"), None, missing), (self.node.key, None, None)]:
            self.expect(self.outcomes("cup", "ann", key), playing=playing, administering=others, testing=others)

    def test_players_and_keys_of_a_live_project(self) -> None:
        self.addCleanup(setattr, self.node, "key", self.node.key)
        self.node.key = self.node.live_key
        for board in ("cup", "ranked"):
            self.create(board, **RULES)
        self.expect(self.outcomes("cup", "bob", self.node.key), playing=None, administering=None, testing="live_project")

        keys = [{"id": "k", "algorithm": "HS256", "material": base64.b64encode(SECRET.encode()).decode()}]
        settings = {"player_tokens": {"keys": keys}, "authoritative_leaderboards": ["ranked"]}
        self.node.administer("PATCH", "/projects/default/settings", settings)
        ann, missing = token("ann"), "missing_scope"
        self.assertIn("leaderboards", self.node.ask("GET", "/v1/leaderboards", key=ann))
        for board, user, code in [("cup", "ann", None), ("cup", "bob", "foreign_user"), ("ranked", "ann", "foreign_leaderboard")]:
            with self.subTest(board=board, user=user):
                self.expect(self.outcomes(board, user, ann), playing=code, administering=missing, testing=missing)
        self.assertEqual(self.node.on("cup", "GET /tournament", key=ann)["me"]["attempts_used"], 1)
