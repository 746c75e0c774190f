"""Events, cursors, reviews, replays and analytics of a project whose history is compared in full."""

from collections.abc import Iterator
from typing import Any

from golden.asked import webhooks
from golden.asked.requests import admin, http
from golden.steps import Step

QUEST, LADDER, FADING = (f"/v1/leaderboards/{name}" for name in ("quest", "ladder", "fading"))
REPLAY = LADDER + "/replays/{{ladder-replay}}"


def saga(request: str, title: str = "", **more: Any) -> Step:
    return http(request, f"saga: {title or request}", key="saga-key", **more)


def play(board: str, user: str, value: int, **more: Any) -> Step:
    body = {"leaderboard": board, "user": user, "score": value, **more}
    return saga("POST /v1/scores/update", f"{value} of {user} for {board}", json=body)


def caught_up() -> Step:
    return admin("GET /feed", "the history has caught up", until={"json.waiting_bytes": 0})


def review_of(user: str) -> Step:
    return saga(f"GET /v1/reviews?user={user}", until={"json.reviews.0.user": user}, save={f"review-{user}": "json.reviews.0.id"})


def replay_in(state: str) -> Step:
    return saga(f"GET {REPLAY}", f"a replay that is {state}", until={"json.state": state}, loose=True)


def first_day() -> Iterator[Step]:
    yield from project()
    yield from webhooks.endpoints()
    yield play("quest", "ann", 10, at="2026-12-17T10:00:00Z", metadata={"car": "rød"}, build="1.0")
    yield play("quest", "ann", 5)
    yield play("quest", "bob", 20)
    yield caught_up()
    yield saga("GET /v1/events?leaderboard=quest&limit=3", save={"middle-cursor": "json.next"})
    for user, value in (("cheat", 1000), ("lucky", 900)):
        yield play("quest", user, value)
        yield review_of(user)
    yield saga("POST /v1/reviews/{{review-lucky}}", json={"decision": "keep", "note": "seen on video"})
    yield saga(f"DELETE {QUEST}/entries/bob")
    yield saga(f"POST {QUEST}/seasons/end?window=yearly")
    for board, user, value in (("fading", "ann", 1), ("fading", "bob", 2),
                               ("ladder", "ann", 30), ("ladder", "ann", 25), ("ladder", "bob", 50)):  # fmt: skip
        yield play(board, user, value)
    yield caught_up()
    best = {"columns": [{"name": "value", "type": "integer", "operator": "best"}]}
    yield saga(f"POST {LADDER}/replays", json=best, save={"ladder-replay": "json.id"}, loose=True)
    yield replay_in("ready")
    yield saga(f"POST {REPLAY}/adopt", loose=True)
    yield replay_in("adopted")
    yield from webhooks.first_day()
    yield caught_up()
    yield saga("GET /v1/events?limit=1000", "the end of the events", save={"end-cursor": "json.next"}, loose=True)


def project() -> Iterator[Step]:
    yield admin("POST /tenants/default/projects", "a project with a history", json={"id": "saga", "name": "Saga"})
    page = {"slug": "quest", "leaderboard": "quest", "title": "The Quest", "rows": 5}
    yield admin("PATCH /projects/saga/settings", json={"history": "all", "time_zone": "Europe/Oslo", "public_boards": [page]})
    key = {"name": "saga-key", "scopes": ["read", "write", "admin"]}
    yield admin("POST /projects/saga/keys", "make saga-key", json=key, save={"saga-key": "json.key"})
    definitions: dict[str, dict[str, Any]] = {
        "quest": {"windows": [{"name": "yearly", "every": "year"}]},
        "ladder": {"columns": [{"name": "value", "type": "integer", "operator": "sum"}]},
        "fading": {"windows": [{"name": "days", "every": "day", "snapshots": 7}], "expire": {"idle_days": 1, "seasons_kept": 8}},
    }
    for name, definition in definitions.items():
        yield saga("POST /v1/leaderboards", f"create {name}", json={"id": name, **definition})
    yield saga(f"PUT {QUEST}/rules", json={"rules": [{"rule": "beyond", "score": 100}]})


def next_day() -> Iterator[Step]:
    for board, user, value in (("quest", "ann", 40), ("quest", "cleo", 3), ("ladder", "bob", 1), ("fading", "ann", 3)):
        yield play(board, user, value)
    yield from webhooks.next_day()
    yield caught_up()


def last_day() -> Iterator[Step]:
    """Finishes what the other days have left open."""
    yield from webhooks.last_day()
    yield saga("POST /v1/reviews/{{review-cheat}}", json={"decision": "hide"})
    yield play("quest", "ann", 2000)
    yield review_of("ann")
    yield saga(f"POST {REPLAY}/undo", loose=True)
    yield replay_in("ready")
    yield saga(f"GET {LADDER}/top", "the ranking after the undo")
    yield saga(f"GET {FADING}/top", "an idle player has expired", until={"json.total": 1})
    yield caught_up()
    yield saga("GET /v1/events?leaderboard=quest&cursor={{end-cursor}}", "old and new events after an old cursor")
    yield saga("GET /v1/reviews", "old and new reviews")
    yield admin("GET /projects/saga/players/summary?from=2026-12-17&to=2026-12-20")


def state() -> Iterator[Step]:
    for target in (f"{QUEST}/top", f"{QUEST}/seasons", f"{LADDER}/top", FADING, f"{FADING}/top?at=2026-12-19T00:00:00Z", "/b/quest"):
        yield saga(f"GET {target}")
    yield admin("GET /projects/saga/settings")
    for step in (*stored(), *webhooks.state()):
        yield step | {"history": True}


def stored() -> Iterator[Step]:
    yield caught_up()
    for target in ("/v1/events?leaderboard=quest", "/v1/events?leaderboard=quest&cursor={{middle-cursor}}", f"{QUEST}/rules",
                   "/v1/events?leaderboard=quest&user=ann&type=score.kept", "/v1/events/export?leaderboard=ladder",
                   "/v1/events/export?leaderboard=quest&format=csv", "/v1/reviews", "/v1/reviews?state=open"):  # fmt: skip
        yield saga(f"GET {target}")
    # Events of different leaderboards have no fixed order, and the id of a replay is random.
    for target in ("/v1/events?limit=1000", "/v1/events?cursor={{end-cursor}}", f"{LADDER}/replays", REPLAY):
        yield saga(f"GET {target}", varies=True)
    yield http("GET /v1/events?limit=1000", "all events of lab", key="lab-key", varies=True)
    for target in ("events?leaderboard=judged", "events?type=user.hidden,user.shown,user.erased,leaderboard.deleted", "reviews"):
        yield http(f"GET /v1/{target}", f"stored {target}", varies=True)
    days = "from=2026-12-17&to=2026-12-19"
    for target in (f"players/summary?{days}", f"players/retention?{days}", f"leaderboards/quest/activity?{days}", "trends"):
        yield admin(f"GET /projects/saga/{target}")
    # The busiest minute depends on when a minute ends.
    yield admin(f"GET /projects/saga/activity?{days}", varies=True)
