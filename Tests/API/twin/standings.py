"""Overall standings, counted anew from the levels' rankings on every read."""

from collections import defaultdict
from collections.abc import Container

from laureld import Document

from twin.board import Board
from twin.entries import badness
from twin.seasons import Season


class Standings:
    def __init__(self, board: Board, season: Season | None) -> None:
        self.board, self.table = board, season.table if season else board.all_time
        self.rule, self.retired = board.definition.get("standings"), board.levels.retired()
        if season and season.seals_at and not season.is_sealed and board.rules(season).get("standings"):
            self.rule, self.retired = board.rules(season)["standings"], board.terms(season)[1]
        elif season and season.definition and season.definition.get("standings"):
            self.rule, self.retired = season.definition["standings"], season.retired
        self.placed = set(board.places(season)) if season else self.table.entries.keys() - board.moderation.hidden()

    def totals(self, users: set[str]) -> dict[str, tuple[list[float], list[float]]]:
        """Each player's sort key and `scores`, if these players take places."""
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

    def rows(self, unseen: Container[str] = ()) -> list[Document]:
        """Unseen players still take their places on the levels."""
        totals = sorted((key, user, scores) for user, (key, scores) in self.totals(self.placed).items() if user not in unseen)
        return [{"rank": 1 + sum(other[0] < key for other in totals), "user": user, "scores": scores} for key, user, scores in totals]

    def top(self) -> Document:
        if not self.rule:
            return {"code": "invalid_parameter"}
        rows = self.rows(self.board.moderation.hidden() | self.table.erased.keys())
        return {"entries": rows, "total": len(rows)}

    def own_row(self, user: str) -> Document:
        """A hidden player sees the points that their places would earn."""
        own = self.totals(self.placed | {user}).get(user)
        return {"user": user, "scores": own[1]} if own else {"code": "unknown_user"}
