"""Invitations, accounts and plan changes of a studio; names, sessions and attachments of its players."""

import base64
import random
from collections.abc import Iterator
from typing import Any

from golden.asked.requests import SEED, admin, http, redis, score
from golden.steps import Step

OWNER = {"email": "owner@example.com", "role": "owner"}
PASSWORD = "password=gravel+otter+lantern+plum"
GHOSTS = "/v1/leaderboards/ghosts"


def sign_in() -> Step:
    return {"title": "sign in with a password", "form": "POST /sign-in", "text": f"email={OWNER['email']}&{PASSWORD}"}


def accounts() -> Iterator[Step]:
    yield admin("POST /invitations", json={"email": OWNER["email"], "studio": "Later", "plan": "own"}, save={"invitation": "json.id"})
    yield admin("GET /invitations")
    yield admin("DELETE /invitations/{{invitation}}")
    yield admin("POST /tenants", "a tenant with an account", json={"id": "indie", "name": "Indie"})
    yield admin("POST /tenants/indie/members", json=OWNER, save={"owner": "json.id"})
    yield admin("POST /tenants/indie/invitations", json=OWNER, save={"link": "json.url"})
    yield admin("GET /tenants/indie/invitations")
    yield {"title": "accept an invitation", "form": "POST {{link}}", "text": PASSWORD}
    yield admin("GET /members/{{owner}}/account")
    yield admin("GET /members/{{owner}}/sessions", save={"session": "json.items.0.id"})
    yield admin("DELETE /members/{{owner}}/sessions/{{session}}")
    yield sign_in()
    yield admin("DELETE /members/{{owner}}/sessions")
    yield admin("POST /members/{{owner}}/recover")


def subscriptions() -> Iterator[Step]:
    yield admin("PUT /plans/own/offer", json={})
    yield admin("GET /offers")
    for plan in ("own", "free"):
        yield admin("PUT /tenants/indie/subscription", f"choose the plan {plan}", json={"plan": plan})
    yield admin("GET /tenants/indie/subscription")
    yield admin("POST /tenants/indie/subscription/portal", "no portal without Stripe")
    yield admin("DELETE /plans/own/offer")


def players() -> Iterator[Step]:
    key = "indie-key"
    yield admin("POST /tenants/indie/projects", json={"id": "kart", "name": "Kart"})
    yield admin("POST /projects/kart/keys", json={"name": key, "scopes": ["read", "write", "admin"]}, save={key: "json.key"})
    yield http("POST /v1/leaderboards", "a leaderboard with attachments", key, json={"id": "ghosts"})
    yield http("POST /v1/scores/update", "a score with an attachment", key, json=score("ghosts", "ann", 1, attachment="Z2hvc3Q="))
    yield http("PUT /v1/players/ann", key=key, json={"name": "Anna"})
    yield http("POST /v1/players", key=key, json={"players": [{"user": "bob", "name": "Bobby"}]})
    for request in ("GET /v1/leaderboards/ghosts/entries/ann/attachment", "GET /v1/players/ann", "GET /v1/players?prefix=an",
                    "DELETE /v1/players/bob/name"):  # fmt: skip
        yield http(request, key=key)
    yield admin("POST /projects/kart/keys", "a publishable key", json={"name": "game", "scopes": ["publishable"]},
                save={"publishable": "json.key"}, loose=True)  # fmt: skip
    yield from guest()
    yield from adopted_set()
    yield from runs()
    for method, rest in (("PUT", "/alps"), ("GET", ""), ("POST", "/alps/clear"), ("DELETE", "/alps")):
        yield http(f"{method} {GHOSTS}/levels{rest}", key=key, loose=True)
    for action in ("clear", "undo-clear"):
        yield http(f"POST {GHOSTS}/{action}", key=key, loose=True)
    for action in ("clear", "undo-clear"):
        yield admin(f"POST /projects/kart/{action}-leaderboard", json={"leaderboard": "ghosts"}, loose=True)
    yield admin("GET /me", loose=True)
    yield admin("GET /projects/kart/access", loose=True)
    for request in ("GET /projects/kart/refusals", "GET /projects/kart/feed", "GET /projects/kart/protection", "GET /unprotected-projects"):
        yield admin(request, loose=True)


def with_token(token: str, request: str, title: str = "", **more: Any) -> Step:
    return {"title": title or request, "http": request, "headers": {"Authorization": f"Bearer {{{{{token}}}}}"}, **more}


def guest() -> Iterator[Step]:
    """A guest with two devices, a name, and an attachment that has replaced another one."""
    session = {"guest": "json.user", "guest-token": "json.token", "first-device": "json.device_secret"}
    yield http("POST /v1/sessions", key="publishable", json={}, save=session, loose=True)
    yield with_token("guest-token", "PUT /v1/players/{{guest}}", json={"name": "Mona"})
    for value in (2, 3):
        ghost = base64.b64encode(random.Random(SEED + value).randbytes(value * 1000)).decode()
        body = {"leaderboard": "ghosts", "user": "{{guest}}", "score": value, "attachment": ghost}
        yield with_token("guest-token", "POST /v1/scores/update", f"a guest's score of {value}", json=body)
    yield with_token("guest-token", "POST /v1/players/{{guest}}/transfer-codes", save={"transfer-code": "json.code"}, loose=True)
    transfer = {"transfer_code": "{{transfer-code}}"}
    yield http("POST /v1/sessions", "a second device", "publishable", json=transfer, save={"second-device": "json.device_secret"},
               loose=True)  # fmt: skip
    yield http("POST /v1/sessions", "a transfer code that was used", "publishable", json=transfer)
    yield with_token("guest-token", "POST /v1/players/{{guest}}/transfer-codes", "a transfer code that stays unused", loose=True)
    yield with_token("guest-token", "POST /v1/players/{{guest}}/links", "a link with an invalid ID token", json={"id_token": "none"})
    yield http("POST /v1/sessions", "a guest who loses their device", "publishable", json={}, save={"lost": "json.user"}, loose=True)
    yield http("POST /v1/players/{{lost}}/sign-out", key="indie-key", json={"device": "first"})
    for request in ("GET /v1/players/{{lost}}/devices", "POST /v1/device-keys/retire", "POST /v1/device-keys/rotate",
                    "GET /v1/device-keys", "PUT /v1/blocked/{{lost}}", "DELETE /v1/blocked/nobody", "GET /v1/blocked",
                    "GET /v1/players/{{lost}}/source"):  # fmt: skip
        yield http(request, key="indie-key", loose=True)
    yield http("POST /v1/players/{{lost}}/source", key="indie-key", json={"action": "show"}, loose=True)
    yield from friends()


def friends() -> Iterator[Step]:
    ida = "/v1/players/ida"
    yield http(f"PUT {ida}/following", key="indie-key", json={"users": ["max", "noor"]})
    yield http(f"GET {GHOSTS}/friends/ann", key="indie-key", loose=True)
    yield http("GET /v1/players/ann/inbox", key="indie-key", save={"inbox-receipt": "json.receipt"}, loose=True)
    yield http("POST /v1/players/ann/inbox/read", key="indie-key", json={"receipt": "{{inbox-receipt}}"})
    yield http(f"POST {ida}/friend-code", key="indie-key", save={"friend-code": "json.friend_code"}, loose=True)
    yield http("POST /v1/players/kai/friends", key="indie-key", json={"friend_code": "{{friend-code}}"})
    for request in ("PUT following/lea", "DELETE following/max", "DELETE followers/max", "PUT blocked/noor", "DELETE blocked/max",
                    "DELETE friend-code", "GET following", "GET followers", "GET blocked"):  # fmt: skip
        yield http(request.replace(" ", f" {ida}/"), key="indie-key")
    saved = {"circle": "json.id", "circle-code": "json.invitation_code"}
    yield http("POST /v1/circles", key="indie-key", json={"name": "Office", "owner": "max"}, save=saved, loose=True)
    yield http(f"POST {ida}/circles", key="indie-key", json={"invitation_code": "{{circle-code}}"}, loose=True)
    circle = "/v1/circles/{{circle}}"
    yield http(f"PUT {circle}", key="indie-key", json={"name": "Class"}, loose=True)
    for request in (f"PUT {circle}/members/kai", f"DELETE {circle}/members/max", f"POST {circle}/code", f"GET {circle}",
                    f"GET {ida}/circles", "DELETE /v1/circles/0000000000000000"):  # fmt: skip
        yield http(request, key="indie-key", loose=True)


def runs() -> Iterator[Step]:
    key, path = "indie-key", "/v1/leaderboards/proofs/runs"
    yield http("POST /v1/leaderboards", "a leaderboard with runs", key, json={"id": "proofs", "runs": {"verify": {"by": "moderator"}}})
    yield http(f"POST {path}", key=key, json={"user": "ann"}, save={"run-ticket": "json.ticket"}, loose=True)
    held = score("proofs", "ann", 1, run="{{run-ticket}}", attachment="Z2hvc3Q=")
    yield http("POST /v1/scores/update", "a score that awaits a verdict", key, json=held, save={"run": "json.run"}, loose=True)
    for rest in ("", "/{{run}}", "/{{run}}/attachment"):
        yield http(f"GET {path}{rest}", key=key, loose=True)
    yield http(f"POST {path}/{{{{run}}}}/verdict", key=key, json={"verdict": "accept"}, loose=True)


def adopted_set() -> Iterator[Step]:
    yield redis("AUTH {{indie-key}}", on="kart")
    yield redis("ZADD laps:1 61.5 ann 59 bob", on="kart")
    yield http("PUT /v1/adoptions/laps:*", key="indie-key", json={"order": "asc"})
    yield redis("ZADD laps:1 60 cleo", on="kart")


def player_state() -> Iterator[Step]:
    """Each sign-in returns another token, so the following question shows whose it is."""
    for target in (f"{GHOSTS}/top", f"{GHOSTS}/entries/ann/attachment", "/v1/players/ann", "/v1/leaderboards/laps:1/top"):
        yield http(f"GET {target}", f"kart: {target}", "indie-key")
    yield with_token("guest-token", "GET /v1/players/{{guest}}", "what the guest's first token opens")
    for device in ("first-device", "second-device"):
        yield http("POST /v1/sessions", f"the {device} signs in", "publishable", json={"device_secret": f"{{{{{device}}}}}"},
                   save={"returned": "json.user", "returned-token": "json.token"}, loose=True)  # fmt: skip
        for target in ("/v1/players/{{returned}}", GHOSTS + "/entries/{{returned}}/attachment"):
            yield with_token("returned-token", f"GET {target}", f"{device}: {target}")
