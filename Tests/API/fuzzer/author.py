"""Writes the steps of one game while it is played: first those of an earlier script, some of them changed, and then new ones."""

import copy
import random
from collections.abc import Iterator
from typing import Any

from described.world import BOARDS
from laureld import Document

from fuzzer import calls, visits
from fuzzer.extremes import DAY, Temper
from fuzzer.game import Game
from fuzzer.pipelines import Pipelines
from fuzzer.steps import JSON, Call, Pipeline, Script, Step
from fuzzer.vocabulary import USERS

NEW_STEP_COUNT = 50
QUOTAS: list[Document] = [{}] * 6 + [{"entries": 40, "stored_bytes": 30_000, "leaderboards": 3}, {"soft": True, "entries": 1}]


def blank_script(chance: random.Random) -> Script:
    """Half of them start with an ordinary leaderboard whose first season has ended, which random steps would rarely set up."""
    script = Script(chance.choice(["test", "test", "test", "live"]), chance.random() < 0.3, chance.choice(QUOTAS))
    if chance.random() < 0.5:
        definition = chance.choice(list(BOARDS.values()))
        width = len(definition.get("columns", "1"))
        scores = [{"leaderboard": "a", "user": user, "scores": [score] * width, "dimensions": {"clan": "owls"}}
                  for score, user in enumerate(USERS[:4])]
        batch = Call("submitScores", "key", content_type=JSON, body={"updates": scores})
        top = Call("top", "key", {"id": "a", "window": "weekly"})
        script.steps = [
            Call("createLeaderboard", "key", content_type=JSON, body={"id": "a", **definition}),
            Call("setRules", "key", {"id": "a"}, content_type=JSON, body={"rules": [{"rule": "beyond", "score": 2}]}),
            batch, top, Call("setClock", "key", {"id": "a", "seconds": 7 * DAY}), batch, top]
    return script


class Author:
    def __init__(self, game: Game, earlier: list[Step], pipelines: Pipelines, chance: random.Random) -> None:
        self.game, self.earlier, self.pipelines, self.chance = game, earlier, pipelines, chance
        # Faults need several extreme requests in one game, so games differ more than the requests of a game do.
        self.is_maximal = chance.random() < 0.25
        self.oddness = chance.choice([0.05, 0.15, 0.4])
        self.shares = chance.choice([(90, 5, 5), (90, 5, 5), (60, 30, 10), (20, 80, 0), (60, 0, 40)])

    def steps(self) -> Iterator[Step]:
        for step in self.earlier:
            yield self.changed(step) if self.chance.random() < 0.15 else step
        for _ in range(NEW_STEP_COUNT):
            yield self.changed(self.chance.choice(self.earlier)) if self.earlier and self.chance.random() < 0.15 else self.new()

    def temper(self) -> Temper:
        if self.is_maximal and self.chance.random() < 0.5:
            return Temper(self.oddness / 4, self.chance.choice([0.3, 0.7]), is_maximal=True)
        return Temper(self.chance.choice([0, self.oddness, self.oddness, 0.9]), self.chance.choice([0.1, 0.3, 0.6]), is_maximal=False)

    def new(self) -> Step:
        boards = self.game.boards
        match self.chance.choices(["call", "pipeline", "visit"], self.shares)[0] if boards else "first":
            case "pipeline":
                return self.pipelines.make(self.pipelines.choose(), self.temper(), list(boards))
            case "visit":
                return visits.make(self.chance, self.temper(), list(boards), self.game.offered)
            case kind:
                name = "createLeaderboard" if kind == "first" else calls.choose(self.chance, self.game.known)
                return calls.make(name, self.chance, self.temper(), boards)

    def changed(self, step: Step) -> Step:
        """Crosses it with a new step of its operation."""
        if isinstance(step, Pipeline):
            return self.pipelines.make(step.operation, self.temper(), list(self.game.boards))
        if not isinstance(step, Call):
            return visits.make(self.chance, self.temper(), list(self.game.boards), self.game.offered)
        other, mixed = calls.make(step.operation, self.chance, self.temper(), self.game.boards), copy.copy(step)
        mixed.accept, mixed.parameters = other.accept, self.crossed(step.parameters, other.parameters)
        mixed.body = self.crossed(step.body, other.body)
        return mixed

    def crossed(self, old: Any, new: Any) -> Any:
        if isinstance(old, dict) and isinstance(new, dict):
            return old | {name: self.crossed(old.get(name), value) for name, value in new.items() if self.chance.random() < 0.4}
        return new
