"""Players and addresses get only a share of a game's entries, bytes and run values."""

import base64
import contextlib
import http.client
import itertools
import json
from collections.abc import Callable, Iterable

from laureld import Document
from player_tokens import SIGNING_KEYS, token
from restartable import JSON, NodeTest
from waiting import PATIENCE, eventually

TRACK = {"name": "track", "of": "run"}
DAILY: Document = {"name": "day", "every": "day"}
CLASSROOM = 100


def lap(user: str, track: object, ghost: int = 0, **more: object) -> Document:
    attachment = {"attachment": base64.b64encode(bytes(ghost)).decode()} if ghost else {}
    return {"leaderboard": "laps", "user": user, "score": 1, "dimensions": {"track": str(track)}} | attachment | more


class StorageShares(NodeTest):
    numbers = itertools.count()

    def game(self, dimension: Document = TRACK, *, shares: bool = True, **quota: int) -> None:
        self.project = name = f"game-{next(self.numbers)}"
        self.node.administer("POST", "/plans", {"id": name, "name": name, "quota": quota})
        self.node.administer("POST", "/tenants", {"id": name, "name": name, "plan": name})
        self.node.administer("POST", f"/tenants/{name}/projects", {"id": name, "name": name})
        self.node.administer("PATCH", f"/projects/{name}/settings",
                             {"player_tokens": SIGNING_KEYS} | ({} if shares else {"fair_shares": False}))
        self.node.key = self.node.make_key(name, "read", "write", "admin")
        self.create("laps", dimensions=[dimension])

    def send(self, host: int, key: str, request: str, body: object = None) -> Document:
        """From 127.0.0.`host`. A text is sent as an upload."""
        method, path = request.split()
        kind, text = ("application/x-ndjson", body) if isinstance(body, str) else (JSON, None if body is None else json.dumps(body))
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.node.port, PATIENCE, (f"127.0.0.{host}", 0))) as connection:
            connection.request(method, f"/v1{path}", text, {"Authorization": f"Bearer {key}", "Content-Type": kind})
            response = connection.getresponse()
            self.retry_after = response.headers["Retry-After"]
            return dict(json.loads(response.read() or "{}"))

    def act(self, host: int, user: str, request: str, body: object = None) -> Document:
        return self.send(host, token(user, project=self.project), request, body)

    def play(self, host: int, score: Document) -> Document:
        return self.act(host, score["user"], "POST /scores/update", score)

    def flood(self, host: int, user: str, tracks: Iterable[object], metadata: Document | None = None) -> int:
        """Returns how many scores of a batch have counted."""
        scores = [lap(user, track) | ({"score": 2, "metadata": metadata} if metadata else {}) for track in tracks]
        return sum("accepted" in result for first in range(0, len(scores), 1000)
                   for result in self.act(host, user, "POST /scores/update", {"updates": scores[first:first + 1000]})["results"])

    def until_refused(self, attempt: Callable[[int], Document], code: str, words: str) -> int:
        for count in range(400):
            if "code" in (response := attempt(count)):
                self.assertEqual(response["code"], code, response)
                self.assertIn(words, response["detail"])
                return count
        raise AssertionError("nothing was refused")

    def fill(self, users: range) -> None:
        """With the secret key."""
        scores = [{"leaderboard": "laps", "user": f"bot-{user}", "score": 1} for user in users]
        self.assertTrue(all("accepted" in each for each in self.node.ask("POST", "/v1/scores/update", {"updates": scores})["results"]))

    def test_twenty_addresses_leave_tracks_for_a_classroom(self) -> None:
        self.game()
        self.assertEqual(self.flood(1, "first", range(3000)), 2500)
        for host in range(2, 21):
            self.assertEqual([self.flood(host, f"v{host}-{n}", (f"{host}-{n}-{t}" for t in range(130))) for n in range(3)], [125, 125, 0])
        self.assertEqual(self.until_refused(lambda n: self.play(CLASSROOM, lap(f"p{n}", f"new-{n}")), "plan_limit", "one address"), 250)
        self.assertEqual(self.retry_after, "600")
        self.assertNotIn("code", self.play(1, lap("classmate", "coast")))
        self.assertNotIn("code", self.play(1, lap("first", "coast")))

    def test_listed_values_and_projects_without_shares_are_exempt(self) -> None:
        self.game()
        self.assertEqual(self.flood(1, "ann", range(1000, 4000)), 2500)
        self.node.on("laps", "PUT /levels/declared", {})
        self.assertEqual(self.flood(1, "ann", ["declared", "made-up"]), 1)
        self.node.on("laps", "PATCH", {"dimensions": [TRACK | {"values": [str(track) for track in range(260)]}]})
        self.assertEqual(self.flood(1, "ann", range(260)), 260)
        self.game(shares=False, entries=300)
        self.assertEqual(self.flood(1, "ann", range(260)), 260)

    def test_every_kind_of_submission_is_charged(self) -> None:
        self.game(entries=400)
        self.create("other", dimensions=[TRACK])
        self.fill(range(100))
        self.assertEqual(self.until_refused(lambda n: self.play(1, lap("single", n)), "plan_limit", "32 new entries"), 31)
        self.assertEqual(self.flood(2, "batch", range(50)), 31)
        lines = "\n".join(json.dumps(lap("upload", n)) for n in range(50))
        self.assertEqual(self.act(3, "upload", "POST /scores/bulk", lines)["rejected"], 19)
        # Only one leaderboard grows: once that which decides, once that which promises.
        for host, (grows, stays) in enumerate(itertools.permutations(["laps", "other"]), 4):
            pairs = [[lap(grows, n, leaderboard=grows), lap(grows, 0, leaderboard=stays)] for n in range(32)]
            responses = [self.act(host, grows, "POST /scores/atomic", {"updates": sorted(pair, key=str)}) for pair in pairs]
            self.assertEqual([responses[n].get("code") for n in (28, 31)], [None, "plan_limit"])

    def test_secret_keys_keep_a_reserve_also_after_a_crash(self) -> None:
        self.game(entries=200)
        self.fill(range(180))
        self.assertEqual(self.until_refused(lambda n: self.play(n + 1, lap(f"p{n}", 0)), "plan_limit", "without a secret key"), 5)
        self.node.restart(orderly=False)
        self.assertEqual(self.play(9, lap("late", 0)).get("code"), "plan_limit")
        self.assertTrue(self.play(1, lap("p0", 0, score=2, metadata={"car": "red"}))["accepted"])
        self.fill(range(180, 190))

    def test_empty_backfilled_seasons_are_limited(self) -> None:
        self.game(stored_bytes=4 << 20)
        self.create("past", dimensions=[TRACK], windows=[DAILY | {"name": f"day{number}"} for number in range(8)])

        def backfill(track: int) -> Document:
            # The first score keeps the track in use, and opens running seasons.
            self.assertNotIn("code", self.submit("past", "ann", 1, dimensions={"track": str(track)}))
            scores = [lap("bob", track, leaderboard="past", at=f"2020-{month:02}-{day:02}T00:00:00Z")
                      for month in range(1, 5) for day in range(1, 26)]
            last = self.node.ask("POST", "/v1/scores/update", {"updates": scores})["results"][-1]
            self.node.on("past", "DELETE /entries/bob")
            return dict(last)

        # 800 open seasons count as 1.7 MB, in the leaderboard and again in each track.
        self.assertEqual([backfill(track).get("code") for track in range(3)], [None, "plan_limit", "plan_limit"])

    def test_a_player_without_room_for_attachments_still_scores(self) -> None:
        self.game(stored_bytes=4 << 20)
        count = self.until_refused(lambda n: self.play(1, lap("ann", n, 4096)), "limit_reached", "attachments a day from one player")
        self.assertTrue(200 <= count < 256, count)
        self.assertRegex(self.play(1, lap("ann", count, 4096))["detail"], r"At most \d\d000 new bytes")
        self.assertNotIn("code", self.play(1, lap("ann", count)))
        self.assertNotIn("code", self.play(1, lap("ann", 0, 4096, score=2)))
        # Replacing a ghost adds nothing.
        for score in range(20):
            self.assertNotIn("code", self.play(1, lap("classmate", 0, 4096, score=score)))
        self.assertNotIn("code", self.play(1, lap("classmate", 1, 4096)))

    def test_longer_metadata_counts(self) -> None:
        self.game(stored_bytes=256 << 10)
        self.assertEqual(self.flood(1, "ann", range(80)), 80)
        self.assertLess(self.flood(1, "ann", range(80), {"padding": "x" * 1000}), 25)

    def test_large_inbox_marks_count_in_full_and_leave_room_for_scores(self) -> None:
        self.game(stored_bytes=600_000)
        friends = [f"{number:040}" for number in range(500)]
        self.node.ask("PUT", "/v1/players/ann/following", {"users": friends})
        for track in range(3):
            self.node.ask("POST", "/v1/scores/update", {"updates": [lap(user, track, score=2) for user in friends]})
        self.assertEqual(self.flood(1, "ann", range(3)), 3)
        receipt = {"receipt": self.act(1, "ann", "GET /players/ann/inbox")["receipt"]}
        # A page has three marks of 6 kB, and they may use three quarters of a share of 16 kB.
        self.assertIn("at most 12000 new", str(self.act(1, "ann", "POST /players/ann/inbox/read", receipt)))
        self.assertNotIn("code", self.play(1, lap("ann", "new")))

    def test_names_groups_joins_and_transfer_codes_count(self) -> None:
        self.game({"name": "clan"}, stored_bytes=200_000)
        self.create("cup", windows=[{"name": "day", "every": "day"}], tournament={"window": "day"})
        self.fill(range(1000))
        public = self.node.make_key(self.project, "publishable")
        guest = eventually(lambda: "token" in (session := self.send(1, public, "POST /sessions", {})) and session)
        requests = [("PUT /players/{}", {"name": "Ann"}), ("PUT /leaderboards/laps/memberships/{}?by=clan&group=red", None),
                    ("PUT /leaderboards/cup/tournament/players/{}", None)]
        for host, (request, body) in enumerate(requests, 1):
            def attempt(number: int, host: int = host, request: str = request, body: object = body) -> Document:
                return self.act(host, user := f"{host}{number:0120}", request.format(user), body)

            self.assertGreater(self.until_refused(attempt, "plan_limit", "one address"), 60)
            self.assertNotIn("code", attempt(0, CLASSROOM))
        self.until_refused(lambda n: self.act(1, f"p{n}", f"PUT /players/p{n}", {"name": "Bo"}), "plan_limit", "one address")
        transfer = f"POST /players/{guest['user']}/transfer-codes"
        self.assertEqual(self.send(1, guest["token"], transfer)["code"], "plan_limit")
        self.assertNotIn("detail", self.send(CLASSROOM, guest["token"], transfer))


class Copies(NodeTest):
    """Snapshots and replays add entries that no score has asked for."""

    def setUp(self) -> None:
        self.project = name = f"game-{next(StorageShares.numbers)}"
        self.node.administer("POST", "/plans", {"id": name, "name": name, "quota": {"entries": 35}})
        self.node.administer("POST", "/tenants", {"id": name, "name": name, "plan": name})
        self.node.administer("POST", f"/tenants/{name}/projects", {"id": name, "name": name, "environment": "test"})
        self.node.key = self.node.make_key(name, "read", "write", "admin")
        self.points = itertools.count()

    def play(self, days: int) -> None:
        for _ in range(days):
            for user in "abcdefghij":
                self.assertNotIn("code", self.submit("xp", user, next(self.points)))
            self.node.on("xp", "POST /clock", seconds=86400)

    def entries(self) -> int:
        return int(self.node.administer("GET", f"/projects/{self.project}/usage", {})["now"]["entries"])

    def begin_replay(self, windows: list[Document]) -> None:
        self.replay = "/replays/" + self.node.on("xp", "POST /replays", {"windows": windows})["id"]
        self.reach("ready")

    def reach(self, state: str) -> str:
        """Returns the replay's problem."""
        if state == "failed":
            self.node.catch_up("meters")
        self.node.catch_up("due_work", "feed", "replays")
        self.assertEqual(self.node.on("xp", f"GET {self.replay}")["state"], state)
        return str(self.node.on("xp", f"GET {self.replay}")["problem"])

    def test_snapshots_pause_above_the_plan_until_fewer_are_kept(self) -> None:
        self.create("xp", windows=[DAILY | {"snapshots": 100}])
        self.play(6)
        self.assertEqual(self.entries(), 40)
        self.assertNotIn("code", self.node.on("xp", "PATCH", {"windows": [DAILY | {"snapshots": 1}]}))
        self.play(1)
        self.node.restart(orderly=False)
        self.assertEqual((self.entries(), self.scores("xp", window="day", season="previous")), (20, self.scores("xp")))

    def test_an_adoption_must_fit(self) -> None:
        self.create("xp")
        self.play(3)
        self.begin_replay([DAILY])
        self.node.on("xp", f"POST {self.replay}/adopt")
        self.assertIn("plan's 35 entries", self.reach("failed"))
        self.assertEqual(self.entries(), 10)

    def test_a_draft_ends_when_it_outgrows_the_plan(self) -> None:
        self.create("xp")
        self.begin_replay([DAILY])
        self.play(8)
        self.assertIn("plan's 35 entries", self.reach("failed"))

    def test_so_does_the_copy_for_an_undo(self) -> None:
        self.create("xp", windows=[DAILY])
        self.begin_replay([])
        self.node.on("xp", f"POST {self.replay}/adopt")
        self.reach("adopted")
        self.play(8)
        self.assertIn("outgrown the plan", self.reach("failed"))
        self.assertEqual(self.entries(), 10)
