"""Runs that are on their way to a verifier survive the death of their shard's owner."""

import contextlib
import threading

from client import Client
from fixtures.cluster_jobs import ClusterTest, Sending, slowly
from fixtures.verifiers import Verifier
from laureld import Document
from waiting import eventually

BOARDS = [f"race-{number}" for number in range(12)]
GAME = {"columns": [{"operator": "sum"}], "runs": {"verify": {"by": "server"}}}


class Failover(ClusterTest):
    def test_the_next_owner_sends_the_same_runs_and_each_counts_once(self) -> None:
        def entries(board: str) -> list[tuple[str, int]]:
            return [(each["user"], each["score"]) for each in self.ask("default", f"GET /v1/leaderboards/{board}/top")["entries"]]

        def events() -> list[tuple[str, str]]:
            found = self.ask("default", "GET /v1/events?type=score.changed&limit=1000")["events"]
            return sorted((each["data"]["leaderboard"], each["data"]["user"]) for each in found)

        self.create(Sending)
        self.cluster.open()
        verifier = self.enterContext(Verifier())
        threading.Thread(target=verifier.serve_forever, args=(0.05,), daemon=True).start()
        self.addCleanup(verifier.shutdown)
        self.addCleanup(verifier.closing.set)
        key = {"name": "test", "scopes": ["read", "write", "admin"]}
        self.keys = {"default": self.cluster.administer("POST /projects/default/keys", key)["key"]}
        url = f"http://127.0.0.1:{verifier.server_port}"
        self.cluster.administer("POST /projects/default/endpoints", {"url": url, "types": ["run.pending"]})
        self.settle(3)

        # Each node has some of the leaderboards, and the verifier responds to none of them.
        scores: list[Document] = []
        for board in BOARDS:
            verifier.responses[board] = None
            self.ask("default", "POST /v1/leaderboards", {"id": board, **GAME})
            ticket = self.ask("default", f"POST /v1/leaderboards/{board}/runs", {"user": board})["ticket"]
            scores.append({"leaderboard": board, "user": board, "score": 7, "run": ticket, "attachment": "bGVmdA=="})
            self.assertTrue(self.ask("default", "POST /v1/scores/update", scores[-1])["pending"])
        eventually(lambda: all(map(verifier.about, BOARDS)))
        with self.cluster.processes.pop("node-2") as victim:
            victim.kill()
        verifier.responses = {BOARDS[0]: (200, '{"verdict":"reject"}')}
        verifier.closing.set()
        self.settle(2)

        slowly(lambda: not any(self.ask("default", f"GET /v1/leaderboards/{board}/runs")["runs"] for board in BOARDS))
        self.assertEqual(list(map(entries, BOARDS)), [[]] + [[(board, 7)] for board in BOARDS[1:]])
        for board in BOARDS:
            self.assertEqual(len({request["body"] for request in verifier.about(board)}), 1)
        with contextlib.closing(Client(self.cluster.ports[0], self.keys["default"])) as client:
            self.assertEqual({client.ask("POST /v1/scores/update", score)["code"] for score in scores}, {"run_used"})
        self.cluster.catch_up("feed")
        self.assertEqual(events(), sorted((board, board) for board in BOARDS[1:]))
