"""Display names: where they show, who may set them, and which are refused."""

import json
import os
import threading
import urllib.request
import uuid
from collections.abc import Iterator
from random import Random
from typing import Any
from urllib.parse import quote

from configured import ConfiguredTest
from fixtures.live_streams import documents
from fixtures.players import PlayerTest, player
from fixtures.webhooks import ALLOW, ENDPOINTS, Receiver
from laureld import PROGRAMS, Document
from processes import run
from stage import SUM
from waiting import PATIENCE, eventually


def mentions(value: Any) -> Iterator[tuple[str, str | None]]:
    """Every user in a document, with their name."""
    if isinstance(value, dict):
        if "user" in value:
            yield value["user"], value.get("name")
        value = list(value.values())
    for item in value if isinstance(value, list) else []:
        yield from mentions(item)


class Profiles(PlayerTest):
    def setUp(self) -> None:
        super().setUp()
        self.configure(names=None)

    def rename(self, user: str, name: object, key: str | None = None) -> Any:
        """The error code, or the name."""
        response = self.node.ask("PUT", f"/v1/players/{user}", {"name": name}, key=key)
        return response.get("code") or response["name"]

    def name(self, user: str) -> Any:
        return self.node.ask("GET", f"/v1/players/{user}")["name"]

    def search(self, prefix: str, key: str | None = None) -> list[str]:
        return [each["user"] for each in self.node.ask("GET", f"/v1/players?limit=100&prefix={quote(prefix)}", key=key)["players"]]

    def open(self, path: str) -> Any:
        request = urllib.request.Request(f"http://127.0.0.1:{self.node.port}{path}", headers={"X-Api-Key": self.node.key})
        return self.enterContext(urllib.request.urlopen(request, timeout=PATIENCE))

    def command(self, *arguments: str) -> str:
        variables = {"LAUREL_KEY": self.node.key, "LAUREL_HTTP": f"http://127.0.0.1:{self.node.port}"}
        return run(PROGRAMS / "laurel", *arguments, env=os.environ | variables)

    def test_a_rename_shows_in_every_ranking_and_export(self) -> None:
        self.create("cup", now="2031-03-03T12:00:00Z", windows=[{"name": "day", "every": "day", "grace": 0}], **SUM, dimensions=["clan"],
                    groups=[{"dimension": "clan"}], rewards=[{"name": "gold", "window": "day", "rank": 1}])
        for user, score in (("ann", 9), ("bob", 5)):
            self.submit("cup", user, score, dimensions={"clan": "owls"})
        self.node.on("cup", "POST /clock", to="2031-03-04T01:00:00Z")
        self.node.catch_up("due_work", "feed")
        self.assertTrue(self.events("leaderboard=cup&type=season.closed"))
        reads = ["top", "top?from_rank=2&user=ann", "top?window=day&season=previous", "top?relaxed=true", "rank/ann", "around/bob",
                 "place?score=7", "range", "tiers?ranks=1&user=ann", "groups/owls", "rewards?window=day", "result?window=day"]
        paths = [f"/v1/leaderboards/cup/{read}" for read in reads] + ["/v1/events?leaderboard=cup"]

        def shows(name: str | None) -> bool:
            responses = [self.node.ask("GET", path, key=None if "result" in path else key)
                         for path in paths for key in (None, player("ann"))]
            responses.append(self.node.on("cup", "POST /ranks", {"users": ["ann", "bob"]}))
            return all(set(mentions(response)) - {("bob", None)} == {("ann", name)} for response in responses)

        for name in ("Mona", None, '=Zoë "<b>"'):
            self.assertEqual(self.rename("ann", name, player("ann")), name)
            eventually(lambda: shows(self.name("ann")))
        events = self.open("/v1/events/export?format=csv").read().decode()
        for table, end in ((self.command("export", "cup"), ",name,dimensions.clan"), (events, ",name")):
            self.assertTrue(table.splitlines()[0].endswith(end))
            self.assertIn('''"'=Zoë ""<b>"""''', table)
        self.assertEqual(self.node.ask("GET", "/v1/users/ann/export")["name"], name)
        self.node.ask("DELETE", "/v1/users/ann")
        self.submit("cup", "ann", 1)
        self.assertNotIn("name", self.node.on("cup", "GET /rank/ann"))
        self.assertEqual(self.search("=zoe"), [])

    def test_a_stream_pushes_a_rename(self) -> None:
        self.create("live")
        self.submit("live", "liv", 1)
        stream = documents(self.open("/v1/leaderboards/live/live"))
        self.assertNotIn("name", next(stream)["entries"][0])
        for name in ("Liv", "Livia", None):
            self.rename("liv", name)
            self.assertEqual(next(stream)["entries"][0].get("name"), name)

    def test_unique_names_count_those_from_before(self) -> None:
        self.assertEqual([self.rename(user, "  Pace  Car ") for user in ("u1", "u2")], ["Pace Car"] * 2)
        self.configure(names={"unique": True})
        for name in ("pace car", "P\u0430ce Car", "\uff30ace Car"):
            self.assertEqual(self.rename("u3", name), "name_taken")
        self.assertEqual(self.rename("u1", "Pace Car"), "Pace Car")
        self.rename("u1", None)
        self.assertEqual(self.rename("u3", "Pace Car"), "name_taken")
        self.assertEqual(self.rename("u2", "PACE CAR"), "PACE CAR")
        self.node.ask("DELETE", "/v1/users/u2")
        self.assertEqual(self.rename("u3", "Pace Car"), "Pace Car")

    def test_a_reset_lasts_until_a_moderator_undoes_it(self) -> None:
        self.rename("rex", "Rude")
        self.command("players", "reset-name", "rex")
        self.node.restart(orderly=False)
        attempts = [self.rename("rex", name, player("rex")) for name in ("Rude", "Kind", None, "RUDE")]
        self.assertEqual(attempts, ["name_blocked", "Kind", None, "name_blocked"])
        self.assertEqual(self.rename("rex?force=true", "Rude", player("rex")), "missing_scope")
        self.assertEqual(self.node.ask("GET", "/v1/users/rex/export")["name_resets"], 1)
        self.command("players", "rename", "rex", "Rude", "--force")
        self.assertRegex(self.command("players", "search", "rud"), "rex +Rude")

    def test_metadata_names_only_players_who_have_no_other_name(self) -> None:
        def play(name: object) -> Any:
            self.assertIn("rank", self.submit("meta", "max", 1, metadata={"name": name}))
            return self.name("max")

        self.create("meta")
        self.assertIsNone(play("Max"))
        self.assertIn("1 of 1", self.command("players", "adopt-names", "meta"))
        self.configure(names={"from_metadata": True, "blocked_words": ["admin"]})
        self.assertEqual([play(name) for name in ("Admin", "", 7)], ["Max"] * 3)
        eventually(lambda: play("Maxi") == "Maxi")
        self.rename("max", "Chosen")
        self.assertEqual(play("Max"), "Chosen")
        self.node.ask("DELETE", "/v1/players/max/name")
        self.assertIsNone(play("Max"))
        self.assertIn("Skipped 1", self.command("players", "adopt-names", "meta"))

    def test_a_name_from_metadata_is_checked_like_any_and_its_failure_is_reported(self) -> None:
        def score(user: str, name: object) -> Document:
            return {"leaderboard": "checked", "user": user, "score": 1, "metadata": {"name": name}}

        self.create("checked")
        self.configure(names={"from_metadata": True, "unique": True, "blocked_words": ["admin"]}, filter={"mode": "block"})
        self.addCleanup(self.configure, filter=None)
        key = self.node.administer("POST", "/projects/play/keys", {"name": "one", "scopes": ["write"], "leaderboards": ["checked"]})["key"]
        self.assertIn("rank", self.node.ask("POST", "/v1/scores/update", score("m0", None), key=key))
        self.assertEqual(self.node.ask("POST", "/v1/scores/update", score("m0", "Mo"), key=key).get("name_error"), "foreign_leaderboard")
        expected = [("Mina", None), ("Mina", "name_taken"), ("Admin", "name_blocked"), ("", "invalid_name"), (7, "invalid_name"),
                    ("\uff1cscript\uff1e", "request_blocked")]
        updates = [score(f"m{number}", name) for number, (name, _) in enumerate(expected, 1)]
        for route in ("update", "atomic"):
            def errors(route: str = route) -> list[str | None]:
                found = [each.get("name_error") for each in self.node.ask("POST", f"/v1/scores/{route}", {"updates": updates})["results"]]
                return [] if "unavailable" in found else found

            self.assertEqual(eventually(errors), [code for _, code in expected])
        self.assertEqual([self.name(user) for user in sorted(self.scores("checked"))], [None, "Mina", *[None] * 5])

    def test_search_equals_a_scan_for_all_forms_of_id(self) -> None:
        chance = Random(1)
        uuids = [str(uuid.UUID(int=(0xF0A + chance.randrange(9)) << 116 | chance.getrandbits(96))) for _ in range(14)]
        users = [form for each in uuids for form in (each, each.upper(), f"_guest:{each}", f"_x:{each}", each[:chance.randint(2, 35)])]
        names: dict[str, str | None] = {}
        for turn in range(12):
            players: list[Document] = [{"user": user, "name": chance.choice([None, f"Q{chance.randrange(30)}"])}
                                       for user in chance.choices(users, k=60)]
            self.assertEqual(self.node.ask("POST", "/v1/players", {"players": players})["results"], players)
            names |= {each["user"]: each["name"] for each in players}
            if turn == 6:
                self.node.restart(orderly=True)
            for prefix in ["q", "q1", "q22", *(user[:chance.randint(1, 44)] for user in chance.sample(users, 15))]:
                expected = [user for user, name in names.items() if name and (name.lower().startswith(prefix) or user.startswith(prefix))]
                self.assertCountEqual(self.search(prefix), expected, prefix)

    def test_a_banned_player_is_found_by_themselves_and_moderators(self) -> None:
        self.rename("sly", "Sneak")
        self.node.ask("PUT", "/v1/hidden/sly")
        self.assertEqual([self.search("sneak", key) for key in (None, player("sly"), player("ann"))], [["sly"], ["sly"], []])
        self.assertEqual([self.search("sly", key) for key in (None, player("sly"))], [["sly"], []])

    def test_bad_input(self) -> None:
        for name in ("", " ", "x" * 33, "a\nb", "a\u202eb"):
            self.assertEqual(self.rename("bad", name), "invalid_name", name)
        players = [7, {"user": "bad"}, {"user": "bad", "name": 7}, {"user": "bad", "name": "Good"}, {"user": "a\0", "name": "A"}, {"id": 1}]
        codes = [each.get("code") for each in self.node.ask("POST", "/v1/players", {"players": players})["results"]]
        self.assertEqual(codes, ["wrong_type", "missing_field", "wrong_type", None, "invalid_name", "unknown_field"])
        self.assertEqual(self.node.ask("POST", "/v1/players", {"players": [{}] * 1001})["code"], "too_many")
        for query in ("", "?prefix=", "?prefix=a&limit=101"):
            self.assertEqual(self.node.ask("GET", f"/v1/players{query}")["code"], "invalid_parameter")

    def test_the_roster_is_not_a_leaderboard(self) -> None:
        self.rename("kept", "Kept")
        roster = quote(f"\x02playersr{0:016}\U0010fec2\U0010fe80")
        for request in ("GET", "GET /top", "PUT /hidden/kept", "DELETE"):
            self.assertEqual(self.node.on(roster, request)["code"], "unknown_leaderboard", request)
        self.assertNotIn("playersr", json.dumps([self.node.ask("GET", "/v1/leaderboards"), self.events("limit=1000")]))
        self.assertEqual(self.name("kept"), "Kept")

    def test_the_plan_limits_new_profiles_but_not_renames(self) -> None:
        self.node.administer("POST", "/plans", {"id": "tiny", "name": "Tiny", "quota": {"stored_bytes": 4000}})
        self.node.administer("POST", "/tenants", {"id": "tiny", "name": "Tiny", "plan": "tiny"})
        self.node.administer("POST", "/tenants/tiny/projects", {"id": "tiny", "name": "Tiny", "environment": "test"})
        key, numbers = self.node.make_key("tiny", "read", "write"), iter(range(10_000))
        self.assertEqual(self.rename("first", "A", key), "A")
        eventually(lambda: self.rename(f"{next(numbers):0200}", "A", key) == "plan_limit", steady=True)
        self.assertEqual(self.rename("first", "A longer name", key), "A longer name")


class NamedWebhooks(ConfiguredTest):
    def test_messages_carry_names(self) -> None:
        self.start(ALLOW)
        receiver = self.enterContext(Receiver())
        threading.Thread(target=receiver.serve_forever, daemon=True).start()
        self.addCleanup(receiver.shutdown)
        types = {"leader.changed", "top.entered", "season.closed"}
        endpoint = {"url": f"http://127.0.0.1:{receiver.server_port}/", "types": sorted(types)}
        created = self.ask("POST", ENDPOINTS, endpoint)
        self.ask("POST", "/v1/leaderboards", {"id": "race", "windows": [{"name": "weekly", "every": "week", "grace": 0}]})
        self.ask("PUT", "/v1/players/ann", {"name": "Mona"})
        self.ask("POST", "/v1/scores/update", {"leaderboard": "race", "user": "ann", "score": 1})
        self.ask("POST", f"{ENDPOINTS}/{created['id']}/test", {"leaderboard": "race"})
        self.assertNotIn("code", self.ask("POST", "/v1/leaderboards/race/seasons/end?window=weekly"))
        expected = {(kind, False) for kind in types} | {("season.closed", True)}
        self.node.catch_up("due_work", "feed", "deliveries")
        self.assertEqual({(message["type"], "test" in message["data"]) for message in receiver.messages.get("/", [])}, expected)
        for message in receiver.messages["/"]:
            self.assertEqual(list(mentions(message)), [("ann", "Mona")], message)
