"""100,000 leaderboards in one project, each with a weekly window and five players. One player is on all of them."""

import random
import time

from benchmark_clock import DAY, next_new_year
from benchmarks import name
from server import expect
from trial import Trial

DEFINITION = {"columns": [{"type": "integer", "operator": "sum"}], "windows": [{"name": "weekly", "every": "week"}]}
PLAYER_COUNT = 5
FIRST = f"/v1/leaderboards/{name(0)}"


def scores(number: int) -> list[tuple[str, int]]:
    """Of one leaderboard, the best first."""
    return [(f"player-{number + place}" if place else "regular", number + PLAYER_COUNT - place) for place in range(PLAYER_COUNT)]


def run(trial: Trial) -> None:
    size, start = trial.size, next_new_year()
    trial.begin(at=start)
    node = trial.node
    with trial.timing("create, each leaderboard", size):
        node.create(range(size), DEFINITION)
        node.await_history()
    with trial.timing("upload and history, each score", size * PLAYER_COUNT):
        node.enter((name(number), user, score) for number in range(size) for user, score in scores(number))
        node.await_history()
    with trial.timing("end of the week, each leaderboard", size):
        trial.clock.advance(start + 7 * DAY)
        await_season_ends(trial)
    trial.idle(trial.options.idle)
    trial.note_size()
    use(trial)
    trial.look_around(name(0), "regular")
    trial.restart(f"{FIRST}/top")
    trial.node.enter((name(number), "regular", 100) for number in range(size))
    trial.crash(f"{FIRST}/top")
    check(trial)


def await_season_ends(trial: Trial) -> None:
    path, count, deadline = "/v1/events?type=season.closed&limit=1000", 0, time.monotonic() + 600
    page = trial.node.api.ask(path)
    while (count := count + len(page["events"])) < trial.size and time.monotonic() < deadline:
        time.sleep(0 if page["more"] else 0.5)
        page = trial.node.api.ask(f"{path}&cursor={page['next']}")
    expect("seasons that ended", count, trial.size)


def use(trial: Trial) -> None:
    node, api = trial.node, trial.node.api
    trial.read(api, f"{FIRST}/top", "first page of a ranking")
    trial.read(api, "/v1/leaderboards?limit=100", "list, first page")
    trial.read(api, api.walk("/v1/leaderboards?limit=100", "leaderboards")[1], "list, last page")
    limited = node.admin.ask("/admin/v1/projects/default/keys", "POST", {"name": "One", "leaderboards": [name(trial.size - 1)]})
    api.headers["X-Api-Key"] = limited["key"]
    trial.read(api, "/v1/leaderboards?limit=100", "list with a key for one leaderboard")
    api.headers["X-Api-Key"] = node.key

    def create_and_delete() -> None:
        api.ask("/v1/leaderboards", "POST", {"id": "brief"})
        api.ask("/v1/leaderboards/brief", "DELETE")

    trial.repeat("create and delete a leaderboard", create_and_delete)
    trial.repeat("hide and show a player everywhere", lambda: [api.ask("/v1/hidden/player-7", method) for method in ("PUT", "DELETE")])
    node.enter([(name(0), "guest", 1)])
    with trial.timing("erase a player, each leaderboard", trial.size):
        answer = api.ask("/v1/users/guest", "DELETE")
        while answer.get("next"):
            answer = api.ask(f"/v1/users/guest?cursor={answer['next']}", "DELETE")


def check(trial: Trial) -> None:
    node, size = trial.node, trial.size
    listed = [(board["id"], board["entry_count"]) for board in node.api.walk("/v1/leaderboards?limit=100", "leaderboards")[0]]
    expect("leaderboards", sorted(listed), [(name(number), PLAYER_COUNT) for number in range(size)])
    for number in random.Random(1).sample(range(size), min(size, 300)):
        leader, *others = scores(number)
        for query, wanted in [("", [("regular", leader[1] + 100), *others]), ("?window=weekly&season=previous", [leader, *others])]:
            entries = node.api.ask(f"/v1/leaderboards/{name(number)}/top{query}")["entries"]
            expect(name(number) + query, [(entry["user"], entry["score"]) for entry in entries], wanted)
    node.await_history()
    expect("scores in the history", node.counted_scores(), size * (PLAYER_COUNT + 1) + 1)
