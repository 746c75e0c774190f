"""Tournaments, rewards, groups and builds together with replays, events, the test clock and made-up players."""

from typing import Any

from laureld import Document
from restartable import NodeTest
from stage import SUM

DAYS: Document = {"now": "2031-03-03T12:00:00Z", "windows": [{"name": "day", "every": "day"}]}
FIRST_DAY: dict[str, Any] = {"window": "day", "season": "2031-03-03"}


class Replays(NodeTest):
    def replay(self, board: str, patch: Document) -> None:
        started = self.node.on(board, "POST /replays", patch)
        self.assertIn("id", started)
        path = f"/replays/{started['id']}"
        self.node.catch_up("feed", "replays")
        self.assertEqual(self.node.on(board, f"GET {path}")["state"], "ready")
        self.assertNotIn("code", self.node.on(board, f"POST {path}/adopt"))
        self.node.catch_up("feed", "replays")
        self.assertEqual(self.node.on(board, f"GET {path}")["state"], "adopted")

    def test_a_change_of_group_during_grace_leaves_the_ended_season_alone(self) -> None:
        self.create("merge", now=DAYS["now"], windows=[{"name": "day", "every": "day", "grace": 7200}], **SUM, dimensions=["clan"],
                    groups=[{"dimension": "clan"}])
        for user, score, clan in [("ann", 50, "owls"), ("bob", 20, "owls"), ("cid", 5, "owls"), ("dan", 40, "bees"), ("eve", 3, None)]:
            self.submit("merge", user, score, dimensions={"clan": clan} if clan else {})
        self.node.on("merge", "POST /clock", to="2031-03-04T01:00:00Z")
        self.submit("merge", "bob", 1, dimensions={"clan": "bees"})
        for user in ("ann", "eve"):
            self.node.on("merge", f"PUT /memberships/{user}", group="bees")
        self.node.on("merge", "DELETE /memberships/cid")

        def clans() -> list[Document]:
            pages = [self.node.on("merge", "GET /groups", **season) for season in (FIRST_DAY, {})]
            return [{group["group"]: group["score"] for group in page["groups"]} for page in pages]

        expected = [{"owls": 75, "bees": 40}, {"bees": 114}]
        self.assertEqual(clans(), expected)
        self.replay("merge", {"tie": "last"})
        self.assertEqual(clans(), expected)
        self.node.restart(orderly=False)
        self.assertEqual(clans(), expected)

    def test_a_build_is_undone(self) -> None:
        self.create("race", **SUM)
        for user, score, build in [("ann", 10, "1.0"), ("ann", 900, "1.1"), ("bob", 20, "1.0"), ("cid", 800, "1.1"), ("bob", 5, None)]:
            self.submit("race", user, score, build=build)
        self.submit("race", "dan", 7)
        self.submit("race", "dan", 3, operator="set")
        self.submit("race", "dan", 1, **{"if": {"score": 3}})
        self.replay("race", {"builds": {"refused": ["1.1"]}})
        self.assertEqual(self.scores("race"), {"bob": 25, "ann": 10, "dan": 4})
        self.assertEqual(self.submit("race", "ann", 1, build="1.1")["code"], "build_refused")

    def test_players_keep_their_league(self) -> None:
        self.create("tiers", **DAYS, tournament={"cohort_size": 2, "leagues": {"names": ["tin", "gold"], "promote": 1}})
        self.submit("tiers", "ann", 1)
        self.node.on("tiers", "POST /clock", seconds=86400)
        self.replay("tiers", {"tournament": {"leagues": {"names": ["wood", "tin", "gold"], "promote": 0}}})
        self.assertEqual(self.node.on("tiers", "GET /tournament", user="ann")["me"]["league"], "gold")

    def test_groups_cohorts_attempts_and_claims_stay(self) -> None:
        leagues = {"names": ["tin", "gold"], "promote": 1}
        self.create("cup", **DAYS, **SUM, dimensions=["clan"], groups=[{"dimension": "clan"}], rewards=[{"name": "medal", "rank": 1}],
                    tournament={"cohort_size": 2, "attempts": 3, "leagues": leagues})
        self.node.on("cup", "PUT /memberships/ann", group="owls")
        for user, score in [("ann", 5), ("bob", 4), ("cid", 3), ("dan", 9)]:
            self.submit("cup", user, score, dimensions={} if user == "ann" else {"clan": "bees"})
        self.node.on("cup", "PUT /memberships/cid", group="owls")
        self.node.on("cup", "DELETE /memberships/dan")
        self.node.on("cup", "POST /clock", seconds=86400)
        self.node.on("cup", "PUT /memberships/bob", group="cats")
        self.submit("cup", "ann", 1)
        self.node.on("cup", "POST /rewards/ann/claim", **FIRST_DAY)

        def state() -> list[object]:
            return [self.node.on("cup", "GET /groups")["groups"], self.node.on("cup", "GET /rewards", **FIRST_DAY)["winners"],
                    self.node.on("cup", "GET /groups", **FIRST_DAY)["groups"], self.scores("cup", dimension="cohort:2", **FIRST_DAY),
                    *(self.node.on("cup", "GET /tournament", user=user)["me"] for user in ("ann", "bob", "dan"))]

        before = state()
        self.assertEqual(before[3], {"dan": 9, "cid": 3})
        self.replay("cup", {"tie": "last"})
        self.assertEqual(state(), before)
        self.node.restart(orderly=False)
        self.assertEqual(state(), before)
        self.assertEqual(self.node.on("cup", "POST /rewards/ann/claim", **FIRST_DAY)["code"], "already_claimed")


class Contests(NodeTest):
    def events(self, board: str, kind: str, count: int) -> list[Document]:
        self.node.catch_up("feed")
        events = self.node.ask("GET", f"/v1/events?leaderboard={board}&type={kind}")["events"]
        self.assertGreaterEqual(len(events), count)
        return [event["data"] for event in events]

    def test_claims_memberships_and_builds_are_events(self) -> None:
        self.create("told", **DAYS, dimensions=["clan"], groups=[{"dimension": "clan"}],
                    rewards=[{"name": "medal", "rank": 1, "prize": {"coins": 5}}])
        self.submit("told", "ann", 1, build="1.0", operator="set")
        self.node.on("told", "POST /clock", seconds=86400)
        claims = [self.node.on("told", "POST /rewards/ann/claim", once="k", **FIRST_DAY) for _ in range(2)]
        for request, group in [("PUT", "owls"), ("PUT", "owls"), ("DELETE", None)]:
            self.node.on("told", f"{request} /memberships/ann", group=group)
        about = {"leaderboard": "told", "user": "ann"}
        self.assertEqual([event | {"reached_at": event["reached_at"][:10]} for event in self.events("told", "group.changed", 2)],
                         [about | {"dimension": "clan", "group": name, "reached_at": "2031-03-04"} for name in ("owls", None)])
        self.assertEqual(self.events("told", "reward.claimed", 1), [
            about | FIRST_DAY | {"reward": "medal", "rank": 1, "prize": {"coins": 5}, "claimed_at": claims[1]["claimed_at"]}])
        self.assertEqual([(event["build"], event["operator"]) for event in self.events("told", "score.changed", 1)], [("1.0", "set")])

    def test_incomplete_groups_rank_last_where_the_lowest_sum_leads(self) -> None:
        self.create("relay", columns=[{"type": "integer", "order": "asc"}], dimensions=["club"], groups=[{"dimension": "club", "top": 3}])
        for club, times in {"solo": [50], "pair": [70, 71], "duo": [71, 70], "fast": [60, 61, 62, 99], "slow": [80, 81, 82]}.items():
            for index, seconds in enumerate(times):
                self.submit("relay", f"{club}-{index}", seconds, dimensions={"club": club})

        def ranks(first: int = 1) -> list[tuple[int, str]]:
            return [(group["rank"], group["group"]) for group in self.node.on("relay", "GET /groups", from_rank=first)["groups"]]

        self.assertEqual(ranks(), [(1, "fast"), (2, "slow"), (3, "duo"), (3, "pair"), (5, "solo")])
        self.assertEqual(ranks(4), [(3, "pair"), (5, "solo")])
        self.assertEqual(self.node.on("relay", "GET /groups/solo")["rank"], 5)
        self.node.on("relay", "PUT /memberships/solo-0", group="pair")
        self.node.on("relay", "PUT /hidden/slow-0")
        self.assertEqual(ranks(), [(1, "fast"), (2, "pair"), (3, "duo"), (4, "slow")])

    def test_made_up_players_follow_the_seed_and_the_rules(self) -> None:
        for board, seed in [("fill-a", 1), ("fill-b", 1), ("fill-c", 2)]:
            self.create(board, columns=[{"type": "integer", "max": 50}], dimensions=["clan"], groups=[{"dimension": "clan"}],
                        builds={"required": True})
            self.assertEqual(self.node.on(board, "POST /fill", players=700, seed=seed, min_score=10, max_score=90)["players"], 700)
        self.assertEqual(self.scores("fill-a"), self.scores("fill-b"))
        self.assertNotEqual(self.scores("fill-a"), self.scores("fill-c"))
        self.assertEqual(set(self.scores("fill-a").values()), set(range(10, 51)))
        self.assertEqual([group["members"] for group in self.node.on("fill-a", "GET /groups")["groups"]], [140] * 5)

    def test_made_up_players_join_until_the_tournament_is_full(self) -> None:
        self.create("full", **DAYS, tournament={"join_required": True, "capacity": 25, "cohort_size": 10})
        filled = self.node.on("full", "POST /fill", players=40)
        self.assertEqual((filled["players"], filled["refused"], self.node.on("full", "GET /tournament")["cohorts"]), (25, 15, 3))

    def test_players_without_a_visible_score_fill_the_demotion_places(self) -> None:
        users = ["ann", "bob", "cid", "dan", "eve", "fay", "gus", "hal"]
        self.create("down", **DAYS, tie="shared_with_gap",
                    tournament={"cohort_size": 5, "leagues": {"names": ["tin", "gold"], "promote": 1, "demote": 2}})
        for user in users:
            self.submit("down", user, 1)
        self.node.on("down", "POST /clock", seconds=86400)
        self.assertEqual({self.node.on("down", f"PUT /tournament/players/{user}")["me"]["league"] for user in users}, {"gold"})
        for user, score in [("ann", 3), ("bob", 2), ("cid", 1), ("dan", 9), ("fay", 2), ("gus", 1)]:
            self.submit("down", user, score)
        self.node.on("down", "PUT /hidden/dan")
        self.node.on("down", "POST /clock", seconds=86400)
        demoted = [user for user in users if self.node.on("down", "GET /tournament", user=user)["me"]["league"] == "tin"]
        self.assertEqual(demoted, ["dan", "eve", "gus", "hal"])

    def test_pages_of_winners_have_each_once(self) -> None:
        for board, rules, count in [("paged", {}, 12), ("paged-cohorts", {"tournament": {"cohort_size": 7}}, 18)]:
            self.create(board, **DAYS, **rules, rewards=[{"name": "medal", "percent": 30}])
            self.node.on(board, "POST /fill", players=40)
            self.node.on(board, "POST /clock", seconds=86400)
            pages = [self.node.on(board, "GET /rewards", window="day", limit=5)]
            while pages[-1]["next"]:
                pages.append(self.node.on(board, "GET /rewards", window="day", limit=5, cursor=pages[-1]["next"]))
            winners = [winner for page in pages for winner in page["winners"]]
            self.assertEqual(winners, self.node.on(board, "GET /rewards", window="day")["winners"])
            self.assertEqual(len(winners), count - (board == "paged-cohorts"))

    def test_an_event_can_be_joined_before_it_begins(self) -> None:
        self.create("event", now="2031-03-03T12:00:00Z", tournament={"play_seconds": 3600},
                    windows=[{"name": "final", "from": "2031-03-04T00:00:00Z", "until": "2031-03-05T00:00:00Z"}])
        self.assertEqual(self.node.on("event", "PUT /tournament/players/ann")["play_until"], "2031-03-04T01:00:00Z")
        for now, codes in [("03T13", ["tournament_closed"] * 2), ("04T00", [None, None]), ("04T02", ["tournament_closed", None]),
                           ("05T00", ["tournament_closed"] * 2)]:
            self.node.on("event", "POST /clock", to=f"2031-03-{now}:10:00Z")
            self.assertEqual([self.submit("event", user, 1).get("code") for user in ("ann", f"new-{now}")], codes)
        self.assertEqual(self.node.on("event", "PUT /tournament/players/bob")["code"], "joining_closed")

    def test_a_clock_is_one_leaderboards_and_goes_back_only_while_that_is_empty(self) -> None:
        self.create("ahead", **DAYS)
        self.create("beside")
        self.assertEqual(self.node.on("ahead", "POST /clock", to="2001-01-01T12:00:00Z")["now"], "2001-01-01T12:00:00Z")
        self.assertEqual(self.submit("ahead", "ann", 1)["windows"][0]["season"], "2001-01-01")
        self.assertEqual(self.node.on("ahead", "POST /clock", to="2000-01-01T12:00:00Z")["code"], "clock_goes_back")
        self.assertEqual(self.node.on("ahead", "GET /resets", limit=1)["seasons"][0]["season"], "2001-01-02")
        self.assertGreater(self.node.on("beside", "GET /clock")["now"], "2020")

    def test_wrong_definitions_name_the_field(self) -> None:
        cohorts = {"cohort_size": 5}
        wrong: list[tuple[str, Document]] = [
            ("tournament.window", {"tournament": {"window": "week"}}), ("tournament.window", {"tournament": {}, "windows": []}),
            ("tournament.capacity", {"tournament": {"capacity": 0}}), ("tournament.size", {"tournament": {"size": 1}}),
            ("tournament.join_required", {"tournament": {"join_required": "yes"}}),
            ("tournament.cohort_size", {"tournament": {"match": "clan"}}), ("tournament.match", {"tournament": cohorts | {"match": "car"}}),
            ("tournament.leagues.names", {"tournament": cohorts | {"leagues": {"names": ["tin"]}}}),
            ("tournament.leagues.names", {"tournament": cohorts | {"leagues": {"names": ["tin", "tin"]}}}),
            ("rewards[0]", {"rewards": [{"name": "a"}]}), ("rewards[0]", {"rewards": [{"name": "a", "rank": 1, "percent": 1}]}),
            ("rewards[0].percent", {"rewards": [{"name": "a", "percent": 101}]}), ("rewards[0].name", {"rewards": [{"rank": 1}]}),
            ("rewards[0].league", {"rewards": [{"name": "a", "rank": 1, "league": "tin"}]}),
            ("rewards[0].prize", {"rewards": [{"name": "a", "rank": 1, "prize": {"text": "x" * 512}}]}),
            ("rewards", {"rewards": [{"name": "a", "rank": 1}] * 65}),
            ("groups[0].dimension", {"groups": [{"dimension": "car"}]}), ("groups", {"groups": [{"dimension": "clan"}] * 2}),
            ("groups[0].top", {"groups": [{"dimension": "clan", "top": 1001}]}),
            ("groups[0].score", {"groups": [{"dimension": "clan", "score": "median"}]}),
            ("builds.refused", {"builds": {"refused": [""]}}), ("builds.refused", {"builds": {"refused": ["1"] * 101}})]
        for field, rules in wrong:
            with self.subTest(rules):
                definition = {"id": "wrong", "windows": DAYS["windows"], "dimensions": ["clan", {"name": "car", "of": "run"}]} | rules
                answer = self.node.ask("POST", "/v1/leaderboards", definition)
                self.assertEqual((answer["status"], answer["errors"][0]["field"]), (422, field))

    def test_cohorts_can_change_their_size_but_not_come_or_go(self) -> None:
        self.create("sized", **DAYS, tournament={"cohort_size": 2})
        self.assertEqual(self.node.on("sized", "PATCH", {"tournament": {"cohort_size": 3}})["tournament"]["cohort_size"], 3)
        self.assertEqual(self.node.on("sized", "PATCH", {"tournament": None})["code"], "immutable_field")


class Leagues(NodeTest):
    def play_a_day(self, board: str, promote: int) -> None:
        self.create(board, **DAYS, tournament={"cohort_size": 4, "leagues": {"names": ["tin", "gold"], "promote": promote, "demote": 1}})
        for user, score in [("ann", 4), ("bob", 3), ("cid", 2), ("dan", 1)]:
            self.submit(board, user, score)
        self.node.on(board, "POST /clock", seconds=86400)

    def change(self, board: str, **leagues: object) -> None:
        self.assertNotIn("code", self.node.on(board, "PATCH", {"tournament": {"leagues": leagues}}))

    def leagues(self, board: str) -> str:
        return " ".join(self.node.on(board, "GET /tournament", user=user)["me"]["league"] for user in ("ann", "bob", "cid", "dan", "new"))

    def test_players_keep_their_league_when_others_are_added_renamed_or_removed(self) -> None:
        self.play_a_day("named", promote=2)
        self.node.on("named", "PUT /tournament/players/ann")
        self.change("named", names=["wood", "tin", "iron", "gold"])
        self.assertEqual(self.leagues("named"), "gold gold tin tin wood")
        self.assertEqual([self.node.on("named", f"PUT /tournament/players/{user}")["me"]["cohort"] for user in ("cid", "new", "bob")],
                         [2, 3, 1])
        for names, expected in [("wood zinc iron gold", "gold gold zinc zinc wood"), ("zinc iron", "iron iron zinc zinc zinc"),
                                ("iron zinc gold", "iron iron zinc zinc zinc")]:
            self.change("named", names=names.split())
            self.assertEqual(self.leagues("named"), expected)
        for orderly in (False, True):
            self.node.restart(orderly=orderly)
            self.assertEqual(self.leagues("named"), "iron iron zinc zinc zinc")

    def test_a_finished_season_keeps_its_rules(self) -> None:
        self.play_a_day("kept", promote=3)
        self.submit("kept", "ann", 1)
        self.node.on("kept", "POST /clock", seconds=86400)
        self.submit("kept", "dan", 2)
        self.submit("kept", "new", 1)
        for promote in (2, 1):
            self.change("kept", promote=promote)
            self.assertEqual(self.leagues("kept"), "gold gold gold tin tin")
        self.node.on("kept", "POST /clock", seconds=86400)
        self.assertEqual(self.leagues("kept"), "gold gold gold gold tin")


class EarlyEnds(NodeTest):
    def test_the_rest_of_a_season_keeps_its_id_without_scores(self) -> None:
        self.create("rest", **DAYS)
        self.submit("rest", "ann", 1)
        self.node.on("rest", "POST /seasons/end", window="day")
        self.node.on("rest", "POST /clock", seconds=86400)
        for season in ("previous", "2031-03-03.2"):
            self.assertEqual(self.node.on("rest", "GET /top", window="day", season=season).get("season"), "2031-03-03.2")

    def test_a_value_of_a_run_has_the_seasons_of_its_leaderboard(self) -> None:
        self.create("cars", **DAYS, dimensions=[{"name": "car", "of": "run"}])
        self.submit("cars", "ann", 1, dimensions={"car": "blue"})
        self.node.on("cars", "POST /clock", seconds=86400)
        self.submit("cars", "bob", 1, dimensions={"car": "red"})
        self.node.on("cars", "POST /seasons/end", window="day")
        self.node.on("cars", "POST /clock", seconds=60)
        for season, name in [("previous", "2031-03-04"), ("current", "2031-03-04.2")]:
            page = self.node.on("cars", "GET /top", window="day", season=season, dimension="car:blue")
            self.assertEqual((page["season"], page["entries"]), (name, []))


class MovedEvents(NodeTest):
    def windows(self, start: str, end: str) -> list[Document]:
        return [{"name": "cup", "from": f"2031-03-03T{start}:00Z", "until": f"2031-03-03T{end}:00Z", "grace": 1800}]

    def move(self, board: str, start: str, end: str) -> int:
        return int(self.node.on(board, "PATCH", {"windows": self.windows(start, end)}).get("status", 200))

    def wait(self, board: str, time: str) -> None:
        self.node.on(board, "POST /clock", to=f"2031-03-03T{time}:00Z")

    def test_the_end_moves_until_the_season_is_final(self) -> None:
        self.create("longer", now="2031-03-03T12:00:00Z", windows=self.windows("10:00", "14:00"),
                    dimensions=[{"name": "car", "of": "run"}], rewards=[{"name": "gold", "rank": 1}])
        self.submit("longer", "ann", 1, dimensions={"car": "red"}, at="2031-03-03T12:04:00Z")
        dates = [("11:00", "14:00"), ("10:00", "11:00"), ("10:00", "12:03"), ("10:00", "13:00")]
        self.assertEqual([self.move("longer", *pair) for pair in dates], [422, 422, 422, 200])
        self.wait("longer", "13:10")
        self.assertEqual(self.move("longer", "10:00", "16:00"), 200)
        self.wait("longer", "15:00")
        self.submit("longer", "bob", 2, dimensions={"car": "red"})
        for orderly in (False, True):
            self.node.restart(orderly=orderly)
            for dimension in (None, "car:red"):
                self.assertEqual(self.scores("longer", window="cup", dimension=dimension), {"bob": 2, "ann": 1})
        self.wait("longer", "16:31")
        self.assertEqual(self.node.on("longer", "POST /rewards/bob/claim", window="cup", season="2031-03-03T10:00")["reward"], "gold")
        self.assertEqual(self.move("longer", "10:00", "18:00"), 422)

    def test_players_stay_joined_when_the_start_moves(self) -> None:
        self.create("later", now="2031-03-03T08:00:00Z", windows=self.windows("10:00", "14:00"), tournament={"join_required": True})
        season = self.node.on("later", "PUT /tournament/players/ann")["season"]
        self.assertEqual([self.move("later", start, "20:00") for start in ("09:00", "15:00")], [200, 200])
        self.wait("later", "12:00")
        self.assertEqual(self.submit("later", "ann", 1)["code"], "tournament_closed")
        self.wait("later", "15:00")
        self.assertEqual(self.submit("later", "ann", 2)["windows"][0]["season"], season)
        self.assertEqual(self.scores("later", window="cup", season="2031-03-03T15:00"), {"ann": 2})
        self.node.on("later", "POST /seasons/end", window="cup")
        self.assertEqual(self.move("later", "15:00", "21:00"), 422)


class Restarts(NodeTest):
    def test_a_change_keeps_the_other_rules_while_the_values_of_runs_are_on_disk(self) -> None:
        self.create("cars", **DAYS, dimensions=[{"name": "car", "of": "run"}], tournament={"attempts": 3})
        self.submit("cars", "ann", 1, dimensions={"car": "red"})
        self.node.restart(orderly=True)
        self.assertEqual(self.scores("cars"), {"ann": 1})
        self.assertEqual(self.node.on("cars", "GET")["id"], "cars")
        self.assertEqual(self.node.on("cars", "PATCH", {"builds": {"required": True}})["tournament"]["attempts"], 3)
