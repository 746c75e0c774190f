"""A standalone node with default settings that backs up to a local S3 server."""

import contextlib
import secrets
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from buckets import S3Server
from client import Client
from laureld import PROGRAMS, Document
from servers import Standalone

SUM = [{"name": "xp", "type": "integer", "operator": "sum"}]


class BackedUp(Standalone):
    def __init__(self, folder: Path, location: str | None) -> None:
        super().__init__(folder)
        self.location, self.key = location, ""

    def settings(self, index: int) -> Document:
        settings = {key: value for key, value in super().settings(index).items() if key not in ("shards", "log-segment-bytes")}
        return settings | {"webhook-allow": "127.0.0.1"} | ({"backup": self.location} if self.location else {})

    def open(self) -> None:
        super().open()
        self.key = self.administer("POST /projects/default/keys", {"name": "game", "scopes": ["read", "write", "admin"]})["key"]
        with self.connect() as client:
            assert "code" not in client.ask("GET /v1/leaderboards")

    def connect(self) -> contextlib.closing[Client]:
        return contextlib.closing(Client(self.ports[0], self.key))

    def lose_disk(self) -> None:
        self.stop(signal.SIGKILL)
        shutil.rmtree(self.data(0))

    def bring_back(self, *options: str) -> float:
        """Returns the seconds until the node serves."""
        start = time.monotonic()
        done = subprocess.run([PROGRAMS / "laurel", "restore", str(self.location), "--to-directory", self.data(0), *options],
                              env=self.environment, capture_output=True, text=True, check=False)
        if done.returncode:
            sys.exit(f"the restore failed:\n{done.stdout}{done.stderr}")
        self.start()
        return time.monotonic() - start


@contextlib.contextmanager
def running(s3: S3Server | None) -> Iterator[BackedUp]:
    """The backup is encrypted. Without a server, the node takes none."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    with (tempfile.TemporaryDirectory(prefix="laurel-backups-") as folder,
          contextlib.closing(BackedUp(Path(folder), s3.location() if s3 else None)) as node):
        if s3:
            node.environment |= s3.environment | {"LAUREL_BACKUP_KEY": secrets.token_hex(32)}
        node.open()
        yield node
