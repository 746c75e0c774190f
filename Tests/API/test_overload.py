"""A key that keeps a long queue has its excess refused, and nobody else does."""

import contextlib
import json
import selectors
import time

from client import LENGTH, Client
from configured import ConfiguredTest
from laureld import Document
from waiting import PATIENCE

SUBMIT = "POST /v1/scores/update"
# Each score changes 20 rankings, so that Python can outpace the node.
BOARD = {"id": "xp", "columns": [{"type": "integer", "operator": "sum"}], "dimensions": ["a", "b", "c"],
         "windows": [{"name": period, "every": period} for period in ("day", "week", "month", "year")]}
SCORES = [{"leaderboard": "xp", "user": f"u{number}", "score": 1, "dimensions": dict.fromkeys("abc", "x")} for number in range(40)]


class OverloadTests(ConfiguredTest):
    def client(self, key: str) -> Client:
        return self.enterContext(contextlib.closing(Client(self.ports["http"], key)))

    def receive(self, client: Client) -> tuple[set[str], Document] | None:
        """The header lines and the body of a refusal, without what differs between requests."""
        head = client.take_until(b"\r\n\r\n")
        body = client.take(int(LENGTH.findall(head)[0]))
        if head.startswith(b"HTTP/1.1 200"):
            return None
        problem, lines = json.loads(body), {line for line in head.decode().lower().split("\r\n") if not line.startswith("date:")}
        lines.remove(f"x-request-id: {problem.pop('request_id').lower()}")
        return lines, problem

    def test_a_standing_queue_is_refused_alike_on_both_paths(self) -> None:
        self.start("history=off")
        self.ask("POST", "/v1/leaderboards", BOARD)
        other = self.client(self.ask("POST", "/admin/v1/projects/default/keys", {"name": "other", "scopes": ["read", "write"]})["key"])
        self.assertIn("entries", other.ask("GET /v1/leaderboards/xp/top"))
        short = other.encode(SUBMIT, {"updates": SCORES}, self.key)
        general = short.replace(b"\r\n", b"\r\nContent-Encoding: identity\r\n", 1)
        flood = self.enterContext(selectors.DefaultSelector())
        for request in [short, short, general] * 300:
            client = self.client(self.key)
            flood.register(client.socket, selectors.EVENT_READ, (client, request))
            client.socket.sendall(request)
        refusals: dict[bytes, tuple[set[str], Document]] = {}
        accepted, end = 0, time.monotonic() + PATIENCE
        while flood.get_map():
            self.assertLess(time.monotonic(), end)
            for ready, _ in flood.select(1):
                client, request = ready.data
                if refusal := self.receive(client):
                    if not refusals:
                        other.send(SUBMIT, SCORES[1])
                    refusals[request] = refusal
                else:
                    accepted += 1
                if len(refusals) < 2:
                    client.socket.sendall(request)
                else:
                    flood.unregister(client.socket)
        self.assertIsNone(self.receive(other))
        self.assertEqual(refusals[short], refusals[general])
        self.assertLessEqual({"http/1.1 503 service unavailable", "retry-after: 1"}, refusals[short][0])
        self.assertEqual(refusals[short][1]["code"], "overloaded")
        self.assertEqual(self.ask("POST", "/v1/scores/update", SCORES[0])["score"], accepted + 1)
