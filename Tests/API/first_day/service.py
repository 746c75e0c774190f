"""Laurel as an operator offers it: open sign-up, SMTP, a plan for sale, and a load balancer in front of the public dashboards."""

import contextlib
import http.client
import itertools
import tempfile
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import NamedTuple

from fixtures.mailboxes import MailServer
from fixtures.stripe_stand_in import StripeStandIn
from ports import free_ports
from servers import Standalone
from waiting import PATIENCE


class Balancer(ThreadingHTTPServer):
    """Sends each request to the next node, so that a form, its submission and the following page come from different ones."""

    def __init__(self, ports: list[int]) -> None:
        super().__init__(("127.0.0.1", 0), Forwarder)
        self.ports, self.turns = ports, itertools.cycle(ports)
        self.posted_to: set[int] = set()
        self.url = f"http://127.0.0.1:{self.server_port}"
        threading.Thread(target=self.serve_forever, args=[0.05], daemon=True).start()


class Forwarder(BaseHTTPRequestHandler):
    server: Balancer

    def do_GET(self) -> None:
        if self.path == "/game":
            self.wfile.write(b"HTTP/1.0 200 OK\r\nContent-Type: text/html\r\n\r\n<title>An empty game</title>")
            return
        self.forward(self.server.ports[0] if self.path.startswith("/assets/") else next(self.server.turns))

    def do_POST(self) -> None:
        self.server.posted_to.add(port := next(self.server.turns))
        self.forward(port)

    def forward(self, port: int) -> None:
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE)) as node:
            node.request(self.command, self.path, self.rfile.read(int(self.headers.get("Content-Length", 0))), dict(self.headers))
            response = node.getresponse()
            self.send_response_only(response.status)
            for name, value in response.getheaders():
                if name.lower() not in ("connection", "transfer-encoding"):
                    self.send_header(name, value)
            # The browser may have left the page.
            with contextlib.suppress(ConnectionError):
                self.end_headers()
                self.wfile.write(response.read())


class Service(NamedTuple):
    servers: Standalone
    balancer: Balancer
    mail: MailServer


@contextlib.contextmanager
def service(kind: type[Standalone] = Standalone) -> Iterator[Service]:
    with contextlib.ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="laurel-day-")))
        mail, stripe = stack.enter_context(MailServer()), stack.enter_context(StripeStandIn())
        balancer = stack.enter_context(Balancer(free_ports(kind.size)))
        stack.callback(balancer.shutdown)
        stripe.webhook_url = f"{balancer.url}/stripe/webhook"
        servers = stack.enter_context(contextlib.closing(kind(folder)))
        shared = mail.settings | stripe.settings | {"sign-up": "open", "dashboard-url": balancer.url}
        servers.extra_settings = [shared | {"dashboard": f"127.0.0.1:{port}"} for port in balancer.ports]
        servers.open()
        servers.administer("PUT /plans/studio/prices", {"currency": "EUR", "base": "29"})
        servers.administer("PUT /plans/studio/offer", {"stripe_prices": [stripe.price(2900)]})
        yield Service(servers, balancer, mail)
