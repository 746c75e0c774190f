#!/usr/bin/env python3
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
import http.client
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

from compare import HERE, free_port, wait_until_up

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


def call(port: int, method: str, path: str, credential: str, body: object) -> None:
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=30)) as connection:
        connection.request(method, path, json.dumps(body), {"Authorization": f"Bearer {credential}", "Content-Type": "application/json"})
        if (response := connection.getresponse()).status >= 300:
            raise SystemExit(f"{method} {path}: {response.read().decode()}")


class Node:
    """A laureld with both leaderboards, which ends with `stack`."""

    def __init__(self, program: Path, data: Path, settings: list[str], stack: contextlib.ExitStack) -> None:
        self.program, self.port, admin = program, free_port(), free_port()
        settings = [f"data-dir={data}", f"http=127.0.0.1:{self.port}", f"admin=127.0.0.1:{admin}", "history=off", *settings]
        self.process = stack.enter_context(subprocess.Popen(
            [program.resolve(), *(f"--set={each}" for each in settings)], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
        stack.callback(self.process.terminate)
        wait_until_up(self.port, "/readyz")
        self.key = (data / "admin.key").read_text().strip()
        keys = [{"id": "game", "algorithm": "HS256", "material": base64.b64encode(SECRET).decode()}]
        call(admin, "PATCH", "/admin/v1/projects/default/settings", (data / "operator.key").read_text().strip(),
             {"player_tokens": {"keys": keys}})
        for board, periods in (("plain", ()), ("game", ("week", "day"))):
            windows = [{"name": each, "every": each} for each in periods]
            call(self.port, "POST", "/v1/leaderboards", self.key, {"id": board, "windows": windows})

    def processor_seconds(self) -> float:
        user, system = Path(f"/proc/{self.process.pid}/stat").read_text().rpartition(")")[2].split()[11:13]
        return (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")

    def measure(self, seconds: int, *arguments: str | Path) -> tuple[float, float]:
        """Returns scores a second, and microseconds of processor time for each."""
        before = self.processor_seconds()
        output = subprocess.check_output(
            ["wrk", "-t1", "-c64", f"-d{seconds}s", "-s", HERE / "device.lua", f"http://127.0.0.1:{self.port}/v1/scores/update", "--",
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
        results: dict[Node, list[tuple[float, ...]]] = {
            Node(program, Path(folder, str(index)), options.set, stack): [] for index, program in enumerate(options.programs)}
        for run in map(str, range(options.runs)):
            for node, rows in results.items():
                rows.append(node.measure(options.seconds, players, run, node.key) + node.measure(options.seconds, players, run))
    print("| program | plain scores/s | µs each | device scores/s | µs each | ratio of the times |\n|---|--:|--:|--:|--:|--:|")
    for node, rows in results.items():
        plain_rate, plain, device_rate, device = (statistics.median(column) for column in zip(*rows))
        print(f"| {node.program} | {plain_rate:,.0f} | {plain:.1f} | {device_rate:,.0f} | {device:.1f} | {device / plain:.2f} |")


if __name__ == "__main__":
    main()
