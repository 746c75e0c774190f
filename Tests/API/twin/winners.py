"""A season's result across all its rankings: its state, its winners, and the claim of all of a player's prizes."""

from dataclasses import dataclass
from datetime import datetime

from laureld import Document

from twin.board import Board
from twin.entries import RefusedError, text
from twin.rewards import Payout, listed_payouts, purged_payouts
from twin.seasons import Season


@dataclass
class Winners:
    board: Board
    season: Season
    now: datetime

    def progress(self) -> tuple[str, set[str | None]]:
        """The state, and what it may be said to wait for."""
        season, own = self.season, Payout(self.board, self.season, self.now)
        if not own.is_closed():
            if self.now < min(season.end, self.board.windows[season.window].closing(season)):
                return "running", {None}
            return "ended", {"verdicts" if season.overtime else "late_scores"}
        if season.hold == "confirmation":
            return "held", {"confirmation"}
        waits = {"reviews": season.hold == "reviews" and own.open_reviews(),
                 "verdicts": season.unannounced or (season.hold and own.awaits_verdict())}
        return ("held", {wait for wait in waits if waits[wait]}) if any(waits.values()) else ("settled", {None})

    def frame(self) -> Document:
        season, state = self.season, self.progress()[0]
        settled_at = text(season.settled_at) if season.settled_at and state == "settled" else None
        # The clock moves right after an early end, and the season may close on either side of that.
        is_vague = settled_at and season.has_ended_early and season.settled_by == "closing"
        return season.query | {"state": state} | ({} if is_vague else {"settled_at": settled_at})

    def rows(self, user: str | None) -> list[Document]:
        return [row for payout in listed_payouts(self.board, self.season, self.now) for row in payout.rows(user)]

    def displaced(self, user: str | None) -> list[Document]:
        """One player's `rows` lack only the claims on purged levels."""
        rows = [row for payout in listed_payouts(self.board, self.season, self.now) for row in payout.displaced() if not user]
        return rows + [payout.row(each) for payout, each in self.purged_claims() if user in (None, each)]

    def purged_claims(self) -> list[tuple[Payout, str]]:
        visible = self.season.table.entries.keys() - self.board.moderation.hidden()
        return [(payout, user) for payout in purged_payouts(self.board, self.season, self.now) for user in payout.claims if user in visible]

    def claim(self, user: str, key: str | None) -> Document:
        if not key:
            raise RefusedError("missing_field")
        if (state := self.progress()[0]) != "settled":
            raise RefusedError("claims_held" if state == "held" else "season_not_final")
        prizes, refusals = [], []
        purged = [payout for payout, each in self.purged_claims() if each == user]
        for payout in listed_payouts(self.board, self.season, self.now) + purged:
            try:
                claim = payout.claim(user, key)
            except RefusedError as refusal:
                refusals.append(str(refusal))
            else:
                prizes.append({name: value for name, value in (payout.row(user) | claim).items() if name not in ("user", "season")})
        if not prizes:
            raise RefusedError(next((code for code in ("claims_held", "already_claimed") if code in refusals), "no_reward"))
        self.board.seen.update({"several prizes claimed": len(prizes) > 1, "rest of the prizes claimed": "already_claimed" in refusals})
        return {"season": self.season.id, "user": user, "prizes": prizes, "held": refusals.count("claims_held")}
