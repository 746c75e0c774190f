"""Players outlast the loss of their project's home region, and exports and strikes reach every region's history."""

import contextlib
import signal
import tempfile
import unittest
from pathlib import Path

from guests import SIGN_IN, id_token
from laureld import PROGRAMS, Document
from processes import run
from stage import SUM
from two_regions import Region, TwoRegions
from waiting import eventually


class Regions(unittest.TestCase):
    """The tests share their regions. The last one in alphabetical order destroys eu."""

    regions: TwoRegions
    eu: Region
    us: Region
    key: str

    @classmethod
    def setUpClass(cls) -> None:
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="laurel-regions-")))
        folder.chmod(0o755)
        cls.regions = TwoRegions(folder, cls.enterClassContext(contextlib.ExitStack()), has_history=True)
        cls.eu, cls.us = cls.regions.eu, cls.regions.us
        cls.us.ask("PATCH /admin/v1/projects/default/settings", SIGN_IN)
        cls.key = cls.us.ask("POST /admin/v1/projects/default/keys", {"name": "game", "scopes": ["publishable"]})["key"]
        for board in ("eu-laps", "us-laps", "cup", "moved"):
            assert cls.eu.ask("POST /v1/leaderboards", {"id": board, **SUM}).get("id") == board

    def ok(self, response: Document) -> Document:
        self.assertNotIn("status", response)
        return response

    def assert_needs_eu(self, response: Document) -> None:
        self.assertEqual(response.get("status"), 503, response)
        self.assertRegex(response["detail"], "[Rr]egion eu")

    def submit(self, board: str, user: str, score: int, key: str | None = None) -> Document:
        return dict(self.us.ask("POST /v1/scores/update", {"leaderboard": board, "user": user, "score": score}, key))

    def sign_in(self, **proof: str) -> Document:
        return dict(self.us.ask("POST /v1/sessions", proof, self.key))

    def play(self, session: Document) -> Document:
        return self.submit("us-laps", session["user"], 1, session["token"])

    def move(self, board: str, region: str) -> None:
        access = [f"--admin=127.0.0.1:{self.us.cluster.options.admin}", f"--token=@{self.us.data}/operator.key"]
        run(PROGRAMS / "laurel", "regions", "move", "default", board, f"--to={region}", *access)

    def scores(self, region: Region, board: str, user: str) -> list[Document]:
        request = f"GET /v1/leaderboards/{board}/scores/{user}?limit=2"
        pages = [self.ok(region.ask(request))]
        while pages[-1]["next"]:
            pages.append(self.ok(region.ask(f"{request}&cursor={pages[-1]['next']}")))
        return [score for page in pages for score in page["scores"]]

    def test_an_export_has_the_events_of_both_regions(self) -> None:
        def exported(region: Region) -> list[str]:
            events = self.ok(region.ask("GET /v1/users/ann/export"))["events"]
            return sorted(event["data"]["leaderboard"] for event in events if event["type"].startswith("score."))

        boards = ["eu-laps"] * 1100 + ["us-laps"] * 100
        for board in boards[::100]:
            self.ok(self.us.ask("POST /v1/scores/update", {"updates": [{"leaderboard": board, "user": "ann", "score": 1}] * 100}))
        for region in (self.eu, self.us):
            region.catch_up("feed")
        self.assertEqual([exported(self.eu), exported(self.us)], [boards, boards])
        self.ok(self.us.ask("DELETE /v1/users/ann"))
        # Polls, to show that an erasure finishes by itself.
        eventually(lambda: exported(self.us) == [])

    def test_scores_from_former_homes_are_listed_and_struck(self) -> None:
        for scores, home in [((1, 2), "us"), ((4, 8), "eu"), ((16,), "us")]:
            for score in scores:
                self.ok(self.submit("cup", "eve", score))
            self.move("cup", home)
        self.eu.catch_up("feed")
        self.us.catch_up("feed")
        for region in (self.eu, self.us):
            listed = self.scores(region, "cup", "eve")
            self.assertEqual([each["score"] for each in listed], [16, 8, 4, 2, 1])
            for each in listed[::2]:
                for method, total in [("PUT", 31 - each["score"]), ("DELETE", 31)]:
                    self.assertTrue(self.ok(region.ask(f"{method} /v1/leaderboards/cup/strikes/{each['id']}"))["exact"])
                    self.assertEqual(region.ask("GET /v1/leaderboards/cup/rank/eve")["score"], total)

    def test_without_the_home_region(self) -> None:
        eventually(lambda: "token" in self.sign_in())
        guest, banned, blocked, erased, signed_out = (self.ok(self.sign_in()) for _ in range(5))
        login = id_token("kim", "default")
        self.ok(self.us.ask(f"POST /v1/players/{guest['user']}/links", {"id_token": login}, guest["token"]))
        self.ok(self.eu.ask(f"PUT /v1/players/{guest['user']}", {"name": "Kim"}))
        for request in (f"PUT /v1/hidden/{banned['user']}", f"PUT /v1/blocked/{blocked['user']}", f"DELETE /v1/users/{erased['user']}"):
            self.ok(self.eu.ask(request))
        self.ok(self.eu.ask(f"POST /v1/players/{signed_out['user']}/sign-out", {"device": "all"}))
        self.move("moved", "us")
        self.ok(self.submit("moved", "eve", 1))
        self.us.catch_up("feed")
        strike = "PUT /v1/leaderboards/moved/strikes/" + self.scores(self.us, "moved", "eve")[0]["id"]

        def check_players() -> None:
            renewed = self.ok(self.sign_in(device_secret=guest["device_secret"]))
            for session in (guest, renewed, banned, self.ok(self.sign_in()), self.ok(self.sign_in(id_token=login))):
                self.ok(self.play(session))
            self.ok(self.submit("us-laps", "_club:kim", 1, login))
            self.ok(self.submit("us-laps", "_club:kim", 1))
            for path in (f"leaderboards/us-laps/rank/{guest['user']}", "leaderboards/us-laps", f"players/{guest['user']}"):
                self.ok(self.us.ask(f"GET /v1/{path}", key=guest["token"]))
            top = "GET /v1/leaderboards/us-laps/top"
            eventually(lambda: self.us.ask(top, key=guest["token"])["entries"][0].get("name") == "Kim")
            self.assertNotIn(banned["user"], str(self.us.ask(top, key=guest["token"])))
            eventually(lambda: self.play(blocked).get("code") == "player_blocked")
            self.assertEqual([self.play(each).get("status") for each in (erased, signed_out)], [401, 401])
            for session in (blocked, erased, signed_out):
                self.assertNotIn("token", self.sign_in(device_secret=session["device_secret"]))

        self.regions.wait_for_mirror()
        self.eu.send(signal.SIGKILL, "node", "nats")
        check_players()
        for request in ("GET /v1/users/eve/export", "GET /v1/blocked", "GET /v1/leaderboards/eu-laps/top", strike,
                        "GET /v1/leaderboards/moved/scores/eve", f"DELETE /v1/blocked/{blocked['user']}"):
            self.assert_needs_eu(self.us.ask(request))
        self.assert_needs_eu(self.us.ask(f"POST /v1/players/{guest['user']}/transfer-codes", key=guest["token"]))
        self.assert_needs_eu(self.sign_in(id_token=id_token("new", "default")))
        self.assertFalse(self.ok(self.us.ask(f"{strike}?force=true"))["exact"])

        self.us.send(signal.SIGKILL, "node")
        self.us.restart()
        eventually(lambda: "rank" in self.play(guest))
        check_players()
