"""Results of closed seasons: kept places, holds, upgrades, minimum scores and stable event ids."""

import itertools
import json
import random
import shutil
import subprocess
from typing import Any

from laureld import PROGRAMS, Document
from restartable import DAY, BoardTest
from waiting import PATIENCE, eventually

DAYS: Document = {"now": "2031-03-03T12:00:00Z", "windows": [{"name": "day", "every": "day"}]}
MEDALS = [{"name": "gold", "rank": 1, "prize": {"coins": 9}}, {"name": "silver", "rank": 2}]
LEAGUES = {"names": ["tin", "iron", "steel"], "promote": 1, "demote": 1}


class Results(BoardTest):
    def start(self, board: str, **definition: Any) -> None:
        self.board = board
        self.create(board, **{**DAYS, "rewards": MEDALS, **definition})

    def league(self, user: str) -> str:
        return str(self.do("GET /tournament", user=user)["me"]["league"])

    def hide_beyond(self, score: int) -> None:
        self.do("PUT /rules", {"rules": [{"rule": "beyond", "score": score, "then": "hide"}]})

    def decide(self, user: str, decision: str) -> None:
        (review,) = self.node.ask("GET", f"/v1/reviews?leaderboard={self.board}&user={user}")["reviews"]
        self.assertNotIn("code", self.node.ask("POST", f"/v1/reviews/{review['id']}", {"decision": decision}))

    def events(self, kind: str, count: int = 1) -> list[Document]:
        self.node.catch_up("due_work", "feed")
        found = list(self.node.ask("GET", f"/v1/events?leaderboard={self.board}&type={kind}")["events"])
        self.assertGreaterEqual(len(found), count)
        return found

    def announced(self) -> tuple[str, list[tuple[str, str | None]]]:
        (event,) = self.events("season.settled")
        return event["data"]["settled_by"], [(place["user"], place["reward"]) for place in event["data"]["first"]]

    def audit(self, action: str) -> list[str]:
        entries = self.node.administer("GET", "/audit?limit=500", {})["items"]
        return [entry["target"] for entry in entries if entry["action"] == action and f"/{self.board}/" in entry["target"]]

    def laurel(self, command: str) -> str:
        (self.node.folder / "play.key").write_text(self.node.key)
        options = f"--window day --season {DAY['season']} --http http://127.0.0.1:{self.node.port} --key @play.key"
        arguments = f"{command} {options}".split()
        return subprocess.check_output([PROGRAMS / "laurel", *arguments], cwd=self.node.folder, text=True, timeout=PATIENCE)

    def test_the_cli_points_out_a_wrong_season_and_outdated_prizes(self) -> None:
        def laurel(command: str) -> subprocess.CompletedProcess[str]:
            arguments = f"{command} --http http://127.0.0.1:{self.node.port} --key @play.key".split()
            return subprocess.run([PROGRAMS / "laurel", *arguments], cwd=self.node.folder, text=True, timeout=PATIENCE,
                                  capture_output=True, check=False)

        (self.node.folder / "play.key").write_text(self.node.key)
        self.start("slips", hold_claims="confirmation")
        self.play(ann=50)
        self.next_day()
        wrong = laurel("results confirm slips --window day --season 2031-03-02")
        self.assertNotEqual(wrong.returncode, 0)
        self.assertIn(DAY["season"], wrong.stderr)
        (self.node.folder / "boards.json").write_text(laurel("boards export").stdout)
        self.assertNotIn("also changes", laurel("replays start slips boards.json").stderr)
        self.do("PATCH ", {"rewards": [{"name": "crown", "rank": 1}]})
        self.assertRegex(laurel("replays start slips boards.json").stderr, "also changes rewards from .*crown.* to .*gold")

    def test_an_erased_winner_keeps_the_place_unless_banned(self) -> None:
        self.start("erased")
        self.play(eve=90, ann=50, bob=40, cid=30)
        self.next_day()
        self.do("PUT /hidden/eve")
        self.assertEqual(self.claim("ann"), "gold")
        self.erase("eve")
        self.erase("ann")
        self.submit("erased", "ann", 99, at="2031-03-03T13:00:00Z")
        self.assertEqual([self.claim(user) for user in ("ann", "bob", "cid")], ["no_reward", "silver", "no_reward"])
        self.assertEqual(self.scores("erased", **DAY), {"bob": 40, "cid": 30})
        self.node.catch_up("feed", "retention")
        self.assertEqual(self.announced(), ("closing", [("bob", None), ("cid", None)]))

    def test_erasures_change_no_other_place_under_any_tie_rule(self) -> None:
        """Each leaderboard has a control, where the same players are removed but nobody is erased."""
        chance, ties = random.Random(52), ("first", "last", "member", "shared_with_gap", "shared_dense")
        scores = {f"p{number:02}": chance.randrange(6) for number in chance.sample(range(16), 16)}
        erased, removed = list(scores)[::3], list(scores)[1::6]
        for tie in ties:
            for suffix in ("", "-control"):
                self.start(tie + suffix, tie=tie, rewards=[*MEDALS, {"name": "half", "percent": 50}])
                updates = [{"leaderboard": self.board, "user": user + suffix, "score": score, "metadata": {"n": 1}}
                           for user, score in scores.items()]
                self.node.ask("POST", "/v1/scores/update", {"updates": updates})
                self.next_day()
        for half in (erased[:3], erased[3:]):
            for user in half:
                self.erase(user)
            self.node.restart(orderly=half == erased[:3])
        for tie in ties:
            found = []
            for suffix in ("", "-control"):
                self.board = tie + suffix
                for user in removed:
                    self.do(f"DELETE /entries/{user}{suffix}")
                found.append([(place["user"][:3], place["rank"], place["reward"]) for place in self.do("GET /result", **DAY)["places"]])
            self.assertEqual(len(found[1]), 13)
            self.assertEqual(found[0], [place for place in found[1] if place[0] not in erased], tie)

    def test_new_rules_keep_a_tie_by_name_with_erased_players_in_its_order(self) -> None:
        for seed in range(4):
            users = [f"{letter}-tied{seed}" for letter in "abcdefgh"]
            self.start(f"nameless{seed}", tie="member", rewards=[{"name": "medal", "rank": 8}])
            self.play(**dict.fromkeys(random.Random(seed).sample(users, 8), 5))
            self.next_day()
            for user in users[1::3]:
                self.erase(user)
            changes = {"columns": [{"name": "score", "operator": "sum"}], "closed_results": True}
            path = f"/replays/{self.do('POST /replays', changes)['id']}"
            self.node.catch_up("feed", "replays")
            self.assertNotIn("code", self.do(f"POST {path}/adopt"))
            self.node.catch_up("feed", "replays")
            self.assertEqual(self.do(f"GET {path}")["state"], "adopted")
            self.assertEqual([(place["user"][0], place["rank"]) for place in self.do("GET /result", **DAY)["places"]],
                             [("a", 1), ("c", 3), ("d", 4), ("f", 6), ("g", 7)])

    def test_a_review_from_after_the_closing_is_erased_even_during_a_replay(self) -> None:
        self.start("drafted", dimensions=["clan"], groups=[{"dimension": "clan"}])
        self.play(eve=9, ann=5)
        self.next_day()
        self.hide_beyond(500)
        self.play(eve=999)
        path = f"/replays/{self.do('POST /replays', {'without_users': ['ann']})['id']}"
        self.node.catch_up("feed", "replays")
        self.assertEqual(self.do(f"GET {path}")["state"], "ready")
        self.erase("eve")
        self.assertEqual(self.node.ask("GET", "/v1/reviews?leaderboard=drafted")["reviews"], [])

    def test_a_backfill_remembers_which_reviews_came_before_its_closing(self) -> None:
        def total() -> float:
            return float(self.do("GET /groups/owls", window="day", season="2031-03-01")["score"])

        self.start("imported", dimensions=["clan"], groups=[{"dimension": "clan"}])
        self.hide_beyond(500)
        for user, score in {"eve": 999, "ann": 5, "bob": 2}.items():
            self.submit("imported", user, score, at="2031-03-01T12:00:00Z", dimensions={"clan": "owls"})
        self.assertEqual(total(), 7)
        self.do("POST /clock", seconds=2 * 86400)
        self.play(bob=999)
        self.assertEqual(total(), 7)
        self.erase("eve")
        self.assertEqual(total(), 7)

    def test_a_strike_and_a_replay_keep_the_order_of_names_around_an_erased_one(self) -> None:
        self.start("names", tie="member")
        self.play(eve=9, bob=5, dan=5, cid=5, ann=5)
        self.play(ann=7)
        self.next_day()
        self.erase("cid")
        self.node.catch_up("feed")
        (cheat,) = (score["id"] for score in self.do("GET /scores/ann")["scores"] if score["score"] == 7)
        self.do(f"PUT /strikes/{cheat}")
        self.assertEqual(self.ranks(), {"eve": 1, "ann": 2, "bob": 3, "dan": 5})
        path = f"/replays/{self.do('POST /replays', {'without_users': ['eve']})['id']}"
        self.node.catch_up("feed", "replays")
        self.assertEqual(self.do(f"GET {path}")["state"], "ready")
        self.do(f"POST {path}/adopt")
        self.node.catch_up("feed", "replays")
        self.assertEqual(self.do(f"GET {path}")["state"], "adopted")
        self.assertEqual(self.ranks(), {"ann": 1, "bob": 2, "dan": 4})
        self.node.restart(orderly=False)
        self.assertEqual(self.ranks(), {"ann": 1, "bob": 2, "dan": 4})

    def test_an_erasure_neither_promotes_nor_saves_anybody(self) -> None:
        self.start("tiers", tournament={"cohort_size": 3, "leagues": {**LEAGUES, "promote": 3}})
        self.play(ann=3, bob=2, cid=1)
        self.next_day()
        self.do("PATCH ", {"tournament": {"leagues": {"promote": 1}}})
        self.play(ann=3, bob=2, cid=1)
        self.next_day()
        self.erase("ann")
        self.assertEqual([self.league("bob"), self.league("cid")], ["iron", "tin"])
        places = self.do("GET /result", window="day")["places"]
        self.assertEqual([(place["rank"], place["league"], place["next_league"]) for place in places],
                         [(2, "iron", "iron"), (3, "iron", "tin")])
        self.assertEqual(self.do("GET /result", **DAY)["rules"]["leagues"]["promote"], 3)

    def test_a_season_without_leagues_promotes_nobody(self) -> None:
        self.start("added", tournament={"cohort_size": 3})
        for _ in range(2):
            self.play(ann=3, bob=2)
            self.next_day()
            self.do("PATCH ", {"tournament": {"leagues": LEAGUES}})
            self.assertEqual(self.league("ann"), "tin")
            self.play(ann=3, bob=2)
            self.next_day()
            self.assertEqual(self.league("ann"), "iron")
            self.do("PATCH ", {"tournament": {"leagues": None}})

    def test_a_strike_reaches_the_seasons_of_a_removed_window(self) -> None:
        """An entry that stayed behind would outlive its member, and pass to the next new player."""
        windows = [*DAYS["windows"], {"name": "month", "every": "month"}]
        self.start("returning", windows=windows, rewards=[], expire={"idle_days": 60, "seasons_kept": 1})
        self.play(eve=90, ann=1)
        self.do("PATCH ", {"windows": windows[:1]})
        self.node.catch_up("feed")
        (cheat,) = self.do("GET /scores/eve")["scores"]
        self.do(f"PUT /strikes/{cheat['id']}")
        for _ in range(3):
            self.next_day()
            self.play(ann=1)
        self.play(zed=1)
        self.do("PATCH ", {"windows": windows})
        self.assertEqual(self.scores("returning", window="month"), {"ann": 1})

    def test_kept_places_follow_the_cause_of_a_hiding(self) -> None:
        def rank() -> int:
            return int(self.do("GET /result", user="bob", **DAY)["places"][0]["rank"])

        self.start("causes")
        self.hide_beyond(500)
        self.play(eve=900, ann=50, bob=40)
        (early,) = self.node.ask("GET", "/v1/reviews?leaderboard=causes")["reviews"]
        self.next_day()
        self.play(eve=901, ann=600)
        self.assertEqual(rank(), 2)
        self.do("PUT /hidden/ann")
        self.assertEqual(rank(), 1)
        self.node.ask("POST", f"/v1/reviews/{early['id']}", {"decision": "keep"})
        self.assertEqual(rank(), 2)

    def test_a_later_rule_frees_no_place_until_a_moderator_decides(self) -> None:
        self.start("later")
        self.hide_beyond(500)
        self.play(eve=900, ann=50, bob=40, cid=30)
        self.next_day()
        self.assertEqual(self.claim("ann"), "gold")
        self.play(ann=999)
        self.erase("eve")
        self.assertEqual([self.claim("bob", once="a"), self.claim("cid"), self.claim("bob", "upgrade")],
                         ["silver", "no_reward", "already_claimed"])

        self.decide("ann", "hide")
        (place,) = self.do("GET /result", user="bob", **DAY)["places"]
        self.assertEqual((place["reward"], place["claimed"]["reward"], place["upgradable"]), ("gold", "silver", True))
        self.assertEqual([self.claim("bob"), self.claim("cid", "upgrade")], ["already_claimed", "no_reward"])
        self.assertRegex(self.laurel("rewards upgrade later bob --idempotency-key b"), r"reward: +gold")
        self.node.restart(orderly=False)
        self.assertEqual([self.claim("bob", "upgrade", "b"), self.claim("bob", "upgrade", "c")], ["gold", "already_claimed"])
        self.assertEqual(self.claim("bob", once="a"), "silver")
        self.assertEqual([winner["reward"] for winner in self.do("GET /rewards", **DAY)["winners"]], ["gold", "silver"])
        self.assertEqual([event["data"]["replaces"]["reward"] for event in self.events("reward.upgraded")], ["silver"])
        self.assertEqual(self.audit("player.upgrade-reward"), ["play/later/bob"])
        (exported,) = [board for board in self.node.ask("GET", "/v1/users/bob/export")["leaderboards"] if board["id"] == "later"]
        self.assertEqual([claim["reward"] for claim in exported["claims"]], ["silver", "gold"])
        self.erase("bob")
        self.assertEqual(self.claim("bob", "upgrade", "b"), "no_reward")

    def test_claims_wait_for_the_reviews_of_their_season(self) -> None:
        self.start("reviewed", hold_claims="reviews")
        self.hide_beyond(500)
        self.play(eve=9999, ann=600, bob=40, cid=30)
        self.next_day()
        self.play(cid=700)
        self.assertEqual(self.do("GET /result", **DAY)["open_reviews"], 2)
        self.decide("eve", "hide")
        self.assertEqual((self.claim("bob"), self.do("GET /rewards", **DAY)["final"]), ("claims_held", False))
        # The season is on disk, and nobody asks for it.
        self.node.restart(orderly=True)
        self.decide("ann", "keep")
        self.assertEqual(self.announced(), ("reviews", [("ann", "gold"), ("bob", "silver")]))
        self.assertEqual([self.claim("ann"), self.claim("bob")], ["gold", "silver"])

    def test_a_hold_ends_when_the_reviewed_player_is_removed(self) -> None:
        self.start("removed", hold_claims="reviews")
        self.hide_beyond(500)
        self.play(eve=900, ann=50)
        self.next_day()
        self.do("DELETE /entries/eve")
        self.assertEqual(self.announced(), ("reviews", [("ann", "gold")]))

    def test_an_erasure_leaves_the_hold_and_the_decision_to_a_moderator(self) -> None:
        guest = self.node.ask("POST", "/v1/sessions", {}, key=self.node.make_key("play", "publishable"))
        cases = list(itertools.product((guest["user"], "eve"), ("note", "hide"), (False, True), ("keep", "hide")))
        for number, (user, reaction, is_banned, _) in enumerate(cases):
            self.start(f"gone-{number}", hold_claims="reviews")
            self.do("PUT /rules", {"rules": [{"rule": "beyond", "score": 500, "then": reaction}]})
            self.play(**{user: 900}, ann=50)
            self.next_day()
            if is_banned:
                self.do(f"PUT /hidden/{user}")
        self.erase("eve")
        self.assertNotIn("code", self.node.ask("DELETE", f"/v1/users/{guest['user']}", key=guest["token"]))
        for orderly in (False, True):
            self.node.restart(orderly=orderly)
        for number, (user, reaction, is_banned, decision) in enumerate(cases):
            self.board = f"gone-{number}"
            self.assertEqual(self.claim("ann"), "claims_held", number)
            (pseudonym,) = self.erased_places()
            self.erase(pseudonym)
            self.assertEqual(self.do("GET /result", **DAY)["open_reviews"], 1, number)
            self.assertEqual(self.ranks(), {"ann": 1 if is_banned or reaction == "hide" else 2}, number)
            self.assertNotIn(repr(user), str(self.node.ask("GET", f"/v1/reviews?leaderboard={self.board}")))
            self.decide(pseudonym, decision)
            self.assertEqual(self.claim("ann"), "gold" if is_banned or decision == "hide" else "silver", number)

    def test_a_ban_on_a_pseudonym_frees_its_place_until_it_is_lifted(self) -> None:
        def state() -> tuple[int | None, int, str]:
            return self.erased_places()[pseudonym], self.ranks()["ann"], self.do("GET /groups", **DAY)["groups"][0]["group"]

        variants: Document = {"freed": {"dimensions": ["clan", {"name": "car", "of": "run"}]},
                              "freed-cohort": {"dimensions": ["clan", "car"], "tournament": {"cohort_size": 2},
                                               "hold_claims": "confirmation"}}
        for board, definition in variants.items():
            self.start(board, groups=[{"dimension": "clan"}], **definition)
            for user, score, clan in (("eve", 900, "cheats"), ("ann", 50, "owls"), ("bob", 40, "owls")):
                self.submit(board, user, score, dimensions={"clan": clan, "car": "red"})
            self.next_day()
            self.erase("eve")
            self.erase("bob")
            pseudonym, other = self.erased_places()
            self.assertEqual(self.erased_places(cursor=self.do("GET /result/erased", limit=1, **DAY)["next"]),
                             {other: 3 if board == "freed" else 1})
            self.assertRegex(self.laurel(f"results erased {board}"), rf"1 +{pseudonym} +900")
            for scope in (f"/v1/leaderboards/{board}", "/v1"):
                self.node.ask("PUT", f"{scope}/hidden/{pseudonym}")
                self.assertEqual(state(), (None, 1, "owls"))
                self.node.ask("DELETE", f"{scope}/hidden/{pseudonym}")
                self.assertEqual(state(), (1, 2, "cheats"))
            self.assertEqual(self.scores(board, dimension="car:red", **DAY), {"ann": 50})
            self.assertEqual(self.audit("player.hide") + self.audit("player.show"), [f"play/{board}/{pseudonym}"] * 2)
        for option, rank in (("", None), ("--undo", 1)):
            self.assertEqual(json.loads(self.laurel(f"results free {board} {pseudonym} --json {option}"))["rank"], rank)
        with self.assertRaises(subprocess.CalledProcessError):
            self.laurel(f"results free {board} ann")

    def test_a_player_who_returns_has_no_link_to_their_pseudonym(self) -> None:
        self.start("twice")
        for _ in range(2):
            self.play(eve=900, ann=50)
            self.next_day()
            self.erase("eve")
        (first,), (second,) = self.erased_places(), self.erased_places(season="previous")
        for user in ("eve", second):
            self.do(f"PUT /hidden/{user}")
        self.assertEqual(self.erased_places() | self.erased_places(season="previous"), {first: 1, second: None})

    def test_a_held_season_keeps_the_rankings_of_its_run_dimensions(self) -> None:
        self.start("cars", hold_claims="confirmation", expire={"seasons_kept": 1}, dimensions=[{"name": "car", "of": "run"}])

        def total_after_a_day() -> int:
            self.submit("cars", "ann", 5, dimensions={"car": "red"})
            self.next_day()
            return int(self.do("GET /top", dimension="car:red", **DAY)["total"])

        self.assertEqual([total_after_a_day(), total_after_a_day()], [1, 1])
        self.do("POST /result/confirm", **DAY)
        self.assertEqual(total_after_a_day(), 0)

    def test_a_held_result_outlasts_new_rules_and_expiry_until_it_is_confirmed(self) -> None:
        self.start("held", hold_claims="confirmation", expire={"seasons_kept": 1})
        self.play(ann=50, bob=40)
        self.assertEqual(self.node.on("held", "POST /result/confirm", **DAY)["code"], "season_not_final")
        self.next_day()
        self.do("PATCH ", {"hold_claims": None, "rewards": None})
        self.play(bob=1)
        self.next_day()
        self.assertEqual((self.claim("ann"), self.do("GET /result", window="day")["held_seasons"]), ("claims_held", [DAY["season"]]))
        self.assertEqual(self.node.on("held", "POST /result/confirm", window="day", season="previous")["code"], "invalid_parameter")
        self.assertRegex(self.laurel("results show held"), r"(?s)state: +held.*ann +50 +gold")
        first = json.loads(self.laurel("results confirm held --json"))
        self.assertEqual(self.do("POST /result/confirm", **DAY)["settled_at"], first["settled_at"])
        self.assertEqual(self.audit("season.confirm"), ["play/held/day/2031-03-03"])
        self.assertEqual(self.announced(), ("moderator", [("ann", "gold"), ("bob", "silver")]))
        cursor = self.do("GET /result", limit=1, **DAY)["next"]
        self.assertEqual([place["user"] for place in self.do("GET /result", cursor=cursor, **DAY)["places"]], ["bob"])
        self.assertEqual(self.claim("ann"), "gold")

    def test_a_dropped_season_never_pays_again(self) -> None:
        self.start("dropped", expire={"seasons_kept": 1})
        self.play(ann=50)
        self.next_day()
        self.assertEqual(self.claim("ann"), "gold")
        self.play(ann=1)
        self.next_day()
        self.do("PATCH ", {"expire": None, "windows": [{"name": "day", "every": "day", "grace": 172800}]})
        self.assertNotIn("code", self.submit("dropped", "ann", 60, at="2031-03-03T13:00:00Z"))
        self.next_day()
        self.assertEqual(self.claim("ann"), "no_reward")

    def test_prizes_and_promotion_need_the_minimum_score(self) -> None:
        rewards = [{"name": "gold", "rank": 1, "min_score": 10}, {"name": "silver", "rank": 3, "min_score": 20}]
        self.start("least", columns=[{"name": "time", "type": "integer", "order": "asc"}], rewards=rewards,
                   tournament={"cohort_size": 3, "leagues": {**LEAGUES, "promote": 3, "min_score": 20}})
        self.play(ann=11, bob=20, cid=21)
        self.next_day()
        self.do("PATCH ", {"rewards": MEDALS, "tournament": {"leagues": {"min_score": None}}})
        self.assertEqual([(self.claim(user), self.league(user)) for user in ("ann", "bob", "cid")],
                         [("silver", "iron"), ("silver", "iron"), ("no_reward", "tin")])

    def test_a_tournament_pays_once_when_its_duration_ends(self) -> None:
        self.start("short", tournament={"duration_seconds": 13 * 3600, "close_after_duration": True, "cohort_size": 3, "leagues": LEAGUES})
        self.play(ann=50)
        self.do("PATCH ", {"tournament": {"duration_seconds": 14 * 3600}})
        self.do("POST /clock", to="2031-03-03T13:30:00Z")
        self.assertEqual(self.claim("ann"), "season_not_final")
        self.do("POST /clock", to="2031-03-03T13:59:59.700Z")
        eventually(lambda: self.do("GET /clock")["now"] >= "2031-03-03T14")
        self.assertEqual(self.announced(), ("closing", [("ann", "gold")]))
        self.assertEqual(self.claim("ann"), "gold")
        self.do("PATCH ", {"tournament": {"duration_seconds": 20 * 3600, "leagues": {"promote": 0}}})
        self.assertEqual(self.node.on("short", "POST /seasons/end", window="day")["code"], "unknown_season")
        self.assertEqual(self.submit("short", "bob", 90)["code"], "tournament_closed")
        self.assertEqual(self.node.on("short", "PUT /tournament/players/bob")["code"], "joining_closed")
        self.next_day()
        self.play(ann=1)
        self.assertEqual(self.league("ann"), "iron")

    def test_a_season_has_the_same_event_ids_after_a_restore(self) -> None:
        def close(count: int = 1) -> list[str]:
            self.next_day()
            return [self.events(kind, count)[-1]["id"] for kind in ("season.closed", "season.settled")]

        data, backup = self.node.folder / "laurel-data", self.node.folder / "backup"
        self.start("restored")
        self.play(ann=50)
        self.node.running.close()
        shutil.copytree(data, backup)
        self.node.start()
        self.play(bob=70)
        ids = close()
        self.node.running.close()
        shutil.rmtree(data)
        backup.rename(data)
        self.node.start()
        self.assertEqual(close(), ids)
        self.do("DELETE ")
        self.start("restored")
        self.play(ann=50)
        self.assertEqual(len({*ids, *close(2)}), 4)
