"""Scores, ranks and new connections over TLS, beside nginx in front of Node and Redis.

    tls.py LAURELD [LAURELD ...] [--runs 3] [--seconds 2] [--only REGEX] [--set NAME=VALUE] [--shared]

All servers use the same P-256 certificate, TLS 1.3, X25519, AES-128-GCM and session tickets, and take turns. Redis syncs before
it replies. Nobody keeps an access log or a history. h2load sends only one body, so its scores add to one player's total.

Prints a Markdown table of medians: the rate, the servers' processor time for a request, and both as ratios to nginx, Node and
Redis. The servers get half of the cores and the clients the rest, as if they were on separate machines.
"""

import argparse
import contextlib
import json
import os
import re
import statistics
import subprocess
import tempfile
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from compare import HERE
from laureld import Laureld
from ports import free_port
from waiting import eventually

USERS = 100_000
NGINX = """
daemon off; worker_processes {workers}; pid nginx.pid;
events {{ worker_connections 1024; }}
http {{
    access_log off;
    client_body_temp_path body; proxy_temp_path proxy; fastcgi_temp_path fastcgi; uwsgi_temp_path uwsgi; scgi_temp_path scgi;
    # Node closes idle connections after 5 s.
    upstream node {{ server 127.0.0.1:{node}; keepalive 256; keepalive_requests 10000000; keepalive_timeout 4s; }}
    server {{
        listen 127.0.0.1:{port} ssl http2 reuseport backlog=1024;
        keepalive_requests 10000000;
        ssl_certificate certificate.pem; ssl_certificate_key key.pem; ssl_session_tickets on;
        ssl_protocols TLSv1.3; ssl_ecdh_curve X25519; ssl_conf_command Ciphersuites TLS_AES_128_GCM_SHA256;
        location / {{ proxy_pass http://node; proxy_http_version 1.1; proxy_set_header Connection ""; }}
    }}
}}
"""


def run(*command: str | Path, text: str | None = None, **variables: str) -> str:
    done = subprocess.run(command, input=text, env=os.environ | variables, capture_output=True, text=True, timeout=300, check=False)
    if done.returncode != 0:
        raise SystemExit(f"{command[0]}: {done.stdout}{done.stderr}")
    return done.stdout


def succeeds(*command: str) -> bool:
    return subprocess.run(command, capture_output=True, timeout=60, check=False).returncode == 0


@dataclass
class Server:
    name: str
    port: int
    processes: list[int]
    # Node ignores the key, but its requests are as long as Laurel's.
    key: str = "k" * 52

    def url(self, path: str) -> str:
        return f"https://127.0.0.1:{self.port}{path}"

    def curl(self, path: str) -> list[str]:
        return ["curl", "-sS", "--fail", "--noproxy", "*", "--insecure", "-H", f"X-Api-Key: {self.key}", self.url(path)]

    def processor_seconds(self) -> float:
        ticks = (Path(f"/proc/{process}/stat").read_text().rsplit(")")[-1].split()[11:13] for process in self.processes)
        return sum(int(user) + int(system) for user, system in ticks) / os.sysconf("SC_CLK_TCK")


class Bench(contextlib.ExitStack):
    """Starts servers, and runs clients that return how many requests succeeded."""

    def __init__(self, folder: Path, seconds: int, *, is_shared: bool = False) -> None:
        super().__init__()
        self.folder, self.seconds = folder, seconds
        self.users = [f"player-{number:08d}" for number in range(1, USERS + 1)]
        run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=localhost",
            "-keyout", folder / "key.pem", "-out", folder / "certificate.pem")
        run("go", "build", "-o", folder / "connections", HERE / "connections.go", HERE / "handshake.go")
        (folder / "score").write_text(json.dumps({"leaderboard": "total", "user": self.users[0], "score": 1}))
        (folder / "ranks").write_text("".join(f"/v1/leaderboards/bench/rank/{user}\n" for user in self.users[::10]))
        cores = sorted(os.sched_getaffinity(0))
        self.server_cores = cores if is_shared else cores[len(cores) // 2:]
        self.pinning = ("taskset", "--cpu-list", ",".join(map(str, self.server_cores)))
        # SwiftNIO counts the machine's cores, whatever the affinity is.
        os.environ["NIO_SINGLETON_GROUP_LOOP_COUNT"] = str(len(self.server_cores))
        os.sched_setaffinity(0, set(cores) - set(self.server_cores) or cores)

    def start(self, *command: str | Path) -> int:
        command = (*self.pinning, *command)
        process = self.enter_context(subprocess.Popen(command, cwd=self.folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
        self.callback(process.terminate)
        return process.pid

    def start_peer(self) -> Server:
        redis, node = str(free_port()), str(free_port())
        server = Server("nginx, Node and Redis", free_port(), [self.start(
            "redis-server", "--port", redis, "--bind", "127.0.0.1", "--save", "", "--appendonly", "yes", "--appendfsync", "always")])
        eventually(lambda: succeeds("redis-cli", "-p", redis, "PING"), "Redis replies", seconds=60)
        run("redis-cli", "-p", redis, "--pipe", text="".join(f"ZADD bench 0 {user}\r\n" for user in self.users))
        server.processes.append(self.start("node", HERE / "node-redis.mjs", node, redis))
        (self.folder / "nginx.conf").write_text(NGINX.format(workers=len(self.server_cores), node=node, port=server.port))
        master = self.start("/usr/sbin/nginx", "-p", self.folder, "-e", "stderr", "-c", "nginx.conf")
        eventually(lambda: succeeds(*server.curl(f"/v1/leaderboards/bench/rank/{self.users[0]}")), "nginx returns a rank", seconds=60)
        server.processes += map(int, run("pgrep", "--parent", str(master)).split())
        return server

    def start_laurel(self, program: Path, settings: list[str]) -> Server:
        port = free_port()
        node = self.enter_context(Laureld(
            self.folder, f"http=127.0.0.1:{port}", "tls-certificate=certificate.pem", "tls-key=key.pem", *settings,
            data=Path(f"laurel-{port}"), program=[*self.pinning, program.resolve()]))
        server = Server(str(program), port, [node.process.pid], node.secret("admin.key"))
        for board, operator in (("bench", "best"), ("total", "sum")):
            definition = {"id": board, "columns": [{"type": "integer", "operator": operator}]}
            run(*server.curl("/v1/leaderboards"), "--json", json.dumps(definition))
        run(*server.curl("/v1/scores/bulk"), "-H", "Content-Type: application/x-ndjson", "--data-binary", "@-",
            text="".join(f'{{"leaderboard":"bench","user":"{user}","score":0}}\n' for user in self.users))
        return server

    def wrk(self, server: Server, script: str) -> int:
        output = run("wrk", "-t1", "-c64", f"-d{self.seconds}s", "-s", HERE / script, server.url("/v1/scores/update"),
                     LAUREL_KEY=server.key, LAUREL_USERS=str(USERS), LAUREL_SEED=str(int(time.time())))
        if "Non-2xx" in output or "Socket errors" in output:
            raise SystemExit(output)
        return int(re.findall(r"(\d+) requests in", output)[0])

    def h2load(self, server: Server, *options: str | Path) -> int:
        output = run("h2load", f"-D{self.seconds}", "-H", f"x-api-key: {server.key}", "-B", server.url(""), *options)
        if "protocol: h2" not in output or " 0 failed, 0 errored" not in output:
            raise SystemExit(output)
        return int(re.findall(r"(\d+) succeeded", output)[0])

    def connect(self, server: Server, *options: str) -> int:
        return int(run(self.folder / "connections", f"-port={server.port}", f"-duration={self.seconds}s", f"-users={USERS}", *options,
                       LAUREL_KEY=server.key, GOGC="800"))

    def loads(self) -> dict[str, Callable[[Server], int]]:
        score = ("-d", self.folder / "score", "-H", "content-type: application/json", "/v1/scores/update")
        return {
            "HTTP/1.1, durable score": lambda server: self.wrk(server, "single.lua"),
            "HTTP/1.1, rank": lambda server: self.wrk(server, "rank.lua"),
            "HTTP/2, durable score": lambda server: self.h2load(server, "-c64", *score),
            "HTTP/2, rank": lambda server: self.h2load(server, "-c64", "-i", self.folder / "ranks"),
            "HTTP/2, rank, multiplexed": lambda server: self.h2load(server, "-c8", "-m8", "-i", self.folder / "ranks"),
            "new HTTP/1.1 connection": lambda server: self.connect(server, "-protocol=http/1.1"),
            "new HTTP/2 connection": self.connect,
            "resumed HTTP/2 connection": lambda server: self.connect(server, "-resume"),
        }

    def measure(self, server: Server, load: Callable[[Server], int]) -> tuple[float, float]:
        """Requests in a second, and in a second of processor time."""
        before = server.processor_seconds()
        if not (count := load(server)):
            raise SystemExit(f"{server.name} completed no request. Is the machine busy?")
        return count / self.seconds, count / (server.processor_seconds() - before)


def cell(turns: list[list[tuple[float, float]]], index: int) -> str:
    """The peer is first in each turn."""
    rate, efficiency = (statistics.median(turn[index][kind] for turn in turns) for kind in (0, 1))
    ratios = (statistics.median(turn[index][kind] / turn[0][kind] for turn in turns) for kind in (0, 1))
    return f"{rate / 1000:.1f}k/s, {1e6 / efficiency:.0f} µs" + (": **{:.2f}**, {:.2f}".format(*ratios) if index else "")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("laureld", type=Path, nargs="+")
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--seconds", type=int, default=2)
    parser.add_argument("--only", default="", help="the rows to measure")
    parser.add_argument("--set", action="append", default=["history=off"], help="a setting of laureld")
    parser.add_argument("--shared", action="store_true", help="let clients and servers use all cores")
    options = parser.parse_args()
    with (
        tempfile.TemporaryDirectory(prefix="laurel-tls-") as folder,
        Bench(Path(folder), options.seconds, is_shared=options.shared) as bench,
    ):
        servers = [bench.start_peer()] + [bench.start_laurel(program, options.set) for program in options.laureld]
        # Lets Node compile its hot functions.
        for script in ("rank.lua", "single.lua"):
            bench.wrk(servers[0], script)
        print("| 64 at a time |", " | ".join(server.name for server in servers), "|\n|---|" + "---|" * len(servers))
        for name, load in bench.loads().items():
            if re.search(options.only, name):
                turns = [[bench.measure(server, load) for server in servers] for _ in range(options.runs)]
                print(f"| {name} |", " | ".join(cell(turns, index) for index in range(len(servers))), "|", flush=True)


if __name__ == "__main__":
    main()
