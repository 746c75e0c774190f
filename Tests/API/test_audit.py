"""The HTTP API and the dashboard audit and filter the same actions in the same way."""

import contextlib
import sqlite3

from html_forms import Form
from stage import Stage
from sweep.listeners import Listeners
from waiting import eventually

RACE = "/v1/leaderboards/race"
MODERATION = [
    ("leaderboard.create", "race"), ("player.hide", "race/ann"), ("player.show", "race/ann"), ("player.hide", "ann"),
    ("player.show", "ann"), ("leaderboard.delete", "race")]


class Audit(Stage):
    def setUp(self) -> None:
        super().setUp()
        self.listeners = Listeners(self)
        sign_in = Form("POST", "/sign-in", {"token": self.listeners.operator})
        self.cookie = self.listeners.admin.send(sign_in.request(), {}).headers["set-cookie"]

    def post(self, path: str, **fields: str) -> int:
        return self.listeners.admin.send(Form("POST", f"/p/default/{path}", fields).request(), {"Cookie": self.cookie}).status

    def twice(self, method: str, path: str, body: object = None) -> None:
        self.assertNotIn("code", self.ask(method, path, body) or {})
        self.ask(method, path, body)

    def entries(self, actor: str = "") -> list[tuple[str, str]]:
        """Actions and targets within the project, the oldest first."""
        items, prefix = self.administer("GET", "/audit?limit=1000")["items"][::-1], f"{self.project}/"
        own = [item for item in items if item["target"].startswith(prefix) and item["actor"].startswith(actor)]
        return [(item["action"], item["target"].removeprefix(prefix)) for item in own]

    def test_the_api_audits_each_change_once(self) -> None:
        self.twice("POST", "/v1/leaderboards?dry_run=true", {"id": "cup"})
        self.twice("POST", "/v1/leaderboards", {"id": "race"})
        self.submit("race", "ann", 1)
        for path in (f"{RACE}/hidden/ann", "/v1/hidden/ann"):
            self.twice("PUT", path)
            self.twice("DELETE", path)
        self.twice("DELETE", RACE)
        self.assertEqual(self.entries("key key_"), MODERATION)

    def test_the_dashboard_audits_each_change_once(self) -> None:
        self.assertEqual([self.post("leaderboards", id="race") for _ in range(2)], [303, 409])
        self.submit("race", "ann", 1)
        for path in ("leaderboards/race", "player"):
            for action in ("hide", "hide", "show", "show"):
                self.assertEqual(self.post(path, do=action, user="ann"), 303)
        self.assertEqual(self.post("leaderboards/race", do="delete", sure="race"), 303)
        self.assertEqual(self.entries("operator"), MODERATION)

    def test_the_api_audits_rules_replays_seasons_and_test_tools(self) -> None:
        self.enter_test_project()
        self.create("race")
        self.twice("PATCH", RACE, {"windows": [{"name": "daily", "every": "day"}]})
        self.assertIn("now", self.ask("POST", f"{RACE}/clock?to=2090-01-01T12:00:00Z"))
        self.assertEqual(self.ask("POST", f"{RACE}/fill?players=2")["players"], 2)
        self.submit("race", "ann", 1)
        self.twice("DELETE", f"{RACE}/entries/ann")
        self.twice("PUT", f"{RACE}/rules", {"rules": [{"rule": "pace", "scores": 100}]})
        self.twice("POST", f"{RACE}/seasons/end?window=daily&season=2090-01-01")
        self.create("cup")
        replay = "/v1/leaderboards/cup/replays/" + self.ask("POST", "/v1/leaderboards/cup/replays", {"tie": "last"})["id"]
        self.twice("POST", f"{replay}/adopt")
        # Polls, to show that replays run by themselves.
        eventually(lambda: self.ask("GET", replay)["state"] == "adopted")
        self.twice("POST", f"{replay}/undo")
        self.twice("DELETE", replay)
        self.assertEqual(self.entries("key key_"), [
            *((f"leaderboard.{verb}", "race") for verb in ("create", "change", "advance", "fill")),
            ("player.remove", "race/ann"), ("review.rules", "race"), ("season.end", "race/daily/2090-01-01"),
            *((f"leaderboard.{verb}", "cup") for verb in ("create", "replay", "adopt-replay", "undo-replay", "drop-replay"))])

    def test_extra_attempts_are_audited(self) -> None:
        self.enter_test_project()
        self.create("race", {"windows": [{"name": "daily", "every": "day"}], "tournament": {"window": "daily", "attempts": 1}})
        self.ask("POST", f"{RACE}/clock?to=2090-01-01T12:00:00Z")
        self.submit("race", "ann", 1)
        self.ask("PUT", f"{RACE}/tournament/players/ann/attempts?extra=5")
        self.assertEqual(self.entries()[-1], ("player.grant-attempts", "race/ann"))

    def test_erasure_removes_the_player_from_earlier_entries(self) -> None:
        self.create("ann")
        for user in ("ann", "bob", "joann"):
            self.submit("ann", user, 1)
            self.assertEqual(self.post("leaderboards/ann", do="hide", user=user), 303)
            self.ask("PUT", f"/v1/hidden/{user}")
        self.assertEqual(self.ask("DELETE", "/v1/users/ann")["leaderboards"], 1)
        self.assertEqual(self.post("player", do="forget", user="bob", sure="bob"), 303)
        hidden = [("player.hide", board + user) for user in ("a player", "a player", "joann") for board in ("ann/", "")]
        self.assertEqual(self.entries(), [("leaderboard.create", "ann"), *hidden, *[("player.forget", "a player")] * 2])

    def test_erasure_spares_a_player_whose_id_ends_alike(self) -> None:
        for user in ("steam%2F42", "steam%252F42"):
            self.ask("PUT", f"/v1/hidden/{user}")
        self.ask("DELETE", "/v1/users/42")
        self.assertEqual(self.entries()[:2], [("player.hide", "steam%2F42"), ("player.hide", "steam%252F42")])
        self.ask("DELETE", "/v1/users/steam%2F42")
        self.assertEqual(self.entries()[:2], [("player.hide", "a player"), ("player.hide", "steam%252F42")])

    def test_entries_and_erasures_are_stored_before_the_response(self) -> None:
        uri = f"file:{self.folder}/laurel-data/control.sqlite?mode=rw"
        with contextlib.closing(sqlite3.connect(uri, timeout=60, uri=True)) as database:
            for method, path, expected in (("PUT", "hidden", "ann"), ("DELETE", "users", "a player")):
                self.ask(method, f"/v1/{path}/ann")
                stored = database.execute("SELECT target FROM audit_log WHERE action = 'player.hide'").fetchall()
                self.assertEqual(stored, [(f"default/{expected}",)])

    def test_both_filter_the_id_of_a_new_leaderboard(self) -> None:
        self.configure(filter={"mode": "block", "threshold": 1})
        name = "javascript:alert"
        self.assertEqual(self.ask("POST", "/v1/leaderboards", {"id": name}).get("code"), "request_blocked")
        self.assertEqual(self.post("leaderboards", id=name), 422)
        self.assertEqual((self.ask("GET", "/v1/leaderboards")["leaderboards"], self.entries()), ([], []))

    def test_changes_succeed_while_the_control_database_is_locked(self) -> None:
        uri = f"file:{self.folder}/laurel-data/control.sqlite?mode=rw"
        with contextlib.closing(sqlite3.connect(uri, timeout=60, uri=True)) as database:
            database.execute("BEGIN IMMEDIATE")
            self.create("race")
            self.twice("PUT", "/v1/hidden/ann")
        # Polls, to show that the writer tries again by itself.
        eventually(lambda: self.entries() == [("leaderboard.create", "race"), ("player.hide", "ann")])
