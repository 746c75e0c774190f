"""Measures what the request filter adds to a durable score with 900 bytes of prose in its metadata.

Runs wrk with the filter off and on, in turns, and prints the medians of the server's processor time for one score.
The history is off. Fails if the filter more than doubles the time.
"""

import argparse
import itertools
import json
import pathlib
import re
import statistics
import subprocess
import tempfile

from benchmarks import BenchmarkNode

BYTE_COUNT = 900
ENGLISH = (
    "It wasn't a clean lap: I ran into the wall on turn 3 (again), but the new tyres held. Sam said \"brake later\", "
    "so I did; it saved 0.4 seconds.\nThe replay is online, and I'll try the night track tomorrow. "
)
RUSSIAN = "Заезд был не самый чистый — на третьем повороте я задел стену, но новые шины выдержали. "
# The sentences, and whether JSON escapes what isn't ASCII.
TEXTS = {
    "English": (ENGLISH, False),
    "English with links": (ENGLISH + "See https://replays.example/best%20lap?id=7. ", False),
    "Russian": (RUSSIAN, False),
    "Russian, escaped": (RUSSIAN, True),
    "Japanese with emoji": ("最後のコーナーで壁に当たったが、新しいタイヤは持ちこたえた。明日も走る🏁", False),
}


def metadata(sentences: str, is_escaped: bool) -> str:
    letters, text = itertools.cycle(sentences), ""
    while len(document := json.dumps({"note": text}, ensure_ascii=is_escaped).encode()) < BYTE_COUNT:
        text += next(letters)
    return document.decode()


def microseconds(node: BenchmarkNode, mode: str, note: str, seconds: int) -> float:
    node.administer("PATCH", "/projects/default/settings", {"filter": {"mode": mode}})
    script = pathlib.Path(node.data, "prose.lua")
    script.write_text(
        f"""local headers = {{["X-Api-Key"] = "{node.key}", ["Content-Type"] = "application/json"}}
        request = function()
          return wrk.format("POST", "/v1/scores/update", headers, '{{"leaderboard":"race","user":"player-'
            .. math.random(10000) .. '","score":' .. math.random(1000000) .. [[,"metadata":{note}}}]])
        end""",
        encoding="utf-8",
    )
    before = node.processor_time()
    command = ["wrk", "-t1", "-c64", f"-d{seconds}s", "-s", str(script), f"http://127.0.0.1:{node.port()}"]
    report = subprocess.check_output(command, text=True)
    requests = re.search(r"(\d+) requests in", report)
    assert requests and "Non-2xx" not in report, report
    return (node.processor_time() - before) * 1e6 / int(requests[1])


def compare(node: BenchmarkNode, name: str, runs: int, seconds: int) -> float:
    note = metadata(*TEXTS[name])
    turns = [[microseconds(node, mode, note, seconds) for mode in ("off", "block")] for _ in range(runs)]
    off, on = (statistics.median(turn[index] for turn in turns) for index in (0, 1))
    print(f"| {name} | {off:.1f} µs | {on:.1f} µs | {on / off:.2f} |", flush=True)
    return on / off


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("laureld")
    parser.add_argument("--runs", type=int, default=5)
    parser.add_argument("--seconds", type=int, default=2)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as directory, BenchmarkNode(options.laureld, directory, "admin=127.0.0.1:0", "history=off") as node:
        assert node.request(node.connect(), "POST", "/v1/leaderboards", '{"id":"race"}')[0] == 201
        microseconds(node, "off", metadata(ENGLISH, False), options.seconds)  # Fills the leaderboard.
        print("| text | no filter | filter | ratio |\n|---|---|---|---|")
        worst = max(compare(node, name, options.runs, options.seconds) for name in TEXTS)
    if worst > 2:
        raise SystemExit("The filter more than doubles the cost of a score.")


if __name__ == "__main__":
    main()
