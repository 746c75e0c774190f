"""Nodes share the tenants' usage reports, statements and purges, and bill nothing twice."""

import re
import struct
import time
from datetime import datetime
from functools import partial

from fixtures.stripe_stand_in import Handler, StripeStandIn
from laureld import REPOSITORY
from processes import run
from test_jobs import ClusterTest, Sending, slowly

TENANTS = [f"studio-{number}" for number in range(5)]


class BillingTest(ClusterTest):
    def open(self, kind: type[Sending]) -> None:
        self.create(kind)
        cluster = self.cluster
        run("clang", "-shared", "-fPIC", "-o", cluster.folder / "clock.so", REPOSITORY / "loadtest/tenfold/clock.c")
        (cluster.folder / "clock").touch()
        self.travel("03-29T12:00")
        self.stripe = self.enterContext(StripeStandIn(lambda: time.time() + self.ahead))
        self.stripe.webhook_url = f"http://127.0.0.1:{cluster.admin}/stripe/webhook"
        self.reporters = reporters = set[tuple[str, str]]()

        class Tracing(Handler):
            def api(self, path: str, text: str) -> None:
                if path.endswith("/meter_events"):
                    node = cluster.node_with_port(self.client_address[1], self.stripe.server.server_port)
                    reporters.update((tenant, node) for tenant in TENANTS if tenant in text)
                super().api(path, text)

        self.stripe.server.RequestHandlerClass = partial(Tracing, self.stripe)
        cluster.start_services()
        cluster.create_databases()
        cluster.environment |= {"LD_PRELOAD": f"{cluster.folder}/clock.so", "TENFOLD_CLOCK": f"{cluster.folder}/clock"}
        cluster.environment |= {"LAUREL_CLOCK_CONFIRM_SECONDS": "0"}
        self.start()
        cluster.administer("PUT /plans/studio/prices", {
            "currency": "EUR", "base": "29", "meters": {"scores": {"tiers": [{"per_million": "10000"}]}}})
        self.keys, self.count = {}, 0
        for tenant in TENANTS:
            cluster.administer("POST /tenants", {"id": tenant, "name": tenant})
            cluster.administer(f"POST /tenants/{tenant}/projects", {"id": f"{tenant}-game", "name": "Game"})
            key = {"name": "test", "scopes": ["write", "admin"]}
            self.keys[f"{tenant}-game"] = cluster.administer(f"POST /projects/{tenant}-game/keys", key)["key"]
            self.ask(f"{tenant}-game", "POST /v1/leaderboards", {"id": "race"})

    def start(self) -> None:
        self.cluster.start()
        self.settle(3)

    def travel(self, moment: str) -> None:
        self.ahead = int(datetime.fromisoformat(f"2025-{moment}Z").timestamp()) - int(time.time())
        with (self.cluster.folder / "clock").open("r+b") as clock:
            clock.write(struct.pack("q", self.ahead))

    def subscribe(self) -> None:
        prices = [self.stripe.price(2900), self.stripe.price(1, "laurel_scores")]
        self.cluster.administer("PUT /plans/studio/offer", {"stripe_prices": prices})
        for tenant in TENANTS:
            self.stripe.pay(self.cluster.administer(f"PUT /tenants/{tenant}/subscription", {"plan": "studio"})["checkout_url"])

    def play(self) -> None:
        """One score for each tenant."""
        def metered(project: str) -> int:
            return sum(day["scores"] or 0 for day in self.cluster.administer(f"GET /projects/{project}/meters?days=9")["items"])

        self.count += 1
        for project in self.keys:
            self.ask(project, "POST /v1/scores/update", {"leaderboard": "race", "user": "ann", "score": self.count})
        slowly(lambda: all(metered(project) == self.count for project in self.keys))

    def check_usage(self) -> None:
        slowly(lambda: len(self.stripe.usage) >= self.count * len(TENANTS))
        self.assertEqual(sorted((event["identifier"].split("/")[0], event["payload"]["value"]) for event in self.stripe.usage),
                         [(tenant, "1") for tenant in TENANTS for _ in range(self.count)])

    def check_reports(self, moment: str) -> set[str]:
        """Returns the nodes that have called Stripe."""
        self.reporters.clear()
        self.travel(moment)
        self.check_usage()
        rows = [self.cluster.administer(f"GET /cluster/jobs?tenant={tenant}")["items"][0] for tenant in TENANTS]
        self.assertEqual(self.reporters, {(row["tenant"], row["node_name"]) for row in rows})
        return {node for _, node in self.reporters}

    def check_statements(self) -> None:
        # In an upgrade, the last release may close it, in its own words.
        closed = re.compile(f"(closed 2025-03|2025-03 is closed,) with {len(TENANTS)} statements")
        slowly(lambda: any(closed.search(log.read_text()) for log in self.cluster.folder.glob("node-*.log")))
        for tenant in TENANTS:
            statement = self.cluster.administer(f"GET /tenants/{tenant}/statements/2025-03")
            self.assertIsNotNone(statement["closed_at"])
            self.assertEqual([line["quantity"] for line in statement["lines"] if line["meter"] == "scores"], [self.count])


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
        slowly(lambda: purges() == sorted([*TENANTS, *self.keys]))
