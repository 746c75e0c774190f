"""Guests sign in, link, move and erase themselves, and gain nothing by a modified client."""

import json
import os
import re
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from unittest import mock

from fixtures.guest_sessions import SUM, UPDATE, WEEKLY, GuestTest, post
from fixtures.players import PlayerTest, player
from guests import SIGN_IN, id_token
from laureld import PROGRAMS, Document
from processes import run
from waiting import eventually


class Guests(GuestTest):
    @classmethod
    def setUpClass(cls) -> None:
        cls.enterClassContext(mock.patch.dict(os.environ, LAUREL_TRUSTED_PROXIES="127.0.0.1"))
        super().setUpClass()

    def setUp(self) -> None:
        super().setUp()
        self.configure(**SIGN_IN)
        self.key = self.node.make_key("play", "publishable")

    def test_no_changed_or_misplaced_credential_is_accepted(self) -> None:
        guest = self.sign_in()
        secret, token = guest["device_secret"], guest["token"]

        def changed(text: str) -> list[str]:
            return [text[:index] + "AB"[text[index] == "A"] + text[index + 1:] for index in range(0, len(text), 3)] + [text[:-1], text[:12]]

        for wrong in [*changed(secret), token, token.replace("session.", "device_"), ""]:
            self.assertEqual(self.sign_in(device_secret=wrong).get("code"), "invalid_device_secret")
        for wrong in [*changed(token), secret, secret.replace("device_", "session.")]:
            self.assertEqual(self.node.ask("GET", "/v1/leaderboards", key=wrong)["status"], 401)
        self.assertEqual(self.sign_in(user="ann")["code"], "unknown_field")
        self.assertEqual(self.sign_in(device_secret=secret, transfer_code="a")["code"], "invalid_value")
        self.assertEqual(self.sign_in(id_token=player("ann"))["code"], "login_refused")
        self.assertEqual(self.sign_in(device_secret=secret, id_token=None)["user"], guest["user"])
        self.key = self.node.make_key("default", "publishable")
        self.assertEqual(self.sign_in(device_secret=secret)["code"], "invalid_device_secret")

    def test_a_token_has_its_keys_leaderboards_and_ends_with_it(self) -> None:
        administer = self.node.administer
        self.create("open")
        made = administer("POST", "/projects/play/keys", {"name": "few", "scopes": ["publishable"], "leaderboards": ["open"]})
        self.key = made["key"]
        guest = self.sign_in()
        self.assertEqual([self.play(guest, board).get("code") for board in ("open", "other")], [None, "foreign_leaderboard"])
        for scopes in (["write"], ["publishable", "write"]):
            self.assertRaisesRegex(AssertionError, "publishable", administer, "PATCH", f"/keys/{made['id']}", {"scopes": scopes})
        self.key = administer("POST", f"/keys/{made['id']}/rotate", {"overlap_seconds": 0})["key"]
        self.assertRegex(self.key, "^lrl_publ_")
        self.assertEqual(self.play(guest, "open")["code"], "invalid_api_key")
        self.configure(sessions={"guests": False, "token_seconds": 1})
        self.assertEqual(self.sign_in()["code"], "guests_disabled")
        renewed = self.sign_in(device_secret=guest["device_secret"])
        eventually(lambda: self.own(renewed, "GET /leaderboards").get("code") == "invalid_api_key")

    def test_a_publishable_key_sees_no_hidden_player(self) -> None:
        self.create("public")
        for user in ("ann", "bob"):
            self.submit("public", user, 1)
        self.node.on("public", "PUT /hidden/bob")
        for path in ("/rank/{}", "/around/{}", "/top?user={}", "/tiers?ranks=1&user={}", "/entries/{}/attachment"):
            shown, hidden, unknown = (
                self.node.ask("GET", "/v1/leaderboards/public" + path.format(user), key=self.key) | {"position": 0, "request_id": 0}
                for user in ("ann", "bob", "nobody"))
            self.assertEqual(hidden, unknown)
            self.assertNotEqual(shown, unknown)

    def test_guests_and_guesses_are_limited_by_network(self) -> None:
        rate = {"requests": 1, "seconds": 3600, "burst": 1}
        self.configure(sessions={"guest_rate": rate, "account_rate": rate})
        addresses = ["2001:db8::1", "2001:db8::2", "2001:db8:0:1::1", "192.0.2.1", "192.0.2.9, 192.0.2.1"]
        for body, status in [({}, None), ({"transfer_code": "0000-0000-0000"}, 401)]:
            found = [post(self.node.port, "/v1/sessions", self.key, body, {"X-Forwarded-For": each}).get("status") for each in addresses]
            self.assertEqual(found, [status, 429, status, status, 429])

    def test_one_of_many_devices_redeems_a_code_and_one_of_many_guests_links(self) -> None:
        guests = [self.sign_in() for _ in range(6)]
        self.own(guests[0], "PUT /players/{}", {"name": "Mona"})
        code = self.own(guests[0], "POST /players/{}/transfer-codes")["code"].lower().replace("-", " ").replace("0", "o")
        with ThreadPoolExecutor(6) as pool:
            moved = [each for each in pool.map(lambda _: self.sign_in(transfer_code=code), guests) if "user" in each]
            linked = [each["user"] for each in pool.map(lambda guest: self.link(guest, "raced"), guests) if "user" in each]
        self.assertEqual([(each["user"], each["name"]) for each in moved], [(guests[0]["user"], "Mona")])
        self.assertEqual(linked, [self.log_in("raced")["user"]])

    def test_an_account_is_one_player_however_its_token_arrives(self) -> None:
        self.create("linked", columns=SUM)
        guest, direct = self.sign_in(), {"user": "_club:kim", "token": id_token("kim", "play")}
        self.assertIn("entries", self.own(direct, "GET /leaderboards/linked/top"))
        self.assertEqual(self.link(guest, "kim"), {"user": guest["user"], "account": "_club:kim"})
        sessions = [guest, direct, direct | {"user": guest["user"]}, self.log_in("kim")]
        self.assertEqual([self.play(each, "linked")["score"] for each in sessions], [1, 2, 3, 4])
        self.play({"user": "_club:lee", "token": id_token("lee", "play")}, "linked")
        self.node.ask("PUT", "/v1/hidden/_club:mal")
        self.assertEqual({self.link(guest, subject)["code"] for subject in ("lee", "mal")}, {"account_in_use"})
        self.assertEqual([self.link(guest, f"more{index}").get("code") for index in range(8)], [None] * 7 + ["limit_reached"])
        self.node.ask("DELETE", "/v1/users/_club:kim")
        self.assertNotIn("_club:kim", self.own(guest, "GET /users/{}/export")["accounts"])
        login = self.log_in("kim")
        self.assertEqual(login["user"], "_club:kim")
        self.configure(issuers=None)
        self.assertEqual(self.sign_in(device_secret=login["device_secret"])["code"], "login_refused")

    def test_self_service_neither_shows_nor_sheds_a_ban(self) -> None:
        for board in ("banned", "unplayed", "trashed"):
            self.create(board)
        self.node.on("banned", "PUT /rules", {"rules": [{"rule": "beyond", "score": 100, "then": "hide"}]})
        sessions = {kind: self.sign_in() for kind in ("honest", "project", "board", "review")}
        self.node.ask("PUT", f"/v1/hidden/{sessions['project']['user']}")
        for board in ("banned", "unplayed", "trashed"):
            self.node.on(board, f"PUT /hidden/{sessions['board']['user']}")
        self.node.on("trashed", "DELETE")
        for kind, session in sessions.items():
            self.link(session, kind)
            self.play(session, "banned", 999 if kind == "review" else 5)
        self.node.catch_up("feed")
        self.assertEqual(len(self.events("leaderboard=banned&type=score.changed")), 4)
        for kind, session in sessions.items():
            export = self.own(session, "GET /users/{}/export")
            self.assertEqual(re.findall(r'"(?:hidden|banned)": true', json.dumps(export)), [])
            self.assertEqual([board["id"] for board in export["leaderboards"] + export.get("deleted_leaderboards", [])], ["banned"])
            self.assertEqual(([event["type"] for event in export["events"]], export["reviews"]), (["score.changed"], []))
            self.assertEqual(self.own(session, "DELETE /users/{}?cursor=x")["code"], "invalid_cursor")
            self.assertEqual(self.own(session, "DELETE /users/{}"), {"leaderboards": 1, "next": None})
            self.assertEqual(self.own(session, "GET /leaderboards")["code"], "invalid_api_key", kind)
        self.node.catch_up("feed")
        self.assertEqual(self.events("leaderboard=banned&type=score.changed"), [])
        for orderly in (False, True):
            self.node.restart(orderly=orderly)
            for kind, session in sessions.items():
                self.assertEqual(self.play(session, "banned")["code"], "invalid_api_key")
                self.assertEqual(self.play(self.log_in(kind), "banned")["score"], 1)
            self.assertEqual(list(self.scores("banned")), [sessions["honest"]["user"]])
        self.node.on("trashed", "POST /undelete")
        self.assertEqual(self.node.on("trashed", "GET /hidden")["users"], [sessions["board"]["user"]])

    def test_self_erasure_frees_no_prize_and_no_attempt(self) -> None:
        self.create("cup", **WEEKLY, tournament={"attempts": 1}, rewards=[{"name": "gold", "rank": 1}])
        winner, second = self.log_in("winner"), self.sign_in()
        self.play(winner, "cup", 9)
        self.play(second, "cup", 5)
        self.node.on("cup", "POST /clock", seconds=7 * 86400)
        claim = "POST /leaderboards/cup/rewards/{}/claim?window=week&season=2031-W10"
        self.assertEqual(self.own(winner, claim)["reward"], "gold")
        self.play(winner, "cup")
        self.own(winner, "DELETE /users/{}")
        winner = self.log_in("winner")
        self.assertEqual([self.own(each, claim)["code"] for each in (winner, second)], ["no_reward"] * 2)
        self.assertEqual(self.play(winner, "cup")["code"], "no_attempts_left")

    def test_self_erasure_lets_no_struck_score_back_in(self) -> None:
        self.create("struck")
        session = self.log_in("struck")
        user = session["user"]
        score = {"leaderboard": "struck", "user": user, "score": 999, "at": f"{datetime.now(UTC):%FT%TZ}"}
        self.own(session, "POST /scores/update", score)
        self.node.catch_up("feed")
        [sent] = self.node.on("struck", f"GET /scores/{user}")["scores"]
        self.assertNotIn("code", self.node.on("struck", f"PUT /strikes/{sent['id']}"))
        self.own(session, "DELETE /users/{}")
        self.node.restart(orderly=False)
        self.assertEqual(self.own(self.log_in("struck"), "POST /scores/update", score).get("code"), "score_struck")
        self.node.ask("DELETE", f"/v1/users/{user}")
        self.assertEqual(self.node.ask("POST", UPDATE, score)["score"], 999)

    def test_a_guest_cannot_use_up_a_servers_idempotency_key(self) -> None:
        self.create("matches")
        guest = self.sign_in()
        for user, key in [(guest["user"], guest["token"]), ("ann", None)]:
            self.node.ask("POST", UPDATE, {"leaderboard": "matches", "user": user, "score": 1}, key=key, once="match-1")
        self.assertEqual(len(self.scores("matches")), 2)

    def test_mistakes_of_a_client_are_explained(self) -> None:
        self.assertEqual([self.sign_in(**{name: None}).get("code") for name in ("id_token", "device_secret")], ["wrong_type", None])
        for key in (self.key, "lrl_session.old"):
            self.assertIn("Sign in", self.play({"user": "ann", "token": key}, "any")["detail"])

    def test_moderators_reach_a_guest_through_their_account(self) -> None:
        self.create("reached")
        guest = self.sign_in()
        self.link(guest, "pat")
        self.own(guest, "DELETE /users/{}")
        again = self.log_in("pat")
        self.assertEqual(self.own(again, "GET /users/{}/export").get("accounts"), ["_club:pat"])
        self.assertEqual(self.node.ask("GET", "/v1/users/_club:pat/export").get("linked_to"), guest["user"])
        self.play(again, "reached")
        for method, count in [("PUT", 0), ("DELETE", 1)]:
            self.node.ask(method, "/v1/hidden/_club:pat")
            self.assertEqual(len(self.scores("reached")), count)
        self.assertIn("token", self.sign_in(device_secret=again["device_secret"]))
        self.node.ask("DELETE", "/v1/users/_club:pat")
        self.assertEqual(self.sign_in(device_secret=again["device_secret"]).get("code"), "login_refused")

    def test_one_player_cannot_keep_exporting(self) -> None:
        guest = self.sign_in()
        self.assertEqual([self.own(guest, "GET /users/{}/export").get("code") for _ in range(6)], [None] * 5 + ["rate_limited"])


class Restores(PlayerTest):
    def test_guests_survive_a_restore_without_the_pepper(self) -> None:
        node = self.node
        key = node.make_key("play", "publishable")
        kept, erased = (node.ask("POST", "/v1/sessions", {}, key=key) for _ in range(2))
        node.ask("DELETE", f"/v1/users/{erased['user']}")
        run(PROGRAMS / "laurel", "backup", "saved", "--admin", node.admin, cwd=node.folder)
        later = node.ask("POST", "/v1/sessions", {}, key=key)
        node.running.close()
        (node.folder / "laurel-data").rename(node.folder / "lost")
        run(PROGRAMS / "laurel", "restore", "saved", "--to-directory=laurel-data", cwd=node.folder)
        node.start()
        self.assertEqual(node.ask("GET", "/v1/leaderboards")["code"], "invalid_api_key")
        renewed = [node.ask("POST", "/v1/sessions", {"device_secret": each["device_secret"]}, key=key) for each in (kept, erased, later)]
        self.assertEqual([each.get("user") for each in renewed], [kept["user"], None, later["user"]])


class Devices(PlayerTest):
    def send(self, board: str, user: str, once: str | None = None, **more: object) -> Document:
        return self.node.ask("POST", UPDATE, {"leaderboard": board, "user": user, "score": 1, **more}, key=player(user), once=once)

    def test_each_player_has_their_own_idempotency_keys(self) -> None:
        self.create("keys", columns=SUM)
        for _ in range(2):
            for user in ("ann", "bob"):
                score = {"leaderboard": "keys", "user": user, "score": 1}
                self.send("keys", user, "k")
                self.node.ask("POST", "/v1/scores/atomic", {"updates": [score]}, key=player(user), once="k")
                # Enough to reach the archive on disk.
                self.node.ask("POST", UPDATE, {"updates": [score] * 1000}, key=player(user), once="many")
                post(self.node.port, "/v1/scores/bulk", player(user), score,
                     {"Content-Type": "application/x-ndjson", "Idempotency-Key": "k"})
            # The server resends a score of its player.
            self.assertTrue(self.node.ask("POST", UPDATE, score | {"user": "ann"}, once="k")["replayed"])
            self.assertEqual(self.scores("keys"), {"ann": 1003, "bob": 1003})
            self.node.restart(orderly=True)
        retried = self.node.ask("POST", UPDATE, {"updates": [score] * 1000}, key=player("bob"), once="many")
        self.assertEqual({result.get("replayed") for result in retried["results"]}, {True})
        self.assertEqual(self.send("keys", "ann", "k", score=2)["code"], "idempotency_key_reused")
        readers = [(player("ann"), None), (None, "ann"), (None, None), (player("eve"), None), (player("eve"), "ann")]
        receipts = [self.node.on("keys", "GET /receipts/k", key=key, user=user) for key, user in readers]
        self.assertEqual([each.get("code") or each["score"] for each in receipts], [1, 1, 1, "unknown_receipt", "foreign_user"])

    def test_every_byte_of_a_tokens_signature_counts(self) -> None:
        token = player("ann")
        changed = [token[:index] + "AB"[token[index] == "A"] + token[index + 1:] for index in range(len(token) - 43, len(token) - 1)]
        self.assertEqual({self.node.ask("GET", "/v1/leaderboards", key=each).get("status") for each in changed}, {401})

    def test_the_list_counts_a_hidden_player_for_themselves(self) -> None:
        self.create("a")
        self.submit("a", "bob", 1)
        self.node.on("a", "PUT /hidden/bob")
        lists = [self.node.ask("GET", "/v1/leaderboards", key=player(user))["leaderboards"] for user in ("bob", "ann")]
        self.assertEqual([each[0]["entry_count"] for each in lists], [1, 0])

    def test_an_age_counts_back_from_the_leaderboards_clock_and_may_grow(self) -> None:
        self.create("aged", **WEEKLY, columns=SUM)
        self.assertEqual([self.send("aged", "ann", "lap", age_ms=age).get("replayed") for age in (3_600_000, 7_200_000)], [None, True])
        self.send("aged", "bob", age_ms=1e30)
        times = [self.node.on("aged", f"GET /rank/{user}")["updated_at"][:13] for user in ("ann", "bob")]
        self.assertEqual(times, ["2031-03-05T11", "2031-02-26T12"])
        self.assertEqual(self.scores("aged", window="week"), {"ann": 1})
        for wrong in ({"age_ms": -1}, {"age_ms": "1"}, {"age_ms": 1, "at": WEEKLY["now"]}):
            self.assertEqual(self.send("aged", "ann", None, **wrong)["errors"][0]["field"], "age_ms")
