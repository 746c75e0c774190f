"""A node knows when it shouldn't serve. `make torture-cluster` cuts every link and port between real hosts."""

import contextlib
import shutil
import signal
import socket
import tempfile
import threading
import unittest
from pathlib import Path

from client import Client
from fixtures.shipping import Shipping
from fixtures.webhooks import Receiver
from laureld import SMALL_SEGMENTS, Document, Laureld, on_free_ports
from ports import free_port
from servers import Cluster, probe
from waiting import PATIENCE, eventually

BOARDS = [f"race-{number}" for number in range(12)]


def refusal(port: int, request: str, key: str = "none") -> str:
    """Unlike `Client.ask`, it doesn't retry."""
    with contextlib.closing(Client(port, key)) as client:
        client.send(request)
        return str(client.receive().get("detail", ""))


class Replaced(Shipping):
    def test_a_machine_that_boots_again_sends_nothing(self) -> None:
        receiver = self.enterContext(Receiver())
        threading.Thread(target=receiver.serve_forever, args=[0.01], daemon=True).start()
        self.addCleanup(receiver.shutdown)
        self.start(webhook_allow="127.0.0.1")
        url = f"http://127.0.0.1:{receiver.server_port}/"
        self.servers.administer("POST /projects/default/webhooks", {"url": url, "types": ["season.closed"]})
        weekly = {"id": "cup", "windows": [{"name": "monthly", "every": "month"}], "rewards": [{"name": "gold", "rank": 1}]}
        self.ask("POST /v1/leaderboards", weekly)
        self.ask("POST /v1/scores/update", {"leaderboard": "cup", "user": "ann", "score": 50})
        eventually(lambda: self.files("checks/*"))
        self.ship("last")
        self.servers.stop(signal.SIGKILL)

        successor = self.enterContext(Laureld(self.folder, "shards=4", SMALL_SEGMENTS, *on_free_ports("http", "admin"),
                                              f"restore-from={self.archive}", environment=self.servers.environment))
        eventually(lambda: self.files("bases/000002-*"))
        self.servers.launch("node-0", *self.servers.arguments(0))
        # Before it knows, it ends the season with the outdated winner.
        eventually(lambda: probe(self.servers.ports[0]))
        season = eventually(lambda: self.ask("POST /v1/leaderboards/cup/seasons/end?window=monthly").get("season"))
        eventually(lambda: "replaced" in refusal(self.servers.ports[0], "GET /readyz"))
        self.servers.catch_up()
        claim = f"POST /v1/leaderboards/cup/rewards/ann/claim?window=monthly&season={season}"
        self.assertIn("replaced", refusal(self.servers.ports[0], claim, self.key))
        self.assertIn("The node is replaced", str(self.servers.administer("GET /diagnostics")))

        with contextlib.closing(Client(successor.port(), self.key)) as client:
            client.ask("POST /v1/scores/update", {"leaderboard": "cup", "user": "bob", "score": 70})
            client.ask("POST /v1/leaderboards/cup/seasons/end?window=monthly")
        self.assertEqual([event["data"]["first"][0]["user"] for event in receiver.wait("/", 1)], ["bob"])


class Gate:
    """Stands for the network on the way to a node's port for calls."""

    def __init__(self, port: int) -> None:
        self.server, self.target, self.is_open = socket.create_server(("127.0.0.1", 0)), port, True
        self.connections: list[socket.socket] = []
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                near = self.server.accept()[0]
                try:
                    far = socket.create_connection(("127.0.0.1", self.target))
                except OSError:
                    near.close()
                    continue
                self.connections += [near, far]
                for pair in ((near, far), (far, near)):
                    threading.Thread(target=self.carry, args=pair, daemon=True).start()

    def carry(self, source: socket.socket, target: socket.socket) -> None:
        with contextlib.suppress(OSError), source:
            while (data := source.recv(65536)) and self.is_open:
                target.sendall(data)
            target.shutdown(socket.SHUT_RDWR)

    def close(self) -> None:
        self.server.shutdown(socket.SHUT_RDWR)
        self.server.close()


class Partitions(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-standing-")))
        self.cluster = self.enterContext(contextlib.closing(Cluster(self.folder)))

    def ask(self, request: str, body: object = None, node: int = 0) -> Document:
        with contextlib.closing(Client(self.cluster.ports[node], (self.cluster.data(0) / "admin.key").read_text().strip())) as client:
            return client.ask(request, body)

    def await_scores(self) -> None:
        scores = [{"leaderboard": board, "user": "ann", "score": 1} for board in BOARDS]
        eventually(lambda: all("rank" in self.ask("POST /v1/scores/update", score) for score in scores))

    def await_shards(self, count: int) -> None:
        """Until so many nodes own some."""
        eventually(lambda: len({shard.get("owner") for shard in self.cluster.administer("GET /shards")["items"]} - {None}) == count)

    def faults(self) -> str:
        return str([node["faults"] for node in self.cluster.administer("GET /diagnostics")["items"]])

    def standing(self, node: int) -> str:
        return refusal(self.cluster.ports[node], "GET /readyz")

    def test_a_stopping_node_fails_readyz_before_it_stops_serving(self) -> None:
        cluster = self.cluster
        cluster.start_services()
        # A node that only gossips on loopback stops at once.
        gossip = {"cluster-gossip": f"0.0.0.0:{cluster.gossip[0]}", "cluster-gossip-announce": f"127.0.0.1:{cluster.gossip[0]}"}
        cluster.extra_settings[0] = gossip
        cluster.create_databases()
        cluster.start()
        eventually(lambda: self.ask("POST /v1/leaderboards", {"id": BOARDS[0]}).get("code") != "unavailable")
        cluster.processes["node-0"].send_signal(signal.SIGTERM)
        eventually(lambda: self.standing(0) == "The node is stopping.")
        self.assertEqual(self.ask("POST /v1/scores/update", {"leaderboard": BOARDS[0], "user": "ann", "score": 1})["rank"], 1)
        self.assertEqual(cluster.processes.pop("node-0").wait(PATIENCE), 0)

    def test_a_cluster_works_around_an_unreachable_node_and_a_clone(self) -> None:
        cluster = self.cluster
        cluster.start_services()
        gate = self.enterContext(contextlib.closing(Gate(cluster.links[2])))
        cluster.extra_settings = [{"node-name": name} for name in ("north", "south", "west")]
        cluster.extra_settings[2]["cluster-announce"] = f"127.0.0.1:{gate.server.getsockname()[1]}"
        cluster.create_databases()
        cluster.start()
        eventually(lambda: all(self.ask("POST /v1/leaderboards", {"id": board}).get("code") != "unavailable" for board in BOARDS))
        self.await_shards(3)

        gate.is_open = False
        eventually(lambda: "cut off: the other nodes can't call it" in self.standing(2))
        self.await_scores()
        eventually(lambda: "north can't call west" in self.faults())
        self.assertEqual([probe(port) for port in cluster.ports], [b"200", b"200", b"503"])
        gate.is_open = True
        self.await_shards(3)
        eventually(lambda: probe(cluster.ports[2]) == b"200")

        cluster.processes["node-1"].send_signal(signal.SIGSTOP)
        shutil.copytree(cluster.data(1), self.folder / "clone")
        cluster.processes["node-1"].send_signal(signal.SIGCONT)
        ports = {name: f"127.0.0.1:{free_port()}" for name in ("http", "cluster-gossip", "cluster-listen")}
        cluster.launch("clone", "--data-dir=clone", *(f"--set={key}={value}" for key, value in (cluster.settings(1) | ports).items()))
        eventually(lambda: "The node is a duplicate" in (self.folder / "clone.log").read_text())
        self.assertEqual(probe(int(ports["http"].rpartition(":")[2])), b"503")
        eventually(lambda: "uses this node's number" in self.faults())
        self.await_scores()

        # All that one node sees of a partition is that the others fall silent.
        for name in ("node-1", "node-2", "nats-1", "nats-2"):
            cluster.processes[name].send_signal(signal.SIGSTOP)
        eventually(lambda: "neither the log nor another node" in self.standing(0))
