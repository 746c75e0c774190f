"""Rankings among friends and in circles, and the inbox."""

import json
import random
import urllib.request
from collections.abc import Iterator
from typing import Any
from urllib.parse import quote

from fixtures.players import PlayerTest, player
from laureld import Document
from restartable import BoardTest
from waiting import PATIENCE, eventually

LEVELS: Document = {"now": "2031-03-03T12:00:00Z", "windows": [{"name": "day", "every": "day"}],
                    "dimensions": [{"name": "track", "of": "run"}]}


class Rivals(PlayerTest, BoardTest):
    def begin(self, board: str, **definition: object) -> None:
        """Ann follows Bob and Cid."""
        self.board = board
        self.create(board, **definition)
        self.follow("bob", "cid")

    def follow(self, *users: str) -> None:
        self.assertEqual(self.node.ask("PUT", "/v1/players/ann/following", {"users": users}), {"skipped": []})

    def open(self, path: str, key: str) -> Any:
        request = urllib.request.Request(f"http://127.0.0.1:{self.node.port}{path}", headers={"Authorization": f"Bearer {key}"})
        return self.enterContext(urllib.request.urlopen(request, timeout=PATIENCE))

    def watch(self, query: str, key: str) -> Iterator[Document]:
        lines = self.open(f"/v1/live?subscription={quote(f'board={self.board}&{query}')}", key)
        return (json.loads(line[6:]) for line in lines if line.startswith(b"data: "))

    def friends(self, **query: Any) -> list[tuple[str, int, int]]:
        entries = self.do("GET /friends/ann", key=player("ann"), **query)["entries"]
        # This parameter takes the general path.
        self.assertEqual(self.do("GET /friends/ann", key=player("ann"), relaxed="false", **query)["entries"], entries)
        return [(each["user"], each["relative_rank"], each["rank"]) for each in entries]

    def inbox(self, user: str = "ann") -> Document:
        return self.node.ask("GET", f"/v1/players/{user}/inbox?leaderboard={self.board}", key=player(user))

    def mark(self, page: Document, user: str = "ann", key: str = "") -> str | None:
        return self.node.ask("POST", f"/v1/players/{user}/inbox/read", {"receipt": page["receipt"]}, key=key or player(user)).get("code")

    def news(self, user: str = "ann") -> list[str]:
        """Marks it as read. A record ends in an exclamation mark."""
        page = self.inbox(user)
        self.assertIsNone(self.mark(page, user))
        return [each["rival"]["user"] + "!" * each["record"] for each in page["overtaken"]]

    def pages(self, user: str, key: str) -> list[Document]:
        pages = [self.node.ask("GET", f"/v1/players/{user}/inbox", key=key)]
        while pages[-1]["next"]:
            pages.append(self.node.ask("GET", f"/v1/players/{user}/inbox?cursor={pages[-1]['next']}", key=key))
        return pages

    def test_a_ranking_has_names_ghosts_levels_seasons_and_pages(self) -> None:
        self.begin("ranked", **LEVELS, tie="shared_dense", standings={"dimension": "track", "by": "points", "points": [9, 5, 1]})
        self.node.ask("PUT", "/v1/players/bob", {"name": "Bobby"})
        for user, score, track in (("zoe", 9, "alps"), ("bob", 7, "alps"), ("cid", 7, "bay"), ("ann", 3, "alps")):
            self.submit("ranked", user, score, dimensions={"track": track}, attachment="Z2hvc3Q=")
        self.assertCountEqual(self.friends(), [("bob", 1, 2), ("cid", 1, 2), ("ann", 3, 3)])
        self.assertEqual(self.friends(standings="true"), [("cid", 1, 1), ("bob", 2, 3), ("ann", 3, 4)])
        page = self.do("GET /friends/ann", dimension="track:alps", window="day", limit=1)
        self.assertEqual([(each["name"], each["attachment_bytes"]) for each in page["entries"]], [("Bobby", 5)])
        self.assertEqual((page["total"], page["me"]["relative_rank"]), (2, 2))
        self.next_day()
        self.assertEqual(self.friends(dimension="track:alps", window="day", cursor=page["next"]), [("ann", 2, 3)])
        self.assertEqual(self.friends(window="day") + self.friends(from_rank=9), [])

    def test_tied_friends_are_in_the_order_of_the_whole_ranking(self) -> None:
        self.begin("tied", tie="shared_with_gap")
        for year, user in enumerate(("cid", "ann", "bob"), 2020):
            self.submit("tied", user, 5, at=f"{year}-01-01T00:00:00Z")
        self.assertEqual(self.friends(), [("cid", 1, 1), ("ann", 1, 1), ("bob", 1, 1)])

    def test_500_friends_in_a_large_ranking(self) -> None:
        self.begin("large", **LEVELS)
        for first in range(0, 4200, 600):
            updates = [{"leaderboard": "large", "user": f"p{rank}", "score": -rank} for rank in range(first + 1, first + 601)]
            self.node.ask("POST", "/v1/scores/update", {"updates": updates})
        ranks = sorted(random.Random(1).sample(range(1, 4300), 500))
        self.follow(*(f"p{rank}" for rank in ranks))
        expected = [(f"p{rank}", place, rank) for place, rank in enumerate(ranks, 1) if rank <= 4200]
        self.assertEqual([self.friends(), self.friends(window="day")], [expected] * 2)
        self.play(ann=-9999)
        self.assertEqual(self.news(), [])
        self.node.restart(orderly=True)
        self.assertIsNone(self.inbox()["receipt"])

    def test_hidden_and_anonymous_players_are_left_out(self) -> None:
        self.begin("hidden")
        self.follow("bob", "cid", "shy")
        self.node.ask("PUT", "/v1/players/shy", {"anonymous": True})
        self.play(ann=1, cid=2, bob=4)
        self.submit("hidden", "shy", 3, attachment="Z2hvc3Q=")
        for user in ("bob", "ann"):
            self.do(f"PUT /hidden/{user}")
            self.assertEqual(self.friends(), [("cid", 1, 2), ("ann", 2, 3)])
            self.assertEqual([(each["rival"]["user"], each["attachment_path"]) for each in self.inbox()["overtaken"]],
                             [("_anonymous:1", None), ("cid", None)])

    def test_a_live_board_follows_scores_and_the_list(self) -> None:
        self.begin("live")
        self.play(ann=5, bob=1, zoe=9)
        events = self.watch("friends=true", player("ann"))
        self.assertEqual(next(each for each in events if "me" in each)["me"]["relative_rank"], 1)
        self.play(bob=6)
        passed = next(each for each in events if "previous_rank" in each)
        self.assertEqual((passed["rank"], passed["previous_rank"]), (2, 1))
        self.follow("zoe")
        next(each for each in events if [entry["user"] for entry in each.get("entries", [])] == ["zoe", "ann"])
        self.assertEqual(next(self.watch("friends=true&user=ann", player("bob")))["code"], "foreign_user")

    def test_only_members_read_a_circle(self) -> None:
        self.begin("circle")
        self.play(ann=1, bob=2, zoe=3)
        circle = self.node.ask("POST", "/v1/circles", {"name": "Office", "owner": "zoe"})["id"]
        self.node.ask("PUT", f"/v1/circles/{circle}/members/ann")
        self.assertEqual(self.friends(circle=circle), [("zoe", 1, 1), ("ann", 2, 3)])
        for wanted in (circle, "none"):
            self.assertEqual(self.node.on("circle", "GET /friends/bob", circle=wanted, key=player("bob"))["code"], "unknown_circle")
        self.assertEqual(next(self.watch(f"circle={circle}", self.node.make_key("play", "publishable")))["code"], "missing_scope")
        self.assertEqual(next(self.watch(f"circle={circle}", self.node.key))["total"], 2)
        events = self.watch(f"circle={circle}", player("ann"))
        self.node.ask("DELETE", f"/v1/circles/{circle}/members/ann")
        self.assertEqual({each["total"] for each in events if "total" in each}, {2})

    def test_news_stays_until_its_own_page_is_marked(self) -> None:
        self.begin("news")
        self.submit("news", "zoe", 99, at="2020-01-01T00:00:00Z")
        self.play(ann=5, bob=6)
        lost = self.inbox()
        self.assertEqual(self.inbox()["overtaken"], lost["overtaken"])
        self.submit("news", "cid", 7, at="2021-01-01T00:00:00Z")
        self.assertEqual([self.mark(lost, "bob"), self.mark({"receipt": lost["receipt"][4:]})], ["invalid_cursor"] * 2)
        self.mark(lost)
        self.node.restart(orderly=False)
        self.assertEqual(self.news(), ["cid"])
        self.mark(lost)
        self.play(bob=8)
        self.follow("bob", "cid", "zoe")
        self.assertEqual(self.news(), [])
        self.play(ann=9, bob=10)
        self.assertEqual([self.news(), self.news()], [["bob"], []])

    def test_a_record_is_news_to_a_holder_who_never_looked(self) -> None:
        self.begin("records")
        self.play(old=5, low=1)
        self.play(new=6, old=7)
        eventually(lambda: not self.inbox("low")["overtaken"])
        self.assertEqual([self.news("new"), self.news("new"), self.news("low")], [["old!"], [], []])
        self.play(cheat=99)
        self.play(ida=10)
        self.do("PUT /hidden/cheat")
        self.play(max=20, ida=11, second=15)
        self.play(max=21)
        self.node.restart(orderly=False)
        self.assertEqual([self.news(user) for user in ("ida", "ida", "second", "max", "old")], [["max!"], [], [], [], ["max!"]])
        self.erase("ida")
        self.play(ida=1)
        self.assertEqual(self.news("ida"), [])

    def test_a_record_is_news_to_a_holder_who_saw_it(self) -> None:
        self.begin("seen")
        self.play(ann=5)
        first = self.inbox()
        self.play(zoe=6)
        self.mark(first)
        self.assertEqual([self.news(), self.news()], [["zoe!"], []])
        self.do("PUT /hidden/zoe")
        self.assertEqual(self.news(), [])
        self.do("DELETE /hidden/zoe")
        self.assertEqual([self.news(), self.news()], [["zoe!"], []])

    def test_moving_a_test_clock_keeps_the_time_of_a_read(self) -> None:
        self.begin("clock", now=LEVELS["now"])
        self.submit("clock", "zoe", 99, at="2031-03-01T00:00:00Z")
        self.play(ann=5)
        self.assertEqual(self.news(), [])
        self.play(bob=6)
        self.follow("bob")
        self.next_day()
        self.assertEqual(self.news(), ["bob"])

    def test_marks_and_records_end_with_a_removal_or_an_expiry(self) -> None:
        for board in ("removal", "expiry"):
            with self.subTest(board):
                self.begin(board, **LEVELS, expire={"idle_days": 2})
                self.play(ann=5)
                self.mark(old := self.inbox())
                self.next_day()
                self.play(bob=6)
                if board == "removal":
                    self.do("DELETE /entries/ann")
                self.next_day()
                self.next_day()
                self.node.catch_up("due_work")
                self.assertEqual(self.do("GET /top")["total"], 1)
                self.mark(old)
                self.node.restart(orderly=False)
                self.play(ann=1)
                self.assertEqual(self.news(), [])

    def test_levels_and_seasons_have_ghosts_and_rewards(self) -> None:
        rewards = [{"name": "cup", "rank": 1}, {"name": "medal", "rank": 1, "dimension": "track"},
                   {"name": "crown", "rank": 1, "standings": True}]
        self.begin("levels", **LEVELS, rewards=rewards, standings={"dimension": "track", "by": "sum"})
        for number in range(20):
            self.submit("levels", "ann", number, dimensions={"track": f"t {number}"})
        self.assertEqual(self.news(), [])
        self.submit("levels", "zoë/2", 18, dimensions={"track": "t 17"}, attachment="Z2hvc3Q=")
        items = self.inbox()["overtaken"]
        self.assertEqual([[(each["ranking"], each["season"], each["record"]) for each in item["rankings"]] for item in items],
                         [[("track:t 17", None, True), ("track:t 17", "2031-03-03", True)]])
        self.assertEqual({self.open(each["attachment_path"], player("ann")).read() for each in items}, {b"ghost"})
        self.next_day()
        self.node.catch_up("due_work")
        self.assertEqual(len(self.inbox()["rewards"]), 21)
        self.assertEqual((self.claim("ann"), self.news()), ("cup", ["zoë/2!"]))
        self.node.restart(orderly=True)
        self.assertEqual([each["reward"] for each in self.inbox()["rewards"]], ["crown"] + ["medal"] * 19)

    def test_pages_cover_the_leaderboards_that_the_caller_may_read(self) -> None:
        boards = [f"many-{number:02}" for number in range(35)]
        for board in boards:
            self.create(board, dimensions=LEVELS["dimensions"])
        places = [(board, "alps") for board in boards] + [("many-03", f"t{number}") for number in range(110)]
        updates = [{"leaderboard": board, "user": user, "score": score, "dimensions": {"track": track}}
                   for user, score in (("pia", 1), ("rex", 2)) for board, track in places]
        self.node.ask("POST", "/v1/scores/update", {"updates": updates})
        pages = self.pages("pia", player("pia"))
        self.assertCountEqual([(each["leaderboard"], each["value"]) for page in pages for each in page["overtaken"]], places)
        self.assertGreater(len(pages), 1)
        limits = {"name": "some", "scopes": ["read", "write"], "leaderboards": ["many-3*"]}
        key = self.node.administer("POST", "/projects/play/keys", limits)["key"]
        self.assertIn("leaderboards", self.node.ask("GET", "/v1/leaderboards", key=key))
        self.assertEqual([each["leaderboard"] for page in self.pages("pia", key) for each in page["overtaken"]], boards[30:])
        self.assertEqual(self.node.ask("GET", f"/v1/players/pia/inbox?cursor={pages[0]['next']}", key=key)["code"], "foreign_leaderboard")
        self.assertEqual(self.mark(pages[0], "pia", key), "foreign_leaderboard")
        self.assertEqual(self.node.ask("GET", "/v1/players/pia/inbox", key=player("rex"))["code"], "foreign_user")
        self.node.on("many-00", "DELETE")
        self.assertEqual({self.mark(page, "pia") for page in pages}, {None})
        self.assertEqual({page["receipt"] for page in self.pages("pia", player("pia"))}, {None})
