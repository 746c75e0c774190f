"""Webhooks and the event stream with backlogs, restarts and an operator's own settings."""

import contextlib
import http.server
import json
import socket
import ssl
import subprocess
import threading
import uuid
from typing import Any

from client import Client
from configured import ConfiguredTest
from laureld import PROGRAMS, Document
from processes import run
from servers import Cluster
from waiting import PATIENCE, eventually

ALLOW = "webhook-allow=127.0.0.1"
ENDPOINTS = "/admin/v1/projects/default/endpoints"
WEEKLY = [{"name": "weekly", "every": "week"}]


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: "Receiver"

    def handle(self) -> None:
        """Tests kill the sender."""
        with contextlib.suppress(ConnectionError):
            super().handle()

    def do_POST(self) -> None:
        message = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self.server.messages.setdefault(self.path, []).append(message)
        if self.path == "/held":
            self.server.released.wait(PATIENCE)
        status = "503 Busy\r\nRetry-After: 3600" if self.path == "/busy" else "200 OK"
        self.wfile.write(f"HTTP/1.1 {status}\r\nContent-Length: 0\r\n\r\n".encode())


class Receiver(http.server.ThreadingHTTPServer):
    request_queue_size = 64

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.messages: dict[str, list[Document]] = {}
        self.released = threading.Event()

    def wait(self, path: str, count: int) -> list[Document]:
        eventually(lambda: len(self.messages.get(path, [])) >= count)
        return self.messages[path]


class Publishing(Cluster):
    size = 2
    stream_bytes = 1 << 20

    def settings(self, index: int) -> Document:
        return super().settings(index) | {"cluster-events-bytes": self.stream_bytes, "webhook-allow": "127.0.0.1"}

    def stream(self, call: str, request: Document | None = None) -> Any:
        """Calls JetStream's API for streams."""
        login = json.dumps({"user": "laurel", "pass": self.environment["LAUREL_CLUSTER_LOG_PASSWORD"]})
        body, inbox = json.dumps(request or {}), f"_INBOX.{uuid.uuid4().hex}"
        with socket.create_connection(("127.0.0.1", self.log[0]), PATIENCE) as nats, nats.makefile() as lines:
            nats.sendall(f"CONNECT {login}\r\nSUB {inbox} 1\r\nPUB $JS.API.STREAM.{call} {inbox} {len(body)}\r\n{body}\r\n".encode())
            response = json.loads(next(line for line in lines if line.startswith("{")))
        assert "error" not in response, response
        return response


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

    def wait_for_delivery(self, endpoint: str, text: str) -> None:
        eventually(lambda: text in json.dumps(self.ask("GET", f"{endpoint}/deliveries")))

    def lead(self, count: int) -> None:
        """Each score takes the lead, for all time and in the week. Then the week ends."""
        self.ask("POST", "/v1/leaderboards", {"id": "race", "windows": WEEKLY})
        for first in range(0, count, 50):
            updates = [{"leaderboard": "race", "user": f"u{score}", "score": score} for score in range(first, first + 50)]
            self.assertNotIn("code", self.ask("POST", "/v1/scores/update", {"updates": updates}))
        eventually(lambda: self.ask("GET", f"/v1/events?user=u{count - 1}")["events"])
        self.assertNotIn("code", self.ask("POST", "/v1/leaderboards/race/seasons/end?window=weekly"))

    def test_a_seasons_end_overtakes_a_full_queue_and_nothing_is_lost(self) -> None:
        self.listen()
        self.start(ALLOW)
        endpoint = self.subscribe("/held", "top.entered", "season.closed")
        self.lead(800)
        closed = eventually(lambda: self.ask("GET", "/v1/events?type=season.closed")["events"])[0]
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
        eventually(lambda: "evt_" not in json.dumps(self.ask("GET", f"{held}/deliveries?state=waiting")))
        ids = [message["id"] for message in self.receiver.messages["/held"]]
        self.assertEqual(len(ids), len(set(ids)), "no request had to time out")

    def test_retry_after_survives_a_crash_but_not_a_persons_request(self) -> None:
        self.listen()
        self.start(ALLOW)
        endpoint = self.subscribe("/busy", "leaderboard.created")
        self.subscribe("/", "leaderboard.created", leaderboards=["quiz*"])
        self.ask("POST", "/v1/leaderboards", {"id": "race"})
        eventually(lambda: self.ask("GET", endpoint).get("failing_since"))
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
            self.wait_for_delivery(endpoint, expected)
        self.running.close()
        refused = subprocess.run([PROGRAMS / "laureld", "--http=127.0.0.1:0", "--data-dir=other", f"--set=outbound-authority={key}"],
                                 cwd=self.folder, capture_output=True, text=True, timeout=PATIENCE, check=False)
        self.assertIn(f"outbound-authority: {key} isn't a readable PEM file", refused.stderr)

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
        eventually(lambda: info(name)["config"]["max_bytes"] == cluster.stream_bytes)
        self.assertEqual(info(name)["config"], own | {"max_bytes": cluster.stream_bytes})
        eventually(lambda: info("rare")["state"]["messages"] == 8)
        scores = {"subjects_filter": "lrl.twin0.events.default.score.changed"}
        eventually(lambda: [*cluster.stream(f"INFO.{name}", scores)["state"].get("subjects", {}).values()] == [600])

        # A flood of several times the stream's size displaces only scores.
        client = self.enterContext(contextlib.closing(Client(cluster.ports[0], key)))
        for score in range(2, 9):
            flood = [update | {"score": score, "metadata": {"padding": "x" * 500}} for update in updates]
            self.assertNotIn("code", client.ask("POST /v1/scores/update", {"updates": flood}))
        eventually(lambda: info(name)["state"]["last_seq"] > 4800)
        counts = cluster.stream(f"INFO.{name}", {"subjects_filter": ">"})["state"]["subjects"]
        self.assertLess(counts[scores["subjects_filter"]], 4000)
        self.assertEqual(counts.get("lrl.twin0.events.default.leaderboard.created"), 8)
