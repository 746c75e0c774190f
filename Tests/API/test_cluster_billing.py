"""Nodes share the tenants' usage reports, statements and purges, and bill nothing twice."""


from fixtures.cluster_billing import TENANTS, BillingTest
from fixtures.cluster_jobs import Sending, slowly


class Failover(BillingTest):
    def start(self) -> None:
        self.cluster.extra_settings = [self.stripe.settings | {"purge-after-seconds": 2}] * 3
        super().start()

    def test_billing_is_spread_and_survives_its_node(self) -> None:
        self.open(Sending)
        self.subscribe()
        self.play()
        nodes = self.check_reports("03-30T12:00")
        self.assertGreater(len(nodes), 1)
        self.play()
        with self.cluster.processes.pop(max(nodes)) as victim:
            victim.kill()
        self.settle(2)
        self.check_reports("04-03T12:00")
        self.check_statements()

        def purges() -> list[str]:
            entries = self.cluster.administer("GET /audit?limit=100")["items"]
            return sorted(entry["target"] for entry in entries if entry["action"].endswith(".purge") and entry["detail"] != "started")

        for tenant in TENANTS:
            self.cluster.administer(f"DELETE /tenants/{tenant}")
        # Polls, to show that purging runs by itself.
        slowly(lambda: purges() == sorted([*TENANTS, *self.keys]))
