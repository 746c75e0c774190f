"""Prints the allocations and system calls per request, or with --profile the instructions."""

import argparse
import contextlib
import statistics
import tempfile
from pathlib import Path

from costs.counts import CountedNode
from costs.profiles import ProfiledNode
from costs.workloads import WORKLOADS


def main() -> None:
    parser = argparse.ArgumentParser(prog="costs", description=__doc__)
    parser.add_argument("--only", nargs="+", choices=WORKLOADS, default=list(WORKLOADS))
    parser.add_argument("--bursts", type=int, default=32, help="bursts of 64 requests (default: 32)")
    parser.add_argument("--set", action="append", default=[], metavar="NAME=VALUE", help="a setting of the node")
    parser.add_argument("--profile", type=Path, metavar="FOLDER", help="run under callgrind, and write a report per request")
    options = parser.parse_args()
    settings = dict(each.partition("=")[::2] for each in options.set)
    with tempfile.TemporaryDirectory(prefix="laurel-costs-") as folder:
        node = ProfiledNode(Path(folder), settings) if options.profile else CountedNode(Path(folder), settings)
        with contextlib.closing(node):
            node.open()
            for name in options.only:
                print(f"{name:14}", measure(node, name, options), flush=True)


def measure(node: CountedNode | ProfiledNode, name: str, options: argparse.Namespace) -> str:
    if isinstance(node, CountedNode):
        counts = node.allocations(WORKLOADS[name], options.bursts)
        calls = node.system_calls(WORKLOADS[name], options.bursts)
        return f"{statistics.median(counts):6.1f} allocations, {statistics.mean(counts):6.1f} with periodic work, {calls:4.1f} system calls"
    profile = node.profile(WORKLOADS[name], options.bursts)
    options.profile.mkdir(parents=True, exist_ok=True)
    (options.profile / f"{name}.txt").write_text(profile.report())
    return f"{profile.instructions:8,.0f} instructions"


main()
