"""A day of the scenario steady-game: its members, skew and mix, at `--rate` requests a second of the node's calendar.

Scores are summed and have idempotency keys, so each one changes an entry, makes an event, and shows if it is lost or counted twice.
"""

import contextlib
import datetime
import itertools
import pathlib
import random
import re
import socket
import sys
import time

from benchmark_clock import HOUR, next_new_year
from server import expect
from trial import Trial

SCENARIO = (pathlib.Path(__file__).parent.parent / "scenarios" / "steady-game.yaml").read_text()
BOARD = "/v1/leaderboards/race"
MINUTE = datetime.timedelta(minutes=1)


def stated(key: str) -> float:
    return float(re.findall(rf"\b{key}: ([\d.]+)", SCENARIO)[0])


class Players:
    """Makes requests, and knows each member's score once they are answered."""

    def __init__(self, key: str) -> None:
        self.scores = [1] * int(stated("members"))
        self.update_count = 0
        self.headers = f"HTTP/1.1\r\nHost: localhost\r\nX-Api-Key: {key}\r\n"
        self.chance = random.Random(1)
        skew = stated("member_skew")
        self.popularity = list(itertools.accumulate(place**-skew for place in range(1, len(self.scores) + 1)))
        self.mix = {kind: stated(kind) for kind in ("update", "rank", "around", "top")}

    def requests(self, count: int) -> list[str]:
        kinds = self.chance.choices(list(self.mix), list(self.mix.values()), k=count)
        members = self.chance.choices(range(len(self.scores)), cum_weights=self.popularity, k=count)
        return [self.request(kind, member) for kind, member in zip(kinds, members)]

    def request(self, kind: str, member: int) -> str:
        if kind != "update":
            return f"GET {BOARD}/{kind}{'' if kind == 'top' else f'/player-{member}'} {self.headers}\r\n"
        self.update_count += 1
        points = 1 + self.update_count % 100
        self.scores[member] += points
        body = f'{{"leaderboard":"race","user":"player-{member}","score":{points}}}'
        return (
            f"POST /v1/scores/update {self.headers}Idempotency-Key: update-{self.update_count}\r\n"
            f"Content-Type: application/json\r\nContent-Length: {len(body)}\r\n\r\n{body}"
        )


def run(trial: Trial) -> None:
    minutes, start = trial.size, None if trial.options.real_time else next_new_year() + 12 * HOUR
    trial.begin(at=start)
    node, players = trial.node, Players(trial.node.key)
    node.api.ask("/v1/leaderboards", "POST", {"id": "race", "columns": [{"type": "integer", "operator": "sum"}]})
    # These members were there before the day, so their first scores aren't part of its history.
    node.keep_history("none")
    node.enter(("race", f"player-{member}", 1) for member in range(len(players.scores)))
    node.await_history()
    node.keep_history("changes")
    print("| minute | µs a request | resident MB | open files | log MB | checkpoints MB | history MB |", file=sys.stderr)
    with trial.timing("a request and its history", minutes * 60 * trial.options.rate):
        for first in range(0, minutes, 60):
            play(trial, players, range(first, min(first + 60, minutes)), start)
    trial.note("memory at the end", node.resident() / 1e6, "MB")
    trial.note("open files at the end", node.file_count(), "")
    trial.note("log and checkpoints at the end", (node.disk_bytes("log/**/*") + node.disk_bytes("checkpoints/**/*")) / 1e6, "MB")
    trial.note("history on disk, each event", node.disk_bytes("history.sqlite") / players.update_count, "B")
    trial.idle(10)
    trial.look_around("race", "player-7")
    trial.restart(f"{BOARD}/top")
    play(trial, players, range(minutes, minutes + 1), start)
    trial.crash(f"{BOARD}/top")
    check(trial, players)


def play(trial: Trial, players: Players, minutes: range, start: datetime.datetime | None) -> None:
    """Sends the requests of these minutes, in real time if there is no `start`, and prints a sample."""
    node, rate = trial.node, trial.options.rate
    before = node.processor_time()
    with contextlib.ExitStack() as stack:
        count = int(stated("connections"))
        connections = [stack.enter_context(socket.create_connection(("127.0.0.1", node.port()), timeout=600)) for _ in range(count)]
        for minute in minutes:
            if start:
                trial.clock.advance(start + minute * MINUTE)
                node.send(players.requests(60 * rate), connections)
                continue
            for _ in range(60):
                connections = connections[rate % count :] + connections[: rate % count]
                node.send(players.requests(rate), connections)
                time.sleep(1 - time.monotonic() % 1)
    if minutes.start < trial.size:
        node.await_history()
    cost = (node.processor_time() - before) / (len(minutes) * 60 * rate) * 1e6
    disk = " | ".join(f"{node.disk_bytes(pattern) / 1e6:.0f}" for pattern in ("log/**/*", "checkpoints/**/*", "history.sqlite*"))
    print(f"| {minutes.stop} | {cost:.0f} | {node.resident() / 1e6:.0f} | {node.file_count()} | {disk} |", file=sys.stderr, flush=True)


def check(trial: Trial, players: Players) -> None:
    node, ordered = trial.node, sorted(players.scores)
    for first in range(1, len(ordered) + 1, 1000):
        page = node.api.ask(f"{BOARD}/top?limit=1000&from_rank={first}")
        expect("members", page["total"], len(ordered))
        for entry in page["entries"]:
            expect(entry["user"], entry["score"], players.scores[int(entry["user"].removeprefix("player-"))])
            expect(f"score at rank {entry['rank']}", entry["score"], ordered[-entry["rank"]])
    node.await_history()
    expect("scores in the history", node.counted_scores(), players.update_count)
