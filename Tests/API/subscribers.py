"""A node whose calendar the test moves, with a tenant on the plan `free` and two priced plans."""

import contextlib
import struct
import tempfile
import time
from datetime import datetime
from pathlib import Path
from typing import Any

from configured import ConfiguredTest
from connections import HTTPClient, Response
from laureld import PROGRAMS, REPOSITORY
from processes import run
from visitors import Visitor
from waiting import eventually

OWNER, SUBSCRIPTION, PAGE = "owner@example.com", "/tenants/acme/subscription", "/p/rally/plan/change"


class SubscriberTest(ConfiguredTest):
    library: Path
    settings: tuple[str, ...] = ()

    @classmethod
    def setUpClass(cls) -> None:
        cls.library = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="laurel-clock-"))) / "clock.so"
        run("clang", "-shared", "-fPIC", "-o", cls.library, REPOSITORY / "loadtest/tenfold/clock.c")

    def setUp(self) -> None:
        super().setUp()
        (self.folder / "clock").touch()
        self.travel("03-10T12:00")
        self.boot()
        self.operate("POST", "/tenants", {"id": "acme", "name": "Acme & Sons <ü>"})
        self.operate("POST", "/tenants/acme/projects", {"id": "rally", "name": "Rally"})
        self.operate("POST", "/plans", {"id": "pro", "name": "Pro"})
        self.operate("PUT", "/plans/pro/prices", {"currency": "EUR", "base": "99"})
        self.operate("PUT", "/plans/studio/prices", {
            "currency": "EUR", "base": "29", "meters": {"scores": {"tiers": [{"per_million": "10000"}]}}})
        self.token = self.member("owner")

    def boot(self) -> None:
        self.start(*self.settings, "clock-confirm-seconds=0", LD_PRELOAD=str(self.library), TENFOLD_CLOCK=str(self.folder / "clock"))
        self.admin = self.running.enter_context(contextlib.closing(HTTPClient(self.ports["admin"])))
        self.operator = (self.folder / "laurel-data/operator.key").read_text().strip()

    def travel(self, moment: str) -> None:
        """To a time in 2025, such as `03-10T12:00`."""
        self.ahead = int(datetime.fromisoformat(f"2025-{moment}Z").timestamp()) - int(time.time())
        with (self.folder / "clock").open("r+b") as clock:
            clock.write(struct.pack("q", self.ahead))

    def operate(self, method: str, path: str, body: object = None) -> Any:
        return self.admin.require(self.operator, method, f"/admin/v1{path}", body)

    def laurel(self, *words: str) -> str:
        return run(PROGRAMS / "laurel", *words, f"--admin=127.0.0.1:{self.ports['admin']}", cwd=self.folder)

    def member(self, role: str) -> str:
        member = self.operate("POST", "/tenants/acme/members", {"email": f"{role}@example.com", "role": role})
        return str(self.operate("POST", f"/members/{member['id']}/tokens", {"name": "test"})["token"])

    def visitor(self, token: str = "") -> Visitor:
        visitor = Visitor(self.ports["admin"])
        self.assertEqual(visitor.post("/sign-in", token=token or self.token).status, 303)
        return visitor

    def choose(self, plan: str, token: str = "") -> Response:
        return self.admin.ask(token or self.token, "PUT", f"/admin/v1{SUBSCRIPTION}", {"plan": plan})

    def state(self) -> str:
        """Such as `studio past_due free 03-24 payment_failed`."""
        found = self.operate("GET", SUBSCRIPTION)
        parts = [found["plan"], found["status"], found["next_plan"], (found["changes_at"] or "")[5:10], found["reason"]]
        return " ".join(filter(None, parts))

    def await_state(self, expected: str) -> None:
        eventually(lambda: self.state() == expected)

    def play(self, count: int) -> None:
        self.key = self.operate("POST", "/projects/rally/keys", {"name": "test", "scopes": ["write", "admin"]})["key"]
        self.ask("POST", "/v1/leaderboards", {"id": "race"})
        for score in range(count):
            self.assertIn("rank", self.ask("POST", "/v1/scores/update", {"leaderboard": "race", "user": "player", "score": score}))
