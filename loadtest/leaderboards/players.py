"""Measures how fast the history counts new players, what they take on disk, and how long their summary takes.

    players.py LAURELD [--count 1000000] [--history URL] [--directory /tmp/laurel-players]

Each player sends one score, reached on one of the last 28 days. The node listens on free ports of 127.0.0.1 only.
"""

import argparse
import datetime
import sqlite3
import time
from collections.abc import Iterator

from benchmarks import BenchmarkNode, name, scratch
from waiting import eventually


def scores(count: int) -> Iterator[bytes]:
    now = datetime.datetime.now(datetime.UTC)
    times = [f"{now - datetime.timedelta(days=days):%Y-%m-%dT%H:%M:%SZ}" for days in range(28)]
    for start in range(0, count, 10_000):
        yield "".join(
            f'{{"leaderboard":"{name(0)}","user":"player-{number}","score":{number * 7919 % 10**6},"at":"{times[number % 28]}"}}\n'
            for number in range(start, min(start + 10_000, count))
        ).encode()


def counted_scores(node: BenchmarkNode) -> int:
    return sum(day["scores"] for day in node.administer("GET", "/projects/default/activity")["items"])


def wait_for_history(node: BenchmarkNode, count: int) -> None:
    eventually(lambda: counted_scores(node) >= count, "the history catches up", seconds=3600, steady=True, costly=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("laureld")
    parser.add_argument("--count", type=int, default=1_000_000)
    parser.add_argument("--history", default="sqlite", help="or the URL of an empty database in Postgres")
    parser.add_argument("--directory", default="/tmp/laurel-players")
    options = parser.parse_args()
    with (scratch(options.directory),
          BenchmarkNode(options.laureld, options.directory, "admin=127.0.0.1:0", f"history={options.history}") as node):
        node.create([0], {})
        for who in ("new players", "players who were counted for that day"):
            counted = counted_scores(node)
            if counted:
                node.administer("PATCH", "/projects/default/settings", {"history": "all"})
            begun = time.monotonic()
            status, answer = node.request(node.connect(), "POST", "/v1/scores/bulk", scores(options.count), "application/x-ndjson")
            assert status == 200, answer
            wait_for_history(node, counted + options.count)
            print(f"{who}: {options.count / (time.monotonic() - begun):.0f} events a second", flush=True)
        begun = time.monotonic()
        days = node.administer("GET", "/projects/default/players/summary?days=400")["items"]
        print(f"a summary of {sum(day['new'] for day in days)} players and 400 days: {(time.monotonic() - begun) * 1000:.1f} ms")
        if options.history == "sqlite":
            database = sqlite3.connect(f"{options.directory}/history.sqlite")
            (size,) = database.execute("SELECT sum(pgsize) FROM dbstat WHERE name LIKE '%history_players%'").fetchone()
            print(f"{size / options.count:.0f} bytes a player")


if __name__ == "__main__":
    main()
