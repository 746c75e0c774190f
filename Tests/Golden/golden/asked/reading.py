"""Questions: of every kind, and about everything that there is."""

from collections.abc import Iterator

from golden.asked import history, levels
from golden.asked.accounts import player_state
from golden.asked.commands import values_state
from golden.asked.contests import contest_state
from golden.asked.moderation import moderation_state
from golden.asked.requests import admin, http, redis
from golden.asked.scores import COLUMNS, TIES, board
from golden.steps import Step


def readings() -> Iterator[Step]:
    for target in (
        "top?limit=3", "top?from_rank=5&limit=4&metadata=true", "top?user=user-1&limit=1", "top?relaxed=true&max_age_ms=1000",
        "top?limit=0", "top?what=1", "rank/user-1", "rank/user-1?stale_if_error_ms=1000", "rank/nobody", "around/user-1?radius=2",
        "around/nobody", "distribution",
    ):  # fmt: skip
        yield http(f"GET /v1/leaderboards/integer-sum-desc/{target}")
    yield http("GET /v1/leaderboards/integer-sum-desc/top?limit=4", "a first page", save={"cursor": "json.next"})
    yield http("GET /v1/leaderboards/integer-sum-desc/top?limit=4&cursor={{cursor}}", "the page behind it")
    yield http("GET /v1/leaderboards/plain/top?cursor={{cursor}}", "a cursor of another list")
    yield http("POST /v1/leaderboards/integer-sum-desc/ranks", json={"users": ["user-2", "nobody", "user-1"]})
    yield http("GET /v1/leaderboards?limit=3")
    yield http("GET /v1/nothing")
    yield http("PUT /v1/leaderboards")
    yield http("OPTIONS /v1/leaderboards", headers={"Origin": "https://play.example", "Access-Control-Request-Method": "GET"})
    bearer = {"Authorization": "Bearer {{admin-key}}"}
    yield {"title": "a key as a bearer", "http": "GET /v1/leaderboards/plain", "headers": bearer}
    yield {"title": "GET /healthz", "http": "GET /healthz"}
    yield {"title": "GET /readyz", "http": "GET /readyz"}
    yield {"title": "no key", "http": "GET /v1/leaderboards"}
    yield {"title": "a wrong key", "http": "GET /v1/leaderboards", "headers": {"X-Api-Key": "lrl_live_wrong"}}


def searches() -> Iterator[Step]:
    for target in ("place?score=50&radius=1", "range?min_score=20&max_score=150", "histogram?buckets=4", "tiers?ranks=2,5&user=user-1"):
        yield http(f"GET /v1/leaderboards/integer-sum-desc/{target}")
    yield http("GET /v1/leaderboards/windows/resets?limit=2")


def streams() -> Iterator[Step]:
    """A step waits for the end of its answer, so it can only ask for streams that are refused."""
    yield http("POST /v1/live/tickets", loose=True)
    for target in ("/v1/leaderboards/nowhere/live", "/v1/live?board=nowhere", "/b/nowhere/live"):
        yield http(f"GET {target}")


SEASONS = {
    "daily": ["2026-12-19", "2026-12-18", "2026-12-17", "2026-11-29", "2025-03-29"],
    "weekly": ["2026-W51", "2026-W49", "2025-W14", "2026-W50"],
    "fortnight": ["2026-W50", "2026-W48", "2025-W12"],
    "monthly": ["2026-12", "2026-11", "2025-03", "2026-13"],
    "yearly": ["2026", "2024"],
    "cron": ["2026-12-14T04:00", "2026-11-23T04:00", "2025-03-24T04:00"],
    "cup": ["2026-11-01T00:00"],
}


def state() -> Iterator[Step]:
    """Everything that there is, in whole."""
    yield http("GET /v1/leaderboards?limit=100", "all leaderboards")
    ids = [board(column) for column in COLUMNS] + [f"tie-{tie}" for tie in TIES]
    for name in (*ids, "plain", "bounded", "five", "windows", "places", "gone", "arena", "lasting"):
        yield http(f"GET /v1/leaderboards/{name}", f"describe {name}")
        yield http(f"GET /v1/leaderboards/{name}/top?limit=1000&metadata=true", f"all of {name}")
    yield http("GET /v1/leaderboards/endless/top", "infinite scores", loose=True)
    for window, seasons in SEASONS.items():
        for season in seasons:
            yield http(f"GET /v1/leaderboards/windows/top?limit=100&window={window}&season={season}")
    for value in ("country:NO", "country:%C3%85land", "platform:pc", "platform:none"):
        yield http(f"GET /v1/leaderboards/places/top?limit=100&dimension={value}")
        yield http(f"GET /v1/leaderboards/places/top?limit=100&dimension={value}&window=m&season=2026-11")
    for key in ("game-key", "test-key", "rotated-key", "new-key", "revoked-key", "ending-key"):
        yield http("GET /v1/leaderboards", f"what {key} opens", key=key)
    yield redis("AUTH {{admin-key}}")
    yield redis("DBSIZE")
    yield redis("KEYS last*")
    for key in ("arena", "{t}from", "{t}to", "lasting", "short"):
        yield redis(f"ZRANGE {key} 0 -1 WITHSCORES")
        yield redis(f"PEXPIRETIME {key}")
    yield from values_state()
    yield from history.state()
    yield from moderation_state()
    yield from contest_state()
    yield from player_state()
    yield from levels.state()
    yield from control_state()


def control_state() -> Iterator[Step]:
    for target in (
        "/tenants?all=true", "/tenants/acme", "/tenants/acme/members?all=true", "/members/{{ann}}", "/members/{{ann}}/tokens?all=true",
        "/tokens/{{token-id}}", "/projects?all=true", "/projects/race", "/projects/race/settings", "/projects/race/limits",
        "/projects/default/limits",
        "/projects/race/filter", "/projects/race/keys?all=true", "/keys/{{game-key-id}}", "/plans", "/plans/own", "/audit?limit=1000",
        "/projects/race/anomalies", "/anomalies", "/plans/own/prices", "/tenants/acme/budgets",
    ):  # fmt: skip
        yield admin(f"GET {target}")
