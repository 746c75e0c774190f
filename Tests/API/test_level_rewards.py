"""Rewards that are won on levels and in the overall standings."""

import json
import subprocess
from typing import Any

from fixtures.command import laurel
from laureld import PROGRAMS, Document
from restartable import DAY, BoardTest
from waiting import PATIENCE

MEDALS = [{"name": "gold", "rank": 1, "dimension": "track"}, {"name": "silver", "rank": 2, "dimension": "track"}]
CUPS = [{"name": "cup", "rank": 1, "standings": True}, {"name": "plate", "rank": 2, "standings": True}]
GAME: Document = {
    "windows": [{"name": "day", "every": "day"}], "dimensions": ["country", {"name": "track", "of": "run"}],
    "standings": {"dimension": "track", "by": "points", "points": [10, 6, 1]}, "rewards": MEDALS + CUPS}
OVERALL, OWN = "overall", "own"


def ranking(name: str) -> Document:
    return DAY | ({} if name == OWN else {"standings": "true"} if name == OVERALL else {"dimension": f"track:{name}"})


class LevelRewards(BoardTest):
    def start(self, board: str, **definition: Any) -> None:
        self.board = board
        self.create(board, now="2031-03-03T12:00:00Z", **GAME | definition)

    def race(self, *tracks: str, **scores: int) -> None:
        updates = [{"leaderboard": self.board, "user": user, "score": score, "dimensions": {"track": track}}
                   for track in tracks for user, score in scores.items()]
        self.assertNotIn('"code"', json.dumps(self.node.ask("POST", "/v1/scores/update", {"updates": updates})))

    def claims(self, where: str, users: str, verb: str = "claim", once: str | None = None) -> list[str]:
        answers = [self.node.on(self.board, f"POST /rewards/{user}/{verb}", once=once, **ranking(where)) for user in users.split()]
        return [answer.get("reward") or answer["code"] for answer in answers]

    def places(self, where: str) -> dict[str, int]:
        return {place["user"]: place["rank"] for place in self.do("GET /result", **ranking(where))["places"]}

    def events(self, kind: str, count: int) -> list[Document]:
        self.node.catch_up("due_work", "feed")
        found = self.node.ask("GET", f"/v1/events?leaderboard={self.board}&type={kind}&limit=1000")["events"]
        self.assertEqual((len(found), len({event["id"] for event in found})), (count, count))
        return [event["data"] for event in found]

    def back_up(self) -> None:
        laurel(self.node.folder, self.node.admin, "backup", self.board, "--no-verify")

    def restore(self) -> str:
        words = f"restore-part {self.board} --project play --leaderboard {self.board} --replace"
        return laurel(self.node.folder, self.node.admin, *words.split())

    def test_each_ranking_pays_once_and_has_its_own_events(self) -> None:
        yeti = {"name": "yeti", "rank": 1, "dimension": "track", "value": "alps"}
        self.start("once", rewards=[{"name": "star", "rank": 1}, yeti, *MEDALS, *CUPS])
        self.race("alps", amy=90, bob=80, cid=70)
        self.race("bay", bob=9, cid=8, amy=7)
        self.assertEqual(self.claims("bay", "bob"), ["season_not_final"])
        self.next_day()
        self.do("PATCH", {"rewards": []})
        self.assertEqual(self.claims("alps", "amy amy cid", once="k"), ["yeti", "yeti", "no_reward"])
        self.assertEqual(self.claims(OVERALL, "amy cid") + self.claims(OWN, "amy bob"), ["plate", "no_reward", "star", "no_reward"])
        self.assertEqual(self.claims("nowhere", "amy"), ["no_reward"])
        for orderly in (False, True):
            self.node.restart(orderly=orderly)
            self.assertEqual([self.claims(where, "amy")[0] for where in ("alps", OVERALL, OWN)], ["already_claimed"] * 3)
        self.assertEqual({each["value"]: [place["reward"] for place in each["first"]] for each in self.events("level.settled", 2)},
                         {"alps": ["yeti", "silver", None], "bay": ["gold", "silver", None]})
        self.assertEqual([(each["user"], each["scores"][0], each["reward"]) for each in self.events("standings.settled", 1)[0]["first"]],
                         [("bob", 16, "cup"), ("amy", 11, "plate"), ("cid", 7, None)])
        self.assertEqual(self.events("level.reward_claimed", 1)[0]["value"], "alps")
        self.assertTrue(self.events("standings.reward_claimed", 1)[0]["standings"])
        self.assertEqual(self.events("reward.claimed", 1)[0]["reward"], "star")
        exported = json.dumps(self.node.ask("GET", "/v1/users/amy/export"))
        self.assertEqual(exported.count('"season": "2031-03-03", "dimension": "track", "value": "alps", "reward": "yeti"'), 2)
        records = self.node.laureld.administer("GET", "/projects/play/export")
        self.assertCountEqual([each["reward"] for each in records if each["type"] == "winner" and each["leaderboard"] == "once"],
                              ["yeti", "silver", "gold", "silver", "cup", "plate"])
        words = f"rewards claim once bob --window day --season {DAY['season']} --http http://127.0.0.1:{self.node.port} --key @play.key"
        (self.node.folder / "play.key").write_text(self.node.key)
        for option, reward in (("--standings", "cup"), ("--dimension=track:bay", "gold")):
            command = [str(PROGRAMS / "laurel"), *words.split(), option]
            self.assertIn(reward, subprocess.check_output(command, cwd=self.node.folder, text=True, timeout=PATIENCE))

    def test_mistakes_are_refused(self) -> None:
        self.start("mistakes")
        wrong: list[Document] = [
            {"dimension": "country"}, {"value": "alps"}, {"dimension": "track", "value": ""}, {"dimension": "track", "standings": True},
            {"standings": True, "min_score": 1}]
        for change in [{"standings": None}, *({"rewards": [{"name": "a", "rank": 1, **each}]} for each in wrong)]:
            self.assertIn("rewards[", json.dumps(self.node.on(self.board, "PATCH", change)["errors"]), change)
        self.assertNotIn("warnings", self.do("PATCH", {"rewards": CUPS + MEDALS}))
        self.assertEqual(len(self.do("PATCH", {"rewards": [*MEDALS, MEDALS[0] | {"value": "alps"}]})["warnings"]), 1)
        self.assertEqual(self.node.on(self.board, "GET /rewards", dimension="country:NO", **DAY)["code"], "unknown_dimension")

    def test_a_hold_covers_many_levels_on_disk_and_keeps_their_season(self) -> None:
        self.start("held", hold_claims="confirmation", expire={"seasons_kept": 1})
        tracks = [f"t{number}" for number in range(80)]
        self.race(*tracks, eve=9, ann=5)
        for _ in range(2):
            self.next_day()
            self.race("t0", ann=1)
        self.node.catch_up("due_work")
        self.assertEqual(self.claims("t79", "eve") + self.claims(OVERALL, "eve"), ["claims_held"] * 2)
        self.do("PUT /hidden/eve")
        self.node.restart(orderly=True)
        self.do("POST /result/confirm", **DAY)
        self.node.restart(orderly=False)
        self.assertEqual(self.events("standings.settled", 1)[0]["first"][0]["scores"], [800, 80])
        self.assertEqual({each["value"]: each["first"][0]["user"] for each in self.events("level.settled", 80)},
                         dict.fromkeys(tracks, "ann"))
        self.assertEqual(self.claims("t0", "eve ann"), ["no_reward", "gold"])

    def test_a_player_who_expires_after_an_early_closing_keeps_their_place_on_every_level(self) -> None:
        self.start("early", windows=[{"name": "week", "every": "week"}], expire={"idle_days": 1},
                   tournament={"window": "week", "duration_seconds": 86400, "close_after_duration": True})
        self.race(*(f"t{number}" for number in range(80)), ann=5)
        self.do("POST /clock", to="2031-03-05T12:00:00Z")
        self.assertEqual(self.events("standings.settled", 1)[0]["first"][0]["scores"], [800, 80])

    def race_late(self, track: str) -> Document:
        score = {"leaderboard": self.board, "user": "bob", "score": 1, "dimensions": {"track": track}, "at": "2031-03-03T13:00:00Z"}
        return dict(self.node.ask("POST", "/v1/scores/update", score))

    def test_a_score_is_late_on_a_level_that_nobody_played_in_the_season(self) -> None:
        self.start("late")
        self.race("alps", ann=5)
        self.next_day()
        self.assertEqual([window["late"] for window in self.race_late("bay")["levels"][0]["windows"]], [True])

    def test_a_backdated_score_is_in_the_next_snapshot_of_its_level(self) -> None:
        self.start("backdated", windows=[{"name": "day", "every": "day", "snapshots": 2}], rewards=[])
        self.next_day()
        self.race_late("bay")
        self.next_day()
        self.assertEqual(self.do("GET /top", dimension="track:bay", window="day", season="2031-03-04")["total"], 1)

    def test_reviews_hold_a_level_and_later_ones_move_nobody(self) -> None:
        self.start("reviewed", hold_claims="reviews")
        self.do("PUT /rules", {"rules": [{"rule": "beyond", "score": 100, "then": "hide"}]})
        self.race("alps", eve=900, ann=9, bob=8)
        self.next_day()
        self.race("bay", ann=900)
        result = self.do("GET /result", **ranking("alps"))
        self.assertEqual((result["state"], result["open_reviews"]), ("held", 1))
        self.assertEqual([self.places("alps"), self.places(OVERALL)], [{"bob": 2}] * 2)
        (review,) = self.node.ask("GET", f"/v1/reviews?leaderboard={self.board}&user=eve")["reviews"]
        self.node.ask("POST", f"/v1/reviews/{review['id']}", {"decision": "keep"})
        (settled,) = self.events("level.settled", 1)
        self.assertEqual((settled["settled_by"], [place["rank"] for place in settled["first"]]), ("reviews", [1, 3]))

    def test_an_erased_winner_keeps_their_places_until_a_moderator_frees_them(self) -> None:
        self.start("erased")
        self.race("alps", "bay", ida=9, bob=8, cid=7)
        self.next_day()
        self.assertEqual(self.claims("alps", "ida") + self.claims(OVERALL, "ida"), ["gold", "cup"])
        self.events("standings.settled", 1)
        self.erase("ida")
        self.race("alps", ida=99)
        for orderly in (False, True):
            self.assertEqual([self.places("alps"), self.places(OVERALL)], [{"bob": 2, "cid": 3}] * 2)
            self.node.restart(orderly=orderly)
        self.assertEqual(self.claims("alps", "ida bob") + self.claims(OVERALL, "ida bob"), ["no_reward", "silver", "no_reward", "plate"])
        self.node.catch_up("feed", "retention")
        self.assertNotIn("ida", str(self.events("level.settled", 2) + self.events("standings.settled", 1)))
        (pseudonym,) = self.erased_places()
        self.assertEqual([self.erased_places(**ranking(where)) for where in ("bay", OVERALL)], [{pseudonym: 1}] * 2)
        self.do(f"PUT /hidden/{pseudonym}")
        self.assertEqual([self.erased_places(**ranking(where)) for where in ("bay", OVERALL)], [{pseudonym: None}] * 2)
        self.assertEqual(self.claims("alps", "bob bob", "upgrade") + self.claims("bay", "bob", "upgrade"),
                         ["gold", "already_claimed", "no_reward"])
        self.assertEqual(self.claims(OVERALL, "bob", "upgrade"), ["cup"])
        self.assertEqual([self.events(f"{kind}.reward_upgraded", 1)[0]["replaces"]["reward"] for kind in ("level", "standings")],
                         ["silver", "plate"])

    def test_levels_close_with_a_tournament_that_closes_early(self) -> None:
        self.start("brief", tournament={"duration_seconds": 14 * 3600, "close_after_duration": True})
        self.race(*(f"t{number}" for number in range(70)), joe=9, bob=8)
        self.do("POST /clock", seconds=3 * 3600)
        # Usually before the last levels have closed.
        self.do("DELETE")
        self.erase("joe")
        self.do("POST /undelete")
        self.assertEqual({each["first"][-1]["reward"] for each in self.events("level.settled", 70)}, {"silver"})
        self.node.restart(orderly=False)
        self.assertEqual(self.claims("t69", "bob") + self.claims(OVERALL, "bob"), ["silver", "plate"])

    def test_clearing_neither_loses_nor_repeats_a_prize(self) -> None:
        self.start("cleared")
        self.race("alps", ann=9, bob=8)
        self.next_day()
        self.assertEqual(self.claims("alps", "ann"), ["gold"])
        for request in ("POST /levels/alps/clear", "POST /clear"):
            self.do(request)
            self.submit(self.board, "cid", 99, dimensions={"track": "alps"}, at="2031-03-03T13:00:00Z")
            self.assertEqual(self.claims("alps", "cid") + self.claims(OVERALL, "cid"), ["no_reward"] * 2)
        self.do("POST /undo-clear", force="true")
        self.assertEqual(self.claims("alps", "ann bob") + self.claims(OVERALL, "ann"), ["already_claimed", "silver", "cup"])

    def test_an_undeleted_copy_does_not_pay_for_the_same_season(self) -> None:
        for user in ("ann", "bob"):
            self.start("copies")
            self.race("alps", **{user: 9})
            if user == "bob":
                self.next_day()
                self.assertEqual(self.claims("alps", user), ["gold"])
            self.do("DELETE")
        copies = self.node.ask("GET", "/v1/deleted-leaderboards")["leaderboards"]
        self.do("POST /undelete", deleted_at=min(each["deleted_at"] for each in copies if each["id"] == "copies"))
        self.next_day()
        self.assertEqual(self.claims("alps", "ann") + self.claims(OVERALL, "ann"), ["no_reward"] * 2)

    def test_a_partial_restore_keeps_later_claims_and_erasures(self) -> None:
        self.start("restored")
        self.race("alps", "bay", kim=9, bob=8, cid=7)
        self.back_up()
        self.next_day()
        self.assertEqual(self.claims("alps", "kim bob") + self.claims(OVERALL, "bob"), ["gold", "silver", "plate"])
        self.erase("kim")
        self.assertNotIn("Warning", self.restore())
        self.assertEqual(self.claims("alps", "bob cid") + self.claims(OVERALL, "bob cid"), ["already_claimed", "no_reward"] * 2)
        self.assertEqual(self.claims("bay", "bob"), ["silver"])
        self.events("level.reward_claimed", 2)
        self.events("level.settled", 2)

    def test_a_backup_that_lacks_only_a_level_record_pays_nothing(self) -> None:
        self.start("outdated")
        self.race("alps", ann=90, bob=80)
        self.race("bay", ann=5)
        self.back_up()
        self.race("bay", bob=6)
        self.next_day()
        self.assertIn("pays no more rewards", self.restore())
        self.assertEqual(self.claims("bay", "ann"), ["no_reward"])

    def test_a_backup_with_other_points_pays_nothing(self) -> None:
        self.start("repointed")
        self.race("alps", ann=9)
        self.back_up()
        self.do("PATCH", {"standings": {"points": [3, 2]}})
        self.next_day()
        self.assertIn("pays no more rewards", self.restore())

    def test_a_restore_does_not_return_a_paid_place_to_a_removed_player(self) -> None:
        for where, reward in (("alps", "gold"), (OVERALL, "cup")):
            self.start(f"removed-{where}")
            self.race("alps", eve=9, bob=8)
            self.next_day()
            self.back_up()
            self.do("DELETE /entries/eve")
            self.assertEqual(self.claims(where, "bob"), [reward])
            self.restore()
            self.assertEqual(self.claims(where, "eve bob"), ["no_reward", "already_claimed"])
