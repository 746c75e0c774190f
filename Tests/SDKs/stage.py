"""Processes, and a real node behind the proxy."""

import base64
import contextlib
import hmac
import http.client
import json
import os
import queue
import shutil
import subprocess
import tempfile
import threading
import time
import unittest
from collections.abc import Callable
from pathlib import Path
from typing import Any, Self

from laureld import PATIENCE as PATIENCE
from laureld import PROGRAMS as PROGRAMS
from laureld import REPOSITORY as REPOSITORY
from laureld import SMALL_SEGMENTS, Laureld, on_free_ports
from proxy import Proxy

Document = dict[str, Any]
SECRET = "a-secret-of-at-least-32-characters"
SIGNING_KEYS = {"keys": [{"id": "k", "algorithm": "HS256", "material": base64.b64encode(SECRET.encode()).decode()}]}
SUM = {"columns": [{"type": "integer", "operator": "sum"}]}
BACKTRACER = Path(shutil.which("swift") or "/usr/bin/swift").resolve().parents[1] / "libexec/swift/linux/swift-backtrace"
# The environment of a node that writes a backtrace when it crashes, which takes some seconds.
BACKTRACES = {"SWIFT_BACKTRACE": f"enable=yes,color=no,interactive=no,threads=crashed,symbolicate=fast,swift-backtrace={BACKTRACER}"}
# Mono takes the encoding of its console from it.
os.environ["LC_ALL"] = "C.UTF-8"
# Node parses that file at every start, which triples the cost of hundreds of short runs.
os.environ.pop("NODE_EXTRA_CA_CERTS", None)


def run(*command: str | Path, **options: Any) -> str:
    done = subprocess.run(command, capture_output=True, text=True, timeout=900, check=False, **options)
    assert done.returncode == 0, f"{command} ended with {done.returncode}:\n{done.stdout[-3000:]}{done.stderr[-3000:]}"
    return str(done.stdout)


def eventually(find: Callable[[], Any], *, steady: bool = False) -> Any:
    """Asks less often as the wait grows. `steady` is for attempts that themselves bring the result about."""
    start = time.monotonic()
    while not (found := find()):
        waited = time.monotonic() - start
        assert waited < PATIENCE, "it never happened"
        time.sleep(0.02 if steady else min(0.02 + waited / 10, 0.15))
    return found


def token(user: str, seconds: int = 3600, project: str | None = "default", secret: str = SECRET, **more: str) -> str:
    def part(data: bytes) -> bytes:
        return base64.urlsafe_b64encode(data).rstrip(b"=")

    claims = {"sub": user, "exp": int(time.time()) + seconds, **more} | ({"prj": project} if project else {})
    signed = part(b'{"alg":"HS256","kid":"k"}') + b"." + part(json.dumps(claims).encode())
    return (signed + b"." + part(hmac.digest(secret.encode(), signed, "sha256"))).decode()


class Child:
    """A process whose lines can be waited for."""

    def __init__(self, *command: str | Path, **options: Any) -> None:
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0, **options)
        self.lines: queue.Queue[str] = queue.Queue()
        self.reader = threading.Thread(target=self.read, daemon=True)
        self.reader.start()

    def read(self) -> None:
        assert self.process.stdout
        with open(self.process.stdout.fileno(), encoding="utf-8", errors="replace", closefd=False) as output:
            for line in output:
                self.lines.put(line)
        self.lines.put("")

    def line(self, containing: str = "") -> str:
        while (line := self.lines.get(timeout=PATIENCE)).endswith("\n"):
            if containing in line:
                return line
        raise EOFError(f"{self.process.args!r} has ended with {self.process.wait()}")

    def send(self, line: str) -> None:
        assert self.process.stdin
        self.process.stdin.write(f"{line}\n".encode())

    def end(self) -> None:
        """Without input, it must end by itself."""
        assert self.process.stdin
        self.process.stdin.close()
        assert self.process.wait(PATIENCE) == 0

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        with self.process:
            self.process.kill()
            self.reader.join()


class Stage(unittest.TestCase):
    maxDiff = None

    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-sdks-")))
        settings = [*on_free_ports("http", "admin", "redis"), "shards=2", SMALL_SEGMENTS, "attachment-bytes=1048576"]
        node = self.laureld = self.enterContext(Laureld(self.folder, *settings))
        self.port, self.admin, self.redis = node.port(), f"http://127.0.0.1:{node.port('admin')}", node.port("redis")
        self.project, self.key = "default", node.secret("admin.key")
        self.environment = {**os.environ, "LAUREL_KEY": self.key, "LAUREL_TOKEN": token("ann")}
        self.configure(player_tokens=SIGNING_KEYS)
        eventually(lambda: "leaderboards" in self.ask("GET", "/v1/leaderboards", None, {"Authorization": f"Bearer {token('ann')}"}))
        self.renew_proxy()

    def renew_proxy(self) -> None:
        self.proxy = Proxy(self.port)
        self.addCleanup(self.proxy.close)

    def configure(self, **settings: object) -> None:
        self.assertNotIn("code", self.administer("PATCH", f"/projects/{self.project}/settings", settings))

    def administer(self, method: str, path: str, body: object = None) -> Any:
        operator = (self.folder / "laurel-data/operator.key").read_text().strip()
        with contextlib.closing(http.client.HTTPConnection(self.admin.removeprefix("http://"), timeout=PATIENCE)) as node:
            fields = {"Authorization": f"Bearer {operator}", "Content-Type": "application/json"}
            node.request(method, f"/admin/v1{path}", json.dumps(body) if body else None, fields)
            return json.loads(node.getresponse().read())

    def make_key(self, *scopes: str, **more: object) -> str:
        key = str(self.administer("POST", f"/projects/{self.project}/keys", {"name": "test", "scopes": scopes, **more})["key"])
        eventually(lambda: self.ask("GET", "/v1/leaderboards", None, {"Authorization": f"Bearer {key}"}).get("status") != 401)
        return key

    def enter_test_project(self) -> None:
        """From here on, keys and settings are those of a project whose clocks can be set."""
        self.project = self.administer("POST", "/tenants/default/projects", {"id": "lab", "name": "Lab", "environment": "test"})["id"]
        self.key = self.environment["LAUREL_KEY"] = self.make_key("read", "write", "admin")

    def ask(self, method: str, path: str, body: object = None, headers: dict[str, str] | None = None) -> Any:
        """Asks the node itself."""
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE)) as node:
            fields = {"Authorization": f"Bearer {self.key}", "Content-Type": "application/json", **(headers or {})}
            node.request(method, path, json.dumps(body) if body else None, fields)
            return json.loads(node.getresponse().read() or "null")

    def create(self, name: str, definition: Document | None = None) -> None:
        self.ask("DELETE", f"/v1/leaderboards/{name}")
        self.assertEqual(self.ask("POST", "/v1/leaderboards", {"id": name, **(definition or {})}).get("id"), name)

    def submit(self, board: str, user: str, score: int) -> None:
        self.assertIn("rank", self.ask("POST", "/v1/scores/update", {"leaderboard": board, "user": user, "score": score}))

    def scores(self, board: str) -> Document:
        pages = [self.ask("GET", f"/v1/leaderboards/{board}/top?limit=1000")]
        while pages[-1]["next"]:
            pages.append(self.ask("GET", f"/v1/leaderboards/{board}/top?limit=1000&cursor={pages[-1]['next']}"))
        return {entry["user"]: entry["score"] for page in pages for entry in page["entries"]}
