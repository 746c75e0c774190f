#!/usr/bin/env python3
"""Runs a Laurel cluster on one machine, to try it out: three NATS servers for the log, and some nodes.

    launch.py LAURELD NATS_SERVER [--nodes 3] [--directory ./laurel-cluster] [--http 8080] [--redis 6380] [--shards 64]
              [--all-features] [--telemetry 9464] [--regions eu,us] [--latency-ms 40] [--jitter-ms 0] [--seed 1]
    launch.py [--directory ./laurel-cluster] --start node-2

With --regions, it runs one such cluster per region, each of which mirrors the logs of the others. Connections between regions have a
latency of --latency-ms each way. The ports of each region's nodes begin 100 above those of the previous region.

Nodes use the ports from --http, --redis and --telemetry upwards, only node-1 has an admin API, and everything else uses free ports.
Logs are in DIRECTORY/logs, with the data beside them, so that the cluster continues where it was when it is started again. Interrupting it
stops all processes.

When a process ends, or is killed as an experiment, its name is printed with the command that starts it again: the second one above, which
sends a request to the first.

Everything listens on the loopback address and shares one disk: this shows how a cluster behaves, and doesn't keep data safe.
"""

from __future__ import annotations

import argparse
import json
import os
import secrets
import shlex
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any, NoReturn

# Users run this program directly, without Tests/Harness/python.
sys.path.insert(1, str(Path(__file__).resolve().parents[1] / "Tests/Harness"))
from failures import keep_logs
from features import Features
from laureld import Laureld
from ports import free_ports
from probes import is_ready, listens
from waiting import eventually

HERE = os.path.dirname(os.path.abspath(__file__))
SERVERS = 3

Document = dict[str, Any]


def batch_scheduling() -> list[str]:
    """A command prefix for the policy in the NATS unit of `laurel cluster init`. Empty where a sandbox forbids it."""
    prefix = ["chrt", "--batch", "0"]
    return prefix if shutil.which("chrt") and subprocess.call([*prefix, "true"], stderr=subprocess.DEVNULL) == 0 else []


class Cluster:
    """`region` is None if the cluster is the only one."""

    def __init__(self, options: argparse.Namespace, region: Region | None = None) -> None:
        self.options = options
        self.region = region
        self.directory: str = os.path.abspath(options.directory)
        self.nodes: int = options.nodes
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        # The processes whose end has been reported.
        self.gone: set[str] = set()
        os.makedirs(os.path.join(self.directory, "logs"), exist_ok=True)
        self.state = self.load_state()
        self.features = Features(self.directory, self.state["password"]) if getattr(options, "all_features", False) else None

    def load_state(self) -> Document:
        """Ports and secrets stay the same at each start, since servers are known by their names and addresses."""
        path = os.path.join(self.directory, "cluster.json")
        if os.path.exists(path):
            with open(path) as file:
                state: Document = json.load(file)
            if len(state["gossip"]) != self.nodes or state["shards"] != self.options.shards:
                sys.exit(f"{self.directory} was created with {len(state['gossip'])} nodes and {state['shards']} shards")
            return state
        ports = free_ports(2 * SERVERS + 2 * self.nodes)
        state = {
            "nats": ports[:SERVERS], "routes": ports[SERVERS:2 * SERVERS], "gossip": ports[2 * SERVERS:2 * SERVERS + self.nodes],
            "links": ports[2 * SERVERS + self.nodes:],
            "shards": self.options.shards, "password": secrets.token_hex(16), "system": secrets.token_hex(16),
            "pepper": secrets.token_hex(32), "key": secrets.token_hex(32), "isMade": False,
        }
        self.save(state)
        return state

    def save(self, state: Document) -> None:
        path = os.path.join(self.directory, "cluster.json")
        with open(os.open(path + ".new", os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "w") as file:
            json.dump(state, file, indent=2)
        os.replace(path + ".new", path)

    def start(self, name: str, command: list[str], environment: dict[str, str]) -> None:
        # They tell the CLI where node-1 is, but a node would take them for its own addresses.
        inherited = {name: value for name, value in os.environ.items() if name not in ("LAUREL_ADMIN", "LAUREL_HTTP")}
        variables, path = inherited | environment, Path(self.directory, "logs", name + ".log")
        if name.startswith("node"):
            self.processes[name] = Laureld(Path.cwd(), program=command, environment=variables, log=path, is_detached=True).process
            return
        with path.open("a") as log:
            self.processes[name] = subprocess.Popen(
                command, env=variables, stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True)

    # For subclasses, such as that of Tests/Drill.

    def server_configuration(self) -> str:
        return os.path.join(HERE, "jetstream", "server.conf")

    def program(self, index: int) -> str:
        return str(self.options.laureld)

    def own_settings(self, index: int) -> dict[str, str]:
        """Those that an older release may not know."""
        settings = {"node-name": f"node-{index + 1}"} | (self.features.settings(index) if self.features else {})
        if address := self.telemetry(index):
            settings["telemetry"] = address
        return settings | dict(pair.split("=", 1) for pair in getattr(self.options, "set", []))

    def log_ports(self, index: int) -> list[int]:
        return list(self.state["nats"])

    def http_port(self, index: int) -> int:
        return int(self.options.http) + index

    def redis_port(self, index: int) -> int:
        return int(self.options.redis) + index

    def telemetry(self, index: int) -> str | None:
        """The address of a node's metrics, or None."""
        port = getattr(self.options, "telemetry", None)
        return f"127.0.0.1:{port + index}" if port else None

    def start_server(self, index: int) -> None:
        routes = ",".join(f'"nats://127.0.0.1:{port}"' for port in self.state["routes"])
        configuration = self.server_configuration()
        if self.region:
            configuration = self.region.server_configuration(configuration, self.directory, index)
        self.start(f"nats-{index + 1}", [*batch_scheduling(), self.options.nats_server, "-c", configuration], {
            "LAUREL_NATS_NAME": f"log-{index + 1}", "LAUREL_NATS_LISTEN": f"127.0.0.1:{self.state['nats'][index]}",
            "LAUREL_NATS_CLUSTER_LISTEN": f"127.0.0.1:{self.state['routes'][index]}",
            "LAUREL_NATS_ROUTES": f"[{routes}]",
            "LAUREL_NATS_STORE": os.path.join(self.directory, f"nats-{index + 1}"),
            "LAUREL_NATS_STORE_BYTES": "16GB", "LAUREL_NATS_USER": "laurel", "LAUREL_NATS_SYSTEM_USER": "system",
            "LAUREL_NATS_PASSWORD": f'"{self.state["password"]}"',
            "LAUREL_NATS_SYSTEM_PASSWORD": f'"{self.state["system"]}"',
        })

    def data(self, index: int) -> str:
        return os.path.join(self.directory, f"node-{index + 1}")

    def start_node(self, index: int) -> None:
        keys = os.path.join(self.directory, "gossip.keys")
        # A node that is starting may be reading the file.
        with open(os.open(keys + ".new", os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "w") as file:
            file.write(f"1 {self.state['key']}\n")
        os.replace(keys + ".new", keys)
        log = ",".join(f"127.0.0.1:{port}" for port in self.log_ports(index))
        seeds = ",".join(f"127.0.0.1:{port}" for port in self.state["gossip"])
        settings = {
            "shards": self.state["shards"], "control": "sqlite:" + os.path.join(self.directory, "control.sqlite"),
            "cluster": "local", "cluster-log": log, "cluster-log-user": "laurel", "cluster-log-system-user": "system",
            "cluster-log-bytes": 1 << 30, "cluster-log-create": str(not self.state["isMade"]).lower(),
            "cluster-gossip": f"127.0.0.1:{self.state['gossip'][index]}", "cluster-seeds": seeds, "cluster-keys": keys,
            "cluster-zone": f"zone-{index + 1}", "cluster-listen": f"127.0.0.1:{self.state['links'][index]}",
            "cluster-cleartext": "true",
        }
        if index >= self.nodes - getattr(self.options, "dedicated", 0):
            settings["cluster-pool"] = "dedicated"
        if self.options.weights:
            settings["cluster-weight"] = self.options.weights[index]
        if self.region:
            settings.update(self.region.settings(index))
        settings.update(self.own_settings(index))
        command = [
            self.program(index), "--data-dir", self.data(index), "--http", f"127.0.0.1:{self.http_port(index)}",
            "--redis", f"127.0.0.1:{self.redis_port(index)}"]
        if index == 0:
            command += ["--admin", f"127.0.0.1:{self.options.admin}"]
        for key, value in settings.items():
            command += ["--set", f"{key}={value}"]
        self.start(f"node-{index + 1}", command, {
            "LAUREL_PEPPER": self.region.pepper if self.region else self.state["pepper"],
            "LAUREL_CLUSTER_LOG_PASSWORD": self.state["password"],
            "LAUREL_CLUSTER_LOG_SYSTEM_PASSWORD": self.state["system"],
            **({"PGPASSWORD": self.features.password} if self.features else {}),
        })

    def prepare_node(self, index: int) -> None:
        os.makedirs(self.data(index), exist_ok=True)
        key = os.path.join(self.data(index), "admin.key")
        # One key opens the project on every node.
        first = self.region.first_key if self.region else os.path.join(self.data(0), "admin.key")
        if key != first and not os.path.exists(key):
            shutil.copy(first, key)

    def wait_for_node(self, index: int) -> None:
        name = f"node-{index + 1}"
        process = self.processes[name]
        try:
            # Longer than a node waits for NATS, so that its own reason is in its log.
            eventually(lambda: is_ready(self.http_port(index)) or process.poll() is not None, seconds=120)
        except AssertionError:
            self.fail(name, "is not ready after two minutes")
        if process.poll() is not None:
            self.fail(name, f"has ended with status {process.returncode}")

    def fail(self, name: str, problem: str) -> NoReturn:
        logs = Path(self.directory, "logs")
        end = (logs / f"{name}.log").read_text(errors="replace").splitlines()[-10:]
        sys.exit("\n".join([f"{name} {problem}:", *(line for line in end if not line.startswith("  lrl")), keep_logs(logs)]))

    def run(self, servers: bool = True) -> None:
        if self.features:
            self.processes["postgres"] = self.features.start()
        if servers:
            for index in range(SERVERS):
                self.start_server(index)
        for index in range(self.nodes):
            self.prepare_node(index)
            self.start_node(index)
            self.wait_for_node(index)
            if not self.state["isMade"]:
                self.state["isMade"] = True
                self.save(self.state)
        for index in range(self.nodes):
            metrics = f"metrics http://{self.telemetry(index)}/metrics, " if self.telemetry(index) else ""
            print(f"node-{index + 1}: http://127.0.0.1:{self.options.http + index}, {metrics}"
                  f"Redis 127.0.0.1:{self.options.redis + index}, pid {self.processes[f'node-{index + 1}'].pid}")
        for index, port in enumerate(self.state["nats"]):
            print(f"nats-{index + 1}: 127.0.0.1:{port}, log server log-{index + 1}, pid {self.processes[f'nats-{index + 1}'].pid}")
        token, key = (shlex.quote(f"@{self.data(0)}/{name}.key") for name in ("operator", "admin"))
        print(f"admin API of node-1: export LAUREL_ADMIN=http://127.0.0.1:{self.options.admin} LAUREL_TOKEN={token}",
              f"LAUREL_HTTP=http://127.0.0.1:{self.http_port(0)} LAUREL_KEY={key}")
        print(f"key: {self.data(0)}/admin.key, logs: {self.directory}/logs")

    # While it runs: report processes that end, and start them again on request.

    def look(self) -> None:
        for name, process in self.processes.items():
            if process.poll() is not None and name not in self.gone:
                self.gone.add(name)
                how = f"signal {-process.returncode}" if process.returncode < 0 else f"exit code {process.returncode}"
                print(f"{name} is gone ({how}), the others go on. Bring it back with\n"
                      f"  {shlex.quote(os.path.abspath(__file__))} --directory {shlex.quote(self.directory)} --start {name}",
                      flush=True)
        for name in self.processes:
            wish = Wish(self.directory, name)
            if wish.take():
                wish.answer(self.start_again(name))

    def start_again(self, name: str) -> Document:
        """Returns the reply for the one who requested it."""
        if self.processes[name].poll() is None:
            return {"problem": f"{name} is running, pid {self.processes[name].pid}"}
        self.gone.discard(name)
        if self.features and name == "postgres":
            self.processes[name] = self.features.start()
            return {"pid": self.processes[name].pid, "port": self.features.port}
        kind, _, number = name.partition("-")
        index = int(number) - 1
        if kind == "node":
            self.start_node(index)
        else:
            self.start_server(index)
        pid = self.processes[name].pid
        print(f"{name} is started again, pid {pid}", flush=True)
        return {"pid": pid, "http": self.http_port(index)} if kind == "node" else {"pid": pid, "port": self.state["nats"][index]}

    def stop(self, kinds: Iterable[str] = ("node", "nats")) -> None:
        """Nodes stop first, since they need the log to hand over their shards."""
        for kind in kinds:
            processes = [process for name, process in self.processes.items() if name.startswith(kind)]
            for process in processes:
                if process.poll() is None:
                    process.send_signal(signal.SIGTERM)
            for process in processes:
                try:
                    process.wait(timeout=40)
                except subprocess.TimeoutExpired:
                    process.kill()
        if self.features:
            self.features.stop()


class Wish:
    """A request to start a process of a running cluster again: a file, which the cluster removes."""

    def __init__(self, directory: str, name: str) -> None:
        self.path = os.path.join(directory, f"start-{name}")

    def make(self) -> None:
        if os.path.exists(self.path + ".answer"):
            os.remove(self.path + ".answer")
        with open(self.path, "w"):
            pass

    def take(self) -> bool:
        try:
            os.remove(self.path)
        except FileNotFoundError:
            return False
        return True

    def answer(self, answer: Document) -> None:
        with open(self.path + ".new", "w") as file:
            json.dump(answer, file)
        os.replace(self.path + ".new", self.path + ".answer")

    def answered(self) -> Document | None:
        try:
            with open(self.path + ".answer") as file:
                answer: Document = json.load(file)
        except FileNotFoundError:
            return None
        os.remove(self.path + ".answer")
        return answer


def exit_unless(find: Callable[[], Any], problem: str) -> Any:
    """Users get a sentence, not a traceback."""
    try:
        return eventually(find, seconds=60)
    except AssertionError:
        sys.exit(f"{problem} after a minute")


def bring_back(directory: str, name: str) -> None:
    """Requests the cluster that runs in a directory to start a process again, and waits until that serves."""
    directory = os.path.abspath(directory)
    if not os.path.exists(os.path.join(directory, "cluster.json")):
        sys.exit(f"there is no cluster in {directory}")
    wish = Wish(directory, name)
    wish.make()
    try:
        eventually(lambda: not os.path.exists(wish.path), seconds=5)
    except AssertionError:
        wish.take()
        sys.exit(f"no cluster with a {name} is running in {directory}")
    answer = exit_unless(wish.answered, f"{name} is not started")
    if "problem" in answer:
        sys.exit(answer["problem"])
    logs = f"see {directory}/logs/{name}.log: it is not ready"
    if "http" in answer:
        exit_unless(lambda: is_ready(answer["http"]), logs)
        print(f"{name} is back: http://127.0.0.1:{answer['http']}, pid {answer['pid']}")
    else:
        exit_unless(lambda: listens(answer["port"]), logs)
        print(f"{name} is back: 127.0.0.1:{answer['port']}, pid {answer['pid']}")


class Region:
    """The part of a cluster that makes it a region. Other regions reach its leaf nodes and gateways through the proxy."""

    def __init__(self, name: str, options: argparse.Namespace, ports: list[list[int]]) -> None:
        self.name, self.options = name, options
        self.leaves, self.gateways, self.slow_leaves, self.slow_gateways = ports
        self.others: list[Region] = []
        self.pepper = self.control = self.first_key = self.file = self.password = ""

    def links(self) -> list[str]:
        return [f"{slow}={fast}" for slow, fast in
                zip(self.slow_leaves + self.slow_gateways, self.leaves + self.gateways)]

    def server_configuration(self, path: str, directory: str, index: int) -> str:
        with open(path) as file:
            text = file.read()
        text = text.replace("jetstream {\n", f"jetstream {{\n    domain: {self.name}\n", 1)
        # Leaf nodes can't connect clusters of the same name.
        text = text.replace("name: laurel\n", f"name: laurel-{self.name}\n", 1)
        # The later of two regions connects to the other: one connection is enough for both directions.
        remotes = "".join(
            "{ urls: [" + ", ".join(f'"nats-leaf://laurel:{other.password}@127.0.0.1:{port}"' for port in other.slow_leaves)
            + "], account: LAUREL }\n" for other in self.others if other.name < self.name)
        text += f"leafnodes {{\n listen: \"127.0.0.1:{self.leaves[index]}\"\n remotes: [{remotes}]\n}}\n"
        path = os.path.join(directory, f"nats-{index + 1}.conf")
        with open(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "w") as file:
            file.write(text)
        return path

    def settings(self, index: int) -> dict[str, str]:
        return {
            "cluster": f"local-{self.name}", "region": self.name, "regions-file": self.file, "control": self.control,
            "region-listen": f"127.0.0.1:{self.gateways[index]}",
            "region-mirrors": ",".join(other.name for other in self.others) or "none"}


class Regions:
    def __init__(self, options: argparse.Namespace) -> None:
        self.options = options
        self.directory = os.path.abspath(options.directory)
        os.makedirs(self.directory, exist_ok=True)
        self.proxy: subprocess.Popen[bytes] | None = None
        names = options.regions.split(",")
        path = os.path.join(self.directory, "regions.json")
        if os.path.exists(path):
            with open(path) as file:
                state = json.load(file)
            if sorted(state["ports"]) != sorted(names):
                sys.exit(f"{self.directory} was created with the regions {', '.join(state['ports'])}")
        else:
            counts = [SERVERS, options.nodes] * 2
            ports = iter(free_ports(len(names) * sum(counts)))
            state = {"pepper": secrets.token_hex(32),
                     "ports": {name: [[next(ports) for _ in range(count)] for count in counts] for name in names}}
            with open(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "w") as file:
                json.dump(state, file, indent=2)
        self.regions = regions = [Region(name, options, state["ports"][name]) for name in names]
        self.clusters: list[Cluster] = []
        for number, region in enumerate(regions):
            region.others = [other for other in regions if other is not region]
            region.pepper = state["pepper"]
            region.control = "sqlite:" + os.path.join(self.directory, "control.sqlite")
            region.first_key = os.path.join(self.directory, names[0], "node-1", "admin.key")
            region.file = os.path.join(self.directory, "regions.yaml")
            own = argparse.Namespace(**vars(options))
            own.directory = os.path.join(self.directory, region.name)
            own.http, own.redis, own.admin = (
                port + 100 * number for port in (options.http, options.redis, options.admin))
            own.telemetry = options.telemetry and options.telemetry + 100 * number
            self.clusters.append(Cluster(own, region))
        for region, cluster in zip(regions, self.clusters):
            region.password = cluster.state["password"]
        if not os.path.exists(regions[0].file):
            self.write(regions)

    def write(self, regions: list[Region]) -> None:
        lines = ["version: 1", "epoch: 1", "regions:"]
        for region in regions:
            gateways = ", ".join(f'"127.0.0.1:{port}"' for port in region.slow_gateways)
            lines.append(f"  - {{name: {region.name}, cluster: local-{region.name}, log_domain: {region.name}, "
                         f"gateways: [{gateways}]}}")
        lines += ["homes:", f"  default: {regions[0].name}", "  rules:"]
        lines += [f'    - {{leaderboard: "{region.name}-*", home: {region.name}}}' for region in regions]
        with open(regions[0].file, "w") as file:
            file.write("\n".join(lines) + "\n")

    def run(self) -> None:
        links = [link for region in self.regions for link in region.links()]
        delay = str(self.options.latency_ms)
        self.proxy = subprocess.Popen(
            [sys.executable, os.path.join(HERE, "latency-proxy.py"), *links, "--delay-ms", delay, "--back-ms", delay,
             "--jitter-ms", str(self.options.jitter_ms), "--seed", str(self.options.seed)], start_new_session=True)
        # A mirror looks for a missing origin from time to time.
        for cluster in self.clusters:
            for index in range(SERVERS):
                cluster.start_server(index)
        for region, cluster in zip(self.regions, self.clusters):
            print(f"region {region.name}:")
            cluster.run(servers=False)

    def look(self) -> None:
        if self.proxy and self.proxy.poll() is not None:
            sys.exit("the proxy between the regions has ended")
        for cluster in self.clusters:
            cluster.look()

    def stop(self) -> None:
        for cluster in self.clusters:
            cluster.stop(kinds=["node"])
        for cluster in self.clusters:
            cluster.stop(kinds=["nats"])
        if self.proxy:
            self.proxy.terminate()
            self.proxy.wait()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("laureld", nargs="?")
    parser.add_argument("nats_server", nargs="?")
    parser.add_argument("--nodes", type=int, default=3)
    parser.add_argument("--directory", default="./laurel-cluster")
    parser.add_argument("--http", type=int, default=8080)
    parser.add_argument("--redis", type=int, default=6380)
    parser.add_argument("--admin", type=int, default=8079)
    parser.add_argument("--telemetry", type=int, metavar="PORT", help="serve metrics to Prometheus, from this port upwards")
    parser.add_argument("--all-features", action="store_true", help="add Postgres for the history, a backup, the demo and more")
    parser.add_argument("--shards", type=int, default=64)
    parser.add_argument(
        "--weights", type=lambda text: text.split(","), help="the cluster-weight of each node, such as 100,100,0")
    parser.add_argument("--dedicated", type=int, default=0, help="how many of the nodes, the last ones, form the pool 'dedicated'")
    parser.add_argument("--set", action="append", default=[], metavar="KEY=VALUE", help="a setting of all nodes; can be repeated")
    parser.add_argument("--regions", help="names separated by commas; the first is the home of leaderboards without a region's prefix")
    parser.add_argument("--latency-ms", type=float, default=40)
    parser.add_argument("--jitter-ms", type=float, default=0)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--start", metavar="NAME", help="start a process of the running cluster again, such as node-2 or nats-1")
    # Accepted for older scripts; it always does.
    parser.add_argument("--keep-going", action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.start:
        bring_back(options.directory, options.start)
        return
    if not options.nats_server:
        parser.error("the programs laureld and nats-server are needed")
    if options.weights and len(options.weights) != options.nodes:
        parser.error("--weights needs one number per node")
    options.laureld = os.path.abspath(options.laureld)
    options.nats_server = os.path.abspath(options.nats_server)
    for program in (options.laureld, options.nats_server):
        if not shutil.which(program):
            parser.error(f"{program} isn't an executable file")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    cluster = Regions(options) if options.regions else Cluster(options)
    try:
        cluster.run()
        print("The regions are ready." if options.regions else "The cluster is ready.", "Interrupt to stop it.", flush=True)
        while True:
            cluster.look()
            time.sleep(0.5)
    except KeyboardInterrupt:
        pass
    finally:
        cluster.stop()


if __name__ == "__main__":
    main()
