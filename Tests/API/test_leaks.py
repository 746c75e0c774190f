"""No route, page, form, Redis command or job lets a free tenant or a guest grow the node without paying for it.

LEAKS_ONLY='submitScores with clan' runs the trials that match this pattern, and prints each round.
"""

import contextlib
import os
import re
import tempfile
import unittest
from collections.abc import Iterable
from pathlib import Path
from unittest import mock

from fixtures.mailboxes import MailServer
from laureld import REPOSITORY
from leaks.commands import command_trials
from leaks.forms import FORMS, dashboard_trials
from leaks.judge import Judge, Trial
from leaks.node import DAY
from leaks.reasons import JOBS, OPERATOR_JOBS, SAME_AS, UNTRIED
from leaks.routes import admin_trials, public_trials
from leaks.runs import play, reject
from leaks.tenants import RefusedError, Tenant, fresh
from processes import run


def is_excused(name: str) -> bool:
    return any(re.fullmatch(f"(POST .* )?({pattern})", name) for pattern in UNTRIED | SAME_AS)


class Leaks(unittest.TestCase):
    library: Path
    relay: str

    @classmethod
    def setUpClass(cls) -> None:
        # A node has an event loop for each core, and each allocates a megabyte for its first connection.
        cores = os.sched_getaffinity(0)
        cls.addClassCleanup(os.sched_setaffinity, 0, cores)
        os.sched_setaffinity(0, sorted(cores)[-2:])
        cls.library = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="laurel-probe-")), "probe.so")
        run("cc", "-O2", "-Wall", "-Werror", "-shared", "-fPIC", "-o", cls.library, Path(__file__).with_name("leaks") / "probe.c")
        cls.relay = cls.enterClassContext(MailServer("none")).settings["smtp"]

    def setUp(self) -> None:
        self.judge = Judge(self.enterContext(contextlib.ExitStack()), self.library, f"smtp={self.relay}", "smtp-insecure=true",
                           "mail-from=laurel@example.com", "sign-up=open", "dashboard-url=http://127.0.0.1")

    def check(self, trials: Iterable[Trial]) -> None:
        if faults := self.judge.faults([trial for trial in trials if not is_excused(trial.name)]):
            self.fail("\n".join(["", *faults]))

    def test_public_routes(self) -> None:
        self.check(public_trials())

    def test_used_tickets_and_runs_that_never_counted_are_freed(self) -> None:
        """The trials would also pass if the tenant paid for them for ever."""
        def bytes_after(seconds: int) -> int:
            tenant.node.advance(seconds)
            tenant.node.measure()
            return tenant.usage()["stored_bytes"]

        tenant, sizes = self.judge.new_tenant(), []
        for _ in range(2):
            for _ in range(30):
                tenant.node.tick(1)
                play("ticketed", tenant, "bob", has_attachment=False)
                play("hasty", tenant)
                reject("verified", tenant)
            sizes += [bytes_after(61), bytes_after(8 * DAY)]
        _, before, peak, after = sizes
        self.assertGreater(peak - before, 30 * 400, sizes)
        self.assertLess(after - before, 30 * 8, sizes)

    def test_admin_routes(self) -> None:
        self.check(admin_trials())

    def test_dashboard(self) -> None:
        self.check(dashboard_trials(self.judge.new_tenant()))

    def test_redis_commands(self) -> None:
        tenant = self.judge.new_tenant()
        self.check(command_trials(tenant.node.connection(tenant.key).ask("COMMAND")))

    def test_every_form_and_job_has_a_trial_or_a_reason(self) -> None:
        trials = [*public_trials(), *admin_trials(), *dashboard_trials(self.judge.new_tenant())]
        names = {trial.name for trial in trials if not is_excused(trial.name)}
        self.assertEqual([form for form in FORMS if not is_excused(form) and not any(f" {form} " in f" {name} " for name in names)], [])
        jobs = {name for path in (REPOSITORY / "Sources").rglob("*.swift") for name in re.findall(r'[Jj]ob\(\s*"(.+?)",', path.read_text())}
        self.assertEqual({job for job in jobs if not any(re.fullmatch(pattern, job) for pattern in JOBS)}, OPERATOR_JOBS)
        self.assertEqual({*SAME_AS.values(), *JOBS.values()} - names, set())

    def test_canary_each_check_can_fail(self) -> None:
        def store_elsewhere(tenant: Tenant) -> None:
            tenant.node.connection(tenant.node.laureld.secret("admin.key")).ask("SET", fresh(), fresh(1000))

        def add_plan(tenant: Tenant) -> None:
            tenant.node.administer("POST", "/plans", {"id": fresh(), "name": fresh(96)})

        def monopolise(tenant: Tenant) -> None:
            if holders.setdefault("lock", tenant) is not tenant:
                raise RefusedError("taken", is_limit=True)

        holders: dict[str, Tenant] = {}
        trials = [Trial("rows", add_plan, True), Trial("lock", monopolise, True), Trial("values", store_elsewhere, False),
                  Trial("sound", lambda tenant: tenant.require("GET", "/v1/leaderboards"), False)]
        with mock.patch.multiple("leaks.judge", ONLY=None, ROUNDS=[24, 48, 96]):
            faults = self.judge.faults(trials)
        self.assertEqual([fault.split()[0] for fault in faults], ["rows", "lock", "values"], faults)
        for index, words in ((0, r"plans \d{3}"), (1, "another tenant"), (2, r"heap \d{3}"), (2, r"checkpoints \d{3}")):
            self.assertRegex(faults[index], words)
