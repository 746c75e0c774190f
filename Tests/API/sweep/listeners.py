"""The listeners of the node under test, and a local receiver for its webhooks."""

import contextlib
import threading
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

from connections import HTTPClient, RedisClient
from laureld import catching_up
from stage import Stage

PLAN = "priced"


class Receiver(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(204)
        self.end_headers()

    def log_message(self, *_: Any, **__: Any) -> None:
        """Keeps the output of the tests clean."""


class Listeners:
    def __init__(self, stage: Stage) -> None:
        self.stage = stage
        self.public = stage.enterContext(contextlib.closing(HTTPClient(stage.port)))
        self.admin = stage.enterContext(contextlib.closing(HTTPClient(int(stage.admin.rpartition(":")[2]))))
        self.operator = (stage.folder / "laurel-data/operator.key").read_text().strip()
        receiver = stage.enterContext(ThreadingHTTPServer(("127.0.0.1", 0), Receiver))
        threading.Thread(target=receiver.serve_forever, daemon=True).start()
        stage.addCleanup(receiver.shutdown)
        self.webhook_url = f"http://127.0.0.1:{receiver.server_port}/"
        self.administer("POST", "/plans", {"id": PLAN, "name": "Priced", "quota": {"soft": True, "entries": 10**9}})
        self.administer("PUT", f"/plans/{PLAN}/prices", {"currency": "EUR", "base": "10"})
        self.administer("PUT", f"/plans/{PLAN}/offer", {})

    def administer(self, method: str, path: str, body: object = None) -> Any:
        return self.admin.require(self.operator, method, f"/admin/v1{path}", body)

    def catch_up(self, *only: str) -> None:
        self.administer("POST", "/catch-up", catching_up(only))

    def result_of(self, find: Callable[[], Any], *work: str) -> Any:
        """What `find` returns, which must be true at the latest when this work has caught up."""
        if not (found := find()):
            self.catch_up(*work)
            found = find()
        assert found, f"nothing was found after catching up with {work}"
        return found

    def redis(self, credential: str) -> contextlib.closing[RedisClient]:
        return contextlib.closing(RedisClient(self.stage.redis, credential))
