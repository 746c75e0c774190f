"""The rule of the overall standings, and their bonus and penalty points."""

from dataclasses import dataclass
from datetime import datetime
from typing import Self

from ._values import Document, Paging, Score


@dataclass(frozen=True)
class LevelScoring:
    value: str
    weight: float
    points: list[int] | None  # Replaces the rule's points on this level.

    @classmethod
    def of(cls, row: Document) -> Self:
        return cls(row["value"], row.get("weight", 1), row.get("points"))


@dataclass(frozen=True)
class StandingsRule:
    dimension: str
    by: str  # "sum" or "points".
    points: list[int] | None
    best: int | None  # Only this many of a player's levels count.
    levels: list[LevelScoring]  # The levels that count differently.
    levels_first: bool = True  # If false, a sum ranks by its total alone.

    @classmethod
    def of(cls, row: Document) -> Self:
        levels = list(map(LevelScoring.of, row.get("levels") or []))
        return cls(row["dimension"], row["by"], row.get("points"), row.get("best"), levels, row.get("levels_first", True))


class AdjustmentQuery(Paging, total=False):
    user: str
    window: str  # Only those that count in a season of this window.
    season: str


@dataclass(frozen=True)
class Adjustment:
    id: str
    user: str
    points: Score
    reason: str
    at: datetime  # It counts for all time, and in the seasons that contain this time.
    by: str  # It counts only in standings of this kind: "points" or "sum".

    @classmethod
    def of(cls, row: Document) -> Self:
        return cls(row["id"], row["user"], row["points"], row["reason"], datetime.fromisoformat(row["at"]), row["by"])


@dataclass(frozen=True)
class AdjustmentPage:
    adjustments: list[Adjustment]
    total: int
    next_cursor: str | None

    @classmethod
    def of(cls, page: Document) -> Self:
        return cls(list(map(Adjustment.of, page["adjustments"])), page["total"], page["next"])
