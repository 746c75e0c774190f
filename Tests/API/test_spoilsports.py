"""A tiny run of `laurel-load spoilsports`. It is too short to judge memory or latency."""

import json
import os
import subprocess
import sys
import unittest

from laureld import REPOSITORY
from waiting import PATIENCE


class Spoilsports(unittest.TestCase):
    def test_spoilsports_are_refused_and_honest_scores_are_not(self) -> None:
        done = subprocess.run(
            [sys.executable, "-B", str(REPOSITORY / "loadtest/launch/spoilsports.py"), "--seconds=4", "--baseline-seconds=1", "--guests=10",
             "--lap-seconds=3", "--spoilsports=4", "--rate=200", "--json", "--set=shards=2", "--set=log-segment-bytes=16777216"],
            env=os.environ | {"PYTHONPATH": os.pathsep.join(sys.path)}, capture_output=True, text=True, timeout=PATIENCE, check=False)
        self.assertTrue(done.stdout, done.stderr)
        report = json.loads(done.stdout)
        self.assertEqual(done.returncode, int(bool(report["failures"])), done.stderr)
        self.assertEqual([failure for failure in report["failures"] if failure.startswith(("honest", "neighbour's requests"))], [])
        codes = {code for period in report["periods"] for tally in period["spoilsports"].values() for code in tally["refused"]}
        self.assertTrue(codes)
        # Any other refusal means that a spoilsport's request is malformed, and so harmless.
        for code in codes:
            self.assertRegex(code, "rate.?limited|limit.?reached|plan.?limit|too.?many|too.?large|status 429|no response")
