"""Stored runs: who may read them, their verdicts, and every response that reports a pending score."""

import base64
import json
import random
import urllib.request
from typing import Any

from fixtures.players import PlayerTest, player
from laureld import PROGRAMS, Document
from processes import run
from restartable import BoardTest
from waiting import PATIENCE


class Runs(PlayerTest, BoardTest):
    def begin(self, board: str, **definition: object) -> None:
        self.board = board
        self.create(board, runs={"verify": {"by": "server"}}, **definition)

    def score(self, user: str, score: int, **more: object) -> Document:
        ticket = self.do("POST /runs", {"user": user}, key=player(user))["ticket"]
        return {"leaderboard": self.board, "user": user, "score": score, "run": ticket, **more}

    def hold(self, user: str, score: int, proof: bytes = b"proof", **more: object) -> str:
        body = self.score(user, score, attachment=base64.b64encode(proof).decode(), **more)
        outcome = self.node.ask("POST", "/v1/scores/update", body, key=player(user))
        self.assertTrue(outcome.get("pending"), outcome)
        return str(outcome["run"])

    def decide(self, held: str, verdict: str, **more: object) -> str:
        answer = self.node.on(self.board, f"POST /runs/{held}/verdict", {"verdict": verdict, **more})
        return str(answer.get("state") or answer["code"])

    def listed(self, **query: Any) -> list[str]:
        return [each["id"] for each in self.do("GET /runs", **query)["runs"]]

    def fetch(self, path: str, body: object = None, headers: dict[str, str] | None = None) -> bytes:
        request = urllib.request.Request(f"http://127.0.0.1:{self.node.port}/v1{path}", json.dumps(body).encode() if body else None,
                                         {"Authorization": f"Bearer {self.node.key}", **(headers or {})})
        with urllib.request.urlopen(request, timeout=PATIENCE) as response:
            return bytes(response.read())

    def test_an_accepted_run_counts_at_its_time_with_its_attachment_after_restarts(self) -> None:
        self.begin("kept")
        proof = random.Random(1).randbytes(700_000)
        held = self.hold("ann", 9, proof, metadata={"video": "<a>"}, build="1.0")
        before = self.do(f"GET /runs/{held}")
        expected = {"leaderboard": "kept", "user": "ann", "state": "pending", "ranked": False, "score": 9, "metadata": {"video": "<a>"},
                    "build": "1.0", "attachment_bytes": len(proof)}
        self.assertEqual(before, before | expected)
        for orderly in (False, True):
            self.node.restart(orderly=orderly)
            self.assertEqual((self.do("GET /runs"), self.scores("kept")), ({"runs": [before], "next": None}, {}))
            self.assertEqual(self.fetch(f"/leaderboards/kept/runs/{held}/attachment"), proof)
        self.assertEqual(self.decide(held, "accept"), "accepted")
        self.assertEqual([(each["score"], each["updated_at"]) for each in self.do("GET /top")["entries"]], [(9, before["at"])])
        self.assertEqual(self.fetch("/leaderboards/kept/entries/ann/attachment"), proof)

    def test_a_verdict_is_checked_final_and_audited_once(self) -> None:
        self.begin("judged")
        held = self.hold("ann", 9)
        self.assertEqual(self.decide("run_x", "accept"), "run_not_found")
        for body in ({}, {"verdict": "yes"}, {"verdict": "accept", "reason": "é" * 251}, {"verdict": "accept", "note": ""}):
            self.assertIn(self.node.on("judged", f"POST /runs/{held}/verdict", body)["status"], (400, 422))
        states = [self.decide(held, verdict, reason="Cut") for verdict in ("review", "review", "reject", "reject", "accept", "review")]
        self.assertEqual(states, ["review"] * 2 + ["rejected"] * 2 + ["run_decided"] * 2)
        self.assertEqual((self.do(f"GET /runs/{held}", key=player("ann"))["reason"], self.scores("judged")), ("Cut", {}))

        def audited() -> list[str]:
            items = self.node.laureld.administer("GET", "/audit?limit=1000")["items"]
            return [each["action"] for each in items if each.get("detail") == held]

        self.node.catch_up("access")
        self.assertCountEqual(audited(), ["run.review", "run.reject"])

    def test_only_its_player_and_admin_keys_read_a_run(self) -> None:
        self.begin("private")
        held = self.hold("ann", 9)
        paths = ["/runs?user=ann", f"/runs/{held}", f"/runs/{held}/attachment"]

        def codes(key: str) -> list[str]:
            return [self.node.ask("GET", f"/v1/leaderboards/private{path}", key=key)["code"] for path in paths]

        self.assertEqual(codes(player("bob")), ["foreign_user", "run_not_found", "run_not_found"])
        for scopes in (["read", "write"], ["publishable"]):
            self.assertEqual(codes(self.node.make_key("play", *scopes)), ["missing_scope"] * 3)
        keys = [player("bob"), player("ann"), self.node.make_key("play", "admin")]
        self.assertEqual([self.listed(key=key) for key in keys], [[], [held], [held]])
        own = self.node.on("private", f"POST /runs/{held}/verdict", {"verdict": "accept"}, key=player("ann"))
        self.assertEqual(own["code"], "missing_scope")

    def test_a_cursor_outlasts_the_verdicts_of_its_page(self) -> None:
        self.begin("paged")
        held = [self.hold(user, 1) for user in ("cid", "ann", "bob")]
        first = self.do("GET /runs", limit=2)
        self.decide(held[0], "review")
        self.decide(held[1], "reject")
        self.assertEqual([each["id"] for each in first["runs"]] + self.listed(cursor=first["next"]), held)
        self.assertEqual([self.listed(), self.listed(state="review"), self.listed(user="ann")], [held[::2], held[:1], held[1:2]])

    def test_every_response_reports_a_pending_score(self) -> None:
        self.begin("told")
        body = self.score("ann", 9)
        outcomes = [self.node.ask("POST", "/v1/scores/update", body, once="told") for _ in range(2)] + [self.do("GET /receipts/told")]
        for user, more in (("bob", {}), ("cid", {"Prefer": "laurel-brief"})):
            response = self.fetch("/scores/update", {"updates": [self.score(user, 1)]}, {"Content-Type": "application/json", **more})
            outcomes += json.loads(response)["results"]
        ann, bob, cid = self.listed()
        self.assertEqual([(each["accepted"], each["pending"], each["run"]) for each in outcomes],
                         [(False, True, held) for held in (ann, ann, ann, bob, cid)])
        upload = json.loads(self.fetch("/scores/bulk", self.score("dan", 1), {"Content-Type": "application/x-ndjson"}))
        self.assertEqual([upload[name] for name in ("accepted", "unchanged", "pending")], [0, 0, 1])
        self.assertEqual(self.scores("told"), {})

    def test_an_export_has_runs_until_the_erasure_also_in_a_deleted_leaderboard(self) -> None:
        self.begin("exported")
        held = self.hold("eva", 9)
        shown = self.do(f"GET /runs/{held}")
        for member, then in (("leaderboards", "DELETE "), ("deleted_leaderboards", "POST /undelete")):
            export = self.node.ask("GET", "/v1/users/eva/export")
            self.assertEqual([board["runs"] for board in export[member]], [[shown]])
            self.assertEqual([(each["run"], each["data"]) for each in export["attachments"]], [(held, "cHJvb2Y=")])
            self.do(then)
        self.erase("eva")
        self.assertEqual((self.listed(user="eva"), self.decide(held, "accept")), ([], "run_not_found"))

    def test_the_command_line_starts_reads_and_decides_a_run(self) -> None:
        self.begin("typed", dimensions=[{"name": "track", "of": "run"}])
        (self.node.folder / "play.key").write_text(self.node.key)

        def laurel(verb: str, *words: str) -> str:
            return run(PROGRAMS / "laurel", "runs", verb, "typed", *words, "--http", f"127.0.0.1:{self.node.port}", "--key", "@play.key",
                       cwd=self.node.folder)

        started = json.loads(laurel("start", "ann", "--dimension", "track:alps", "--json"))
        held = self.submit("typed", "ann", 3, run=started["ticket"], dimensions={"track": "alps"}, attachment="cHJvb2Y=")["run"]
        self.assertIn(held, laurel("list"))
        self.assertIn(started["seed"], laurel("show", held))
        self.assertEqual(laurel("attachment", held), "proof")
        self.assertIn("accepted", laurel("decide", held, "accept", "--reason", "Clean"))
        self.assertEqual(self.scores("typed", dimension="track:alps"), {"ann": 3})
