"""The system under test: one node, or three with NATS and Postgres. Both can be killed, restarted and restored from a backup."""

import contextlib
import fcntl
import json
import os
import re
import secrets
import signal
import subprocess
import threading
from functools import partial
from pathlib import Path

from client import Client
from failures import keep_logs
from laureld import PROGRAMS, REPOSITORY, Document, Laureld, catching_up
from ports import free_port, free_ports
from processes import run
from waiting import PATIENCE, eventually


def probe(port: int) -> bytes:
    """The HTTP status of /readyz. Empty if nothing listens."""
    with contextlib.suppress(OSError), contextlib.closing(Client(port, "none")) as client:
        client.send("GET /readyz")
        return client.take_until(b"\r\n").split()[1]
    return b""


class Standalone:
    size = 1
    has_small_limits = False

    def __init__(self, folder: Path) -> None:
        self.folder, self.ports, self.admin = folder, free_ports(self.size), free_port()
        self.environment = os.environ | {"LAUREL_PEPPER": secrets.token_hex(32)}
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.extra_settings: list[Document] = [{} for _ in range(self.size)]
        self.moving = threading.Lock()
        self.generation = 0
        """The number of restores."""

    def data(self, index: int) -> Path:
        return self.folder / f"data-{self.generation}-{index}"

    def settings(self, index: int) -> Document:
        return {"shards": 4, "log-segment-bytes": 16 << 20, "http": f"127.0.0.1:{self.ports[index]}", "http-idle-seconds": 3600,
                **({} if index else {"admin": f"127.0.0.1:{self.admin}"}), **({"limits": "small"} if self.has_small_limits else {}),
                **self.extra_settings[index]}

    def spawn(self, name: str, *command: str | Path, user: str | None = None, **variables: str) -> None:
        """Starts a server that the nodes need."""
        with (self.folder / f"{name}.log").open("a") as log:
            self.processes[name] = subprocess.Popen(
                command, cwd=self.folder, env=self.environment | variables, user=user, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def program(self, name: str) -> list[str | Path]:
        return [PROGRAMS / "laureld"]

    def launch(self, name: str, *arguments: str | Path, **variables: str) -> None:
        """Starts a node without waiting for it."""
        self.processes[name] = Laureld(self.folder, program=[*self.program(name), *arguments], environment=self.environment | variables,
                                       log=self.folder / f"{name}.log").process

    def arguments(self, index: int) -> list[str | Path]:
        return ["--data-dir", self.data(index), *(f"--set={key}={value}" for key, value in self.settings(index).items())]

    def open(self) -> None:
        self.start()

    def start(self) -> None:
        """Starts the nodes that aren't running, and waits for all."""
        try:
            self.start_nodes()
        except AssertionError as error:
            error.add_note(keep_logs(self.folder))
            raise

    def start_nodes(self) -> None:
        for index in range(self.size):
            if (name := f"node-{index}") not in self.processes:
                self.launch(name, *self.arguments(index))
            # Only the first node creates the databases and the operator's key.
            eventually(lambda: self.crashes() or probe(self.admin))
        eventually(lambda: self.crashes() or all(probe(port) == b"200" for port in self.ports))
        assert not self.crashes(), self.crashes()

    def stop(self, how: signal.Signals, count: int | None = None) -> None:
        assert not self.crashes(), self.crashes()
        for index in range(count or self.size):
            self.processes[f"node-{index}"].send_signal(how)
            assert self.processes[f"node-{index}"].wait(PATIENCE) in (0, -signal.SIGKILL), self.crashes()
            del self.processes[f"node-{index}"]

    def crashes(self) -> str:
        return "\n".join(f"{name} exited with {process.returncode}:\n{(self.folder / f'{name}.log').read_text()[-6000:]}"
                         for name, process in self.processes.items() if process.poll() is not None)

    def complaints(self) -> list[str]:
        """The last warnings and errors of each node."""
        return [line for log in sorted(self.folder.glob("node-*.log"))
                for line in re.findall(r"(?im)^.*\b(?:warning|error|critical)\b.*", log.read_text())[-5:]]

    def close(self) -> None:
        for name, process in reversed(self.processes.items()):
            process.send_signal(signal.SIGQUIT if name == "postgres" else signal.SIGKILL)
            process.wait()

    def administer(self, request: str, body: object = None) -> Document:
        with contextlib.closing(Client(self.admin, (self.data(0) / "operator.key").read_text().strip())) as client:
            response = client.ask(request.replace(" ", " /admin/v1"), body)
        assert "code" not in response, (request, response)
        return response

    def catch_up(self, *only: str) -> None:
        """Runs the due background jobs on all nodes, or only these kinds, and waits for them."""
        self.administer("POST /catch-up", catching_up(only))

    def operate(self, *words: str | Path) -> None:
        run(PROGRAMS / "laurel", *words, "--admin", f"127.0.0.1:{self.admin}", "--token", f"@{self.data(0)}/operator.key")

    def move(self, tenants: list[str], pool: str) -> None:
        for tenant in tenants:
            with self.moving:
                self.operate("tenants", "move", tenant, "--pool", pool)

    # Interruptions

    def kill(self) -> None:
        """The node replays its log. In a cluster, followers take over its shards and another node its jobs."""
        self.stop(signal.SIGKILL, 1)
        self.start()

    def restart(self) -> None:
        """The nodes load checkpoints."""
        self.stop(signal.SIGTERM)
        self.start()

    def restore(self) -> None:
        """Continues from a backup."""
        backup = self.folder / f"backup-{self.generation}"
        self.operate("backup", backup)
        contents = [file.read_bytes() for file in backup.rglob("*") if file.is_file()]
        self.backed_up_runs = {name.decode() for content in contents for name in re.findall(rb'"run":"(#[0-9.]+)"', content)}
        self.stop(signal.SIGKILL)
        self.generation += 1
        targets = [f"--to-directory={self.data(index)}" for index in range(self.size)]
        run(PROGRAMS / "laurel", "restore", backup, *targets, *self.prepare_restore(), env=self.environment)
        self.start()

    def restore_part(self, project: str, leaderboard: str) -> None:
        """A tenant's move may refuse it, but only while that runs."""
        restore = partial(self.operate, "restore-part", self.folder / f"backup-{self.generation - 1}", "--project", project, "--replace",
                          "--leaderboard", leaderboard)
        try:
            restore()
        except AssertionError as error:
            if "The shards are being divided" not in str(error):
                raise
            with self.moving:
                restore()

    def prepare_restore(self) -> list[str]:
        return ["--set", f"log-segment-bytes={16 << 20}", *["--set", "limits=small"] * self.has_small_limits]


class Cluster(Standalone):
    size = 3
    known_pids: frozenset[int] = frozenset()

    def open(self) -> None:
        self.start_services()
        self.create_databases()
        self.start()

    def catch_up(self, *only: str) -> None:
        """The call covers the nodes that the first one knows, and a node can be ready before it is known."""
        running = {process.pid for name, process in list(self.processes.items()) if name.startswith("node") and process.poll() is None}
        if len(running) > 1 and not running <= self.known_pids:
            eventually(lambda: sum(node["state"] == "alive" for node in self.administer("GET /nodes")["items"]) >= len(running))
            self.known_pids = frozenset(running)
        super().catch_up(*only)

    def start_services(self) -> None:
        self.log, routes, self.gossip, self.links = (free_ports(3) for _ in range(4))
        self.database, password = free_port(), secrets.token_hex(16)
        self.environment |= {"LAUREL_CLUSTER_LOG_PASSWORD": password, "LAUREL_CLUSTER_LOG_SYSTEM_PASSWORD": password}
        (self.folder / "gossip.keys").touch(0o600)
        (self.folder / "gossip.keys").write_text(f"1 {secrets.token_hex(32)}\n")
        for index in range(3):
            variables = {
                "NAME": f"log-{index}", "LISTEN": f"127.0.0.1:{self.log[index]}", "CLUSTER_LISTEN": f"127.0.0.1:{routes[index]}",
                "ROUTES": json.dumps([f"nats://127.0.0.1:{port}" for port in routes]), "STORE": f"{self.folder}/nats-{index}",
                "STORE_BYTES": "2GB", "USER": "laurel", "SYSTEM_USER": "system", "PASSWORD": f'"{password}"',
                "SYSTEM_PASSWORD": f'"{password}"'}
            self.spawn(f"nats-{index}", REPOSITORY / ".build-nats/nats-server", "-c", REPOSITORY / "cluster/jetstream/server.conf",
                       **{f"LAUREL_NATS_{name}": value for name, value in variables.items()})
        self.start_postgres()

    def start_postgres(self) -> None:
        self.tools = max(Path("/usr/lib/postgresql").glob("*/bin"))
        user = "postgres" if os.getuid() == 0 else None
        self.folder.chmod(0o1777)
        # Copying takes a fraction of initdb's time, so the suites of a run share its result.
        empty = Path(os.environ.get("TEST_CACHE", self.folder), "empty-postgres")
        with empty.with_suffix(".lock").open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            if not empty.exists():
                options = ["--auth=trust", "--encoding=UTF8", "--no-sync", "--wal-segsize=1", "-U", "postgres"]
                run(self.tools / "initdb", *options, empty, cwd="/", user=user)
        run("cp", "-aT", empty, self.folder / "postgres")
        self.resume_postgres()

    def resume_postgres(self) -> None:
        user = "postgres" if os.getuid() == 0 else None
        address = ["-h", "127.0.0.1", "-p", str(self.database)]
        self.spawn("postgres", self.tools / "postgres", "-D", "postgres", "-F", "-k", "", *address, user=user)
        eventually(lambda: self.crashes() or subprocess.call([self.tools / "pg_isready", "-q", *address]) == 0)

    def create_databases(self) -> None:
        for name in ("control", "history"):
            run(self.tools / "createdb", "-h", "127.0.0.1", "-p", str(self.database), "-U", "postgres", f"{name}{self.generation}")

    def settings(self, index: int) -> Document:
        databases = {name: f"postgres://postgres@127.0.0.1:{self.database}/{name}{self.generation}?sslmode=disable"
                     for name in ("control", "history")}
        return super().settings(index) | databases | {
            "cluster": f"twin{self.generation}", "cluster-log": ",".join(f"127.0.0.1:{port}" for port in self.log),
            "cluster-log-user": "laurel", "cluster-log-system-user": "system", "cluster-log-groups": 1, "cluster-log-bytes": 256 << 20,
            "cluster-log-create": "true", "cluster-gossip": f"127.0.0.1:{self.gossip[index]}", "cluster-keys": f"{self.folder}/gossip.keys",
            "cluster-seeds": ",".join(f"127.0.0.1:{port}" for port in self.gossip), "cluster-zone": f"zone-{index}",
            "cluster-listen": f"127.0.0.1:{self.links[index]}", "cluster-cleartext": "true"} | self.extra_settings[index]

    def prepare_restore(self) -> list[str]:
        self.create_databases()
        (self.folder / "node.yaml").write_text("".join(f"{key}: {value}\n" for key, value in self.settings(0).items()))
        return ["--to-cluster", f"{self.folder}/node.yaml"]
