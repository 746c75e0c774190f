"""Small Redis requests that ask for huge replies or much work, on a node whose replies are limited to 1 MiB."""

import contextlib
import tempfile
import time
import unittest
from pathlib import Path
from typing import Any

from connections import ErrorReply, HTTPClient, RedisClient
from ports import free_ports
from servers import Standalone

LIMIT = 1 << 20
VALUE = "v" * 100_000
SLOW = "for i = 1, 1e6 do local _ = i % 7 end"
LONG_MEMBERS = [f"{number:03}" + "m" * 60_000 for number in range(40)]


def size(reply: Any) -> int:
    return sum(map(size, reply)) if isinstance(reply, list) else len(reply) if isinstance(reply, str) else 0


class Extremes(unittest.TestCase):
    servers: Standalone
    port: int

    @classmethod
    def setUpClass(cls) -> None:
        cls.servers = Standalone(Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="laurel-extremes-"))))
        cls.addClassCleanup(cls.servers.close)
        [cls.port] = free_ports(1)
        cls.servers.extra_settings = [{"redis": f"127.0.0.1:{cls.port}", "redis-reply-bytes-max": str(LIMIT)}]
        cls.servers.open()

    def connect(self, project: str) -> RedisClient:
        self.servers.administer("POST /tenants/default/projects", {"id": project, "name": project})
        key = self.servers.administer(f"POST /projects/{project}/keys", {"name": "test", "scopes": ["read", "write", "admin"]})["key"]
        return self.enterContext(contextlib.closing(RedisClient(self.port, key)))

    def expect_error(self, reply: Any, text: str) -> None:
        self.assertIsInstance(reply, ErrorReply, f"{reply!s:.100}")
        self.assertIn(text, reply.text)

    def test_the_replies_of_a_transaction_are_limited_together_and_its_writes_all_run(self) -> None:
        client, keys = self.connect("totals"), [f"key{number}" for number in range(12)]
        client.pipeline([*(["SET", key, VALUE] for key in keys), ["CLIENT", "SETNAME", VALUE]])
        client.pipeline([["ZADD", "{key0}set", "1", member] for member in LONG_MEMBERS[:20]])
        read, dropped = "the reply would have more than", "the command has run"
        script = ["EVAL", "return redis.call('GET', KEYS[1])", "1", "key0"]
        for number, (name, first, commands, error) in enumerate([
            ("one shard", [], [["GET", "key0"]] * 48, read),
            ("several shards", [], [["GET", key] for key in keys] * 4, read),
            ("several steps", [], [["GET", "key0"], ["RANDOMKEY"]] * 24 + [["GET", "key0"]], read),
            ("writes", [], [["GETEX", "key0"]] * 48, dropped),
            ("writes in several shards", [], [["GETEX", key] for key in keys] * 4, dropped),
            ("scripts", [], [script] * 48, dropped),
            ("a slow script", [["EVAL", SLOW, "1", "key0"]], [["GET", "key0"]] * 48, read),
            ("a script across shards", [["EVAL", "return 1", "12", *keys]], [["GET", "key0"]] * 48, read),
            ("no keys", [], [["CLIENT", "GETNAME"]] * 48, dropped),
        ], 1):
            with self.subTest(name):
                *replies, count = client.pipeline([["MULTI"], *first, *commands, ["INCR", "{key0}count"], ["EXEC"]])[-1]
                self.assertEqual(count, number)
                self.assertTrue(replies[len(first)] == VALUE)
                self.assertLessEqual(size(replies), 2 * LIMIT)
                self.expect_error([reply for reply in replies if isinstance(reply, ErrorReply)][-1], error)
        ranges = client.pipeline([["MULTI"], *[["ZRANGE", "{key0}set", "-40", "15"]] * 3, ["EXEC"]])[-1]
        self.assertLessEqual(size(ranges), 2 * LIMIT)

    def test_a_script_whose_reply_is_dropped_still_publishes(self) -> None:
        client = self.connect("news~redis")
        listener = self.enterContext(contextlib.closing(RedisClient(self.port, "")))
        listener.ask("AUTH", self.servers.administer("POST /projects/news~redis/keys", {"name": "test", "scopes": ["read"]})["key"])
        listener.ask("SUBSCRIBE", "news")
        scripts = [["EVAL", "redis.call('PUBLISH', 'news', ARGV[1]) return ('x'):rep(9e5)", "0", str(number)] for number in range(4)]
        self.expect_error(client.pipeline([["MULTI"], *scripts, ["EXEC"]])[-1][-1], "the command has run")
        self.assertEqual([listener.read()[2] for _ in scripts], list("0123"))

    def test_a_client_that_reads_no_replies_gets_no_more_commands_run(self) -> None:
        client = self.connect("unread")
        other = self.enterContext(contextlib.closing(RedisClient(self.port, "")))
        other.ask("AUTH", self.servers.administer("POST /projects/unread/keys", {"name": "test", "scopes": ["read"]})["key"])
        client.ask("CLIENT", "SETNAME", VALUE * 10)
        client.socket.sendall(b"CLIENT GETNAME\r\n" * 100 + b"SET done 1\r\n")
        self.assertEqual(size(client.read()), 10 * len(VALUE))
        self.assertIsNone(other.ask("GET", "done"))
        self.assertEqual([size(client.read()) for _ in range(100)], [10 * len(VALUE)] * 99 + [len("OK")])

    def test_long_members_count_towards_the_reply_limit(self) -> None:
        client = self.connect("long~redis")
        client.pipeline([[*start, member, *end] for member in LONG_MEMBERS
                         for start, end in [(["ZADD", "z", "1"], []), (["SADD", "s"], []), (["HSET", "h"], ["1"])]])
        for command in ("ZUNION 1 z", "ZPOPMIN z 40", "ZMPOP 1 z MAX COUNT 40", "SUNION s", "SMEMBERS s", "HGETALL h"):
            self.expect_error(client.ask(*command.split()), "the reply would have more than")
        for command, key, step in [("ZSCAN", "z", 2), ("SSCAN", "s", 1), ("HSCAN", "h", 2)]:
            pages = [client.ask(command, key, "0", "COUNT", "1000")]
            while pages[-1][0] != "0":
                pages.append(client.ask(command, key, pages[-1][0], "COUNT", "1000"))
            self.assertGreater(len(pages), 1)
            self.assertTrue(sorted(member for _, page in pages for member in page[::step]) == LONG_MEMBERS)

    def test_a_pattern_that_is_too_long_is_refused_and_not_cut_off(self) -> None:
        client, member = self.connect("patterns"), "m" * 5000
        client.ask("ZADD", "z", "1", "short")
        self.assertEqual(client.ask("ZSCAN", "z", "0", "MATCH", member), ["0", []])
        client.ask("ZADD", "z", "1", member)
        self.expect_error(client.ask("ZSCAN", "z", "0", "MATCH", member), "at most 4096 bytes")
        self.assertEqual(client.ask("ZSCAN", "z", "0", "MATCH", "*" + "?" * 4096), ["0", [member, "1"]])

    def test_repeating_a_name_has_a_limit(self) -> None:
        client = self.connect("repeats")
        client.pipeline([["ZADD", "z", "1", LONG_MEMBERS[0]], ["SADD", "s", LONG_MEMBERS[0]]])
        self.assertEqual(client.ask("ZUNION", "100", *["z"] * 100, "WITHSCORES")[1], "100")
        for start, key in [("ZUNION 1000", "z"), ("ZINTERSTORE out 1000", "z"), ("ZINTERCARD 1000", "z"), ("SUNION", "s")]:
            self.expect_error(client.ask(*start.split(), *[key] * 1000), "repeated source keys")
        for subcommand in ("INFO", "DOCS"):
            self.expect_error(client.ask("COMMAND", subcommand, *["client"] * 1025), "more than 1024 entries")

    def test_a_difference_of_many_keys_leaves_out_the_members_of_each(self) -> None:
        for project in ("spread", "together~redis"):
            client, members = self.connect(project), [f"m{number:02}" for number in range(30)]
            client.ask("ZADD", "all", *(word for member in members for word in ("1", member)))
            client.ask("SADD", "large", "m29", *map(str, range(2000)))
            client.pipeline([["ZADD", member, "1", member, "1", "other"] for member in members[:20]])
            self.assertEqual(client.ask("ZDIFF", "23", "all", "missing", *members[:20], "large"), members[20:29])

    def test_many_members_leave_the_many_rankings_of_a_run_dimension(self) -> None:
        client = self.connect("tracks")
        key = self.servers.administer("POST /projects/tracks/keys", {"name": "test", "scopes": ["read", "write", "admin"]})["key"]
        api = self.enterContext(contextlib.closing(HTTPClient(self.servers.ports[0])))
        api.require(key, "POST", "/v1/leaderboards", {"id": "laps", "dimensions": [{"name": "track", "of": "run"}]})
        updates = [{"leaderboard": "laps", "user": f"u{number}", "score": number, "dimensions": {"track": str((number + lap) % 100)}}
                   for number in range(100) for lap in (0, 1)]
        api.require(key, "POST", "/v1/scores/update", {"updates": updates})
        self.assertEqual(client.ask("ZREM", "laps", "nobody", "u0", *(f"u{number}" for number in range(40))), 40)
        self.assertEqual(client.ask("ZREMRANGEBYSCORE", "laps", "40", "98"), 59)
        pages = [api.require(key, "GET", f"/v1/leaderboards/laps/top?dimension=track:{track}") for track in range(100)]
        self.assertEqual({track: [entry["user"] for entry in page["entries"]] for track, page in enumerate(pages) if page["entries"]},
                         {0: ["u99"], 99: ["u99"]})

    def test_a_removal_just_after_midnight_leaves_the_snapshots_of_the_day_alone(self) -> None:
        self.servers.administer("POST /tenants/default/projects", {"id": "night", "name": "Night", "environment": "test"})
        key = self.servers.administer("POST /projects/night/keys", {"name": "test", "scopes": ["read", "write", "admin"]})["key"]
        client = self.enterContext(contextlib.closing(RedisClient(self.port, key)))
        api, laps = self.enterContext(contextlib.closing(HTTPClient(self.servers.ports[0]))), "/v1/leaderboards/laps"
        api.require(key, "POST", "/v1/leaderboards", {"id": "laps", "dimensions": [{"name": "track", "of": "run"}],
                                                      "windows": [{"name": "past", "every": "day", "snapshots": 2}]})
        api.require(key, "POST", f"{laps}/clock?to=2031-03-03T12:00:00Z")
        api.require(key, "POST", "/v1/scores/update", {"leaderboard": "laps", "user": "ann", "score": 1, "dimensions": {"track": "alps"}})
        # Setting the clock to a later time would take the snapshots.
        api.require(key, "POST", f"{laps}/clock?to=2031-03-03T23:59:59.999Z")
        time.sleep(0.005)
        self.assertEqual(client.ask("ZREM", "laps", "ann"), 1)
        pages = [api.require(key, "GET", f"{laps}/top?window=past&season={day}{level}")
                 for day in ("2031-03-03", "2031-03-04") for level in ("", "&dimension=track:alps")]
        self.assertEqual([[entry["user"] for entry in page["entries"]] for page in pages], [["ann"], ["ann"], [], []])
