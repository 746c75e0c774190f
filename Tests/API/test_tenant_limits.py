"""What the operator allows a tenant: scripts, leaderboards and storage."""

import contextlib
import itertools
import json
from concurrent.futures import ThreadPoolExecutor

from connections import RedisClient
from fixtures.uploads import UploadTest
from waiting import eventually

TENANT = "/admin/v1/tenants/acme"


class TenantLimits(UploadTest):
    def add_tenant(self, **quota: int) -> None:
        self.do("POST", "/admin/v1/plans", {"id": "small", "name": "Small", "quota": quota})
        self.do("POST", "/admin/v1/tenants", {"id": "acme", "name": "Acme", "plan": "small"})
        self.do("POST", f"{TENANT}/projects", {"id": "race", "name": "Race"})
        self.key = self.do("POST", "/admin/v1/projects/race/keys", {"name": "server", "scopes": ["read", "write", "admin"]})["key"]

    def redis(self) -> RedisClient:
        port = self.node.port("redis")
        return self.enterContext(contextlib.closing(RedisClient(port, self.key)))

    def test_the_switch_for_scripts_reaches_open_connections_and_survives_a_restart(self) -> None:
        def runs(client: RedisClient) -> bool:
            reply = client.ask("EVAL", "return 7", "0")
            self.assertRegex(str(reply), "^7$|allow-scripts")
            return bool(reply == 7)

        self.start("redis=127.0.0.1:0")
        own = self.redis()
        self.add_tenant()
        customer = self.redis()
        self.assertEqual([runs(own), runs(customer)], [True, False])
        for body in ({}, {"allowed": "yes"}):
            self.assertEqual(self.ask("PUT", f"{TENANT}/scripts", body)["code"], "invalid_fields")
        self.assertEqual(self.post("/customers/acme", {"scripts": "allow"}), 303)
        self.assertRegex(self.laurel("tenants", "deny-scripts", "default").stdout, "scripts: +no")
        eventually(lambda: runs(customer) and not runs(own))
        self.assertEqual([entry["action"] for entry in self.do("GET", "/admin/v1/audit?limit=2")["items"]],
                         ["tenant.deny_scripts", "tenant.allow_scripts"])
        self.start()
        self.assertEqual({tenant["id"]: tenant["scripts"] for tenant in self.do("GET", "/admin/v1/tenants")["items"]},
                         {"acme": True, "default": False})

    def test_a_burst_stays_within_the_quota_of_leaderboards(self) -> None:
        def create(number: int) -> str:
            return str(self.ask("POST", "/v1/leaderboards", {"id": f"track-{number}"}).get("code", "created"))

        self.add_tenant(leaderboards=10)
        with ThreadPoolExecutor(8) as pool:
            self.assertCountEqual(pool.map(create, range(40)), ["created"] * 10 + ["plan_limit"] * 30)

    def test_a_transaction_needs_room_for_its_data_only_once(self) -> None:
        self.start("redis=127.0.0.1:0")
        self.add_tenant(stored_bytes=3_400_000)
        client = self.redis()
        client.ask("MULTI")
        for number in range(30):
            client.ask("SET", f"save-{number}", "x" * 100_000)
        self.assertEqual(client.ask("EXEC"), ["OK"] * 30)
        replies = [str(client.ask("SET", f"more-{number}", "x" * 100_000)) for number in range(5)]
        self.assertEqual(["LIMIT" in reply for reply in replies], [False] * 3 + [True] * 2)

    def test_an_mset_across_shards_sets_all_keys_or_none(self) -> None:
        def pairs(size: int) -> list[str]:
            return [word for key in keys for word in (key, "x" * size)]

        self.start("redis=127.0.0.1:0")
        self.add_tenant(stored_bytes=100_000)
        client, keys = self.redis(), [f"save-{number}" for number in range(20)]
        for command, size in ("MSET", 6000), ("MSETNX", 6000), ("MSET", 40_000):
            self.assertIn("LIMIT", str(client.ask(command, *pairs(size))))
            self.assertEqual(client.ask("EXISTS", *keys), 0)
        self.assertEqual([client.ask("MSET", *pairs(4000)) for _ in range(2)], ["OK"] * 2)
        for words in ["MULTI"], ["MSET", *pairs(6000)], ["STRLEN", keys[0]], ["DEL", *keys], ["MSET", "a", "x" * 30_000, "b", "x" * 30_000]:
            client.ask(*words)
        self.assertRegex(str(client.ask("EXEC")), r"LIMIT.*, 4000, 20, 'OK'\]")

    def test_a_set_counts_once_while_it_moves_between_shards(self) -> None:
        self.start("redis=127.0.0.1:0")
        self.add_tenant(entries=50_000)
        mover, writer = self.redis(), self.redis()
        for first in range(0, 30_000, 3000):
            mover.ask("ZADD", "set-0", *(word for number in range(first, first + 3000) for word in ("1", f"{number:036}")))
        keys = itertools.cycle("abcdef")
        with ThreadPoolExecutor(1) as pool:
            moves = pool.submit(lambda: [mover.ask("RENAME", f"set-{number}", f"set-{number + 1}") for number in range(4)])
            while not moves.done():
                key = next(keys)
                self.assertEqual([writer.ask("ZADD", key, "1", "ann"), writer.ask("DEL", key)], [1, 1])
        self.assertEqual(moves.result(), ["OK"] * 4)
        self.assertIn("LIMIT", str(mover.ask("COPY", "set-4", "copy")))
        self.assertEqual(mover.ask("ZRANGESTORE", "copy", "set-4", "0", "19999"), 20_000)
        self.assertIn("LIMIT", str(writer.ask("ZADD", "other", "1", "ann")))

    def test_uploads_report_names_that_the_plan_has_no_room_for(self) -> None:
        self.add_tenant()
        self.create()
        self.submit("ann", 1, "race")
        self.do("PATCH", "/admin/v1/projects/race/settings", {"names": {"from_metadata": True}})
        self.do("PATCH", "/admin/v1/plans/small", {"quota": {"stored_bytes": 1}})
        self.node.catch_up("meters")
        self.assertEqual(self.ask("PUT", "/v1/players/0", {"name": "Bo"}).get("code"), "plan_limit")
        client, line = self.connect(), {"leaderboard": "race", "user": "ann", "score": 2, "metadata": {"name": "Ann"}}
        client.request("POST", "/v1/scores/bulk", json.dumps(line), {"X-Api-Key": self.key, "Content-Type": "application/x-ndjson"})
        summary = json.load(client.getresponse())
        self.assertEqual((summary["accepted"], summary.get("names_failed")), (1, 1))
        eventually(lambda: self.do("POST", "/v1/scores/update", line).get("name_error") == "plan_limit")
        self.path = "/p/race/leaderboards/race/import"
        self.assertRegex(self.load("user,score,name\nann,3,Ann"), "(?s)1 score imported.*Up to 1 name")
