"""Finds the capacity of a new node or cluster, offers it twice as many scores with `laurel-load run`, and watches it recover.

    make bench-overload
    make bench-overload ARGS="--cluster --batch 1"

TEST_PROGRAMS is the folder of the programs, and TMPDIR that of the data.
"""

import argparse
import contextlib
import json
import signal
import subprocess
import sys
import tempfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from client import Client
from launch_day import OneNode, ThreeNodes
from laureld import PROGRAMS, Document
from waiting import eventually

LEAD_IN, LEAD_OUT = 1, 6
"""Seconds at a third of the capacity, before and after the overload."""


def make_tenant(server: OneNode, name: str) -> str:
    """Returns its key."""
    server.administer("POST /tenants", {"id": name, "name": name, "plan": "unlimited"})
    server.administer(f"POST /tenants/{name}/projects", {"id": name, "name": name})
    key = str(server.administer(f"POST /projects/{name}/keys", {"name": "load", "scopes": ["read", "write", "admin"]})["key"])
    board = {"id": "lb", "columns": [{"name": "score", "type": "decimal", "operator": "latest"}]}

    def has_board(port: int) -> bool:
        with contextlib.closing(Client(port, key)) as client:
            return client.ask("POST /v1/leaderboards", board).get("code") in (None, "leaderboard_exists")

    for port in server.ports:
        eventually(partial(has_board, port))
    return key


def load(server: OneNode, key: str, batch: int, **scenario: object) -> Document:
    path = server.folder / "load"
    path.with_suffix(".yaml").write_text(json.dumps({"mix": {"batch" if batch > 1 else "update": 1}, "batch_size": batch, **scenario}))
    first, *others = (f"http://127.0.0.1:{port}" for port in server.ports)
    done = subprocess.run([PROGRAMS / "laurel-load", "run", f"{path}.yaml", f"--target={first}", *(f"--node={url}" for url in others),
                           f"--key={key}", f"--report={path}"], capture_output=True, text=True, check=False)
    assert done.returncode in (0, 1), done.stderr
    return dict(json.loads(path.with_suffix(".json").read_text()))


def probe(port: int, key: str, stop: threading.Event, request: str, body: object = None) -> list[tuple[float, float, bool]]:
    """Returns when each request began, how long it took and whether it failed."""
    samples = []
    with contextlib.closing(Client(port, key)) as client:
        while not stop.wait(0.02):
            start = time.monotonic()
            client.send(request, body)
            has_failed = "code" in client.receive()
            samples.append((start, time.monotonic() - start, has_failed))
    return samples


def accepted(intervals: list[Document]) -> float:
    return float(sum(part["count"] - part["failed"] for part in intervals) / sum(part["seconds"] for part in intervals))


def measure(server: OneNode, options: argparse.Namespace) -> bool:
    busy, neighbour = make_tenant(server, "busy"), make_tenant(server, "neighbour")
    run, end, stop = partial(load, server, busy, options.batch), LEAD_IN + options.seconds, threading.Event()
    score = {"leaderboard": "lb", "user": "a", "score": 1}
    with ThreadPoolExecutor() as pool:
        watch = partial(probe, server.ports[-1])
        probes = {"its reads": pool.submit(watch, busy, stop, "GET /v1/leaderboards/lb/top?limit=10"),
                  "a neighbour's scores": pool.submit(watch, neighbour, stop, "POST /v1/scores/update", score)}
        try:
            trials = [run(connections=count, duration=1 + options.seconds / 3) for count in (256, 1024 if options.batch == 1 else 64)]
            peak = max(accepted([part for part in trial["intervals"] if part["at"] >= 1]) for trial in trials)
            result = run(arrivals="poisson", rate=peak / 3, spikes=[{"at": LEAD_IN, "for": options.seconds, "times": 6}],
                         connections=options.connections, waiting=max(1, int(peak / 10)), duration=end + LEAD_OUT)
            origin = time.monotonic() - result["seconds"]
        finally:
            stop.set()
    during = [part for part in result["intervals"] if LEAD_IN <= part["at"] < end]
    share, refusals = accepted(during) / peak, result.get("failures")
    print(f"peak: {peak * options.batch:,.0f} scores/s, {options.batch} in each request")
    print(f"accepted at twice that: {share:.2f} of the peak")
    print(f"refused: {result['all']['failed']:,} requests; not sent for want of a connection: {result['dropped']:,}")
    if refusals:
        print(f"refusals: p50 {refusals['p50'] / 1000:.0f} ms, p99 {refusals['p99'] / 1000:.0f} ms")
    failures = result["unanswered"] + sum("overloaded" not in error for error in result["errors"])
    for name, samples in probes.items():
        times = sorted(taken * 1000 for start, taken, _ in samples.result() if start + taken >= origin + LEAD_IN and start < origin + end)
        failures += (failed := sum(has_failed for _, _, has_failed in samples.result()))
        print(f"{name}: p50 {times[len(times) // 2]:.0f} ms, p99 {times[len(times) * 99 // 100]:.0f} ms, {failed} failed")
    last_refusal = max([end, *(part["at"] + part["seconds"] for part in result["intervals"] if part["failed"])])
    recovery = next((part["at"] for part in result["intervals"] if part["at"] >= last_refusal and 0 < part["p99"] < 100_000), 1e9) - end
    print(f"no more refusals, and p99 below 100 ms: {f'after {recovery:.1f} s' if recovery < LEAD_OUT else 'never'}")
    if options.report:
        options.report.write_text(json.dumps(result))
    return bool(share >= 0.85 and refusals and refusals["p99"] <= 100_000 and recovery <= 5 and not failures)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--cluster", action="store_true", help="three nodes with NATS and Postgres")
    parser.add_argument("--batch", type=int, default=100, help="scores in each request")
    parser.add_argument("--connections", type=int, default=4000)
    parser.add_argument("--seconds", type=int, default=30, help="of overload")
    parser.add_argument("--report", type=Path, help="a file for the JSON report of the overload")
    parser.add_argument("--set", action="append", default=[], metavar="KEY=VALUE", help="a setting of the nodes")
    options = parser.parse_args()
    overrides = {key: value for key, _, value in (setting.partition("=") for setting in options.set)}
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    with (tempfile.TemporaryDirectory(prefix="laurel-overload-") as folder,
          contextlib.closing((ThreeNodes if options.cluster else OneNode)(Path(folder), overrides)) as server):
        server.open()
        return 0 if measure(server, options) else 1


if __name__ == "__main__":
    sys.exit(main())
