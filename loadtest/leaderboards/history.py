"""Measures what the history costs in updates a second, over HTTP and the Redis protocol.

    history.py LAURELD [--pairs 20]

Two nodes get load in turn, one of them without a history. The one that waits is stopped, so that its background work doesn't slow
the other. All listen on free ports of 127.0.0.1 only.
"""

import argparse
import subprocess

from benchmarks import BenchmarkNode
from telemetry import compare, running, updates


def additions(node: BenchmarkNode) -> float:
    port = str(node.port("redis"))
    command = ["redis-benchmark", "-h", "127.0.0.1", "-p", port, "-a", node.key, "-c", "50", "-P", "16", "-n", "400000", "-r", "100000"]
    report = subprocess.check_output([*command, "--csv", "ZADD", "set", "__rand_int__", "player-__rand_int__"], text=True)
    return float(report.splitlines()[-1].split(",")[1].strip('"'))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("laureld")
    parser.add_argument("--pairs", type=int, default=20)
    options = parser.parse_args()
    for title, rate in (("Redis", lambda node, _: additions(node)), ("HTTP", lambda node, pair: updates(node, 2, pair, False))):
        print(title)
        with running(options.laureld, "history=off") as off, running(options.laureld) as on:
            compare(off, on, options.pairs, rate)


if __name__ == "__main__":
    main()
