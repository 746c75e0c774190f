"""How tests wait for what a node can't report. For its background work, they use `catch_up` instead."""

import os
import time
from collections.abc import Callable
from typing import Any

# How long anything may take before its test fails, in seconds.
PATIENCE = int(os.environ.get("SDK_PATIENCE", "120"))


def eventually(find: Callable[[], Any], what: str = "", *, seconds: float = PATIENCE, steady: bool = False) -> Any:
    """Returns the first true result of `find`. Asks less often as the wait grows.

    `steady` is for attempts that themselves bring the result about, and for waits that are timed.
    """
    start = time.monotonic()
    while not (found := find()):
        waited = time.monotonic() - start
        assert waited < seconds, f"it never happened{what and ': '}{what}"
        time.sleep(0.02 if steady else min(0.02 + waited / 10, 0.15))
    return found
