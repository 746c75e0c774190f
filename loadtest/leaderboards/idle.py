"""Measures the processor time of an idle node, empty and with many projects, and of starting and stopping it.

    idle.py LAURELD [--projects 10000] [--seconds 60]

Each project has a tenant, a key, and a weekly leaderboard with one score.
"""

import argparse
import concurrent.futures
import contextlib
import json
import os
import tempfile
import time

from benchmarks import BenchmarkNode


def processor_time(node: BenchmarkNode) -> float:
    """Reads the process's clock (clock_getcpuclockid), which is finer than /proc."""
    return time.clock_gettime(~node.process.pid << 3 | 2)


def add_project(node: BenchmarkNode, number: int, plan: str = "unlimited") -> None:
    name = f"game-{number}"
    node.administer("POST", "/tenants", {"id": name, "name": name, "plan": plan})
    node.administer("POST", f"/tenants/{name}/projects", {"id": name, "name": name})
    key = node.administer("POST", f"/projects/{name}/keys", {"name": "server", "scopes": ["write", "admin"]})["key"]
    requests = {
        "/v1/leaderboards": {"id": "race", "windows": [{"name": "weekly", "every": "week"}]},
        "/v1/scores/update": {"leaderboard": "race", "user": "ann", "score": 1},
    }
    with contextlib.closing(node.connect()) as connection:
        for path, body in requests.items():
            connection.request("POST", path, json.dumps(body).encode(), {"X-Api-Key": key, "Content-Type": "application/json"})
            response = connection.getresponse()
            content = response.read()
            assert response.status < 300, content


def report(node: BenchmarkNode, title: str, settle: float, seconds: float) -> None:
    time.sleep(settle)
    before = processor_time(node)
    time.sleep(seconds)
    print(f"idle, {title}: {100 * (processor_time(node) - before) / seconds:.2f} % of a core", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("laureld")
    parser.add_argument("--projects", type=int, default=10_000)
    parser.add_argument("--plan", default="unlimited")
    parser.add_argument("--seconds", type=float, default=60, help="length of each measurement")
    parser.add_argument("--settle", type=float, default=360, help="seconds between the last request and the measurement")
    options = parser.parse_args()
    with (tempfile.TemporaryDirectory() as directory,
          BenchmarkNode(options.laureld, directory, "admin=127.0.0.1:0", "log-level=warning") as node):
        print(f"start: {processor_time(node):.2f} s of processor time", flush=True)
        report(node, "empty", 2, options.seconds)
        if options.projects:
            with concurrent.futures.ThreadPoolExecutor(16) as threads:
                list(threads.map(lambda number: add_project(node, number, options.plan), range(options.projects)))
            report(node, f"{options.projects:,} projects", options.settle, options.seconds)
        before = processor_time(node)
        node.stop()
        print(f"stop: {os.times().children_user + os.times().children_system - before:.2f} s of processor time")


if __name__ == "__main__":
    main()
