"""Real Redis and Valkey servers, and `laurel copy-redis` between them and a node. `.ci/install-valkey` installs Valkey."""

import signal
import subprocess
import tempfile
from pathlib import Path
from typing import Any

import redis
from laureld import PROGRAMS, REPOSITORY
from ports import free_port
from processes import Child
from stage import Stage
from waiting import PATIENCE

PASSWORD = "word"
VALKEY = REPOSITORY / ".build-valkey/valkey-server"
DEADLINE = 4_102_444_800_000


def contents(server: Any, pattern: str = "*") -> dict[bytes, object]:
    readers = {
        b"string": server.get, b"hash": server.hgetall, b"set": lambda key: set(server.smembers(key)),
        b"zset": lambda key: server.zrange(key, 0, -1, withscores=True),
    }  # fmt: skip
    return {key: readers[server.type(key)](key) for key in server.scan_iter(pattern, count=1000)}


def state(server: Any, pattern: str = "*") -> dict[bytes, object]:
    """Contents and deadlines."""
    return {key: (value, server.execute_command("PEXPIRETIME", key)) for key, value in contents(server, pattern).items()}


class Follower(Child):
    def __init__(self, *words: str, environment: dict[str, str]) -> None:
        super().__init__(PROGRAMS / "laurel", "copy-redis", *words, "--follow", env=environment, stderr=subprocess.STDOUT)

    def wait_until_following(self) -> str:
        output = ""
        while "Following" not in output:
            line = self.lines.get(timeout=PATIENCE)
            assert line, output
            output += line
        return output

    def rest(self, code: int) -> str:
        """Waits for the exit, and returns the unread output."""
        status, output = self.process.wait(PATIENCE), "".join(iter(self.lines.get, ""))
        assert status == code, (status, output)
        return output

    def switch(self, code: int = 0) -> str:
        self.process.send_signal(signal.SIGINT)
        return self.rest(code)


class Move(Stage):
    def setUp(self) -> None:
        super().setUp()
        self.project = self.administer("POST", "/tenants/default/projects", {"id": "shop~redis", "name": "Shop"})["id"]
        self.key = self.make_key("read", "write", "admin")
        self.environment |= {"LAUREL_KEY": self.key, "REDISCLI_AUTH": PASSWORD}
        self.target = self.connect(self.redis, self.key)
        self.start_source("redis-server")

    def start_source(self, program: str | Path, *options: str) -> None:
        self.source_port = free_port()
        usual = f"--port {self.source_port} --bind 127.0.0.1 --requirepass {PASSWORD} --repl-diskless-sync-delay 0".split()
        self.enterContext(Child(program, *usual, "--save", "", *options, cwd=tempfile.mkdtemp(dir=self.folder))).line("Ready")
        self.source, self.address = self.connect(self.source_port, PASSWORD), f"redis://127.0.0.1:{self.source_port}"

    def connect(self, port: int, password: str, database: int = 0) -> Any:
        return self.enterContext(redis.Redis(host="127.0.0.1", port=port, db=database, password=password, socket_timeout=PATIENCE))

    def addresses(self) -> list[str]:
        return [self.address, "--to", f"redis://127.0.0.1:{self.redis}"]

    def copy(self, *words: str, code: int = 0, ports: tuple[int, int] | None = None, **variables: str) -> subprocess.CompletedProcess[str]:
        addresses = [f"redis://127.0.0.1:{ports[0]}", "--to", f"redis://127.0.0.1:{ports[1]}"] if ports else self.addresses()
        done = subprocess.run(
            [PROGRAMS / "laurel", "copy-redis", *addresses, *words], capture_output=True, text=True, check=False,
            cwd=self.folder, env=self.environment | variables, stdin=subprocess.DEVNULL, timeout=PATIENCE)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done

    def follow(self, *words: str) -> Follower:
        follower = self.enterContext(Follower(*self.addresses(), *words, environment=self.environment))
        self.assertIn(" 0 differ", follower.wait_until_following())
        return follower

    def fill(self, prefix: bytes, name: bytes = b"ann") -> None:
        """Creates a key of each type."""
        self.source.set(prefix + b"string", name)
        self.source.hset(prefix + b"hash", name, name)
        self.source.sadd(prefix + b"set", name, 7)
        self.source.zadd(prefix + b"zset", {name: 0.1, "top": float("inf"), "bottom": float("-inf"), "tiny": 5e-324})

    def expect_equal(self, pattern: str = "*") -> None:
        original, copy = state(self.source, pattern), state(self.target)
        self.assertEqual([key for key in original | copy if original.get(key) != copy.get(key)], [])
