"""Deleted leaderboards, projects and tenants come back whole. The twin adds backups, failovers and the other features."""

import contextlib
from datetime import datetime
from typing import Any
from urllib.parse import quote

from connections import HTTPClient
from html_forms import Form, Page, link
from laureld import Document
from restartable import NodeTest
from stage import SUM

PRIZES: Document = {"now": "2031-03-05T12:00:00Z", "windows": [{"name": "week", "every": "week"}],
                    "rewards": [{"name": "gold", "rank": 1}]}
W10: Document = {"window": "week", "season": "2031-W10"}


class Undeletion(NodeTest):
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

    def limit(self, **quota: int) -> None:
        self.admin("POST /plans", id=self.project, name="Small", quota=quota)
        self.admin(f"PUT /tenants/{self.project}/plan", plan=self.project)

    def deleted(self) -> list[Document]:
        pages = [self.node.ask("GET", "/v1/deleted-leaderboards?limit=2")]
        while pages[-1]["next"]:
            pages.append(self.node.ask("GET", f"/v1/deleted-leaderboards?cursor={pages[-1]['next']}"))
        return [board for page in pages for board in page["leaderboards"]]

    def delete(self, board: str = "race") -> str:
        self.assertEqual(self.node.on(board, "DELETE"), {})
        return str(self.deleted()[0]["deleted_at"])

    def undelete(self, deleted_at: str | None = None) -> None:
        response = self.node.on("race", "POST /undelete", deleted_at=deleted_at)
        self.assertEqual(response.get("id"), "race", response)

    def events(self, types: str, count: int) -> list[Document]:
        self.node.catch_up("feed")
        found = list(self.node.ask("GET", f"/v1/events?type={types}")["events"])
        self.assertGreaterEqual(len(found), count)
        return found

    def end_week(self) -> None:
        self.node.on("race", "POST /clock", to="2031-03-12T12:00:00Z")
        self.node.catch_up("due_work")
        self.assertTrue(self.node.on("race", "GET /rewards", **W10)["final"])

    def claim(self, user: str) -> str:
        response = self.node.on("race", f"POST /rewards/{user}/claim", **W10)
        return str(response.get("reward") or response["code"])

    def test_erasures_and_bans_reach_the_trash(self) -> None:
        self.create("race", **PRIZES, dimensions=[{"name": "car", "of": "run"}])
        for user, score in (("ann", 3), ("bob", 2), ("eve", 1)):
            self.submit("race", user, score, dimensions={"car": "blue"})
        self.end_week()
        self.assertEqual(self.claim("ann"), "gold")
        export = self.node.ask("GET", "/v1/users/ann/export")
        self.delete()
        self.node.restart(orderly=True)
        self.assertEqual(self.node.ask("GET", "/v1/users/ann/export")["deleted_leaderboards"], export["leaderboards"])
        self.node.restart(orderly=True)
        self.node.ask("PUT", "/v1/hidden/eve")
        self.node.ask("DELETE", "/v1/users/ann")
        self.assertNotIn("deleted_leaderboards", self.node.ask("GET", "/v1/users/ann/export"))
        self.node.restart(orderly=False)
        self.undelete()
        for query in ({}, W10, {"dimension": "car:blue"}, W10 | {"dimension": "car:blue"}):
            self.assertEqual(self.scores("race", **query), {"bob": 2})
        self.assertEqual(self.claim("bob"), "no_reward")
        events = self.events("leaderboard.created,leaderboard.deleted", 3)
        self.assertEqual([(each["type"], each["data"].get("restored")) for each in events],
                         [("leaderboard.created", None), ("leaderboard.deleted", None), ("leaderboard.created", True)])

    def test_it_is_invisible_and_frees_its_quota(self) -> None:
        self.create("race")
        self.node.on("race", "PUT /rules", {"rules": [{"rule": "beyond", "score": 5, "then": "note"}]})
        self.submit("race", "ann", 9)
        self.delete()
        times = [round(datetime.fromisoformat(self.deleted()[0][name]).timestamp() * 1000) for name in ("deleted_at", "expires_at")]
        self.assertEqual(times[1] - times[0], 7 * 86_400_000)
        internal = quote(f"\U0010fec2\U0010fe80d{times[0]:016x}{times[1]:016x}{1:016x}race")
        for request in ("GET", "GET /top", "DELETE"):
            self.assertEqual([self.node.on(name, request)["code"] for name in ("race", internal)], ["unknown_leaderboard"] * 2)
        self.assertEqual([self.node.ask("GET", f"/v1/{name}")[name] for name in ("leaderboards", "reviews")], [[], []])
        self.assertEqual(len(self.node.ask("GET", "/v1/users/ann/export")["reviews"]), 1)
        self.limit(leaderboards=1)
        self.node.catch_up("meters")
        self.assertIn("id", self.node.ask("POST", "/v1/leaderboards", {"id": "other"}))
        # Shards learn of each other's holdings only when those are counted.
        self.node.catch_up("meters")
        self.assertEqual(self.node.on("race", "POST /undelete").get("code"), "plan_limit")
        self.delete("other")
        self.node.catch_up("meters")
        self.assertIn("id", self.node.on("race", "POST /undelete"))
        self.assertEqual(len(self.node.ask("GET", "/v1/reviews")["reviews"]), 1)

    def test_strikes_and_replays_ignore_another_with_the_id(self) -> None:
        self.create("race")
        self.submit("race", "eve", 10)
        self.submit("race", "eve", 90)
        first = self.delete()
        self.create("race")
        self.submit("race", "eve", 50)
        self.assertEqual(self.node.on("race", "POST /undelete")["code"], "leaderboard_exists")
        self.delete()
        self.undelete(first)
        self.submit("race", "eve", 20)
        self.events("score.changed,score.kept", 4)
        scores = self.node.on("race", "GET /scores/eve")["scores"]
        self.assertEqual([each["score"] for each in scores], [20, 90, 10])
        self.node.on("race", f"PUT /strikes/{scores[1]['id']}")
        self.assertEqual(self.scores("race"), {"eve": 20})
        replay = f"/replays/{self.node.on('race', 'POST /replays', {'columns': [{'operator': 'sum'}]})['id']}"
        self.node.on("race", f"POST {replay}/adopt")
        self.node.catch_up("feed", "replays")
        self.assertEqual(self.node.on("race", f"GET {replay}")["state"], "adopted")
        self.assertEqual(self.scores("race"), {"eve": 30})
        # The job gives the replay up, and resumes it after the undeletion.
        second = self.delete()
        self.create("race")
        self.node.catch_up("feed", "replays")
        self.assertEqual(self.node.on("race", f"GET {replay}")["state"], "failed")
        self.delete()
        self.undelete(second)
        self.node.catch_up("feed", "replays")
        self.assertEqual(self.node.on("race", f"GET {replay}")["state"], "adopted")
        self.node.on("race", f"POST {replay}/undo")
        self.node.catch_up("feed", "replays")
        self.assertEqual(self.scores("race"), {"eve": 20})

    def test_a_retry_counts_once_in_each_leaderboard_that_had_the_id(self) -> None:
        def retry() -> int:
            return int(self.node.ask("POST", "/v1/scores/update", {"leaderboard": "race", "user": "ann", "score": 5}, once="k")["score"])

        times = []
        for _ in range(2):
            self.create("race", **SUM)
            self.assertEqual(retry(), 5)
            times.append(self.delete())
        for deleted_at in times:
            self.undelete(deleted_at)
            self.assertEqual((retry(), self.scores("race")), (5, {"ann": 5}))
            self.delete()

    def test_a_season_is_paid_once_for_an_id(self) -> None:
        self.create("race", **PRIZES)
        self.submit("race", "ann", 1)
        first = self.delete()
        self.create("race", **PRIZES)
        self.submit("race", "ann", 1)
        self.end_week()
        self.assertEqual(self.claim("ann"), "gold")
        self.node.restart(orderly=True)
        self.assertEqual(self.node.on("race", "POST /purge", deleted_at=self.delete()), {})
        self.undelete(first)
        self.end_week()
        self.assertEqual((self.scores("race", **W10), self.claim("ann")), ({"ann": 1}, "no_reward"))
        closings = self.events("season.closed", 2)
        self.assertEqual(len(closings), 2)
        self.assertEqual(closings[0]["id"], closings[1]["id"])

    def test_a_loop_doesnt_displace_an_accident(self) -> None:
        update = {"leaderboard": "race", "user": "ann", "score": 1}
        self.create("race", **SUM)
        self.node.ask("POST", "/v1/scores/update", update, once="first")
        accident = self.delete()
        for _ in range(8):
            self.create("race")
            self.delete()
        self.assertEqual([each["entry_count"] for each in self.deleted()], [0, 0, 0, 0, 1])
        self.undelete(accident)
        self.node.ask("POST", "/v1/scores/update", update, once="first")
        self.assertEqual(self.node.on("race", "POST /purge"), {})
        self.assertEqual((self.deleted(), self.scores("race")), ([], {"ann": 1}))
        self.assertEqual(self.node.on("race", "POST /purge")["code"], "unknown_leaderboard")
        audit = self.admin(f"GET /audit?tenant={self.project}")["items"]
        self.assertEqual([each["action"] for each in audit[:2]], ["leaderboard.purge", "leaderboard.undelete"])

    def test_a_project_returns_unless_it_was_purged(self) -> None:
        path = f"/projects/{self.project}"
        self.create("race")
        self.submit("race", "ann", 1)
        self.admin(f"PATCH {path}/settings", public_boards=[{"slug": slug, "leaderboard": "race"} for slug in ("kept", "lost")])
        self.assertRaisesRegex(AssertionError, "not_possible", self.admin, f"POST {path}/purge")
        self.limit(projects=1)
        self.admin(f"DELETE {path}")
        self.assertEqual(self.node.on("race", "GET")["code"], "invalid_api_key")
        self.admin("PATCH /projects/play/settings", public_boards=[{"slug": "lost", "leaderboard": "race"}])
        self.admin(f"POST /tenants/{self.project}/projects", id="successor", name="Next")
        self.assertRaisesRegex(AssertionError, "plan_limit", self.admin, f"POST {path}/undelete")
        self.admin("DELETE /projects/successor")
        self.assertEqual(self.admin(f"POST {path}/undelete")["unpublished"], ["lost"])
        self.admin(f"DELETE /tenants/{self.project}")
        self.assertRaisesRegex(AssertionError, "tenant_deleted", self.admin, f"POST {path}/undelete")
        self.admin(f"POST /tenants/{self.project}/undelete")
        self.assertEqual(self.scores("race"), {"ann": 1})
        self.admin(f"DELETE {path}")
        self.admin(f"POST {path}/purge")
        self.assertRaisesRegex(AssertionError, "project_deleted", self.admin, f"POST {path}/undelete")
        self.assertEqual([each["id"] for each in self.admin(f"GET /deleted-projects?tenant={self.project}")["items"]], ["successor"])

    def test_an_owner_undoes_both_in_the_dashboard(self) -> None:
        self.create("race")
        self.submit("race", "ann", 1)
        self.delete()
        member = self.admin(f"POST /tenants/{self.project}/members", email="ann@example.com", role="owner")
        secret = self.admin(f"POST /members/{member['id']}/tokens", name="laptop")["token"]
        self.admin(f"DELETE /projects/{self.project}")
        browser = self.enterContext(contextlib.closing(HTTPClient(int(self.node.admin.rpartition(":")[2]))))
        session = {"Cookie": browser.send(Form("POST", "/sign-in", {"token": secret}).request(), {}).headers["set-cookie"]}
        for path in (browser.send(link("/").request(), session).headers["location"], f"/p/{self.project}/deleted"):
            page = Page(path, browser.send(link(path).request(), session).text)
            (form,) = [form for form in page.targets() if (form.method, form.path) == ("POST", path)
                       and form.fields.get("do") != "purge-copy"]
            self.assertEqual(browser.send(form.request(), session).status, 303)
        self.assertEqual(self.scores("race"), {"ann": 1})
