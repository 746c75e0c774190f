"""A node's faults in the admin API, the metrics and `laurel doctor --admin`. `make drill` plays all of them."""

import http.server
import json
import os
import subprocess
import threading

from configured import ConfiguredTest
from fixtures.failing_webhooks import FailingWebhooks
from http_messages import send_json
from laureld import PROGRAMS, Document
from waiting import PATIENCE, eventually


def doctor(port: int, token: str, *arguments: str) -> tuple[int, str]:
    done = subprocess.run([PROGRAMS / "laurel", "doctor", "--json", f"--admin=127.0.0.1:{port}", *arguments],
                          env=os.environ | {"LAUREL_TOKEN": token}, capture_output=True, check=False, timeout=PATIENCE)
    return done.returncode, "\n".join("{level} {check} {message}".format(**item) for item in json.loads(done.stdout)["items"])


class RealNode(ConfiguredTest):
    def faults(self) -> list[str]:
        (node,) = self.ask("GET", "/admin/v1/diagnostics")["items"]
        self.assertEqual(node["state"], "checked")
        return [fault["message"] for fault in node["faults"] if fault["kind"] == "webhooks"]

    def test_webhooks_are_a_fault_when_most_tenants_are_unreachable(self) -> None:
        self.start("webhook-allow=127.0.0.1")
        webhooks = FailingWebhooks(self.node, self.running)
        for tenant in ("north", "south", "west"):
            self.assertEqual(self.faults(), [])
            webhooks.add(tenant)
        status, report = doctor(self.ports["admin"], self.node.secret("operator.key"))
        self.assertEqual(status, 6)
        self.assertRegex(report, "problem webhooks .*3 of 3 tenants.*refused")
        eventually(lambda: 'laurel_faults{kind="webhooks"} 1' in self.metrics())
        webhooks.repair()
        eventually(lambda: not self.faults())

    def test_the_operators_own_endpoint_is_a_fault_until_it_is_deleted(self) -> None:
        self.start("webhook-allow=127.0.0.1")
        path = FailingWebhooks(self.node, self.running).add("default")
        (message,) = eventually(self.faults)
        self.assertIn(path.rpartition("/")[2], message)
        self.assertNotIn("secret-path", message)
        self.node.administer("DELETE", path)
        self.assertEqual(self.faults(), [])

    def report(self) -> tuple[int, str]:
        return doctor(self.ports["admin"], self.node.secret("operator.key"))

    def test_players_who_share_the_address_of_an_untrusted_proxy_are_a_fault(self) -> None:
        self.start()
        key = self.ask("POST", "/admin/v1/projects/default/keys", {"name": "game", "scopes": ["publishable"]})["key"]

        def sign_in(**headers: str) -> int:
            return send_json(self.ports["http"], key, "POST", "/v1/sessions", {}, headers).status

        self.assertIn(429, [sign_in() for _ in range(62)])
        self.assertEqual(self.report()[0], 0)
        self.assertEqual(sign_in(Forwarded="for=198.18.0.7"), 429)
        self.assertRegex(self.report()[1], "problem configuration .*127.0.0.1, which looks like a proxy")
        self.node.line("add its address to trusted-proxies")

    def test_keys_of_a_lost_pepper_are_a_fault_until_they_are_revoked(self) -> None:
        self.start()
        (key,) = self.ask("GET", "/admin/v1/projects/default/keys")["items"]
        self.start("pepper=" + "ab" * 32)
        self.assertRegex(self.report()[1], "problem configuration .*The pepper has changed")
        eventually(lambda: 'laurel_faults{kind="configuration"} 1' in self.metrics())
        self.node.administer("POST", f"/keys/{key['id']}/revoke")
        eventually(lambda: self.report()[0] == 0, costly=True)

    def test_an_unmounted_backup_is_a_warning_or_stops_the_start(self) -> None:
        (self.folder / "mount").mkdir()
        settings = [f"backup={self.folder}/mount", f"restore-from={self.folder}/mount"]
        self.assertRaisesRegex(EOFError, "restore-required: .* has no backup", self.start, *settings, "restore-required=true")
        self.start(*settings)
        eventually(lambda: self.report()[0] == 0, costly=True)
        self.assertRegex(self.report()[1], "warning configuration .*is on the data directory's disk")


class OtherVersions(ConfiguredTest):
    """A stand-in for the admin API of a cluster with two versions."""

    def setUp(self) -> None:
        nodes = [{"id": name, "name": name, "state": "alive", "version": version} for name, version in zip("abc", "221")]
        self.responses: dict[str, Document] = {
            "status": {"state": "ok"}, "cluster": {"healthy": True, "problems": [], "nodes": nodes}, "feed": {"gaps": []},
            "offers": {"items": []}, "free": {"quota": {}}}
        responses = self.responses

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                document = responses.get(self.path.rpartition("/")[2], {"status": 404, "code": "not_found", "title": "", "detail": ""})
                self.send_response_only(document.get("status", 200))
                self.send_header("Content-Type", "application/json")
                self.end_headers()
                self.wfile.write(json.dumps(document).encode())

        self.server = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler))
        threading.Thread(target=self.server.serve_forever, args=[0.01], daemon=True).start()
        self.addCleanup(self.server.shutdown)

    def diagnose(self, *faults: Document, uptime: int = 60, third: str = "unsupported") -> None:
        checked = [{"id": name, "name": name, "state": "checked", "uptime_seconds": uptime, "faults": faults} for name in "ab"]
        self.responses["diagnostics"] = {"items": [*checked, {"id": "c", "name": "c", "state": third, "faults": []}]}

    def expect(self, status: int, line: str, *arguments: str) -> None:
        found, report = doctor(self.server.server_port, "token", *arguments)
        self.assertEqual((found, report.count(line)), (status, 1), report)

    def test_an_older_node_is_a_warning_and_a_silent_one_a_problem(self) -> None:
        self.expect(0, "warning node The version on this node has no health checks")
        self.diagnose()
        self.expect(0, "warning node The version on c has no health checks")
        self.diagnose(third="unreachable")
        self.expect(6, "problem node No response from c")

    def test_an_upgrade_becomes_a_problem_after_two_hours(self) -> None:
        self.diagnose(uptime=7199)
        self.expect(0, "warning versions")
        self.expect(6, "problem versions", "--upgrade-minutes=0")
        self.diagnose(uptime=7200)
        self.expect(6, "problem versions")

    def test_a_fault_of_an_unknown_kind_is_shown_once(self) -> None:
        self.diagnose({"kind": "weather", "message": "It rains.", "advice": "Wait."})
        self.expect(6, "problem node a, b: It rains.")

    def test_a_failed_check_hides_no_other(self) -> None:
        self.responses["cluster"] = {"status": 500, "code": "internal", "title": "", "detail": ""}
        self.responses["feed"]["problem"] = "the disk is full"
        self.expect(6, "problem feed The history can't be written: the disk is full")
