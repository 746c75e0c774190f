"""Lets the week of many leaderboards end at the same moment, and measures when everybody knows.

    midnight.py LAURELD [--count 1000000] [--directory /tmp/laurel-midnight]

Each leaderboard gets a score before the end. A client sends single durable scores one after another, before and after. Prints how
long the end took until the history had the event of every leaderboard, each once, and what the client noticed. The node listens on
free ports of 127.0.0.1 only.

Once the history and the checkpoints have caught up with the preparation, the node's calendar jumps to 40 s before the end. That
needs `cc`, and a LAURELD that links the C library dynamically.
"""

import argparse
import contextlib
import datetime
import math
import multiprocessing
import threading
import time

from benchmark_clock import Clock
from benchmarks import BenchmarkNode, name, scratch
from waiting import eventually

MINUTE = datetime.timedelta(minutes=1)


class Player(threading.Thread):
    """Sends a score again and again, and remembers how long each took."""

    def __init__(self, node: BenchmarkNode) -> None:
        super().__init__(daemon=True)
        self.node, self.times, self.is_over = node, list[tuple[float, float]](), False

    def run(self) -> None:
        connection = self.node.connect()
        score = 0
        while not self.is_over:
            score += 1
            body = f'{{"leaderboard":"{name(score % 1000)}","user":"player","score":{score}}}'
            begun = time.time()
            status, answer = self.node.request(connection, "POST", "/v1/scores/update", body)
            assert status == 200, answer
            self.times.append((begun, time.time() - begun))
            time.sleep(0.01)

    def summary(self, start: float, end: float) -> str:
        times = sorted(taken for begun, taken in self.times if start <= begun < end)
        if not times:
            return "no scores"
        return f"{len(times)} scores, p99 {times[len(times) * 99 // 100] * 1000:.1f} ms, longest {times[-1] * 1000:.1f} ms"


def prepare(node: BenchmarkNode, count: int, end: datetime.datetime) -> None:
    weekday = end.strftime("%A").lower()
    week = {"name": "weekly", "every": "week", "weekday": weekday, "at": f"{end:%H:%M}"}
    definition = {"columns": [{"name": "score", "type": "integer", "operator": "best"}], "windows": [week]}
    node.create(range(count), definition, connections=200)
    node.upload(count, "first")


def await_rest(node: BenchmarkNode, clock: Clock, end: datetime.datetime) -> None:
    """Waits until no work of the preparation is left to compete with the end."""
    eventually(lambda: not node.administer("GET", "/feed")["waiting_bytes"] or time.time() >= end.timestamp(),
               seconds=math.inf, costly=True)
    if time.time() > end.timestamp() - 120:
        raise SystemExit("The history wasn't ready in time. Lower --count.")
    # Makes the last checkpoints due.
    clock.advance(end - 5 * MINUTE)
    while time.time() < clock.real_time(end) - 120:
        before = node.processor_time()
        time.sleep(3)
        if node.processor_time() - before < 0.5:
            return
    print("The node is still busy, which may delay the end.", flush=True)


def ended(node: BenchmarkNode, count: int, end: float, patience: float) -> tuple[int, float]:
    """How many leaderboards have told their end, and the seconds that it took."""
    connection = node.connect()
    seen: set[str] = set()
    cursor = ""
    while len(seen) < count and time.time() < end + patience:
        path = f"/v1/events?type=season.closed&limit=1000{cursor}"
        status, page = node.request(connection, "GET", path)
        assert status == 200, page
        for event in page["events"]:
            board = event["data"]["leaderboard"]
            assert board not in seen, f"{board} told its end twice"
            seen.add(board)
        cursor = f"&cursor={page['next']}"
        if not page["more"]:
            time.sleep(0.5)
    return len(seen), time.time() - end


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("laureld")
    parser.add_argument("--count", type=int, default=1_000_000)
    parser.add_argument("--directory", default="/tmp/laurel-midnight")
    parser.add_argument("--patience", type=float, default=1200, help="seconds after the end at which to give up")
    options = parser.parse_args()
    with contextlib.ExitStack() as stack:
        directory = stack.enter_context(scratch(options.directory))
        clock = Clock(directory, None)
        node = stack.enter_context(BenchmarkNode(options.laureld, directory / "data", "admin=127.0.0.1:0", environment=clock.environment))
        begun = time.time()
        # Well under an hour, or the node's hourly jobs would always coincide with the end.
        midnight = datetime.datetime.now(datetime.UTC).replace(second=0, microsecond=0) + 40 * MINUTE
        prepare(node, options.count, midnight)
        await_rest(node, clock, midnight)
        print(f"{options.count} leaderboards are ready after {time.time() - begun:.0f} s", flush=True)
        clock.advance(midnight - datetime.timedelta(seconds=40))
        end = clock.real_time(midnight)
        # In a process of its own: while Python decodes a page of events, the player's thread would have to wait.
        processes = multiprocessing.get_context("fork")
        result, sender = processes.Pipe()
        processes.Process(target=lambda: sender.send(ended(node, options.count, end, options.patience))).start()
        sender.close()
        player = Player(node)
        player.start()
        count, seconds = result.recv()
        player.is_over = True
        print(f"{count} ends were told, each once, within {seconds:.1f} s")
        print(f"before: {player.summary(0, end)}")
        print(f"after:  {player.summary(end, time.time())}")
        print(f"memory: {node.resident() / 1e9:.1f} GB")


if __name__ == "__main__":
    main()
