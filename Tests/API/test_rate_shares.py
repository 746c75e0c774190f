"""Players and addresses get a share of their project's rate and month. The rate is so slow that nothing refills."""

import contextlib
import http.client
import json
import tempfile
import unittest
from pathlib import Path

from laureld import Document
from player_tokens import SIGNING_KEYS, token
from servers import Standalone
from waiting import PATIENCE, eventually

RATE = {"requests": 1, "seconds": 600, "burst": 100}
TOP, UPDATE = "/v1/leaderboards/race/top", "/v1/scores/update"


def score(user: str) -> Document:
    return {"leaderboard": "race", "user": user, "score": 1}


class RateShares(unittest.TestCase):
    node: Standalone

    @classmethod
    def setUpClass(cls) -> None:
        cls.node = Standalone(Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="laurel-shares-"))))
        cls.addClassCleanup(cls.node.close)
        cls.node.extra_settings[0]["trusted-proxies"] = "127.0.0.1"
        cls.node.open()

    def open_game(self, name: str, quota: Document, **settings: object) -> None:
        """Uses one request."""
        self.project, administer = name, self.node.administer
        administer("POST /plans", {"id": name, "name": name, "quota": quota})
        administer("POST /tenants", {"id": name, "name": name, "plan": name})
        administer(f"POST /tenants/{name}/projects", {"id": name, "name": name})
        administer(f"PATCH /projects/{name}/settings", {"player_tokens": SIGNING_KEYS} | settings)
        self.public, self.secret = (administer(f"POST /projects/{name}/keys", {"name": "k", "scopes": scopes})["key"]
                                    for scopes in (["publishable"], ["read", "write", "admin"]))
        self.assertEqual(self.send(self.secret, "/v1/leaderboards", {"id": "race"}), 201)

    def send(self, key: str, path: str = TOP, body: object = None, address: str = "192.0.2.1") -> int:
        kind, content = ("x-ndjson", body) if isinstance(body, str) else ("json", None if body is None else json.dumps(body))
        headers = {"Authorization": f"Bearer {key}", "Content-Type": f"application/{kind}", "X-Forwarded-For": address}
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.node.ports[0], PATIENCE)) as connection:
            connection.request("GET" if body is None else "POST", path, content, headers)
            response = connection.getresponse()
            self.headers, self.body = response.headers, json.loads(response.read())
            return response.status

    def token(self, user: str) -> str:
        return token(user, project=self.project)

    def submit(self, user: str, count: int = 1, address: str = "192.0.2.1") -> int:
        return self.send(self.token(user), UPDATE, score(user) if count == 1 else {"updates": [score(user)] * count}, address)

    def flood(self, key: str) -> int:
        """Returns the number of admitted reads."""
        return next(count for count in range(500) if self.send(key) != 200)

    def test_a_flooding_player_leaves_room_even_behind_the_same_address(self) -> None:
        self.open_game("player", {"rate": RATE})
        self.assertEqual(self.flood(self.token("vandal")), 99)
        self.assertEqual((self.body["code"], self.headers["RateLimit-Policy"]), ("rate_limited", '"project";q=1;w=600'))
        self.assertEqual([self.submit("ann"), self.send(self.token("ann"))], [200, 200])
        self.assertEqual(self.flood(self.secret), 99)

    def test_without_shares_a_player_takes_everything(self) -> None:
        self.open_game("before", {"rate": RATE}, fair_shares=False)
        self.assertEqual((self.submit("vandal", 200), self.flood(self.token("vandal"))), (200, 98))
        self.assertEqual([self.submit("ann"), self.send(self.secret)], [429, 429])

    def test_a_classroom_signs_in_and_plays_during_floods(self) -> None:
        self.open_game("classroom", {"rate": RATE})
        self.assertEqual(self.flood(self.public), 99)
        admitted = [self.submit(f"fresh-{each}", 20, f"2001:db8:0:{each}::1") for each in range(10)].count(200)
        self.assertLessEqual(admitted, 6)
        for _ in range(30):
            self.assertEqual(self.send(self.public, "/v1/sessions", {}, "192.0.2.30"), 200)
            self.assertEqual(self.send(self.body["token"], UPDATE, score(self.body["user"]), "192.0.2.30"), 200)

    def test_light_readers_pass_when_scores_have_drained_the_pool(self) -> None:
        for name, settings in ("reserve", {}), ("reserve-own", {"user_rate": RATE}):
            self.open_game(name, {"rate": RATE}, **settings)
            self.assertEqual({self.submit(f"fresh-{each}", 3, f"198.51.100.{each}") for each in range(167)}, {200})
            self.assertIn(self.flood(self.token("vandal")), range(90, 100))
            self.assertEqual({self.send(self.token(f"pupil-{each}"), address="192.0.2.30") for each in range(30)}, {200})
            self.assertIn('"project";r=0;', self.headers["RateLimit"])

    def test_a_backlog_passes_during_a_flood_but_twenty_make_no_surge(self) -> None:
        self.open_game("backlog", {"rate": RATE})
        self.assertEqual({self.submit(f"fresh-{each}", 3, f"198.51.100.{each}") for each in range(60)}, {200})
        self.assertEqual([self.submit(f"back-{each}", 100, f"203.0.113.{each}") for each in range(20)], [200] + [429] * 19)
        self.assertIn("Retry-After", self.headers)
        self.assertEqual(self.submit("back-19", address="203.0.113.19"), 200)

    def test_the_networks_of_one_site_share_a_limit_of_new_guests(self) -> None:
        self.open_game("site", {"rate": RATE}, sessions={"guest_rate": RATE | {"burst": 1}})
        found = [self.send(self.public, "/v1/sessions", {}, f"2001:db8:{network}::1") for network in ("0:1", "0:1", "0:2", "0:3", "1:1")]
        self.assertEqual(found, [200, 429, 200, 429, 200])

    def test_others_cannot_use_up_a_players_export(self) -> None:
        def export(address: str) -> int:
            self.assertEqual(self.send(self.public, "/v1/sessions", {}, address), 200)
            return self.send(self.body["token"], f"/v1/users/{self.body['user']}/export", address=address)

        generous = RATE | {"burst": 1000}
        self.open_game("exports", {}, sessions={"guest_rate": generous, "account_rate": generous})
        self.assertIn(429, (export("192.0.2.1") for _ in range(200)))
        self.assertEqual([export(f"198.51.100.{each}") for each in range(3)], [200] * 3)

    def test_each_score_counts_on_every_route(self) -> None:
        self.open_game("routes", {"rate": RATE})
        scores = [score("ann")] * 10
        requests = [(UPDATE, {"updates": scores}), (UPDATE, {"user": None, "updates": scores}),
                    ("/v1/scores/atomic", {"updates": scores}), ("/v1/scores/bulk", "\n".join(map(json.dumps, scores)))]
        for count, (path, body) in enumerate(requests, 1):
            self.send(self.token("ann"), path, body)
            self.send(self.public)
            self.assertIn(f";r={99 - 11 * count};", self.headers["RateLimit"], path)

    def test_a_long_queue_fits_once_and_refusals_are_not_billed(self) -> None:
        self.open_game("queue", {"rate": RATE}, sessions={"guest_rate": RATE | {"burst": 1}})
        self.assertEqual([self.submit("ann", 1000), self.submit("ann", 1000)], [200, 429])
        self.assertEqual([self.send(self.public, "/v1/sessions", {}, "192.0.2.2") for _ in range(3)], [200, 429, 429])
        self.assertEqual(self.submit("bob", 20, "192.0.2.3"), 200)
        # Polls, to show that requests are counted unasked.
        eventually(lambda: self.requests() >= 1022)
        self.assertEqual(self.requests(), 1022)

    def requests(self) -> int:
        return int(self.node.administer(f"GET /projects/{self.project}/usage")["now"].get("requests", 0))

    def test_a_rate_per_player_still_applies(self) -> None:
        self.open_game("own", {"rate": RATE}, user_rate=RATE | {"burst": 3})
        self.assertEqual(self.flood(self.token("ann")), 3)
        self.assertIn('"user"', self.headers["RateLimit"])
        self.send(self.public)
        self.assertIn('"project";r=95;', self.headers["RateLimit"])

    def test_the_month_is_shared_and_follows_the_plan(self) -> None:
        self.open_game("month", {"requests_per_month": 5000})
        used = 1 + 50 * next(each for each in range(100) if self.submit("vandal", 50) != 200)
        self.assertIn(used, range(100, 502))
        self.assertIn('"user"', self.headers["RateLimit"])
        used += 50 * next(each for each in range(100) if self.submit(f"fresh-{each}", 50) != 200)
        self.assertIn('"address"', self.headers["RateLimit"])
        left = 4750 - used
        self.assertGreater(left, 250)
        for each, start in enumerate(range(0, left, 100)):
            self.assertEqual(self.submit(f"honest-{each}", min(100, left - start), f"198.51.100.{each}"), 200)
        self.assertEqual((self.submit("late", address="192.0.2.9"), self.body["code"]), (403, "plan_limit"))
        self.assertEqual(self.send(self.secret), 200)
        self.node.administer("PATCH /plans/month", {"quota": {"requests_per_month": 1_000_000}})
        eventually(lambda: self.submit("vandal") == 200)
