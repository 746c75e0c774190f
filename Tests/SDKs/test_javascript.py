"""What only the JavaScript client does: a browser's storage, tabs and sleep, and `onOvertaken`."""

import functools
import json
import shutil
import threading
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

from languages import program
from laureld import REPOSITORY
from pages import launch
from playwright.sync_api import sync_playwright
from processes import Child
from stage import Stage


class Site(SimpleHTTPRequestHandler):
    def end_headers(self) -> None:
        # A sandboxed frame has no origin.
        self.send_header("Access-Control-Allow-Origin", "*")
        super().end_headers()


class Node(Stage):
    def test_a_live_board_in_javascript_reports_being_overtaken(self) -> None:
        self.create("race")
        self.submit("race", "ann", 1)
        with Child(*program("javascript", f"""
            import {{ Laurel }} from 'laurel-client'
            const race = new Laurel({{ url: 'http://127.0.0.1:{self.port}', key: '{self.key}' }}).leaderboard('race')
            const onOvertaken = event => console.log(event.previousRank < event.rank)
            let rivals = 0
            race.live({{ user: 'ann', onOvertaken }}, () => race.submit(`rival${{rivals++}}`, 2))""")) as child:
            self.assertEqual(child.line(), "true\n")


class Browser(Stage):
    browser: Any

    @classmethod
    def setUpClass(cls) -> None:
        cls.browser = cls.enterClassContext(launch(cls.enterClassContext(sync_playwright())))

    def in_page(self, script: str, *, is_sandboxed: bool = False) -> Any:
        """Runs a script with `open`, which returns a guest's client, and `dropped`, the refused scores."""
        games = self.folder / "games"
        shutil.copytree(REPOSITORY / "sdks/javascript", games)
        (games / "index.html").write_text('<iframe sandbox="allow-scripts" src="frame.html"></iframe>')
        (games / "frame.html").touch()
        self.configure(cors_origins=["*"])
        self.create("race")
        site = self.enterContext(ThreadingHTTPServer(("127.0.0.1", 0), functools.partial(Site, directory=str(games))))
        threading.Thread(target=site.serve_forever, daemon=True).start()
        self.addCleanup(site.shutdown)
        page = self.enterContext(self.browser.new_page())
        page.goto(f"http://127.0.0.1:{site.server_port}")
        return page.frames[is_sandboxed].evaluate(f"""async ([url, publishableKey]) => {{
            const {{ Laurel, browserStore }} = await import('/game.js')
            const store = browserStore('player'), dropped = []
            const queue = {{ store, automatic: false, onRefused: item => dropped.push(+item.submission.scores), onUncertain: reportError }}
            const open = () => new Laurel({{ url, project: 'default', publishableKey, queue }})
            {script}
        }}""", [self.proxy.url, self.make_key("publishable")])

    def test_a_guest_plays_where_storage_is_blocked(self) -> None:
        user, is_persistent = self.in_page("""
            const { user } = await open().signIn()
            open().queue.submit('race', null, 5)
            await open().queue.flush()
            return [user, store.isPersistent]""", is_sandboxed=True)
        self.assertEqual((self.scores("race"), is_persistent), ({user: 5}, False))

    def test_full_storage_makes_room_for_a_personal_best(self) -> None:
        self.assertEqual(self.in_page("""
            const laurel = open(), at = new Date()
            for (const score of [1, 2, 3, 9]) laurel.queue.submit('race', null, score, { at, attachment: new Uint8Array(2 ** 20) })
            return dropped"""), [2])

    def test_storage_without_a_free_byte_still_empties(self) -> None:
        self.assertEqual(self.in_page("""
            const laurel = open(), now = Date.now
            await laurel.signIn()
            laurel.queue.submit('race', null, 5)
            for (let size = 2 ** 23, text = ''; size >= 1; size /= 2) try {
                localStorage.setItem('save', text + 'x'.repeat(size))
                text = localStorage.getItem('save')
            } catch {}
            Date.now = () => now() + 5000
            await laurel.queue.flush()
            return laurel.queue.count"""), 0)
        self.assertEqual(list(self.scores("race").values()), [5])

    def test_two_clients_follow_a_corrected_clock_once_and_sleep_is_no_correction(self) -> None:
        self.in_page("""
            const clients = [open(), open()], now = Date.now
            const hide = value => {
                Object.defineProperty(document, 'hidden', { value, configurable: true })
                document.dispatchEvent(new Event('visibilitychange'))
            }
            clients[0].queue.submit('race', null, 1)
            Date.now = () => now() - 5 * 86_400_000
            hide(true)
            Date.now = () => now() - 3 * 86_400_000
            hide(false)
            await clients[1].queue.flush()""")
        self.assertEqual(round(json.loads(self.proxy.seen[-1].body)["age_ms"] / 86_400_000), 2)
