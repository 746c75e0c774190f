"""A cluster of any size, and what its NATS servers have sent to the nodes."""

import contextlib
import json
import socket
import time
from collections import Counter
from pathlib import Path

from client import Client
from laureld import Document
from ports import free_ports
from servers import Cluster
from waiting import PATIENCE, eventually


class MeteredCluster(Cluster):
    def __init__(self, folder: Path, size: int, settings: Document) -> None:
        self.size = size
        super().__init__(folder)
        self.extra_settings = [settings | {"node-name": f"node-{index}"} for index in range(size)]
        self.key = ""

    def settings(self, index: int) -> Document:
        return super().settings(index) | self.extra_settings[index]

    def start_services(self) -> None:
        super().start_services()
        self.gossip, self.links = free_ports(self.size), free_ports(self.size)

    def spawn(self, name: str, *command: str | Path, user: str | None = None, **variables: str) -> None:
        connections = ["-N", str(20 * self.size)] if name == "postgres" else []
        super().spawn(name, *command, *connections, user=user, **variables)

    def create_leaderboards(self, names: list[str]) -> None:
        self.key = (self.data(0) / "admin.key").read_text().strip()
        for name in names:
            response = self.ask(0, "POST /v1/leaderboards", {"id": name, "columns": [{"operator": "sum"}]})
            assert "code" not in response, response

    def ask(self, node: int, request: str, body: object = None) -> Document:
        with contextlib.closing(Client(self.ports[node], self.key)) as client:
            return client.ask(request, body)

    def wait_until_balanced(self, owners: int, followers: int) -> None:
        def is_balanced() -> bool:
            time.sleep(0.2)
            shards = self.administer("GET /shards")["items"]
            return len({shard["owner"] for shard in shards}) == owners and all(
                shard["owner"] and shard["owner"] == shard["target"] and len(shard["followers"]) == followers for shard in shards)

        eventually(is_balanced)

    def monitor(self, port: int, endpoint: str, options: str = "") -> Document:
        """A report of one NATS server."""
        with socket.create_connection(("127.0.0.1", port), PATIENCE) as connection, connection.makefile("rb") as replies:
            server = json.loads(replies.readline().removeprefix(b"INFO"))["server_id"]
            login = json.dumps({"user": "system", "pass": self.environment["LAUREL_CLUSTER_LOG_SYSTEM_PASSWORD"], "verbose": False})
            inbox = f"report.{connection.getsockname()[1]}"
            request = f"PUB $SYS.REQ.SERVER.{server}.{endpoint} {inbox} {len(options)}\r\n{options}"
            connection.sendall(f"CONNECT {login}\r\nSUB {inbox} 1\r\n{request}\r\n".encode())
            head = next(line for line in replies if line.startswith(b"MSG"))
            return dict(json.loads(replies.read(int(head.split()[-1])))["data"])

    def traffic(self) -> Counter[str]:
        """Totals so far. `read` has all headers and payloads sent to nodes, on open and closed connections."""
        stored = self.monitor(self.log[0], "JSZ")
        totals = Counter({"written": stored["bytes"], "records": stored["messages"]})
        for port in self.log:
            for connection in self.monitor(port, "CONNZ", '{"state": 2}')["connections"]:
                if connection.get("name"):
                    totals.update(read=connection["out_bytes"], requests=connection["in_msgs"])
        return totals
