"""The continuous backup: what reaches the archive, and what outages, damage and expiry leave of it."""

import contextlib
import os
import shutil
import signal
import struct
import subprocess
import time
from collections.abc import Iterator
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

from fixtures.restores import BOARDS, passed_moment
from fixtures.shipping import Shipping, header, stored_kinds
from laureld import PROGRAMS, Document
from processes import run
from servers import Cluster, Standalone
from waiting import PATIENCE, eventually


def record_kinds(segment: Path) -> Iterator[int]:
    content = segment.read_bytes()
    offset = len(content) - header(segment)["recordByteCount"]
    while offset < len(content):
        length, kind = struct.unpack_from("<8xI5xB", content, offset)
        yield kind
        offset += 8 + length


class OneNode(Shipping):
    def test_a_timeline_survives_an_outage_and_a_kill_and_restores_any_moment(self) -> None:
        self.start()
        eventually(lambda: self.files("checks/*"))
        self.mount("node-0.log")
        self.score("in-outage")
        self.logged("shipping failed")
        self.servers.kill()
        self.score("after-kill")
        self.key = self.servers.administer("POST /projects/default/keys", {"name": "late-key", "scopes": ["read", "write"]})["key"]
        self.mount("disk")
        eventually(lambda: self.holds("late-key"))
        moment = datetime.now(UTC).isoformat(timespec="milliseconds")
        time.sleep(0.01)
        self.score("at-shutdown")
        self.servers.stop(signal.SIGTERM)
        self.assertRegex(self.laurel("backup", "list", self.archive), r"\ATIMELINE.*\n(1 .*\n)+\Z")
        self.assertIn("doesn't cover", self.laurel("backup", "verify", self.archive, "--at", "2020-01-01T00:00:00Z", code=1))
        self.restore()
        self.servers.stop(signal.SIGKILL)
        del self.expected["at-shutdown"]
        self.restore("--at", moment)

    def test_a_restored_node_is_protected_before_its_first_full_base(self) -> None:
        self.start()
        for timeline in (1, 2, 3):
            self.ship(f"in-life-{timeline}")
            eventually(partial(self.files, f"bases/{timeline:06}-*"))
            self.servers.stop(signal.SIGKILL)
            first, *later = self.files(f"bases/{timeline:06}-*")
            self.assertEqual("inheritance" in header(first), timeline > 1)
            for base in later:
                base.unlink()
            self.restore()

    def test_an_empty_node_leaves_an_encrypted_archive_alone(self) -> None:
        self.start(backup_key="k" * 32)
        self.score("secret-player")
        eventually(lambda: self.files("bases/*"))
        self.servers.stop(signal.SIGTERM)
        self.assertFalse(self.holds("secret-player", "*"))
        before = self.files("*")
        shutil.rmtree(self.servers.data(0))
        self.servers.start()
        self.logged("another installation")
        self.servers.stop(signal.SIGTERM)
        self.assertEqual(self.files("*"), before)
        del self.servers.environment["LAUREL_PEPPER"]
        self.restore()

    def test_damage_is_found_and_a_new_base_replaces_it(self) -> None:
        self.start(backup_verify_interval="1s")
        eventually(lambda: self.files("bases/*"))
        self.ship("victim")
        self.servers.stop(signal.SIGTERM)
        segment = next(file for file in self.files("log/*/*") if b"victim" in file.read_bytes())
        segment.write_bytes(segment.read_bytes().replace(b"victim", b"VICTIM"))
        self.assertRegex(self.laurel("backup", "verify", self.archive, code=1), f"{segment.name}.*intact up to")
        self.servers.start()
        self.logged("is damaged and will be replaced")
        eventually(lambda: len(self.files("checks/*")) > 1)
        self.servers.stop(signal.SIGKILL)
        self.assertRegex(self.laurel("backup", "list", self.archive), "damaged.*\n.*passed")
        # An unusable newest base isn't the end either.
        segment.write_bytes(segment.read_bytes().replace(b"VICTIM", b"victim"))
        self.files("manifest.json")[-1].unlink()
        self.restore()

    def test_expiry_removes_an_erased_player_and_always_leaves_a_backup(self) -> None:
        self.start(backup_retention="1s", checkpoint_seconds="1")
        self.score("stays")
        eventually(lambda: self.files("bases/*"))
        self.ship("forget-me")
        self.assertNotIn("code", self.ask("DELETE /v1/users/forget-me"))
        del self.expected["forget-me"]
        process, seen = self.servers.processes["node-0"], set()

        def is_gone() -> bool:
            """A frozen node leaves the archive as a kill would."""
            if tuple(self.files("*")) in seen:
                return False
            process.send_signal(signal.SIGSTOP)
            os.waitid(os.P_PID, process.pid, os.WSTOPPED)
            seen.add(tuple(self.files("*")))
            self.laurel("backup", "verify", self.archive)
            found = self.holds("forget-me", "*")
            process.send_signal(signal.SIGCONT)
            return not found

        eventually(is_gone)
        self.servers.stop(signal.SIGKILL)
        self.restore()

    def test_the_log_is_retained_up_to_a_limit_and_then_a_new_timeline_begins(self) -> None:
        self.start(backup_log_bytes=str(28 << 20), checkpoint_bytes=str(1 << 20), checkpoint_seconds="1", history="off")
        self.ask("POST /v1/leaderboards", {"id": "ballast"})
        eventually(lambda: self.files("checks/*"))

        def write_a_megabyte() -> None:
            update = {"leaderboard": "ballast", "score": time.monotonic(), "metadata": {"text": "x" * 900}}
            response = self.ask("POST /v1/scores/update", {"updates": [update | {"user": f"u{n}"} for n in range(1000)]})
            self.assertNotIn("code", response)
            time.sleep(0.05)

        def oldest() -> Path:
            return min((self.servers.data(0) / "log").glob("[0-9]*"))

        first = oldest()
        self.mount("node-0.log")
        for _ in range(20):
            write_a_megabyte()
        self.servers.restart()
        # Truncation follows the second checkpoint, and there is at most one a second.
        for _ in range(3):
            write_a_megabyte()
            time.sleep(1.1)
        self.assertEqual(oldest(), first)
        self.score("retained")
        self.mount("disk")
        eventually(lambda: self.holds("retained", "000001/log/*/*"))
        self.mount("node-0.log")
        self.score("in-the-gap")
        needed = max((self.servers.data(0) / "log").glob("[0-9]*"))
        self.assertGreater(needed, first)
        for _ in range(1000):
            if oldest() > needed:
                break
            write_a_megabyte()
        self.mount("disk")
        eventually(lambda: self.files("bases/000002-*"))
        self.servers.stop(signal.SIGKILL)
        self.restore()


class TwoGroups(Cluster):
    def settings(self, index: int) -> Document:
        return super().settings(index) | {"cluster-log-groups": 2}


class ThreeNodes(Shipping):
    def ship_in_a_database_outage(self) -> None:
        def allow_connections(state: str) -> None:
            assert isinstance(self.servers, Cluster)
            changes = "".join(f"ALTER DATABASE {name} ALLOW_CONNECTIONS {state};" for name in ("control0", "history0"))
            run(self.servers.tools / "psql", "-X", f"postgres://postgres@127.0.0.1:{self.servers.database}/postgres", "-c", changes,
                "-c", "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname LIKE '%0'")

        for board in BOARDS:
            self.ask("POST /v1/leaderboards", {"id": board})
        allow_connections("false")
        updates = [{"leaderboard": board, "user": "everywhere", "score": 1} for board in BOARDS]
        self.assertNotIn("code", self.ask("POST /v1/scores/atomic", {"updates": updates}))
        self.ship("in-outage")
        allow_connections("true")

    def test_the_timeline_continues_through_a_database_outage_failovers_and_resharding(self) -> None:
        self.start(TwoGroups)
        eventually(lambda: self.files("bases/*"))
        self.ship_in_a_database_outage()
        for index in range(3):
            # Unlike a killed shipper, a frozen one comes back and competes with its successor.
            process = self.servers.processes[f"node-{index}"]
            process.send_signal(signal.SIGSTOP)
            self.ship(f"without-{index}", (index + 1) % 3)
            process.send_signal(signal.SIGCONT)
        moment = passed_moment()
        self.ship("before-resharding")
        admin = ["--admin", f"127.0.0.1:{self.servers.admin}", "--token", f"@{self.servers.data(0)}/operator.key"]
        command = [str(PROGRAMS / "laurel"), "shards", "divide", "--to", "8", "--yes", *admin]
        eventually(lambda: subprocess.run(command, capture_output=True, check=False, timeout=PATIENCE).returncode == 0, costly=True)
        self.ship("after-resharding")
        self.laurel("restore-part", self.archive, "--project", "default", "--leaderboard", "coins", "--at", moment, "--replace", *admin)
        self.servers.stop(signal.SIGTERM)
        self.assertEqual([folder.name for folder in (self.archive / "timelines").iterdir()], ["000001"])
        environment = self.servers.environment
        self.servers = self.enterContext(contextlib.closing(Standalone(self.folder)))
        self.servers.environment = environment
        self.assertIn("8 shards", self.laurel("backup", "verify", self.archive))
        self.assertEqual([log["position"] > 0 for log in header(self.files("log/*/*")[-1])["state"]["logs"]], [True, True])
        shipped = {kind for segment in self.files("log/*/*") for kind in record_kinds(segment)}
        # No node writes a checkpoint mark.
        self.assertEqual([name for name, kind in stored_kinds("LogRecord.swift").items() if kind not in shipped], ["checkpointMark"])
        self.restore("--shards", "4")
        self.assertEqual([self.ask(f"GET /v1/leaderboards/{board}")["entry_count"] for board in BOARDS], [1] * len(BOARDS))
        self.assertEqual(len(self.ask("GET /v1/events?user=everywhere&type=score.changed")["events"]), len(BOARDS))
