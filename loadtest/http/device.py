"""A node's processor time for a durable score from a player's device, beside a plain score.

    device.py LAURELD [LAURELD ...] [--runs 5] [--seconds 3] [--players 200000] [--set NAME=VALUE]

A plain score has an API key and enters one ranking. A device sends its player's token and an idempotency key to a leaderboard
with a weekly and a daily window. User IDs are UUIDs. The history is off, so that no work is deferred beyond a run. Programs and
kinds of score take turns under `wrk -t1 -c64`. Prints a Markdown table of medians.
"""

import argparse
import base64
import contextlib
import hmac
import json
import os
import random
import re
import statistics
import subprocess
import tempfile
import time
import uuid
from pathlib import Path

from client import Client
from compare import HERE
from laureld import Laureld, on_free_ports

SECRET = os.urandom(32)


def encoded(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def write_players(path: Path, count: int) -> None:
    numbers, header, expiry = random.Random(1), encoded(b'{"alg":"HS256","kid":"game"}'), int(time.time()) + 3600
    with path.open("w") as file:
        for _ in range(count):
            user = str(uuid.UUID(int=numbers.getrandbits(128), version=4))
            signed = f"{header}.{encoded(json.dumps({'sub': user, 'prj': 'default', 'exp': expiry}).encode())}"
            print(user, f"{signed}.{encoded(hmac.digest(SECRET, signed.encode(), 'sha256'))}", file=file)


class Game(Laureld):
    """A node with both leaderboards."""

    def __init__(self, program: Path, data: Path, settings: list[str]) -> None:
        super().__init__(Path.cwd(), *on_free_ports("http", "admin"), "history=off", *settings, data=data, program=[program.resolve()])
        self.program = program

    def prepare(self) -> None:
        self.key = self.secret("admin.key")
        keys = [{"id": "game", "algorithm": "HS256", "material": base64.b64encode(SECRET).decode()}]
        self.administer("PATCH", "/projects/default/settings", {"player_tokens": {"keys": keys}})
        with contextlib.closing(Client(self.port(), self.key)) as client:
            for board, periods in (("plain", ()), ("game", ("week", "day"))):
                windows = [{"name": each, "every": each} for each in periods]
                if "code" in (response := client.ask("POST /v1/leaderboards", {"id": board, "windows": windows})):
                    raise SystemExit(f"{board} can't be created: {response}")

    def processor_seconds(self) -> float:
        user, system = Path(f"/proc/{self.process.pid}/stat").read_text().rpartition(")")[2].split()[11:13]
        return (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")

    def measure(self, seconds: int, *arguments: str | Path) -> tuple[float, float]:
        """Returns scores a second, and microseconds of processor time for each."""
        before = self.processor_seconds()
        output = subprocess.check_output(
            ["wrk", "-t1", "-c64", f"-d{seconds}s", "-s", HERE / "device.lua", f"http://127.0.0.1:{self.port()}/v1/scores/update", "--",
             *arguments], text=True, timeout=seconds + 60)
        if "Non-2xx" in output or "Socket errors" in output:
            raise SystemExit(output)
        count = int(re.findall(r"(\d+) requests in", output)[0])
        return count / seconds, (self.processor_seconds() - before) * 1e6 / count


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs", nargs="+", type=Path, metavar="LAURELD")
    for name, default in (("--runs", 5), ("--seconds", 3), ("--players", 200_000)):
        parser.add_argument(name, type=int, default=default)
    parser.add_argument("--set", action="append", default=[], metavar="NAME=VALUE")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="laurel-device-") as folder, contextlib.ExitStack() as stack:
        write_players(players := Path(folder, "players"), options.players)
        results: dict[Game, list[tuple[float, ...]]] = {}
        for index, program in enumerate(options.programs):
            node = stack.enter_context(Game(program, Path(folder, str(index)), options.set))
            node.prepare()
            results[node] = []
        for run in map(str, range(options.runs)):
            for node, rows in results.items():
                rows.append(node.measure(options.seconds, players, run, node.key) + node.measure(options.seconds, players, run))
    print("| program | plain scores/s | µs each | device scores/s | µs each | ratio of the times |\n|---|--:|--:|--:|--:|--:|")
    for node, rows in results.items():
        plain_rate, plain, device_rate, device = (statistics.median(column) for column in zip(*rows))
        print(f"| {node.program} | {plain_rate:,.0f} | {plain:.1f} | {device_rate:,.0f} | {device:.1f} | {device / plain:.2f} |")


if __name__ == "__main__":
    main()
