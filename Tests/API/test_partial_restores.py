"""One leaderboard or project returns from a backup into a serving node, and undoes no erasure, ban, strike or claim."""

import base64
import contextlib
import datetime
import http.client
import http.server
import json
import os
import shutil
import sqlite3
import subprocess
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any
from unittest import mock

import redis
from configured import ConfiguredTest
from fixtures.command import laurel
from fixtures.restores import passed_moment
from laureld import PROGRAMS, Document
from restartable import DAY, BoardTest
from stage import SUM, Stage
from waiting import PATIENCE, eventually

DAILY: Document = {
    "now": "2031-03-03T12:00:00Z", "windows": [{"name": "day", "every": "day"}],
    "rewards": [{"name": "gold", "rank": 1}, {"name": "silver", "rank": 2}]}
COMMIT = 8


@contextlib.contextmanager
def relay(admin: str, before_commit: Callable[[], bool]) -> Iterator[str]:
    """Passes requests on to the admin API. It drops a commit if `before_commit` returns false."""

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            step = base64.urlsafe_b64decode(json.loads(body or "{}").get("step", "") + "==")
            for _ in ("project", "id") if step else ():
                step = step[1 + step[0]:]
            if step and step[0] == COMMIT and not before_commit():
                return
            with contextlib.closing(http.client.HTTPConnection(admin, timeout=PATIENCE)) as node:
                node.request(self.command, self.path, body, dict(self.headers))
                response = node.getresponse()
                answer = response.read()
            self.send_response_only(response.status)
            self.send_header("Content-Length", str(len(answer)))
            self.send_header("Connection", "close")
            self.end_headers()
            self.wfile.write(answer)

        def do_GET(self) -> None:
            self.do_POST()

    with http.server.HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=[0.02], daemon=True).start()
        try:
            yield f"127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()


class Leaderboards(BoardTest):
    def start(self, board: str, definition: Document, **scores: int) -> None:
        self.board = board
        self.create(board, **definition)
        self.play(**scores)

    def strike(self, user: str, score: int) -> str:
        self.node.catch_up("feed")
        (found,) = [each for each in self.do(f"GET /scores/{user}")["scores"] if each["score"] == score]
        self.do(f"PUT /strikes/{found['id']}")
        return str(found["id"])

    def destroy(self) -> None:
        self.do("DELETE")
        self.do("POST /purge")

    def back_up(self) -> None:
        laurel(self.node.folder, self.node.admin, "backup", self.board, "--no-verify")

    def restore(self, *words: str, code: int = 0, admin: str = "") -> str:
        words = ("restore-part", self.board, "--project", "play", "--leaderboard", self.board, *words)
        return laurel(self.node.folder, admin or self.node.admin, *words, code=code)

    def test_no_erased_player_gets_back_a_place_that_a_moderator_freed(self) -> None:
        key = self.node.make_key("play", "publishable")
        guest = self.node.ask("POST", "/v1/sessions", {}, key=key)
        self.start("freed", DAILY, **{guest["user"]: 95}, local=90, everywhere=80, afterwards=70, late=65, later=64, honest=60, ann=50,
                   removed=63)
        self.next_day()
        self.back_up()
        for user in (guest["user"], "local", "late"):
            self.do(f"PUT /hidden/{user}")
        for user in ("everywhere", "later"):
            self.node.ask("PUT", f"/v1/hidden/{user}")
        self.assertNotIn("code", self.node.ask("DELETE", f"/v1/users/{guest['user']}", key=guest["token"]))
        self.do("DELETE /entries/removed")
        for user in ("local", "everywhere", "afterwards", "honest", "removed"):
            self.erase(user)
        freed, kept = self.erased_places()
        self.do(f"PUT /hidden/{freed}")
        # Bans on former IDs don't reach the places.
        self.do("PUT /hidden/honest")
        self.node.ask("PUT", "/v1/hidden/afterwards")
        for is_purged in (False, True):
            if is_purged:
                self.destroy()
                self.erase("late")
                self.erase("later")
            self.assertNotIn("Warning", self.restore("--replace"))
            self.assertEqual((self.ranks(), self.erased_places()), ({"ann": 2}, {freed: None, kept: 1}))
            self.assertIn(guest["user"], str(self.do("GET /hidden")))

    def test_a_player_who_was_banned_and_erased_before_the_closing_gets_no_place(self) -> None:
        self.start("early", DAILY, cheat=90, ann=50)
        self.back_up()
        self.do("PUT /hidden/cheat")
        self.erase("cheat")
        self.next_day()
        self.restore("--replace")
        self.assertEqual(self.ranks(), {"ann": 1})

    def test_a_player_who_was_struck_and_erased_gets_no_place(self) -> None:
        for board, closes_first in (("struck-closed", True), ("struck-open", False)):
            self.start(board, DAILY, cheat=90, ann=50)
            if closes_first:
                self.next_day()
            self.back_up()
            self.strike("cheat", 90)
            if not closes_first:
                self.next_day()
            self.erase("cheat")
            self.assertNotIn("pays no more", self.restore("--replace"))
            self.assertEqual((self.ranks(), self.erased_places()), ({"ann": 1}, {}))

    def test_an_erased_player_keeps_a_place_only_in_seasons_that_had_closed(self) -> None:
        windows = [{"name": "day", "every": "day"}, {"name": "week", "every": "week"}]
        rewards = [{"name": "gold", "rank": 1, "window": window["name"]} for window in windows]
        self.start("between", DAILY | {"windows": windows, "rewards": rewards}, early=90, middle=80, late=70, ann=50)
        self.back_up()
        for user, then in (("early", "2031-03-04T12:00:00Z"), ("middle", "2031-03-11T12:00:00Z"), ("late", "2031-03-12T12:00:00Z")):
            self.erase(user)
            self.do("POST /clock", to=then)
        self.assertNotIn("pays no more", self.restore("--replace"))
        results = [self.do("GET /result", window=window, season=season) for window, season in (("day", "2031-03-03"), ("week", "2031-W10"))]
        self.assertEqual([[(place["user"], place["rank"]) for place in each["places"]] for each in results], [[("ann", 3)], [("ann", 2)]])

    def test_an_erasure_precedes_the_closing_of_a_season_that_a_strike_has_changed_too(self) -> None:
        self.start("both", DAILY, early=90, cheat=80, ann=50)
        self.back_up()
        self.erase("early")
        self.strike("cheat", 80)
        self.next_day()
        self.assertNotIn("pays no more", self.restore("--replace"))
        self.assertEqual(self.ranks(), {"ann": 1})

    def test_it_returns_whole_and_survives_restarts(self) -> None:
        def state() -> list[Document]:
            rankings = [self.do("GET /top", **query) for query in ({}, DAY, {"dimension": "car:red"})]
            others = [self.do("GET /result", **DAY), *(self.do(f"GET {path}") for path in ("", "/hidden", "/rules", "/seasons"))]
            return [answer | {"position": None} for answer in rankings + others]

        def retry() -> None:
            score = {"leaderboard": "whole", "user": "ann", "score": 5, "dimensions": {"car": "red"}, "metadata": {"lap": 1}}
            self.assertNotIn("code", self.node.ask("POST", "/v1/scores/update", score, once="whole"))

        self.start("whole", DAILY | SUM | {"dimensions": [{"name": "car", "of": "run"}]}, bob=3, eve=9)
        retry()
        self.do("PUT /rules", {"rules": [{"rule": "beyond", "score": 99, "then": "hide"}]})
        self.do("PUT /hidden/eve")
        self.next_day()
        self.node.restart(orderly=True)
        self.assertEqual(self.claim("ann"), "gold")
        before = state()
        self.back_up()
        self.destroy()
        self.assertNotIn("Warning", self.restore())
        for orderly in (False, True):
            self.assertEqual(state(), before)
            self.node.restart(orderly=orderly)
        retry()
        self.assertEqual(state(), before)
        self.assertEqual([self.claim("ann"), self.claim("bob")], ["already_claimed", "silver"])
        events = "/v1/events?leaderboard=whole&type=leaderboard.created"
        self.node.catch_up("feed")
        self.assertEqual([event["data"].get("restored") for event in self.node.ask("GET", events)["events"]], [None, True])
        audit = [(entry["action"], entry["target"]) for entry in self.node.administer("GET", "/audit?limit=3", {})["items"]]
        self.assertEqual(audit, [("project.restore", "play"), ("leaderboard.restore", "play/whole"), ("project.restore", "play")])

    def test_the_next_backup_lacks_the_metadata_of_a_player_who_was_erased_meanwhile(self) -> None:
        self.start("private", DAILY)
        for user in ("ida", "kim"):
            score = {"leaderboard": "private", "user": user, "score": 1, "metadata": {"home": f"street of {user}"}}
            self.node.ask("POST", "/v1/scores/update", score)
        self.next_day()
        self.back_up()
        self.destroy()
        self.node.ask("DELETE", "/v1/users/ida")
        self.node.restart(orderly=True)
        self.restore()
        laurel(self.node.folder, self.node.admin, "backup", "afterwards")
        stored = b"".join(file.read_bytes() for file in self.node.folder.glob("afterwards/shards/*/*"))
        self.assertEqual((b"street of ida" in stored, b"street of kim" in stored), (False, True))

    def test_it_overwrites_only_on_request_and_that_can_be_undone(self) -> None:
        self.start("asked", {}, ann=1)
        self.back_up()
        self.play(ann=2)
        moment = datetime.datetime.now(datetime.UTC).isoformat(timespec="milliseconds")
        time.sleep(0.2)
        self.play(ann=3)
        self.back_up()
        self.assertIn("--replace", self.restore("--at", moment, code=4))
        self.assertIn("1 skipped", self.restore("--at", moment, "--skip-existing"))
        self.assertIn("Would restore 1 leaderboard", self.restore("--at", moment, "--replace", "--dry-run"))
        self.assertIn("the backup ends at", self.restore("--at", "2099-01-01T00:00:00Z", code=1))
        self.assertIn("400 days", self.restore("--at", "2020-01-01T00:00:00Z", code=1))
        self.assertIn("no leaderboard other", self.restore("--leaderboard", "other", code=3))
        self.assertEqual(self.scores("asked"), {"ann": 3})
        self.restore("--at", moment, "--replace")
        self.assertEqual(self.scores("asked"), {"ann": 2})
        self.undo_replacement()
        self.assertEqual(self.scores("asked"), {"ann": 3})

    def undo_replacement(self) -> Document:
        self.do("DELETE")
        deleted = [each for each in self.node.ask("GET", "/v1/deleted-leaderboards")["leaderboards"] if each["id"] == self.board]
        return self.node.on(self.board, "POST /undelete", deleted_at=deleted[1]["deleted_at"])

    def test_only_rolled_back_scores_count_when_they_are_sent_again(self) -> None:
        def send(count: int) -> None:
            for number in range(count):
                self.node.ask("POST", "/v1/scores/update", {"leaderboard": "resent", "user": "ann", "score": 1}, once=f"resent-{number}")

        self.start("resent", SUM)
        # Enough for the shard to start archiving its keys.
        send(70)
        self.back_up()
        send(80)
        self.restore("--replace")
        self.assertEqual(self.scores("resent"), {"ann": 70})
        for _ in range(2):
            send(80)
            self.assertEqual(self.scores("resent"), {"ann": 80})

    def test_later_moderation_stays(self) -> None:
        self.start("moderated", {}, ann=1, gone=2, banned=3, everywhere=4, cheat=5)
        self.play(cheat=50)
        self.back_up()
        self.play(newcomer=6)
        self.erase("gone")
        self.strike("cheat", 50)
        self.do("PUT /hidden/banned")
        self.do("PUT /hidden/newcomer")
        self.assertNotIn("code", self.node.ask("PUT", "/v1/hidden/everywhere"))
        self.assertNotIn("Warning", self.restore("--replace"))
        self.play(newcomer=7)
        self.assertEqual(self.scores("moderated"), {"ann": 1, "cheat": 5})
        self.destroy()
        self.node.restart(orderly=True)
        self.assertIn("cheat is banned", self.restore())
        self.assertEqual(self.scores("moderated"), {"ann": 1})
        self.assertEqual(self.node.ask("GET", "/v1/users/gone/export")["leaderboards"], [])

    def test_undoing_a_strike_does_not_add_a_rolled_back_score(self) -> None:
        self.start("unstruck", SUM, ann=50)
        self.back_up()
        self.play(ann=7)
        score = self.strike("ann", 7)
        self.restore("--replace")
        self.do(f"DELETE /strikes/{score}")
        self.assertEqual(self.scores("unstruck"), {"ann": 50})

    def test_a_repeated_strike_is_not_taken_for_a_gap_in_the_history(self) -> None:
        self.start("gapless", SUM, ann=50)
        self.play(ann=7)
        self.back_up()
        score = self.strike("ann", 7)
        self.restore("--replace")
        self.submit("gapless", "ann", 55, operator="max")
        self.do(f"DELETE /strikes/{score}")
        self.assertEqual(self.scores("gapless"), {"ann": 57})

    def test_later_claims_stay_and_the_replaced_copy_cannot_pay_again(self) -> None:
        self.start("claimed", DAILY, ann=3, bob=2)
        self.back_up()
        self.next_day()
        self.assertEqual(self.claim("ann"), "gold")
        self.assertNotIn("Warning", self.restore("--replace"))
        self.assertEqual([self.claim("ann"), self.claim("bob")], ["already_claimed", "silver"])
        refusal = self.undo_replacement()
        self.assertEqual((refusal["status"], refusal["detail"][:12]), (409, "A later copy"))
        self.do("POST /purge")
        self.assertIn("pays no more rewards", self.restore())
        self.assertEqual([self.claim("ann"), self.claim("bob")], ["no_reward"] * 2)

    def test_striking_a_paid_winner_leaves_the_others_their_prizes(self) -> None:
        for board, honest in (("struck-out", {}), ("struck-down", {"eve": 1})):
            self.start(board, DAILY, ann=3, **honest)
            self.play(eve=9)
            self.next_day()
            self.back_up()
            self.assertEqual(self.claim("eve"), "gold")
            self.strike("eve", 9)
            self.assertNotIn("pays no more rewards", self.restore("--replace"))
            self.assertEqual([self.claim("ann"), self.claim("eve")], ["gold", "already_claimed"])

    def test_nobody_inherits_a_prize_that_was_paid(self) -> None:
        self.start("overtaken", DAILY, ann=3)
        self.back_up()
        self.play(bob=4)
        self.next_day()
        self.assertEqual(self.claim("bob"), "gold")
        self.assertIn("pays no more rewards", self.restore("--replace"))
        self.assertEqual(self.claim("ann"), "no_reward")

        self.start("removed", DAILY, ann=3, bob=2)
        self.next_day()
        self.back_up()
        self.do("DELETE /entries/ann")
        self.assertEqual(self.claim("bob"), "gold")
        self.restore("--replace")
        self.assertEqual(self.claim("ann"), "no_reward")

        self.start("erased", DAILY, winner=3, bob=2)
        self.back_up()
        self.next_day()
        self.assertEqual(self.claim("winner"), "gold")
        self.erase("winner")
        self.restore("--replace")
        self.assertEqual([self.claim("winner"), self.claim("bob")], ["no_reward", "silver"])

    def test_what_happens_during_the_upload_stays_too(self) -> None:
        def interfere() -> bool:
            if acts:
                acts.pop()()
            return True

        self.start("raced", DAILY, ann=4, bob=3, leaver=2, eve=1)
        self.next_day()
        self.back_up()
        acts: list[Callable[[], object]] = [
            lambda: self.erase("leaver"), lambda: self.erase("stranger"), lambda: self.claim("ann"), lambda: self.do("PUT /hidden/eve")]
        with relay(self.node.admin, interfere) as admin:
            self.restore("--replace", admin=admin)
        self.assertEqual((acts, self.scores("raced"), self.claim("ann")), ([], {"ann": 4, "bob": 3}, "already_claimed"))

    def test_an_interrupted_run_changes_nothing_and_can_be_repeated(self) -> None:
        self.start("killed", SUM, ann=1)
        self.back_up()
        self.play(ann=1)
        with relay(self.node.admin, lambda: False) as admin:
            self.restore("--replace", admin=admin, code=5)
        self.node.restart(orderly=False)
        self.assertEqual(self.scores("killed"), {"ann": 2})
        for _ in range(5):
            self.restore("--replace")
            self.assertEqual(self.scores("killed"), {"ann": 1})
        self.assertIn("would purge", self.restore("--replace", code=4))


class Projects(Stage):
    def test_a_project_returns_with_its_redis_keys_and_leaves_others_alone(self) -> None:
        def restore(*words: str, code: int = 0) -> str:
            return laurel(self.folder, self.admin, "restore-part", "backup", "--project", "lab", *words, code=code)

        other: Any = self.enterContext(redis.Redis("127.0.0.1", self.redis, password=self.key, socket_timeout=PATIENCE))
        self.enter_test_project()
        self.configure(history="none")
        own: Any = self.enterContext(redis.Redis("127.0.0.1", self.redis, password=self.key, socket_timeout=PATIENCE))
        fields = {f"field-{number}".encode(): b"x" * 100 for number in range(3000)} | {b"long": b"y" * 60_000}
        strings = {f"key-{number}": str(number).encode() for number in range(300)}
        self.create("race")
        self.submit("race", "ann", 1)
        other.set("name", "old")
        own.mset(strings)
        own.set("name", "old", ex=3600)
        own.hset("hash", mapping=fields)
        own.sadd(b"\xff", "a")
        own.zadd("pair", {"ann": 1, "gone": 2})
        own.zadd("single", {"gone": 2})
        laurel(self.folder, self.admin, "backup", "backup", "--no-verify")
        own.flushall()
        self.ask("DELETE", "/v1/leaderboards/race")
        self.assertNotIn("code", self.ask("DELETE", "/v1/users/gone"))
        other.set("name", "new")
        own.zadd("name", {"new": 1})
        own.set("later", 1)

        self.assertIn("Restored 1 leaderboard and 303 Redis keys (0 replaced, 1 skipped)", restore(code=4))
        self.assertEqual(own.type("name"), b"zset")
        own.hset("hash", "extra", 1)
        self.assertIn("(305 replaced, 0 skipped)", restore("--replace"))
        self.assertEqual(self.scores("race"), {"ann": 1})
        self.assertEqual(own.mget("name", "later", *strings), [b"old", b"1", *strings.values()])
        self.assertEqual((own.ttl("name") > 0, own.ttl("hash"), own.dbsize()), (True, -1, 306))
        self.assertEqual((own.hgetall("hash"), own.smembers(b"\xff")), (fields, {b"a"}))
        self.assertEqual((own.zrange("pair", 0, -1), own.exists("single"), other.get("name")), ([b"ann"], 0, b"new"))
        # Verifying replays the records of both restores.
        laurel(self.folder, self.admin, "backup", "backup")
        self.assertEqual(self.administer("POST", "/projects/lab/restore", {"step": "AAAA"})["code"], "invalid_fields")
        self.administer("DELETE", "/projects/lab")
        self.assertIn("Undelete it first", restore(code=4))


class Refills(Stage):
    def test_a_gap_with_writes_to_a_restored_sorted_set_is_refilled(self) -> None:
        client: Any = self.enterContext(redis.Redis("127.0.0.1", self.redis, password=self.key, socket_timeout=PATIENCE))
        client.zadd("set", {"ann": 1})
        laurel(self.folder, self.admin, "backup", "backup", "--no-verify")
        client.delete("set")
        laurel(self.folder, self.admin, "restore-part", "backup", "--project", "default")
        self.assertNotIn("code", self.ask("POST", "/v1/scores/update", {"leaderboard": "set", "user": "bob", "score": 2}))
        laurel(self.folder, self.admin, "backup", "backup", "--no-verify")
        manifest = json.loads((self.folder / "backup/manifest.json").read_text())
        ends = [(shard["shard"], shard["logs"][-1]["last"]) for shard in manifest["shards"]]
        with contextlib.closing(sqlite3.connect(self.folder / "laurel-data/history.sqlite", timeout=PATIENCE)) as history, history:
            history.executemany("INSERT INTO history_gaps VALUES (?, 1, ?, 'cut', 0, 0)", ends)
        refill: list[str | Path] = [PROGRAMS / "laurel", "feed", "refill", "--from", "backup", "--set", "shards=2"]
        done = subprocess.run(refill, cwd=self.folder, capture_output=True, text=True, check=False, timeout=PATIENCE)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertEqual(self.administer("GET", "/feed")["gaps"], [])


class PurgedProjects(Stage):
    def test_it_returns_as_a_new_project_without_its_erased_and_banned_players(self) -> None:
        def restore(*words: str, code: int = 0) -> str:
            return laurel(self.folder, self.admin, "restore-part", "backup", "--project", "lab", "--into", "default", *words, code=code)

        def connect() -> Any:
            return self.enterContext(redis.Redis("127.0.0.1", self.redis, password=self.key, socket_timeout=PATIENCE))

        def race(user: str, score: int) -> None:
            self.ask("POST", "/v1/scores/update", {"leaderboard": "race", "user": user, "score": score, "dimensions": {"car": "red"}})

        def sign_in(secret: str | None) -> Any:
            return self.ask("POST", "/v1/sessions", {"device_secret": secret}, {"X-Api-Key": self.make_key("publishable")})

        new_key = self.key
        self.enter_test_project()
        guest = sign_in(None)
        self.create("race", {"dimensions": [{"name": "car", "of": "run"}]})
        for user in ("ann", "gone", "eve"):
            race(user, 1)
            self.ask("PUT", f"/v1/players/{user}", {"name": user.title()})
        connect().pipeline(transaction=False).set("name", "old").zadd("set", {"ann": 1}).execute()
        laurel(self.folder, self.admin, "backup", "backup", "--no-verify")
        early = passed_moment()
        self.ask("DELETE", "/v1/users/gone")
        self.ask("PUT", "/v1/hidden/eve")
        self.administer("DELETE", "/projects/lab")
        deleted = passed_moment()
        self.assertIn("lab wasn't", restore(code=4))
        self.administer("POST", "/projects/lab/purge")
        laurel(self.folder, self.admin, "backup", "backup", "--no-verify")
        self.assertIn("was purged by then", restore(code=1))
        self.assertIn("are unknown", restore("--at", early, code=1))
        self.assertIn("Restored 1 leaderboard and 2 Redis keys", restore("--at", deleted))
        self.key, self.project = new_key, "default"
        self.assertEqual(sign_in(guest["device_secret"]).get("user"), guest["user"])
        self.assertEqual(self.ask("GET", "/v1/hidden")["users"], ["eve"])
        race("bob", 2)
        top = self.ask("GET", "/v1/leaderboards/race/top?dimension=car:red")
        self.assertEqual([entry["user"] for entry in top["entries"]], ["bob", "ann"])
        self.assertEqual([self.ask("GET", f"/v1/players/{user}").get("name") for user in ("ann", "gone")], ["Ann", None])
        self.assertIn("linked accounts aren't restored", restore("--at", deleted, "--replace"))
        self.assertEqual((connect().get("name"), connect().zcard("set")), (b"old", 1))
        laurel(self.folder, self.admin, "backup", "backup")


class Archives(ConfiguredTest):
    def test_another_installation_needs_consent_and_no_download_is_left(self) -> None:
        def restore(*words: str, code: int = 0) -> str:
            admin = f"127.0.0.1:{self.ports['admin']}"
            return laurel(self.folder, admin, "restore-part", "archive", "--project", "default", *words, code=code)

        def has_base() -> bool:
            command: list[str | Path] = [PROGRAMS / "laurel", "backup", "verify", "archive"]
            return subprocess.run(command, cwd=self.folder, capture_output=True, check=False, timeout=PATIENCE).returncode == 0

        self.start()
        self.ask("POST", "/v1/leaderboards", {"id": "race"})
        self.start(f"backup={self.folder}/archive")
        eventually(has_base, costly=True)
        (self.folder / f"tmp/laurel-download-{os.getuid()}-killed/backup").mkdir(parents=True)
        with mock.patch.dict(os.environ, TMPDIR=str(self.folder / "tmp")):
            self.assertIn("1 replaced", restore("--replace"))
        self.assertEqual(list((self.folder / "tmp").iterdir()), [])
        self.running.close()
        shutil.rmtree(self.folder / "laurel-data")
        self.start()
        self.assertIn("another installation", restore(code=1))
        self.assertIn("Restored 1 leaderboard", restore("--foreign"))
