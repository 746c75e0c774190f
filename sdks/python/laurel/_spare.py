"""Finds a score that a full queue can spare."""

import itertools
import json
import math
from collections import defaultdict
from datetime import datetime
from typing import NamedTuple

from ._values import Document


class QueuedScore(NamedTuple):
    name: str
    is_sent: bool
    entry: str  # Scores compete only if they are for the same entry.
    quarter: float  # Seasons start on a quarter of an hour in every time zone.
    is_order_known: bool
    texts: list[str]
    values: list[float]  # Higher is better, if the order is known.

    def is_beaten(self, group: list["QueuedScore"]) -> bool:
        leads = {lead for rival in group if rival.quarter >= self.quarter and (lead := self.lead_of(rival)) is not None}
        if self.is_order_known:
            return any(lead >= 0 for lead in leads)
        # It must lose in either order, and the operator may be `latest`.
        return self is not group[-1] and any(-lead in leads for lead in leads)

    def lead_of(self, rival: "QueuedScore") -> int | None:
        """The deciding column from 1, negative if the rival is behind. 0 if the rival is equal and came first."""
        for index, text in enumerate(self.texts):
            if text != rival.texts[index]:
                gap = rival.values[index] - self.values[index]
                return int(math.copysign(index + 1, gap)) if gap else None
        return 0 if rival.name < self.name else None


def comparable(name: str, fields: Document, is_sent: bool, known: Document) -> QueuedScore | None:
    """None if every score counts, as in a sum, or if the server will refuse this one. `known` has each leaderboard's columns."""
    try:
        texts, columns, values = fields["scores"], known.get(fields["leaderboard"]), []
        quarter = datetime.fromisoformat(fields["at"]).timestamp() // 900
        for value, column in zip(map(float, texts), columns or [{}] * len(texts), strict=True):
            low, high = (value if column.get(bound) is None else float(column[bound]) for bound in ("min", "max"))
            signs = {"best": -1 if column.get("order") == "asc" else 1} | ({"min": -1, "max": 1} if len(texts) == 1 else {})
            sign = signs.get(column.get("operator", "best"))
            if not (sign and math.isfinite(value) and low <= value <= high):
                return None
            values.append(sign * value)
    except (KeyError, TypeError, ValueError):
        return None
    entry = json.dumps([len(texts), *map(fields.get, ("leaderboard", "user", "dimensions", "build"))], sort_keys=True)
    return QueuedScore(name, is_sent, entry, quarter, bool(columns), texts, values)


def find_spare(scores: list[QueuedScore]) -> str | None:
    """The name of the oldest score that is beaten in its own season or, failing that, by a later score."""
    for is_same_season, is_order_known in itertools.product([True, False], repeat=2):
        groups = defaultdict(list)
        for score in scores:
            groups[score.entry, is_same_season and score.quarter].append(score)
        for score in scores:
            group = groups[score.entry, is_same_season and score.quarter]
            if not score.is_sent and score.is_order_known == is_order_known and score.is_beaten(group):
                return score.name
    return None
