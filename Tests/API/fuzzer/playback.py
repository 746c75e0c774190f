"""Plays stored scripts on a fresh node, to confirm, shorten or repeat a finding."""

import contextlib
import itertools
import signal
import socket
import time
from collections.abc import Iterator
from dataclasses import replace

from fuzzer import work
from fuzzer.game import Game
from fuzzer.steps import Script
from fuzzer.target import FindingError, Target

# Seasons close and the history fills in the background. In a round, the other games leave time for that.
PAUSE_SECONDS = 0.02
# Less than this takes the history no time worth waiting for.
FEED_BYTES = 1 << 16


@contextlib.contextmanager
def dead_end() -> Iterator[str]:
    """The URL of a port that is ours and refuses connections."""
    with socket.socket() as reserved:
        reserved.bind(("127.0.0.1", 0))
        yield f"http://127.0.0.1:{reserved.getsockname()[1]}/"


def play_back(scripts: list[Script], settings: list[str], environment: dict[str, str], pause: float = PAUSE_SECONDS) -> None:
    """Raises what it finds."""
    with Target([*settings, "log-write-method=plain"], environment) as target, dead_end() as url, contextlib.ExitStack() as cleanup:
        batch = work.unit(Game(target, len(scripts), Script("live", False, {}), url))
        games = [Game(target, number, script, url) for number, script in enumerate(scripts)]
        for game in games:
            cleanup.callback(game.disconnect)
        start = target.logged_bytes()
        for turn in itertools.zip_longest(*(script.steps for script in scripts)):
            time.sleep(pause / len(scripts))
            for game, step in zip(games, turn):
                if step:
                    before = target.logged_bytes()
                    done = work.Work.of(game, step)
                    if work.is_excessive(done, batch, target.logged_bytes() - before, before - start):
                        raise FindingError(f"{step.operation} works out of proportion",
                                           f"{done.seconds / batch.seconds:.0f} times a batch of 1,000 scores: {step!s:.1500}")
                    if target.logged_bytes() > before + FEED_BYTES:
                        settle(target)
        target.stop(signal.SIGTERM)
        target.verify()


def settle(target: Target) -> None:
    """The event loops also turn the log into history. That work mustn't count for the next step."""
    for _ in range(30):
        before = target.loop_seconds()
        time.sleep(1)
        if target.loop_seconds() < before + 0.02:
            return


def finding_of(scripts: list[Script], settings: list[str], environment: dict[str, str]) -> FindingError | None:
    try:
        play_back(scripts, settings, environment)
    except FindingError as finding:
        return finding
    return None


def shortened(scripts: list[Script], settings: list[str], try_count: int = 60) -> list[Script]:
    """Leaves out games, and then steps, while the rest still fails."""
    def fails(candidate: list[Script]) -> bool:
        return next(tries, None) is not None and finding_of(candidate, settings, {}) is not None

    tries = iter(range(try_count))
    script = next((script for script in scripts if fails([script])), None)
    if not script:
        return scripts
    size = len(script.steps) // 2
    while size:
        for start in reversed(range(0, len(script.steps), size)):
            candidate = replace(script, steps=script.steps[:start] + script.steps[start + size:])
            script = candidate if fails([candidate]) else script
        size = min(size, len(script.steps)) // 2
    return [script]
