"""Webhooks and the event stream with backlogs, restarts and an operator's own settings."""

import contextlib
import json
import ssl
import subprocess
import threading
from typing import Any

from client import Client
from configured import ConfiguredTest
from fixtures.event_stream import Publishing
from fixtures.webhooks import ALLOW, ENDPOINTS, Receiver
from laureld import PROGRAMS
from processes import run
from waiting import PATIENCE, eventually

WEEKLY = [{"name": "weekly", "every": "week"}]


class Outlets(ConfiguredTest):
    def listen(self, tls: ssl.SSLContext | None = None) -> None:
        self.receiver = self.enterContext(Receiver())
        if tls:
            self.receiver.socket = tls.wrap_socket(self.receiver.socket, server_side=True)
        self.url = f"{'https' if tls else 'http'}://127.0.0.1:{self.receiver.server_port}"
        threading.Thread(target=self.receiver.serve_forever, args=(0.05,), daemon=True).start()
        self.addCleanup(self.receiver.shutdown)
        self.addCleanup(self.receiver.released.set)

    def subscribe(self, path: str, *types: str, **more: object) -> str:
        return f"{ENDPOINTS}/{self.ask('POST', ENDPOINTS, {'url': self.url + path, 'types': types, **more})['id']}"

    def assert_delivery(self, endpoint: str, text: str) -> None:
        self.node.catch_up("feed", "deliveries")
        self.assertIn(text, json.dumps(self.ask("GET", f"{endpoint}/deliveries")))

    def lead(self, count: int) -> None:
        """Each score takes the lead, for all time and in the week. Then the week ends."""
        self.ask("POST", "/v1/leaderboards", {"id": "race", "windows": WEEKLY})
        for first in range(0, count, 50):
            updates = [{"leaderboard": "race", "user": f"u{score}", "score": score} for score in range(first, first + 50)]
            self.assertNotIn("code", self.ask("POST", "/v1/scores/update", {"updates": updates}))
        self.node.catch_up("feed")
        self.assertTrue(self.ask("GET", f"/v1/events?user=u{count - 1}")["events"])
        self.assertNotIn("code", self.ask("POST", "/v1/leaderboards/race/seasons/end?window=weekly"))

    def test_a_seasons_end_overtakes_a_full_queue_and_nothing_is_lost(self) -> None:
        self.listen()
        self.start(ALLOW)
        endpoint = self.subscribe("/held", "top.entered", "season.closed")
        self.lead(800)
        self.node.catch_up("due_work", "feed")
        closed = self.ask("GET", "/v1/events?type=season.closed")["events"][0]
        eventually(lambda: "code" not in self.ask("GET", f"{endpoint}/deliveries/{closed['id']}"))
        self.receiver.wait("/held", 1)
        self.running.close()
        self.receiver.messages.clear()
        self.receiver.released.set()
        self.start(ALLOW)
        messages = self.receiver.wait("/held", 1601)
        index = [message["type"] for message in messages].index("season.closed")
        del messages[index]
        self.assertLessEqual(index, 1500)
        self.assertEqual([message["data"].get("score") for message in messages], sorted([*range(800)] * 2))
        self.assertEqual([message.get("late", False) for message in messages], [False] * index + [True] * (1600 - index))

    def test_an_endpoint_that_hangs_leaves_connections_to_others_on_its_host(self) -> None:
        self.listen()
        self.start(ALLOW)
        held = self.subscribe("/held", "leader.changed", ordered=False)
        self.subscribe("/", "leaderboard.created", leaderboards=["quiz"])
        self.lead(50)
        self.receiver.wait("/held", 16)
        self.ask("POST", "/v1/leaderboards", {"id": "quiz"})
        self.receiver.wait("/", 1)
        self.receiver.released.set()
        self.node.catch_up("feed", "deliveries")
        self.assertNotIn("evt_", json.dumps(self.ask("GET", f"{held}/deliveries?state=waiting")))
        ids = [message["id"] for message in self.receiver.messages["/held"]]
        self.assertEqual(len(ids), len(set(ids)), "no request had to time out")

    def test_retry_after_survives_a_crash_but_not_a_persons_request(self) -> None:
        self.listen()
        self.start(ALLOW)
        endpoint = self.subscribe("/busy", "leaderboard.created")
        self.subscribe("/", "leaderboard.created", leaderboards=["quiz*"])
        self.ask("POST", "/v1/leaderboards", {"id": "race"})
        self.node.catch_up("feed", "deliveries")
        self.assertTrue(self.ask("GET", endpoint).get("failing_since"))
        self.start(ALLOW)
        for count in (1, 2):
            self.ask("POST", "/v1/leaderboards", {"id": f"quiz{count}"})
            self.receiver.wait("/", count)
        self.assertEqual(len(self.receiver.messages["/busy"]), 1)
        self.assertNotIn("code", self.ask("POST", f"{endpoint}/test", {"leaderboard": "race"}))
        self.receiver.wait("/busy", 2)

    def test_a_private_authority_is_trusted_only_if_it_is_named(self) -> None:
        certificate, key = self.folder / "ca.pem", self.folder / "ca.key"
        run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=receiver",
            "-addext", "subjectAltName=IP:127.0.0.1", "-out", certificate, "-keyout", key)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(certificate, key)
        self.listen(tls)
        for board, settings, variable, expected in [
                ("a", [], key, "isn't signed"), ("b", [], certificate, '"delivered"'),
                ("c", [f"outbound-authority={certificate}"], key, '"delivered"')]:
            # The node ignores proxy variables. libcurl would fail on this one.
            self.start(ALLOW, *settings, SSL_CERT_FILE=str(variable), https_proxy="unusable://", no_proxy="", NO_PROXY="")
            endpoint = self.subscribe("/", "leaderboard.created", leaderboards=[board])
            self.ask("POST", "/v1/leaderboards", {"id": board})
            self.assert_delivery(endpoint, expected)
        self.running.close()
        refused = subprocess.run([PROGRAMS / "laureld", "--http=127.0.0.1:0", "--data-dir=other", f"--set=outbound-authority={key}"],
                                 cwd=self.folder, capture_output=True, text=True, timeout=PATIENCE, check=False)
        self.assertIn(f"outbound-authority: {key} isn't a readable PEM file", refused.stderr)

    def test_an_intermediate_authority_is_trusted_without_its_root(self) -> None:
        for name, signing in [("root", ""), ("issuer", "-CA root.pem -CAkey root.key"),
                              ("leaf", "-CA issuer.pem -CAkey issuer.key -addext subjectAltName=IP:127.0.0.1")]:
            run(f"openssl req -x509 -newkey ed25519 -nodes -subj /CN={name} {signing} -out {name}.pem -keyout {name}.key",
                shell=True, cwd=self.folder)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(self.folder / "leaf.pem", self.folder / "leaf.key")
        self.listen(tls)
        self.start(ALLOW, f"outbound-authority={self.folder}/issuer.pem")
        endpoint = self.subscribe("/", "leaderboard.created")
        self.ask("POST", "/v1/leaderboards", {"id": "race"})
        self.assert_delivery(endpoint, '"delivered"')

    def test_a_stream_keeps_its_settings_when_resized_and_its_rare_events_when_full(self) -> None:
        self.listen()
        cluster = Publishing(self.folder)
        self.addCleanup(cluster.close)
        cluster.open()
        name = "LRL-twin0-events"
        eventually(lambda: name in cluster.stream("NAMES")["streams"])
        cluster.administer("POST /projects/default/endpoints", {"url": self.url, "types": ["leaderboard.created"]})
        key = cluster.administer("POST /projects/default/keys", {"name": "test", "scopes": ["admin", "write"]})["key"]
        client = Client(cluster.ports[0], key)
        self.addCleanup(client.close)
        for board in range(8):
            client.ask("POST /v1/leaderboards", {"id": f"race{board}"})
        self.receiver.wait("/", 8)
        updates = [{"leaderboard": "race0", "user": f"u{number}", "score": 1} for number in range(600)]
        self.assertNotIn("code", client.ask("POST /v1/scores/update", {"updates": updates}))

        def info(stream: str) -> Any:
            return cluster.stream(f"INFO.{stream}")

        own = info(name)["config"] | {"max_age": 365 * 86_400 * 10**9 + 1, "description": "ours"}
        cluster.stream(f"UPDATE.{name}", own)
        source = {"name": name, "filter_subject": "lrl.twin0.events.*.leaderboard.>"}
        cluster.stream("CREATE.rare", {"name": "rare", "max_bytes": 1 << 20, "sources": [source]})
        cluster.stream_bytes *= 2
        cluster.restart()
        cluster.catch_up("feed", "deliveries")
        self.assertEqual(info(name)["config"], own | {"max_bytes": cluster.stream_bytes})
        eventually(lambda: info("rare")["state"]["messages"] == 8)
        scores = {"subjects_filter": "lrl.twin0.events.default.score.changed"}
        self.assertEqual([*cluster.stream(f"INFO.{name}", scores)["state"].get("subjects", {}).values()], [600])

        # A flood of several times the stream's size displaces only scores.
        client = self.enterContext(contextlib.closing(Client(cluster.ports[0], key)))
        for score in range(2, 9):
            flood = [update | {"score": score, "metadata": {"padding": "x" * 500}} for update in updates]
            self.assertNotIn("code", client.ask("POST /v1/scores/update", {"updates": flood}))
        cluster.catch_up("feed", "deliveries")
        self.assertGreater(info(name)["state"]["last_seq"], 4800)
        counts = cluster.stream(f"INFO.{name}", {"subjects_filter": ">"})["state"]["subjects"]
        self.assertLess(counts[scores["subjects_filter"]], 4000)
        self.assertEqual(counts.get("lrl.twin0.events.default.leaderboard.created"), 8)
