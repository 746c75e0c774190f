"""Redis transactions on a standalone node: the short path against the general one, isolation, kills and restores."""

import contextlib
import hashlib
import json
import random
import signal
import socket
import struct
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

from fixtures.restores import BOARDS, RestoreTest, passed_moment
from fixtures.shipping import Shipping, header
from ports import free_port
from redis import ConnectionError as Disconnected
from redis import Redis
from waiting import PATIENCE, eventually

COUNTERS = [f"count{number}" for number in range(8)]
COMMANDS = [
    "ZADD z{k} {n} m{m}", "ZINCRBY z{k} {n} m{m}", "ZADD z{k} GT CH {n} m{m} 2 m0", "ZREVRANK z{k} m{m}", "ZRANGE z{k} 0 -1 WITHSCORES",
    "ZREMRANGEBYRANK z{k} 0 -3", "BZPOPMIN z{k} 0", "HINCRBY h{k} m{m} {n}", "HSET h{k} m{m} text", "HGET h{k} m{m}", "SET s{k} {n}",
    "GET s{k}", "INCR s{k}", "EXPIRE z{k} 9000", "PERSIST z{k}", "DEL h{k}", "ZADD s{k} 1 m{m}", "GET z{k}",
]
RARE = ["MGET s{k} s{m}", "RENAME z{k} z{m}", "ZADD z{k} nan m{m}", "GET", "UNKNOWN", "PING", "MULTI"]


def script(seed: int) -> list[list[str]]:
    choice = random.Random(seed)

    def command() -> str:
        form = choice.choice(RARE if choice.random() < 0.05 else COMMANDS)
        return form.format(k=choice.randrange(5), m=choice.randrange(5), n=choice.randrange(-9, 9))

    return [[command() for _ in range(choice.randrange(7))] for _ in range(120)]


class Transactions(RestoreTest):
    def client(self) -> Redis:
        return Redis(port=self.redis, host="127.0.0.1", password=self.key, socket_timeout=PATIENCE)

    def replies(self, project: str, lines: list[str]) -> list[bytes]:
        self.server.administer("POST /tenants/default/projects", {"id": project, "name": "Game"})
        key = self.server.administer(f"POST /projects/{project}/keys", {"name": "game", "scopes": ["read", "write", "admin"]})["key"]
        return self.talk([f"AUTH {key}", *lines])

    def talk(self, lines: list[str]) -> list[bytes]:
        with socket.create_connection(("127.0.0.1", self.redis), PATIENCE) as connection, connection.makefile("rb") as replies:
            connection.sendall("\r\n".join([*lines, "QUIT", ""]).encode())
            return replies.readlines()

    def test_the_short_path_replies_as_the_general_one_does(self) -> None:
        def lines(before: str) -> list[str]:
            """Watched transactions take the general path. Both prefixes reply OK."""
            return [line for commands in script(56) for line in (before, "MULTI", *commands, "EXEC") if line]

        for number, suffix in enumerate(("", "~redis")):
            general = self.replies(f"general{number}{suffix}", lines("WATCH other"))
            self.assertGreater(general.count(b"+QUEUED\r\n"), 300)
            self.assertEqual(self.replies(f"short{number}{suffix}", lines("UNWATCH")), general)
            merged = self.replies(f"merged{number}{suffix}", lines(""))
            self.assertEqual([line for line in merged if line != b"+OK\r\n"], [line for line in general if line != b"+OK\r\n"])
            self.assertEqual(len(merged), len(general) - 120)

    def count(self, redis: Redis, way: int) -> int:
        """Increments all counters: in one packet, command by command, or as a crossing."""
        if way == 1:
            for command in ("MULTI", *(f"INCR {name}" for name in COUNTERS)):
                redis.execute_command(*command.split())
            counts = redis.execute_command("EXEC")
        else:
            transaction = redis.pipeline()
            if way == 2:
                transaction.watch("other")
                transaction.multi()
            for name in COUNTERS:
                transaction.incr(name)
            counts = transaction.execute()
        self.assertEqual(len(set(counts)), 1, counts)
        return int(counts[0])

    def total(self, redis: Redis) -> int:
        transaction = redis.pipeline()
        for name in COUNTERS:
            transaction.get(name)
        counts = transaction.execute()
        self.assertEqual(len(set(counts)), 1, counts)
        return int(counts[0] or 0)

    @contextlib.contextmanager
    def writers(self, *ways: int) -> Iterator[list[int]]:
        """Yields the acknowledged counts."""
        counts: list[int] = []
        done = threading.Event()

        def write(way: int) -> None:
            with contextlib.suppress(Disconnected), self.client() as redis:
                while not done.is_set():
                    counts.append(self.count(redis, way))

        with ThreadPoolExecutor(len(ways)) as pool:
            futures = [pool.submit(write, way) for way in ways]
            try:
                eventually(lambda: len(counts) > 50)
                yield counts
            finally:
                done.set()
        for future in futures:
            future.result()

    def test_readers_see_whole_transactions_of_both_paths(self) -> None:
        with self.writers(0, 0, 0, 1, 2) as counts, self.client() as redis:
            for _ in range(40):
                self.total(redis)
                self.assertEqual(len(set(redis.mget(COUNTERS))), 1)
                seen = [int(redis.get(name) or 0) for name in COUNTERS]
                self.assertEqual(seen, sorted(seen))
        self.assertEqual(sorted(counts), list(range(1, len(counts) + 1)))

    def test_a_kill_leaves_whole_transactions_at_once(self) -> None:
        for _ in range(3):
            with self.writers(0, 0, 0, 0) as counts:
                self.server.stop(signal.SIGKILL)
            self.server.start()
            with self.client() as redis:
                self.assertGreaterEqual(self.total(redis), max(counts))
            self.server.restart()

    def test_restores_under_load_have_whole_transactions(self) -> None:
        self.back_up()
        with self.writers(0, 0, 0, 0) as counts:
            moments = [(max(counts), ["--at", passed_moment()]) for _ in range(2)] + [(max(counts), [])]
            self.back_up()
        for acknowledged, words in moments:
            self.restore(*words)
            with self.client() as redis:
                self.assertGreaterEqual(self.total(redis), acknowledged)

    def test_a_partial_restore_has_whole_transactions_of_both_paths(self) -> None:
        with self.client() as redis:
            self.count(redis, 0)
            first = self.ends()
            for way in (2, 0, 2, 2, 0, 2):
                self.count(redis, way)
            last, totals = self.ends(), set()
            for seed in range(8):
                chance = random.Random(seed)
                self.cut_at([chance.randint(low, last[shard]) if shard == seed % 4 else low for shard, low in enumerate(first)])
                done = self.restore_part()
                self.assertEqual(done.returncode, 0, done)
                totals.add(self.total(redis))
                self.assertNotIn("in part", done.stdout + done.stderr)
                # An ID can have only five deleted copies.
                for board in BOARDS:
                    self.assertNotIn("code", self.ask(f"POST /v1/leaderboards/{board}/purge"))
        self.assertGreater(len(totals), 2)

    def test_a_blocked_client_is_served_between_pipelined_transactions(self) -> None:
        for others in ([], COUNTERS):
            with ThreadPoolExecutor(1) as pool, self.client() as blocked, self.client() as redis:
                popped = pool.submit(blocked.bzpopmin, "queue", PATIENCE)
                eventually(lambda: redis.info()["blocked_clients"] == 1)
                lines = [f"AUTH {self.key}", "MULTI", "ZADD queue 2 ann", "ZADD queue 1 bob", *(f"INCR {name}" for name in others), "EXEC"]
                self.talk([*lines, "MULTI", "DEL queue", "EXEC"])
                self.assertEqual(popped.result(), (b"queue", b"bob", 1))


class Shipped(Shipping):
    def test_an_archive_that_ends_between_tied_records_has_none_of_them(self) -> None:
        port = free_port()
        self.start(redis=f"127.0.0.1:{port}")
        eventually(lambda: self.files("checks/*"))
        with Redis(port=port, host="127.0.0.1", password=self.key) as redis:
            for value in ("first-value", "second-value"):
                transaction = redis.pipeline()
                for name in COUNTERS:
                    transaction.set(name, value)
                transaction.execute()
                self.ship(f"after-{value[0]}")
        self.servers.stop(signal.SIGKILL)
        self.end_archive_after(b"second-value")
        del self.expected["after-s"]
        self.restore()
        with Redis(port=port, host="127.0.0.1", password=self.key) as redis:
            self.assertEqual(set(redis.mget(COUNTERS)), {b"first-value"})

    def end_archive_after(self, text: bytes) -> None:
        """As if the first record with the text had filled its segment, and the node had then died."""
        files = self.files("log/*/*")
        index = next(index for index, file in enumerate(files) if text in file.read_bytes())
        fields, body = header(files[index]), files[index].read_bytes().partition(b"\n")[2]
        end = start = len(body) - fields["recordByteCount"]
        while text not in body[start:end]:
            end += 8 + struct.unpack_from("<8xI", body, end)[0]
        line = b" 1 " + json.dumps(fields | {"endsRound": False, "recordByteCount": end - start}).encode()
        files[index].write_bytes(hashlib.sha256(line).hexdigest().encode() + line + b"\n" + body[:end])
        for file in files[index + 1 :]:
            file.unlink()
