"""A correction changes one level, and whatever depends on that level follows."""

import base64
import os
import subprocess

from laureld import REPOSITORY
from restartable import DAY, BoardTest
from visitors import Visitor
from waiting import eventually

SUM = [{"type": "integer", "operator": "sum"}]
LEAGUE = {"windows": [{"name": "day", "every": "day"}], "dimensions": [{"name": "round", "of": "run"}], "standings": {"by": "sum"}}
GHOST = base64.b64encode(b'{"ghost":1}').decode()


class Corrections(BoardTest):
    def start(self, board, **definition):
        self.board = board
        self.create(board, now="2031-03-03T12:00:00Z", **LEAGUE | definition)
        for user, level, score in (("ann", "a", 10), ("bob", "a", 7), ("ann", "b", 30), ("bob", "b", 20), ("cid", "b", 20)):
            self.enter(user, level, score)

    def enter(self, user, level, score, **more):
        answer = self.submit(self.board, user, score, dimensions={"round": level}, **more)
        self.assertNotIn("code", answer)
        return answer

    def table(self, **query):
        return {entry["user"]: entry["scores"][0] for entry in self.do("GET /top", ranking="standings", **query)["entries"]}

    def state(self):
        rankings = ("scores", "standings", "round:a", "round:b")
        pages = [self.do("GET /top", ranking=each, window=window, metadata="true") for each in rankings for window in (None, "day")]
        return [page["entries"] for page in pages]

    def entry(self, user):
        return next(each | {"rank": None} for each in self.do("GET /top", metadata="true")["entries"] if each["user"] == user)

    def assert_lasts(self):
        before = self.state()
        for orderly in (False, True):
            self.node.restart(orderly=orderly)
            self.assertEqual(self.state(), before)

    def code(self, request, **query):
        return self.node.on(self.board, request, **query).get("code")

    def strike(self, user, score):
        self.node.catch_up("feed")
        (found,) = (each for each in self.do(f"GET /scores/{user}")["scores"] if each["score"] == score)
        self.do(f"PUT /strikes/{found['id']}")

    def test_set_replaces_one_share_of_a_sum(self):
        self.start("sum", columns=SUM)
        self.assertEqual(self.enter("ann", "a", 4, operator="set")["score"], 34)
        for query in ({}, {"window": "day"}):
            self.assertEqual(self.scores("sum", **query), {"ann": 34, "bob": 27, "cid": 20})
            self.assertEqual(self.table(**query), {"ann": 34, "bob": 27, "cid": 20})
        self.assert_lasts()

    def test_a_sum_whose_level_is_set_to_zero_has_the_time_of_the_other_levels(self):
        self.start("zero", columns=SUM)
        self.enter("dan", "a", 3, metadata={"lap": 1}, at="2031-03-03T10:00:00Z")
        before = self.entry("dan")
        self.enter("dan", "b", 5, metadata={"lap": 2})
        self.enter("dan", "b", 0, operator="set")
        self.assertEqual(self.entry("dan"), before)

    def test_a_struck_correction_takes_its_attachment_along(self):
        self.start("equal", columns=[{"type": "integer", "operator": "latest"}])
        self.enter("dan", "a", 3, metadata={"lap": 1}, attachment="e30=")
        self.enter("dan", "a", 3, metadata={"lap": 2}, attachment=GHOST, operator="set", at="2031-03-03T10:00:00Z")
        self.node.catch_up("feed")
        (found,) = (each for each in self.do("GET /scores/dan")["scores"] if each["metadata"] == {"lap": 2})
        self.do(f"PUT /strikes/{found['id']}")
        self.assertEqual(self.entry("dan")["metadata"], {"lap": 1})
        for query in ({}, {"window": "day"}, {"ranking": "round:a"}):
            self.assertEqual(self.code("GET /entries/dan/attachment", **query), "attachment_not_found")
        self.assert_lasts()

    def test_a_removed_entry_leaves_no_attachment_with_an_equal_one(self):
        self.start("alike")
        self.enter("dan", "a", 3, metadata={"lap": 1}, attachment=GHOST, at="2031-03-03T10:00:00Z")
        self.enter("dan", "b", 3, metadata={"lap": 2}, at="2031-03-03T10:00:00Z")
        self.do("DELETE /entries/dan", ranking="round:a")
        self.assertEqual((self.entry("dan")["metadata"], self.code("GET /entries/dan/attachment")), ({"lap": 2}, "attachment_not_found"))

    def test_a_struck_zero_takes_the_entry_that_it_created_along(self):
        self.node.administer("PATCH", "/projects/play/settings", {"history": "none"})
        self.addCleanup(self.node.administer, "PATCH", "/projects/play/settings", {"history": None})
        self.node.catch_up("access")
        self.start("nought", columns=SUM)
        self.node.catch_up("feed")
        self.node.administer("PATCH", "/projects/play/settings", {"history": "all"})
        self.node.catch_up("access")
        self.enter("cid", "a", 0)
        self.node.catch_up("feed")
        (zero,) = self.do("GET /scores/cid")["scores"]
        self.do(f"PUT /strikes/{zero['id']}")
        self.assertEqual((self.scores("nought", ranking="round:a"), self.scores("nought")["cid"]), ({"ann": 10, "bob": 7}, 20))

    def test_undoing_a_reranking_returns_a_corrected_player_without_the_history(self):
        self.node.administer("PATCH", "/projects/play/settings", {"history": "none"})
        self.addCleanup(self.node.administer, "PATCH", "/projects/play/settings", {"history": None})
        self.node.catch_up("access")
        self.start("left", columns=SUM)
        replay = self.do("POST /replays", {"without_users": ["ann"]})["id"]
        self.node.catch_up()
        self.do(f"POST /replays/{replay}/adopt")
        self.node.catch_up()
        self.enter("ann", "c", 100)
        self.enter("ann", "a", 4, operator="set")
        self.do("DELETE /entries/ann", ranking="round:c")
        self.assertEqual(self.scores("left")["ann"], 4)
        self.node.catch_up()
        self.do(f"POST /replays/{replay}/undo")
        self.node.catch_up()
        self.assertEqual([self.scores("left")["ann"], self.scores("left", window="day")["ann"], self.table()["ann"]], [34] * 3)
        self.assert_lasts()

    def test_set_lets_the_best_of_another_level_lead(self):
        self.start("best")
        self.enter("ann", "b", 5, operator="set", attachment="e30=")
        self.assertEqual(self.code("GET /entries/ann/attachment"), "attachment_not_found")
        self.assertEqual((self.scores("best")["ann"], self.scores("best", ranking="round:b")["ann"]), (10, 5))
        self.assert_lasts()

    def test_a_clear_brings_no_corrected_score_back(self):
        self.start("stale")
        self.enter("ann", "a", 1, operator="set", at="2031-03-02T12:00:00Z")
        self.do("POST /levels/b/clear")
        self.assertEqual(self.scores("stale")["ann"], 1)

    def test_strikes_and_rerankings_know_what_was_set(self):
        self.start("history", columns=SUM)
        self.enter("ann", "a", 4, operator="set")
        self.enter("ann", "b", 1)
        self.strike("ann", 1)
        self.assertEqual(self.scores("history")["ann"], 34)
        replay = self.do("POST /replays", {"tie": "last"})["id"]
        self.node.catch_up()
        self.do(f"POST /replays/{replay}/adopt")
        self.assertEqual(self.scores("history")["ann"], 34)
        self.strike("ann", 4)
        self.assertEqual((self.scores("history")["ann"], self.scores("history", ranking="round:a")["ann"]), (40, 10))

    def test_a_preview_tells_opposite_scores_in_opposite_orders_apart(self):
        self.board = "opposite"
        self.create("opposite", **LEAGUE, columns=[{"name": "time", "type": "decimal", "operator": "sum"}])
        for score in (1, -0.5):
            self.enter("ann", "a", score)
        replay = self.do("POST /replays", {"columns": [{"name": "time", "type": "decimal", "operator": "latest", "order": "asc"}]})["id"]
        self.node.catch_up()
        rankings = self.do(f"GET /replays/{replay}")["comparison"]["rankings"]
        self.assertEqual([each["same"] for each in rankings], [False] * 4)

    def test_one_entry_is_removed(self):
        self.start("removed", columns=SUM)
        self.do("DELETE /entries/ann", ranking="round:b")
        self.assertEqual(self.scores("removed"), {"bob": 27, "cid": 20, "ann": 10})
        self.assertEqual(self.scores("removed", ranking="round:b", window="day"), {"bob": 20, "cid": 20})
        self.assertEqual([self.code("DELETE /entries/ann", ranking=each) for each in ("round:b", "round:none", "standings")],
                         ["unknown_user", "unknown_user", "invalid_parameter"])
        self.enter("ann", "b", 2)
        self.enter("ann", "b", 3)
        self.strike("ann", 3)
        self.assertEqual(self.scores("removed")["ann"], 12)
        self.assert_lasts()

    def test_an_undo_brings_back_ties_metadata_and_attachments(self):
        for board, definition in {"first": {}, "last": {"tie": "last"}, "added": {"columns": SUM}}.items():
            with self.subTest(board):
                self.start(board, **definition)
                self.enter("dan", "b", 20, metadata={"car": 7}, attachment=GHOST)
                before = self.state()
                self.do("POST /levels/b/clear")
                self.assertEqual(self.scores(board), {"ann": 10, "bob": 7})
                self.assert_lasts()
                self.do("POST /levels/b/undo-clear")
                self.assertEqual(self.state(), before)
                self.assertEqual(self.do("GET /entries/dan/attachment", ranking="round:b"), {"ghost": 1})
                self.assertEqual(self.do("GET /entries/dan/attachment"), {"ghost": 1})
                self.assertEqual(self.code("POST /levels/b/undo-clear"), "unknown_level")
                self.assert_lasts()

    def test_a_total_keeps_the_attachment_of_another_level(self):
        self.start("kept", columns=SUM)
        self.enter("ann", "a", 1, attachment=GHOST)
        for action in ("clear", "undo-clear"):
            self.do(f"POST /levels/b/{action}")
            self.assertEqual(self.do("GET /entries/ann/attachment"), {"ghost": 1})
        self.assert_lasts()

    def test_an_undo_brings_back_attachments_in_another_dimension(self):
        self.start("cars", dimensions=[*LEAGUE["dimensions"], {"name": "car", "of": "run"}], standings={"by": "sum", "dimension": "round"})
        self.submit("cars", "dan", 9, dimensions={"round": "b", "car": "red"}, attachment=GHOST)
        self.do("POST /levels/b/clear", by="round")
        self.assertEqual(self.scores("cars", ranking="car:red"), {})
        self.do("POST /levels/b/undo-clear", by="round")
        self.assertEqual(self.do("GET /entries/dan/attachment", ranking="car:red", window="day"), {"ghost": 1})

    def test_a_level_that_a_clear_has_emptied_in_another_dimension_stays_for_the_undo(self):
        self.start("emptied", dimensions=[*LEAGUE["dimensions"], {"name": "car", "of": "run"}], standings=None)
        for user, level, car in (("dan", "b", "red"), ("eve", "a", "blue")):
            self.submit("emptied", user, 9, dimensions={"round": level, "car": car})
        self.do("POST /levels/b/clear")
        # Unused levels are freed in the order in which they became empty.
        self.do("DELETE /entries/eve")
        eventually(lambda: "blue" not in str(self.do("GET /levels", by="car")))
        self.do("POST /levels/b/undo-clear")
        self.assertEqual(self.scores("emptied", ranking="car:red"), {"dan": 9})

    def test_the_levels_of_a_tournament_that_closed_early_are_listed_from_disk(self):
        self.start("early", tournament={"duration_seconds": 13 * 3600, "close_after_duration": True})
        self.do("POST /clock", to="2031-03-03T14:00:00Z")
        self.node.catch_up("due_work")
        self.node.restart(orderly=True)
        self.assertEqual([level["players"] for level in self.do("GET /levels", window="day")["levels"]], [2, 3])

    def test_an_undo_brings_back_nobody_who_was_erased_or_removed(self):
        self.start("gone")
        self.enter("eve", "b", 50)
        self.do("POST /levels/b/clear")
        exported = self.node.ask("GET", "/v1/users/eve/export")["leaderboards"][0]["entries"]
        self.assertEqual([(entry["cleared"], entry["rank"], entry["score"]) for entry in exported], [(True, None, 50)] * 2)
        self.erase("eve")
        self.do("DELETE /entries/cid")
        self.do("POST /levels/b/undo-clear")
        self.assertEqual(self.scores("gone", ranking="round:b"), {"ann": 30, "bob": 20})

    def test_an_undo_brings_back_no_struck_score(self):
        self.start("struck")
        self.enter("ann", "b", 25)
        self.do("POST /levels/b/clear")
        self.strike("ann", 25)
        self.strike("cid", 20)
        self.do("POST /levels/b/undo-clear")
        self.assertEqual(self.scores("struck", ranking="round:b"), {"ann": 30, "bob": 20})

    def test_strikes_know_which_seasons_an_undo_missed(self):
        self.start("missed", columns=SUM)
        self.enter("ann", "a", 1)
        self.do("POST /levels/b/clear")
        self.enter("ann", "a", 2)
        self.next_day()
        self.do("POST /levels/b/undo-clear")
        self.enter("ann", "a", 4)
        self.strike("ann", 1)
        self.assertEqual((self.scores("missed")["ann"], self.scores("missed", **DAY)["ann"]), (46, 12))

    def test_a_player_is_removed_from_a_cleared_level(self):
        self.start("twice")
        for _ in range(2):
            self.do("POST /levels/b/clear")
        self.do("DELETE /entries/cid", ranking="round:b")
        self.do("DELETE /entries/bob")
        self.assert_lasts()
        self.assertNotIn("cleared_at", self.do("POST /levels/b/undo-clear"))
        self.assertEqual(self.scores("twice", ranking="round:b"), {"ann": 30})
        self.assert_lasts()

    def test_only_force_moves_the_prize_of_an_ended_season(self):
        self.start("ended", windows=[{"name": "day", "every": "day", "grace": 50_000}],
                   rewards=[{"name": "cup", "rank": 1, "ranking": "standings"}])
        self.next_day()
        self.assertEqual([self.code("DELETE /entries/ann", ranking="round:b"), self.code("DELETE /levels/b", purge="true")],
                         ["season_closed"] * 2)
        self.do("DELETE /entries/ann", ranking="round:b", force="true")
        self.next_day()
        self.assertEqual(self.code("DELETE /levels/b", purge="true"), "season_closed")
        self.assertEqual(self.table(**DAY), {"bob": 27, "cid": 20, "ann": 10})
        self.do("DELETE /levels/b", purge="true", force="true")
        self.assertEqual(self.table(**DAY), {"ann": 10, "bob": 7})

    def test_a_level_that_is_retired_still_counts_in_an_ended_season(self):
        for board, standings in {"cup": {"by": "sum"}, "plain": None}.items():
            self.start(board, windows=[{"name": "day", "every": "day", "grace": 50_000}], standings=standings)
            self.do("PUT /levels/a", {"retired": True})
            self.next_day()
            self.do("PUT /levels/b", {"retired": True})
            late = {"at": "2031-03-03T23:00:00Z"}
            codes = [self.submit(board, "dan", 50, dimensions={"round": level}, **more).get("code")
                     for level, more in (("a", late), ("b", {}), ("b", late))]
            self.assertEqual(codes, ["level_retired", "level_retired", None])

    def test_a_level_announces_its_leader_right_after_all_time_is_turned_on(self):
        self.start("on")
        for attempt in range(1, 6):
            self.enter("eve", "a", 99)
            self.do("PATCH", {"rankings_off": ["all-time"]})
            self.node.catch_up("due_work")
            self.do("PATCH", {"rankings_off": None})
            self.do("DELETE /entries/eve", ranking="round:a")
            self.node.catch_up("feed")
            events = self.node.ask("GET", "/v1/events?leaderboard=on&type=level.leader_changed&limit=100")["events"]
            leads = [each["data"] for each in events if not each["data"].get("window") and each["data"]["value"] == "a"]
            self.assertEqual([lead["user"] for lead in leads].count("ann"), 1 + attempt)

    def test_a_corrected_round_follows_a_clear(self):
        self.start("corrected")
        self.do("POST /levels/b/clear")
        old = {"at": "2031-03-03T11:00:00Z", "dimensions": {"round": "b"}}
        self.assertEqual(self.submit("corrected", "bob", 25, **old)["code"], "level_cleared")
        score = {"leaderboard": "corrected", "user": "bob", "score": 25, "despite_clear": True, **old}
        writer = self.node.make_key("play", "write")
        self.assertEqual(self.node.ask("POST", "/v1/scores/update", score, key=writer)["status"], 403)
        self.assertTrue(self.node.ask("POST", "/v1/scores/update", score)["accepted"])
        self.assertEqual(self.code("POST /levels/b/undo-clear"), "version_conflict")
        self.assertEqual(self.table(), {"bob": 32, "ann": 10})

    def test_a_purge_reaches_closed_seasons(self):
        self.start("purged")
        self.do("PUT /levels/b", {"title": "Rude"})
        self.next_day()
        self.do("DELETE /levels/b", purge="true")
        self.assertEqual([level["value"] for level in self.do("GET /levels")["levels"]], ["a"])
        self.assertEqual([self.table(), self.table(**DAY)], [{"ann": 10, "bob": 7}] * 2)
        self.assertEqual(self.code("POST /levels/b/undo-clear"), "unknown_level")
        self.assert_lasts()

    def test_the_dashboard_removes_undoes_and_purges(self):
        self.start("shown")
        visitor = Visitor(self.node.laureld.port("admin"))
        visitor.post("/sign-in", token=self.node.laureld.secret("operator.key"))
        self.assertIn("Remove…", visitor.get("/p/play/player?user=cid").text)
        editor = "/p/play/leaderboards/shown/level?dimension=round&value=b"
        for fields, left in (({"do": "remove", "user": "cid"}, ["ann", "bob"]), ({"do": "clear", "sure": "b"}, []),
                             ({"do": "undo-clear"}, ["ann", "bob"]), ({"do": "purge", "name": "b"}, [])):
            self.assertEqual(visitor.submit(editor, **fields).status, 303, fields)
            self.assertEqual(list(self.scores("shown", ranking="round:b")), left)


class Expiry(BoardTest):
    def restart_after(self, days):
        """An undo expires in real time, so a test clock won't do."""
        clock = self.node.folder / "clock.so"
        if not clock.exists():
            subprocess.run(["gcc", "-shared", "-fPIC", "-o", clock, REPOSITORY / "Tests/Golden/clock.c"], check=True)
        self.node.environment = os.environ | {"LD_PRELOAD": str(clock), "CLOCK_OFFSET_SECONDS": str(int(days * 86400)),
                                              "LAUREL_CLOCK_CONFIRM_SECONDS": "0"}
        self.node.restart(orderly=True)
        self.node.catch_up("due_work")

    def stored_bytes(self):
        return self.node.administer("GET", "/projects/play/usage", None)["now"]["stored_bytes"]

    def test_an_undo_and_its_attachments_last_seven_days(self):
        self.board = "week"
        self.create("week", **LEAGUE)
        large = base64.b64encode(b'"' + b"x" * 20_000 + b'"').decode()
        self.submit("week", "ann", 1, dimensions={"round": "a"}, attachment=GHOST)
        self.submit("week", "bob", 1, dimensions={"round": "b"}, attachment=large)
        for level in "ab":
            self.do(f"POST /levels/{level}/clear")
        self.restart_after(6.9)
        self.do("POST /levels/a/undo-clear")
        self.assertGreater(self.stored_bytes(), 40_000)
        self.restart_after(7.1)
        self.assertEqual(self.node.on("week", "POST /levels/b/undo-clear")["code"], "unknown_level")
        self.assertEqual(self.do("GET /entries/ann/attachment"), {"ghost": 1})
        self.assertLess(self.stored_bytes(), 20_000)
