"""Compares the processor time of a level select with that of a top 100, both with names. Exits with 1 above five times."""

import argparse
import contextlib
import os
import random
import statistics
import sys
import tempfile
import time
from pathlib import Path

from client import LENGTH, Client
from names import PIPELINE, Project, processor_seconds, profile
from servers import Standalone

BOARD = "/v1/leaderboards/laps"
LEVELS = 100
# These players ask, and have an entry on every level.
READERS = 200


def fill(project: Project, players: int, levels_each: int) -> None:
    chance = random.Random(1)
    project.ask("POST /v1/leaderboards", {"id": "laps", "columns": [{"type": "integer", "order": "asc"}],
                                          "dimensions": [{"name": "track", "of": "run"}], "windows": [{"name": "year", "every": "year"}]})
    project.fill(players)
    for level in range(LEVELS):
        project.ask(f"PUT {BOARD}/levels/track-{level}", {"title": f"Grand Prix {level}", "min": 1000})
    laps = [(user, level) for number in range(players) for user in [profile(number)["user"]]
            for level in chance.sample(range(LEVELS), LEVELS if number < READERS else levels_each)]
    for first in range(0, len(laps), 1000):
        project.ask("POST /v1/scores/update", {"updates": [
            {"leaderboard": "laps", "user": user, "score": chance.randrange(60_000, 600_000), "dimensions": {"track": f"track-{level}"}}
            for user, level in laps[first:first + 1000]]})


def cost(project: Project, requests: list[str], rank_count: int, seconds: float) -> float:
    """Microseconds for one request, with a connection for each event loop."""
    with contextlib.ExitStack() as stack:
        clients = [stack.enter_context(contextlib.closing(Client(project.server.ports[0], project.key))) for _ in os.sched_getaffinity(0)]
        before, end, count = processor_seconds(project.server), time.monotonic() + seconds, 0
        while time.monotonic() < end:
            for client in clients:
                client.socket.sendall(b"".join(client.encode(requests[(count + n) % len(requests)]) for n in range(PIPELINE)))
                for _ in range(PIPELINE):
                    body = client.take(int(LENGTH.findall(client.take_until(b"\r\n\r\n"))[0]))
                    if (body.count(b'"name"'), body.count(b'"rank"')) != (100, rank_count):
                        sys.exit(f"unexpected page: {body[:300]!r}")
                count += PIPELINE
        return (processor_seconds(project.server) - before) / count * 1e6


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--players", type=int, default=100_000, help="at least 100")
    parser.add_argument("--levels-each", type=int, default=10, help="how many levels most players have played")
    parser.add_argument("--seconds", type=float, default=1, help="of each of the twenty read runs")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="laurel-levels-") as folder, contextlib.closing(Standalone(Path(folder))) as server:
        server.open()
        project, ratios = Project(server, "levels"), []
        fill(project, options.players, options.levels_each)
        # Storing the events of the scores would count as a cost of the reads.
        used = 0.0
        while processor_seconds(server) - used > 0.1:
            used = processor_seconds(server)
            time.sleep(1)
        for window in ("all-time", "year"):
            top = [f"GET {BOARD}/top?limit=100&window={window}"]
            selects = [f"GET {BOARD}/levels?window={window}&user={profile(n)['user']}" for n in range(min(READERS, options.players))]
            pairs = [(cost(project, top, 100, options.seconds), cost(project, selects, 200, options.seconds)) for _ in range(5)]
            ratios.append(statistics.median(select / page for page, select in pairs))
            page, select = map(statistics.median, zip(*pairs))
            print(f"{window}: top 100 {page:.0f} µs, level select {select:.0f} µs, ratio {ratios[-1]:.2f}", flush=True)
    if max(ratios) > 5:
        sys.exit("the target was missed")


if __name__ == "__main__":
    main()
