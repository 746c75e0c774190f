"""Measures the memory of hashes and the speed of their commands, beside a redis-server.

    values.py LAURELD [--hashes 100000]

Both servers listen on free ports of 127.0.0.1 only, and neither waits for its disk.
"""

import argparse
import contextlib
import pathlib
import statistics
import subprocess
import tempfile
import time
from collections.abc import Iterator
from typing import NamedTuple

from ports import free_port
from telemetry import running

PROJECTS = ("game~redis", "spread")
FIELDS = 20
COMMANDS = ["SET s:__rand_int__ text", "GET s:__rand_int__", "HSET player:__rand_int__ field-3 other", "HGETALL player:__rand_int__"]


class Server(NamedTuple):
    pid: int
    port: int
    login: list[str]

    def memory(self, figure: str = "VmRSS") -> int:
        lines = pathlib.Path(f"/proc/{self.pid}/status").read_text().splitlines()
        return next(int(line.split()[1]) * 1024 for line in lines if line.startswith(figure))

    def settled(self) -> int:
        """The resident bytes when they have been the same for five seconds, and so no checkpoint has copies of pages."""
        before, now = 0, self.memory()
        while abs(now - before) > 1 << 20:
            time.sleep(5)
            before, now = now, self.memory()
        return now

    def fill(self, numbers: range) -> None:
        """Adds hashes. Their names are those that redis-benchmark makes."""
        for start in range(0, len(numbers), 10_000):
            lines = [
                f"HSET player:{number:012d} " + " ".join(f"field-{field} value-{number}" for field in range(FIELDS)) + "\r\n"
                for number in numbers[start : start + 10_000]
            ]
            command = ["redis-cli", "-p", str(self.port), *self.login, "--pipe"]
            said = subprocess.run(command, input="".join(lines).encode(), capture_output=True, check=True).stdout.decode()
            assert f"errors: 0, replies: {len(lines)}" in said, said

    def rate(self, command: str, keys: int) -> float:
        load = ["-c", "32", "-P", "16", "-n", "200000", "-r", str(keys), "--csv", *command.split()]
        said = subprocess.run(["redis-benchmark", "-p", str(self.port), *self.login, *load], capture_output=True, check=True, text=True)
        return float(said.stdout.splitlines()[-1].split(",")[1].strip('"'))


@contextlib.contextmanager
def redis(*options: str) -> Iterator[Server]:
    port = free_port()
    command = ["redis-server", "--bind", "127.0.0.1", "--port", str(port), "--save", "", *options]
    with tempfile.TemporaryDirectory() as directory, subprocess.Popen(command, cwd=directory, stdout=subprocess.PIPE, text=True) as process:
        try:
            assert process.stdout is not None
            assert any("Ready to accept" in line for line in process.stdout)
            yield Server(process.pid, port, [])
        finally:
            process.kill()


@contextlib.contextmanager
def laurel(laureld: str, project: str, durability: str = "relaxed") -> Iterator[Server]:
    with running(laureld, f"durability={durability}", "history=off") as node:
        node.administer("POST", "/tenants/default/projects", {"id": project, "name": "Game"})
        key = node.administer("POST", f"/projects/{project}/keys", {"name": "Key", "scopes": ["read", "write", "admin"]})["key"]
        yield Server(node.process.pid, node.port("redis"), ["-a", key])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("laureld")
    parser.add_argument("--hashes", type=int, default=100_000)
    options = parser.parse_args()
    count = options.hashes
    for project in PROJECTS:
        with redis() as peer, laurel(options.laureld, project) as ours:
            empty = {server.pid: server.settled() for server in (ours, peer)}
            for numbers in (range(count), range(count, 10 * count)):
                for server in (ours, peer):
                    server.fill(numbers)
                mine, theirs = ((server.settled() - empty[server.pid]) / numbers.stop for server in (ours, peer))
                most = (ours.memory("VmHWM") - empty[ours.pid]) / numbers.stop
                print(f"{project}, {numbers.stop} hashes: {mine:.0f} bytes, {mine / theirs:.2f} of Redis; at most {most / theirs:.2f}")
            for command in COMMANDS:
                turns = [(ours.rate(command, 10 * count), peer.rate(command, 10 * count)) for _ in range(3)]
                rate, ratio = statistics.median(a for a, _ in turns), statistics.median(a / b for a, b in turns)
                print(f"{project}, {command}: {rate:.0f}/s, {ratio:.2f} of Redis", flush=True)


if __name__ == "__main__":
    main()
