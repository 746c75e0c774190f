"""Which levels devices can play and create, and what a level select shows them."""

from fixtures.guest_sessions import GuestTest
from guests import SIGN_IN

TRACKS = {"dimensions": [{"name": "track", "of": "run"}]}


class LevelGuards(GuestTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.node.administer("PATCH", "/projects/play/settings", SIGN_IN | {"names": {"blocked_words": ["rude"]}})
        cls.key = cls.node.make_key("play", "publishable")

    def lap(self, guest, board, track, score=1, **more):
        body = {"leaderboard": board, "user": guest["user"], "score": score, "dimensions": {"track": track}, **more}
        return self.own(guest, "POST /scores/update", body).get("code")

    def levels(self, board, **query):
        return self.node.on(board, "GET /levels", **query)

    def test_devices_play_only_declared_levels(self):
        self.create("closed", only_declared_levels=True, runs={}, **TRACKS)
        self.node.on("closed", "PUT /levels/alps", {})
        self.assertNotIn("code", self.submit("closed", "staff", 1, dimensions={"track": "secret"}))
        guest = self.sign_in()
        self.assertEqual([self.lap(guest, "closed", track) for track in ("alps", "mine", "secret")], [None, *["invalid_value"] * 2])
        run = self.own(guest, "POST /leaderboards/closed/runs", {"user": guest["user"], "dimensions": {"track": "mine"}})
        self.assertEqual(run["code"], "invalid_value")
        self.assertEqual(self.node.ask("POST", "/v1/leaderboards", {"id": "flat", "only_declared_levels": True})["errors"][0]["field"],
                         "only_declared_levels")

    def test_new_levels_and_clans_are_checked_like_names(self):
        self.create("open", dimensions=[*TRACKS["dimensions"], "clan"], groups=[{"dimension": "clan"}])
        self.node.on("open", "PUT /levels/rude%20awakening", {})
        guest = self.sign_in()
        self.assertEqual([self.lap(guest, "open", track) for track in ("mine", "so RUDE", "rude awakening")], [None, "name_blocked", None])
        update = {"leaderboard": "open", "user": guest["user"], "score": 1, "dimensions": {"clan": "rude"}}
        self.assertIn("name_blocked", str(self.own(guest, "POST /scores/update", {"updates": [update]})))
        self.assertEqual(self.own(guest, "PUT /leaderboards/open/memberships/{}?group=rude")["code"], "name_blocked")
        self.assertEqual([level["value"] for level in self.levels("open")["levels"]], ["rude awakening", "mine"])

    def test_invented_levels_bury_no_declared_one(self):
        self.create("listed", **TRACKS)
        for track in ("0", "1", "m", "x", "z"):
            self.submit("listed", "ann", 1, dimensions={"track": track})
        for track in ("x", "y"):
            self.node.on("listed", f"PUT /levels/{track}", {})
        for limit in (1, 2, 3, 100):
            found, page = [], {"next": None}
            while not found or page["next"]:
                page = self.levels("listed", limit=limit, cursor=page["next"])
                found += [level["value"] for level in page["levels"]]
            self.assertEqual(found, ["x", "y", "0", "1", "m", "z"])

    def test_a_rival_is_compared_on_every_level(self):
        self.create("rivals", **TRACKS)
        guest = self.sign_in()
        self.lap(guest, "rivals", "alps", 5)
        self.lap(guest, "rivals", "bay", 5)
        self.submit("rivals", "bob", 7, dimensions={"track": "alps"})

        def ranks():
            page = self.own(guest, "GET /leaderboards/rivals/levels?user={}&rival=bob")
            return [(level["me"]["rank"], level["rival"] and level["rival"]["rank"]) for level in page["levels"]]

        self.assertEqual(ranks(), [(2, 1), (1, None)])
        self.node.on("rivals", "PUT /hidden/bob")
        self.assertEqual(ranks(), [(1, None), (1, None)])

    def test_a_clear_has_the_time_of_the_test_clock(self):
        guest = self.sign_in()
        for board, now in (("past", "2021-03-03"), ("future", "2091-03-03")):
            self.create(board, now=f"{now}T12:00:00Z", **TRACKS)
            self.lap(guest, board, "alps")
            self.node.on(board, "POST /clear")
            self.node.on(board, "POST /clock", seconds=600)
            self.assertEqual([self.lap(guest, board, "alps", age_ms=age) for age in (900_000, 300_000)], ["level_cleared", None])

    def test_a_queued_score_from_before_a_clear_is_refused(self):
        self.create("cleared", **TRACKS)
        guest = self.sign_in()
        self.assertIsNone(self.lap(guest, "cleared", "alps", age_ms=60_000))
        self.node.on("cleared", "POST /clear")
        self.assertEqual([self.lap(guest, "cleared", "alps", age_ms=60_000), self.lap(guest, "cleared", "alps")], ["level_cleared", None])
