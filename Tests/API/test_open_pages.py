"""Pages that are left open recover by themselves, in Chromium behind the shipped nginx configuration."""

import signal
import socket
from contextlib import ExitStack

from laureld import REPOSITORY
from pages import launch
from playwright.sync_api import Browser, FrameLocator, Page, sync_playwright
from ports import free_port
from processes import Child, run
from stage import SUM, Stage
from waiting import PATIENCE, eventually

# Jittered pauses pass 30 times as fast. Timeouts are whole numbers, and pass only 8 times as fast.
HASTE = """{
    const wait = setTimeout, now = performance.now.bind(performance)
    window.setTimeout = (action, ms) => wait(action, ms / (Number.isInteger(ms) ? 8 : 30))
    performance.now = () => 30 * now()
}"""
PORTAL = "default_type text/html; return 200 '<html lang=en><h1>Hotel Wi-Fi</h1>';"
UPGRADE = "proxy_set_header Accept-Encoding ''; sub_filter /assets/ /assets/new; sub_filter_once off;"
Views = list[Page | FrameLocator]


class OpenPages(Stage):
    browser: Browser

    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        cls.browser = cls.enterClassContext(launch(cls.enterClassContext(sync_playwright())))

    def setUp(self) -> None:
        super().setUp()
        self.ports = [free_port() for _ in range(3)]
        self.public, self.dashboard = (f"https://127.0.0.1:{port}" for port in self.ports[:2])
        run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=test",
            "-out", "fullchain.pem", "-keyout", "privkey.pem", cwd=self.folder)
        self.running = self.enterContext(ExitStack())
        self.restart_nginx()
        self.context = self.enterContext(self.browser.new_context(ignore_https_errors=True, reduced_motion="reduce"))
        self.context.set_default_timeout(1000 * PATIENCE)
        self.context.add_init_script(HASTE)
        errors: list[str] = []
        self.context.on("weberror", lambda failure: errors.append(str(failure.error)))
        self.addCleanup(self.assertEqual, errors, [])
        self.create("race", SUM)
        self.leaders = 0

    def restart_nginx(self, directives: str = "", *, has_node: bool = True) -> None:
        """Cuts all connections. The directives apply to all of Laurel's paths."""
        self.running.close()
        site = (REPOSITORY / "deploy/nginx/laurel.conf").read_text()
        for port in self.ports[:2]:
            site = site.replace("listen 443", f"listen 127.0.0.1:{port}", 1)
        for shipped, port in ((8080, self.port), (8082, self.laureld.port("admin"))):
            site = site.replace(f"127.0.0.1:{shipped}", f"127.0.0.1:{port}" if has_node else f"unix:{self.folder}/absent")
        site = site.replace("/etc/laurel/tls/", "").replace("/var/log/nginx/", "").replace("location / {", "location / {" + directives)
        embed = f'<script src="http://127.0.0.1:{self.port}/b/embed.js"></script><laurel-board src="{self.public}/b/race"></laurel-board>'
        site += f"server {{ listen 127.0.0.1:{self.ports[2]}; default_type text/html; return 200 '{embed}'; }}"
        paths = "".join(f"{kind}_temp_path temp;" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        (self.folder / "nginx.conf").write_text(
            f"daemon off; master_process off; pid pid; events {{}} http {{ access_log off; {paths}\n{site} }}")
        self.nginx = self.running.enter_context(Child("/usr/sbin/nginx", "-e", "errors", "-p", self.folder, "-c", "nginx.conf"))
        eventually(self.is_listening)

    def is_listening(self) -> bool:
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", self.ports[2])) == 0

    def publish(self, **more: str) -> None:
        self.configure(public_boards=[{"slug": "race", "leaderboard": "race", **more}])

    def open(self, address: str) -> Page:
        page = self.context.new_page()
        page.goto(address)
        return page

    def open_public_views(self) -> Views:
        self.host = self.open(f"http://127.0.0.1:{self.ports[2]}/")
        self.page, self.overlay = self.open(f"{self.public}/b/race"), self.open(f"{self.public}/b/race?overlay")
        return [self.page, self.overlay, self.host.frame_locator("iframe")]

    def open_dashboard(self, path: str) -> Page:
        self.context.request.post(f"{self.dashboard}/sign-in", form={"token": self.laureld.secret("operator.key")})
        return self.open(f"{self.dashboard}/p/default{path}")

    def await_text(self, views: Views, text: str) -> None:
        for view in views:
            view.get_by_text(text).first.wait_for()

    def assert_live(self, views: Views) -> None:
        self.leaders += 1
        self.submit("race", f"leader{self.leaders}", self.leaders)
        for view in views:
            view.locator(".ranking tbody tr").first.filter(has_text=f"leader{self.leaders}").wait_for()
            view.locator(".stale").wait_for(state="detached")

    def test_pages_show_that_they_are_stale_and_recover(self) -> None:
        self.publish()
        self.assert_live([])
        views = [self.open_dashboard("/leaderboards/race"), *self.open_public_views()]
        self.overlay.locator(".ranking").hover()
        self.assert_live(views)
        for fault in ("", "add_header Retry-After 2 always; return 429;", PORTAL):
            self.restart_nginx(fault, has_node=False)
            self.await_text(views, "Reconnecting… Last updated")
            self.restart_nginx()
            self.assert_live(views)

        # Only streams pass, and then they go silent.
        self.restart_nginx("if ($uri = /b/race) { return 502; }")
        self.assert_live(views)
        self.nginx.process.send_signal(signal.SIGSTOP)
        self.await_text(views, "Reconnecting…")
        self.restart_nginx(UPGRADE)
        for view in views:
            view.locator("script[src^='/assets/new']").first.wait_for(state="attached")
        self.assert_live(views)

        self.ask("DELETE", "/v1/leaderboards/race")
        self.await_text(views, "Reconnecting…")
        self.ask("POST", "/v1/leaderboards/race/undelete")
        self.publish(title="The rematch")
        self.await_text([self.page], "The rematch")
        self.assert_live(views)
        self.context.clear_cookies()
        self.await_text(views[:1], "Signed out")

    def test_a_failed_first_load_is_retried(self) -> None:
        self.restart_nginx(has_node=False)
        views = self.open_public_views()
        self.await_text([self.host], "Reconnecting…")
        self.restart_nginx()
        self.await_text(views, "Leaderboard not found")
        self.publish()
        self.assert_live(views)
        self.configure(denied_addresses=["127.0.0.1"])
        self.await_text(views, "Reconnecting…")
        self.overlay.reload()
        self.await_text([self.overlay], "Leaderboard unavailable")
        self.configure(denied_addresses=[])
        self.await_text([self.overlay], "leader1")

    def test_a_captive_portal_is_not_the_first_score(self) -> None:
        page = self.open_dashboard("")
        self.restart_nginx(PORTAL)
        self.await_text([page], "Reconnecting…")
        self.restart_nginx()
        self.submit("race", "ann", 1)
        page.locator(".waits").wait_for(state="detached")
        page.locator(".bar").wait_for()
