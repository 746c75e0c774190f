"""Three endpoints of the project saga: one accepts events, one is down until the last day, and one is paused until then."""

from collections.abc import Iterator
from typing import Any

from golden.asked.requests import BEGIN, DAY, admin
from golden.receiver import URL
from golden.steps import Step

ENDPOINTS = "/projects/saga/endpoints"
TYPES = {"open": ["season.closed"], "down": ["season.closed"], "paused": ["entry.removed", "season.closed"]}


def endpoint(name: str, request: str, title: str = "", **more: Any) -> Step:
    method, _, rest = request.partition(" ")
    return admin(f"{method} {ENDPOINTS}/{{{{{name}-id}}}}{rest}", f"endpoint {name}: {title or request}", **more)


def received(name: str, count: int, **more: Any) -> Step:
    return {
        "title": f"endpoint {name} has received {count}", "receiver": f"GET /{name}", "headers": {"Secret": f"{{{{{name}-secret}}}}"},
        "until": {"json.count": count}, **more,
    }  # fmt: skip


def attempted(name: str, count: int) -> Step:
    return endpoint(name, "GET /deliveries", f"attempt {count}", until={"json.items.0.attempts": count})


def endpoints() -> Iterator[Step]:
    for name, types in TYPES.items():
        url = f"{URL}/{name}" + (f"?from={int(BEGIN + 2 * DAY)}" if name == "down" else "")
        yield admin(
            f"POST {ENDPOINTS}", f"create the endpoint {name}", json={"url": url, "types": types, "leaderboards": ["quest"]},
            save={f"{name}-id": "json.id", f"{name}-secret": "json.secret"},
        )  # fmt: skip
    yield endpoint("open", "PATCH", json={"ordered": False})
    yield endpoint("down", "POST /rotate", save={"down-secret": "json.secret"})
    yield endpoint("paused", "POST /pause")


def first_day() -> Iterator[Step]:
    yield received("open", 1, save={"closing": "json.events.0.id"})
    yield attempted("open", 1)
    yield attempted("down", 1)


def next_day() -> Iterator[Step]:
    yield attempted("down", 2)


def last_day() -> Iterator[Step]:
    yield received("down", 1, state=True)
    yield endpoint("paused", "POST /resume", loose=True)
    yield received("paused", 2, state=True)
    yield received("open", 0)
    yield endpoint("open", "POST /deliveries/{{closing}}/retry", loose=True)
    yield received("open", 1, state=True)
    yield endpoint("open", "POST /replay", json={"from": "2026-12-18T00:00:00Z", "dry_run": True})
    yield endpoint("open", "POST /test", json={"leaderboard": "quest"}, loose=True)
    yield endpoint("paused", "DELETE", loose=True)


def state() -> Iterator[Step]:
    yield admin(f"GET {ENDPOINTS}")
    for name in ("open", "down"):
        yield endpoint(name, "GET /deliveries")
        yield endpoint(name, "GET /deliveries/{{closing}}")
