"""Computes the table of docs/internals/scale.md: what a very large cluster would have to do, beside what it can do."""

import argparse
import csv
import math
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

# From docs/reference/performance.md.
MEMBER_BYTES = 57
LEADERBOARD_BYTES = 1334
MEMBERS_LOADED_A_SECOND = 10e6

# From the code, with the default settings.
SHARDS = 4096
COPIES = 3
GROUPS = 3
POLLS_A_SECOND = 40
RENEWALS_A_SECOND = 2.5
TAIL_QUERIES_AT_START = 12
PEER_CONNECTIONS = 1024

# Assumed: bytes of a score in a batch, bytes of a record without scores, and what three large NATS servers do in a second.
SCORE_BYTES = 104
RECORD_BYTES = 250
LOG_BYTES_SENT = 3 * 10e9 / 8
LOG_QUERIES = 100_000
LOG_APPENDS = 50_000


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
        queries = SHARDS * TAIL_QUERIES_AT_START
        return [
            ("memory per node, MB", lambda nodes: data * share(nodes) / 1e6, 128_000),
            ("log: appends/s", lambda _: self.appends, LOG_APPENDS),
            ("log: egress, MB/s", lambda nodes: nodes * log / 1e6, LOG_BYTES_SENT / 1e6),
            ("log: polls/s", lambda nodes: nodes * GROUPS * POLLS_A_SECOND, LOG_QUERIES),
            ("connections per node", lambda nodes: nodes - 1, PEER_CONNECTIONS),
            ("cold start: loading, s", lambda nodes: self.members * share(nodes) / MEMBERS_LOADED_A_SECOND, 120),
            ("cold start: log queries, s", lambda nodes: nodes * queries / LOG_QUERIES, 120),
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
    simulated = list(csv.DictReader(results.read_text().splitlines()))
    sizes = [int(each["nodes"]) for each in simulated]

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
        row(name, *(f"{int(each[column]):,}" for each in simulated), "", "")


if __name__ == "__main__":
    main()
