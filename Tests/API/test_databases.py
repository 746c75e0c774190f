"""SELECT: the 16 Redis databases of a project."""

import contextlib

from client import Client
from fixtures.redis_databases import compare_databases, keyspace
from fixtures.redis_sessions import SessionTest
from laureld import PROGRAMS
from processes import run
from waiting import eventually


class Databases(SessionTest):
    def test_random_commands_match_redis(self) -> None:
        for seed, ending in enumerate(("", "~redis")):
            self.enter_project(ending)
            compare_databases(self, seed, 30)

    def test_watches_and_blocked_clients_stay_in_their_database(self) -> None:
        client, same, other = self.connect(3), self.connect(3), self.connect()
        for writer, change, result in ((other, "SET k 1", [1]), (other, "FLUSHDB", [2]), (same, "SET k 1", None), (same, "FLUSHDB", None)):
            client("WATCH k")
            writer(change)
            self.assertEqual(client.run("MULTI;INCR n;EXEC")[-1], result, change)
        client.socket.sendall(b"BZPOPMIN queue 0\r\n")
        eventually(lambda: "blocked_clients:1" in other("INFO clients"))
        other("ZADD queue 1 wrong")
        same("ZADD queue 2 right")
        self.assertEqual(client.read(), ["queue", "right", "2"])
        self.assertIn(" db=3 ", client("CLIENT INFO"))
        self.assertEqual(client.run(f"RESET;AUTH {self.key};ZRANGE queue 0 -1")[-1], ["wrong"])

    def test_expiry_and_a_large_flush_affect_one_database(self) -> None:
        self.enter_project("~redis")
        client = self.connect()
        client.run("SET kept 1;SELECT 2;SET kept 1;SET brief 1 PX 1;ZADD short 1 a;PEXPIRE short 1;SELECT 1")
        client.ask("MSET", *map(str, range(10_000)))
        # Polls, to show that keys expire by themselves.
        eventually(lambda: keyspace(client) == {0: 1, 1: 5000, 2: 1})
        self.assertEqual(client(f"SCAN {2**64 - 1}"), ["0", []])
        self.assertEqual((client("FLUSHDB"), keyspace(client)), ("OK", {0: 1, 2: 1}))

    def test_the_prefix_is_reserved_and_restrictions_apply_everywhere(self) -> None:
        for client in (self.connect(), self.connect(2)):
            for line in ("SET @ 1", "ZADD @ 1 a", "WATCH @", "COPY a @ DB 0", "MULTI;ZADD @ 1 a;EXEC"):
                self.assertIn("reserved prefix", str(client.run(line.replace("@", "\ufdd0db01:k"))))
            self.assertIn("at most 512", client(f"GET {'k' * 513}").text)
        restricted = self.connect(4, key=self.make_key("write", leaderboards=["race"])["key"])
        self.assertEqual(restricted("ZADD race 1 ann"), 1)
        self.assertIn("NOPERM", restricted("ZADD other 1 ann").text)

    def test_databases_share_the_quota(self) -> None:
        self.enter_project("~redis", entries=2)
        client = self.connect()
        self.assertEqual(client.run("ZADD a 1 ann;SELECT 9;ZADD a 1 ann;SELECT 5"), [1, "OK", 1, "OK"])
        self.servers.catch_up("meters")
        self.assertIn("LIMIT", str(client.run("ZADD a 1 ann;DEL a")))
        client.run("SELECT 9;FLUSHDB;SELECT 5")
        self.servers.catch_up("meters")
        self.assertEqual(client("ZADD a 1 ann"), 1)

    def test_http_lists_database_0_and_erases_from_all(self) -> None:
        client = self.connect()
        client.run("ZADD a 1 ann;ZADD 🏆 1 bob;SELECT 7;ZADD b 1 ann 2 bob;ZADD c 1 bob;ZADD d 1 bob;ZADD e 1 bob")
        with contextlib.closing(Client(self.servers.ports[0], self.key)) as http:
            self.assertEqual([board["id"] for board in http.ask("GET /v1/leaderboards?limit=2")["leaderboards"]], ["a", "🏆"])
            self.assertIn("db07:b", str(http.ask("GET /v1/users/ann/export")))
            self.assertNotIn("code", http.ask("DELETE /v1/users/ann"))
        self.assertEqual(client("ZRANGE b 0 -1"), ["bob"])

    def test_a_key_named_like_a_part_is_listed_erased_and_flushed(self) -> None:
        key = "lb:\x01\x01\x00\x00"
        for restarts in (False, True):
            self.assertEqual(self.connect().ask("ZADD", key, "1", "ann", "2", "bob"), 2)
            if restarts:
                self.servers.restart()
            client = self.connect()
            self.assertEqual((client("KEYS *"), client.scan(""), client("DBSIZE")), ([key], [key], 1))
            with contextlib.closing(Client(self.servers.ports[0], self.key)) as http:
                self.assertNotIn("code", http.ask("DELETE /v1/users/ann"))
            self.assertEqual(client.ask("ZRANGE", key, "0", "-1"), ["bob"])
            self.assertEqual((client("FLUSHALL"), client.ask("EXISTS", key)), ("OK", 0))

    def test_databases_survive_restarts_and_restores(self) -> None:
        def restore_project() -> None:
            self.connect()("FLUSHALL")
            run(PROGRAMS / "laurel", "restore-part", servers.folder / "backup-0", "--project", self.project,
                "--admin", f"127.0.0.1:{servers.admin}", "--token", f"@{servers.data(0)}/operator.key")

        servers = self.servers
        for database in (0, 1, 15):
            self.connect(database).run(f"SET s {database} EX 9000;ZADD z {database} ann")
        for interrupt in (servers.kill, servers.restart, servers.restore, restore_project):
            interrupt()
            client = self.connect(1)
            self.assertEqual((client("FLUSHDB"), keyspace(client)), ("OK", {0: 2, 15: 2}))
            self.assertEqual(client.run("SET s 1;ZADD z 1 ann;SELECT 15;GET s;ZSCORE z ann")[-2:], ["15", "15"])
