"""What a recording asks: every route, every command, and whatever makes a record or a row of another kind.

Three days. The first one ends with a crash, so that everything is in the log alone; on the next one seasons have ended, keys have expired,
and the node stops in order. Both end with questions about all that there is. The last day uses what was left waiting in the history.
"""

from golden.asked import history, levels
from golden.asked.accounts import accounts, players, sign_in, subscriptions
from golden.asked.commands import commands, redis_project
from golden.asked.contests import contests
from golden.asked.control import control, operations
from golden.asked.history import last_day
from golden.asked.moderation import moderation
from golden.asked.reading import readings, searches, state, streams
from golden.asked.reports import reports
from golden.asked.requests import admin, http, redis, score, submit
from golden.asked.scores import SEALED, boards, removals, scores, submissions, uploads
from golden.steps import Step

__all__ = ["first_day", "last_day", "next_day", "state"]


def first_day() -> list[Step]:
    parts = (control, boards, scores, submissions, uploads, commands, removals, moderation, contests, readings, searches, streams,
             reports, accounts, subscriptions, players, levels.first_day, operations, redis_project, history.first_day)  # fmt: skip
    return [step for part in parts for step in part()]


def next_day() -> list[Step]:
    """25 hours later: the calendar has moved on, and what was to be remembered for a day is forgotten."""
    return [
        submit(score("integer-sum-desc", "ann", 7), title="a key that is forgotten", headers={"Idempotency-Key": "once"}),
        submit(SEALED, title="a score for seasons that are closed", until={"status": 422, "json.windows.0.rank": None}),
        submit(score("windows", "user-1", 1, "2026-12-19T12:00:00Z"), title="a score for seasons that open"),
        submit(*(score("decimal-best-desc", f"late-{n}", n / 3) for n in range(30))),
        http("DELETE /v1/leaderboards/plain/entries/ann"),
        http("PATCH /v1/leaderboards/places", "no windows any more", json={"windows": None}),
        redis("AUTH {{admin-key}}"),
        redis("EXISTS short lasting"),
        redis("ZADD arena 1 late"),
        redis("ZREM arena eve"),
        admin("PATCH /projects/race/settings", "fewer settings", json={"filter": None, "cors_origins": None}),
        admin("POST /projects/race/keys", "a key of the next day", json={"name": "late"}),
        sign_in(),
        *levels.next_day(),
        *history.next_day(),
    ]
