#!/usr/bin/env python3
"""Injects faults into real nodes, checks that the alert fires and that `laurel doctor` names the cause, and follows the runbook.

Each module in scenarios/ has the faults of one subject. TEST_PROGRAMS is the folder with laureld and laurel. Needs root.
"""

import argparse
import contextlib
import importlib
import re
import signal
import sys
import time
import traceback
from pathlib import Path

from drill import SCENARIOS, Drill, Scenario
from watching import FILES


def choose(names: list[str]) -> tuple[list[Scenario], list[str]]:
    """Returns the scenarios, and the modules that can't be imported."""
    broken = []
    for path in sorted(Path(__file__).parent.glob("scenarios/[a-z]*.py")):
        if not names or path.stem in (name.partition(".")[0] for name in names):
            try:
                importlib.import_module(f"scenarios.{path.stem}")
            except Exception:
                traceback.print_exc()
                broken.append(path.stem)
    if unknown := [name for name in names if not any(each.matches(name) for each in SCENARIOS)]:
        sys.exit(f"No such scenario: {', '.join(unknown)}. --list shows them.")
    return [each for each in SCENARIOS if not names or any(map(each.matches, names))], broken


def play(scenarios: list[Scenario], patience: float) -> tuple[list[str], set[str]]:
    """Returns a line for each scenario, and the alerts that have fired and cleared. The shared cluster is replaced after a failure."""
    results, played = [], set[str]()
    drill = None
    with contextlib.ExitStack() as stack:
        for scenario in scenarios:
            print(f"\n== {scenario.name}", flush=True)
            start, outcome = time.monotonic(), "ok"
            try:
                if drill is None or drill.keeps_logs or not scenario.is_shared:
                    stack.close()
                    drill = stack.enter_context(contextlib.closing(Drill(patience)))
                    if scenario.is_shared:
                        drill.start_cluster()
                drill.play(scenario)
                played |= drill.played
            except (Exception, SystemExit):
                traceback.print_exc()
                assert drill
                drill.keeps_logs, outcome = True, f"FAILED, see {drill.directory}"
            results.append(f"{scenario.name:40}{time.monotonic() - start:4.0f} s  {outcome}")
            print(results[-1], flush=True)
    return results, played


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", metavar="SUBJECT[.SCENARIO]")
    parser.add_argument("--list", action="store_true", help="print the scenarios' names")
    parser.add_argument("--patience", type=float, default=120, help="seconds to wait for an alert or a recovery")
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    scenarios, broken = choose(options.names)
    if options.list:
        print(*(each.name for each in scenarios), sep="\n")
        return
    results, played = play(sorted(scenarios, key=lambda each: not each.is_shared), options.patience)
    results += [f"FAILED to import {name}" for name in broken]
    missing = set(re.findall(r"alert: Laurel(\w+)", (FILES / "alerts.yaml").read_text())) - played
    if missing and not options.names:
        results.append(f"FAILED to play {', '.join(sorted(missing))}")
    print("", *results, f"{len(played)} alerts have fired and cleared.", sep="\n")
    sys.exit(any("FAILED" in line for line in results))


if __name__ == "__main__":
    main()
