"""Measures what idempotency keys cost a node. Then kills it, and checks that a sample of retries counts nothing twice.

Scores go to a thousand players with the history off, so that only the keys grow.
"""

import argparse
import contextlib
import pathlib
import re
import socket
import tempfile
import time

from server import Server, expect

MEMORY_BYTES_MAX = 64e6
KEY_COUNT = 10_000_000
STEP = 10_000


def send(node: Server, numbers: range, options: argparse.Namespace) -> float:
    """Sends a request for each number. Returns the node's processor time for each, in microseconds."""

    def request(number: int) -> str:
        body = f'{{"leaderboard":"xp-{number % options.boards}","user":"player-{number % 1000}","score":1}}'
        if options.batch > 1:
            body = f'{{"updates":[{",".join([body] * options.batch)}]}}'
        return (
            f"POST /v1/scores/update HTTP/1.1\r\nHost: localhost\r\nX-Api-Key: {node.key}\r\nIdempotency-Key: {number:032x}\r\n"
            f"Content-Type: application/json\r\nContent-Length: {len(body)}\r\n\r\n{body}")

    before = node.processor_time()
    with contextlib.ExitStack() as stack:
        connections = [stack.enter_context(socket.create_connection(("127.0.0.1", node.port()))) for _ in range(128)]
        for start in range(0, len(numbers), STEP):
            node.send([request(number) for number in numbers[start : start + STEP]], connections)
    return (node.processor_time() - before) / len(numbers) * 1e6


def report(node: Server, title: str, microseconds: float) -> float:
    """Returns the memory of the keys."""
    # Gauges can be five seconds old.
    time.sleep(6)
    text = node.metrics.fetch("/metrics").decode()
    memory, stored = (float(re.findall(rf"(?m)^laurel_idempotency_{name}_bytes\S* (\S+)", text)[0]) for name in ("memory", "stored"))
    print(
        f"{title}: {microseconds:.0f} µs a request; keys {memory / 1e6:.1f} MB in memory, {stored / 1e6:.0f} MB stored; "
        f"checkpoints {node.disk_bytes('checkpoints/*') / 1e6:.0f} MB; resident {node.resident() / 1e6:.0f} MB", flush=True)
    return memory


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("laureld")
    parser.add_argument("--keys", type=int, default=KEY_COUNT, help="requests, each with its own key")
    parser.add_argument("--batch", type=int, default=1, help="scores in each request")
    parser.add_argument("--boards", type=int, default=1)
    options = parser.parse_args()
    if options.keys < 10 or min(options.batch, options.boards) < 1:
        parser.error("it takes at least 10 keys, one score and one leaderboard")
    boards = [f"xp-{number}" for number in range(options.boards)]
    with tempfile.TemporaryDirectory(prefix="laurel-keys-") as directory:
        with Server(options.laureld, pathlib.Path(directory)) as node:
            node.keep_history("none")
            for board in boards:
                node.api.ask("/v1/leaderboards", "POST", {"id": board, "columns": [{"name": "xp", "type": "integer", "operator": "sum"}]})
            for half in range(2):
                numbers = range(options.keys * half // 2, options.keys * (half + 1) // 2)
                report(node, f"{numbers.stop:,} keys", send(node, numbers, options))
        with Server(options.laureld, pathlib.Path(directory)) as node:
            memory = report(node, "retries after kill -9", send(node, range(0, options.keys, options.keys // 2000 | 1), options))
            total = sum(entry["score"] for board in boards for entry in node.api.ask(f"/v1/leaderboards/{board}/top?limit=1000")["entries"])
            expect("the sum of all scores", total, options.keys * options.batch)
            expect("memory is within the target", memory <= MEMORY_BYTES_MAX * max(1, options.keys / KEY_COUNT), True)


if __name__ == "__main__":
    main()
