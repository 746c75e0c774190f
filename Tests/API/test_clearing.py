"""Clearing a leaderboard, and undoing that. The twin adds backups, failovers and the other features."""

import contextlib
import threading
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from connections import HTTPClient
from html_forms import Form, Page, link
from laureld import Document
from restartable import DAY, BoardTest
from stage import SUM
from waiting import PATIENCE, eventually

PRIZES: Document = {"now": "2031-03-03T12:00:00Z", "windows": [{"name": "day", "every": "day"}], "rewards": [{"name": "gold", "rank": 1}]}


class Clearing(BoardTest):
    board = "race"

    def setUp(self) -> None:
        """Each test has a tenant and a project of its own."""
        self.project = self.id().rpartition(".")[2][:60]
        self.admin("POST /tenants", id=self.project, name="Studio", plan="unlimited")
        self.admin(f"POST /tenants/{self.project}/projects", id=self.project, name="Game", environment="test")
        self.admin(f"PATCH /projects/{self.project}/settings", history="all")
        self.node.key = self.node.make_key(self.project, "read", "write", "admin")

    def admin(self, request: str, **body: object) -> Any:
        method, path = request.split()
        return self.node.administer(method, path, body)

    def refusal(self, request: str, **query: Any) -> str:
        return str(self.node.on("race", request, **query).get("code"))

    def audited(self) -> list[str]:
        return [each["action"] for each in reversed(self.admin(f"GET /audit?tenant={self.project}")["items"]) if "clear" in each["action"]]

    def end_day(self) -> None:
        self.do("POST /seasons/end", **DAY)
        self.node.catch_up("due_work")

    def rerank(self, **rules: object) -> None:
        replay = f"/replays/{self.do('POST /replays', rules)['id']}"
        self.do(f"POST {replay}/adopt")
        self.node.catch_up("feed", "replays")
        self.assertEqual(self.do(f"GET {replay}")["state"], "adopted")

    def test_a_cleared_copy_that_is_undeleted_has_the_later_bans(self) -> None:
        self.create("race", dimensions=[{"name": "car", "of": "run"}])
        for user in ("ann", "eve"):
            self.submit("race", user, 1, dimensions={"car": "blue"})
        self.do("PUT /hidden/ann")
        cleared = self.do("POST /clear")["removed"]
        self.submit("race", "eve", 2)
        self.do("PUT /hidden/eve")
        self.do("DELETE /hidden/ann")
        self.node.restart(orderly=True)
        self.do("DELETE")
        self.node.restart(orderly=False)
        self.do("POST /undelete", deleted_at=cleared["deleted_at"])
        self.assertEqual(self.do("GET /hidden")["users"], ["eve"])
        self.assertEqual([each["user"] for each in self.do("GET /top", dimension="car:blue")["entries"]], ["ann"])

    def test_it_keeps_the_setup_and_an_undo_returns_the_rest(self) -> None:
        def state() -> list[object]:
            views: list[Document] = [{}, DAY, {"dimension": "car:blue"}, {"dimension": "clan:owls"}, {"window": "past"}]
            return [*(self.scores("race", **view) for view in views), self.do("GET /groups")["groups"],
                    self.node.ask("GET", "/v1/reviews?state=open")["reviews"]]

        self.create("race", **PRIZES | {"windows": [*PRIZES["windows"], {"name": "past", "every": "day", "snapshots": 2}]},
                    dimensions=["clan", {"name": "car", "of": "run"}], groups=[{"dimension": "clan"}])
        rules = self.do("PUT /rules", {"rules": [{"rule": "beyond", "score": 50, "then": "hide"}]})["rules"]
        for user, score in (("ann", 3), ("eve", 4), ("suspect", 60), ("cheat", 70)):
            self.submit("race", user, score, dimensions={"car": "blue", "clan": "owls"}, attachment="e30=")
        self.do("PUT /hidden/eve")
        (review,) = [each for each in self.node.ask("GET", "/v1/reviews")["reviews"] if each["user"] == "cheat"]
        self.assertNotIn("code", self.node.ask("POST", f"/v1/reviews/{review['id']}", {"decision": "hide"}))
        self.next_day()
        before, definition = state(), self.do("GET")
        self.assertEqual(self.do("POST /clear")["removed"]["entry_count"], 1)
        for orderly in (False, True):
            self.node.restart(orderly=orderly)
            self.assertFalse(any(state()))
        self.assertEqual({name for name, value in self.do("GET").items() if value != definition[name]} - {"position", "now"},
                         {"entry_count", "created_at", "updated_at"})
        self.assertEqual((self.do("GET /rules")["rules"], self.do("GET /hidden")["users"]), (rules, ["cheat", "eve"]))
        self.assertIn("code", self.node.on("race", "GET /entries/ann/attachment"))
        self.assertIsNone(self.do("POST /undo-clear")["removed"])
        self.node.restart(orderly=False)
        self.assertEqual(state(), before)
        self.do("GET /entries/ann/attachment")
        self.assertEqual(self.node.ask("GET", "/v1/deleted-leaderboards")["leaderboards"], [])
        self.assertEqual(self.audited(), ["leaderboard.clear", "leaderboard.undo-clear"])
        self.do("POST /clear")
        self.do("DELETE /hidden/cheat")
        self.do("POST /undo-clear")
        self.assertEqual(self.scores("race", dimension="car:blue"), {"cheat": 70, "ann": 3})

    def test_later_scores_are_never_lost_and_moderation_sticks(self) -> None:
        self.create("race")
        self.play(ann=1, bob=2, eve=3, gone=4)
        self.do("PUT /hidden/bob")
        self.do("POST /clear")
        self.play(cat=5, bob=6, gone=7)
        self.assertEqual(self.scores("race"), {"gone": 7, "cat": 5})
        self.do("DELETE /hidden/bob")
        self.do("PUT /hidden/eve")
        self.erase("gone")
        self.assertEqual(self.refusal("POST /undo-clear"), "version_conflict")
        newer = self.do("POST /undo-clear", force="true")["removed"]
        self.assertEqual(self.scores("race"), {"bob": 2, "ann": 1})
        self.assertEqual(self.refusal("POST /undo-clear", force="true"), "unknown_leaderboard")
        self.do("POST /undo-clear", force="true", deleted_at=newer["deleted_at"])
        self.assertEqual(self.scores("race"), {"bob": 6, "cat": 5})

    def test_an_erased_winner_keeps_their_place_by_the_latest_ban(self) -> None:
        for board, expected in (("banned", "gold"), ("pardoned", "no_reward")):
            self.board = board
            self.create(board, dimensions=[{"name": "car", "of": "run"}], **PRIZES)
            for user, score in (("ann", 1), ("eve", 9)):
                self.submit(board, user, score, dimensions={"car": "blue"})
            self.next_day()
            if board == "pardoned":
                self.do("PUT /hidden/eve")
            self.do("POST /clear")
            self.do("PUT /hidden/eve" if board == "banned" else "DELETE /hidden/eve")
            self.node.restart(orderly=True)
            self.erase("eve")
            self.node.restart(orderly=False)
            self.do("POST /undo-clear", force="true")
            self.assertEqual(self.claim("ann"), expected)

    def test_an_undo_asks_before_it_drops_rules_or_seats(self) -> None:
        self.create("race", **PRIZES, tournament={"window": "day", "attempts": 1, "cohort_size": 2})
        self.play(ann=1)
        for request, body in (("PUT /rules", {"rules": [{"rule": "beyond", "score": 5, "then": "note"}]}), ("PATCH", {"rewards": []}),
                              ("PUT /tournament/players/bob", None)):
            self.do("POST /clear")
            self.do(request, body)
            self.assertEqual(self.refusal("POST /undo-clear"), "version_conflict")
            self.play(ann=2)
            self.do("POST /undo-clear", force="true")
            self.assertEqual(self.submit("race", "ann", 3)["code"], "no_attempts_left")

    def test_retries_change_nothing(self) -> None:
        def send(count: int) -> None:
            for number in range(count):
                update = {"leaderboard": "race", "user": "ann", "score": 1}
                self.assertEqual(self.node.ask("POST", "/v1/scores/update", update, once=f"{count}-{number}")["score"], number + 1)

        # A shard archives its keys after the first 64.
        for count in (2, 80):
            self.create("race", **SUM)
            send(count)
            removed = self.do("POST /clear", once="launch")["removed"]
            self.assertEqual(self.do("POST /clear", once="again")["removed"], removed)
            self.play(bob=1)
            self.assertEqual([self.do("POST /clear", once=key)["removed"] for key in ("launch", "again")], [removed] * 2)
            send(count)
            self.do("POST /purge")
            send(count)
            self.assertEqual((self.scores("race"), self.refusal("POST /undo-clear")), ({"bob": 1}, "unknown_leaderboard"))
            self.do("DELETE")
        self.assertEqual(self.audited(), ["leaderboard.clear"] * 2)

    def test_a_season_is_paid_once(self) -> None:
        for self.board in ("kept", "dropped"):
            self.create(self.board, **PRIZES, expire={"seasons_kept": 1})
            self.play(ann=1)
            self.do("POST /clear")
            self.play(bob=1)
            self.next_day()
            self.assertEqual(self.claim("bob"), "gold")
            if self.board == "dropped":
                self.play(bob=1)
                self.next_day()
            self.do("POST /undo-clear", force="true")
            self.next_day()
            self.assertEqual(self.claim("ann"), "no_reward")

    def test_a_season_that_ended_early_is_paid_once(self) -> None:
        self.create("race", **PRIZES)
        self.play(ann=1)
        self.end_day()
        self.assertEqual(self.claim("ann"), "gold")
        for _ in range(2):
            self.assertEqual(self.do("POST /clear")["already_paid"], ["day"])
            self.play(ann=1)
        self.end_day()
        self.assertEqual(self.claim("ann"), "no_reward")
        self.play(bob=1)
        self.next_day()
        self.assertEqual(self.do("POST /rewards/bob/claim", window="day", season="2031-03-03.2")["reward"], "gold")

    def test_a_strike_falls_back_to_no_cleared_score(self) -> None:
        self.create("race")
        self.play(eve=50)
        self.do("POST /clear")
        self.play(eve=10)
        self.play(eve=90)
        self.node.catch_up("feed")
        scores = self.do("GET /scores/eve")["scores"]
        self.assertEqual(scores[0]["score"], 90)
        self.do(f"PUT /strikes/{scores[0]['id']}")
        self.assertEqual(self.scores("race"), {"eve": 10})
        self.do("POST /undo-clear", force="true")
        self.assertEqual(self.submit("race", "eve", 90, at=scores[0]["reached_at"])["code"], "score_struck")

    def test_under_load_each_score_is_in_one_copy_and_replays_agree(self) -> None:
        def play(user: str) -> int:
            count = 0
            while count < 400 and not done.is_set():
                self.play(**{user: 1})
                count += 1
            return count

        self.create("race", **SUM)
        self.play(ann=1)
        done = threading.Event()
        with ThreadPoolExecutor(6) as pool:
            counts = pool.map(play, "abcdef")
            for _ in range(4):
                self.do("POST /clear")
                self.play(ann=1)
                self.do("POST /undo-clear", force="true")
            done.set()
        total = 0.0
        for copy in [None, *self.node.ask("GET", "/v1/deleted-leaderboards")["leaderboards"]]:
            if copy:
                self.do("POST /undo-clear", force="true", deleted_at=copy["deleted_at"])
            scores = self.scores("race")
            self.rerank(tie="last")
            self.assertEqual(self.scores("race"), scores)
            total += sum(scores.values())
        self.assertEqual(total, 5 + sum(counts))

    def test_it_purges_no_copy_early(self) -> None:
        self.create("race")
        copies = []
        for score in range(5):
            self.play(ann=score)
            copies.append(self.do("POST /clear")["removed"]["deleted_at"])
        self.play(ann=5)
        refusal = self.node.on("race", "POST /clear")
        self.assertEqual((refusal.get("code"), self.scores("race")), ("limit_reached", {"ann": 5}))
        self.assertIn("Purge one first", refusal["detail"])
        self.do("POST /undo-clear", force="true", deleted_at=copies[0])
        self.assertEqual(self.scores("race"), {"ann": 0})
        self.do("POST /purge", deleted_at=copies[1])
        self.do("POST /clear")

    def test_events_tell_a_clear_from_a_deletion(self) -> None:
        def causes() -> list[str | None]:
            events = self.node.ask("GET", "/v1/events")["events"]
            return [event["data"].get("cause") for event in events if event["type"] == "leaderboard.deleted"]

        self.create("race")
        self.play(ann=1)
        for request in ("POST /clear", "POST /undo-clear", "DELETE", "POST /undelete", "POST /clear"):
            self.do(request)
        self.play(bob=1)
        self.do("POST /undo-clear", force="true")
        self.node.catch_up("feed")
        self.assertEqual(causes(), ["clear", "undo_clear", None, "clear", "undo_clear"])

    def test_it_frees_quota_and_a_refused_undo_changes_nothing(self) -> None:
        self.create("race")
        self.play(ann=1, bob=2, cat=3)
        self.admin("POST /plans", id=self.project, name="Small", quota={"entries": 2, "leaderboards": 1})
        self.admin(f"PUT /tenants/{self.project}/plan", plan=self.project)
        self.node.catch_up("meters")
        self.assertEqual(self.submit("race", "late", 1).get("code"), "plan_limit")
        self.do("POST /clear")
        self.node.catch_up("meters")
        self.assertNotIn("code", self.submit("race", "dan", 1))
        self.assertEqual((self.refusal("POST /undo-clear", force="true"), self.scores("race")), ("plan_limit", {"dan": 1}))

    def test_the_public_page_and_live_boards_follow(self) -> None:
        def page() -> bytes:
            with urllib.request.urlopen(f"{address}/b/launch", timeout=PATIENCE) as response:
                return bytes(response.read())

        address = f"http://127.0.0.1:{self.node.port}"
        self.create("race")
        self.play(tester=987)
        self.admin(f"PATCH /projects/{self.project}/settings", public_boards=[{"slug": "launch", "leaderboard": "race"}])
        self.assertIn(b">987<", page())
        request = urllib.request.Request(f"{address}/v1/leaderboards/race/live", headers={"X-Api-Key": self.node.key})
        with urllib.request.urlopen(request, timeout=PATIENCE) as stream:
            updates = (line for line in stream if line.startswith(b"data:"))
            self.assertIn(b"tester", next(updates))
            self.do("POST /clear")
            self.assertIn(b'"total":0', next(updates))
            eventually(lambda: b">987<" not in page())
            self.do("POST /undo-clear")
            self.assertIn(b"tester", next(updates))
        eventually(lambda: b">987<" in page())

    def test_an_owner_does_both_in_the_dashboard(self) -> None:
        def post(page: str, action: str, **fields: str) -> Any:
            targets = Page(page, browser.send(link(page).request(), session).text).targets()
            (form,) = [form for form in targets if form.fields.get("do") == action]
            return browser.send(form.having(fields).request(), session)

        self.create("race")
        self.play(ann=1)
        member = self.admin(f"POST /tenants/{self.project}/members", email="ann@example.com", role="owner")
        secret = self.admin(f"POST /members/{member['id']}/tokens", name="laptop")["token"]
        browser = self.enterContext(contextlib.closing(HTTPClient(int(self.node.admin.rpartition(":")[2]))))
        session = {"Cookie": browser.send(Form("POST", "/sign-in", {"token": secret}).request(), {}).headers["set-cookie"]}
        path = f"/p/{self.project}/leaderboards/race/clear"
        self.assertEqual((post(path, "clear", sure="other").status, self.scores("race")), (422, {"ann": 1}))
        self.assertEqual((post(path, "clear", sure="race").status, self.scores("race")), (303, {}))
        self.assertIn(f"{path}#restore-", post(f"/p/{self.project}/deleted", "undelete").headers["location"])
        self.assertEqual((post(path, "undo-clear").status, self.scores("race")), (303, {"ann": 1}))
        self.node.catch_up("access", "feed")
        today = browser.send(link(f"/p/{self.project}").request(), session).text
        self.assertIn("were restored.", today)
        self.assertEqual([today.count(f" was {verb}.") for verb in ("created", "cleared", "deleted")], [1, 1, 0])
        self.do("POST /clear")
        self.assertEqual(post(f"/p/{self.project}/deleted", "purge-copy").status, 303)
        self.assertEqual(self.refusal("POST /undo-clear"), "unknown_leaderboard")
