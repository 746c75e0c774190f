"""A cluster that runs from the files of `laurel cluster init`, with each host in a network namespace of its own."""

import argparse
import contextlib
import json
import os
import re
import shutil
import ssl
import subprocess
from pathlib import Path
from signal import SIGQUIT

import accounts
import disks
import jetstream
from accounts import Document
from laureld import Laureld
from network import HUB, Host
from waiting import eventually

SERVERS = 3
ADMIN_PORT = 8081
IMAGE_BYTES = 4 << 30


class Deployment:
    def __init__(self, options: argparse.Namespace) -> None:
        self.options, self.directory, self.shards = options, Path(options.directory).resolve(), int(options.shards)
        self.hosts = [Host(index + 1) for index in range(options.nodes)]
        self.folders = [self.directory / "cluster/hosts" / host.address for host in self.hosts]
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.environment = {key: value for key, value in os.environ.items() if not key.startswith("LAUREL_")}
        self.disks: list[disks.Disk] = []
        # The nodes that still run the previous release.
        self.old = set(range(options.nodes)) if options.previous else set()
        (self.directory / "logs").mkdir()

    # Processes

    def start(self) -> None:
        self.start_postgres()
        settings = [f"shards={self.shards}", f"cluster-log-bytes={256 << 20}", f"admin=0.0.0.0:{ADMIN_PORT}", "admin-insecure=true"]
        subprocess.run(
            [self.options.laurel, "cluster", "init", *(host.address for host in self.hosts), "--name", "faults", "--in-place",
             "--directory", self.directory / "cluster", "--postgres", f"postgres://postgres@{HUB}/postgres?sslmode=disable",
             *(f"--set={setting}" for setting in settings + self.options.set)], check=True, stdout=subprocess.DEVNULL)
        if self.options.power_cuts:
            for place in (folder / name for folder in self.folders for name in ("data", "nats")):
                self.mount(place)
        for index in range(SERVERS):
            self.start_server(index)
        self.start_node(0, "cluster-log-create-once=true")
        for index in range(1, len(self.hosts)):
            self.start_node(index)
        self.wait_until_balanced()

    def mount(self, place: Path) -> None:
        """Moves a folder to a disk of its own."""
        place.mkdir(exist_ok=True)
        files = place.rename(place.with_suffix(".initial"))
        self.disks.append(disks.Disk(str(place), IMAGE_BYTES))
        shutil.copytree(files, place, dirs_exist_ok=True)
        subprocess.run(["sync", "--file-system", place], check=True)

    def spawn(self, name: str, *command: str | Path, user: str | None = None) -> None:
        """Starts a server that the nodes need."""
        with open(self.directory / f"logs/{name}.log", "a") as log:
            self.processes[name] = subprocess.Popen(
                command, env=self.environment, cwd="/", stdin=subprocess.DEVNULL, stdout=log, stderr=log, user=user,
                start_new_session=True)

    def start_postgres(self) -> None:
        tools, data = max(Path("/usr/lib/postgresql").glob("*/bin")), self.directory / "postgres"
        self.directory.chmod(0o711)
        data.mkdir()
        shutil.chown(data, "postgres")
        subprocess.run([tools / "initdb", "--auth=trust", "--encoding=UTF8", "--no-sync", data],
                       check=True, cwd="/", user="postgres", stdout=subprocess.DEVNULL)
        (data / "pg_hba.conf").write_text("host all all samenet trust\n")
        self.spawn("postgres", tools / "postgres", "-D", data, "-F", "-k", "", "-h", HUB, user="postgres")
        eventually(lambda: subprocess.call([tools / "pg_isready", "-q", "-h", HUB, "-U", "postgres"]) == 0, "Postgres is ready")

    def start_balancer(self) -> None:
        """HAProxy, which routes by /readyz as the checklist says. Its retries are safe, since each score has an idempotency key."""
        if "balancer" in self.processes:
            return
        servers = "".join(f"  server {host.address} {host.address}:8080 check inter 500 fall 2 rise 2\n" for host in self.hosts)
        (self.directory / "haproxy.cfg").write_text(
            "global\n  maxconn 500\n  nbthread 1\n"
            f"listen laurel\n  mode http\n  bind {HUB}:8080\n  balance roundrobin\n  option httpchk GET /readyz\n"
            "  option redispatch 1\n  retry-on conn-failure empty-response\n"
            f"  timeout connect 1s\n  timeout client 1m\n  timeout server 15s\n{servers}")
        self.spawn("balancer", "haproxy", "-f", self.directory / "haproxy.cfg")
        eventually(lambda: accounts.Connection(HUB, "").ask("GET", "/readyz")[0] == 200, "the load balancer is ready")

    def start_server(self, index: int) -> None:
        self.spawn(f"nats-{index + 1}", *self.hosts[index].enter, "chrt", "--batch", "0",
                   self.options.nats_server, "-c", self.folders[index] / "nats.conf")

    def start_node(self, index: int, *overrides: str) -> None:
        name, program, settings = f"node-{index + 1}", self.options.laureld, self.folders[index] / "laurel.yaml"
        if index in self.old:
            program = self.options.previous
            known = re.findall(r"^\S+", subprocess.check_output([program, "settings"], text=True), re.MULTILINE)
            lines = [line for line in settings.read_text().splitlines(keepends=True) if line.partition(":")[0] in known]
            settings = settings.with_name("previous.yaml")
            settings.touch(0o600)
            settings.write_text("".join(lines))
        self.processes[name] = process = Laureld(
            Path("/"), *overrides, program=[*self.hosts[index].enter, program, "--config", settings], environment=self.environment,
            log=self.directory / f"logs/{name}.log", is_detached=True).process
        node = accounts.Connection(self.hosts[index].address, "")
        eventually(lambda: process.poll() is not None or node.ask("GET", "/readyz")[0] == 200, f"{name} is ready")
        if process.poll() is not None:
            raise ChildProcessError(f"{name} has ended")

    def signal(self, name: str, number: int) -> None:
        self.processes[name].send_signal(number)

    def kill(self, name: str) -> None:
        self.processes[name].kill()
        self.processes[name].wait()

    def terminate(self, name: str) -> None:
        self.processes[name].terminate()
        self.processes[name].wait(60)

    def cut_power(self) -> None:
        disks.cut_power(self.disks, [process for name, process in self.processes.items() if name != "postgres"])

    def stop(self) -> None:
        for name in self.processes.keys() - {"postgres"}:
            self.kill(name)
        if postgres := self.processes.get("postgres"):
            postgres.send_signal(SIGQUIT)
            postgres.wait()
        for disk in self.disks:
            disk.unmount(check=False)

    # Nodes

    def key(self, name: str) -> str:
        return (self.folders[0] / f"data/{name}.key").read_text().strip()

    def admin(self, method: str, path: str, body: object = None) -> Document:
        """The first node's response, or an empty one while it is unavailable."""
        node = accounts.Connection(self.hosts[0].address, self.key("operator"), ADMIN_PORT, seconds=10)
        status, document = node.ask(method, f"/admin/v1/{path}", body)
        if status in (400, 401, 403, 404):
            raise ValueError(f"{method} {path}: {status} {document}")
        return document if status in (200, 201, 202) else {}

    def wait_until_balanced(self) -> None:
        """Also waits for the followers: without them, the next fault would be a double one."""
        settings = dict(setting.split("=", 1) for setting in self.options.set)
        followers = min(int(settings.get("cluster-followers", 2)), len(self.hosts) - 1)

        def is_settled(shard: Document) -> bool:
            return shard["state"] == "owned" and shard["owner"] == shard["target"] and len(shard["followers"]) >= followers

        def is_balanced() -> bool:
            if ended := {name: process.returncode for name, process in self.processes.items() if process.poll() is not None}:
                raise ChildProcessError(f"processes have ended unexpectedly: {ended}")
            shards = self.admin("GET", "shards").get("items", [])
            is_spread = len({shard.get("owner") for shard in shards}) == min(self.shards, len(self.hosts))
            return is_spread and all(map(is_settled, shards))

        eventually(is_balanced, "every node has its share of the shards", steady=True, costly=True)

    def claim(self) -> tuple[int, int]:
        """The epoch of the first shard's newest claim, and the node that logged it."""
        logs = [(self.directory / f"logs/node-{index + 1}.log").read_text(errors="replace") for index in range(len(self.hosts))]
        return max((int(epoch), index) for index, log in enumerate(logs) for line in re.findall(r"(?m)^.*this node owns shard 0\b.*", log)
                   for epoch in re.findall(r"epoch\W+(\d+)", line))

    def claim_count(self) -> int:
        return sum(log.read_text(errors="replace").count("this node owns shard") for log in self.directory.glob("logs/node-*.log"))

    def doctor(self, index: int) -> str:
        return subprocess.run([
            *self.hosts[index].enter, self.options.laurel, "doctor", f"--admin=127.0.0.1:{ADMIN_PORT}",
            f"--token=@{self.folders[index]}/data/operator.key"], capture_output=True, text=True, check=False).stdout

    def owner(self) -> int:
        return self.claim()[1]

    def divide(self, count: int) -> bool | None:
        """Gives the order, or repeats it. Whether the cluster has that many shards; None if it can't be asked."""
        return self.admin("POST", "shards/divide", {"to": count}).get("done")

    # The log

    def log_login(self) -> tuple[str, str]:
        settings = (self.folders[0] / "laurel.yaml").read_text()
        user, password = (re.findall(rf'cluster-log-{part}: "(.*)"', settings)[0] for part in ("user", "password"))
        return user, password

    def tls(self, folder: Path) -> ssl.SSLContext:
        """With the certificate in this folder."""
        tls = ssl.create_default_context(cafile=self.folders[0] / "cluster-ca.pem")
        tls.load_cert_chain(folder / "node.pem", folder / "node.key")
        return tls

    def ask_log(self, question: str, body: object = None, stream: int = 0) -> Document:
        """JetStream's reply to a request about a stream, from any server."""
        login, tls = self.log_login(), self.tls(self.folders[0])
        text = json.dumps(body).encode() if body is not None else b""

        def ask() -> Document | None:
            for host in self.hosts[:SERVERS]:
                with contextlib.suppress(OSError, ValueError):
                    reply = jetstream.request(host.address, tls, login, f"$JS.API.STREAM.{question}.LRL-faults-{stream}", text)
                    if "error" not in reply:
                        return reply
            return None

        reply: Document = eventually(ask, f"the log replies to {question}")
        return reply

    def log_leader(self) -> int:
        leader: str = eventually(lambda: self.ask_log("INFO").get("cluster", {}).get("leader"), "the log has a leader")
        return int(leader.split("-")[1]) - 1

    def wait_until_current(self, stream: int = 0) -> None:
        def is_current() -> bool:
            replicas = self.ask_log("INFO", stream=stream).get("cluster", {}).get("replicas", [])
            return len(replicas) == 2 and all(each.get("current") and not each.get("offline") for each in replicas)

        # A deposed leader needs 2 s to discard each uncommitted append, and may have one for every shard.
        eventually(is_current, "the log's replicas are current", seconds=120 + 2 * self.shards, steady=True, costly=True)
