"""A replay changes the rules by which tables fold their scores, and nothing else."""

from dataclasses import dataclass, field
from datetime import datetime

from laureld import Document

from twin.board import Board
from twin.entries import Entry, Score, rounded, text
from twin.tables import Table


@dataclass
class Replay:
    board: Board
    body: Document
    id: str = ""
    is_adopted: bool = False
    other: Document = field(default_factory=dict)
    """The fields of the definition that the next exchange sets."""
    former: dict[Table, tuple[Document, set[Score]]] = field(default_factory=dict)
    """The order and exclusions of each table before the adoption."""
    results: set[Table] = field(default_factory=set)
    """The tables that were final at the adoption."""
    erased: list[tuple[Table, str, Entry, dict[str, str], list[Score]]] = field(default_factory=list)
    """The places that an undo returns to players who were left out and then erased."""

    def __post_init__(self) -> None:
        self.other = {name: self.body[name] for name in ("columns", "tie", "builds") if name in self.body}

    @property
    def needs_history(self) -> bool:
        return bool(self.body.keys() & {"columns", "builds", "until", "closed_results"})

    @property
    def action(self) -> str:
        return "undo" if self.is_adopted else "adopt"

    @property
    def changes_order(self) -> bool:
        return self.other.get("tie", self.board.definition["tie"]) != self.board.definition["tie"] or "until" in self.body

    @property
    def awaits_verdicts(self) -> bool:
        return "columns" in self.body and self.board.has_undecided_entries()

    def must_wait(self, now: datetime) -> bool:
        """Also if it may change the rules of a season that has ended, and will have a result."""
        if self.awaits_verdicts:
            return True
        changes_rules = "closed_results" not in self.body and self.body.keys() - {"without_users"}
        return bool(changes_rules) and any(map(self.board.has_prizes, self.board.waiting_seasons(now)))

    def protected(self) -> set[Table]:
        return {season.table for season in self.board.seasons() if self.board.settles(season) and "closed_results" not in self.body}

    def refuses(self, score: Score) -> bool:
        """During the adoption. A bound that the leaderboard already had isn't applied again."""
        column = self.body["columns"][0] if "columns" in self.body and "max" not in self.other["columns"][0] else {}
        return bool(score.body.get("build") in self.body.get("builds", {}).get("refused", [])
                    or text(score.at) > self.body.get("until", "9") or rounded(score.body["scores"][0], column) > column.get("max", 1000))

    def can_predict_erasure(self, user: str) -> bool:
        """Otherwise the player's place in a result depends on how far the replay has come."""
        return "closed_results" not in self.body and (self.is_adopted or user not in self.body.get("without_users", []))

    def erase(self, user: str, stand_in: str | None) -> None:
        without, protected = self.body.get("without_users", []), self.protected()
        for season in self.board.seasons():
            table = season.table
            if season.is_sealed and table not in protected and user in table.scores:
                table.has_vague_places |= self.needs_history or user in without
            elif user in without and table in self.results and stand_in:
                scores = [score for score in table.scores.get(user, []) if not score.is_struck and score not in self.former[table][1]]
                if entry := table.fold(scores):
                    self.erased.append((table, stand_in, entry, table.values[user], scores if self.board.keeps_level_places() else []))
        if user in without:
            self.body = self.body | {"without_users": []}

    def exchange(self) -> None:
        """Adopts or undoes."""
        board, protected = self.board, self.protected()
        for name, value in self.other.items():
            board.definition[name], self.other[name] = value, board.definition[name]
        order = {name: board.definition[name] for name in ("columns", "tie")}
        self.is_adopted = not self.is_adopted
        if "columns" in self.body:
            board.levels.undoable.clear()
        for clear in board.levels.undoable.values():
            clear.is_vague |= bool(self.body.keys() - {"tie"})
        if self.is_adopted:
            self.former, self.results = {table: (table.order, table.excluded) for table in board.tables()}, protected
            without = {score for score in board.received() if score.user in self.body.get("without_users", [])}
            refused = board.all_time.excluded | set(filter(self.refuses, board.received()))
            for table in board.tables():
                table.excluded = table.excluded | without
                if table not in protected:
                    table.order, table.excluded = order, without | refused
        else:
            for table in set(board.tables()) - (protected - self.results):
                table.order, table.excluded = self.former.get(table, (order, set()))
                table.values |= table.former_values
            for table in protected - self.results:
                board.half_restored |= table.scores.keys() & self.body.get("without_users", [])
            while self.erased:
                Table.keep_place(*self.erased.pop())
        for table in board.tables():
            ranked = set(table.entries)
            for user in table.scores:
                table.recompute(user)
            table.former_values = {user: dict(table.values[user]) for user in ranked - table.entries.keys()}

    def adopt_with_gaps(self) -> None:
        """An entry that the recorded scores don't reproduce is carried over. This breaks the tables' invariant until the undo."""
        def recorded(table: Table, user: str) -> list[Score]:
            return [score for score in table.counted(user) if score.id]

        def is_explained(table: Table, user: str) -> bool:
            entry, first = table.fold(recorded(table, user)), next((score for score in table.scores[user] if score.id), None)
            return first in table.founders and (entry and entry.score) == (table.entries[user].score if user in table.entries else None)

        tables = set(self.board.tables()) - self.protected()
        carried = {(table, user): table.entries.get(user) for table in tables for user in table.scores
                   if not is_explained(table, user) and user not in self.body.get("without_users", [])}
        self.board.seen["entry carried over"] += len(carried)
        self.exchange()
        for table in tables:
            entries = {user: carried.get((table, user), table.fold(recorded(table, user))) for user in table.scores}
            table.entries = {user: entry for user, entry in entries.items() if entry}
