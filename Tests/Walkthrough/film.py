#!/usr/bin/env python3
"""Films a studio's first day with Laurel: a real server, a real browser, and captions.

    film.py FILM

`make walkthrough` runs it. The film takes about as long as the recording, some three minutes.
"""

import base64
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

from first_day.day import Day
from first_day.service import service
from first_day.user import User
from pages import launch
from playwright.sync_api import Locator, Page, sync_playwright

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


class Guide(User):
    """Moves as people do, and says what they see."""

    def see(self, name: str, caption: str = "") -> None:
        """Shows the caption for as long as it takes to read."""
        self.page.evaluate("text => say(text)", caption)
        self.page.wait_for_timeout(1000 + 55 * len(caption))
        self.page.evaluate("say('')")

    def point(self, at: Locator) -> None:
        at.scroll_into_view_if_needed()
        box = at.bounding_box()
        assert box is not None
        self.page.mouse.move(box["x"] + min(box["width"] / 2, 60), box["y"] + box["height"] / 2, steps=24)
        self.page.wait_for_timeout(250)

    def click(self, at: Locator) -> None:
        self.point(at)
        at.click(delay=90)
        self.page.wait_for_timeout(450)

    def fill(self, label: str, text: str) -> None:
        self.click(self.page.get_by_label(label, exact=True))
        self.page.keyboard.type(text, delay=45)


def main() -> None:
    [target] = sys.argv[1:]
    with service() as running, sync_playwright() as tools, launch(tools) as browser, tempfile.TemporaryDirectory() as directory:
        context = browser.new_context(viewport={"width": SIZE["width"], "height": SIZE["height"]})
        context.add_init_script(STAGE)
        page = context.new_page()
        page.goto(running.balancer.url)
        film = Film(page, Path(directory))
        begun = time.monotonic()
        Day(running, Guide(page), browser.new_page()).play()
        film.develop(target)
        print(f"{target}: {time.monotonic() - begun:.0f} s, {Path(target).stat().st_size / 1e6:.1f} MB")


if __name__ == "__main__":
    main()
