"""A replay changes only what it was asked to change."""

import random

from fixtures.replays import DAY, DAYS, FIRST, ReplayTest, by
from laureld import Document

GOLD: Document = {**DAYS, "rewards": [{"name": "gold", "rank": 1}]}


class WithoutHistory(ReplayTest):
    history = "none"

    def test_all_time_points_follow_a_change_of_clan_on_both_sides(self) -> None:
        self.create("switch-clan", **DAYS, dimensions=["clan"], groups=[{"dimension": "clan", "switching": "next_season"}])
        self.submit("switch-clan", "ann", 5, dimensions={"clan": "owls"})
        self.preview("switch-clan", tie="last")
        for clan, verb in [("bees", "adopt"), ("cats", "undo")]:
            self.node.on("switch-clan", "PUT /memberships/ann", group=clan)
            self.switch("switch-clan", verb)
            self.assertEqual(self.scores("switch-clan", dimension=f"clan:{clan}"), {"ann": 5})
            self.assertEqual(self.scores("switch-clan", dimension="clan:owls", **FIRST), {"ann": 5})

    def test_unchanged_rules_change_nothing(self) -> None:
        self.create("same", **GOLD, **by("sum"))
        score = {"leaderboard": "same", "user": "ann", "score": 5}
        self.node.ask("POST", "/v1/scores/update", score, once="run")
        self.next_day("same")
        self.play("same", bob=[70])
        self.node.on("same", "PATCH", by("sum", max=10))
        before = self.rankings("same")
        replay = self.replay("same")
        self.assertEqual((replay["complete"], replay["comparison"]["same"], replay["comparison"]["rankings"]), (True, True, []))
        self.node.on("same", f"DELETE {self.path('same')}")
        self.assertTrue(self.node.ask("POST", "/v1/scores/update", score, once="run")["replayed"])
        self.assertEqual(self.rankings("same"), before)

    def test_a_change_that_needs_scores_fails_with_the_reason(self) -> None:
        self.create("blind")
        self.node.on("blind", "POST /replays", by("sum"))
        self.assertIn("history is none", self.wait("blind", "failed")["problem"])

    def test_a_result_keeps_its_tie_rule_unless_asked(self) -> None:
        self.create("tie", **GOLD)
        self.play("tie", ann=[5], bob=[5])
        self.next_day("tie")
        self.assertEqual([one["season"] for one in self.replay("tie", tie="last")["comparison"]["rankings"]], [None])
        self.node.restart(orderly=True)
        self.assertEqual((self.winners("tie"), list(self.scores("tie"))), (["ann"], ["bob", "ann"]))
        comparison = self.preview("tie", closed_results=True)["comparison"]
        self.assertEqual([(one["season"], one["result"], one["moved"]) for one in comparison["rankings"]], [("2031-03-03", True, 2)])
        self.assertFalse(comparison["same"])
        self.switch("tie", "adopt")
        self.assertEqual(self.winners("tie"), ["bob"])

    def test_undo_keeps_a_result_that_closed_meanwhile(self) -> None:
        self.create("undone", **GOLD)
        self.play("undone", ann=[5], bob=[5])
        self.replay("undone", tie="last")
        self.next_day("undone")
        self.switch("undone", "undo")
        self.assertEqual((self.winners("undone"), list(self.scores("undone"))), (["bob"], ["ann", "bob"]))

    def test_a_user_leaves_a_result_that_closes_during_the_preview(self) -> None:
        self.create("cheat", **GOLD)
        self.play("cheat", eve=[9], ann=[5], bob=[5])
        self.preview("cheat", without_users=["eve"], tie="last")
        self.next_day("cheat")
        for verb, winner in [("adopt", "ann"), ("undo", "eve")]:
            self.switch("cheat", verb)
            self.node.restart(orderly=verb == "adopt")
            self.assertEqual(self.winners("cheat"), [winner])

    def test_bans_and_erased_places_stay(self) -> None:
        self.create("kept", **GOLD)
        self.play("kept", leaver=[9], bob=[5], eve=[1])
        self.node.on("kept", "PUT /hidden/eve")
        self.next_day("kept")
        self.node.ask("DELETE", "/v1/users/leaver")
        self.replay("kept", without_users=["eve"])
        self.play("kept", eve=[99])
        for orderly in (False, True):
            self.node.restart(orderly=orderly)
            self.assertEqual((self.winners("kept"), self.scores("kept"), self.scores("kept", **FIRST)), ([], {"bob": 5}, {"bob": 5}))

    def test_later_changes_of_the_definition_stay_or_conflict(self) -> None:
        self.create("patched", **DAYS)
        self.preview("patched", tie="last")
        self.node.on("patched", "PATCH", {"builds": {"refused": ["1.4"]}})
        for verb, tie in [("adopt", "last"), ("undo", "first")]:
            self.switch("patched", verb)
            definition = self.node.on("patched", "GET")
            self.assertEqual((definition["tie"], definition["builds"]["refused"]), (tie, ["1.4"]))
        self.preview("patched", windows=[])
        self.node.on("patched", "PATCH", {"rewards": GOLD["rewards"]})
        self.assertEqual(self.node.on("patched", f"POST {self.path('patched')}/adopt")["code"], "replay_failed")


class WithGaps(ReplayTest):
    history = "none"

    def test_entries_without_all_their_scores_are_carried_over(self) -> None:
        self.create("gaps", **DAYS, **by("sum"))
        self.play("gaps", ann=[1, 2], bob=[4])
        # The feed decides what to keep when it reads the log.
        self.node.catch_up("feed")
        self.assertEqual(self.node.administer("GET", "/feed", {})["waiting_bytes"], 0)
        self.keep("all")
        self.play("gaps", bob=[5], cid=[6, 7])
        replay = self.replay("gaps", **by("best"))
        self.assertEqual((replay["complete"], replay["carried"]), (False, 4))
        self.assertIn("wasn't always all", " ".join(replay["missing"]))
        self.assertEqual([self.scores("gaps"), self.scores("gaps", **FIRST)], [{"bob": 9, "cid": 7, "ann": 3}] * 2)


class WithHistory(ReplayTest):
    def test_a_filter_ends_at_its_adoption_in_seasons_too(self) -> None:
        self.create("cutoff", **DAYS, **by("sum"))
        self.play("cutoff", ann=[1])
        self.replay("cutoff", until="2031-03-03T11:00:00Z")
        self.play("cutoff", ann=[2])
        self.assertEqual(self.preview("cutoff")["comparison"]["rankings"], [])
        self.play("cutoff", ann=[4])
        self.switch("cutoff", "adopt")
        self.assertEqual(self.scores("cutoff", **FIRST), {"ann": 6})

    def test_what_was_taken_out_stays_out(self) -> None:
        self.create("twice")
        self.play("twice", eve=[50], ann=[1, 900])
        self.assertEqual(self.replay("twice", without_users=["eve"], **by("best", max=100))["refused"], 1)
        self.node.on("twice", "PATCH", by("best"))
        self.play("twice", eve=[60], ann=[901])
        self.assertTrue(self.replay("twice", **by("sum"))["complete"])
        self.assertEqual(self.scores("twice"), {"ann": 902, "eve": 60})

    def test_strikes_reach_both_sides_and_skip_what_was_taken_out(self) -> None:
        def strike(value: int) -> None:
            def listed() -> list[Document]:
                return [one for one in self.node.on("struck", "GET /scores/ann")["scores"] if one["score"] == value]

            self.node.catch_up("feed")
            self.assertNotIn("code", self.node.on("struck", f"PUT /strikes/{listed()[0]['id']}", user="ann"))

        self.create("struck", **DAYS, **by("sum"))
        self.play("struck", ann=[1, 2, 4, 8, 900])
        self.next_day("struck")
        strike(8)
        self.replay("struck", **by("best", max=100))
        self.assertEqual(self.scores("struck"), {"ann": 4})
        strike(4)
        self.assertEqual([self.scores("struck"), self.scores("struck", **FIRST)], [{"ann": 2}] * 2)
        self.switch("struck", "undo")
        self.assertEqual([self.scores("struck"), self.scores("struck", **FIRST)], [{"ann": 903}] * 2)

    def test_undo_returns_expired_players_to_a_closed_season_after_strikes(self) -> None:
        self.create("idle", **DAYS, **by("sum"), expire={"idle_days": 1})
        self.play("idle", ann=[200, 200], bob=[300])
        self.next_day("idle")
        self.play("idle", ann=[1], bob=[1])
        self.replay("idle", **by("best", max=100))
        self.next_day("idle")
        self.next_day("idle")
        self.assertEqual([self.scores("idle"), self.scores("idle", **FIRST)], [{}, {}])

        def strike(method: str, user: str) -> None:
            self.node.catch_up("feed")
            scores = [one for one in self.node.on("idle", f"GET /scores/{user}")["scores"] if one["score"] > 100]
            self.assertNotIn("code", self.node.on("idle", f"{method} /strikes/{scores[0]['id']}", user=user))

        strike("PUT", "ann")
        strike("PUT", "bob")
        self.switch("idle", "undo")
        self.assertEqual([self.scores("idle"), self.scores("idle", **FIRST)], [{}, {"ann": 200}])
        self.switch("idle", "adopt")
        strike("DELETE", "bob")
        self.switch("idle", "undo")
        self.assertEqual([self.scores("idle"), self.scores("idle", **FIRST)], [{}, {"ann": 200, "bob": 300}])

    def test_a_season_opened_by_a_restored_score_gets_the_new_rules(self) -> None:
        self.create("restored", now=DAYS["now"], **by("sum"))
        self.play("restored", ann=[1])
        self.node.catch_up("feed")
        score = self.node.on("restored", "GET /scores/ann")["scores"][0]["id"]
        self.node.on("restored", f"PUT /strikes/{score}")
        self.replay("restored", windows=DAY)
        self.preview("restored", tie="last")
        self.node.on("restored", f"DELETE /strikes/{score}")
        self.switch("restored", "adopt")
        self.play("restored", bob=[1])
        self.assertEqual(list(self.scores("restored", **FIRST)), ["bob", "ann"])

    def test_a_restored_score_reaches_a_new_window_that_was_empty(self) -> None:
        self.create("empty", now=DAYS["now"], **by("sum"))
        self.play("empty", ann=[1])
        self.node.catch_up("feed")
        score = self.node.on("empty", "GET /scores/ann")["scores"][0]["id"]
        self.node.on("empty", f"PUT /strikes/{score}")
        self.preview("empty", windows=DAY)
        self.node.on("empty", f"DELETE /strikes/{score}")
        self.switch("empty", "adopt")
        self.assertEqual(self.scores("empty", window="day"), {"ann": 1})

    def test_a_preview_adds_no_group_event_to_a_backfill(self) -> None:
        def types() -> list[str]:
            return [event["type"] for event in self.node.ask("GET", "/v1/events?leaderboard=backfill")["events"]]

        self.create("backfill", **DAYS, **by("sum"), dimensions=["clan"], groups=[{"dimension": "clan"}])
        self.submit("backfill", "ann", 1, at="2031-03-01T10:00:00Z", dimensions={"clan": "owls"})
        self.preview("backfill", tie="last")
        self.submit("backfill", "ann", 1, at="2031-03-01T11:00:00Z", dimensions={"clan": "bees"})
        self.node.catch_up("feed")
        self.assertEqual(types().count("score.changed"), 2)
        self.assertNotIn("group.changed", types())

    def test_other_windows_keep_retries_and_announce_their_leader(self) -> None:
        self.create("moved", **DAYS, **by("sum"))
        score = {"leaderboard": "moved", "user": "ann", "score": 5}
        self.node.ask("POST", "/v1/scores/update", score, once="run")
        self.replay("moved", windows=[{"name": "week", "every": "week"}, *DAY])
        retried = self.node.ask("POST", "/v1/scores/update", score, once="run")
        self.assertEqual((retried["replayed"], [one["window"] for one in retried["windows"]]), (True, ["day"]))
        self.assertEqual(self.scores("moved", window="week"), {"ann": 5})
        self.node.catch_up("feed")
        events = self.node.ask("GET", "/v1/events?leaderboard=moved&type=leader.changed")["events"][2:]
        self.assertEqual([event["data"]["window"] for event in events], ["week"])

    def test_a_future_score_stays_in_the_season_that_was_ended(self) -> None:
        self.create("ahead", **GOLD)
        self.submit("ahead", "ann", 5, at="2031-03-03T12:04:00Z")
        self.node.on("ahead", "POST /seasons/end", window="day")
        self.node.on("ahead", "POST /clock", seconds=600)
        self.play("ahead", bob=[1])
        before = self.rankings("ahead")
        self.assertEqual(self.replay("ahead", **by("sum"), closed_results=True)["carried"], 0)
        self.assertEqual(self.rankings("ahead"), before)

    def test_decimals_change_and_a_result_keeps_its_order(self) -> None:
        self.create("laps", **GOLD, **by("sum"))
        self.play("laps", ann=[0.14, 0.24], bob=[2])
        self.next_day("laps")
        self.replay("laps", **by("sum", order="asc", decimals=1))
        self.node.restart(orderly=True)
        self.assertEqual(list(self.scores("laps").items()), [("ann", 0.3), ("bob", 2)])
        self.assertEqual(list(self.scores("laps", **FIRST).items()), [("bob", 2), ("ann", 0.38)])

    def test_each_side_equals_a_leaderboard_that_always_had_its_rules(self) -> None:
        changes = [{**by("best"), "tie": "last", "windows": [*DAY, {"name": "week", "every": "week"}]}, {"tie": "last"}]
        for seed, change in enumerate(changes):
            with self.subTest(seed=seed):
                self.compare_under_traffic(seed, by("sum"), change)

    def compare_under_traffic(self, seed: int, rules: Document, change: Document) -> None:
        chance = random.Random(seed)
        boards = board, old, new = [f"{name}-{seed}" for name in ("replayed", "old", "new")]
        shared = {**DAYS, **rules, "dimensions": ["clan"], "groups": [{"dimension": "clan"}], "expire": {"idle_days": 2}}
        for name in boards:
            self.create(name, **shared | (change if name == new else {}))
        day = 3

        def traffic(count: int) -> None:
            for _ in range(count):
                user = f"p{seed}-{chance.randrange(300)}"
                request = chance.choice([f"PUT /hidden/{user}", f"DELETE /entries/{user}", f"PUT /memberships/{user}?group=owls"])
                scores = [{"user": f"p{seed}-{chance.randrange(300)}", "score": chance.randint(1, 3), "metadata": {"n": number},
                           "at": f"2031-03-{day:02}T0{chance.randrange(2)}:00:00Z"} for number in range(40)]
                for name in boards:
                    self.node.ask("POST", "/v1/scores/update", {"updates": [{"leaderboard": name, **score} for score in scores]})
                    self.node.on(name, request)
                if chance.random() < 0.3:
                    self.node.ask("DELETE", f"/v1/users/{scores[0]['user']}")

        for verb, model in [("", old), ("", old), ("", old), ("adopt", new), ("undo", old), ("adopt", new)]:
            if day == 6:
                self.node.on(board, "POST /replays", change)
            if verb:
                self.node.on(board, f"POST {self.path(board)}/{verb}")
            traffic(8)
            if verb:
                self.wait(board, "adopted" if verb == "adopt" else "ready")
                self.node.restart(orderly=verb == "adopt")
                for dimension in (None, "clan:owls"):
                    self.assertEqual(self.rankings(board, dimension=dimension), self.rankings(model, dimension=dimension))
            day += 1
            for name in boards:
                self.next_day(name)


class ReusedID(ReplayTest):
    def test_a_replay_does_not_start_on_a_later_leaderboard(self) -> None:
        # With several, some are replaced before the job's next turn.
        boards = ["first", "second", "third"]
        for board in boards:
            self.create(board)
            self.assertIn("id", self.node.on(board, "POST /replays", {"tie": "last"}))
            self.node.ask("DELETE", f"/v1/leaderboards/{board}")
            self.create(board)
        for board in boards:
            self.assertIn("deleted", self.wait(board, "failed")["problem"])
            self.assertIn("now", self.node.on(board, "POST /clock", to="2020-01-01T12:00:00Z"))
        self.preview("first", tie="last")
