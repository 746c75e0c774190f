"""A backup location has one writer, and may come back empty, older or foreign. Its writer's clock may be wrong."""

import shutil
import signal
import struct
from datetime import UTC, datetime
from unittest import mock

from buckets import FaultyProxy, S3Server
from fixtures.restores import passed_moment
from fixtures.shipping import Shipping, header
from laureld import REPOSITORY, SMALL_SEGMENTS, Document, Laureld, on_free_ports
from processes import run
from servers import probe
from waiting import eventually

SECOND = "another node was writing"


class Location(Shipping):
    def status(self, node: Laureld | None = None) -> Document:
        return dict(node.administer("GET", "/backup/status")) if node else self.servers.administer("GET /backup/status")

    def await_ok(self, node: Laureld | None = None) -> None:
        eventually(lambda: self.status(node)["state"] == "ok")

    def await_problem(self, words: str, node: Laureld | None = None) -> None:
        eventually(lambda: words in str(self.status(node)["problems"]))

    def start_other(self, *settings: str) -> Laureld:
        return self.enterContext(Laureld(
            self.folder, "shards=4", SMALL_SEGMENTS, *on_free_ports("http", "admin"), *settings, environment=self.servers.environment))

    def refusal(self, *words: str) -> str:
        return self.laurel("restore", self.archive, "--to-directory", self.folder / "unused", *words, code=1)

    def await_idle(self) -> None:
        eventually(lambda: self.files("checks/*"))


class Writers(Location):
    def come_back(self) -> None:
        """Starts the original, which finds that it was replaced."""
        self.servers.launch("node-0", *self.servers.arguments(0))
        eventually(lambda: probe(self.servers.admin))
        self.await_problem(SECOND)
        self.assertEqual(probe(self.servers.ports[0]), b"503")

    def test_a_copy_stays_out_until_it_is_told_to_take_over(self) -> None:
        self.start()
        self.await_idle()
        bases = self.files("bases/*")
        copy = self.start_other(f"restore-from={self.archive}", "backup-retention=1s")
        self.await_problem(SECOND, copy)
        self.assertEqual(self.status()["state"], "ok")
        self.servers.stop(signal.SIGTERM)
        copy.stop()
        copy = Laureld(self.folder, "shards=4", SMALL_SEGMENTS, *on_free_ports("http", "admin"), "backup-retention=1s",
                       environment=self.servers.environment)
        self.addCleanup(copy.kill)
        copy.line("Laurel has started, but is a duplicate")
        self.assertEqual(probe(copy.port()), b"503")
        self.await_problem(SECOND, copy)
        self.assertEqual(self.files("000002/log/*/*"), [])
        (copy.data / "backup-refused").unlink()
        first = eventually(lambda: self.files("bases/000002-*"))[0]
        self.assertEqual(probe(copy.port()), b"200")
        eventually(lambda: not first.exists())
        self.assertEqual(self.files("bases/000001-*"), bases)

    def test_a_clone_of_a_running_node_stays_out(self) -> None:
        self.start()
        self.await_idle()
        process = self.servers.processes["node-0"]
        process.send_signal(signal.SIGSTOP)
        shutil.copytree(self.servers.data(0), self.folder / "laurel-data")
        process.send_signal(signal.SIGCONT)
        self.await_problem(SECOND, self.start_other())
        self.assertEqual(len({header(file)["state"]["writer"] for file in self.files("log/*/*")}), 1)

    def test_a_frozen_node_gives_way_to_its_successor(self) -> None:
        self.start()
        self.await_idle()
        self.servers.processes["node-0"].send_signal(signal.SIGSTOP)
        copy = self.start_other(f"restore-from={self.archive}")
        eventually(lambda: self.files("bases/000002-*"))
        self.servers.processes["node-0"].send_signal(signal.SIGCONT)
        self.score("thawed")
        self.await_problem(SECOND)
        self.assertEqual((probe(self.servers.ports[0]), probe(copy.port())), (b"503", b"200"))
        self.await_problem("timeline 1 came back", copy)
        self.assertIn("--timeline", self.refusal())
        self.laurel("backup", "verify", self.archive, "--timeline", "1")
        copy.stop()
        (self.servers.data(0) / "backup-refused").unlink()
        eventually(lambda: self.files("bases/000003-*"))
        self.await_ok()
        self.servers.stop(signal.SIGTERM)
        self.restore()

    def test_a_restore_does_not_choose_between_a_returned_node_and_its_successor(self) -> None:
        self.start()
        self.await_idle()
        self.servers.stop(signal.SIGTERM)
        copy = self.start_other(f"restore-from={self.archive}")
        eventually(lambda: self.files("bases/000002-*"))
        self.come_back()
        self.score("returned")
        self.assertIn("timeline 1 came back", self.refusal())
        self.await_problem("timeline 1 came back", copy)
        copy.stop()
        (self.servers.data(0) / "backup-refused").unlink()
        eventually(lambda: self.files("bases/000003-*"))
        self.await_ok()
        self.servers.stop(signal.SIGTERM)
        self.restore()

    def test_a_node_that_returns_after_its_successor_has_stopped_stays_out(self) -> None:
        self.start()
        self.await_idle()
        self.servers.stop(signal.SIGKILL)
        successor = self.start_other(f"restore-from={self.archive}")
        eventually(lambda: self.files("bases/000002-*"))
        successor.stop()
        self.come_back()
        self.assertEqual(self.files("000003/*/*/*"), [])
        self.assertIn("timeline 1 came back", self.refusal())
        self.servers.stop(signal.SIGTERM)
        (self.servers.data(0) / "backup-refused").unlink()
        self.servers.start()
        eventually(lambda: self.files("bases/000003-*"))
        self.await_ok()
        self.servers.stop(signal.SIGTERM)
        self.restore()

    def test_a_node_that_goes_back_to_a_disk_snapshot_names_the_timeline_with_its_lost_writes(self) -> None:
        self.start()
        self.await_idle()
        self.servers.stop(signal.SIGTERM)
        shutil.copytree(self.servers.data(0), self.folder / "laurel-data")
        self.servers.start()
        self.ship("after-the-snapshot")
        self.servers.stop(signal.SIGTERM)
        reverted = self.start_other()
        eventually(lambda: self.files("bases/000002-*"))
        self.assertIn("timeline 1 has writes", self.refusal())
        self.await_problem("timeline 1 has writes", reverted)
        reverted.stop()
        self.restore("--timeline", "1")
        self.await_ok()

    def test_a_bucket_that_accepts_every_conditional_write_is_reported(self) -> None:
        proxy = self.enterContext(FaultyProxy(S3Server.shared()))
        proxy.fault = lambda method, path: (200, "") if method == "PUT" and "/probes/" in path else None
        with mock.patch.dict("os.environ", proxy.environment):
            self.start(backup=proxy.s3.location())
        self.await_problem("ignores conditional writes")
        proxy.fault = lambda _method, _path: None
        self.await_ok()


class Replacements(Location):
    def swap(self, name: str) -> None:
        """After an outage, so that no write is in flight."""
        self.mount("node-0.log")
        self.score(f"before-{name}")
        self.await_problem("shipping failed")
        self.mount(name)

    def test_an_older_or_empty_location_is_refilled_and_a_foreign_one_is_left_alone(self) -> None:
        self.start()
        other = self.start_other(f"backup={self.folder}/foreign/archive")
        self.await_ok(other)
        other.stop()
        self.await_idle()
        shutil.copytree(self.folder / "disk", self.folder / "older", ignore=shutil.ignore_patterns(".*"))
        self.ship("lost")
        self.mount("older")
        self.ship("after-the-loss")
        eventually(lambda: self.holds("lost"))
        self.logged("has lost the latest segments")
        self.await_ok()
        self.laurel("backup", "verify", self.archive)

        foreign = sorted((self.folder / "foreign").rglob("*"))
        self.swap("foreign")
        self.await_problem("another installation")
        self.assertEqual(sorted((self.folder / "foreign").rglob("*")), foreign)

        (self.folder / "empty").mkdir()
        self.mount("empty")
        self.await_problem("all bases disappeared")
        self.await_idle()
        self.servers.stop(signal.SIGTERM)
        self.restore()


class Clocks(Location):
    def set_clock(self, days: int) -> None:
        with (self.folder / "clock").open("r+b") as clock:
            clock.write(struct.pack("q", days * 86400))

    def test_a_clock_that_was_ahead_hides_neither_the_age_nor_a_score(self) -> None:
        self.start(clock_confirm_seconds="0", backup_retention="30d")
        self.await_idle()
        self.score("before")
        before = passed_moment()
        self.servers.stop(signal.SIGTERM)
        run("cc", "-shared", "-fPIC", "-o", self.folder / "clock.so", REPOSITORY / "loadtest/tenfold/clock.c")
        (self.folder / "clock").touch()
        self.set_clock(10)
        self.servers.launch(
            "node-0", *self.servers.arguments(0), LD_PRELOAD=f"{self.folder}/clock.so", TENFOLD_CLOCK=f"{self.folder}/clock")
        self.servers.start()
        self.ship("ahead")
        during = passed_moment()
        self.await_ok()
        self.mount("node-0.log")
        self.set_clock(0)
        eventually(lambda: self.status()["age_seconds"])
        self.mount("disk")
        eventually(lambda: self.files("bases/000002-*"))
        self.ship("corrected")
        after = passed_moment()
        self.assertLess(datetime.fromisoformat(self.status()["restorable_until"]), datetime.now(UTC))
        self.servers.stop(signal.SIGTERM)
        for moment in (during, after):
            self.assertIn("a clock was ahead", self.refusal("--at", moment))
        self.restore()
        self.servers.stop(signal.SIGTERM)
        self.expected = {"before": 0}
        self.restore("--at", before)
