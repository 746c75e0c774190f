"""Tenants, projects, members, keys and plans; players and signed scores; what operators ask."""

import base64
import hashlib
import hmac
import json
from collections.abc import Iterator

from golden.asked.requests import BEGIN, admin, http, score
from golden.steps import Step

SECRET = "0123456789abcdef0123456789abcdef"
PLAYERS = b"a secret for the tokens of players, 32 bytes or more"


def control() -> Iterator[Step]:
    yield admin("POST /tenants", json={"id": "acme", "name": "Acme", "plan": "free"})
    yield admin("POST /tenants", "a tenant that exists", json={"id": "acme", "name": "Acme"})
    yield admin("PATCH /tenants/acme", json={"name": "Acme Games"}, headers={"If-Match": '"0"'})
    yield admin("PATCH /tenants/acme", "another name", json={"name": "Acme Games"})
    yield admin("POST /plans", json={"id": "own", "name": "Own", "quota": {"leaderboards": 50, "entries": None, "keys": 9}})
    yield admin("PATCH /plans/own", json={"quota": {"leaderboards": 60, "rate": {"requests": 5000, "seconds": 1, "burst": 9000}}})
    yield admin("PUT /tenants/acme/plan", json={"plan": "own"})
    yield admin("PUT /tenants/acme/scripts", json={"allowed": True})
    yield admin("POST /tenants/acme/projects", json={"id": "race", "name": "Race"})
    yield admin("POST /tenants/acme/projects", "a project for tests", json={"id": "lab", "name": "Lab", "environment": "test"})
    yield admin("PATCH /projects/race", json={"name": "The Race"})
    rights = {"scopes": ["read", "write", "admin"]}
    for project, name, more in (
        ("race", "game-key", rights), ("lab", "test-key", {"leaderboards": ["cup-*"]}), ("race", "rotated-key", {}),
        ("race", "revoked-key", {}), ("race", "ending-key", {"expires_at": "2026-12-18T20:00:00Z"}),
    ):  # fmt: skip
        yield admin(
            f"POST /projects/{project}/keys", f"make {name}", json={"name": name, **more},
            save={name: "json.key", f"{name}-id": "json.id"},
        )  # fmt: skip
    yield from signed()
    yield admin("PATCH /keys/{{game-key-id}}", json={"rate": {"requests": 1000, "seconds": 1, "burst": 2000}})
    yield admin("POST /keys/{{rotated-key-id}}/rotate", json={"overlap_seconds": 7200}, save={"new-key": "json.key"})
    yield admin("POST /keys/{{revoked-key-id}}/revoke")
    yield admin("POST /tenants/acme/members", json={"email": "ann@acme.example", "role": "owner"}, save={"ann": "json.id"})
    yield admin("POST /tenants/acme/members", "a viewer", json={"email": "bob@acme.example", "role": "viewer"}, save={"bob": "json.id"})
    yield admin("PATCH /members/{{bob}}", json={"role": "developer"})
    yield admin("DELETE /members/{{ann}}", "the last owner stays")
    yield admin("POST /members/{{ann}}/tokens", json={"name": "laptop"}, save={"token": "json.token", "token-id": "json.id"})
    yield admin("POST /members/{{bob}}/tokens", "bob's token", json={"name": "old"}, save={"bobs": "json.token", "bobs-id": "json.id"})
    yield admin("POST /tokens/{{bobs-id}}/rotate", save={"bobs-new-id": "json.id"})
    yield admin("POST /tokens/{{bobs-new-id}}/revoke")
    yield admin("GET /tenants/acme", "as a member", headers={"Authorization": "Bearer {{token}}"})
    yield admin("GET /tenants", "what a member may not", headers={"Authorization": "Bearer {{token}}"})
    yield admin("DELETE /members/{{bob}}")
    yield admin("POST /tenants", "a tenant that goes", json={"id": "gone", "name": "Gone"})
    yield admin("POST /tenants/gone/projects", "its project", json={"id": "gone", "name": "Gone"})
    yield admin("POST /tenants/gone/suspend")
    yield admin("POST /tenants/gone/resume")
    yield admin("GET /projects/none/export")
    yield admin("DELETE /projects/gone")
    yield admin("GET /deleted-projects")
    yield admin("POST /projects/gone/undelete")
    yield admin("DELETE /tenants/gone", "a deletion by mistake")
    yield admin("POST /tenants/gone/undelete")
    yield admin("DELETE /tenants/gone")
    yield admin("POST /projects/gone/purge")


def signed() -> Iterator[Step]:
    """Scores with a signature, and those of players. Early in the day: signatures are good for five minutes."""
    yield http("POST /v1/leaderboards", "a leaderboard of the other project", key="game-key", json={"id": "laps"})
    settings = {
        "rate": {"requests": 2000, "seconds": 1, "burst": 4000}, "cors_origins": ["https://play.example"],
        "denied_addresses": ["10.9.0.0/16"], "filter": {"mode": "block", "threshold": 4, "disabled_rules": ["template-marker"]},
        "authoritative_leaderboards": ["official-*"], "submit_secret": SECRET,
        "player_tokens": {"keys": [{"id": "k1", "algorithm": "HS256", "material": base64.b64encode(PLAYERS).decode()}]},
    }  # fmt: skip
    yield admin("PATCH /projects/race/settings", json=settings)
    body = json.dumps(score("laps", "ann", 61.5))
    moment, nonce = str(int(BEGIN) + 60), "golden-nonce"
    digest = hmac.new(SECRET.encode(), f"{moment}.{nonce}.{body}".encode(), hashlib.sha256).hexdigest()
    headers = {"Content-Type": "application/json", "Laurel-Signature": f"t={moment},n={nonce},v1={digest}"}
    for title in ("a signed score", "the same signature again"):
        yield http("POST /v1/scores/update", title, key="game-key", text=body, headers=headers)
    yield http("POST /v1/scores/update", "a score without signature", key="game-key", json=score("laps", "ann", 62))
    yield admin("PATCH /projects/race/settings", "no more signatures", json={"submit_secret": None})
    for title, user in (("a player's own score", "bob"), ("a player's score for another", "ann")):
        yield {
            "title": title, "http": "POST /v1/scores/update", "headers": {"Authorization": f"Bearer {player_token('bob')}"},
            "json": score("laps", user, 70),
        }  # fmt: skip
    attack = score("laps", "<script>alert(1)</script>", 1)
    yield http("POST /v1/scores/update", "a name that looks like an attack", key="game-key", json=attack)


def player_token(user: str) -> str:
    def encoded(data: bytes) -> str:
        return base64.urlsafe_b64encode(data).rstrip(b"=").decode()

    head = encoded(json.dumps({"alg": "HS256", "kid": "k1"}).encode())
    claims = encoded(json.dumps({"sub": user, "prj": "race", "exp": int(BEGIN) + 36_000}).encode())
    signature = hmac.new(PLAYERS, f"{head}.{claims}".encode(), hashlib.sha256).digest()
    return f"{head}.{claims}.{encoded(signature)}"


def operations() -> Iterator[Step]:
    """What the operator asks of a node that stands alone, and what such a node refuses."""
    for request in ("GET /shards/1/log?limit=2", "GET /checkpoints", "POST /shards/1/checkpoints/verify", "GET /backup",
                    "GET /backup/status", "GET /backup/shards/1", "GET /backup/logs/0", "GET /backup/control", "GET /backup/history",
                    "GET /projects/race/usage?from=2026-12-18&to=2026-12-18", "GET /slow-log", "GET /diagnostics"):  # fmt: skip
        yield admin(request, loose=True)
    yield admin("POST /databases/accept-loss", "no loss to accept")
    yield admin("POST /catch-up", json={"only": ["feed"]})
    for request in ("GET /cluster", "GET /nodes", "POST /nodes/1/drain", "POST /nodes/1/resume", "POST /nodes/1/remove",
                    "GET /shards", "GET /cluster/jobs",
                    "POST /shards/rebalance", "GET /shards/1", "POST /shards/1/unpin", "POST /shards/1/verify",
                    "POST /shards/1/release", "GET /log/consumers", "GET /regions", "GET /regions/eu",
                    "POST /regions/eu/promote", "GET /tenants/acme/pool"):  # fmt: skip
        yield admin(request)
    yield admin("POST /projects/race/restore", loose=True)
    yield admin("PUT /tenants/acme/pool", json={"pool": "large", "dry_run": True})
    yield admin("POST /shards/1/move", json={"to": "2"})
    yield admin("POST /shards/divide", json={"to": 64, "dry_run": True})
    yield admin("POST /regions/eu/leaderboards", json={"project": "race", "leaderboard": "laps"})
    yield admin("POST /shards/1/quarantine", json={"reason": "a test"})
    yield admin("POST /log/resize", json={"bytes": 1 << 30})
    yield admin("POST /log/consumers/remove", json={"consumer": "audit"})
