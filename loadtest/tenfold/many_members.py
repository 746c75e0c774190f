"""One leaderboard with 30 million members.

Scores are the numbers below the size in a scattered order, and latecomers get negative ones. So a rank is the size minus the score.
"""

import random
import time

from server import expect
from trial import Trial

BOARD = "/v1/leaderboards/race"
PRIME = 15_485_863


def score(number: int, size: int) -> int:
    return number * PRIME % size if number < size else size - 1 - number


def run(trial: Trial) -> None:
    size = trial.size
    trial.begin()
    node = trial.node
    node.api.ask("/v1/leaderboards", "POST", {"id": "race", "columns": [{"type": "integer"}]})
    with trial.timing("upload, each member", size):
        node.enter(("race", f"player-{number}", score(number, size)) for number in range(size))
    trial.note("log that waits for the history, each member", node.admin.ask("/admin/v1/feed")["waiting_bytes"] / size, "B")
    # The history would take half an hour for all of them. It gets a sample, and passes over the rest.
    before, counted = node.processor_time(), node.counted_scores()
    time.sleep(10)
    trial.note("history, each event of a sample", (node.processor_time() - before) / max(node.counted_scores() - counted, 1) * 1e6, "µs")
    trial.note("memory while the history is behind, each member", (node.resident() - trial.empty_bytes) / size, "B")
    with trial.timing("history passes over the rest, each member", size):
        node.keep_history("none")
        node.await_history()
    node.keep_history("changes")
    trial.idle(10)
    trial.note_size()
    read(trial)
    change(trial)
    trial.look_around("race", "player-7")
    trial.restart(f"{BOARD}/top")
    total = size + size // 100
    trial.node.enter(("race", f"player-{number}", score(number, size)) for number in range(size, total))
    trial.crash(f"{BOARD}/top")
    check(trial, total)
    with trial.timing("delete the leaderboard, each member", size):
        trial.node.api.ask(BOARD, "DELETE")
        time.sleep(1)


def read(trial: Trial) -> None:
    api, size = trial.node.api, trial.size
    trial.read(api, f"{BOARD}/top?limit=100", "first page")
    trial.read(api, f"{BOARD}/top?limit=100&from_rank={size - 99}", "last page")
    trial.read(api, f"{BOARD}/range?min_score=5&max_score={size // 2}", "`range` of half the members")
    for path in ["rank/player-7", "around/player-7", "place?score=1000", "histogram", "tiers?percents=1,10,50", "distribution"]:
        trial.read(api, f"{BOARD}/{path}", f"`{path}`")
    trial.read(api, "/v1/leaderboards")
    trial.node.sign_in()
    trial.read(trial.node.dashboard, f"/p/default/leaderboards/race?from={size - 9}", "dashboard, last page")


def change(trial: Trial) -> None:
    """Leaves the ranking as it was."""
    api = trial.node.api

    def visit(leaving: str) -> None:
        api.ask("/v1/scores/update", "POST", {"leaderboard": "race", "user": "guest", "score": trial.size // 2})
        api.ask(leaving, "DELETE")

    trial.repeat("enter and remove a player", lambda: visit(f"{BOARD}/entries/guest"))
    trial.repeat("enter and erase a player", lambda: visit("/v1/users/guest"))
    trial.repeat("hide and show a player", lambda: [api.ask(f"{BOARD}/hidden/player-7", method) for method in ("PUT", "DELETE")])
    trial.repeat("refuse a build and allow it", lambda: [api.ask(BOARD, "PATCH", {"builds": {"refused": some}}) for some in (["1"], [])])


def check(trial: Trial, total: int) -> None:
    api, size = trial.node.api, trial.size
    expect("members", api.ask(f"{BOARD}/top")["total"], total)
    numbers = [0, size - 1, size, total - 1, *random.Random(1).sample(range(total), min(total, 50_000))]
    for start in range(0, len(numbers), 500):
        scores = {f"player-{number}": score(number, size) for number in numbers[start : start + 500]}
        entries = api.ask(f"{BOARD}/ranks", "POST", {"users": list(scores)})["entries"]
        found = {entry["user"]: (entry["score"], entry["rank"]) for entry in entries}
        expect("scores and ranks", found, {user: (value, size - value) for user, value in scores.items()})
