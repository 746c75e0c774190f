"""The public listener's limits and timeouts hold on the admin, dashboard and metrics listeners too."""

import contextlib
import http.client
import select
import socket
import time

from fixtures.secure import SecureTest
from laureld import on_free_ports
from ports import free_port
from waiting import PATIENCE

PAGES = {"http": "/docs/", "admin": "/docs/", "dashboard": "/docs/", "telemetry": "/metrics"}
NEVER_IDLE = "http-idle-seconds=3600"


def is_readable(client: socket.socket, within: float) -> bool:
    return bool(select.select([client], [], [], within)[0])


def status(client: socket.socket) -> int:
    with http.client.HTTPResponse(client) as response:
        response.begin()
        response.read()
        return response.status


class ListenerLimits(SecureTest):
    def start(self, *settings: str, **variables: str) -> None:
        port = free_port()
        super().start(*settings, f"dashboard=127.0.0.1:{port}", *on_free_ports("redis"), **variables)
        self.ports |= {"dashboard": port, "redis": self.node.port("redis")}

    def send(self, listener: str, text: str = "", source: str = "127.0.0.1") -> socket.socket:
        client = self.enterContext(socket.create_connection(("127.0.0.1", self.ports[listener]), PATIENCE, (source, 0)))
        client.sendall(text.encode())
        return client

    def get(self, listener: str, lines: str = "", source: str = "127.0.0.1") -> socket.socket:
        return self.send(listener, f"GET {PAGES[listener]} HTTP/1.1\r\nHost: localhost\r\n{lines}\r\n", source)

    def post(self, listener: str, path: str, length: int, lines: str = "") -> socket.socket:
        """Sends only the head."""
        key = self.key if listener == "http" else self.node.secret("operator.key")
        return self.send(listener, f"POST {path} HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer {key}\r\n"
                                   f"Content-Type: application/json\r\nContent-Length: {length}\r\n{lines}\r\n")

    def repeat_until_closed(self, client: socket.socket, text: str) -> None:
        with self.assertRaises(ConnectionError):
            for _ in range(PATIENCE * 10):
                client.sendall(text.encode())
                time.sleep(0.1)

    def test_large_and_ambiguous_heads_are_refused(self) -> None:
        self.start(NEVER_IDLE)
        for listener in PAGES:
            with self.subTest(listener):
                self.assertEqual(status(self.get(listener, f"X-A: {'a' * 15_000}\r\n")), 200)
                for lines in (f"X-A: {'a' * 17_000}\r\n", "X-A: a\r\n" * 101, "Host: other\r\n"):
                    client = self.get(listener, lines)
                    self.assertEqual((status(client), client.recv(1)), (400, b""))

    def test_a_response_to_head_has_no_body(self) -> None:
        self.start(NEVER_IDLE)
        for listener in PAGES:
            client = self.send(listener, "HEAD /nothing HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
            with self.subTest(listener), client.makefile("rb") as response:
                self.assertRegex(response.read(), rb"(?si)^HTTP/1.1 404 .*\r\ndate: .*\r\n\r\n$")

    def test_a_trickling_head_and_unread_responses_time_out(self) -> None:
        self.start("http-idle-seconds=1")
        for listener, path in PAGES.items():
            with self.subTest(listener):
                self.repeat_until_closed(self.send(listener, f"GET {path} HTTP/1.1\r\nX-A: "), "a")
                large = path if listener == "telemetry" else "/docs/openapi.yaml"
                self.repeat_until_closed(self.send(listener), f"GET {large} HTTP/1.1\r\nHost: localhost\r\n\r\n" * 50)

    def test_a_slow_body_is_refused_while_a_steady_one_continues(self) -> None:
        self.start(NEVER_IDLE, "http-body-rate-min=20")
        body = b'{"name":"Steady"}'.rjust(250_000)
        steady = self.post("admin", "/admin/v1/tenants", len(body))
        paths = {"http": "/v1/leaderboards", "admin": "/admin/v1/tenants", "dashboard": "/sign-in", "telemetry": "/metrics"}
        slow = {listener: self.post(listener, path, 1000) for listener, path in paths.items()}
        deadline = time.monotonic() + PATIENCE
        while not is_readable(slow["admin"], within=0.5):
            self.assertLess(time.monotonic(), deadline)
            steady.sendall(body[:400])
            body = body[400:]
        steady.sendall(body)
        self.assertEqual(status(steady), 201)
        for listener, client in slow.items():
            with self.subTest(listener):
                self.assertEqual((status(client), client.recv(1)), (404 if listener == "telemetry" else 408, b""))

    def test_a_browser_can_finish_a_large_upload_and_read_the_refusal(self) -> None:
        self.start(NEVER_IDLE)
        for listener in ("admin", "dashboard"):
            client = self.post(listener, "/p/default/leaderboards/race/import", 32 << 20)
            client.sendall(bytes(32 << 20))
            self.assertEqual(status(client), 413)

    def test_a_declared_length_beyond_the_limit_is_refused_before_the_body(self) -> None:
        self.start(NEVER_IDLE)
        for listener, path in (("http", "/v1/leaderboards"), ("admin", "/admin/v1/tenants"), ("dashboard", "/sign-in")):
            with self.subTest(listener):
                self.assertEqual(status(self.post(listener, path, 99_000_000)), 413)

    def test_a_handshake_has_a_deadline(self) -> None:
        self.serve(NEVER_IDLE, "admin-tls=on", "dashboard-tls=on")
        for client in [self.send(listener) for listener in ("http", "admin", "dashboard")]:
            self.assertEqual(client.recv(1), b"")

    def test_a_full_listener_delays_only_its_own_clients(self) -> None:
        self.start(NEVER_IDLE, "http-connections-max=5")
        for listener, limit in (("http", 5), ("admin", 100), ("telemetry", 64)):
            with self.subTest(listener):
                held = [self.send(listener) for _ in range(limit)]
                waiting = self.get(listener)
                for other in sorted(PAGES.keys() - {listener}):
                    self.assertEqual(status(self.get(other)), 200)
                self.assertFalse(is_readable(waiting, within=0.2))
                for client in held:
                    client.close()
                self.assertEqual(status(waiting), 200)

    def test_a_full_listener_takes_a_connection_from_its_heaviest_client(self) -> None:
        self.start(NEVER_IDLE, "http-connections-max=5", "trusted-proxies=127.0.0.4")
        proxied = [self.send("http", source="127.0.0.4") for _ in range(3)]
        for listener, limit in (("http", 5), ("admin", 100), ("telemetry", 64)):
            with self.subTest(listener):
                flood = [self.send(listener, source="127.0.0.2") for _ in range(limit + 40)]
                self.assertEqual(flood[-1].recv(1), b"")
                self.assertEqual(status(self.get(listener, source="127.0.0.3")), 200)
                self.assertEqual(len(select.select(flood[:limit], [], [], PATIENCE)[0]), 1)
        self.assertFalse(select.select(proxied, [], [], 0)[0])
        self.node.process.terminate()
        self.assertEqual(self.node.process.wait(PATIENCE), 0)

    def test_streams_and_tls_connections_can_be_replaced(self) -> None:
        self.serve(NEVER_IDLE, "http-connections-max=2")
        held = [self.client().connection, self.open(self.context("http/1.1"))]
        self.curl("/v1/leaderboards/race", "--fail", "--interface", "127.0.0.2")
        for client in held:
            client.close()
        self.start(NEVER_IDLE, "http-connections-max=24")
        head = f" HTTP/1.1\r\nHost: localhost\r\nX-Api-Key: {self.key}\r\n\r\n"
        streams = [self.send("http") for _ in range(24)]
        for stream in streams:
            # Enough requests to move the socket to io_uring.
            for _ in range(4):
                stream.sendall(f"GET /v1/leaderboards/race/top{head}".encode())
                self.assertEqual(status(stream), 200)
            stream.sendall(f"GET /v1/leaderboards/race/live{head}".encode())
            self.assertRegex(stream.recv(9999), b"^HTTP/1.1 200 ")
        self.assertEqual(status(self.get("http", source="127.0.0.2")), 200)
        deadline = time.monotonic() + PATIENCE
        with contextlib.suppress(ConnectionResetError):
            while select.select(streams, [], [], PATIENCE)[0][0].recv(9999):
                self.assertLess(time.monotonic(), deadline)

    def test_a_tenant_gets_a_redis_connection_from_a_heavier_one_and_a_stranger_does_not(self) -> None:
        self.start("redis-connections-max=4")
        tenant = self.ask("POST", "/admin/v1/tenants", {"name": "Other"})["id"]
        project = self.ask("POST", f"/admin/v1/tenants/{tenant}/projects", {"name": "Game"})["id"]
        other = self.ask("POST", f"/admin/v1/projects/{project}/keys", {"name": "Server", "scopes": ["read"]})["key"]
        held = [self.send("redis", f"AUTH {self.key}\r\n") for _ in range(4)]
        self.assertEqual({client.recv(99) for client in held}, {b"+OK\r\n"})
        for text in ("", f"AUTH {self.key}\r\nPING\r\n"):
            client = self.send("redis", text, source="127.0.0.2")
            self.assertEqual((client.recv(99), client.recv(1)), (b"-ERR max number of clients reached\r\n", b""))
        self.assertFalse(select.select(held, [], [], 0)[0])
        self.assertEqual(self.send("redis", f"AUTH {other}\r\n").recv(99), b"+OK\r\n")
        self.assertEqual(len(select.select(held, [], [], PATIENCE)[0]), 1)

    def test_incomplete_bodies_and_commands_are_limited_for_their_sender(self) -> None:
        self.start(NEVER_IDLE, "http-body-rate-min=0", "redis-patience-seconds=3600")
        body = '{"id":"large"}'.rjust(1_000_000)
        request = (f"POST /v1/leaderboards HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer {self.key}\r\n"
                   f"Content-Type: application/json\r\nContent-Length: {len(body)}\r\n\r\n{body}")
        flood = [self.send("http", request[:-1], source="127.0.0.2") for _ in range(80)]
        self.assertEqual(status(select.select(flood, [], [], PATIENCE)[0][0]), 503)
        self.assertEqual(status(self.send("http", request)), 201)
        flood = [self.send("redis", f"AUTH {self.key}\r\n") for _ in range(300)]
        for client in flood:
            self.assertEqual(client.recv(99), b"+OK\r\n")
            with contextlib.suppress(ConnectionError):
                client.sendall(b"*2\r\n$4\r\nECHO\r\n$1000000\r\n" + bytes(999_999))
        self.assertIn(len(select.select(flood, [], [], PATIENCE)[0]), range(1, 100))

    def test_a_stopping_node_closes_idle_connections_and_finishes_requests(self) -> None:
        self.start(NEVER_IDLE, "http-body-rate-min=0", "shutdown-seconds=300")
        idle = {listener: self.get(listener) for listener in PAGES}
        self.assertEqual({status(client) for client in idle.values()}, {200})
        # In the order in which the listeners stop.
        requests = [("dashboard", "/sign-in", b"token=wrong", 403), ("admin", "/admin/v1/tenants", b'{"name":"Late"}', 201)]
        busy = {listener: self.post(listener, path, len(body), "Expect: 100-continue\r\n") for listener, path, body, _ in requests}
        for client in busy.values():
            self.assertRegex(client.recv(1000), b"^HTTP/1.1 100 ")
        self.node.process.terminate()
        for listener, _, body, expected in requests:
            self.assertEqual(idle[listener].recv(1), b"")
            busy[listener].sendall(body)
            self.assertEqual(status(busy[listener]), expected)
        self.assertEqual(idle["telemetry"].recv(1), b"")
        self.assertEqual(self.node.process.wait(PATIENCE), 0)
