"""Three random leaderboards on a real node and in the twin, and the comparison of their answers."""

import re
from collections import Counter
from collections.abc import Callable
from datetime import UTC, datetime
from random import Random
from typing import Any

from restartable import Node
from stage import Document

from twin.board import Board
from twin.definitions import TIES, definition
from twin.entries import RefusedError, text
from twin.seasons import Season

USERS = ["ann", "bob", "cid", "dan", "eva", "fay", "gus", "hal"]
# Ten minutes after the hour, some days before Europe's summer time.
START = datetime(2031, 3, 26, 1, 10, tzinfo=UTC)


def comparable(value: Any, model: Any) -> Any:
    """Only the members that the model has. Times end with their hour, because the node's clock goes on running."""
    if isinstance(value, dict) and isinstance(model, dict):
        return {name: comparable(value.get(name), model[name]) for name in model}
    if isinstance(value, list) and isinstance(model, list) and len(value) == len(model):
        return [comparable(*pair) for pair in zip(value, model)]
    return re.sub(r"(T\d\d):.*Z$", r"\1", value) if isinstance(value, str) else value


class Session:
    """`seen` counts the outcomes that occurred. `name` and `user` are those of the present step."""

    name: str
    user: str

    def __init__(self, node: Node, seed: int, seen: Counter[str]) -> None:
        self.node, self.seed, self.seen, self.chance = node, seed, seen, Random(seed)
        self.now = START
        self.users = [f"{user}{seed}" for user in USERS]
        self.banned: set[str] = set()
        self.boards: dict[str, Board] = {}
        self.sent: list[tuple[str, str, Document, Document]] = []
        """Requests that were carried out: path, idempotency key, body and answer."""
        self.count = 0
        """Of requests."""
        for index in range(3):
            is_tournament = index == seed % 3 or self.chance.random() < 0.15
            made = definition(self.chance, f"s{seed}-{index}", TIES[(seed + 2 * index) % 5], is_tournament=is_tournament)
            self.boards[made["id"]] = Board(made, self.banned, seen)
            self.compare(made, node.ask("POST", "/v1/leaderboards", made), {"id": made["id"]})

    @property
    def board(self) -> Board:
        return self.boards[self.name]

    def compare(self, request: object, answer: Document, expected: Document) -> None:
        self.count += 1
        expected = {"code": None} | expected
        self.seen[expected["code"] or "success"] += 1
        if comparable(answer, expected) != comparable(expected, expected):
            definitions = "\n".join(str(board.definition) for board in self.boards.values())
            raise AssertionError(f"seed {self.seed}, request {self.count}, {text(self.now)}\n{definitions}\n"
                                 f"request: {request}\nnode: {comparable(answer, expected)}\ntwin: {comparable(expected, expected)}")

    def check(self, request: str, twin: Callable[[], Document | None], body: object = None, **query: Any) -> None:
        try:
            expected = twin() or {}
        except RefusedError as refusal:
            expected = {"code": str(refusal)}
        self.compare((self.name, request, body, query), self.node.on(self.name, request, body, **query), expected)

    def some_season(self) -> tuple[str, Season, str | None]:
        """A window, one of its latest seasons, and how a query names it."""
        name, window = self.chance.choice(list(self.board.windows.items()))
        season, back = window.at(self.now), self.chance.choice([0, 0, 1, 1, 1, 2])
        for _ in range(back):
            season = window.before(season)
        return name, season, self.chance.choice([season.id, ["current", "previous", season.id][back]])
