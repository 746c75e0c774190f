"""A node whose clock the test moves, and whose memory and disk it measures to the byte. `probe.c` is the node's half."""

import contextlib
import itertools
import os
import re
import socket
import sqlite3
import struct
import tempfile
import threading
import time
from collections import Counter
from http.server import HTTPServer
from pathlib import Path

from connections import HTTPClient, RedisClient, Response
from http_messages import Request
from laureld import SMALL_SEGMENTS, Laureld, on_free_ports
from sweep.listeners import Listeners, Receiver
from waiting import PATIENCE

ADVANCE, FIRE_TIMERS, HEAP_BYTES, CHECKPOINT_BYTES = range(4)
HOUR, DAY = 3600, 86400
# The kernel's memory for an open file or socket, at least.
DESCRIPTOR_BYTES = 1024


class PatientClient(HTTPClient):
    """Moves the clock past a rate limit, which slows growth but doesn't end it."""

    def __init__(self, node: "Node", listener: str) -> None:
        super().__init__(node.laureld.port(listener))
        self.node = node

    def send(self, request: Request, headers: dict[str, str]) -> Response:
        for _ in range(20):
            if (response := super().send(request, headers)).status not in (429, 503):
                break
            self.node.advance(max(60, int(response.headers.get("retry-after", HOUR))))
        return response


class Node(Listeners):
    def __init__(self, stack: contextlib.ExitStack, library: Path, *settings: str) -> None:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="laurel-leaks-")))
        with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as listener:
            listener.bind(str(folder / "probe"))
            listener.listen()
            listener.settimeout(PATIENCE)
            # With one shard, all tenants share its tables.
            self.laureld = stack.enter_context(Laureld(
                folder, *on_free_ports("http", "admin", "redis"), SMALL_SEGMENTS, "shards=1", "webhook-allow=127.0.0.1",
                "login-allow=127.0.0.1", "http-idle-seconds=3600", "stuck-seconds=3600", *settings,
                environment=os.environ | {"LD_PRELOAD": str(library), "LEAK_PROBE": "probe"}))
            self.probe = stack.enter_context(listener.accept()[0])
        self.public, self.admin = PatientClient(self, "http"), PatientClient(self, "admin")
        self.operator, self.process = self.laureld.secret("operator.key"), f"/proc/{self.laureld.process.pid}"
        self.connections: dict[str, RedisClient] = {}
        stack.callback(self.disconnect)
        # Each thread's open `stat` file. Opening one costs more than reading it.
        self.thread_states: dict[str, int] = {}
        stack.callback(self.close_thread_states)
        self.databases = [stack.enter_context(contextlib.closing(sqlite3.connect(f"file:{path}?mode=ro", PATIENCE, uri=True)))
                          for path in self.laureld.data.glob("*.sqlite")]
        receiver = stack.enter_context(HTTPServer(("127.0.0.1", 0), Receiver))
        # A connection beyond the default backlog of 5 would wait for a real second.
        receiver.socket.listen(socket.SOMAXCONN)
        threading.Thread(target=receiver.serve_forever, args=[0.1], daemon=True).start()
        stack.callback(receiver.shutdown)
        self.webhook_url = f"http://127.0.0.1:{receiver.server_port}/"
        self.seconds_ahead = 0
        # Weeks and months then end during the same trials, whatever today's date is.
        days = itertools.count(self.now - self.now % DAY + 2 * DAY, DAY)
        self.tick(next(day for day in days if time.strftime("%u %d", time.gmtime(day)) == "1 01") + HOUR - self.now)

    def redis(self, credential: str) -> contextlib.closing[RedisClient]:
        return contextlib.closing(RedisClient(self.laureld.port("redis"), credential))

    def connection(self, credential: str) -> RedisClient:
        if credential not in self.connections:
            self.connections[credential] = RedisClient(self.laureld.port("redis"), credential)
        return self.connections[credential]

    def disconnect(self) -> None:
        self.public.close()
        self.admin.close()
        while self.connections:
            self.connections.popitem()[1].close()

    def close_thread_states(self) -> None:
        while self.thread_states:
            os.close(self.thread_states.popitem()[1])

    def ask(self, command: int, argument: int = 0) -> int:
        self.probe.send(struct.pack("qq", command, argument))
        return int(struct.unpack("q", self.probe.recv(8))[0])

    @property
    def now(self) -> int:
        return int(time.time()) + self.seconds_ahead

    def tick(self, seconds: int) -> None:
        """Refills the rate limits, without waiting for jobs."""
        self.seconds_ahead = self.ask(ADVANCE, seconds)

    def advance(self, seconds: int) -> None:
        """Runs the jobs that become due. Idle connections would time out, so it closes them first."""
        if seconds >= 60:
            self.disconnect()
        self.tick(seconds)
        self.ask(FIRE_TIMERS)
        self.rest()

    def rest(self) -> int:
        """Waits until no thread runs or waits for a core or the disk, not even in the mail and webhook servers. Returns the heap bytes."""
        def threads() -> list[str]:
            servers = [f"/proc/self/task/{each.native_id}" for each in threading.enumerate() if each.daemon]
            return servers + [each.path for each in os.scandir(f"{self.process}/task")]

        def is_asleep(thread: str) -> bool:
            try:
                if thread not in self.thread_states:
                    self.thread_states[thread] = os.open(f"{thread}/stat", os.O_RDONLY)
                return b") S " in os.pread(self.thread_states[thread], 64, 0)
            except (FileNotFoundError, ProcessLookupError):
                self.close_thread_states()
                return False

        deadline, before, pause = time.monotonic() + PATIENCE, self.ask(HEAP_BYTES), 0.002
        while time.monotonic() < deadline:
            time.sleep(pause := min(0.05, pause * 1.5))
            if all(map(is_asleep, threads())) and self.ask(HEAP_BYTES) == before:
                return before
            before = self.ask(HEAP_BYTES)
        raise AssertionError("the node never comes to rest")

    def measure(self) -> Counter[str]:
        """Bytes by their place, an hour later. In three steps, the history catches up, jobs clean up and a checkpoint follows."""
        for seconds in (61, HOUR, 61):
            self.advance(seconds)
        # A cancelled sleep keeps its task until its deadline.
        heap = self.rest()
        self.advance(5)
        sizes = Counter(heap=min(heap, self.rest()), checkpoints=self.ask(CHECKPOINT_BYTES))
        # Threads come and go.
        self.close_thread_states()
        for file in os.scandir(f"{self.process}/fd"):
            with contextlib.suppress(FileNotFoundError):
                sizes["descriptors"] += 0 if "/checkpoints/" in os.readlink(file) else DESCRIPTOR_BYTES
        for database in self.databases:
            tables = dict(database.execute("SELECT name, tbl_name FROM sqlite_schema"))
            for name, size in database.execute("SELECT name, payload FROM dbstat WHERE aggregate = 1"):
                # Scores move from tails to blocks, which is no growth.
                sizes[re.sub(r"_\d+$", "", tables.get(name, name)).replace("_tails", "_blocks")] += size
        for folder, _, names in os.walk(self.laureld.data):
            for name in [] if folder.endswith("/checkpoints") else names:
                with contextlib.suppress(FileNotFoundError):
                    sizes["files"] += 0 if ".sqlite" in name else os.stat(f"{folder}/{name}").st_size
        return sizes
