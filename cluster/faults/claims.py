"""Players who claim a reward from two devices during the faults. Exactly one device must get it."""

import functools
import random
import time

import accounts
from accounts import Entry
from waiting import eventually

BOARDS = [f"prizes-{number}" for number in range(4)]
BATCH = 100


class Claims:
    def __init__(self, load: accounts.Load, batches: int) -> None:
        self.load = load
        self.users = [f"winner-{number}" for number in range(batches * BATCH)]
        self.seasons = {board: self.play_season(load.connect()[0], board) for board in BOARDS}
        # The devices that were told to pay each player.
        self.paid: dict[Entry, list[str]] = {}
        load.spawn(self.run)

    def play_season(self, node: accounts.Connection, board: str) -> str:
        """Returns the query that names a closed season, in which every user has won."""
        accounts.make_board(node, board, windows=[{"name": "monthly", "every": "month"}], rewards=[{"name": "all", "percent": 100}])
        for start in range(0, len(self.users), BATCH):
            updates = [{"leaderboard": board, "user": user, "score": 1} for user in self.users[start:start + BATCH]]
            node.insist("POST", "/v1/scores/update", {"updates": updates})
        query: str = "window=monthly&season=" + node.insist("POST", f"/v1/leaderboards/{board}/seasons/end?window=monthly")["season"]
        eventually(lambda: node.insist("GET", f"/v1/leaderboards/{board}/rewards?{query}")["final"], "the season is final")
        return query

    def run(self) -> None:
        choices, nodes = random.Random(self.load.seed), self.load.connect()
        for entry in ((board, user) for user in self.users for board in BOARDS):
            self.paid[entry], devices = [], ["phone", "tablet"]
            # They take turns, so one claims while the outcome of the other is unknown.
            while devices:
                device = devices.pop(0)
                if not self.claim(choices.choice(nodes), entry, device):
                    devices.append(device)
                time.sleep(0.04)
            if self.load.is_over:
                return

    def claim(self, node: accounts.Connection, entry: Entry, device: str) -> bool:
        """Whether the response is final."""
        board, user = entry
        status, document = node.ask("POST", f"/v1/leaderboards/{board}/rewards/{user}/claim?{self.seasons[board]}", once=f"{user}-{device}")
        if status == 200:
            self.paid[entry].append(device)
        elif document.get("code") != "already_claimed":
            self.load.fate(status, document)
        return bool(status and status < 500)

    def check(self, node: accounts.Connection) -> dict[str, list[Entry]]:
        """Claims every reward once more, which succeeds if the cluster has lost a claim."""
        for entry in self.paid:
            eventually(functools.partial(self.claim, node, entry, "console"), "a claim gets a response")
        return compare(self.paid)


def compare(paid: dict[Entry, list[str]]) -> dict[str, list[Entry]]:
    return {"unpaid": [entry for entry, devices in paid.items() if not devices],
            "paid twice": [entry for entry, devices in paid.items() if len(devices) > 1]}
