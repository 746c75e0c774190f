"""Invitations, sign-in, password reset, two-factor authentication and sessions, through the dashboard's forms."""

import contextlib
import re
import sqlite3

from described.values import ODD_TEXTS
from fixtures.account_pages import FACTOR, MEMBERS, OTHER, OWNER, PASSWORD, VIEWER, AccountPagesTest, find, shown, totp
from fixtures.mailboxes import MailServer
from html_forms import Form, Page
from processes import run


class WithoutMail(AccountPagesTest):
    def setUp(self) -> None:
        super().setUp()
        self.start()
        self.owner = self.join(self.invite())

    def enable_second_factor(self) -> tuple[str, list[str]]:
        page = self.owner.get(FACTOR)
        secret, setup = find(r'id="secret".*?>(\w+)', page), find(r'name="setup" value="(.*?)"', page)
        page = self.owner.post(FACTOR, do="enable", setup=setup, code="wrong", password=PASSWORD)
        self.assert_refused(page, 422, "code")
        self.assertIn(secret, page.text)
        return secret, shown(self.owner.post(FACTOR, do="enable", setup=setup, code=totp(secret), password=PASSWORD)).split()

    def test_an_invitation_works_once_unless_it_is_withdrawn(self) -> None:
        withdrawn = self.invite(VIEWER, "viewer")
        self.owner.submit(MEMBERS, do="withdraw")
        self.assertEqual(self.visitor().get(withdrawn).status, 404)
        link = self.invite(VIEWER, "viewer")
        self.assert_refused(self.visitor().submit(link, password="lantern"), 422, "password")
        viewer = self.join(link)
        self.assertEqual(viewer.get("/").headers["location"], "/p/default")
        self.assertEqual(self.visitor().post("/join", code=link.partition("=")[2], password=PASSWORD).status, 404)
        self.assertEqual(viewer.post(MEMBERS, do="invite", email="other@example.com", role="viewer").status, 403)
        self.assertEqual(viewer.get(self.page_of(OWNER)).status, 403)

    def test_a_refused_sign_in_doesnt_reveal_accounts_and_is_throttled(self) -> None:
        known, unknown = (self.visitor().submit("/sign-in", email=email, password=PASSWORD.strip()) for email in (OWNER, VIEWER))
        self.assert_refused(known, 422, "password")
        self.assertIn(f'value="{OWNER}"', known.text)
        self.assertEqual(known.text, unknown.text.replace(VIEWER, OWNER))
        for _ in range(20):
            page = self.visitor().post("/sign-in", email=OWNER, password=OTHER)
        self.assert_refused(page, 429, "password")
        self.assertGreater(int(page.headers["retry-after"]), 0)

    def test_signing_in_or_out_ends_the_browsers_previous_session(self) -> None:
        for target, expected in ((MEMBERS, MEMBERS), ("//other.example", "/")):
            before = self.owner.copy()
            response = self.owner.submit("/sign-in", email=OWNER.upper(), password=PASSWORD, next=target)
            self.assertEqual((response.headers["location"], before.is_signed_in), (expected, False))
            self.assertIn("HttpOnly; SameSite=Lax", response.headers["set-cookie"])
        before = self.owner.copy()
        self.owner.get("/sign-out")
        self.assertTrue(before.is_signed_in)
        self.owner.post("/sign-out")
        self.assertFalse(before.is_signed_in)

    def test_signing_out_clears_the_cookie_while_the_database_fails(self) -> None:
        with contextlib.closing(sqlite3.connect(self.folder / "laurel-data/control.sqlite")) as database:
            database.execute("ALTER TABLE account_tickets RENAME TO missing")
        self.assertEqual((self.owner.post("/sign-out").status, self.owner.cookies["laurel"]), (503, ""))

    def test_other_sites_can_link_but_not_submit(self) -> None:
        for self.owner.headers in ({"Sec-Fetch-Site": "cross-site"}, {"Sec-Fetch-Site": "same-site"}, {"Origin": "https://other.example"}):
            for path in ("/sign-in", "/sign-in/code", "/sign-out", "/join", "/forgot", "/reset", "/verify", "/account", FACTOR,
                         "/account/email", "/account/delete"):
                self.assertIn("from another site", self.owner.post(path).text)
            self.assertTrue(self.owner.is_signed_in)

    def test_users_end_their_other_sessions(self) -> None:
        self.assert_refused(self.owner.submit("/account", do="password", current=OTHER, password=OTHER), 403, "current")
        self.assert_refused(self.owner.submit("/account", do="password", current=PASSWORD, password="short"), 422, "password")
        for fields in ({"do": "end-session"}, {"do": "end-sessions"}, {"do": "password", "current": PASSWORD, "password": OTHER}):
            phone = self.visitor()
            phone.headers["User-Agent"] = "Mozilla/5.0 (Linux; Android 14) Chrome/126.0 Mobile Safari/537.36"
            phone.submit("/sign-in", email=OWNER, password=PASSWORD)
            self.assertIn("Chrome on Android</strong><small>127.0.0.1", self.owner.get("/account").text)
            self.owner.submit("/account", **fields)
            self.assertEqual((self.owner.is_signed_in, phone.is_signed_in), (True, False))
        self.assertTrue(self.sign_in(email=OWNER, password=OTHER).is_signed_in)

    def test_tokens_are_revoked_one_at_a_time_and_cant_change_the_account(self) -> None:
        viewer = self.join(self.invite(VIEWER, "viewer"))
        page = self.page_of(VIEWER)
        scripts = [self.sign_in(token=shown(self.owner.submit(MEMBERS, do="token", member=page.rpartition("/")[2]))) for _ in range(2)]
        self.assertEqual((scripts[0].get(FACTOR).status, scripts[0].post("/account", do="end-sessions").status), (403, 403))
        for visitor, address, remaining in ((viewer, "/account", 1), (self.owner, page, 0)):
            visitor.submit(address, do="revoke")
            self.assertEqual(sum(script.is_signed_in for script in scripts), remaining)
        viewer.post("/account", do="end-session", session=find(r'name="session" value="(.*?)"', self.operator.get(self.page_of(OWNER))))
        self.owner.submit(page, do="end-sessions")
        self.assertEqual((self.owner.is_signed_in, viewer.is_signed_in), (True, False))

    def test_each_code_of_the_second_factor_signs_in_once(self) -> None:
        secret, replaced = self.enable_second_factor()
        recovery = shown(self.owner.submit(FACTOR, do="renew", password=PASSWORD)).split()[0]
        fresh = totp(secret, 1)
        for code, works in ((replaced[0], False), (fresh, True), (fresh, False), (recovery, True), (recovery, False)):
            visitor = self.visitor()
            step = visitor.submit(f"/sign-in?next={MEMBERS}", email=OWNER, password=PASSWORD).headers["location"]
            self.assertFalse(visitor.is_signed_in)
            self.assertEqual(visitor.submit(step, code=code).headers.get("location"), MEMBERS if works else None)
            self.assertEqual(visitor.is_signed_in, works)
        self.assertIn("form=expired", self.visitor().post("/sign-in/code", code=fresh).headers["location"])
        self.assert_refused(self.owner.submit(FACTOR, do="disable", password=OTHER), 403, "password")
        self.owner.submit(FACTOR, do="disable", password=PASSWORD)
        self.assertTrue(self.sign_in(email=OWNER, password=PASSWORD).is_signed_in)

    def test_an_invitation_is_accepted_only_after_the_second_factor(self) -> None:
        secret, recovery = self.enable_second_factor()
        for tenant, code, status in (("withdrawn", recovery[0], 404), ("app", "", 303), ("paper", recovery[0], 303),
                                     ("reused", recovery[0], 403)):
            self.ask("POST", "/admin/v1/tenants", {"id": tenant, "name": tenant})
            path, visitor = f"/admin/v1/tenants/{tenant}", self.visitor()
            invitation = self.ask("POST", f"{path}/invitations", {"email": OWNER, "role": "owner"})
            step = visitor.submit(invitation["url"], password=PASSWORD).headers["location"]
            self.assert_refused(visitor.submit(step, code="wrong"), 403, "code")
            self.assertEqual(self.ask("GET", f"{path}/members")["items"], [])
            without_link = self.sign_in(email=OWNER, password=PASSWORD)
            without_link.cookies["laurel-challenge"] += f".{invitation['id']}"
            self.assertIn("form=expired", without_link.submit(step, code=recovery[1]).headers["location"])
            if tenant == "withdrawn":
                self.ask("DELETE", f"/admin/v1/invitations/{invitation['id']}")
            self.assertEqual(visitor.submit(step, code=code or totp(secret, 1)).status, status, tenant)
            self.assertEqual([visitor.is_signed_in, bool(self.ask("GET", f"{path}/members")["items"])], [status == 303] * 2)

    def test_a_scanner_reads_the_qr_code(self) -> None:
        page = self.owner.get(FACTOR)
        side = 4 * int(find(r'class="qr".*?viewBox="0 0 (\d+)', page))
        dark = {(int(x) + step, int(y)) for x, y, length in re.findall(r"M(\d+) (\d+)\.5h(\d+)", page.text) for step in range(int(length))}
        pixels = bytes(0 if (x // 4, y // 4) in dark else 255 for y in range(side) for x in range(side))
        (self.folder / "code.pgm").write_bytes(f"P5 {side} {side} 255\n".encode() + pixels)
        self.assertIn(find(r'href="(otpauth://totp/.*?)"', page), run("ZXingReader", self.folder / "code.pgm"))

    def test_only_the_operator_recovers_a_locked_out_user(self) -> None:
        self.enable_second_factor()
        self.assertIn("Ask its operator", self.visitor().get("/forgot").text)
        self.assertEqual(self.owner.post(self.page_of(OWNER), do="recover").status, 403)
        self.visitor().submit(shown(self.operator.submit(self.page_of(OWNER), do="recover")), password=OTHER)
        self.assertEqual((self.owner.is_signed_in, self.sign_in(email=OWNER, password=OTHER).is_signed_in), (False, True))

    def test_one_account_switches_between_studios(self) -> None:
        self.ask("POST", "/admin/v1/tenants", {"id": "second", "name": "<b>Second"})
        self.ask("POST", "/admin/v1/tenants/second/projects", {"id": "puzzle", "name": "Puzzle"})
        self.assertGreaterEqual(self.owner.post("/account", do="switch", tenant="second").status, 400)
        link = self.invite(page="/p/puzzle/members")
        self.assertEqual(self.owner.get("/p/puzzle").status, 404)
        self.assertIn("&lt;b&gt;Second", self.visitor().get(link).text)
        self.assert_refused(self.visitor().submit(link, password=OTHER), 403, "password")
        self.owner.submit(link)
        self.assertEqual([self.owner.get(f"/p/{name}").status for name in ("default", "puzzle")], [409, 200])
        self.owner.submit("/account", do="switch")
        self.assertEqual([self.owner.get(f"/p/{name}").status for name in ("default", "puzzle")], [200, 409])
        self.assertIn("weren\u2019t saved", self.owner.post("/p/puzzle/members", do="invite", email=VIEWER, role="viewer").text)
        address = "/p/puzzle/members?after=a"
        offer = self.owner.get(address)
        self.assertIn("&lt;b&gt;Second", offer.text)
        (form,) = (form for form in Page("/", offer.text).targets() if form.method == "POST")
        self.assertEqual(self.owner.send(form).headers["location"], address)
        self.assertEqual(self.owner.get(address).status, 200)

    def test_odd_input_is_refused(self) -> None:
        pages = ("/sign-in", self.invite(VIEWER, "viewer"), "/verify", "/account", FACTOR)
        forms = [form for page in pages for form in Page("/", self.owner.get(page).text).targets() if form.method == "POST" and form.fields]
        for form in (*forms, Form("POST", "/reset", {"code": "", "password": ""})):
            for text in ("a\0", '"><b>', "w" * 70_000, *ODD_TEXTS):
                page = self.owner.send(form.having(dict.fromkeys(set(form.fields) - {"do"}, text)))
                self.assertIn(page.status, range(400, 500), (form, text[:80]))
                self.assertNotIn('"><b>', page.text)


class WithMail(AccountPagesTest):
    def setUp(self) -> None:
        super().setUp()
        self.box = self.enterContext(MailServer())

    def test_a_mailed_invitation_and_a_password_reset(self) -> None:
        self.start(*self.box.assignments)
        sent = self.operator.submit(MEMBERS, do="invite", email=OWNER)
        self.assertNotIn("/join", self.operator.get(sent.headers["location"]).text)
        owner, visitor = self.join(self.box.take(OWNER).link), self.visitor()
        visitor.headers["Host"] = "other.example"
        self.assertEqual(*(visitor.submit("/forgot", email=email).headers["location"] for email in (VIEWER, OWNER)))
        link = self.box.take(OWNER, "reset").link
        self.assertTrue(link.startswith(f"http://127.0.0.1:{self.ports['admin']}/reset?"), link)
        self.assert_refused(visitor.submit(link, password="short"), 422, "password")
        self.assertIn("Your password has been reset", visitor.get(visitor.submit(link, password=OTHER).headers["location"]).text)
        self.assertEqual((visitor.get(link).status, visitor.is_signed_in, owner.is_signed_in), (404, False, False))
        self.assertEqual([self.sign_in(email=OWNER, password=each).is_signed_in for each in (PASSWORD, OTHER)], [False, True])

    def test_an_account_from_a_passed_on_link_is_verified_later(self) -> None:
        self.start()
        owner = self.join(self.invite())
        self.start(*self.box.assignments)
        owner.port = self.ports["admin"]
        owner.submit("/account", do="verify")
        link = self.box.take(OWNER).link
        self.assertIn("/sign-in?next=%2Fverify", self.visitor().get(link).headers["location"])
        self.assertEqual(owner.submit(link).status, 303)
        self.assertNotIn("verified yet", owner.get("/account").text)
