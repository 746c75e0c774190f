"""Runs a node at ten times the usual size and at a tenth of that, and compares what each unit of work costs.

    compare.py LAURELD [--only members,year] [--directory /tmp]

Prints a Markdown table for each trial, and progress to standard error. Each run ends with kill -9 and a check of what was
acknowledged: the exit code is 1 if anything is missing or was refused. The nodes listen on free ports of 127.0.0.1 only.
"""

import argparse
import pathlib
import sys
import tempfile
from collections.abc import Callable
from typing import NamedTuple

import long_day
import long_history
import many_leaderboards
import many_members
import many_projects
from figures import table
from server import WrongAnswerError
from trial import Trial


class Plan(NamedTuple):
    run: Callable[[Trial], None]
    size: int
    unit: str


PLANS = {
    "members": Plan(many_members.run, 30_000_000, "member"),
    "leaderboards": Plan(many_leaderboards.run, 100_000, "leaderboard"),
    "projects": Plan(many_projects.run, 10_000, "project"),
    "year": Plan(long_history.run, 365, "day"),
    "day": Plan(long_day.run, 1440, "minute"),
}


def measure(plan: Plan, size: int, options: argparse.Namespace) -> Trial:
    with tempfile.TemporaryDirectory(prefix="laurel-tenfold-", dir=options.directory) as directory:
        trial = Trial(options, pathlib.Path(directory), size, plan.unit)
        try:
            plan.run(trial)
        finally:
            trial.kill()
        return trial


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("laureld")
    parser.add_argument("--only", default=",".join(PLANS), help="some of %(default)s")
    parser.add_argument("--directory", help="where the nodes' temporary folders are made; they take up to 8 GB")
    parser.add_argument("--scale", type=float, default=1, help="multiplies all sizes; a year needs at least 0.25")
    parser.add_argument("--idle", type=int, default=62, help="seconds to watch an idle node with many leaderboards or projects")
    parser.add_argument("--rate", type=int, default=20, help="requests a second of the day")
    parser.add_argument("--real-time", action="store_true", help="the day takes 24 hours, and its tenth 2.4 more")
    options = parser.parse_args()
    names = options.only.split(",")
    if unknown := [name for name in names if name not in PLANS]:
        parser.error(f"{unknown[0]} isn't one of {', '.join(PLANS)}")
    failures = []
    for name in names:
        plan = PLANS[name]
        size = int(plan.size * options.scale)
        try:
            tenth, full = measure(plan, size // 10, options), measure(plan, size, options)
            print(table(f"{size:,} {plan.unit}s", tenth.figures, full.figures), end="\n\n", flush=True)
            failures += tenth.refusals + full.refusals
        except WrongAnswerError as error:
            failures.append(f"{name}: {error}")
    if failures:
        sys.exit("\n".join(failures))


if __name__ == "__main__":
    main()
