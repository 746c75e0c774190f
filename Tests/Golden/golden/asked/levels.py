"""Levels with standings and rewards, runs in each state, a ticket that is still unused, and what follows and circles have left."""

from collections.abc import Iterator
from typing import Any

from golden.asked.requests import http
from golden.steps import Step

RALLY = "/v1/leaderboards/rally"
CAVES = "/v1/leaderboards/caves"
SEASON = "window=daily&season=2026-12-18"
RANKINGS = ("dimension=track:alps", "dimension=track:coast", "standings=true")
DEFINITION = {
    "id": "rally", "columns": [{"name": "time", "type": "integer", "order": "asc"}], "windows": [{"name": "daily", "every": "day"}],
    "dimensions": [{"name": "track", "of": "run"}], "standings": {"dimension": "track", "by": "points", "points": [10, 5, 2]},
    "rewards": [{"name": "gold", "rank": 1, "dimension": "track"}, {"name": "champion", "rank": 1, "standings": True}],
}  # fmt: skip
# The score of each player's run, and its verdict. Eve's waits, and Fay's is below the top and so enters without one.
RUNS = {"cid": (50, "accept"), "dan": (90, "reject"), "eve": (70, None), "fay": (10, None)}


def kart(request: str, title: str = "", **more: Any) -> Step:
    return http(request, title or f"kart: {request}", key="indie-key", **more)


def lap(user: str, track: str, time: int) -> Step:
    body = {"leaderboard": "rally", "user": user, "score": time, "dimensions": {"track": track}}
    return kart("POST /v1/scores/update", f"{user} takes {time} on {track}", json=body)


def ticket(user: str) -> Step:
    return kart(f"POST {CAVES}/runs", f"a ticket for {user}", json={"user": user}, save={f"ticket-{user}": "json.ticket"}, loose=True)


def finish(user: str, score: int, title: str, **more: Any) -> Step:
    body = {"leaderboard": "caves", "user": user, "score": score, "run": f"{{{{ticket-{user}}}}}", "attachment": "aW5wdXRz"}
    return kart("POST /v1/scores/update", title, json=body, **more)


def verdict(user: str, word: str) -> Step:
    body = {"verdict": word} | ({"reason": "It doesn't replay."} if word == "reject" else {})
    return kart(f"POST {CAVES}/runs/{{{{run-{user}}}}}/verdict", f"{word} the run of {user}", json=body, loose=True)


def first_day() -> Iterator[Step]:
    yield kart("POST /v1/leaderboards", "a leaderboard with levels", json=DEFINITION)
    yield kart(f"PUT {RALLY}/levels/alps", json={"title": "The Alps", "min": 30})
    for user, track, time in (("ida", "alps", 62), ("lea", "alps", 65), ("kai", "alps", 60), ("ida", "coast", 90), ("lea", "coast", 94),
                              ("ida", "alps", 61), ("lea", "quarry", 20), ("kai", "oval", 15)):  # fmt: skip
        yield lap(user, track, time)
    yield kart(f"PUT {RALLY}/levels/oval", json={"retired": True})
    # Undeclared, it would leave the list some seconds after its clear.
    yield kart(f"PUT {RALLY}/levels/quarry", json={})
    yield kart(f"POST {RALLY}/levels/quarry/clear", loose=True)
    rules = {"ticket_seconds": 604_800, "verify": {"by": "moderator", "top": 1}}
    yield kart("POST /v1/leaderboards", "a leaderboard whose leader is checked", json={"id": "caves", "runs": rules})
    for user, (score, word) in RUNS.items():
        yield ticket(user)
        yield finish(user, score, f"the run of {user}", save={} if user == "fay" else {f"run-{user}": "json.run"}, loose=True)
        if word:
            yield verdict(user, word)
    yield ticket("gus")


def next_day() -> Iterator[Step]:
    yield kart(f"GET {RALLY}/rewards?{SEASON}&standings=true", "the standings are final", until={"json.final": True})
    yield kart(f"POST {RALLY}/rewards/kai/claim?{SEASON}&dimension=track:alps")
    yield lap("lea", "alps", 20)
    yield lap("lea", "oval", 14)
    yield finish("cid", 99, "a ticket that was used the day before")
    yield finish("gus", 80, "a ticket of the day before", loose=True)
    yield verdict("eve", "accept")


def state() -> Iterator[Step]:
    yield kart(f"GET {RALLY}/levels?user=ida")
    for ranking in RANKINGS:
        for request in (f"top?{ranking}", f"top?{ranking}&{SEASON}", f"rewards?{ranking}&{SEASON}"):
            yield kart(f"GET {RALLY}/{request}")
    for request in ("following", "followers", "blocked"):
        for user in ("ida", "kai"):
            yield kart(f"GET /v1/players/{user}/{request}")
    yield kart(f"GET {RALLY}/friends/ida?standings=true")
    yield kart(f"GET {RALLY}/friends/ida?circle={{{{circle}}}}&dimension=track:alps")
    yield kart(f"GET {CAVES}/top")
    for request in ("/v1/circles/{{circle}}", "/v1/players/ida/circles", f"{CAVES}/runs", f"{CAVES}/runs?state=unverified",
                    *(f"{CAVES}/runs/{{{{run-{user}}}}}" for user in ("cid", "dan", "eve"))):  # fmt: skip
        yield kart(f"GET {request}", varies=True)
    yield kart(f"GET {CAVES}/runs/{{{{run-eve}}}}/attachment", varies=True)
