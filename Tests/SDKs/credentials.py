"""Tests that only some clients run. test_rules adds them, so that they share its compiled drivers."""

import base64

from player_tokens import SECRET
from results import Results
from sdk_driver import Driver


class ConcurrentSignIn(Results):
    def test_concurrent_sign_ins_create_one_guest(self) -> None:
        options = {"url": self.proxy.url, "store": str(self.folder / "store"), "publishable_key": self.make_key("publishable")}
        with Driver(self.client, options) as driver:
            first, second = driver.call("sign_in_twice")["users"]
        self.assertEqual(first, second)
        self.assertEqual([seen.body for seen in self.proxy.seen].count(b"{}"), 1)

    def test_a_client_follows_a_sign_in_by_another_client_of_its_store(self) -> None:
        self.create("race")
        options = {"url": self.proxy.url, "store": str(self.folder / "store"), "publishable_key": self.make_key("publishable")}
        with Driver(self.client, options) as first, Driver(self.client, options) as second:
            first.call("sign_in")
            second.call("sign_out")
            user = second.call("sign_in")["user"]
            first.call("enqueue")
            first.call("flush")
        self.assertEqual(self.scores("race"), {user: 1})


class TokenMaking(Results):
    def test_a_server_makes_a_token_for_one_user_and_leaderboard(self) -> None:
        self.create("race")
        self.create("best")
        self.start()
        made = self.check("player_token", {"user": "änn?>", "secret": base64.b64encode(SECRET.encode()).decode()})["token"]
        headers = {"Authorization": f"Bearer {made}"}
        statuses = [
            self.ask("POST", "/v1/scores/update", {"leaderboard": board, "user": user, "score": 1}, headers).get("status")
            for board, user in [("race", "änn?>"), ("race", "bob"), ("best", "änn?>")]]
        self.assertEqual(statuses, [None, 403, 403])


class InsecureHTTP(Results):
    def test_blocked_http_names_the_setting_and_loses_no_score(self) -> None:
        options = {"url": self.proxy.url, "store": str(self.folder / "store"), "key": self.key}
        with Driver(self.client, options, env=self.environment | {"UNITY_REFUSES_HTTP": "1"}) as driver:
            driver.call("enqueue", user="ann")
            self.assertIn("Allow downloads over HTTP", driver.call("flush")["error"])
            self.assertEqual(driver.call("enqueue", user="bob")["count"], 2)
