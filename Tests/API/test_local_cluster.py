"""The cluster of `make cluster`."""

import contextlib
import os
import signal
import sys
import tempfile
import unittest
from pathlib import Path

from client import Client
from laureld import PROGRAMS, REPOSITORY
from ports import free_ports
from processes import Child, run
from waiting import PATIENCE, eventually


class LocalCluster(unittest.TestCase):
    def test_it_has_events_a_backup_and_the_demo(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-local-")))
        folder.chmod(0o755)
        http, redis, admin = free_ports(3)
        launcher = self.enterContext(Child(
            sys.executable, "-B", REPOSITORY / "cluster/launch.py", PROGRAMS / "laureld", REPOSITORY / ".build-nats/nats-server",
            "--all-features", "--nodes=1", "--shards=3", f"--directory={folder}", f"--http={http}", f"--redis={redis}", f"--admin={admin}"))
        try:
            launcher.line("LAUREL_KEY=@")
            launcher.line("The cluster is ready")
            game, operator = (self.enterContext(contextlib.closing(Client(port, (folder / f"node-1/{name}.key").read_text().strip())))
                              for port, name in [(http, "admin"), (admin, "operator")])
            self.assertNotIn("code", game.ask("POST /v1/leaderboards", {"id": "race"}))
            # Polls, to show that the feed runs by itself.
            eventually(lambda: game.ask("GET /v1/events")["events"])
            eventually(lambda: operator.ask("GET /admin/v1/backup/status")["state"] == "ok")
            self.assertEqual(operator.ask("GET /admin/v1/projects/demo")["id"], "demo")
            os.kill(int((folder / "postgres/postmaster.pid").read_text().split()[0]), signal.SIGINT)
            launcher.line("postgres is gone")
            run(sys.executable, "-B", REPOSITORY / "cluster/launch.py", f"--directory={folder}", "--start=postgres")
            eventually(lambda: game.ask("GET /v1/events").get("events"))
        finally:
            launcher.process.terminate()
            launcher.process.wait(PATIENCE)
        self.assertFalse((folder / "postgres/postmaster.pid").exists())
