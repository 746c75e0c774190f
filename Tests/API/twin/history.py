"""One seed's random steps, each taken on a real server and on the model."""

import contextlib
import time
from collections.abc import Callable
from datetime import timedelta
from random import Random

from laureld import Document

from twin.adjustment_steps import AdjustmentSteps
from twin.bulk_steps import BulkSteps
from twin.concurrent_steps import ConcurrentSteps
from twin.correction_steps import CorrectionSteps
from twin.definitions import LEVELS
from twin.entries import text, without
from twin.prompt_verdicts import PromptVerdicts
from twin.read_steps import ReadSteps
from twin.replay_steps import ReplaySteps
from twin.restore_steps import RestoreSteps
from twin.run_steps import WAITS
from twin.seasons import MOMENT
from twin.session import MismatchError
from twin.social_steps import SocialSteps
from twin.ticket_steps import TicketSteps
from twin.trash_steps import TrashSteps
from twin.winner_steps import WinnerSteps

Step = Callable[[], None]

ERASURES = {"erase", "erase_self", "evade_review", "unlink", "submit_during_erasure", "retry_erasure"}
BANS = {"hide", "ban", "ban_by_login", "ban_suspect", "ban_winner", "ban_rival", "free_place", "submit_during_ban", "link_during_ban"}
LISTS = {"submit_atomically", "submit_batch", "upload"}
REWRITES = {"strike", "strike_suspect", "replay", "retry_exchange", "clear_level", "remove_from_level", "undo_level_clear", "purge_level"}
# These tell a player's IDs apart. The others must treat them as one.
LITERAL = ERASURES | BANS | {"export", "link", "read_as_player"}
# These change no leaderboard.
UNRANKED = {"read_ranking", "read_rewards", "read_standing", "read_groups", "read_as_player", "log_in", "renew", "offer_code",
            "redeem_code", "redeem_twice", "issue_code", "sign_out", "change_device_keys", "rename_many", "read_levels", "start_run",
            "read_runs", "read_winners", "read_by_name", "read_adjustments", "read_recording", "start_overnight"}
# These can change both leaderboards.
PROJECT_WIDE = ERASURES | LISTS | WAITS | {"end_season", "ban", "ban_by_login", "ban_suspect", "link", "link_during_ban"}
# These can change the leader more than once.
COMPOUND = LISTS | WAITS | {"replay", "burst", "end_season", "escalate", "fill_to_limit", "submit_during_ban", "submit_during_erasure",
                            "retry_erasure"}
# The responses of these have already shown what they changed.
ROUTINE = {"submit", "submit_atomically", "submit_batch", "submit_twice", "claim", "claim_twice", "join", "set_group", "replay",
           "link", "link_during_ban", "play_run", "finish_run", "claim_all", "finish_kept_run", "refuse_build", "reopen_run",
           "reopen_runs"}
RARELY_POSSIBLE = {"evade_review", "free_place", "ban_winner", "ban_rival", "escalate"}


class History(SocialSteps, ConcurrentSteps, RestoreSteps, BulkSteps, ReplaySteps, CorrectionSteps, AdjustmentSteps, TicketSteps,
              ReadSteps, TrashSteps, WinnerSteps):
    is_thorough = False
    """Checks every ranking and waits for the events after every step."""

    def begin(self) -> None:
        self.sent, self.erased_runs, self.newcomers, self.scans = [], set(), [], []
        self.begin_profiles()
        self.attachment_sizes = {}
        for client in (self.client, self.second_client):
            if code := client.ask("GET /v1/leaderboards").get("code"):
                raise MismatchError(f"the new key gets {code}")
        for name in ("duel", "race"):
            self.create_board(name)
        if "guests" in self.features:
            self.begin_guests()
        self.begin_friends()
        self.move_clocks(0)
        if "rules" in self.features:
            self.set_rules()

    def play(self, count: int) -> None:
        weights: dict[Step, float] = {
            self.submit: 40, self.submit_atomically: 4, self.repeat: 3, self.claim: 7, self.wait: 5, self.read_ranking: 5,
            self.read_rewards: 2}
        optional: dict[str, dict[Step, float]] = {
            "tournaments": {self.join: 6, self.grant_attempts: 1, self.read_standing: 3} if self.boards["race"].tournament else {},
            "groups": {self.set_group: 3, self.read_groups: 4}, "early-ends": {self.end_season: 1}, "fixed-dates": {self.move_event: 1.5},
            "patches": {self.change_rules: 1.5}, "bans": {self.hide: 2.5, self.ban: 1, self.remove: 0.7},
            "rules": {self.set_rules: 0.7, self.burst: 0.5, self.decide: 4}, "strikes": {self.strike: 3}, "erasures": {self.erase: 1},
            "exports": {self.export: 0.7}, "results": {self.confirm: 1, self.upgrade: 1.5}, "replays": {self.replay: 5},
            "runs": {self.play_run: 25, self.start_run: 5, self.finish_run: 10, self.decide_run: 28, self.read_runs: 5,
                     self.change_run_rules: 1.5}, "unverified": {self.ban_rival: 10}}
        for feature in sorted(self.features):
            weights |= optional.get(feature, {})
        extra, winners, managing = self.extra_weights(), self.winner_weights(), self.managing_weights()
        tickets = self.possible({"reopening": {self.reopen_run: 5, self.reopen_runs: 3}, "builds-at-start": {self.refuse_build: 2},
                                 "challenges": {self.start_overnight: 4, self.read_recording: 5}})
        for step in self.chance.choices(list(weights), list(weights.values()), k=count):
            self.choose_subject()
            self.take(step)
            self.use_profile()
            self.use_friends()
            if self.extras.random() * 100 < sum(extra.values()):
                self.choose_subject()
                self.take(self.extras.choices(list(extra), list(extra.values()))[0])
                self.choose_subject()
            if self.naming.random() * 100 < sum(winners.values()):
                self.take(self.naming.choices(list(winners), list(winners.values()))[0])
            if self.managing.random() * 100 < sum(managing.values()):
                self.manage(self.managing.choices(list(managing), list(managing.values()))[0])
            if self.playing.random() * 100 < sum(tickets.values()):
                for each in self.with_sequel(self.playing.choices(list(tickets), list(tickets.values()))[0]):
                    self.take(each)
            if self.features >= {"guests", "support"} and self.blocking.random() < 0.02:
                self.block()

    def extra_weights(self) -> dict[Step, float]:
        """How often each of these steps comes for 100 others."""
        optional: dict[str, dict[Step, float]] = {
            "guests": {self.log_in: 1.5, self.renew: 2, self.link: 4, self.offer_code: 1.5, self.redeem_code: 2, self.read_as_player: 1,
                       self.erase_self: 1.5, self.unlink: 0.4, self.ban_by_login: 2},
            "guests support": {self.issue_code: 0.7, self.sign_out: 1, self.change_device_keys: 1},
            "guests concurrency": {self.redeem_twice: 0.4, self.link_during_ban: 0.7, self.submit_during_erasure: 0.7},
            "concurrency": {self.submit_twice: 1, self.claim_twice: 1, self.submit_during_ban: 0.3},
            "uploads": {self.upload: 1.5, self.submit_batch: 0.5, self.rename_many: 0.5},
            "cheaters": {self.evade_review: 2, self.free_place: 4, self.ban_winner: 4},
            "levels": {self.set_level: 3, self.read_levels: 4, self.claim: 4}, "level-clears": {self.clear_level: 2},
            "limits": {self.escalate: 2}, "": {self.fill_to_limit: 3 * self.server.has_small_limits}}
        return self.possible(optional)

    def managing_weights(self) -> dict[Step, float]:
        return self.possible({
            "corrections": {self.set_on_level: 6}, "declared-levels": {self.set_level: 2},
            "corrections level-clears": {self.remove_from_level: 3, self.undo_level_clear: 3, self.clear_level: 2, self.purge_level: 1,
                                         self.submit_despite_clear: 3},
            "adjustments": {self.adjust: 6, self.remove_adjustment: 2, self.read_adjustments: 1}})

    def manage(self, step: Step) -> None:
        """An undo soon follows a clear, before the level has new scores."""
        self.user = self.managing.choice(self.users)
        self.take(step)
        if step == self.clear_level:
            between = [self.submit, self.submit_despite_clear, self.wait, *[self.erase] * ("erasures" in self.features)]
            name = self.name
            for other in [*self.managing.choices(between, k=self.managing.randrange(3)), self.undo_level_clear]:
                self.name, self.user = name, self.managing.choice(self.users)
                self.take(other)

    def with_sequel(self, step: Step) -> list[Step]:
        """A ticket is used soon after the change that it must outlast."""
        if step == self.start_overnight:
            return [self.wait_for_evening, step, self.wait_for_morning, *[self.play_run] * self.playing.randrange(2), self.finish_kept_run]
        return [step, self.finish_kept_run] if step == self.refuse_build else [step]

    def possible(self, optional: dict[str, dict[Step, float]]) -> dict[Step, float]:
        """The keys name the features that the steps need."""
        return {step: weight for names, steps in optional.items() if self.features >= {*names.split()} for step, weight in steps.items()}

    def choose_subject(self) -> None:
        self.name, self.user = "race" if self.chance.random() < 0.9 else "duel", self.chance.choice(self.users)

    def take(self, step: Step, accident_rate: float = 0.4) -> None:
        kind = self.step = step.__name__
        self.now += MOMENT
        names = [] if kind in UNRANKED else list(self.boards) if kind in PROJECT_WIDE or kind == "repeat" else [self.name]
        before = {name: (self.boards[name].moderation.hidden_here(), self.leaders(name)) for name in names}
        length = len(self.log)
        if kind in REWRITES:
            self.rewritten_until = self.count
        with (self.accident(accident_rate if kind in ("ban", "erase") else 0) as deleted,
              contextlib.nullcontext() if kind in LITERAL else self.linked_ids()):
            step()
        if kind in RARELY_POSSIBLE and len(self.log) == length:
            return
        if kind in ERASURES:
            self.erased_at = time.monotonic()
        for name in [self.name] if kind == "repeat" else names:
            self.name, (hidden, former) = name, before[name]
            toggled = set() if kind in ERASURES else hidden ^ self.board.moderation.hidden_here()
            for user in sorted(toggled):
                self.board.journal.add("entry.shown" if user in hidden else "entry.hidden", user=user)
            if kind not in COMPOUND and name != deleted:
                self.announce_leaders(former)
            is_sample = (kind in ROUTINE or len(self.log) == length) and not toggled and not self.is_thorough
            if kind in ERASURES or (kind in ("free_place", "replay", "retry_exchange") and len(self.log) > length):
                self.check_runs()
                self.check_erased_places()
            self.check_settled()
            self.check_rankings(is_sample=is_sample)
            if kind in REWRITES and "groups" in self.features:
                self.check_slices("clan")
            if self.board.played_levels and not is_sample:
                self.check_slices("car")
            if self.is_thorough:
                self.check_events()

    def leaders(self, name: str) -> dict[str | None, list[str]]:
        """Of all time: on each level, and under None overall."""
        board = self.boards[name]
        rows = board.rows(board.all_time)
        visible = board.all_time.scores.keys() - board.moderation.hidden()
        rankings = {None: rows} | {level: board.all_time.level_rows(level, visible) for level in board.played_levels}
        return {car: [row["user"] for row in without(board.withheld(board.all_time, car), rows) if row["rank"] == 1]
                for car, rows in rankings.items()}

    def announce_leaders(self, before: dict[str | None, list[str]]) -> None:
        for car, leaders in self.leaders(self.name).items():
            if leaders and not set(leaders) & set(former := before.get(car, [])):
                fields: Document = {"user": leaders[0], "value": car}
                if self.step == "submit" and len(former) == 1 and self.history != "none":
                    fields["previous_leader"] = None if former[0] in self.board.moderation.hidden() else {"user": former[0]}
                self.board.journal.add("level.leader_changed" if car else "leader.changed", **fields)

    def check_all(self, *checks: Callable[[], object]) -> None:
        for name in self.boards:
            self.name = name
            for check in checks:
                check()

    # Interruptions

    def prepare(self, interruption: str) -> None:
        if interruption == "kill":
            self.delete_by_mistake("duel" if self.name == "race" else "race", 0.5)
            self.retry: Step = self.retry_unanswered
            if self.name in self.replays and self.chance.random() < 0.5 and not self.replays[self.name].must_wait(self.now):
                self.wait_for_replay(self.replays[self.name])
                self.retry = self.retry_exchange
            elif "runs" in self.features and self.chance.random() < 0.85:
                self.retry = self.prepare_run()
            elif "concurrency" in self.features and self.extras.random() < 0.25:
                self.prepare_erasure()
                self.retry = self.retry_erasure
            return
        if interruption == "restore":
            self.wait_after_erasure()
        self.delete_by_mistake("race", 0.25 if interruption == "restore" and "rollbacks" in self.features else 0.5)
        self.step = "events"
        self.check_all(self.check_events)
        # A restart is the only moment at which every node is known to have the new setting.
        # Projects without a history always draw again, so that replays meet entries whose scores are missing.
        odds = 1 if self.history == "none" else 0.25
        if interruption == "restart" and self.chance.random() < odds and not any(each.needs_history for each in self.replays.values()):
            self.history = self.chance.choice(["all", "all", "changes", "none"])
            self.log.append((f"history={self.history}", None))
            self.server.administer(f"PATCH /projects/{self.project}/settings", {"history": self.history})
            for board in self.boards.values():
                board.journal.history = self.history

    def send_before_kill(self) -> None:
        self.add_friend_without_waiting()
        if self.retry == self.retry_exchange:
            replay = self.replays[self.name]
            self.client.send(self.target(f"POST /replays/{replay.id}/{replay.action}"))
        elif self.retry == self.retry_erasure:
            self.client.send(f"DELETE /v1/users/{self.user}")
        elif self.retry in (self.retry_run, self.retry_verdict):
            self.send_run_without_waiting()
        else:
            self.submit_without_waiting()

    def retry_erasure(self) -> None:
        self.erase()
        self.seen["erasure interrupted"] += 1

    def roll_back(self) -> None:
        """Precondition: the server was just restored from the backup."""
        race = self.boards["race"]
        running = [season for season in race.seasons() if not season.is_sealed]
        if "rollbacks" in self.features:
            self.name = "race"
            self.choose_suspect(self.users)
            for step in self.steps_after_backup():
                self.take(step, accident_rate=0)
                if self.chance.random() < 0.3:
                    self.choose_suspect(self.users)
            self.submit_in_vain()
        self.replace_from_backup("race")
        self.revoke_tickets("race")
        # In the backup, these still wait for the run of a player who has since been erased or banned.
        if closed := {season for season in running if season.is_sealed}:
            race.journal.closed_again += [season.query for season in closed if not race.rewards(season)]
            self.wait_for_closings(closed)

    def recover(self, interruption: str) -> None:
        self.log.append((interruption, None))
        self.step = interruption
        if interruption == "restore" and (found := self.erased_runs & self.server.backed_up_runs):
            raise MismatchError(f"the backup has the metadata of erased players: {sorted(found)}")
        if interruption == "restore" and self.may_replace("race", 0.8 if "rollbacks" in self.features else 0.5):
            self.roll_back()
        self.undelete()
        if interruption == "kill":
            self.take(self.retry)
        self.step = interruption
        self.check("GET /v1/hidden", lambda: {"users": sorted(self.banned)})
        self.check_all(self.check_rankings, self.check_erased_places, self.check_settings, self.check_names)
        self.recover_friends()
        if "runs" in self.features:
            self.take(self.reuse_ticket)

    def end(self) -> None:
        if "erasures" in self.features:
            self.take(self.erase)
        self.step = "end"
        if "audit" not in self.without:
            self.check_audit(self.user if "erasures" in self.features else None)
        # The deletion is the last event, so that a duplicate can't arrive after the check.
        self.check_all(lambda: self.check("DELETE", lambda: self.board.journal.add("leaderboard.deleted")))
        self.check_all(self.check_events)
        self.seen.update(self.audited)
        self.seen.update(event.type for board in self.boards.values() for event in board.journal.events)
        if "corrections" in self.features:
            self.send_queue_after_clear()
        if "prompt-verdicts" in self.features:
            self.step = "prompt verdicts"
            PromptVerdicts(self, Random(f"verdicts {self.seed}")).play(60)
        self.step = "recreate"
        self.create_board("race")
        self.check("POST /clock", dict, to=text(self.now))
        self.check_rankings()
        self.check_settings()

    def age_clears(self, elapsed: timedelta) -> None:
        """After the end, on the new leaderboard. The machine's clock has just moved, so the players' tokens have expired."""
        self.step, self.now = "old clears", self.now + elapsed
        self.log.append((f"the machine's clock moves by {elapsed}", None))
        self.boards, self.name = {"race": self.boards["race"]}, "race"
        self.replays.clear()
        levels = self.board.levels
        expired = levels.pass_real_time(elapsed)
        self.move_clocks(1)
        for car in expired + [car for car, clear in levels.undoable.items() if clear.age and self.managing.random() < 0.2]:
            self.seen["undo too late" if car in expired else "undo after days"] += 1
            self.undo_clear_of(car)
        self.check_rankings()
        self.check_slices("car")
        for _ in range(4):
            self.user = self.managing.choice(self.users)
            self.send_correction(self.user, self.managing.choice([car for car in LEVELS if car not in levels.undoable] or LEVELS), {},
                                 is_dated=False)
        for _ in LEVELS:
            self.take(self.clear_level)
