"""The inbox tells a player what became of their runs."""

from fixtures.players import PlayerTest, player
from laureld import Document
from restartable import BoardTest


class InboxRuns(PlayerTest, BoardTest):
    def begin(self, board: str) -> None:
        self.board = board
        self.create(board, now="2031-03-03T12:00:00Z", runs={"verify": {"by": "moderator", "wait_seconds": 3600}})

    def send(self, user: str, score: int) -> str:
        body = {"leaderboard": self.board, "user": user, "score": score}
        return str(self.node.ask("POST", "/v1/scores/update", body, key=player(user))["run"])

    def decide(self, run: str, verdict: str, **more: str) -> None:
        self.assertNotIn("code", self.node.ask("POST", f"/v1/leaderboards/{self.board}/runs/{run}/verdict", {"verdict": verdict, **more}))

    def inbox(self, user: str) -> Document:
        return self.node.ask("GET", f"/v1/players/{user}/inbox?leaderboard={self.board}", key=player(user))

    def mark(self, page: Document, user: str) -> None:
        self.assertNotIn("code", self.node.ask("POST", f"/v1/players/{user}/inbox/read", {"receipt": page["receipt"]}, key=player(user)))

    def news(self, user: str) -> list[tuple[str, str]]:
        self.mark(page := self.inbox(user), user)
        return [(run["id"], run["state"]) for run in page["runs"]]

    def test_each_verdict_is_news_once_even_without_an_entry(self) -> None:
        self.begin("told")
        first, second, third = (self.send("ann", score) for score in (5, 6, 7))
        self.assertEqual(self.news("ann"), [])
        self.decide(second, "reject", reason="Spliced")
        page = self.inbox("ann")
        self.assertEqual(page["runs"], [self.do(f"GET /runs/{second}", key=player("ann"))])
        self.assertEqual(self.news("bob"), [])
        # A receipt covers only what its page showed, and repeating it takes nothing back.
        self.decide(first, "accept")
        self.mark(page, "ann")
        self.assertEqual(self.news("ann"), [(first, "accepted")])
        self.mark(page, "ann")
        self.do("POST /clock", to="2031-03-03T14:00:00Z")
        self.node.catch_up("due_work")
        self.assertEqual(self.news("ann"), [(third, "expired")])
        self.assertEqual(self.inbox("ann"), {"overtaken": [], "rewards": [], "runs": [], "receipt": None, "next": None})

    def test_a_reopened_run_is_news_again(self) -> None:
        self.begin("reopened")
        run = self.send("ann", 5)
        for verdict, state in (("reject", "rejected"), ("reject", "rejected"), ("accept", "accepted")):
            self.do("POST /runs/reopen", {})
            self.assertEqual(self.inbox("ann")["runs"], [])
            self.decide(run, verdict)
            self.assertEqual(self.news("ann"), [(run, state)])

    def test_a_run_that_made_room_for_a_better_one_is_no_news(self) -> None:
        self.begin("crowded")
        runs = [self.send("ann", score) for score in range(1, 10)]
        self.assertEqual(self.do(f"GET /runs/{runs[0]}")["state"], "expired")
        self.assertEqual(self.news("ann"), [])

    def test_a_key_sees_runs_only_with_the_scope_admin(self) -> None:
        self.begin("guarded")
        self.decide(run := self.send("ann", 5), "reject")
        path = "/v1/players/ann/inbox?leaderboard=guarded"
        self.assertEqual([each["id"] for each in self.node.ask("GET", path)["runs"]], [run])
        page = self.node.ask("GET", path, key=self.node.make_key("play", "read"))
        self.assertEqual((page["runs"], page["receipt"]), ([], None))

    def test_a_friend_passes_when_their_run_is_accepted(self) -> None:
        self.begin("passed")
        self.node.ask("PUT", "/v1/players/eve/following", {"users": ["bob", "cid"]})
        self.play(leader=99, cid=12, eve=10)
        bobs, cids = self.send("bob", 20), self.send("cid", 30)
        self.mark(self.inbox("eve"), "eve")
        self.play(eve=15)
        self.node.ask("PUT", "/v1/players/eve/following/dan")
        for run in (bobs, cids):
            self.decide(run, "accept")
        self.assertCountEqual([each["rival"]["user"] for each in self.inbox("eve")["overtaken"]], ["bob", "cid"])
