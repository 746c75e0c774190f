"""The node under test, and what can be seen of it from outside: its end, its work, and a replay of its log."""

import contextlib
import os
import re
import signal
import subprocess
import tempfile
from pathlib import Path
from typing import Self

from connections import HTTPClient, NoResponseError
from laureld import PROGRAMS, Laureld
from waiting import PATIENCE

SETTINGS = ["http=127.0.0.1:0", "admin=127.0.0.1:0", "redis=127.0.0.1:0", "shards=2", "webhook-allow=127.0.0.1",
            "attachment-bytes=1048576", "memory-bytes-max=67108864", "redis-reply-bytes-max=16777216", "redis-patience-seconds=3600"]
SMALL = "limits=small"


class FindingError(Exception):
    """A fault of the node. Findings with the same `signature` probably have the same cause."""

    def __init__(self, signature: str, evidence: str) -> None:
        super().__init__(f"{signature}\n{evidence}")
        self.signature = signature


class Target:
    def __init__(self, settings: list[str], environment: dict[str, str]) -> None:
        self.resources = contextlib.ExitStack()
        self.folder = Path(self.resources.enter_context(tempfile.TemporaryDirectory(prefix="laurel-fuzz-")))
        self.data = self.folder / "laurel-data"
        self.options = [word for setting in SETTINGS + settings for word in ("--set", setting)]
        self.body_bytes_max = 96 << 10 if SMALL in settings else 1 << 20
        self.environment = os.environ | environment
        self.running = self.resources.enter_context(contextlib.ExitStack())

    def __enter__(self) -> Self:
        try:
            self.start()
        except BaseException:
            self.resources.close()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        self.resources.close()

    def start(self) -> None:
        self.node = Laureld(self.folder, program=[PROGRAMS / "laureld", *self.options], environment=self.environment)
        self.process = self.node.process
        try:
            self.running.enter_context(self.node)
        except EOFError:
            raise crash(self.process.returncode, self.node.output()) from None
        self.redis_port, self.operator = self.node.port("redis"), self.node.secret("operator.key")
        self.public, self.admin = (
            self.running.enter_context(contextlib.closing(HTTPClient(self.node.port(name)))) for name in ("http", "admin"))
        self.loops = [self.running.enter_context((thread / "schedstat").open("rb", 0)) for thread in self.threads("NIO-SGLTN")]

    def threads(self, prefix: str) -> list[Path]:
        found = [thread for thread in Path(f"/proc/{self.process.pid}/task").iterdir() if name_of(thread).startswith(prefix)]
        assert found, f"The node has no thread named {prefix}."
        return found

    def loop_seconds(self) -> float:
        """The CPU time of the event loops, which run all shards and connections: while one works, other tenants wait."""
        return sum(int(os.pread(loop.fileno(), 64, 0).split()[0]) for loop in self.loops) / 1e9

    def logged_bytes(self) -> int:
        """The kernel counts them only without io_uring."""
        return sum(int((thread / "io").read_text().split()[3]) for thread in self.threads("log-write"))

    def require_alive(self) -> bool:
        if self.process.poll() is not None:
            raise crash(self.process.returncode, self.node.output())
        return True

    def is_serving(self) -> bool:
        try:
            return self.public.ask("", "GET", "/readyz").status == 200
        except NoResponseError:
            return False

    def explain_silence(self, request: str) -> FindingError:
        """A node that has crashed first writes its backtrace."""
        try:
            return crash(self.process.wait(PATIENCE / 4), self.node.output())
        except subprocess.TimeoutExpired:
            return FindingError("no response", f"{request}\n{self.node.output()[-4000:]}")

    def stop(self, how: signal.Signals) -> None:
        self.require_alive()
        self.process.send_signal(how)
        try:
            code = self.process.wait(PATIENCE)
        except subprocess.TimeoutExpired:
            raise FindingError("the node doesn't stop", self.node.output()[-4000:]) from None
        if code != (-how if how == signal.SIGKILL else 0):
            raise crash(code, self.node.output())
        self.running.close()
        # The node survives this, by reading the shard again.
        if overflow := re.search(r".*overflowed its record.*", self.node.output()):
            raise FindingError("a step overflows its record", overflow[0])

    def verify(self) -> None:
        """An orderly stop writes the state in memory as a checkpoint. `laureld verify` compares that with a replay of the log."""
        done = subprocess.run([PROGRAMS / "laureld", "verify", *self.options], cwd=self.folder, env=self.environment, timeout=10 * PATIENCE,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace", check=False)
        if done.returncode < 0:
            raise crash(done.returncode, done.stdout)
        if done.returncode:
            raise FindingError("the replay differs", done.stdout[-4000:])


def name_of(thread: Path) -> str:
    """Empty if it has ended."""
    try:
        return (thread / "comm").read_text()
    except (FileNotFoundError, ProcessLookupError):
        return ""


def crash(code: int, log: str) -> FindingError:
    """Its signature is the innermost frame of the program, since different traps share those of Swift's libraries."""
    frame = re.search(r"(?s:crashed:\n.*?)0x\w+ (.*) in laureld", log)
    start = max(0, frame.start() - 1500) if frame else -4000
    return FindingError(f"the node ended with {code}" + (f" in {frame[1]:.200}" if frame else ""), log[start:][:6000])
