"""Steps that give, list and take back bonus and penalty points."""

from datetime import timedelta
from fractions import Fraction

from laureld import Document

from twin.adjustments import Adjustment
from twin.checks import Checks
from twin.entries import RefusedError, text
from twin.standings import Standings


class AdjustmentSteps(Checks):
    def check_settings(self) -> None:
        super().check_settings()
        if "adjustments" in self.features:
            self.read_adjustments()

    def read_adjustments(self) -> None:
        season, user = self.sampling.choice([None, None, *self.board.seasons()[-2:]]), self.sampling.choice([None, None, self.user])
        query = {"user": user} | (season.query if season else {})
        expected = [each.document() for each in sorted(self.board.listed_adjustments(user), key=lambda each: each.at)
                    if each.counts_in(season)]
        self.compare(self.target("GET /adjustments", **query), {"adjustments": self.pages("GET /adjustments", "adjustments", 2, **query)},
                     {"adjustments": expected})

    def require_force(self, adjustment: Adjustment, force: str | None) -> None:
        if any(map(adjustment.counts_in, self.board.ended_seasons(self.now))):
            if not force:
                raise RefusedError("season_closed")
            self.seen["adjustment forced"] += 1

    def unit(self, new: Adjustment) -> str:
        """The present rule's, unless the ended seasons that it counts in all have the other."""
        board = self.board
        ended = [season for season in board.ended_seasons(self.now) if season not in board.snapshots.taken and new.counts_in(season)]
        units = [rule["by"] for season in ended if (rule := Standings(board, season).rule)]
        present = board.definition["standings"]["by"]
        self.seen["adjustment in a former unit"] += bool(units) and present not in units
        return str(present if present in units or not units else units[0])

    def adjust(self) -> None:
        """Not for a player who has lost their entry, whom the server may still know."""
        board, chance = self.board, self.managing
        user = chance.choice([*sorted(board.all_time.entries) * 3, "nobody"])
        ago = timedelta(hours=chance.choice([0, 8, 30, 50]), minutes=5, seconds=chance.randrange(200)) * chance.randrange(2)
        new = Adjustment(user, Fraction(chance.choice(["1", "2", "-1", "-3", "0.5", "-0.125", "0.1"])), f"Reason {len(self.log)}",
                         self.now - ago)
        body = {name: value for name, value in new.document().items() if ago or name != "at"}
        force, key = chance.choice([None, "true"]), chance.choice([None, f"adjust-{text(self.now)}"])

        def add() -> Document:
            if not board.definition["standings"]:
                raise RefusedError("invalid_parameter")
            if user not in board.all_time.entries:
                raise RefusedError("unknown_user")
            self.require_force(new, force)
            new.by = self.unit(new)
            board.adjustments.append(new)
            self.audited["standings.adjust"] += 1
            return new.document()

        self.pause()
        new.id = self.check("POST /adjustments", add, body, once=key, force=force).get("id", "")
        if new.id and key:
            self.check("POST /adjustments", new.document, body, once=key, force=force)

    def remove_adjustment(self) -> None:
        if not (listed := self.board.listed_adjustments(None)):
            return
        old, force = self.managing.choice(listed), self.managing.choice([None, "true"])

        def remove() -> None:
            self.require_force(old, force)
            self.board.adjustments.remove(old)
            self.audited["standings.remove-adjustment"] += 1

        if "code" not in self.check(f"DELETE /adjustments/{old.id}", remove, force=force):
            self.check(f"DELETE /adjustments/{old.id}", lambda: {"code": "unknown_adjustment"})
