"""Makes many small leaderboards in a node of its own, and measures what must not grow with their number.

    measure.py LAURELD [--count 100000] [--directory /tmp/laurel-leaderboards]

First a tenth of them, then all: each with a weekly window and three entries. Prints a Markdown table with a row for either:
resident memory for each leaderboard, a page of the list, an upload's time for each line, the longest that somebody else waited
meanwhile, and what the project's usage and the last checkpoints take. The node listens on free ports of 127.0.0.1 only.
"""

import argparse
import math
import os
import statistics
import threading
import time

from benchmarks import BenchmarkNode, name, scratch
from waiting import eventually

ENTRIES = 3
DEFINITION = {
    "columns": [{"name": "score", "type": "integer", "order": "desc", "operator": "best"}],
    "windows": [{"name": "weekly", "every": "week"}],
}


class Bystander(threading.Thread):
    """Asks for a rank again and again, and remembers the longest wait."""

    def __init__(self, node: BenchmarkNode) -> None:
        super().__init__()
        self.node, self.longest, self.is_over = node, 0.0, False

    def run(self) -> None:
        connection = self.node.connect()
        while not self.is_over:
            begun = time.monotonic()
            self.node.request(connection, "GET", f"/v1/leaderboards/{name(0)}/rank/user-0")
            self.longest = max(self.longest, time.monotonic() - begun)
            time.sleep(0.001)

    def end(self) -> float:
        self.is_over = True
        self.join()
        return self.longest


def list_pages(node: BenchmarkNode, count: int) -> tuple[float, float]:
    """Times pages of 100 from all over the list."""
    connection = node.connect()
    times = []
    status, page = node.request(connection, "GET", "/v1/leaderboards?limit=100")
    for _ in range(50):
        begun = time.monotonic()
        path = "/v1/leaderboards?limit=100"
        if page.get("next"):
            path += "&cursor=" + page["next"]
        status, page = node.request(connection, "GET", path)
        times.append(time.monotonic() - begun)
        assert status == 200 and len(page["leaderboards"]) == min(count, 100), page
    return statistics.median(times), max(times)


def settle(node: BenchmarkNode, seconds: float) -> float:
    """Waits until the history has caught up and checkpoints are taken. Returns the processor's share of an idle second."""
    if os.environ.get("LAUREL_HISTORY") != "off":
        eventually(lambda: not node.administer("GET", "/feed")["waiting_bytes"], seconds=math.inf, costly=True)
    time.sleep(seconds)
    before = node.processor_time()
    time.sleep(5)
    return (node.processor_time() - before) / 5


def measure(node: BenchmarkNode, count: int, empty: int, idle_seconds: float) -> None:
    times = [node.upload(count, f"user-{user}") for user in range(ENTRIES)]
    bystander = Bystander(node)
    bystander.start()
    median, longest = list_pages(node, count)
    waited = bystander.end()
    again = node.upload(count, "user-0")
    idle = settle(node, idle_seconds)
    resident = node.resident()
    print(
        f"| {count} | {(resident - empty) / count:.0f} | {median * 1000:.1f}, {longest * 1000:.1f} | {waited * 1000:.1f} "
        f"| {statistics.median(times) * 1e6:.1f} | {again * 1e6:.1f} | {idle * 100:.1f} % |", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("laureld")
    parser.add_argument("--count", type=int, default=100_000)
    parser.add_argument("--directory", default="/tmp/laurel-leaderboards")
    parser.add_argument("--idle", type=int, default=75, help="seconds between the last event and the measurement of memory")
    options = parser.parse_args()
    with scratch(options.directory), BenchmarkNode(options.laureld, options.directory, "admin=127.0.0.1:0") as node:
        time.sleep(2)
        empty = node.resident()
        print("| leaderboards | resident bytes each | page of 100: median, longest (ms) | a rank meanwhile, longest (ms) "
              "| upload, first entries (µs a line) | upload, new scores (µs a line) | processor, idle |")
        print("|---|---|---|---|---|---|---|", flush=True)
        made = 0
        for count in (options.count // 10, options.count):
            node.create(range(made, count), DEFINITION)
            made = count
            measure(node, count, empty, options.idle)
        begun = time.monotonic()
        node.stop()
        print(f"\nStop, with the last checkpoints: {time.monotonic() - begun:.1f} s")


if __name__ == "__main__":
    main()
