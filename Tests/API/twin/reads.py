"""The answers to reads of one ranking."""

from dataclasses import dataclass
from itertools import pairwise

from stage import Document

from twin.board import Board
from twin.entries import Entries, RefusedError, last_rank_within, row_of
from twin.seasons import Table


@dataclass
class View:
    board: Board
    table: Table
    dimension: str | None = None
    """As in a query: `country:no`."""

    def entries(self) -> Entries:
        name, _, value = (self.dimension or "").partition(":")
        if name == "car":
            return self.table.runs[value]
        return {user: entry for user, entry in self.table.entries.items() if not name or entry.values.get(name) == value}

    def rows(self, viewer: str | None = None) -> list[Document]:
        return self.board.rows(self.entries(), viewer)

    def top(self, limit: int, user: str | None) -> Document:
        rows = self.rows(user)
        return {"entries": rows[:limit], "total": len(rows), "me": row_of(user, rows) if user else None}

    def around(self, user: str, radius: int) -> Document:
        rows = self.rows(user)
        if not (own := row_of(user, rows)):
            raise RefusedError("unknown_user")
        place = rows.index(own)
        return {"entries": rows[max(0, place - radius):place + radius + 1], "me": own, "total": len(rows)}

    def rank(self, user: str) -> Document:
        found = self.around(user, 0)
        return {**found["me"], "total": found["total"]}

    def ranks(self, users: list[str]) -> Document:
        found = {user: row_of(user, self.rows()) for user in users}
        return {"entries": list(filter(None, found.values())), "not_found": [user for user in users if not found[user]]}

    def tiers(self, measure: str, bounds: list[int]) -> Document:
        rows = self.rows()
        last_ranks = [last_rank_within(bound, rows) for bound in bounds] if measure == "percents" else bounds
        ends = [sum(row["rank"] <= last for row in rows) for last in last_ranks]
        return {"tiers": [{"count": end - start, "last": rows[end - 1] if end else None} for start, end in pairwise([0, *ends])]}

    def members(self, rule: Document, group: str) -> list[Document]:
        return View(self.board, self.table, f"{rule['dimension']}:{group}").rows()

    def groups(self, rule: Document) -> list[Document]:
        sign = 1 if self.board.definition["columns"][0]["order"] == "asc" else -1
        groups: list[Document] = []
        for name in {entry.values.get(rule["dimension"]) for entry in self.table.entries.values()}:
            if name and (members := self.members(rule, name)):
                scores = [self.table.entries[row["user"]].score[0] for row in members[:rule.get("top")]]
                score = sum(scores) / len(scores) if rule["score"] == "average" else sum(scores)
                groups.append({"group": name, "score": score, "members": len(members)})
                self.board.seen.update({f"group {rule['score']}": len(scores) > 1, "group top": len(scores) < len(members)})
        needed = rule.get("top", 0) if sign == 1 and rule["score"] == "sum" else 0
        keys = {group["group"]: (max(0, needed - group["members"]), sign * group["score"]) for group in groups}
        groups.sort(key=lambda group: (keys[group["group"]], group["group"]))
        return [group | {"rank": 1 + sum(key < keys[group["group"]] for key in keys.values())} for group in groups]

    def group(self, rule: Document, name: str) -> Document:
        for group in self.groups(rule):
            if group["group"] == name:
                members = enumerate(self.members(rule, name))
                return group | {"contributions": [row | {"counts": place < rule.get("top", place + 1)} for place, row in members]}
        raise RefusedError("unknown_group")
