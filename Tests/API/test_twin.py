"""Random histories on real servers equal those of a plain model. `make twin` and `make twin-cluster` play many more."""

import unittest
from collections import Counter
from unittest import mock

from twin.batch import INTERRUPTIONS, Batch
from twin.events import Journal
from twin.reviews import Moderation
from twin.rewards import Payout
from twin.tables import Table
from twin.tournament import Tournament

OUTCOMES = [
    "build_refused", "condition_failed", "condition held", "idempotency_key_reused", "unknown_receipt", "atomic done", "atomic undone",
    "guest moved", "invalid_transfer_code", "invalid_device_secret", "account_in_use", "not_a_guest",
    "late", "within grace", "season.end", "sealed season read", "player.remove", "player.forget",
    "name_taken", "name_blocked", "player.reset-name", "player.rename",
    "attachment read", "offline too long", "late for a player", "backfill without reward",
    "not_joined", "joining_closed", "tournament_closed", "tournament_full", "no_attempts_left", "too_many",
    "cohort filled", "promoted", "demoted", "decayed",
    "reward by rank", "reward by percent", "reward by league", "season_not_final", "no_reward", "already_claimed", "claim repeated",
    "group sum", "group average", "group top", "switched group", "stayed in group", "unknown_group",
    "entry.expired", "season.removed", "event moved", "player.export", "place kept",
    "flagged by beyond", "flagged by jump", "flagged by pace", "review.keep", "review.hide", "review.reopen",
    "score.struck", "score.restored", "claims_held", "settled by reviews", "settled by moderator", "reward by min_score",
    "replay changed nothing", "replay changed a ranking", "leaderboard.undo-replay", "entry carried over", "exchange interrupted",
    "score during an exchange", "leaderboard.undelete", "leaderboard.restore"]


class Twin(unittest.TestCase):
    def play(self, batch: Batch) -> Counter[str]:
        if failures := batch.play().failures:
            command = f'make twin{"-cluster" * batch.is_cluster} ARGS="--steps {batch.steps} --seeds {",".join(map(str, failures))}"'
            self.fail("\n\n".join([f"To repeat: {command}", *filter(None, failures.values())]))
        return batch.seen

    def test_random_histories_through_crashes_and_a_restore(self) -> None:
        # The last three get a history only after some scores, so their replays carry entries over.
        seen = self.play(Batch([*range(40), 147, 306, 369], 300))
        self.assertEqual([outcome for outcome in OUTCOMES if seen[outcome] < 3], [])

    def test_histories_that_have_found_faults(self) -> None:
        """A hold that outlasted its reviews, a retry refused by new bounds, a lost clan, and a restored score's wrong time."""
        self.play(Batch([151, 305, 732, 1581], 100))

    def test_random_histories_on_a_cluster_with_postgres(self) -> None:
        self.play(Batch(list(range(6)), 60, {"restart", "restore"}, is_cluster=True))

    def test_canary_a_twin_with_a_wrong_rule_differs(self) -> None:
        wrong = {
            r"attempts_left": mock.patch.object(Tournament, "attempts_left", return_value=7),
            r"/rewards": mock.patch.object(Payout, "prize", return_value=None),
            r" hide: ": mock.patch.object(Moderation, "show"),
            r" erase: ": mock.patch.object(Table, "keep_place")}
        for problem, rule in wrong.items():
            with rule, self.assertRaisesRegex(AssertionError, rf"seed \d+ at .*{problem}"):
                self.play(Batch(list(range(5)), 125, {*INTERRUPTIONS, "replays", "strikes", "results"}))

    def test_canary_an_event_must_appear_once_and_keep_its_id(self) -> None:
        journal, event = Journal("all"), {"id": "a", "type": "season.closed", "data": {"season": "1", "entries": 2}}
        journal.add("season.closed", season="1", entries=2)
        self.assertIsNone(journal.difference([event]))
        wrong = {"missing": [], "extra": [event, event | {"id": "b"}], "had the ID": [event | {"id": "b"}],
                 "wrong": [event | {"data": {"season": "1", "entries": 3}}]}
        for problem, listed in wrong.items():
            self.assertIn(problem, str(journal.difference(listed)))
