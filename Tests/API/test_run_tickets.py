"""Run tickets: a score proves when its run began, and counts once."""

import json
import os
import urllib.request
from typing import Any

from fixtures.players import PlayerTest, player
from laureld import PROGRAMS, Document
from processes import run
from restartable import DAY, BoardTest
from waiting import PATIENCE

NOON = "2031-03-03T12:00:00Z"
REQUIRED = {"required": True}


class RunTickets(PlayerTest, BoardTest):
    def begin(self, board: str, **definition: object) -> None:
        self.board = board
        self.create(board, **{"runs": REQUIRED, "now": NOON, **definition})

    def start(self, user: str = "ann", **dimensions: str) -> Document:
        return self.do("POST /runs", {"user": user, "dimensions": dimensions}, key=player(user))

    def score(self, started: Document, **more: object) -> Document:
        return {"leaderboard": self.board, "user": "ann", "score": 1, "run": started.get("ticket"), **more}

    def expect(self, code: str | None, started: Document, once: str | None = None, **more: Any) -> None:
        body = self.score(started, **more)
        answer = self.node.ask("POST", "/v1/scores/update", body, key=player(body["user"]), once=once)
        self.assertEqual(answer.get("code"), code, answer)

    def test_a_ticket_counts_once_through_retries_restarts_and_an_erasure(self) -> None:
        self.begin("once", columns=[{"operator": "sum", "max": 100}])
        first, second = self.start(), self.start()
        self.assertRegex(first["seed"], "^[0-9a-f]{32}$")
        self.assertNotEqual(first["seed"], second["seed"])
        self.assertIn("code", self.submit("once", "ann", 101, run=first["ticket"]))
        self.expect(None, first, once="k")
        for orderly in (False, True):
            self.node.restart(orderly=orderly)
            self.expect(None, first, once="k")
            self.expect("run_used", first)
        self.expect("idempotency_key_reused", second, once="k")
        self.expect(None, second, attachment="Z2hvc3Q=")
        self.expect("run_used", second, attachment="Z2hvc3Q=")
        self.assertEqual(self.scores("once"), {"ann": 2})
        self.node.catch_up("feed")
        events = self.events("leaderboard=once&user=ann")
        self.assertTrue(events)
        self.assertNotIn(first["ticket"], json.dumps(events))
        self.erase("ann")
        self.assertEqual(self.submit("once", "ann", 1, run=first["ticket"])["code"], "run_used")

    def test_a_ticket_belongs_to_one_leaderboard_player_and_level(self) -> None:
        dimensions = [{"name": "track", "of": "run"}, {"name": "car", "of": "run"}, "country"]
        level, tickets = {"track": "alps", "car": "kart"}, []
        for board in ("other", "bound"):
            self.begin(board, dimensions=dimensions)
            tickets.append(self.start(**level))
        foreign, own = tickets
        for wrong in (foreign, {"ticket": own["seed"]}, {"ticket": "é"}, {"ticket": "f" * 56}):
            self.expect("run_invalid", wrong, dimensions=level)
        self.expect("run_invalid", own, user="bob", dimensions=level)
        for other in ({}, {"track": "alps"}, {"track": "kart", "car": "alps"}):
            self.expect("run_invalid", own, dimensions=other)
        self.expect(None, own, dimensions={"country": "NO", "car": "kart", "track": "alps"})

    def test_no_route_takes_a_players_score_without_a_ticket(self) -> None:
        self.begin("routes", columns=[{"operator": "sum"}])
        self.expect("run_required", {})
        self.expect("run_required", {}, attachment="Z2hvc3Q=")
        for text in ("", "a" * 513):
            self.expect("invalid_value", {"ticket": text})
        bare, first, second = self.score({}), self.score(self.start()), self.score(self.start())
        for update, code in ((bare, "run_required"), (first, "invalid_value")):
            self.assertEqual(self.node.ask("POST", "/v1/scores/atomic", {"updates": [update]}, key=player("ann")).get("code"), code)
        batch = self.node.ask("POST", "/v1/scores/update", {"updates": [bare, first, first]}, key=player("ann"))
        self.assertRegex(json.dumps(batch), "run_required.*run_used")
        upload = urllib.request.Request(
            f"http://127.0.0.1:{self.node.port}/v1/scores/bulk", "\n".join(map(json.dumps, (bare, second, second))).encode(),
            {"Authorization": f"Bearer {player('ann')}", "Content-Type": "application/x-ndjson"})
        with urllib.request.urlopen(upload, timeout=PATIENCE) as response:
            self.assertRegex(response.read(), b"run_required.*run_used")
        self.play(trusted=7)
        self.assertEqual(self.scores("routes"), {"trusted": 7, "ann": 2})

    def test_a_score_fits_between_the_start_and_the_expiry(self) -> None:
        for notation, two_hours in (("duration_ms", 7_200_000), ("duration_s", 7200)):
            self.begin(notation, columns=[{"format": notation}], runs={"ticket_seconds": 14_400})
            first, second = self.start(), self.start()
            self.expect("run_too_fast", first, score=two_hours)
            self.do("POST /clock", seconds=7200)
            self.expect(None, first, score=two_hours, at="2031-03-03T09:00:00Z")
            self.assertGreater(self.do("GET /top")["entries"][0]["updated_at"], "2031-03-03T12")
            self.do("POST /clock", seconds=7300)
            self.expect("run_expired", first)
            self.expect("run_expired", second)
            self.expect(None, {})

    def test_a_season_seed_is_shared_and_counts_only_in_its_season(self) -> None:
        self.begin("daily", windows=[{"name": "day", "every": "day", "grace": 3600}], runs={"ticket_seconds": 604_800})
        fresh = self.start()
        self.do("PATCH", {"runs": {"seed": "season"}})
        self.expect("run_invalid", fresh)
        ann, bob = self.start(), self.start("bob")
        self.assertEqual((ann["seed"], ann["expires_at"][:19]), (bob["seed"], "2031-03-04T01:00:00"))
        self.do("POST /clock", to="2031-03-04T00:00:01Z")
        self.assertNotEqual(self.start()["seed"], ann["seed"])
        self.expect(None, ann)
        self.assertEqual((self.scores("daily", **DAY), self.scores("daily", window="day")), ({"ann": 1}, {}))
        self.do("POST /clock", seconds=3600)
        self.expect("run_expired", bob, user="bob")

    def test_clearing_or_switching_runs_off_renews_no_ticket(self) -> None:
        self.begin("cleared")
        used, unused = self.start(), self.start()
        self.expect(None, used)
        self.do("POST /clear")
        self.start()
        self.expect("run_invalid", used)
        self.do("POST /undo-clear")
        self.expect("run_used", used)
        self.expect(None, unused)
        self.do("PATCH", {"runs": None})
        self.expect("runs_not_enabled", used)
        self.assertEqual(self.node.on(self.board, "POST /runs", {"user": "ann"})["code"], "runs_not_enabled")
        self.do("PATCH", {"runs": REQUIRED})
        self.start()
        self.expect("run_invalid", used)

    def test_a_start_is_refused_as_its_score_would_be(self) -> None:
        self.begin("starts", dimensions=[{"name": "track", "of": "run", "values": ["alps"]}], runs={})
        self.do("PUT /levels/alps", {"retired": True})
        mistakes: list[Document] = [{"seed": 1}, {"dimensions": {"car": "kart"}},
                                    {"dimensions": {"track": "bay"}}, {"dimensions": {"track": "alps"}}]
        for body in mistakes:
            self.expect(self.node.on("starts", "POST /runs", {"user": "ann", **body}, key=player("ann"))["code"], {}, **body)
        self.assertEqual(self.node.on("starts", "POST /runs", {"user": "bob"}, key=player("ann"))["status"], 403)
        self.assertEqual(self.node.on("starts", "POST /runs", {})["code"], "missing_field")

    def test_a_run_that_began_before_its_level_was_cleared_is_refused(self) -> None:
        self.begin("layouts", dimensions=[{"name": "track", "of": "run"}])
        self.do("PUT /levels/alps", {})
        old, other = self.start(track="alps"), self.start(track="bay")
        self.do("POST /clock", seconds=1)
        self.do("POST /levels/alps/clear")
        self.expect("level_cleared", old, dimensions={"track": "alps"})
        self.expect(None, other, dimensions={"track": "bay"})
        self.expect(None, self.start(track="alps"), dimensions={"track": "alps"})

    def test_an_event_keeps_its_seed_secret_until_it_starts(self) -> None:
        self.begin("event", windows=[{"name": "cup", "from": "2031-03-04T00:00:00Z", "until": "2031-03-05T00:00:00Z"}],
                   runs={"seed": "season"})
        for code in ("unknown_season", None, "unknown_season"):
            self.assertEqual(self.node.on("event", "POST /runs", {"user": "ann"}).get("code"), code)
            self.next_day()

    def test_the_rule_is_validated_and_applied_from_a_file(self) -> None:
        self.begin("rule", runs={})
        mistakes = {"seed": {"seed": "daily"}, "window": {"seed": "season"}, "ticket_seconds": {"ticket_seconds": 9},
                    "verify.top": {"verify": {"top": 1001}}, "verify.wait_seconds": {"verify": {"wait_seconds": 59}}}
        for field, rule in mistakes.items():
            self.assertIn(f'"runs.{field}"', json.dumps(self.node.on("rule", "PATCH", {"runs": rule})))
        environment = {**os.environ, "LAUREL_HTTP": f"http://127.0.0.1:{self.node.port}", "LAUREL_KEY": self.node.key}
        file = json.dumps({"leaderboards": [{"id": "rule", "runs": {"verify": {"top": "all"}}}]})
        self.assertIn("runs: ", run(PROGRAMS / "laurel", "boards", "apply", "-", input=file, env=environment))
        self.assertEqual(self.do("GET")["runs"], {"required": False, "seed": "fresh", "ticket_seconds": 3600,
                                                  "verify": {"by": "server", "top": "all", "wait_seconds": 259_200}})
