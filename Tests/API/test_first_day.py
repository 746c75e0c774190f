"""A studio joins and runs its first season in a browser, on one node and through the nodes of a cluster."""

import unittest

from first_day.day import Day
from first_day.service import service
from first_day.user import User
from pages import FIRST_VIEW_BYTES, FIRST_VIEW_REQUESTS, each_look, flaws, keep_axe, launch, unreachable
from playwright.sync_api import Page, sync_playwright
from servers import Cluster, Standalone

SIZES = "['navigation', 'resource'].flatMap(type => performance.getEntriesByType(type))" \
    ".filter(entry => entry.initiatorType !== 'fetch').map(entry => entry.encodedBodySize)"
# DashboardTests audits these pages.
AUDITED_ELSEWHERE = {"first-leaderboard", "first-score", "ranking", "struck", "season-end", "today"}


class Auditor(User):
    """Holds each page to the dashboard's limits for accessibility, phones and size."""

    def __init__(self, page: Page) -> None:
        super().__init__(page)
        keep_axe(page)

    def see(self, name: str, caption: str = "") -> None:
        if name in AUDITED_ELSEWHERE:
            return
        sizes = self.page.evaluate(SIZES)
        assert len(sizes) <= FIRST_VIEW_REQUESTS and 0 < sum(sizes) <= FIRST_VIEW_BYTES, (name, sizes)
        for look in each_look(self.page):
            assert not (found := flaws(self.page)), (name, look, found)
        assert not (count := unreachable(self.page)), f"{name}: the tab key misses {count} controls"


class FirstDay(unittest.TestCase):
    def play(self, kind: type[Standalone], user: type[User]) -> Day:
        running = self.enterContext(service(kind))
        browser = self.enterContext(launch(self.enterContext(sync_playwright())))
        page, errors = browser.new_page(reduced_motion="reduce"), []
        page.on("console", lambda message: errors.append(message.text) if message.type == "error" else None)
        page.on("pageerror", lambda error: errors.append(str(error)))
        self.addCleanup(self.assertEqual, errors, [])
        day = Day(running, user(page), browser.new_page())
        day.play()
        plans = {tenant["name"]: tenant["plan"] for tenant in running.servers.administer("GET /tenants")["items"]}
        self.assertEqual(plans["Lighthouse Games"], "studio")
        self.assertEqual(len(running.balancer.posted_to), kind.size)
        return day

    def test_on_one_node_with_every_page_accessible(self) -> None:
        self.play(Standalone, Auditor).visit_other_pages()

    def test_through_different_nodes_of_a_cluster(self) -> None:
        self.play(Cluster, User)
