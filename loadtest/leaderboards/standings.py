"""Measures the processor time that overall standings add to a score, and how long their first read takes.

    standings.py LAURELD [--players 100000] [--levels 100] [--played 10] [--rounds 20]

Three leaderboards of one node take the same scores in turns. Each score is a personal best outside the points, so it changes a sum
but moves no points. Each batch is followed by a read, so the time includes bringing the table up to date.
"""

import argparse
import json
import random
import tempfile
import time

from benchmarks import BenchmarkNode

RULES = {"none": None, "points": {"points": list(range(100, 0, -1))}, "sum": {"by": "sum"}}
BATCH_SIZE, BATCHES_PER_ROUND = 1000, 10
Lap = tuple[int, int, int]


def measure(node: BenchmarkNode, options: argparse.Namespace) -> None:
    connection, chance = node.connect(), random.Random(1)

    def send(method: str, path: str, body: object = None) -> None:
        status, response = node.request(connection, method, path, None if body is None else json.dumps(body))
        assert status < 300 and not any("error" in result for result in response.get("results", [])), response

    def submit(board: str, laps: list[Lap]) -> None:
        send("POST", "/v1/scores/update", {"updates": [
            {"leaderboard": board, "user": f"p{player}", "dimensions": {"track": f"t{level}"}, "score": score}
            for player, level, score in laps]})

    def read(board: str) -> None:
        send("GET", f"/v1/leaderboards/{board}/top?standings={'true' if RULES[board] else 'false'}")

    def improve(index: int) -> Lap:
        player, level, score = field[index]
        field[index] = (player, level, score - chance.randrange(1, 10**6))
        return field[index]

    leaders = [(-place, level, place) for place in range(1, 101) for level in range(options.levels)]
    field = [(player, level, 10**10 + chance.randrange(10**7))
             for player in range(options.players) for level in chance.sample(range(options.levels), options.played)]
    for board, rule in RULES.items():
        send("POST", "/v1/leaderboards", {"id": board, "columns": [{"type": "integer", "order": "asc"}],
                                          "dimensions": [{"name": "track", "of": "run"}], "standings": rule})
        for laps in (leaders, field):
            for first in range(0, len(laps), BATCH_SIZE):
                submit(board, laps[first:first + BATCH_SIZE])
        start = time.monotonic()
        read(board)
        print(f"{board}: first read of {len(leaders) + len(field):,} entries in {(time.monotonic() - start) * 1000:.0f} ms")

    seconds = dict.fromkeys(RULES, 0.0)
    for _ in range(options.rounds):
        batches = [[improve(chance.randrange(len(field))) for _ in range(BATCH_SIZE)] for _ in range(BATCHES_PER_ROUND)]
        for board in chance.sample(list(RULES), len(RULES)):
            start = node.processor_time()
            for batch in batches:
                submit(board, batch)
                read(board)
            seconds[board] += node.processor_time() - start
    count = options.rounds * BATCHES_PER_ROUND * BATCH_SIZE
    for board, total in seconds.items():
        print(f"{board}: {total * 1e6 / count:.2f} µs per score, {total / seconds['none']:.2f} times that without standings")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("laureld")
    parser.add_argument("--players", type=int, default=100_000)
    parser.add_argument("--levels", type=int, default=100)
    parser.add_argument("--played", type=int, default=10, help="levels for each player")
    parser.add_argument("--rounds", type=int, default=20)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as directory, BenchmarkNode(options.laureld, directory, "history=off") as node:
        measure(node, options)


if __name__ == "__main__":
    main()
