"""The kinds of projects, each in a tenant of its own, with the records that requests name."""

import base64
import itertools
from typing import Any
from urllib.parse import quote

from connections import Response
from guests import SIGN_IN
from html_forms import Form, link
from player_tokens import SECRET

from sweep.listeners import PLAN, Listeners

# Environments by project id.
PROJECTS = {"default": "live", "shop~redis": "live", "lab": "test"}
# Each may do what those before it may.
ROLES = ["viewer", "developer", "admin", "owner"]
SCOPES = ("read", "write", "admin")
SERIALS = itertools.count(1000)


def unique_name() -> str:
    return f"new-{next(SERIALS)}"


class Project:
    def __init__(self, node: Listeners, name: str) -> None:
        self.node, self.id, self.tenant = node, name, name.partition("~")[0]
        self.environment = PROJECTS.get(name, "live")
        if name != "default":
            node.administer("POST", "/tenants", {"id": self.tenant, "name": name, "plan": PLAN})
            node.administer("POST", f"/tenants/{self.tenant}/projects", {"id": name, "name": name, "environment": self.environment})
        node.administer("PUT", f"/tenants/{self.tenant}/plan", {"plan": PLAN})
        node.administer("PUT", f"/tenants/{self.tenant}/scripts", {"allowed": True})
        signer = {"id": "k", "algorithm": "HS256", "material": base64.b64encode(SECRET.encode()).decode()}
        self.administer("PATCH", "/settings", {"player_tokens": {"keys": [signer]}, "history": "all", **SIGN_IN})
        self.key: str = self.make_key(*SCOPES)["key"]
        self.tokens: dict[str, str] = {role: self.make_token(role)["token"] for role in reversed(ROLES)}
        self.redis = node.stage.enterContext(node.redis(self.key))

    def ask(self, method: str, path: str, body: object = None) -> Response:
        return self.node.public.ask(self.key, method, path, body)

    def require(self, method: str, path: str, body: object = None) -> Any:
        return self.node.public.require(self.key, method, path, body)

    def administer(self, method: str, path: str, body: object = None) -> Any:
        return self.node.administer(method, f"/projects/{self.id}{path}", body)

    def make_key(self, *scopes: str, **more: object) -> Any:
        return self.administer("POST", "/keys", {"name": "sweep", "scopes": scopes, **more})

    def make_member(self, role: str) -> Any:
        return self.node.administer("POST", f"/tenants/{self.tenant}/members", {"email": f"{unique_name()}@example.com", "role": role})

    def invite(self, email: str) -> Any:
        return self.node.administer("POST", f"/tenants/{self.tenant}/invitations", {"email": email, "role": "viewer"})

    def make_session(self) -> tuple[str, str]:
        """Returns the ids of a new member with an account, and of their session."""
        member = self.make_member("viewer")
        fields = link(self.invite(member["email"])["url"]).fields | {"password": "gravel otter lantern plum"}
        self.node.admin.send(Form("POST", "/join", fields).request(), {})
        return member["id"], self.node.administer("GET", f"/members/{member['id']}/sessions")["items"][0]["id"]

    def make_token(self, role: str) -> Any:
        return self.node.administer("POST", f"/members/{self.make_member(role)['id']}/tokens", {"name": "sweep"})

    def make_endpoint(self) -> str:
        """Replaces the project's webhook endpoints, whose number is limited."""
        for endpoint in self.administer("GET", "/endpoints")["items"]:
            self.administer("DELETE", f"/endpoints/{endpoint['id']}")
        return str(self.administer("POST", "/endpoints", {"url": self.node.webhook_url, "types": ["season.closed"]})["id"])

    def make_delivery(self, endpoint: str) -> str:
        return str(self.administer("POST", f"/endpoints/{endpoint}/test", {"leaderboard": "contest"})["event"])

    def make_review(self) -> str:
        self.require("POST", "/v1/leaderboards", {"id": "watched"})
        self.require("PUT", "/v1/leaderboards/watched/rules", {"rules": [{"rule": "beyond", "score": 100}]})
        self.require("POST", "/v1/scores/update", {"leaderboard": "watched", "user": "cheat", "score": next(SERIALS)})
        return str(self.require("GET", "/v1/reviews?state=open")["reviews"][0]["id"])

    def make_guest(self) -> str:
        return str(self.node.public.require(self.make_key("publishable")["key"], "POST", "/v1/sessions", {})["user"])

    def lift_bans(self) -> None:
        for block in self.require("GET", "/v1/blocked?limit=1000")["blocks"]:
            self.require("DELETE", f"/v1/blocked/{quote(block['user'], safe='')}")
        for user in self.require("GET", "/v1/hidden?limit=1000")["users"]:
            self.require("DELETE", f"/v1/hidden/{quote(user, safe='')}")
