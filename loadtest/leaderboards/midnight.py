#!/usr/bin/env python3
"""Lets the week of many leaderboards end at the same moment, and measures when everybody knows.

    midnight.py LAURELD [--count 1000000] [--minutes 14] [--directory /tmp/laurel-midnight]

Each leaderboard gets a score before the end. A client sends single durable scores one after another, before and after. Prints how
long the end took until the history had the event of every leaderboard, each once, and what the client noticed. The node listens on
free ports of 127.0.0.1 only.
"""

import argparse
import datetime
import multiprocessing
import shutil
import threading
import time

from node import Node, name


class Player(threading.Thread):
    """Sends a score again and again, and remembers how long each took."""

    def __init__(self, node: Node) -> None:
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


def prepare(node: Node, count: int, end: datetime.datetime) -> None:
    weekday = end.strftime("%A").lower()
    week = {"name": "weekly", "every": "week", "weekday": weekday, "at": f"{end:%H:%M}"}
    definition = {"columns": [{"name": "score", "type": "integer", "operator": "best"}], "windows": [week]}
    node.create(range(count), definition, connections=200)
    node.upload(count, "first")


def ended(node: Node, count: int, end: float, patience: float) -> tuple[int, float]:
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
    parser.add_argument("--minutes", type=int, help="until the end: time to make them all, and for the history to hear of it")
    parser.add_argument("--directory", default="/tmp/laurel-midnight")
    parser.add_argument("--patience", type=float, default=1200, help="seconds after the end at which to give up")
    options = parser.parse_args()
    shutil.rmtree(options.directory, ignore_errors=True)
    node = Node(options.laureld, options.directory, "--admin", "127.0.0.1:0")
    try:
        minutes = options.minutes or 2 + options.count * 12 // 1_000_000
        now = datetime.datetime.now(datetime.UTC).replace(second=0, microsecond=0)
        end = now + datetime.timedelta(minutes=minutes)
        prepare(node, options.count, end)
        while node.administer("GET", "feed")["waiting_bytes"] > 0 and time.time() < end.timestamp():
            time.sleep(1)
        ready = time.time()
        if ready > end.timestamp() - 40:
            raise SystemExit(f"The history wasn't ready in time. Give it more than --minutes {minutes}.")
        print(f"{options.count} leaderboards are ready {end.timestamp() - ready:.0f} s before their end at {end:%H:%M}", flush=True)
        time.sleep(max(0, end.timestamp() - 40 - time.time()))
        # In a process of its own: while Python decodes a page of events, the player's thread would have to wait.
        processes = multiprocessing.get_context("fork")
        result, sender = processes.Pipe()
        processes.Process(target=lambda: sender.send(ended(node, options.count, end.timestamp(), options.patience))).start()
        sender.close()
        player = Player(node)
        player.start()
        count, seconds = result.recv()
        player.is_over = True
        print(f"{count} ends were told, each once, within {seconds:.0f} s")
        print(f"before: {player.summary(0, end.timestamp())}")
        print(f"after:  {player.summary(end.timestamp(), time.time())}")
        print(f"memory: {node.resident() / 1e9:.1f} GB")
    finally:
        node.process.kill()
        shutil.rmtree(options.directory, ignore_errors=True)


if __name__ == "__main__":
    main()
