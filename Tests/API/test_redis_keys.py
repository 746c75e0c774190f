"""Leaderboards as keys of the Redis protocol, and projects whose keys are in one shard."""

from html_forms import Form
from stage import Stage
from sweep.listeners import Listeners
from waiting import eventually


class RedisKeys(Stage):
    def setUp(self) -> None:
        super().setUp()
        self.listeners = Listeners(self)
        self.client = self.enterContext(self.listeners.redis(self.key))

    def test_nothing_is_drawn_from_a_leaderboard_without_visible_entries(self) -> None:
        self.create("empty")
        self.create("hidden")
        self.submit("hidden", "ann", 1)
        self.ask("PUT", "/v1/leaderboards/hidden/hidden/ann")
        for board in ("empty", "hidden"):
            self.assertEqual([self.client.ask("ZRANDMEMBER", board, *count) for count in ([], ["3"], ["-1"])], [None, [], []])

    def test_no_command_reads_a_ranking_that_is_off(self) -> None:
        self.create("race", {"windows": [{"name": "day", "every": "day"}], "rankings_off": ["all-time"]})
        self.assertEqual(self.client.ask("ZADD", "race", "5", "ann"), 1)
        reads = ["ZCARD race", "ZSCORE race ann", "ZMSCORE race ann", "ZREVRANK race ann", "ZRANK race ann WITHSCORE", "ZRANGE race 0 -1",
                 "ZRANGEBYSCORE race 0 9", "ZCOUNT race 0 9", "ZRANDMEMBER race", "ZSCAN race 0", "ZPOPMAX race", "BZPOPMIN race 1"]
        # Some of these keys are in another shard.
        for key in "abcdef":
            reads += [f"ZUNION 2 {key} race", f"ZINTERCARD 2 race {key}", f"ZUNIONSTORE {key} 1 race", f"ZRANGESTORE {key} race 0 -1",
                      f"COPY race {key}", f"ZMPOP 2 {key} race MAX"]
        commands = [*(read.split() for read in reads), ["EVAL", "return redis.call('ZCARD', KEYS[1])", "1", "race"]]
        for command, reply in zip(commands, self.client.pipeline(commands), strict=True):
            self.assertIn("rankings_off", str(reply), command)
        self.assertEqual(self.client.pipeline([["TYPE", "race"], ["DBSIZE"]]), ["zset", 1])
        self.ask("PATCH", "/v1/leaderboards/race", {"rankings_off": []})
        self.assertEqual(self.client.ask("ZREVRANK", "race", "ann"), 0)

    def test_a_project_in_one_shard_bans_pardons_and_erases(self) -> None:
        self.project = self.administer("POST", "/tenants/default/projects", {"id": "shop~redis", "name": "Shop"})["id"]
        self.key = self.make_key("read", "write", "admin")
        self.create("race")
        self.submit("race", "ann", 1)
        steps: list[tuple[str, str, list[str], list[str]]] = [
            ("PUT", "/v1/hidden/ann", ["ann"], []), ("DELETE", "/v1/hidden/ann", [], ["ann"]), ("DELETE", "/v1/users/ann", [], [])]
        for method, path, banned, ranked in steps:
            self.assertNotIn("code", self.ask(method, path) or {})
            self.assertEqual((self.ask("GET", "/v1/hidden")["users"], list(self.scores("race"))), (banned, ranked))

    def test_events_continue_after_a_score_for_a_sorted_set(self) -> None:
        self.client.ask("ZADD", "set", "1", "ann")
        self.submit("set", "bob", 2)
        self.create("race")
        self.submit("race", "cid", 3)
        # Polls, to show that the feed runs by itself.
        events = eventually(lambda: self.ask("GET", "/v1/events?type=score.changed")["events"])
        self.assertEqual([event["data"]["user"] for event in events], ["cid"])

    def test_a_zero_byte_in_a_key_causes_no_server_error(self) -> None:
        self.client.ask("ZADD", "a\0", "1", "ann")
        self.assertEqual(self.ask("PUT", "/v1/leaderboards/a%00/rules", {"rules": []})["status"], 422)
        admin = self.listeners.admin
        cookie = admin.send(Form("POST", "/sign-in", {"token": self.listeners.operator}).request(), {}).headers["set-cookie"]
        deletion = Form("POST", "/p/default/leaderboards/a%00", {"do": "delete", "sure": "a\0"})
        self.assertEqual(admin.send(deletion.request(), {"Cookie": cookie}).status, 303)
        self.assertEqual(self.administer("GET", "/audit")["items"][0]["target"], "default/a\x1a00")
