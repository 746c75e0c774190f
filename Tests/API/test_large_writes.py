"""Long pipelines, large transactions and large ZADDs from redis-py.

Long names reach the limits with few members. With LARGE_WRITES=full, the sizes are those of the manual, and the names are UUIDs.
"""

import contextlib
import os
import random
import signal
import socket
import uuid
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from fixtures.restores import RestorableCluster, RestoreTest
from ports import free_ports
from redis import Redis, RedisError, ResponseError
from waiting import PATIENCE, eventually

IS_FULL = os.environ.get("LARGE_WRITES") == "full"


def players(count: int, repeats: int = 1) -> dict[str, float]:
    count, repeats, chance = *((50_000, 1) if IS_FULL else (count, repeats)), random.Random(58)
    return {str(uuid.UUID(int=chance.getrandbits(128))) * repeats: float(score) for score in range(count)}


def contents(redis: Any, key: str) -> dict[str, float]:
    """The first reply that isn't an error: a forwarded read times out while it waits for a transaction."""
    def read() -> Any:
        with contextlib.suppress(ResponseError):
            return [redis.zrange(key, 0, -1, withscores=True)]

    return dict(eventually(read)[0])


def increments(redis: Any, scores: dict[str, float], *keys: str) -> Any:
    transaction = redis.pipeline()
    for name, score in scores.items():
        for key in keys:
            transaction.zincrby(key, score, name)
    return transaction


class LargeTest(RestoreTest):
    def configure(self) -> None:
        self.listeners = free_ports(self.server.size)
        self.server.extra_settings = [{"redis": f"127.0.0.1:{port}"} for port in self.listeners]

    def client(self, index: int = 0, key: str = "") -> Any:
        url = f"redis://:{key or self.key}@127.0.0.1:{self.listeners[index]}"
        return self.enterContext(Redis.from_url(url, socket_timeout=PATIENCE, decode_responses=True))

    def assert_same(self, found: object, expected: object) -> None:
        """A diff of this size would take minutes."""
        self.assertTrue(found == expected, f"{str(found)[:200]} instead of {str(expected)[:200]}")

    def check_zadd(self, redis: Any, key: str, scores: dict[str, float]) -> None:
        with self.assertRaisesRegex(ResponseError, "a member has at most"):
            redis.zadd(key, scores | {"x" * 70_000: 1})
        self.assertEqual(redis.zadd(key, scores), len(scores))
        self.assertEqual(redis.zadd(key, dict.fromkeys(scores, 10), gt=True, ch=True), 10)
        self.assertEqual(redis.pipeline().delete(key).zadd(key, scores).zcard(key).execute(), [1, len(scores), len(scores)])
        self.assert_same(contents(redis, key), scores)

    def check_kill(self, scores: dict[str, float], *keys: str) -> None:
        """Kills the client's node once a transaction has begun. DBSIZE shows that, because it doesn't wait for locks."""
        observer = self.client()
        before = observer.dbsize()
        with ThreadPoolExecutor() as pool:
            running = pool.submit(increments(self.client(), scores, *keys).execute)
            eventually(lambda: observer.dbsize() > before or running.done())
            self.server.stop(signal.SIGKILL, 1)
        self.server.start()
        for key in keys:
            self.assert_same(contents(self.client(), key), scores)


class OneNode(LargeTest):
    def test_large_writes_are_whole_and_durable(self) -> None:
        redis, few, many = self.client(), players(1000, 70), players(10_100)
        oversized = redis.pipeline()
        for _ in range(65):
            oversized.set("rebuilt", b"x" * (1 << 20))
        self.assertRaisesRegex(ResponseError, "more than 67108864 bytes", oversized.execute)
        self.check_zadd(redis, "rebuilt", few)
        short = {str(number): number for number in range(10_001)}
        self.assertRaisesRegex(ResponseError, "one command can change", redis.zadd, "coins", short)
        refusal, count = redis.pipeline().zadd("coins", short).incr("runs").execute(raise_on_error=False)
        self.assertEqual((type(refusal), count, redis.zadd("short", short)), (ResponseError, 1, len(short)))
        self.assert_same(increments(redis, many, "week").execute(), list(many.values()))
        self.check_kill(players(1000, 100), "{k}day", "{k}week")
        self.assert_same([contents(self.client(), key) for key in ("rebuilt", "week")], [few, many])

    def test_concurrent_zadds_get_all_or_none_of_a_quota_and_show_no_part(self) -> None:
        scores = players(1100, 140)
        size, others = len(scores), {name.upper(): 1 for name in scores}
        self.server.administer("POST /plans", {"id": "small", "name": "Small", "quota": {"entries": size * 3 // 2}})
        self.server.administer("POST /tenants", {"id": "small", "name": "Small", "plan": "small"})
        self.server.administer("POST /tenants/small/projects", {"id": "small~redis", "name": "Game"})
        key = self.server.administer("POST /projects/small~redis/keys", {"name": "game", "scopes": ["read", "write", "admin"]})["key"]
        redis, seen = self.client(key=key), set()
        with ThreadPoolExecutor() as pool:
            adding = {name: pool.submit(self.client(key=key).zadd, name, scores) for name in ("day", "week")}
            while not all(each.done() for each in adding.values()):
                seen |= {self.ask(f"GET /v1/leaderboards/{name}", key=key).get("entry_count", 0) for name in adding}
        refused, added = sorted(adding, key=redis.zcard)
        self.assertEqual((redis.zcard(refused), redis.zcard(added), seen - {0, size}), (0, size, set()))
        self.assertIn("LIMIT", str(adding[refused].exception()))
        self.assertRaisesRegex(ResponseError, "LIMIT", redis.pipeline().rename(added, "old").zadd(added, scores).execute)
        self.assertEqual(redis.pipeline().delete(added).zadd(added, others).execute(), [1, size])
        self.assertEqual(self.ask(f"GET /v1/leaderboards/{added}", key=key)["entry_count"], size)

    def test_a_backup_from_the_middle_of_a_transaction_restores_all_of_it(self) -> None:
        scores, before = players(1000, 100), self.ends()
        increments(self.client(), scores, "{k}day", "{k}week").execute()
        self.cut_at([first + (last - first) * 3 // 4 for first, last in zip(before, self.ends(), strict=True)])
        self.client().delete("{k}day")
        restored = self.restore_part()
        self.assertEqual(restored.returncode, 0, restored)
        self.assert_same(contents(self.client(), "{k}day"), scores)
        self.restore()
        self.assert_same(contents(self.client(), "{k}week"), scores)

    def test_a_large_transaction_waits_for_one_that_was_interrupted(self) -> None:
        scores, before = dict.fromkeys(players(250, 100), 1.0), self.ends()
        keys = [f"day{number}" for number in range(8)]
        increments(self.client(), scores, *keys).execute()
        self.cut_at([first + (last - first) * 3 // 4 for first, last in zip(before, self.ends(), strict=True)])
        self.restore()
        self.assertEqual(set(increments(self.client(), scores, *keys).execute()), {2})

    def test_a_pipeline_is_sent_whole_before_any_reply_is_read(self) -> None:
        count, profile, name = (100_000, "p" * 200, "n" * 36) if IS_FULL else (2000, "p" * 10_000, "n" * 10_000)
        for method, is_transaction in [("plain", False), ("ring", False), ("plain", True)]:
            self.server.more["socket-method"] = method
            self.server.kill()
            pipeline = self.client().pipeline(transaction=is_transaction).set("profile", profile).delete("week")
            for _ in range(count):
                pipeline.get("profile").zincrby("week", 1, name)
            self.assert_same(pipeline.execute()[2:], [reply for total in range(count) for reply in (profile, total + 1)])

    def test_a_tenant_that_fills_its_buffers_leaves_room_for_others(self) -> None:
        self.server.more["redis-buffer-bytes-max"] = 64 << 20
        self.server.kill()
        self.server.administer("POST /tenants", {"id": "other", "name": "Other"})
        self.server.administer("POST /tenants/other/projects", {"id": "other", "name": "Game"})
        other = self.client(key=self.server.administer("POST /projects/other/keys", {"name": "game", "scopes": ["read"]})["key"])
        text = "x" * 1_000_000

        def can_queue(redis: Any) -> bool:
            transaction = redis.pipeline()
            for _ in range(14):
                transaction.echo(text)
            try:
                return bool(transaction.execute() == [text] * 14)
            except RedisError as error:
                self.assertIn("redis-buffer-bytes-max", str(error))
                return False

        command = f"*2\r\n$4\r\nECHO\r\n${len(text)}\r\n{text}\r\n".encode()
        with ThreadPoolExecutor() as pool, socket.create_connection(("127.0.0.1", self.listeners[0]), PATIENCE) as flood:
            sending = pool.submit(flood.sendall, f"AUTH {self.key}\r\n".encode() + command * 100)
            eventually(lambda: not can_queue(self.client()))
            self.assertTrue(can_queue(other))
            self.assertFalse(sending.done())
            with contextlib.closing(flood.makefile("rb")) as replies:
                self.assertEqual(sum(len(replies.readline()) > len(text) for _ in range(201)), 100)
        self.assertTrue(can_queue(self.client()))


class ThreeNodes(LargeTest):
    kind = RestorableCluster

    def check_concurrent_pipelines(self) -> None:
        """Together they fill one shard's record several times over."""
        pipelines = [self.client(index % 3).pipeline(transaction=False) for index in range(12)]
        for index, pipeline in enumerate(pipelines):
            for _ in range(200):
                pipeline.zincrby("crowded", 1, f"{index:02}" * 1000)
        with ThreadPoolExecutor(len(pipelines)) as pool:
            for replies in pool.map(lambda pipeline: pipeline.execute(), pipelines):
                self.assert_same(replies, list(range(1, 201)))

    def test_large_writes_are_whole_through_any_node(self) -> None:
        scores = players(1000, 7)
        for index in range(3):
            self.check_zadd(self.client(index), f"{{k}}{index}", scores)
        transaction = increments(self.client(1), scores, "coins", "week")
        for name in scores:
            transaction.hset(f"player:{name}", "level", 1)
        self.assert_same(transaction.execute(), [score for score in scores.values() for _ in range(2)] + [1] * len(scores))
        self.check_concurrent_pipelines()
        self.check_kill(players(500, 100), "killed")
        self.assert_same([contents(self.client(2), key) for key in ("coins", "week", "{k}0")], [scores] * 3)
