"""Overall standings always follow from the rankings of the levels."""

import json
import random
from collections import defaultdict
from typing import Any
from urllib.request import Request, urlopen

from laureld import Document
from restartable import DAY, BoardTest
from waiting import PATIENCE

TRACK = {"name": "track", "of": "run"}
SUM: Document = {"by": "sum"}
POINTS: Document = {"points": [10, 5, 2, 0]}
TRACKS = ["alps", "bay", "city"]
LAPS = [("ann", "alps", 62), ("bob", "alps", 65), ("cid", "alps", 60), ("ann", "bay", 94), ("bob", "bay", 90)]
Row = tuple[int, str, float, int]


class StandingsTest(BoardTest):
    def start(self, board: str, rule: Document | None, **more: object) -> None:
        self.board = board
        self.create(board, **{"now": "2031-03-03T12:00:00Z", "columns": [{"type": "integer", "order": "asc"}], "dimensions": [TRACK],
                              "windows": [{"name": "day", "every": "day"}], "standings": rule, **more})

    def drive(self, *laps: tuple[str, str, float]) -> None:
        updates = [{"leaderboard": self.board, "user": user, "score": score, "dimensions": {"track": track}} for user, track, score in laps]
        for first in range(0, len(updates), 1000):
            results = self.node.ask("POST", "/v1/scores/update", {"updates": updates[first:first + 1000]})["results"]
            self.assertEqual([result for result in results if "accepted" not in result], [])

    def table(self, **query: Any) -> list[Row]:
        entries = self.do("GET /top", standings="true", limit=1000, **query)["entries"]
        return [(entry["rank"], entry["user"], entry["scores"][0], entry["scores"][1]) for entry in entries]

    def expected(self, rule: Document, tracks: list[str], **query: Any) -> list[Row]:
        points, values = rule.get("points", []), defaultdict(list)
        for track in tracks:
            for entry in self.do("GET /top", dimension=f"track:{track}", limit=1000, **query)["entries"]:
                if not points or entry["rank"] <= len(points):
                    values[entry["user"]].append(entry["rank"] - 1 if points else entry["score"])
        totals = {user: sum(points[value] if points else value for value in own) for user, own in values.items()}
        keys = {user: [-totals[user], *(-own.count(place) for place in range(len(points)))] if points else [-len(own), totals[user]]
                for user, own in values.items()}
        order = sorted(keys.values())
        return sorted((order.index(keys[user]) + 1, user, totals[user], len(own)) for user, own in values.items())

    def check(self, rule: Document, tracks: list[str] = TRACKS, **query: Any) -> None:
        self.assertEqual(self.table(**query), self.expected(rule, tracks, **query), (self.board, query))


class OpenStandings(StandingsTest):
    def change_at_random(self, chance: random.Random) -> None:
        user, kind = f"{self.board}-{chance.randrange(9)}", chance.random()
        if kind < 0.65:
            self.drive((user, chance.choice(TRACKS), chance.randrange(1, 6)))
        elif kind < 0.85:
            scope = chance.choice(["", f"/leaderboards/{self.board}"])
            self.node.ask(chance.choice(["PUT", "DELETE", "DELETE"]), f"/v1{scope}/hidden/{user}")
        elif kind < 0.92:
            self.node.on(self.board, f"DELETE /entries/{user}")
        elif kind < 0.97:
            self.erase(user)
        else:
            self.node.on(self.board, f"POST /levels/{chance.choice(TRACKS)}/clear")

    def test_random_changes_and_restarts(self) -> None:
        rules = {"first": POINTS, "member": POINTS, "shared_with_gap": POINTS, "shared_dense": POINTS, "last": SUM}
        for tie, rule in rules.items():
            chance = random.Random(tie)
            self.start(tie, rule, tie=tie, columns=[{"type": "integer", "order": "asc", "operator": "latest"}])
            for _ in range(40):
                for _ in range(chance.choice([1, 1, 4])):
                    self.change_at_random(chance)
                self.check(rule, window=chance.choice([None, "day"]))
        for orderly in (False, True):
            self.node.restart(orderly=orderly)
            for tie, rule in rules.items():
                self.board = tie
                self.check(rule)

    def test_a_hidden_player_sees_their_own_row(self) -> None:
        self.start("hidden", POINTS)
        self.drive(*LAPS)
        self.do("PUT /hidden/cid")
        others = [(1, "ann", 15, 2), (1, "bob", 15, 2)]
        self.assertEqual((self.table(), self.table(user="cid")), (others, [*others, (3, "cid", 10, 1)]))
        self.assertEqual(self.do("POST /ranks", {"users": ["cid", "bob"]}, standings="true")["not_found"], ["cid"])

    def open(self, path: str, **headers: str) -> Any:
        url = f"http://127.0.0.1:{self.node.port}/v1/leaderboards/{self.board}/{path}&standings=true"
        return self.enterContext(urlopen(Request(url, headers={"X-Api-Key": self.node.key, **headers}), timeout=PATIENCE))

    def test_an_export_shows_one_moment_and_a_live_board_the_present(self) -> None:
        self.start("shown", POINTS)
        self.drive(*LAPS, ("dan", "alps", 99))
        header = {"Laurel-Export": "table"}
        cursor = json.load(self.open("top?limit=1", **header))["next"]
        pages = (json.loads(line[5:]) for line in self.open("live?limit=1") if line.startswith(b"data:"))
        self.assertEqual(next(pages)["entries"][0]["user"], "bob")
        self.drive(("cid", "bay", 70))
        self.assertEqual(next(pages)["entries"][0]["scores"], [20, 2])
        self.erase("dan")
        rest = json.load(self.open(f"top?cursor={cursor}", **header))["entries"]
        self.assertEqual([(row["rank"], row["user"], row["scores"]) for row in rest], [(2, "cid", [10, 1]), (3, "ann", [10, 2])])

    def test_sums_are_exact(self) -> None:
        self.start("cents", SUM, columns=[{"decimals": 2, "unit": "km"}])
        self.drive(("ann", "alps", 0.1), ("ann", "bay", 0.2), ("bob", "alps", 0.15), ("bob", "bay", 0.15), ("cid", "bay", 9))
        self.assertEqual(self.table(), [(1, "ann", 0.3, 2), (1, "bob", 0.3, 2), (3, "cid", 9, 1)])
        self.assertEqual(self.do("GET /rank/bob", standings="true")["display"], "0.30 km")
        self.start("huge", SUM, columns=[{"type": "integer"}])
        most = 2**63 - 1
        self.drive(("ann", "alps", most), ("ann", "bay", 1), ("bob", "alps", most), ("bob", "bay", 2))
        self.assertEqual(self.table(), [(1, "bob", most, 2), (2, "ann", most, 2)])

    def test_sums_of_all_sizes_are_in_order(self) -> None:
        scores = [sign * (size + step) for sign in (1, -1) for size in (1, 2**47, 2**51) for step in (-1, 0, 1)]
        for kind in ("integer", "decimal"):
            self.start(f"sizes-{kind}", SUM, columns=[{"type": kind, "order": "asc"}])
            self.drive(*[(f"{group}{n}", "alps", score) for n, score in enumerate(scores) for group in "ab"])
            self.drive(*[(f"b{n}", "bay", 0) for n in range(len(scores))])
            self.check(SUM)

    def test_strikes_and_re_ranking(self) -> None:
        self.start("struck", POINTS)
        self.drive(*LAPS, ("eve", "alps", 1))
        self.check(POINTS)
        self.node.catch_up("feed")
        (score,) = self.do("GET /scores/eve")["scores"]
        self.do(f"PUT /strikes/{score['id']}")
        before = [(1, "bob", 12, 2), (2, "cid", 10, 1), (3, "ann", 10, 2)]
        self.assertEqual(self.table(), before)
        path = "/replays/" + self.do("POST /replays", {"columns": [{"type": "integer", "order": "desc"}]})["id"]
        self.node.catch_up("feed", "replays")
        self.assertEqual(self.do(f"GET {path}")["state"], "ready")
        self.assertEqual(self.table(), before)
        self.do(f"POST {path}/adopt")
        self.node.catch_up("feed", "replays")
        self.assertEqual(self.do(f"GET {path}")["state"], "adopted")
        self.assertEqual(self.table(), [(1, "ann", 15, 2), (1, "bob", 15, 2), (3, "cid", 2, 1)])

    def test_clearing_and_expiry(self) -> None:
        self.start("gone", SUM, expire={"idle_days": 2})
        self.drive(*LAPS)
        before = self.table()
        self.do("POST /clear")
        self.assertEqual(self.table(), [])
        self.do("POST /undo-clear")
        self.assertEqual(self.table(), before)
        self.do("POST /clock", seconds=5 * 86400)
        self.node.catch_up("due_work")
        self.assertEqual(self.table(), [])
        self.assertEqual(self.table(**DAY), before)

    def test_refusals(self) -> None:
        self.start("none", None, dimensions=["clan", TRACK])
        self.assertEqual(self.node.on("none", "GET /top", standings="true")["code"], "invalid_parameter")
        rules: list[Document] = [
            {"dimension": "clan"}, {"by": "points"}, {"by": "mean"}, SUM | POINTS, {"points": [1, 2]}, {"points": [-1]}, {"points": [1.5]},
            {"points": [None]}, {"points": [10**6 + 1]}, {"points": [1] * 101}]
        for rule in rules:
            self.assertIn("code", self.node.on("none", "PATCH", {"standings": rule}), rule)
        self.assertEqual(self.do("PATCH", {"standings": POINTS})["standings"], {"dimension": "track", "by": "points", **POINTS})
        self.assertEqual(self.table(window="day"), [])
        self.assertEqual(self.node.on("none", "GET /top", standings="true", dimension="clan:a")["code"], "invalid_parameter")
        self.assertEqual(self.node.on("none", "GET /top", standings="true", window="year")["code"], "unknown_window")
        self.assertEqual(self.node.on("none", "GET /place", standings="true", score=1)["code"], "unknown_parameter")


class ClosedStandings(StandingsTest):
    def test_a_season_keeps_its_rule_its_levels_and_erased_places(self) -> None:
        self.start("final", POINTS)
        self.drive(*LAPS, ("ann", "city", 1))
        self.assertEqual(self.table(**DAY)[0], (1, "ann", 20, 3))
        self.do("PUT /levels/city", {"retired": True})
        self.check(POINTS, ["alps", "bay"], **DAY)
        self.next_day()
        self.do("PUT /levels/city", {"retired": False})
        self.do("PUT /levels/bay", {"retired": True})
        self.do("POST /levels/alps/clear")
        self.do("PATCH", {"standings": {"by": "sum", "points": None}})
        self.assertEqual(self.table(), [(1, "ann", 1, 1)])
        self.erase("cid")
        for orderly in (False, True):
            self.assertEqual(self.table(**DAY), [(1, "bob", 12, 2), (2, "ann", 10, 2)])
            self.node.restart(orderly=orderly)
        ((pseudonym, rank),) = self.erased_places(standings="true").items()
        self.assertEqual(rank, 2)
        self.do(f"PUT /hidden/{pseudonym}")
        self.assertEqual(self.table(**DAY), [(1, "ann", 15, 2), (1, "bob", 15, 2)])

    def test_a_table_is_built_in_steps_from_levels_on_disk(self) -> None:
        self.start("large", None)
        chance, tracks = random.Random(1), [f"t{number}" for number in range(50)]
        self.drive(*[(f"p{player}", track, chance.randrange(1000)) for index, track in enumerate(tracks)
                     for player in chance.sample(range(900), 800 if index < 6 else 5)])
        self.do("PATCH", {"standings": SUM})
        self.check(SUM, tracks)
        self.next_day()
        self.node.restart(orderly=True)
        self.check(SUM, tracks, **DAY)
        self.node.ask("PUT", f"/v1/hidden/{self.table(**DAY)[0][1]}")
        self.check(SUM, tracks, **DAY)

    def test_snapshots(self) -> None:
        self.start("past", SUM, windows=[{"name": "day", "every": "day", "snapshots": 3}])
        self.drive(*LAPS)
        tables = {}
        for day in (3, 4):
            tables[f"2031-03-0{day}"] = self.table(window="day")
            self.next_day()
            self.drive(("cid", "bay", 50 - day))
        self.assertEqual({season: self.table(window="day", season=season) for season in tables}, tables)
        self.check(SUM)
