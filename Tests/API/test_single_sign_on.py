"""Signing in to the dashboard through OpenID Connect."""

import re
import ssl
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor, as_completed

from configured import ConfiguredTest
from fixtures.account_pages import totp
from fixtures.identity_providers import SigningKey, openssl
from fixtures.openid_providers import CLIENT_ID
from fixtures.single_sign_on import DASHBOARD, PRODUCER, SignOnTest, StandInTest
from html_forms import link
from laureld import PROGRAMS, Document
from processes import Child
from visitors import Visitor
from waiting import PATIENCE

PASSWORD = "quartz lantern meadow 47"


class RealProvider(SignOnTest):
    def test_an_invited_person_signs_in_through_django_oauth_toolkit(self) -> None:
        key, certificate = SigningKey(self.folder / "key.pem").path, self.folder / "certificate.pem"
        openssl("req", "-x509", "-key", key, "-subj", "/CN=localhost", "-addext", "subjectAltName=DNS:localhost", "-out", certificate)
        provider = self.enterContext(Child(sys.executable, "-B", "-m", "fixtures.openid_providers", key, certificate,
                                           f"{DASHBOARD}/sso/callback", stderr=subprocess.STDOUT))
        self.issuer, self.trust = provider.line("https://localhost").strip(), ssl.create_default_context(cafile=certificate)
        self.configure()
        self.assert_logged(self.new_visitor().get("/sso"), "isn't signed by a trusted authority")

        self.configure(f"outbound-authority={certificate}", "oidc-name=R&D <ID>")
        self.assert_refused(self.sign_in(), "invitation")
        pages = {f"/join?code={self.invite()}": "/", "/sign-in?next=/account": "/account"}
        for page, destination in pages.items():
            [start] = re.findall(r'href="([^"]+)">Sign in with R&amp;D &lt;ID&gt;', self.new_visitor().get(page).text)
            self.assert_admitted(self.sign_in(start=start), to=destination)

        # PKCE makes a code useless in another browser's sign-in.
        code = link(self.authorize()).fields["code"]
        swapped = link(self.authorize("other@example.com")).having({"code": code})
        self.assert_refused(self.visitor.send(swapped), "expired or was already used")

        # Another process can finish a sign-in, once.
        callback = self.authorize()
        self.configure(f"outbound-authority={certificate}")
        self.visitor.port = self.ports["admin"]
        copy = self.visitor.copy()
        self.assert_admitted(self.visitor.get(callback))
        self.assert_refused(copy.get(callback), "already used")


class Protocol(StandInTest):
    def test_invalid_id_tokens_are_refused(self) -> None:
        now = time.time()
        cases: list[tuple[Document, str]] = [
            ({"iss": f"{self.issuer}/"}, "another issuer"), ({"aud": "other"}, "another client"), ({"azp": "other"}, "another client"),
            ({"aud": [CLIENT_ID, "other"]}, "another client"), ({"nonce": "other"}, "another sign-in"), ({"nonce": None}, "has no nonce"),
            ({"exp": now - 120}, "clocks"), ({"exp": None}, "has no exp"), ({"iat": now + 3000}, "clocks"), ({"nbf": now + 3000}, "clocks"),
            ({"sub": ""}, "invalid subject"), ({"sub": "a\0b"}, "invalid subject"), ({"email_verified": 0}, "malformed"),
        ]
        for claims, reason in cases:
            self.provider.claims = claims
            self.assert_logged(self.sign_in(), reason)
        self.provider.claims = {"aud": [CLIENT_ID, "other"], "azp": CLIENT_ID, "groups": ["a-long-list"] * 1000}
        for header in [{"alg": "none"}, {"alg": "HS256"}, {"alg": "RS256"}, {"kid": "unknown"}, {"crit": "b64"}]:
            self.provider.header = header
            self.assert_logged(self.sign_in(), "isn't signed")
        self.provider.header, self.provider.key = {}, SigningKey(self.folder / "rotated.pem", "ES256")
        self.assert_logged(self.sign_in(), "isn't signed")
        self.provider.published = self.provider.key
        self.assert_admitted(self.sign_in())

    def test_only_the_browser_that_started_a_sign_in_finishes_it(self) -> None:
        foreign, callback = self.authorize(), link(self.authorize())
        self.assert_refused(self.new_visitor().send(callback), "another browser")
        self.assert_refused(self.visitor.get(foreign), "started last")
        self.assert_refused(self.visitor.send(callback.having({"iss": "https://other.example"})), "started last")
        self.assert_refused(self.visitor.send(callback.having({"error": "access_denied"})), "cancelled")
        self.assert_logged(self.visitor.send(callback.having({"error": "two\nlines"})), "nlines")
        self.assert_admitted(self.visitor.send(callback))
        for destination in ["//other.example", "https://other.example", "/" + "a" * 4000]:
            self.assert_admitted(self.sign_in(start=f"/sso?next={destination}"), to="/")

    def test_a_failing_provider_is_explained_in_the_log(self) -> None:
        for metadata, reason in [({"issuer": f"{self.issuer}/"}, "oidc-issuer must equal"),
                                 ({"authorization_endpoint": "http://login.example/"}, "isn't an https URL")]:
            self.provider.metadata = metadata
            self.assert_logged(self.new_visitor().get("/sso"), reason)
        self.provider.metadata = {}
        for response, reason in [
            ((401, {"error": "invalid_client"}), "invalid_client"), ((200, {}), "has no id_token"),
            ((200, "x" * 300_000), "its response is too long"),
        ]:
            self.provider.responses["/token"] = response
            self.assert_logged(self.sign_in(), reason)

    def test_only_32_visitors_wait_for_a_slow_provider(self) -> None:
        self.provider.is_awake.clear()
        with ThreadPoolExecutor(33) as pool:
            responses = as_completed([pool.submit(self.new_visitor().get, "/sso") for _ in range(33)])
            self.assertIn("Too many sign-ins", next(responses).result().text)
            self.provider.is_awake.set()
        self.assert_admitted(self.sign_in())

    def test_the_address_may_come_from_userinfo(self) -> None:
        self.provider.metadata = {"userinfo_endpoint": f"{self.issuer}/user"}
        self.provider.claims = {"sub": "7", "email": None, "email_verified": None}
        self.provider.responses["/user"] = 200, {"sub": "8", "email": PRODUCER, "email_verified": "true"}
        self.assert_logged(self.sign_in(), "another subject")
        self.provider.claims["sub"] = "8"
        self.assert_admitted(self.sign_in())


class Linking(StandInTest):
    def test_an_address_must_be_verified_or_in_a_listed_domain(self) -> None:
        self.assert_refused(self.sign_in("mar\N{KELVIN SIGN}eting@example.com"), "ASCII")
        for verified in [False, "false", None]:
            self.provider.claims["email_verified"] = verified
            self.assert_refused(self.sign_in(), "verified")
        self.configure("oidc-domains=example.org, Example.com")
        self.assert_admitted(self.sign_in(PRODUCER.upper()))
        self.provider.claims["email_verified"] = False
        self.assert_refused(self.sign_in(), "verified")
        self.provider.claims = {}
        self.assert_refused(self.sign_in("producer@sub.example.com"), "domain")

    def test_an_account_follows_the_subject_and_gets_no_password(self) -> None:
        self.provider.claims = {"sub": "7"}
        self.assert_admitted(self.sign_in())
        self.assert_admitted(self.sign_in("renamed@example.com"))
        self.visitor.post("/account", do="password", current="", password=PASSWORD)
        self.assertEqual(self.new_visitor().post("/sign-in", email=PRODUCER, password=PASSWORD).status, 422)
        self.provider.claims = {"sub": "8"}
        self.assert_refused(self.sign_in(), "another user")

    def test_an_invitation_needs_its_address_and_consent(self) -> None:
        start, page = f"/sso?invitation={self.invitation}", f"/join?code={self.invitation}"
        refusal = self.sign_in("other@example.com", start)
        self.assert_refused(refusal, "This invitation is for another")
        self.assertIn(f'href="{page}"', refusal.text)
        self.visitor.headers["Sec-Fetch-Site"] = "cross-site"
        self.assertEqual(self.visitor.get(start).headers["location"], page)
        self.assertEqual(self.visitor.get("/sso").headers["location"], "/sign-in?next=%2F")
        self.invite(tenant=self.ask("POST", "/admin/v1/tenants", {"name": "Rival"})["id"])
        self.assert_refused(self.sign_in(), "invitation")
        self.assert_admitted(self.sign_in(start=start))
        self.assertEqual(self.new_visitor().get(page).status, 404)

    def test_linking_locks_out_the_creator_of_an_unverified_account(self) -> None:
        creator = self.new_visitor()
        creator.post("/join", code=self.invitation, password=PASSWORD)
        self.assertTrue(creator.is_signed_in)
        self.assert_admitted(self.sign_in())
        self.assertFalse(creator.is_signed_in)
        self.assertEqual(creator.post("/sign-in", email=PRODUCER, password=PASSWORD).status, 422)

    def test_the_second_factor_is_still_required(self) -> None:
        self.sign_in()
        page = self.visitor.get("/account/two-factor").text
        [secret], [setup] = re.findall(r'id="secret".*?>(\w+)', page), re.findall(r'name="setup" value="([^"]+)', page)
        self.assertEqual(self.visitor.post("/account/two-factor", do="enable", setup=setup, code=totp(secret)).status, 201)
        self.ask("POST", "/admin/v1/tenants", {"id": "second", "name": "Second"})
        prompt = self.sign_in(start=f"/sso?next=/account&invitation={self.invite(tenant='second')}").headers["location"]
        self.assertEqual(self.ask("GET", "/admin/v1/tenants/second/members")["items"], [])
        self.assertFalse(self.visitor.is_signed_in)
        self.assert_admitted(self.visitor.submit(prompt, code=totp(secret, 1)), to="/account")
        self.assertEqual(len(self.ask("GET", "/admin/v1/tenants/second/members")["items"]), 1)


class Settings(ConfiguredTest):
    def test_it_is_off_by_default(self) -> None:
        self.start()
        visitor = Visitor(self.ports["admin"])
        self.assertNotIn("/sso", visitor.get("/sign-in").text)
        self.assertEqual([visitor.get(path).status for path in ("/sso", "/sso/callback")], [404, 404])

    def test_mistakes_prevent_the_start(self) -> None:
        for setting, reason in {"issuer=http://login.example": "https URL", "issuer=https://login.example": "needs oidc-client-id",
                                "issuer=https://login.example/.well-known/openid-configuration": "discovery document",
                                "domains=@example.com": "isn't a domain"}.items():
            done = subprocess.run([PROGRAMS / "laureld", f"--set=oidc-{setting}"], cwd=self.folder, capture_output=True, text=True,
                                  timeout=PATIENCE, check=False)
            self.assertNotEqual(done.returncode, 0)
            self.assertIn(reason, done.stderr)
