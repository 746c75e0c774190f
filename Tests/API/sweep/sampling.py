"""Chooses the credentials and arguments that an operation gets in one project and on one leaderboard."""

import os
import random
from collections.abc import Iterable
from typing import TypeVar

Item = TypeVar("Item")
SEED = int(os.environ.get("SWEEP_SEED", "1"))
IS_FULL = os.environ.get("SWEEP_FULL") == "1"


class Sampling:
    """The projects share the work, as in a Latin square: each item meets every project and every leaderboard, but not every pair."""

    def __init__(self, project_index: int, project_count: int) -> None:
        self.index, self.count = project_index, project_count
        self.chance = random.Random(f"{SEED}/{project_index}")

    def share(self, items: Iterable[Item], board_index: int) -> list[Item]:
        return list(items) if IS_FULL else list(items)[(SEED + self.index + board_index) % self.count::self.count]
