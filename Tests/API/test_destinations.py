"""The URLs that say where a node sends things."""

import http.server
import threading

from configured import ConfiguredTest
from waiting import eventually


class Destinations(ConfiguredTest):
    def test_a_query_may_follow_the_host(self) -> None:
        paths: set[str] = set()

        class Receiver(http.server.BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                self.rfile.read(int(self.headers["Content-Length"]))
                self.wfile.write(b"HTTP/1.0 200 OK\r\nContent-Length: 0\r\n\r\n")
                paths.add(self.path)

        server = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Receiver))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)
        url = f"HTTP://127.0.0.1:{server.server_port}?token=A"
        self.start("webhook-allow=127.0.0.0/8", OTEL_EXPORTER_OTLP_ENDPOINT=url, OTEL_METRIC_EXPORT_INTERVAL="500")
        self.assertNotIn("code", self.ask("POST", "/admin/v1/projects/default/endpoints", {"url": url}))
        self.ask("POST", "/v1/leaderboards", {"id": "race"})
        # Polls, to show that webhooks and metrics are sent by themselves.
        eventually(lambda: paths >= {"/?token=A", "/v1/metrics?token=A"})

    def test_a_host_may_have_an_underscore(self) -> None:
        """The project has no events, so nothing is sent."""
        self.start("webhook-allow=127.0.0.0/8")
        url = f"http://game_server.localhost:{self.ports['http']}"
        self.assertNotIn("code", self.ask("PATCH", "/admin/v1/projects/default/settings", {"cors_origins": [url]}))
        self.assertNotIn("code", self.ask("POST", "/admin/v1/projects/default/endpoints", {"url": url}))
