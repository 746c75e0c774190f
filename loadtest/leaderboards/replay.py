"""Measures how fast the scores of a leaderboard are ranked by other rules, and what a client notices.

    replay.py LAURELD [--count 1000000] [--directory /tmp/laurel-replay]

A client sends single durable scores one after another, before and meanwhile. The first replay waits until the history has all scores, the
second one is measured. The node listens on free ports of 127.0.0.1 only.
"""

import argparse
import time
from collections.abc import Iterator
from typing import Any

from benchmarks import BenchmarkNode, name, scratch
from midnight import Player

BOARD = name(0)
# Leaves nothing out, but has every entry recomputed from the history.
RULES = '{"until":"2099-01-01T00:00:00Z"}'


def scores(count: int) -> Iterator[bytes]:
    for start in range(0, count, 10_000):
        lines = (
            f'{{"leaderboard":"{BOARD}","user":"player-{number * 7919 % 100_000}","score":{1 + number % 97}}}\n'
            for number in range(start, min(start + 10_000, count))
        )
        yield "".join(lines).encode()


def replay(node: BenchmarkNode, rules: str) -> tuple[float, dict[str, Any]]:
    connection = node.connect()
    begun = time.time()
    path = f"/v1/leaderboards/{BOARD}/replays"
    status, answer = node.request(connection, "POST", path, rules)
    assert status == 201, answer
    while answer["state"] == "filling":
        time.sleep(0.1)
        status, answer = node.request(connection, "GET", f"{path}/{answer['id']}")
        assert status == 200, answer
    assert answer["state"] == "ready", answer
    return time.time() - begun, answer


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("laureld")
    parser.add_argument("--count", type=int, default=1_000_000)
    parser.add_argument("--directory", default="/tmp/laurel-replay")
    options = parser.parse_args()
    with scratch(options.directory), BenchmarkNode(options.laureld, options.directory) as node:
        # The player sends to a thousand leaderboards.
        node.create(range(1000), {"columns": [{"name": "points", "type": "integer", "operator": "sum"}]})
        status, answer = node.request(node.connect(), "POST", "/v1/scores/bulk", scores(options.count), "application/x-ndjson")
        assert status == 200 and answer["accepted"] == options.count, answer
        seconds, _ = replay(node, RULES)
        print(f"with the history, which had to take the scores first: {seconds:.0f} s", flush=True)
        player = Player(node)
        player.start()
        time.sleep(15)
        start = time.time()
        seconds, answer = replay(node, RULES)
        end = time.time()
        player.is_over = True
        player.join()
        print(f"{answer['scores']} scores in {seconds:.1f} s, {answer['scores'] / seconds:.0f} a second")
        print(f"the same content: {answer['comparison']['same']}")
        print(f"before:    {player.summary(0, start)}")
        print(f"meanwhile: {player.summary(start, end)}")


if __name__ == "__main__":
    main()
