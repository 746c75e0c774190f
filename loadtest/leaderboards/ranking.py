"""Measures imports, exports and searches of one large leaderboard, and what windows and dimensions cost a score.

    ranking.py LAURELD LAUREL [--members 1000000]

The node listens on free ports of 127.0.0.1 only.
"""

import argparse
import json
import os
import pathlib
import random
import statistics
import subprocess
import time

from benchmarks import BenchmarkNode
from telemetry import running

RICH = {"windows": [{"name": unit, "every": unit} for unit in ("day", "week", "month", "year")], "dimensions": ["country", "device"]}


def files(node: BenchmarkNode, laurel: str, count: int) -> None:
    file, chance = pathlib.Path(node.data, "../large.csv"), random.Random(1)
    with file.open("w") as table:
        table.write("user,score,at\n")
        table.writelines(f"player-{number},{chance.uniform(0, 1e6):.2f},2026-01-01T12:00:00Z\n" for number in range(count))
    for command in (["import", str(file)], ["export", "large"]):
        begun, spent = time.monotonic(), node.processor_time()
        process = subprocess.Popen([laurel, *command, "--http", f"127.0.0.1:{node.port()}", "--key", f"@{node.data}/admin.key"],
                                   stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        _, status, usage = os.wait4(process.pid, 0)
        assert status == 0
        print(f"{command[0]}: {time.monotonic() - begun:.1f} s, {usage.ru_maxrss // 1024} MiB;",
              f"CPU: {usage.ru_utime + usage.ru_stime:.1f} s in the command, {node.processor_time() - spent:.1f} s in the node", flush=True)


def reads(node: BenchmarkNode, count: int) -> None:
    connection = node.connect()
    targets = ["top", f"top?from_rank={count - 9}", "place?score=500000", "range?min_score=1&max_score=900000", "histogram"]
    times: dict[str, list[float]] = {target: [] for target in [*targets, "tiers?percents=1,10,50&user=player-1"]}
    for target in list(times) * 2000:
        begun = time.perf_counter()
        assert node.request(connection, "GET", f"/v1/leaderboards/large/{target}")[0] == 200
        times[target].append(time.perf_counter() - begun)
    for target, taken in times.items():
        print(f"{target}: {statistics.median(taken) * 1e6:.0f} µs, {statistics.median(taken) / statistics.median(times['top']):.2f} of top")


def writes(node: BenchmarkNode) -> None:
    """The node's processor time. Each score is added, and so moves its entry in every ranking."""
    connection, chance = node.connect(), random.Random(2)
    for name, more in (("plain", {}), ("rich", RICH)):
        node.request(connection, "POST", "/v1/leaderboards", json.dumps({"id": name, "columns": [{"operator": "sum"}], **more}))

    def score(name: str) -> dict[str, object]:
        user = chance.randrange(100_000)
        more = {"dimensions": {"country": str(user % 50), "device": str(user % 3)}} if name == "rich" else {}
        return {"leaderboard": name, "user": f"player-{user}", "score": chance.randrange(1, 1000), **more}

    for size, count in ((1000, 200), (1, 3000)):
        spent = {"plain": 0.0, "rich": 0.0}
        for name in list(spent) * 5:
            bodies = [json.dumps({"updates": [score(name) for _ in range(size)]}) for _ in range(count)]
            begun = node.processor_time()
            for body in bodies:
                assert node.request(connection, "POST", "/v1/scores/update", body)[1]["results"][0]["accepted"]
            spent[name] += (node.processor_time() - begun) / (5 * size * count) * 1e6
        print(f"{size} a request: {spent['plain']:.1f} and {spent['rich']:.1f} µs a score, {spent['rich'] / spent['plain']:.1f} times")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("laureld")
    parser.add_argument("laurel")
    parser.add_argument("--members", type=int, default=1_000_000)
    options = parser.parse_args()
    with running(options.laureld, "history=off") as node:
        files(node, options.laurel, options.members)
        reads(node, options.members)
    with running(options.laureld, "history=off") as node:
        writes(node)


if __name__ == "__main__":
    main()
