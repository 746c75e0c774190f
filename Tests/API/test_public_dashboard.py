"""The listener `dashboard` serves customers, and nothing of the operator's."""

import os
import subprocess

from fixtures.secure import SecureTest
from laureld import PROGRAMS, REPOSITORY
from ports import free_port
from processes import Child
from visitors import Visitor
from waiting import PATIENCE, eventually


class PublicDashboard(SecureTest):
    def publish(self, *settings: str) -> None:
        self.port = free_port()
        self.serve(f"dashboard=127.0.0.1:{self.port}", *settings)
        self.operator = (self.folder / "laurel-data/operator.key").read_text().strip()
        member = self.ask("POST", "/admin/v1/tenants/default/members", {"email": "owner@example.com", "role": "owner"})
        self.token = self.ask("POST", f"/admin/v1/members/{member['id']}/tokens", {"name": "test"})["token"]

    def fetch(self, port: int, path: str, *options: str) -> str:
        """Headers and bodies, through redirects. Empty if nothing listens."""
        command = ["curl", "-siL", "--noproxy", "*", "--cacert", str(self.certificate), "--cookie", "", *options,
                   f"https://127.0.0.1:{port}{path}"]
        return subprocess.run(command, capture_output=True, text=True, check=False, timeout=PATIENCE).stdout

    def test_no_credential_of_the_operator_works(self) -> None:
        self.publish()
        inside, outside = Visitor(self.ports["admin"]), Visitor(self.port)
        inside.headers = outside.headers = {"Authorization": f"Bearer {self.operator}"}
        self.assertEqual(inside.get("/admin/v1/tenants").status, 200)
        for response in (outside.get("/admin/v1/tenants"), outside.post("/admin/v1/tenants"), outside.get("/admin/v1/backup")):
            self.assertEqual((response.status, "only the dashboard" in response.text), (404, True))
        self.assertEqual(outside.post("/sign-in", token=self.operator).status, 403)
        self.assertEqual(outside.post("/enter").status, 401)
        outside.get(inside.post("/enter").text)
        self.assertEqual(outside.get("/service").status, 303)
        inside.post("/sign-in", token=self.operator)
        outside.cookies = dict(inside.cookies)
        self.assertEqual([each.get("/service").status for each in (inside, outside)], [200, 303])

        outside.post("/sign-in", token=self.token)
        self.assertEqual([outside.get(path).status for path in ("/p/default", "/docs/")], [200, 200])
        self.assertNotIn(self.key, outside.get("/p/default").text)

    def test_a_members_link_works_once_across_listeners(self) -> None:
        self.publish()
        inside, outside = Visitor(self.ports["admin"]), Visitor(self.port)
        inside.headers = {"Authorization": f"Bearer {self.token}"}
        link = inside.post("/enter").text
        self.assertEqual([(each.get(link).status, each.is_signed_in) for each in (outside, inside)], [(303, True), (403, False)])
        for path in ("/sign-in", "/p/default"):
            self.assertEqual(outside.get(path).headers["cross-origin-opener-policy"], "same-origin")

    def test_a_browser_confirms_a_link_before_it_replaces_the_session(self) -> None:
        self.publish()
        author = Visitor(self.port)
        author.headers = {"Authorization": f"Bearer {self.token}"}
        for headers in ({"Sec-Fetch-Site": "cross-site"}, {"Sec-Fetch-Site": "none"}, {"User-Agent": "Mozilla/5.0"}):
            browser, link = Visitor(self.ports["admin"]), author.post("/enter").text
            browser.post("/sign-in", token=self.operator)
            browser.headers = headers
            page = browser.get(link)
            self.assertEqual((page.status, "set-cookie" in page.headers, "owner@example.com" in page.text), (200, False, True))
            browser.headers = {"Sec-Fetch-Site": "cross-site"}
            self.assertEqual(browser.submit(link).status, 403)
            self.assertIn("the operator", browser.get("/account").text)
            browser.headers = {"Sec-Fetch-Site": "same-origin"}
            self.assertEqual([browser.submit(link).status for _ in range(2)], [303, 403])
            self.assertIn("Signed in as <bdi>owner@example.com", browser.get("/account").text)

    def test_only_a_trusted_proxy_names_the_client(self) -> None:
        def fail(address: str) -> int:
            visitor = Visitor(port)
            visitor.headers["X-Forwarded-For"] = address
            return visitor.post("/sign-in", token="wrong").status

        for proxies, status in (("127.0.0.1", 403), ("none", 429)):
            self.start(f"dashboard=127.0.0.1:{(port := free_port())}", f"trusted-proxies={proxies}")
            eventually(lambda: fail("192.0.2.1") == 429, steady=True)
            self.assertEqual(max(fail(f"192.0.2.{number}") for number in range(2, 12)), status)

    def test_it_serves_tls_itself(self) -> None:
        self.publish("dashboard-tls=on")
        self.assertIn("strict-transport-security", self.fetch(self.port, "/sign-in").lower())
        self.assertRegex(self.fetch(self.port, "/sign-in", "-d", f"token={self.token}"), r"(?s)__Host-laurel=[^\n]*Secure.*200 OK.*race")

    def test_the_shipped_nginx_configuration_publishes_it(self) -> None:
        public = free_port()
        self.publish(f"dashboard-url=https://127.0.0.1:{public}", "trusted-proxies=127.0.0.1")
        site = (REPOSITORY / "deploy/nginx/laurel.conf").read_text()
        for old, new in {"/etc/laurel/tls/fullchain": "certificate", "/etc/laurel/tls/privkey": "key", "/var/log/nginx/": "",
                         "listen 443": f"listen 127.0.0.1:{public}", ":8080": f":{self.ports['http']}", ":8082": f":{self.port}",
                         "dashboard.scores.example": "127.0.0.1"}.items():
            site = site.replace(old, new)
        paths = "".join(f"{kind}_temp_path temp;" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        (self.folder / "nginx.conf").write_text(
            f"daemon off; master_process off; pid pid; events {{}} http {{ access_log off; {paths}\n{site} }}")
        self.enterContext(Child("/usr/sbin/nginx", "-e", "stderr", "-p", self.folder, "-c", "nginx.conf"))
        self.assertIn("strict-transport-security", eventually(lambda: self.fetch(public, "/reset?code=secret")))
        self.assertRegex(self.fetch(public, "/sign-in", "-d", f"token={self.token}"), r"(?s)__Host-laurel=[^\n]*Secure.*HTTP/2 200.*race")
        self.assertIn("HTTP/2 404", self.fetch(public, "/admin/v1/tenants", "-H", f"Authorization: Bearer {self.operator}"))
        self.assertIn('"GET /reset"', (self.folder / "laurel-dashboard.log").read_text())
        (home := self.folder / "home").mkdir()
        environment = os.environ | {"XDG_CONFIG_HOME": str(home), "LAUREL_ADMIN": f"https://127.0.0.1:{public}"}
        for words, expected in ((f"login 127.0.0.1:{public} --ca-file ../certificate.pem", "Logged in"),
                                ("projects rename default Renamed", "Renamed"), ("boards export --project default", "race")):
            result = subprocess.run([PROGRAMS / "laurel", *words.split()], input=self.token, cwd=home, env=environment,
                                    capture_output=True, text=True, check=False, timeout=PATIENCE)
            self.assertIn(expected, result.stdout, result.stderr)
