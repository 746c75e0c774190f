"""Terms of scores, atomic submissions, tournaments, rewards and groups, in the project for tests."""

from collections.abc import Iterator
from typing import Any

from golden.asked.requests import admin, http
from golden.steps import Step

CUP = "/v1/leaderboards/cup-daily"
HELD = "/v1/leaderboards/held"
SEASON = "window=daily&season=2026-12-18"
COLUMNS = [{"name": "value", "type": "integer", "operator": "sum"}]
DEFINITION = {
    "id": "cup-daily", "columns": COLUMNS, "windows": [{"name": "daily", "every": "day"}], "dimensions": ["clan", "country"],
    "tournament": {
        "join_required": True, "capacity": 4, "attempts": 2, "cohort_size": 3, "match": "country",
        "leagues": {"names": ["tin", "gold"], "promote": 1, "demote": 1, "idle_seasons": 5},
    },
    "rewards": [{"name": "first", "rank": 1, "prize": {"coins": 500}}, {"name": "half", "percent": 50, "league": "tin"}],
    "groups": [{"dimension": "clan", "top": 2}, {"dimension": "country", "score": "average", "switching": "next_season"}],
}  # fmt: skip


def lab(request: str, title: str = "", **more: Any) -> Step:
    return http(request, title, key="lab-key", **more)


def run(board: str, user: str, value: int, **more: Any) -> dict[str, Any]:
    """A score of now, since a tournament takes no others."""
    return {"leaderboard": board, "user": user, "score": value, **more}


def contests() -> Iterator[Step]:
    key = {"name": "lab-key", "scopes": ["read", "write", "admin"]}
    yield admin("POST /projects/lab/keys", "make lab-key", json=key, save={"lab-key": "json.key"})
    for part in (terms, tournament, groups, rewards, results, fill):
        yield from part()


def terms() -> Iterator[Step]:
    definition = {"id": "coins", "columns": COLUMNS, "builds": {"refused": ["0.9"]}}
    yield lab("POST /v1/leaderboards", "create coins", json=definition)
    for title, more in (
        ("a score with a build", {"build": "1.0"}), ("a refused build", {"build": "0.9"}),
        ("a condition that holds", {"if": {"min_score": 5}}), ("a condition that fails", {"if": {"exists": False}}),
        ("another operator", {"operator": "set"}),
    ):  # fmt: skip
        yield lab("POST /v1/scores/update", title, json=run("coins", "ann", 5, **more))
    yield lab("POST /v1/scores/update", "a score with a receipt", json=run("coins", "bob", 2), headers={"Idempotency-Key": "run-1"})
    yield lab("GET /v1/leaderboards/coins/receipts/run-1")
    yield lab("GET /v1/leaderboards/coins/receipts/run-2")


def tournament() -> Iterator[Step]:
    yield lab("POST /v1/leaderboards", "create cup-daily", json=DEFINITION)
    yield lab("POST /v1/scores/update", "a score before joining", json=run("cup-daily", "ann", 1))
    for user, country in (("ann", "NO"), ("bob", "NO"), ("cleo", "NO"), ("dan", "SE"), ("eve", "SE")):
        yield lab(f"PUT {CUP}/tournament/players/{user}?match={country}")
    where = {"clan": "owls", "country": "NO"}
    updates = [run("cup-daily", user, value, dimensions=where) for user, value in (("ann", 30), ("bob", 20), ("cleo", 10))]
    yield lab("POST /v1/scores/update", "three attempts", json={"updates": updates})
    both = {"updates": [run("cup-daily", "ann", 5), run("coins", "ann", 5)]}
    for title, key in (("an atomic submission", "both"), ("the same one again", "both"), ("one without an attempt left", "more")):
        yield lab("POST /v1/scores/atomic", title, json=both, headers={"Idempotency-Key": key})
    yield lab(f"PUT {CUP}/tournament/players/ann/attempts?extra=1")


def groups() -> Iterator[Step]:
    yield lab(f"PUT {CUP}/memberships/bob?group=bats")
    yield lab(f"PUT {CUP}/memberships/bob?by=country&group=SE")
    yield lab(f"DELETE {CUP}/memberships/cleo")
    yield lab(f"GET {CUP}/groups/cats")


def rewards() -> Iterator[Step]:
    yield lab(f"POST {CUP}/rewards/ann/claim?{SEASON}", "a claim before the end")
    # 25 hours, so that what happens by this clock has times of the next day.
    yield lab(f"POST {CUP}/clock?seconds=90000")
    yield lab(f"POST {CUP}/clock?to=2026-01-01T00:00:00Z")
    yield lab(f"GET {CUP}/clock")
    yield http("POST /v1/leaderboards/plain/clock?seconds=1")
    for title, key in (("a claim", "pay-1"), ("the same claim again", "pay-1"), ("another claim", "pay-2")):
        yield lab(f"POST {CUP}/rewards/ann/claim?{SEASON}", title, headers={"Idempotency-Key": key})
    yield lab(f"POST {CUP}/rewards/cleo/claim?{SEASON}")
    yield lab(f"PUT {CUP}/tournament/players/ann", "join after a promotion")


def results() -> Iterator[Step]:
    """Bob claims silver, and earns gold when the winning score is struck."""
    prizes = [{"name": "gold", "rank": 1, "min_score": 1}, {"name": "silver", "rank": 2}]
    definition = {"columns": [{"decimals": 2}], "windows": DEFINITION["windows"], "rewards": prizes, "hold_claims": "confirmation"}
    yield lab("POST /v1/leaderboards", "create held", json={"id": "held", **definition})
    yield lab("POST /v1/scores/update", "scores for held", json={"updates": [run("held", "zoe", 900), run("held", "bob", 20)]})
    yield lab(f"POST {HELD}/clock?seconds=90000")
    yield lab(f"POST {HELD}/rewards/bob/claim?{SEASON}", "a claim that is held")
    yield lab(f"POST {HELD}/result/confirm?{SEASON}")
    yield lab(f"POST {HELD}/rewards/bob/claim?{SEASON}")
    yield lab(f"GET {HELD}/scores/zoe", until={"json.scores.0.user": "zoe"}, save={"score": "json.scores.0.id"})
    for method, title in (("PUT", "a strike"), ("DELETE", "a restored score"), ("PUT", "the same strike again")):
        yield lab(f"{method} {HELD}/strikes/" + "{{score}}", title)
    yield lab(f"POST {HELD}/rewards/bob/upgrade?{SEASON}")
    yield lab(f"DELETE {HELD}")
    yield lab("GET /v1/deleted-leaderboards")
    yield lab(f"POST {HELD}/undelete")
    yield lab(f"POST {HELD}/purge", "nothing left to purge")
    yield lab("PUT /v1/adoptions/week:*", json={"order": "asc"})
    yield lab("GET /v1/adoptions")
    yield lab("DELETE /v1/adoptions/week:*")
    yield lab("GET /v1/users/zoe/export", varies=True)


def fill() -> Iterator[Step]:
    yield lab("POST /v1/leaderboards/coins/fill?players=5&seed=35&max_score=100")


def contest_state() -> Iterator[Step]:
    for target in (
        "coins", "coins/top", "cup-daily", "cup-daily/tournament?user=ann", "cup-daily/tournament?user=cleo",
        f"cup-daily/rewards?{SEASON}", f"cup-daily/top?{SEASON}&dimension=cohort:1",
        "cup-daily/groups", f"cup-daily/groups?by=country&{SEASON}", "cup-daily/groups/owls", f"held/result?{SEASON}", "held/strikes",
        f"held/result/erased?{SEASON}",
    ):  # fmt: skip
        yield lab(f"GET /v1/leaderboards/{target}")
