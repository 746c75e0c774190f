"""Nodes share the projects' webhooks, replays and meters, and take them over from each other."""

import contextlib
import os
import re
import signal
import tempfile
import threading
import unittest
from collections.abc import Callable
from pathlib import Path

from client import Client
from fixtures.webhooks import Handler, Receiver
from laureld import PROGRAMS, Document
from processes import run
from servers import Cluster
from visitors import Visitor
from waiting import eventually

BOARDS = ["race", "quiz", "cup"]
PROJECTS = [f"game-{number}" for number in range(6)]


class Sending(Cluster):
    def settings(self, index: int) -> Document:
        return super().settings(index) | {"webhook-allow": "127.0.0.1", "node-name": f"node-{index}", "shards": 6}

    def node_with_port(self, port: int, peer: int) -> str:
        rows = [line.split() for line in Path("/proc/net/tcp").read_text().splitlines()]
        sockets = {f"socket:[{row[9]}]" for row in rows if row[1][-4:] + row[2][-4:] == f"{port:04X}{peer:04X}"}
        for name, process in list(self.processes.items()):
            for file in Path(f"/proc/{process.pid}/fd").glob("*") if name.startswith("node") else []:
                with contextlib.suppress(OSError):
                    if os.readlink(file) in sockets:
                        return name
        return ""


def slowly(find: Callable[[], object]) -> None:
    eventually(lambda: find() or threading.Event().wait(0.4))


class ClusterTest(unittest.TestCase):
    maxDiff = None
    keys: dict[str, str]

    def create(self, kind: type[Sending]) -> None:
        self.cluster = kind(Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-jobs-"))))
        self.addCleanup(self.cluster.close)
        self.addCleanup(lambda: print(*self.cluster.complaints(), sep="\n"))

    def ask(self, project: str, request: str, body: object = None) -> Document:
        with contextlib.closing(Client(self.cluster.ports[0], self.keys[project])) as client:
            response = client.ask(request, body)
        self.assertNotIn("code", response)
        return response

    def laurel(self, *command: str) -> str:
        access = ["--admin", f"127.0.0.1:{self.cluster.admin}", "--token", f"@{self.cluster.data(0)}/operator.key"]
        return run(PROGRAMS / "laurel", *command, *access)

    def settle(self, count: int) -> None:
        def is_settled() -> bool:
            shards = self.cluster.administer("GET /shards")["items"]
            return {shard["state"] for shard in shards} == {"owned"} and len({shard["owner"] for shard in shards}) == count

        slowly(is_settled)


class JobsTest(ClusterTest):
    def open(self, kind: type[Sending]) -> None:
        self.create(kind)
        self.cluster.open()
        self.receiver = self.enterContext(Receiver())
        self.senders: dict[str, str] = {}
        cluster, senders = self.cluster, self.senders

        class Tracing(Handler):
            sender = ""

            def do_POST(self) -> None:  # noqa: N802
                self.sender = self.sender or cluster.node_with_port(self.client_address[1], self.server.server_port)
                senders[self.path[1:]] = self.sender
                super().do_POST()

        self.receiver.RequestHandlerClass = Tracing
        threading.Thread(target=self.receiver.serve_forever, args=(0.05,), daemon=True).start()
        self.addCleanup(self.receiver.shutdown)
        self.keys, self.cursors, self.score = {}, dict.fromkeys(PROJECTS, ""), 0
        self.seen: dict[str, list[tuple[str, int]]] = {project: [] for project in PROJECTS}
        for project in PROJECTS:
            self.cluster.administer("POST /tenants/default/projects", {"id": project, "name": project})
            url = f"http://127.0.0.1:{self.receiver.server_port}/{project}"
            self.cluster.administer(f"POST /projects/{project}/endpoints", {"url": url, "types": ["leader.changed"]})
            key = {"name": "test", "scopes": ["read", "write", "admin"]}
            self.keys[project] = self.cluster.administer(f"POST /projects/{project}/keys", key)["key"]
        self.settle(3)
        for project in PROJECTS:
            for board in BOARDS:
                self.ask(project, "POST /v1/leaderboards", {"id": board})

    def play(self, rounds: int) -> None:
        """Each score takes the lead. Readers follow their cursors meanwhile."""
        for _ in range(rounds):
            self.score += 1
            for project in PROJECTS:
                for board in BOARDS:
                    self.ask(project, "POST /v1/scores/update", {"leaderboard": board, "user": f"u{self.score}", "score": self.score})
                self.follow(project)

    def follow(self, project: str) -> int:
        page = self.ask(project, "GET /v1/events?type=score.changed&limit=1000" + self.cursors[project])
        self.cursors[project] = f"&cursor={page['next']}"
        self.seen[project] += [(event["data"]["leaderboard"], event["data"]["score"]) for event in page["events"]]
        return len(self.seen[project])

    def check_events(self, project: str) -> None:
        expected = [(board, score + 1) for board in sorted(BOARDS) for score in range(self.score)]
        slowly(lambda: self.follow(project) >= len(expected))
        self.assertEqual(sorted(self.seen[project], key=lambda pair: pair[0]), expected)
        ids = {event["id"] for event in self.ask(project, "GET /v1/events?type=leader.changed&limit=1000")["events"]}
        self.assertEqual(len(ids), len(expected))
        eventually(lambda: {message["id"] for message in self.receiver.messages.get(f"/{project}", [])} == ids)

    def check_senders(self) -> dict[str, str]:
        """Returns the node of each project."""
        for project in PROJECTS:
            self.check_events(project)
        rows = [line.split() for line in self.laurel("cluster", "jobs").splitlines()]
        self.assertIn("coordinator", [row[0] for row in rows])
        listed = {row[1]: row[-1] for row in rows if row[1] in PROJECTS}
        self.assertEqual(self.senders, listed)
        return listed

    def check_replay(self, project: str) -> None:
        self.ask(project, "POST /v1/leaderboards/race/replays", {"without_users": ["u1"]})
        slowly(lambda: self.ask(project, "GET /v1/leaderboards/race/replays")["replays"][0]["state"] == "ready")

    def check_meters(self, project: str) -> None:
        def read() -> list[int]:
            days = self.cluster.administer(f"GET /projects/{project}/meters?days=2")["items"]
            return [sum(day[meter] or 0 for day in days) for meter in ("scores", "webhooks")]

        slowly(lambda: min(read()) >= self.score * len(BOARDS))
        self.assertEqual(read(), [self.score * len(BOARDS)] * 2)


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
