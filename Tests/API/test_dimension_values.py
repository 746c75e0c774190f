"""Values of dimensions are limited, counted and freed, and uploads never displace each other."""

import base64
import contextlib
import http.client
import json

from laureld import PROGRAMS, Document
from player_tokens import token
from processes import run
from stage import SUM, Stage
from waiting import PATIENCE, eventually

TRACK: Document = {"name": "track", "of": "run"}


class DimensionValues(Stage):
    def send(self, user: str = "ann", **fields: object) -> object:
        return self.ask("POST", "/v1/scores/update", {"leaderboard": "race", "user": user, "score": 1, **fields}).get("code")

    def invent(self, dimension: str, count: int) -> None:
        updates = [{"leaderboard": "race", "user": "cheat", "score": 1, "dimensions": {dimension: f"junk-{n}"}} for n in range(count)]
        for first in range(0, count, 1000):
            results = self.ask("POST", "/v1/scores/update", {"updates": updates[first:first + 1000]})["results"]
            self.assertEqual({result.get("code") for result in results}, {None})

    def stored_bytes(self) -> int:
        return int(self.administer("GET", "/projects/default/usage")["now"]["stored_bytes"])

    def users(self, query: str) -> list[str]:
        return [entry["user"] for entry in self.ask("GET", f"/v1/leaderboards/race/top?{query}")["entries"]]

    def verify(self) -> None:
        self.laureld.stop()
        run(PROGRAMS / "laureld", "verify", cwd=self.folder)

    def test_values_count_while_something_has_them_and_are_then_freed(self) -> None:
        self.create("race", SUM | {"dimensions": ["clan"], "windows": [{"name": "year", "every": "year"}]})
        self.send(dimensions={"clan": "owls"})
        self.ask("POST", "/v1/leaderboards/race/seasons/end?window=year")
        path = "/v1/leaderboards/race/seasons?window=year"
        # Polls, to show that seasons close by themselves.
        closed = eventually(lambda: [each["season"] for each in self.ask("GET", path)["seasons"] if each["final"]])
        self.send(dimensions={"clan": "bats"})
        self.invent("clan", 300)
        # The last value is in use, and those before it leave gaps.
        eventually(lambda: 3000 < self.stored_bytes() < 6000)
        self.send("cheat", dimensions={"clan": "cats"})
        eventually(lambda: self.stored_bytes() < 2000)
        self.assertEqual([self.users(f"dimension=clan:{clan}") for clan in ("bats", "cats", "junk-0")], [["ann"], ["cheat"], []])
        self.assertEqual(self.users(f"window=year&season={closed[0]}&dimension=clan:owls"), ["ann"])
        self.verify()

    def test_removing_a_player_frees_their_tracks_at_once(self) -> None:
        self.create("race", {"dimensions": [TRACK]})
        self.invent("track", 10_000)
        self.send(dimensions={"track": "junk-7"})
        self.assertEqual(self.send(dimensions={"track": "desert"}), "limit_reached")
        self.ask("PUT", "/v1/leaderboards/race/hidden/cheat")
        self.ask("DELETE", "/v1/leaderboards/race/entries/cheat")
        self.assertIsNone(self.send(dimensions={"track": "desert"}))
        self.assertEqual([self.users(f"dimension=track:{track}") for track in ("desert", "junk-7", "junk-0")], [["ann"], ["ann"], []])
        eventually(lambda: self.stored_bytes() < 3000)
        self.verify()

    def test_a_definition_lists_values_and_limits_attachments(self) -> None:
        dimensions = [{"name": "clan", "of": "player", "values": ["owls"]}, TRACK | {"values": ["desert"]}]
        self.create("race", {"dimensions": dimensions, "groups": [{"dimension": "clan"}], "max_attachment_bytes": 3})
        self.assertEqual(self.ask("GET", "/v1/leaderboards/race")["dimensions"], dimensions)
        self.assertIsNone(self.send(dimensions={"clan": "owls", "track": "desert"}))
        self.assertEqual([self.send(dimensions={name: "Desert"}) for name in ("clan", "track")], ["invalid_value"] * 2)
        self.assertEqual(self.ask("PUT", "/v1/leaderboards/race/memberships/ann?group=bats")["code"], "invalid_value")
        self.assertEqual([self.send("bob", attachment=base64.b64encode(bytes(size)).decode()) for size in (4, 3)], ["limit_reached", None])
        wrong: list[object] = [[], [""], ["a", "a"], ["x" * 65], [1], [None], "a", ["a\n"], [f"{n:064}" for n in range(257)]]
        patches: list[Document] = [{"dimensions": ["clan", TRACK | {"values": values}]} for values in wrong]
        for patch in [*patches, {"max_attachment_bytes": -1}, {"max_attachment_bytes": 2**20 + 1}]:
            self.assertEqual(self.ask("PATCH", "/v1/leaderboards/race", patch).get("code"), "invalid_definition", patch)

        file = self.folder / "boards.json"
        file.write_text(json.dumps({"leaderboards": [{"id": "race", "dimensions": ["clan", TRACK | {"values": ["ice"]}]}]}))
        environment = self.environment | {"LAUREL_HTTP": f"http://127.0.0.1:{self.port}"}
        self.assertIn("track.values", run(PROGRAMS / "laurel", "boards", "apply", file, env=environment))
        self.assertIn("ann", run(PROGRAMS / "laurel", "export", "race", env=environment))
        self.assertIsNone(self.send(dimensions={"clan": "bats", "track": "ice"}, attachment="A" * 400))
        self.assertEqual((self.send(dimensions={"track": "desert"}), self.users("dimension=track:desert")), ("invalid_value", ["ann"]))
        self.verify()

    def upload(self, name: str, user: str, scores: list[int], key: str) -> list[int]:
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE)) as node:
            node.request("POST", "/v1/scores/bulk?leaderboard=race", "user,score\n" + "".join(f"{user},{score}\n" for score in scores),
                         {"Authorization": f"Bearer {key}", "Content-Type": "text/csv", "Idempotency-Key": name})
            tally = json.loads(node.getresponse().read())
        return [tally[name] for name in ("accepted", "rejected", "skipped")]

    def test_uploads_count_once_beyond_the_projects_share_of_the_table(self) -> None:
        self.create("race", {"columns": [{"type": "integer", "operator": "sum", "max": 10}]})
        uploads = [("own", user, token(user)) for user in ("ann", "bob")] + [(str(n), "server", self.key) for n in range(140)]
        for name, user, key in uploads:
            self.assertEqual(self.upload(name, user, [1, 100], key), [1, 1, 0], name)
        self.ask("PATCH", "/v1/leaderboards/race", SUM)
        for tally in ([1, 0, 1], [0, 0, 2]):
            for name, user, key in uploads[1:3] + uploads[-1:]:
                self.assertEqual(self.upload(name, user, [1, 100], key), tally, (name, user))
        self.assertEqual(self.scores("race"), {"ann": 1, "bob": 101, "server": 340})
        self.verify()
