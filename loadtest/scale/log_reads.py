"""Counts the bytes that NATS sends to all nodes together, for clusters of several sizes under the same load.

The counts are NATS's own, and include polls, acknowledgements and stream states. Exits with 1 if they grow by more than a quarter.
"""

import argparse
import contextlib
import csv
import random
import sys
import tempfile
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from log_traffic import MeteredCluster
from waiting import eventually

GROWTH_MAX = 0.25
BATCH = 100
BOARDS = [f"board-{number}" for number in range(96)]


def submit(cluster: MeteredCluster, number: int, due: float) -> None:
    """Nodes take turns, so most batches are forwarded."""
    chance = random.Random(number)
    board = chance.choice(BOARDS)
    updates = [{"leaderboard": board, "user": str(uuid.UUID(int=chance.getrandbits(128))), "score": chance.randrange(10**6)}
               for _ in range(BATCH)]
    time.sleep(max(0, due - time.monotonic()))
    response = cluster.ask(number % cluster.size, "POST /v1/scores/update", {"updates": updates})
    assert sum("rank" in result for result in response.get("results", [])) == BATCH, response


def measure(nodes: int, options: argparse.Namespace) -> dict[str, float]:
    settings = {"shards": options.shards, "cluster-log-groups": 3}
    with tempfile.TemporaryDirectory() as folder, contextlib.closing(MeteredCluster(Path(folder), nodes, settings)) as cluster:
        try:
            cluster.open()
            cluster.wait_until_balanced(owners=nodes, followers=2)
            cluster.create_leaderboards(BOARDS)
            count = options.rate * options.seconds // BATCH
            before, start = cluster.traffic(), time.monotonic()
            with ThreadPoolExecutor(16) as pool:
                list(pool.map(lambda number: submit(cluster, number, start + number * BATCH / options.rate), range(count)))
            # Reads that are still to come count too.
            ends = [shard["number"] for shard in cluster.administer("GET /shards")["items"]]
            eventually(lambda: all(
                follower["number"] >= end
                for shard, end in zip(cluster.administer("GET /shards")["items"], ends) for follower in shard["followers"]))
            return {"nodes": nodes, "seconds": round(time.monotonic() - start, 1), "scores": count * BATCH, **(cluster.traffic() - before)}
        except (AssertionError, OSError):
            print("\n".join(cluster.complaints()), file=sys.stderr)
            raise


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--nodes", type=int, nargs="+", default=[3, 6, 12], choices=range(3, 25), metavar="N")
    parser.add_argument("--shards", type=int, default=48)
    parser.add_argument("--rate", type=int, default=5000, help="scores per second")
    parser.add_argument("--seconds", type=int, default=15)
    parser.add_argument("--record", action="store_true", help="write log_reads.csv, which scale.py reads")
    options = parser.parse_args()
    rows = []
    for nodes in sorted(options.nodes):
        rows.append(measure(nodes, options))
        print(", ".join(f"{name} {value:,}" for name, value in rows[-1].items()), flush=True)
    if options.record:
        with Path(__file__).with_suffix(".csv").open("w") as file:
            writer = csv.DictWriter(file, rows[0], lineterminator="\n")
            writer.writeheader()
            writer.writerows(rows)
    growth = max(row["read"] for row in rows) / rows[0]["read"] - 1
    print(f"The bytes read grow by {growth:.1%}; the target is at most {GROWTH_MAX:.0%}.")
    sys.exit(growth > GROWTH_MAX)


if __name__ == "__main__":
    main()
