"""Season results and rewards."""

from dataclasses import dataclass, field
from datetime import datetime
from typing import Literal, Self, TypedDict

from ._values import Document, Paging, Profiled, Score, Scored, moment, profile_in, scores


class RewardScope(TypedDict, total=False):
    """Where a reward is won. By default in the leaderboard's own ranking."""

    ranking: str | None  # Such as "standings", "clans" or "track:alps".
    dimension: str | None  # The older spelling of ranking="track:alps". Don't pass both.
    standings: bool | None  # The older spelling of ranking="standings".


class PlaceQuery(Paging, RewardScope):
    pass


class WinnerQuery(Paging, total=False):
    season: str  # Default "previous".
    user: str  # Returns only this user.


class SeasonQuery(WinnerQuery, RewardScope):
    pass


@dataclass(frozen=True)
class Winner(Profiled):
    """`winners()` and `claim_all()` give `ranking` and the fields after it, instead of `dimension`, `value` and `standings`."""

    user: str
    reward: str
    rank: int
    prize: Document | None
    claimed_at: datetime | None
    replaces: "Winner | None"  # The earlier claim. Only `upgrade()` sets it.
    name: str | None = None
    dimension: str | None = None
    value: str | None = None  # The level on which it was won.
    standings: bool = False
    ranking: str | None = None  # Such as "standings", "cohort:3" or "track:alps". Every call gives it for clans.
    league: str | None = None
    group: str | None = None  # The clan, whose rank and scores these are.
    scores: list[Score] = field(default_factory=list, hash=False)  # Empty if the player has lost their rank since the claim.

    @classmethod
    def of(cls, row: Document) -> Self:
        return cls(
            row["user"], row["reward"], row["rank"], row["prize"], moment(row["claimed_at"]), claim_in(row, "replaces"), row.get("name"),
            row.get("dimension"), row.get("value"), row.get("standings", False), row.get("ranking"), row.get("league"), row.get("group"),
            scores(row), **profile_in(row))


@dataclass(frozen=True)
class Winners:
    season: str | None
    final: bool  # Whether rewards can be claimed.
    winners: list[Winner]
    next_cursor: str | None

    @classmethod
    def of(cls, page: Document) -> Self:
        return cls(page["season"], page["final"], [Winner.of(row) for row in page["winners"]], page["next"])


@dataclass(frozen=True)
class SeasonWinners:
    window: str
    season: str | None
    state: Literal["running", "ended", "held", "settled"]  # The winners are a preview until it is settled.
    waiting_for: Literal["late_scores", "verdicts", "reviews", "confirmation"] | None
    settled_at: datetime | None
    winners: list[Winner]
    next_cursor: str | None  # A short page can have one too.

    @classmethod
    def of(cls, page: Document) -> Self:
        return cls(
            page["window"], page["season"], page["state"], page["waiting_for"], moment(page["settled_at"]),
            [Winner.of(row) for row in page["winners"]], page["next"])


@dataclass(frozen=True)
class ClaimedPrizes:
    season: str
    prizes: list[Winner]
    held: int  # How many more prizes wait for a verdict or a review.

    @classmethod
    def of(cls, answer: Document) -> Self:
        return cls(answer["season"], [Winner.of({"user": answer["user"], **row}) for row in answer["prizes"]], answer["held"])


@dataclass(frozen=True)
class Placing(Profiled, Scored):
    rank: int  # Within the cohort, if there is one.
    user: str
    cohort: int | None
    league: str | None
    next_league: str | None
    reward: str | None  # What the place earns now, which can differ from what was claimed.
    prize: Document | None
    claimed: Winner | None
    upgradable: bool
    name: str | None = None

    @classmethod
    def of(cls, row: Document) -> Self:
        return cls(
            scores(row), row["rank"], row["user"], row["cohort"], row["league"], row["next_league"], row["reward"], row["prize"],
            claim_in(row, "claimed"), row["upgradable"], row.get("name"), **profile_in(row))


@dataclass(frozen=True)
class SeasonResult:
    window: str
    season: str | None
    state: Literal["open", "held", "settled"]
    closed_at: datetime | None
    settled_at: datetime | None
    settled_by: Literal["closing", "reviews", "moderator"] | None
    open_reviews: int
    players: int
    held_seasons: list[str]  # This window's seasons whose claims are held.
    rules: Document  # The rewards, leagues and hold_claims that apply, as in a definition.
    places: list[Placing]  # Empty in the response to `confirm()`.
    next_cursor: str | None

    @classmethod
    def of(cls, page: Document) -> Self:
        return cls(
            page["window"], page["season"], page["state"], moment(page["closed_at"]), moment(page["settled_at"]), page["settled_by"],
            page["open_reviews"], page["players"], page["held_seasons"], page["rules"],
            [Placing.of(row) for row in page.get("places", [])], page.get("next"))


@dataclass(frozen=True)
class ErasedPlace(Scored):
    user: str  # A pseudonym.
    kept: bool
    rank: int | None
    cohort: int | None


@dataclass(frozen=True)
class ErasedPlaces:
    season: str | None
    places: list[ErasedPlace]
    next_cursor: str | None

    @classmethod
    def of(cls, page: Document) -> Self:
        places = [ErasedPlace(scores(row), row["user"], row["kept"], row["rank"], row["cohort"]) for row in page["places"]]
        return cls(page["season"], places, page["next"])


def claim_in(row: Document, name: str) -> Winner | None:
    return Winner.of({"user": row["user"], **row[name]}) if row.get(name) else None
