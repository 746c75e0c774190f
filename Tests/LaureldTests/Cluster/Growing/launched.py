"""A cluster of cluster/launch.py as its operator and its clients see it. Everything is on this machine."""

import contextlib
import json
import pathlib
import subprocess
import sys
import urllib.error
import urllib.request
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from ports import free_port
from waiting import eventually

LAUNCH = pathlib.Path(__file__).parents[4] / "cluster/launch.py"
POINTS = [{"name": "points", "type": "integer", "operator": "sum"}]


def ask(port: int, key: str, method: str, path: str, body: object = None, request_key: str = "") -> Any:
    """Repeats a request for which the cluster has no answer yet."""
    headers = {"X-Api-Key": key, "Content-Type": "application/json", **({"Idempotency-Key": request_key} if request_key else {})}
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(f"http://127.0.0.1:{port}/v1/{path}", data, headers, method=method)
    refusals: list[str] = []

    def attempt() -> bytes | None:
        try:
            with urllib.request.urlopen(request, timeout=60) as answer:
                return bytes(answer.read()) or b"null"
        except urllib.error.HTTPError as problem:
            refusals.append(f"{path}: {problem.read()!r}")
            assert problem.code in (503, 507), refusals[-1]
            return None

    return json.loads(eventually(attempt, lambda: refusals[-1]))


class Launched:
    def __init__(self, programs: pathlib.Path, nats: str, directory: pathlib.Path) -> None:
        self.programs, self.nats, self.directory = programs, nats, directory
        self.http = free_port([*range(10), *range(100, 110)])
        self.redis, self.admin = self.http + 4, self.http + 8
        self.laureld = programs / "laureld"
        self.launch = [sys.executable, str(LAUNCH), f"--directory={directory}"]
        self.said = ""

    @contextlib.contextmanager
    def running(self, *options: str) -> Iterator[None]:
        ports = [f"--http={self.http}", f"--redis={self.redis}", f"--admin={self.admin}"]
        with subprocess.Popen([*self.launch, self.laureld, self.nats, *ports, *options], stdout=subprocess.PIPE, text=True) as launcher:
            try:
                while "ready." not in self.said:
                    line = launcher.stdout.readline() if launcher.stdout else ""
                    assert line, "the cluster doesn't start"
                    self.said += line
                self.first = min(self.directory.glob("**/node-1"))
                self.key = (self.first / "admin.key").read_text().strip()
                yield
            except BaseException:
                for log in self.directory.glob("**/node-*.log"):
                    print(log.name, *log.read_text().splitlines()[-12:], sep="\n")
                raise
            finally:
                self.said = ""
                launcher.terminate()

    def ask(self, node: int, method: str, path: str, body: object = None, request_key: str = "") -> Any:
        return ask(self.http + node, self.key, method, path, body, request_key)

    def add(self, node: int, board: str, user: str, request_key: str, **more: object) -> Any:
        return self.ask(node, "POST", "scores/update", {"leaderboard": board, "user": user, "score": 1, **more}, request_key)["score"]

    def try_laurel(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        environment = {"LAUREL_ADMIN": f"http://127.0.0.1:{self.admin}", "LAUREL_TOKEN": f"@{self.first}/operator.key"}
        return subprocess.run(
            [self.programs / "laurel", *arguments], check=False, env=environment, cwd=self.directory, capture_output=True, text=True)

    def laurel(self, *arguments: str) -> str:
        done = self.try_laurel(*arguments)
        assert done.returncode == 0, f"{arguments}: {done.stdout}{done.stderr}"
        return done.stdout

    def wait_until_well(self) -> None:
        eventually(lambda: self.try_laurel("cluster", "status").returncode == 0, "the cluster is well")


@contextlib.contextmanager
def meanwhile(*clients: Callable[[int], None]) -> Iterator[None]:
    """Calls each client with 1, 2, 3… before, during and after the block."""
    is_over = False

    def play(client: Callable[[int], None]) -> None:
        turn = 2
        while not is_over:
            client(turn)
            turn += 1
        client(turn)

    for client in clients:
        client(1)
    with ThreadPoolExecutor(len(clients)) as threads:
        results = threads.map(play, clients)
        try:
            yield
        finally:
            is_over = True
        list(results)
