"""A project chooses 429s over a gap. The history falls behind because the test locks its database."""

import contextlib
import json
import random
import signal
import sqlite3
from urllib.parse import urlencode

import redis
from configured import ConfiguredTest
from fixtures.players import SIGNER
from fixtures.postgres_history import WithPostgres
from laureld import PROGRAMS
from player_tokens import token
from processes import run
from stage import SUM
from waiting import PATIENCE, eventually

PROJECT = "/admin/v1/projects/default"
SCORE = {"leaderboard": "xp", "user": "ann", "score": 1}


class Backpressure(ConfiguredTest):
    def post(self, path: str, body: object, credential: str, kind: str = "json", **headers: str) -> tuple[int, str | None, str | None]:
        with contextlib.closing(self.connect()) as client:
            headers |= {"Authorization": f"Bearer {credential}", "Content-Type": f"application/{kind}"}
            client.request("POST", path, json.dumps(body), headers)
            response = client.getresponse()
            return response.status, json.load(response).get("code"), response.getheader("Retry-After")

    def page(self, path: str, status: int = 200, **form: str) -> str:
        with contextlib.closing(self.connect("admin")) as client:
            client.request("POST" if form else "GET", path, urlencode(form) or None,
                           {"Cookie": self.cookie, "Content-Type": "application/x-www-form-urlencoded"})
            response = client.getresponse()
            self.cookie: str = response.getheader("Set-Cookie", self.cookie).partition(";")[0]
            self.assertEqual(response.status, 303 if form else status)
            return response.read().decode()

    def is_paused(self) -> bool:
        """A large invalid body uses up the ration without adding a score."""
        return self.post("/v1/scores/update", {"padding": "x" * 100_000}, self.key)[0] == 429

    def test_only_scores_of_that_project_pause_until_the_history_has_caught_up(self) -> None:
        self.start(f"history-log-bytes={64 << 20}", "redis=127.0.0.1:0")
        port = self.node.port("redis")
        client = self.enterContext(contextlib.closing(redis.Redis("127.0.0.1", port, password=self.key)))
        operator = self.folder / "laurel-data/operator.key"
        self.cookie = ""
        self.page("/sign-in", token=operator.read_text().strip())
        self.ask("POST", "/admin/v1/tenants/default/projects", {"id": "other", "name": "Other"})
        other = self.ask("POST", "/admin/v1/projects/other/keys", {"name": "k", "scopes": ["write", "admin"]})["key"]
        for key in (self.key, other):
            self.post("/v1/leaderboards", {"id": "xp", **SUM}, key)
        self.ask("PATCH", f"{PROJECT}/settings", {"player_tokens": {"keys": [SIGNER]}})
        self.ask("PATCH", "/admin/v1/projects/other/settings", {"history_backpressure": True})
        self.page("/p/default/history", backpressure="on")
        self.assertIn("history_backpressure", json.dumps(self.ask("GET", "/admin/v1/audit")))

        with contextlib.closing(sqlite3.connect(self.folder / "laurel-data/history.sqlite", timeout=PATIENCE)) as history:
            history.execute("BEGIN IMMEDIATE")
            client.zadd("xp", {"eve": 1})
            first = {"Idempotency-Key": "first"}
            self.post("/v1/scores/update", {"updates": [SCORE]}, self.key, **first)
            chance = random.Random(1)
            for _ in range(16 * 44):
                client.set("filler", chance.randbytes(1 << 16))
            eventually(self.is_paused, steady=True)

            refusal = (429, "history_behind", "2")
            self.assertEqual(self.post("/v1/scores/update", SCORE, token("ann")), refusal)
            self.assertEqual(self.post("/v1/scores/update", {"updates": [SCORE]}, self.key), refusal)
            self.assertEqual(self.post("/v1/scores/atomic", {"updates": [SCORE]}, self.key), refusal)
            self.assertEqual(self.post("/v1/scores/bulk", SCORE, self.key, "x-ndjson"), refusal)
            self.assertEqual(self.post("/v1/scores/update", {"updates": [SCORE]}, self.key, **first)[0], 200)
            self.assertEqual(self.post("/v1/scores/update", SCORE, self.key, **{"Idempotency-Key": "second"}), refusal)

            def is_redis_paused() -> bool:
                pipeline = client.pipeline(transaction=False).zadd("plain", {"ann": 1}).zadd("xp", {"ann": 1}, nx=True)
                plain, board = pipeline.execute(raise_on_error=False)
                self.assertIsInstance(plain, int)
                return "RATELIMIT" in str(board)

            eventually(is_redis_paused, steady=True)
            self.assertEqual(client.zincrby("plain", 1, "ann"), 2)
            for command in ("ZADD xp 1 ann", "ZADD xp CH 1 ann 1 bob", "ZINCRBY xp 1 ann"):
                self.assertRaisesRegex(redis.ResponseError, "RATELIMIT the event history", client.execute_command, *command.split())
            self.assertRaisesRegex(redis.ResponseError, "RATELIMIT", client.pipeline().zrem("xp", "ann").zincrby("xp", 1, "ann").execute)
            self.assertEqual(client.zrem("xp", "eve"), 1)
            self.assertEqual(client.zrange("xp", 0, -1, withscores=True), [(b"ann", 1)])
            self.assertEqual(self.post("/v1/scores/update", SCORE, other)[0], 200)
            self.assertFalse(self.ask("GET", "/admin/v1/projects/other/feed")["scores_paused"])

            status = run(PROGRAMS / "laurel", "feed", "status", "default",
                         f"--admin=127.0.0.1:{self.ports['admin']}", f"--token=@{operator}")
            self.assertRegex(status, r"scores.paused\W+(yes|true)")
            for path in ("/p/default", "/p/default/history"):
                self.assertIn("New scores are refused", self.page(path))
            eventually(lambda: "laurel_history_near_limit 1" in self.metrics())

            self.page("/p/default/history", backpressure="off")
            eventually(lambda: not self.is_paused())
            self.assertIn("Some will be dropped", self.page("/p/default/history"))
            self.ask("PATCH", f"{PROJECT}/settings", {"history_backpressure": True})
            eventually(self.is_paused, steady=True)

        eventually(lambda: not self.is_paused())
        self.assertEqual(client.zincrby("xp", 1, "ann"), 2)
        self.node.catch_up("feed")
        self.assertEqual(len(self.ask("GET", "/v1/events?type=score.changed")["events"]), 3)
        caught_up = {"lag_seconds": 0, "near_limit": False, "backpressure": True, "scores_paused": False, "gaps": []}
        eventually(lambda: self.ask("GET", f"{PROJECT}/feed") == caught_up)

    def test_the_dashboard_offers_the_choice_while_the_history_is_down(self) -> None:
        server = WithPostgres(self.folder)
        self.addCleanup(server.close)
        server.open()
        self.ports, self.cookie = {"admin": server.admin}, ""
        self.page("/sign-in", token=(server.data(0) / "operator.key").read_text().strip())
        with server.processes.pop("postgres") as postgres:
            postgres.send_signal(signal.SIGQUIT)
        self.page("/p/default/history", backpressure="on")
        self.assertIsNone(server.administer("GET /projects/default/feed")["gaps"])
        for path, status in (("", 503), ("/connections", 503), ("/history", 200)):
            self.assertRegex(self.page(f"/p/default{path}", status), "(?s)history is unavailable.*Accept a gap instead")
