"""Loads a leaderboard over HTTP, stops the node, starts it again, and times the first correct rank.

    restart.py LAURELD [--members 10000000] [--runs 3] [--directory /tmp/laurel-restart]

Prints a Markdown table: the upload's rate, the time from the start of the process to the first rank (files in the page
cache), and beside it how long reading the same files takes (`cat`), in the same run.
"""

import argparse
import http.client
import json
import os
import statistics
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from benchmarks import scratch
from laureld import Laureld, on_free_ports

BOARD = "restart"


def start(laureld: str, directory: str) -> Laureld:
    """Doesn't wait for the node."""
    return Laureld(Path.cwd(), *on_free_ports("http"), data=Path(directory), program=[laureld])


def stop(node: Laureld) -> None:
    """A wait with a timeout, as in `Laureld.stop`, notices the end up to 50 ms late."""
    node.process.terminate()
    assert node.process.wait() == 0, node.output()


def request(port: int, key: str, method: str, path: str, body: Any = None, kind: str = "application/json") -> tuple[int, Any]:
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=600)
    connection.request(method, path, body, {"X-Api-Key": key, "Content-Type": kind})
    answer = connection.getresponse()
    return answer.status, json.loads(answer.read() or b"{}")


def lines(members: int) -> Iterator[bytes]:
    """One upload line for each member, in pieces of about a megabyte. Scores are a fixed permutation."""
    for first in range(0, members, 10_000):
        yield "".join(
            '{"leaderboard":"%s","user":"player-%08d","score":%d}\n' % (BOARD, i, score(i, members))
            for i in range(first, min(first + 10_000, members))).encode()


def score(i: int, members: int) -> int:
    return i * 7_368_787 % members


def upload(port: int, key: str, members: int) -> float:
    """Returns the seconds that it took."""
    column = {"name": "score", "type": "integer", "order": "desc", "operator": "best"}
    status, answer = request(port, key, "POST", "/v1/leaderboards", json.dumps({"id": BOARD, "columns": [column]}))
    assert status == 201, answer
    data = list(lines(members))
    begun = time.monotonic()
    status, answer = request(port, key, "POST", "/v1/scores/bulk", iter(data), "application/x-ndjson")
    seconds = time.monotonic() - begun
    assert status == 200 and answer["accepted"] == members, answer
    return seconds


def first_rank(port: int, key: str, user: str) -> Any:
    """Asks without a pause, since the wait is timed."""
    while True:
        try:
            status, answer = request(port, key, "GET", f"/v1/leaderboards/{BOARD}/rank/{user}")
        except OSError:
            continue
        if status == 200:
            return answer
        if status != 503:
            raise SystemExit(f"unexpected answer {status}: {answer}")


def read_files(directory: str) -> float:
    begun = time.monotonic()
    for root, _, files in os.walk(directory):
        for name in files:
            with open(os.path.join(root, name), "rb") as file:
                while file.read(1 << 20):
                    pass
    return time.monotonic() - begun


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("laureld")
    parser.add_argument("--members", type=int, default=10_000_000)
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--directory", default="/tmp/laurel-restart")
    options = parser.parse_args()
    user = options.members // 3
    expected = options.members - score(user, options.members)
    times, reads = [], []
    with scratch(options.directory):
        with start(options.laureld, options.directory) as node:
            key = node.secret("admin.key")
            uploaded = upload(node.port(), key, options.members)
            begun = time.monotonic()
            stop(node)
            stopped = time.monotonic() - begun
        for _ in range(options.runs):
            reads.append(read_files(os.path.join(options.directory, "checkpoints")))
            begun = time.monotonic()
            node = start(options.laureld, options.directory)
            try:
                # It listens before it has recovered, and may return a rank before it prints that it is ready.
                answer = first_rank(node.port(), key, "player-%08d" % user)
                times.append(time.monotonic() - begun)
                assert answer["rank"] == expected, (answer, expected)
                stop(node)
            finally:
                node.kill()
    print("| measure | members | value |")
    print("|---|---|---|")
    print(f"| upload over HTTP, durable | {options.members} | {options.members / uploaded / 1000:.0f}k scores/s |")
    print(f"| stop, with the last checkpoint | {options.members} | {stopped:.2f} s |")
    print(f"| start to first rank, warm, median of {options.runs} | {options.members} | {statistics.median(times):.2f} s |")
    print(f"| reading the checkpoint's files | {options.members} | {statistics.median(reads):.2f} s |")


if __name__ == "__main__":
    main()
