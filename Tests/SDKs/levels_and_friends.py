"""Levels, friends, circles and the inbox. test_rules runs these tests for each client except JavaScript, which has its own."""

import re
import time
from datetime import datetime
from typing import Any
from urllib.parse import quote

from laureld import Document
from sdk_driver import Driver
from stage import Stage

BOARD = "/v1/leaderboards/race"
BOB = "b/o b"
ALPS = "a&l ps"
ON_ALPS = f"track:{ALPS}"
NOON_MS = int(datetime.fromisoformat("2031-03-05T12:00:00Z").timestamp()) * 1000
HOUR_MS = 3_600_000
RALLY = {
    "columns": [{"type": "integer", "order": "asc"}], "dimensions": [{"name": "track", "of": "run"}], "standings": {"by": "sum"},
    "windows": [{"name": "weekly", "every": "week"}],
    "rewards": [{"name": "gold", "rank": 1, "dimension": "track", "prize": {"coins": 5}}, {"name": "cup", "rank": 1, "standings": True}]}


def in_snake_case(value: Any) -> Any:
    if isinstance(value, dict):
        return {re.sub(r"\B(?=[A-Z])", "_", name).lower().removeprefix("is_"): in_snake_case(each) for name, each in value.items()}
    return list(map(in_snake_case, value)) if isinstance(value, list) else value


def part(value: Any, shape: object) -> object:
    """The members that `shape` has. Godot has "" or 0 in place of None."""
    if isinstance(shape, dict) and isinstance(value, dict):
        return {name: part(value[name], each) for name, each in shape.items()}
    if isinstance(shape, list) and len(shape) == len(value):
        return list(map(part, value, shape))
    return (value or None) if shape is None else value


class Friends(Stage):
    client: str

    def start_rally(self, definition: Document = RALLY) -> None:
        self.enter_test_project()
        self.create("race", definition)
        self.ask("POST", f"{BOARD}/clock?to=2031-03-05T12:00:00Z")
        self.connect("guest", publishable_key=self.make_key("publishable"))
        self.me = self.driver.call("sign_in")["user"]

    def connect(self, store: str, **credential: str) -> None:
        self.driver = self.enterContext(Driver(self.client, {"url": self.proxy.url, "store": str(self.folder / store), **credential}))

    def lap(self, user: str, track: str, score: int, **more: str) -> None:
        self.ask("POST", f"{BOARD}/clock?seconds=1")
        body = {"leaderboard": "race", "user": user, "score": score, "dimensions": {"track": track}, **more}
        self.assertIn("rank", self.ask("POST", "/v1/scores/update", body))

    def typed(self, name: str, *arguments: str, gives: object = ..., error: str | None = None, **options: object) -> Any:
        """Calls a method, and returns the fields of its typed response."""
        answer = self.driver.call("typed", name=name, arguments=arguments, **options)
        self.assertEqual(answer.get("error"), error, answer)
        value = in_snake_case(answer.get("value"))
        if gives is not ...:
            self.assertEqual(part(value, gives), gives)
        return value

    def test_levels_have_outcomes_standings_and_rewards(self) -> None:
        self.start_rally()
        self.ask("PUT", f"{BOARD}/levels/{quote(ALPS)}", {"title": "The Alps", "min": 1})
        for user, track, score in [(BOB, ALPS, 80), (self.me, ALPS, 90), (self.me, "bay", 20), ("cid", "bay", 10)]:
            self.lap(user, track, score)
        level = {"dimension": "track", "value": ALPS}
        self.typed("submit", user=self.me, score="70", dimensions={"track": ALPS}, gives={"accepted": False, "levels": [level | {
            "accepted": True, "rank": 1, "previous_rank": 2, "scores": [70], "previous_scores": [90], "windows": [{"rank": 1}]}]})
        first = self.typed("levels", user=BOB, limit=1, gives={"by": "track", "levels": [
            {"value": ALPS, "title": "The Alps", "players": 2, "retired": False, "record": {"user": self.me}, "me": {"rank": 2}}]})
        self.typed("levels", user=BOB, cursor=first["next_cursor"], gives={"levels": [{"value": "bay", "me": None}], "next_cursor": None})
        self.typed("top", standings=True, gives={"entries": [{"scores": [90, 2]}, {"user": "cid"}, {"user": BOB}]})
        self.typed("top", ranking="main", gives={"ranking": "standings", "entries": [{"scores": [90, 2]}, {"user": "cid"}, {"user": BOB}]})
        self.driver.call("live", standings=True)
        self.driver.hear({"me": f"1 {self.me} 90,2"})

        self.ask("POST", f"{BOARD}/clock?seconds=604800")
        self.typed("levels", window="weekly", gives={"levels": [{"record": None}] * 2})
        gold: Document = level | {"reward": "gold", "prize": {"coins": 5}, "standings": False}
        cup: Document = {"reward": "cup", "standings": True, "value": None}
        self.typed("rewards", window="weekly", dimension=ON_ALPS, gives={"winners": [gold]})
        self.typed("rewards", window="weekly", standings=True, gives={"winners": [cup]})
        self.typed("rewards", window="weekly", ranking=ON_ALPS, gives={"winners": [gold]})
        inbox = self.typed("inbox", gives={"rewards": [{"leaderboard": "race", "season": "2031-W10", "rank": 1}] * 2})
        for item in reversed(inbox["rewards"]):
            self.typed("claim_reward", gives=cup if item["standings"] else gold)
        self.typed("inbox", gives={"rewards": []})
        self.connect("server", key=self.key)
        self.typed("result", window="weekly", dimension=ON_ALPS, gives={"places": [{"claimed": gold}, {"user": BOB}]})

    def test_levels_show_a_rival_and_standings_keep_their_fractions(self) -> None:
        self.start_rally(RALLY | {"standings": {"points": [25, 18], "levels": [{"value": "bay", "weight": 0.5}]}})
        for user, track, score in [(BOB, ALPS, 80), (self.me, ALPS, 90), (self.me, "bay", 20)]:
            self.lap(user, track, score)
        self.typed("levels", user=self.me, rival=BOB, gives={"levels": [
            {"me": {"rank": 2}, "rival": {"user": BOB, "rank": 1, "scores": [80]}}, {"me": {"rank": 1}, "rival": None}]})
        self.typed("levels", user=self.me, gives={"levels": [{"rival": None}] * 2})
        self.typed("top", ranking="standings", gives={"entries": [{"scores": [30.5, 2]}, {"scores": [25, 1]}]})
        self.driver.call("live", standings=True)
        self.driver.hear({"me": f"1 {self.me} 30.5,2"})

    def test_a_clan_s_reward_is_claimed_from_the_inbox(self) -> None:
        self.start_rally({
            "dimensions": ["clan"], "groups": [{"dimension": "clan"}], "windows": RALLY["windows"],
            "rewards": [{"name": "victory", "rank": 1, "ranking": "clans"}]})
        self.ask("PUT", f"{BOARD}/memberships/{self.me}?group=owls")
        self.submit("race", self.me, 5)
        self.ask("POST", f"{BOARD}/clock?seconds=604800")
        self.typed("inbox", gives={"rewards": [{"reward": "victory", "ranking_name": "clans"}]})
        self.typed("claim_reward", gives={"reward": "victory", "ranking": "clans"})
        self.typed("inbox", gives={"rewards": []})

    def test_levels_keep_their_laps_in_a_full_queue_and_refuse_outdated_ones(self) -> None:
        def enqueue(track: str, score: int, **more: int) -> Document:
            return self.driver.call("enqueue", user="ann", score=str(score), dimensions={"track": track}, **more)

        self.create("race", RALLY)
        self.connect("server", key=self.key)
        self.ask("PUT", f"{BOARD}/levels/old", {"retired": True})
        self.ask("PUT", f"{BOARD}/levels/new", {"min": 50})
        self.ask("POST", f"{BOARD}/levels/new/clear")
        enqueue("old", 60)
        enqueue("new", 60, at=1700000000000)
        enqueue("new", 40)
        enqueue("bay", 60)
        self.assertEqual(self.driver.call("flush")["count"], 0)
        refusals = [f"refused ann {code}" for code in ("level_retired", "level_cleared", "score_out_of_bounds")]
        self.assertEqual([each["event"] for each in self.driver.events], [*refusals, "sent ann"])

        enqueue("long", 90)
        enqueue("bay", 30)
        for number in range(100, 1098):
            (self.folder / f"server/{number:010}-k{number}").write_text('0\n{"leaderboard":"race","user":"many","score":1}')
        self.assertEqual(enqueue("short", 5)["error"], "queue_full")
        self.assertEqual(enqueue("bay", 20)["count"], 1000)
        (kept,) = (self.folder / "server").glob("000000000*")
        self.assertIn("long", kept.read_text())

    def test_a_score_that_was_queued_before_the_leaderboard_s_clear_is_refused(self) -> None:
        self.create("race", RALLY)
        self.connect("guest", publishable_key=self.make_key("publishable"))
        me = self.driver.call("sign_in")["user"]
        self.driver.call("enqueue", user=me, score="60", dimensions={"track": "bay"}, at=int(time.time() - 60) * 1000)
        self.assertNotIn("code", self.ask("POST", f"{BOARD}/clear") or {})
        self.driver.call("enqueue", user=me, score="70", dimensions={"track": "bay"})
        self.assertEqual(self.driver.call("flush")["count"], 0)
        self.assertEqual([each["event"] for each in self.driver.events], [f"refused {me} level_cleared", f"sent {me}"])

    def test_friends_have_profiles_codes_blocks_and_circles(self) -> None:
        self.start_rally()
        self.driver.call("set_name", name="Mona")
        profile: Document = {"country": "NO", "avatar": "fox", "tag": "OWL", "anonymous": True}
        self.typed("set_profile", **profile, gives=profile | {"name": "Mona"})
        profile |= {"tag": None, "anonymous": False}
        self.typed("set_profile", **profile)
        self.typed("profile", gives=profile)

        self.ask("PUT", "/v1/players/cid", {"tag": "CAT"})
        self.typed("follow", BOB)
        self.typed("add_friend", self.ask("POST", "/v1/players/cid/friend-code")["friend_code"], gives={"user": "cid", "tag": "CAT"})
        first = self.typed("following", limit=1)
        second = self.typed("following", cursor=first["next_cursor"], gives={"next_cursor": None})
        self.assertCountEqual([each["user"] for each in first["players"] + second["players"]], [BOB, "cid"])
        self.typed("followers", gives={"players": [{"tag": "CAT"}]})
        self.typed("remove_follower", "cid")
        self.typed("followers", gives={"players": []})
        self.typed("unfollow", BOB)
        self.typed("block_follower", "cid")
        self.typed("following", gives={"players": []})
        self.typed("blocked_followers", gives={"players": [{"user": "cid"}]})
        self.typed("follow", "cid", error="follow_refused")
        self.typed("unblock_follower", "cid")
        self.typed("follow", "cid")
        code = self.typed("friend_code", gives={"uses_left": 50})["code"]
        self.typed("add_friend", code, error="follow_refused")
        self.typed("revoke_friend_code")
        self.typed("add_friend", code, error="invalid_code")

        own = self.typed("create_circle", "Office", gives={"owner": {"name": "Mona"}, "member_count": 1})
        self.ask("POST", f"/v1/players/{quote(BOB, safe='')}/circles", {"invitation_code": own["invitation_code"]})
        self.typed("rename_circle", own["id"], "Attic", gives={"name": "Attic", "member_count": 2})
        self.assertNotEqual(self.typed("renew_circle_code", own["id"])["invitation_code"], own["invitation_code"])
        self.typed("remove_circle_member", own["id"], BOB)
        self.typed("circle", own["id"], gives={"members": [{"user": self.me}]})
        self.typed("delete_circle", own["id"])
        other = self.ask("POST", "/v1/circles", {"name": "Class", "owner": "cid"})
        self.typed("join_circle", other["invitation_code"], gives={"invitation_code": None})
        self.typed("circles", gives=[{"name": "Class", "members": []}])
        self.typed("delete_circle", other["id"], error="not_circle_owner")
        self.typed("leave_circle", other["id"])
        self.typed("circle", other["id"], error="unknown_circle")

        self.connect("server", key=self.key)
        self.typed("set_following", BOB, "cid", user="cid", gives=["cid"])
        self.typed("add_circle_member", other["id"], BOB)
        self.typed("circle", other["id"], gives={"members": [{"user": "cid"}, {"user": BOB}]})

    def test_friends_are_ranked_paged_streamed_polled_and_in_the_inbox(self) -> None:
        self.start_rally()
        profile = {"country": "SE", "avatar": "elk", "tag": "ELK"}
        self.ask("PUT", f"/v1/players/{quote(BOB, safe='')}", profile)
        self.typed("follow", BOB)
        circle = self.typed("create_circle", "Office")["id"]
        self.ask("PUT", f"/v1/circles/{circle}/members/cid")
        for user, track, score in [("cid", ALPS, 10), ("dan", ALPS, 85), (self.me, "bay", 1), (self.me, ALPS, 90), (BOB, "bay", 2)]:
            self.lap(user, track, score)
        self.lap(BOB, ALPS, 80, attachment="Z2hvc3Q=")
        query: Document = {"user": self.me, "dimension": ON_ALPS}
        mine = f"4 {self.me} 90"
        self.typed("friends", **query, limit=1, gives={"entries": [profile | {"rank": 2, "relative_rank": 1}], "me": {"relative_rank": 2}})
        self.assertEqual(self.driver.call("next")["entries"], [mine])
        self.assertEqual(self.driver.call("prev")["entries"], [f"2 {BOB} 80"])
        self.typed("friends", **query, circle=circle, gives={"entries": [{"user": "cid"}, {"user": self.me}]})

        news = {"leaderboard": "race", "value": ALPS, "record": False, "rival": profile, "me": {"scores": [90]}}
        lost = {"ranking": ON_ALPS, "record": False, "rival_rank": 2, "rank": 4}
        news |= {"ranking_name": ON_ALPS, "rankings": [lost | {"window": None}, lost | {"window": "weekly", "season": "2031-W10"}]}
        inbox = self.typed("inbox", leaderboard="race", gives={"overtaken": [news], "next_cursor": None})
        self.typed("ghost", gives="ghost")
        self.typed("mark_inbox_read", inbox["receipt"])
        self.typed("inbox", gives={"overtaken": []})

        # First only the stream works, and then only polls.
        for broken, score in [("/friends/", 7), ("/live", 5)]:
            self.drop_requests(broken)
            self.driver.call("live", **query, friends=True, report=True)
            self.driver.call("live", **query, friends=True, report=True, circle=circle)
            self.lap(BOB, ALPS, score * 10)
            self.driver.hear({"entries": [f"2 {BOB} {score * 10}", mine], "me": mine})
            self.lap("cid", ALPS, score)
            self.driver.hear({"entries": [f"1 cid {score}", mine], "me": mine})
        self.typed("leave_circle", circle)
        self.driver.hear({"event": "reconnecting", "error": "unknown_circle"})

    def test_the_inbox_has_verdicts(self) -> None:
        self.start_rally({"dimensions": RALLY["dimensions"], "runs": {"verify": {"by": "moderator"}}})
        self.typed("submit", user=self.me, score="70", dimensions={"track": "alps"}, gives={"pending": True})
        (run,) = self.ask("GET", f"{BOARD}/runs")["runs"]
        self.ask("POST", f"{BOARD}/runs/{run['id']}/verdict", {"verdict": "reject", "reason": "Spliced"})
        inbox = self.typed("inbox", gives={"runs": [{"id": run["id"], "leaderboard": "race", "scores": [70], "reason": "Spliced"}]})
        self.typed("mark_inbox_read", inbox["receipt"])
        self.typed("inbox", gives={"runs": []})

    def drop_requests(self, containing: str) -> None:
        self.proxy.otherwise = lambda seen: "drop" if containing in seen.path else "pass"


class LevelManagement(Friends):
    def test_levels_are_declared_and_cleared(self) -> None:
        self.create("race", RALLY)
        self.connect("server", key=self.key)
        self.typed("set_level", ALPS, title="The Alps", min=5, gives={"value": ALPS, "title": "The Alps", "min": 5})
        self.typed("submit", user=BOB, score="70", dimensions={"track": ALPS})
        self.typed("unset_level", ALPS)
        self.typed("levels", gives={"levels": [{"title": None, "players": 1}]})
        self.proxy.faults = ["lose"]
        self.assertTrue(self.typed("clear_level", ALPS)["cleared_at"])
        self.typed("top", dimension=ON_ALPS, gives={"entries": []})
        self.typed("clear_level", "nowhere", error="unknown_level")

    def test_results_on_a_level_are_corrected(self) -> None:
        self.start_rally()
        for user, track in [(BOB, ALPS), (BOB, "bay"), ("cid", ALPS)]:
            self.lap(user, track, 70)
        self.connect("server", key=self.key)
        for missing in [None, ""]:
            self.assertEqual(self.driver.call("typed", name="remove_level_entry", arguments=[BOB, missing]).get("status"), 400)
        self.typed("remove_level_entry", BOB, ON_ALPS)
        self.typed("levels", user=BOB, gives={"levels": [{"players": 1, "me": None}, {"me": {"rank": 1}}]})
        self.ask("POST", f"{BOARD}/clock?seconds=1")
        self.typed("clear_level", ALPS)
        self.typed("undo_level_clear", ALPS, by="track", gives={"value": ALPS, "clearing": False})
        self.typed("top", ranking=ON_ALPS, gives={"entries": [{"user": "cid"}]})
        self.typed("undo_level_clear", ALPS, error="unknown_level")
        self.typed("clear_level", ALPS)
        old: Document = {"user": BOB, "score": "60", "dimensions": {"track": ALPS}, "at": NOON_MS - HOUR_MS}
        self.typed("submit", error="level_cleared", **old)
        self.typed("submit", despite_clear=True, gives={"levels": [{"rank": 1}]}, **old)
        self.typed("purge_level", ALPS, gives=True)
        self.typed("levels", gives={"levels": [{"value": "bay"}]})

    def test_standings_are_described_and_adjusted(self) -> None:
        rule = {"points": [25, 18], "best": 2, "levels": [{"value": "bay", "weight": 0.5}, {"value": "city", "points": [8]}]}
        self.start_rally(RALLY | {"standings": rule, "only_declared_levels": True})
        self.lap(BOB, ALPS, 70)
        self.connect("server", key=self.key)
        self.typed("describe", gives={"only_declared_levels": True, "standings": {"by": "points", "best": 2, "levels": [
            {"value": "bay", "weight": 0.5, "points": None}, {"value": "city", "weight": 1, "points": [8]}]}})
        self.proxy.faults = ["lose"]
        bonus = self.typed("add_adjustment", user=BOB, points=1.5, reason="Fastest lap", gives={"user": BOB, "points": 1.5})
        self.typed("top", ranking="standings", gives={"entries": [{"scores": [26.5, 1]}]})
        self.ask("POST", f"{BOARD}/clock?seconds=604800")
        penalty: Document = {"user": BOB, "points": -5, "reason": "Shortcut", "at": NOON_MS + HOUR_MS}
        self.typed("add_adjustment", error="season_closed", **penalty)
        self.typed("add_adjustment", force=True, gives={"at": "2031-03-05 13:00:00+00:00"}, **penalty)
        first = self.typed("adjustments", user=BOB, limit=1, gives={"adjustments": [bonus], "total": 2})
        self.typed("adjustments", user=BOB, cursor=first["next_cursor"], gives={"adjustments": [{"points": -5}], "next_cursor": None})
        self.typed("remove_adjustment", bonus["id"], error="season_closed")
        self.typed("remove_adjustment", bonus["id"], force=True)
        self.typed("top", ranking="standings", gives={"entries": [{"scores": [20, 1]}]})
