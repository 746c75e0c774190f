"""Blocks end a player's tokens and streams, and moderators reach all guests from one source."""

import contextlib
import http.client
import json
import re
import shutil

from fixtures.players import PlayerTest, player
from guests import SIGN_IN, id_token
from laureld import PROGRAMS, Document
from processes import run
from visitors import Visitor
from waiting import PATIENCE, eventually

BLOCKED = "player_blocked"


class Blocks(PlayerTest):
    def setUp(self) -> None:
        super().setUp()
        self.configure(**SIGN_IN)
        self.key = self.node.make_key("play", "publishable")
        self.node.ask("POST", "/v1/leaderboards", {"id": "race"})
        for user in self.blocked():
            self.node.ask("DELETE", f"/v1/blocked/{user}")

    def connect(self, host: int = 1) -> http.client.HTTPConnection:
        connection = http.client.HTTPConnection("127.0.0.1", self.node.port, PATIENCE, (f"127.0.0.{host}", 0))
        return self.enterContext(contextlib.closing(connection))

    def get(self, path: str, key: str) -> http.client.HTTPResponse:
        (connection := self.connect()).request("GET", path, headers={"Authorization": f"Bearer {key}"} if key else {})
        return self.enterContext(connection.getresponse())

    def sign_in(self, host: int = 1, **proof: object) -> Document:
        headers = {"X-Api-Key": self.key, "Content-Type": "application/json"}
        (connection := self.connect(host)).request("POST", "/v1/sessions", json.dumps(proof), headers)
        return dict(json.load(connection.getresponse()))

    def link(self, guest: Document, login: str) -> str | None:
        return self.node.ask("POST", f"/v1/players/{guest['user']}/links", {"id_token": login}, key=guest["token"]).get("code")

    def block(self, user: str) -> None:
        self.assertEqual(self.node.ask("PUT", f"/v1/blocked/{user}"), {})

    def blocked(self) -> set[str]:
        return {each["user"] for each in self.node.ask("GET", "/v1/blocked")["blocks"]}

    def errors(self, user: str, *tokens: str) -> set[str | None]:
        score = {"leaderboard": "race", "user": user, "score": 1}
        return {answer.get("code") for key in tokens
                for answer in (self.node.on("race", "GET /top", key=key), self.node.ask("POST", "/v1/scores/update", score, key=key))}

    def guests(self, user: str) -> dict[str, bool]:
        return {each["user"]: each["blocked"] for each in self.node.ask("GET", f"/v1/players/{user}/source")["guests"]}

    def test_every_token_ticket_and_stream_ends(self) -> None:
        guest, login = self.sign_in(), id_token("kim", "play")
        self.link(guest, login)
        players = {"bob": [player("bob")], "_club:kim": [guest["token"], login, self.sign_in(id_token=login)["token"]]}
        for user, tokens in players.items():
            streams = [self.get("/v1/live?board=race", key) for key in tokens]
            ticket = self.node.ask("POST", "/v1/live/tickets", key=tokens[0])["ticket"]
            self.block(user)
            self.assertEqual((self.errors(user, *tokens), self.errors("ann", player("ann"))), ({BLOCKED}, {None}))
            self.assertEqual(self.get(f"/v1/live?board=race&ticket={ticket}", "").status, 403)
            self.assertTrue(all(b"entries" in stream.read() for stream in streams))
            self.node.ask("DELETE", f"/v1/blocked/{user}")
            self.assertEqual(self.errors(user, *tokens), {None})
        audit = self.node.laureld.administer("GET", "/audit?limit=1000")["items"]
        self.assertEqual([item["action"] for item in audit if item["target"] == "play/bob"], ["player.unblock", "player.block"])

    def test_there_is_no_way_out(self) -> None:
        guest, login = self.sign_in(), id_token("lee", "play")
        user, key = guest["user"], guest["token"]
        self.link(guest, login)
        code = self.node.ask("POST", f"/v1/players/{user}/transfer-codes", key=key)["code"]
        self.block(user)
        attempts = [self.sign_in(device_secret=guest["device_secret"]), self.sign_in(transfer_code=code), self.sign_in(id_token=login),
                    self.node.ask("DELETE", f"/v1/users/{user}", key=key)]
        self.assertEqual({self.link(guest, id_token("new", "play")), *(each["code"] for each in attempts)}, {BLOCKED})
        self.block("_club:unseen")
        self.assertEqual(self.link(self.sign_in(), id_token("unseen", "play")), "account_in_use")

    def test_a_block_reaches_the_login_of_a_guest_who_has_erased_themselves(self) -> None:
        guest, login = self.sign_in(), id_token("sam", "play")
        self.link(guest, login)
        self.node.ask("DELETE", f"/v1/users/{guest['user']}", key=guest["token"])
        self.block(guest["user"])
        self.assertEqual((self.errors("_club:sam", login), self.link(self.sign_in(), login)), ({BLOCKED}, "account_in_use"))
        self.node.ask("DELETE", "/v1/users/_club:sam")
        self.assertEqual((self.errors("_club:sam", login), self.blocked()), ({None}, {guest["user"]}))

    def test_refused_requests_use_no_rate(self) -> None:
        def remaining() -> int:
            return int(re.findall(r";r=(\d+)", self.get("/v1/leaderboards/race/top", self.key).headers["RateLimit"])[0])

        guest = self.sign_in()
        self.block(guest["user"])
        self.addCleanup(self.configure, rate=None, fair_shares=True)
        self.configure(rate={"requests": 20, "seconds": 86400, "burst": 20}, fair_shares=False)
        before = remaining()
        self.assertEqual(self.errors(guest["user"], guest["token"]), {BLOCKED})
        self.assertEqual(self.sign_in(device_secret=guest["device_secret"])["code"], BLOCKED)
        body = json.dumps({"device_secret": guest["device_secret"]}).encode()
        headers = {"X-Api-Key": self.key, "Content-Type": "application/json", "Content-Length": str(len(body)), "Expect": "100-continue"}
        (connection := self.connect()).request("POST", "/v1/sessions", headers=headers)
        self.assertIn(b" 100 ", connection.sock.recv(1024))
        connection.send(body)
        self.assertEqual(json.load(connection.getresponse())["code"], BLOCKED)
        self.assertEqual(remaining(), before - 1)

    def test_refused_renewals_count_for_their_address(self) -> None:
        guest = self.sign_in()
        self.block(guest["user"])
        self.assertEqual({self.sign_in(77, device_secret=guest["device_secret"])["code"] for _ in range(5)}, {BLOCKED})
        addresses = self.node.laureld.administer("GET", "/projects/play/protection")["addresses"]
        self.assertEqual([each["refused"] for each in addresses if each["address"] == "127.0.0.77"], [5])

    def test_refused_requests_are_not_billed(self) -> None:
        def billed() -> int:
            """A restart stores the counts."""
            self.node.restart(orderly=True)
            return int(self.node.laureld.administer("GET", "/projects/play/usage")["total"]["requests"])

        session = self.sign_in(id_token=(login := id_token("max", "play")))
        self.block(session["user"])
        before = billed()
        refusals = {self.sign_in(id_token=login)["code"], self.sign_in(device_secret=session["device_secret"])["code"]}
        self.assertEqual((refusals | self.errors(session["user"], session["token"]), self.blocked()), ({BLOCKED}, {session["user"]}))
        self.assertEqual(billed(), before + 1)

    def test_a_timed_block_ends_and_the_list_has_pages(self) -> None:
        for user in ("cid", "dan?seconds=3600", "eve", "eve?seconds=1"):
            self.block(user)
        eventually(lambda: self.errors("eve", player("eve")) == {None})
        first = self.node.ask("GET", "/v1/blocked?limit=1")
        blocks = first["blocks"] + self.node.ask("GET", f"/v1/blocked?cursor={first['next']}")["blocks"]
        self.assertEqual(sorted((each["user"], bool(each["until"])) for each in blocks), [("cid", False), ("dan", True)])
        self.assertEqual(self.errors("dan", player("dan")), {BLOCKED})
        self.assertEqual(self.node.ask("PUT", "/v1/blocked/eve?seconds=0")["code"], "invalid_parameter")

    def test_unlinking_ends_only_the_tokens_and_streams_of_that_login(self) -> None:
        guest, logins = self.sign_in(), [id_token(name, "play") for name in ("thief", "owner")]
        for login in logins:
            self.link(guest, login)
        thief, owner = (self.sign_in(id_token=login)["token"] for login in logins)
        streams = [self.get("/v1/live?board=race", key) for key in (thief, logins[0])]
        self.node.ask("DELETE", "/v1/users/_club:thief")
        self.assertEqual(self.errors(guest["user"], thief), {"invalid_api_key"})
        self.assertEqual(self.errors(guest["user"], owner, guest["token"]), {None})
        self.assertTrue(all(b"entries" in stream.read() for stream in streams))
        self.link(guest, logins[0])
        self.assertEqual(self.errors(guest["user"], self.sign_in(id_token=logins[0])["token"]), {None})

    def test_a_moderator_acts_on_all_guests_of_a_source(self) -> None:
        *users, other = (self.sign_in(host)["user"] for host in (2, 2, 2, 3))
        self.assertEqual((set(self.guests(users[0])), self.guests(other), self.guests("ann")), (set(users), {other: False}, {}))
        for action, hidden, blocked in [("hide", users, []), ("block", users, users), ("show", [], users), ("unblock", [], [])]:
            self.assertCountEqual(self.node.ask("POST", f"/v1/players/{users[1]}/source", {"action": action})["users"], users)
            self.assertEqual((self.node.ask("GET", "/v1/hidden")["users"], self.blocked()), (sorted(hidden), set(blocked)))
        self.block(users[0])
        self.node.ask("POST", f"/v1/players/{users[0]}/source", {"action": "block", "seconds": 3600})
        self.assertEqual({each["user"] for each in self.node.ask("GET", "/v1/blocked")["blocks"] if each["until"]}, set(users[1:]))
        mistakes = [("ann", {"action": "hide"}), (other, {"action": "ban"}), (other, {"action": "hide", "seconds": 5})]
        self.assertEqual([self.node.ask("POST", f"/v1/players/{user}/source", body)["code"] for user, body in mistakes],
                         ["unknown_user", "invalid_value", "invalid_value"])

    def test_the_dashboard_has_each_action(self) -> None:
        users, visitor = [self.sign_in(4)["user"] for _ in range(2)], Visitor(self.node.laureld.port("admin"))
        visitor.post("/sign-in", token=self.node.laureld.secret("operator.key"))
        self.assertIn("Block all 2 guests?", visitor.get(f"/p/play/player?user={users[0]}").text)
        for action, blocked in [("block", users[:1]), ("source", users), ("unblock", users[1:])]:
            visitor.post("/p/play/player", do=action, user=users[0], all="block", seconds="3600")
            self.assertEqual(self.blocked(), set(blocked))
        self.assertIn("Blocked until", visitor.get(f"/p/play/player?user={users[1]}").text)
        self.assertIn(users[1][-12:], visitor.get("/p/play/blocked").text)

    def test_blocks_and_sources_are_backed_up_exported_and_erased(self) -> None:
        node, guest, other = self.node, self.sign_in(5), self.sign_in(5)
        user = guest["user"]
        self.block(user)
        node.restart(orderly=False)
        run(PROGRAMS / "laurel", "backup", "saved", "--admin", node.admin, cwd=node.folder)
        node.running.close()
        (node.folder / "laurel-data").rename(node.folder / "lost")
        run(PROGRAMS / "laurel", "restore", "saved", "--to-directory=laurel-data", cwd=node.folder)
        shutil.copy(node.folder / "lost/pepper", node.folder / "laurel-data")
        node.start()
        self.assertEqual((self.errors(user, guest["token"]), self.guests(user)), ({BLOCKED}, {user: True, other["user"]: False}))
        export = node.ask("GET", f"/v1/users/{user}/export")
        self.assertEqual((export["block"]["until"], set(export["source"])), (None, {"hash", "since", "until"}))
        node.ask("DELETE", f"/v1/users/{other['user']}", key=other["token"])
        self.assertEqual(self.guests(user), {user: True})
        node.ask("DELETE", f"/v1/users/{user}")
        self.assertEqual((self.guests(user), self.blocked()), ({}, set()))
