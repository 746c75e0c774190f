#!/usr/bin/env python3
"""Films a studio's first day with Laurel: a real server, a real browser, and captions.

    film.py LAURELD FILM

`make walkthrough` runs it. The film takes about as long as the recording, some three minutes.
"""

import base64
import contextlib
import json
import random
import subprocess
import sys
import tempfile
import threading
import time
import urllib.error
import urllib.request
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from playwright.sync_api import Browser, Locator, Page, sync_playwright

SIZE = {"width": 1280, "height": 720}

# A pointer, which screenshots lack, and the caption, which survives a change of page.
STAGE = """
addEventListener('DOMContentLoaded', () => {
  const put = (id, style) => {
    const element = document.createElement('div')
    element.id = id
    element.setAttribute('aria-hidden', 'true')
    Object.assign(element.style, { position: 'fixed', zIndex: 2147483647, pointerEvents: 'none' }, style)
    document.documentElement.append(element)
    return element
  }
  const pointer = put('film-pointer', { width: '18px', height: '18px', borderRadius: '50%', background: '#e9e25ecc',
    border: '2px solid #0c1f17', translate: '-50% -50%', transition: 'scale .15s' })
  const place = (x, y) => { pointer.style.left = `${x}px`; pointer.style.top = `${y}px` }
  place(...(sessionStorage.place ?? '640,360').split(','))
  addEventListener('mousemove', event => {
    place(event.clientX, event.clientY)
    sessionStorage.place = `${event.clientX},${event.clientY}`
  })
  addEventListener('mousedown', () => { pointer.style.scale = '.6' })
  addEventListener('mouseup', () => { pointer.style.scale = '1' })
  const caption = put('film-caption', { left: '50%', bottom: '26px', translate: '-50%', maxWidth: '900px', padding: '12px 22px',
    borderRadius: '10px', background: '#0c1f17ee', color: '#ffffff', font: '600 22px/1.35 sans-serif', textAlign: 'center' })
  window.say = text => {
    sessionStorage.caption = text
    caption.textContent = text
    caption.hidden = !text
    caption.style.display = text ? 'block' : 'none'
  }
  say(sessionStorage.caption ?? '')
})
"""


class Server:
    """laureld on free ports, with an empty data directory."""

    def __init__(self, laureld: str, directory: str, *options: str) -> None:
        arguments = [laureld, "--data-dir", directory, "--http", "127.0.0.1:0", "--admin", "127.0.0.1:0", *options]
        self.process = subprocess.Popen(arguments, stdout=subprocess.PIPE, text=True)
        self.http, self.link = "", ""
        assert self.process.stdout is not None
        while not (self.http and self.link):
            line = self.process.stdout.readline()
            if not line:
                raise SystemExit("laureld did not start")
            if line.startswith("Laurel listens on "):
                self.http = line.split()[3].rstrip(",")
            if line.startswith("The dashboard"):
                self.link = line.split()[-1]
        threading.Thread(target=self.process.stdout.read, daemon=True).start()
        self.key = Path(directory, "admin.key").read_text().strip()
        # It listens before it has recovered.
        while True:
            with contextlib.suppress(urllib.error.HTTPError), urllib.request.urlopen(self.http + "/readyz"):
                return
            time.sleep(0.05)

    def send(self, method: str, path: str, body: bytes, kind: str = "application/json") -> Any:
        request = urllib.request.Request(self.http + path, body, {"X-Api-Key": self.key, "Content-Type": kind}, method=method)
        with urllib.request.urlopen(request) as answer:
            return json.load(answer)

    def score(self, user: str, score: float) -> None:
        self.send("POST", "/v1/scores/update", json.dumps({"leaderboard": "lap-times", "user": user, "score": score}).encode())


class Film:
    """What a page shows, as it changes."""

    def __init__(self, page: Page, folder: Path) -> None:
        self.page, self.folder = page, folder
        self.frames: list[tuple[float, Path]] = []
        self.camera = page.context.new_cdp_session(page)
        self.camera.on("Page.screencastFrame", self.keep)
        self.camera.send("Page.startScreencast", {"format": "png", "maxWidth": SIZE["width"], "maxHeight": SIZE["height"]})

    def keep(self, frame: dict[str, Any]) -> None:
        file = self.folder / f"{len(self.frames):05}.png"
        file.write_bytes(base64.b64decode(frame["data"]))
        self.frames.append((frame["metadata"]["timestamp"], file))
        self.camera.send("Page.screencastFrameAck", {"sessionId": frame["sessionId"]})

    def develop(self, target: str) -> None:
        self.camera.send("Page.stopScreencast")
        times = [time for time, _ in self.frames] + [self.frames[-1][0] + 2]
        shown = [f"file '{file}'\nduration {max(0.001, end - start):.3f}" for (start, file), end in zip(self.frames, times[1:])]
        cut = self.folder / "cut.txt"
        cut.write_text("\n".join([*shown, f"file '{self.frames[-1][1]}'"]))
        scale = "fps=15,scale=1280:720:force_original_aspect_ratio=decrease,pad=1280:720,format=yuv420p"
        command = f"ffmpeg -y -loglevel error -f concat -safe 0 -i {cut} -vf {scale} -c:v libx264 -preset slow -tune animation -crf 30"
        subprocess.run([*command.split(), "-movflags", "+faststart", target], check=True)


class Guide:
    """Moves as people do, and says what they see."""

    def __init__(self, page: Page) -> None:
        self.page = page

    def say(self, text: str) -> None:
        """As long as it takes to read."""
        self.page.evaluate("text => say(text)", text)
        self.page.wait_for_timeout(1300 + 60 * len(text))
        self.page.evaluate("say('')")

    def point(self, at: Locator) -> None:
        at.scroll_into_view_if_needed()
        box = at.bounding_box()
        assert box is not None
        self.page.mouse.move(box["x"] + min(box["width"] / 2, 60), box["y"] + box["height"] / 2, steps=24)
        self.page.wait_for_timeout(250)

    def click(self, at: Locator) -> None:
        self.point(at)
        self.page.mouse.down()
        self.page.wait_for_timeout(90)
        self.page.mouse.up()
        self.page.wait_for_timeout(900)

    def type(self, at: Locator, text: str) -> None:
        self.click(at)
        self.page.keyboard.type(text, delay=70)


def players(server: Server) -> None:
    """The first weekend: 60,000 players."""
    chance = random.Random(7)
    rows = [
        json.dumps({"leaderboard": "lap-times", "user": f"player{number}", "score": round(38.7 + chance.expovariate(1 / 14), 2)})
        for number in range(60_000)
    ]
    known = {"Mira": 38.21, "فهد": 38.34, "Łukasz": 38.42, "北风": 38.57, "NightOwl": 52.4}
    rows += [json.dumps({"leaderboard": "lap-times", "user": name, "score": score}) for name, score in known.items()]
    server.send("POST", "/v1/scores/bulk", "\n".join(rows).encode(), "application/x-ndjson")


def play(server: Server, guide: Guide) -> None:
    page = guide.page
    guide.say("Laurel has just been started. It has printed a link, and this is what opens.")
    guide.say("Our game counts lap times. So: four questions.")
    guide.type(page.get_by_label("Name, as your game will send it"), "lap-times")
    guide.click(page.get_by_label("low scores, as with lap times"))
    guide.click(page.get_by_label("every Monday"))
    guide.point(page.locator("#example"))
    guide.say("Three made-up players show what the answers mean.")
    guide.click(page.get_by_role("button", name="Create"))
    guide.say("Now the game has to send a score. Here is the line for it, with the key already in.")
    guide.point(page.locator("pre").first)
    command = page.locator("pre", has_text="curl").inner_text()
    guide.say("We paste it into a terminal, and watch this page.")
    subprocess.run(["/bin/bash", "-c", command], capture_output=True, check=True)
    page.get_by_text("1 score").first.wait_for()
    guide.say("The first score is here. By now it's safe on disk.")

    players(server)
    # The history is a moment behind.
    page.wait_for_timeout(2500)
    page.reload()
    guide.say("The weekend: 60,000 people play. Today says how it's going.")
    guide.click(page.locator("table.list a", has_text="lap-times").first)
    guide.say("Who leads, by how much, and what it takes to be in the top tenth.")
    for name, score in [("Łukasz", 38.19), ("北风", 38.05), ("Mira", 37.98)]:
        server.score(name, score)
        page.wait_for_timeout(1500)
    page.wait_for_timeout(2500)
    guide.say("The page is live: Mira has just taken the lead back.")
    guide.click(page.get_by_role("button", name="Make a public page"))
    guide.click(page.locator("section a", has_text="/b/lap-times").first)
    guide.say("One click, and all players can watch, on the web or beside a stream.")
    page.go_back()
    page.wait_for_timeout(900)

    guide.click(page.get_by_role("link", name="Review").first)
    guide.click(page.locator("main a[href$='/review/rules']").first)
    guide.click(page.get_by_role("link", name="lap-times"))
    guide.type(page.get_by_label("A score below"), "30")
    guide.click(page.get_by_label("Hide such a player").first)
    guide.say("Nobody drives a lap in less than 30 seconds. So we make that a rule.")
    guide.click(page.get_by_role("button", name="Set the rules"))
    server.score("NightOwl", 11.2)
    page.wait_for_timeout(3000)
    guide.click(page.get_by_role("link", name="Review").first)
    guide.say("11 seconds? The rule has hidden that score until somebody decides.")
    guide.say("Beside it: their other laps, and those of the best.")
    guide.click(page.get_by_role("button", name="Hide it").first)
    guide.say("One click, or the key H. And Undo, should we be wrong.")
    guide.click(page.get_by_role("link", name="Players", exact=True).first)
    guide.say("How many play each day, and how many come back.")
    guide.click(page.get_by_role("link", name="Hidden and banned players"))
    guide.say("Hidden players are listed here, and can be shown again at any time.")

    guide.type(page.get_by_label("Find a player"), "Mira")
    page.keyboard.press("Enter")
    page.wait_for_timeout(900)
    guide.say("A player asks for help? Their places and scores are one search away.")
    guide.click(page.locator("table.list a", has_text="lap-times").first)
    guide.click(page.get_by_role("link", name="Who would win if it ended now?"))
    guide.say("Who would win on Monday, and what our own programs will hear.")
    guide.click(page.get_by_role("link", name="Connections"))
    guide.type(page.get_by_label("Who will use it?"), "website")
    guide.click(page.get_by_label("read", exact=True))
    guide.click(page.get_by_role("button", name="Make a key"))
    guide.say("A key for the website, which can only read. It's shown this once.")
    guide.click(page.get_by_role("link", name="Plan", exact=True).first)
    guide.say("What the game uses, and how much the plan allows.")
    guide.click(page.locator("details.project summary"))
    guide.click(page.get_by_role("link", name="Members…"))
    guide.type(page.get_by_label("E-mail address"), "team@example.com")
    guide.click(page.get_by_role("button", name="Add the member"))
    guide.say("And a token for a colleague.")
    guide.click(page.get_by_role("link", name="Today"))
    guide.say("That was the first day. Nobody had to read a manual.")


@contextlib.contextmanager
def studio(laureld: str, *options: str) -> Iterator[tuple[Server, Browser]]:
    """An empty server and a browser, which both end with the block."""
    with tempfile.TemporaryDirectory() as directory, sync_playwright() as tools:
        server = Server(laureld, directory + "/data", *options)
        try:
            browser = tools.chromium.launch(executable_path="/usr/bin/chromium", args=["--no-sandbox"])
            yield server, browser
            browser.close()
        finally:
            server.process.terminate()
            server.process.wait()


def main() -> None:
    laureld, target = sys.argv[1:]
    with studio(laureld) as (server, browser), tempfile.TemporaryDirectory() as directory:
        context = browser.new_context(viewport={"width": SIZE["width"], "height": SIZE["height"]})
        context.add_init_script(STAGE)
        page = context.new_page()
        page.goto(server.link)
        frames = Path(directory, "frames")
        frames.mkdir()
        film = Film(page, frames)
        begun = time.monotonic()
        play(server, Guide(page))
        film.develop(target)
        print(f"{target}: {time.monotonic() - begun:.0f} s, {Path(target).stat().st_size / 1e6:.1f} MB")


if __name__ == "__main__":
    main()
