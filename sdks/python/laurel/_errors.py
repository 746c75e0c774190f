"""The error that calls raise, and what follows from it."""

import random
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

# Refusals that aren't about the score.
WAITING = {"address_denied", "bad_answer", "missing_scope", "not_found", "plan_limit", "player_blocked", "slow_body", "tenant_suspended"}


@dataclass(frozen=True)
class FieldError:
    """What is wrong with one field of a request."""

    field: str
    code: str
    message: str


class LaurelError(Exception):
    """`code` is one of docs/reference/errors.md, or `network`, `timeout`, `no_token`, `not_signed_in`, `bad_answer`, `queue_full`.

    `status` is 0 without an answer, and `retry_after` is in seconds. A submission can be sent again with `idempotency_key`.
    """

    def __init__(
            self, code: str, detail: str, status: int = 0, headers: Mapping[str, str] | None = None,
            errors: Sequence[FieldError] = ()) -> None:
        super().__init__(code, detail)
        self.code, self.detail, self.status = code, detail, status
        self.errors = list(errors)
        self.request_id = (headers or {}).get("x-request-id")
        seconds = (headers or {}).get("retry-after", "")
        self.retry_after = int(seconds) if seconds.isdecimal() else None
        self.idempotency_key: str | None = None
        self.is_from_sign_in = False

    def __str__(self) -> str:
        return f"{self.code}: {self.detail}"


def error_of(problem: Mapping[str, Any], status: int, headers: Mapping[str, str] | None = None) -> LaurelError:
    errors = [FieldError(each.get("field", ""), each.get("code", ""), each.get("message", "")) for each in problem.get("errors") or []]
    return LaurelError(problem["code"], problem.get("detail", ""), status, headers, errors)


def is_passing(error: LaurelError) -> bool:
    return error.status in (0, 429, 502, 503, 504)


def is_offline(error: LaurelError) -> bool:
    return is_passing(error) or error.code == "bad_answer"


def is_hold(error: LaurelError) -> bool:
    """Whether a queued score has to wait for something that needn't stop the others."""
    return error.code in ("plan_limit", "shard_corrupted", "unknown_leaderboard") and not error.is_from_sign_in


def is_about_size(error: LaurelError) -> bool:
    """Whether the score might be accepted without its attachment."""
    is_limit = error.code == "limit_reached" or (error.code == "plan_limit" and not error.retry_after)
    return (is_limit or error.status == 413) and not error.is_from_sign_in


def is_final(error: LaurelError) -> bool:
    """Whether it settles a queued score."""
    return 400 <= error.status < 500 and error.status not in (401, 429) and error.code not in WAITING and not error.is_from_sign_in


def backoff(delay: float, count: int, longest: float, error: Exception | None) -> float:
    asked = error.retry_after if isinstance(error, LaurelError) else None
    # A game may have seeded the module's own generator.
    return (asked or 0) + random.SystemRandom().uniform(0, min(longest, delay * 2 ** min(count, 30)))
