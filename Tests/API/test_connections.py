"""When each HTTP listener keeps a connection, and when it closes it."""

import http.client
import socket
import time

from configured import ConfiguredTest
from waiting import PATIENCE

PATHS = {"http": "/v1/leaderboards", "admin": "/admin/v1/tenants", "telemetry": "/metrics"}


class Connections(ConfiguredTest):
    def open(self, listener: str) -> socket.socket:
        return self.enterContext(socket.create_connection(("127.0.0.1", self.ports[listener]), PATIENCE))

    def exchange(self, client: socket.socket, head: str) -> str | None:
        """Returns the response's Connection header."""
        client.sendall(f"GET {head}\r\nHost: localhost\r\nX-Api-Key: {self.key}\r\n\r\n".encode())
        with http.client.HTTPResponse(client) as response:
            response.begin()
            response.read()
            return response.getheader("Connection")

    def test_a_response_says_whether_the_connection_stays_open(self) -> None:
        self.start("http-idle-seconds=3600")
        for listener, path in PATHS.items():
            for last in ("HTTP/1.0", "HTTP/1.1\r\nConnection: TE, Close"):
                with self.subTest(listener=listener, last=last):
                    client = self.open(listener)
                    for _ in range(2):
                        self.assertEqual(self.exchange(client, f"{path} HTTP/1.0\r\nConnection: Keep-Alive"), "keep-alive")
                    self.assertEqual(self.exchange(client, f"{path} {last}"), "close")
                    self.assertEqual(client.recv(1), b"")

    def test_an_incomplete_response_without_a_length_ends_with_a_reset(self) -> None:
        def begin(path: str) -> http.client.HTTPResponse:
            client = self.open("http")
            client.sendall(f"GET {path} HTTP/1.0\r\nX-Api-Key: {self.key}\r\n\r\n".encode())
            response = self.enterContext(http.client.HTTPResponse(client))
            response.begin()
            self.assertEqual((response.status, response.length), (200, None))
            return response

        self.start()
        self.ask("POST", "/v1/leaderboards", {"id": "race"})
        self.assertIn(b"id,type", begin("/v1/events/export?format=csv").read())
        unfinished = begin("/v1/leaderboards/race/live")
        self.running.close()
        self.assertRaises(ConnectionResetError, unfinished.read)

    def test_idle_time_counts_from_the_last_request(self) -> None:
        self.start("http-idle-seconds=6")
        clients = {listener: self.open(listener) for listener in PATHS}
        time.sleep(0.5)
        before = time.monotonic()
        for listener, client in clients.items():
            self.exchange(client, f"{PATHS[listener]} HTTP/1.1")
        for client in clients.values():
            self.assertEqual(client.recv(1), b"")
            # A slow machine only makes it longer.
            self.assertGreaterEqual(time.monotonic() - before, 6)
