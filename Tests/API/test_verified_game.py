"""Two players play the game of `make demo` in Chromium, with its verifier. GLIDE_ROUNDS=20 repeats the timed honest run."""

import base64
import json
import os
import statistics
import tempfile
import unittest
import urllib.error
import urllib.request
from pathlib import Path
from typing import Any

from laureld import PROGRAMS, REPOSITORY, SMALL_SEGMENTS
from pages import flaws, launch
from playwright.sync_api import Browser, Page, sync_playwright
from processes import Child
from waiting import PATIENCE, eventually

# Notes every row that the live board ever draws, and when a score is submitted. `fly` steers for up to ten seconds.
PREPARE = """async () => {
    Object.assign(window, await import('/play.js'), await import('/glide.js'), { seen: [] })
    window.board = laurel.leaderboard('glide')
    const rows = document.querySelector('laurel-board-view').shadowRoot.querySelector('tbody'), send = fetch
    const note = row => seen.push({ name: row.querySelector('bdi').textContent, at: Date.now() })
    new MutationObserver(changes => changes.forEach(change => change.addedNodes.forEach(note))).observe(rows, { childList: true })
    window.fetch = (url, options) => {
        if (url.includes('/scores/update')) window.sentAt = Date.now()
        return send(url, options)
    }
    window.fly = seed => {
        const game = new Glide(seed), inputs = []
        while (!game.isOver) {
            const { berry } = game.hedges.find(hedge => hedge.x + HEDGE_RADIUS > game.x)
            inputs.push(Number(inputs.length < 600 && game.y + 10 * game.fall > berry))
            game.tick(inputs.at(-1))
        }
        return { score: game.score, inputs }
    }
    return laurel.user
}"""
START = "async () => { const { ticket, seed } = await board.startRun(laurel.user); return { ticket, seed, ...fly(seed) } }"
SUBMIT = """({ ticket, score, inputs }) => board.submit(laurel.user, score, { run: ticket, attachment: Uint8Array.from(inputs) })
    .then(result => result.run ?? 'not pending', error => error.code)"""
GLIDE = "/v1/leaderboards/glide"


def fetch(url: str, key: str = "", method: str = "GET", body: object = None) -> str:
    headers = {"Authorization": f"Bearer {key}", "Content-Type": "application/json"}
    request = urllib.request.Request(url, json.dumps(body).encode() if body else None, headers, method=method)
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=PATIENCE) as response:
        return str(response.read().decode())


class VerifiedGame(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-glide-")))

    def start(self, *settings: str) -> None:
        flags = [f"--set={each}" for each in ("http=127.0.0.1:0", "shards=2", "demo=on", "log-level=warning", SMALL_SEGMENTS, *settings)]
        script = REPOSITORY / "sdks/javascript/samples/verified/demo.js"
        self.demo = self.enterContext(Child("node", script, PROGRAMS / "laureld", *flags, cwd=self.folder))
        self.addCleanup(self.stop)
        self.output = ""
        while "Glide is" not in self.output:
            self.output += self.demo.line()
        self.api = self.address("Laurel listens on")

    def stop(self) -> None:
        self.demo.process.terminate()
        self.assertEqual(self.demo.process.wait(PATIENCE), 0)

    def address(self, words: str) -> str:
        self.assertIn(words, self.output)
        return self.output.split(words)[1].split()[0].rstrip(",")

    def administer(self, path: str, method: str = "GET", body: object = None) -> Any:
        operator = (self.folder / "laurel-data/operator.key").read_text().strip()
        return json.loads(fetch(f"{self.address('administered on')}/admin/v1/projects/{path}", operator, method, body))

    def ask(self, path: str, method: str = "GET", body: object = None) -> Any:
        return json.loads(fetch(self.api + path, self.key, method, body) or "null")

    def join(self, browser: Browser) -> tuple[Page, str]:
        page = browser.new_page(viewport={"width": 360, "height": 800})
        page.set_default_timeout(PATIENCE * 1000)
        page.goto(self.address("Glide is at"))
        page.get_by_text("No scores yet.").wait_for()
        return page, page.evaluate(PREPARE)

    def verdict(self, page: Page, run: dict[str, Any]) -> str:
        """The run's final state, or the code of its refusal."""
        name: str = page.evaluate(SUBMIT, run)
        if len(name) != len("run_") + 16:
            return name
        return str(eventually(lambda: (state := self.ask(f"{GLIDE}/runs/{name}")["state"]) != "pending" and state))

    def time_honest_runs(self, player: Page, user: str, watcher: Page) -> None:
        delays: list[int] = []
        for _ in range(int(os.environ.get("GLIDE_ROUNDS", "1"))):
            if delays:
                self.ask(f"{GLIDE}/entries/{user}", "DELETE")
                watcher.get_by_text("No scores yet.").wait_for()
            count = watcher.evaluate("seen.length")
            player.get_by_role("button", name="Play").click()
            player.get_by_text("Verified:").wait_for()
            watcher.locator("tbody tr").wait_for()
            delays.append(watcher.evaluate(f"seen[{count}].at") - player.evaluate("sentAt"))
        print(f"From submission to the other board: median {statistics.median(delays)} ms, at most {max(delays)} ms, n = {len(delays)}")

    def test_only_honest_runs_reach_the_other_player(self) -> None:
        self.start()
        self.key = self.administer("glide/keys", "POST", {"name": "test", "scopes": ["read", "write", "admin"]})["key"]
        self.administer("glide/settings", "PATCH", {"history": "all", "address_rate": None})
        # Unlike the game's week, this season can't end during the test.
        self.ask(GLIDE, "PATCH", {"windows": [{"name": "cup", "from": "2020-01-01T00:00:00Z", "until": "2099-01-01T00:00:00Z"}]})
        browser = self.enterContext(launch(self.enterContext(sync_playwright())))
        (ann, honest), (bob, cheat) = self.join(browser), self.join(browser)
        self.time_honest_runs(ann, honest, bob)

        bob.get_by_label("Try to cheat").check()
        bob.get_by_role("button", name="Play").click()
        bob.locator("#status", has_text="Rejected. The recording").wait_for()
        self.assertEqual(flaws(bob), [])
        own, hers = bob.evaluate(START), ann.evaluate(START)
        self.assertEqual(self.verdict(bob, own | {"inputs": [1] * 60 + own["inputs"][60:]}), "rejected")
        self.assertEqual(self.verdict(bob, own), "run_used")
        self.assertEqual(self.verdict(bob, hers), "run_invalid")
        self.assertEqual(self.verdict(bob, {"score": 99_999, "inputs": [0]}), "run_required")
        # Seeds are random, and on rare ones her inputs really do lead to her score.
        copies = (bob.evaluate(START) | {"score": hers["score"], "inputs": hers["inputs"]} for _ in range(9))
        stolen = next(run for run in copies if bob.evaluate("run => replay(run.seed, run.inputs) !== run.score", run))
        self.assertEqual(self.verdict(bob, stolen), "rejected")
        self.assertEqual([self.verdict(ann, hers) for _ in range(2)], ["accepted", "run_used"])

        # Boards and events are in order, so whatever came before her last run has arrived by then.
        ann.get_by_role("cell", name=f"{hers['score']:,}", exact=True).wait_for()
        self.assertEqual({row["name"] for row in ann.evaluate("seen")}, {"Guest " + honest.removeprefix("_guest:")[:8]})
        season = self.ask(f"{GLIDE}/seasons/end?window=cup", "POST")["season"]
        events = eventually(lambda: "season.closed" in (text := fetch(f"{self.api}/v1/events?limit=1000", self.key)) and text)
        self.assertEqual((honest in events, cheat in events), (True, False))
        places = self.ask(f"{GLIDE}/result?window=cup&season={season}")["places"]
        self.assertEqual([(place["user"], place["score"]) for place in places], [(honest, hers["score"])])

    def test_a_second_start_replaces_the_verifier_which_needs_the_signature(self) -> None:
        self.start()
        self.stop()
        self.start()
        self.assertIn("Press when it turns green", fetch(f"{self.api}/demo"))
        (endpoint,) = self.administer("glide/endpoints")["items"]
        other = self.administer("glide/endpoints", "POST", {"url": endpoint["url"], "types": ["season.closed"]})
        path = f"glide/endpoints/{other['id']}"
        event = self.administer(f"{path}/test", "POST")["event"]
        self.assertEqual(eventually(lambda: self.administer(f"{path}/deliveries/{event}")["last"])["status"], 401)
        # The largest attachment gets past the limit on size, which is checked first.
        with self.assertRaisesRegex(urllib.error.HTTPError, "401"):
            fetch(endpoint["url"], method="POST", body={"attachment": base64.b64encode(bytes(1 << 20)).decode(), "metadata": "x" * 1024})

    def test_the_address_policy_stays_closed_if_others_could_add_endpoints(self) -> None:
        self.start("admin=127.0.0.1:0")
        self.assertIn("Glide is off: it needs the setting admin=off.", self.output)
        with self.assertRaisesRegex(urllib.error.HTTPError, "422"):
            self.administer("default/endpoints", "POST", {"url": self.api})
