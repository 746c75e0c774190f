"""Which tests a run includes. `make test` and `make test-long` together run each test once."""

import re
from dataclasses import dataclass, field
from pathlib import Path

LONG_RUNS = Path(__file__).resolve().parent / "long-runs.txt"


def long_runs() -> list[re.Pattern[str]]:
    return [re.compile(line) for line in LONG_RUNS.read_text().splitlines() if line and not line.startswith("#")]


@dataclass
class Selection:
    """A filter also selects the long runs that it matches."""

    long_runs: list[re.Pattern[str]]
    is_long: bool = False
    filters: list[re.Pattern[str]] = field(default_factory=list)
    skips: list[re.Pattern[str]] = field(default_factory=list)
    # The long runs that `includes` has left to `make test-long`.
    deferred: set[str] = field(default_factory=set)

    def includes(self, test: str) -> bool:
        def matches(patterns: list[re.Pattern[str]]) -> bool:
            return any(pattern.search(test) for pattern in patterns)

        if matches(self.skips) or (self.filters and not matches(self.filters)):
            return False
        if self.is_long:
            return matches(self.long_runs)
        if not self.filters and matches(self.long_runs):
            self.deferred.add(test)
            return False
        return True
