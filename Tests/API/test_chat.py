"""Discord and Slack messages, sent to local stand-ins that follow the services' documentation."""

import threading
import time
from datetime import UTC, datetime, timedelta
from typing import Any

from fixtures.chat_services import PATHS, Services, shown_by_discord, shown_by_slack
from fixtures.display import BOARD, GUEST, HARBOUR, HOME, MONA, DisplayTest
from fixtures.webhooks import ENDPOINTS
from waiting import eventually


class Chat(DisplayTest):
    def setUp(self) -> None:
        super().setUp()
        self.server = self.enterContext(Services())
        threading.Thread(target=self.server.serve_forever, args=(0.05,), daemon=True).start()
        self.addCleanup(self.server.shutdown)
        urls = {service: f"http://127.0.0.1:{self.server.server_port}{path}" for service, path in PATHS.items()}
        created = self.laurel("webhooks", "create", "--project", "default", "--format", "discord", "--url", urls["discord"])
        self.assertEqual(created.returncode, 0, created.stderr)
        self.assertEqual(self.post(f"{HOME}/connections", {"url": urls["slack"], "format": "slack", "types": ""}), 303)
        self.endpoints = [f"{ENDPOINTS}/{each['id']}" for each in self.do("GET", ENDPOINTS)["items"]]

    def deliver(self) -> None:
        self.node.catch_up("due_work", "feed", "deliveries")

    def end_season(self, board: str = "harbour") -> str:
        return str(self.do("POST", f"/v1/leaderboards/{board}/seasons/end?window=weekly")["season"])

    def messages(self, count: int) -> list[str]:
        """What people read, which is the same in both channels."""
        self.deliver()
        self.assertGreaterEqual(min(map(len, self.server.posts.values())), count)
        texts = [shown_by_discord(*post) for post in self.server.posts["discord"]]
        self.assertCountEqual(texts, [shown_by_slack(*post) for post in self.server.posts["slack"]])
        return texts

    def play_season(self, board: str, definition: dict[str, Any], scores: dict[str, int]) -> str:
        """A player's clan is their initial."""
        self.do("POST", "/v1/leaderboards", {"id": board, "windows": HARBOUR["windows"], "dimensions": ["clan"]} | definition)
        for user, score in scores.items():
            self.submit(user, score, board, dimensions={"clan": user[0]})
        return self.end_season(board)

    def ban(self, user: str) -> None:
        client = self.connect("http")
        client.request("PUT", f"{BOARD}/hidden/{user}", headers={"X-Api-Key": self.key})
        self.assertEqual(client.getresponse().status, 204)

    def test_an_anonymous_leader_former_leader_and_winner_has_no_name(self) -> None:
        self.do("POST", "/v1/leaderboards", HARBOUR)
        self.do("PUT", f"/v1/players/{MONA}", {"name": "Mona", "anonymous": True})
        for count, (user, lap) in enumerate(((MONA, 9000), ("otto", 8000)), 1):
            self.submit(user, lap)
            self.deliver()
            self.assertGreaterEqual(len(self.server.posts["slack"]), count)
        self.end_season()
        self.deliver()
        for posts in self.server.posts.values():
            self.assertTrue(any("9.000" in str(post) and "8.000" in str(post) and "\\n" in str(post) for post in posts), posts)
        texts = [shown_by_slack(*post) for post in self.server.posts["slack"]]
        self.assertIn("Anonymous", texts[0])
        self.assertNotRegex("".join(texts), f"Mona|{MONA[:8]}")

    def test_a_podium_has_the_unit_of_its_own_season(self) -> None:
        self.do("POST", "/v1/leaderboards", {
            "id": "cup", "windows": HARBOUR["windows"], "dimensions": [{"name": "track", "of": "run"}], "standings": {"points": [9]},
            "rewards": [{"name": "cup", "rank": 1, "ranking": "standings"}], "hold_claims": "confirmation"})
        self.submit("ann", 5, "cup", dimensions={"track": "alps"})
        season = self.end_season("cup")
        self.deliver()
        self.do("PATCH", "/v1/leaderboards/cup", {"standings": {"by": "sum", "points": None}})
        self.do("POST", f"/v1/leaderboards/cup/result/confirm?window=weekly&season={season}")
        self.assertIn("1st: ann, 9 points", "".join(self.messages(1)))

    def test_a_backlog_names_no_cleared_score_or_banned_winner(self) -> None:
        def skipped(reason: str) -> int:
            return sum(reason in str(each) for each in self.do("GET", f"{discord}/deliveries")["items"])

        def close(board: str, **definition: str) -> str:
            season = self.play_season(board, definition, {"ann": 5, "eve": 99})
            self.node.catch_up("due_work", "feed")
            self.assertIn("season.closed", str(self.do("GET", f"/v1/events?leaderboard={board}")))
            return season

        discord = next(endpoint for endpoint in self.endpoints if self.do("GET", endpoint)["format"] == "discord")
        self.do("POST", f"{discord}/pause")
        for board, definition in (("plain", {}), ("held", {"hold_claims": "confirmation"})):
            close(board, **definition)
            self.do("POST", f"/v1/leaderboards/{board}/clear")
        season = close("harbour")
        self.ban("eve")
        self.do("POST", "/v1/leaderboards", {"id": "last"})
        self.submit("bob", 1, "last")
        self.do("POST", "/v1/leaderboards/last/clear")
        self.submit("bob", 99, "last")
        self.do("POST", "/v1/leaderboards/last/undo-clear?force=true")
        self.do("POST", f"{discord}/resume")
        self.assertIn(f"harbour ({season}) has ended.\n1st: ann, 5", self.podiums(1))
        # Both closings, and the result of the one that wasn't held.
        self.assertEqual((skipped("scores were removed"), skipped("score was cleared")), (3, 1))
        self.assertNotIn("99", str(self.server.posts["discord"]))

    def test_a_snapshot_is_posted_and_a_backfill_is_not(self) -> None:
        project = "/admin/v1/projects/play"
        self.do("POST", "/admin/v1/tenants/default/projects", {"id": "play", "name": "Play", "environment": "test"})
        self.do("POST", f"{project}/endpoints", {
            "format": "discord", "url": f"http://127.0.0.1:{self.server.server_port}{PATHS['discord']}", "types": ["season.closed"]})
        self.key = self.do("POST", f"{project}/keys", {"name": "test", "scopes": ["read", "write", "admin"]})["key"]
        self.assertNotIn("code", self.ask("GET", "/v1/leaderboards"))
        windows = [{"name": "day", "every": "day"}, {"name": "months", "every": "month", "snapshots": 2}]
        self.do("POST", "/v1/leaderboards", {"id": "harbour", "windows": windows})
        self.do("POST", f"{BOARD}/clock?to=2031-03-03T12:00:00Z")
        self.submit("ann", 5, at="2031-03-01T12:00:00Z")
        for day in ("03-05", "04-01"):
            self.do("POST", f"{BOARD}/clock?to=2031-{day}T12:00:00Z")
        self.assertEqual(self.podiums(1), ["Standings of harbour (2031-03):\n1st: ann, 5"])

    def test_a_slow_import_announces_one_leader(self) -> None:
        self.do("POST", "/v1/leaderboards", {"id": "harbour"})
        for top, pause in ((200, 2), (400, 0)):
            updates = [{"leaderboard": "harbour", "user": f"p{n}", "score": n} for n in range(top, top - 200, -1)]
            self.do("POST", "/v1/scores/update", {"updates": updates})
            time.sleep(pause)
        self.assertEqual(self.messages(1), ["p400 took the lead with 400 on harbour."])

    def test_a_held_podium_is_posted_when_it_settles(self) -> None:
        season = self.play_season("harbour", {"hold_claims": "confirmation"}, {"ann": 50, "eve": 9999})
        held = f"harbour ({season}) has ended.\nThe results are under review."
        self.deliver()
        self.assertIn(held, [shown_by_slack(*post) for post in self.server.posts["slack"]])
        self.ban("eve")
        self.do("POST", f"{BOARD}/result/confirm?window=weekly&season={season}")
        self.assertEqual(self.podiums(1), [f"The results of harbour ({season}) are final.\n1st: ann, 50"])

    def podiums(self, count: int) -> list[str]:
        self.deliver()
        posted = [text for post in self.server.posts["discord"] if "\n1st" in (text := shown_by_discord(*post))]
        self.assertGreaterEqual(len(posted), count)
        return posted

    def test_podiums_show_clans_cohorts_and_ties_once(self) -> None:
        scores = {"ann": 5, "bob": 8, "abe": 5, "cid": 1}
        self.play_season("clans", {"groups": [{"dimension": "clan"}], "hold_claims": "reviews"}, scores)
        self.play_season("league", {"tournament": {"cohort_size": 2, "leagues": {"names": ["tin", "gold"]}}}, scores)
        self.play_season("ties", {"tie": "shared_with_gap"}, scores)
        self.play_season("crowd", {"tie": "shared_with_gap"}, {letter * 60: 1 for letter in "abcde"})
        self.assertCountEqual([text.partition("has ended.\n")[2] for text in self.podiums(4)], [
            "1st: a, 10\n2nd: b, 8\n3rd: c, 1", "1st in cohort 1 (tin): bob, 8\n1st in cohort 2 (tin): abe, 5",
            "1st: bob, 8\n2nd: ann and abe (tied), 5", f"1st: {'a' * 60} and 4 more (tied), 1"])
        self.assertNotIn("season.settled", str(self.do("GET", f"{self.endpoints[0]}/deliveries")))

    def test_an_import_of_past_seasons_announces_one_leader(self) -> None:
        self.do("POST", "/v1/leaderboards", {"id": "harbour", "windows": HARBOUR["windows"]})
        self.do("POST", "/v1/scores/update", {"updates": [
            {"leaderboard": "harbour", "user": f"p{n % 5}", "score": n, "at": (datetime.now(UTC) - timedelta(weeks=2 + n // 5)).isoformat()}
            for n in range(30)]})
        self.assertEqual(self.messages(1), ["p4 took the lead from p3 with 29 on harbour."])
        self.submit("ann", 1)
        self.assertRegex(self.messages(2)[1], "^ann took the lead")
        self.assertIn("Not posted, because the season has ended.", str(self.do("GET", f"{self.endpoints[0]}/deliveries")))

    def test_ties_and_records_are_announced_once(self) -> None:
        for endpoint in self.endpoints:
            self.do("PATCH", endpoint, {"types": ["leader.changed", "top.entered"]})
        self.do("POST", "/v1/leaderboards", {"id": "harbour", "tie": "shared_with_gap"})
        steps = [("ann", 5, "took the lead"), ("bob", 5, "tied for the lead"), ("bob", 6, "set a new record")]
        for index, (user, score, words) in enumerate(steps):
            self.submit(user, score)
            self.assertEqual(self.messages(index + 1)[index:], [f"{user} {words} with {score} on harbour."])

    def test_a_forbidden_webhook_is_paused(self) -> None:
        self.server.refusals = {"slack": ["403 Forbidden\r\n\r\ninvalid_token"], "discord": ['403 Forbidden\r\n\r\n{"code":50013}']}
        self.do("POST", "/v1/leaderboards", {"id": "harbour"})
        self.submit("ann", 1)
        self.deliver()
        self.assertEqual([self.do("GET", endpoint)["pause_reason"] for endpoint in self.endpoints], ["gone"] * 2)

    def test_leaders_and_winners_are_announced_and_the_url_stays_secret(self) -> None:
        for endpoint in self.endpoints:
            self.assertEqual(self.ask("PATCH", endpoint, {"types": ["entry.hidden"]})["status"], 422)
            self.assertEqual(self.ask("PATCH", endpoint, {"format": "standard"})["status"], 422)
            self.assertEqual(self.ask("PATCH", endpoint, {"url": self.do("GET", endpoint)["url"]})["status"], 422)
        self.do("POST", "/v1/leaderboards", HARBOUR)
        self.do("PUT", f"/v1/players/{MONA}", {"name": "Mona"})
        self.submit(MONA, 83456)
        self.submit("bob", 90000)
        ranking = f"Harbour <GP> ({self.do('GET', f'{BOARD}/top?window=weekly')['season']})"
        self.assertCountEqual(self.messages(2), [f"Mona took the lead with 1:23.456 on {each}." for each in ("Harbour <GP>", ranking)])
        self.end_season()
        self.assertEqual(self.messages(3)[2], f"{ranking} has ended.\n1st: Mona, 1:23.456\n2nd: bob, 1:30.000")
        self.submit(MONA, 85000)
        self.messages(4)
        for endpoint in self.endpoints:
            self.do("POST", f"{endpoint}/test")
        self.assertRegex(self.messages(5)[4], "^Test: .*\n1st: Mona, 1:25.000$")
        self.assertEqual(self.server.posts["slack"][0][0], PATHS["slack"])
        for shown in (self.do("GET", ENDPOINTS), self.do("GET", "/admin/v1/audit"), self.words(f"{HOME}/connections")):
            self.assertIn("/api/webhooks/123/…", str(shown))
            self.assertNotIn("t0ken", str(shown))

    def test_names_stay_text(self) -> None:
        names = {name: name for name in ("@everyone <!channel> <@1>", "[a](https://x.example)", "# **b** _c_ `d` ||e|| \\ &lt;", "1. x")}
        names |= {GUEST: "Guest 0cb1e29c", "*" * 255: "*" * 64 + "…", "a\u202eb": "a b", "بدر": "\u2068بدر\u2069"}
        for index, name in enumerate(names):
            self.do("POST", "/v1/leaderboards", {"id": f"b{index}"})
            self.submit(name, 1, f"b{index}")
        for index, (name, text) in enumerate(zip(names, sorted(self.messages(len(names)), key=lambda text: text[-2]), strict=True)):
            self.assertNotRegex(text, r"@\w|://|\w\.\w")
            self.assertEqual(text.replace("\u200b", ""), f"{names[name]} took the lead with 1 on b{index}.")

    def test_rate_limits_cost_no_attempts_and_a_revoked_webhook_is_paused(self) -> None:
        # The standard schedule would wait five minutes after the second refusal.
        self.server.refusals["discord"] = ["429 Slow\r\nRetry-After: 1\r\nX-RateLimit-Remaining: 0\r\nX-RateLimit-Reset-After: 0.9",
                                           '429 Slow\r\nX-RateLimit-Remaining: 4\r\n\r\n{"retry_after":0.9,"global":false}']
        self.server.refusals["slack"] = ["429 Slow\r\nRetry-After: 1"] * 2
        self.do("POST", "/v1/leaderboards", {"id": "harbour"})
        self.submit("ann", 1)
        # Catching up doesn't wait for retries.
        eventually(lambda: all(self.server.posts.values()))
        self.assertEqual(self.messages(1), ["ann took the lead with 1 on harbour."])
        self.server.refusals = {service: ["400 Bad Request", "404 Not Found"] for service in PATHS}
        self.submit("bob", 2)
        self.deliver()
        self.assertEqual([self.do("GET", endpoint)["last_week"]["failed"] for endpoint in self.endpoints], [1, 1])
        self.submit("cid", 3)
        self.deliver()
        self.assertEqual([self.do("GET", endpoint)["pause_reason"] for endpoint in self.endpoints], ["gone"] * 2)
