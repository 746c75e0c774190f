"""What `launch.py --all-features` adds to a local cluster: Postgres for the history, and the settings that are off by default."""

import math
import os
import shutil
import signal
import subprocess
import sys
import tempfile
from pathlib import Path

from ports import free_port
from waiting import eventually


class Features:
    def __init__(self, directory: str, password: str) -> None:
        self.directory, self.password = Path(directory), password
        self.port, self.dashboard = free_port(), free_port()
        # Postgres refuses to run as root.
        self.user = "postgres" if os.getuid() == 0 else None
        self.process: subprocess.Popen[bytes] | None = None
        installed = sorted(Path("/usr/lib/postgresql").glob("*/bin/initdb"))
        initdb = installed[-1] if installed else shutil.which("initdb")
        if not initdb:
            sys.exit("--all-features needs Postgres: install the package postgresql")
        self.tools = Path(initdb).resolve().parent

    def settings(self, index: int) -> dict[str, str]:
        return {
            "history": f"postgres://laurel@127.0.0.1:{self.port}/postgres?sslmode=disable", "cluster-events-bytes": str(256 << 20),
            "backup": str(self.directory / "backup"), "demo": "on", "webhook-allow": "127.0.0.1", "login-allow": "127.0.0.1",
            "dashboard": "off" if index else f"127.0.0.1:{self.dashboard}", "sign-up": "invited"}

    def create_database(self) -> Path:
        """Returns its data directory."""
        folder = self.directory / "postgres"
        if not folder.exists():
            folder.unlink(missing_ok=True)
            if subprocess.call(["test", "-x", self.directory], user=self.user) == 0:
                folder.mkdir(0o700)
            else:
                folder.symlink_to(tempfile.mkdtemp(prefix="laurel-postgres-", dir="/var/tmp"))
                print(f"The user postgres can't reach {self.directory}, so the history is in {folder.resolve()}")
        data = folder.resolve()
        if not (data / "PG_VERSION").exists():
            with tempfile.NamedTemporaryFile("w", dir="/tmp") as password:
                print(self.password, file=password, flush=True)
                if self.user:
                    shutil.chown(data, self.user)
                    shutil.chown(password.name, self.user)
                options = ["-Ulaurel", "--auth=scram-sha-256", f"--pwfile={password.name}", "--encoding=UTF8", "--no-locale", "--no-sync"]
                if subprocess.call([self.tools / "initdb", *options, data], cwd="/", user=self.user, stdout=subprocess.DEVNULL):
                    sys.exit(f"the database in {data} can't be created")
        return data

    def start(self) -> subprocess.Popen[bytes]:
        address, log = ["-h", "127.0.0.1", "-p", str(self.port)], self.directory / "logs/postgres.log"
        with log.open("a") as output:
            self.process = process = subprocess.Popen(
                [self.tools / "postgres", "-D", self.create_database(), "-k", "", "-N", "300", *address], cwd="/", user=self.user,
                stdin=subprocess.DEVNULL, stdout=output, stderr=output, start_new_session=True)
        # A recovery may take any time.
        eventually(lambda: process.poll() is not None or subprocess.call([self.tools / "pg_isready", "--quiet", *address]) == 0,
                   seconds=math.inf)
        if process.poll() is not None:
            sys.exit(f"Postgres has ended, see {log}")
        print(f"postgres: 127.0.0.1:{self.port}, pid {self.process.pid}")
        print(f"customers' dashboard: http://127.0.0.1:{self.dashboard}, backup: {self.directory}/backup")
        return self.process

    def stop(self) -> None:
        if self.process:
            self.process.send_signal(signal.SIGINT)
            self.process.wait()
