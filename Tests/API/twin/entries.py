"""Entries: how scores combine, and how they are ranked."""

import math
from dataclasses import dataclass, field
from datetime import datetime
from fractions import Fraction
from typing import Any

from stage import Document


class RefusedError(Exception):
    """Its argument is the code of the error."""


@dataclass
class Entry:
    score: list[float]
    at: datetime
    values: dict[str, str] = field(default_factory=dict)
    """Of the dimensions that describe the player."""


Entries = dict[str, Entry]


def text(time: datetime) -> str:
    return time.isoformat(timespec="milliseconds").replace("+00:00", "Z")


def written(score: list[float] | None, columns: list[Document], prefix: str = "") -> Document:
    return {prefix + "scores": score} if len(columns) > 1 else {prefix + "score": score[0] if score else None}


def badness(score: list[float], columns: list[Document]) -> list[float]:
    return [value if column["order"] == "asc" else -value for value, column in zip(score, columns)]


def combine(old: Entry | None, score: list[float], at: datetime, columns: list[Document], override: str | None) -> Entry | None:
    """The entry after a score, or None if the score isn't accepted."""
    operators = [column["operator"] for column in columns]
    if old is None:
        return Entry([1 if operator == "count" else value for value, operator in zip(score, operators)], at)
    if override:
        operators = [operator if operator == "count" else override.replace("set", "latest") for operator in operators]
        at = max(at, old.at) if override == "set" else at

    def run(values: list[float]) -> list[float]:
        return [value for value, operator in zip(badness(values, columns), operators) if operator == "best"]

    new = [
        {"best": given if run(score) < run(old.score) else had, "latest": given if at >= old.at else had, "sum": had + given,
         "min": min(had, given), "max": max(had, given), "count": had + 1}[operator]
        for had, given, operator in zip(old.score, score, operators)]
    if set(operators) == {"best"} or operators in (["min"], ["max"]):
        return Entry(new, at, old.values) if new != old.score or (score == old.score and at < old.at) else None
    is_accepted = new != old.score or (at >= old.at and not set(operators) <= {"sum", "count"})
    return Entry(new, max(at, old.at), old.values) if is_accepted else None


def ranked(entries: Entries, definition: Document) -> list[Document]:
    """The rows of a ranking, the best first."""
    columns, tie = definition["columns"], definition["tie"]

    def order(user: str) -> tuple[list[float], Any]:
        entry = entries[user]
        return badness(entry.score, columns), user if tie == "member" else entry.at.timestamp() * (-1 if tie == "last" else 1)

    users = sorted(entries, key=order)
    rows = []
    for place, user in enumerate(users):
        better = [tuple(entries[other].score) for other in users[:place] if entries[other].score != entries[user].score]
        rank = 1 + {"shared_with_gap": len(better), "shared_dense": len(set(better))}.get(tie, place)
        rows.append({"rank": rank, "user": user, **written(entries[user].score, columns), "updated_at": text(entries[user].at)})
    return rows


def row_of(user: str, rows: list[Document]) -> Document | None:
    return next((row for row in rows if row["user"] == user), None)


def last_rank_within(percent: float, rows: list[Document]) -> int:
    return int(rows[math.ceil(Fraction(percent) * len(rows) / 100) - 1]["rank"]) if rows else 0
