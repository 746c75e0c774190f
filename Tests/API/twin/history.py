"""One seed's random steps, each taken on a real server and on the model."""

from collections.abc import Callable

from twin.contest_steps import ContestSteps
from twin.entries import text
from twin.guest_steps import GuestSteps
from twin.moderation_steps import ModerationSteps
from twin.profile_steps import ProfileSteps
from twin.read_steps import ReadSteps
from twin.replay_steps import ReplaySteps
from twin.seasons import MOMENT
from twin.session import MismatchError
from twin.trash_steps import TrashSteps

Step = Callable[[], None]


class History(ModerationSteps, ReplaySteps, ContestSteps, ReadSteps, TrashSteps, ProfileSteps):
    is_thorough = False
    """Checks every ranking and waits for the events after every step."""
    step = "begin"

    def begin(self) -> None:
        self.sent, self.erased_runs = [], set()
        self.begin_profiles()
        self.attachment_sizes = {}
        self.wait_until(lambda: self.ask("GET /v1/leaderboards").get("code"))
        for name in ("duel", "race"):
            self.create_board(name)
        self.guests = GuestSteps(self)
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
            "exports": {self.export: 0.7}, "results": {self.confirm: 1, self.upgrade: 1.5}, "replays": {self.replay: 5}}
        for feature in sorted(self.features):
            weights |= optional.get(feature, {})
        for step in self.chance.choices(list(weights), list(weights.values()), k=count):
            self.name, self.user = "race" if self.chance.random() < 0.9 else "duel", self.chance.choice(self.users)
            self.take(step)
            self.use_profile()
        self.step = "guests"
        self.guests.play(count // 10)

    def take(self, step: Step) -> None:
        self.step = step.__name__
        self.now += MOMENT
        before = {name: (board.moderation.hidden_here(), self.leaders(name)) for name, board in self.boards.items()}
        length = len(self.log)
        if step in (self.strike, self.replay, self.retry_exchange):
            self.rewritten_until = self.count
        with self.accident(0.4 if step in (self.ban, self.erase) else 0) as deleted:
            step()
        if step == self.erase:
            self.erase_profile()
        if self.step.startswith("read"):
            return
        own = self.name
        for name in self.boards if step in (self.wait, self.end_season, self.ban, self.erase, self.submit_atomically) else [own]:
            self.name, (hidden, former) = name, before[name]
            toggled = set() if step == self.erase else hidden ^ self.board.moderation.hidden_here()
            for user in sorted(toggled):
                self.board.journal.add("entry.shown" if user in hidden else "entry.hidden", user=user)
            is_single = step not in (self.replay, self.burst, self.submit_atomically, self.wait, self.end_season)
            if is_single and name != deleted and (leaders := self.leaders(name)) and not set(leaders) & set(former):
                self.board.journal.add("leader.changed", user=leaders[0])
            self.check_settled()
            # These steps' responses have already shown what they changed.
            is_routine = step in (self.submit, self.submit_atomically, self.claim, self.join, self.set_group, self.replay)
            self.check_rankings(is_sample=(is_routine or len(self.log) == length) and not toggled and not self.is_thorough)
            if step in (self.replay, self.strike) and "groups" in self.features:
                self.check_slices()
            if self.is_thorough:
                self.check_events()

    def leaders(self, name: str) -> list[str]:
        board = self.boards[name]
        return [row["user"] for row in board.rows(board.all_time) if row["rank"] == 1]

    def check_all(self, *checks: Callable[[], object]) -> None:
        for name in self.boards:
            self.name = name
            for check in checks:
                check()

    # Interruptions

    def prepare(self, interruption: str) -> None:
        if interruption == "kill":
            self.delete_by_mistake("duel" if self.name == "race" else "race", 0.5)
            self.retry = self.retry_unanswered
            if self.name in self.replays and self.chance.random() < 0.5:
                self.wait_for_replay(self.replays[self.name])
                self.retry = self.retry_exchange
            return
        self.delete_by_mistake("race", 0.5)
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
        if self.retry == self.retry_exchange:
            replay = self.replays[self.name]
            self.client.send(self.target(f"POST /replays/{replay.id}/{replay.action}"))
        else:
            self.submit_without_waiting()

    def recover(self, interruption: str) -> None:
        self.log.append((interruption, None))
        if interruption == "restore":
            self.replace_from_backup("race", 0.5)
        self.undelete()
        if interruption == "kill":
            self.take(self.retry)
        self.step = interruption
        if interruption == "restore" and (found := self.erased_runs & self.server.backed_up_runs):
            raise MismatchError(f"the backup has the metadata of erased players: {sorted(found)}")
        self.check("GET /v1/hidden", lambda: {"users": sorted(self.banned)})
        self.check_all(self.check_rankings, self.check_settings, self.check_names)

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
        self.step = "recreate"
        self.create_board("race")
        self.check("POST /clock", dict, to=text(self.now))
        self.check_rankings()
        self.check_settings()
