"""Analytics, billing and webhooks."""

from collections.abc import Iterator

from golden.asked.requests import admin
from golden.steps import Step

PRICES = {"currency": "EUR", "base": "10", "meters": {"requests": {"included": 1000, "tiers": [{"per_million": "2.5"}]}}}


def reports() -> Iterator[Step]:
    for part in (analytics, billing, webhooks):
        yield from part()


def analytics() -> Iterator[Step]:
    """They are counted in the background."""
    for target in ("players/summary", "players/retention", "activity", "trends", "leaderboards/plain/activity",
                   "leaderboards/plain/distribution", "meters", "meters/keys"):  # fmt: skip
        yield admin(f"GET /projects/default/{target}", loose=True)


def billing() -> Iterator[Step]:
    yield admin("POST /plans/own/prices/preview", json=PRICES, loose=True)
    yield admin("PUT /plans/own/prices", json=PRICES)
    yield admin("GET /plans/own/prices")
    # A new tenant has a statement only after the next round of bookkeeping.
    yield admin("GET /tenants/acme/statements/current", until={"status": 200}, loose=True)
    yield admin("PUT /tenants/acme/budgets", json={"budgets": [{"amount": "500"}]}, loose=True)
    for request in ("GET /tenants/acme/budgets", "GET /statements/current", "GET /tenants/acme/statements",
                    "POST /tenants/acme/statements/last/verify"):  # fmt: skip
        yield admin(request, loose=True)


def webhooks() -> Iterator[Step]:
    """Refusals. webhooks.py has endpoints that exist."""
    endpoints = "/projects/race/endpoints"
    yield admin(f"POST {endpoints}", json={"url": "not an address"})
    yield admin(f"GET {endpoints}")
    yield admin(f"PATCH {endpoints}/none", json={"ordered": False})
    yield admin(f"POST {endpoints}/none/test", json={"leaderboard": "laps"})
    yield admin(f"POST {endpoints}/none/replay", json={"from": "2026-12-18T00:00:00Z", "dry_run": True})
    for method, rest in (("GET", ""), ("DELETE", ""), ("POST", "/rotate"), ("POST", "/pause"), ("POST", "/resume"), ("GET", "/deliveries"),
                         ("GET", "/deliveries/evt_1"), ("POST", "/deliveries/evt_1/retry")):  # fmt: skip
        yield admin(f"{method} {endpoints}/none{rest}")
