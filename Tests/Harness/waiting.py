"""How tests wait for what a node can't report. For its background work, they use `catch_up` instead."""

import os
import time
from collections.abc import Callable
from typing import Any

# How long anything may take before its test fails, in seconds.
PATIENCE = int(os.environ.get("SDK_PATIENCE", "120"))


def eventually(find: Callable[[], Any], what: str | Callable[[], str] = "", *, seconds: float = PATIENCE, steady: bool = False,
               costly: bool = False) -> Any:
    """Returns the first true result of `find`. Asks less often as the wait grows.

    `what` goes into the failure's message. As a function, it can describe the last attempt.
    `steady` is for attempts that themselves bring the result about, and for waits that are timed.
    `costly` attempts are made a tenth as often.
    """
    start = time.monotonic()
    while not (found := find()):
        waited = time.monotonic() - start
        assert waited < seconds, f"it never happened{what and ': '}{what() if callable(what) else what}"
        time.sleep((0.02 if steady else min(0.02 + waited / 10, 0.15)) * (10 if costly else 1))
    return found
