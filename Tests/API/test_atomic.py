"""Atomic submissions and claims with many clients at once, on a node that is killed meanwhile."""

import contextlib
import http.client
import random
import threading
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from datetime import date, timedelta

from laureld import Document
from restartable import NodeTest
from stage import SUM
from waiting import PATIENCE, eventually

BANKS = [f"bank-{number}" for number in range(6)]
USERS = ["ann", "bob", "cid"]


def transfer(chance: random.Random, banks: list[str]) -> list[Document]:
    """Scores whose sum is 0."""
    amounts = [chance.randint(1, 1000) for _ in range(chance.randint(1, 3))]
    return [{"leaderboard": bank, "user": chance.choice(USERS), "score": amount}
            for bank, amount in zip(chance.sample(banks, len(amounts) + 1), [*amounts, -sum(amounts)])]


def balances(transfers: list[list[Document]]) -> Counter[tuple[str, str]]:
    sums: Counter[tuple[str, str]] = Counter()
    for scores in transfers:
        sums.update({(score["leaderboard"], score["user"]): score["score"] for score in scores})
    return sums


class Crashes(NodeTest):
    def setUp(self) -> None:
        self.answered = threading.Semaphore(0)
        self.interrupted: list[str] = []

    def persist(self, path: str, body: object, key: str) -> Document:
        """Repeats a request until the answer is certain."""
        def attempt() -> Document | None:
            with contextlib.suppress(OSError, http.client.HTTPException):
                answer = self.node.ask("POST", path, body, once=key)
                if answer.get("status", 200) < 500:
                    return answer
            self.interrupted.append(key)
            return None

        answer: Document = eventually(attempt)
        self.answered.release()
        return answer

    def kill_after(self, answers: int) -> None:
        for _ in range(answers):
            self.assertTrue(self.answered.acquire(timeout=PATIENCE))
        self.node.restart(orderly=False)

    def held(self, banks: list[str]) -> Counter[tuple[str, str]]:
        return Counter({(bank, user): int(score) for bank in banks for user, score in self.scores(bank).items()})

    def test_transfers_that_are_retried_count_once(self) -> None:
        for bank in BANKS:
            self.create(bank, **SUM)
        chance = random.Random(1)
        transfers = [transfer(chance, BANKS) for _ in range(240)]
        # Every fifth has a score that is refused.
        for scores in transfers[::5]:
            chance.choice(scores)["if"] = {"min_score": 10**9}
        with ThreadPoolExecutor(8) as clients:
            answers = clients.map(lambda one: self.persist("/v1/scores/atomic", {"updates": one[1]}, f"t{one[0]}"), enumerate(transfers))
            for _ in range(3):
                self.kill_after(50)
            codes = [answer.get("code") for answer in answers]
        self.assertEqual(codes, [None if number % 5 else "condition_failed" for number in range(len(transfers))])
        self.assertTrue(self.interrupted)
        done = [scores for scores, code in zip(transfers, codes) if not code]
        self.assertEqual(self.held(BANKS), balances(done))
        # The canary: half a transfer would be seen.
        self.assertNotEqual(self.held(BANKS), balances([*done[1:], done[0][1:]]))

    def test_transfers_that_nobody_retries_count_everywhere_or_nowhere(self) -> None:
        banks = [f"lone-{bank}" for bank in BANKS]
        for bank in banks:
            self.create(bank, **SUM)

        def send(client: int) -> None:
            """Ends with the node. Each transfer has a user of its own."""
            chance, node = random.Random(client), self.node.laureld
            with contextlib.suppress(OSError, http.client.HTTPException):
                for number in range(100):
                    if self.node.laureld is node:
                        scores = [score | {"user": f"{client}-{number}"} for score in transfer(chance, banks)]
                        self.node.ask("POST", "/v1/scores/atomic", {"updates": scores})
                        self.answered.release()

        for first in (0, 8, 16):
            self.answered = threading.Semaphore(0)
            with ThreadPoolExecutor(8) as clients:
                ends = clients.map(send, range(first, first + 8))
                self.kill_after(30)
                list(ends)

        def is_settled() -> bool:
            sums: Counter[str] = Counter()
            for (_, user), score in self.held(banks).items():
                sums[user] += score
            return len(sums) >= 90 and not any(sums.values())

        eventually(is_settled)

    def test_of_many_claims_at_once_one_is_paid(self) -> None:
        self.create("cup", now="2031-03-03T12:00:00Z", windows=[{"name": "day", "every": "day"}], rewards=[{"name": "all", "percent": 100}])
        self.node.on("cup", "POST /fill", players=30)
        self.node.on("cup", "POST /clock", seconds=86400)
        claims = [(f"player-{number}", f"device-{device}") for number in range(1, 31) for device in range(4)]
        path = "/v1/leaderboards/cup/rewards/{}/claim?window=day&season=2031-03-03"
        with ThreadPoolExecutor(8) as clients:
            answers = clients.map(lambda claim: self.persist(path.format(claim[0]), None, claim[1]), claims)
            self.kill_after(40)
            outcomes = Counter(answer.get("code") or answer["user"] for answer in answers)
        self.assertEqual(outcomes, {"already_claimed": 90} | {user: 1 for user, _ in claims})

    def test_many_who_join_at_once_fill_the_capacity_and_their_cohorts_exactly(self) -> None:
        self.create("open", now="2031-03-03T12:00:00Z", windows=[{"name": "day", "every": "day"}],
                    tournament={"capacity": 20, "cohort_size": 6})
        with ThreadPoolExecutor(8) as clients:
            answers = clients.map(lambda number: self.node.on("open", f"PUT /tournament/players/p{number}"), range(50))
            outcomes = Counter(answer.get("code") or answer["me"]["cohort"] for answer in answers)
        self.assertEqual(outcomes, {1: 6, 2: 6, 3: 6, 4: 2, "tournament_full": 30})


class Requests(NodeTest):
    def atomic(self, *scores: Document, once: str | None = None) -> Document:
        return self.node.ask("POST", "/v1/scores/atomic", {"updates": scores}, once=once)

    def test_an_error_names_its_score_and_nothing_counts(self) -> None:
        self.create("a", **SUM)
        self.create("b", columns=[{"type": "integer", "operator": "sum", "max": 2**63 - 1, "min": 0}])
        self.submit("b", "ann", 2**63 - 1)
        good = {"leaderboard": "a", "user": "ann", "score": 1}
        wrong: dict[str, Document] = {
            "unknown_leaderboard": {"leaderboard": "c"}, "score_overflow": {}, "score_out_of_bounds": {"score": -1},
            "score_type": {"score": 0.5}, "unknown_field": {"scoer": 1}, "unknown_dimension": {"dimensions": {"car": "red"}},
            "time_in_future": {"at": "2099-01-01T00:00:00Z"}, "invalid_value": {"leaderboard": "a"}}
        for code, change in wrong.items():
            with self.subTest(code):
                answer = self.atomic(good, good | {"leaderboard": "b"} | change)
                self.assertEqual((answer["code"], answer["errors"][0]["field"][:10]), (code, "updates[1]"))
                self.assertEqual(self.scores("a"), {})

    def test_scores_that_each_need_the_last_backfill_are_refused_together(self) -> None:
        self.create("past", windows=[{"name": "day", "every": "day"}])
        self.create("rest")
        scores = [{"leaderboard": "past", "user": f"u{day}", "score": 1, "at": f"{date(2020, 1, 1) + timedelta(day)}T12:00:00Z"}
                  for day in range(1001)]
        self.node.ask("POST", "/v1/scores/update", {"updates": scores[:999]})
        for others in ([], [{"leaderboard": "rest", "user": "ann", "score": 1}]):
            self.assertEqual(self.atomic(*scores[999:], *others).get("code"), "limit_reached")
            self.assertEqual((len(self.scores("past")), self.scores("rest")), (999, {}))

    def test_it_has_at_most_100_scores_for_16_leaderboards(self) -> None:
        for number in range(17):
            self.create(f"many-{number}")
        for count, boards, code in [(100, 16, None), (101, 16, "too_many"), (17, 17, "too_many"), (0, 1, "missing_field")]:
            scores = [{"leaderboard": f"many-{number % boards}", "user": f"u{number}", "score": 1} for number in range(count)]
            self.assertEqual(self.atomic(*scores).get("code"), code)

    def test_a_key_with_other_scores_is_refused(self) -> None:
        scores = [{"leaderboard": board, "user": "ann", "score": 1} for board in "xy"]
        for board in "xy":
            self.create(board, **SUM)
        self.atomic(*scores, once="k")
        self.assertEqual(self.atomic(scores[0], scores[1] | {"score": 2}, once="k")["code"], "idempotency_key_reused")
        self.assertEqual([self.scores(board) for board in "xy"], [{"ann": 1}] * 2)

    def test_empty_dimensions_are_none(self) -> None:
        for board in "pq":
            self.create(board)
        self.assertNotIn("code", self.atomic(*({"leaderboard": board, "user": "ann", "score": 1, "dimensions": {}} for board in "qp")))
        self.assertEqual([self.scores(board) for board in "pq"], [{"ann": 1}] * 2)
