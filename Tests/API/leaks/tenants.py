"""A studio on the free plan. Its leaderboards and credentials are made when an operation first needs them."""

import random
from collections import Counter
from collections.abc import Callable
from functools import cached_property
from typing import Any

from connections import Response
from guests import SIGN_IN
from html_forms import Form
from laureld import Document
from player_tokens import SIGNING_KEYS
from stage import SUM
from sweep.boards import CONTEST, DEFINITION, PLAYER
from sweep.projects import SCOPES, Project, unique_name

from leaks.node import DAY, Node

CHANCE = random.Random(1)
BOARDS: dict[str, Document] = {
    "contest": CONTEST | {"tournament": {"attempts": 100_000}}, "plain": DEFINITION | SUM, "watched": SUM,
    "held": CONTEST | {"hold_claims": "confirmation"}, "laps": DEFINITION | SUM | {"dimensions": [{"name": "track", "of": "run"}]},
    "cup": DEFINITION | {"dimensions": [{"name": "track", "of": "run"}], "standings": {"by": "sum"}},
    "ticketed": {"runs": {"ticket_seconds": DAY}},
    **{name: {"runs": {"verify": {"by": "server", "top": top, "wait_seconds": seconds}}}
       for name, top, seconds in [("verified", "all", 30 * DAY), ("hasty", "all", 60), ("led", 1, DAY)]}}


def fresh(length: int = 48) -> str:
    """Long and random, so that a copy of it shows, also after compression."""
    return "v" + CHANCE.randbytes(length // 2).hex()[1:]


class RefusedError(Exception):
    def __init__(self, text: str, *, is_limit: bool = False) -> None:
        super().__init__(text)
        self.is_limit = is_limit


def accepted(response: Response) -> Response:
    """Batches and uploads report refusals inside a 200."""
    is_limit = any(f'"code":"{code}"' in response.text for code in ("plan_limit", "limit_reached", "too_many_keys", "too_many_tokens"))
    is_limit |= response.status == 409 and ("at most" in response.text or "one first" in response.text)
    if response.status >= 400 or is_limit:
        raise RefusedError(str(response), is_limit=is_limit)
    return response


class Tenant(Project):
    node: Node

    def __init__(self, node: Node) -> None:
        self.node, self.environment = node, "test"
        self.id = self.tenant = unique_name()
        node.administer("POST", "/tenants", {"id": self.id, "name": self.id, "plan": "free"})
        node.administer("POST", f"/tenants/{self.id}/projects", {"id": self.id, "name": self.id, "environment": self.environment})
        self.key = self.make_key(*SCOPES)["key"]
        self.made: dict[object, Any] = {}
        # From then on, a request may also fail because an earlier one was refused.
        self.has_met_limit = False

    def once(self, name: object, make: Callable[[], Any]) -> Any:
        if name not in self.made:
            self.made[name] = make()
        return self.made[name]

    def usage(self) -> Counter[str]:
        return Counter(self.administer("GET", "/usage")["now"])

    def board(self, name: str) -> str:
        def create() -> None:
            self.require("POST", "/v1/leaderboards", {"id": name, **BOARDS[name]})
            if name == "watched":
                self.require("PUT", "/v1/leaderboards/watched/rules", {"rules": [{"rule": "beyond", "score": 10}]})
            dimensions = {"track": "coast"} if name in ("laps", "cup") else {"clan": "owls"} if "dimensions" in BOARDS[name] else {}
            score = 10**9 if name == "led" else 30
            self.require("POST", "/v1/scores/update", {"leaderboard": name, "user": PLAYER, "score": score, "dimensions": dimensions})

        self.once(("board", name), create)
        return name

    def make_delivery(self, endpoint: str) -> str:
        self.board("contest")
        return super().make_delivery(endpoint)

    @cached_property
    def slug(self) -> str:
        self.administer("PATCH", "/settings", {"public_boards": [{"slug": self.id, "leaderboard": self.board("contest")}]})
        return self.id

    @cached_property
    def publishable(self) -> str:
        self.administer("PATCH", "/settings", {"player_tokens": SIGNING_KEYS, **SIGN_IN})
        return str(self.make_key("publishable")["key"])

    @cached_property
    def owner(self) -> str:
        return str(self.make_token("owner")["token"])

    def sign_in(self, **proof: str) -> Any:
        return accepted(self.node.public.ask(self.publishable, "POST", "/v1/sessions", proof)).json()

    @property
    def guest(self) -> Any:
        """Always the same guest, with a valid token."""
        secret = self.once("device", self.sign_in)["device_secret"]
        return self.once(("session", self.node.now // 1800), lambda: self.sign_in(device_secret=secret))

    def visit(self, form: Form) -> Response:
        """As the owner, in the dashboard."""
        def sign_in() -> str:
            return self.node.admin.send(Form("POST", "/sign-in", {"token": self.owner}).request(), {}).headers["set-cookie"]

        for _ in range(2):
            response = self.node.admin.send(form.request(), {"Cookie": self.once("cookie", sign_in).partition(";")[0]})
            if not response.headers.get("location", "").startswith("/sign-in"):
                return response
            del self.made["cookie"]
        raise AssertionError(f"the owner can't sign in for {form}")
