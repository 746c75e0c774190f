"""A node behind nghttpx, which carries all players on one HTTP/2 connection. Nothing that one does may end another's requests."""

import contextlib
import json
import shutil
import socket
import subprocess
from http.client import HTTPConnection

from fixtures.secure import SecureTest
from ports import free_port
from processes import Child
from waiting import PATIENCE

LIVE, UPDATE = "/v1/leaderboards/race/live", "/v1/scores/update"
SCORE = b'{"leaderboard":"race","user":"ann","score":1}'


class SharedConnection(SecureTest):
    def serve_behind_proxy(self, *settings: str) -> None:
        self.serve("http-body-rate-min=0", *settings)
        self.port = free_port()
        self.enterContext(Child(
            shutil.which("nghttpx") or "/usr/sbin/nghttpx", "--conf=/dev/null", "--single-process", "--single-thread", "--no-ocsp",
            "--insecure", f"--frontend=127.0.0.1,{self.port};no-tls", f"--backend=127.0.0.1,{self.ports['http']};;tls;proto=h2",
            stderr=subprocess.STDOUT)).line("Listening on")
        # The innocent players: one watches, and one is in the middle of a score.
        self.viewer = self.request("GET", LIVE).getresponse()
        self.assertEqual(self.viewer.status, 200)
        self.writer = self.request("POST", UPDATE, SCORE[:9], {"Content-Length": str(len(SCORE))})

    def request(self, method: str, path: str, body: bytes | None = None, headers: dict[str, str] | None = None) -> HTTPConnection:
        client = self.enterContext(contextlib.closing(HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE)))
        client.request(method, path, body, {"X-Api-Key": self.key, "Content-Type": "application/json", **(headers or {})})
        return client

    def visit(self) -> int:
        """Opens a live board, and leaves."""
        with contextlib.closing(self.request("GET", LIVE)) as client, client.getresponse() as response:
            return response.status

    def expect_nobody_to_notice(self) -> None:
        self.writer.send(SCORE[9:])
        self.assertEqual(json.load(self.writer.getresponse())["rank"], 1)
        self.assertTrue(any(b'"ann"' in line for line in self.viewer))
        self.assertEqual(self.request("GET", "/healthz").getresponse().status, 200)

    def test_viewers_who_leave_free_their_places(self) -> None:
        self.serve_behind_proxy("http-streams-per-address=50")
        self.assertEqual({self.visit() for _ in range(1100)}, {200})
        self.expect_nobody_to_notice()

    def test_players_who_leave_before_the_response(self) -> None:
        self.serve_behind_proxy()
        head = f"POST {UPDATE} HTTP/1.1\r\nHost: x\r\nX-Api-Key: {self.key}\r\nContent-Type: application/json\r\nContent-Length: 9\r\n"
        # Enough to retire the connection.
        for _ in range(1200):
            with socket.create_connection(("127.0.0.1", self.port), PATIENCE) as player:
                player.sendall(f"{head}Expect: 100-continue\r\n\r\n".encode())
                self.assertEqual(player.recv(12), b"HTTP/1.1 100")
        self.expect_nobody_to_notice()

    def test_oversized_and_malformed_requests(self) -> None:
        self.serve_behind_proxy()
        for path, headers in (
            ("/healthz?" + "x" * 17_000, {}), ("/healthz?" + "~" * 60_000, {}), ("/healthz", {"Cookie": "a=b; " * 1000}),
            ("/healthz", {f"X-{n}": "x" * 600 for n in range(90)}),
        ):
            self.assertEqual(json.load(self.request("GET", path, None, headers).getresponse())["code"], "headers_too_large")
        self.assertEqual(self.request("POST", UPDATE, b"{", {"Content-Length": "9000000"}).getresponse().status, 413)
        self.assertEqual(self.request("POST", UPDATE, b"z\r\n", {"Transfer-Encoding": "chunked"}).getresponse().status, 400)
        self.assertEqual(self.request("GET", "/v1/leaderboards/%zz/top").getresponse().status, 400)
        self.expect_nobody_to_notice()
