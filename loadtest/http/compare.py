"""Single durable scores and ranks over HTTP, beside Node in front of Redis, and beside a bare handler.

    compare.py LAURELD BARE_HANDLER [--runs 5] [--seconds 3] [--connections 64] [--users 100000] [--directory /tmp/laurel-http]

Node answers with two commands to a Redis that syncs before it replies (`appendfsync always`). The bare handler answers each
request with the same bytes. All take turns in one run, `wrk -t1` drives them, and only their ratios say something: clients
and servers share the machine's cores. Prints a Markdown table.
"""

import argparse
import contextlib
import http.client
import json
import os
import re
import shutil
import socket
import statistics
import subprocess
from collections.abc import Iterator
from pathlib import Path

from laureld import Laureld, on_free_ports
from ports import free_port
from probes import listens
from waiting import eventually

HERE = Path(__file__).resolve().parent


def run_wrk(port: int, script: str, connections: int, seconds: int, environment: dict[str, str]) -> str:
    output = subprocess.run(
        ["wrk", "-t1", f"-c{connections}", f"-d{seconds}s", "--latency", "-s", str(HERE / script),
         f"http://127.0.0.1:{port}/v1/scores/update"],
        env={**os.environ, **environment}, capture_output=True, text=True, timeout=seconds + 30, check=True).stdout
    if "Non-2xx" in output:
        raise SystemExit(output)
    return output


def wrk(port: int, script: str, connections: int, seconds: int, environment: dict[str, str]) -> float:
    """Returns the number of requests a second."""
    rate = re.search(r"Requests/sec:\s*([\d.]+)", run_wrk(port, script, connections, seconds, environment))
    return float(rate[1]) if rate else 0


@contextlib.contextmanager
def server(port: int, *command: str | Path) -> Iterator[int]:
    """Runs a server until the end of the block. Its port is open when the block begins."""
    process = subprocess.Popen([str(word) for word in command], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    try:
        eventually(lambda: listens(port), f"{command[0]} listens", seconds=20)
        yield port
    finally:
        process.terminate()
        try:
            process.wait(timeout=60)
        except subprocess.TimeoutExpired:
            process.kill()


class Load:
    """Requests of one kind to one server, a run in each turn."""

    def __init__(self, port: int, script: str, connections: int = 64, each: int = 1) -> None:
        self.port, self.script, self.connections, self.each = port, script, connections, each
        self.rates: list[float] = []
        self.slowest: list[float] = []

    def run(self, seconds: int, environment: dict[str, str]) -> None:
        output = run_wrk(self.port, self.script, self.connections, seconds, environment)
        rate = re.search(r"Requests/sec:\s*([\d.]+)", output)
        slowest = re.search(r"99%\s*([\d.]+)(us|ms|s)", output)
        if not rate or not slowest:
            raise SystemExit(output)
        self.rates.append(self.each * float(rate[1]))
        self.slowest.append(float(slowest[1]) * {"us": 0.001, "ms": 1, "s": 1000}[slowest[2]])

    def text(self) -> str:
        return f"{statistics.median(self.rates) / 1000:.1f}k/s, p99 {statistics.median(self.slowest):.1f} ms"

    def beside(self, other: "Load") -> str:
        ratios = [mine / theirs for mine, theirs in zip(self.rates, other.rates)]
        return f"**{statistics.median(ratios):.2f}** ({min(ratios):.2f} to {max(ratios):.2f})"


def request(port: int, key: str, path: str, body: str, kind: str = "application/json") -> None:
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=600)
    connection.request("POST", path, body.encode(), {"X-Api-Key": key, "Content-Type": kind})
    answer = connection.getresponse()
    text = answer.read().decode()
    if answer.status not in (200, 201):
        raise SystemExit(text)


def enter_all(laurel: int, key: str, redis: int, users: int) -> None:
    """Every user has an entry before ranks are asked."""
    names = [f"player-{number:08d}" for number in range(1, users + 1)]
    column = {"name": "score", "type": "integer", "order": "desc", "operator": "best"}
    request(laurel, key, "/v1/leaderboards", json.dumps({"id": "bench", "columns": [column]}))
    lines = "".join(f'{{"leaderboard":"bench","user":"{name}","score":0}}\n' for name in names)
    request(laurel, key, "/v1/scores/bulk", lines, "application/x-ndjson")
    words = ["ZADD", "bench"] + [word for name in names for word in ("0", name)]
    with socket.create_connection(("127.0.0.1", redis), timeout=600) as connection:
        text = "".join(f"${len(word)}\r\n{word}\r\n" for word in words)
        connection.sendall(f"*{len(words)}\r\n{text}".encode())
        if not connection.recv(100).startswith(b":"):
            raise SystemExit("Redis refused the entries")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("laureld", type=Path)
    parser.add_argument("bare_handler", type=Path)
    parser.add_argument("--runs", type=int, default=5)
    parser.add_argument("--seconds", type=int, default=3)
    parser.add_argument("--connections", type=int, default=64)
    parser.add_argument("--users", type=int, default=100_000)
    parser.add_argument("--directory", type=Path, default=Path("/tmp/laurel-http"))
    options = parser.parse_args()
    directory: Path = options.directory
    shutil.rmtree(directory, ignore_errors=True)
    (directory / "redis").mkdir(parents=True)
    with contextlib.ExitStack() as servers:
        def start(*command: str | Path) -> int:
            port = free_port()
            words = [str(word).replace("{port}", str(port)) for word in command]
            return servers.enter_context(server(port, *words))

        redis = start(
            "redis-server", "--port", "{port}", "--bind", "127.0.0.1", "--save", "", "--dir", directory / "redis",
            "--appendonly", "yes", "--appendfsync", "always")
        node = start("node", HERE / "node-redis.mjs", "{port}", str(redis))
        laureld = servers.enter_context(Laureld(Path.cwd(), *on_free_ports("http"), data=directory / "laurel", program=[options.laureld]))
        laurel, key = laureld.port(), laureld.secret("admin.key")
        bare = start(options.bare_handler, "{port}")
        enter_all(laurel, key, redis, options.users)
        environment = {"LAUREL_KEY": key, "LAUREL_USERS": str(options.users)}
        kinds = {"one durable score": "single.lua", "one rank": "rank.lua"}
        rows = {
            kind: (Load(laurel, script, options.connections), Load(node, script, options.connections))
            for kind, script in kinds.items()
        }
        limit = Load(bare, "single.lua", options.connections)
        batches = Load(laurel, "batch100.lua", 16, each=100)
        for _ in range(options.runs):
            for load in [load for pair in rows.values() for load in pair] + [limit, batches]:
                load.run(options.seconds, environment)
    shutil.rmtree(directory, ignore_errors=True)
    print(f"| {options.connections} connections | Laurel | Node in front of Redis | ratio |")
    print("|---|---|---|---|")
    for kind, (mine, theirs) in rows.items():
        print(f"| {kind} | {mine.text()} | {theirs.text()} | {mine.beside(theirs)} |")
    mine = rows["one durable score"][0]
    print(f"\nA bare handler: {limit.text()}; one durable score beside it: {mine.beside(limit)}")
    print(f"Batches of 100 durable scores, 16 connections: {batches.text()}")


if __name__ == "__main__":
    main()
