"""Copies code from the dashboard's "Connect your game" page, and runs it."""

import contextlib
import html
import http.server
import re
import threading
from functools import cache

from laureld import Document
from playwright.sync_api import Page
from waiting import eventually


class BlankPage(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        with contextlib.suppress(ConnectionError):
            self.wfile.write(b"HTTP/1.0 200 OK\r\nContent-Type: text/html\r\n\r\n<!DOCTYPE html><title>Game</title>")


@cache
def game_url() -> str:
    """Another origin than Laurel's, so the browser applies CORS."""
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), BlankPage)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"http://localhost:{server.server_port}/"


def snippets(page: str) -> dict[str, str]:
    """The code in a page's HTML, by the name of its tab."""
    return {name: html.unescape(re.sub("</?mark>", "", code))
            for name, code in re.findall(r'(?s)aria-label="([^"]*)"><code>(.*?)</code>', page)}


def play(code: str, game: Page) -> Document:
    """Loads the game afresh with the code in it, and returns the place that it prints."""
    url, key, board = re.findall(r"(?:url: |publishableKey: |leaderboard\()'(.*?)'", code)
    # Another node learns of a new key within a second.
    eventually(lambda: game.request.get(f"{url}/v1/leaderboards/{board}", headers={"X-Api-Key": key}).ok)
    game.goto(game_url())
    game.evaluate("addEventListener('error', event => console.log({ error: event.message ?? 'no SDK' }), true)")
    with game.expect_console_message(lambda message: message.type == "log") as printed:
        game.add_script_tag(content=code, type="module")
    place = dict(printed.value.args[0].json_value())
    assert "rank" in place, place
    return place


def paste(dashboard: Page, game: Page) -> Document:
    """Today replaces its code after the first score. To paste again, open `/start`."""
    return play(dashboard.get_by_role("group", name="JavaScript").inner_text(), game)
