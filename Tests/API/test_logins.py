"""Identity providers, Steam and origins, and how refusals reach the dashboard."""

import contextlib
import hmac
import http.client
import itertools
import json
import subprocess
import tempfile
import time
import unittest
from pathlib import Path
from typing import Any, NamedTuple

from fixtures.identity_providers import PRESETS, STEAM_KEY, Providers, SigningKey, encode
from html_forms import Form, Page
from laureld import PROGRAMS
from player_tokens import SIGNING_KEYS, token
from servers import Cluster, Standalone
from waiting import PATIENCE, eventually

NUMBERS = itertools.count()


class Response(NamedTuple):
    status: int
    headers: http.client.HTTPMessage
    text: str


def send(port: int, method: str, path: str, body: Any = None, headers: dict[str, str] | None = None) -> Response:
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE)) as client:
        client.request(method, path, json.dumps(body) if isinstance(body, dict) else body,
                       {"Content-Type": "application/json"} | (headers or {}))
        response = client.getresponse()
        return Response(response.status, response.headers, response.read().decode())


class LoginTest(unittest.TestCase):
    """Each test has a project of its own."""

    maxDiff = None
    kind: type[Standalone] = Standalone
    folder: Path
    providers: Providers
    server: Standalone
    operator: str

    @classmethod
    def setUpClass(cls) -> None:
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="laurel-logins-")))
        cls.providers = cls.enterClassContext(Providers(cls.folder))
        cls.server = cls.enterClassContext(contextlib.closing(cls.kind(cls.folder)))
        cls.server.environment["LAUREL_LOGIN_ALLOW"] = "127.0.0.1"
        cls.server.open()
        cls.operator = (cls.server.data(0) / "operator.key").read_text().strip()

    def setUp(self) -> None:
        self.project, self.port = f"game{next(NUMBERS)}", self.server.ports[0]
        self.server.administer("POST /tenants/default/projects", {"id": self.project, "name": "Game"})
        self.key, self.publishable = (self.admin("POST", "keys", {"name": "test", "scopes": scopes})["key"]
                                      for scopes in (["read", "admin"], ["publishable"]))
        eventually(lambda: self.call("POST", "/v1/leaderboards", self.key, {"id": "race"}).status < 500)

    def admin(self, method: str, path: str, body: object = None, secret: str | None = None) -> Any:
        headers = {"Authorization": f"Bearer {secret or self.operator}"}
        return json.loads(send(self.server.admin, method, f"/admin/v1/projects/{self.project}/{path}", body, headers).text)

    def configure(self, **settings: object) -> Any:
        shown = self.admin("PATCH", "settings", settings)
        self.assertNotIn("code", shown)
        return shown

    def call(self, method: str, path: str, bearer: str, body: object = None, **headers: str) -> Response:
        return send(self.port, method, path, body, {"Authorization": f"Bearer {bearer}", "Laurel-Project": self.project} | headers)

    def read(self, bearer: str, **headers: str) -> Response:
        return self.call("GET", "/v1/leaderboards/race/top", bearer, **headers)

    def submit(self, bearer: str, user: str) -> int:
        return self.call("POST", "/v1/scores/update", bearer, {"leaderboard": "race", "user": user, "score": 1}).status

    def sign_in(self, **proof: str) -> str:
        response = json.loads(self.call("POST", "/v1/sessions", self.publishable, proof).text)
        return response.get("user") or f"{response['code']}: {response['detail']}"

    def refused(self, part: str = "refusals", secret: str | None = None) -> list[str]:
        return [refusal["detail"] for refusal in self.admin("GET", "refusals", secret=secret)[part]]


class Logins(LoginTest):
    def test_equal_subjects_of_all_providers_are_different_players(self) -> None:
        self.configure(issuers=list(map(self.providers.issuer, PRESETS)), steam=self.providers.steam, player_tokens=SIGNING_KEYS)
        for preset in PRESETS:
            with self.subTest(preset):
                signed = self.providers.token(preset)
                self.assertEqual(self.sign_in(id_token=signed), f"_{preset}:7")
                self.assertEqual([self.submit(signed, user) for user in (f"_{preset}:7", "7", "_steam:7")], [200, 403, 403])
                for audience in (None, [], "another-app", ["envName:production"], "laurel"):
                    self.assertIn("audience", self.sign_in(id_token=self.providers.token(preset, aud=audience)))
                self.assertEqual(self.providers.requests.count(preset), 1)
        self.assertEqual(self.sign_in(id_token=self.providers.token("google", iss="accounts.google.com")), "_google:7")
        for user, status in {"7": 200, "steam:7": 200, "_eu:7": 200, "_google:7": 401, "_steam:7": 401, "_guest:7": 401}.items():
            self.assertEqual(self.submit(token(user, project=self.project), user), status, user)
        self.assertIn("login_refused", self.sign_in(id_token=token("7", project=self.project)))

    def test_each_refusal_has_its_reason(self) -> None:
        providers, claims = self.providers, PRESETS["google"][1] | {"sub": "7"}
        self.configure(issuers=[providers.issuer("google"), providers.issuer("apple")])
        good = providers.token("google")
        self.assertEqual([self.read(signed).status for signed in (good, providers.token("apple"))], [200, 200])
        as_hmac = providers.rsa.sign(claims, kid="google", alg="HS256").rpartition(".")[0]
        for reason, signed in [
            ("expired", providers.token("google", exp=1)), ("no expiry", providers.token("google", exp=None)),
            ("seconds ahead", providers.token("google", exp=1e300)), ("valid yet", providers.token("google", nbf=time.time() + 3000)),
            ("no subject", providers.token("google", None)), ("too long", providers.token("google", "x" * 248)),
            ('(iss): "https://securetoken.google.com/harbour-gp"', providers.token("firebase")),
            ('(kid): "apple"', providers.rsa.sign(claims, kid="apple")), ("another project", providers.token("google", prj="default")),
            ("signature", providers.token("google", "8").rpartition(".")[0] + "." + good.rpartition(".")[2]),
            ("algorithm", providers.rsa.sign(claims, kid="google", alg="none")),
            ("signature", providers.rsa.sign(claims, kid="google", alg="ES256")), ("well-formed", "a.b.c"),
            ("signature", f"{as_hmac}.{encode(hmac.digest(providers.rsa.pem.encode(), as_hmac.encode(), 'sha256'))}"),
        ]:
            with self.subTest(reason):
                self.assertEqual(self.read(signed).status, 401)
                self.assertIn(reason, latest := self.refused()[0])
                self.assertEqual(self.sign_in(id_token=signed), f"login_refused: {latest}")
        self.assertIn("restricted", self.sign_in(id_token=providers.token("google", lb=["race"])))
        self.configure(issuers=[providers.issuer("google") | {"key_set_url": f"{providers.url}/down"}])
        self.assertEqual(self.read(good).status, 503)
        self.assertIn("can't be fetched", self.refused()[0])
        self.configure(issuers=None)
        self.assertEqual(self.read(good).status, 401)

    def test_an_rs256_token_works_for_two_projects_but_never_without_one(self) -> None:
        signed = self.providers.rsa.sign({"sub": "ann"})
        keys = [{"algorithm": "RS256", "material": self.providers.rsa.pem}]
        for _ in range(2):
            self.assertEqual(self.read(signed).status, 401)
            self.configure(player_tokens={"keys": keys})
            self.assertEqual(self.admin("GET", "settings")["settings"]["player_tokens"]["keys"], keys)
            self.assertEqual(self.submit(signed, "ann"), 200)
            self.setUp()
        response = send(self.port, "GET", "/v1/leaderboards", headers={"Authorization": f"Bearer {signed}"})
        self.assertEqual(response.status, 401)
        self.assertIn("Laurel-Project", response.text)

    def test_steam(self) -> None:
        providers = self.providers
        ticket = providers.ticket(76561198000000001)
        self.assertIn("doesn't accept Steam", self.sign_in(steam_ticket=ticket))
        self.configure(steam=providers.steam | {"web_api_key": "WRONG"})
        for _ in range(2):
            self.assertIn("unavailable", self.sign_in(steam_ticket=ticket))
        self.assertEqual(providers.requests.count("steam"), 1)
        self.assertIn("Web API key", self.refused()[0])
        self.configure(steam=providers.steam)
        self.assertEqual(self.sign_in(steam_ticket=ticket), "_steam:76561198000000001")
        for wrong, reason in {"ABCD": "Invalid ticket", providers.ticket(2, banned=True): "banned", "AB&appid=1": "hexadecimal",
                              "": "hexadecimal", ticket + "00": "hexadecimal"}.items():
            self.assertRegex(self.sign_in(steam_ticket=wrong), f"^login_refused.*{reason}")
        down = {"url": f"{providers.url}/down"}
        self.assertEqual(self.admin("PATCH", "settings", {"steam": down})["errors"][0]["field"], "steam.web_api_key")
        self.configure(steam=providers.steam | down)
        self.assertIn("unavailable", self.sign_in(steam_ticket=ticket))
        self.configure(steam=providers.steam)
        self.assertIn("rate_limited", {self.sign_in(steam_ticket="ABCD").partition(":")[0] for _ in range(25)})
        self.assertNotIn(STEAM_KEY, (self.folder / "node-0.log").read_text())

    def test_secrets_are_hidden_and_survive_a_round_trip(self) -> None:
        secret = SIGNING_KEYS["keys"][0]["material"]
        legacy = {"preset": "supabase", "keys": [{"algorithm": "HS256", "material": secret}]} | PRESETS["supabase"][0]
        shown = self.configure(issuers=[legacy], steam=self.providers.steam, sessions={"guests": False}, names={"unique": True})
        self.assertEqual(shown["hidden"], ["issuers[0].keys[0].material", "steam.web_api_key"])
        self.assertEqual(self.configure(**shown["settings"]), shown)
        self.assertEqual(self.sign_in(id_token=token("7", project=None, **PRESETS["supabase"][1])), "_supabase:7")
        for text in (secret, STEAM_KEY):
            self.assertNotIn(text, json.dumps([shown, self.server.administer("GET /audit")]))

    def test_the_cli_shows_refusals_and_takes_no_secret_as_an_argument(self) -> None:
        def laurel(*arguments: str) -> subprocess.CompletedProcess[str]:
            options = ["--admin", f"127.0.0.1:{self.server.admin}", "--token", f"@{self.server.data(0)}/operator.key"]
            return subprocess.run([PROGRAMS / "laurel", *arguments, *options], capture_output=True, text=True, check=False)

        for name, value in {"steam": self.providers.steam, "issuers": [self.providers.issuer("supabase") | SIGNING_KEYS]}.items():
            self.assertIn("contains secrets", laurel("settings", "set", self.project, f"{name}={json.dumps(value)}").stderr)
        self.read("a.b.c")
        self.assertRegex(laurel("refusals", "show", self.project).stdout, "1 +token +The token isn't a well-formed JWT")

    def test_unsafe_or_ambiguous_issuers_are_rejected(self) -> None:
        google, issuer = self.providers.issuer("google"), self.providers.issuer
        self.configure(player_tokens=SIGNING_KEYS | {"issuer": "https://appleid.apple.com"})
        short, curve = SigningKey(self.folder / "short.pem", bits=1024), self.providers.keys["supabase"]
        for field, issuers in [
            ("[0].audiences", [google | {"audiences": None}]), ("[0].audiences", [google | {"audiences": []}]),
            ("[0].audiences", [issuer("firebase") | {"audiences": ["a", "b"]}]),
            ("[0].audiences[0]", [issuer("unity") | {"audiences": ["envName:production"]}]),
            ("[0].name", [google | {"name": "guest"}]), ("[0].name", [google | {"name": "a:b"}]),
            ("[0].domain", [issuer("auth0") | {"domain": "https://a.example"}]),
            ("[0]", [{"name": "own", "issuer": "own", "audiences": ["a"]}]), ("[0]", [issuer("apple")]),
            ("[1]", [google, issuer("unity") | {"name": "google"}]), ("[1]", [google, google | {"name": "again"}]), ("", [google] * 11),
            *(("[0].keys[0].material", [google | {"keys": [{"algorithm": "RS256", "material": key.pem}]}]) for key in (short, curve)),
        ]:
            with self.subTest(issuers):
                self.assertEqual(self.admin("PATCH", "settings", {"issuers": issuers})["errors"][0]["field"], f"issuers{field}")

    def preflight(self, origin: str, method: str = "POST", path: str = "/v1/scores/update") -> http.client.HTTPMessage:
        return send(self.port, "OPTIONS", path, headers={"Origin": origin, "Access-Control-Request-Method": method}).headers

    def test_origins_of_apps_wildcards_and_local_pages(self) -> None:
        self.configure(cors_origins=["capacitor://localhost", "https://*.itch.example", "http://localhost:*", "http://[::1]:*", "null"])
        allowed = ["capacitor://localhost", "https://a.itch.example", "https://a.b.itch.example", "http://localhost",
                   "http://localhost:5173", "http://[::1]", "http://[::1]:81", "null"]
        others = ["tauri://localhost", "https://itch.example", "https://witch.example", "http://a.itch.example",
                  "https://a.itch.example:8443", "https://a.itch.example.test", "http://localhost.example:81", "file://"]
        for origin in allowed + others:
            for headers in (self.preflight(origin), self.read(self.key, Origin=origin).headers):
                self.assertEqual(headers["Access-Control-Allow-Origin"], origin if origin in allowed else None, origin)
        self.assertEqual(self.refused(), others[::-1])
        self.assertIn("traceparent, tracestate", self.preflight("null")["Access-Control-Allow-Headers"])

    def test_an_unknown_origin_can_identify_its_project_but_not_write(self) -> None:
        for method, path, granted in [("GET", "/v1/leaderboards/race", "GET"), ("POST", "/v1/sessions", "POST"),
                                      ("DELETE", "/v1/leaderboards/race", None), ("GET", "/v1/leaderboards", None)]:
            self.assertEqual(self.preflight("https://unknown.example", method, path)["Access-Control-Allow-Methods"], granted)
        self.assertEqual((self.refused(), self.refused("unattributed")[0]), ([], "https://unknown.example"))
        member = self.server.administer("POST /tenants/default/members", {"email": "ann@example.com", "role": "owner"})
        secret = self.server.administer(f"POST /members/{member['id']}/tokens", {"name": "test"})["token"]
        self.assertEqual(self.refused("unattributed", secret), [])

    def test_refusals_are_bounded_and_never_suggest_a_wildcard(self) -> None:
        self.read("a.b.c")
        origins = [f"https://site{number}.example" for number in range(25)]
        for origin in [*origins, "*", "https://*.any.example"]:
            self.read(self.key, Origin=origin)
        self.read(self.key, **{"Origin": "https://own.example", "Sec-Fetch-Site": "same-origin"})
        *listed, oldest = self.refused()
        self.assertEqual(listed, origins[:4:-1])
        self.assertIn("well-formed", oldest)

    def test_the_dashboard_explains_refusals_and_fixes_them(self) -> None:
        def browse(form: Form, cookie: str = "") -> Response:
            request = form.request()
            return send(self.server.admin, request.method, request.target, request.body, request.headers | {"Cookie": cookie})

        def press(action: str, query: dict[str, str] | None = None, **typed: str) -> Response:
            forms = Page(path, browse(Form("GET", path, query or {}), cookie).text).targets()
            return browse(next(form for form in forms if form.fields.get("do") == action).having(typed), cookie)

        path, origin = f"/p/{self.project}/connections", "https://new.example"
        cookie = browse(Form("POST", "/sign-in", {"token": self.operator})).headers["set-cookie"].partition(";")[0]
        signed = self.providers.token("google", iss="<b>studio")
        self.read(signed)
        self.read(self.publishable, Origin=origin)
        self.assertIn("&lt;b&gt;studio", browse(Form("GET", path), cookie).text)
        for action, header in (("allow-origin", origin), ("remove-origin", None)):
            self.assertEqual(press(action).status, 303)
            self.assertEqual(self.read(self.publishable, Origin=origin).headers["Access-Control-Allow-Origin"], header)
            self.assertEqual(origin in self.refused(), header is None)
        typed = {"login_name": "studio", "login_issuer": "<b>studio", "login_key_set_url": f"{self.providers.url}/google"}
        self.assertIn("Audiences: The field is required.", press("add-login", {"login": "other"}, **typed).text)
        press("add-login", {"login": "other"}, **typed, login_audiences=", ".join(PRESETS["google"][0]["audiences"]))
        self.assertEqual(self.sign_in(id_token=signed), "_studio:7")
        press("remove-login")
        self.assertEqual(self.read(signed).status, 401)


class ClusterLogins(LoginTest):
    kind = Cluster

    def test_no_node_takes_the_writes_of_a_guest_who_was_just_erased(self) -> None:
        guest = json.loads(self.call("POST", "/v1/sessions", self.publishable, {}).text)
        user, signed = guest["user"], guest["token"]

        def statuses() -> set[int]:
            found = set()
            for port in self.server.ports:
                self.port = port
                found |= {self.submit(signed, user), self.call("PUT", f"/v1/players/{user}", signed, {"name": "Eve"}).status}
            return found

        self.server.catch_up("placement")
        eventually(lambda: statuses() == {200})
        eventually(lambda: self.call("DELETE", f"/v1/users/{user}", self.key).status == 200)
        # A 503 would mean that only a shard's fence has stopped it, which a handover loses.
        self.assertEqual(statuses(), {401})

    def test_traffic_of_all_nodes_adds_up_until_the_player_is_erased(self) -> None:
        guest = json.loads(self.call("POST", "/v1/sessions", self.publishable, {}).text)
        for port in self.server.ports:
            self.port = port
            eventually(lambda: self.submit(guest["token"], guest["user"]) == 200)
        eventually(lambda: [each["scores"] for each in self.admin("GET", "protection")["players"]] == [3])
        eventually(lambda: self.call("DELETE", f"/v1/users/{guest['user']}", self.key).status == 200)
        self.assertEqual(eventually(lambda: (report := self.admin("GET", "protection"))["complete"] and report)["players"], [])

    def test_refusals_of_all_nodes_add_up(self) -> None:
        eventually(lambda: "code" not in self.admin("PATCH", "settings", {"issuers": [self.providers.issuer("apple")]}))
        signed = self.providers.token("apple")
        for port in self.server.ports:
            self.port = port
            eventually(lambda: self.submit(signed, "_apple:7") == 200)
            self.read(signed, Origin="https://new.example")
        eventually(lambda: [each["count"] for each in self.admin("GET", "refusals")["refusals"] if each["kind"] == "origin"] == [3])
