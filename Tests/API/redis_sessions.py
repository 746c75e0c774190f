"""Raw Redis connections to Laurel, and to a real Redis to compare it with."""

import contextlib
import shlex
import tempfile
import unittest
import uuid
from pathlib import Path
from typing import Any

from connections import RedisClient
from laureld import Document
from ports import free_port, free_ports
from processes import Child
from servers import Standalone
from waiting import eventually


class Session(RedisClient):
    def __call__(self, line: str) -> Any:
        return self.ask(*shlex.split(line))

    def run(self, lines: str) -> list[Any]:
        """Pipelines commands that are separated by semicolons."""
        return self.pipeline([shlex.split(line) for line in lines.split(";")])

    def transcript(self, lines: str) -> bytes:
        """All bytes up to the reply to a final PING."""
        self.socket.sendall(f"{lines};PING end-of-transcript;".replace(";", "\r\n").encode())
        received = b""
        while not received.endswith(b"end-of-transcript\r\n"):
            line = self.replies.readline()
            assert line, received
            received += line
        return received

    def scan(self, options: str) -> list[str]:
        cursor, keys = self(f"SCAN 0 {options}")
        while cursor != "0":
            assert int(cursor) < 2**53
            cursor, more = self(f"SCAN {cursor} {options}")
            keys += more
        return sorted(keys)


class SessionTest(unittest.TestCase):
    """The tests of a class share the servers. Each has its own tenant and project."""

    maxDiff = None
    kind = Standalone
    servers: Standalone
    ports: list[int]
    reference: int

    @classmethod
    def setUpClass(cls) -> None:
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="laurel-redis-")))
        cls.servers = cls.enterClassContext(contextlib.closing(cls.kind(folder)))
        cls.ports, cls.reference = free_ports(cls.servers.size), free_port()
        cls.servers.extra_settings = [{"redis": f"127.0.0.1:{port}"} for port in cls.ports]
        cls.servers.open()
        options = ["--bind", "127.0.0.1", "--port", str(cls.reference), "--save", ""]
        cls.enterClassContext(Child("redis-server", *options, cwd=folder)).line("Ready")

    def setUp(self) -> None:
        self.enter_project()

    def enter_project(self, ending: str = "", **quota: int) -> None:
        name = uuid.uuid4().hex
        self.servers.administer("POST /plans", {"id": name, "name": name, "quota": quota})
        self.servers.administer("POST /tenants", {"id": name, "name": name, "plan": name})
        self.project = self.servers.administer(f"POST /tenants/{name}/projects", {"id": name + ending, "name": name})["id"]
        self.key = self.make_key("read", "write", "admin")["key"]

    def make_key(self, *scopes: str, **more: object) -> Document:
        return self.servers.administer(f"POST /projects/{self.project}/keys", {"name": "test", "scopes": scopes, **more})

    def connect(self, database: int = 0, *, node: int = 0, key: str | None = None) -> Session:
        session = self.enterContext(contextlib.closing(Session(self.ports[node % len(self.ports)], "")))
        eventually(lambda: session.ask("AUTH", key or self.key) == "OK")
        self.assertEqual(session(f"SELECT {database}"), "OK")
        return session

    def connect_to_redis(self) -> Session:
        return self.enterContext(contextlib.closing(Session(self.reference, "")))
