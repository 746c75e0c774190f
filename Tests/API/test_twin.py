"""Random histories on a real node equal those of a plain twin. TWIN_SEEDS=100-199 plays others, TWIN_SEEDS=7 one."""

import os
from collections import Counter
from unittest import mock

from players import PlayerTest
from twin.history import History
from twin.rewards import Payout
from twin.seasons import OFFLINE_AGE
from twin.tournament import Tournament

OUTCOMES = [
    "build_refused", "condition_failed", "condition held", "idempotency_key_reused", "unknown_receipt", "atomic done", "atomic undone",
    "late", "within grace", "ended early", "sealed season read", "removed", "erased",
    "offline too long", "late for a player", "backfill without reward",
    "not_joined", "joining_closed", "tournament_closed", "tournament_full", "no_attempts_left", "too_many",
    "cohort filled", "promoted", "demoted", "decayed",
    "reward by rank", "reward by percent", "reward by league", "season_not_final", "no_reward", "already_claimed", "claim repeated",
    "group sum", "group average", "group top", "switched group", "stayed in group", "unknown_group"]


class Twin(PlayerTest):
    offline_seconds = OFFLINE_AGE.seconds

    def play(self, seeds: range, seen: Counter[str]) -> None:
        """The histories take turns, so that each restart is in the middle of all."""
        histories = [History(self.node, seed, seen) for seed in seeds]
        for orderly in (False, True, False, None):
            for history in histories:
                history.play(110)
            if orderly is not None:
                self.node.restart(orderly=orderly)

    def test_random_histories_through_restarts_and_crashes(self) -> None:
        chosen = [int(seed) for seed in os.environ.get("TWIN_SEEDS", "0-39").split("-")]
        seen: Counter[str] = Counter()
        self.play(range(chosen[0], chosen[-1] + 1), seen)
        if "TWIN_SEEDS" not in os.environ:
            self.assertEqual([outcome for outcome in OUTCOMES if seen[outcome] < 3], [])

    def test_canary_a_twin_with_a_wrong_rule_differs(self) -> None:
        wrong = [mock.patch.object(Tournament, "attempts_left", return_value=7), mock.patch.object(Payout, "prize", return_value=None)]
        for seed, rule in enumerate(wrong, 1_000_000):
            with rule, self.assertRaisesRegex(AssertionError, f"seed {seed}, request"):
                History(self.node, seed, Counter()).play(400)
