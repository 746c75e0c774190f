"""Measures for how long writes pause. Each probe keeps to one leaderboard, so a stalled shard can't hide behind working ones."""

import bisect
import itertools
import random
import time

import accounts
from waiting import eventually

PROBES_MAX = 16
# Seconds between two writes of a probe. A measured pause includes them.
INTERVAL = 0.05


class Probes:
    def __init__(self, load: accounts.Load) -> None:
        self.load = load
        # The times of each leaderboard's acknowledgements.
        self.ends = {board: [time.monotonic()] for board in accounts.BOARDS[:PROBES_MAX]}
        for board in self.ends:
            load.spawn(self.run, board)

    def run(self, board: str) -> None:
        choices, nodes, numbers = random.Random(f"{self.load.seed} {board}"), self.load.connect(), itertools.count()
        while not self.load.is_over:
            # Like a load balancer, it tries the next node after an error.
            if any(self.load.write(node, board, f"probe-{next(numbers)}") for node in choices.sample(nodes, len(nodes))):
                self.ends[board].append(time.monotonic())
            time.sleep(INTERVAL)

    def longest_since(self, moment: float) -> float:
        """Waits until every leaderboard takes writes, and returns the longest pause that ended after `moment`."""
        now = time.monotonic()
        # The first acknowledgement may have been on its way already.
        eventually(lambda: all(ends[-2:][0] > now for ends in self.ends.values()), "every leaderboard takes writes")
        return max(longest_gap(ends, moment) for ends in self.ends.values())


def longest_gap(ends: list[float], moment: float) -> float:
    return max(later - end for end, later in itertools.pairwise(ends[max(bisect.bisect(ends, moment) - 1, 0):]))
