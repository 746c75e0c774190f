"""Lists of players, circles and the inbox."""

from dataclasses import dataclass, field
from datetime import datetime
from typing import Self

from ._account import Player
from ._runs import RecordedRun
from ._values import Document, Entry, RankingName, moment


@dataclass(frozen=True)
class PlayerPage:
    players: list[Player]
    next_cursor: str | None

    @classmethod
    def of(cls, page: Document) -> Self:
        return cls(list(map(Player.of, page["players"])), page["next"])


@dataclass(frozen=True)
class FriendCode:
    code: str
    uses_left: int


@dataclass(frozen=True)
class PlayerCircle:
    id: str
    name: str
    invitation_code: str | None  # Only for the owner.
    owner: Player | None  # None while they are banned.
    member_count: int
    members: list[Player]  # Empty in `circles()`.
    created_at: datetime | None

    @classmethod
    def of(cls, row: Document) -> Self:
        return cls(
            row["id"], row["name"], row.get("invitation_code"), Player.of(row["owner"]) if row["owner"] else None, row["member_count"],
            list(map(Player.of, row.get("members", []))), moment(row["created_at"]))


@dataclass(frozen=True)
class LostRank:
    """One of the rankings in which a rival has passed the player."""

    ranking: str
    window: str | None
    season: str | None
    record: bool
    rival_rank: int
    rank: int

    @classmethod
    def of(cls, row: Document) -> Self:
        return cls(row["ranking"], row["window"], row["season"], row["record"], row["rival_rank"], row["rank"])


@dataclass(frozen=True)
class Overtaking:
    """One for each rival and score. Its fields describe the chief of its `rankings`: a lost record, if there is one."""

    leaderboard: str
    window: str | None
    season: str | None
    dimension: str | None
    value: str | None  # The level.
    record: bool  # Whether the player was first, and the rival is now.
    rival: Entry
    me: Entry
    ranking_name: str | None = None  # Such as "track:alps" or "standings". Servers before 0.4.0 send neither this nor `rankings`.
    rankings: list[LostRank] = field(default_factory=list)

    @property
    def ranking(self) -> RankingName:
        ranking: RankingName = {"window": self.window, "season": self.season} if self.window and self.season else {}
        # Nodes of 0.3.0 refuse `ranking`, so the query has it only where the older spelling can't select the ranking.
        if self.dimension:
            ranking["dimension"] = f"{self.dimension}:{self.value}"
        elif self.ranking_name and self.ranking_name != "scores":
            ranking["ranking"] = self.ranking_name
        return ranking

    @classmethod
    def of(cls, row: Document) -> Self:
        return cls(
            row["leaderboard"], row["window"], row["season"], row["dimension"], row["value"], row["record"], Entry.of(row["rival"]),
            Entry.of(row["me"]), row.get("ranking"), list(map(LostRank.of, row.get("rankings", []))))


@dataclass(frozen=True)
class ClaimableReward:
    leaderboard: str
    window: str
    season: str
    dimension: str | None
    value: str | None  # The level.
    standings: bool
    reward: str
    rank: int
    prize: Document | None
    ranking_name: str | None = None  # Only for a ranking of clans.

    @classmethod
    def of(cls, row: Document) -> Self:
        return cls(
            row["leaderboard"], row["window"], row["season"], row.get("dimension"), row.get("value"), row.get("standings", False),
            row["reward"], row["rank"], row["prize"], row.get("ranking"))


@dataclass(frozen=True)
class InboxPage:
    overtaken: list[Overtaking]
    rewards: list[ClaimableReward]
    receipt: str | None
    next_cursor: str | None  # An empty page can have one too.
    runs: list[RecordedRun] = field(default_factory=list)  # Those with a verdict that the player hasn't read.

    @classmethod
    def of(cls, page: Document) -> Self:
        rewards = list(map(ClaimableReward.of, page["rewards"]))
        runs = list(map(RecordedRun.of, page.get("runs", [])))
        return cls(list(map(Overtaking.of, page["overtaken"])), rewards, page["receipt"], page["next"], runs)
