"""The seasons of a window of days, weeks or fixed dates."""

from dataclasses import dataclass, field
from datetime import UTC, datetime, time, timedelta
from zoneinfo import ZoneInfo

from laureld import Document

from twin.entries import text
from twin.tables import Table

MOMENT = timedelta(milliseconds=1)
OFFLINE_AGE = timedelta(minutes=150)
"""Not whole hours, so that the times that it limits are far from all others."""

Claims = dict[str, list[tuple[str | None, Document]]]
"""Each user's claim and its upgrades: the idempotency key, and what they got."""


@dataclass(eq=False)
class Season:
    window: str
    id: str
    start: datetime
    end: datetime
    table: Table
    seals_at: datetime | None = None
    """None until its first score, and after it has expired."""
    overtime: datetime | None = None
    """Until when it waits for its runs."""
    kept_until: datetime | None = None
    """Until when it takes players' scores for the sake of a ticket."""
    is_backfill: bool = False
    has_ended_early: bool = False
    definition: Document | None = None
    """The leaderboard's at the season's end. None until it is sealed."""
    review_count: int = 0
    """The leaderboard's, when the season was sealed."""
    retired: set[str] = field(default_factory=set)
    """The levels that were retired at its end. Set when it is sealed."""
    purged: set[str] = field(default_factory=set)
    """The levels that were purged after it closed. Lists have their claims last."""
    hold: str | None = None
    settled_by: str | None = None
    settled_at: datetime | None = None
    claimable_since: datetime | None = None
    unannounced: list[Document] = field(default_factory=list)
    """The queries of the levels whose events wait for a verdict."""
    has_waited: bool = False
    """It settled because no review was open."""
    leagues: Document | None = None
    """As they were when it ended, if they have changed since."""
    claims: Claims = field(default_factory=dict)
    level_claims: dict[str | None, Claims] = field(default_factory=dict)
    """By level or by the name of a ranking of clans, and under None for the overall standings."""

    @property
    def all_claims(self) -> list[Claims]:
        return [self.claims, *self.level_claims.values()]

    @property
    def is_sealed(self) -> bool:
        return self.definition is not None

    @property
    def last_instant(self) -> datetime:
        return self.end - timedelta.resolution

    @property
    def query(self) -> Document:
        return {"window": self.window, "season": self.id}


class Window:
    def __init__(self, rule: Document, all_time: Table) -> None:
        self.rule, self.all_time, self.grace = rule, all_time, timedelta(seconds=rule["grace"])
        self.seasons: list[Season] = []
        self.duration: timedelta | None = None
        """Of a tournament that closes after it."""
        if "from" in rule:
            self.add(rule["from"][:16], datetime.fromisoformat(rule["from"]), datetime.fromisoformat(rule["until"]))

    def add(self, name: str, start: datetime, end: datetime) -> Season:
        self.seasons.append(Season(self.rule["name"], name, start, end, Table(self.all_time.order)))
        return self.seasons[-1]

    def at(self, instant: datetime) -> Season:
        """A window with fixed dates returns its only season."""
        for season in reversed(self.seasons):
            if season.start <= instant < season.end or "from" in self.rule:
                return season
        zone = ZoneInfo(self.rule["timezone"])
        first = instant.astimezone(zone).date()
        name, days = first.isoformat(), 1
        if self.rule["every"] == "week":
            name, days, first = first.strftime("%G-W%V"), 7, first - timedelta(first.weekday())
        start, end = (datetime.combine(first + timedelta(count), time(), zone).astimezone(UTC) for count in (0, days))
        return self.add(name, start, end)

    def has_forgotten(self, season: Season) -> bool:
        """The rest of a period that was ended early has its name only while it or the part before it is kept."""
        return "." in season.id and "every" in self.rule and not (season.seals_at or self.before(season).seals_at)

    def before(self, season: Season) -> Season:
        return self.at(season.start - MOMENT)

    def closing(self, season: Season) -> datetime:
        return min(season.end, season.start + self.duration) if self.duration else season.end + self.grace

    def is_over(self, season: Season, now: datetime) -> bool:
        return self.closing(season) <= now

    def takes_players(self, season: Season, now: datetime) -> bool:
        return now < max(self.closing(season), season.kept_until or now)

    def open_count(self) -> int:
        return sum(bool(season.seals_at) and not season.is_sealed for season in self.seasons)

    def open(self, season: Season, now: datetime) -> None:
        """A season of the past that gets its first score takes more of them for a day, as in an import."""
        season.table.order, season.is_backfill = self.all_time.order, self.is_over(season, now)
        season.seals_at = now + timedelta(days=1) if season.is_backfill else self.closing(season)

    def end_early(self, season: Season, now: datetime) -> None:
        name, _, number = season.id.partition(".")
        if "every" in self.rule:
            self.add(f"{name}.{int(number or 1) + 1}", now, season.end)
        season.end, season.has_ended_early, season.kept_until = now, True, None
        season.seals_at = self.closing(season)

    def move(self, start: datetime, end: datetime) -> None:
        self.rule = self.rule | {"from": text(start), "until": text(end)}
        season = self.seasons[0]
        season.kept_until = season.kept_until if end == season.end else None
        season.id, season.start, season.end = self.rule["from"][:16], start, end
        season.seals_at = season.seals_at and (season.kept_until or self.closing(season))
