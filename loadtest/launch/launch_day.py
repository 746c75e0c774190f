"""Runs `laurel-load launch-day` on a new node or cluster, and adds memory, processor time and the history's size to its report.

    make bench-launch ARGS="--rate 10000 --seconds 1200"
    make bench-launch ARGS="--cluster --rate 2000 --seconds 120"

Options that aren't listed here go to laurel-load. TEST_PROGRAMS is the folder of the programs, and TMPDIR that of the data.
"""

import argparse
import contextlib
import os
import re
import signal
import sqlite3
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from laureld import PROGRAMS, Document
from processes import run
from servers import Cluster, Standalone
from waiting import eventually

SAMPLES = 10


class OneNode(Standalone):
    def __init__(self, folder: Path, overrides: Document) -> None:
        super().__init__(folder)
        self.overrides = overrides

    def settings(self, index: int) -> Document:
        """Restores the defaults that tests shrink."""
        settings = {key: value for key, value in super().settings(index).items() if key not in ("shards", "log-segment-bytes")}
        return settings | {"webhook-allow": "127.0.0.1", "node-name": f"node-{index}"} | self.overrides

    def history_bytes(self) -> int:
        with contextlib.closing(sqlite3.connect(f"file:{self.data(0)}/history.sqlite?mode=ro", uri=True)) as history:
            return int(history.execute("SELECT page_count * page_size FROM pragma_page_count, pragma_page_size").fetchone()[0])

    def usage(self) -> dict[str, tuple[int, float]]:
        """The resident bytes and processor seconds of each node."""
        fields = {name: Path(f"/proc/{process.pid}/stat").read_text().rpartition(")")[2].split()
                  for name, process in self.processes.items() if name.startswith("node")}
        return {name: (int(stat[21]) * os.sysconf("SC_PAGE_SIZE"), (int(stat[11]) + int(stat[12])) / os.sysconf("SC_CLK_TCK"))
                for name, stat in fields.items()}


class ThreeNodes(OneNode, Cluster):
    def settings(self, index: int) -> Document:
        return super().settings(index) | {"cluster-log-bytes": 1 << 30} | self.overrides

    def history_bytes(self) -> int:
        return int(run(self.tools / "psql", self.settings(0)["history"], "-Atc", "SELECT pg_database_size(current_database())"))

    def open(self) -> None:
        """Nodes are ready before the shards have been spread over them."""
        def is_settled() -> bool:
            time.sleep(1)
            status = self.administer("GET /cluster")
            owners = [node for node in status["nodes"] if node["owned"]]
            return bool(status["healthy"]) and not status["moves"] and len(owners) == self.size

        super().open()
        eventually(is_settled)

    def kill_owner(self) -> None:
        """The busy leaderboard is in the shard with the most records."""
        shard = max(self.administer("GET /shards")["items"], key=lambda shard: shard["number"] or 0)
        name = next(node["name"] for node in self.administer("GET /nodes")["items"] if node["id"] == shard["owner"])
        with self.processes.pop(name) as process:
            process.kill()
        print(f"killed {name}, the owner of shard {shard['shard']}", flush=True)


def observe(server: OneNode, load: subprocess.Popen[str], seconds: int, *, keeps_owner: bool) -> None:
    start, before, step = time.monotonic(), server.usage(), seconds / SAMPLES
    for sample in range(1, SAMPLES + 1):
        with contextlib.suppress(subprocess.TimeoutExpired):
            load.wait(max(0, start + sample * step - time.monotonic()))
            return
        now = server.usage()
        figures = [f"{name} {memory >> 20} MiB, {(used - before[name][1]) / step:.2f} cores" for name, (memory, used) in now.items()]
        print(f"{sample * step:.0f} s: {'; '.join(figures)}", flush=True)
        before = now
        if sample == SAMPLES // 2 and isinstance(server, ThreeNodes) and not keeps_owner:
            server.kill_owner()


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter, allow_abbrev=False)
    parser.add_argument("--cluster", action="store_true", help="three nodes with NATS and Postgres; kills the busy owner halfway")
    parser.add_argument("--keep-owner", action="store_true", help="don't kill a node")
    parser.add_argument("--seconds", type=int, default=60)
    parser.add_argument("--set", action="append", default=[], metavar="KEY=VALUE", help="a setting of the nodes")
    options, rest = parser.parse_known_args()
    overrides = {key: value for key, _, value in (setting.partition("=") for setting in options.set)}
    if "history" in overrides:
        parser.error("the history can't be moved, because its size is measured")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    with contextlib.ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="laurel-launch-")))
        server = (ThreeNodes if options.cluster else OneNode)(folder, overrides)
        stack.callback(server.close)
        server.open()
        pool = stack.enter_context(ThreadPoolExecutor())
        empty = server.history_bytes()
        load = stack.enter_context(subprocess.Popen(
            [PROGRAMS / "laurel-load", "launch-day", *(f"--target=http://127.0.0.1:{port}" for port in server.ports), *rest,
             f"--admin=http://127.0.0.1:{server.admin}", f"--token=@{server.data(0)}/operator.key", f"--seconds={options.seconds}"],
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True))
        stack.callback(load.kill)
        assert load.stdout
        # The first line comes when the load starts.
        print(load.stdout.readline(), end="", flush=True)
        output = pool.submit(load.stdout.read)
        observe(server, load, max(1, options.seconds), keeps_owner=options.keep_owner)
        report = re.sub(r"(?m)^\d+ s: .*\n", "", output.result())
        print(report, end="")
        if events := re.search(r"([1-9][\d,]*) events", report):
            size = server.history_bytes() - empty
            print(f"history: {size >> 20} MiB, {size / int(events[1].replace(',', '')):.0f} bytes per event, including analytics")
        if load.wait() or server.crashes():
            print(server.crashes(), *server.complaints(), sep="\n", file=sys.stderr)
            return load.returncode or 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
