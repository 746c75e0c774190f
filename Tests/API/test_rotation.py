"""A rotated pepper keeps what is stored, and ends what is signed. `make torture-cluster` rotates a whole cluster under load."""

import json
from typing import Any

from configured import ConfiguredTest
from http_messages import send_json

OLD, NEW, THIRD = "0a" * 32, "0b" * 32, "0c" * 32


class Pepper(ConfiguredTest):
    def call(self, credential: str, request: str, body: object = None) -> tuple[int, Any]:
        method, path = request.split()
        answer = send_json(self.ports["admin" if path.startswith("/admin") else "http"], credential, method, path, body)
        return answer.status, json.loads(answer.body)

    def test_stored_credentials_outlast_two_rotations_and_signed_ones_the_overlap(self) -> None:
        self.start(f"pepper={OLD}")
        self.ask("POST", "/v1/leaderboards", {"id": "race"})
        secret, publishable = (self.ask("POST", "/admin/v1/projects/default/keys", {"name": scope, "scopes": [scope]})["key"]
                               for scope in ("read", "publishable"))
        member = self.ask("POST", "/admin/v1/tenants/default/members", {"email": "owner@example.com", "role": "owner"})
        member_token = self.ask("POST", f"/admin/v1/members/{member['id']}/tokens", {"name": "test"})["token"]
        guest = self.call(publishable, "POST /v1/sessions", {})[1]
        code = self.call(guest["token"], f"POST /v1/players/{guest['user']}/transfer-codes", {})[1]["code"]

        def statuses() -> list[int]:
            self.assertEqual([node["faults"] for node in self.ask("GET", "/admin/v1/diagnostics")["items"]], [[]])
            self.assertEqual(len(self.ask("GET", "/admin/v1/projects/default/keys")["items"]), 3)
            return [self.call(guest["token"], "GET /v1/leaderboards/race/top")[0], self.call(secret, "GET /v1/leaderboards/race/top")[0],
                    self.call(member_token, "GET /admin/v1/tenants/default")[0],
                    self.call(publishable, "POST /v1/sessions", {"device_secret": guest["device_secret"]})[0]]

        self.start(f"pepper={NEW}", f"pepper-accepted={OLD}", f"pepper-retired={OLD}")
        self.assertEqual(statuses(), [200, 200, 200, 200])
        self.start(f"pepper={THIRD}", f"pepper-retired={NEW},{OLD}")
        self.assertEqual(statuses(), [401, 200, 200, 200])
        self.assertEqual(self.call(publishable, "POST /v1/sessions", {"transfer_code": code})[1]["user"], guest["user"])
        self.start(f"pepper={THIRD}", f"pepper-retired={NEW}")
        self.assertEqual(self.call(secret, "GET /v1/leaderboards/race/top")[0], 401)
        self.assertIn("The pepper has changed", self.greeting)

    def test_the_lines_of_the_file_after_the_first_are_retired(self) -> None:
        self.start()
        secret = self.ask("POST", "/admin/v1/projects/default/keys", {"name": "server", "scopes": ["read"]})["key"]
        (self.node.data / "pepper").write_text(f"{NEW}\r\n{self.node.secret('pepper')}\r\n")
        self.start()
        self.assertEqual(self.call(secret, "GET /v1/leaderboards")[0], 200)
        self.assertNotIn("pepper", self.greeting)

    def test_a_wrong_pepper_is_not_printed(self) -> None:
        with self.assertRaisesRegex(EOFError, "not 64 hexadecimal digits") as refusal:
            self.start(f"pepper-retired={OLD},{NEW[1:]}")
        self.assertNotIn(NEW[1:], str(refusal.exception))
