"""What `laurel boards` and `laurel replays` make of a file of definitions."""

import json
import os
import subprocess

from laureld import PROGRAMS
from restartable import BoardTest
from waiting import PATIENCE

DAY, WEEK = {"name": "day", "every": "day", "grace": 60}, {"name": "week", "every": "week", "grace": 60}


class DefinitionsFile(BoardTest):
    def start(self, board, **definition):
        self.board = board
        self.create(board, now="2031-03-03T12:00:00Z", **definition)

    def laurel(self, *words, **definition):
        """Returns the command's lines for a file with this definition."""
        environment = {**os.environ, "LAUREL_HTTP": f"http://127.0.0.1:{self.node.port}", "LAUREL_KEY": self.node.key}
        file = {"leaderboards": [{"id": self.board, "columns": self.do("GET")["columns"], **definition}]}
        done = subprocess.run(
            [PROGRAMS / "laurel", *words, "-"], input=json.dumps(file), env=environment, capture_output=True, text=True, check=False,
            timeout=PATIENCE)
        self.assertEqual(done.returncode, 0, done.stderr)
        return [line.strip() for line in (done.stdout + done.stderr).splitlines() if line and not line.startswith("Not in the file")]

    def differences(self, **definition):
        return self.laurel("boards", "diff", **definition)[1:]

    def test_the_order_of_windows_is_applied(self):
        self.start("order", windows=[DAY, WEEK])
        self.assertEqual(self.differences(windows=[WEEK, DAY]), ["order of windows: day week → week day"])
        self.laurel("boards", "apply", windows=[WEEK, DAY])
        self.assertEqual([window["name"] for window in self.do("GET")["windows"]], ["week", "day"])

    def test_values_are_compared_within_their_dimension(self):
        clan, land = {"name": "clan", "values": ["red"]}, {"name": "land", "values": ["no"]}
        self.start("swapped", dimensions=[clan, land])
        self.assertEqual(self.differences(dimensions=[land, clan]), ["! dimensions: clan land → land clan"])

    def test_the_sides_of_a_difference_differ(self):
        self.start("quoted", dimensions=[{"name": "clan", "values": ["a b"]}])
        self.assertEqual(self.differences(dimensions=[{"name": "clan", "values": ["a", "b"]}]), ['clan.values: ["a b"] → ["a","b"]'])

    def test_a_replay_names_what_its_comparison_does_not_show(self):
        self.start("replayed")
        self.play(ann=1)
        said = self.laurel("replays", "start", self.board, title="Cup", builds={"required": True})
        self.assertEqual([line.split()[3] for line in said if line.startswith("Adopting also changes")], ["title", "builds"])

    def test_a_new_window_takes_no_prize_tournament_or_seed(self):
        for board, rules in {"prize": {"rewards": [{"name": "gold", "rank": 1}]}, "cup": {"tournament": {"attempts": 3}},
                             "seed": {"runs": {"seed": "season"}}}.items():
            self.start(board, windows=[WEEK], **rules)
            self.assertEqual(self.differences(windows=[DAY, WEEK], **rules), ["window day: new"])

    def test_a_new_reward_joins_those_without_a_window(self):
        gold, silver = {"name": "gold", "rank": 1}, {"name": "silver", "rank": 2}
        self.start("joined", windows=[DAY, WEEK], rewards=[gold | {"window": "day"}, gold | {"window": "week"}])
        said = self.laurel("boards", "apply", windows=[DAY, WEEK], rewards=[gold | {"window": "day"}, gold, silver])
        self.assertEqual([reward["window"] for reward in self.do("GET")["rewards"]], ["day", "week", "week"])
        self.assertEqual([line for line in said if line.startswith("This")], ["This changes who wins what in the running season of week."])

    def test_moving_a_seed_is_spelled_out(self):
        self.start("moved", windows=[DAY, WEEK], runs={"seed": "season"})
        self.assertEqual(self.differences(windows=[DAY, WEEK], runs={"seed": "season", "window": "week"})[-1],
                         "This changes the running season's seed, and revokes the tickets in play.")

    def test_declared_levels_belong_to_the_file(self):
        tracks = [{"name": "track", "of": "run"}]
        self.start("declared", dimensions=tracks)
        self.do("PUT /levels/bay", {})
        levels = [{"value": "alps", "title": "The Alps", "min": 5}]
        self.assertEqual(self.differences(dimensions=tracks, levels=levels), ["level alps: new"])
        self.laurel("boards", "apply", dimensions=tracks, levels=levels)
        self.assertEqual(self.differences(dimensions=tracks, levels=levels), [])
        self.assertEqual([(level["value"], level.get("min")) for level in self.do("GET /levels")["levels"]], [("alps", 5), ("bay", None)])
