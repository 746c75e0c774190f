"""The seasons of a window of days or weeks."""

from collections import defaultdict
from dataclasses import dataclass, field
from datetime import UTC, datetime, time, timedelta
from zoneinfo import ZoneInfo

from stage import Document

from twin.entries import Entries

MOMENT = timedelta(milliseconds=1)
OFFLINE_AGE = timedelta(minutes=150)
"""Not whole hours, so that the times that it limits are far from all others."""


@dataclass
class Table:
    """The entries for all time, or of one season."""

    entries: Entries = field(default_factory=dict)
    runs: dict[str, Entries] = field(default_factory=lambda: defaultdict(dict))
    """For each car, the dimension of the run."""


@dataclass
class Season:
    id: str
    start: datetime
    end: datetime
    table: Table = field(default_factory=Table)
    seals_at: datetime | None = None
    """None until its first score."""
    is_sealed: bool = False
    is_backfill: bool = False
    rewards: list[Document] = field(default_factory=list)
    """As they were when it was sealed."""
    leagues: Document | None = None
    """As they were when it ended, if they have changed since."""
    claims: dict[str, tuple[str | None, Document]] = field(default_factory=dict)
    """For each user the idempotency key, and what they got."""


class Window:
    def __init__(self, rule: Document) -> None:
        self.rule, self.grace = rule, timedelta(seconds=rule["grace"])
        self.seasons: list[Season] = []

    def at(self, instant: datetime) -> Season:
        for season in self.seasons:
            if season.start <= instant < season.end:
                return season
        zone = ZoneInfo(self.rule["timezone"])
        first = instant.astimezone(zone).date()
        name, days = first.isoformat(), 1
        if self.rule["every"] == "week":
            name, days, first = first.strftime("%G-W%V"), 7, first - timedelta(first.weekday())
        start, end = (datetime.combine(first + timedelta(count), time(), zone).astimezone(UTC) for count in (0, days))
        self.seasons.append(Season(name, start, end))
        return self.seasons[-1]

    def before(self, season: Season) -> Season:
        return self.at(season.start - MOMENT)

    def is_over(self, season: Season, now: datetime) -> bool:
        return season.end + self.grace <= now

    def take_score(self, season: Season, now: datetime) -> None:
        """A season of the past that gets its first score takes more of them for a day, as in an import."""
        if season.seals_at is None:
            season.is_backfill = self.is_over(season, now)
            season.seals_at = now + timedelta(days=1) if season.is_backfill else season.end + self.grace

    def end_early(self, season: Season, now: datetime) -> None:
        name, _, number = season.id.partition(".")
        self.seasons.append(Season(f"{name}.{int(number or 1) + 1}", now, season.end))
        season.end, season.seals_at = now, now + self.grace
