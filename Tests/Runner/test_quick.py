"""What `make quick` builds, installs and runs."""

import unittest

from quick import PROGRAM_TESTS, installations, plan_for_module, plan_for_test, python_file
from suites import ROOT


class Plans(unittest.TestCase):
    def test_every_module_has_tests(self) -> None:
        plans = {folder.name: plan_for_module(folder.name) for folder in ROOT.glob("Sources/*/*")}
        self.assertEqual([name for name, plan in plans.items() if not plan.targets and not plan.files], [])
        self.assertEqual([name for names in PROGRAM_TESTS.values() for name in names if not python_file(name)], [])

    def test_an_unknown_name_has_none(self) -> None:
        for plan in (plan_for_module("Nothing"), plan_for_test("test_nothing"), plan_for_test(""), plan_for_test("(")):
            self.assertEqual((plan.targets, plan.files), ([], []))

    def test_unit_tests_need_no_program_and_only_their_own_servers(self) -> None:
        for module, tools in {"RankTrees": "", "ShardEngine": "", "SQLDatabases": "postgresql", "NATS": "install-nats"}.items():
            plan = plan_for_module(module)
            self.assertFalse(plan.needs_programs)
            self.assertEqual([command.split()[-1].removeprefix(".ci/") for command in installations(plan)], tools.split())

    def test_a_test_is_found_by_its_name_in_the_output(self) -> None:
        for name in ("test_friends", "test_friends.Friends", "APITests.test_friends.Friends.test_blocks"):
            self.assertEqual(plan_for_test(name).files, [ROOT / "Tests/API/test_friends.py"])
        self.assertEqual(plan_for_test("RegionsTests/mirrors").targets, ["LaureldTests"])

    def test_only_a_cluster_gets_its_servers(self) -> None:
        self.assertEqual(installations(plan_for_test("test_version")), [])
        self.assertIn(".ci/install postgresql", installations(plan_for_test("test_agreement")))
