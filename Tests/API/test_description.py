"""Random requests for every operation of docs/openapi.yaml find no answer that it doesn't describe.

DESCRIPTION_SEEDS=100-200 runs other seeds than the usual ones.
"""

import json
import os
import random
import unittest
from http.client import HTTPException

from described.checker import gaps
from described.description import OPERATIONS, Operation
from described.requests import Manner, Requests
from described.values import Values
from described.world import World
from http_messages import Answer, Request
from laureld import Document
from stage import Stage

FIRST_SEED, LAST_SEED = map(int, os.environ.get("DESCRIPTION_SEEDS", "1-10").split("-"))
MANNERS = [Manner.VALID] * 3 + [Manner.BORDERLINE] * 3 + [Manner.WRONG] * 2
TRIES_MAX = 300


class Description(Stage):
    def test_every_answer_is_described(self) -> None:
        self.world = World(self)
        self.succeeded: set[str] = set()
        self.found: dict[str, str] = {}
        for seed in range(FIRST_SEED, LAST_SEED + 1):
            self.begin(seed)
            # Requests for one operation follow each other, so that they can use the cursors of its answers.
            turns = [operation for operation in OPERATIONS.values() if operation.name != "deleteLeaderboard"]
            self.requests.chance.shuffle(turns)
            for operation in [*turns, OPERATIONS["deleteLeaderboard"]]:
                for manner in MANNERS:
                    self.attempt(operation, manner)
        for operation in OPERATIONS.values():
            self.insist(operation)
        self.assertEqual(len(self.found), 0, "".join(f"\n\n{gap}\n{example}" for gap, example in self.found.items()))
        self.assertEqual(set(OPERATIONS) - self.succeeded, set(), "These never succeeded.")
        self.assertNotIn("code", self.ask("GET", "/readyz"))

    def test_named_rankings_and_whole_results_are_described(self) -> None:
        """Random requests seldom name a ranking that their leaderboard has, or a season with winners."""
        def fitting(name: str, target: str) -> Document:
            operation, headers = OPERATIONS[name], {"Authorization": f"Bearer {self.key}", "Idempotency-Key": "all"}
            answer = Request(operation.method, f"/v1/{target}", headers, None).send(self.port)
            self.assertEqual((answer.status, list(gaps(operation, answer))), (200, []), f"{target}: {answer}")
            return dict(answer.documents()[0])

        World(self).renew()
        for board, name, resolved in [("cup", "main", "clans"), ("cup", "cohort", "cohort:1"), ("laps", "main", "standings")]:
            for operation, route in [("top", "top?user=ann&"), ("rank", "rank/ann?"), ("around", "around/ann?")]:
                self.assertEqual(fitting(operation, f"leaderboards/{board}/{route}window=weekly&ranking={name}")["ranking"], resolved)
        season = "window=weekly&season=2026-W47"
        winners = fitting("listWinners", f"leaderboards/cup/winners?{season}")["winners"]
        self.assertLessEqual({"clans", "cohort:1"}, {winner["ranking"] for winner in winners})
        self.assertIn("clans", [reward.get("ranking") for reward in fitting("getInbox", "players/ann/inbox")["rewards"]])
        prizes = fitting("claimPrizes", f"leaderboards/cup/winners/ann/claim?{season}")["prizes"]
        self.assertEqual([prize["group"] for prize in prizes], ["owls"])
        self.laureld.catch_up("due_work", "feed")
        events = fitting("listEvents", "events?leaderboard=cup&type=result.settled,reward.claimed")["events"]
        self.assertEqual({event["type"] for event in events if event["data"].get("ranking")}, {"result.settled", "reward.claimed"})

    def begin(self, seed: int) -> None:
        self.seed = seed
        self.world.renew()
        self.requests = Requests(Values(random.Random(seed), self.world.words), self.world.credentials)

    def insist(self, operation: Operation) -> None:
        """Some operations need so much to be right that few requests succeed."""
        if operation.name not in self.succeeded:
            self.begin(0)
        for _ in range(TRIES_MAX):
            if operation.name not in self.succeeded:
                self.attempt(operation, Manner.VALID)

    def attempt(self, operation: Operation, manner: Manner) -> None:
        request = self.requests.make(operation, manner)
        self.world.authorize(operation.name, request)
        story = f"seed {self.seed}: {request!s:.2000}"
        try:
            answer = request.send(self.port)
        except (OSError, HTTPException) as error:
            self.fail(f"No answer ({error!r}) to {story}\nThe node has said:\n{self.laureld.unread()[:8000]}")
        found = list(gaps(operation, answer))
        for gap in found:
            self.found.setdefault(f"{operation.name}: {gap}", f"{story}\n{answer!s:.1000}")
        if answer.status < 300:
            self.succeeded.add(operation.name)
        if not found:
            self.world.learn(answer)


class Canary(unittest.TestCase):
    def check(self, name: str, status: int, body: object, kind: str = "application/json") -> str:
        return "; ".join(gaps(OPERATIONS[name], Answer(status, kind, json.dumps(body).encode())))

    def test_a_wrong_status_type_or_body_is_found(self) -> None:
        clock = {"now": "2026-11-18T12:00:00Z", "position": "7"}
        self.assertEqual(self.check("getClock", 200, clock), "")
        self.assertIn("status 201", self.check("getClock", 201, clock))
        self.assertIn("text/plain", self.check("getClock", 200, clock, "text/plain"))
        self.assertIn("a body", self.check("leaveGroup", 204, clock))
        self.assertIn("isn't JSON", self.check("getClock", 200, clock | {"now": float("nan")}))
        for wrong in ({"position": "7"}, clock | {"position": 7}, clock | {"now": "noon"}):
            self.assertIn("doesn't fit", self.check("getClock", 200, wrong))

    def test_a_member_without_a_name_is_found_at_any_depth(self) -> None:
        entry = {"rank": 1, "user": "ann", "score": 1, "updated_at": None, "metadata": {"any": 1}}
        page = {"entries": [entry], "me": entry, "total": 1, "position": "7"} | dict.fromkeys(["season", "next_reset", "next", "prev"])
        self.assertEqual(self.check("top", 200, page), "")
        changes: list[tuple[str, Document]] = [
            ("$.x", {"x": 1}), ("$.entries[].x", {"entries": [entry | {"x": 1}]}), ("$.me.x", {"me": entry | {"x": 1}})]
        for path, more in changes:
            self.assertEqual(self.check("top", 200, page | more), f"{path} isn't named")

    def test_an_unknown_code_another_status_and_a_failure_are_found(self) -> None:
        def refusal(code: str, status: int) -> dict[str, object]:
            return {"code": code, "title": "", "status": status, "detail": "", "errors": []}

        def check(code: str, status: int, sent: int) -> str:
            problem = refusal(code, status) | dict.fromkeys(["type", "request_id", "doc_url"], "")
            return self.check("top", sent, problem, "application/problem+json")

        self.assertEqual(check("unknown_user", 404, 404), "")
        self.assertIn("errors.md lacks", check("made_up", 404, 404))
        self.assertIn("errors.md lacks", check("unknown_user", 409, 409))
        self.assertIn("has status 404", check("unknown_user", 404, 400))
        self.assertIn("has failed", check("shard_corrupted", 500, 500))
        self.assertIn("errors.md lacks", self.check("submitScores", 200, {"results": [refusal("made_up", 404)]}))
