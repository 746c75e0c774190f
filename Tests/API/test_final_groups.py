"""Only a moderator changes the group ranking of a season that has ended."""

from laureld import Document
from restartable import NodeTest
from stage import SUM

RESULT = [("owls", 75), ("bees", 60)]


class FinalGroups(NodeTest):
    def play(self, board: str, grace: int = 0, **rule: object) -> None:
        self.create(board, now="2031-03-03T12:00:00Z", windows=[{"name": "day", "every": "day", "grace": grace}], **SUM,
                    dimensions=["clan"], groups=[{"dimension": "clan", **rule}])
        for user, score, clan in [("ann", 50, "owls"), ("bob", 20, "owls"), ("cid", 5, "owls"), ("dan", 60, "bees")]:
            self.submit(board, f"{board}-{user}", score, dimensions={"clan": clan})
        self.node.on(board, "POST /clock", to="2031-03-04T01:00:00Z")

    def clans(self, board: str, *, ended: bool = True) -> list[tuple[str, float]]:
        season: Document = {"window": "day", "season": "2031-03-03"} if ended else {}
        return [(group["group"], group["score"]) for group in self.node.on(board, "GET /groups", **season)["groups"]]

    def replay(self, board: str, patch: Document) -> str:
        path = "/replays/" + self.node.on(board, "POST /replays", patch)["id"]
        self.node.catch_up("feed", "replays")
        self.assertEqual(self.node.on(board, f"GET {path}")["state"], "ready")
        self.assertNotIn("code", self.node.on(board, f"POST {path}/adopt"))
        self.node.catch_up("feed", "replays")
        self.assertEqual(self.node.on(board, f"GET {path}")["state"], "adopted")
        return str(path)

    def undo(self, board: str, path: str) -> None:
        self.assertNotIn("code", self.node.on(board, f"POST {path}/undo"))
        self.node.catch_up("feed", "replays")
        self.assertEqual(self.node.on(board, f"GET {path}")["state"], "ready")

    def test_a_closed_season_keeps_its_rule(self) -> None:
        self.play("rule")
        self.node.on("rule", "PATCH", {"groups": [{"dimension": "clan", "top": 1}]})
        self.assertEqual(self.clans("rule", ended=False), [("bees", 60), ("owls", 50)])
        self.assertEqual(self.clans("rule"), RESULT)
        self.replay("rule", {"groups": None})
        self.node.restart(orderly=True)
        self.assertEqual(self.clans("rule"), RESULT)

    def test_a_backdated_score_counts_for_the_old_group(self) -> None:
        self.play("late", grace=7200)
        for user, score in (("late-ann", 1), ("late-bob", 0)):
            self.submit("late", user, score, at="2031-03-03T23:00:00Z", dimensions={"clan": "bees"})
        expected = ([("owls", 76), ("bees", 60)], [("bees", 111), ("owls", 25)])
        self.assertEqual((self.clans("late"), self.clans("late", ended=False)), expected)
        self.replay("late", {"tie": "last"})
        self.node.restart(orderly=False)
        self.assertEqual((self.clans("late"), self.clans("late", ended=False)), expected)

    def test_a_backdated_score_does_not_move_the_entry_that_an_undo_brings_back(self) -> None:
        self.play("out", grace=7200)
        path = self.replay("out", {"without_users": ["out-ann"]})
        self.submit("out", "out-ann", 1, at="2031-03-03T23:00:00Z", dimensions={"clan": "bees"})
        self.assertEqual(self.clans("out"), [("bees", 61), ("owls", 25)])
        self.undo("out", path)
        self.assertEqual(self.clans("out", ended=False), [("bees", 111), ("owls", 25)])
        self.assertEqual(self.clans("out"), [("owls", 76), ("bees", 60)])

    def test_a_strike_keeps_the_group_of_the_entry_that_an_undo_brings_back(self) -> None:
        self.play("struck", grace=7200)
        self.submit("struck", "struck-ann", 1, at="2031-03-03T23:00:00Z", dimensions={"clan": "bees"})
        self.submit("struck", "struck-ann", 9)
        self.node.on("struck", "POST /clock", seconds=7200)
        self.node.catch_up("feed")
        (cheat,) = [each for each in self.node.on("struck", "GET /scores/struck-ann")["scores"] if each["score"] == 9]
        path = self.replay("struck", {"without_users": ["struck-ann"]})
        self.assertNotIn("code", self.node.on("struck", f"PUT /strikes/{cheat['id']}"))
        self.undo("struck", path)
        self.assertEqual(self.clans("struck", ended=False), [("bees", 111), ("owls", 25)])
        self.assertEqual(self.clans("struck"), [("owls", 76), ("bees", 60)])

    def test_an_erased_member_still_counts_but_a_banned_one_does_not(self) -> None:
        for board, top, total, without_bob in (("all", None, 75, 55), ("two", 2, 70, 55)):
            self.play(board, top=top)
            expected = [("owls", total), ("bees", 60)]
            self.assertEqual(self.clans(board), expected)
            for user in ("ann", "dan"):
                self.assertNotIn("code", self.node.ask("DELETE", f"/v1/users/{board}-{user}"))
            self.assertEqual(self.clans(board), expected)
            owls = self.node.on(board, "GET /groups/owls", window="day", season="2031-03-03")
            self.assertEqual([(entry["score"], entry["counts"]) for entry in owls["contributions"]], [(20, True), (5, top is None)])
            self.assertEqual(self.node.on(board, "GET /groups/bees", window="day", season="2031-03-03")["contributions"], [])
            self.node.restart(orderly=top is None)
            self.assertEqual(self.clans(board), expected)
            self.node.on(board, f"PUT /hidden/{board}-bob")
            self.assertEqual(self.clans(board), [("bees", 60), ("owls", without_bob)])

    def test_a_replay_adds_fixed_decimals_but_not_to_a_result(self) -> None:
        self.create("marks", now="2031-03-03T12:00:00Z", windows=[{"name": "day", "every": "day"}], columns=[{"operator": "sum"}],
                    dimensions=["clan"], groups=[{"dimension": "clan"}], rewards=[{"name": "gold", "rank": 1}])
        for mark in (0.125, 0.25):
            self.submit("marks", "ann", mark, dimensions={"clan": "owls"})
        self.node.on("marks", "POST /clock", seconds=86400)
        self.replay("marks", {"columns": [{"operator": "sum", "decimals": 1}]})
        self.node.restart(orderly=True)
        self.assertEqual((self.clans("marks"), self.clans("marks", ended=False)), ([("owls", 0.375)], [("owls", 0.4)]))

    def test_a_season_that_a_replay_builds_ranks_incomplete_groups_last(self) -> None:
        self.create("relay", now="2031-03-03T12:00:00Z", columns=[{"order": "asc"}], dimensions=["clan"],
                    groups=[{"dimension": "clan", "top": 2}])
        for user, score, clan in [("ann", 2, "pair"), ("bob", 3, "pair"), ("cid", 4, "solo")]:
            self.submit("relay", user, score, dimensions={"clan": clan})
        self.node.on("relay", "POST /clock", seconds=86400)
        self.replay("relay", {"windows": [{"name": "day", "every": "day"}]})
        self.assertEqual(self.clans("relay"), [("pair", 5), ("solo", 4)])
