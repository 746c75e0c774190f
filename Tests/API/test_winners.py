"""The parameter `ranking`, a season's winners, clans' rewards and `result.settled`."""

import json

from fixtures.command import laurel
from fixtures.mail import OWNER, MailTest
from restartable import DAY, BoardTest
from visitors import Visitor

DAILY = [{"name": "day", "every": "day"}]
TRACKS = [{"name": "track", "of": "run"}]
CLANS = {"columns": [{"type": "integer", "operator": "sum"}], "dimensions": ["clan"], "groups": [{"dimension": "clan"}]}
RACE = {"dimensions": TRACKS, "standings": {"points": [10, 6]},
        "rewards": [{"name": "gold", "rank": 1, "dimension": "track"}, {"name": "cup", "rank": 1, "ranking": "standings"}]}


class WinnersTest(BoardTest):
    def start(self, board, **definition):
        self.board = board
        self.create(board, now="2031-03-03T12:00:00Z", windows=DAILY, **definition)

    def score(self, dimensions, **scores):
        updates = [{"leaderboard": self.board, "user": user, "score": score, "dimensions": dimensions} for user, score in scores.items()]
        self.assertNotIn('"code"', json.dumps(self.node.ask("POST", "/v1/scores/update", {"updates": updates})))

    def refusal(self, request, **query):
        answer = self.node.on(self.board, request, **query)
        return answer.get("code")

    def top(self, **query):
        page = self.do("GET /top", window="day", **query)
        return page.get("ranking"), [entry["user"] for entry in page["entries"]]

    def winners(self, **query):
        rows, cursor = [], None
        while True:
            page = self.do("GET /winners", cursor=cursor, **DAY | query)
            rows += [(row["ranking"], row["user"], row["reward"], row["rank"]) for row in page["winners"]]
            if not (cursor := page["next"]):
                return rows

    def state(self):
        self.node.catch_up("due_work")
        page = self.do("GET /winners", **DAY)
        return page["state"], page["waiting_for"]

    def results(self):
        self.node.catch_up("due_work", "feed")
        return [event["data"] for event in self.node.ask("GET", f"/v1/events?leaderboard={self.board}&type=result.settled")["events"]]

    def claim_all(self, user, once):
        answer = self.node.on(self.board, f"POST /winners/{user}/claim", once=once, **DAY)
        return answer.get("code") or [prize["ranking"] for prize in answer["prizes"]]


class Rankings(WinnersTest):
    def test_the_main_ranking_follows_the_definition_unless_that_names_it(self):
        self.start("main", dimensions=[*TRACKS, "country"])
        self.score({"track": "alps", "country": "NO"}, ann=50, bob=40)
        self.score({"track": "bay"}, ann=5, cid=99)
        self.assertEqual(self.refusal("GET /top", ranking="main"), "invalid_parameter")
        self.do("PATCH", {"standings": {"points": [10, 6]}})
        self.assertEqual(self.top(ranking="main"), ("standings", ["ann", "cid", "bob"]))
        self.assertEqual(self.top(), (None, ["cid", "ann", "bob"]))
        self.assertEqual(self.top(ranking="country:NO"), ("country:NO", ["ann", "bob"]))
        self.assertEqual(self.refusal("GET /place", ranking="main", score=3), "invalid_parameter")
        self.assertEqual(self.do("PATCH", {"main_ranking": "track:bay"})["main_ranking"], "track:bay")
        self.node.restart(orderly=True)
        self.assertEqual(self.top(ranking="main"), ("track:bay", ["cid", "ann"]))
        for name in ("clans", "cohort", "main", "country:NO", "best"):
            self.assertEqual(self.node.on(self.board, "PATCH", {"main_ranking": name})["status"], 422, name)
        for query in ({"ranking": ""}, {"ranking": ":x"}, {"ranking": "scores", "standings": "true"}, {"ranking": "cohort"}):
            self.assertEqual(self.refusal("GET /top", **query), "invalid_parameter", query)

    def test_clans_are_rows_and_a_player_stands_for_their_clan(self):
        self.start("rows", **CLANS)
        self.score({"clan": "owls"}, ann=5, bob=4)
        self.score({"clan": "ann"}, cid=6)
        self.score({}, dee=99)
        self.node.ask("PUT", "/v1/players/ann", {"name": "Annabel"})
        page = self.do("GET /top", window="day", ranking="main", user="ann")
        self.assertEqual([(each["user"], each["score"], each["members"], each.get("name")) for each in page["entries"]],
                         [("owls", 9, 2, None), ("ann", 6, 1, None)])
        self.assertEqual((page["ranking"], page["total"], page["me"]["user"]), ("clans", 2, "owls"))
        self.assertEqual(self.do("GET /around/cid", ranking="clans")["me"]["rank"], 2)
        self.assertEqual(self.refusal("GET /rank/dee", ranking="clans"), "unknown_user")
        self.assertEqual(self.refusal("GET /top", ranking="clans.guild"), "unknown_group")
        self.assertEqual(self.refusal("GET /friends/ann", ranking="clans"), "invalid_parameter")

    def test_a_player_reads_their_own_cohort(self):
        self.start("cohorts", tournament={"cohort_size": 2}, rewards=[{"name": "gold", "rank": 1}])
        self.play(ann=1, bob=2, cid=4, dee=3, eve=5)
        self.assertEqual(self.top(ranking="main", user="dee"), ("cohort:2", ["cid", "dee"]))
        self.assertEqual(self.top(ranking="main", user="new")[0], "scores")
        self.assertEqual(self.do("GET /rank/bob", window="day", ranking="cohort")["rank"], 1)
        self.assertEqual(self.refusal("GET /top", window="day", ranking="cohort", user="new"), "unknown_user")
        self.assertEqual(self.winners(limit=1), [(f"cohort:{n}", user, "gold", 1) for n, user in enumerate(("bob", "cid", "eve"), 1)])


class Winners(WinnersTest):
    def test_one_result_has_every_ranking_and_one_request_claims_them(self):
        self.start("race", hold_claims="confirmation", **RACE)
        tracks = [f"t{number:03}" for number in range(100)]
        for track in tracks:
            self.score({"track": track}, ann=2, bob=3 if track == "t007" else 1)
        self.assertEqual((self.state(), self.claim_all("ann", "a")), (("running", None), "season_not_final"))
        self.next_day()
        self.assertEqual((self.state(), self.claim_all("ann", "a"), self.results()), (("held", "confirmation"), "claims_held", []))
        self.node.restart(orderly=True)
        self.do("POST /result/confirm", **DAY)
        self.assertEqual(self.state(), ("settled", None))
        expected = [("standings", "ann", "cup", 1)] + [(f"track:{each}", "bob" if each == "t007" else "ann", "gold", 1) for each in tracks]
        self.node.restart(orderly=True)
        self.assertEqual((self.winners(), self.winners(limit=7)), (expected, expected))
        self.assertEqual(self.winners(user="bob"), [("track:t007", "bob", "gold", 1)])
        (event,) = self.results()
        self.assertEqual((event["ranking"], event["first"][0]["user"], event["more"], event["settled_by"]),
                         ("standings", "ann", True, "moderator"))
        self.assertEqual([row["ranking"] for row in event["winners"]], [row[0] for row in expected[:len(event["winners"])]])
        self.assertIn("reward", self.node.on(self.board, "POST /rewards/ann/claim", ranking="track:t000", **DAY))
        rest = [row[0] for row in expected if row[1] == "ann" and row[0] != "track:t000"]
        self.assertEqual([self.claim_all("ann", key) for key in ("a", "a", "b", None)], [rest, rest, "already_claimed", "missing_field"])
        self.assertEqual(self.claim_all("nobody", "c"), "no_reward")
        self.node.restart(orderly=False)
        self.assertEqual(len(self.results()), 1)

    def test_a_clan_wins_for_each_member_who_did_enough(self):
        rewards = [{"name": "victory", "rank": 1, "ranking": "clans", "min_score": 2}, {"name": "star", "rank": 1}]
        self.start("war", rewards=rewards, **CLANS)
        self.assertEqual(self.do("GET")["rewards"][0]["ranking"], "clans")
        self.score({"clan": "owls"}, amy=5, ben=4, idle=1)
        self.score({"clan": "bees"}, cal=8)
        self.next_day()
        self.do("PUT /memberships/cal", group="owls")
        self.do("PATCH", {"groups": [], "rewards": []})
        expected = [("clans", "amy", "victory", 1), ("clans", "ben", "victory", 1), ("scores", "cal", "star", 1)]
        self.assertEqual(self.winners(limit=1), expected)
        (event,) = self.results()
        self.assertEqual((event["first"][0]["group"], event["winners"][0]["group"], event["winners"][0]["score"]), ("owls", "owls", 10))
        self.assertEqual([self.claim_all(user, user) for user in ("amy", "idle", "cal")], [["clans"], "no_reward", ["scores"]])
        self.erase("amy")
        self.assertEqual(self.winners(), expected[1:])
        self.node.catch_up()
        self.assertNotIn("amy", json.dumps(self.results()))

    def test_a_clan_reward_needs_its_clans_and_reaches_the_inbox(self):
        reward = {"name": "victory", "rank": 1, "ranking": "clans"}
        for definition in ({"rewards": [reward]}, CLANS | {"rewards": [reward | {"standings": True}]},
                           CLANS | {"rewards": [reward | {"ranking": "main"}]}):
            self.assertEqual(self.node.ask("POST", "/v1/leaderboards", {"id": "bad", "windows": DAILY} | definition)["status"], 422)
        self.start("told", rewards=[reward], **CLANS)
        self.score({"clan": "owls"}, gil=5)
        self.next_day()
        self.node.catch_up("due_work")
        (item,) = self.node.ask("GET", "/v1/players/gil/inbox?leaderboard=told")["rewards"]
        self.assertEqual(self.do("POST /rewards/gil/claim", ranking=item["ranking"], **DAY)["reward"], "victory")

    def test_a_season_without_rewards_has_a_result_and_a_backfill_has_none(self):
        self.start("plain")
        self.play(ann=1, bob=2)
        self.assertNotIn("code", self.submit(self.board, "old", 1, at="2031-02-01T12:00:00Z"))
        self.next_day()
        (event,) = self.results()
        self.assertEqual((event["season"], [row["user"] for row in event["first"]], event["winners"]), (DAY["season"], ["bob", "ann"], []))

    def test_a_paid_winner_stays_listed_after_an_unban_moves_them_down(self):
        self.start("moved", rewards=[{"name": "gold", "rank": 1}])
        self.play(ann=9, bob=8, cid=7)
        for method, step in (("PUT", self.next_day), ("DELETE", lambda: None)):
            self.do(f"{method} /hidden/ann")
            self.do(f"{method} /hidden/bob")
            step()
            self.assertEqual(self.claim_all("cid", "once"), ["scores"])
        self.assertEqual(self.winners(limit=1), [("scores", "ann", "gold", 1), ("scores", "cid", "gold", 1)])

    def test_a_paid_winner_stays_listed_however_far_a_strike_moves_them(self):
        self.start("fallen", rewards=[{"name": "gold", "rank": 1}])
        self.score({}, **{f"p{number}": 10 + number for number in range(300)})
        self.play(eve=1)
        self.play(eve=999)
        self.next_day()
        self.assertEqual(self.claim_all("eve", "once"), ["scores"])
        self.node.catch_up("feed")
        self.do(f"PUT /strikes/{self.do('GET /scores/eve')['scores'][0]['id']}")
        self.assertEqual(self.winners(limit=1), [("scores", "p299", "gold", 1), ("scores", "eve", "gold", 1)])

    def test_a_paid_winner_stays_listed_after_their_level_is_purged(self):
        self.start("purged", **RACE)
        self.score({"track": "alps"}, ann=2, bob=1)
        self.score({"track": "rude"}, bob=2)
        self.next_day()
        self.assertEqual(self.state(), ("settled", None))
        self.claim_all("bob", "once")
        self.do("DELETE /levels/rude", purge="true", force="true")
        paid = ("track:rude", "bob", "gold", 1)
        self.assertEqual([self.winners()[-1], self.winners(limit=1)[-1], self.winners(user="bob")[-1]], [paid] * 3)
        self.assertNotIn(paid, self.winners(user="ann"))
        self.do("PUT /hidden/bob")
        self.assertNotIn(paid, self.winners())

    def test_claiming_all_says_that_a_prize_waits_for_its_verdict(self):
        self.start("checked", rewards=[{"name": "gold", "rank": 1}], runs={"verify": {"by": "server", "top": 1}})
        self.play(ann=9)
        self.assertNotIn("code", self.submit(self.board, "bob", 8, run=self.do("POST /runs", {"user": "bob"})["ticket"]))
        self.next_day()
        self.do("PUT /hidden/ann")
        self.assertEqual(self.claim_all("bob", "once"), "claims_held")

    def test_a_partial_restore_announces_no_second_result(self):
        self.start("again", **RACE)
        self.score({"track": "alps"}, ann=2)
        laurel(self.node.folder, self.node.admin, "backup", self.board, "--no-verify")
        self.next_day()
        self.assertEqual(len(self.results()), 1)
        laurel(self.node.folder, self.node.admin, *f"restore-part {self.board} --project play --leaderboard {self.board} --replace".split())
        self.assertEqual((len(self.results()), self.state(), len(self.winners())), (1, ("settled", None), 2))

    def test_one_score_is_one_item_of_the_inbox_with_its_rankings(self):
        self.start("news", **RACE)
        self.node.ask("PUT", "/v1/players/ida/following/joe")
        self.score({"track": "alps"}, ida=10, joe=5)
        inbox = "/v1/players/ida/inbox"
        self.node.ask("POST", f"{inbox}/read", {"receipt": self.node.ask("GET", f"{inbox}?leaderboard=news")["receipt"]})
        self.score({"track": "alps"}, joe=20)
        self.score({"track": "bay"}, stranger=999)
        (item,) = self.node.ask("GET", f"{inbox}?leaderboard=news")["overtaken"]
        self.assertEqual((item["rival"]["user"], item["record"], item["value"]), ("joe", True, "alps"))
        self.assertCountEqual([(each["ranking"], each["window"]) for each in item["rankings"]],
                              [(ranking, window) for ranking in ("track:alps", "standings") for window in (None, "day")])

    def test_an_item_of_totals_describes_the_lost_record(self):
        self.start("totals", dimensions=TRACKS, standings={"by": "sum"})
        self.node.ask("PUT", "/v1/players/una/following/vic")
        self.score({"track": "alps"}, wes=99)
        self.next_day()
        self.score({"track": "alps"}, una=5, vic=4)
        inbox = "/v1/players/una/inbox"
        self.node.ask("POST", f"{inbox}/read", {"receipt": self.node.ask("GET", f"{inbox}?leaderboard=totals")["receipt"]})
        self.score({"track": "bay"}, vic=4)
        (item,) = self.node.ask("GET", f"{inbox}?leaderboard=totals")["overtaken"]
        self.assertEqual((len(item["rankings"]), item["ranking"], item["window"], item["record"]), (2, "standings", "day", True))

    def test_a_cohorts_leader_loses_no_record_when_the_main_ranking_changes(self):
        self.start("league", tournament={"cohort_size": 1})
        self.play(kim=9, lou=1)
        inbox = "/v1/players/lou/inbox"
        self.node.ask("POST", f"{inbox}/read", {"receipt": self.node.ask("GET", f"{inbox}?leaderboard=league")["receipt"]})
        self.do("PATCH", {"main_ranking": "scores"})
        # Of two scores in one millisecond, only the history knows which came first.
        self.node.catch_up("feed")
        self.assertEqual(self.node.ask("GET", f"{inbox}?leaderboard=league")["overtaken"], [])


class HeldResults(MailTest):
    def test_today_and_one_mail_say_what_a_result_waits_for(self):
        def today():
            visitor = Visitor(self.ports["admin"])
            visitor.post("/sign-in", token=self.node.secret("operator.key"))
            return visitor.get("/p/default").text

        self.start(*self.box.assignments)
        self.administer("POST", "/tenants/default/members", email=OWNER, role="owner")
        self.ask("POST", "/v1/leaderboards", {"id": "cup", "windows": DAILY, "hold_claims": "confirmation",
                                              "rewards": [{"name": "gold", "rank": 1}]})
        self.ask("POST", "/v1/scores/update", {"leaderboard": "cup", "user": "ann", "score": 1})
        season = self.ask("POST", "/v1/leaderboards/cup/seasons/end?window=day")["season"]
        self.node.catch_up("due_work", "runs", "deliveries")
        self.assertIn(f"Season {season} of cup is waiting for your confirmation.", self.box.take(OWNER, "is on hold").text)
        self.node.catch_up("runs")
        self.assert_no_more_mail()
        # After an orderly stop, the leaderboard is only on disk.
        self.node.stop()
        self.start(*self.box.assignments)
        self.assertIn("It is waiting for your confirmation.", today())
        self.node.catch_up("runs")
        self.assert_no_more_mail()
        self.ask("POST", f"/v1/leaderboards/cup/result/confirm?window=day&season={season}")
        self.assertNotIn("on hold", today())
