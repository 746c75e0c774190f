"""Measures following: the memory of a link, and what a random player's friends ranking costs against a top 50 with names.

Exits with 1 if a figure misses its target. The target for memory applies from a million players on.
"""

import argparse
import contextlib
import os
import random
import statistics
import sys
import tempfile
import time
from collections.abc import Callable, Iterable
from itertools import islice
from pathlib import Path

from client import LENGTH, Client
from laureld import Document
from names import PIPELINE, Project, processor_seconds, profile, resident_bytes
from servers import Cluster, Standalone
from waiting import eventually

FOLLOWED = 50
BOARD = "GET /v1/leaderboards/race"


class LargeCluster(Cluster):
    def settings(self, index: int) -> Document:
        return super().settings(index) | {"cluster-log-bytes": 4 << 30}

    def spawn(self, name: str, *command: str | Path, user: str | None = None, **variables: str) -> None:
        super().spawn(name, *command, user=user, **variables | {"LAUREL_NATS_STORE_BYTES": "6GB"})


def send_all(project: Project, requests: Iterable[tuple[str, Document]], width: int) -> None:
    with contextlib.ExitStack() as stack:
        clients = [stack.enter_context(contextlib.closing(Client(project.server.ports[0], project.key))) for _ in range(width)]
        rest = iter(requests)
        while batch := list(zip(clients, islice(rest, width))):
            for client, request in batch:
                client.send(*request)
            for client, request in batch:
                if "'code'" in str(client.receive()) and "'code'" in (response := str(client.ask(*request))):
                    sys.exit(f"{request[0]} failed: {response[:500]}")


def read_cost(project: Project, request: Callable[[], str], seconds: float) -> float:
    """The processor time of all nodes for one request, in microseconds. Each event loop of each node gets the same number."""
    server = project.server
    with contextlib.ExitStack() as stack:
        ports = server.ports * len(os.sched_getaffinity(0))
        clients = [stack.enter_context(contextlib.closing(Client(port, project.key))) for port in ports]
        before, end, count = processor_seconds(server), time.monotonic() + seconds, 0
        while time.monotonic() < end:
            for client in clients:
                client.socket.sendall(b"".join(client.encode(request()) for _ in range(PIPELINE)))
                for _ in range(PIPELINE):
                    body = client.take(int(LENGTH.findall(client.take_until(b"\r\n\r\n"))[0]))
                    if body.count(b'"name"') < FOLLOWED:
                        sys.exit(f"unexpected page: {body[:300]!r}")
                count += PIPELINE
        return (processor_seconds(server) - before) / count * 1e6


def loaded_bytes(project: Project) -> list[int]:
    """Each node's resident memory after a restart, with the leaderboard and the player directory loaded."""
    project.server.restart()
    # Loading the links can take longer than one node waits for another.
    for port in project.server.ports:
        with contextlib.closing(Client(port, project.key)) as client:
            eventually(lambda: "code" not in client.ask(f"{BOARD}/friends/nobody"))
    time.sleep(3)
    return resident_bytes(project.server)


def measure(server: Standalone, count: int, reader_count: int, seconds: float) -> bool:
    project, chance = Project(server, "friends"), random.Random(85)
    users = [profile(number)["user"] for number in range(count)]
    readers = chance.sample(users, reader_count)
    project.fill(count)
    lists = ([{"leaderboard": "race", "user": user, "score": chance.randrange(10**6)} for user in users[first:first + 1000]]
             for first in range(0, count, 1000))
    send_all(project, (("POST /v1/scores/update", {"updates": updates}) for updates in lists), 2)
    before, start = loaded_bytes(project), time.monotonic()

    def others(user: str) -> list[str]:
        return [other for other in chance.sample(users, FOLLOWED + 1) if other != user][:FOLLOWED]

    send_all(project, ((f"PUT /v1/players/{user}/following", {"users": others(user)}) for user in readers), 64)
    links = reader_count * FOLLOWED
    print(f"{links:,} links among {count:,} players on {server.size} node(s), in {time.monotonic() - start:.0f} s", flush=True)
    size = (max(loaded_bytes(project)) - max(before)) / links
    print(f"resident memory after a restart: {size:.1f} bytes a link on the fullest node", flush=True)

    requests: dict[str, Callable[[], str]] = {
        "top 50": lambda: f"{BOARD}/top?limit=50",
        "50 from a random rank": lambda: f"{BOARD}/top?limit=50&from_rank={chance.randint(1, count - 50)}",
        "friends": lambda: f"{BOARD}/friends/{chance.choice(readers)}"}
    rounds = [{name: read_cost(project, request, seconds) for name, request in requests.items()} for _ in range(5)]
    for name in requests:
        print(f"{name}: {statistics.median(each[name] for each in rounds):.0f} µs")
    ratios = sorted(each["friends"] / each["top 50"] for each in rounds)
    print(f"friends to top 50: {ratios[2]:.2f} ({ratios[0]:.2f} to {ratios[-1]:.2f})")
    return ratios[2] <= 3 and (size <= 16 or reader_count < 1_000_000)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--players", type=int, default=1_000_000, help="at least 1000")
    parser.add_argument("--readers", type=int, help="how many of them follow others; by default all")
    parser.add_argument("--seconds", type=float, default=2, help="of each of the 15 read runs")
    parser.add_argument("--cluster", action="store_true", help="three nodes with NATS and Postgres")
    options = parser.parse_args()
    kind: type[Standalone] = LargeCluster if options.cluster else Standalone
    with tempfile.TemporaryDirectory(prefix="laurel-friends-") as folder, contextlib.closing(kind(Path(folder))) as server:
        server.open()
        if not measure(server, options.players, options.readers or options.players, options.seconds):
            sys.exit("a target was missed")


if __name__ == "__main__":
    main()
