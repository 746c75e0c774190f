"""Measures what telemetry costs in updates a second, and how large and slow a scrape is with many projects.

    telemetry.py LAURELD [--pairs 20] [--seconds 2] [--projects 1000]

Two nodes get single scores from wrk in turn, one with telemetry off, one that is scraped and sends OTLP. The one that waits is
stopped, so that its background work doesn't slow the other. All listen on free ports of 127.0.0.1 only.
"""

import argparse
import contextlib
import http.server
import os
import pathlib
import signal
import statistics
import subprocess
import tempfile
import threading
import time
import urllib.request
from collections.abc import Callable, Iterator

from benchmarks import BenchmarkNode, name
from waiting import eventually

SCRIPT = pathlib.Path(__file__).parent.parent / "http" / "single.lua"
DEFINITION = {"columns": [{"name": "points", "type": "integer"}]}


class Collector(http.server.BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response_only(200)
        self.send_header("Content-Length", "0")
        self.end_headers()


@contextlib.contextmanager
def running(laureld: str, *settings: str) -> Iterator[BenchmarkNode]:
    with tempfile.TemporaryDirectory() as directory, BenchmarkNode(laureld, f"{directory}/node", "admin=127.0.0.1:0", *settings) as node:
        node.create([0], DEFINITION)
        yield node


def scrape(node: BenchmarkNode, path: str = "") -> tuple[float, bytes]:
    begun = time.perf_counter()
    with urllib.request.urlopen(f"http://127.0.0.1:{node.port('telemetry')}/metrics{path}") as answer:
        text = answer.read()
    return time.perf_counter() - begun, text


def updates(node: BenchmarkNode, seconds: int, seed: int, is_scraped: bool) -> float:
    environment = {**os.environ, "LAUREL_KEY": node.key, "LAUREL_BOARD": name(0), "LAUREL_SEED": str(seed)}
    command = ["wrk", "-t1", "-c128", f"-d{seconds}s", "-s", str(SCRIPT), f"http://127.0.0.1:{node.port()}/v1/scores/update"]
    with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, text=True) as load:
        if is_scraped:
            scrape(node)
        report = load.communicate()[0]
    assert "not 200" not in report, report
    return float(report.split("Requests/sec:")[1].split()[0])


def compare(off: BenchmarkNode, on: BenchmarkNode, pairs: int, rate: Callable[[BenchmarkNode, int], float]) -> None:
    rates: dict[BenchmarkNode, list[float]] = {off: [], on: []}
    for pair in range(pairs):
        for node in (off, on) if pair % 2 else (on, off):
            node.process.send_signal(signal.SIGCONT)
            rates[node].append(rate(node, pair))
            node.process.send_signal(signal.SIGSTOP)
    low, middle, high = statistics.quantiles(with_it / without for with_it, without in zip(rates[on], rates[off], strict=True))
    print(f"updates a second: {statistics.median(rates[off]):.0f} off, {statistics.median(rates[on]):.0f} on")
    print(f"on / off: {middle:.3f}, half of the pairs between {low:.3f} and {high:.3f}", flush=True)


def scrape_projects(node: BenchmarkNode, count: int) -> None:
    node.administer("POST", "/tenants", {"id": "studio", "name": "Studio", "plan": "unlimited"})
    for number in range(count):
        node.administer("POST", "/tenants/studio/projects", {"id": f"game-{number}", "name": "Game"})
        node.key = node.administer("POST", f"/projects/game-{number}/keys", {"name": "Key", "scopes": ["write", "admin"]})["key"]
        node.create([0], DEFINITION, connections=1)
        node.upload(1, "ada")
    eventually(lambda: f'"game-{count - 1}"'.encode() in scrape(node, "/projects")[1], "all projects have metrics", seconds=node.patience)
    for path in ("", "/projects"):
        scrapes = sorted(scrape(node, path) for _ in range(50))
        print(f"/metrics{path}: {len(scrapes[0][1]) / 1000:.0f} kB, {scrapes[25][0] * 1000:.1f} ms, at most {scrapes[-1][0] * 1000:.1f}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("laureld")
    parser.add_argument("--pairs", type=int, default=20)
    parser.add_argument("--seconds", type=int, default=2)
    parser.add_argument("--projects", type=int, default=1000)
    options = parser.parse_args()
    collector = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Collector)
    threading.Thread(target=collector.serve_forever, daemon=True).start()
    telemetry = ("telemetry=127.0.0.1:0", f"otlp=http://127.0.0.1:{collector.server_port}")
    with running(options.laureld, *telemetry) as node:
        scrape_projects(node, options.projects)
    with running(options.laureld) as off, running(options.laureld, *telemetry) as on:
        compare(off, on, options.pairs, lambda node, pair: updates(node, options.seconds, pair, node is on))


if __name__ == "__main__":
    main()
