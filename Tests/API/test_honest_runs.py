"""A run counts as its ticket promised, whatever changes meanwhile, and a wrong verdict can be taken back."""

import base64

from fixtures.players import PlayerTest, player
from restartable import BoardTest

SUNDAY, MONDAY = "2031-03-09T23:58:00Z", "2031-03-10T00:02:00Z"
DAYS = [{"name": "day", "every": "day", "grace": 600}, {"name": "week", "every": "week"}]
WEEKS = DAYS[1:]
TRACKS = [{"name": "track", "of": "run"}]
VERIFY = {"verify": {"by": "server", "top": "all"}}
DAILY = {"required": True, "seed": "season"}
LAST_WEEK = {"window": "week", "season": "2031-W10"}


class RunTest(PlayerTest, BoardTest):
    def begin(self, now=SUNDAY, **definition):
        self.board = self.id().rpartition(".test_")[2]
        self.create(self.board, now=now, **definition)

    def start(self, user, **more):
        return self.node.on(self.board, "POST /runs", {"user": user, **more}, key=player(user))

    def finish(self, user, score, ticket=None, **more):
        ticket = ticket or self.start(user, **{name: more[name] for name in more.keys() & {"dimensions", "build"}})
        self.assertIn("ticket", ticket)
        body = {"leaderboard": self.board, "user": user, "score": score, "run": ticket["ticket"],
                "attachment": base64.b64encode(b'{"moves":1}').decode(), **more}
        return self.node.ask("POST", "/v1/scores/update", body, key=player(user))

    def decide(self, outcome, verdict="accept"):
        return self.do(f"POST /runs/{outcome['run']}/verdict", {"verdict": verdict})

    def clock(self, to):
        self.do("POST /clock", to=to)
        self.node.catch_up("due_work")

    def state(self, **season):
        return self.do("GET /winners", **season)["state"]

    def top(self, **query):
        return self.scores(self.board, **query)


class Tickets(RunTest):
    def test_sundays_run_counts_in_its_week_and_on_its_level(self):
        self.begin(windows=DAYS, dimensions=TRACKS, runs=DAILY)
        alps = {"dimensions": {"track": "alps"}}
        self.submit(self.board, "bob", 100, **alps)
        ticket = self.start("ann", **alps)
        self.assertEqual(ticket["expires_at"], "2031-03-10T00:10:00Z")
        self.clock(MONDAY)
        self.node.restart(orderly=True)
        self.finish("ann", 900, ticket, **alps)
        for level in (None, "track:alps"):
            self.assertEqual(self.top(**LAST_WEEK, dimension=level), {"ann": 900, "bob": 100})
        self.assertEqual(self.state(**LAST_WEEK), "ended")
        self.clock("2031-03-10T00:11:00Z")
        self.assertEqual(self.state(**LAST_WEEK), "settled")

    def test_an_early_end_waits_for_the_tickets_that_were_issued(self):
        self.begin("2031-03-05T12:00:00Z", windows=DAYS, dimensions=TRACKS, runs=DAILY | {"recordings": "after_season"})
        alps, day = {"dimensions": {"track": "alps"}}, {"window": "day", "season": "2031-03-05"}
        self.finish("bob", 100, **alps)
        ticket = self.start("ann", **alps)
        self.do("POST /seasons/end", window="day")
        self.clock("2031-03-05T12:50:00Z")
        self.node.restart(orderly=True)
        self.assertEqual(self.node.on(self.board, "GET /entries/bob/attachment", key=player("ann"), **day)["code"], "recording_withheld")
        self.finish("ann", 900, ticket, **alps)
        for level in (None, "track:alps"):
            self.assertEqual(self.top(**day, dimension=level), {"ann": 900, "bob": 100})
        self.clock("2031-03-05T13:02:00Z")
        self.assertEqual(self.state(**day), "settled")

    def test_a_shorter_grace_waits_for_the_tickets_that_were_issued(self):
        self.begin(windows=DAYS, runs=DAILY)
        self.finish("bob", 100)
        ticket = self.start("ann")
        self.node.catch_up("feed")
        self.do(f"POST /replays/{self.do('POST /replays', {'windows': [DAYS[0] | {'grace': 0}, *WEEKS]})['id']}/adopt")
        self.node.catch_up("feed", "replays")
        self.clock(MONDAY)
        self.finish("ann", 900, ticket)
        for season in ({"window": "day", "season": "2031-03-09"}, LAST_WEEK):
            self.assertEqual(self.top(**season), {"ann": 900, "bob": 100})

    def test_the_only_run_of_a_week_opens_it(self):
        self.begin(windows=DAYS, runs=DAILY)
        ticket = self.start("ann")
        self.clock(MONDAY)
        self.finish("ann", 900, ticket)
        self.assertEqual(self.top(**LAST_WEEK), {"ann": 900})

    def test_the_offline_limit_does_not_make_a_ticket_late(self):
        self.configure(player_tokens={"offline_seconds_max": 0})
        self.addCleanup(self.configure, player_tokens={"offline_seconds_max": None})
        self.begin(windows=DAYS, runs=DAILY)
        ticket = self.start("ann")
        self.clock(MONDAY)
        self.finish("ann", 900, ticket)
        self.assertEqual(self.top(**LAST_WEEK), {"ann": 900})

    def test_a_seed_without_grace_gets_a_warning(self):
        made = self.node.ask("POST", "/v1/leaderboards", {"id": "hasty", "windows": WEEKS, "runs": DAILY})
        self.assertEqual([(each["field"], each["code"]) for each in made["warnings"]], [("windows[0].grace", "no_grace")])

    def test_a_ticket_holds_for_its_level_and_build(self):
        self.begin(dimensions=TRACKS, runs={"required": True})
        terms = {"dimensions": {"track": "alps"}, "build": "1"}
        ticket = self.start("ann", **terms)
        self.do("PATCH ", {"builds": {"refused": ["1"]}})
        self.assertEqual(self.start("bob", **terms)["code"], "build_refused")
        self.do("PUT /levels/alps", {"retired": True})
        self.assertEqual(self.finish("ann", 9, ticket, **terms | {"build": "2"})["code"], "run_invalid")
        self.assertTrue(self.finish("ann", 9, ticket, **terms)["accepted"])
        self.assertEqual(self.finish("ann", 9, {"ticket": "made-up"}, **terms)["code"], "run_invalid")

    def test_a_time_may_include_penalties(self):
        self.begin(columns=[{"type": "integer", "order": "asc", "format": "duration_ms"}], runs={"penalty_seconds": 3600})
        self.assertEqual([self.finish("ann", time).get("code") for time in (7_200_000, 3_600_000)], ["run_too_fast", None])

    def test_a_late_run_uses_the_attempt_of_its_own_day(self):
        self.begin(windows=DAYS, runs=DAILY, tournament={"attempts": 1, "cohort_size": 2})
        first, second = self.start("ann"), self.start("ann")
        self.clock(MONDAY)
        self.assertTrue(self.finish("ann", 5)["accepted"])
        self.assertEqual([self.finish("ann", 9, ticket).get("code") for ticket in (first, second)], [None, "no_attempts_left"])
        self.assertEqual(self.start("ann")["code"], "no_attempts_left")
        self.assertEqual([self.top(window="day", season=day, dimension="cohort:1") for day in ("previous", "current")],
                         [{"ann": 9}, {"ann": 5}])

    def test_starting_uses_the_only_attempt_and_a_retry_does_not(self):
        self.begin(windows=DAYS, runs=DAILY | {"attempt": "start"}, tournament={"attempts": 1})
        ticket = self.start("ann")
        self.assertEqual(self.start("ann"), ticket)
        self.do("POST /clock", seconds=40)
        self.node.restart(orderly=False)
        self.assertEqual(self.start("ann")["code"], "no_attempts_left")
        self.clock(MONDAY)
        today = self.start("ann")
        self.assertNotEqual(today["seed"], ticket["seed"])
        self.assertEqual([self.finish("ann", 9, each).get("code") for each in (ticket, today, today)], [None, None, "run_used"])
        self.assertEqual(self.start("ann")["code"], "no_attempts_left")

    def test_a_ticket_ends_with_the_time_to_play(self):
        self.begin("2031-03-09T00:50:00Z", windows=DAYS, runs=DAILY, tournament={"duration_seconds": 3600})
        self.assertEqual(self.start("ann")["expires_at"], "2031-03-09T01:00:00Z")
        self.clock("2031-03-09T01:01:00Z")
        self.assertEqual(self.start("ann")["code"], "tournament_closed")

    def test_the_options_are_refused_where_they_mean_nothing(self):
        for field, value in {"recordings": "after_season", "attempt": "start", "dimension": "track", "penalty_seconds": -1}.items():
            refusal = self.node.ask("POST", "/v1/leaderboards", {"id": "odd", "dimensions": TRACKS, "runs": {field: value}})
            self.assertEqual([each["field"] for each in refusal["errors"]], [f"runs.{field}"])


class Waiting(RunTest):
    def test_a_run_has_its_ranks_before_and_after_its_verdict(self):
        self.begin(windows=WEEKS, dimensions=TRACKS, runs=VERIFY)
        self.submit(self.board, "bob", 50, dimensions={"track": "bay"})
        pending = self.finish("ann", 9, dimensions={"track": "alps"})

        def ranks(outcome):
            (level,) = outcome["levels"]
            return [(each["accepted"], each["rank"]) for each in (*outcome["windows"], level, *level["windows"])]

        for outcome in (pending, self.do(f"GET /runs/{pending['run']}")):
            self.assertEqual(ranks(outcome), [(False, 2), (False, 1), (False, 1)])
        self.submit(self.board, "cid", 20, dimensions={"track": "alps"})
        self.assertEqual(ranks(self.decide(pending)), [(True, 3), (True, 2), (True, 2)])

    def test_mondays_changes_do_not_reach_sundays_run(self):
        self.begin(windows=WEEKS, dimensions=[*TRACKS, "clan"], groups=[{"dimension": "clan"}], runs=VERIFY)
        self.do("PUT /memberships/ann", group="owls")
        pending = self.finish("ann", 9, dimensions={"track": "alps"}, build="1")
        self.clock(MONDAY)
        self.do("PUT /memberships/ann", group="bees")
        self.do("PUT /levels/alps", {"retired": True, "min": 100})
        self.do("PATCH ", {"builds": {"refused": ["1"]}, "columns": [self.do("GET ")["columns"][0] | {"min": 100}]})
        self.assertEqual(self.decide(pending)["state"], "accepted")
        self.assertEqual(self.top(**LAST_WEEK, dimension="track:alps"), {"ann": 9})
        self.assertEqual([self.top(**LAST_WEEK, ranking="clans"), self.top(ranking="clans")], [{"owls": 9}, {"bees": 9}])

    def test_a_banned_players_run_holds_no_season(self):
        self.begin(windows=WEEKS, runs=VERIFY)
        for user in ("local", "global"):
            self.finish(user, 9)
        self.clock(MONDAY)
        self.do("PUT /hidden/local")
        self.node.catch_up("due_work")
        self.assertEqual(self.state(**LAST_WEEK), "ended")
        self.assertNotIn("code", self.node.ask("PUT", "/v1/hidden/global"))
        self.node.catch_up("due_work")
        self.assertEqual(self.state(**LAST_WEEK), "settled")

    def test_a_season_waits_for_a_player_under_review_until_they_are_banned(self):
        self.begin(windows=WEEKS, runs=VERIFY)
        self.do("PUT /rules", {"rules": [{"rule": "beyond", "score": 100, "then": "hide"}]})
        self.play(eve=200)
        self.finish("eve", 300)
        self.clock(MONDAY)
        self.assertEqual(self.state(**LAST_WEEK), "ended")
        self.do("PUT /hidden/eve")
        self.node.catch_up("due_work")
        self.assertEqual(self.state(**LAST_WEEK), "settled")

    def test_a_rejected_run_and_a_banned_player_hold_no_seat(self):
        self.begin(windows=WEEKS, runs=VERIFY, tournament={"capacity": 1, "attempts": 2})
        self.do("PUT /bans/mal")
        self.finish("mal", 999)
        cheat = self.finish("eve", 999)
        self.assertEqual(self.node.on(self.board, "POST /runs", {"user": "ann"})["code"], "tournament_full")
        self.decide(cheat, "reject")
        self.decide(self.finish("ann", 9))
        self.assertEqual(self.node.on(self.board, "POST /runs", {"user": "eve"})["code"], "tournament_full")
        self.assertEqual(self.do("GET /tournament", user="eve")["me"]["attempts_left"], 1)


class LateVerdicts(RunTest):
    """Neither the time nor the order of verdicts shows in the result."""

    def join(self, clan):
        self.do("PUT /memberships/ann", group=clan)

    def begin_clans(self, switching):
        self.begin(windows=WEEKS, dimensions=["clan"], groups=[{"dimension": "clan", "switching": switching}], runs=VERIFY)

    def test_a_run_follows_a_change_of_clan_until_its_season_ends(self):
        self.begin_clans("at_once")
        self.join("owls")
        pending = self.finish("ann", 9)
        self.join("bees")
        self.clock(MONDAY)
        self.submit(self.board, "ann", 1, dimensions={"clan": "cats"})
        self.node.restart(orderly=False)
        self.decide(pending)
        self.assertEqual([self.top(**LAST_WEEK, ranking="clans"), self.top(ranking="clans")], [{"bees": 9}, {"cats": 9}])

    def test_the_first_run_decides_the_clan_even_after_it_is_deleted(self):
        self.begin(windows=WEEKS, dimensions=["clan"], groups=[{"dimension": "clan", "switching": "next_season"}],
                   runs={"verify": {"by": "server", "top": "all", "wait_seconds": 30 * 86_400}})
        self.join("owls")
        first = self.finish("ann", 9)
        self.join("cats")
        second = self.finish("ann", 10)
        self.decide(first)
        self.clock("2031-03-20T00:00:00Z")
        self.decide(second)
        self.assertEqual(self.top(window="week", season="2031-W10", ranking="clans"), {"owls": 10})

    def test_a_rejection_falls_back_to_a_verified_run_of_a_build_that_is_still_allowed(self):
        self.begin(runs={"verify": {"top": 1}})
        self.decide(self.finish("ann", 5, build="2"))
        self.submit(self.board, "bob", 50)
        self.finish("ann", 9, build="2")
        self.do(f"POST /replays/{self.do('POST /replays', {'builds': {'refused': ['1']}})['id']}/adopt")
        self.node.catch_up("feed", "replays")
        self.decide({"run": self.do("GET /runs", state="unverified")["runs"][0]["id"]}, "reject")
        self.assertEqual(self.top(), {"bob": 50, "ann": 5})

    def test_a_waiting_re_ranking_learns_the_clan_of_an_accepted_run(self):
        self.begin_clans("next_season")
        pending = self.finish("ann", 9, dimensions={"clan": "cats"})
        self.submit(self.board, "ann", 20)
        replay = self.do("POST /replays", {"tie": "last"})
        self.node.catch_up("feed", "replays")
        self.decide(pending)
        self.do(f"POST /replays/{replay['id']}/adopt")
        self.node.catch_up("feed", "replays")
        self.assertEqual(self.top(window="week", ranking="clans"), {"cats": 20})

    def test_a_run_that_names_a_clan_takes_its_entry_along_after_the_end(self):
        self.begin_clans("at_once")
        self.submit(self.board, "ann", 1, dimensions={"clan": "owls"})
        first, second = self.finish("ann", 5), self.finish("ann", 9, dimensions={"clan": "bees"})
        self.clock(MONDAY)
        for each in (second, first):
            self.decide(each)
        self.assertEqual(self.top(**LAST_WEEK, ranking="clans"), {"bees": 9})

    def test_an_entry_stays_with_the_first_clan_of_its_first_run(self):
        self.begin_clans("next_season")
        first = self.finish("ann", 5)
        for clan in ("owls", "bees"):
            self.join(clan)
        for each in (self.finish("ann", 9), first):
            self.decide(each)
        self.assertEqual([self.top(window="week", ranking="clans"), self.top(ranking="clans")], [{"owls": 9}, {"bees": 9}])

    def test_runs_that_end_after_their_day_tie_in_the_order_of_their_arrival(self):
        users, alps = ["ann", "bob", "cid", "dan"], {"dimensions": {"track": "alps"}}
        for tie, expected in (("first", users), ("last", users[::-1])):
            self.board = f"overrun-{tie}"
            self.create(self.board, now=SUNDAY, tie=tie, windows=DAYS, dimensions=TRACKS, runs=DAILY | VERIFY)
            tickets = {user: self.start(user, **alps) for user in users}
            self.clock(MONDAY)
            runs = {user: self.finish(user, 9, tickets[user], **alps) for user in users}
            for user in ("cid", "dan", "ann"):
                self.decide(runs[user])
            self.assertEqual([each["rank"] for each in self.decide(runs["bob"])["windows"]], [expected.index("bob") + 1] * 2)
            self.node.restart(orderly=False)
            for query in ({}, LAST_WEEK, LAST_WEEK | {"dimension": "track:alps"}):
                self.assertEqual(list(self.top(**query)), expected, (tie, query))
                self.assertEqual(self.do("GET /entries/bob/attachment", **query), {"moves": 1})

    def test_a_tie_outlasts_the_week_for_which_a_decided_run_is_kept(self):
        self.begin(windows=DAYS, runs=DAILY | {"verify": VERIFY["verify"] | {"wait_seconds": 30 * 86_400}})
        tickets = {user: self.start(user) for user in ("ann", "bob")}
        self.clock(MONDAY)
        first, second = [self.finish(user, 9, ticket) for user, ticket in tickets.items()]
        self.decide(second)
        self.clock("2031-03-20T00:00:00Z")
        self.assertIsNone(self.do(f"GET /runs/{second['run']}").get("expires_at"))
        self.decide(first)
        self.assertEqual(list(self.top(**LAST_WEEK)), ["ann", "bob"])
        self.clock("2031-03-22T00:00:00Z")
        self.assertEqual(self.node.on(self.board, f"GET /runs/{second['run']}")["code"], "run_not_found")

    def test_the_later_of_two_runs_at_one_instant_is_the_latest(self):
        self.begin(windows=DAYS, columns=[{"operator": "latest"}], runs=DAILY | VERIFY)
        tickets = [self.start("ann"), self.start("ann")]
        self.clock(MONDAY)
        for each in [self.finish("ann", score, ticket) for score, ticket in zip((9, 5), tickets)][::-1]:
            self.decide(each)
        self.assertEqual(self.top(**LAST_WEEK), {"ann": 5})

    def test_a_run_of_a_cleared_level_keeps_its_seat_like_a_cleared_entry(self):
        self.begin(windows=WEEKS, dimensions=TRACKS, runs=VERIFY, tournament={"capacity": 2})
        alps = {"dimensions": {"track": "alps"}}
        self.submit(self.board, "bob", 5, **alps)
        pending = self.finish("ann", 9, **alps)
        self.do("POST /levels/alps/clear")
        self.assertEqual(self.decide(pending)["state"], "expired")
        self.assertEqual(self.node.on(self.board, "POST /runs", {"user": "cid", **alps})["code"], "tournament_full")

    def test_a_run_of_a_cleared_level_keeps_nobody_out_of_the_next_league(self):
        self.begin(windows=DAYS, dimensions=TRACKS, runs=VERIFY, tournament={"cohort_size": 2, "leagues": {"names": ["tin", "gold"]}})
        alps = {"dimensions": {"track": "alps"}}
        self.submit(self.board, "bob", 5, **alps)
        self.finish("ann", 9, **alps)
        self.do("POST /levels/alps/clear")
        self.clock(MONDAY)
        self.assertTrue(self.finish("ann", 9, **alps).get("pending"))


class Corrections(RunTest):
    def setUp(self):
        super().setUp()
        self.begin(dimensions=TRACKS, runs={"verify": {"top": 1}})
        for track in ("alps", "bay"):
            self.submit(self.board, "bob", 99, dimensions={"track": track})

    def enter(self, score, track):
        self.finish("ann", score, dimensions={"track": track})
        return {"run": self.do("GET /runs", state="unverified")["runs"][-1]["id"]}

    def test_a_rejection_falls_back_to_a_corrected_level(self):
        self.submit(self.board, "ann", 30, dimensions={"track": "alps"})
        entered = self.enter(50, "bay")
        self.submit(self.board, "ann", 10, dimensions={"track": "alps"}, operator="set")
        self.decide(entered, "reject")
        self.assertEqual(self.top(), {"bob": 99, "ann": 10})

    def test_an_undone_clear_leaves_an_entry_unverified_or_rejected(self):
        entered = self.enter(50, "bay")
        for state, top in (("unverified", {"bob": 99, "ann": 50}), ("rejected", {"bob": 99})):
            self.do("POST /levels/bay/clear")
            self.node.catch_up("due_work")
            if state == "rejected":
                self.decide(entered, "reject")
            self.do("POST /levels/bay/undo-clear")
            self.node.catch_up("due_work")
            self.assertEqual((self.do(f"GET /runs/{entered['run']}")["state"], self.top(dimension="track:bay")), (state, top))


class Reopening(RunTest):
    def reopen(self, **selection):
        return self.node.on(self.board, "POST /runs/reopen", selection)

    def pending(self):
        return [each["user"] for each in self.do("GET /runs")["runs"]]

    def test_a_build_is_checked_again_with_its_recordings(self):
        self.begin("2031-03-05T12:00:00Z", windows=DAYS, runs=VERIFY)
        runs = {f"p{number}": self.finish(f"p{number}", number, build="2") for number in range(70)}
        other, judged = self.finish("old", 1, build="1"), self.finish("eve", 999, build="2")
        self.decide(judged, "review")
        for each in (*runs.values(), other, judged):
            self.decide(each, "reject")
        self.clock("2031-03-06T12:00:00Z")
        self.node.restart(orderly=True)
        self.assertEqual(self.reopen(build="2", until="2031-03-05T00:00:00Z"), {"reopened": 0, "late": 0})
        self.assertEqual(self.reopen(build="2"), {"reopened": 70, "late": 70})
        self.assertEqual(self.pending(), list(runs))
        self.assertEqual(self.do(f"GET /runs/{runs['p7']['run']}/attachment"), {"moves": 1})
        self.assertEqual([each.get("late") for each in self.decide(runs["p7"])["windows"]], [True, None])
        self.assertEqual((self.top(window="week"), self.do("GET /entries/p7/attachment")), ({"p7": 7}, {"moves": 1}))
        self.assertEqual(self.reopen(run=runs["p7"]["run"])["code"], "run_decided")
        self.assertEqual(self.reopen(run=judged["run"], by="moderator")["reopened"], 1)
        self.assertEqual(self.do(f"GET /runs/{judged['run']}", key=player("eve"))["state"], "review")

    def test_an_expired_run_can_be_reopened_for_seven_days(self):
        self.begin(runs={"verify": {"wait_seconds": 60}})
        pending = self.finish("ann", 9)
        self.clock(MONDAY)
        self.assertEqual((self.pending(), self.reopen()["reopened"], self.pending()), ([], 1, ["ann"]))
        self.clock("2031-03-10T01:00:00Z")
        self.clock("2031-03-17T02:00:00Z")
        self.assertEqual(self.reopen(run=pending["run"])["code"], "run_not_found")

    def test_reopening_undoes_no_clear(self):
        self.begin(dimensions=TRACKS, runs={"verify": {"top": 1}})
        self.submit(self.board, "bob", 5, dimensions={"track": "alps"})
        pending = self.finish("ann", 9, dimensions={"track": "alps"})
        self.finish("cid", 1, dimensions={"track": "alps"})
        runs = [pending, {"run": self.do("GET /runs", state="unverified")["runs"][0]["id"]}]
        for each in runs:
            self.decide(each, "reject")
        self.do("POST /levels/alps/clear")
        self.assertEqual([self.reopen()["reopened"], *(self.reopen(run=each["run"])["code"] for each in runs)], [0, *["level_cleared"] * 2])

    def enter_and_reject(self, at):
        """An unverified score of Ann's, without a ticket that would limit its time."""
        body = {"leaderboard": self.board, "user": "ann", "score": 9, "at": at, "dimensions": {"track": "alps"}}
        self.assertTrue(self.node.ask("POST", "/v1/scores/update", body, key=player("ann"))["accepted"])
        entered = {"run": self.do("GET /runs", state="unverified")["runs"][0]["id"]}
        self.decide(entered, "reject")
        return entered

    def begin_below_the_top(self):
        self.begin("2031-03-05T12:00:00Z", dimensions=TRACKS, runs={"verify": {"top": 1}})
        for user, score in (("bob", 50), ("ann", 1)):
            self.submit(self.board, user, score, dimensions={"track": "alps"})

    def test_a_clear_reaches_an_entered_run_that_is_dated_after_it(self):
        self.begin_below_the_top()
        entered = self.enter_and_reject("2031-03-05T12:04:00Z")
        self.do("POST /levels/alps/clear")
        self.assertEqual(self.reopen(**entered).get("code"), "level_cleared")

    def test_a_removal_spares_a_later_run_that_is_dated_before_it(self):
        self.begin_below_the_top()
        self.do("DELETE /entries/ann", ranking="track:alps")
        self.assertEqual(self.reopen(**self.enter_and_reject("2031-03-05T11:58:00Z")).get("reopened"), 1)

    def test_a_re_ranking_spares_a_later_run_that_is_dated_before_it(self):
        self.begin_below_the_top()
        self.do(f"POST /replays/{self.do('POST /replays', {'without_users': ['ann']})['id']}/adopt")
        self.node.catch_up("feed", "replays")
        self.assertEqual(self.top(), {"bob": 50})
        self.assertEqual(self.reopen(**self.enter_and_reject("2031-03-05T11:58:00Z")).get("reopened"), 1)

    def test_a_rejected_entry_returns(self):
        self.begin(runs={"verify": {"top": 1}})
        self.play(bob=50)
        self.finish("ann", 9)
        entered = {"run": self.do("GET /runs", state="unverified")["runs"][0]["id"]}
        self.decide(entered, "reject")
        self.reopen()
        self.decide(entered)
        self.assertEqual(self.top(), {"bob": 50, "ann": 9})

    def test_a_selection_is_checked(self):
        self.begin(runs=VERIFY)
        for selection in ({"run": "x"}, {"build": ""}, {"from": "today"}, {"from": MONDAY, "until": SUNDAY}, {"by": "me"}, {"all": True}):
            self.assertEqual(self.reopen(**selection)["status"], 422, selection)
        self.assertEqual(self.node.on(self.board, "POST /runs/reopen", {}, key=player("ann"))["code"], "missing_scope")


class Recordings(RunTest):
    def recording(self, reader=None, **query):
        return self.node.on(self.board, "GET /entries/ann/attachment", key=reader, **query).get("code")

    def origin(self, **query):
        return [(each.get("seed"), each.get("build")) for each in self.do("GET /top", key=player("bob"), **query)["entries"]]

    def test_a_recording_and_its_seed_are_withheld_while_the_seed_is_in_play(self):
        self.begin(windows=DAYS, dimensions=TRACKS, runs=DAILY | VERIFY | {"recordings": "after_season"})
        terms = {"dimensions": {"track": "alps"}, "build": "1.5"}
        ticket = self.start("ann", **terms)
        self.decide(self.finish("ann", 9, ticket, **terms))
        readers = [player("bob"), self.node.make_key("play", "publishable"), player("ann"), None]
        for time, code, seed in ((MONDAY, "recording_withheld", None), ("2031-03-10T00:11:00Z", None, ticket["seed"])):
            self.clock(time)
            for query in ({}, LAST_WEEK, {"dimension": "track:alps"}):
                self.assertEqual([self.recording(each, **query) for each in readers], [code, code, None, None], query)
                self.assertEqual(self.origin(**query), [(seed, "1.5")])
        for orderly in (False, True):
            self.node.restart(orderly=orderly)
            self.assertEqual(self.do("GET /rank/ann")["seed"], ticket["seed"])

    def test_recordings_expire_without_their_entries(self):
        self.begin(windows=DAYS, dimensions=TRACKS, runs=DAILY)
        alps = {"dimensions": {"track": "alps"}}
        self.finish("ann", 9, **alps)
        self.clock("2031-03-12T12:00:00Z")
        self.finish("ann", 5, **alps)
        self.do("PATCH ", {"expire": {"attachment_days": 3}})
        old = [{}, LAST_WEEK, {"dimension": "track:alps"}, LAST_WEEK | {"dimension": "track:alps"}]
        for time, code in (("2031-03-12T13:00:00Z", None), ("2031-03-13T12:00:00Z", "attachment_not_found")):
            self.clock(time)
            self.assertEqual([self.recording(**query) for query in old], [code] * 4)
        for orderly in (False, True):
            self.node.restart(orderly=orderly)
            self.assertEqual([(self.recording(**query), self.top(**query)) for query in old], [("attachment_not_found", {"ann": 9})] * 4)
            self.assertIsNone(self.recording(window="week"))

    def test_a_week_adds_each_days_best(self):
        self.begin("2031-03-08T12:00:00Z", windows=DAYS, dimensions=[{"name": "date", "of": "run"}, "country"],
                   standings={"levels_first": False}, runs=DAILY | {"dimension": "date"})
        for user, score in (("ann", 10), ("ann", 30), ("ann", 20), ("bob", 100)):
            self.finish(user, score, dimensions={"country": "no"})
        self.assertEqual(self.start("ann", dimensions={"date": "2031-03-09"})["status"], 422)
        self.clock(SUNDAY)
        ticket = self.start("ann")
        self.clock(MONDAY)
        moved = ticket["ticket"].partition(".")[0] + "." + self.start("ann")["ticket"].partition(".")[2]
        self.assertEqual(self.finish("ann", 7, {"ticket": moved})["code"], "run_invalid")
        self.assertEqual([each["value"] for each in self.finish("ann", 7, ticket)["levels"]], ["2031-03-09"])
        entries = self.do("GET /top", **LAST_WEEK, ranking="main")["entries"]
        self.assertEqual([(each["user"], each["scores"]) for each in entries], [("bob", [100, 1]), ("ann", [37, 2])])
