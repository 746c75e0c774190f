"""What a cluster reaches on one machine: three log servers and three nodes, beside one node by itself.

    measure.py LAURELD NATS_SERVER LAUREL_LOAD [--runs 3] [--seconds 6] [--moves 100] [--directory /tmp/laurel-cluster-figures]

- **idle**: one durable write at a time over HTTP, 50 a second, to the board's owner in a cluster that does nothing else, and to a node by
  itself.
- **updates**: pipelines of 500 durable ZADDs on 16 connections to each of three nodes, 96 boards over 64 shards.
- **forwarding**: one board; its owner is asked directly, and through a node that owns nothing (weight 0), in turns. Then again with the
  owner on a core of its own, and the other node with the load on another, as if each node had a machine.
- **handover**: one shard, moved from node to node, while four clients write to it without a pause by way of all nodes. The gap of a
  move is the longest time in which nothing was acknowledged.
- **division**: 64 shards into 256, with one leaderboard of --members and as many in sets of 200.
- **dedication**: a tenant with the same data moves from two shared nodes to two dedicated ones, and back.

Everything shares the machine's cores and its one disk, load included. Medians of the runs. Prints a Markdown table.
"""

import argparse
import contextlib
import hashlib
import http.client
import itertools
import json
import math
import os
import shutil
import signal
import socket
import statistics
import subprocess
import sys
import threading
import time
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from laureld import REPOSITORY, Document, Laureld, on_free_ports
from ports import free_port
from waiting import eventually

ALL_CORES = os.sched_getaffinity(0)

SCENARIO = """
name: {name}
about: a row of the cluster's figures
boards: {boards}
members: 10000
preload: {preload}
mix: {mix}
arrivals: {arrivals}
connections: {connections}
pipeline: {pipeline}
duration: {seconds}
seed: {seed}
"""


class Cluster:
    """Started by cluster/launch.py, which says when it is ready."""

    def __init__(self, options: argparse.Namespace, nodes: int, weights: str = "", shards: int = 64, dedicated: int = 0) -> None:
        self.directory = os.path.join(options.directory, "cluster")
        shutil.rmtree(self.directory, ignore_errors=True)
        self.http, self.redis = free_port(range(nodes)), free_port(range(nodes))
        command = [
            sys.executable, str(REPOSITORY / "cluster/launch.py"), options.laureld, options.nats_server,
            "--nodes", str(nodes), "--directory", self.directory, "--http", str(self.http), "--redis", str(self.redis),
            "--admin", str(free_port()), "--shards", str(shards), "--dedicated", str(dedicated)]
        self.admin = int(command[command.index("--admin") + 1])
        if weights:
            command += ["--weights", weights]
        self.process = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
        assert self.process.stdout
        self.lines: list[str] = []
        for line in self.process.stdout:
            self.lines.append(line)
            if "is ready" in line:
                break
        else:
            raise SystemExit("the cluster did not start")
        self.key = os.path.join(self.directory, "node-1", "admin.key")
        with open(os.path.join(self.directory, "node-1", "operator.key")) as file:
            self.token = file.read().strip()
        eventually(lambda: all(each["state"] == "owned" and each["owner"] == each["target"] for each in self.ask("GET", "shards")["items"]),
                   "every shard is where it should be", seconds=60)

    def ask(self, method: str, path: str, body: object = None) -> Any:
        """A request to the admin API, which must succeed."""
        connection = http.client.HTTPConnection("127.0.0.1", self.admin, timeout=30)
        connection.request(method, "/admin/v1/" + path, body=json.dumps(body) if body is not None else None,
                           headers={"Authorization": "Bearer " + self.token, "Content-Type": "application/json"})
        answer = connection.getresponse()
        text = answer.read()
        connection.close()
        if answer.status >= 300:
            raise SystemExit(f"{method} {path}: {answer.status} {text.decode()}")
        return json.loads(text)

    def move_shard(self, target: str) -> float:
        """Hands the first shard over. Returns the time at which the target was prepared."""
        eventually(lambda: self.ask("POST", "shards/0/move", {"to": target})["orders"][0]["state"] != "preparing",
                   "the target follows", seconds=60, steady=True)
        prepared = time.monotonic()
        eventually(lambda: self.ask("GET", "shards/0")["owner"] == target, "the shard is handed over", seconds=60, steady=True)
        return prepared

    def pin(self) -> bool:
        """Gives the first node a core of its own, and the second another with the load. False on a machine with one."""
        cores = sorted(ALL_CORES)
        if len(cores) < 2:
            return False
        for index in (0, 1):
            (line,) = (line for line in self.lines if line.startswith(f"node-{index + 1}:"))
            for thread in os.listdir(f"/proc/{int(line.rsplit('pid ', 1)[1])}/task"):
                os.sched_setaffinity(int(thread), {cores[index]})
        os.sched_setaffinity(0, {cores[1]})
        return True

    def stop(self) -> None:
        self.process.send_signal(signal.SIGTERM)
        try:
            self.process.wait(timeout=120)
        except subprocess.TimeoutExpired:
            self.process.kill()


class Place(NamedTuple):
    """Nodes on consecutive ports, and the file with their key."""

    nodes: int
    http: int
    redis: int
    key: str


@contextlib.contextmanager
def one_node(options: argparse.Namespace) -> Iterator[Place]:
    with Laureld(Path.cwd(), *on_free_ports("http", "redis"), data=Path(options.directory, "node"), program=[options.laureld]) as node:
        yield Place(1, node.port(), node.port("redis"), str(node.data / "admin.key"))
        node.stop()


@contextlib.contextmanager
def three_nodes(options: argparse.Namespace) -> Iterator[Place]:
    cluster = Cluster(options, 3)
    try:
        yield Place(3, cluster.http, cluster.redis, cluster.key)
    finally:
        cluster.stop()


class Load:
    """Runs of laurel-load."""

    def __init__(self, options: argparse.Namespace) -> None:
        self.options = options
        self.number = 0

    def run(self, target: str, key: str, name: str, *, flags: Sequence[str] = (), **scenario: Any) -> Document:
        self.number += 1
        path = os.path.join(self.options.directory, f"run-{self.number}")
        with open(path + ".yaml", "w") as file:
            # With equal seeds, most updates would repeat a member's score and never reach the log.
            values = {"name": name, "seed": self.number, "boards": 1, "mix": "{update: 1}", "arrivals": "closed", "connections": 1,
                      "preload": 0, "pipeline": 1, "seconds": self.options.seconds, **scenario}
            file.write(SCENARIO.format(**values) + (f"rate: {scenario['rate']}\n" if "rate" in scenario else ""))
        command = [self.options.laurel_load, "run", path + ".yaml", "--target", target, "--key", "@" + key, "--report", path, *flags]
        done = subprocess.run(command, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True, timeout=300, check=False)
        if done.returncode != 0:
            raise SystemExit(done.stderr)
        with open(path + ".json") as file:
            report = json.load(file)
        result: Document = report.get("result", report)
        if result["all"]["failed"]:
            raise SystemExit(f"{path}: {result['all']['failed']} failed: {result['errors']}")
        return result


def idle(place: Place, load: Load, name: str) -> tuple[float, float]:
    """Microseconds of one write at a time, half of them and 99 of 100: at the board's owner, which is the fastest of the nodes."""
    results = [load.run(f"http://127.0.0.1:{place.http + index}", place.key, name, arrivals="constant", rate=50)
               for index in range(place.nodes)]
    return min((result["all"]["latency"]["p50"], result["all"]["latency"]["p99"]) for result in results)


def updates(place: Place, load: Load, name: str) -> float:
    """Updates a second to all nodes at once."""
    first, *others = (f"redis://127.0.0.1:{place.redis + index}" for index in range(place.nodes))
    # A repeated request often changes nothing, and then isn't a durable update.
    flags = [f"--distinct={min(load.options.seconds, 20) * 1_000_000}", *(f"--node={other}" for other in others)]
    return float(load.run(first, place.key, name, flags=flags, boards=96, connections=16 * place.nodes, pipeline=500)["all"]["perSecond"])


def place_figures(place: Place, load: Load, options: argparse.Namespace) -> dict[str, float]:
    """Medians of one node, or of the cluster."""
    figures = {}
    if options.only != "updates":
        runs = [idle(place, load, "idle") for _ in range(options.runs)]
        for index, name in enumerate(("p50", "p99")):
            figures[f"a durable write at a time, {name}, ms"] = statistics.median(run[index] for run in runs) / 1000
    if options.only != "idle":
        figures["durable updates a second, pipelines"] = statistics.median(
            updates(place, load, "updates") for _ in range(options.runs))
    return figures


def forwarding(cluster: Cluster, load: Load, runs: int) -> dict[str, list[float]]:
    """For each kind of load: requests a second at the owner, and through a node that owns nothing."""
    # The members that the first reads find are there for the others.
    kinds: dict[str, tuple[str, Document]] = {
        "HTTP, one write at a time on each of 64 connections": ("http", {"connections": 64}),
        "HTTP, one read at a time on each of 64 connections": ("http", {"connections": 64, "mix": "{rank: 1}", "preload": 10000}),
        "Redis, pipelines of 500 writes on 8 connections": ("redis", {"connections": 8, "pipeline": 500}),
        "Redis, pipelines of 64 reads on 8 connections": ("redis", {"connections": 8, "pipeline": 64, "mix": "{rank: 1}"}),
    }
    rows = {}
    for kind, (wire, scenario) in kinds.items():
        turns: tuple[list[float], ...] = ([], [])
        for _ in range(runs):
            for index, rates in enumerate(turns):
                port = (cluster.http if wire == "http" else cluster.redis) + index
                result = load.run(f"{wire}://127.0.0.1:{port}", cluster.key, "forwarding", **scenario)
                rates.append(result["all"]["perSecond"])
        rows[kind] = [statistics.median(rates) for rates in turns]
    return rows


class Writers:
    """Clients that write to one leaderboard, one request after the other, each by way of another node."""

    def __init__(self, cluster: Cluster, ports: list[int], board: str) -> None:
        with open(cluster.key) as file:
            self.headers = {"X-Api-Key": file.read().strip(), "Content-Type": "application/json"}
        self.board, self.is_over = board, False
        self.ends: list[float] = []
        self.problems: list[str] = []
        self.members = 0  # If set, the writes are spread over this many.
        self.send(http.client.HTTPConnection("127.0.0.1", ports[0], timeout=30), "/v1/leaderboards", {
            "id": board, "columns": [{"name": "points", "type": "integer", "operator": "sum"}]})
        self.threads = [threading.Thread(target=self.write, args=(port, number)) for number, port in enumerate(ports)]
        for thread in self.threads:
            thread.start()

    def send(self, connection: http.client.HTTPConnection, path: str, body: object) -> bool:
        connection.request("POST", path, body=json.dumps(body), headers=self.headers)
        answer = connection.getresponse()
        text = answer.read()
        if answer.status >= 300:
            self.problems.append(f"{answer.status} {text.decode()}")
        return answer.status < 300

    def write(self, port: int, number: int) -> None:
        connection = http.client.HTTPConnection("127.0.0.1", port, timeout=30)
        while not self.is_over:
            user = f"player-{len(self.ends) * 7919 % self.members}" if self.members else f"u{number}"
            if self.send(connection, "/v1/scores/update", {"leaderboard": self.board, "user": user, "score": 1}):
                self.ends.append(time.monotonic())

    def longest_gap(self, since: float) -> float:
        """Milliseconds."""
        ends = sorted(end for end in self.ends if end >= since)
        return max((later - end for end, later in itertools.pairwise(ends)), default=0) * 1000

    def stop(self) -> None:
        self.is_over = True
        for thread in self.threads:
            thread.join()


def hand_overs(cluster: Cluster, count: int) -> tuple[list[float], list[float]]:
    """For each move, and for each pause between two: the longest time in which nothing was acknowledged."""
    writers = Writers(cluster, [cluster.http + number % 3 for number in range(4)], "handover")
    nodes = [node["id"] for node in cluster.ask("GET", "nodes")["items"]]
    moved, quiet = [], []
    try:
        for _ in range(count):
            began = time.monotonic()
            time.sleep(0.5)
            quiet.append(writers.longest_gap(began))
            owner = cluster.ask("GET", "shards/0")["owner"]
            target = nodes[(nodes.index(owner) + 1) % len(nodes)]
            began = cluster.move_shard(target) - 0.2
            time.sleep(0.3)
            moved.append(writers.longest_gap(began))
    finally:
        writers.stop()
    if writers.problems:
        raise SystemExit(f"{len(writers.problems)} writes failed, first with {writers.problems[0]}")
    return moved, quiet


def relocation(cluster: Cluster, members: int, orders: Mapping[str, tuple[str, str, object]]) -> None:
    """Gives each order in turn, while clients write to a small leaderboard and to a large one. Both leave their shards."""
    small, large = (Writers(cluster, [cluster.http + number for number in range(3)], board) for board in leaving_boards())
    try:
        with socket.create_connection(("127.0.0.1", cluster.redis)) as connection, connection.makefile() as replies:
            commands = [f"AUTH {small.headers['X-Api-Key']}", *(
                    f"ZADD {key} " + " ".join(f"{number * 7919 % 10**6} player-{number}" for number in range(start, start + 200))
                    for start in range(0, members, 200) for key in (large.board, f"set-{start}"))]
            for batch in (commands[first:first + 500] for first in range(0, len(commands), 500)):
                connection.sendall("".join(f"{command}\r\n" for command in batch).encode())
                for _ in batch:
                    assert (reply := replies.readline())[0] != "-", reply
        large.members = members
        began = time.monotonic()
        time.sleep(5)
        print(f"\nBefore: at most {max(small.longest_gap(began), large.longest_gap(began)):.0f} ms without a write")
        for title, order in orders.items():
            began = time.monotonic()
            while not cluster.ask(*order)["done"]:
                time.sleep(0.5)
            print(f"\n{title} after {time.monotonic() - began:.0f} s")
            time.sleep(2)  # The last pause counts only once it has ended.
            for size, writers in ((3, small), (members, large)):
                print(f"{size} members: at most {writers.longest_gap(began):.0f} ms without a write, {len(writers.problems)} failed")
    finally:
        small.stop()
        large.stop()


def leaving_boards() -> list[str]:
    names = (f"board-{number}" for number in range(20))
    return [name for name in names if hashlib.sha256(f"default\0{name}".encode()).digest()[0] >= 64][:2]


def quantile(values: list[float], part: float) -> float:
    """The least that so large a part is not above."""
    return sorted(values)[math.ceil(part * len(values)) - 1]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("laureld")
    parser.add_argument("nats_server")
    parser.add_argument("laurel_load")
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--seconds", type=int, default=6)
    parser.add_argument("--directory", default="/tmp/laurel-cluster-figures")
    parser.add_argument("--moves", type=int, default=100)
    parser.add_argument("--only", choices=["idle", "updates", "forwarding", "handover", "division", "dedication"])
    parser.add_argument("--members", type=int, default=1_000_000)
    options = parser.parse_args()
    for name in ("laureld", "nats_server", "laurel_load"):
        setattr(options, name, os.path.abspath(getattr(options, name)))
    shutil.rmtree(options.directory, ignore_errors=True)
    os.makedirs(options.directory)
    load = Load(options)
    if options.only in (None, "idle", "updates"):
        # One after the other: what a node does behind a load, such as checkpoints, must not take from the next one.
        figures = []
        for running in (one_node, three_nodes):
            with running(options) as place:
                figures.append(place_figures(place, load, options))
        print("| figure | a node by itself | the cluster | ratio |\n|---|---|---|---|")
        for name in figures[0]:
            one, many = (figure[name] for figure in figures)
            digits = 0 if one > 1000 else 2
            print(f"| {name} | {one:,.{digits}f} | {many:,.{digits}f} | {many / one:.2f} |", flush=True)
    if options.only in (None, "forwarding"):
        for pinned in (False, True):
            cluster = Cluster(options, 2, weights="100,0")
            try:
                if pinned:
                    if not cluster.pin():
                        continue
                    print("\nThe owner has a core, the other node and the load have one:")
                print("\n| requests a second | at the owner | through another node | ratio |\n|---|---|---|---|")
                for kind, (owner, other) in forwarding(cluster, load, options.runs).items():
                    print(f"| {kind} | {owner:,.0f} | {other:,.0f} | {other / owner:.2f} |", flush=True)
            finally:
                cluster.stop()
                os.sched_setaffinity(0, ALL_CORES)
    if options.only in (None, "handover"):
        cluster = Cluster(options, 3, shards=1)
        try:
            moved, quiet = hand_overs(cluster, options.moves)
            print("\n| longest time without an acknowledged write | p50 | p99 | max |\n|---|---|---|---|")
            for name, gaps in ((f"around each of {len(moved)} hand-overs", moved), ("half a second without one", quiet)):
                print(f"| {name} | {quantile(gaps, 0.5):.0f} ms | {quantile(gaps, 0.99):.0f} ms | {max(gaps):.0f} ms |", flush=True)
        finally:
            cluster.stop()
    if options.only in (None, "division"):
        cluster = Cluster(options, 3)
        try:
            relocation(cluster, options.members, {"256 shards": ("POST", "shards/divide", {"to": 256})})
        finally:
            cluster.stop()
    if options.only in (None, "dedication"):
        cluster = Cluster(options, 4, dedicated=2)
        try:
            relocation(cluster, options.members,
                       {f"Pool {pool}": ("PUT", "tenants/default/pool", {"pool": pool}) for pool in ("dedicated", "none")})
        finally:
            cluster.stop()
    shutil.rmtree(options.directory, ignore_errors=True)


if __name__ == "__main__":
    main()
