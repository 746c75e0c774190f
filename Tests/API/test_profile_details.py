"""Country, avatar and tag, and what others learn about an anonymous player."""

import json
import os
import re
import tempfile
import unittest
import urllib.request
from pathlib import Path
from typing import Any

from client import Client
from fixtures.live_streams import documents
from fixtures.players import PlayerTest, player
from laureld import PROGRAMS, SMALL_SEGMENTS, Document, Laureld, on_free_ports
from processes import run
from stage import SUM
from waiting import PATIENCE, eventually

PROFILE = {"name": "Zelda", "country": "QZ", "avatar": "fox-3.png", "tag": "<OWL>"}
SECRETS = 'shy-|Zelda|"QZ"|fox-3|OWL'


class ProfileDetails(PlayerTest):
    def setUp(self) -> None:
        super().setUp()
        self.configure(names=None)

    def change(self, user: str, key: str | None = None, **fields: object) -> Document:
        return dict(self.node.ask("PUT", f"/v1/players/{user}", fields, key=key))

    def open(self, path: str, key: str | None = None) -> Any:
        headers = {"Authorization": f"Bearer {key}"} if key else {}
        request = urllib.request.Request(f"http://127.0.0.1:{self.node.port}{path}", headers=headers)
        return self.enterContext(urllib.request.urlopen(request, timeout=PATIENCE))

    def play(self, board: str) -> str:
        """Returns the leader, who has a profile."""
        self.create(board, windows=[{"name": "day", "every": "day"}], now="2031-03-03T12:00:00Z", **SUM,
                    dimensions=["clan", {"name": "track", "of": "run"}], groups=[{"dimension": "clan"}],
                    standings={"dimension": "track", "by": "sum"}, rewards=[{"name": "gold", "window": "day", "rank": 2}])
        shy = f"shy-{board}"
        for user, score in ((shy, 9), ("bob", 5)):
            self.submit(board, user, score, dimensions={"clan": "bees", "track": "alps"}, metadata={"by": user}, attachment="Z2hvc3Q=")
        self.assertEqual(self.change(shy, player(shy), **PROFILE), {"user": shy} | PROFILE)
        self.configure(public_boards=[{"slug": board, "leaderboard": board}])
        self.assertNotEqual(self.node.ask("GET", f"/b/{board}/live?limit=0")["status"], 404)
        return shy

    def test_fields_are_checked_and_change_together_or_not_at_all(self) -> None:
        self.configure(names={"blocked_words": ["bad"], "unique": True})
        self.assertTrue(self.change("ann", name="bad").get("code"))
        self.change("other", name="Taken")
        stored = self.change("ann", name="Ann", country="no", tag=" é ")
        self.assertEqual(stored, {"user": "ann", "name": "Ann", "country": "NO", "tag": "é"})
        refused: dict[str, list[Document]] = {
            "invalid_value": [{"country": "NOR"}, {"country": "é"}, {"country": ""}, {"avatar": "a/b"}, {"avatar": ".."},
                              {"avatar": "x" * 65}],
            "invalid_name": [{"tag": "123456789"}, {"tag": ""}, {"tag": "a\nb"}], "name_taken": [{"name": "Taken"}],
            "name_blocked": [{"tag": "BAD"}, {"avatar": "x" * 50 + "-bad"}], "wrong_type": [{"anonymous": None}, {"tag": 5}]}
        for code, changes in refused.items():
            for fields in changes:
                self.assertEqual(self.change("ann", **{"name": "New", "avatar": "new"} | fields).get("code"), code, fields)
        self.assertEqual(self.change("ann", player("bob"), anonymous=True)["code"], "foreign_user")
        self.assertEqual(self.node.ask("GET", "/v1/players/ann"), stored)
        self.assertEqual(self.change("ann", name=None, country=None), {"user": "ann", "name": None, "tag": "é"})
        many = [{"user": f"{number:0255}", "name": f"N{number}", "avatar": "a" * 64, "anonymous": True} for number in range(60)]
        self.assertEqual(self.node.ask("POST", "/v1/players", {"players": many})["results"], many)
        variables = os.environ | {"LAUREL_KEY": self.node.key, "LAUREL_HTTP": f"http://127.0.0.1:{self.node.port}"}
        printed = run(PROGRAMS / "laurel", "players", "profile", "ann", "--tag", "", "--anonymous", "--json", env=variables)
        self.assertEqual(json.loads(printed), {"user": "ann", "name": None, "anonymous": True})

    def test_only_the_player_and_secret_keys_know_an_anonymous_player(self) -> None:
        shy, bob, public = self.play("cup"), player("bob"), self.node.make_key("play", "publishable")
        self.node.ask("PUT", f"/v1/players/bob/following/{shy}")
        reads = [f"/v1/leaderboards/cup/{path}" for path in (
            "top", "top?metadata=true", "top?user=bob", "top?standings=true", "top?dimension=track:alps", "around/bob", "place?score=7",
            "range", "tiers?ranks=1", "groups/bees", "rewards?window=day&season=current", "levels", "friends/bob")]
        reads += ["/v1/players?prefix=zel", f"/v1/players/{shy}", "/v1/players/bob/following"]
        for path in reads:
            self.assertIn("fox-3", str(self.node.ask("GET", path, key=bob)), path)
        self.assertIn("&lt;OWL&gt; · QZ", self.open("/b/cup?rows=3").read().decode())
        self.change(shy, player(shy), anonymous=True)
        self.node.restart(orderly=False)
        for path in reads:
            for key in (bob, public):
                self.assertNotRegex(json.dumps(self.node.ask("GET", path, key=key)), SECRETS, path)
            for own in (None,) if "/bob" in path else (None, player(shy)):
                self.assertIn("'tag': '<OWL>', 'anonymous': True", str(self.node.ask("GET", path, key=own)), path)
        for key in (bob, public):
            first = self.node.ask("GET", "/v1/leaderboards/cup/top", key=key)["entries"][0]
            self.assertEqual(first | {"updated_at": 0},
                             {"rank": 1, "user": "_anonymous:1", "name": "Anonymous", "anonymous": True, "score": 9, "updated_at": 0})
            for path in (f"rank/{shy}", f"around/{shy}", f"entries/{shy}/attachment"):
                self.assertEqual(self.node.ask("GET", f"/v1/leaderboards/cup/{path}", key=key)["status"], 404, path)
            self.assertIsNone(self.node.ask("GET", f"/v1/leaderboards/cup/top?user={shy}", key=key)["me"])
            self.assertEqual(self.node.ask("POST", "/v1/leaderboards/cup/ranks", {"users": [shy, "bob"]}, key=key)["not_found"], [shy])
        self.assertEqual(self.node.ask("GET", f"/v1/leaderboards/cup/rank/{shy}", key=player(shy))["rank"], 1)
        for query in ("", "overlay", "user=Zel", "user=shy", "level=track:alps"):
            self.assertNotRegex(self.open(f"/b/cup?{query}").read().decode(), SECRETS, query)
        self.assertIn("on this leaderboard", self.open(f"/b/cup?user={shy}").read().decode())
        self.node.catch_up("feed")
        self.assertTrue(self.events(f"user={shy}")[0]["data"]["anonymous"])
        self.assertLessEqual(PROFILE.items(), self.node.ask("GET", f"/v1/users/{shy}/export").items())
        self.node.ask("DELETE", f"/v1/users/{shy}")
        self.assertEqual(self.node.ask("GET", f"/v1/players/{shy}"), {"user": shy, "name": None})

    def test_open_streams_follow_the_choice(self) -> None:
        shy, bob, live = self.play("race"), player("bob"), "/v1/leaderboards/race/live"
        watchers = [(live, self.node.key, [shy]), (live, player(shy), [shy]), (live, bob, ["_anonymous:1"]),
                    (f"{live}?radius=2", bob, ["_anonymous:1"]), (f"{live}?radius=2&user={shy}", bob, []),
                    (f"/b/race/live?user={shy}", None, ["_anonymous:1"])]
        streams = [documents(self.open(path, key)) for path, key, _ in watchers]
        self.change(shy, anonymous=True)
        for stream, (path, key, first) in zip(streams, watchers, strict=True):
            for pages in (stream, documents(self.open(path, key))):
                tops = (page["entries"][:1] for page in pages if "entries" in page)
                top = next(top for top in tops if all(entry.get("anonymous") for entry in top))
                self.assertEqual([entry["user"] for entry in top], first, path)
        for path, key in ((f"/b/race/live?user={shy}", None), (f"/v1/live?subscription=board%3Drace%26user%3D{shy}", bob)):
            self.assertIsNone(next(each for each in documents(self.open(path, key)) if "me" in each)["me"])


class Demo(unittest.TestCase):
    def test_the_first_render_masks_anonymous_players(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-demo-")))
        port = self.enterContext(Laureld(folder, *on_free_ports("http"), "shards=1", "demo=on", SMALL_SEGMENTS)).port()

        def read(path: str) -> str:
            with urllib.request.urlopen(f"http://127.0.0.1:{port}{path}", timeout=PATIENCE) as response:
                return str(response.read().decode())

        read("/demo")  # Creates the leaderboards
        visitor = json.loads(read("/demo/player"))
        user, client = visitor["user"], Client(port, visitor["token"])
        self.addCleanup(client.close)
        self.assertTrue(client.ask(f"PUT /v1/players/{user}", {"anonymous": True})["anonymous"])
        self.assertEqual(client.ask("POST /v1/scores/update", {"leaderboard": "reaction", "user": user, "score": 50})["rank"], 1)
        leader = eventually(lambda: re.findall(f"{user}|_anonymous:1", read("/demo")))
        self.assertEqual(leader[0], "_anonymous:1")
