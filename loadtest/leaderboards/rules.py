"""Measures the processor time that all four review rules add to an honest score.

    rules.py LAURELD [--rounds 40]

Two leaderboards of one node take the same scores in turns, so both meet the same disturbances. Scores arrive in batches and
the history is off, which makes them cheap and the rules' share large.
"""

import argparse
import json
import random
import tempfile

from benchmarks import BenchmarkNode

RULES = [{"rule": "beyond", "score": 1e12, "then": "hide"}, {"rule": "jump", "factor": 1e9},
         {"rule": "pace", "scores": 9999}, {"rule": "outlier", "factor": 1e9}]
PLAYERS, BATCH_SIZE, BATCHES_PER_ROUND = 100_000, 1000, 20


def measure(node: BenchmarkNode, rounds: int) -> dict[str, float]:
    """Microseconds per score, by leaderboard."""
    connection, chance = node.connect(), random.Random(1)

    def send(method: str, path: str, body: object) -> None:
        status, response = node.request(connection, method, path, json.dumps(body))
        assert status < 300, response

    seconds = {"plain": 0.0, "ruled": 0.0}
    for board in seconds:
        send("POST", "/v1/leaderboards", {"id": board})
    send("PUT", "/v1/leaderboards/ruled/rules", {"rules": RULES})
    for number in range(rounds):
        batches = [[{"user": f"p{chance.randrange(PLAYERS)}", "score": chance.randrange(1, 10**6)} for _ in range(BATCH_SIZE)]
                   for _ in range(BATCHES_PER_ROUND)]
        for board in sorted(seconds, reverse=number % 2 == 1):
            start = node.processor_time()
            for batch in batches:
                send("POST", "/v1/scores/update", {"updates": [{"leaderboard": board, **score} for score in batch]})
            seconds[board] += node.processor_time() - start
    return {board: total * 1e6 / (rounds * BATCHES_PER_ROUND * BATCH_SIZE) for board, total in seconds.items()}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("laureld")
    parser.add_argument("--rounds", type=int, default=40)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as directory, BenchmarkNode(options.laureld, directory, "history=off") as node:
        cost = measure(node, options.rounds)
    print(f"{cost['plain']:.2f} µs per score without rules, {cost['ruled']:.2f} with them: {cost['ruled'] / cost['plain'] - 1:+.1%}")


if __name__ == "__main__":
    main()
