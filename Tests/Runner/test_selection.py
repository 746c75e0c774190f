"""No test falls between `make test` and `make test-long`."""

import re
import unittest

from selection import Selection

TESTS = ["Queue.drains", "Queue.killed_often", "Ranks.ties"]
LONG = [re.compile("often")]


def chosen(selection: Selection) -> list[str]:
    return list(filter(selection.includes, TESTS))


class Selections(unittest.TestCase):
    def test_the_long_runs_are_exactly_what_the_usual_run_defers(self) -> None:
        usual = Selection(LONG)
        self.assertEqual(chosen(usual), ["Queue.drains", "Ranks.ties"])
        self.assertEqual(chosen(Selection(LONG, is_long=True)), ["Queue.killed_often"])
        self.assertEqual(usual.deferred, {"Queue.killed_often"})

    def test_a_filter_selects_long_runs_too_unless_they_are_skipped(self) -> None:
        queue = [re.compile("Queue")]
        self.assertEqual(chosen(Selection(LONG, filters=queue)), TESTS[:2])
        self.assertEqual(chosen(Selection(LONG, filters=queue, skips=LONG)), TESTS[:1])
