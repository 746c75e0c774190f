"""A node with a small game, which receives requests in repeatable bursts."""

import contextlib
import gzip
import itertools
import os
import re
import signal
from pathlib import Path

from client import LENGTH, Client
from laureld import Document
from player_tokens import SIGNING_KEYS, token
from ports import free_port
from servers import Standalone
from waiting import eventually

from costs.workloads import PLAYERS, QUOTA, RULES, WINDOWS, WORKLOADS, Workload, player, score

CONNECTIONS = 64
BURSTS_PER_PASS = -(-PLAYERS // CONNECTIONS)
"""That many bursts have a request of every player."""


class GameNode(Standalone):
    def __init__(self, folder: Path, settings: Document) -> None:
        super().__init__(folder)
        self.redis_port, self.overrides, self.numbers = free_port(), settings, itertools.count(PLAYERS)
        self.environment["NIO_SINGLETON_GROUP_LOOP_COUNT"] = "2"
        self.clients: dict[bool, list[Client]] = {}

    def settings(self, index: int) -> Document:
        return super().settings(index) | {"history": "off", "redis": f"127.0.0.1:{self.redis_port}"} | self.overrides

    def open(self) -> None:
        super().open()
        self.pid, self.key = self.processes["node-0"].pid, (self.data(0) / "admin.key").read_text().strip()
        self.administer("POST /plans", {"id": "limited", "name": "Limited", "quota": QUOTA})
        self.administer("POST /tenants", {"id": "limited", "name": "Limited", "plan": "limited"})
        self.administer("POST /tenants/limited/projects", {"id": "limited", "name": "Limited"})
        limited = self.administer("POST /projects/limited/keys", {"name": "server", "scopes": ["read", "write", "admin"]})
        self.create_game("default", self.key)
        self.create_game("limited", limited["key"])
        for is_redis, port in ((False, self.ports[0]), (True, self.redis_port)):
            self.clients[is_redis] = [Client(port, self.key) for _ in range(CONNECTIONS)]
        self.send(Workload(lambda _, key: f"AUTH {key}\r\n".encode(), rb"\+OK\r\n", is_redis=True))
        for name in ("zadd", "set", "hset"):
            self.send(WORKLOADS[name], BURSTS_PER_PASS)

    def close(self) -> None:
        super().close()
        for client in itertools.chain(*self.clients.values()):
            client.close()

    def create_game(self, project: str, key: str) -> None:
        self.administer(f"PATCH /projects/{project}/settings", {"player_tokens": SIGNING_KEYS})
        steps: list[tuple[str, Document]] = [
            ("POST /v1/leaderboards", {"id": "plain"}),
            *(("POST /v1/leaderboards", {"id": board, "windows": WINDOWS}) for board in ("game", "ruled")),
            ("PUT /v1/leaderboards/ruled/rules", {"rules": RULES}),
            ("POST /v1/players", {"players": [{"user": player(each), "name": f"Racer {each}"} for each in range(PLAYERS)]}),
            *(("POST /v1/scores/update", {"updates": [score(board, each) for each in range(PLAYERS)]})
              for board in ("plain", "game", "ruled"))]
        with contextlib.closing(Client(self.ports[0], key)) as client:
            for request, body in steps:
                response = client.ask(request, body)
                assert not any("code" in each for each in response.get("results", [response])), (request, str(response)[:500])
            eventually(lambda: "Racer" in str(client.ask("GET /v1/leaderboards/game/top", key=token(player(0), project=project))))

    def send(self, workload: Workload, bursts: int = 1) -> int:
        """Sends one request per connection and burst, checks the replies, and returns their number.

        The node is suspended while a burst is sent. Otherwise the client's speed would decide how many requests share a commit.
        """
        clients = self.clients[workload.is_redis]
        for _ in range(bursts):
            requests = [workload.request(next(self.numbers), self.key) for _ in clients]
            os.kill(self.pid, signal.SIGSTOP)
            os.waitid(os.P_PID, self.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)
            for client, request in zip(clients, requests):
                client.socket.sendall(request)
            os.kill(self.pid, signal.SIGCONT)
            for client in clients:
                (expect_redis if workload.is_redis else expect_http)(client, workload.reply)
        return bursts * len(clients)


def expect_http(client: Client, pattern: bytes) -> None:
    head = client.take_until(b"\r\n\r\n")
    body = client.take(int(LENGTH.findall(head)[0]))
    assert head.startswith(b"HTTP/1.1 200") and re.search(pattern, gzip.decompress(body) if b": gzip" in head else body), (head, body)


def expect_redis(client: Client, pattern: bytes) -> None:
    while not re.fullmatch(pattern, client.buffer):
        assert not re.search(rb"(?m)^\$?-", client.buffer), client.buffer
        client.fill()
    client.buffer = b""
