"""Every method that redis-py documents for sorted sets, and those for keys. What is expected holds for Redis 7.0 too."""

import unittest

from session import IS_REDIS, PROTOCOL, VERSION, Session, pairs, redis

A, B, C, D = "{t}a", "{t}b", "{t}c", "{t}d"
INFINITE = float("inf")


class Adding(Session):
    def test_zadd(self) -> None:
        z = self.client
        self.assertEqual(z.zadd(A, {"ann": 1, "bob": 2.5, b"\x00\xff": -3}), 3)
        self.assertEqual(z.zadd(A, {"ann": 5, "dan": 4}, nx=True), 1)
        self.assertEqual(z.zadd(A, {"ann": 5, "eve": 4}, xx=True), 0)
        self.assertEqual(z.zadd(A, {"ann": 6, "bob": 2.5}, ch=True), 1)
        self.assertEqual(z.zadd(A, {"ann": 3, "bob": 9}, gt=True, ch=True), 1)
        self.assertEqual(z.zadd(A, {"ann": 3, "bob": 10}, lt=True, ch=True), 1)
        self.assertEqual(z.zadd(A, {"ann": 0.25}, incr=True), 3.25)
        self.assertIsNone(z.zadd(A, {"new": 1}, xx=True, incr=True))
        self.assertEqual(
            pairs(z.zrange(A, 0, -1, withscores=True)), [(b"\x00\xff", -3), (b"ann", 3.25), (b"dan", 4), (b"bob", 9)])
        with self.refused("valid float"):
            z.zadd(A, {"ann": "much"})
        with self.refused("not a number"):
            z.zadd(A, {"i": INFINITE})
            z.zadd(A, {"i": -INFINITE}, incr=True)

    def test_zincrby(self) -> None:
        self.assertEqual(self.client.zincrby(A, 1.5, "ann"), 1.5)
        self.assertEqual(self.client.zincrby(A, -2, "ann"), -0.5)
        self.assertEqual(self.client.zincrby(A, INFINITE, "ann"), INFINITE)

    def test_removing(self) -> None:
        z = self.client
        z.zadd(A, {"m%d" % i: i for i in range(10)})
        self.assertEqual(z.zrem(A, "m0", "none"), 1)
        self.assertEqual(z.zremrangebyrank(A, 0, 1), 2)
        self.assertEqual(z.zremrangebyscore(A, "(3", 5), 2)
        self.assertEqual(z.zrange(A, 0, -1), [b"m3", b"m6", b"m7", b"m8", b"m9"])
        z.zadd(B, dict.fromkeys("abcde", 0))
        self.assertEqual(z.zremrangebylex(B, "[b", "(d"), 2)
        self.assertEqual(z.zrange(B, 0, -1), [b"a", b"d", b"e"])


class Reading(Session):
    def setUp(self) -> None:
        super().setUp()
        self.client.zadd(A, {"ann": 1, "bob": 2, "cid": 3.5, "dan": 4})
        self.client.zadd(B, {"bob": 10, "dan": 20, "eve": 30})
        self.client.zadd(C, dict.fromkeys("abcde", 0))

    def test_counting(self) -> None:
        z = self.client
        self.assertEqual((z.zcard(A), z.zcard("none")), (4, 0))
        self.assertEqual((z.zcount(A, 2, "+inf"), z.zcount(A, "(2", 3.5)), (3, 1))
        self.assertEqual((z.zlexcount(C, "-", "+"), z.zlexcount(C, "(a", "[c")), (5, 2))

    def test_scores_and_ranks(self) -> None:
        z = self.client
        self.assertEqual((z.zscore(A, "cid"), z.zscore(A, "none")), (3.5, None))
        self.assertEqual(z.zmscore(A, ["ann", "none", "dan"]), [1.0, None, 4.0])
        self.assertEqual((z.zrank(A, "ann"), z.zrevrank(A, "ann"), z.zrank(A, "none")), (0, 3, None))
        if VERSION >= (5, 0) and not IS_REDIS:  # Redis has WITHSCORE since 7.2.
            self.assertEqual(pairs([z.zrank(A, "cid", withscore=True)]), [(2, 3.5)])
            self.assertEqual(pairs([z.zrevrank(A, "cid", withscore=True)]), [(1, 3.5)])

    def test_zrange(self) -> None:
        z = self.client
        self.assertEqual(z.zrange(A, 1, -2), [b"bob", b"cid"])
        self.assertEqual(z.zrange(A, 0, 1, desc=True), [b"dan", b"cid"])
        self.assertEqual(pairs(z.zrange(A, 2, 2, withscores=True)), [(b"cid", 3.5)])
        self.assertEqual(z.zrange(A, "(1", 4, byscore=True, offset=1, num=1), [b"cid"])
        self.assertEqual(z.zrange(A, "+inf", 2, byscore=True, desc=True), [b"dan", b"cid", b"bob"])
        self.assertEqual(z.zrange(C, "[b", "(d", bylex=True), [b"b", b"c"])
        self.assertEqual(z.zrange(C, "+", "[c", bylex=True, desc=True, offset=0, num=2), [b"e", b"d"])
        self.assertEqual(z.zrevrange(A, 0, 0), [b"dan"])
        self.assertEqual(pairs(z.zrevrange(A, 0, 0, withscores=True)), [(b"dan", 4)])

    def test_ranges_by_older_names(self) -> None:
        z = self.client
        self.assertEqual(z.zrangebyscore(A, 2, 4, start=0, num=2), [b"bob", b"cid"])
        self.assertEqual(pairs(z.zrangebyscore(A, "-inf", "(2", withscores=True)), [(b"ann", 1)])
        self.assertEqual(z.zrevrangebyscore(A, 4, "(2"), [b"dan", b"cid"])
        self.assertEqual(pairs(z.zrevrangebyscore(A, 1, 0, withscores=True)), [(b"ann", 1)])
        self.assertEqual(z.zrangebylex(C, "-", "(c"), [b"a", b"b"])
        self.assertEqual(z.zrangebylex(C, "-", "+", start=3, num=5), [b"d", b"e"])
        self.assertEqual(z.zrevrangebylex(C, "+", "[d"), [b"e", b"d"])

    def test_zrangestore(self) -> None:
        z = self.client
        self.assertEqual(z.zrangestore(D, A, 1, 2), 2)
        self.assertEqual(pairs(z.zrange(D, 0, -1, withscores=True)), [(b"bob", 2), (b"cid", 3.5)])
        self.assertEqual(z.zrangestore(D, A, 3, 0, byscore=True, desc=True, offset=0, num=1), 1)
        self.assertEqual(z.zrange(D, 0, -1), [b"bob"])
        self.assertEqual(z.zrangestore(D, C, "[x", "+", bylex=True), 0)
        self.assertEqual(z.exists(D), 0)

    def test_random_members(self) -> None:
        z = self.client
        self.assertIn(z.zrandmember(A), [b"ann", b"bob", b"cid", b"dan"])
        self.assertEqual(sorted(z.zrandmember(A, 9)), [b"ann", b"bob", b"cid", b"dan"])
        self.assertEqual(len(z.zrandmember(A, -9)), 9)
        self.assertEqual(sorted(pairs(z.zrandmember(B, 9, withscores=True))), [(b"bob", 10), (b"dan", 20), (b"eve", 30)])

    def test_scanning(self) -> None:
        z = self.client
        z.zadd(D, {"m%04d" % i: i for i in range(3000)})
        seen = dict(z.zscan_iter(D, count=100))
        self.assertEqual(seen, {b"m%04d" % i: float(i) for i in range(3000)})
        self.assertEqual(len(list(z.zscan_iter(D, match="m00*"))), 100)
        cursor, found = z.zscan(A)
        self.assertEqual((cursor, sorted(pairs(found))), (0, [(b"ann", 1), (b"bob", 2), (b"cid", 3.5), (b"dan", 4)]))


class Taking(Session):
    def setUp(self) -> None:
        super().setUp()
        self.client.zadd(A, {"ann": 1, "bob": 2, "cid": 3, "dan": 4, "eve": 5})

    def test_popping(self) -> None:
        z = self.client
        self.assertEqual(pairs(z.zpopmin(A)), [(b"ann", 1)])
        self.assertEqual(pairs(z.zpopmax(A, 2)), [(b"eve", 5), (b"dan", 4)])
        self.assertEqual(pairs(z.zpopmin(A, 9)), [(b"bob", 2), (b"cid", 3)])
        self.assertEqual((z.zpopmin(A), z.zpopmax(A)), ([], []))
        self.assertEqual(z.exists(A), 0)

    def test_zmpop(self) -> None:
        key, popped = self.client.zmpop(2, [D, A], min=True, count=2)
        self.assertEqual((key, pairs(popped)), (A.encode(), [(b"ann", 1), (b"bob", 2)]))
        key, popped = self.client.zmpop(1, [A], max=True)
        self.assertEqual(pairs(popped), [(b"eve", 5)])
        self.assertIsNone(self.client.zmpop(1, [D], min=True))

    def test_what_would_block_takes_what_is_there(self) -> None:
        z = self.client
        self.assertEqual(list(z.bzpopmin([D, A], timeout=1)), [A.encode(), b"ann", 1.0])
        self.assertEqual(list(z.bzpopmax(A, timeout=1)), [A.encode(), b"eve", 5.0])
        key, popped = z.bzmpop(1, 2, [D, A], min=True, count=2)
        self.assertEqual((key, pairs(popped)), (A.encode(), [(b"bob", 2), (b"cid", 3)]))


class Combining(Session):
    def setUp(self) -> None:
        super().setUp()
        self.client.zadd(A, {"ann": 1, "bob": 2, "cid": 3})
        self.client.zadd(B, {"bob": 10, "cid": 20, "dan": 30})

    def check(self, reply: object, *expected: tuple[bytes, float]) -> None:
        self.assertEqual(pairs(reply), list(expected))

    def test_union(self) -> None:
        z = self.client
        self.assertEqual(z.zunion([A, B]), [b"ann", b"bob", b"cid", b"dan"])
        self.check(z.zunion([A, B], withscores=True), (b"ann", 1), (b"bob", 12), (b"cid", 23), (b"dan", 30))
        self.check(z.zunion([A, B], aggregate="MIN", withscores=True), (b"ann", 1), (b"bob", 2), (b"cid", 3), (b"dan", 30))
        self.check(z.zunion({A: 10, B: 1}, "MAX", True), (b"ann", 10), (b"bob", 20), (b"cid", 30), (b"dan", 30))
        self.assertEqual(z.zunionstore(D, {A: 2, B: 0}), 4)
        self.check(z.zrange(D, 0, -1, withscores=True), (b"dan", 0), (b"ann", 2), (b"bob", 4), (b"cid", 6))
        self.assertEqual(z.zunionstore(D, [A, B], aggregate="MAX"), 4)

    def test_intersection(self) -> None:
        z = self.client
        self.assertEqual(z.zinter([A, B]), [b"bob", b"cid"])
        self.check(z.zinter({A: 1, B: 0.5}, withscores=True), (b"bob", 7), (b"cid", 13))
        self.check(z.zinter([A, B], aggregate="MIN", withscores=True), (b"bob", 2), (b"cid", 3))
        self.assertEqual((z.zintercard(2, [A, B]), z.zintercard(2, [A, B], limit=1)), (2, 1))
        self.assertEqual(z.zinterstore(D, [A, B], aggregate="MAX"), 2)
        self.check(z.zrange(D, 0, -1, withscores=True), (b"bob", 10), (b"cid", 20))

    def test_difference(self) -> None:
        z = self.client
        self.assertEqual(z.zdiff([A, B]), [b"ann"])
        self.check(z.zdiff([B, A], withscores=True), (b"dan", 30))
        self.assertEqual(z.zdiffstore(D, [A, B]), 1)
        self.check(z.zrange(D, 0, -1, withscores=True), (b"ann", 1))


class Keys(Session):
    def test_keys(self) -> None:
        z = self.client
        for key in (A, B, C):
            z.zadd(key, {"ann": 1})
        self.assertEqual((z.exists(A, B, D), z.touch(A, D), z.type(A), z.type(D)), (2, 1, b"zset", b"none"))
        self.assertEqual((sorted(z.keys("{t}*")), z.dbsize()), ([b"{t}a", b"{t}b", b"{t}c"], 3))
        self.assertEqual(sorted(z.scan_iter(match="{t}[ab]")), [b"{t}a", b"{t}b"])
        self.assertIn(z.randomkey(), [b"{t}a", b"{t}b", b"{t}c"])
        self.assertTrue(z.rename(A, D))
        self.assertFalse(z.renamenx(B, D))
        self.assertTrue(z.copy(D, A))
        self.assertFalse(z.copy(D, B))
        self.assertTrue(z.copy(D, B, replace=True))
        self.assertEqual((z.delete(A, "none"), z.unlink(B, C, D), z.dbsize()), (1, 3, 0))

    def test_time_to_live(self) -> None:
        z = self.client
        z.zadd(A, {"ann": 1})
        self.assertEqual((z.ttl(A), z.pttl(A), z.ttl(D)), (-1, -1, -2))
        self.assertTrue(z.expire(A, 100))
        self.assertTrue(90 < z.ttl(A) <= 100)
        self.assertTrue(z.persist(A))
        self.assertEqual(z.ttl(A), -1)

    def test_other_types_are_refused(self) -> None:
        if not IS_REDIS:
            with self.refused("but no lists"):
                self.client.lpush("a", "b")


class Completeness(unittest.TestCase):
    def test_no_method_of_sorted_sets_is_left_out(self) -> None:
        with open(__file__, encoding="utf-8") as source:
            text = source.read()
        methods = [name for name in vars(redis.commands.core.SortedSetCommands) if not name.startswith("_")]
        self.assertGreater(len(methods), 30)
        self.assertEqual([name for name in methods if ".%s(" % name not in text], [])


class Connection(Session):
    def test_what_a_client_says_of_itself(self) -> None:
        z = self.client
        self.assertTrue(z.ping())
        self.assertEqual(z.echo("hello"), b"hello")
        self.assertTrue(z.client_setname("board"))
        self.assertIn(z.client_getname(), ("board", b"board"))
        self.assertGreater(z.client_id(), 0)
        self.assertIn("redis_version", z.info())
        self.assertEqual(z.config_get("appendonly").keys(), {"appendonly"})
        self.assertTrue(z.select(0))
        if VERSION >= (5, 0):
            self.assertEqual(z.get_connection_kwargs()["protocol"], PROTOCOL)
