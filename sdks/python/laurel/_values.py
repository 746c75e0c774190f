"""What calls take and return, and its form on the wire."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any, Self, TypedDict
from urllib.parse import quote

Score = int | float
Scores = Score | Sequence[Score]
Document = dict[str, Any]


class Details(TypedDict, total=False):
    at: datetime  # When the score was reached; local time if it has no zone. By default now.
    metadata: Mapping[str, Any]  # At most 1 KiB as JSON.
    dimensions: Mapping[str, str]
    build: str  # The version of the game, which a leaderboard can refuse.


class Ranking(TypedDict, total=False):
    """Which ranking to read. By default the all-time one."""

    window: str
    season: str  # Such as "2026-W47" or "previous".
    dimension: str  # Such as "country:NO".
    metadata: bool  # Whether entries carry their metadata.
    max_age_ms: int  # How old the answer may be.


class Query(Ranking, total=False):
    limit: int  # 1 to 1000, or to 100 if live. Default 10.
    from_rank: int
    user: str  # Whose entry is `me`.


class Paging(TypedDict, total=False):
    limit: int  # 1 to 1000. Default 100.
    cursor: str | None  # The `next_cursor` of the previous page.


@dataclass(frozen=True)
class Scored:
    scores: list[Score]

    @property
    def score(self) -> Score:
        return self.scores[0]


@dataclass(frozen=True)
class Entry(Scored):
    """Only `rank()` gives `total` and `percentile`, and only `ranks(by_rank=True)` gives `relative_rank`."""

    rank: int
    user: str
    updated_at: datetime | None
    metadata: Document | None
    total: int | None
    percentile: float | None
    relative_rank: int | None = None

    @classmethod
    def of(cls, row: Document) -> Self:
        return cls(
            scores(row), row["rank"], row["user"], moment(row["updated_at"]), row.get("metadata"), row.get("total"), row.get("percentile"),
            row.get("relative_rank"))


@dataclass(frozen=True)
class WindowPlace:
    """If the score was `late`, the season had ended, and there are no scores and ranks."""

    window: str
    season: str
    accepted: bool
    late: bool
    rank: int | None
    previous_rank: int | None
    scores: list[Score]

    @classmethod
    def of(cls, row: Document) -> Self:
        return cls(row["window"], row["season"], row["accepted"], "late" in row, row.get("rank"), row.get("previous_rank"), scores(row))


@dataclass(frozen=True)
class Place(Scored):
    """The user's entry after a submission. Not `accepted` if it was as good or better; `replayed` if an earlier try had entered it."""

    accepted: bool
    replayed: bool
    rank: int | None
    previous_rank: int | None
    previous_scores: list[Score]
    windows: list[WindowPlace]

    @classmethod
    def of(cls, row: Document) -> Self:
        return cls(
            scores(row), row["accepted"], row.get("replayed", False), row["rank"], row["previous_rank"], scores(row, "previous_score"),
            [WindowPlace.of(window) for window in row["windows"]])


@dataclass(frozen=True)
class Ranks:
    entries: list[Entry]
    not_found: list[str]
    total: int


@dataclass(frozen=True)
class Rows:
    entries: list[Entry]
    me: Entry | None
    total: int
    season: str | None
    next_reset: datetime | None


def scores(row: Document, name: str = "score") -> list[Score]:
    values = row.get(name + "s") or [row.get(name)]
    return [float(value) if isinstance(value, str) else value for value in values if value is not None]


def moment(text: str | None) -> datetime | None:
    return datetime.fromisoformat(text) if text else None


def parse(text: str) -> Document | None:
    try:
        value = json.loads(text)
    except ValueError:
        return None
    return value if isinstance(value, dict) else None


def segment(name: str) -> str:
    """A name in a path, where proxies would drop "." and ".."."""
    return "%1A2e" + name[1:] if name in (".", "..") else quote(name, safe="")


def submission(leaderboard: str, user: str, score: Scores, details: Details) -> str:
    values = score if isinstance(score, Sequence) and not isinstance(score, str) else [score]
    body: Document = {"leaderboard": leaderboard, "user": user, "scores": [str(value) for value in values], **details}
    if at := details.get("at"):
        body["at"] = at.astimezone(UTC).isoformat(timespec="milliseconds")
    return json.dumps(body, ensure_ascii=False, allow_nan=False)
