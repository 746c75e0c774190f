"""Random histories on real servers equal those of a plain model. `make twin` and `make twin-cluster` play many more."""

import re
import unittest
from unittest import mock

from described.conventions import respelled
from described.description import OPERATIONS
from sweep.admin_routes import API as ADMIN_API
from twin import admin_routes
from twin.batch import INTERRUPTIONS, Batch
from twin.definitions import (
    EXTRA_FEATURES,
    FIRST_LEVEL_SEED,
    FIRST_RUN_SEED,
    LATE_LEVEL_FEATURES,
    MANAGING_FEATURES,
    TICKET_FEATURES,
    WINNER_FEATURES,
)
from twin.events import Journal
from twin.prompt_verdicts import PromptVerdicts
from twin.reviews import Moderation
from twin.rewards import Payout
from twin.runs import RunBoard
from twin.tables import Table
from twin.tournament import Tournament
from twin.winners import Winners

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
    "replay changed nothing", "replay changed a ranking", "leaderboard.undo-replay", "exchange interrupted",
    "score during an exchange", "leaderboard.undelete", "leaderboard.undo-clear", "leaderboard.restore",
    "claimed with a session", "self-erasure", "hold outlasted an erasure", "place freed", "place given back", "erasure interrupted",
    "linked", "linked again", "unlinked", "named by a linked ID", "moderated by a linked ID", "ban followed a link",
    "player.transfer-code", "player.sign-out", "device-key.retire", "secret replaced", "player_blocked",
    "line accepted", "line rejected", "line skipped", "snapshot read", "strike in a snapshot", "score rolled back",
    "reward.upgraded", "review replaced", "unseen breach not kept",
    "submit_twice", "claim_twice", "redeem_twice", "submit_during_ban", "link_during_ban", "score stopped by an erasure",
    "player masked", "follow_refused", "invalid_code", "friend erased", "friends followed a link", "rank_friends", "rank_circle",
    "unknown_circle", "not_circle_owner", "circle inherited", "passed by a friend", "friend ahead is no news", "record lost",
    "receipt sent late", "ghost from the inbox", "reward in the inbox", "rankings merged", "passed in the standings",
    "level.score_changed", "level.leader_changed", "level.set", "level.clear", "level_retired", "level_cleared", "flagged on a level",
    "standings by sum", "standings by points", "level.settled", "standings.settled", "level.reward_claimed", "standings.reward_claimed",
    "place kept on a level", "replay changed a level",
    "run_required", "run_invalid", "run_expired", "run_used", "run_not_found", "run_decided", "run changed nothing", "evidence read",
    "run waited", "run accepted", "run rejected", "run expired", "season waited for a run",
    "run unverified", "run superseded", "run moved up", "ranked run rejected", "run interrupted", "verdict interrupted",
    "run reopened", "run reopened too late", "void run held no season", "ticket for a refused build", "start refused: build_refused",
    "attempt used at the start", "start repeated", "seed of an entry", "attachment expired", "standings by total alone",
    "verdict in the inbox", "verdict already read", "season compared with prompt verdicts", "verdict after the season's end",
    "season as a level",
    "winners running", "winners wait for late_scores", "winners wait for reviews", "winners wait for confirmation", "winners settled",
    "winners paged", "winner in standings", "winner in clans", "winner in clans.country", "winner in scores", "winner in cohort",
    "winner in car", "several prizes claimed", "rest of the prizes claimed", "missing_field", "clan reward.claimed",
    "result of standings", "result of clans", "result of cohort", "result of scores", "result of car", "passed in a cohort",
    "ranking_off", "ranking respelled", "ranking clans", "ranking cohort", "ranking standings", "ranking car",
    "main ranking standings", "main ranking clans", "main ranking cohort", "main ranking scores",
    "set on one of several levels", "removed from a level", "level.undo-clear", "version_conflict", "unknown_level", "level.purge",
    "purge in a closed season", "score despite a clear", "undeclared level refused", "declared level played", "declared level listed first",
    "rival on a level", "worst level dropped", "level weighted", "level left out", "level with its own points",
    "total adjusted", "listed for an adjustment", "adjustment forced", "standings.remove-adjustment",
    "queue older than a clear", "score on two levels", "clear reached a tyre", "undo after days", "undo too late",
    "clan changed while a run waited", "runs shared a last instant", "limited field with late verdicts", "league with late verdicts"]

LEVEL_SEEDS = range(FIRST_LEVEL_SEED, FIRST_LEVEL_SEED + 6)
# Of the last two, one uses an attempt when a run starts, and one undoes clears after days.
RUN_SEEDS = [*range(FIRST_RUN_SEED, FIRST_RUN_SEED + 8), FIRST_RUN_SEED + 12, FIRST_RUN_SEED + 19]
# Without these, a seed has the history for which it was chosen.
LATER_FEATURES = {*EXTRA_FEATURES, *WINNER_FEATURES, *MANAGING_FEATURES, *TICKET_FEATURES, *LATE_LEVEL_FEATURES}

# Routes of docs/openapi.yaml, other than GET, that the twin needn't call.
WITHOUT_STEP = {
    "POST /v1/live/tickets": "It signs a ticket, and stores nothing.",
    "POST /v1/leaderboards/{id}/rules/try": "It only reads the history.",
    "POST /v1/leaderboards/{id}/fill": "It submits scores that the server invents, so no model can predict them.",
    **{f"POST /v1/leaderboards/{{id}}/reports{rest}": "Reports change no ranking or result. test_reports.py covers them."
       for rest in ("", "/{report}/dismiss", "/{report}/undo-dismiss")},
    "POST /v1/players/{user}/reject-runs": "It gives one verdict after the other, and those have a step. test_queue.py covers it.",
    "PUT /v1/adoptions/{pattern}": "The model of sorted sets is a real Redis, in test_adoption.py.",
    "DELETE /v1/adoptions/{pattern}": "It concerns only sorted sets, which test_adoption.py covers."}


def uncalled_routes(writes: set[str]) -> set[str]:
    routes = {f"{each.method} {each.path}" for each in OPERATIONS.values() if each.method != "GET"}
    called = set(map(respelled, writes))
    return {route for route in routes if not any(map(re.compile(re.sub(r"{\w+}", "[^/]+", route)).fullmatch, called))}


class Twin(unittest.TestCase):
    def play(self, batch: Batch) -> Batch:
        if failures := batch.play().failures:
            options = f"--steps {batch.steps} --seeds {','.join(map(str, failures))}" + " --without" * bool(batch.without)
            command = f'make twin{"-cluster" * batch.is_cluster} ARGS="{" ".join([options, *sorted(batch.without)])}"'
            self.fail("\n\n".join([f"To repeat: {command}", *filter(None, failures.values())]))
        return batch

    def test_random_histories_through_crashes_and_a_restore(self) -> None:
        batch = self.play(Batch([*range(40), *LEVEL_SEEDS, *RUN_SEEDS], 300))
        self.assertEqual(uncalled_routes(batch.writes), set(WITHOUT_STEP), "A route that changes state needs a step or a reason.")
        self.assertEqual([outcome for outcome in OUTCOMES if batch.seen[outcome] < 3], [])

    def test_an_admin_route_that_changes_state_has_a_step_or_a_reason(self) -> None:
        routes = {f"{method.upper()} {path.removeprefix('/admin/v1')}" for path, methods in ADMIN_API["paths"].items()
                  for method in methods if method not in ("get", "parameters")}
        self.assertEqual(routes, admin_routes.WITH_STEP.union(*admin_routes.WITHOUT_STEP.values()))

    def test_replays_carry_over_entries_from_before_the_history_was_kept(self) -> None:
        self.assertGreaterEqual(self.play(Batch([147, 306, 369], 300, LATER_FEATURES)).seen["entry carried over"], 3)

    def test_random_histories_with_small_limits(self) -> None:
        batch = self.play(Batch([*range(190, 196), 994], 100, has_small_limits=True))
        self.assertGreater(batch.seen["atomic beyond a limit"], 0)

    def test_histories_that_have_found_faults(self) -> None:
        """A hold that outlasted its reviews, a retry refused by new bounds, a lost clan, and a restored score's wrong time."""
        self.play(Batch([151, 305, 732, 1581], 100, LATER_FEATURES))

    def test_a_history_in_which_a_beaten_run_outlasted_the_undoing_of_its_strike(self) -> None:
        self.play(Batch([3469], 100))

    def test_random_histories_on_a_cluster_with_postgres(self) -> None:
        self.play(Batch([*range(6), *LEVEL_SEEDS[:2], *RUN_SEEDS[1:3]], 60, {"restart", "restore"}, is_cluster=True))

    def test_canary_a_twin_with_a_wrong_rule_differs(self) -> None:
        wrong = {
            r"attempts_left": mock.patch.object(Tournament, "attempts_left", return_value=7),
            r"/rewards": mock.patch.object(Payout, "prize", return_value=None),
            r" hide: ": mock.patch.object(Moderation, "show"),
            r" erase: ": mock.patch.object(Table, "keep_place")}
        for problem, rule in wrong.items():
            with rule, self.assertRaisesRegex(AssertionError, rf"seed \d+ at .*{problem}"):
                self.play(Batch(list(range(5)), 125, {*INTERRUPTIONS, *LATER_FEATURES, "friends", "replays", "strikes", "results"}))

    def test_canary_a_twin_that_enters_every_run_differs(self) -> None:
        with mock.patch.object(RunBoard, "depth", return_value=0), self.assertRaisesRegex(AssertionError, r"\.pending is True"):
            self.play(Batch([RUN_SEEDS[1]], 30, {*INTERRUPTIONS, *LATER_FEATURES}))

    def test_canary_late_verdicts_must_have_the_effect_of_prompt_ones(self) -> None:
        def forget(comparison: PromptVerdicts) -> None:
            comparison.waiting.clear()

        with mock.patch.object(PromptVerdicts, "decide_one", forget), self.assertRaisesRegex(AssertionError, "the time of the verdicts"):
            self.play(Batch([RUN_SEEDS[0]], 1, set(INTERRUPTIONS)))

    def test_canary_a_twin_with_other_winners_differs(self) -> None:
        with mock.patch.object(Winners, "rows", return_value=[]), self.assertRaisesRegex(AssertionError, r"/winners\S* \.displaced has"):
            self.play(Batch(list(range(5)), 100, {*INTERRUPTIONS, *EXTRA_FEATURES, "friends"}))

    def test_canary_a_request_counts_only_for_its_own_route(self) -> None:
        self.assertEqual(uncalled_routes(set()) - uncalled_routes({"DELETE /v1/leaderboards/race/hidden/ann"}),
                         {"DELETE /v1/leaderboards/{id}/bans/{user}"})

    def test_canary_an_event_must_appear_once_and_keep_its_id(self) -> None:
        journal, event = Journal("all"), {"id": "a", "type": "season.closed", "data": {"season": "1", "entries": 2}}
        journal.add("season.closed", season="1", entries=2)
        self.assertIsNone(journal.difference([event]))
        wrong = {"missing": [], "extra": [event, event | {"id": "b"}], "had the ID": [event | {"id": "b"}],
                 "wrong": [event | {"data": {"season": "1", "entries": 3}}]}
        for problem, listed in wrong.items():
            self.assertIn(problem, str(journal.difference(listed)))
