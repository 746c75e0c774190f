"""laurel copy-redis, from a real redis-server to a real node."""

import os
import pty
import random
import subprocess

from fixtures.redis_moves import DEADLINE, PASSWORD, VALKEY, Move, contents, state
from laureld import PROGRAMS
from waiting import PATIENCE

HOUR_MILLISECONDS = 3_600_000


class Copying(Move):
    def test_all_types_arrive_with_any_bytes_and_scores(self) -> None:
        for number, name in enumerate([b"ann", b"", bytes(range(256)), b"long" * 16_000]):
            self.fill(b"\xff\0\r\n {%d}" % number, name)
        self.assertEqual(self.copy().stdout, "16 keys copied, 0 pruned, 0 skipped.\n")
        self.assertEqual(contents(self.target), contents(self.source))

    def test_keys_keep_their_expiry(self) -> None:
        self.fill(b"lasting:")
        self.fill(b"ending:")
        for key in self.source.keys("ending:*"):
            self.source.pexpireat(key, DEADLINE)
        self.copy()
        self.assertEqual([self.target.ttl(key) for key in self.source.keys("lasting:*")], [-1] * 4)
        self.expect_equal()
        # As before Redis 7, where only the time to live can be read.
        self.source.execute_command("ACL", "SETUSER", "default", "-pexpiretime")
        self.copy()
        self.assertAlmostEqual(self.target.execute_command("PEXPIRETIME", "ending:set"), DEADLINE, delta=HOUR_MILLISECONDS)

    def test_collections_larger_than_one_command_and_many_keys(self) -> None:
        chance = random.Random(1)
        names = [chance.randbytes(500) for _ in range(5000)]
        self.source.zadd("zset", {name: chance.uniform(-1e9, 1e9) for name in names})
        self.source.hset("hash", mapping={name: name[:9] for name in names})
        self.source.sadd("set", *names)
        self.source.mset({f"string-{number}": number for number in range(1200)})
        self.assertIn("1203 keys copied", self.copy().stdout)
        # Not assertEqual, whose report of a difference would take minutes.
        self.assertTrue(contents(self.target) == contents(self.source))

    def test_a_repetition_replaces_members_types_and_expiry(self) -> None:
        self.fill(b"")
        self.source.expire("zset", 86_400)
        self.copy()
        self.source.zrem("zset", "ann")
        self.source.persist("zset")
        self.source.srem("set", 7)
        self.source.set("hash", "a string now")
        for _ in range(2):
            self.assertEqual(self.copy().stdout, "4 keys copied, 0 pruned, 0 skipped.\n")
            self.assertEqual(contents(self.target), contents(self.source))
        self.assertEqual(self.target.ttl("zset"), -1)

    def test_only_pruning_deletes_and_only_what_matches(self) -> None:
        self.fill(b"a:")
        self.fill(b"b:")
        self.target.mset({"a:old": 1, "b:old": 1})
        self.assertEqual(self.copy("--match", "a:*").stdout, "4 keys copied, 0 pruned, 0 skipped.\n")
        self.source.delete("a:zset")
        self.assertEqual(self.copy("--match", "a:*", "--prune").stdout, "3 keys copied, 2 pruned, 0 skipped.\n")
        self.assertEqual(sorted(self.target.keys()), [b"a:hash", b"a:set", b"a:string", b"b:old"])

    def test_leaderboards_with_a_definition_are_neither_replaced_nor_pruned(self) -> None:
        for board in ("race", "cup"):
            self.create(board)
            self.submit(board, "ann", 1)
        self.source.zadd("race", {"bob": 2})
        self.assertIn("race", self.copy("--prune", code=6).stderr)
        self.assertEqual([self.scores("race"), self.scores("cup")], [{"ann": 1}] * 2)

    def test_a_list_and_a_huge_string_are_named_and_the_rest_is_copied(self) -> None:
        self.fill(b"")
        expected = contents(self.source)
        self.source.rpush("jobs", "mail")
        self.source.set("film", bytes(2**20 + 1))
        done = self.copy(code=6)
        self.assertEqual(done.stdout, "4 keys copied, 0 pruned, 2 skipped.\n")
        self.assertRegex(done.stderr, r"film: .*1 MiB.*\n.*jobs: .*list")
        self.assertEqual(contents(self.target), expected)

    def test_wrong_passwords_and_missing_rights_change_nothing(self) -> None:
        self.fill(b"")
        self.target.set("old", 1)
        for variable, value, port in (
            ("REDISCLI_AUTH", "mistaken", self.source_port), ("LAUREL_KEY", "mistaken", self.redis),
            ("LAUREL_KEY", self.make_key("read"), self.redis),
        ):  # fmt: skip
            with self.subTest(variable):
                complaint = self.copy("--prune", code=1, ports=None, **{variable: value}).stderr
                self.assertIn(str(port), complaint)
                self.assertNotIn(value, complaint)
        self.assertEqual(contents(self.target), {b"old": b"1"})

    def test_the_source_needs_only_a_user_who_may_read(self) -> None:
        self.fill(b"")
        self.source.execute_command("ACL", "SETUSER", "default", "-@all", "+@read")
        self.assertIn("4 keys copied", self.copy("--prune").stdout)

    def test_a_key_that_the_user_may_not_read_is_named(self) -> None:
        self.source.mset({"shop:open": 1, "secret": 2})
        self.source.execute_command("ACL", "SETUSER", "default", "resetkeys", "~shop:*")
        self.assertRegex(self.copy(code=1).stderr, "'secret'.*--match")
        self.assertIn("1 keys copied", self.copy("--match", "shop:*").stdout)

    def test_the_key_can_come_from_a_file(self) -> None:
        self.fill(b"")
        (self.folder / "shop.key").write_text(self.key + "\n")
        self.assertIn("4 keys copied", self.copy("--key", "@shop.key", LAUREL_KEY="mistaken").stdout)

    def test_swapped_addresses_leave_redis_as_it_is(self) -> None:
        self.fill(b"")
        done = self.copy("--prune", code=1, ports=(self.redis, self.source_port), REDISCLI_AUTH=self.key, LAUREL_KEY=PASSWORD)
        self.assertIn("--to", done.stderr)
        self.assertEqual(self.source.dbsize(), 4)

    def test_a_project_is_copied_to_another_of_the_same_node_but_not_onto_itself(self) -> None:
        self.fill(b"")
        self.copy()
        expected, ports = contents(self.source), (self.redis, self.redis)
        for key in (self.key, self.make_key("read")):
            self.assertIn("same project", self.copy("--prune", code=1, ports=ports, REDISCLI_AUTH=key).stderr)
        self.project = self.administer("POST", "/tenants/default/projects", {"id": "other", "name": "Other"})["id"]
        other = self.make_key("read", "write", "admin")
        self.copy(ports=ports, REDISCLI_AUTH=self.key, LAUREL_KEY=other)
        self.assertEqual([contents(self.target), contents(self.connect(self.redis, other))], [expected] * 2)

    def test_a_forgotten_database_is_named_and_nothing_is_pruned(self) -> None:
        self.fill(b"")
        self.copy()
        self.source.swapdb(0, 3)
        self.assertIn("database", self.copy("--prune", code=1).stderr)
        self.assertEqual(self.target.dbsize(), 4)

    def test_each_database_is_copied_and_pruned_on_its_own(self) -> None:
        first, self.target = self.target, self.connect(self.redis, self.key, 3)
        self.source = self.connect(self.source_port, PASSWORD, 3)
        self.fill(b"k" * 506)
        for database in (first, self.target):
            database.set("old", 1)
        self.address += "/3"
        self.assertIn("end --to with /3", self.copy("--dry-run").stderr)
        done = self.copy("--to", f"redis://127.0.0.1:{self.redis}/3", "--prune", "--yes")
        self.assertEqual((done.stdout, done.stderr), ("4 keys copied, 1 pruned, 0 skipped.\n", ""))
        self.expect_equal()
        self.assertEqual(first.keys(), [b"old"])

    def test_a_dry_run_knows_about_scripts_and_subscribers(self) -> None:
        self.source.register_script("return redis.call('INCR', KEYS[1])")(["visits"])
        self.source.config_set("notify-keyspace-events", "Ex")
        self.source.execute_command("CLIENT", "TRACKING", "OFF")
        with self.source.pubsub() as subscriber:
            subscriber.subscribe("news")
            subscriber.get_message(timeout=PATIENCE)
        self.assertRegex(self.copy("--dry-run").stderr,
                         r"^.*NOSCRIPT.*\n.*subscribers.*\n.*keyspace notifications.*\n.*: CLIENT TRACKING, CONFIG SET.\n$")
        self.administer("PUT", "/tenants/default/scripts", {"allowed": False})
        self.assertIn("has run scripts, but", self.copy("--dry-run").stderr)

    def test_an_adopted_set_is_copied_both_ways_with_its_banned_members(self) -> None:
        self.fill(b"")
        expected = state(self.source)
        self.ask("PUT", "/v1/adoptions/zset", {"order": "desc"})
        self.ask("PUT", "/v1/hidden/ann")
        self.copy()
        self.assertEqual(self.target.zcard("zset"), 3)
        self.copy("--compare")
        self.copy("--reverse", "--yes")
        self.assertEqual(state(self.source), expected)

    def test_a_rate_limit_only_slows_the_copy(self) -> None:
        for number in range(25):
            self.fill(b"%d:" % number)
        for key in self.source.keys("*"):
            self.source.pexpire(key, HOUR_MILLISECONDS)
        slow = self.make_key("read", "write", "admin", rate={"requests": 100, "seconds": 1, "burst": 20})
        self.assertEqual(self.copy("--prune", LAUREL_KEY=slow).stdout, "100 keys copied, 0 pruned, 0 skipped.\n")
        self.assertEqual(contents(self.target), contents(self.source))
        self.assertEqual([key for key in self.target.keys("*") if self.target.ttl(key) < 0], [])

    def test_a_wrong_password_is_reported_with_its_origin(self) -> None:
        self.assertIn("from REDISCLI_AUTH", self.copy(code=1, REDISCLI_AUTH="mistaken").stderr)
        self.assertIn("from --key or LAUREL_KEY", self.copy(code=1, LAUREL_KEY="mistaken").stderr)

    def test_a_dry_run_names_what_will_not_work(self) -> None:
        self.start_source(VALKEY)
        self.fill(b"")
        self.source.pipeline().eval("return 1", 0).publish("news", "hi").rpush("jobs", "mail").set("k" * 513, 1).execute()
        self.source.execute_command("HEXPIRE", "hash", 3600, "FIELDS", 1, "ann")
        self.connect(self.source_port, PASSWORD, 2).set("elsewhere", 1)
        self.target.set("old", 1)
        done = self.copy("--dry-run", "--prune", code=6)
        self.assertEqual(done.stdout, "3 keys would be copied, 1 pruned, 3 skipped.\n")
        for remark in ("have: HEXPIRE, RPUSH.", "db2", "hash: Some fields expire", "jobs: ", "512 bytes"):
            self.assertIn(remark, done.stderr)
        self.assertEqual(self.target.keys(), [b"old"])
        self.assertEqual(self.copy("--prune", code=6).stdout, "3 keys copied, 1 pruned, 3 skipped.\n")

    def test_a_comparison_finds_each_kind_of_difference(self) -> None:
        for prefix in (b"a:", b"b:", b"c:"):
            self.fill(prefix)
        self.copy()
        self.assertEqual(self.copy("--compare").stdout, "12 keys compared, 0 differ.\n")
        changes = {
            "SET a:string bob": "values of the string", "HSET a:hash ann bob": "values of 'ann'", "SADD a:set bob": "target has 'bob'",
            "ZADD a:zset 0.10000000000000002 ann": "values of 'ann'", "DEL b:string": "source has the key", "SET b:hash 1": "a string",
            "SREM b:set ann": "source has 'ann'", "EXPIRE b:zset 9000": "expiry", "SET new 1": "target has the key",
        }  # fmt: skip
        for command in changes:
            self.target.execute_command(*command.split())
        done = self.copy("--compare", code=6, LAUREL_KEY=self.make_key("read"))
        self.assertEqual(done.stdout, "13 keys compared, 9 differ.\n")
        for command, reason in changes.items():
            self.assertRegex(done.stderr, f"{command.split()[1]}: .*{reason}")

    def test_a_copy_over_newer_writes_asks_on_a_terminal_and_warns_otherwise(self) -> None:
        self.fill(b"")
        self.target.set("unrelated", 1)
        self.assertEqual(self.copy().stderr, "")
        self.target.zadd("zset", {"new": 1})
        self.assertIn("--yes", self.copy("--follow", code=2).stderr)
        keyboard, terminal = pty.openpty()
        self.addCleanup(os.close, keyboard)
        self.addCleanup(os.close, terminal)
        for answer, code, score in ((b"\n", 1, 1), (b"y\n", 0, None)):
            os.write(keyboard, answer)
            status = subprocess.call(
                [PROGRAMS / "laurel", "copy-redis", *self.addresses()], stdin=terminal, stdout=terminal, stderr=terminal,
                env=self.environment, timeout=PATIENCE)
            self.assertEqual((status, self.target.zscore("zset", "new")), (code, score))
        self.assertIn("newer writes", self.copy().stderr)
        self.assertEqual(self.copy("--yes").stderr, "")

    def test_copying_back_skips_a_ranking_that_is_off(self) -> None:
        self.fill(b"")
        self.copy()
        self.create("race", {"windows": [{"name": "day", "every": "day"}], "rankings_off": ["all-time"]})
        done = self.copy("--reverse", "--yes", code=6)
        self.assertIn("4 keys copied, 0 pruned, 1 skipped", done.stdout)
        self.assertIn("turned off", done.stdout + done.stderr)

    def test_copying_back_keeps_what_never_left_redis(self) -> None:
        self.fill(b"", bytes(range(256)))
        self.source.pipeline().rpush("jobs", "mail").set("film", bytes(2**20 + 1)).execute()
        self.copy(code=6)
        self.target.pipeline().zadd("zset", {"new": 1}).pexpireat("hash", DEADLINE).delete("set").execute()
        expected = state(self.target)
        self.assertIn("--yes", self.copy("--reverse", code=2).stderr)
        self.assertEqual(self.copy("--reverse", "--prune", "--yes").stdout, "3 keys copied, 1 pruned, 0 skipped.\n")
        self.assertEqual(self.source.delete("jobs", "film"), 2)
        self.assertEqual(state(self.source), expected)
