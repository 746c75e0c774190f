"""Computes the table of docs/internals/scale.md: what a very large cluster would have to do, beside what it can do."""

import argparse
import csv
import itertools
import math
import sys
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

# From docs/reference/performance.md.
MEMBER_BYTES = 61
LEADERBOARD_BYTES = 1334
MEMBERS_LOADED_A_SECOND = 10e6

# From the code, with the default settings.
SHARDS = 4096
COPIES = 3
RENEWALS_A_SECOND = 2.5
# A node asks twice for the last record of a shard that it loads, and once more before a claim. Each takes at most 13 requests.
TAIL_QUERIES_AT_START = 13 * (2 * COPIES + 1)
# Of every other shard, it gets a record from its survey, and the broadcast of the claim.
OWNER_RECORDS_AT_START = 2
PEER_CONNECTIONS = 1024

# Assumed: bytes of a score in a batch, bytes of a record without scores, and what three large NATS servers do in a second.
SCORE_BYTES = 104
RECORD_BYTES = 250
LOG_BYTES_SENT = 3 * 10e9 / 8
LOG_QUERIES = 100_000
LOG_APPENDS = 50_000

TARGET_NODES = 300


def fit(total: str, load: str) -> tuple[float, float]:
    """Splits a column of log_reads.csv into a part per unit of load and a part per node and second.

    Takes the steepest growth between two sizes, since nodes that are short of processor time poll less often.
    """
    lines = Path(__file__).with_name("log_reads.csv").read_text().splitlines()
    runs = [{name: float(value) for name, value in run.items()} for run in csv.DictReader(lines)]
    per_node = max((large[total] - small[total]) / (large["nodes"] * large["seconds"] - small["nodes"] * small["seconds"])
                   for small, large in itertools.pairwise(runs))
    return max((run[total] - per_node * run["nodes"] * run["seconds"]) / run[load] for run in runs), per_node


@dataclass
class Cluster:
    leaderboards: float
    members: float
    scores: float

    @property
    def appends(self) -> float:
        """Records grow while the log is slow. With 100 ms for an answer, a shard appends ten a second."""
        return max(SHARDS * RENEWALS_A_SECOND, min(self.scores, SHARDS * 10))

    def demands(self) -> list[tuple[str, Callable[[int], float], float]]:
        """What is needed by the number of nodes, and how much of it there is."""
        data = self.members * MEMBER_BYTES + self.leaderboards * LEADERBOARD_BYTES
        log = self.scores * SCORE_BYTES + self.appends * RECORD_BYTES
        copies, node_bytes = fit("read", "written")
        record_requests, node_requests = fit("requests", "records")
        return [
            ("memory per node, MB", lambda nodes: data * share(nodes) / 1e6, 128_000),
            ("log: appends/s", lambda _: self.appends, LOG_APPENDS),
            ("log: egress, MB/s", lambda nodes: (copies * log + nodes * node_bytes) / 1e6, LOG_BYTES_SENT / 1e6),
            ("log: other requests/s", lambda nodes: max(0, record_requests - 1) * self.appends + nodes * node_requests, LOG_QUERIES),
            ("connections per node", lambda nodes: nodes - 1, PEER_CONNECTIONS),
            ("cold start: loading, s", lambda nodes: self.members * share(nodes) / MEMBERS_LOADED_A_SECOND, 120),
            ("cold start: log queries, s",
             lambda nodes: SHARDS * (TAIL_QUERIES_AT_START + nodes * OWNER_RECORDS_AT_START) / LOG_QUERIES, 120),
        ]


def share(nodes: int) -> float:
    return min(1, math.ceil(SHARDS * COPIES / nodes) / SHARDS)


def row(*cells: str) -> None:
    print("| " + " | ".join(cells) + " |")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--leaderboards", type=float, default=1e7)
    parser.add_argument("--members", type=float, default=1e9)
    parser.add_argument("--scores", type=float, default=1e6, help="a second")
    cluster = Cluster(**vars(parser.parse_args()))
    results = Path(__file__).parents[2] / "docs/internals/gossip/large.csv"
    simulated = {int(each["nodes"]): each for each in csv.DictReader(results.read_text().splitlines())}
    sizes = sorted({*simulated, TARGET_NODES})

    row("nodes", *(f"{size:,}" for size in sizes), "limit", "exceeded from")
    print("|---" * (len(sizes) + 3) + "|")
    for name, demand, limit in cluster.demands():
        first = next((f"**{nodes} nodes**" for nodes in range(sizes[0], SHARDS) if demand(nodes) > limit), "")
        row(name, *(f"{math.ceil(demand(size)):,}" for size in sizes), f"{limit:,.0f}", first)
    for name, column in (
        ("gossip convergence, s", "forming_seconds"),
        ("most shards per node", "shards_of_fullest"),
        ("shards moved per failure", "moves_after_death"),
        ("recomputing owners, ms", "next_table_ms"),
        ("computing followers, ms", "followers_ms"),
    ):
        row(name, *(f"{int(simulated[size][column]):,}" if size in simulated else "" for size in sizes), "", "")
    if exceeded := [name for name, demand, limit in cluster.demands() if demand(TARGET_NODES) > limit]:
        sys.exit(f"{TARGET_NODES} nodes exceed these limits: {'; '.join(exceeded)}")


if __name__ == "__main__":
    main()
