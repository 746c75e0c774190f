#!/usr/bin/env python3
"""Looks at public pages as players, streamers and other sites do.

    public.py SERVER KEY

Prints what is wrong, and fails if anything is. The server must have the pages `race` and `pink`, both of the leaderboard `race`.
"""

import http.server
import json
import sys
import threading
import urllib.request
from typing import Any

from pages import barriers, each_look, launch
from playwright.sync_api import Browser, Page, sync_playwright

PAGE_BYTES = 15_000
ODD = ["<img src=x onerror=alert(1)>", '"><script>alert(2)</script>', "\u202eevil", "فهد", "  two  spaces  ", "&lt;b&gt;", "W" * 120]


class Visitor:
    def __init__(self, browser: Browser, server: str, key: str) -> None:
        self.browser, self.server, self.key = browser, server, key
        self.problems: list[str] = []

    def expect(self, is_so: bool, what: str) -> None:
        if not is_so:
            self.problems.append(what)

    def score(self, user: str, points: int) -> None:
        body = json.dumps({"leaderboard": "race", "user": user, "score": points}).encode()
        headers = {"X-Api-Key": self.key, "Content-Type": "application/json"}
        urllib.request.urlopen(urllib.request.Request(self.server + "/v1/scores/update", body, headers), timeout=60).read()

    def open(self, path: str, **settings: Any) -> Page:
        page = self.browser.new_context(**settings).new_page()
        page.on("console", lambda message: self.expect(message.type != "error", f"{page.url}: {message.text}"))
        page.on("pageerror", lambda error: self.expect(False, f"{page.url}: {error}"))
        page.on("dialog", lambda dialog: self.expect(False, f"{page.url}: {dialog.message}"))
        page.goto(self.server + path)
        return page


def movement(visitor: Visitor) -> None:
    """A score arrives in every window, in its place."""
    windows = [visitor.open("/b/race"), visitor.open("/b/race?overlay&rows=3"), visitor.open("/b/pink")]
    visitor.score("eva", 5000)
    for page in windows:
        page.locator(".ranking tbody tr").first.filter(has_text="eva").wait_for()
        visitor.expect("5,000" in page.locator(".ranking tbody tr").first.inner_text(), f"{page.url}: eva has no score")
    visitor.expect(windows[1].locator(".ranking tbody tr").count() == 3, "an overlay has other rows than it was asked for")
    for page in windows:
        page.context.close()


def crossing(visitor: Visitor) -> None:
    """Two rows with new scores light up, and stay legible while one passes the other."""
    page = visitor.open("/b/race")
    page.evaluate("""() => {
        const animate = Element.prototype.animate
        Element.prototype.animate = function (frames, time) { if (frames[0].backgroundColor) animate.call(this, frames, time).pause() }
    }""")
    visitor.score("ida", 4000)
    visitor.score("jon", 3000)
    page.locator(".ranking tbody tr").nth(2).filter(has_text="jon").wait_for()
    lit = page.evaluate("""() => {
        const [, upper, lower] = document.querySelector('[data-board]').tBodies[0].rows
        lower.style.transform = `translateY(${upper.getBoundingClientRect().top - lower.getBoundingClientRect().top}px)`
        return [upper, lower].every(row => row.getAnimations().length)
    }""")
    visitor.expect(lit, "rows with new scores don't light up")
    for barrier in barriers(page):
        visitor.expect(False, f"while rows pass each other: {barrier}")
    page.context.close()


def looks(visitor: Visitor) -> None:
    """Everybody can read and use it, on every screen."""
    for path in ["/b/race", "/b/race?user=fay", "/b/race?user=nobody", "/b/pink", "/b/race?overlay"]:
        page = visitor.open(path)
        for look in each_look(page):
            scheme, width = look["color_scheme"], look["viewport"]["width"]
            for barrier in barriers(page):
                visitor.expect(False, f"{path} ({scheme}, {width}): {barrier}")
            found = page.evaluate("document.documentElement.scrollWidth")
            visitor.expect(found <= width, f"{path}: {found} pixels wide on {width}")
            inside = page.locator(".ranking tbody th *").count()
            rows = page.locator(".ranking tbody tr").count()
            visitor.expect(inside == rows > 0, f"{path}: {inside} elements for {rows} names")
        page.context.close()


def finding(visitor: Visitor) -> None:
    """Without scripts, and by keyboard alone, somebody finds their place."""
    page = visitor.open("/b/race", java_script_enabled=False)
    visitor.expect("<b>race</b>" in page.locator("h1").inner_text(), "a title isn't text")
    page.get_by_label("Find your rank").focus()
    page.keyboard.type("zed")
    page.keyboard.press("Enter")
    own = page.locator("tr.own")
    own.wait_for()
    page.wait_for_load_state()
    visitor.expect("zed" in own.inner_text() and "21" in own.inner_text(), f"zed is at {own.inner_text()}")
    page.context.close()


def size(visitor: Visitor) -> None:
    page = visitor.browser.new_context().new_page()
    sizes: list[int] = []
    origins: set[str] = set()
    page.on("requestfinished", lambda request: sizes.append(request.sizes()["responseBodySize"]))
    page.on("request", lambda request: origins.add("/".join(request.url.split("/")[:3])))
    page.goto(visitor.server + "/b/race")
    page.locator(".live").wait_for()
    visitor.expect(sum(sizes) <= PAGE_BYTES, f"a public page takes {sum(sizes)} bytes")
    visitor.expect(origins == {visitor.server}, f"a public page asks {origins}")
    page.context.close()


def decimals(visitor: Visitor) -> None:
    """Rows that arrive later have as few decimals as tell them apart, too."""
    page = visitor.browser.new_context().new_page()
    scores = [1000, 999.99991, 61.23441, 61.23412, 1.2e-7]
    entries = [{"rank": index + 1, "user": f"late {index}", "score": score} for index, score in enumerate(scores)]
    event = f"data: {json.dumps({'entries': entries, 'total': len(entries)})}\n\n"
    page.route("**/b/race/live?*", lambda route: route.fulfill(content_type="text/event-stream", body=event))
    page.goto(visitor.server + "/b/race")
    page.get_by_text("late 4").wait_for()
    shown = page.locator(".ranking .score").all_inner_texts()
    visitor.expect(shown == ["1,000", "999.9999", "61.2344", "61.2341", "0.0000001"], f"close scores show as {shown}")
    page.context.close()


def billions(visitor: Visitor) -> None:
    """A long score stays in its cell and on the screen."""
    page = visitor.browser.new_context(viewport={"width": 320, "height": 640}).new_page()
    event = f"data: {json.dumps({'entries': [{'rank': 1, 'user': 'W' * 40, 'score': 1_953_574_602}], 'total': 1})}\n\n"
    page.route("**/b/race/live?*", lambda route: route.fulfill(content_type="text/event-stream", body=event))
    for path in ["/b/race", "/b/race?overlay"]:
        page.goto(visitor.server + path)
        cell = page.locator(".ranking .score", has_text="1,953,574,602")
        fits = cell.evaluate("cell => cell.scrollWidth <= cell.clientWidth && cell.getBoundingClientRect().right <= innerWidth")
        visitor.expect(fits, f"{path}: a long score is cut off")
    page.context.close()


def polling(visitor: Visitor) -> None:
    """A page or overlay that gets no stream still moves."""
    context = visitor.browser.new_context()
    context.route("**/b/race/live?*", lambda route: route.fulfill(status=429))
    windows = {path: context.new_page() for path in ["/b/race?user=zed", "/b/race?overlay"]}
    for path, page in windows.items():
        page.goto(visitor.server + path)
    visitor.score("pia", 5500)
    for path, page in windows.items():
        page.locator(".ranking tbody tr").first.filter(has_text="pia").wait_for()
        visitor.expect(page.locator("tr.own").count() == ("user" in path), f"{path}: the visitor's own row is wrong")
    context.close()


def embedding(visitor: Visitor) -> None:
    """Another site shows it, as high as it is."""
    text = f'<!doctype html><title>A game</title><script src="{visitor.server}/b/embed.js"></script>\n'
    text += f'<laurel-board src="{visitor.server}/b/race" rows="4"></laurel-board>'

    class Site(http.server.BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response(200)
            self.send_header("Content-Type", "text/html")
            self.end_headers()
            self.wfile.write(text.encode() if self.path == "/" else b"")

        def log_message(self, _: str, *values: object) -> None: ...

    site = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Site)
    threading.Thread(target=site.serve_forever, daemon=True).start()
    page = visitor.browser.new_context().new_page()
    page.goto(f"http://127.0.0.1:{site.server_port}/")
    frame = page.frame_locator("iframe")
    frame.locator(".ranking tbody tr").nth(3).wait_for()
    page.wait_for_function("document.querySelector('iframe').offsetHeight > 200")
    visitor.score("flo", 6000)
    frame.locator(".ranking tbody tr").first.filter(has_text="flo").wait_for()
    page.context.close()
    site.shutdown()


def main() -> None:
    server, key = sys.argv[1:]
    with sync_playwright() as tools:
        browser = launch(tools)
        visitor = Visitor(browser, server, key)
        for index, name in enumerate([*ODD, "fay", *(f"player {number}" for number in range(12)), "zed"]):
            visitor.score(name, 1000 - 40 * index)
        finding(visitor)
        movement(visitor)
        crossing(visitor)
        looks(visitor)
        size(visitor)
        decimals(visitor)
        billions(visitor)
        polling(visitor)
        embedding(visitor)
        browser.close()
    print("\n".join(dict.fromkeys(visitor.problems)))
    sys.exit(1 if visitor.problems else 0)


if __name__ == "__main__":
    main()
