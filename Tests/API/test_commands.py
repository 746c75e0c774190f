"""The commands of laurel about seasons, tournaments, rewards, groups and single scores."""

import json
import os
import shlex
import subprocess

from laureld import PROGRAMS, Document
from restartable import NodeTest
from waiting import PATIENCE

CUP = {
    "id": "cup", "columns": [{"type": "integer"}], "windows": [{"name": "day", "every": "day"}], "dimensions": ["clan"],
    "tournament": {"attempts": 1}, "rewards": [{"name": "gold", "percent": 100, "prize": {"gold_coins": 5}}],
    "groups": [{"dimension": "clan"}], "builds": {"refused": ["1.0"]},
}


class Commands(NodeTest):
    def laurel(self, words: str, document: object = None, code: int = 0) -> list[list[str]]:
        """The words of each line that it prints: its result, or its complaint."""
        done = subprocess.run(
            [str(PROGRAMS / "laurel"), *shlex.split(words)], input=json.dumps(document), capture_output=True, text=True, check=False,
            timeout=PATIENCE, env=os.environ | {"LAUREL_HTTP": f"127.0.0.1:{self.node.port}", "LAUREL_KEY": self.node.key})
        self.assertEqual(done.returncode, code, done)
        return [line.split() for line in (done.stderr if code else done.stdout).splitlines()]

    def apply(self, definition: Document) -> None:
        self.laurel("boards apply -", {"leaderboards": [definition]})

    def test_a_season_is_played_through(self) -> None:
        self.apply(CUP)
        self.laurel("clock cup --to 2031-03-03T12:00:00Z")
        self.assertEqual(self.laurel("seasons next cup --limit 1")[1][:2], ["day", "2031-03-04"])
        self.assertEqual(self.laurel("fill cup --players 1500 --min-score -5 --max-score 5"), [["players:", "1500"], ["refused:", "0"]])
        self.assertIn(["attempts", "left:", "1"], self.laurel("tournament join cup 'a/b c'"))
        self.assertIn(["attempts", "left:", "3"], self.laurel("tournament attempts cup 'a/b c' --extra 2"))
        self.assertIn(["players:", "1501"], self.laurel("tournament show cup"))
        self.laurel("groups join cup 'a/b c' owls")
        score = {"leaderboard": "cup", "user": "a/b c", "score": 9000}
        self.assertEqual(self.laurel("submit - --idempotency-key k", score)[1], ["cup", "a/b", "c", "yes", "9000", "1", "-"])
        self.assertIn(["score:", "9000"], self.laurel("receipt cup k/0"))
        self.assertEqual(self.laurel("groups list cup --window day")[1], ["1", "owls", "9000", "1"])
        self.assertEqual(self.laurel("groups show cup owls")[-1], ["1", "a/b", "c", "9000", "yes"])
        self.laurel("groups leave cup 'a/b c'")
        self.laurel("groups show cup owls", code=3)

        claim = "rewards claim cup 'a/b c' --window day --season 2031-03-03"
        self.assertIn("(season_not_final)", self.laurel(claim, code=4)[0])
        self.assertRegex(self.laurel("clock cup --advance 1d")[0][1], "^2031-03-04T12:")
        for _ in range(2):
            self.assertIn(["prize:", "gold_coins=5"], self.laurel(claim + " --idempotency-key once"))
        self.assertIn("(already_claimed)", self.laurel(claim, code=4)[0])
        self.assertEqual(len(self.laurel("rewards list cup --window day")), 1 + 1501)

        self.laurel("fill cup")
        self.laurel("seasons end cup --window day", code=2)
        self.laurel("seasons end cup --window day --yes")
        self.assertEqual([line[1] for line in self.laurel("seasons list cup")[1:]], ["2031-03-04.2", "2031-03-04", "2031-03-03"])

    def test_a_file_of_rules_changes_a_contest_and_takes_it_away(self) -> None:
        self.apply(CUP | {"id": "rules"})
        self.apply(CUP | {"id": "rules", "tournament": {"capacity": 9}})
        tournament = self.node.on("rules", "GET")["tournament"]
        self.assertEqual((tournament["attempts"], tournament["capacity"]), (None, 9))
        cohorts = {"leaderboards": [CUP | {"id": "rules", "tournament": {"cohort_size": 5}}]}
        self.assertIn(["!", "tournament:"], [line[:2] for line in self.laurel("boards diff -", cohorts)])
        self.apply({name: CUP[name] for name in ("columns", "windows", "dimensions")} | {"id": "rules"})
        self.assertEqual({"tournament", "rewards", "groups", "builds"} & set(self.node.on("rules", "GET")), set())

    def test_wrong_usage_sends_nothing(self) -> None:
        for words in ("clock cup --advance 3", "clock cup --advance 1.5h", "submit - --idempotency-key 'a b'"):
            self.laurel(words, {}, code=2)
