"""The tickets of one leaderboard. Each belongs to a player and a level, expires, and counts once."""

from dataclasses import dataclass, field
from datetime import datetime

from laureld import Document

from twin.entries import RefusedError, levels_in
from twin.seasons import Season, Window


@dataclass(eq=False)
class Ticket:
    user: str
    levels: list[str]
    build: str | None
    """None if the start named none."""
    started_at: datetime
    expires_at: datetime
    season: Season | None
    """Of its seed or its attempt. The run counts there, wherever it ends."""
    has_used_attempt: bool
    response: Document = field(default_factory=dict)
    is_used: bool = False
    is_revoked: bool = False

    @property
    def car(self) -> str | None:
        return next(iter(self.levels), None)

    def limit(self, time: datetime) -> datetime:
        return min(time, self.season.last_instant) if self.season else time

    def date(self, body: Document, window: Window, now: datetime) -> datetime:
        """Checks the ticket without using it up, and returns the time of its score."""
        is_own = (self.user, self.levels) == (body["user"], levels_in(body)) and self.build in (None, body.get("build"))
        if self.is_revoked or not is_own or (self.season and window.has_forgotten(self.season)):
            raise RefusedError("run_invalid")
        if self.expires_at <= now or (self.season and window.is_over(self.season, now) and now >= (self.season.kept_until or now)):
            raise RefusedError("run_expired")
        if self.is_used:
            raise RefusedError("run_used")
        return self.limit(max(datetime.fromisoformat(body["at"]) if "at" in body else now, self.started_at))
