"""Webhook endpoints of several tenants, whose receiver refuses connections until it is started."""

import contextlib
import http.client
import http.server
import threading

from laureld import Laureld
from ports import free_port
from waiting import PATIENCE, eventually


class Receiver(http.server.BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(204)
        self.end_headers()

    def log_message(self, *_: object) -> None:
        pass


class FailingWebhooks:
    def __init__(self, node: Laureld, stack: contextlib.ExitStack) -> None:
        self.node, self.stack, self.port = node, stack, free_port()
        self.paths: list[str] = []

    def add(self, tenant: str) -> str:
        """Returns the endpoint's path in the admin API, once an attempt has failed."""
        if tenant != "default":
            self.node.administer("POST", "/tenants", {"id": tenant, "name": tenant, "plan": "free"})
        self.node.administer("POST", f"/tenants/{tenant}/projects", {"id": f"{tenant}-game", "name": "Game", "environment": "live"})
        key = self.node.administer("POST", f"/projects/{tenant}-game/keys", {"name": "test", "scopes": ["admin"]})["key"]
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.node.port(), timeout=PATIENCE)) as client:
            client.request("POST", "/v1/leaderboards", '{"id": "race"}', {"X-Api-Key": key, "Content-Type": "application/json"})
            assert client.getresponse().status == 201
        path = f"/projects/{tenant}-game/endpoints"
        path += "/" + str(self.node.administer("POST", path, {"url": f"http://127.0.0.1:{self.port}/secret-path"})["id"])
        self.node.administer("POST", path + "/test", {})
        eventually(lambda: "refused" in str(self.node.administer("GET", path + "/deliveries")))
        self.paths.append(path)
        return path

    def repair(self) -> None:
        server = self.stack.enter_context(http.server.ThreadingHTTPServer(("127.0.0.1", self.port), Receiver))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.stack.callback(server.shutdown)
        for path in self.paths:
            self.node.administer("POST", path + "/test", {})
