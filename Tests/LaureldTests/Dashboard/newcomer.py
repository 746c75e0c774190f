#!/usr/bin/env python3
"""Does on an empty node what somebody does who has read nothing: creates a leaderboard, and pastes what the page shows.

newcomer.py SIGN_IN_LINK
"""

import subprocess
import sys

from pages import Visitor, launch
from playwright.sync_api import sync_playwright


def example_without_scripts(visitor: Visitor) -> None:
    with visitor.page(java_script_enabled=False) as page:
        visitor.open(page, "/")
        page.get_by_label("low scores").check()
        page.get_by_role("button", name="Preview").click()
        page.locator("#example tbody tr:first-child", has_text="cid").wait_for()


def begin(visitor: Visitor) -> None:
    with visitor.page() as page:
        visitor.open(page, "/")
        page.get_by_label("Leaderboard ID").fill("race")
        page.get_by_label("low scores").check()
        page.get_by_label("every Monday").check()
        # The example follows the fields.
        page.locator("#example tbody tr:first-child", has_text="cid").wait_for()
        with page.expect_navigation():
            page.get_by_role("button", name="Create").click()
        command = page.locator("pre", has_text="curl").inner_text()
        answer = subprocess.run(["/bin/bash", "-c", command], capture_output=True, text=True, timeout=60, check=False)
        visitor.expect('"rank":1' in answer.stdout, f"{command}: {answer.stdout} {answer.stderr}")
        # The page notices by itself.
        page.get_by_text("One score", exact=False).or_(page.get_by_text("1 score")).first.wait_for()
        with page.expect_navigation():
            page.get_by_role("link", name="race").first.click()
        visitor.expect("ann" in page.locator("h1").inner_text(), "the first player doesn't lead")


def main() -> None:
    with sync_playwright() as tools:
        browser = launch(tools)
        visitor = Visitor(browser, sys.argv[1])
        example_without_scripts(visitor)
        begin(visitor)
        browser.close()
    print("\n".join(visitor.problems))
    sys.exit(1 if visitor.problems else 0)


if __name__ == "__main__":
    main()
