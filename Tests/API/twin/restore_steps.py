"""A partial restore rolls scores back, but no ban, erasure, claim or strike. So the model sees only the latter."""

from collections.abc import Callable

from laureld import Document

from twin.contest_steps import ContestSteps
from twin.entries import RefusedError
from twin.erasure_steps import ErasureSteps
from twin.events import Event
from twin.score_steps import UPDATE


class RestoreSteps(ErasureSteps, ContestSteps):
    def steps_after_backup(self) -> list[Callable[[], None]]:
        """A restore ends a season's rewards if an erasure has removed a strike, or if a strike has moved a claimant. Neither happens."""
        steps = self.chance.choices([self.ban_suspect, self.ban_suspect, self.erase, self.erase_self, self.claim], k=3)
        return steps if self.claim in steps else [*steps, self.strike_suspect]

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
        board = self.board
        scores = (self.score(self.name, "other" if board.moderation.rules else user) for user in self.users)
        if (score := next(filter(self.enters_open_seasons, scores), None)) and (board.snapshots.pending or not board.snapshots.rules):
            answer = self.check(UPDATE, dict, score)
            is_accepted = any(each["accepted"] for each in [answer, *answer["windows"]])
            board.journal.add("score.changed" if is_accepted else "score.kept", user=score["user"], metadata=score["metadata"])
            board.journal.add_levels(answer, score)
            board.journal.events.append(Event("entry.hidden", {"user": "other"}, is_required=False))
            self.seen["score rolled back"] += 1

    def enters_open_seasons(self, score: Document) -> bool:
        try:
            return all(season.seals_at for season in self.board.admit(score, self.now)[1])
        except RefusedError:
            return False
