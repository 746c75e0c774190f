"""A short seeded run of the fuzzer that `make fuzz-node` runs for longer, and a canary for each of its checks."""

import json
import platform
import random
import signal
import tempfile
import unittest
from pathlib import Path

from fuzzer import calls, work
from fuzzer.campaign import Campaign
from fuzzer.extremes import Temper
from fuzzer.game import Game, Outcome
from fuzzer.playback import dead_end, finding_of
from fuzzer.probes import Probes
from fuzzer.steps import JSON, Call, Pipeline, Script
from fuzzer.target import SMALL, FindingError, Target
from laureld import PROGRAMS


class Rounds(unittest.TestCase):
    """Without probes, which background threads reach at different times in each run, and without judging work, which is a timing."""

    def play(self, settings: list[str], seeds: range) -> None:
        campaign = Campaign(settings, None, judges_work=False)
        for seed in seeds:
            with self.subTest(seed=seed):
                campaign.play_round(seed)
        self.assertGreater(campaign.succeeded.total(), campaign.tried.total() / 2)
        self.assertGreater(len(campaign.succeeded), 150)
        # A finding is saved in this form.
        self.assertEqual([Script.read(json.loads(json.dumps(each.document()))) for each in campaign.played], campaign.played)

    def test_small_limits(self) -> None:
        self.play([SMALL], range(1, 5))

    def test_normal_limits(self) -> None:
        self.play([], range(5, 7))


class Canaries(unittest.TestCase):
    def start(self, environment: dict[str, str] | None = None) -> None:
        self.target = self.enterContext(Target([], environment or {}))
        self.game = Game(self.target, 0, Script("live", False, {}), self.enterContext(dead_end()))
        self.addCleanup(self.game.disconnect)
        work.unit(self.game)

    def test_a_crash_is_found(self) -> None:
        self.start()
        self.target.process.send_signal(signal.SIGKILL)
        for step in (Call("listLeaderboards", "key"), Pipeline("get", [["GET", "a"]])):
            self.assertRaisesRegex(FindingError, "the node ended with -9", self.game.play, step)

    def test_a_log_that_replays_to_another_state_is_found(self) -> None:
        self.start()
        self.target.stop(signal.SIGTERM)
        self.target.verify()
        with Target([], {}) as other, dead_end() as url:
            work.unit(Game(other, 1, Script("live", False, {}), url))
            other.stop(signal.SIGTERM)
            (self.target.data / "log").rename(other.folder / "replaced")
            (other.data / "log").rename(self.target.data / "log")
        self.assertRaisesRegex(FindingError, "the replay differs", self.target.verify)

    def test_work_counts_against_the_bytes_of_request_response_and_log(self) -> None:
        batch = work.Work(Outcome(True, 50_000, 150_000), 0.002)
        slow = work.Work(Outcome(True, 100, 100), 1)
        self.assertTrue(work.is_excessive(slow, batch))
        self.assertFalse(work.is_excessive(slow, batch, logged_bytes=8_000_000))
        self.assertTrue(work.is_excessive(slow, batch, stored_bytes=8_000_000))
        self.assertFalse(work.is_excessive(slow, batch, stored_bytes=80_000_000))
        self.assertFalse(work.is_excessive(work.Work(Outcome(True, 100, 8_000_000), 1), batch))

    def test_work_and_logged_bytes_are_measured(self) -> None:
        with Target(["log-write-method=plain"], {}) as target, dead_end() as url:
            self.assertGreater(work.unit(Game(target, 0, Script("live", False, {}), url)).seconds, 0)
            self.assertGreater(target.logged_bytes(), 9000 * len("player-1"))

    def test_a_sound_script_is_no_finding(self) -> None:
        self.assertIsNone(finding_of([Script("test", True, {}, [Pipeline("set", [["SET", "a", "1"]])])], [], {}))

    @unittest.skipUnless(platform.machine() == "x86_64", "needs x86-64")
    def test_probes_count_a_block_once(self) -> None:
        probes = Probes(PROGRAMS / "laureld", Path(self.enterContext(tempfile.TemporaryDirectory())), frozenset(["NameRules"]))
        self.start(probes.environment)
        counts = [probes.reached_count()]
        for user in ("ann", "bob", "cid"):
            self.assertTrue(self.game.play(Call("setName", "key", {"user": user}, "*/*", JSON, {"name": "Ann"})).has_succeeded)
            counts.append(probes.reached_count())
        self.assertLess(counts[0], counts[1])
        self.assertEqual(counts[2], counts[3])
        self.assertLess(counts[3], len(probes.blocks))


class Generation(unittest.TestCase):
    def test_no_call_names_a_host_on_the_internet(self) -> None:
        chance = random.Random(1)
        for name in calls.ADMIN:
            for _ in range(30):
                body = calls.body(calls.make(name, chance, Temper(0.5, 1, False), {}))
                self.assertNotRegex(body, r'"(preset|domain|steam)":|url":"(?!«dead_end»)')

    def test_a_refused_field_is_removed_from_the_call(self) -> None:
        call = Call("createLeaderboard", "key", {"dry_run": 1}, body={"id": "a", "windows": [{"name": "a", "day": 2}, {"name": "b"}]})
        errors = [{"field": field} for field in ("dry_run", "windows[0].day", "windows[1].every")]
        mended = calls.repaired(call, {"errors": errors})
        assert mended
        self.assertEqual((mended.parameters, mended.body), ({}, {"id": "a", "windows": [{"name": "a"}]}))
        self.assertIsNone(calls.repaired(mended, {"code": "leaderboard_exists"}))
