"""A season's result: who wins what, holds, and claims."""

from dataclasses import dataclass
from datetime import datetime
from functools import cached_property

from stage import Document

from twin.board import Board
from twin.entries import RefusedError, last_rank_within, reaches, row_of, text
from twin.seasons import Season


@dataclass
class Payout:
    board: Board
    season: Season
    now: datetime

    def is_closed(self) -> bool:
        season = self.season
        return season.is_sealed or season.is_backfill if season.seals_at else self.board.windows[season.window].is_over(season, self.now)

    def open_reviews(self) -> int:
        rows = self.season.table.entries | self.season.table.erased
        return sum(review.user in rows for review in self.board.moderation.undecided(self.season.review_count))

    def must_wait(self) -> bool:
        return self.season.hold == "confirmation" or bool(self.season.hold and self.open_reviews())

    def settle(self, by: str) -> None:
        self.season.has_waited = bool(self.season.hold) and by != "moderator"
        self.season.hold, self.season.settled_by = None, by
        first = [{name: place[name] for name in ("user", "rank", "reward")} for place in self.places.values()]
        self.board.journal.add("season.settled", **self.season.query, settled_by=by, first=first)
        self.board.seen[f"settled by {by}"] += 1

    @cached_property
    def places(self) -> dict[str, Document]:
        """Those of the visible players, with the reward that each earns now."""
        board, season, table = self.board, self.season, self.season.table
        cohorts = {row["user"]: table.values[row["user"]].get("cohort") for row in board.rows(table)}
        rivals = {cohort: board.rivals(season, cohort) for cohort in set(cohorts.values())}
        rewards = [] if season.is_backfill else board.rewards(season)
        board.seen["backfill without reward"] += season.is_backfill
        places = {}
        for user, cohort in cohorts.items():
            own = row_of(user, rivals[cohort])
            assert own
            league = board.tournament.league_of(season, cohort) if board.tournament else None
            reward = next((
                reward for reward in rewards if reward.get("league", league) == league and reaches(table.entries[user], reward, table.order)
                and own["rank"] <= (reward.get("rank") or last_rank_within(reward["percent"], rivals[cohort]))), {})
            for name in reward:
                board.seen[f"reward by {name}"] += 1
            places[user] = {"user": user, "rank": own["rank"], "reward": reward.get("name"), "prize": reward.get("prize")}
        return places

    def prize(self, user: str) -> Document | None:
        if user in self.season.claims:
            return self.season.claims[user][-1][1]
        return self.places[user] | {"claimed_at": None} if self.places.get(user, {}).get("reward") else None

    def winners(self, user: str | None = None) -> Document:
        winners = list(filter(None, map(self.prize, [user] if user else self.places)))
        return {"season": self.season.id, "final": self.is_closed() and not self.season.hold, "winners": winners, "next": None}

    def result(self) -> Document:
        season, tournament, places = self.season, self.board.tournament, []
        for user, place in self.places.items():
            claim = {name: value for name, value in season.claims[user][-1][1].items() if name != "user"} if user in season.claims else None
            moves = tournament.moves(season, user) if tournament else {}
            places.append(place | moves | {"claimed": claim})
        return {"state": "held" if season.hold else "settled" if self.is_closed() else "open", "places": places,
                **({"open_reviews": self.open_reviews()} if season.hold else {}),
                **({"settled_by": season.settled_by, "players": len(self.board.places(season))} if self.board.has_result(season) else {})}

    def confirm(self) -> Document:
        if not self.is_closed():
            raise RefusedError("season_not_final")
        if not self.season.seals_at:
            raise RefusedError("unknown_season")
        if self.season.hold:
            self.settle("moderator")
        return {"state": "settled"}

    def claim(self, user: str, key: str | None) -> Document:
        if not self.is_closed():
            raise RefusedError("season_not_final")
        if self.season.hold:
            raise RefusedError("claims_held")
        if not self.prize(user):
            raise RefusedError("no_reward")
        if user not in self.season.claims:
            self.pay("reward.claimed", user, key)
        elif key and key == self.season.claims[user][0][0]:
            self.board.seen["claim repeated"] += 1
        else:
            raise RefusedError("already_claimed")
        return {"season": self.season.id, **self.season.claims[user][0][1]}

    def upgrade(self, user: str) -> Document:
        """For a player who has claimed."""
        names, claimed = [reward["name"] for reward in self.board.rewards(self.season)], self.season.claims[user][-1][1]["reward"]
        if not (earned := self.places.get(user, {}).get("reward")):
            raise RefusedError("no_reward")
        if names.index(earned) >= names.index(claimed):
            raise RefusedError("already_claimed")
        self.pay("reward.upgraded", user, None)
        return self.places[user] | {"replaces": {"reward": claimed}}

    def pay(self, event: str, user: str, key: str | None) -> None:
        is_suspect = any(review.user == user for review in self.board.moderation.undecided(self.season.review_count))
        if is_suspect and self.season.has_waited:
            raise RefusedError("claims_held")
        self.season.claims.setdefault(user, []).append((key, self.places[user] | {"claimed_at": text(self.now)}))
        self.board.journal.add(event, **self.season.query, **self.places[user])
