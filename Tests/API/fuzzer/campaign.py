"""Rounds of games on a fresh node each. Scripts that reach new code or new sizes are kept, and later games continue them."""

import collections
import contextlib
import random
import signal
from collections.abc import Iterator
from dataclasses import dataclass, field, replace

from connections import RedisClient
from laureld import BACKTRACES
from sweep.redis_syntax import commands

from fuzzer import calls, work
from fuzzer.author import Author, blank_script
from fuzzer.game import Game
from fuzzer.pipelines import Pipelines
from fuzzer.playback import dead_end, finding_of
from fuzzer.probes import Probes
from fuzzer.steps import Call, Script, Step
from fuzzer.target import Target

GAME_COUNT = 12
REPAIRS_MAX = 12
KEPT_STEPS_MAX = 60
CORPUS_MAX = 400
# The turn after which the node restarts, so that later steps meet recovered state.
RESTART_TURN = 35


@dataclass
class Seat:
    """A game in a round."""

    game: Game
    steps: Iterator[Step]
    useful: list[Step] = field(default_factory=list)  # Those that were new, or may have changed something.
    kept_count: int = 0  # Up to the last new one.
    is_suspect: bool = False


class Campaign:
    def __init__(self, settings: list[str], probes: Probes | None, judges_work: bool = True) -> None:
        """Without `probes`, only sizes guide it."""
        self.settings, self.probes, self.judges_work = settings, probes, judges_work
        self.environment = (probes.environment if probes else {}) | BACKTRACES
        self.corpus: list[Script] = []
        self.sizes: set[tuple[str, int, int]] = set()
        self.tried: collections.Counter[str] = collections.Counter()
        self.succeeded: collections.Counter[str] = collections.Counter()
        self.played: list[Script] = []  # In the latest round, the game of the latest step first.

    def play_round(self, seed: int) -> None:
        """Raises what it finds."""
        chance, self.played = random.Random(seed), []
        with Target(self.settings, self.environment) as target, dead_end() as url, contextlib.ExitStack() as cleanup:
            seats = self.seats(target, url, chance)
            for seat in seats:
                cleanup.callback(seat.game.disconnect)
            playing, turn = seats, 0
            while playing := [seat for seat in playing if self.play_step(seat)]:
                if (turn := turn + 1) == RESTART_TURN:
                    self.restart(target, seats, chance.choice([signal.SIGKILL, signal.SIGTERM]))
            target.stop(signal.SIGTERM)
            target.verify()
        for seat in seats:
            # The work may have been for another game, or have logged much. Playing it alone tells.
            if seat.is_suspect and (finding := finding_of([seat.game.script], self.settings, {})):
                self.played = [seat.game.script]
                raise finding
            if seat.kept_count:
                self.keep(replace(seat.game.script, steps=seat.useful[:seat.kept_count]), chance)

    def seats(self, target: Target, url: str, chance: random.Random) -> list[Seat]:
        self.batch = work.unit(Game(target, GAME_COUNT, Script("live", False, {}), url))
        with contextlib.closing(RedisClient(target.redis_port, (target.data / "admin.key").read_text().strip())) as redis:
            table = list(commands(redis.ask("COMMAND")))
        seats = []
        for number in range(GAME_COUNT):
            own = random.Random(chance.random())
            earlier = own.choice(self.corpus) if self.corpus and own.random() < 0.6 else blank_script(own)
            game = Game(target, number, replace(earlier, steps=[]), url)
            seats.append(Seat(game, Author(game, earlier.steps, Pipelines(table, own), own).steps()))
            self.played.append(game.script)
        return seats

    def restart(self, target: Target, seats: list[Seat], how: signal.Signals) -> None:
        for seat in seats:
            seat.game.disconnect()
        target.stop(how)
        # After a kill, the state in memory is no longer there to compare.
        if how == signal.SIGTERM:
            target.verify()
        target.start()

    def play_step(self, seat: Seat) -> bool:
        """False if the game has ended."""
        step, script = next(seat.steps, None), seat.game.script
        if not step:
            return False
        self.played.sort(key=lambda each: each is not script)
        self.tried[step.operation] += 1
        novelty = self.novelty()
        script.steps.append(step)
        for _ in range(REPAIRS_MAX):
            script.steps[-1] = step
            done = work.Work.of(seat.game, step)
            seat.is_suspect |= self.judges_work and work.is_excessive(done, self.batch)
            outcome = done.outcome
            if not isinstance(step, Call) or not (mended := calls.repaired(step, outcome.problem, outcome.fitting_share)):
                break
            step = mended
        if outcome.has_succeeded:
            self.succeeded[step.operation] += 1
            self.sizes.add((step.operation, (outcome.sent_bytes >> 10).bit_length(), (outcome.received_bytes >> 10).bit_length()))
        is_new = self.novelty() > novelty
        if is_new or (outcome.has_succeeded and may_change(step)):
            seat.useful.append(step)
        if is_new:
            seat.kept_count = len(seat.useful)
        return True

    def novelty(self) -> int:
        return len(self.sizes) + (self.probes.reached_count() if self.probes else 0)

    def keep(self, script: Script, chance: random.Random) -> None:
        """A long script loses steps between its first ones, which define leaderboards, and its last, which were new."""
        while len(script.steps) > KEPT_STEPS_MAX:
            del script.steps[chance.randrange(5, len(script.steps) - 10)]
        if len(self.corpus) == CORPUS_MAX:
            del self.corpus[chance.randrange(CORPUS_MAX // 2)]
        self.corpus.append(script)


def may_change(step: Step) -> bool:
    return not step.operation.startswith("GET") and not (isinstance(step, Call) and calls.OPERATIONS[step.operation].method == "GET")
