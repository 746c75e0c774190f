"""Scripts on real nodes: keys, rollback, rights, rates and the cache. test_lua.py covers the language."""

import contextlib
import functools
import hashlib
import itertools
import random
import select
import tempfile
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from client import Client
from connections import ErrorReply, RedisClient
from laureld import PROGRAMS
from ports import free_ports
from processes import run
from servers import Cluster, Standalone
from waiting import eventually

CALL = "return redis.call(unpack(ARGV))"
STOP = " string.rep('x', 2^27)"
SLOW = " for i = 1, 1e6 do local _ = i % 7 end "
"""Too long for an event loop."""
TRANSFER = """
local from, to = redis.call('GET', KEYS[1]) or 0, redis.call('GET', KEYS[2]) or 0
redis.call('MSET', KEYS[1], from - 1, KEYS[2], to + 1)
return redis.call('GET', KEYS[2])
"""
FORMS = ["ZADD k n n n n", "ZINCRBY k n n", "ZREM k n", "ZPOPMAX k", "ZRANGE k 0 -1 WITHSCORES", "DEL k k", "INCR k", "MGET k k",
         "HSET k n n", "HGETALL k", "EXPIREAT k 4102444800", "EXPIRETIME k"]


def digest(script: str) -> str:
    return hashlib.sha1(script.encode()).hexdigest()


def evaluate(script: str, keys: list[str], *values: str) -> list[str]:
    return ["EVAL", script, str(len(keys)), *keys, *values]


class ScriptTest(unittest.TestCase):
    kind = Standalone
    servers: Standalone
    ports: list[int]

    @classmethod
    def setUpClass(cls) -> None:
        cls.servers = cls.kind(Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="laurel-scripts-"))))
        cls.addClassCleanup(cls.servers.close)
        cls.ports = free_ports(cls.servers.size)
        cls.servers.extra_settings = [{"redis": f"127.0.0.1:{port}"} for port in cls.ports]
        cls.servers.open()

    def make_project(self, name: str) -> str:
        self.servers.administer("POST /tenants/default/projects", {"id": name, "name": name})
        return self.make_key(name, "read", "write", "admin")

    def make_key(self, project: str, *scopes: str, **more: object) -> str:
        return str(self.servers.administer(f"POST /projects/{project}/keys", {"name": "test", "scopes": scopes, **more})["key"])

    def connect(self, key: str, node: int = 0) -> RedisClient:
        client = self.enterContext(contextlib.closing(RedisClient(self.ports[node % len(self.ports)], "")))
        eventually(lambda: client.ask("AUTH", key) == "OK" and client.ask("EVAL", "return 1", "0") == 1)
        return client

    def expect_error(self, reply: Any, text: str) -> None:
        self.assertIsInstance(reply, ErrorReply)
        self.assertIn(text, reply.text)


class Scripts(ScriptTest):
    def test_pipelines_that_take_many_time_slices_run_each_command_once(self) -> None:
        key, members = self.make_project("slices"), [str(number // 2) for number in range(400)]
        commands = [["ZADD", "{a}many", *members], ["ZINCRBY", "{a}sum", "1", "ann"], ["DEL", "{a}many"]] * 40
        with ThreadPoolExecutor(3) as pool:
            replies = pool.map(lambda client: client.pipeline(commands), [self.connect(key, node) for node in range(3)])
            self.assertEqual(sorted(int(total) for each in replies for total in each[1::3]), list(range(1, 121)))

    def test_scripts_equal_their_commands_and_stopped_ones_change_nothing(self) -> None:
        chance, keys = random.Random(58), [f"key{number}" for number in range(5)]
        secrets = [self.make_project(name) for name in ("model", "spread", "together~redis")]
        model = self.connect(secrets[0])
        clients = [[self.connect(secret, node) for node in range(3)] for secret in secrets[1:]]
        for _ in range(40):
            used = chance.sample(keys, chance.choice([1, 3]))
            commands = [[{"k": chance.choice(used), "n": str(chance.randrange(4))}.get(word, word) for word in form.split()]
                        for form in chance.choices(FORMS, k=5)]
            source = "local r = {" + ",".join(f"redis.pcall{tuple(words)}" for words in commands) + "}"
            expected, declared, is_queued = model.pipeline(commands), chance.choice([used, used, []]), chance.random() < 0.4
            for client in map(chance.choice, clients):
                self.expect_error(client.ask(*evaluate(source + STOP, declared)), "memory limit")
                script = evaluate(source + " return r", declared)
                reply = client.pipeline([["MULTI"], ["TYPE", "other"], script, ["EXEC"]])[3][1] if is_queued else client.ask(*script)
                self.assertEqual(reply, expected, source)
        reads = [[name, key, *rest] for key in keys
                 for name, *rest in (["GET"], ["HGETALL"], ["EXPIRETIME"], ["ZRANGE", "0", "-1", "WITHSCORES"])]
        expected = model.pipeline(reads)
        self.servers.kill()
        self.assertEqual([self.connect(secret).pipeline(reads) for secret in secrets[1:]], [expected] * 2)

    def test_slow_scripts_are_atomic_and_run_once(self) -> None:
        key = self.make_project("slow~redis")
        clients, members = [self.connect(key, node) for node in range(3)], [f"m{number}" for number in range(300)]
        clients[0].ask("SADD", "hat", *members)
        source = f"""local count, drawn = redis.call('GET', 'count') or 0, redis.call('SPOP', 'hat') {SLOW}
            redis.call('SET', 'count', count + 1) redis.call('SADD', 'drawn', drawn)"""
        script, stopped, plain = evaluate(source, []), evaluate(source + STOP, []), ["INCR", "count"]
        commands = [plain, script, plain, ["MULTI"], plain, stopped, script, ["EXEC"]]
        # On a busy machine, forwarded commands would time out behind each other.
        with ThreadPoolExecutor(3 // self.servers.size) as pool:
            for replies in pool.map(lambda client: client.pipeline(commands), clients):
                self.assertIsInstance(replies[-1], list)
                self.expect_error(replies[-1][1], "memory limit")
                self.assertEqual([replies[1], replies[-1][2]], [None, None])
        count, drawn, left = clients[0].pipeline([["GET", "count"], ["SMEMBERS", "drawn"], ["SMEMBERS", "hat"]])
        self.assertEqual((count, len(drawn), sorted(drawn + left)), ("15", 6, sorted(members)))

    def test_scripts_write_to_sets_with_metadata_and_stopped_ones_keep_it(self) -> None:
        key = self.make_project("skins")
        client, http = self.connect(key), self.enterContext(contextlib.closing(Client(self.servers.ports[0], key)))
        http.ask("PUT /v1/adoptions/week", {})
        others = [f"other{number}" for number in range(8)]

        def entries(name: str) -> dict[str, Any]:
            page = http.ask(f"GET /v1/leaderboards/{name}/top?metadata=true")
            return {entry["user"]: (entry["score"], entry.get("metadata")) for entry in page["entries"]}

        for name in ("week", "plain"):
            client.ask("ZADD", name, "0", "ann")
            http.ask("POST /v1/scores/update", {"leaderboard": name, "user": "guest", "score": 1, "metadata": {"skin": "red"}})
            add = "redis.call('ZINCRBY', KEYS[1], 1, 'ann') "
            wreck = add + "redis.call('ZADD', KEYS[1], 9, 'guest') redis.call('ZREM', KEYS[1], 'guest') redis.call('DEL', KEYS[1]) "
            # On the event loop, on a thread and across shards, each alone and in a transaction.
            ways = list(itertools.product([("", [name]), (SLOW, [name]), ("", [name, *others])], [False, True]))
            for (pause, keys), is_queued in ways:
                stopped, kept = evaluate(wreck + pause + STOP, keys), evaluate(add + pause, keys)
                replies = [client.pipeline([["MULTI"], each, ["EXEC"]] if is_queued else [each])[-1] for each in (stopped, kept)]
                self.assertIn("memory limit", repr(replies[0]))
                self.assertEqual(replies[1], [None] if is_queued else None)
            for form in ["ZADD k 7 guest", "ZINCRBY k 1 guest", "ZPOPMIN k", "ZMPOP 1 k MAX COUNT 2", "ZREMRANGEBYRANK k 0 0", "UNLINK k",
                         "ZREMRANGEBYSCORE k 0 1", "ZREMRANGEBYLEX k - +", "ZUNIONSTORE k 2 k k", "ZINTERSTORE k 1 k", "ZDIFFSTORE k 1 t",
                         "ZRANGESTORE k k 1 1", "RENAME k t", "COPY k t", "SET k 1", "PEXPIREAT k 1", "EXPIRE k 1", "SUNIONSTORE k t"]:
                keys = [name, f"{{{name}}}other"]
                words = [dict(zip("kt", keys)).get(word, word) for word in form.split()]
                self.expect_error(client.ask(*evaluate("redis.call(unpack(ARGV))" + STOP, keys, *words)), "memory limit")
        expected = {"ann": (len(ways), None), "guest": (1, {"skin": "red"})}
        self.assertEqual([entries("week"), entries("plain")], [expected] * 2)
        self.servers.kill()
        http = self.enterContext(contextlib.closing(Client(self.servers.ports[0], key)))
        self.assertEqual([entries("week"), entries("plain")], [expected] * 2)

    def test_undeclared_keys_are_loaded_from_disk(self) -> None:
        key = self.make_project("cold~redis")
        self.connect(key).pipeline([["ZADD", f"set{number}", "1", "ann"] for number in range(12)])
        self.servers.restart()
        source = "return {redis.call('INCR', 'runs'), redis.call('EXISTS', 'set' .. ARGV[1], 'set' .. ARGV[1] + 6)}"
        for node in range(3):
            plain, queued = ([["INCR", "runs"], evaluate(source, [], str(2 * node + offset))] for offset in (0, 1))
            replies, count = self.connect(key, node).pipeline([*plain, ["MULTI"], *queued, ["EXEC"]]), 4 * node
            self.assertEqual(replies[:2] + replies[-1], [count + 1, [count + 2, 2], count + 3, [count + 4, 2]])

    def test_inner_commands_need_the_callers_rights(self) -> None:
        owner = self.make_project("rights~redis")
        narrow = self.make_key("rights~redis", "read", "write", leaderboards=["open*"])
        for node in range(self.servers.size):
            client = self.connect(narrow, node)
            self.assertEqual(client.ask(*evaluate(CALL, [], "INCR", "open1")), node + 1)
            for command in ("DEL open1", "GET secret", "KEYS *", "PUBLISH secret 1"):
                self.expect_error(client.ask(*evaluate(CALL, [], *command.split())), "NOPERM")
            client = self.connect(owner, node)
            self.expect_error(client.ask("EVAL_RO", CALL, "0", "DEL", "open1"), "read-only")
            self.expect_error(client.ask("EVAL", "#!lua flags=no-writes\n" + CALL, "0", "DEL", "open1"), "read-only")
        for command in ("EVAL 1 0", "FLUSHALL", "MULTI", "BZPOPMIN a 0"):
            self.expect_error(client.ask(*evaluate(CALL, [], *command.split())), "not allowed from script")

    def test_inner_commands_count_towards_the_rate_limit(self) -> None:
        self.make_project("rates")
        for node, keys in enumerate([["a"], ["a"], ["a"], []]):
            client = self.connect(self.make_key("rates", "read", rate={"requests": 50, "seconds": 3600, "burst": 50}), node)
            self.assertIsNone(client.ask(*evaluate("for i = 1, 60 do redis.call('GET', 'a') end", keys)))
            self.expect_error(client.ask("GET", "a"), "RATELIMIT")

    def test_only_finished_scripts_publish(self) -> None:
        key = self.make_project("news")
        listener, source = self.connect(key), "redis.call('PUBLISH', 'news', ARGV[1])"
        listener.ask("SUBSCRIBE", "news")
        for node, keys in enumerate([["a"], ["a"], ["a"], []]):
            self.connect(key, node).pipeline([evaluate(source + STOP, keys, "lost"), *(evaluate(source, keys, text) for text in "12")])
            self.assertEqual([listener.read()[2] for _ in range(2)], ["1", "2"])
        pair = [evaluate(source, ["a"], "script"), ["PUBLISH", "news", "plain"]]
        self.connect(key).pipeline([*pair, ["MULTI"], *pair, ["EXEC"]])
        self.assertEqual([listener.read()[2] for _ in range(4)], ["script", "plain"] * 2)


class ClusterScripts(Scripts):
    kind = Cluster

    def test_scripts_stay_atomic_during_moves_a_division_and_a_crash(self) -> None:
        key, done = self.make_project("moving"), threading.Event()
        groups = [[f"counter{group}:{number}" for number in range(4)] for group in range(8)]
        source = "local n = {} for i, key in ipairs(KEYS) do n[i] = redis.call('INCR', key) end return n"
        totals: list[tuple[Any, ...]] = []

        def increment(client: RedisClient, keys: list[str]) -> bool:
            if isinstance(reply := client.ask(*evaluate(source, keys)), list):
                totals.append((keys[0], *reply))
            return isinstance(reply, list)

        def repeat(client: RedisClient, keys: list[str]) -> None:
            with contextlib.suppress(OSError):
                while not done.wait(0.01):
                    increment(client, keys)

        def move(shard: int) -> None:
            def owner() -> Any:
                return self.servers.administer(f"GET /shards/{shard}")["owner"]

            old, count = eventually(owner), len(totals)
            target = next(node["id"] for node in self.servers.administer("GET /nodes")["items"] if node["id"] != old)
            self.servers.administer(f"POST /shards/{shard}/move", {"to": target})
            eventually(lambda: owner() == target and len(totals) > count)

        with ThreadPoolExecutor(16) as pool:
            try:
                for node, keys in enumerate(groups * 2):
                    pool.submit(repeat, self.connect(key, node), keys)
                for shard in range(2):
                    move(shard)
                run(PROGRAMS / "laurel", "shards", "divide", "--to", "8", "--yes", "--admin", f"127.0.0.1:{self.servers.admin}",
                    "--token", f"@{self.servers.data(0)}/operator.key")
                self.servers.kill()
            finally:
                done.set()
        for keys in groups:
            eventually(functools.partial(increment, self.connect(key), keys))
        self.assertEqual([each for each in totals if len(set(each[1:])) > 1], [], "a script saw a part of another")
        self.assertEqual(len(set(totals)), len(totals))


class StandaloneScripts(ScriptTest):
    def test_concurrent_scripts_across_shards_lose_no_update(self) -> None:
        key = self.make_project("bank")
        commands = [evaluate(TRANSFER, [f"account{number}", "pot"]) for number in range(8)]
        with ThreadPoolExecutor(3) as pool:
            replies = pool.map(lambda client: client.pipeline(commands), [self.connect(key) for _ in range(3)])
        self.assertCountEqual([str(reply) for each in replies for reply in each], map(str, range(1, 25)))

    def test_other_projects_are_served_while_a_script_runs(self) -> None:
        busy, other = (self.connect(self.make_project(name)) for name in ("busy", "neighbour"))

        def rounds_during_a_script() -> int:
            busy.socket.sendall(b'EVAL "while true do redis.call([[GET]], KEYS[1]) end" 1 a\r\n')
            count = 0
            while count < 6 and not select.select([busy.socket], [], [], 0)[0]:
                self.assertEqual(other.pipeline([["ZCARD", f"key{number}"] for number in range(32)]), [0] * 32)
                count += 1
            self.expect_error(busy.read(), "time limit")
            return count

        # A slow client may miss a whole script, but no client gets this far during one that blocks its event loop.
        eventually(lambda: rounds_during_a_script() == 6)

    def test_slow_scripts_read_their_own_writes(self) -> None:
        chance = random.Random(93)
        model, client = (self.connect(self.make_project(name)) for name in ("plain~redis", "paused~redis"))
        forms = [*FORMS, *["ZADD k GT CH n n", "ZINCRBY k n n", "ZSCORE k n"] * 4, "ZRANK k n", "RENAME k k", "KEYS k"]
        for _ in range(25):
            commands = [[{"k": chance.choice("ab"), "n": chance.choice("123")}.get(word, word) for word in form.split()]
                        for form in ["DEL k", *chance.choices(forms, k=8)]]
            source = "".join(f"r[#r + 1] = redis.pcall{tuple(words)}" + SLOW.replace("1e6", "1e5") for words in commands)
            self.assertEqual(client.ask(*evaluate(f"local r = {{}} {source} return r", [])), model.pipeline(commands), commands)

    def test_a_slow_script_writes_a_rewritten_score_only_twice(self) -> None:
        client = self.connect(self.make_project("rewriting~redis"))
        rewrite = "for i = 1, 500 do redis.call('ZINCRBY', 'a', 1, 'ann') redis.call('ZADD', 'a', -i, 'bob') end "
        script = evaluate(rewrite + SLOW + "redis.call('RENAME', 'a', 'b')" + rewrite, [])
        client.pipeline([["MULTI"], script, evaluate(rewrite + STOP, []), ["EXEC"]])
        self.assertEqual(client.pipeline([["ZMSCORE", key, "ann", "bob"] for key in "ab"]), [["500", "-500"]] * 2)
        usage = self.servers.administer("GET /projects/rewriting~redis/usage")
        # RENAME copies the entries of a small set.
        self.assertEqual(usage["now"]["set_entries_changed"], 4 + 2 + 4)

    def test_the_writes_of_a_slow_script_count_towards_the_plan_together(self) -> None:
        self.servers.administer("POST /plans", {"id": "small", "name": "Small", "quota": {"entries": 3}})
        self.servers.administer("POST /tenants", {"id": "small", "name": "Small", "plan": "small"})
        self.servers.administer("PUT /tenants/small/scripts", {"allowed": True})
        self.servers.administer("POST /tenants/small/projects", {"id": "small~redis", "name": "Game"})
        client = self.connect(self.make_key("small~redis", "read", "write", "admin"))
        first, second = (f"redis.call('ZADD', '{key}', 1, 'ann', 2, 'bob')" for key in "ab")
        self.expect_error(client.ask(*evaluate(first + SLOW + second, [])), "LIMIT")
        self.assertEqual(client.pipeline([["DBSIZE"], evaluate(first, [])]), [0, None])
        self.assertEqual(client.pipeline([evaluate("redis.call('DEL', 'a')" + SLOW + second, []), ["KEYS", "*"]]), [None, ["b"]])

    def test_a_script_at_a_limit_changes_nothing(self) -> None:
        key = self.make_project("limits")
        client = self.connect(key)
        self.enterContext(contextlib.closing(Client(self.servers.ports[0], key))).ask("POST /v1/leaderboards", {"id": "race"})
        fill = "for i = 1, 9 do redis.pcall('SET', 'a', string.rep(i, 900000)) end"
        for keys, source, error in [
            (["a"], "while true do pcall(type, 1) end", "time limit"), (["a"], fill, "write size"), ([], fill, "write size"),
            (["a"], "redis.pcall('SET', 'a', string.rep('x', 2^21))", "argument size"),
            (["a"], "while true do redis.pcall('PUBLISH', 'a', string.rep('x', 99999)) end", "message size"),
            (["a"], "redis.pcall('GET', 'b')", "aren't in KEYS"), ([], "redis.pcall('SPOP', 'b')", "SPOP"),
            (["a", "race"], "redis.pcall('ZADD', 'race', 1, 'ann')", "with a definition"),
        ]:
            self.expect_error(client.ask(*evaluate("redis.call('INCR', 'a') " + source, keys)), error)
            self.assertEqual(client.ask("EXISTS", "a"), 0)
        for count, keys in enumerate([["a"], []], 1):
            self.expect_error(client.ask(*evaluate("redis.call('INCR', 'a') error('own')", keys)), "own")
            self.assertEqual(client.ask("GET", "a"), str(count))

    def test_a_pipeline_of_scripts_continues_in_the_next_record(self) -> None:
        script = evaluate("redis.call('SET', KEYS[1], string.rep('x', 900000)) return redis.call('INCR', 'runs')", ["a"])
        self.assertEqual(self.connect(self.make_project("long~redis")).pipeline([script] * 12), list(range(1, 13)))

    def test_each_project_has_a_bounded_cache(self) -> None:
        client, other = (self.connect(self.make_project(name)) for name in ("cache", "other"))
        sources = [f"return -{number}" for number in range(501)]
        self.assertEqual(client.pipeline([["SCRIPT", "LOAD", source] for source in sources]), list(map(digest, sources)))
        self.expect_error(client.ask("EVAL", "return (", "0"), "compiling")
        self.assertEqual(client.ask("SCRIPT", "EXISTS", *map(digest, ["return (", *sources[:2]])), [0, 0, 1])
        call = ["EVALSHA", digest(sources[7]).upper(), "0"]
        self.expect_error(other.ask(*call), "NOSCRIPT")
        self.assertEqual(other.pipeline([["MULTI"], ["SCRIPT", "LOAD", sources[7]], call, ["EXEC"]])[3][1], -7)
        self.expect_error(other.pipeline([["SCRIPT", "FLUSH"], call])[1], "NOSCRIPT")
        self.assertEqual(client.ask(*call), -7)

    def test_a_script_lists_the_keys_of_its_database(self) -> None:
        client = self.connect(self.make_project("listing~redis"))
        client.pipeline([["SET", "a0", "1"], ["SELECT", "15"], ["MSET", "a1", "1", "a2", "1", "b", "1"], ["ZADD", "a3", "1", "ann"]])
        scan = """local page, all = {0}, {}
            repeat page = redis.call('SCAN', page[1], 'COUNT', 1, 'TYPE', 'string') all[#all + 1] = page[2][1] until page[1] == '0'
            return {all, redis.call('KEYS', 'a*'), KEYS}"""
        self.assertEqual(list(map(sorted, client.ask(*evaluate(scan, ["b"])))), [["a1", "a2", "b"], ["a1", "a2", "a3"], ["b"]])

    def test_adopted_sets_see_each_kept_score_once(self) -> None:
        key = self.make_project("adopted")
        client, http = self.connect(key), self.enterContext(contextlib.closing(Client(self.servers.ports[0], key)))
        http.ask("PUT /v1/adoptions/week", {"rules": [{"rule": "beyond", "score": 100}, {"rule": "pace", "scores": 2}]})
        self.expect_error(client.ask(*evaluate("redis.call('ZADD', 'week', 999, 'ann')" + STOP, ["week"])), "memory limit")
        client.ask("ZADD", "week", "1", "ann")
        client.ask(*evaluate("redis.call('ZADD', 'week', 2, 'ann') redis.call('ZADD', 'week', 500, 'bob')", []))
        self.assertEqual([review["user"] for review in http.ask("GET /v1/reviews")["reviews"]], ["bob"])
        self.servers.catch_up("feed")
        events = http.ask("GET /v1/events?type=score.changed")["events"]
        self.assertEqual([each["data"]["user"] for each in events], ["ann", "ann", "bob"])
