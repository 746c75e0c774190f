#!/usr/bin/env python3
"""Takes the pictures of the dashboard and live boards for the documents.

    pictures.py LAURELD FOLDER

`make walkthrough` runs it. It plays the demonstration, and waits until some of the basketball is entered.
"""

import base64
import json
import random
import subprocess
import sys
from pathlib import Path

from playwright.sync_api import Page
from server import Server, players, studio

SCENE = "html { min-height: 100vh; background: linear-gradient(160deg, #1b2a49, #41547a 55%, #7d6a75) !important }"


def save(page: Page, target: Path, title: str) -> None:
    """As SVG, since this has a title. The picture has few colours, so that it stays small."""
    size = page.viewport_size
    assert size is not None
    picture = page.screenshot()
    filters = "split[a][b];[a]palettegen=max_colors=48:stats_mode=full[p];[b][p]paletteuse=dither=none"
    command = ["ffmpeg", "-loglevel", "error", "-f", "png_pipe", "-i", "-", "-vf", filters, "-f", "image2pipe", "-c:v", "png", "-"]
    small = subprocess.run(command, input=picture, capture_output=True, check=True).stdout
    width, height = size["width"], size["height"]
    data = base64.b64encode(small).decode()
    target.write_text(
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="0 0 {width} {height}">\n'
        f"  <title>{title}</title>\n"
        f'  <image width="{width}" height="{height}" href="data:image/png;base64,{data}"/>\n</svg>\n'
    )
    print(f"{target}: {target.stat().st_size / 1000:.0f} kB")


def play(page: Page, server: Server) -> None:
    page.goto(server.http + "/demo")
    page.keyboard.press("Space")
    page.locator("#light[data-state=go]").wait_for()
    page.wait_for_timeout(80)
    page.keyboard.press("Space")
    page.locator("#next tr.own").wait_for()
    page.get_by_text("What happened?").click()


def open_today(page: Page, server: Server) -> None:
    """Five leaderboards, and one score that waits for review."""
    def post(path: str, body: object, method: str = "POST") -> None:
        server.send(method, "/v1/" + path, json.dumps(body).encode())

    chance = random.Random(7)
    post("leaderboards", {"id": "lap-times", "title": "Lap times", "columns": [{"order": "asc", "format": "duration_s"}]})
    players(server)
    for title, period in [("Daily sprint", "day"), ("Weekly league", "week"), ("Coins", "month"), ("Drift points", "week")]:
        board = title.lower().replace(" ", "-")
        post("leaderboards", {"id": board, "title": title, "windows": [{"name": period.replace("y", "i") + "ly", "every": period}]})
        post("scores/update", {"updates": [{"leaderboard": board, "user": f"player{number}", "score": chance.randrange(90_000)}
                                           for number in range(chance.randrange(200, 900))]})
    post("leaderboards/lap-times/rules", {"rules": [{"rule": "beyond", "score": 30, "then": "hide"}]}, "PUT")
    server.score("NightOwl", 11.2)
    page.goto(server.link)
    page.get_by_role("button", name="Sign in").click()
    # The history is a moment behind.
    page.wait_for_timeout(5000)
    page.reload()


def main() -> None:
    laureld, folder = sys.argv[1], Path(sys.argv[2])
    with studio(laureld, "--set", "demo=on") as (server, browser):
        game = browser.new_page(viewport={"width": 1280, "height": 1310}, reduced_motion="reduce")
        play(game, server)
        # Seasons are entered while somebody watches.
        game.wait_for_timeout(45_000)
        save(game, folder / "demonstration.svg", "The demonstration, after a game")
        board = browser.new_page(viewport={"width": 1280, "height": 900}, reduced_motion="reduce")
        board.goto(server.http + "/b/careers")
        board.locator(".live").wait_for()
        save(board, folder / "public-page.svg", "A public page")
        # A picture of a game, which belongs to no page of Laurel.
        overlay = browser.new_context(viewport={"width": 640, "height": 330}, bypass_csp=True, reduced_motion="reduce").new_page()
        overlay.goto(server.http + "/b/careers?overlay&rows=5")
        overlay.add_style_tag(content=SCENE)
        overlay.locator(".ranking tbody tr").first.wait_for()
        save(overlay, folder / "overlay.svg", "An overlay above a game")
        today = browser.new_page(viewport={"width": 1280, "height": 1160}, reduced_motion="reduce")
        open_today(today, server)
        save(today, folder / "dashboard.svg", "The dashboard's Today page")


if __name__ == "__main__":
    main()
