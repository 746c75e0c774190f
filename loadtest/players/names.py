"""Measures display names: memory for each profile, the cost of a top 100 with names, and how soon a change shows on all nodes.

Exits with 1 if a figure misses its target. The target for memory applies from a million profiles on.
"""

import argparse
import contextlib
import hashlib
import os
import re
import statistics
import sys
import tempfile
import time
import urllib.request
import uuid
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from client import LENGTH, Client
from laureld import Document
from servers import Cluster, Standalone
from waiting import eventually

WORDS = ["Mona", "Turbo", "Zoë", "Drift", "Apex", "Kai", "Nitro", "Luna", "Ghost", "Viper", "Max", "Pixel", "Storm", "Fox", "Rally", "Nova"]
TOP = "GET /v1/leaderboards/race/top?limit=100"
PIPELINE = 16


class LargeCluster(Cluster):
    def settings(self, index: int) -> Document:
        return super().settings(index) | {"cluster-log-bytes": 1 << 30}


def profile(number: int) -> Document:
    """A random UUID, and a name of about 12 bytes."""
    digest = hashlib.sha256(str(number).encode()).digest()
    name = f"{WORDS[digest[16] % 16]}{WORDS[digest[17] % 16]}{number % 1000}"
    return {"user": str(uuid.UUID(bytes=digest[:16], version=4)), "name": name}


class Project:
    def __init__(self, server: Standalone, name: str) -> None:
        self.server = server
        server.administer("POST /tenants/default/projects", {"id": name, "name": name, "environment": "test"})
        self.key = server.administer(f"POST /projects/{name}/keys", {"name": name, "scopes": ["read", "write", "admin"]})["key"]
        # Until all nodes know the key.
        time.sleep(1)
        self.ask("POST /v1/leaderboards", {"id": "race"})
        updates = [{"leaderboard": "race", "user": profile(number)["user"], "score": 99_000 - number} for number in range(1000)]
        self.ask("POST /v1/scores/update", {"updates": updates})

    def ask(self, request: str, body: object = None, node: int = 0) -> Document:
        with contextlib.closing(Client(self.server.ports[node], self.key)) as client:
            response = client.ask(request, body)
        if any("code" in each for each in response.get("results", [response])):
            sys.exit(f"{request} failed: {str(response)[:500]}")
        return response

    def fill(self, count: int) -> None:
        def send(first: int) -> None:
            self.ask("POST /v1/players", {"players": [profile(number) for number in range(first, min(count, first + 1000))]})

        with ThreadPoolExecutor(4) as pool:
            list(pool.map(send, range(0, count, 1000)))

    def read_cost(self, seconds: float, name_count: int) -> float:
        """The processor time of all nodes for one top 100, in microseconds. Each node gets the same number of requests."""
        with contextlib.ExitStack() as stack:
            # One connection for each event loop, because a read costs less on the loop of its shard.
            ports = self.server.ports * len(os.sched_getaffinity(0))
            clients = [stack.enter_context(contextlib.closing(Client(port, self.key))) for port in ports]
            before, end, count = processor_seconds(self.server), time.monotonic() + seconds, 0
            while time.monotonic() < end:
                for client in clients:
                    client.socket.sendall(client.encode(TOP) * PIPELINE)
                    for _ in range(PIPELINE):
                        body = client.take(int(LENGTH.findall(client.take_until(b"\r\n\r\n"))[0]))
                        if not body.startswith(b'{"entries"') or body.count(b'"name"') != name_count:
                            sys.exit(f"unexpected page: {body[:300]!r}")
                    count += PIPELINE
            return (processor_seconds(self.server) - before) / count * 1e6

    def delay(self, request: str, body: object, old_name: str) -> float:
        """Seconds from sending a change until no node's stream or page has the old name."""
        with contextlib.ExitStack() as stack:
            urls = [f"http://127.0.0.1:{port}/v1/leaderboards/race/live" for port in self.server.ports]
            streams = [stack.enter_context(urllib.request.urlopen(urllib.request.Request(url, headers={"X-Api-Key": self.key}), timeout=10))
                       for url in urls]
            for stream in streams:
                next(line for line in stream if old_name in line.decode())
            start = time.monotonic()
            self.ask(request, body)
            for stream in streams:
                next(line for line in stream if line.startswith(b"data: ") and old_name not in line.decode())
            eventually(lambda: all(old_name not in str(self.ask(TOP, node=node)) for node in range(self.server.size)))
            return time.monotonic() - start


def process_files(server: Standalone, name: str) -> list[str]:
    return [Path(f"/proc/{server.processes[f'node-{index}'].pid}/{name}").read_text() for index in range(server.size)]


def processor_seconds(server: Standalone) -> float:
    ticks = [int(field) for text in process_files(server, "stat") for field in text.rpartition(")")[2].split()[11:13]]
    return sum(ticks) / os.sysconf("SC_CLK_TCK")


def resident_bytes(server: Standalone) -> list[int]:
    return [int(re.findall(r"VmRSS:\s*(\d+)", text)[0]) * 1024 for text in process_files(server, "status")]


def measure(server: Standalone, count: int, seconds: float) -> bool:
    plain, named = Project(server, "plain"), Project(server, "named")
    server.restart()
    plain.read_cost(seconds, 0)
    empty, start, used = resident_bytes(server), time.monotonic(), processor_seconds(server)

    def memory(moment: str) -> float:
        size = max(now - before for now, before in zip(resident_bytes(server), empty)) / count
        print(f"resident memory {moment}: {size:.0f} bytes a profile on the fullest node", flush=True)
        return size

    named.fill(count)
    print(f"{count:,} profiles on {server.size} node(s), {count / (time.monotonic() - start):,.0f} a second, "
          f"{(processor_seconds(server) - used) / count * 1e6:.0f} µs of processor time each")
    memory("right after the import")
    pairs = [(plain.read_cost(seconds, 0), named.read_cost(seconds, 100)) for _ in range(5)]
    ratios = sorted(with_names / without for without, with_names in pairs)
    without, with_names = map(statistics.median, zip(*pairs))
    print(f"top 100: {without:.0f} µs without names, {with_names:.0f} µs with; ratio {ratios[2]:.2f} ({ratios[0]:.2f} to {ratios[-1]:.2f})")
    delays = []
    changes = {"rename": "PUT /v1/players/{}", "reset": "DELETE /v1/players/{}/name", "erasure": "DELETE /v1/users/{}"}
    for index, (change, request) in enumerate(changes.items()):
        body = {"name": "Renamed"} if change == "rename" else None
        players = map(profile, range(3 * index, 3 * index + 3))
        delays.append(max(named.delay(request.format(each["user"]), body, each["name"]) for each in players))
        print(f"{change}: everywhere after {delays[-1]:.2f} s at most")
    size = memory("after the reads")
    server.restart()
    named.ask("GET /v1/players?prefix=mona")
    time.sleep(seconds)
    size = max(size, memory("after a restart"))
    return ratios[2] <= 1.5 and max(delays) <= 2 and (size <= 100 or count < 1_000_000)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--profiles", type=int, default=1_000_000, help="at least 100")
    parser.add_argument("--seconds", type=float, default=3, help="of each of the ten read runs")
    parser.add_argument("--cluster", action="store_true", help="three nodes with NATS and Postgres")
    options = parser.parse_args()
    kind: type[Standalone] = LargeCluster if options.cluster else Standalone
    with tempfile.TemporaryDirectory(prefix="laurel-names-") as folder, contextlib.closing(kind(Path(folder))) as server:
        server.open()
        if not measure(server, options.profiles, options.seconds):
            sys.exit("a target was missed")


if __name__ == "__main__":
    main()
