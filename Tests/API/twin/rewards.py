"""Who wins what in a season, and claims."""

from dataclasses import dataclass
from datetime import datetime

from stage import Document

from twin.board import Board
from twin.entries import RefusedError, last_rank_within, row_of, text
from twin.seasons import Season


@dataclass
class Payout:
    board: Board
    window: str
    season: Season
    now: datetime

    def is_final(self) -> bool:
        season = self.season
        return season.is_sealed or season.is_backfill if season.seals_at else self.board.windows[self.window].is_over(season, self.now)

    def prize(self, user: str) -> Document | None:
        board, season = self.board, self.season
        if season.is_backfill:
            board.seen["backfill without reward"] += 1
            return None
        if user in season.claims:
            return season.claims[user][1]
        rows = board.rivals(season, user)
        if not (own := row_of(user, rows)):
            return None
        league = board.tournament.league_of(season, season.table.entries[user].values.get("cohort")) if board.tournament else None
        for reward in season.rewards if season.is_sealed else board.rewards(self.window):
            if reward.get("league", league) == league and own["rank"] <= (reward.get("rank") or last_rank_within(reward["percent"], rows)):
                board.seen.update(f"reward by {name}" for name in ("rank", "percent", "league") if name in reward)
                return {"user": user, "reward": reward["name"], "rank": own["rank"], "prize": reward.get("prize"), "claimed_at": None}
        return None

    def winners(self, user: str | None) -> Document:
        users = [user] if user else [row["user"] for row in self.board.rows(self.season.table.entries)]
        return {"season": self.season.id, "final": self.is_final(), "winners": list(filter(None, map(self.prize, users))), "next": None}

    def claim(self, user: str, key: str | None) -> Document:
        if not self.is_final():
            raise RefusedError("season_not_final")
        if not (prize := self.prize(user)):
            raise RefusedError("no_reward")
        if user not in self.season.claims:
            self.season.claims[user] = key, prize | {"claimed_at": text(self.now)}
        elif key and key == self.season.claims[user][0]:
            self.board.seen["claim repeated"] += 1
        else:
            raise RefusedError("already_claimed")
        return {"season": self.season.id, **self.season.claims[user][1]}
