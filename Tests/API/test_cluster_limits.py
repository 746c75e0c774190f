"""Rates, streams, tickets and quotas hold through two nodes and a gateway.

Rates are per day, so that nothing refills on a slow machine, and a long lease keeps a slow coordinator from being replaced.
"""

import contextlib
import http.client
import json
import socket
import tempfile
import unittest
from collections import Counter
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from client import Client
from fixtures.limited_cluster import LimitedCluster
from laureld import Document
from player_tokens import SIGNING_KEYS, token
from waiting import PATIENCE, eventually

NODES = range(3)
TOP = "/v1/leaderboards/race/top"
LIVE = "/v1/leaderboards/race/live"


def daily(count: int) -> Document:
    return {"requests": 1, "seconds": 86400 // count, "burst": count}


class ClusterLimits(unittest.TestCase):
    nodes: LimitedCluster

    @classmethod
    def setUpClass(cls) -> None:
        cls.nodes = LimitedCluster(Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="laurel-limits-"))))
        cls.addClassCleanup(cls.nodes.close)
        cls.nodes.open()
        eventually(lambda: all(cls.nodes.is_settled(node) for node in NODES))

    def request(self, node: int, key: str | None, path: str, body: object = None, address: str = "127.0.0.1") -> http.client.HTTPResponse:
        connection = http.client.HTTPConnection("127.0.0.1", self.nodes.ports[node % 3], PATIENCE, (address, 0))
        self.addCleanup(connection.close)
        headers = {"Content-Type": "application/json"} | ({"Authorization": f"Bearer {key}"} if key else {})
        connection.request("GET" if body is None else "POST", path, None if body is None else json.dumps(body), headers)
        return self.enterContext(connection.getresponse())

    def pipeline(self, node: int, *commands: str) -> list[str]:
        """Without a client library, whose handshake would be charged."""
        address = ("127.0.0.1", self.nodes.redis[node % 3])
        with socket.create_connection(address, PATIENCE) as connection, connection.makefile() as lines:
            connection.sendall("".join(f"{command}\r\n" for command in commands).encode())
            replies = (line.strip() for line in lines if not line.startswith("$"))
            return [next(replies) for _ in commands]

    def at_once(self, count: int, send: Callable[[int], Any]) -> list[Any]:
        with ThreadPoolExecutor(12) as pool:
            return list(pool.map(send, range(count)))

    def statuses(self, count: int, send: Callable[[int], http.client.HTTPResponse]) -> Counter[int]:
        return Counter(response.status for response in self.at_once(count, send))

    def key(self, project: str, **fields: object) -> str:
        """Returns once all nodes know the key, and so every earlier change. AUTH isn't charged."""
        key = self.nodes.administer(f"POST /projects/{project}/keys", {"name": "k", "scopes": ["read", "write", "admin"]} | fields)["key"]
        self.nodes.catch_up("access")
        self.assertEqual([self.pipeline(node, f"AUTH {key}") for node in NODES], [["+OK"]] * 3)
        return str(key)

    def project(self, name: str, quota: Document | None = None, **settings: object) -> str:
        self.nodes.administer("POST /plans", {"id": name, "name": name, "quota": quota or {}})
        self.nodes.administer("POST /tenants", {"id": name, "name": name, "plan": name})
        self.nodes.administer(f"POST /tenants/{name}/projects", {"id": name, "name": name})
        self.nodes.administer(f"PATCH /projects/{name}/settings", {"player_tokens": SIGNING_KEYS} | settings)
        key = self.key(name)
        self.assertEqual(self.request(0, key, "/v1/leaderboards", {"id": "race"}, "127.0.0.9").status, 201)
        return key

    def assert_admits(self, limit: int, send: Callable[[int], http.client.HTTPResponse]) -> None:
        statuses = self.statuses(4 * limit, send)
        self.assertEqual(set(statuses), {200, 429})
        self.assertTrue(limit <= statuses[200] <= 1.2 * limit, statuses)

    def test_a_key_through_all_nodes_or_one(self) -> None:
        self.project("keys")
        spread, single = (self.key("keys", rate=daily(10)) for _ in range(2))
        self.assert_admits(10, lambda node: self.request(node, spread, TOP))
        score = {"leaderboard": "race", "user": "ann", "score": 1}
        self.assert_admits(10, lambda _: self.request(2, single, "/v1/scores/update", score))
        self.assertGreater(int(self.request(2, single, TOP).headers["Retry-After"]), 3600)

    def test_a_project_a_player_and_an_address(self) -> None:
        key = self.project("whole", {"rate": daily(31)})
        self.assert_admits(30, lambda node: self.request(node, key, TOP))
        key = self.project("parts", user_rate=daily(4), address_rate=daily(10))
        self.assert_admits(4, lambda node: self.request(node, token("ann", project="parts"), TOP))
        self.assert_admits(10, lambda node: self.request(node, key, TOP, address="127.0.0.2"))

    def test_a_flooding_player_leaves_the_others_their_share(self) -> None:
        key = self.project("flood", {"rate": daily(30)})
        vandal = token("vandal", project="flood")
        self.assertEqual(self.statuses(40, lambda _: self.request(0, vandal, TOP)).keys(), {200, 429})
        # A node learns the pool's level from its first report, and lets the player overdraw until it finds them heavy.
        self.assertLess(self.statuses(120, lambda node: self.request(node, vandal, TOP))[200], 60)
        for node in NODES:
            score = {"leaderboard": "race", "user": "ann", "score": 1}
            self.assertEqual(self.request(node, token("ann", project="flood"), "/v1/scores/update", score, "127.0.0.2").status, 200)
            self.assertEqual([self.request(node, each, TOP).status for each in (key, vandal)], [200, 429])

    def test_new_guests(self) -> None:
        self.project("guests", sessions={"guests": True, "guest_rate": daily(5)})
        key = self.nodes.administer("POST /projects/guests/keys", {"name": "game", "scopes": ["publishable"]})["key"]
        self.key("guests")
        self.assert_admits(5, lambda node: self.request(node, key, "/v1/sessions", {}))

    def test_redis_pipelines(self) -> None:
        unlimited = self.project("pipes")
        key = self.key("pipes", rate=daily(60))
        batches = self.at_once(30, lambda node: self.pipeline(node, f"AUTH {key}", *["ZINCRBY counter 1 ann"] * 7)[1:])
        admitted = sorted(int(reply) for batch in batches for reply in batch if not reply.startswith("-RATELIMIT"))
        self.assertIn(len(admitted), range(60, 73))
        self.assertEqual(admitted, list(range(1, len(admitted) + 1)))
        self.assertEqual(self.pipeline(0, f"AUTH {unlimited}", "ZSCORE counter ann")[1], str(len(admitted)))

    def test_streams(self) -> None:
        key = self.project("streams", {"streams": 2})
        self.assertEqual(self.statuses(9, lambda node: self.request(node, key, LIVE, address=f"127.0.1.{node + 1}")), {200: 2, 429: 7})
        self.doCleanups()
        eventually(lambda: self.request(2, key, LIVE).status == 200)
        key = self.project("crowd")
        self.assertEqual(self.statuses(9, lambda node: self.request(node, key, LIVE, address="127.0.0.3")), {200: 5, 429: 4})

    def test_shares_of_streams(self) -> None:
        key = self.project("viewers", {"streams": 10})

        def opened(user: str, address: str) -> int:
            keys = [token(user.format(number), project="viewers") for number in range(6)]
            return [self.request(node, each, LIVE, address=address.format(node + 1)).status for node, each in enumerate(keys)].count(200)

        self.assertEqual([opened("ann", "127.0.2.{}"), opened("pupil-{}", "127.0.3.1"), opened("other-{}", "127.0.4.{}")], [2, 4, 2])
        self.assertEqual(self.statuses(3, lambda node: self.request(node, key, LIVE)), {200: 2, 429: 1})

    def test_a_block_reaches_every_node(self) -> None:
        key, ann = self.project("blocks"), token("ann", project="blocks")
        moderator = self.enterContext(contextlib.closing(Client(self.nodes.ports[0], key)))
        streams = [self.request(node, ann, LIVE) for node in range(2)]
        moderator.ask("PUT /v1/blocked/ann")
        self.assertTrue(all(b"entries" in stream.read() for stream in streams))
        self.assertEqual(self.statuses(3, lambda node: self.request(node, ann, TOP)), {403: 3})
        moderator.ask("DELETE /v1/blocked/ann")
        self.nodes.catch_up("access")
        self.assertEqual([self.request(node, ann, TOP).status for node in NODES], [200] * 3)

    def test_a_ticket_works_once(self) -> None:
        ticket = json.load(self.request(2, self.project("tickets"), "/v1/live/tickets", {}))["ticket"]
        self.assertEqual(self.statuses(6, lambda node: self.request(node, None, f"{LIVE}?ticket={ticket}")), {200: 1, 401: 5})

    def test_a_burst_of_new_leaderboards(self) -> None:
        key = self.project("boards", {"leaderboards": 10})
        self.assertEqual(self.statuses(24, lambda node: self.request(node, key, "/v1/leaderboards", {"id": f"b{node}"})), {201: 9, 403: 15})
        self.assertEqual(self.request(0, key, "/v1/leaderboards", {"id": "race"}).status, 409)

    def test_nodes_share_what_is_left_of_a_quota(self) -> None:
        def fill(number: int) -> int:
            members = " ".join(f"1 user-{number}-{member}" for member in range(10))
            return 10 * (self.pipeline(2, f"AUTH {key}", f"ZADD set-{number % 16} {members}")[1] == ":10")

        key = self.project("burst", {"entries": 400})
        # Each of the four shards may take one more step.
        self.assertIn(sum(self.at_once(100, fill)), range(400, 441))

    def test_an_mset_fits_a_quota_only_as_a_whole(self) -> None:
        key, names = self.project("strings", {"stored_bytes": 30_000}), [f"save-{number}" for number in range(16)]
        replies = self.pipeline(2, f"AUTH {key}", "MSET " + " ".join(f"{name} {'x' * 2000}" for name in names), f"EXISTS {' '.join(names)}")
        self.assertEqual([reply.split()[0] for reply in replies], ["+OK", "-LIMIT", ":0"])

    def test_a_storage_share_holds_through_all_nodes(self) -> None:
        key, player = self.project("shares", {"entries": 200}), token("ann", project="shares")
        laps = {"id": "laps", "dimensions": [{"name": "track", "of": "run"}]}
        self.assertEqual(self.request(0, key, "/v1/leaderboards", laps).status, 201)
        lap = {"leaderboard": "laps", "user": "ann", "score": 1}
        self.assertEqual(self.statuses(60, lambda n: self.request(n, player, "/v1/scores/update", lap | {"dimensions": {"track": str(n)}})),
                         {200: 49, 403: 11})

    def test_entries_count_on_every_node(self) -> None:
        key = self.project("entries", {"entries": 50})
        members = " ".join(f"1 user-{number}" for number in range(50))
        self.assertEqual(self.pipeline(2, f"AUTH {key}", f"ZADD full {members}")[1], ":50")

        def is_refused(name: str) -> bool:
            return "at most 50 entries" in self.pipeline(2, f"AUTH {key}", f"ZADD {name} 1 ann", f"DEL {name}")[1]

        # Polls, to show that nodes count and share their usage by themselves.
        eventually(lambda: all(is_refused(f"set-{number}") for number in range(16)))
