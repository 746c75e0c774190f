"""Kills a node under load, removes its directory, restores it from S3, and compares it with a ledger of acknowledged scores.

Each request gives one point to a new player, so a missing or doubled score shows in that player's entry.
"""

import argparse
import contextlib
import itertools
import random
import sys
import time
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor

from backed_up import SUM, BackedUp, running
from buckets import S3Server
from client import Client
from laureld import Document
from waiting import eventually

LOSS_SECONDS_MAX = 5
WRITERS = 8
Ledger = dict[str, float]
"""When each player's score was acknowledged."""


def expect(holds: bool, complaint: str) -> None:
    if not holds:
        sys.exit(f"FAILED: {complaint}")


def submit(client: Client, boards: list[str], user: str) -> None:
    updates = [{"leaderboard": board, "user": user, "score": 1} for board in boards]
    route, body = ("atomic", {"updates": updates}) if len(boards) > 1 else ("update", updates[0])
    response = client.ask(f"POST /v1/scores/{route}", body, once=f"{boards[0]}-{user}")
    expect("code" not in response, f"a score was refused: {response}")


def write(node: BackedUp, boards: list[str], writer: int, ledger: Ledger) -> None:
    """Ends when the node dies."""
    with node.connect() as client, contextlib.suppress(ConnectionError):
        for number in itertools.count():
            submit(client, boards, user := f"player-{writer}-{number}")
            ledger[user] = time.monotonic()


def entries(client: Client, board: str) -> Document:
    found: Document = {}
    cursor = ""
    while True:
        page = client.ask(f"GET /v1/leaderboards/{board}/top?limit=1000{cursor}")
        expect("code" not in page, f"{board} can't be read: {page}")
        found |= {entry["user"]: entry["score"] for entry in page["entries"]}
        if not page["next"]:
            return found
        cursor = f"&cursor={page['next']}"


class Reader:
    """Follows the events with one cursor through all restores."""

    def __init__(self) -> None:
        self.cursor = ""
        self.ids: defaultdict[tuple[str, str], set[str]] = defaultdict(set)

    def read(self, client: Client) -> None:
        page = client.ask(f"GET /v1/events?type=score.changed&limit=1000{self.cursor}")
        expect("code" not in page, f"the cursor was refused: {page}")
        self.cursor = f"&cursor={page['next']}"
        for event in page["events"]:
            self.ids[event["data"]["leaderboard"], event["data"]["user"]].add(event["id"])

    def check(self, client: Client, board: str, users: Document) -> None:
        def has_all() -> bool:
            self.read(client)
            return all((board, user) in self.ids for user in users)

        eventually(has_all)
        expect(all(len(self.ids[board, user]) == 1 for user in users), f"a score of {board} has events with different IDs")


def check(client: Client, boards: list[str], ledger: Ledger, reader: Reader) -> Document:
    """Returns the entries that survived, after retrying the latest of them."""
    # As after a crash, the node takes a few seconds to finish the atomic submissions that were in flight.
    eventually(lambda: len({client.ask(f"GET /v1/leaderboards/{board}/top?limit=1").get("total") for board in boards}) == 1)
    kept = entries(client, boards[0])
    for user in [user for user in ledger if user in kept][-50:]:
        submit(client, boards, user)
    for board in boards:
        found = entries(client, board)
        expect(found.keys() == kept.keys(), f"{board} has half of an atomic submission")
        expect(set(found.values()) == {1}, f"{board} is empty, or counted a score twice")
        reader.check(client, board, kept)
    return kept


def play(node: BackedUp, name: str, seconds: float, reader: Reader, totals: dict[str, int]) -> float:
    """Returns how long before the kill the earliest lost score was acknowledged."""
    loads: list[tuple[list[str], Ledger]] = [([f"{name}-single"], {}), ([f"{name}-atomic-{part}" for part in range(3)], {})]
    with node.connect() as client, ThreadPoolExecutor(WRITERS) as pool:
        for board in loads[0][0] + loads[1][0]:
            client.ask("POST /v1/leaderboards", {"id": board, "columns": SUM})
        writers = [pool.submit(write, node, boards, writer, ledger)
                   for writer, (boards, ledger) in zip(range(WRITERS), itertools.cycle(loads))]
        try:
            end = time.monotonic() + seconds
            while (killed := time.monotonic()) < end:
                reader.read(client)
                time.sleep(0.05)
        finally:
            node.lose_disk()
        for task in writers:
            task.result()
    downtime = node.bring_back()
    lost: list[float] = []
    with node.connect() as client:
        for board, total in totals.items():
            expect(client.ask(f"GET /v1/leaderboards/{board}/top?limit=1").get("total") == total, f"{board} changed in a later restore")
        for boards, ledger in loads:
            kept = check(client, boards, ledger, reader)
            totals.update(dict.fromkeys(boards, len(kept)))
            lost += [moment for user, moment in ledger.items() if user not in kept]
    loss = killed - min([killed, *lost])
    print(f"{name}: lost {len(lost):,} of {sum(len(ledger) for _, ledger in loads):,} requests, from the last {loss:.2f} s; "
          f"serving after {downtime:.1f} s", flush=True)
    return loss


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=20)
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    if options.rounds < 1:
        parser.error("--rounds must be at least 1")
    dice, reader = random.Random(options.seed), Reader()
    totals: dict[str, int] = {}
    with S3Server() as s3, running(s3) as node:
        worst = max(play(node, f"round-{number + 1}", dice.uniform(6, 8), reader, totals) for number in range(options.rounds))
    expect(worst <= LOSS_SECONDS_MAX, f"{worst:.1f} s of scores were lost")
    print(f"{options.rounds} dead disks: at most {worst:.2f} s lost, and nothing twice")


if __name__ == "__main__":
    main()
