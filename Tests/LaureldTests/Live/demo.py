#!/usr/bin/env python3
"""Plays the demonstration as a visitor does, with two windows open.

    demo.py SERVER

Prints what is wrong, and fails if anything is.
"""

import sys

from pages import barriers, launch
from playwright.sync_api import Page, sync_playwright
from public import Visitor


def press(page: Page) -> None:
    """When it turns green."""
    page.locator("#light[data-state=go]").wait_for()
    # The game ignores a press until the green frame has been painted.
    page.evaluate("new Promise(requestAnimationFrame)")
    page.keyboard.press("Space")
    page.locator("#next tr.own").wait_for()


def games(visitor: Visitor) -> None:
    watching = visitor.open("/demo")
    playing = visitor.open("/demo", viewport={"width": 390, "height": 800})
    visitor.expect(playing.locator("#light").is_visible(), "there is nothing to press")
    playing.keyboard.press("Space")
    playing.keyboard.press("Space")
    playing.locator("#light[data-state=early]").wait_for()
    playing.keyboard.press("Space")
    press(playing)
    result = playing.locator("#result").inner_text()
    visitor.expect(" ms. You are " in result and " of 2,001" in result, f"a first game ends with: {result}")
    visitor.expect('"user":' in playing.locator("#request").text_content(), "the request isn't shown")
    for barrier in barriers(playing):
        visitor.expect(False, f"after a game: {barrier}")
    playing.locator("#again").click()
    press(playing)
    result = playing.locator("#result").inner_text()
    visitor.expect(" of 2,001" in result, f"a second game ends with: {result}")

    # The other window shows what all do, without being asked.
    careers = watching.locator("section").nth(1).locator("tbody")
    careers.locator("tr").nth(4).wait_for(state="attached")
    before = careers.inner_text()
    watching.wait_for_function("text => document.querySelectorAll('section')[1].querySelector('tbody').innerText !== text", arg=before)
    # Open windows would go on drawing every score.
    for page in (watching, playing):
        page.context.close()


def looks(visitor: Visitor) -> None:
    for scheme, width in [("light", 1280), ("dark", 320)]:
        page = visitor.open("/demo", color_scheme=scheme, viewport={"width": width, "height": 800})
        for barrier in barriers(page):
            visitor.expect(False, f"before a game ({scheme}, {width}): {barrier}")
        page.keyboard.press("Escape")
        page.locator("#light").wait_for(state="hidden")
        for barrier in barriers(page):
            visitor.expect(False, f"without a game ({scheme}, {width}): {barrier}")
        found = page.evaluate("document.documentElement.scrollWidth")
        visitor.expect(found <= width, f"{found} pixels wide on {width}")
        page.context.close()
    page = visitor.open("/demo", java_script_enabled=False)
    visitor.expect(page.locator("section tbody tr").count() >= 5, "without scripts, there is no ranking")


def main() -> None:
    with sync_playwright() as tools:
        browser = launch(tools)
        visitor = Visitor(browser, sys.argv[1], key="")
        games(visitor)
        looks(visitor)
        browser.close()
    print("\n".join(dict.fromkeys(visitor.problems)))
    sys.exit(1 if visitor.problems else 0)


if __name__ == "__main__":
    main()
