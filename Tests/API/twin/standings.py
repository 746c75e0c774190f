"""Overall standings, counted anew from the levels' rankings on every read."""

from collections import defaultdict

from laureld import Document

from twin.board import Board
from twin.entries import badness
from twin.seasons import Season

Totals = dict[str, tuple[list[float], list[float]]]
"""Each player's sort key and `scores`."""


def in_order(totals: Totals) -> list[Document]:
    rows = sorted((key, user, scores) for user, (key, scores) in totals.items())
    return [{"rank": 1 + sum(other[0] < key for other in rows), "user": user, "scores": scores} for key, user, scores in rows]


class Standings:
    def __init__(self, board: Board, season: Season | None) -> None:
        self.board, self.table = board, season.table if season else board.all_time
        self.rule, self.retired = board.definition.get("standings"), board.levels.retired()
        if season and season.seals_at and not season.is_sealed and board.rules(season).get("standings"):
            self.rule, self.retired = board.rules(season)["standings"], board.terms(season)[1]
        elif season and season.definition and season.definition.get("standings"):
            self.rule, self.retired = season.definition["standings"], season.retired
        self.placed = set(board.places(season)) if season else self.table.entries.keys() - board.moderation.hidden()

    def totals(self, users: set[str]) -> Totals:
        """If these players take places."""
        assert self.rule
        points, shares = self.rule.get("points"), defaultdict(list)
        for car in self.table.runs.keys() - self.retired:
            for row in self.table.level_rows(car, users):
                if not points:
                    shares[row["user"]].append(row["score"] if "score" in row else row["scores"][0])
                elif row["rank"] <= len(points):
                    shares[row["user"]].append(row["rank"] - 1)
        totals = {}
        for user, own in shares.items():
            if points:
                total = sum(points[place] for place in own)
                key = [-total, *(-own.count(place) for place in range(len(points)))]
            else:
                total = round(sum(own), 9)
                key = [-len(own), *badness([total], self.table.order["columns"])]
            totals[user] = key, [total, len(own)]
        self.board.seen[f"standings by {self.rule['by']}"] += len(totals) > 1
        return totals

    def rows(self) -> list[Document]:
        """With the invisible players who keep their places."""
        return in_order(self.totals(self.placed))

    def seen_by(self, viewer: str | None) -> list[Document]:
        """A hidden viewer is ranked by the total that their places would earn, among the others' real ones."""
        unseen = self.board.moderation.hidden() | self.table.erased.keys()
        totals = {user: total for user, total in self.totals(self.placed).items() if user not in unseen}
        if viewer and viewer in unseen and (own := self.totals(self.placed | {viewer}).get(viewer)):
            totals[viewer] = own
        return in_order(totals)

    def top(self) -> Document:
        if not self.rule:
            return {"code": "invalid_parameter"}
        rows = self.seen_by(None)
        return {"entries": rows, "total": len(rows)}

    def own_row(self, user: str) -> Document:
        """A hidden player sees the points that their places would earn."""
        own = self.totals(self.placed | {user}).get(user)
        return {"user": user, "scores": own[1]} if own else {"code": "unknown_user"}
