"""Every verifier refuses its credential with any one character altered, and accepts the original."""

import base64
import contextlib
import hmac
import json
import time
from collections.abc import Callable

from connections import HTTPClient, RedisClient, Response, bearer
from fixtures.account_pages import FACTOR, OWNER, PASSWORD, AccountPagesTest, find, shown, totp
from fixtures.players import SIGNER
from fixtures.single_sign_on import StandInTest
from fixtures.tampering import altered
from html_forms import link
from http_messages import Request
from player_tokens import SECRET

TOP = "/v1/leaderboards/race/top"


def hs256(claims: dict[str, object]) -> str:
    def part(data: bytes) -> str:
        return base64.urlsafe_b64encode(data).rstrip(b"=").decode()

    signed = ".".join(part(json.dumps(each).encode()) for each in ({"alg": "HS256", "kid": "k"}, claims))
    return f"{signed}.{part(hmac.digest(SECRET.encode(), signed.encode(), 'sha256'))}"


class Verifiers(AccountPagesTest):
    def setUp(self) -> None:
        super().setUp()
        self.start("redis=127.0.0.1:0")
        self.api, self.admin = (self.enterContext(contextlib.closing(HTTPClient(self.ports[name]))) for name in ("http", "admin"))
        self.operator_token = (self.folder / "laurel-data/operator.key").read_text().strip()
        self.ask("POST", "/v1/leaderboards", {"id": "race"})

    def check(self, secret: str, accepts: Callable[[str], bool], is_reusable: bool = True) -> None:
        """A reusable secret is also sent first, so that caches know it."""
        if is_reusable:
            self.assertTrue(accepts(secret))
        self.assertEqual([each for each in altered(secret) if accepts(each)], [])
        self.assertTrue(accepts(secret))

    def succeeded(self, response: Response) -> bool:
        """A rate limit or a failure would hide the verifier's decision. The admin API counts a token only after refusing it."""
        self.assertTrue(response.status in (200, 400, 401, 403) or response.code == "too_many_attempts", response)
        return response.status == 200

    def reads(self, credential: str) -> bool:
        return self.succeeded(self.api.ask(credential, "GET", TOP))

    def configure(self, **settings: object) -> None:
        self.admin.require(self.operator_token, "PATCH", "/admin/v1/projects/default/settings", settings)

    def test_keys_and_tokens_of_servers_and_staff(self) -> None:
        self.check(self.key, self.reads)

        def authenticates(key: str) -> bool:
            with contextlib.closing(RedisClient(self.node.port("redis"), "")) as client:
                return bool(client.ask("AUTH", key) == "OK")

        self.check(self.key, authenticates)
        member = self.ask("POST", "/admin/v1/tenants/default/members", {"email": OWNER, "role": "owner"})
        for token in (self.operator_token, self.ask("POST", f"/admin/v1/members/{member['id']}/tokens", {"name": "test"})["token"]):
            self.check(token, lambda sent: self.succeeded(self.admin.ask(sent, "GET", "/admin/v1/tenants/default")))

    def test_player_tokens_in_both_parsers(self) -> None:
        self.configure(player_tokens={"keys": [SIGNER]})
        claims: dict[str, object] = {"sub": "ann", "prj": "default", "exp": int(time.time()) + 3600}
        # The fast parser leaves a null claim to the general one.
        for token in (hs256(claims), hs256(claims | {"iss": None})):
            self.check(token, self.reads)

    def test_credentials_of_guests(self) -> None:
        self.configure(sessions={"account_rate": {"requests": 100, "seconds": 1, "burst": 100}})
        key = self.ask("POST", "/admin/v1/projects/default/keys", {"name": "game", "scopes": ["publishable"]})["key"]
        self.check(key, self.reads)
        guest = self.api.require(key, "POST", "/v1/sessions", {})
        self.check(guest["token"], self.reads)
        self.check(guest["device_secret"], lambda sent: self.succeeded(self.api.ask(key, "POST", "/v1/sessions", {"device_secret": sent})))
        code = self.api.require(guest["token"], "POST", f"/v1/players/{guest['user']}/transfer-codes")["code"]
        self.check(code, lambda sent: self.succeeded(self.api.ask(key, "POST", "/v1/sessions", {"transfer_code": sent})), is_reusable=False)
        self.ask("POST", "/v1/device-keys/rotate")
        code = self.ask("POST", f"/v1/players/{guest['user']}/transfer-codes")["code"]
        moved = self.api.require(key, "POST", "/v1/sessions", {"transfer_code": code})
        self.check(moved["token"], self.reads)
        self.check(moved["device_secret"], lambda sent: self.succeeded(self.api.ask(key, "POST", "/v1/sessions", {"device_secret": sent})))

    def test_score_signatures(self) -> None:
        def submits(signature: str) -> bool:
            headers = {"Content-Type": "application/json", "Laurel-Signature": signature}
            return self.succeeded(self.api.send(Request("POST", "/v1/scores/update", headers, body.encode()), bearer(self.key)))

        body = json.dumps({"leaderboard": "race", "user": "ann", "score": 1})
        self.configure(submit_secret=SECRET)
        self.assertFalse(submits("none"))
        # The node refuses signatures from the second of its start.
        moment = int(time.time()) + 2
        code = hmac.digest(SECRET.encode(), f"{moment}.one-nonce.{body}".encode(), "sha256").hex()
        self.check(f"t={moment},n=one-nonce,v1={code}", submits, is_reusable=False)

    def test_live_tickets_and_cursors(self) -> None:
        for user in ("ann", "bob"):
            self.ask("POST", "/v1/scores/update", {"leaderboard": "race", "user": user, "score": 1})
        cursor = self.ask("GET", f"{TOP}?limit=1")["next"]
        self.check(cursor, lambda sent: self.succeeded(self.api.ask(self.key, "GET", f"{TOP}?cursor={sent}")))
        ticket, live = self.ask("POST", "/v1/live/tickets")["ticket"], "/v1/leaderboards/race/live"
        self.check(ticket, lambda sent: self.succeeded(self.api.ask("", "GET", f"{live}?ticket={sent}")), is_reusable=False)

    def test_links_and_cookies_of_the_dashboard(self) -> None:
        def enters(code: str) -> bool:
            visitor = self.visitor()
            visitor.get(f"/enter?code={code}")
            return visitor.get("/p/default").status == 200

        def is_signed_in(cookie: str) -> bool:
            visitor = self.visitor()
            visitor.cookies[name] = cookie
            return visitor.get("/p/default").status == 200

        self.check(link(self.admin.ask(self.operator_token, "POST", "/enter").text).fields["code"], enters, is_reusable=False)
        invitation = link(self.invite())
        self.check(invitation.fields["code"], lambda sent: self.visitor().send(invitation.having({"code": sent})).status == 200)
        for user in (self.operator, self.join(f"{invitation.path}?code={invitation.fields['code']}")):
            [(name, cookie)] = (each for each in user.cookies.items() if each[1])
            self.check(cookie, is_signed_in)

    def test_codes_of_the_second_factor(self) -> None:
        def signs_in(code: str) -> bool:
            visitor.post("/sign-in/code", code=code)
            return visitor.is_signed_in

        owner = self.join(self.invite())
        page = owner.get(FACTOR)
        secret, setup = find(r'id="secret".*?>(\w+)', page), find(r'name="setup" value="(.*?)"', page)
        recovery = shown(owner.post(FACTOR, do="enable", setup=setup, code=totp(secret), password=PASSWORD)).split()[0]
        # The app's code comes first: its six variants stay below the lockout, which doesn't apply to recovery codes.
        for code in (totp(secret, 1), recovery):
            visitor = self.sign_in(email=OWNER, password=PASSWORD)
            self.check(code, signs_in, is_reusable=False)


class SingleSignOn(StandInTest):
    def test_state_and_nonce(self) -> None:
        callback = link(self.authorize())
        for state in altered(callback.fields["state"]):
            self.assert_refused(self.visitor.send(callback.having({"state": state})), "started last")
        grant = self.provider.grants[callback.fields["code"]]
        for nonce in altered(grant["nonce"]):
            self.provider.grants[callback.fields["code"]] = grant | {"nonce": nonce}
            self.assert_logged(self.visitor.copy().send(callback), "another sign-in")
        self.provider.grants[callback.fields["code"]] = grant
        self.assert_admitted(self.visitor.send(callback))
