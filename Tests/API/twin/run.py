"""A player's score that needs a verdict, or may need one later."""

from dataclasses import dataclass, field
from datetime import datetime

from laureld import Document

from twin.entries import Entry, Score
from twin.levels import Clear
from twin.seasons import Season
from twin.tickets import Ticket
from twin.tournament import Seat

WAITING, FINAL = ("pending", "review"), ("accepted", "rejected", "expired")


@dataclass(eq=False)
class Run:
    score: Score
    late_windows: dict[str, Season]
    """The seasons that it missed, by the time that its device gave."""
    ticket: Ticket | None
    is_ranked: bool
    former_values: dict[str, str]
    """The player's dimensions when it arrived."""
    outcome: Document
    """Its `windows` and `levels`: foreseen, until it is entered."""
    review_rules: list[Document] | None = None
    """As they were when it arrived, if it had to wait."""
    id: str | None = None
    """Without a ticket, it is unknown until a list has shown it."""
    former_scores: list[Score] = field(default_factory=list)
    """As it was ranked before each reopening. A strike of one still keeps it out."""
    seat: Seat | None = None
    state: str = "unverified"
    reason: str | None = None
    has_own_reason: bool = False
    """The server has worded it."""
    expires_at: datetime | None = None
    decided_at: datetime | None = None
    shown_verdict: datetime | None = None
    read_verdict: datetime | None = None
    """`decided_at` when its player last got their inbox, and the same for their last receipt."""
    is_decided_by_moderator: bool = False
    has_recording: bool = True
    clears: list[object] = field(default_factory=list)
    """What has taken its level's entries out since it arrived."""
    kept_by: Clear | None = None
    """The last clear that took an entry of it, which an undo brings back."""
    clans: dict[tuple[Season, str], str] = field(default_factory=dict)
    """The value of its entry for a season and a dimension, once no later change can reach that."""
    moves: set[tuple[Season, str]] = field(default_factory=set)
    """Those of them that it names itself, in time to take an existing entry along."""

    @property
    def is_struck(self) -> bool:
        return any(score.is_struck for score in self.former_scores)

    def holds(self, entry: Entry | None) -> bool:
        score = self.score
        return bool(entry and (entry.metadata == score.body["metadata"] or (entry.at == score.at and entry.metadata in score.look_alikes)))

    def counts_in(self, season: Season) -> bool:
        return season.start <= self.score.at < season.end and season.window not in self.late_windows
