"""The regions eu and us, with one node each. They mirror each other, and eu is the home of all but `us-*`."""

import argparse
import contextlib
import json
import signal
import time
from pathlib import Path
from typing import Any

import launch
from http_messages import send_json
from laureld import PROGRAMS, REPOSITORY, catching_up
from ports import free_port
from waiting import eventually


class Region:
    def __init__(self, cluster: launch.Cluster) -> None:
        self.cluster, self.data = cluster, Path(cluster.data(0))

    def ask(self, request: str, body: object = None, key: str | None = None) -> Any:
        """`request` is a method and a path, of the game API or the admin API."""
        method, path = request.split()
        options = self.cluster.options
        port, secret = (options.admin, "operator.key") if path.startswith("/admin") else (options.http, "admin.key")
        return json.loads(send_json(port, key or (self.data / secret).read_text().strip(), method, path, body).body or "{}")

    def catch_up(self, *only: str) -> None:
        response = self.ask("POST /admin/v1/catch-up", catching_up(only))
        assert "caught_up" in response, response

    def send(self, number: signal.Signals, *kinds: str) -> None:
        """The kinds of processes are node and nats."""
        for name, process in self.cluster.processes.items():
            if name.startswith(kinds):
                process.send_signal(number)
                if number == signal.SIGKILL:
                    process.wait()

    def restart(self) -> None:
        """Starts the processes that have ended."""
        for name in list(self.cluster.processes):
            self.cluster.start_again(name)
        self.cluster.wait_for_node(0)


class TwoRegions:
    def __init__(self, folder: Path, stack: contextlib.ExitStack, *, has_history: bool = False) -> None:
        port = free_port([*range(4), *range(100, 104)])
        self.launcher = launch.Regions(argparse.Namespace(
            directory=folder, regions="eu,us", nodes=1, shards=2, weights=None, latency_ms=1, jitter_ms=0, seed=1,
            laureld=PROGRAMS / "laureld", nats_server=REPOSITORY / ".build-nats/nats-server", all_features=has_history,
            set=["demo=off", "backup=off", "cluster-log-groups=1", "cluster-events-bytes=0"],
            http=port, redis=port + 1, admin=port + 2, telemetry=port + 3))
        self.eu, self.us = map(Region, self.launcher.clusters)
        stack.callback(self.launcher.stop)
        for region in (self.eu, self.us):
            stack.callback(region.send, signal.SIGKILL, "node", "nats")
        self.launcher.run()

    def wait_for_mirror(self) -> None:
        """Until the mirror in us has everything that eu has acknowledged so far."""
        start = time.monotonic()

        def is_current() -> bool:
            waited = time.monotonic() - start
            age = self.us.ask("GET /admin/v1/regions/eu")["mirror"]["age_ms"]
            return age is not None and age < min(waited * 1000, 3000)

        eventually(is_current)
