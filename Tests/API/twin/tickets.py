"""The tickets of one leaderboard. Each belongs to a player and a level, expires, and counts once."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from laureld import Document

from twin.entries import RefusedError
from twin.seasons import Season, Window


@dataclass
class Ticket:
    user: str
    car: str | None
    started_at: datetime
    expires_at: datetime
    season: Season | None
    """Of its seed."""
    response: Document
    is_used: bool = False
    is_revoked: bool = False

    def date(self, body: Document, window: Window, now: datetime) -> datetime:
        """Checks the ticket without using it up, and returns the time of its score."""
        if self.is_revoked or (self.user, self.car) != (body["user"], body.get("dimensions", {}).get("car")):
            raise RefusedError("run_invalid")
        if self.expires_at <= now or (self.season and window.is_over(self.season, now)):
            raise RefusedError("run_expired")
        if self.is_used:
            raise RefusedError("run_used")
        at = max(datetime.fromisoformat(body["at"]) if "at" in body else now, self.started_at)
        return min(at, self.season.end - timedelta.resolution) if self.season else at
