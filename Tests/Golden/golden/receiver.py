"""The server that gets a node's webhooks.

`POST /NAME` accepts one. With `?from=SECONDS` it returns 503 until the node's clock has reached that time.
`GET /NAME` returns the accepted events, and whether all were signed with the secret in the header `Secret`.
"""

import base64
import hmac
import json
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any, NamedTuple

URL = "http://127.0.0.1:9"
"""Its address for nodes: see redirect.c."""


class Delivery(NamedTuple):
    path: str
    id: str
    timestamp: str
    signatures: str
    body: str

    def is_signed(self, secret: str) -> bool:
        key = base64.b64decode(secret.removeprefix("whsec_"))
        digest = hmac.digest(key, f"{self.id}.{self.timestamp}.{self.body}".encode(), "sha256")
        return "v1," + base64.b64encode(digest).decode() in self.signatures.split()


class Receiver(ThreadingHTTPServer):
    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.accepted: list[Delivery] = []
        threading.Thread(target=self.serve_forever, args=[0.05], daemon=True).start()

    def close(self) -> None:
        self.shutdown()
        self.server_close()


class Handler(BaseHTTPRequestHandler):
    server: Receiver

    def do_POST(self) -> None:
        path, _, start = self.path.partition("?from=")
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        delivery = Delivery(path, self.headers["webhook-id"], self.headers["webhook-timestamp"], self.headers["webhook-signature"], body)
        if int(delivery.timestamp) < int(start or 0):
            self.answer(503, "down")
        else:
            self.server.accepted.append(delivery)
            self.answer(200, "thanks")

    def do_GET(self) -> None:
        own = [delivery for delivery in self.server.accepted if delivery.path == self.path]
        is_signed = all(delivery.is_signed(self.headers["Secret"]) for delivery in own)
        self.answer(200, {"count": len(own), "signed": is_signed, "events": [json.loads(delivery.body) for delivery in own]})

    def answer(self, status: int, document: object) -> None:
        body = json.dumps(document).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        if status == 503:
            # So that there is one attempt on each day of a recording.
            self.send_header("Retry-After", "72000")
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: Any) -> None:
        """Prints nothing."""
