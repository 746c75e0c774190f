"""A player's token learns of no ban, neither its own nor another player's."""

import urllib.request

from fixtures.players import PlayerTest, player
from laureld import Document
from waiting import PATIENCE

RULES: Document = {"now": "2031-03-05T12:00:00Z", "windows": [{"name": "week", "every": "week"}], "dimensions": ["clan"],
                   "tournament": {}, "groups": [{"dimension": "clan"}], "rewards": [{"name": "gold", "rank": 1}]}
ABOUT_USER = ["/rank/{}", "/around/{}", "/top?user={}", "/tiers?ranks=1&user={}", "/tournament?user={}",
              "/rewards?window=week&season=current&user={}"]
READS = ["", "/top", "/top?window=week&dimension=clan:owls", "/seasons", "/distribution", "/place?score=4", "/range", "/histogram",
         "/groups", "/groups/owls?window=week", "/rewards?window=week&season=current",
         *(path.format(user) for path in ABOUT_USER for user in ("ann", "bob"))]


class ShadowBans(PlayerTest):
    def fill(self, board: str, **rules: object) -> None:
        self.create(board, **RULES, **rules)
        for user, score in [("ann", 5), ("bob", 9), ("cid", 5), ("dan", 1)]:
            self.submit(board, user, score, dimensions={"clan": "bees" if user == "cid" else "owls"})

    def read(self, board: str, paths: list[str], key: str) -> list[Document]:
        answers = [self.node.ask("GET", f"/v1/leaderboards/{board}{path}", key=key) for path in paths]
        answers.append(self.node.on(board, "POST /ranks", {"users": ["ann", "bob"]}, key=key))
        return [answer | {"position": None, "request_id": None} for answer in answers]

    def test_a_ban_changes_nothing_that_its_player_reads(self) -> None:
        for tie, ban in [("first", "/v1/hidden/bob"), ("shared_dense", "/v1/leaderboards/shared_dense/hidden/bob")]:
            self.fill(tie, tie=tie)
            before = self.read(tie, READS, player("bob"))
            self.assertEqual([answer for answer in before if "code" in answer], [])
            self.node.ask("PUT", ban)
            public = self.read(tie, READS, self.node.key)
            self.assertEqual(public[-1]["not_found"], ["bob"])
            self.assertEqual(self.read(tie, READS, player("bob")), before)
            self.assertEqual(self.read(tie, READS, self.node.key), public)
            self.node.ask("DELETE", ban)

    def test_a_hidden_player_is_unknown_to_others_and_wins_nothing(self) -> None:
        self.fill("others")
        self.node.on("others", "PUT /hidden/bob")
        hidden, unknown = (self.read("others", [path.format(user) for path in ABOUT_USER], player("ann")) for user in ("bob", "nobody"))
        self.assertEqual(hidden, unknown)
        self.node.on("others", "POST /clock", seconds=7 * 86400)
        winners = self.node.on("others", "GET /rewards", window="week", key=player("bob"))["winners"]
        self.assertEqual([winner["user"] for winner in winners], ["ann"])

    def test_a_banned_player_takes_no_seat_and_cannot_tell(self) -> None:
        self.create("seats", **RULES | {"tournament": {"capacity": 2}})
        for user in ("mal", "max"):
            self.node.ask("PUT", f"/v1/hidden/{user}")

        def counts(viewer: str) -> set[int]:
            return {self.node.on("seats", "GET /tournament", user=user, key=player(viewer))["players"] for user in (None, "mal", "ann")}

        self.assertEqual(self.node.on("seats", "PUT /tournament/players/mal", key=player("mal"))["players"], 1)
        self.assertEqual((counts("mal"), counts("ann")), ({1}, {0}))
        self.assertEqual([self.submit("seats", user, 1).get("code") for user in ("ann", "cid", "mal", "dan", "max")],
                         [None, None, None, "tournament_full", "tournament_full"])
        self.assertEqual((counts("mal"), counts("ann")), ({2}, {2}))

    def test_a_token_reads_only_its_own_events(self) -> None:
        self.fill("told")
        self.submit("told", "eve", 10, metadata={"level": 1, "hidden": True})
        self.node.on("told", "PUT /hidden/eve")
        self.node.ask("PUT", "/v1/hidden/eve")
        self.submit("told", "eve", 11)
        self.node.catch_up("feed")
        self.assertEqual(len(self.events("user=eve&type=score.changed,entry.hidden,user.hidden")), 4)
        first, second = self.events("user=eve&type=score.changed")
        self.assertTrue(second["data"].pop("hidden"))
        self.assertEqual(self.events("", player("eve")), [first, second])
        for query in ("user=ann", "type=user.hidden,entry.hidden,leader.changed"):
            self.assertEqual(self.events(query, player("eve")), [])
        request = urllib.request.Request(
            f"http://127.0.0.1:{self.node.port}/v1/events/export?format=csv", headers={"Authorization": f"Bearer {player('eve')}"})
        with urllib.request.urlopen(request, timeout=PATIENCE) as answer:
            rows = [line.split(",") for line in answer.read().decode().splitlines()]
        self.assertEqual([(row[0], row[-1]) for row in rows], [("id", "hidden"), (first["id"], ""), (second["id"], "")])
