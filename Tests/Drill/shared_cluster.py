"""Three nodes with three NATS servers, Postgres, a backup and players, all on 127.0.0.1."""

import argparse
import contextlib
import http.client
import json
import random
import subprocess
import threading
import urllib.request
from collections.abc import Sequence
from pathlib import Path

import launch
from laureld import PROGRAMS, REPOSITORY
from ports import free_port
from watching import fetch

BOARDS = [f"race-{number}" for number in range(24)]
NODES = ("node-1", "node-2", "node-3")


def post(address: str, key: str, path: str, body: object, once: str | None = None) -> None:
    headers = {"X-Api-Key": key, "Content-Type": "application/json"} | ({"Idempotency-Key": once} if once else {})
    fetch(urllib.request.Request(f"http://{address}/v1/{path}", json.dumps(body).encode(), headers))


class SharedCluster(launch.Cluster):
    """Processes are named like node-2 and nats-1. A node's `settings`, `variables` and `programs` apply from its next start."""

    def __init__(self, folder: Path, stack: contextlib.ExitStack, settings: Sequence[str] = ()) -> None:
        port = free_port(range(11))
        super().__init__(argparse.Namespace(
            directory=folder, nodes=3, shards=8, weights=None, nats_server=str(REPOSITORY / ".build-nats/nats-server"),
            http=port, redis=port + 3, telemetry=port + 6, admin=port + 9))
        self.folder, self.admin, self.database = folder, f"127.0.0.1:{port + 9}", port + 10
        self.database_url = f"postgres://postgres@127.0.0.1:{self.database}/postgres?sslmode=disable"
        self.targets = [str(self.telemetry(index)) for index in range(3)]
        self.settings = {node: self.default_settings() | dict(each.split("=", 1) for each in settings) for node in NODES}
        self.variables = {node: dict[str, str]() for node in NODES}
        self.programs = dict.fromkeys(NODES, PROGRAMS / "laureld")
        self.postgres("init", "-o", "--auth=trust --encoding=UTF8 --no-sync")
        stack.callback(self.postgres, "stop", "-m", "immediate")
        self.start_database()
        subprocess.run(["openssl", "ecparam", "-genkey", "-noout", "-name", "prime256v1", "-out", folder / "key.pem"], check=True)
        self.certify(days=90)
        stack.callback(lambda: self.kill(*self.processes))
        self.run()
        self.key = (folder / "node-1/admin.key").read_text().strip()
        self.is_over = threading.Event()
        stack.callback(self.is_over.set)
        for board in BOARDS:
            self.post("leaderboards", {"id": board})
            threading.Thread(target=self.play, args=[board], daemon=True).start()

    def default_settings(self) -> dict[str, object]:
        return {
            "control": self.database_url,
            "history": self.database_url,
            "backup": self.folder / "backup",
            "backup-verify-interval": "20s",
            "checkpoint-seconds": 3,
            "cluster-log-groups": 1,
            "cluster-log-bytes": 16 << 20,
            "cluster-cleartext": "false",
            "cluster-certificate": self.folder / "certificate.pem",
            "cluster-authority": self.folder / "certificate.pem",
            "cluster-certificate-key": self.folder / "key.pem",
        }

    def own_settings(self, index: int) -> dict[str, str]:
        return super().own_settings(index) | {key: str(value) for key, value in self.settings[NODES[index]].items()}

    def program(self, index: int) -> str:
        return str(self.programs[NODES[index]])

    def start(self, name: str, command: list[str], environment: dict[str, str]) -> None:
        # A write beyond the file size limit should fail, not end the process.
        super().start(name, ["env", "--ignore-signal=XFSZ", *command], environment | self.variables.get(name, {}))

    def kill(self, *names: str) -> None:
        for name in names:
            self.processes[name].kill()
        for name in names:
            self.processes[name].wait()

    def restart(self, *names: str) -> None:
        """One after the other, stops each process if it runs and starts it. Waits until a node is ready."""
        for name in names:
            self.processes[name].terminate()
            self.processes[name].wait(120)
            self.start_again(name)
            if name in NODES:
                self.wait_for_node(NODES.index(name))

    def postgres(self, *arguments: str) -> None:
        control = max(Path("/usr/lib/postgresql").glob("*/bin/pg_ctl"))
        subprocess.run([control, "-s", "-D", "postgres", *arguments], cwd=self.folder, user="postgres", check=arguments[0] != "stop")

    def start_database(self) -> None:
        self.postgres("start", "-l", "postgres.log", "-o", f"-h 127.0.0.1 -p {self.database} -k {self.folder}")

    def certify(self, days: int) -> None:
        command = f"openssl req -x509 -key key.pem -subj /CN=drill -days {days} -out certificate.pem"
        subprocess.run(command.split(), cwd=self.folder, check=True)

    def post(self, path: str, body: object, once: str | None = None) -> None:
        post(f"127.0.0.1:{self.http_port(0)}", self.key, path, body, once)

    def play(self, board: str) -> None:
        score = 0
        while not self.is_over.wait(random.uniform(0.5, 1)):
            with contextlib.suppress(OSError, http.client.HTTPException):
                self.post("scores/update", {"leaderboard": board, "user": "ann", "score": (score := score + 1)})

    def has_logged(self, node: str, words: str) -> bool:
        return words in (self.folder / f"logs/{node}.log").read_text(errors="replace")
