"""A scenario's view of its nodes: the alerts of a real Prometheus, and the findings of `laurel doctor`."""

import contextlib
import dataclasses
import json
import os
import re
import shlex
import shutil
import subprocess
import tempfile
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any

from laureld import PROGRAMS, SMALL_SEGMENTS, Laureld
from ports import free_port
from shared_cluster import SharedCluster
from waiting import eventually
from watching import Prometheus

WINDOWS = {"2m": 5, "5m": 6, "30m": 7, "1h": 10, "2h": 8, "6h": 11, "1d": 12, "3d": 13}


def shortened(rules: str) -> str:
    """The rules of deploy/ with seconds in place of minutes and hours."""
    rules = re.sub(r"\[(\w+)\]", lambda window: f"[{WINDOWS[window[1]]}s]", rules).replace(">= 20\n", ">= 5\n")
    return re.sub(r"> (300|600|1800)\b", "> 15", re.sub(r"for: \w+", "for: 2s", rules))


@dataclasses.dataclass
class Scenario:
    function: Callable[["Drill"], None]
    is_shared: bool

    @property
    def name(self) -> str:
        return f"{self.function.__module__.removeprefix('scenarios.')}.{self.function.__name__}"

    def matches(self, name: str) -> bool:
        return name in (self.name, self.name.partition(".")[0])


SCENARIOS: list[Scenario] = []


def on_shared_cluster(function: Callable[["Drill"], None]) -> None:
    """Declares a scenario that breaks and repairs `drill.cluster`."""
    SCENARIOS.append(Scenario(function, is_shared=True))


def on_own_stage(function: Callable[["Drill"], None]) -> None:
    """Declares a scenario that calls `drill.start_node` or `drill.start_cluster`, or starts servers itself and calls `drill.watch`."""
    SCENARIOS.append(Scenario(function, is_shared=False))


class Drill:
    """Files belong in `directory`, and whatever must be stopped on `stack`."""

    cluster: SharedCluster
    prometheus: Prometheus

    def __init__(self, patience: float) -> None:
        self.directory = Path(tempfile.mkdtemp(prefix="laurel-drill-"))
        # Postgres runs as another user.
        self.directory.chmod(0o777)
        self.stack, self.patience, self.keeps_logs = contextlib.ExitStack(), patience, False
        self.played = set[str]()
        self.targets: list[str] = []
        self.listeners = {name: f"127.0.0.1:{free_port()}" for name in ("http", "admin", "telemetry")}

    def close(self) -> None:
        self.stack.close()
        if self.keeps_logs:
            print(f"The logs are in {self.directory}", flush=True)
        else:
            shutil.rmtree(self.directory)

    def play(self, scenario: Scenario) -> None:
        self.played.clear()
        try:
            scenario.function(self)
            self.settle()
        except BaseException:
            self.keeps_logs = True
            raise

    def watch(self, targets: list[str], admin: str, token: Path) -> None:
        """Aims Prometheus at these telemetry addresses, and `laurel` at this admin API. All are HOST:PORT."""
        self.access = [f"--admin={admin}", f"--token=@{token}"]
        if targets != self.targets:
            if self.targets:
                self.prometheus.close()
            self.targets, folder = list(targets), Path(tempfile.mkdtemp(prefix="prometheus-", dir=self.directory))
            self.prometheus = self.stack.enter_context(contextlib.closing(Prometheus(folder, targets, shortened)))

    def start_cluster(self, *settings: str) -> None:
        self.cluster = SharedCluster(self.directory, self.stack, settings)
        self.watch(self.cluster.targets, self.cluster.admin, self.directory / "node-1/operator.key")
        self.settle()

    def start_node(self, *settings: str, environment: Mapping[str, str] | None = None, wrapper: Sequence[str] = ()) -> Laureld:
        """Starts and watches a standalone node. After it has stopped, another call continues with its data and ports."""
        listeners = [f"{name}={address}" for name, address in self.listeners.items()]
        node = self.stack.enter_context(Laureld(
            self.directory, "shards=2", SMALL_SEGMENTS, "checkpoint-seconds=3", *listeners, *settings,
            program=[*wrapper, PROGRAMS / "laureld"], environment={**os.environ, **(environment or {})}, log=self.directory / "node.log"))
        self.watch([self.listeners["telemetry"]], self.listeners["admin"], node.data / "operator.key")
        return node

    def laurel(self, command: str, *, check: bool = False) -> str:
        """Runs a command against the admin API, and shows what an operator would read."""
        done = self.run(*shlex.split(command))
        print(f"$ laurel {command}\n{done.stdout}{done.stderr}", end="", flush=True)
        assert not check or done.returncode == 0, f"exit code {done.returncode}"
        return done.stdout

    def firing(self) -> set[str]:
        return {series["metric"]["alertname"].removeprefix("Laurel") for series in self.prometheus.ask('ALERTS{alertstate="firing"}')}

    def problems(self) -> list[str]:
        """Doctor's problems, each as `CHECK MESSAGE`."""
        done = self.run("doctor", "--json", "--upgrade-minutes=0")
        assert done.stdout, done.stderr
        items: list[dict[str, Any]] = json.loads(done.stdout)["items"]
        assert done.returncode == (6 if any(item["level"] == "problem" for item in items) else 0), done
        return ["{check} {message}".format(**item).replace("\n", " ") for item in items if item["level"] == "problem"]

    def expect(self, *alerts: str, doctor: str | Sequence[str], meanwhile: Callable[[], object] = lambda: None) -> None:
        """Waits until the alerts fire, and doctor fails with a problem for each of the regular expressions."""
        patterns = [doctor] if isinstance(doctor, str) else doctor

        def is_reported() -> bool:
            meanwhile()
            if not (firing := self.firing()) >= set(alerts):
                return False
            problems = self.problems()
            if not all(any(re.search(pattern, problem) for problem in problems) for pattern in patterns):
                return False
            print(f"firing: {' '.join(sorted(firing))}", *problems, sep="\ndoctor: ", flush=True)
            return True

        self.wait(is_reported, f"{alerts} fire, and doctor reports {patterns}")
        self.played |= set(alerts)

    def settle(self) -> None:
        """Waits until all nodes are ready, no alert fires and doctor succeeds. Every scenario ends with this."""
        # A busy machine is slow, and checkpoint-seconds may exceed the shortened age. These count only where they were played.
        ignored = {"ScoresSlow", "ScoresOftenSlow", "CheckpointOld"} - self.played
        alerts, check = f"Laurel({'|'.join(ignored)})", "latency" if "ScoresSlow" in ignored else ""
        calm = f'sum(laurel_ready) == {len(self.targets)} unless on () ALERTS{{alertname!~"{alerts}"}}'
        self.wait(lambda: self.prometheus.ask(calm) and all(problem.split()[0] == check for problem in self.problems()),
                  "no alert fires, and doctor succeeds")
        print("no alert fires, and doctor succeeds", flush=True)

    def wait(self, condition: Callable[[], object], what: str) -> None:
        """A failure shows what an operator would see."""
        eventually(condition, lambda: f"{what}\nfiring: {sorted(self.firing())}\ndoctor: {self.problems()}",
                   seconds=self.patience, steady=True, costly=True)

    def run(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([PROGRAMS / "laurel", *arguments, *self.access], capture_output=True, text=True, check=False, timeout=300)
