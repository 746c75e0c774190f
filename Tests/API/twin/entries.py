"""Entries: how scores combine, and how they are ranked."""

import math
from dataclasses import dataclass
from datetime import datetime
from decimal import ROUND_HALF_UP, Decimal
from functools import lru_cache
from typing import Any

from laureld import Document

TYRES = ["hard", "soft"]
"""The levels of the second run dimension. All others are cars."""


def dimension_of(level: str) -> str:
    return "tyre" if level in TYRES else "car"


def level_name(level: str) -> str:
    return f"{dimension_of(level)}:{level}"


def levels_in(body: Document) -> list[str]:
    return [level for name in ("car", "tyre") if (level := body.get("dimensions", {}).get(name))]


def as_dimensions(levels: list[str]) -> dict[str, str]:
    return {dimension_of(level): level for level in levels}


class RefusedError(Exception):
    """Its argument is the code of the error."""


class Score:
    """A submission that counted. `at` is the time that the server granted."""

    def __init__(self, body: Document, at: datetime) -> None:
        self.body, self.at, self.user = body, at, str(body["user"])
        self.values: dict[str, str] = dict(body.get("dimensions", {}))
        self.car, self.tyre, self.levels = self.values.pop("car", None), self.values.pop("tyre", None), levels_in(body)
        self.is_struck = self.is_removed = False
        self.is_withdrawn = False
        """Its run was entered without a verdict, and then rejected or deleted."""
        self.heir: Score | None = None
        """An earlier-dated `set` that has replaced it and kept its time. Deleting its run doesn't take that back."""
        self.look_alikes: list[Document] = []
        """The metadata of earlier-dated `set`s that have replaced it with an equal score. Their entries pass for its own."""
        self.is_level_only = False
        """It has replaced only the entry on its level."""
        self.checked = (0.0, 0.0)
        """Its first column as submitted, and in the all-time entry afterwards."""
        self.id: str | None = None
        """Of its event, once that has been read."""
        self.is_recorded = False
        """The history must have its event."""
        self.is_lost = False
        """The history needn't have any trace of it."""


@dataclass
class Entry:
    score: list[float]
    at: datetime
    metadata: Document
    tie_name: str = ""
    """Replaces a stand-in's name under the tie rule `member`, once another entry has passed it."""


Entries = dict[str, Entry]


@lru_cache(4096)
def text(time: datetime) -> str:
    return time.isoformat(timespec="milliseconds").replace("+00:00", "Z")


def written(score: list[float] | None, columns: list[Document], prefix: str = "") -> Document:
    return {prefix + "scores": score} if len(columns) > 1 else {prefix + "score": score[0] if score else None}


def badness(score: list[float], columns: list[Document]) -> list[float]:
    return [value if column["order"] == "asc" else -value for value, column in zip(score, columns)]


def rounded(value: float, column: Document) -> float:
    if "decimals" not in column:
        return value
    return float(Decimal(str(value)).quantize(Decimal(10) ** -column["decimals"], ROUND_HALF_UP))


def reaches(entry: Entry, rule: Document, order: Document) -> bool:
    return "min_score" not in rule or badness(entry.score[:1], order["columns"]) <= badness([rule["min_score"]], order["columns"])


def combine(old: Entry | None, submitted: Score, columns: list[Document]) -> Entry | None:
    """The entry after a score, or None if the score isn't accepted."""
    at, override, metadata = submitted.at, submitted.body.get("operator"), submitted.body["metadata"]
    score = list(map(rounded, submitted.body["scores"], columns))
    operators = [column["operator"] for column in columns]
    if old is None:
        return Entry([1 if operator == "count" else value for value, operator in zip(score, operators)], at, metadata)
    if override:
        operators = [operator if operator == "count" else override.replace("set", "latest") for operator in operators]
        at = max(at, old.at) if override == "set" else at

    def run(values: list[float]) -> list[float]:
        return [value for value, operator in zip(badness(values, columns), operators) if operator == "best"]

    new = [
        {"best": given if run(score) < run(old.score) else had, "latest": given if at >= old.at else had, "sum": round(had + given, 9),
         "min": min(had, given), "max": max(had, given), "count": had + 1}[operator]
        for had, given, operator in zip(old.score, score, operators)]
    if set(operators) == {"best"} or operators in (["min"], ["max"]):
        return Entry(new, at, metadata) if new != old.score or (score == old.score and at < old.at) else None
    is_accepted = new != old.score or (at >= old.at and not set(operators) <= {"sum", "count"})
    return Entry(new, max(at, old.at), metadata if at >= old.at else old.metadata) if is_accepted else None


def without(users: set[str], rows: list[Document]) -> list[Document]:
    return [row for row in rows if row["user"] not in users]


def ranked(entries: Entries, definition: Document) -> list[Document]:
    """The rows of a ranking, the best first."""
    columns, tie = definition["columns"], definition["tie"]

    def order(user: str) -> tuple[list[float], Any]:
        entry = entries[user]
        name = entry.tie_name or user
        return badness(entry.score, columns), name if tie == "member" else entry.at.timestamp() * (-1 if tie == "last" else 1)

    users = sorted(entries, key=order)
    rows, rank, above = [], 0, None
    for place, user in enumerate(users, 1):
        entry = entries[user]
        if entry.score != above or not tie.startswith("shared"):
            rank, above = rank + 1 if tie == "shared_dense" else place, entry.score
        rows.append({"rank": rank, "user": user, **written(entry.score, columns), "updated_at": text(entry.at)})
    return rows


def row_of(user: str, rows: list[Document]) -> Document | None:
    return next((row for row in rows if row["user"] == user), None)


def last_rank_within(percent: float, rows: list[Document]) -> int:
    return int(rows[math.ceil(percent * len(rows) / 100) - 1]["rank"]) if rows else 0
