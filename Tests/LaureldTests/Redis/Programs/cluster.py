"""What people do with redis-py's RedisCluster, on the cluster that the environment names: REDIS_PORTS, REDIS_KEY, REDIS_PROTOCOL.
REDIS_PROJECT is the id of the key's project.

What is expected holds for a Redis Cluster too, but for what one node tells of all keys: there it has those of its slots.
"""

import os
import sys
import unittest
from typing import Any

if os.environ.get("REDIS_PARSER") == "python":
    sys.modules["hiredis"] = None  # type: ignore[assignment]  # An import fails then.

import redis
from redis.cluster import ClusterNode, RedisCluster

PORTS = [int(port) for port in os.environ["REDIS_PORTS"].split(",")]
KEY = os.environ["REDIS_KEY"]
IS_TOGETHER = os.environ.get("REDIS_PROJECT", "").endswith("~redis")
PROTOCOL = int(os.environ.get("REDIS_PROTOCOL", "2"))
VERSION = tuple(int(part) for part in redis.__version__.split(".")[:2])
OPTIONS: dict[str, Any] = {"password": KEY, "socket_timeout": 60}
if VERSION >= (5, 0):
    OPTIONS["protocol"] = PROTOCOL

print("redis-py %s, protocol %d" % (redis.__version__, PROTOCOL))


class Cluster(unittest.TestCase):
    def setUp(self) -> None:
        self.cluster = RedisCluster(startup_nodes=[ClusterNode("127.0.0.1", port) for port in PORTS], **OPTIONS)
        self.addCleanup(self.cluster.close)
        self.cluster.flushall()
        # Leaderboards stay.
        self.kept = set(self.cluster.scan_iter())

    def plain(self, port: int) -> Any:
        client = redis.Redis(host="127.0.0.1", port=port, **OPTIONS)
        self.addCleanup(client.close)
        return client

    def test_nodes_are_told_by_their_addresses(self) -> None:
        found = {(node.host, node.port) for node in self.cluster.get_nodes()}
        self.assertEqual(found, {("127.0.0.1", port) for port in PORTS})

    def test_sorted_sets(self) -> None:
        cluster = self.cluster
        for number in range(20):
            self.assertEqual(cluster.zadd("set-%d" % number, {"ann": number, "bob": 1.5}), 2)
            self.assertEqual(cluster.zscore("set-%d" % number, "ann"), number)
        cluster.zadd("{t}a", {"ann": 1, "bob": 2})
        cluster.zadd("{t}b", {"bob": 3, "eve": 4})
        self.assertEqual(cluster.zunion(["{t}a", "{t}b"]), [b"ann", b"eve", b"bob"])
        self.assertEqual(cluster.zinter(["{t}a", "{t}b"]), [b"bob"])
        self.assertEqual(cluster.zdiff(["{t}a", "{t}b"]), [b"ann"])
        self.assertEqual(cluster.zunionstore("{t}c", ["{t}a", "{t}b"]), 3)
        if VERSION >= (4, 4):
            self.assertEqual(cluster.zintercard(2, ["{t}a", "{t}b"]), 1)
            name, entries = cluster.zmpop(2, ["{t}none", "{t}a"], min=True)
            self.assertEqual((name, [entry[0] for entry in entries]), (b"{t}a", [b"ann"]))
            self.assertEqual(cluster.bzmpop(1, 1, ["{t}a"], max=True)[0], b"{t}a")
        self.assertIn(cluster.object("encoding", "{t}b"), (b"skiplist", b"listpack"))

    def test_hashes(self) -> None:
        cluster = self.cluster
        self.assertEqual(cluster.hset("player:1", mapping={"name": "Zoë", "level": 3}), 2)
        self.assertEqual(cluster.hincrby("player:1", "level"), 4)
        self.assertEqual(cluster.hmget("player:1", ["level", "clan"]), [b"4", None])
        self.assertEqual(cluster.hgetall("player:1"), {b"name": "Zoë".encode(), b"level": b"4"})

    def test_a_set_narrows_a_ranking_to_friends(self) -> None:
        cluster = self.cluster
        cluster.zadd("{t}race", {"ann": 120, "bob": 95, "eve": 70})
        self.assertEqual(cluster.sadd("{t}friends", "ann", "eve", "dan"), 3)
        self.assertEqual(set(cluster.smembers("{t}friends")), {b"ann", b"eve", b"dan"})
        self.assertEqual(cluster.zinterstore("{t}circle", {"{t}race": 1, "{t}friends": 0}), 2)
        self.assertEqual(cluster.zrevrange("{t}circle", 0, -1), [b"ann", b"eve"])

    def test_strings(self) -> None:
        cluster = self.cluster
        self.assertTrue(cluster.set("lock", "mine", nx=True, ex=3600))
        self.assertIsNone(cluster.set("lock", "yours", nx=True, ex=3600))
        self.assertEqual(cluster.getdel("lock"), b"mine")
        self.assertEqual(cluster.incrby("games", 2), 2)
        names = {"name-%d" % number: b"%d" % number for number in range(20)}
        cluster.mset_nonatomic(names)
        self.assertEqual(cluster.mget_nonatomic(list(names)), list(names.values()))

    def enter_score(self, tag: str) -> None:
        day, week, names, players, games = (tag + name for name in ("day", "week", "names", "players", "games"))
        with self.cluster.get_redis_connection(self.cluster.get_node_from_key(day)).pipeline() as transaction:
            transaction.zincrby(day, 5, "ann").zincrby(week, 5, "ann").expire(day, 86400)
            transaction.hset(names, "ann", "Ann").sadd(players, "ann").incr(games)
            self.assertEqual(transaction.execute(), [5, 5, True, 1, 1, 1])

    def test_one_transaction_changes_all_types(self) -> None:
        self.enter_score("{t}")

    @unittest.skipUnless(IS_TOGETHER, "the project spreads its keys")
    def test_keys_of_a_project_for_redis_need_no_tag(self) -> None:
        self.enter_score("")
        for port in PORTS:
            client = self.plain(port)
            self.assertEqual(client.zunionstore("sum", ["day", "week", "players"]), 1)
            self.assertTrue(client.rename("sum", "total"))
            self.assertEqual(client.zscore("total", "ann"), 11)

    def test_each_key_is_counted_once(self) -> None:
        names = {b"set-%d" % number for number in range(50)} | {b"\xff\x00"}
        for name in names:
            self.cluster.zadd(name, {"ann": 1})
        names |= self.kept
        everywhere = {"target_nodes": RedisCluster.PRIMARIES}
        self.assertEqual(sorted(self.cluster.scan_iter(count=7)), sorted(names))
        self.assertEqual(sorted(self.cluster.keys("*", **everywhere)), sorted(names))
        self.assertEqual(self.cluster.dbsize(**everywhere), len(names))
        # One node is asked by default.
        self.assertEqual(self.cluster.dbsize(), len(names))
        for port in PORTS:
            client = self.plain(port)
            self.assertEqual(sorted(client.scan_iter(count=7)), sorted(names))
            self.assertEqual(client.dbsize(), len(names))
            self.assertIn(client.randomkey(), names)
        self.assertTrue(self.cluster.flushall())
        self.assertEqual([self.plain(port).dbsize() for port in PORTS], [len(self.kept)] * len(PORTS))

    def test_transactions(self) -> None:
        node = self.cluster.get_node_from_key("{t}a")
        with self.cluster.get_redis_connection(node).pipeline() as transaction:
            transaction.watch("{t}a")
            transaction.multi()
            transaction.zadd("{t}a", {"ann": 1})
            transaction.zcard("{t}a")
            self.assertEqual(transaction.execute(), [1, 1])
            transaction.watch("{t}a")
            self.cluster.zadd("{t}a", {"bob": 1})
            transaction.multi()
            transaction.zadd("{t}a", {"eve": 1})
            self.assertRaises(redis.WatchError, transaction.execute)
        if VERSION >= (6, 0):
            with self.cluster.pipeline(transaction=True) as transaction:
                transaction.watch("{t}a")
                self.assertEqual(transaction.zcard("{t}a"), 2)
                transaction.multi()
                transaction.zadd("{t}a", {"eve": 2})
                transaction.zrank("{t}a", "eve")
                self.assertEqual(transaction.execute(), [1, 2])

    def test_pipelines(self) -> None:
        pipeline = self.cluster.pipeline()
        for number in range(100):
            pipeline.zadd("set-%d" % number, {"ann": number})
            pipeline.hset("hash-%d" % number, "ann", number)
            pipeline.sadd("friends-%d" % number, "ann")
            pipeline.incr("count-%d" % number)
        self.assertEqual(pipeline.execute(), [1] * 400)

    def test_replicas_are_read(self) -> None:
        reader = RedisCluster(host="127.0.0.1", port=PORTS[0], read_from_replicas=True, **OPTIONS)
        self.addCleanup(reader.close)
        self.cluster.zadd("race", {"ann": 1})
        for _ in range(6):
            self.assertIn(reader.zcard("race"), (0, 1))


if __name__ == "__main__":
    unittest.main()
