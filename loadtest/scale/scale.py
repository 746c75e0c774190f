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
            ("memory of a node, MB", lambda nodes: data * share(nodes) / 1e6, 128_000),
            ("log: appends a second", lambda _: self.appends, LOG_APPENDS),
            ("log: MB a second to all nodes", lambda nodes: nodes * log / 1e6, LOG_BYTES_SENT / 1e6),
            ("log: polls a second", lambda nodes: nodes * GROUPS * POLLS_A_SECOND, LOG_QUERIES),
            ("connections to a node", lambda nodes: nodes - 1, PEER_CONNECTIONS),
            ("power cut: seconds of loading", lambda nodes: self.members * share(nodes) / MEMBERS_LOADED_A_SECOND, 120),
            ("power cut: seconds of asking the log", lambda nodes: nodes * queries / LOG_QUERIES, 120),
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
    simulated = list(csv.DictReader((Path(__file__).parents[2] / "docs/gossip/large.csv").read_text().splitlines()))
    sizes = [int(each["nodes"]) for each in simulated]

    row("nodes", *(f"{size:,}" for size in sizes), "limit", "exceeded from")
    print("|---" * (len(sizes) + 3) + "|")
    for name, demand, limit in cluster.demands():
        first = next((f"**{nodes} nodes**" for nodes in range(sizes[0], SHARDS) if demand(nodes) > limit), "")
        row(name, *(f"{math.ceil(demand(size)):,}" for size in sizes), f"{limit:,.0f}", first)
    for name, column in (
        ("power cut: seconds until gossip agrees", "forming_seconds"),
        ("placement: shards of the fullest node", "shards_of_fullest"),
        ("placement: shards that a death moves", "moves_after_death"),
        ("placement: ms to compute the owners then", "next_table_ms"),
        ("placement: ms to compute the followers", "followers_ms"),
    ):
        row(name, *(f"{int(each[column]):,}" for each in simulated), "", "")


if __name__ == "__main__":
    main()
