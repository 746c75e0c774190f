"""An erasure stops the player's writes first, and finishes without its client."""

import contextlib
import http.client
import json
from concurrent.futures import ThreadPoolExecutor

from fixtures.guest_sessions import UPDATE, WEEKLY, GuestTest, post
from guests import SIGN_IN, id_token
from waiting import PATIENCE, eventually


class Fences(GuestTest):
    def setUp(self):
        self.configure(**SIGN_IN, names={"from_metadata": True})
        self.key = self.node.make_key("play", "publishable")

    def assert_gone(self, user, board):
        self.assertNotIn(user, self.scores(board))
        self.assertIsNone(self.node.ask("GET", f"/v1/players/{user}")["name"])

    def test_concurrent_scores_and_names_do_not_survive(self):
        for board in ("busy", "other"):
            self.create(board)

        def write(guest, path):
            for score in range(100_000):
                one = {"leaderboard": "busy", "user": guest["user"], "score": score, "metadata": {"name": f"Eve {score}"}}
                body = one if path == "update" else {"updates": [one, one | {"leaderboard": "other"}]}
                if (status := self.own(guest, f"POST /scores/{path}", body).get("status")) not in (None, 503):
                    return status
            return None

        for turn in range(4):
            guest = self.sign_in()
            with ThreadPoolExecutor() as pool:
                writers = [pool.submit(write, guest, path) for path in ("update", "update", "atomic")]
                eventually(lambda guest=guest: guest["user"] in self.scores("other"))
                erased = self.node.ask("DELETE", f"/v1/users/{guest['user']}", key=guest["token"] if turn % 2 else None)
            self.assertEqual((erased, [writer.result() for writer in writers]), ({"leaderboards": 2, "next": None}, [401] * 3))
            for board in ("busy", "other"):
                self.assert_gone(guest["user"], board)

    def test_a_body_that_ends_after_the_erasure_is_refused(self):
        self.create("slow")
        guest = self.sign_in()
        self.link(guest, "slow")
        score = {"leaderboard": "slow", "user": guest["user"], "score": 1}
        requests = [("POST", UPDATE, "json", score), ("POST", "/v1/scores/bulk", "x-ndjson", score),
                    ("POST", "/v1/scores/atomic", "json", {"updates": [score]}),
                    ("PUT", f"/v1/players/{guest['user']}", "json", {"name": "Eve"})]
        begun = []
        for token, status in [(guest["token"], 401), (id_token("slow", "play"), 503)]:
            for method, path, kind, body in requests:
                client = self.enterContext(contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.node.port, timeout=PATIENCE)))
                client.request(method, path, headers={"Authorization": f"Bearer {token}", "Laurel-Project": "play",
                                                      "Content-Type": f"application/{kind}", "Transfer-Encoding": "chunked"})
                text = json.dumps(body).encode()
                client.send(b"%x\r\n%s\r\n" % (len(text), text))
                begun.append((client, status))
        self.assertTrue(self.play(guest, "slow")["accepted"])
        self.node.ask("DELETE", f"/v1/users/{guest['user']}")
        for client, status in begun:
            client.send(b"0\r\n\r\n")
            answer = json.load(client.getresponse())
            # A login that was admitted only after the erasure is another player.
            self.assertTrue(answer.get("status") == status or "foreign_user" in str(answer), answer)
        self.assert_gone(guest["user"], "slow")

    def test_a_server_and_a_new_session_use_the_id_at_once(self):
        self.create("again")
        session = self.log_in("again")
        self.assertIsNone(self.own(session, "DELETE /users/{}")["next"])
        self.assertTrue(self.submit("again", session["user"], 1)["accepted"])
        session = self.log_in("again")
        self.assertTrue(self.play(session, "again", 2)["accepted"])
        self.assertEqual(self.own(session, "PUT /players/{}", {"name": "Ann"})["name"], "Ann")

    def test_pages_keep_the_fence_and_a_node_finishes_them_after_a_crash(self):
        self.create("a", **WEEKLY, dimensions=["clan"], groups=[{"dimension": "clan"}])
        self.create("cup", **WEEKLY, tournament={"window": "week"})
        for number in range(5000):
            self.create(f"m{number}")
        self.create("z")
        for user in ("eve", "kim"):
            for board in "az":
                self.submit(board, user, 1)
        cursors = {user: self.node.ask("DELETE", f"/v1/users/{user}")["next"] for user in ("eve", "kim")}

        score = {"leaderboard": "a", "user": "kim", "score": 1}
        answers = [self.submit("a", "kim", 1), self.submit("a", "kim", 1, attachment="AAAA"),
                   self.node.ask("POST", "/v1/scores/atomic", {"updates": [score]}),
                   self.node.ask("PUT", "/v1/players/kim", {"name": "Kim"}),
                   self.node.on("cup", "PUT /tournament/players/kim"), self.node.on("a", "PUT /memberships/kim", group="red"),
                   self.node.on("a", "POST /rewards/kim/claim", window="week", season="2031-W10")]
        self.assertEqual([answer.get("code") for answer in answers], ["unavailable"] * 7)
        upload = post(self.node.port, "/v1/scores/bulk", self.node.key, score, {"Content-Type": "application/x-ndjson"})
        self.assertEqual([error["code"] for error in upload["errors"]], ["unknown_user"])
        self.assertTrue(self.submit("a", "bob", 1)["accepted"])

        # The fences are lost, so both erasures must return to the first leaderboard.
        self.node.restart(orderly=False)
        for user in cursors:
            self.submit("a", user, 2)
        while cursor := cursors["kim"]:
            cursors["kim"] = self.node.ask("DELETE", f"/v1/users/kim?cursor={cursor}")["next"]
        self.assert_gone("kim", "a")
        self.assertTrue(self.submit("z", "kim", 3)["accepted"])
        eventually(lambda: self.scores("z") == {"kim": 3})
        self.assertEqual(self.scores("a"), {"bob": 1})
        self.assertIsNone(self.node.ask("DELETE", f"/v1/users/eve?cursor={cursors['eve']}")["next"])
        self.assertTrue(self.submit("a", "eve", 1)["accepted"])
