"""What calls take and return, and its form on the wire."""

import base64
import inspect
import json
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any, Required, Self, TypedDict
from urllib.parse import quote, urlencode

Score = int | float
Scores = Score | Sequence[Score]
Document = dict[str, Any]


class BatchDetails(TypedDict, total=False):
    at: datetime  # When the score was reached; local time if it has no zone. By default now.
    metadata: Mapping[str, Any]  # At most 1 KiB as JSON.
    dimensions: Mapping[str, str]
    build: str  # The version of the game, which a leaderboard can refuse.
    run: str  # The ticket from `start_run`.
    despite_clear: bool  # Enters the score although `at` is before its level's last clear. Needs the admin scope.


class Details(BatchDetails, total=False):
    attachment: bytes  # Up to 1 MiB, such as a ghost. Kept with the entries that this score sets.


class Update(BatchDetails, total=False):
    leaderboard: Required[str]
    user: Required[str]
    score: Required[Scores]


class RankingName(TypedDict, total=False):
    """Which ranking to read. By default the all-time one."""

    window: str
    season: str  # Such as "2026-W47" or "previous".
    ranking: str  # "main", "scores" (the default), "standings", "clans", "cohort", or a dimension's value such as "track:alps".
    dimension: str  # The older spelling of ranking="track:alps". Don't pass both.


class Selection(RankingName, total=False):
    max_age_ms: int  # How old the answer may be.


class Ranking(Selection, total=False):
    metadata: bool  # Whether entries carry their metadata.


class EntryQuery(Ranking, total=False):
    standings: bool  # The older spelling of ranking="standings". Don't pass both.


class FriendsQuery(EntryQuery, total=False):
    circle: str  # Ranks this circle's members instead.
    limit: int  # By default all, or 100 if live.
    from_rank: int  # Among the friends.


class Query(EntryQuery, total=False):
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


@dataclass(frozen=True, kw_only=True)
class Profiled:
    country: str | None = None  # Two letters.
    avatar: str | None = None  # An ID that the game maps to a picture.
    tag: str | None = None
    anonymous: bool = False  # Other players then get an alias as `user`.


@dataclass(frozen=True)
class Entry(Profiled, Scored):
    """Only `rank()` gives `total` and `percentile`, and only `friends()` and `ranks(by_rank=True)` give `relative_rank`."""

    rank: int
    user: str
    updated_at: datetime | None
    metadata: Document | None
    total: int | None
    percentile: float | None
    relative_rank: int | None = None
    name: str | None = None
    display: str | None = None  # Such as "1:23.456", if a column has a format or unit.
    attachment_bytes: int | None = None
    counts: bool | None = None  # In `group()`, whether the entry counts toward the group's score.
    members: int | None = None  # Only in a ranking of clans, where `user` is the clan's name.
    ranking: str | None = None  # In `rank()`, as in a page.
    seed: str | None = None  # The seed with which the attachment was played. None while the recording is withheld.
    build: str | None = None  # The build with which it was played, on a leaderboard with `runs`.

    @classmethod
    def of(cls, row: Document) -> Self:
        return cls(
            scores(row), row["rank"], row["user"], moment(row["updated_at"]), row.get("metadata"), row.get("total"), row.get("percentile"),
            row.get("relative_rank"), row.get("name"), row.get("display"), row.get("attachment_bytes"), row.get("counts"),
            row.get("members"), row.get("ranking"), row.get("seed"), row.get("build"), **profile_in(row))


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
class LevelPlace(Scored):
    """The user's entry on one level after a submission. It is `accepted` if the score improved it."""

    dimension: str
    value: str
    accepted: bool
    rank: int | None
    previous_rank: int | None
    previous_scores: list[Score]
    windows: list[WindowPlace]

    @classmethod
    def of(cls, row: Document) -> Self:
        return cls(
            scores(row), row["dimension"], row["value"], row["accepted"], row["rank"], row["previous_rank"], scores(row, "previous_score"),
            [WindowPlace.of(window) for window in row["windows"]])


@dataclass(frozen=True)
class Place(Scored):
    """The user's entry after a submission. Not `accepted` if it was as good or better; `replayed` if an earlier try had entered it."""

    accepted: bool
    replayed: bool
    rank: int | None
    previous_rank: int | None
    previous_scores: list[Score]
    windows: list[WindowPlace]
    name_error: str | None = None
    """The error code if `metadata.name` wasn't stored as the player's name."""
    levels: list[LevelPlace] = field(default_factory=list)
    pending: bool = False
    """The score waits for a verdict. `score` is then the submitted one, and all ranks are those that it would get."""
    run: str | None = None
    """The ID of the pending run."""

    @classmethod
    def of(cls, row: Document) -> Self:
        return cls(
            scores(row), row["accepted"], row.get("replayed", False), row["rank"], row["previous_rank"], scores(row, "previous_score"),
            [WindowPlace.of(window) for window in row["windows"]], row.get("name_error"), list(map(LevelPlace.of, row.get("levels", []))),
            row.get("pending", False), row.get("run"))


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
    ranking: str | None = field(default=None, kw_only=True)
    """The name that the query's `ranking` stands for, such as "cohort:3" for "main". None without that option, and among friends."""


async def call(function: Callable[..., Any], *arguments: object) -> Any:
    """Calls a function of the game, which may be a coroutine function."""
    result = function(*arguments)
    return await result if inspect.isawaitable(result) else result


def scores(row: Document, name: str = "score") -> list[Score]:
    values = row.get(name + "s") or [row.get(name)]
    return [float(value) if isinstance(value, str) else value for value in values if value is not None]


def profile_in(row: Document) -> Document:
    return {name: row[name] for name in ("country", "avatar", "tag", "anonymous") if name in row}


def moment(text: str | None) -> datetime | None:
    return datetime.fromisoformat(text) if text else None


def timestamp(at: datetime) -> str:
    return at.astimezone(UTC).isoformat(timespec="milliseconds")


def parse(text: str) -> Document | None:
    try:
        value = json.loads(text)
    except ValueError:
        return None
    return value if isinstance(value, dict) else None


def segment(name: str) -> str:
    """A name in a path, where proxies would drop "." and ".."."""
    return "%1A2e" + name[1:] if name in (".", "..") else quote(name, safe="")


def search(query: Mapping[str, object]) -> str:
    def text(value: object) -> str:
        if isinstance(value, Sequence) and not isinstance(value, str):
            return ",".join(map(str, value))
        return str(value).lower() if isinstance(value, bool) else str(value)

    return urlencode({name: text(value) for name, value in query.items() if value is not None})


def submission(leaderboard: str, user: str | None, score: Scores, **details: Any) -> str:
    values = score if isinstance(score, Sequence) and not isinstance(score, str) else [score]
    body: Document = {"leaderboard": leaderboard, "user": user, "scores": [str(value) for value in values], **details}
    if at := details.get("at"):
        body["at"] = timestamp(at)
    if (attachment := details.get("attachment")) is not None:
        body["attachment"] = base64.b64encode(attachment).decode()
    return json.dumps(body, ensure_ascii=False, allow_nan=False)
