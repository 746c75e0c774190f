"""Logs that come back empty, older or foreign, before any checkpoint could expose them."""

import contextlib
import shutil
import signal
import tempfile
import unittest
from pathlib import Path

from client import Client
from laureld import Document
from log_traffic import MeteredCluster
from processes import run
from servers import Standalone, probe
from waiting import PATIENCE, eventually

SCORE = {"leaderboard": "race", "user": "ann", "score": 1}


class Fixture(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-changed-")))

    def ask(self, servers: Standalone, request: str, body: object = None) -> Document:
        with contextlib.closing(Client(servers.ports[0], (servers.data(0) / "admin.key").read_text().strip())) as client:
            return client.ask(request, body)

    def play(self, servers: Standalone, count: int) -> None:
        self.ask(servers, "POST /v1/leaderboards", {"id": "race", "columns": [{"operator": "sum"}]})
        for _ in range(count):
            self.assertIn("rank", self.ask(servers, "POST /v1/scores/update", SCORE))

    def score(self, servers: Standalone) -> object:
        return self.ask(servers, "GET /v1/leaderboards/race/rank/ann").get("score")


class OwnLog(Fixture):
    def test_only_the_complete_log_of_this_node_is_accepted(self) -> None:
        node = self.enterContext(contextlib.closing(Standalone(self.folder)))
        log, mark = node.data(0) / "log", node.data(0) / "log.mark"
        for copy in ("foreign", "older", "complete"):
            node.start()
            self.play(node, 3)
            records = [record for shard in range(4) for record in node.administer(f"GET /shards/{shard}/log")["items"]]
            self.wait_for(mark, max(record["position"] for record in records))
            node.stop(signal.SIGKILL)
            run("cp", "-a", log, self.folder / copy)
            if copy == "foreign":
                shutil.rmtree(node.data(0))
        shutil.rmtree(log)
        (self.folder / "empty").mkdir()
        for copy, reason in {"empty": "is missing or empty", "foreign": "belongs to another node", "older": "is older than"}.items():
            (self.folder / copy).rename(log)
            node.launch(copy, *node.arguments(0))
            self.assertEqual(node.processes[copy].wait(PATIENCE), 1)
            del node.processes[copy]
            self.assertIn(reason, (self.folder / f"{copy}.log").read_text())
            log.rename(self.folder / copy)
        (self.folder / "complete").rename(log)
        node.start()
        self.assertEqual(self.score(node), 6)

    def test_writes_are_refused_while_the_log_is_removed_or_replaced(self) -> None:
        node = self.enterContext(contextlib.closing(Standalone(self.folder)))
        node.start()
        self.play(node, 1)
        log = node.data(0) / "log"
        for score, is_replaced in enumerate((False, True), 1):
            shutil.copytree(log, self.folder / f"copy-{score}", ignore=shutil.ignore_patterns("*.new"))
            original = log.rename(self.folder / "original")
            if is_replaced:
                (self.folder / f"copy-{score}").rename(log)
            eventually(lambda: "removed or replaced" in str(node.administer("GET /diagnostics")))
            with contextlib.closing(Client(node.ports[0], (node.data(0) / "admin.key").read_text().strip())) as client:
                client.send("POST /v1/scores/update", SCORE)
                self.assertEqual(client.receive().get("code"), "unavailable")
            self.assertEqual(self.score(node), score)
            shutil.rmtree(log, ignore_errors=True)
            original.rename(log)
            eventually(lambda: "removed or replaced" not in str(node.administer("GET /diagnostics")))
            self.play(node, 1)
        node.restart()
        self.assertEqual(self.score(node), 3)

    def wait_for(self, mark: Path, position: int) -> None:
        eventually(lambda: mark.exists() and int(mark.read_text().split()[-1]) >= position)


class SharedLog(Fixture):
    def test_a_restarted_node_refuses_another_history_until_the_loss_is_accepted(self) -> None:
        cluster = self.enterContext(contextlib.closing(MeteredCluster(self.folder, 1, {"shards": 1})))
        mark = cluster.data(0) / "shards.mark"
        cluster.open()
        cluster.wait_until_balanced(owners=1, followers=0)
        self.play(cluster, 3)
        eventually(lambda: mark.exists() and len(mark.read_text().splitlines()) == 2)
        cluster.stop(signal.SIGKILL)
        # Stands in for replacing the stores of NATS, which takes an election. The drill does that.
        mark.write_text(mark.read_text().rpartition(" ")[0] + " 1\n")
        cluster.launch("node-0", *cluster.arguments(0))
        eventually(lambda: probe(cluster.ports[0]) == b"200" and probe(cluster.admin))
        eventually(lambda: "isn't the one that was seen" in str(cluster.administer("GET /diagnostics")))
        self.assertEqual(cluster.administer("GET /shards")["items"][0]["state"], "quarantined")
        self.assertEqual((self.folder / "node-0.log").read_text().count("this node owns shard"), 1)

        def is_released() -> bool:
            with contextlib.suppress(AssertionError):
                cluster.operate("shards", "release", "0", "--accept-loss", "--yes")
                return True
            return False

        eventually(is_released, costly=True)
        eventually(lambda: self.score(cluster) == 3)
        eventually(lambda: "was seen" not in str(cluster.administer("GET /diagnostics")))
