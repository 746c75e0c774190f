"""365 days of ten leaderboards with daily and weekly seasons, all of which are kept. So are all events.

Each day 100 players score on each leaderboard. Ten of them are new, and ten have left.
"""

import collections
import datetime
import json
import time

from benchmark_clock import DAY, HOUR, next_new_year
from benchmarks import name
from server import expect
from trial import Trial

BOARD_COUNT, PLAYERS_A_DAY, NEW_A_DAY = 10, 100, 10
SCORES_A_DAY = BOARD_COUNT * PLAYERS_A_DAY
WINDOWS = [{"name": "daily", "every": "day"}, {"name": "weekly", "every": "week"}]
FIRST = f"/v1/leaderboards/{name(0)}"
START = next_new_year() + 12 * HOUR


def scores(board: int, day: int) -> dict[str, int]:
    first = day * NEW_A_DAY
    return {f"player-{board}-{number}": 1 + (number * 7919 + day) % 1000 for number in range(first, first + PLAYERS_A_DAY)}


def date(day: int) -> datetime.date:
    return (START + day * DAY).date()


def play(trial: Trial, day: int) -> None:
    trial.clock.advance(START + day * DAY)
    trial.node.enter((name(board), user, score) for board in range(BOARD_COUNT) for user, score in scores(board, day).items())


def run(trial: Trial) -> None:
    days = trial.size
    trial.begin("history-days=400", at=START)
    trial.node.create(range(BOARD_COUNT), {"columns": [{"type": "integer", "operator": "sum"}], "windows": WINDOWS})
    with trial.timing("a score and its history, before the last week", (days - 7) * SCORES_A_DAY):
        for day in range(days - 7):
            play(trial, day)
            # Waiting for the history takes two seconds. With this pause it stays a few days behind.
            time.sleep(0.2)
        trial.node.await_history()
    with trial.timing("a score and its history, in the last week", 7 * SCORES_A_DAY):
        for day in range(days - 7, days):
            play(trial, day)
            trial.node.await_history()
    trial.idle(10)
    trial.note_size()
    read(trial)
    trial.look_around(name(0), "player-0-7")
    trial.restart(f"{FIRST}/top")
    play(trial, days)
    trial.crash(f"{FIRST}/top")
    check(trial, days + 1)


def read(trial: Trial) -> None:
    node, days = trial.node, trial.size
    node.sign_in()
    for age, day in [("oldest", 0), ("newest", days - 1)]:
        season, span = f"window=daily&season={date(day)}", f"from={date(day)}&to={date(day)}"
        trial.read(node.api, f"{FIRST}/top?{season}", f"ranking of the {age} day")
        trial.read(node.dashboard, f"/p/default/leaderboards/{name(0)}?{season}", f"dashboard, ranking of the {age} day")
        trial.read(node.api, f"/v1/events?since={date(day)}T12:00:00Z", f"events of the {age} day")
        trial.read(node.admin, f"/admin/v1/projects/default/activity?step=hour&{span}", f"hours of the {age} day")
        trial.read(node.admin, f"/admin/v1/projects/default/players/summary?{span}", f"players of the {age} day")
    trial.read(node.api, f"{FIRST}/seasons?window=daily&limit=10", "seasons, first page")
    trial.read(node.api, FIRST, "a leaderboard's description")
    trial.read(node.api, "/v1/leaderboards")
    for report in ["activity", "players/summary", "players/retention", "meters"]:
        trial.read(node.admin, f"/admin/v1/projects/default/{report}?days={days}", f"admin `{report}` of all days, each day", days)
    trial.read(node.admin, "/admin/v1/tenants/default/statements/current", "this month's statement")
    for what, path in [("remove a player", f"{FIRST}/entries/guest"), ("erase a player", "/v1/users/guest")]:
        node.enter([(name(0), "guest", 1)])
        with trial.timing(what):
            node.api.ask(path, "DELETE")
    trial.repeat("hide and show a player", lambda: [node.api.ask(f"{FIRST}/hidden/player-0-7", method) for method in ("PUT", "DELETE")])


def check(trial: Trial, days: int) -> None:
    node = trial.node
    sums: collections.Counter[str] = collections.Counter()
    for board in range(BOARD_COUNT):
        path = f"/v1/leaderboards/{name(board)}/top?limit=1000"
        totals: collections.Counter[str] = collections.Counter()
        for day in range(days):
            entries = node.api.ask(f"{path}&window=daily&season={date(day)}")["entries"]
            expect(f"{name(board)} on {date(day)}", {entry["user"]: entry["score"] for entry in entries}, scores(board, day))
            totals.update(scores(board, day))
        expect(name(board), {entry["user"]: entry["score"] for entry in node.api.walk(path, "entries")[0]}, dict(totals))
        sums += totals
    node.await_history()
    with trial.timing("export, each event", days * SCORES_A_DAY):
        lines = node.api.fetch("/v1/events/export?type=score.changed").splitlines()
    expect("events", len(lines), days * SCORES_A_DAY)
    events = (json.loads(line)["data"] for line in lines)
    expect("last scores in the history", {event["user"]: event["score"] for event in events}, dict(sums))
