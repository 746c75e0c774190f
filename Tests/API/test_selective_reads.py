"""Three nodes with one follower for each shard, and a gateway: nobody reads the whole log."""

import signal
import tempfile
import unittest
from pathlib import Path

from log_traffic import MeteredCluster
from waiting import eventually

BOARDS = [f"board-{number}" for number in range(12)]
GATEWAY = 0


class SelectiveReads(unittest.TestCase):
    def setUp(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.cluster = MeteredCluster(folder, 4, {"shards": 6, "cluster-followers": 1})
        self.cluster.extra_settings[GATEWAY]["cluster-weight"] = 0
        self.addCleanup(self.cluster.close)
        self.cluster.open()
        self.cluster.wait_until_balanced(owners=3, followers=1)
        self.cluster.create_leaderboards(BOARDS)

    def add(self, users: int) -> None:
        for board in BOARDS:
            updates = [{"leaderboard": board, "user": str(user), "score": 1, "metadata": {"text": "x" * 900}} for user in range(users)]
            response = self.cluster.ask(GATEWAY, "POST /v1/scores/update", {"updates": updates})
            self.assertEqual(sum("rank" in result for result in response.get("results", [])), users, response)

    def followers_show(self, score: int) -> bool:
        """Whether all nodes return the score, and one node for each leaderboard from its own copy."""
        pages = [self.cluster.ask(node, f"GET /v1/leaderboards/{board}/top?limit=1&max_age_ms=5000")
                 for board in BOARDS for node in range(4)]
        return all([entry["score"] for entry in page["entries"]] == [score] for page in pages) and sum(
            page["age_ms"] > 0 for page in pages) >= len(BOARDS)

    def test_only_owner_and_follower_read_scores_and_the_gateway_finds_new_owners(self) -> None:
        before = self.cluster.traffic()
        for _ in range(10):
            self.add(users=50)
        eventually(lambda: self.followers_show(10))
        traffic = self.cluster.traffic() - before
        self.assertLess(traffic["read"] / traffic["written"], 2.9)

        self.cluster.processes["node-1"].send_signal(signal.SIGKILL)
        self.cluster.processes.pop("node-1").wait()
        self.cluster.wait_until_balanced(owners=2, followers=1)
        self.add(users=1)

        # Gossip has forgotten everything, so only the log names the owners.
        for node in (0, 2, 3):
            self.cluster.processes[f"node-{node}"].send_signal(signal.SIGKILL)
            self.cluster.processes.pop(f"node-{node}").wait()
        self.cluster.start()
        self.cluster.wait_until_balanced(owners=3, followers=1)
        self.add(users=1)
        eventually(lambda: self.followers_show(12))
