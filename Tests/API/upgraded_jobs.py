"""Events, webhooks, meters and bills through a rolling upgrade from the program in LAUREL_EARLIER_LAURELD."""

import os
from pathlib import Path

from fixtures.cluster_billing import BillingTest
from fixtures.cluster_jobs import PROJECTS, JobsTest, Sending

# Nodes would reject it as an unknown setting.
EARLIER = os.environ.pop("LAUREL_EARLIER_LAURELD")


class Mixed(Sending):
    """Each node runs the earlier program until it is restarted."""

    can_catch_up = False

    def program(self, name: str) -> list[str | Path]:
        return super().program(name) if (self.folder / f"{name}.log").exists() else [EARLIER]


class Upgrade(JobsTest):
    def test_nothing_is_skipped_or_billed_twice(self) -> None:
        self.open(Mixed)
        for index in range(3):
            self.play(3)
            with self.cluster.processes.pop(f"node-{index}") as old:
                old.terminate()
            self.cluster.start()
            self.settle(3)
            self.play(3)
            nodes = set(self.check_senders().values())
            self.assertGreater(len(nodes), 1, "old and new nodes share the jobs")
            for project in PROJECTS:
                self.check_meters(project)


class Billing(BillingTest):
    def upgrade(self, index: int) -> None:
        with self.cluster.processes.pop(f"node-{index}") as old:
            old.terminate()
        self.cluster.extra_settings[index] = self.stripe.settings
        self.start()

    def test_a_month_that_closes_beside_an_old_node_is_billed_once(self) -> None:
        self.open(Mixed)
        self.upgrade(0)
        self.subscribe()
        self.play()
        self.travel("03-30T12:00")
        self.upgrade(1)
        self.play()
        self.travel("04-03T12:00")
        self.check_statements()
        self.upgrade(2)
        self.check_usage()
        self.check_statements()
