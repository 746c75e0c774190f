"""No route, page, form or Redis command fails, hangs, grants the wrong access or disturbs another tenant.

SWEEP_SEED=7 chooses other edge arguments than the usual ones. SWEEP_FULL=1 tries every credential and argument in every project.
"""

import contextlib
import os
import socket
from unittest import mock

from connections import HTTPClient, NoResponseError, Response
from stage import Stage
from sweep.admin_routes import AdminRoutes
from sweep.boards import RESIDENT, Board
from sweep.checks import GRANTED, Checks
from sweep.dashboard_pages import DashboardPages
from sweep.listeners import Listeners
from sweep.projects import PROJECTS, Project
from sweep.public_routes import PublicRoutes
from sweep.redis_commands import RedisCommands
from sweep.sampling import SEED, Sampling


class Sweep(Stage):
    def setUp(self) -> None:
        # Some Redis connections stay open without ever authenticating.
        with mock.patch.dict(os.environ, LAUREL_WEBHOOK_ALLOW="127.0.0.1", LAUREL_REDIS_PATIENCE_SECONDS="3600"):
            super().setUp()
        self.swept = Listeners(self)
        self.checks = Checks(self.swept)

    def sweep(self, part: type[PublicRoutes | AdminRoutes | DashboardPages | RedisCommands]) -> None:
        checks, outsider = self.checks, Project(self.swept, "outsider")
        try:
            for index, project in enumerate([Project(self.swept, name) for name in PROJECTS]):
                operations = part(project, outsider, checks, Sampling(index, len(PROJECTS))).run()
                checks.neighbour_gets_events()
        except (AssertionError, OSError) as error:
            log = self.laureld.output()[-4000:]
            self.fail(f"Seed {SEED}, {checks.operation} in {checks.place}: {error}\n{checks.report([])}\nThe node's log ends:\n{log}")
        print(f"{part.__name__}: {len(operations)} operations, {checks.case_count} cases, {checks.request_count} requests")
        if report := checks.report(operations):
            self.fail(f"Seed {SEED}:\n{report}")

    def test_public_routes(self) -> None:
        self.sweep(PublicRoutes)

    def test_admin_routes(self) -> None:
        self.sweep(AdminRoutes)

    def test_dashboard(self) -> None:
        self.sweep(DashboardPages)

    def test_redis_commands(self) -> None:
        self.sweep(RedisCommands)

    def test_canary_each_check_can_fail(self) -> None:
        checks, project = self.checks, Project(self.swept, "default")
        board = Board(project, "sorted-set")
        with checks.case("sound", project, board), checks.unchanged(board):
            checks.response("", project.ask("GET", board.path))
        self.assertEqual(checks.report(["sound"]), "")

        with checks.case("faulty", project, board):
            checks.response("", Response(503, {}, ""))
            checks.access("a key", "missing_scope", GRANTED, "")
            checks.reveals_nothing("a key", RESIDENT)
            with checks.unchanged(board):
                project.redis.ask("ZREM", board.id, RESIDENT)
            project.redis = Project(self.swept, "outsider").redis
            self.swept.administer("POST", "/tenants/neighbour/suspend")
        for fault in ("server error", "instead of", "sees the", "has changed", "disagree", "isn't served", "never succeeded"):
            self.assertIn(fault, checks.report(["faulty"]))

        with socket.create_server(("127.0.0.1", 0)) as silent, contextlib.closing(HTTPClient(silent.getsockname()[1], 0.05)) as client:
            self.assertRaises(NoResponseError, client.ask, "", "GET", "/")
