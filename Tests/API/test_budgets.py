"""The most common requests stay within their allocation budgets. `make costs ARGS="--profile FOLDER"` finds a new allocation."""

import contextlib
import statistics
import tempfile
import unittest
from pathlib import Path

from costs.counts import CountedNode
from costs.workloads import WORKLOADS, Workload, http

# Per request, in the whole process. Each is less than one above the count, so one more allocation fails.
BUDGETS = {
    "score": 0.9,
    "device-score": 3.4,
    "shared-score": 3.4,
    "ruled-score": 3.4,
    "rank": 0.9,
    "device-top": 6.9,
    "device-around": 8.9,
    "zadd": 0.9,
    "zrevrank": 0.9,
    "zrevrange": 0.9,
    "set": 0.9,
    "get": 0.9,
    "hset": 0.9,
    "hgetall": 0.9,
    "multi": 4.3,
    "tagged-multi": 0.9,
    "set-16": 0.9,
    "get-16": 0.9,
}


class AllocationBudgets(unittest.TestCase):
    node: CountedNode

    @classmethod
    def setUpClass(cls) -> None:
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="laurel-api-")))
        cls.node = cls.enterClassContext(contextlib.closing(CountedNode(folder, {})))
        cls.node.open()

    def allocations(self, workload: Workload) -> float:
        """The median leaves out the bursts that timers fall into."""
        return statistics.median(self.node.allocations(workload, bursts=31))

    def test_each_request_stays_within_its_budget(self) -> None:
        for name, workload in WORKLOADS.items():
            with self.subTest(name):
                self.assertLessEqual(self.allocations(workload), BUDGETS[name])

    def test_the_counter_sees_a_request_on_the_general_path(self) -> None:
        listing = Workload(lambda _, key: http("GET /v1/leaderboards", f"X-Api-Key: {key}\r\n"), b"plain")
        self.assertGreater(self.allocations(listing), max(BUDGETS.values()))
