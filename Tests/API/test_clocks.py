"""A standalone node whose clock jumps. The drill has the cases of a cluster."""

import json
import time
from datetime import UTC, datetime
from typing import Any

from configured import ConfiguredTest
from fixtures.players import SIGNER
from laureld import PROGRAMS
from movable_clock import DAY, MovableClock
from player_tokens import token
from processes import run
from waiting import eventually

RACE = "/v1/leaderboards/race"
UNCONFIRMED = "The clock is 10 days ahead of the last trusted time"


def moment(seconds_ahead: int = 0) -> str:
    return datetime.fromtimestamp(time.time() + seconds_ahead, UTC).isoformat(timespec="milliseconds").replace("+00:00", "Z")


class ClockTest(ConfiguredTest):
    def setUp(self) -> None:
        super().setUp()
        self.clock = MovableClock(self.folder)
        # A Tuesday, so that no week ends by itself.
        self.base = int(datetime(2031, 3, 4, tzinfo=UTC).timestamp() - time.time())
        self.jump(0)

    def jump(self, seconds: int) -> None:
        self.clock.set(self.base + seconds)

    def boot(self, *settings: str) -> None:
        self.start(*settings, **self.clock.environment)

    def begin(self, *settings: str) -> None:
        self.boot(*settings)
        self.ask("POST", "/v1/leaderboards", {"id": "race", "windows": [{"name": "weekly", "every": "week"}]})
        self.first = self.season_of_score("ann")

    def switch_off(self) -> None:
        self.node.stop()
        file = self.node.data / "clock.json"
        file.write_text(json.dumps(json.loads(file.read_text()) | {"boot": "earlier"}))

    def submit(self, user: str, **more: object) -> Any:
        return self.ask("POST", "/v1/scores/update", {"leaderboard": "race", "user": user, "score": 1, **more})

    def season_of_score(self, user: str) -> str:
        window = self.submit(user)["windows"][0]
        self.assertTrue(window["accepted"])
        return str(window["season"])

    def weekly(self) -> set[str]:
        return {entry["user"] for entry in self.ask("GET", f"{RACE}/top?window=weekly")["entries"]}

    def faults(self) -> str:
        faults = self.ask("GET", "/admin/v1/diagnostics")["items"][0]["faults"]
        return " ".join(fault["message"] for fault in faults if fault["kind"] == "clocks")

    def laurel(self, command: str) -> str:
        return run(PROGRAMS / "laurel", *command.split(), cwd=self.folder, env={"LAUREL_HTTP": f"http://127.0.0.1:{self.ports['http']}"})

    def test_a_clear_works_while_the_clock_is_behind_the_data(self) -> None:
        self.begin()
        self.jump(-3600)
        self.assertNotIn("code", self.ask("POST", f"{RACE}/clear"))
        self.submit("bob")
        self.assertEqual(self.weekly(), {"bob"})
        self.assertNotIn("code", self.ask("POST", f"{RACE}/undo-clear?force=true"))
        self.boot()
        self.assertEqual(self.weekly(), {"ann"})

    def test_a_jump_that_is_corrected_leaves_no_trace(self) -> None:
        self.begin()
        self.jump(10 * DAY)
        self.assertEqual(self.season_of_score("bob"), self.first)
        self.assertIn(UNCONFIRMED, self.faults())
        self.node.line(UNCONFIRMED)
        self.jump(0)
        self.assertEqual(self.faults(), "")
        self.boot()
        self.assertEqual(self.season_of_score("cid"), self.first)
        self.assertEqual(self.weekly(), {"ann", "bob", "cid"})

    def test_neither_a_restart_nor_a_reboot_confirms_a_jump(self) -> None:
        self.begin()
        self.node.stop()
        self.jump(10 * DAY)
        for user in ("bob", "cid"):
            self.boot()
            self.assertEqual(self.season_of_score(user), self.first)
            self.assertIn(UNCONFIRMED, self.faults())
            self.switch_off()

    def test_a_directory_of_an_earlier_release_is_guarded_too(self) -> None:
        self.clock.set(0)
        self.begin()
        self.node.stop()
        (self.node.data / "clock.json").unlink()
        self.clock.set(10 * DAY)
        self.boot()
        self.assertIn(UNCONFIRMED, self.faults())

    def test_a_machine_that_was_switched_off_comes_back_by_itself(self) -> None:
        self.begin()
        self.switch_off()
        self.jump(1800)
        self.boot()
        self.assertEqual(self.faults(), "")
        self.switch_off()
        self.jump(30 * DAY)
        self.boot("clock-confirm-seconds=1")
        eventually(lambda: not self.faults())
        self.assertEqual(self.season_of_score("bob"), "2031-W14")
        self.node.catch_up("due_work", "feed")
        self.assertTrue(self.ask("GET", "/v1/events?type=season.closed")["events"])

    def test_a_restore_refuses_a_time_that_later_writes_were_dated_before(self) -> None:
        def await_backup(until: str) -> None:
            eventually(lambda: (self.ask("GET", "/admin/v1/backup/status").get("complete_until") or "") > until)

        backup = (f"backup={self.folder}/backup", "backup-retention=30d")
        self.clock.set(-2 * DAY)
        self.begin(*backup)
        await_backup(moment(-2 * DAY))
        self.switch_off()
        self.clock.set(0)
        self.boot(*backup)
        self.submit("bob")
        await_backup(moment(-2 * DAY))
        self.boot(*backup, "clock-confirm-seconds=0")
        await_backup(moment())
        confirmed = moment()
        self.node.stop()
        with self.assertRaisesRegex(AssertionError, "may include later writes"):
            self.laurel(f"restore backup --at {moment(-DAY)} --to-directory early")
        self.laurel(f"restore backup --at {confirmed} --to-directory late")

    def test_a_start_in_1970_hides_no_earlier_moment_of_the_backup(self) -> None:
        def status() -> Any:
            return self.ask("GET", "/admin/v1/backup/status")

        backup = f"backup={self.folder}/backup"
        self.clock.set(0)
        self.begin(backup)
        eventually(lambda: status()["complete_until"])
        before = moment()
        eventually(lambda: status()["complete_until"] > before)
        self.submit("bob")
        self.switch_off()
        self.clock.set(100 - int(time.time()))
        self.boot(backup)
        self.node.line("base 000002-")
        self.assertNotIn("disappeared", str(status()))
        self.clock.set(0)
        eventually(lambda: (status()["complete_until"] or "") > before)
        self.node.stop()
        with self.assertRaisesRegex(AssertionError, "add --timeline 1"):
            self.laurel(f"restore backup --at {before} --to-directory refused")
        self.laurel(f"restore backup --at {before} --timeline 1 --to-directory restored")

    def test_clients_with_either_time_are_served_while_the_node_waits(self) -> None:
        self.begin()
        self.ask("PATCH", "/admin/v1/projects/default/settings", {"player_tokens": {"keys": [SIGNER]}})

        def is_accepted(ahead: int) -> bool:
            return "entries" in self.ask("GET", f"{RACE}/top", headers={"Authorization": f"Bearer {token('ann', self.base + ahead)}"})

        self.assertTrue(is_accepted(3600))
        self.assertFalse(is_accepted(400 * DAY))
        self.jump(400 * DAY)
        self.assertEqual([is_accepted(ahead) for ahead in (-60, 3600, 400 * DAY + 3600)], [False, True, True])
        self.assertEqual(self.submit("bob", at=moment(self.base + 400 * DAY))["code"], "unavailable")

    def test_data_ahead_of_the_clock_is_reported_and_repaired(self) -> None:
        # The last Tuesday, since the commands read the real clock.
        self.base -= 7 * DAY * (self.base // (7 * DAY) + 1)
        self.jump(0)
        backup = f"backup={self.folder}/backup"
        self.begin(backup, "clock-confirm-seconds=0")
        eventually(lambda: self.ask("GET", "/admin/v1/backup/status").get("complete_until"))
        before = moment(self.base)
        eventually(lambda: self.ask("GET", "/admin/v1/backup/status")["complete_until"] > before)
        self.node.stop()
        self.jump(10 * DAY)
        self.boot(backup, "clock-confirm-seconds=0")
        future = self.season_of_score("bob")
        self.node.stop()

        self.jump(0)
        self.boot(backup)
        self.assertEqual(self.season_of_score("cid"), future)
        self.assertEqual(self.weekly(), {"bob", "cid"})
        self.assertGreater(self.ask("GET", f"{RACE}/resets?window=weekly")["seasons"][0]["season"], future)
        self.assertIn("The data is 10 days ahead of the clock", eventually(self.faults))

        (self.folder / "race.csv").write_text(self.laurel("export race --window weekly"))
        self.node.stop()
        spoiled = self.node.data.rename(self.folder / "spoiled")
        self.laurel(f"restore backup --at {before} --to-directory laurel-data")
        (spoiled / "pepper").replace(self.node.data / "pepper")
        self.boot(backup)
        self.laurel("import race.csv --at none --add")
        self.assertEqual(self.season_of_score("dan"), self.first)
        self.assertEqual((self.weekly(), self.faults()), ({"ann", "bob", "cid", "dan"}, ""))
