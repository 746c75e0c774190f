"""Canaries: only a test that has run and succeeded counts as passed."""

import json
import subprocess
import tempfile
import unittest
from pathlib import Path

from outcome import Outcome, judge, run
from suites import Suite, python_suites
from summary import summary


class Outcomes(unittest.TestCase):
    def play(self, seconds_max: float = 300, **bodies: str) -> Outcome:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        methods = "".join(f"    def test_{name}(self): {body}\n" for name, body in bodies.items())
        (folder / "test_a.py").write_text(f"import os, signal, unittest\nclass A(unittest.TestCase):\n{methods}")
        (suite,) = python_suites("T", folder, lambda _: True)
        return run(suite, folder, seconds_max)

    def test_passes_failures_and_skips_are_counted_apart(self) -> None:
        outcome = self.play(good="pass", bad="self.fail('wrong rank')", left="self.skipTest('needs root')")
        text = "\n".join(summary([outcome], {"build": 900}))
        self.assertIn("900 s  build", text)
        self.assertIn("SKIPPED T.test_a.A.test_left: needs root", text)
        self.assertRegex(text, "(?s)FAILED T.test_a.A.test_bad.*wrong rank")
        self.assertTrue(text.endswith("1 passed, 1 failed, 1 skipped"), text)

    def test_a_suite_that_exits_early_with_status_0_fails(self) -> None:
        self.assertIn("2 tests without a result", self.play(first="os._exit(0)", second="pass").failed["T.test_a"])

    def test_a_suite_that_hangs_is_ended_and_fails(self) -> None:
        self.assertIn("Exit status 124", self.play(0.5, stuck="signal.pause()").failed["T.test_a"])

    def test_a_file_that_cannot_be_imported_stops_the_run(self) -> None:
        with self.assertRaises(subprocess.CalledProcessError):
            self.play(broken="(")

    def test_a_swift_test_with_a_cancelled_case_is_skipped(self) -> None:
        events = "".join(
            json.dumps({"payload": {"kind": kind, "testID": "T.S/a(_:)/S.swift:4:2", "instant": {"absolute": 1}}}) + "\n"
            for kind in ("testStarted", "testCaseCancelled", "testEnded"))
        outcome = judge(Suite("T", ["T.S/a(_:)"], []), events, "Skipped: needs root\n", 0)
        self.assertEqual((outcome.passed, outcome.skipped, outcome.failed), (set(), {"T.S/a(_:)": "needs root"}, {}))
