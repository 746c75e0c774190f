"""A partial restore rolls scores back, but no ban, erasure, claim or strike. So the model sees only the latter."""

from collections.abc import Callable

from twin.contest_steps import ContestSteps
from twin.entries import RefusedError
from twin.erasure_steps import ErasureSteps
from twin.events import Event
from twin.score_steps import UPDATE


class RestoreSteps(ErasureSteps, ContestSteps):
    def steps_after_backup(self) -> list[Callable[[], None]]:
        """Strikes come after erasures, which would remove them. The restore would then end the season's rewards."""
        steps = [self.ban_suspect, self.ban_suspect, self.erase, self.erase_self, self.claim]
        return [*self.chance.choices(steps, k=3), self.strike_suspect]

    def ban_suspect(self) -> None:
        name = self.chance.choice([self.user, *self.known_stand_ins()[-1:]])
        if name not in self.board.moderation.hidden():
            self.set_ban(name, self.chance.choice([None, self.name]), is_banned=True)

    def strike_suspect(self) -> None:
        """Not with reviews, because those that a strike opens are rolled back."""
        scores = [score for score in self.board.all_time.counted(self.user) if score.is_recorded]
        if scores and "strikes" in self.features and not any(review.user == self.user for review in self.board.moderation.reviews):
            self.toggle_strike(self.chance.choice(scores))

    def submit_in_vain(self) -> None:
        """Only its events stay. It opens no season, whose event would then come twice."""
        board, user = self.board, "other" if self.board.moderation.rules else self.user
        try:
            _, seasons = board.admit(score := self.score(self.name, user), self.now)
        except RefusedError:
            return
        if all(season.seals_at for season in seasons) and (board.snapshots.pending or not board.snapshots.rules):
            answer = self.check(UPDATE, dict, score)
            is_accepted = any(each["accepted"] for each in [answer, *answer["windows"]])
            board.journal.add("score.changed" if is_accepted else "score.kept", user=user, metadata=score["metadata"])
            board.journal.events.append(Event("entry.hidden", {"user": "other"}, is_required=False))
            self.seen["score rolled back"] += 1
