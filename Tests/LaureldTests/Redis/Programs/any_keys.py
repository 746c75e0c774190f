"""What leaderboard code does with keys that have no common tag: from many clients at once, and with large sets."""

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from session import Session, pairs, redis

BOARDS = ("day", "week", "all-time")
# Together more than a record of the log holds, also on a standalone node.
LARGE = {f"{number:0>500}": number for number in range(6000)}


class ManyAtOnce(Session):
    def together(self, *jobs: Callable[[Any], None], rounds: int = 25) -> None:
        def repeat(job: Callable[[Any], None], client: Any) -> None:
            for _ in range(rounds):
                job(client)

        with ThreadPoolExecutor(len(jobs)) as pool:
            for future in [pool.submit(repeat, job, self.another()) for job in jobs]:
                future.result()

    def test_nobody_sees_a_part_of_a_transaction(self) -> None:
        def play(client: Any) -> None:
            with client.pipeline() as pipe:
                for board in BOARDS:
                    pipe.zincrby(board, 1, "ann")
                self.assertEqual(len(set(pipe.hincrby("player:ann", "games").execute())), 1)

        def look(client: Any) -> None:
            with client.pipeline() as pipe:
                self.assertEqual(len(set(pipe.zscore("week", "ann").zscore("day", "ann").execute())), 1)

        def look_one_by_one(client: Any) -> None:
            scores = [client.zscore(board, "ann") or 0 for board in BOARDS]
            self.assertEqual(scores, sorted(scores))

        self.together(play, play, play, look, look_one_by_one)
        self.assertEqual(self.client.hget("player:ann", "games"), b"75")

    def test_a_plain_write_never_comes_between_watch_and_exec(self) -> None:
        def carry(pipe: Any) -> None:
            coins = int(pipe.get("purse") or 0)
            pipe.multi()
            pipe.set("purse", 0).incrby("bank", coins).zincrby("savers", coins, "ann")

        self.together(*[lambda client: client.incr("purse")] * 2, *[lambda client: client.transaction(carry, "purse")] * 2)
        purse, bank = map(int, self.client.mget("purse", "bank"))
        self.assertEqual((purse + bank, self.client.zscore("savers", "ann")), (50, bank))

    def test_no_score_is_lost_while_seasons_turn(self) -> None:
        def turn(client: Any) -> None:
            with client.pipeline() as pipe:
                pipe.zincrby("current", 0, "ann").rename("current", "last").zunionstore("total", ["total", "last"]).execute()

        self.together(*[lambda client: client.zincrby("current", 1, "ann")] * 2, turn)
        self.assertEqual(pairs(self.client.zunion(["current", "total"], withscores=True)), [(b"ann", 50)])

    def test_a_client_waits_for_any_keys(self) -> None:
        self.assertIsNone(self.client.bzpopmin(BOARDS, timeout=0.01))
        with ThreadPoolExecutor(1) as pool:
            popped = pool.submit(self.another().bzpopmin, BOARDS, 50)
            self.client.zadd("week", {"ann": 1})
            self.assertEqual(tuple(popped.result()), (b"week", b"ann", 1))


class LargeSets(Session):
    """Each once within a shard, and once between shards."""

    def fill(self, add: Callable[[dict[str, int]], object]) -> None:
        entries = list(LARGE.items())
        for start in range(0, len(entries), 250):
            add(dict(entries[start:start + 250]))

    def test_sorted_sets_are_copied_combined_renamed_and_trimmed(self) -> None:
        client, leaderboards = self.client, self.client.dbsize()
        self.fill(lambda part: client.zadd("{a}day", part))
        client.expireat("{a}day", 4_000_000_000)
        client.sadd("friends", *list(LARGE)[10:13], "stranger")
        for tag in ("{a}", "{b}"):
            self.assertTrue(client.copy("{a}day", tag + "copy"))
            self.assertEqual(client.zunionstore(tag + "week", ["{a}day", tag + "copy"]), len(LARGE))
            self.assertEqual(client.zrangestore(tag + "rest", "{a}day", 1, -1), len(LARGE) - 1)
            self.assertEqual(client.zinterstore(tag + "near", [tag + "week", "friends"]), 3)
            client.rename(tag + "copy", "{a}last")
            self.assertEqual((client.exists(tag + "copy"), client.zdiff(["{a}day", "{a}last"])), (0, []))
            self.assertEqual(client.execute_command("EXPIRETIME", "{a}last"), 4_000_000_000)
            self.assertEqual(client.zremrangebyrank(tag + "week", 0, -3), len(LARGE) - 2)
            self.assertEqual([score for _, score in pairs(client.zrange(tag + "week", 0, -1, withscores=True))], [11996, 11998])
            self.assertEqual(len(client.zpopmin(tag + "rest", len(LARGE))), len(LARGE) - 1)
        self.assertEqual(client.dbsize(), leaderboards + 7)

    def test_hashes_and_sets_are_copied_combined_and_renamed(self) -> None:
        client = self.client
        self.fill(lambda part: client.hset("{a}names", mapping=part))
        self.fill(lambda part: client.sadd("{a}known", *part))
        for tag in ("{a}", "{b}"):
            self.assertTrue(client.copy("{a}names", tag + "copy"))
            client.rename(tag + "copy", "{a}renamed")
            self.assertEqual(client.hgetall("{a}renamed"), client.hgetall("{a}names"))
            self.assertEqual(client.sunionstore(tag + "all", ["{a}known", tag + "none"]), len(LARGE))
            self.assertEqual(client.sdiff("{a}known", tag + "all"), set())
        with self.assertRaisesRegex(redis.ResponseError, "WRONGTYPE"):
            client.zunionstore("sum", ["{a}names", "{b}all"])
