"""Tiny runs of `laurel-load launch-day`, with limits that any machine meets."""

import json
import os
import subprocess
import sys

from configured import ConfiguredTest
from laureld import PROGRAMS, REPOSITORY
from processes import Child, run
from waiting import PATIENCE, eventually

TINY = ["--rate=400", "--members=50", "--connections=2", "--watchers=2"]


class LaunchDay(ConfiguredTest):
    def test_the_driver_reports_a_passing_run(self) -> None:
        report = run(sys.executable, "-B", REPOSITORY / "loadtest/launch/launch_day.py", *TINY, "--seconds=3", "--overload",
                     f"--delay-max={PATIENCE}", f"--lag-max={PATIENCE}", "--set=shards=2", "--set=log-segment-bytes=16777216",
                     env=os.environ | {"PYTHONPATH": os.pathsep.join(sys.path)})
        for words in ("passed:", "quiet webhook delay: median", "busy cheat visibility", "busy history lag", "cores", "bytes per event"):
            self.assertIn(words, report)
        self.assertRegex(report, r"p99 by minute: ([^,\n]+)\nworst minute: p99 \1\n")

    def test_the_checks_notice_tampering(self) -> None:
        self.start("webhook-allow=127.0.0.1")
        load = self.enterContext(Child(
            PROGRAMS / "laurel-load", "launch-day", *TINY, "--seconds=600", "--lag-max=1e-9", "--json",
            f"--target=http://127.0.0.1:{self.ports['http']}", f"--admin=http://127.0.0.1:{self.ports['admin']}",
            f"--token=@{self.folder}/laurel-data/operator.key", stderr=subprocess.STDOUT))
        project = load.line("loading").split()[1].rstrip(",")
        self.key = self.ask("POST", f"/admin/v1/projects/{project}/keys", {"name": "extra"})["key"]
        eventually(lambda: "entries" in self.ask("GET", "/v1/leaderboards/xp/top"))
        # The player after the last member has the score that is retried.
        for user in ("player-50", "stranger"):
            self.assertIn("rank", self.ask("POST", "/v1/scores/update", {"leaderboard": "xp", "user": user, "score": 7}))
        load.process.terminate()
        load.line("checking")
        self.assertEqual(load.process.wait(PATIENCE), 1)
        self.assertLessEqual({
            "players with a wrong total: 1", "unknown players in the ranking: 1", "players with missing or extra events: 1",
            "events out of sequence: 1", "the score that was retried with its key didn't count exactly once",
            "quiet: the history lag exceeded 1e-09 s"}, set(json.loads("".join(iter(load.lines.get, "")))["failures"]))

    def test_invalid_options_are_refused(self) -> None:
        self.start()
        address = f"127.0.0.1:{self.ports['http']}"
        command = [str(PROGRAMS / "laurel-load"), "launch-day", f"--target=http://{address}",
                   f"--admin=http://127.0.0.1:{self.ports['admin']}", f"--token=@{self.folder}/laurel-data/operator.key"]
        for option, status, words in (("--rate=0", 64, "--rate"), (f"--target=redis://{address}", 64, "needs HTTP"),
                                      ("--receiver=x", 2, "IPv4"), ("--token=x", 2, "401"), ("--seconds=1", 2, "/endpoints")):
            done = subprocess.run([*command, option], capture_output=True, text=True, timeout=PATIENCE, check=False)
            self.assertEqual(done.returncode, status, done.stderr)
            self.assertIn(words, done.stderr)
