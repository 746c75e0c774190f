"""Members use the admin API and the `laurel` command through the public dashboard's address."""

import contextlib
import json
import os
import pty
import re
import subprocess
from typing import Any

from configured import ConfiguredTest
from laureld import PROGRAMS
from ports import free_port
from stage import SUM
from sweep.admin_routes import OPERATIONS, least_role
from visitors import Visitor
from waiting import PATIENCE, eventually


class MemberAccess(ConfiguredTest):
    def setUp(self) -> None:
        super().setUp()
        self.start(f"dashboard=127.0.0.1:{(port := free_port())}")
        self.ports["dashboard"], self.url = port, f"http://127.0.0.1:{port}"
        self.operator = self.node.secret("operator.key")
        self.ask("POST", "/admin/v1/tenants", {"id": "acme", "name": "Acme", "plan": "studio"})
        self.ask("POST", "/admin/v1/tenants/acme/projects", {"id": "kart", "name": "Kart", "environment": "test"})
        self.owner = self.add("owner")["token"]
        self.home = self.folder / "home"
        # Keeps the command away from the keys of an installed node.
        (self.home / "laurel-data").mkdir(parents=True)
        self.stored = self.home / ".config/laurel/login.json"
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith(("LAUREL_", "XDG_"))}
        self.environment["HOME"] = str(self.home)

    def add(self, role: str) -> Any:
        member = self.ask("POST", "/admin/v1/tenants/acme/members", {"email": f"{role}@example.com", "role": role})
        return self.ask("POST", f"/admin/v1/members/{member['id']}/tokens", {"name": "test"})

    def call(self, request: str, token: str, body: object = None, **headers: str) -> Any:
        method, path = request.split()
        headers |= {"Content-Type": "application/json"} | ({"Authorization": f"Bearer {token}"} if token else {})
        with contextlib.closing(self.connect("http" if path.startswith("/v1/") else "dashboard")) as client:
            client.request(method, path, None if body is None else json.dumps(body), headers)
            return json.load(client.getresponse())

    def code(self, request: str, token: str, body: object = None) -> str:
        return str(self.call(request, token, body).get("code", "ok"))

    def access(self, token: str) -> str:
        return str(self.call("GET /admin/v1/projects/kart/access", token)["token"])

    def laurel(self, words: str, given: str = "", code: int = 0, /, **variables: str) -> str:
        result = subprocess.run([PROGRAMS / "laurel", *words.split()], input=given, cwd=self.home, env=self.environment | variables,
                                capture_output=True, text=True, check=False, timeout=PATIENCE)
        self.assertEqual(result.returncode, code, (words, result.stderr))
        return result.stdout + result.stderr

    def test_every_route_is_served_to_members_only_or_not_at_all(self) -> None:
        browser = Visitor(self.ports["dashboard"])
        browser.post("/sign-in", token=self.owner)
        self.assertTrue(browser.is_signed_in)
        for operation in OPERATIONS.values():
            request = f"{operation.method} {re.sub('{[a-z_]+}', '0', operation.path)}"
            with self.subTest(request):
                member, operator = self.call(request, self.owner), self.call(request, self.operator)
                cookie = self.call(request, "", Cookie=f"laurel={browser.cookies['laurel']}")
                if least_role(operation) == "operator":
                    self.assertTrue(all(each["status"] == 404 and "for the operator" in each["detail"]
                                        for each in (member, operator, cookie)))
                else:
                    self.assertNotIn("for the operator", member.get("detail", ""))
                    self.assertIn(member.get("status", 200), (200, 400, 404, 422))
                    self.assertIn(operator["code"], ("invalid_token", "too_many_attempts"))
                    self.assertEqual(cookie["code"], "missing_token")
        eventually(lambda: self.code("GET /admin/v1/me", "wrong") == "too_many_attempts", steady=True)
        self.assertEqual(self.call("GET /admin/v1/me", self.owner)["tenant"], "acme")

    def test_limits_and_suspension_apply(self) -> None:
        create = "POST /admin/v1/tenants/acme/projects"
        self.assertEqual(self.code(create, self.owner, {"name": "x" * 300_000}), "body_too_large")
        self.assertEqual([self.code(create, self.owner, {"id": name, "name": name}) for name in ("demo", "default-test", "kart-test")],
                         ["exists", "exists", "ok"])
        self.assertEqual(self.code("GET /admin/v1/projects/default/access", self.owner), "unknown_project")
        self.assertIsNone(self.ask("GET", "/admin/v1/projects/kart/access")["token"])
        access = self.access(self.owner)
        for settings, code in (({"rate": {"requests": 1, "seconds": 3600, "burst": 1}}, "rate_limited"),
                               ({"denied_addresses": ["127.0.0.1"]}, "address_denied")):
            self.assertEqual(self.code("PATCH /admin/v1/projects/kart/settings", self.owner, settings), "ok")
            self.assertIn(code, [self.code("GET /v1/leaderboards", access) for _ in range(2)])
        self.ask("POST", "/admin/v1/tenants/acme/suspend")
        self.assertEqual({self.code("GET /admin/v1/me", self.owner), self.code("GET /v1/leaderboards", access)}, {"tenant_suspended"})

    def test_an_access_token_has_the_present_rights_of_its_member(self) -> None:
        def status(token: str, request: str = "GET /v1/leaderboards", body: object = None) -> int:
            return int(self.call(request, token, body).get("status", 200))

        developer, admin = self.add("developer"), self.add("admin")
        access = self.access(developer["token"])
        self.assertEqual(self.code("POST /v1/leaderboards", access, {"id": "race", **SUM}), "ok")
        self.assertEqual(self.ask("GET", "/v1/leaderboards/race")["status"], 404)
        self.node.catch_up("access")
        self.assertIn(("leaderboard.create", f"member {developer['member']}"),
                      [(entry["action"], entry["actor"]) for entry in self.call("GET /admin/v1/audit", self.owner)["items"]])
        self.assertEqual({status(access, request) for request in ("GET /v1/leaderboards/race/live", "GET /admin/v1/me")}, {401})
        altered = [access[:index] + "AB"[access[index] == "A"] + access[index + 1:] for index in range(len(access) - 1)]
        self.assertEqual({status(token) for token in (*altered, access[:-4], developer["token"])}, {401})

        self.call(f"PATCH /admin/v1/members/{developer['member']}", self.owner, {"role": "viewer"})
        viewer, other = self.access(developer["token"]), self.access(admin["token"])
        self.assertEqual([status(token) for token in (access, viewer, other)], [401, 200, 200])
        self.assertEqual({status(viewer, f"POST /v1/{path}", {}) for path in ("leaderboards", "scores/update")}, {403})
        self.call(f"DELETE /admin/v1/members/{developer['member']}", self.owner)
        self.call(f"POST /admin/v1/tokens/{admin['id']}/revoke", self.owner)
        self.assertEqual({status(token) for token in (viewer, other)}, {401})

    def test_login_stores_a_verified_token_for_one_address(self) -> None:
        self.laurel(f"login {self.url}", self.operator, 1)
        self.laurel(f"login {self.url}", "", 2)
        self.assertFalse(self.stored.exists())
        self.assertIn("owner@example.com (owner of acme)", self.laurel(f"login {self.url}/", self.owner))
        self.assertEqual(self.stored.stat().st_mode & 0o777, 0o600)
        self.assertIn("kart", self.laurel(f"projects list --admin {self.url}"))
        private = f"127.0.0.1:{self.ports['admin']}"
        self.assertIn("There is no token", self.laurel(f"projects list --admin {private}", "", 2))
        self.assertIn("There is no token", self.laurel("boards export --project kart", "", 2, LAUREL_ADMIN=private))
        self.assertEqual(self.laurel("token", LAUREL_TOKEN="other"), "other\n")
        (self.home / "laurel-data/operator.key").write_text("local")
        self.assertEqual(self.laurel("token"), "local\n")
        self.assertIn("overrides this login", self.laurel(f"login {self.url}", self.owner, XDG_CONFIG_HOME=str(self.folder)))
        self.assertTrue((self.folder / "laurel/login.json").exists())
        self.assertEqual([self.laurel("logout") for _ in range(2)], ["Logged out.\n", "You weren't logged in.\n"])
        self.assertEqual(list(self.stored.parent.iterdir()), [])

    def test_the_prompt_hides_the_token(self) -> None:
        screen, terminal = pty.openpty()
        self.addCleanup(os.close, screen)
        with subprocess.Popen([PROGRAMS / "laurel", "login", self.url], stdin=terminal, stdout=terminal, stderr=terminal,
                              cwd=self.home, env=self.environment, start_new_session=True):
            os.close(terminal)
            shown = os.read(screen, 1000)
            os.write(screen, self.owner.encode() + b"\n")
            while b"Logged in" not in shown:
                shown += os.read(screen, 1000)
        self.assertRegex(shown, rb"^Token: \s+Logged in")

    def test_commands_need_only_the_login(self) -> None:
        self.laurel(f"login {self.url}", self.owner)
        self.assertIn("--project", self.laurel("boards export", "", 2))
        self.laurel("boards apply - --project kart", json.dumps({"leaderboards": [{"id": "race", **SUM}]}))
        (self.home / "scores.csv").write_text("player,score\nann,5\n")
        for words in ("import scores.csv --leaderboard race", "fill race --players 3", "players export ann", "players block bob",
                      "reviews list", "device-keys list", "keys create --project kart --name server", "keys publishable",
                      "members list --tenant acme", "settings get kart", "webhooks list --project kart", "feed status kart",
                      "usage show kart", "analytics players kart", "audit list", "limits show kart", "subscriptions show acme"):
            with self.subTest(words):
                self.laurel(words, LAUREL_PROJECT="kart")
        self.assertIn("ann", self.laurel("export race --project kart"))
        self.assertIn(f"{self.url}/enter?", self.laurel("dashboard"))
        self.assertIn("for the operator", self.laurel("tenants list", "", 3))
        keyed = self.laurel(f"boards export --http 127.0.0.1:{self.ports['http']}", LAUREL_KEY=self.key, LAUREL_PROJECT="kart")
        self.assertNotIn("race", keyed)
