"""Queries by score, and summaries of a ranking."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Self

from ._values import Document, Entry, Paging, Ranking, Score, Scored, Selection, scores


class Bounds(Selection, total=False):
    """Inclusive bounds on the first column."""

    min_score: Score
    max_score: Score


class RangeQuery(Bounds, Ranking, Paging):
    pass


class TierQuery(Selection, total=False):
    """Give the boundaries as one of `ranks`, `percents` and `scores`."""

    ranks: Sequence[int]
    percents: Sequence[float]
    scores: Sequence[Score]
    user: str


@dataclass(frozen=True)
class ScorePlace:
    rank: int
    percentile: float
    better: int
    equal: int
    total: int
    above: list[Entry]
    below: list[Entry]

    @classmethod
    def of(cls, row: Document) -> Self:
        above, below = (list(map(Entry.of, row[side])) for side in ("above", "below"))
        return cls(row["rank"], row["percentile"], row["better"], row["equal"], row["total"], above, below)


@dataclass(frozen=True)
class ScoreRange:
    entries: list[Entry]
    count: int  # Across all pages.
    next_cursor: str | None

    @classmethod
    def of(cls, page: Document) -> Self:
        return cls(list(map(Entry.of, page["entries"])), page["count"], page["next"])


@dataclass(frozen=True)
class Bucket(Scored):
    count: int  # The entries from this score up to the next bucket's.


@dataclass(frozen=True)
class Mark(Scored):
    percent: int
    rank: int


@dataclass(frozen=True)
class Tier:
    tier: int
    count: int
    last: Entry | None


@dataclass(frozen=True)
class Distance(Scored):
    places: int


@dataclass(frozen=True)
class Tiers:
    tiers: list[Tier]
    me: Entry | None
    my_tier: int | None
    to_next_tier: Distance | None

    @classmethod
    def of(cls, page: Document) -> Self:
        tiers = [Tier(row["tier"], row["count"], row["last"] and Entry.of(row["last"])) for row in page["tiers"]]
        if not (me := page.get("me")):
            return cls(tiers, None, None, None)
        gap = me["to_next_tier"]
        return cls(tiers, Entry.of(me), me["tier"], gap and Distance(scores(gap), gap["places"]))
