"""laurel copy-redis --follow, from a real Redis and a real Valkey. FOLLOW_SEED picks other writes."""

import contextlib
import os
import random
import re
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

from fixtures.redis_moves import DEADLINE, PASSWORD, VALKEY, Follower, Move
from laureld import REPOSITORY
from ports import free_port
from processes import Child, run
from waiting import PATIENCE, eventually

MEMBER = b'\xff" \\\a\b\t\r\n%d'
SCRIPT = "redis.call('ZINCRBY',KEYS[1],0.1,ARGV[1]);redis.call('ZPOPMIN',KEYS[1])"
# z, h, s and t are keys that usually have one type, k is any key, m a member, n a small number and x a score.
PARTIAL = f"""ZADD z x m x m x m x m|ZADD z gt CH x m|ZADD z INCR x m|ZINCRBY z 0.1 m|ZREM z m m|ZPOPMIN z n|ZPOPMAX z|BZPOPMIN z 0.001
ZMPOP 2 z z MAX COUNT n|ZREMRANGEBYRANK z 0 n|ZREMRANGEBYRANK z -2 -1|ZREMRANGEBYSCORE z (400 420|EVAL {SCRIPT} 1 z m|HSET h m x m x
HSETNX h m x|HINCRBY h m n|HINCRBYFLOAT h m 0.1|HDEL h m|SADD s m m m|SREM s m|SPOP s n|SMOVE s s m|PEXPIREAT k {DEADLINE}|EXPIRE k 90000
PERSIST k|PUBLISH k m|BZPOPMAX z z 0.001|BZMPOP 0.001 2 z z min|ZMPOP 9 z MIN"""
WHOLE = """SET t x|SET t x EX 90000|INCR t|APPEND t m|SETBIT t n 1|BITOP OR t t t|MSET t x t x|GETDEL t|DEL k k|UNLINK k|RENAME k k
COPY k k REPLACE|ZUNIONSTORE z 2 z z|ZRANGESTORE z z 0 n|ZREMRANGEBYRANK z 1 2|SUNIONSTORE s s s|PEXPIRE k 0|MOVE k 1
ZREMRANGEBYSCORE z low high"""


def random_write(chance: random.Random) -> list[object]:
    """Keys that end in 0 are never replaced, so a missed change to them isn't hidden by a later copy."""
    is_whole = chance.random() < 0.2

    def fill(word: str) -> object:
        if word in tuple("zhstk"):
            return f"{chance.choice('aaab')}:{chance.choice('zhst') if word == 'k' else word}{chance.randrange(is_whole, 3)}"
        return {"m": MEMBER % chance.randrange(600), "n": chance.randint(1, 3), "x": chance.randrange(1000)}.get(word, word)

    return [fill(word) for word in chance.choice(re.split(r"[|\n]", WHOLE if is_whole else PARTIAL)).split()]


class Following(Move):
    def write(self, chance: random.Random) -> None:
        pipeline = self.source.pipeline()
        for _ in range(10):
            pipeline.execute_command(*random_write(chance))
        pipeline.execute(raise_on_error=False)

    @contextlib.contextmanager
    def writing(self, chance: random.Random) -> Iterator[None]:
        stopped = threading.Event()

        def write() -> None:
            while not stopped.wait(0.005):
                self.write(chance)

        with ThreadPoolExecutor() as pool:
            writer = pool.submit(write)
            try:
                yield
            finally:
                stopped.set()
            writer.result()

    def test_random_writes_during_and_after_the_copy(self) -> None:
        chance = random.Random(os.environ.get("FOLLOW_SEED", "1"))
        for program, diskless, *options in (
            ("redis-server", "yes"), ("redis-server", "no"), (str(VALKEY), "yes"),
            ("redis-server", "no", "--monitor"), (str(VALKEY), "no", "--monitor"),
        ):  # fmt: skip
            with self.subTest(program, diskless=diskless, options=options):
                self.start_source(program, "--repl-diskless-sync", diskless)
                self.source.zadd("a:z0", {MEMBER % number: chance.randrange(1000) for number in range(5000)})
                with self.writing(chance):
                    follower = self.follow("--match", "a:*", "--prune", "--yes", *options)
                    for _ in range(200):
                        self.write(chance)
                self.assertIn("Caught up", follower.switch())
                self.expect_equal("a:*")

    def test_a_large_set_is_changed_and_trimmed_without_being_read_again(self) -> None:
        self.source.zadd("big", {str(number): number for number in range(5000)})
        self.source.zadd("incomplete", {"ann": 1, "x" * 70_000: 2})
        follower = self.follow()
        self.source.config_resetstat()
        # The lowest members return with their old scores, and so don't mark the end of the trim.
        pipeline = self.source.pipeline().zremrangebyrank("big", 0, 999).zadd("big", {str(number): number for number in range(20)})
        pipeline.zpopmax("big", 200).zremrangebyscore("big", 2000, 2500).zincrby("big", 7, "3000").pexpireat("big", DEADLINE).execute()
        self.source.zincrby("incomplete", 1, "ann")
        follower.switch(code=6)
        self.source.zrem("incomplete", "x" * 70_000)
        self.assertNotIn("cmdstat_zscan", self.source.info("commandstats"))
        self.expect_equal()

    def test_only_the_chosen_database_is_followed_and_new_lists_are_named(self) -> None:
        other, self.source = self.source, self.connect(self.source_port, PASSWORD, 2)
        self.address += "/2"
        self.fill(b"")
        follower = self.follow()
        other.pipeline().mset({"moved": 1, "stays": 2}).move("moved", 2).execute()
        other.pipeline().execute_command("COPY", "stays", "copied", "DB", 2).flushdb().execute()
        self.source.pipeline().delete("set").rpush("set", "mail").execute()
        self.assertRegex(follower.switch(code=6), "set: .*list")
        self.source.delete("set")
        self.expect_equal()

    def test_it_resumes_after_lost_connections_without_copying_again(self) -> None:
        self.source = self.connect(self.source_port, PASSWORD, 2)
        self.address += "/2"
        self.fill(b"")
        follower = self.follow()
        self.source.config_resetstat()
        self.source.zadd("zset", {"before": 1})
        self.source.pipeline().client_kill_filter(_type="replica").client_kill_filter(_type="normal").zadd("zset", {"missed": 1}).execute()
        follower.switch()
        self.assertEqual(self.source.info("stats")["sync_partial_ok"], 1)
        self.assertNotIn("cmdstat_zscan", self.source.info("commandstats"))
        self.expect_equal()

    def test_it_ends_if_the_backlog_has_lost_the_missed_writes(self) -> None:
        self.start_source("redis-server", "--enable-debug-command", "yes")
        self.fill(b"")
        follower = self.follow()
        self.source.pipeline().execute_command("DEBUG", "CHANGE-REPL-ID").client_kill_filter(_type="replica").delete("set").execute()
        self.assertIn("repl-backlog-size", follower.rest(code=1))
        self.assertEqual(self.target.dbsize(), 4)

    def test_an_outage_is_reported_and_a_signal_ends_the_wait(self) -> None:
        self.fill(b"")
        follower = self.follow()
        self.source.shutdown(nosave=True)
        follower.line("is unreachable")
        follower.process.terminate()
        self.assertIn("Stopped while", follower.rest(code=1))

    def test_a_server_that_hangs_is_reported_and_a_signal_ends_the_wait(self) -> None:
        self.fill(b"")
        follower = self.follow()
        self.source.client_pause(25_000)
        follower.line("hasn't replied")
        follower.process.terminate()
        self.assertIn("Stopped while", follower.rest(code=1))

    def test_with_monitor_a_key_that_expires_and_returns_loses_its_old_members(self) -> None:
        self.fill(b"")
        follower = self.follow("--monitor")
        self.source.pipeline().expire("zset", 0).zadd("zset", {"new": 1}).pexpire("hash", 200).execute()
        eventually(lambda: not self.source.exists("hash"))
        self.source.hset("hash", "new", 1)
        follower.switch()
        self.expect_equal()

    def test_a_flush_or_a_lost_monitor_ends_it_and_keeps_the_copy(self) -> None:
        for command, *options in (("CLIENT KILL TYPE normal", "--monitor"), ("FLUSHDB", "--monitor"), ("FLUSHALL",)):
            self.fill(b"")
            follower = self.follow("--yes", *options)
            self.source.execute_command(*command.split())
            self.assertIn("the copy isn't current", follower.rest(code=1))
            self.assertEqual(self.target.dbsize(), 4)

    def test_a_key_that_the_target_has_lost_is_copied_again_when_its_deadline_moves(self) -> None:
        self.fill(b"")
        follower = self.follow()
        self.target.delete("zset")
        self.source.pexpireat("zset", DEADLINE)
        eventually(lambda: self.target.zcard("zset") == 4)
        follower.switch()
        self.expect_equal()

    def test_writers_on_the_wrong_side_are_reported(self) -> None:
        def attempt() -> tuple[int, str]:
            with Follower(*self.addresses(), "--yes", environment=self.environment) as follower:
                line = follower.line("compared")
                if " 0 differ" in line:
                    follower.wait_until_following()
                    follower.process.terminate()
                return follower.process.wait(PATIENCE), line

        self.source.zadd("big", {str(number): number for number in range(5000)})
        for port, password, code, count in ((self.source_port, PASSWORD, 4, 0), (self.redis, self.key, 6, 1)):
            with Child(*f"redis-cli -p {port} -r -1 -i 0.002 ZINCRBY big 1 ann".split(), env=os.environ | {"REDISCLI_AUTH": password}):
                # On a busy machine, the writer can miss its moment.
                outcomes = (attempt() for _ in range(20))
                self.assertEqual(next(outcome for outcome in outcomes if outcome[0]), (code, f"1 keys compared, {count} differ.\n"))

    def test_tls_with_a_client_certificate_and_the_acl_of_the_guide(self) -> None:
        certificate, key, port = str(self.folder / "tls.crt"), str(self.folder / "tls.key"), free_port()
        request = "req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 -subj /CN=localhost -addext subjectAltName=DNS:localhost"
        run("openssl", *request.split(), "-keyout", key, "-out", certificate)
        self.start_source(
            "redis-server", "--tls-port", str(port), "--tls-cert-file", certificate, "--tls-key-file", key,
            "--tls-ca-cert-file", certificate)
        self.fill(b"", b"long" * 16_000)
        rules = re.findall(r"ACL SETUSER .*", (REPOSITORY / "docs/migrate/redis.md").read_text())[0]
        self.source.execute_command(*rules.replace("PASSWORD", PASSWORD).split())
        files = ["--ca-file", certificate, "--cert-file", certificate, "--cert-key-file", key]
        for host, options, reason in (
            ("redis://localhost", [], "rediss://"), ("rediss://localhost", files[2:], "--ca-file"),
            ("rediss://localhost", files[:2], "--cert-file"), ("rediss://127.0.0.1", files, "another name"),
        ):  # fmt: skip
            self.address = f"{host}:{port}"
            self.assertIn(reason, self.copy(*options, code=1).stderr)
        self.address = f"rediss://mover@localhost:{port}"
        for options, reason in ((files[:4], "no private key"), (["--ca-file", key], "no certificates"),
                                (["--ca-file", f"{key}.absent"], "No such file"), ([*files[:5], f"{key}.absent"], "No such file")):
            self.assertIn(reason, self.copy(*options, code=2).stderr)
        self.source.execute_command("ACL", "SETUSER", "mover", "-psync")
        self.assertIn("must allow PSYNC", self.copy("--follow", *files, code=1).stderr)
        self.assertEqual(self.target.dbsize(), 0)
        self.follow("--monitor", *files).switch()
        self.source.execute_command("ACL", "SETUSER", "mover", "+psync")
        follower = self.follow("--yes", *files)
        self.fill(b"new:")
        follower.switch()
        self.expect_equal()
