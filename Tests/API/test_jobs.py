"""Nodes share the projects' webhooks, replays and meters, and take them over from each other."""

import re
import signal

from fixtures.cluster_jobs import PROJECTS, JobsTest, Sending, slowly
from visitors import Visitor


class Failover(JobsTest):
    def check_dashboard(self, dedicated: str) -> None:
        operator = Visitor(self.cluster.admin)
        operator.post("/sign-in", token=(self.cluster.data(0) / "operator.key").read_text().strip())
        pages = (operator.get(path).text for path in ("/service", "/customers/default"))
        service, customer = (" ".join(re.sub("<[^>]+>", " ", page).split()) for page in pages)
        coordinator = self.cluster.administer("GET /cluster/jobs")["items"][0]["node_name"]
        self.assertIn(f"gold {dedicated} default", service)
        self.assertIn(f"{coordinator} runs the cluster-wide jobs", service)
        self.assertIn("Pool gold has one node", service)
        self.assertIn(f"Drain {dedicated}? It is the last node of pool gold", service)
        self.assertRegex(service, r"started moving the tenant \S+ to pool gold")
        names = sorted(node["name"] for node in self.cluster.administer("GET /nodes")["items"])
        self.assertEqual(re.findall(r"Drain (\S+)\?", service), names)
        self.assertIn(f"Name {names[0]} State", service)
        self.assertIn("Its data is on pool gold", customer)
        for subject in ["payments", *PROJECTS]:
            self.assertIn(f"{subject} {dedicated}", customer)

    def test_jobs_are_spread_survive_their_node_and_follow_a_tenant_to_its_pool(self) -> None:
        self.open(Sending)
        self.play(5)
        nodes = set(self.check_senders().values())
        self.assertGreater(len(nodes), 1)
        for project in PROJECTS:
            self.check_meters(project)
        self.play(3)
        with self.cluster.processes.pop(max(nodes)) as victim:
            victim.kill()
        self.settle(2)
        self.play(3)
        self.assertNotIn(max(nodes), self.check_senders().values())
        for project in PROJECTS:
            self.check_replay(project)
        self.cluster.extra_settings[int(max(nodes)[-1])] = {"cluster-pool": "gold"}
        self.cluster.start()
        slowly(lambda: "gold" in [node["pool"] for node in self.cluster.administer("GET /nodes")["items"]])
        self.laurel("tenants", "move", "default", "--pool", "gold")
        self.play(3)
        self.assertEqual(set(self.check_senders().values()), {max(nodes)})
        for project in PROJECTS:
            self.check_meters(project)
        self.check_dashboard(max(nodes))
        # The pool's node learns from the others what their shards hold.
        self.cluster.stop(signal.SIGKILL, 1)
        slowly(lambda: "fetching quota usage failed for node" in (self.cluster.folder / f"{max(nodes)}.log").read_text())
