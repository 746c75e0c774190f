"""A studio sees who floods its game and stops them, and pages are charged without locking anybody out."""

import contextlib
import http.client
import itertools
import json
import subprocess
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import player_tokens
from connections import Response, bearer
from fixtures.settings_forms import filled
from laureld import PROGRAMS, SMALL_SEGMENTS, Laureld, on_free_ports
from visitors import Visitor
from waiting import PATIENCE, eventually

NUMBERS = itertools.count()
FLOODER, NEIGHBOUR = "127.0.0.2", "127.0.0.3"


class Protection(unittest.TestCase):
    """Each test has a tenant and a plan of its own."""

    node: Laureld

    @classmethod
    def setUpClass(cls) -> None:
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="laurel-protection-")))
        cls.node = cls.enterClassContext(Laureld(folder, "shards=2", SMALL_SEGMENTS, *on_free_ports("http", "admin")))

    def setUp(self) -> None:
        self.game = f"game{next(NUMBERS)}"
        self.page, record = f"/p/{self.game}/protection", {"id": self.game, "name": self.game}
        self.node.administer("POST", "/plans", record | {"quota": {"rate": {"requests": 50, "seconds": 1, "burst": 1000}}})
        self.node.administer("POST", "/tenants", record | {"plan": self.game})
        self.node.administer("POST", f"/tenants/{self.game}/projects", record)
        self.key, self.publishable = (self.admin("POST", "keys", {"name": "test", "scopes": scopes})["key"]
                                      for scopes in (["read", "write", "admin"], ["publishable"]))
        self.send("POST /v1/leaderboards", self.key, {"id": "race"})
        self.admin("PATCH", "settings", {"public_boards": [{"slug": self.game, "leaderboard": "race"}]})
        self.owner = self.member("owner")

    def admin(self, method: str, path: str, body: object = None) -> Any:
        return self.node.administer(method, f"/projects/{self.game}/{path}", body)

    def member(self, role: str) -> Visitor:
        member = self.node.administer("POST", f"/tenants/{self.game}/members", {"email": f"{role}@example.com", "role": role})
        token = self.node.administer("POST", f"/members/{member['id']}/tokens", {"name": "test"})["token"]
        visitor = Visitor(self.node.port("admin"))
        visitor.post("/sign-in", token=token)
        visitor.headers = bearer(token)
        return visitor

    def send(self, line: str, credential: str = "", body: object = None, source: str = FLOODER) -> Response:
        method, path = line.split()
        kind = "application/x-ndjson" if path.endswith("/bulk") else "application/json"
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.node.port(), PATIENCE, (source, 0))) as client:
            client.request(method, path, None if body is None else json.dumps(body), bearer(credential) | {"Content-Type": kind})
            response = client.getresponse()
            return Response(response.status, {name.lower(): value for name, value in response.getheaders()}, response.read().decode())

    def guest(self, source: str = FLOODER) -> tuple[str, dict[str, Any]]:
        """Returns their token, and a score that they have submitted."""
        session = self.send("POST /v1/sessions", self.publishable, {}, source).json()
        score = {"leaderboard": "race", "user": session["user"], "score": 1}
        self.assertEqual(self.send("POST /v1/scores/update", session["token"], score, source).status, 200)
        return session["token"], score

    def report(self, part: str, *fields: str) -> list[list[Any]]:
        return [[row[field] for field in fields] for row in self.admin("GET", "protection")[part]]

    def laurel(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        options = ["--admin", f"http://127.0.0.1:{self.node.port('admin')}", "--token", f"@{self.node.data}/operator.key"]
        return subprocess.run([PROGRAMS / "laurel", *arguments, *options], capture_output=True, text=True, timeout=PATIENCE, check=False)

    def test_every_path_counts_each_request_score_and_refusal_once(self) -> None:
        (token, score), (_, other) = self.guest(), self.guest(NEIGHBOUR)
        for route, body in (("update", score | {"score": 2, "attachment": "Z2hvc3Q="}), ("update", {"updates": [score, score, other]}),
                            ("atomic", {"updates": [score]}), ("bulk", score), ("update", other)):
            self.send(f"POST /v1/scores/{route}", token, body)
        for line in ("GET /v1/leaderboards/race/top", "GET /v1/leaderboards/missing/top", "DELETE /v1/leaderboards/race"):
            self.send(line, token)
        self.send("POST /v1/scores/update", self.key, score, "127.0.0.4")
        counts = ("requests", "scores", "bytes", "refused")
        self.assertEqual(self.report("players", "user", *counts), [[score["user"], 9, 6, 5, 3], [other["user"], 1, 1, 0, 0]])
        self.assertEqual(self.report("addresses", "address", *counts), [[FLOODER, 10, 6, 5, 3], [NEIGHBOUR, 2, 1, 0, 0]])
        self.assertEqual(self.report("refusals", "code", "count"), [["foreign_user", 2], ["missing_scope", 1]])
        self.assertRegex(self.laurel("protection", "show", self.game).stdout, rf"{score['user']} +9 +6 +5 +3 ")
        self.assertIn(f"/player?user={score['user'].replace(':', '%3A')}", self.owner.get(self.page).text)

    def test_a_blocked_player_stays_listed_and_an_erased_one_does_not(self) -> None:
        players = [self.guest() for _ in range(3)]
        blocked, erased, gone = (score["user"] for _, score in players)
        self.send(f"PUT /v1/blocked/{blocked}", self.key)
        self.send(f"DELETE /v1/users/{erased}", self.key)
        self.send(f"DELETE /v1/users/{gone}", players[2][0])
        self.assertEqual([self.send("POST /v1/scores/update", *player).status for player in players], [403, 401, 401])
        self.assertEqual(self.report("players", "user", "refused"), [[blocked, 1]])

    def test_a_player_who_only_reads_can_be_blocked(self) -> None:
        self.admin("PATCH", "settings", {"player_tokens": player_tokens.SIGNING_KEYS})
        read = ("GET /v1/leaderboards/race/top", player_tokens.token("reader", project=self.game))
        self.assertEqual(self.send(*read).status, 200)
        self.owner.submit(f"/p/{self.game}/player?user=reader", do="block")
        self.assertEqual(self.send(*read).code, "player_blocked")
        self.assertEqual(self.report("players", "user", "requests", "refused"), [["reader", 2, 1]])

    def test_a_viewer_sees_no_callers_address_and_changes_nothing(self) -> None:
        self.guest()
        viewer = self.member("viewer")
        for path in (self.page, f"/admin/v1/projects/{self.game}/protection"):
            self.assertEqual([FLOODER in visitor.get(path).text for visitor in (self.owner, viewer)], [True, False])
            self.assertIn("_guest", viewer.get(path).text)
        self.assertEqual(viewer.post(self.page, do="deny", address=FLOODER).status, 403)

    def test_a_denied_address_reaches_neither_the_game_nor_its_pages(self) -> None:
        def statuses(source: str = FLOODER) -> set[int]:
            return {self.send(f"GET {path}", token, source=source).status for path in ("/v1/leaderboards/race/top", f"/b/{self.game}")}

        token, _ = self.guest()
        self.owner.submit(self.page, do="deny")
        self.assertEqual((statuses(), statuses(NEIGHBOUR)), ({403}, {200}))
        self.assertEqual(self.report("refusals", "code", "count"), [["address_denied", 2]])
        self.owner.submit(self.page, do="allow")
        self.assertEqual(statuses(), {200})
        self.assertEqual(self.owner.post(self.page, do="deny", address="nowhere").status, 422)
        for verb, code, status in (("deny", 0, 403), ("allow", 0, 200), ("allow", 3, 200)):
            self.assertEqual((self.laurel("protection", verb, self.game, FLOODER).returncode, statuses()), (code, {status}))

    def test_a_denied_address_loses_its_public_streams(self) -> None:
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.node.port(), PATIENCE, (FLOODER, 0))) as client:
            client.request("GET", f"/b/{self.game}/live")
            stream = client.getresponse()
            self.admin("PATCH", "settings", {"denied_addresses": [FLOODER]})
            eventually(lambda: self.report("addresses", "refused") != [[0]])
            self.assertIn(b"entries", stream.read())

    def test_the_form_changes_only_what_was_typed(self) -> None:
        before = self.admin("PATCH", "settings", {"key_rate": {"requests": 700, "seconds": 90, "burst": 30}})["settings"]
        for field, text in (("user_rate", "often"), ("user_rate", "1 per 2 days"), ("user_rate", "0 per day"), ("rate", "51 per second")):
            response = self.owner.submit(self.page, do="save", **{field: text})
            self.assertEqual(response.status, 422)
            self.assertRegex(response.text, rf'id="{field}"[^>]*aria-invalid[^>]*value="{text}"')
        self.assertEqual(self.owner.send(filled(self.owner, self.page, {"do": "save"})).status, 303)
        self.assertEqual(self.admin("GET", "settings")["settings"], before)
        self.owner.send(filled(self.owner, self.page, {"guests": "no", "guest_rate": "5 an hour", "user_rate": "60 per minute, 20 at once",
                                                       "key_rate": "", "authoritative_leaderboards": "race, cup-*"}))
        del before["key_rate"]
        self.assertEqual(self.admin("GET", "settings")["settings"], before | {
            "user_rate": {"requests": 60, "seconds": 60, "burst": 20}, "authoritative_leaderboards": ["race", "cup-*"],
            "sessions": {"guests": False, "token_seconds": 3600, "guest_rate": {"requests": 5, "seconds": 3600, "burst": 5}}})

    def test_fair_shares_are_suggested_while_they_are_off(self) -> None:
        def suggestions() -> set[bool]:
            pages = {"Turn on fair shares" in self.owner.get(path).text for path in (self.page, f"/p/{self.game}")}
            return pages | {f"use up the plan of {self.game}." in self.laurel("doctor").stdout}

        self.guest()
        self.owner.submit(self.page, do="save", fair_shares="no")
        self.assertEqual(suggestions(), {True})
        self.owner.submit(self.page, do="share")
        self.assertEqual(suggestions(), {False})

    def test_a_flood_of_public_pages_stops_only_the_flooder(self) -> None:
        self.node.administer("PATCH", f"/plans/{self.game}", {"quota": {"requests_per_month": 100}})
        page = f"GET /b/{self.game}?rows=100"
        self.assertEqual({self.send(f"{page}&unknown={number}").status for number in range(250)}, {200})
        refusal = next(response for number in range(2000) if (response := self.send(f"{page}&user={number}")).status != 200)
        self.assertEqual((refusal.code, refusal.headers["refresh"]), ("rate_limited", "5"))
        self.assertEqual(self.send(f"{page}&user=ann", source=NEIGHBOUR).status, 200)
        self.guest(NEIGHBOUR)
        self.assertEqual(self.report("addresses", "address", "refused"), [[FLOODER, 1], [NEIGHBOUR, 0]])

    def test_a_studio_over_its_limits_gets_all_its_pages_and_downloads(self) -> None:
        self.node.administer("PATCH", f"/plans/{self.game}", {"quota": {"requests_per_month": 0}})
        self.assertEqual(self.send("GET /v1/leaderboards", self.key).code, "plan_limit")
        paths = [self.page, f"/p/{self.game}/leaderboards/race/table.csv", f"/admin/v1/projects/{self.game}", f"/p/{self.game}/missing"]
        with ThreadPoolExecutor(12) as pool:
            self.assertEqual([response.status for response in pool.map(self.owner.get, paths * 6)], [200, 200, 200, 404] * 6)
