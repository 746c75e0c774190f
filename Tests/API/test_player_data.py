"""Exporting and erasing a player, and purging deleted projects and tenants."""

import json
import re
import shutil
from pathlib import Path

import redis
from fixtures.player_data import CLOSED, CUP, LEAVER, MAIL, RACE, DataTest
from waiting import PATIENCE, eventually


class Erasure(DataTest):
    def setUp(self) -> None:
        super().setUp()
        self.start()
        self.enter("game")

    def assert_only_bob_is_in(self, backup: str) -> None:
        content = b"".join(file.read_bytes() for file in (self.folder / backup).rglob("*") if file.is_file())
        self.assertEqual([word for word in (LEAVER, MAIL, "bob@example.com") if word.encode() in content], ["bob@example.com"])

    def assert_bob_is_unaffected(self) -> None:
        for path in (f"{RACE}/top?", f"{RACE}/top?dimension=car:red&", f"{CUP}/top?"):
            entries = self.ask("GET", f"{path}{CLOSED}&metadata=true")["entries"]
            self.assertEqual([(entry["user"], entry["metadata"]) for entry in entries], [("bob", {"mail": "bob@example.com"})])
        self.assertIn(b"no_reward", self.request("POST", f"{CUP}/rewards/bob/claim?{CLOSED}")[1])

    def test_a_backup_straight_after_an_erasure_lacks_the_player_and_can_be_continued_and_restored(self) -> None:
        self.play()
        self.ask("PUT", f"{RACE}/hidden/{LEAVER}")
        self.restart()
        self.ask("DELETE", f"/v1/users/{LEAVER}")
        self.laurel("backup", "backup")
        self.assert_only_bob_is_in("backup")
        self.submit("race", "cid", 99)
        self.laurel("backup", "backup", "--full")
        self.assert_only_bob_is_in("backup")

        self.stop()
        self.laurel("backup", "offline", "--data-dir", "laurel-data")
        self.assert_only_bob_is_in("offline")

        old = (self.folder / "laurel-data").rename(self.folder / "old")
        self.laurel("restore", "backup", "--to-directory", "laurel-data", "--set", "log-segment-bytes=16777216")
        shutil.copy(old / "pepper", self.folder / "laurel-data")
        self.restart()
        self.assert_bob_is_unaffected()
        self.assertEqual([entry["user"] for entry in self.ask("GET", f"{RACE}/top")["entries"]], ["cid", "bob"])

    def test_a_backup_of_a_node_without_checkpoints_lacks_the_player(self) -> None:
        self.play()
        self.assertEqual(self.laurel("players", "erase", LEAVER, "--yes"), "Erased the player from 2 leaderboards.\n")
        self.laurel("backup", "backup", "--no-verify")
        self.assert_only_bob_is_in("backup")
        self.laurel("backup", "verify", "backup")

    def test_an_erasure_reaches_the_rankings_that_an_undo_would_restore(self) -> None:
        self.play()
        replay = f"{CUP}/replays/" + self.ask("POST", f"{CUP}/replays", {"without_users": [LEAVER]})["id"]
        self.ask("POST", f"{replay}/adopt")
        self.node.catch_up("feed", "replays")
        self.assertEqual(self.ask("GET", replay)["state"], "adopted")
        self.restart()
        cup = self.ask("GET", f"/v1/users/{LEAVER}/export")["leaderboards"][0]
        self.assertIsNotNone(cup["excluded_until"])
        self.assertEqual([(entry["season"], entry["replay"]) for entry in cup["entries"]], [(None, True), ("2090-W10", True)])
        self.ask("DELETE", f"/v1/users/{LEAVER}")
        self.laurel("backup", "backup")
        self.assert_only_bob_is_in("backup")
        self.node.catch_up("feed", "replays", "retention")
        self.assertTrue(self.ask("GET", "/v1/events?type=user.erased")["events"])
        self.assertNotIn("leaver", self.dump("history"))

    def test_a_node_scrubs_closed_seasons_that_nobody_loads(self) -> None:
        self.play()
        self.restart("checkpoint-seconds=86400")
        self.ask("DELETE", f"/v1/users/{LEAVER}")
        self.assertIn(MAIL.encode(), self.checkpoints())
        self.restart("checkpoint-seconds=1")
        eventually(lambda: MAIL.encode() not in self.checkpoints())
        self.restart()
        self.assert_bob_is_unaffected()

    def test_the_audit_log_is_redacted_after_a_crash_during_an_outage(self) -> None:
        for user in ("steam%2F42", "bob"):
            self.ask("PUT", f"/v1/hidden/{user}")
        key = self.key
        with self.database("control") as database:
            database.execute("BEGIN IMMEDIATE")
            self.ask("DELETE", "/v1/users/steam%2F42")
            self.running.close()
        self.start()
        self.key = key
        self.ask("PUT", "/v1/hidden/steam%2F42")
        self.node.catch_up("access", "feed", "retention")
        self.assertEqual(self.audit("player.hide")[0], "game/a player")
        self.assertEqual(self.audit("player.hide")[1:], ["game/bob", "game/steam%2F42"])

    def test_without_a_history_an_erasure_fails_until_the_audit_log_is_redacted(self) -> None:
        self.restart("history=off")
        self.ask("PUT", "/v1/hidden/ann")
        with self.database("control") as database:
            database.execute("BEGIN IMMEDIATE")
            self.assertEqual(self.request("DELETE", "/v1/users/ann")[0], 503)
        eventually(lambda: self.request("DELETE", "/v1/users/ann")[0] == 200)
        self.assertEqual(self.audit("player.hide"), ["game/a player"])

    def test_corrupt_replay_rows_neither_stall_an_erasure_nor_keep_the_name(self) -> None:
        self.play()
        with self.database("history") as database:
            for board, progress in (("race", f'{{"withoutUsers":["{LEAVER}'), ("cup", "?")):
                database.execute("INSERT INTO history_replays VALUES ('game', ?, 'r', 1, '', NULL, ?)", (board, progress))
        self.ask("DELETE", f"/v1/users/{LEAVER}")
        # Polls, to show that an erasure finishes by itself.
        eventually(lambda: self.ask("GET", "/v1/events?type=user.erased")["events"])
        eventually(lambda: "leaver" not in self.dump("history"))


class Export(DataTest):
    def test_an_export_has_everything_about_one_player_and_nothing_after_their_erasure(self) -> None:
        self.start()
        self.enter("game")
        self.play()
        self.ask("PUT", f"{RACE}/rules", {"rules": [{"rule": "beyond", "score": 500, "then": "hide"}]})
        self.submit("race", LEAVER, 900)
        path = f"/v1/events?user={LEAVER}&type=score.changed&leaderboard=race"
        self.node.catch_up("feed")
        cheat = self.ask("GET", path)["events"][1]["id"]
        self.ask("PUT", f"{RACE}/strikes/{cheat}")
        self.ask("PUT", f"/v1/hidden/{LEAVER}")
        self.ask("PATCH", RACE, {"windows": []})
        self.node.catch_up("feed")
        self.assertEqual(len(self.ask("GET", "/v1/events?type=score.struck,user.hidden,reward.claimed")["events"]), 3)
        self.restart()

        export = self.ask("GET", f"/v1/users/{LEAVER}/export")
        cup, race = export["leaderboards"]
        self.assertEqual((export["user"], export["banned"], cup["hidden"], race["hidden"]), (LEAVER, True, False, True))
        self.assertEqual(
            [(entry["season"], entry["closed"], entry.get("value"), entry["score"], entry["metadata"]) for entry in race["entries"]],
            [(season, bool(season), car, 50, {"mail": MAIL}) for car in (None, "red") for season in (None, "2090-W10")])
        self.assertEqual(race["dimensions"]["clan"], "bees")
        self.assertEqual((cup["seat"]["season"], cup["seat"]["attempts_used"]), ("2090-W10", 1))
        self.assertEqual([(claim["season"], claim["reward"]) for claim in cup["claims"]], [("2090-W10", "gold")])
        self.assertEqual([strike["id"] for strike in race["strikes"]], [cheat])
        self.assertEqual((len(export["reviews"]), export["reviews"]), (1, self.ask("GET", "/v1/reviews")["reviews"]))
        self.assertEqual(export["events"], self.ask("GET", f"/v1/events?user={LEAVER}")["events"])
        self.assertNotIn("bob", json.dumps(export))
        for text in (self.laurel("players", "export", LEAVER), self.download()):
            self.assertEqual(json.loads(text) | {"exported_at": export["exported_at"]}, export)
        self.assertEqual(self.audit("player.export"), [f"game/{LEAVER}"] * 3)

        self.ask("DELETE", f"/v1/users/{LEAVER}")
        self.node.catch_up("feed", "retention")
        self.assertNotIn("leaver", self.dump("history"))
        export = self.ask("GET", f"/v1/users/{LEAVER}/export")
        self.assertEqual([name for name, value in export.items() if value], ["user", "project", "exported_at"])
        self.laurel("backup", "backup")
        self.assertEqual([file for file in Path(self.folder, "backup").rglob("*") if file.is_file() and b"leaver" in file.read_bytes()], [])

    def download(self) -> str:
        client, token = self.connect("admin"), (self.folder / "laurel-data/operator.key").read_text().strip()
        client.request("POST", "/sign-in", f"token={token}", {
            "Content-Type": "application/x-www-form-urlencoded", "Origin": f"http://127.0.0.1:{self.ports['admin']}"})
        response = client.getresponse()
        response.read()
        client.request("GET", f"/p/game/player/export?user={LEAVER}", headers={"Cookie": response.headers["set-cookie"]})
        return client.getresponse().read().decode()

    def test_an_export_has_more_than_a_page_of_events(self) -> None:
        self.start()
        self.ask("POST", "/v1/leaderboards", {"id": "race"})
        for start in (0, 600):
            self.ask("POST", "/v1/scores/update", {
                "updates": [{"leaderboard": "race", "user": "ann", "score": start + score} for score in range(600)]})

        def scores() -> list[int]:
            events = self.ask("GET", "/v1/users/ann/export")["events"]
            return [event["data"]["score"] for event in events if event["type"] == "score.changed"]

        self.node.catch_up("feed")
        self.assertEqual(scores(), list(range(1200)))


class Purging(DataTest):
    def fill(self, project: str, tenant: str = "default") -> None:
        self.enter(project, tenant)
        self.ask("POST", "/v1/leaderboards", {"id": "race", "dimensions": [{"name": "car", "of": "run"}]})
        for score in (2, 1):
            self.submit("race", f"player-of-{project}", score, dimensions={"car": "red"})
        self.ask("PUT", f"/v1/hidden/cheater-of-{project}")
        self.node.catch_up("feed")
        self.assertTrue(self.ask("GET", "/v1/events?type=score.changed")["events"])

    def test_a_deleted_tenant_is_purged_and_its_neighbour_is_not(self) -> None:
        self.start("redis=127.0.0.1:0")
        port = self.node.port("redis")
        self.ask("POST", "/admin/v1/tenants", {"id": "acme", "name": "Acme", "plan": "unlimited"})
        self.ask("POST", "/admin/v1/tenants/acme/members", {"email": "owner-of-gone@example.com", "role": "owner"})
        for project in ("gone", "gone~redis"):
            self.fill(project, "acme")
            with redis.Redis("127.0.0.1", port, password=self.key, socket_timeout=PATIENCE) as client:
                pipeline = client.pipeline(transaction=False).set("text", "value-of-gone").hset("hash", "field-of-gone", 1)
                for number in range(300):
                    pipeline.execute_command("SELECT", number % 3)
                    pipeline.zadd(f"set-{number}", {"member-of-gone": 1})
                pipeline.execute()
        self.fill("kept")
        self.ask("DELETE", "/admin/v1/tenants/acme")
        self.restart("purge-after-seconds=0")

        # The second round removes what the feed has stored after the first.
        for _ in range(2):
            self.node.catch_up("feed", "retention")
        self.assertEqual(self.audit("project.purge", "detail").count("finished"), 2)
        self.assertTrue(self.audit("tenant.purge"))
        self.assertNotIn("'gone", self.dump("history"))
        self.restart()
        for stored in (self.checkpoints(), self.dump("history").encode(), self.dump("control").encode()):
            self.assertEqual(set(re.findall(rb"-of-(gone|kept)", stored)), {b"kept"})
        with self.database("history") as history, self.database("control") as control:
            self.assertEqual(history.execute("SELECT count(*) FROM history_players").fetchone(), (1,))
            usage = dict(control.execute("SELECT metric, value FROM usage_counters WHERE project = 'gone' ORDER BY day"))
        self.assertEqual([usage[name] for name in ("leaderboards", "entries", "stored_bytes", "scores_accepted")], [0, 0, 0, 1])
        self.assertEqual(self.audit("tenant.purge"), ["acme"])

    def test_a_project_is_kept_within_the_period_or_if_the_control_database_lacks_it(self) -> None:
        self.start()
        self.fill("unknown")
        self.stop()
        for file in self.folder.glob("laurel-data/control.sqlite*"):
            file.unlink()
        with self.assertRaisesRegex(EOFError, "is missing") as refusal:
            self.start()
        self.start(*re.findall(r"lost-installation=\d+", str(refusal.exception)))
        for project in ("recent", "old"):
            self.fill(project)
            self.ask("DELETE", f"/admin/v1/projects/{project}")
        # However slow the test is, this one's period hasn't ended.
        with self.database("control") as database:
            database.execute("UPDATE audit_log SET at = at + 86400000 WHERE action = 'project.delete' AND target = 'recent'")
        self.restart("purge-after-seconds=1")
        # Polls, to show that purging runs by itself.
        eventually(lambda: "finished" in self.audit("project.purge", "detail"))
        self.restart()
        self.assertEqual(set(re.findall(rb"-of-(unknown|recent|old)", self.checkpoints())), {b"unknown", b"recent"})
        self.assertEqual(self.audit("project.purge"), ["old", "old"])
