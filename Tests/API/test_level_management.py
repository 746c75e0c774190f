"""The level select, and declaring, retiring and clearing levels."""

import contextlib
import http.client
import os
import random
import subprocess
from typing import Any

from fixtures.levels import TRACK, LevelTest
from laureld import PROGRAMS, Document
from player_tokens import SIGNING_KEYS, token
from restartable import DAY
from waiting import PATIENCE, eventually

ALPS: Document = {"dimension": "track:alps"}


class LevelManagement(LevelTest):
    def test_the_level_select_agrees_with_each_ranking(self) -> None:
        self.start("select", tie="shared_with_gap",
                   windows=[{"name": "day", "every": "day"}, {"name": "past", "every": "day", "snapshots": 2}])
        chance = random.Random(84)
        self.node.ask("PUT", "/v1/players/p1", {"name": "Paula"})
        for day in range(2):
            self.do("POST /clock", seconds=86400 * day)
            self.laps(*[(f"p{chance.randrange(5)}", f"t{chance.randrange(30 + 5 * day)}", chance.randrange(6)) for _ in range(100)])
            self.levels()
        self.do("PUT /hidden/p2")
        views: list[Document] = [DAY, DAY | {"window": "past"}, {}, {"window": "day"}, {"window": "past"}]
        for user in ("p0", "p2"):
            for view in views:
                for value, level in self.levels(user=user, limit=25, **view).items():
                    top = self.do("GET /top", dimension=f"track:{value}", user=user, limit=1, **view)
                    self.assertEqual((level["players"], level["record"], level["me"]),
                                     (top["total"], [*top["entries"], None][0], top["me"]))
            self.node.restart(orderly=True)
        self.assertEqual(list(self.levels(prefix="t1", limit=3)), [value for value in self.levels() if value.startswith("t1")])
        cursor = self.do("GET /levels", limit=1)["next"]
        wrong: list[Document] = [{"by": "car"}, {"window": "week"}, {"window": "day", "cursor": cursor}]
        self.assertEqual([self.code("GET /levels", **query) for query in wrong], ["unknown_dimension", "unknown_window", "invalid_cursor"])

    def test_players_see_no_sign_of_a_ban(self) -> None:
        def seen(key: str, user: str) -> tuple[object, ...]:
            level = self.levels(key=key, user=user)["alps"]
            return level["players"], level["record"]["user"], level["me"] and level["me"]["rank"]

        self.node.administer("PATCH", "/projects/play/settings", {"player_tokens": SIGNING_KEYS})
        public, ann, eve = self.node.make_key("play", "publishable"), token("ann", project="play"), token("eve", project="play")
        self.start("bans")
        self.laps(("eve", "alps", 1), ("ann", "alps", 2))
        self.do("PUT /hidden/eve")
        self.assertEqual([seen(eve, "eve"), seen(eve, "ann"), seen(ann, "eve"), seen(public, "eve")],
                         [(2, "eve", 1), (2, "eve", 2), (1, "ann", None), (1, "ann", None)])
        for request in ("PUT /levels/alps", "DELETE /levels/alps", "POST /levels/alps/clear"):
            self.assertEqual(self.code(request, {}, key=ann), "missing_scope")

    def test_declared_levels_are_allowed_bounded_and_retired(self) -> None:
        self.start("declared", dimensions=["clan", TRACK | {"values": ["oval"]}], standings={"dimension": "track", "by": "sum"})
        self.assertEqual((self.lap("ann", "alps", 70), list(self.levels())), ("invalid_value", ["oval"]))
        for _ in range(2):
            self.do("PUT /levels/alps", {"title": "The Alps", "min": 60, "max": "90"})
        self.do("POST /clock", to="2031-03-03T10:00:00Z")
        self.assertEqual([self.lap("ann", "alps", score) for score in (59, 91, 90, 60)], ["score_out_of_bounds"] * 2 + [None] * 2)
        self.laps(("ann", "oval", 5))
        for body in ({"min": 2, "max": 1}, {"min": 0.5}, {"title": " "}, {"title": "x" * 129}, {"retired": 1}, {"name": "x"}):
            self.assertEqual(self.code("PUT /levels/alps", body), "invalid_definition", body)
        self.assertEqual([self.code("PUT /levels/" + "x" * 65, {}), self.code("PUT /levels/a", {}, by="clan"),
                          self.code("POST /levels/a/clear")], ["invalid_definition", "unknown_dimension", "unknown_level"])
        self.do("PUT /levels/alp", {})
        self.do("DELETE /levels/alp")
        self.laurel("set", "declared", "alps", "--retired", "--max", "")
        self.assertEqual(self.do("GET /top", standings="true")["entries"][0]["scores"], [5, 1])
        self.node.restart(orderly=False)
        self.assertEqual((self.lap("ann", "alps", 70), self.top(**ALPS)), ("level_retired", {"ann": 60}))
        self.assertRegex(self.laurel("list", "declared", "--user", "ann"), r"alps +The Alps +1 +ann +60 +60")
        self.do("POST /clear")
        self.assertEqual(self.levels()["alps"],
                         {"value": "alps", "title": "The Alps", "declared": True, "retired": True, "min": 60, "players": 0, "record": None})
        self.laurel("clear", "declared", "alps", "--yes")
        self.laurel("unset", "declared", "alps")
        self.assertEqual((list(self.levels()), self.code("POST /undo-clear")), (["oval"], "version_conflict"))
        audit = self.node.administer("GET", "/audit?limit=1000", {})["items"][::-1]
        self.assertEqual([each["action"][6:] for each in audit if each["target"] == "play/declared" and "level." in each["action"]],
                         ["set", "set", "unset", "set", "clear", "unset"])

    def laurel(self, *words: str) -> str:
        return subprocess.check_output([PROGRAMS / "laurel", "levels", *words], text=True, timeout=PATIENCE,
                                       env=os.environ | {"LAUREL_HTTP": f"127.0.0.1:{self.node.port}", "LAUREL_KEY": self.node.key})

    def test_a_clear_keeps_the_past_and_old_laps_do_not_return(self) -> None:
        def check() -> None:
            self.assertEqual([self.top(), self.top(window="day"), self.top(**ALPS), self.top(**DAY), self.top(**ALPS | DAY)],
                             [{"ann": 50, "bob": 90}, {"ann": 60, "bob": 90}, {"bob": 90}, {"ann": 10}, {"ann": 10}])

        def score_id(user: str, score: int) -> str:
            self.node.catch_up("feed")
            return str(next(each["id"] for each in self.do(f"GET /scores/{user}")["scores"] if each["score"] == score))

        self.start("cleared", rewards=[{"name": "gold", "rank": 1, "dimension": "track"}])
        self.laps(("ann", "oval", 50), ("ann", "alps", 10))
        self.next_day()
        self.laps(("ann", "oval", 60), ("ann", "alps", 20), ("bob", "alps", 30), ("bob", "alps", 3), ("eve", "alps", 1))
        self.do("PUT /hidden/eve")
        self.do("POST /rewards/ann/claim", **ALPS | DAY)
        struck = score_id("bob", 3)
        self.do(f"PUT /strikes/{struck}", user="bob")
        self.assertNotIn("clearing", self.do("POST /levels/alps/clear", once="first"))
        self.laps(("bob", "alps", 90), ("eve", "alps", 2))
        self.do("POST /levels/alps/clear", once="first")
        check()
        self.node.restart(orderly=False)
        self.assertEqual([self.lap("cy", "alps", 5, age_ms=3_600_000), self.lap("cy", "alps", 5, at="2031-03-04T11:00:00Z"),
                          self.code("POST /rewards/ann/claim", **ALPS | DAY)], ["level_cleared", "level_cleared", "already_claimed"])
        self.do(f"DELETE /strikes/{struck}")
        self.laps(("bob", "alps", 80), ("ann", "oval", 40))
        for user, score in (("bob", 80), ("ann", 40)):
            self.do(f"PUT /strikes/{score_id(user, score)}", user=user)
        check()
        replay = f"/replays/{self.do('POST /replays', {'columns': [{'type': 'integer', 'order': 'asc', 'max': 1000}]})['id']}"
        self.do(f"POST {replay}/adopt")
        # Polls, to show that replays run by themselves.
        eventually(lambda: self.do(f"GET {replay}")["state"] == "adopted")
        check()

    def test_a_clear_leaves_what_the_other_levels_alone_give(self) -> None:
        chance = random.Random(7)
        for operator in ("best", "latest", "sum", "count", "min", "max"):
            laps = [(f"p{chance.randrange(20)}", chance.choice(["alps", "oval", "ice"]), n) for n in chance.sample(range(1, 999), 50)]
            rankings = []
            for name, played in (("with", laps), ("without", [lap for lap in laps if lap[1] != "alps"])):
                self.start(f"{operator}-{name}", columns=[{"type": "integer", "operator": operator}])
                self.node.ask("POST", "/v1/scores/update", {"updates": [
                    {"leaderboard": self.board, "user": lap[0], "score": lap[2], "dimensions": {"track": lap[1]},
                     "at": f"2031-03-03T11:{laps.index(lap):02}:00Z"} for lap in played]})
                self.code("POST /levels/alps/clear")
                rankings.append([self.do("GET /top", limit=100, window=window)["entries"] for window in (None, "day")])
            self.assertEqual(rankings[0], rankings[1], operator)
            self.assertTrue(rankings[0][0])

    def test_a_cleared_record_leaves_the_ranking_of_its_car(self) -> None:
        self.start("cars", dimensions=[TRACK, {"name": "car", "of": "run"}])
        for track, car, score in (("alps", "red", 1), ("oval", "blue", 2)):
            self.submit("cars", "ann", score, dimensions={"track": track, "car": car})
        self.do("POST /levels/alps/clear")
        self.assertEqual([self.top(), self.top(dimension="car:red"), self.top(dimension="car:blue")], [{"ann": 2}, {}, {"ann": 2}])

    def test_a_large_clear_is_finished_after_a_kill(self) -> None:
        self.start("large")
        self.laps(*[(f"p{n}", "alps", n) for n in range(5000)], ("p1", "oval", 7))
        self.do("PUT /levels/alps", {})
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.node.port)) as connection:
            connection.request("POST", "/v1/leaderboards/large/levels/alps/clear", headers={"X-Api-Key": self.node.key})
            eventually(lambda: "cleared_at" in self.levels()["alps"])
            self.node.restart(orderly=False)
        self.node.catch_up("due_work")
        self.assertNotIn("clearing", self.levels()["alps"])
        self.assertEqual([self.top(), self.top(window="day"), self.top(**ALPS)], [{"p1": 7}, {"p1": 7}, {}])


class TenThousandLevels(LevelTest):
    def players(self, **query: Any) -> int:
        return sum(level["players"] for level in self.levels(limit=1000, **query).values())

    def test_everything_that_visits_all_levels_works(self) -> None:
        self.start("many")
        self.do("PUT /levels/alps", {})
        self.laps(*[("max", f"{n:064}", 9) for n in range(9999)])
        self.assertEqual([self.lap("max", "more", 1), self.code("PUT /levels/more", {}), self.lap("max", "alps", 1)],
                         ["limit_reached", "limit_reached", None])
        self.do("PUT /hidden/max")
        self.assertEqual(self.players(), 0)
        self.do("DELETE /hidden/max")
        self.do("PATCH", {"windows": [{"name": "day", "every": "day"}, {"name": "week", "every": "week"}]})
        self.do("POST /seasons/end", window="day")
        self.next_day()
        self.do("POST /levels/alps/clear")
        for request in ("POST /clear", "POST /undo-clear", "DELETE", "POST /undelete"):
            self.do(request)
        self.node.restart(orderly=False)
        self.assertEqual((self.players(), self.players(**DAY), self.top()), (9999, 10_000, {"max": 9}))
        self.erase("max")
        self.assertEqual({level["players"] for level in self.do("GET /levels", limit=1000)["levels"]}, {0})
