"""Accounts across the nodes of a cluster, and across restores."""

import signal
from concurrent.futures import ThreadPoolExecutor
from functools import cached_property

from fixtures.account_pages import FACTOR, MEMBERS, OTHER, OWNER, PASSWORD, VIEWER, find, shown, totp
from fixtures.restores import passed_moment
from fixtures.shipping import Shipping
from laureld import Document
from ports import free_ports
from servers import Cluster
from visitors import Visitor
from waiting import eventually


class Dashboards(Cluster):
    @cached_property
    def dashboards(self) -> list[int]:
        return [self.admin, *free_ports(2)]

    def settings(self, index: int) -> Document:
        return super().settings(index) | {"admin": f"127.0.0.1:{self.dashboards[index]}"}


class AccountState(Shipping):
    def visitor(self, node: int = 0) -> Visitor:
        return Visitor(self.servers.dashboards[node] if isinstance(self.servers, Dashboards) else self.servers.admin)

    def invite(self, email: str) -> str:
        operator = self.visitor()
        operator.post("/sign-in", token=(self.servers.data(0) / "operator.key").read_text())
        return shown(operator.submit(MEMBERS, do="invite", email=email, role="owner"))

    def join(self, link: str, node: int = 0) -> Visitor:
        visitor = self.visitor(node)
        visitor.submit(link, password=PASSWORD)
        self.assertTrue(visitor.is_signed_in)
        return visitor

    def enable_second_factor(self, owner: Visitor) -> tuple[str, list[str]]:
        page = owner.get(FACTOR)
        secret, setup = find(r"secret=(\w+)", page), find(r'name="setup" value="(.*?)"', page)
        return secret, shown(owner.post(FACTOR, do="enable", setup=setup, code=totp(secret), password=PASSWORD)).split()

    def signs_in(self, email: str = OWNER, code: str = "", node: int = 0) -> bool:
        visitor = self.visitor(node)
        visitor.post("/sign-in", email=email, password=PASSWORD)
        if code:
            visitor.post("/sign-in/code", code=code)
        return visitor.is_signed_in

    def test_a_restore_has_the_credentials_of_its_moment_but_no_link_or_session(self) -> None:
        self.start()
        eventually(lambda: self.files("checks/*"))
        owner, link = self.join(self.invite(OWNER)), self.invite(VIEWER)
        secret, codes = self.enable_second_factor(owner)
        self.assertTrue(self.signs_in(code=codes[0]))
        self.ship("before")
        moment = passed_moment()
        self.join(link)
        owner.copy().post("/sign-out")
        self.servers.stop(signal.SIGTERM)
        self.assertEqual([text for text in (OWNER, PASSWORD, secret, codes[1]) if self.holds(text, "*")], [OWNER])
        for options in ((), ("--at", moment)):
            self.restore(*options)
            self.assertFalse(owner.is_signed_in)
            self.assertEqual(self.visitor().get(link).status, 404)
            self.assertEqual(self.signs_in(VIEWER), not options)
            self.assertEqual([self.signs_in(code=code) for code in ("", *codes[:2], totp(secret, 1))], [False, False, True, True])
            self.servers.stop(signal.SIGKILL)

    def test_nodes_share_sessions_used_codes_and_limits(self) -> None:
        self.start(Dashboards)
        owner = self.join(self.invite(OWNER), node=1)
        elsewhere = self.visitor(2)
        elsewhere.cookies = dict(owner.cookies)
        secret, codes = self.enable_second_factor(elsewhere)
        owner.post("/sign-out")
        self.assertFalse(elsewhere.is_signed_in)
        with ThreadPoolExecutor(9) as pool:
            for code in (totp(secret, 1), codes[0]):
                self.assertEqual(sum(pool.map(self.signs_in, [OWNER] * 3, [code] * 3, range(3))), 1)
            statuses = pool.map(lambda index: self.visitor(index % 3).post("/sign-in", email=VIEWER, password=OTHER).status, range(18))
            self.assertEqual(sorted(statuses), [422] * 10 + [429] * 8)
        self.servers.restore()
        self.assertEqual([self.signs_in(code=code, node=2) for code in codes[:2]], [False, True])
