"""Operates pages by their visible words. Subclasses film, picture or audit what the user sees."""

from playwright.sync_api import Locator, Page
from waiting import PATIENCE


class User:
    def __init__(self, page: Page) -> None:
        self.page = page
        page.set_default_timeout(PATIENCE * 1000)

    def see(self, name: str, caption: str = "") -> None:
        """Called once for each page that is worth a look."""

    def click(self, at: Locator) -> None:
        at.click()

    def fill(self, label: str, text: str) -> None:
        self.page.get_by_label(label, exact=True).fill(text)

    def press(self, button: str) -> None:
        with self.page.expect_navigation():
            self.click(self.page.get_by_role("button", name=button).first)

    def follow(self, link: str) -> None:
        with self.page.expect_navigation():
            self.click(self.page.get_by_role("link", name=link).first)

    def choose_from_menu(self, link: str) -> None:
        self.click(self.page.locator("details.project summary"))
        self.follow(link)

    def read(self, words: str) -> None:
        text = self.page.locator("body").inner_text()
        assert words in text, f"{self.page.url} doesn't say {words!r}:\n{text}"
