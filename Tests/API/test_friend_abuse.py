"""What a hostile player can do to others with follows, codes and the inbox."""

from concurrent.futures import ThreadPoolExecutor

from fixtures.players import PlayerTest, player
from guests import SIGN_IN, id_token
from laureld import Document
from waiting import eventually


class FriendAbuse(PlayerTest):
    def do(self, request: str, body: object = None, key: str | None = None) -> Document:
        method, path = request.split()
        answer = self.node.ask(method, f"/v1{path}", body, key=key)
        self.assertNotIn("code", answer, request)
        return answer

    def listed(self, user: str, kind: str) -> list[str]:
        return [each["user"] for each in self.do(f"GET /players/{user}/{kind}")["players"]]

    def sign_in(self, login: str | None = None) -> tuple[str, str]:
        self.configure(**SIGN_IN)
        body = {"id_token": id_token(login, "play")} if login else {}
        session = self.do("POST /sessions", body, self.node.make_key("play", "publishable"))
        return session["user"], session["token"]

    def test_a_self_erasure_keeps_blocks_and_reveals_no_id(self) -> None:
        (user, token), victims = self.sign_in("troll"), [f"v{number}" for number in range(300)]
        self.do(f"PUT /players/{user}", {"name": "Troll", "tag": "T", "anonymous": True})
        links = [f"fan/following/{user}", f"{user}/following/idol", f"{user}/blocked/foe", *(f"{each}/blocked/{user}" for each in victims)]
        with ThreadPoolExecutor(8) as pool:
            list(pool.map(self.do, [f"PUT /players/{link}" for link in links]))
        for is_orderly in (False, True):
            self.do(f"DELETE /users/{user}", key=token)
            self.assertEqual(self.listed("v0", "blocked"), [user])
            self.node.restart(orderly=is_orderly)
            _, token = self.sign_in("troll")
            eventually(lambda: all(self.listed(each, "blocked") == [user] for each in victims[::-10]))
            self.assertEqual(self.node.ask("PUT", f"/v1/players/{user}/following/v0", key=token).get("code"), "follow_refused")
            self.assertEqual([self.listed(user, kind) for kind in ("following", "followers", "blocked")], [[], [], []])
            self.assertEqual(self.do(f"GET /players/{user}"), {"user": user, "name": None, "anonymous": True})
            self.assertNotIn("troll", str(self.do("GET /players/v0/blocked", key=player("v0"))))
        self.do(f"DELETE /users/{user}")
        self.assertEqual((self.listed("v0", "blocked"), self.do(f"GET /players/{user}")), ([], {"user": user, "name": None}))

    def test_a_guest_who_cannot_return_leaves_lists_of_blocks(self) -> None:
        user, token = self.sign_in()
        self.do(f"PUT /players/ann/blocked/{user}")
        self.do(f"DELETE /users/{user}", key=token)
        self.assertEqual(self.listed("ann", "blocked"), [])

    def test_a_banned_player_does_not_use_up_a_code(self) -> None:
        code = self.do("POST /players/cora/friend-code")
        self.do("PUT /hidden/cheat")
        self.do("POST /players/cheat/friends", {"friend_code": code["friend_code"]}, player("cheat"))
        self.assertEqual((self.listed("cheat", "followers"), self.do("POST /players/cora/friend-code")), (["cora"], code))

    def test_a_long_list_shortens_the_pages_of_the_inbox(self) -> None:
        self.create("laps", dimensions=[{"name": "track", "of": "run"}])
        self.do("PUT /players/max/following", {"users": [f"f{number}" for number in range(500)]})
        for user, score in (("max", 1), ("f0", 2)):
            laps = [{"leaderboard": "laps", "user": user, "score": score, "dimensions": {"track": str(track)}} for track in range(60)]
            self.do("POST /scores/update", {"updates": laps})
        pages = [self.do("GET /players/max/inbox", key=player("max"))]
        while pages[-1]["next"]:
            pages.append(self.do(f"GET /players/max/inbox?cursor={pages[-1]['next']}", key=player("max")))
        self.assertEqual([len(page["overtaken"]) for page in pages], [15, 16, 16, 13])
