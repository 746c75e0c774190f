"""Runs the tests, which must be built: one queue of suites, the longest first, and several workers. No failed test is retried."""

import argparse
import json
import math
import os
import re
import signal
import sys
import tempfile
from collections.abc import Iterator
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from pathlib import Path

from outcome import Outcome, run
from selection import LONG_RUNS, Selection, long_runs
from suites import HERE, PYTHON_FOLDERS, ROOT, Suite, python_suites, swift_suites
from summary import summary

# Decides only the order. A suite that isn't listed starts first.
DURATIONS = HERE / "seconds.json"
# Browsers, compilers and simulations never wait. They get half of the workers at most, or they would starve each other.
PROCESSOR_BOUND = re.compile(r"^SDKTests|/DashboardTests|/LiveBoardTests|test_sweep|^ShardEngineTests|^ArchitectureTests")


def arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog=".ci/test", description=__doc__)
    parser.add_argument("--filter", action="append", default=[], type=re.compile, metavar="REGEX", help="run the tests that match")
    parser.add_argument("--skip", action="append", default=[], type=re.compile, metavar="REGEX", help="leave out the tests that match")
    parser.add_argument("--long", action="store_true", help=f"run the tests of {LONG_RUNS.name} instead of the others")
    parser.add_argument("--swift-only", action="store_true", help="leave out the tests in Python")
    parser.add_argument("--file", action="append", default=[], type=Path, help="look for tests only in this Python file")
    parser.add_argument("--build", type=Path, default=ROOT / ".build-release/release", help="folder of the Swift test program")
    parser.add_argument("--programs", type=Path, default=ROOT / ".build-release/bin", help="folder of laureld, laurel and laurel-load")
    parser.add_argument("--workers", type=int, default=min(2 * len(os.sched_getaffinity(0)), 12), help="suites that run at once")
    parser.add_argument("--timeout", type=float, default=1800, metavar="SECONDS", help="time limit for each suite")
    parser.add_argument("--steps", type=Path, help="file of .ci/timed, whose steps are listed with the totals")
    parser.add_argument("--record", action="store_true", help=f"update {DURATIONS.name}")
    return parser.parse_args()


def chosen_suites(options: argparse.Namespace) -> list[Suite]:
    selection = Selection(long_runs(), options.long, options.filter, options.skip)
    suites = [] if options.file else list(swift_suites(options.build.resolve(), selection.includes))
    for target, folder in PYTHON_FOLDERS.items():
        modules = [file.stem for file in options.file if file.resolve().parent == ROOT / folder]
        if not options.swift_only and (modules or not options.file):
            suites += python_suites(target, ROOT / folder, selection.includes, modules)
    if selection.deferred:
        print(f"{len(selection.deferred)} long runs are left to `make test-long`.")
    return suites


def run_all(suites: list[Suite], workers: int, logs: Path, seconds_max: float) -> Iterator[Outcome]:
    waiting = list(suites)
    running: dict[Future[Outcome], Suite] = {}

    def may_start(suite: Suite) -> bool:
        bound_count = sum(bool(PROCESSOR_BOUND.search(each.name)) for each in [suite, *running.values()])
        return len(running) < workers and bound_count <= max(workers // 2, 1)

    with tempfile.TemporaryDirectory(prefix="laurel-cache-") as cache, ThreadPoolExecutor(workers) as pool:
        # For what suites make once and then copy. Postgres runs as another user.
        os.chmod(cache, 0o1777)
        for each in suites:
            each.environment["TEST_CACHE"] = cache
        while waiting or running:
            while suite := next(filter(may_start, waiting), None):
                waiting.remove(suite)
                running[pool.submit(run, suite, logs, seconds_max)] = suite
            for future in wait(running, return_when=FIRST_COMPLETED).done:
                del running[future]
                yield future.result()


def main() -> int:
    # .ci/contain ends each suite when this process is gone.
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    options = arguments()
    os.environ["TEST_PROGRAMS"] = str(options.programs.resolve())
    # Node parses that file at every start.
    os.environ.pop("NODE_EXTRA_CA_CERTS", None)
    # NATS, SeaweedFS and Prometheus have small heaps here, which Go would collect all the time.
    os.environ.setdefault("GOGC", "400")
    # They also have little to do, and a second thread would mostly look for work.
    os.environ.setdefault("GOMAXPROCS", "1")
    durations: dict[str, float] = json.loads(DURATIONS.read_text())
    suites = sorted(chosen_suites(options), key=lambda suite: -durations.get(suite.name, math.inf))
    if not suites:
        sys.exit("No test matches.")
    logs = options.build.parent / "test-logs"
    logs.mkdir(parents=True, exist_ok=True)
    print(f"Running {sum(len(suite.tests) for suite in suites)} tests in {len(suites)} suites. Their output is in {logs}", flush=True)
    outcomes: list[Outcome] = []
    for done in run_all(suites, options.workers, logs, options.timeout):
        outcomes.append(done)
        times = f"{done.seconds:.0f} s, {done.processor_seconds:.0f} s of CPU"
        # A run that is cut off prints no summary, so its last line must show whether anything failed.
        failures = [outcome.name for outcome in outcomes if outcome.failed]
        remark = f" ({len(failures)} failed so far, first {failures[0]})" if failures else ""
        print(f"[{len(outcomes)}/{len(suites)}] {'✘' if done.failed else '✔'} {done.name}: {times}{remark}", flush=True)
    if options.record:
        durations |= {outcome.name: round(outcome.seconds) for outcome in outcomes}
        DURATIONS.write_text(json.dumps(durations, indent=2, sort_keys=True) + "\n")
    steps = [line.split(" ", 1) for line in options.steps.read_text().splitlines()] if options.steps else []
    print(*summary(outcomes, {name: float(seconds) for seconds, name in steps}), sep="\n")
    return any(outcome.failed for outcome in outcomes)


if __name__ == "__main__":
    sys.exit(main())
