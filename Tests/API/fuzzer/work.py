"""Decides whether a step's work is out of proportion to what it receives, returns and logs.

The unit is the CPU time of a plain batch on the same node, so that the verdict doesn't depend on the machine's speed.
"""

from dataclasses import dataclass
from http import HTTPStatus
from itertools import pairwise

from laureld import Document

from fuzzer.game import Game, Outcome
from fuzzer.steps import JSON, Call, Pipeline, Step

BATCH = [{"leaderboard": "a", "user": f"player-{index}", "score": index} for index in range(1000)]
# In the request and the response.
SCORE_BYTES = 200
# Any step may take as long as this many batches.
FREE_UNITS = 100
# Beyond that, a byte may cost this many times what it costs in a batch.
BYTE_FACTOR = 20
# A request may also make one pass over the game's data, as ZUNIONSTORE or an erasure must.
PASS_FACTOR = 4


@dataclass
class Work:
    outcome: Outcome
    seconds: float
    pass_count: int = 1

    @staticmethod
    def of(game: Game, step: Step) -> "Work":
        before = game.target.loop_seconds()
        outcome = game.play(step)
        if isinstance(step, Call) and step.operation == "fill":
            # It stands for batches with that many scores. If the shard refuses each of them, the last refusal is the response.
            has_submitted = outcome.has_succeeded or outcome.problem.get("status") in (HTTPStatus.CONFLICT, HTTPStatus.UNPROCESSABLE_ENTITY)
            outcome.sent_bytes += step.parameters.get("players", 0) * SCORE_BYTES * has_submitted
        return Work(outcome, game.target.loop_seconds() - before, pass_count(step))

    @property
    def byte_count(self) -> int:
        return self.outcome.sent_bytes + self.outcome.received_bytes


def pass_count(step: Step) -> int:
    """One for each Redis command. A score that changes a player's dimension moves their entry in every open season, and gets one too."""
    if isinstance(step, Pipeline):
        return step.command_count()
    body = step.body if isinstance(step, Call) else None
    scores: list[Document] = body.get("updates", []) if isinstance(body, dict) else body or []
    repeats = [(old, new) for old, new in pairwise(scores) if old.get("user") == new.get("user")]
    return 1 + len([new for old, new in repeats if old.get("dimensions") != new.get("dimensions")])


def unit(game: Game) -> Work:
    game.play(Call("createLeaderboard", "key", content_type=JSON, body={"id": "a", "columns": [{"operator": "sum"}]}))
    batches = [Work.of(game, Call("submitScores", "key", content_type=JSON, body={"updates": BATCH})) for _ in range(9)]
    assert all(batch.outcome.has_succeeded for batch in batches)
    return sorted(batches, key=lambda batch: batch.seconds)[4]


def is_excessive(work: Work, batch: Work, logged_bytes: int = 0, stored_bytes: int = 0) -> bool:
    allowed_bytes = BYTE_FACTOR * (work.byte_count + logged_bytes) + PASS_FACTOR * work.pass_count * (stored_bytes + logged_bytes)
    return work.seconds > batch.seconds * (FREE_UNITS + allowed_bytes / batch.byte_count)
