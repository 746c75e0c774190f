"""Levels that a player makes up."""

from fixtures.display import BOARD, HARBOUR, DisplayTest
from fixtures.levels import TRACK, LevelTest
from player_tokens import SIGNING_KEYS, token


class LevelSelect(LevelTest):
    def test_a_ban_or_an_erasure_unlists_them(self) -> None:
        def seen(key: str) -> list[str]:
            pages = [self.do("GET /levels", key=key, limit=2, window="day")]
            while pages[-1]["next"]:
                self.assertEqual(len(pages[-1]["levels"]), 2)
                pages.append(self.do("GET /levels", key=key, limit=2, window="day", cursor=pages[-1]["next"]))
            return [level["value"] for page in pages for level in page["levels"]]

        self.node.administer("PATCH", "/projects/play/settings", {"player_tokens": SIGNING_KEYS})
        public, ann, eve = self.node.make_key("play", "publishable"), token("ann", project="play"), token("eve", project="play")
        self.start("invented", standings={"by": "sum"}, rewards=[{"name": "gold", "rank": 1, "dimension": "track"}])
        real = ["ice", "alps", "oval"]
        every = ["ice", *(f"{number:02}" for number in range(40)), "alps", "oval", "zzz"]
        self.do("PUT /levels/ice", {})
        self.laps(("ann", "alps", 5), ("ann", "oval", 5), *[("eve", level, 1) for level in every])
        self.next_day()
        self.node.catch_up("due_work")
        self.assertEqual(self.do("GET /result", window="day", season="2031-03-03", dimension="track:zzz")["state"], "settled")
        self.assertEqual(seen(public), every)
        self.do("PUT /hidden/eve")
        self.assertEqual([(row["user"], row["scores"]) for row in self.do("GET /top", standings="true")["entries"]], [("ann", [10, 2])])
        for _ in range(2):
            self.assertEqual([seen(key) for key in (public, ann, eve, self.node.key)], [real, real, every, every])
            self.node.restart(orderly=True)
        self.assertEqual(self.do("GET /levels", key=public)["total"], 3)
        self.do("DELETE /hidden/eve")
        self.assertEqual(seen(public), every)
        self.erase("eve")
        self.assertEqual(seen(public), real)


class PublicPicker(DisplayTest):
    def test_a_ban_or_a_list_of_values_unlists_them(self) -> None:
        self.do("POST", "/v1/leaderboards", HARBOUR | {"dimensions": [TRACK]})
        self.do("PATCH", "/admin/v1/projects/default/settings", {"public_boards": [{"slug": "all", "leaderboard": "harbour"}]})
        laps = [("ann", "alps"), ("rex", "zzz"), *[("eve", f"!spam{number}") for number in range(210)]]
        self.do("POST", "/v1/scores/update", {"updates": [
            {"leaderboard": "harbour", "user": user, "score": 5, "dimensions": {"track": track}} for user, track in laps]})
        client = self.connect()
        client.request("PUT", "/v1/hidden/eve", headers={"X-Api-Key": self.key})
        self.assertLess(client.getresponse().status, 300)
        self.await_words("/b/all", "Any track")
        self.assertIn("Any trackalpszzzShow", self.words("/b/all"))
        self.assertNotIn("spam", self.words("/b/all?level=track:!spam7"))
        self.do("PATCH", BOARD, {"dimensions": [TRACK | {"values": ["alps"]}]})
        self.await_words("/b/all", "Any trackalpsShow")
