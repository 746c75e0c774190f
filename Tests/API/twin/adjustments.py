"""Bonus and penalty points of the standings."""

from dataclasses import dataclass
from datetime import datetime
from fractions import Fraction

from laureld import Document

from twin.entries import text
from twin.seasons import Season


@dataclass(eq=False)
class Adjustment:
    user: str
    """After an erasure, the stand-in whose places keep their totals."""
    points: Fraction
    reason: str
    at: datetime
    id: str = ""
    by: str = ""
    """It counts only in standings of this kind."""

    def counts_in(self, season: Season | None) -> bool:
        return not season or season.start <= self.at < season.end

    def document(self) -> Document:
        return {"user": self.user, "points": float(self.points), "reason": self.reason, "at": text(self.at),
                **({"id": self.id} if self.id else {}), **({"by": self.by} if self.by else {})}
