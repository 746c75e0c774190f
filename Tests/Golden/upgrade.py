"""Brings a cluster from one version of Laurel to another, node by node, under writes, and compares what every node answers.

    Tests/Harness/python Tests/Golden/upgrade.py OLD_LAURELD LAURELD NATS_SERVER [--directory FOLDER]

Three nodes of the old version, with everything in them that a recording asks for. Each is exchanged in turn. In between all nodes take
scores and are asked for all rankings, and the copies of each shard are compared. Before the last one is exchanged the new ones are killed:
the old one must have everything, and go on. FOLDER/logs has what the nodes said.
"""

import argparse
import contextlib
import itertools
import re
import shutil
import signal
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import Any

import launch
from golden.asked.commands import commands
from golden.asked.scores import boards, scores, submissions, uploads
from golden.node import PATIENCE
from golden.steps import Player, Step
from ports import free_port
from waiting import eventually

BOARDS = [f"count-{number}" for number in range(24)]
SHARDS = 16


class Member:
    """A node of the cluster, as `Player` wants it. Only the first has an admin API."""

    def __init__(self, cluster: Any, index: int) -> None:
        self.data = Path(cluster.data(index))
        self.first = Path(cluster.data(0))
        options = cluster.options
        self.ports = {"http": options.http + index, "redis": options.redis + index, "admin": options.admin}

    def secret(self, name: str) -> str:
        return ((self.first if name == "operator.key" else self.data) / name).read_text().strip()


class Upgrade:
    def __init__(self, cluster: Any, old: str, new: str) -> None:
        self.cluster, self.old, self.new = cluster, old, new
        self.counts = dict.fromkeys(BOARDS, 0)
        self.problems: list[str] = []

    def ask(self, index: int, request: str, **more: Any) -> dict[str, Any]:
        kind = "admin" if more.pop("admin", False) else "http"
        headers = {"Authorization": "Bearer {{operator}}"} if kind == "admin" else {"X-Api-Key": "{{admin-key}}"}
        step: Step = {"title": request, kind: request, "headers": headers, **more}
        answer: dict[str, Any] = next(iter(Player(Member(self.cluster, index)).play([step])))["answer"]
        return answer

    def expect(self, what: str, holds: Callable[..., bool], *arguments: Any) -> None:
        """Asks until it holds."""
        def attempt() -> bool:
            with contextlib.suppress(OSError):
                return holds(*arguments)
            return False

        try:
            eventually(attempt, what, seconds=PATIENCE)
        except AssertionError as error:
            self.problems.append(str(error))

    def write(self, nodes: list[int]) -> None:
        """A point for each leaderboard by way of each node."""
        for node, board in itertools.product(nodes, BOARDS):
            body = {"leaderboard": board, "user": "ann", "score": 1}
            key = {"X-Api-Key": "{{admin-key}}", "Idempotency-Key": f"{board}-{self.counts[board]}"}
            self.expect(f"{board} takes a score from node {node + 1}", self.submit, node, body, key)
            self.counts[board] += 1

    def submit(self, node: int, body: dict[str, Any], headers: dict[str, str]) -> bool:
        step: Step = {"title": "submit", "http": "POST /v1/scores/update", "headers": headers, "json": body}
        return bool(next(iter(Player(Member(self.cluster, node)).play([step])))["answer"]["status"] == 200)

    def read(self, nodes: list[int]) -> None:
        """Every node answers with every point, and with the same rankings of everything else."""
        for node, board in itertools.product(nodes, BOARDS):
            self.expect(f"{board} has its {self.counts[board]} points at node {node + 1}", self.has_all, node, board)
        listed = [each["id"] for each in self.ask(nodes[-1], "GET /v1/leaderboards?limit=100")["json"]["leaderboards"]]
        for board in (each for each in listed if each not in BOARDS):
            answers = [self.ask(node, f"GET /v1/leaderboards/{board}/top?limit=1000&metadata=true") for node in nodes]
            # Older versions refuse some names of the Redis protocol, and have no JSON for infinite scores.
            tables = [answer["json"]["entries"] for answer in answers if "entries" in answer.get("json", {})]
            if any(table != tables[0] for table in tables):
                self.problems.append(f"{board} differs between nodes {nodes}")

    def has_all(self, node: int, board: str) -> bool:
        answer = self.ask(node, f"GET /v1/leaderboards/{board}/rank/ann")
        return bool(answer.get("json", {}).get("score") == self.counts[board])

    def compare_copies(self) -> None:
        self.expect("the cluster is well", lambda: self.ask(0, "GET /cluster", admin=True)["json"]["healthy"] is True)
        for shard in range(SHARDS):
            self.expect(f"copies of shard {shard} are the same", self.is_same, shard)

    def is_same(self, shard: int) -> bool:
        answer = self.ask(0, f"POST /shards/{shard}/verify", admin=True)
        return answer["status"] == 200 and answer["json"]["same"] is True

    def make(self, board: str) -> bool:
        column = {"name": "points", "type": "integer", "operator": "sum"}
        return self.ask(0, "POST /v1/leaderboards", json={"id": board, "columns": [column]})["status"] in (201, 409)

    def exchange(self, index: int, program: str) -> None:
        process = self.cluster.processes[f"node-{index + 1}"]
        process.send_signal(signal.SIGTERM)
        process.wait(timeout=PATIENCE)
        self.start(index, program)

    def start(self, index: int, program: str) -> None:
        self.cluster.options.laureld = program
        self.cluster.start_node(index)
        self.cluster.wait_for_node(index)

    def play(self) -> None:
        everybody = [0, 1, 2]
        for board in BOARDS:
            self.expect(f"{board} is made", self.make, board)
        for index in everybody:
            self.exchange(index, self.new)
            self.say(f"node {index + 1} is new")
            # Whatever the new version writes, the old ones read.
            player = Player(Member(self.cluster, index))
            for part in (boards, scores, submissions, uploads, commands):
                steps = [step for step in part() if "game-key" not in str(step) and step.get("on") != "c"]
                list(player.play(steps))
            self.clear()
            self.expect("names are set", self.sets_names)
            self.expect("catching up names an old node, or succeeds", self.catches_up, index < 2)
            self.write(everybody)
            self.read(everybody)
            self.compare_copies()
            if index == 1:
                self.leave_to_old()
        self.read(everybody)
        self.say("all are new")

    def clear(self) -> None:
        def is_accepted(action: str) -> bool:
            return bool(self.ask(0, f"POST /v1/leaderboards/{BOARDS[0]}/{action}")["status"] == 200)

        for action in ("clear", "undo-clear"):
            self.expect(f"{action} is accepted", is_accepted, action)

    def catches_up(self, is_mixed: bool) -> bool:
        answer = self.ask(0, "POST /catch-up", admin=True, json={"wait": 1 if is_mixed else 60})
        return bool("a version that can't catch up" in answer["json"].get("detail", "") if is_mixed else answer["status"] == 200)

    def sets_names(self) -> bool:
        players = [{"user": "will", "name": "威廉·史密斯"}, {"user": "wilma", "name": "Wilma"}]
        return bool(self.ask(0, "POST /v1/players", json={"players": players})["json"].get("results") == players)

    def leave_to_old(self) -> None:
        """Both new nodes crash. The one with the admin API is among them."""
        for index in (0, 1):
            self.cluster.processes[f"node-{index + 1}"].kill()
            self.cluster.processes[f"node-{index + 1}"].wait()
        self.read([2])
        self.write([2])
        self.say("the old node went on alone")
        for index in (0, 1):
            self.start(index, self.new)
        self.read([0, 1, 2])

    def say(self, what: str) -> None:
        print(f"{what}; {sum(self.counts.values())} points so far, {len(self.problems)} problems", flush=True)


def complaints(folder: Path) -> list[str]:
    """What nodes have said that nobody should read during an upgrade."""
    pattern = re.compile(r"newer version|quarantin|^\S+ (error|critical) |^error|fatal error", re.IGNORECASE)
    lines = ((file.stem, line) for file in sorted(folder.glob("node-*.log")) for line in file.read_text().splitlines())
    return [f"{name}: {line}" for name, line in lines if pattern.search(line)]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    for name in ("old_laureld", "laureld", "nats_server"):
        parser.add_argument(name, type=lambda text: str(Path(text).resolve()))
    parser.add_argument("--directory")
    options = parser.parse_args()
    directory = options.directory or tempfile.mkdtemp(prefix="laurel-upgrade-")
    base = free_port(range(21))
    cluster = launch.Cluster(
        argparse.Namespace(
            laureld=options.old_laureld, nats_server=options.nats_server, nodes=3, directory=directory, http=base, redis=base + 10,
            admin=base + 20, shards=SHARDS, weights=None, regions=None,
        )
    )  # fmt: skip
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    upgrade = Upgrade(cluster, options.old_laureld, options.laureld)
    try:
        cluster.run()
        upgrade.play()
    finally:
        cluster.stop()
    said = complaints(Path(directory) / "logs")
    print(*said[:50], *upgrade.problems, sep="\n")
    print(f"{len(upgrade.problems)} problems, {len(said)} complaints in {directory}/logs")
    if not upgrade.problems and not options.directory:
        shutil.rmtree(directory)
    return 1 if upgrade.problems else 0


if __name__ == "__main__":
    raise SystemExit(main())
