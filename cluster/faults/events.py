"""Checks that each score that counts, and each claim, has exactly one event."""

import collections
import time
from collections.abc import Collection
from urllib.parse import quote

import accounts
from accounts import Entry

# Seconds to wait for events that are missing.
PATIENCE = 60


def check(node: accounts.Connection, kind: str, boards: Collection[str], due: Collection[Entry]) -> dict[str, list[Entry]]:
    seen: collections.Counter[Entry] = collections.Counter()
    cursor, end = "", time.monotonic() + PATIENCE
    while True:
        page = node.insist("GET", f"/v1/events?type={kind}&limit=1000{cursor}")
        entries = [(event["data"]["leaderboard"], event["data"]["user"]) for event in page["events"]]
        seen.update(entry for entry in entries if entry[0] in boards)
        cursor = f"&cursor={quote(page['next'])}"
        if page["more"]:
            continue
        if all(entry in seen for entry in due) or time.monotonic() > end:
            return {f"{kind} {problem}": entries for problem, entries in compare(due, seen).items()}
        time.sleep(0.2)


def compare(due: Collection[Entry], seen: collections.Counter[Entry]) -> dict[str, list[Entry]]:
    return {"missing": [entry for entry in due if entry not in seen],
            "extra": [entry for entry, count in seen.items() if count > 1 or entry not in due]}
