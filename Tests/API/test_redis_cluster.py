"""laurel copy-redis and laurel import, from a real Redis Cluster."""

import select
import socket
import subprocess
import tempfile
import threading
from collections.abc import Callable
from typing import Any

import redis
from fixtures.redis_moves import PASSWORD, Follower
from laureld import PROGRAMS
from ports import free_ports
from processes import Child
from stage import Stage
from waiting import PATIENCE, eventually

KEYS = [f"level-{number}" for number in range(20)]


class Member:
    """A redis-server in cluster mode."""

    def __init__(self, test: Stage) -> None:
        self.port, self.bus = free_ports(2)
        options = (
            f"--bind 127.0.0.1 --port {self.port} --cluster-enabled yes --cluster-port {self.bus} --cluster-require-full-coverage no "
            f"--requirepass {PASSWORD} --masterauth {PASSWORD} --repl-diskless-sync-delay 0")
        self.child = test.enterContext(Child("redis-server", *options.split(), "--save", "", cwd=tempfile.mkdtemp(dir=test.folder)))
        self.child.line("Ready")
        self.client: Any = test.enterContext(
            redis.Redis("127.0.0.1", self.port, password=PASSWORD, socket_timeout=PATIENCE, decode_responses=True))
        self.id = self.cluster("MYID")

    def cluster(self, *words: object) -> Any:
        return self.client.execute_command("CLUSTER", *words)


class RedisCluster(Stage):
    def setUp(self) -> None:
        super().setUp()
        self.environment |= {"REDISCLI_AUTH": PASSWORD, "LAUREL_HTTP": f"127.0.0.1:{self.port}"}
        self.target: Any = self.enterContext(
            redis.Redis("127.0.0.1", self.redis, password=self.key, socket_timeout=PATIENCE, decode_responses=True))
        self.first, self.second = masters = Member(self), Member(self)
        for index, master in enumerate(masters):
            master.cluster("SET-CONFIG-EPOCH", index + 1)
            master.cluster("ADDSLOTSRANGE", index * 8192, index * 8192 + 8191)
        self.join(self.second)
        self.wait_for(self.first)
        for key in KEYS:
            masters[self.first.cluster("KEYSLOT", key) // 8192].client.zadd(key, {key: 1})

    def join(self, member: Member) -> None:
        for other in {self.first, self.second} - {member}:
            member.cluster("MEET", "127.0.0.1", other.port, other.bus)
        self.wait_for(member)

    def wait_for(self, member: Member) -> None:
        eventually(lambda: {"cluster_state:ok", "cluster_slots_ok:16384"} <= set(member.cluster("INFO").split()))

    def laurel(self, *words: str, code: int = 0) -> str:
        done = subprocess.run(
            [PROGRAMS / "laurel", *words], capture_output=True, text=True, check=False, env=self.environment, stdin=subprocess.DEVNULL,
            timeout=PATIENCE)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stderr if code else done.stdout

    def copy(self, port: int, user: str = "default", code: int = 0) -> str:
        source, target = f"redis://{user}@127.0.0.1:{port}", f"redis://127.0.0.1:{self.redis}"
        return self.laurel("copy-redis", source, "--to", target, "--prune", code=code)

    def expect_refusal(self, reason: str, port: int, user: str = "default") -> None:
        self.target.mset(dict.fromkeys([*KEYS, "old"], 1))
        self.assertIn(reason, self.copy(port, user, code=1))
        self.assertIn(reason, self.laurel("import", f"redis://{user}@127.0.0.1:{port}", "--dry-run", code=1))
        self.assertCountEqual(self.target.keys(), [*KEYS, "old"])

    def begin_move(self) -> int:
        """Moves a key of the first master to the second, and returns its slot, which is left migrating."""
        key = min(self.first.client.keys())
        slot = int(self.first.cluster("KEYSLOT", key))
        self.second.cluster("SETSLOT", slot, "IMPORTING", self.first.id)
        self.first.cluster("SETSLOT", slot, "MIGRATING", self.second.id)
        self.first.client.migrate("127.0.0.1", self.second.port, key, 0, PATIENCE * 1000, auth=PASSWORD)
        return slot

    def move(self) -> None:
        slot = self.begin_move()
        for master in (self.second, self.first):
            master.cluster("SETSLOT", slot, "NODE", self.second.id)

    def relay(self, command: bytes, action: Callable[[], None]) -> int:
        """A port that leads two connections to the first master. For each, it calls `action` before it first passes `command` on."""
        listener = self.enterContext(socket.create_server(("127.0.0.1", 0)))

        def serve() -> None:
            for _ in range(2):
                with listener.accept()[0] as client, socket.create_connection(("127.0.0.1", self.first.port)) as server:
                    peers, is_due = {client: server, server: client}, True
                    while data := (sender := select.select(list(peers), [], [])[0][0]).recv(1 << 16):
                        if is_due and command in data:
                            action()
                            is_due = False
                        peers[sender].sendall(data)

        threading.Thread(target=serve, daemon=True).start()
        return int(listener.getsockname()[1])

    def test_any_node_leads_to_the_keys_of_all_masters(self) -> None:
        replica = Member(self)
        self.join(replica)
        replica.cluster("REPLICATE", self.first.id)
        for member in (self.first, self.second, replica):
            self.target.set("old", 1)
            self.assertEqual(self.copy(member.port), "20 keys copied, 1 pruned, 0 skipped.\n")
            self.assertEqual([self.target.zrange(key, 0, -1) for key in KEYS], [[key] for key in KEYS])
        self.target.flushdb()
        self.laurel("import", f"redis://127.0.0.1:{self.first.port}")
        self.assertEqual([self.scores(key) for key in KEYS], [{key: 1} for key in KEYS])

    def test_all_masters_are_followed_and_get_their_keys_back(self) -> None:
        addresses = f"redis://127.0.0.1:{self.first.port}", "--to", f"redis://127.0.0.1:{self.redis}", "--yes"
        owners = {key: master.client for master in (self.first, self.second) for key in master.client.keys("*")}
        for options in ([], ["--monitor"]):
            with Follower(*addresses, *options, environment=self.environment) as follower:
                follower.wait_until_following()
                scores = [owners[key].zincrby(key, 1, key) for key in KEYS]
                follower.switch()
            self.assertEqual([self.target.zincrby(key, 1, key) - 1 for key in KEYS], scores)
        self.laurel("copy-redis", *addresses, "--reverse")
        self.assertEqual([owners[key].zscore(key, key) for key in KEYS], [4] * 20)
        with Follower(*addresses, environment=self.environment) as follower:
            follower.wait_until_following()
            self.move()
            self.assertIn("slots are moving", follower.rest(code=1))
        self.assertCountEqual(self.target.keys(), KEYS)

    def test_nothing_is_pruned_if_slots_move(self) -> None:
        for command in (b"SCAN", b"ZSCAN"):
            with self.subTest(before=command):
                self.expect_refusal("slots are moving", self.relay(command, self.move))
        self.assertEqual(self.copy(self.first.port), "20 keys copied, 1 pruned, 0 skipped.\n")
        self.begin_move()
        self.expect_refusal("slots are moving", self.first.port)

    def test_nothing_is_pruned_if_a_part_of_the_cluster_is_out_of_reach(self) -> None:
        self.first.client.execute_command("ACL", "SETUSER", "reader", "on", f">{PASSWORD}", "~*", "+@read")
        self.expect_refusal("needs CLUSTER NODES", self.first.port, "reader")
        self.second.cluster("DELSLOTS", 16_383)
        self.expect_refusal("Not every hash slot", self.first.port)
        self.second.client.config_set("requirepass", "another")
        self.expect_refusal(f"{self.second.port} says: WRONGPASS", self.first.port)
        self.second.child.process.kill()
        self.second.child.process.wait()
        self.expect_refusal(f"{self.second.port} can't be reached", self.first.port)
