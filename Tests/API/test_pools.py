"""Dedicated nodes: a tenant moves there under load, adds a project, is resharded and restored, and moves back."""

import contextlib
import subprocess
import tempfile
import threading
import unittest
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from client import Client
from laureld import PROGRAMS, Document
from ports import free_port, free_ports
from processes import run
from redis import Redis
from servers import Cluster, Standalone
from stage import SUM
from waiting import PATIENCE, eventually

BOARDS = ["a", "b", "coins", "wins"]


class Pools(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-pools-")))
        self.server: Standalone = Cluster(self.folder)
        self.addCleanup(self.server.close)
        self.redis_ports = free_ports(3)
        self.server.extra_settings = [{"shards": 2, "redis": f"127.0.0.1:{port}"} for port in self.redis_ports]
        self.server.extra_settings[2]["cluster-pool"] = "gold"
        self.server.open()
        self.keys: dict[str, str] = {}
        self.rounds: dict[str, int] = {}
        self.server.administer("POST /tenants", {"id": "acme", "name": "Acme", "plan": "unlimited"})

    def command(self, *words: str) -> list[str]:
        return [str(PROGRAMS / "laurel"), *words, "--admin", f"127.0.0.1:{self.server.admin}",
                "--token", f"@{self.server.data(0)}/operator.key"]

    def laurel(self, *words: str) -> str:
        return run(*self.command(*words))

    def ask(self, project: str, request: str, body: object = None, *, node: int = 0, once: str | None = None) -> Document:
        with contextlib.closing(Client(self.server.ports[node], self.keys[project])) as client:
            response = client.ask(request, body, once=once)
        self.assertNotIn("code", response, self.server.complaints())
        return response

    def redis(self, project: str, node: int = 0) -> Redis:
        return Redis("127.0.0.1", self.redis_ports[node], password=self.keys[project], socket_timeout=PATIENCE, decode_responses=True)

    def create(self, tenant: str, project: str) -> None:
        self.server.administer(f"POST /tenants/{tenant}/projects", {"id": project, "name": project})
        key = self.server.administer(f"POST /projects/{project}/keys", {"name": "test", "scopes": ["read", "write", "admin"]})
        self.keys[project], self.rounds[project] = key["key"], 0
        self.server.catch_up("access", "placement")
        for port in self.server.ports:
            with contextlib.closing(Client(port, key["key"])) as client:
                self.assertNotIn("code", client.ask("GET /v1/leaderboards"))
        for board in BOARDS:
            self.ask(project, "POST /v1/leaderboards", {"id": board, **SUM})
        self.ask(project, "PUT /v1/hidden/cheat")
        self.play(project)

    def submit(self, project: str, board: str, number: int, node: int = 0) -> None:
        self.ask(project, "POST /v1/scores/update", {"leaderboard": board, "user": "ann", "score": 1}, node=node, once=f"{board}-{number}")

    def play(self, project: str) -> None:
        number = self.rounds[project]
        node = number % self.server.size
        with self.redis(project, node) as redis:
            for board in BOARDS:
                self.submit(project, board, number, node)
                self.assertEqual(redis.incr(f"count:{board}"), number + 1)
                self.assertEqual(redis.zadd(f"set:{board}", {f"m{number}": number}), 1)
        self.ask(project, "PUT /v1/players/ann", {"name": f"Ann {number + 1}"}, node=node)
        self.rounds[project] += 1

    @contextlib.contextmanager
    def load(self) -> Iterator[None]:
        over = threading.Event()

        def keep_playing(project: str) -> None:
            while not over.wait(0.02):
                self.play(project)

        with ThreadPoolExecutor() as pool:
            players = [pool.submit(keep_playing, project) for project in self.keys]
            try:
                yield
            finally:
                over.set()
        for player in players:
            player.result()

    def check(self) -> None:
        for project, count in self.rounds.items():
            with self.redis(project) as redis:
                self.assertEqual((redis.dbsize(), len(redis.keys())), (3 * len(BOARDS),) * 2)
                for board in BOARDS:
                    for number in (0, count // 2):
                        self.submit(project, board, number)
                    self.ask(project, "POST /v1/scores/update", {"leaderboard": board, "user": "cheat", "score": 1})
                    entries = self.ask(project, f"GET /v1/leaderboards/{board}/top")["entries"]
                    self.assertEqual([(entry["user"], entry["score"]) for entry in entries], [("ann", count)])
                    self.assertEqual((redis.get(f"count:{board}"), redis.zcard(f"set:{board}")), (str(count), count))
            self.assertEqual(self.ask(project, "GET /v1/players/ann")["name"], f"Ann {count}")

    def check_placement(self, pool: str, own: list[int]) -> None:
        def held() -> list[int]:
            return [shard["shard"] for shard in self.server.administer("GET /shards")["items"]
                    if gold in [shard["owner"], *(follower["node"] for follower in shard["followers"])]]

        gold = eventually(lambda: [node["id"] for node in self.server.administer("GET /nodes")["items"] if node["pool"] == "gold"])[0]
        expected = {"tenant": "acme", "pool": pool, "shards": own, "arrived": len(own), "shared_projects": [], "done": True}
        eventually(lambda: self.server.administer("GET /tenants/acme/pool") == expected)
        eventually(lambda: held() == (own if pool == "gold" else []))

    def check_separation(self) -> None:
        for project, ports in [("game", self.redis_ports[2:]), ("neighbour", self.redis_ports[:2])]:
            for node in (0, 2):
                with self.subTest(project=project, node=node), self.redis(project, node) as redis:
                    self.assertCountEqual([member[1] for member in redis.execute_command("CLUSTER", "SLOTS")[0][2:]], ports)
                    self.assertIn("myself", redis.execute_command("CLUSTER", "NODES"))
        for member in self.server.administer("GET /nodes")["items"]:
            with self.subTest(member["pool"]), self.assertRaisesRegex(AssertionError, "move the tenant"):
                self.laurel("shards", "move", "0" if member["pool"] == "gold" else "2", "--to", member["id"], "--dry-run")
        with self.subTest("audit"):
            self.assertIn("tenant.move", self.laurel("audit", "list", "--tenant", "acme"))
        self.assertIn("Pool gold has one node", self.laurel("doctor"))
        self.assertIn("warning: pool gold has one node", self.laurel("cluster", "status"))
        for member in self.server.administer("GET /nodes")["items"]:
            drain = self.command("nodes", "drain", member["id"], "--dry-run")
            warning = subprocess.run(drain, capture_output=True, text=True, check=True, timeout=PATIENCE).stderr
            self.assertEqual("last of its pool" in warning, member["pool"] == "gold")

    def events(self, project: str) -> list[Document]:
        return list(self.ask(project, "GET /v1/events?type=score.changed&leaderboard=a&user=ann&limit=1000")["events"])

    def test_a_tenant_moves_to_its_nodes_and_back(self) -> None:
        for tenant, project in [("acme", "game"), ("acme", "cache~redis"), ("default", "neighbour")]:
            self.create(tenant, project)
        for board in BOARDS:
            self.ask("game", "POST /v1/scores/update", {"leaderboard": board, "user": "eve", "score": 1, "metadata": {"run": "#1"}})
        with self.load():
            self.assertIn("Tenant acme is on pool gold.", self.laurel("tenants", "move", "acme", "--pool", "gold"))
        self.ask("game", "DELETE /v1/users/eve")
        self.laurel("backup", f"{self.folder}/erased")
        self.assertEqual([file for file in self.folder.glob("erased/shards/*/*") if b'"run":"#1"' in file.read_bytes()], [])
        self.create("acme", "later")
        self.check_placement("gold", [2, 3])
        self.check()
        self.check_separation()

        with self.load():
            self.laurel("shards", "divide", "--to", "4", "--yes")
        self.check_placement("gold", [2, 3, 6, 7])
        self.check()
        self.laurel("shards", "verify")
        self.server.catch_up("feed")
        self.assertEqual({project: len(self.events(project)) for project in self.rounds}, self.rounds)

        for settings in self.server.extra_settings:
            settings["shards"] = 4
        self.server.restore()
        self.check_placement("gold", [2, 3, 6, 7])
        self.ask("later", "DELETE /v1/leaderboards/a/entries/ann")
        self.server.restore_part("later", "a")
        backed_up = dict(self.rounds)
        with self.load():
            self.laurel("tenants", "move", "acme", "--pool", "none")
        self.assertIn("on the shared nodes", self.laurel("tenants", "pool", "acme"))
        self.check_placement("none", [2, 3, 6, 7])
        self.check()

        self.server.close()
        alone = Standalone(self.folder)
        self.addCleanup(alone.close)
        alone.environment["LAUREL_PEPPER"], alone.generation = self.server.environment["LAUREL_PEPPER"], 2
        self.server, self.rounds, self.redis_ports = alone, backed_up, [free_port()]
        alone.extra_settings = [{"redis": f"127.0.0.1:{self.redis_ports[0]}"}]
        output = run(PROGRAMS / "laurel", "restore", self.folder / "backup-0", f"--to-directory={alone.data(0)}", *alone.prepare_restore())
        self.assertIn("tenant acme loses its pool gold", output)
        alone.start()
        self.check()
