"""Measures what shipping to S3 costs in throughput, and how a restore compares with a restart. The S3 server shares the cores."""

import argparse
import shutil
import signal
import statistics
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from backed_up import SUM, BackedUp, running
from buckets import S3Server

WRITERS = 8
PAUSE_SECONDS = 240
# A restore reads the log for 10 s beyond its moment.
SHIPPING_SECONDS = 15


def fill(node: BackedUp, members: int, batch: int) -> float:
    """Returns the scores per second, up to the moment when the history has them all."""
    def write(writer: int) -> None:
        with node.connect() as client:
            for first in range(writer * batch, members, WRITERS * batch):
                updates = [{"leaderboard": "xp", "user": f"player-{number}", "score": number * 7919 % 1_000_003}
                           for number in range(first, min(members, first + batch))]
                if "code" in (response := client.ask("POST /v1/scores/update", {"updates": updates})):
                    sys.exit(f"a batch was refused: {response}")

    with node.connect() as client, ThreadPoolExecutor(WRITERS) as pool:
        client.ask("POST /v1/leaderboards", {"id": "xp", "columns": SUM})
        start = time.monotonic()
        list(pool.map(write, range(WRITERS)))
        client.ask("POST /v1/scores/update", {"leaderboard": "xp", "user": "last", "score": 1})
        cursor = ""
        while not (page := client.ask(f"GET /v1/events?user=last{cursor}"))["events"]:
            cursor = f"&cursor={page['next']}"
            time.sleep(0.1)
        return members / (time.monotonic() - start)


def rate(s3: S3Server | None, scores: int) -> float:
    with running(s3) as node:
        return fill(node, scores, 20)


def compare_throughput(s3: S3Server, pairs: int, scores: int) -> None:
    ratios = []
    for _ in range(pairs):
        without, shipping = rate(None, scores), rate(s3, scores)
        print(f"{without:,.0f} scores/s without a backup, {shipping:,.0f} with one", flush=True)
        ratios.append(shipping / without)
    print(f"shipping costs {1 - statistics.median(ratios):.1%} (median)", flush=True)


def count(node: BackedUp, expected: int) -> float:
    """Returns the seconds that the first read took, which may have to load the leaderboard."""
    start = time.monotonic()
    with node.connect() as client:
        if (total := client.ask("GET /v1/leaderboards/xp/top?limit=1").get("total")) != expected:
            sys.exit(f"expected {expected} members, found {total}")
    return time.monotonic() - start


def restart(node: BackedUp, members: int) -> float:
    start = time.monotonic()
    node.stop(signal.SIGTERM)
    node.start()
    count(node, members)
    return time.monotonic() - start


def load(node: BackedUp, members: int) -> str:
    """Returns the time of the last score."""
    print(f"filled at {fill(node, members, 1000):,.0f} scores/s", flush=True)
    with node.connect() as client:
        return str(client.ask("GET /v1/leaderboards/xp/rank/last")["updated_at"])


def restore_import(s3: S3Server, members: int) -> None:
    """Only the worst case of `compare_restore`, which needs no later base."""
    with running(s3) as node:
        filled = load(node, members)
        time.sleep(SHIPPING_SECONDS)
        node.stop(signal.SIGTERM)
        shutil.rmtree(node.data(0))
        seconds = node.bring_back("--at", filled) + count(node, members + 1)
        print(f"{members:,} members: a restore to the end of the load takes {seconds:.1f} s", flush=True)


def compare_restore(s3: S3Server, members: int) -> None:
    """Restores the latest state after a pause, and then the worst case: the end of the load, when most of the data is log."""
    with running(s3) as node:
        filled = load(node, members)
        time.sleep(PAUSE_SECONDS)
        usual = statistics.median(restart(node, members + 1) for _ in range(3))
        print(f"{members:,} members: a restart takes {usual:.1f} s", flush=True)
        for moment, options in ((f"{PAUSE_SECONDS} s after the load", ()), ("the end of the load", ("--at", filled))):
            node.lose_disk()
            seconds = node.bring_back(*options) + count(node, members + 1)
            print(f"a restore to {moment} takes {seconds:.1f} s, {seconds / usual:.1f} times as long", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--pairs", type=int, default=5, help="of throughput runs; 0 skips them")
    parser.add_argument("--scores", type=int, default=300_000, help="in each throughput run")
    parser.add_argument("--members", type=int, default=10_000_000, help="to restore; 0 skips that")
    parser.add_argument("--only-import", action="store_true", help="only time the restore to the end of the load")
    options = parser.parse_args()
    if min(options.pairs, options.members) < 0 or options.scores < 1:
        parser.error("counts can't be negative, and a run needs at least one score")
    with S3Server() as s3:
        if options.only_import:
            restore_import(s3, options.members)
            return
        if options.pairs:
            compare_throughput(s3, options.pairs, options.scores)
        if options.members:
            compare_restore(s3, options.members)


if __name__ == "__main__":
    main()
