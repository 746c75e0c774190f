"""Hidden and erased users, reviews, replays, an early end of a season, and the events of all that."""

from collections.abc import Iterator

from golden.asked.requests import admin, http, score, submit
from golden.steps import Step

BOARD = "/v1/leaderboards/judged"


def moderation() -> Iterator[Step]:
    yield http("POST /v1/leaderboards", "create judged", json={"id": "judged", "windows": [{"name": "yearly", "every": "year"}]})
    yield submit(*(score("judged", f"suspect-{n}", n // 2) for n in range(8)))
    for part in (replays, hiding, reviews, events):
        yield from part()
    yield http(f"POST {BOARD}/seasons/end?window=yearly")


def replays() -> Iterator[Step]:
    """Answers are loose because the id of a replay is made up."""
    yield http(f"POST {BOARD}/replays", json={"tie": "last"}, save={"replay": "json.id"}, loose=True)
    replay = BOARD + "/replays/{{replay}}"
    yield http(f"GET {replay}", "a replay that is ready", until={"json.state": "ready"}, loose=True)
    for change, state in (("adopt", "adopted"), ("undo", "ready")):
        yield http(f"POST {replay}/{change}", loose=True)
        yield http(f"GET {replay}", f"a replay after {change}", until={"json.state": state}, loose=True)
        yield http(f"GET {BOARD}/top", f"the ranking after {change}")
    yield http(f"DELETE {replay}")
    yield http(f"GET {BOARD}/replays")


def hiding() -> Iterator[Step]:
    for request in (f"PUT {BOARD}/hidden/suspect-1", f"PUT {BOARD}/hidden/suspect-2", f"DELETE {BOARD}/hidden/suspect-2",
                    "PUT /v1/hidden/suspect-3", "PUT /v1/hidden/suspect-4", "DELETE /v1/hidden/suspect-4",
                    "DELETE /v1/users/suspect-5"):  # fmt: skip
        yield http(request)


def reviews() -> Iterator[Step]:
    rules = {"rules": [{"rule": "beyond", "score": 100}]}
    yield http(f"POST {BOARD}/rules/try", json=rules, loose=True)
    yield http(f"PUT {BOARD}/rules", json=rules)
    yield http(f"GET {BOARD}/rules")
    yield submit(score("judged", "cheat", 1000), title="a suspicious score")
    yield http("GET /v1/reviews", until={"json.reviews.0.user": "cheat"}, save={"review": "json.reviews.0.id"}, loose=True)
    yield http("POST /v1/reviews/{{review}}", json={"decision": "hide", "note": "too good"}, loose=True)


def events() -> Iterator[Step]:
    """The id of an event is a place in the log."""
    wanted = "leaderboard=judged&type=entry.hidden"
    yield http(f"GET /v1/events?{wanted}", until={"json.events.2.data.user": "cheat"}, loose=True)
    yield http(f"GET /v1/events/export?{wanted}&format=csv")
    yield admin(f"GET /projects/default/events?{wanted}", loose=True)
    yield admin("GET /feed", loose=True)


def moderation_state() -> Iterator[Step]:
    """Without rules and reviews: they are kept with the history, which a backup doesn't have."""
    for target in (f"{BOARD}/top", f"{BOARD}/hidden", f"{BOARD}/seasons", "/v1/hidden"):
        yield http(f"GET {target}")
