"""Trials for used tickets, and for runs in each state. `startRun` leaves its tickets unused."""

import itertools
from collections.abc import Iterator
from functools import partial

from leaks.judge import Trial
from leaks.tenants import Tenant, accepted, fresh

# Each is better than the last, and worse than the leader of `led`.
SCORES = itertools.count(100)


def play(board: str, tenant: Tenant, user: str | None = None, secret: str | None = None, *, has_attachment: bool = True) -> str:
    """Returns the run's ID if it is pending."""
    ask, user = partial(tenant.node.public.ask, secret or tenant.key, "POST"), user or fresh()
    start = accepted(ask(f"/v1/leaderboards/{tenant.board(board)}/runs", {"user": user})).json()
    score = {"leaderboard": board, "user": user, "score": next(SCORES), "run": start["ticket"]}
    outcome = accepted(ask("/v1/scores/update", score | ({"attachment": fresh(600)} if has_attachment else {}))).json()
    return str(outcome.get("run", ""))


def improve(board: str, tenant: Tenant) -> None:
    """Each run replaces an earlier one of the same guest."""
    play(board, tenant, tenant.guest["user"], tenant.guest["token"])


def reject(board: str, tenant: Tenant, user: str | None = None) -> None:
    path = f"/v1/leaderboards/{board}/runs"
    run = play(board, tenant, user) or tenant.require("GET", f"{path}?user={user}&state=unverified")["runs"][-1]["id"]
    accepted(tenant.ask("POST", f"{path}/{run}/verdict", {"verdict": "reject", "reason": fresh(400)}))


def run_trials() -> Iterator[Trial]:
    """Without an attachment, its charge can't pay for the rest of the run."""
    yield Trial("a used ticket", partial(play, "ticketed", user="bob", has_attachment=False), stores=True)
    yield Trial("an expired run", partial(play, "hasty"), stores=True)
    yield Trial("a rejected run", partial(reject, "led", user="bob"), stores=True)
    for name, board in [("a pending run", "verified"), ("an unverified run", "led")]:
        yield Trial(name, partial(play, board, has_attachment=False), stores=True)
        yield Trial(f"{name} with attachment as a guest", partial(improve, board), stores=True)
