"""A small load on a cluster, and the outcome of each operation as its client knows it.

Each operation adds one point to a new user. So a user without a point was lost, and one with two points was counted twice.
Between writes each client looks up one of its acknowledged users at any node: a response without it is a stale read.
"""

import collections
import http.client
import itertools
import json
import random
import threading
import time
from collections.abc import Callable
from typing import Any

from network import HUB
from waiting import eventually

BOARDS = [f"faults-{number}" for number in range(4)]
# Timeout of a client in seconds. After it, the outcome is unknown.
PATIENCE = 3
# Errors that guarantee that nothing was done.
REFUSALS = {"unavailable", "overloaded", "no_space", "shard_corrupted"}

# A leaderboard and a user.
Entry = tuple[str, str]
Document = dict[str, Any]


class Connection:
    """One connection to a node, which is opened again after a failure."""

    def __init__(self, host: str, key: str, port: int = 8080, seconds: float = PATIENCE) -> None:
        self.host, self.key, self.port, self.seconds = host, key, port, seconds
        self.connection: http.client.HTTPConnection | None = None
        self.last_outcome = ""

    def ask(self, method: str, path: str, body: object = None, once: str = "") -> tuple[int | None, Document]:
        """The status and the document of a response. The status is None without a connection, when nothing was sent."""
        if self.connection is None:
            connection = http.client.HTTPConnection(self.host, self.port, timeout=self.seconds)
            try:
                connection.connect()
            except OSError:
                return None, {}
            self.connection = connection
        try:
            headers = {"Authorization": f"Bearer {self.key}", "Content-Type": "application/json"}
            headers |= {"Idempotency-Key": once} if once else {}
            self.connection.request(method, path, json.dumps(body) if body is not None else None, headers)
            answer = self.connection.getresponse()
            text = answer.read()
            if answer.getheader("connection") == "close":
                self.close()
            return answer.status, json.loads(text) if text.startswith(b"{") else {}
        except (OSError, http.client.HTTPException, ValueError):
            self.close()
            return 0, {}

    def insist(self, method: str, path: str, body: object = None) -> Document:
        """Retries a request while the cluster is unavailable."""
        def attempt() -> Document | None:
            status, document = self.ask(method, path, body)
            if status not in (None, 0, 200, 503):
                raise ValueError(f"{method} {path}: {status} {document}")
            return document if status == 200 else None

        document: Document = eventually(attempt, f"{method} {path} succeeds")
        return document

    def close(self) -> None:
        if self.connection is not None:
            self.connection.close()
            self.connection = None


class Load:
    def __init__(self, hosts: list[str], key: str, clients: int, seed: int) -> None:
        self.hosts, self.key, self.clients, self.seed = hosts, key, clients, seed
        self.lock = threading.Lock()
        self.fates: dict[Entry, str] = {}
        self.times: list[tuple[float, float]] = []
        self.stale: list[Entry] = []
        self.surprises: list[str] = []
        self.is_over = False
        self.threads: list[threading.Thread] = []

    def start(self) -> None:
        for client in range(self.clients):
            self.spawn(self.run, client)

    def spawn(self, client: Callable[..., object], *arguments: object) -> None:
        self.threads.append(threading.Thread(target=client, args=arguments, daemon=True))
        self.threads[-1].start()

    def connect(self) -> list[Connection]:
        return [Connection(host, self.key) for host in self.hosts]

    def stop(self) -> None:
        self.is_over = True
        for thread in self.threads:
            thread.join(60)

    def run(self, client: int) -> None:
        choices = random.Random(f"{self.seed} {client}")
        nodes = self.connect()
        mine: collections.deque[Entry] = collections.deque(maxlen=500)
        number = 0
        while not self.is_over:
            number += 1
            board, user = choices.choice(BOARDS), f"c{client}-{number}"
            if self.write(choices.choice(nodes), board, user):
                mine.append((board, user))
            else:
                time.sleep(0.01)
            if mine:
                self.look(choices.choice(nodes), *(mine[-1] if number % 2 else choices.choice(mine)))

    def write(self, node: Connection, board: str, user: str) -> bool:
        """Whether it was acknowledged."""
        began = time.monotonic()
        score = {"leaderboard": board, "user": user, "score": 1}
        status, document = node.ask("POST", "/v1/scores/update", score, once=f"{board}-{user}" * (node.host == HUB))
        # The load balancer's own errors aren't JSON, and say nothing about the outcome.
        fate = "unknown" if node.host == HUB and status != 200 and not document else self.fate(status, document)
        with self.lock:
            self.fates[board, user] = fate
            node.last_outcome = f"{status} {document.get('detail', '')}"
            if fate == "acknowledged":
                self.times.append((began, time.monotonic()))
        return fate == "acknowledged"

    def newcomer(self) -> None:
        """One write of one more client, since all others may be waiting for a node that stands still."""
        number = len(self.threads)
        self.spawn(self.write, self.connect()[number % len(self.hosts)], BOARDS[0], f"new-{number}")

    def fate(self, status: int | None, document: Document) -> str:
        if status is None:
            return "refused"
        if status == 200:
            return "acknowledged"
        if document.get("code") in REFUSALS:
            return "refused"
        if status != 0 and document.get("code") != "outcome_unknown":
            with self.lock:
                self.surprises.append(f"{status} {document}")
        return "unknown"

    def look(self, node: Connection, board: str, user: str) -> None:
        status, document = node.ask("GET", f"/v1/leaderboards/{board}/rank/{user}")
        if status == 404 or (status == 200 and document["score"] < 1):
            with self.lock:
                self.stale.append((board, user))

    def acknowledged_count(self) -> int:
        with self.lock:
            return len(self.times)

    def longest_since(self, moment: float) -> float:
        with self.lock:
            return max(ended - began for began, ended in self.times if began > moment)

    def wait_for_writes(self, count: int) -> None:
        """Waits until `count` more writes are acknowledged."""
        due = self.acknowledged_count() + count
        eventually(lambda: self.acknowledged_count() >= due, f"{count} writes are acknowledged", steady=True)

    def first_after(self, moment: float) -> float:
        """Time from `moment` to the first acknowledgement of a write that was sent after it."""
        def ends() -> list[float]:
            with self.lock:
                # They are almost sorted by their ends.
                recent = itertools.takewhile(lambda times: times[1] >= moment, reversed(self.times))
                return [ended for began, ended in recent if began > moment]

        first: float = min(eventually(ends, "a write is acknowledged", steady=True))
        return first - moment


def make_board(node: Connection, board: str, **rules: object) -> None:
    definition = {"id": board, "columns": [{"name": "points", "type": "integer", "operator": "sum"}], **rules}
    eventually(lambda: node.ask("POST", "/v1/leaderboards", definition)[0] in (200, 201, 409), f"{board} is created")


def read_board(node: Connection, board: str) -> dict[str, int]:
    """All entries of a board. Repeats failed requests."""
    found: dict[str, int] = {}
    cursor = ""
    while True:
        document = node.insist("GET", f"/v1/leaderboards/{board}/top?limit=1000" + (f"&cursor={cursor}" if cursor else ""))
        for entry in document["entries"]:
            found[entry["user"]] = entry["score"]
        cursor = document["next"]
        if not cursor:
            return found


def compare(fates: dict[Entry, str], found: dict[Entry, int]) -> dict[str, list[Entry]]:
    """Finds users that are lost, counted twice, present although refused, or never sent.

    `fates` and `found` have the outcome and the score by board and user.
    """
    lost = [key for key, fate in fates.items() if fate == "acknowledged" and key not in found]
    twice = [key for key, score in found.items() if score > 1]
    denied = [key for key, fate in fates.items() if fate == "refused" and key in found]
    strange = [key for key in found if key not in fates]
    return {"lost": lost, "twice": twice, "denied": denied, "strange": strange}
