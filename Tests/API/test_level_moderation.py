"""Review rules, strikes and replays on a leaderboard with levels."""

import random
import time
from typing import Any

from fixtures.replays import DAY, DAYS, FIRST, ReplayTest, by
from laureld import Document

TRACK: Document = {"name": "track", "of": "run"}
CAR: Document = {"name": "car", "of": "run"}
TRIAL: Document = {**by("best", order="asc"), "dimensions": [TRACK]}
TOTALS: Document = {"standings": {"dimension": "track", "by": "sum"}}
JUMP: Document = {"rule": "jump", "factor": 3}
ALPS, OVAL = "track:alps", "track:oval"


class LevelTest(ReplayTest):
    history = "changes"

    def drive(self, board: str, user: str, track: str, *scores: int, **more: str) -> None:
        for score in scores:
            # An entry's time identifies its score.
            time.sleep(0.002)
            self.assertNotIn("code", self.submit(board, user, score, dimensions={"track": track, **more}))

    def send(self, board: str, runs: list[Document]) -> None:
        answer = self.node.ask("POST", "/v1/scores/update", {"updates": [{"leaderboard": board, **run} for run in runs]})
        self.assertNotIn("'code'", str(answer))

    def strike(self, board: str, user: str, value: int, method: str = "PUT") -> Document:
        self.node.catch_up("feed")
        found = [score for score in self.node.on(board, f"GET /scores/{user}")["scores"] if score["score"] == value]
        result = self.node.on(board, f"{method} /strikes/{found[0]['id']}")
        self.assertTrue(result.get("changed"), result)
        return result

    def totals(self, board: str, **query: Any) -> dict[str, float]:
        return {row["user"]: row["scores"][0] for row in self.node.on(board, "GET /top", standings="true", **query)["entries"]}

    def clear(self, board: str, level: str) -> None:
        self.assertNotIn("code", self.node.on(board, f"POST /levels/{level}/clear"))


class Rules(LevelTest):
    def checked(self, board: str, rule: Document, **more: object) -> None:
        self.create(board, **TRIAL | more)
        self.assertIn("rules", self.node.on(board, "PUT /rules", {"rules": [rule]}))

    def reviews(self, board: str) -> list[Document]:
        return list(self.node.ask("GET", f"/v1/reviews?leaderboard={board}&state=open")["reviews"])

    def assert_found(self, found: list[Document], *expected: tuple[str, int]) -> None:
        self.assertEqual(sorted((one["run_dimensions"]["track"], one["score"]) for one in found), sorted(expected))

    def test_a_jump_is_measured_on_its_level(self) -> None:
        self.checked("jump", JUMP)
        self.drive("jump", "ann", "alps", 180)
        self.drive("jump", "ann", "oval", 45)
        self.assert_found(self.reviews("jump"))
        self.drive("jump", "ann", "alps", 50)
        self.node.restart(orderly=False)
        self.assert_found(self.reviews("jump"), ("alps", 50))
        self.assertIn("180. The score is for track alps.", self.reviews("jump")[0]["reason"])
        self.assert_found(self.node.on("jump", "POST /rules/try", {"rules": [JUMP]})["found"], ("alps", 50))

    def test_a_second_run_dimension_compares_no_tracks(self) -> None:
        self.checked("cars", JUMP, dimensions=[TRACK, CAR])
        self.drive("cars", "ann", "alps", 180, car="red")
        self.drive("cars", "ann", "oval", 45, 10, car="red")
        self.assertEqual([(one["score"], one["run_dimensions"]) for one in self.reviews("cars")], [(10, {"track": "oval", "car": "red"})])

    def test_a_new_car_excuses_no_jump(self) -> None:
        self.checked("new-car", JUMP, dimensions=[TRACK, CAR])
        self.drive("new-car", "ann", "alps", 180, car="red")
        self.drive("new-car", "ann", "alps", 10, car="invented")
        self.assert_found(self.reviews("new-car"), ("alps", 10))
        self.assert_found(self.node.on("new-car", "POST /rules/try", {"rules": [JUMP]})["found"], ("alps", 10))

    def test_an_outlier_is_measured_on_its_level(self) -> None:
        rule = {"rule": "outlier", "factor": 3}
        self.checked("outlier", rule)
        self.send("outlier", [{"user": f"u{n}", "score": base + n, "dimensions": {"track": track}}
                              for track, base in (("alps", 1000), ("oval", 100)) for n in range(100)])
        self.drive("outlier", "u0", "alps", 200)
        self.assert_found(self.reviews("outlier"), ("alps", 200))
        self.assert_found(self.node.on("outlier", "POST /rules/try", {"rules": [rule]})["found"], ("alps", 200))

    def test_a_review_stands_for_the_score_on_its_own_level(self) -> None:
        self.checked("both", {"rule": "beyond", "score": 20})
        self.send("both", [{"user": "eve", "score": 5, "dimensions": {"track": track}} for track in ("oval", "alps")])
        self.assert_found(self.reviews("both"), ("alps", 5), ("oval", 5))
        review = next(one for one in self.reviews("both") if one["run_dimensions"] == {"track": "alps"})
        self.assertTrue(self.node.on("both", f"PUT /strikes/{review['id']}")["changed"])
        self.assertEqual([self.scores("both", dimension=level) for level in (ALPS, OVAL)], [{}, {"eve": 5}])


class Strikes(LevelTest):
    def test_a_score_that_changed_only_a_level(self) -> None:
        self.create("only", **TRIAL, **TOTALS, **DAYS, rewards=[{"name": "gold", "rank": 1, "dimension": "track"}])
        self.drive("only", "bob", "alps", 100)
        self.drive("only", "eve", "oval", 45)
        self.drive("only", "eve", "alps", 120, 50, 110)
        self.next_day("only")
        for method, best, winner in (("PUT", 110, "bob"), ("DELETE", 50, "eve")):
            self.assertEqual({one["dimension"] for one in self.strike("only", "eve", 50, method)["rankings"]}, {ALPS})
            for query in ({}, FIRST):
                self.assertEqual(self.scores("only", dimension=ALPS, **query)["eve"], best)
                self.assertEqual(self.totals("only", **query)["eve"], 45 + best)
            self.assertEqual(self.node.on("only", "GET /rewards", dimension=ALPS, **FIRST)["winners"][0]["user"], winner)

        def leaders() -> list[str]:
            events = self.node.ask("GET", "/v1/events?leaderboard=only&type=level.leader_changed")["events"]
            return [event["data"]["user"] for event in events if not event["data"].get("window")]
        self.node.catch_up("due_work", "feed")
        self.assertEqual(leaders(), ["bob", "eve", "eve", "bob", "eve"])

    def test_nothing_from_before_a_clear_returns(self) -> None:
        self.create("cleared", **TRIAL, **DAYS)
        self.drive("cleared", "eve", "alps", 30, 10)
        self.drive("cleared", "eve", "oval", 90)
        self.strike("cleared", "eve", 10)
        self.next_day("cleared")
        self.clear("cleared", "alps")
        self.drive("cleared", "eve", "alps", 120, 50)
        self.strike("cleared", "eve", 50)
        self.strike("cleared", "eve", 10, "DELETE")

        def entries() -> list[float]:
            return [self.scores("cleared", dimension=level, **query)["eve"] for query in ({}, FIRST) for level in (None, ALPS)]
        self.assertEqual(entries(), [90, 120, 10, 10])
        self.assertEqual(self.replay("cleared", **by("sum"))["carried"], 0)
        self.assertEqual(entries(), [210, 120, 130, 40])
        self.switch("cleared", "undo")
        self.clear("cleared", "alps")
        self.wait("cleared", "failed")
        self.replay("cleared", **by("latest"))
        self.assertEqual((self.scores("cleared"), self.scores("cleared", dimension=ALPS)), ({"eve": 90}, {}))


class Replays(LevelTest):
    def test_every_level_equals_one_that_always_had_the_rules(self) -> None:
        draw, tracks = random.Random(84), ["alps", "oval"]
        new: Document = {**by("sum", order="desc"), "windows": [*DAY, {"name": "week", "every": "week"}]}
        boards: dict[str, Document] = {"real": {}, "old": {}, "new": new}
        for board, rules in boards.items():
            self.create(board, **TRIAL | DAYS | TOTALS | {"dimensions": [TRACK, CAR], "tie": "shared_with_gap"} | rules)

        def play() -> None:
            tracks.append(f"t{len(tracks)}")
            runs = [{"user": f"u{draw.randrange(2 * len(tracks))}", "score": draw.randrange(1, 99),
                     "dimensions": {"track": draw.choice(tracks), "car": draw.choice("ab")}} for _ in range(40)]
            gone, is_midnight = draw.choice(runs)["user"], draw.random() < 0.5
            for board in boards:
                self.send(board, runs)
                self.assertNotIn("code", self.node.on(board, f"DELETE /entries/{gone}"))
                if is_midnight:
                    self.next_day(board)

        def state(board: str) -> Document:
            seasons = [{name: one[name] for name in ("window", "season")} for one in self.node.on(board, "GET /seasons")["seasons"]]
            views: list[Document] = [{}, {"standings": "true"}, {"dimension": "car:a"}, *({"dimension": f"track:{one}"} for one in tracks)]
            return {str(view | season): sorted((row["rank"], row["user"], row.get("score"), row.get("scores"))
                                               for row in self.node.on(board, "GET /top", limit=100, **view, **season)["entries"])
                    for view in views for season in [{}, *seasons]}
        play()
        play()
        self.assertIn("id", self.node.on("real", "POST /replays", new))
        play()
        preview = self.wait("real", "ready")
        self.assertIn(ALPS, [one.get("dimension") for one in preview["comparison"]["rankings"] if one["moved"]])
        self.assertEqual(state("real"), state("old"))
        for verb, model, orderly in (("adopt", "new", False), ("undo", "old", True), ("adopt", "new", False)):
            self.switch("real", verb)
            self.assertEqual(state("real"), state(model))
            play()
            self.node.restart(orderly=orderly)
            self.assertEqual(state("real"), state(model))

    def test_results_stay_unless_asked_and_strikes_reach_both_sides(self) -> None:
        self.create("prized", **TRIAL, **DAYS, **TOTALS, rewards=[{"name": "gold", "rank": 1, "dimension": "track"}])
        self.drive("prized", "ann", "alps", 10, 50, 70)
        self.drive("prized", "bob", "alps", 20)
        latest = by("latest", order="asc")
        self.preview("prized", **latest)
        self.next_day("prized")
        self.strike("prized", "ann", 70)
        self.switch("prized", "adopt")
        self.assertEqual((self.totals("prized"), self.totals("prized", **FIRST)), ({"ann": 50, "bob": 20}, {"ann": 10, "bob": 20}))
        rankings = self.preview("prized", closed_results=True)["comparison"]["rankings"]
        changes = [(one["dimension"], change["user"], change["new_reward"]) for one in rankings for change in one["reward_changes"]]
        self.assertEqual(changes, [(ALPS, "ann", None), (ALPS, "bob", "gold")])
        for verb, winner in (("adopt", "bob"), ("undo", "ann")):
            self.switch("prized", verb)
            self.assertEqual(self.node.on("prized", "GET /rewards", dimension=ALPS, **FIRST)["winners"][0]["user"], winner)

    def test_an_erased_winner_keeps_their_place_when_another_player_is_left_out(self) -> None:
        self.create("erased", **TRIAL, **DAYS, rewards=[{"name": "gold", "rank": 1, "dimension": "track"}])
        for score, user in enumerate(("gone", "eve", "bob"), 1):
            self.drive("erased", user, "alps", score)
        self.next_day("erased")
        self.assertNotIn("code", self.node.ask("DELETE", "/v1/users/gone"))
        self.preview("erased", without_users=["eve"])
        for verb, ranks in (("adopt", {"bob": 2}), ("undo", {"eve": 2, "bob": 3})):
            self.switch("erased", verb)
            places = self.node.on("erased", "GET /result", dimension=ALPS, **FIRST)["places"]
            self.assertEqual({place["user"]: place["rank"] for place in places}, ranks)

    def test_tie_rules_and_exclusions_reach_levels(self) -> None:
        self.create("tied", **TRIAL)
        self.send("tied", [{"user": user, "score": score, "dimensions": {"track": "alps"}}
                           for user, score in (("cid", 60), ("ann", 50), ("bob", 50), ("cid", 50))])
        self.replay("tied", tie="last")
        self.assertEqual(list(self.scores("tied", dimension=ALPS)), ["cid", "bob", "ann"])
        self.drive("tied", "ann", "alps", 5)
        self.preview("tied", **by("best", order="asc", min=10))
        self.drive("tied", "ann", "oval", 7)
        for verb, first, oval in (("adopt", "cid", {}), ("undo", "ann", {"ann": 7}), ("adopt", "cid", {})):
            self.switch("tied", verb)
            self.assertEqual((next(iter(self.scores("tied", dimension=ALPS))), self.scores("tied", dimension=OVAL)), (first, oval))
        self.strike("tied", "ann", 50)
        self.assertEqual(list(self.scores("tied", dimension=ALPS)), ["cid", "bob"])

    def test_more_levels_than_one_step_takes(self) -> None:
        self.create("many", **TRIAL, **TOTALS)
        self.send("many", [{"user": "ann", "score": score, "dimensions": {"track": f"t{n}"}} for n in range(400) for score in (1, 2)])
        self.assertEqual(self.preview("many", **by("sum"))["comparison"]["unlisted_rankings"], 200)
        self.assertIn("id", self.node.on("many", f"POST {self.path('many')}/adopt"))
        self.node.restart(orderly=False)
        self.drive("many", "ann", "t399", 5)
        self.wait("many", "adopted")
        self.assertEqual(self.totals("many"), {"ann": 1205})
        self.switch("many", "undo")
        self.assertEqual(self.node.on("many", f"DELETE {self.path('many')}"), {})
        self.assertEqual(self.totals("many"), {"ann": 400})
