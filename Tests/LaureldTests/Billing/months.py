#!/usr/bin/env python3
"""Lets a node close a month of tenants with random prices and usage, and compares each statement with Python's decimal.

    Tests/Harness/python months.py LAURELD DIRECTORY [--tenants 2000] [--plans 1000] [--measure]

The node is killed when it has closed the first statements. With --measure it isn't, and the time for all is printed.
"""

import argparse
import contextlib
import datetime
import decimal
import hashlib
import json
import random
import sqlite3
import time
from decimal import Decimal
from pathlib import Path
from typing import Any

from laureld import Laureld, on_free_ports
from waiting import eventually

METERS = ["requests", "scores", "entries", "stored_bytes", "webhooks"]
DIGITS = {"EUR": 2, "JPY": 0, "KWD": 3}
MONTH, MONTH_NUMBER = "2025-01", 2025 * 12
FIRST_DAY, DAY_COUNT = (datetime.date(2025, 1, 1) - datetime.date(1970, 1, 1)).days, 31


def owed(prices: dict[str, Any], days: list[list[int]]) -> list[str]:
    """The base, each line and the total."""
    amounts = [Decimal(prices["base"])]
    for meter, values in zip(METERS, zip(*days)):
        quantity = sum(values) // (DAY_COUNT if meter in ("entries", "stored_bytes") else 1)
        price = prices["meters"].get(meter, {"included": 0, "tiers": []})
        start, amount = price["included"], Decimal(0)
        for tier in price["tiers"]:
            end = tier["up_to"] or quantity
            amount += max(0, min(quantity, end) - start) * Decimal(tier["per_million"]) / 10**6
            start = end
        amounts.append(amount)
    rounded = [amount.quantize(Decimal(10) ** -DIGITS[prices["currency"]], decimal.ROUND_HALF_UP) for amount in amounts]
    return [str(amount) for amount in [*rounded, sum(rounded)]]


def random_prices() -> dict[str, Any]:
    def amount() -> str:
        # 5000 a million is half a cent each.
        return random.choice(["5000", f"{Decimal(random.randrange(10**5)).scaleb(-random.randrange(10)):f}"])

    def price() -> dict[str, Any]:
        included, *ends = sorted(random.sample(range(10 ** random.randint(1, 10)), random.randint(1, 5)))
        return {"included": included, "tiers": [{"up_to": end, "per_million": amount()} for end in [*ends, None]]}

    meters = {meter: price() for meter in random.sample(METERS, random.randint(3, 5))}
    return {"currency": random.choice(list(DIGITS)), "base": amount(), "meters": meters}


def invent_past(database: sqlite3.Connection, plans: list[dict[str, Any]], count: int) -> dict[str, list[str]]:
    """Writes tenants and their days, and returns what each owes."""
    expected = {}
    with database:
        database.execute("UPDATE billing_prices SET document = json_set(document, '$.from', ?)", [MONTH_NUMBER])
        for number in range(count):
            tenant, plan, size = f"tenant-{number}", number % len(plans), 10 ** random.randint(1, 9)
            days = [[random.randrange(size) for _ in METERS] for _ in range(random.randint(28, DAY_COUNT))]
            database.execute("INSERT INTO tenants VALUES (?, ?, ?, 'active', 0, 1, 0)", [tenant, tenant, f"plan-{plan}"])
            rows = [[tenant, day, f"game-{number}", f"plan-{plan}", *values] for day, values in enumerate(days, FIRST_DAY)]
            database.executemany("INSERT INTO billing_days VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)", rows)
            expected[tenant] = owed(plans[plan], days)
    return expected


def wait_for_row(database: sqlite3.Connection, table: str) -> None:
    """Asks often: the wait is timed, or followed by a kill that must come before the last statement."""
    eventually(lambda: database.execute(f"SELECT 1 FROM {table} LIMIT 1").fetchall(), f"{table} has a row", seconds=300, steady=True)


def compare(node: Laureld, expected: dict[str, list[str]]) -> None:
    listed = node.administer("GET", f"/statements/{MONTH}")["items"]
    assert [(row["tenant"], row["state"], row["total"]) for row in listed] == [
        (tenant, "closed", amounts[-1]) for tenant, amounts in sorted(expected.items())
    ]
    for tenant in random.sample(list(expected), 20):
        statement = node.administer("GET", f"/tenants/{tenant}/statements/{MONTH}")
        assert [statement["base"], *(line["amount"] for line in statement["lines"]), statement["total"]] == expected[tenant], statement
        content = {name: value for name, value in statement.items() if name not in ("state", "closed_at", "hash")}
        assert hashlib.sha256(json.dumps(content, separators=(",", ":")).encode()).hexdigest() == statement["hash"]
        assert node.administer("POST", f"/tenants/{tenant}/statements/{MONTH}/verify")["same"]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("laureld")
    parser.add_argument("directory")
    parser.add_argument("--tenants", type=int, default=2000)
    parser.add_argument("--plans", type=int, default=1000)
    parser.add_argument("--measure", action="store_true")
    options = parser.parse_args()
    random.seed(22)
    decimal.getcontext().prec = 60
    with contextlib.ExitStack() as stack:
        def start() -> Laureld:
            settings = [*on_free_ports("http", "admin"), "shards=4"]
            return stack.enter_context(Laureld(Path.cwd(), *settings, data=Path(options.directory, "data"), program=[options.laureld]))

        node = start()
        plans = [random_prices() for _ in range(options.plans)]
        for number, prices in enumerate(plans):
            node.administer("POST", "/plans", {"id": f"plan-{number}", "name": "Plan"})
            node.administer("PUT", f"/plans/plan-{number}/prices", prices)
        node.stop()
        database = sqlite3.connect(f"{options.directory}/data/control.sqlite", timeout=60)
        expected = invent_past(database, plans, options.tenants)
        begun = time.monotonic()
        node = start()
        first = set()
        if not options.measure:
            wait_for_row(database, "billing_statements")
            node.kill()
            first = set(database.execute("SELECT document FROM billing_statements"))
            print(f"killed after {len(first)} statements")
            node = start()
        wait_for_row(database, "billing_months")
        print(f"{options.tenants} statements are closed {time.monotonic() - begun:.1f} s after the node was started")
        assert first <= set(database.execute("SELECT document FROM billing_statements")), "a statement was closed again"
        compare(node, expected)


if __name__ == "__main__":
    main()
