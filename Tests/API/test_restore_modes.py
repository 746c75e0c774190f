"""Restores beside a running original: copies, the warnings of an ordinary restore, and the databases alone."""

import contextlib
import signal
import socket
import subprocess
import tempfile
import threading
import unittest
from pathlib import Path

from client import Client
from fixtures.postgres_history import WithPostgres
from fixtures.restores import Restorable, RestorableCluster, passed_moment
from fixtures.webhooks import Receiver
from laureld import PROGRAMS, Document
from processes import run
from servers import Standalone
from stage import SUM
from waiting import PATIENCE, eventually

NOTICE = "This installation is a copy"


class Pair(RestorableCluster):
    size = 2


class Single(Restorable, WithPostgres):
    def settings(self, index: int) -> Document:
        url = f"postgres://postgres@127.0.0.1:{self.database}/postgres?sslmode=disable"
        return super().settings(index) | {"control": url, "history": url}


class ModeTest(unittest.TestCase):
    kind = Restorable

    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-restores-")))
        self.receiver = self.enterContext(Receiver())
        threading.Thread(target=self.receiver.serve_forever, args=(0.05,), daemon=True).start()
        self.addCleanup(self.receiver.shutdown)
        self.server, self.backup = self.enterContext(contextlib.closing(self.kind(self.folder))), self.folder / "backup"
        self.server.more = {"backup": self.backup, "webhook-allow": "127.0.0.1"}
        self.server.environment["LAUREL_LOG_SEGMENT_BYTES"] = str(16 << 20)
        self.server.open()
        self.key, self.origin = (self.server.data(0) / "admin.key").read_text().strip(), f"http://127.0.0.1:{self.receiver.server_port}"
        self.server.administer("POST /projects/default/endpoints", {"url": f"{self.origin}/s3cret", "types": ["leaderboard.created"]})
        self.score(self.server, "ann")
        self.assertEqual(self.delivered("ann"), {"ann"})
        self.await_backup()

    def ask(self, server: Standalone, request: str, body: object = None) -> Document:
        with contextlib.closing(Client(server.ports[0], self.key)) as client:
            return client.ask(request, body)

    def score(self, server: Standalone, user: str, board: str = "ann") -> None:
        """Also creates a leaderboard with the user's name, because scores have no webhooks."""
        self.ask(server, "POST /v1/leaderboards", {"id": user, **SUM})
        self.assertNotIn("code", self.ask(server, "POST /v1/scores/update", {"leaderboard": board, "user": user, "score": 1}))

    def expect_events(self, server: Standalone, *users: str) -> None:
        def scorers() -> list[str]:
            return sorted(event["data"]["user"] for event in self.ask(server, "GET /v1/events?type=score.changed").get("events", []))

        eventually(lambda: set(scorers()) >= set(users))
        self.assertEqual(scorers(), sorted(users))

    def delivered(self, last: str) -> set[str]:
        def names() -> set[str]:
            return {message["data"]["leaderboard"] for message in self.receiver.wait("/s3cret", 1)}

        # Polls, to show that webhooks are sent unasked.
        eventually(lambda: last in names())
        return names()

    def await_backup(self) -> None:
        moment = passed_moment()
        eventually(lambda: (self.server.administer("GET /backup/status")["complete_until"] or "") > moment)

    def call(self, program: str, *words: str | Path, code: int = 0) -> str:
        done = subprocess.run([PROGRAMS / program, *words], env=self.server.environment, cwd=self.folder, capture_output=True, text=True,
                              check=False, timeout=PATIENCE)
        self.assertEqual(done.returncode, code, done)
        return done.stdout + done.stderr

    def restore(self, *words: str | Path, code: int = 0) -> str:
        return self.call("laurel", "restore", self.backup, *words, code=code)


class Copies(ModeTest):
    def twin(self, name: str, more: Document) -> Restorable:
        """Has the original's settings, and isn't started."""
        (self.folder / name).mkdir()
        twin = self.enterContext(contextlib.closing(Restorable(self.folder / name)))
        twin.environment, twin.more = self.server.environment, self.server.more | more
        return twin

    def test_an_ordinary_restore_warns_of_the_original_and_names_endpoints(self) -> None:
        for words in (["--dry-run"], []):
            output = self.restore(*words)
            self.assertRegex(output, rf"(?s)original may still be running.*{self.origin} \(project default.*--as-copy")
            self.assertNotRegex(output, "s3cret|whsec")
        self.server.stop(signal.SIGTERM)
        self.assertNotIn("may still be running", self.restore("--to-directory=later", "--dry-run"))
        self.assertIn("isn't a copy", self.call("laureld", *self.server.arguments(0), "--set=restore-as-copy=true", code=1))

    def test_a_copy_with_the_settings_of_the_original_reaches_nothing(self) -> None:
        outside = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        address = f"127.0.0.1:{outside.getsockname()[1]}"
        mail = {"smtp": f"smtp://{address}", "mail-from": "laurel@example.com", "dashboard-url": "http://127.0.0.1"}
        by_command, at_start = self.twin("command", mail), self.twin("start", {"restore-from": self.backup, "restore-as-copy": "true"})
        self.assertIn(NOTICE, self.restore("--as-copy", "--to-directory", by_command.data(0)))
        for key in ("control", "history"):
            setting = f"--set={key}=postgres://laurel@{address}/laurel"
            self.assertIn(f"{key}: this node is a copy", self.call("laureld", *by_command.arguments(0), setting, code=1))
        for copy in (by_command, at_start):
            copy.start()
            self.score(copy, "tester")
            self.expect_events(copy, "ann", "tester")
            self.assertIn(NOTICE, (copy.folder / "node-0.log").read_text())
            access = f"--admin=127.0.0.1:{copy.admin}", f"--token=@{copy.data(0)}/operator.key"
            self.assertIn(NOTICE, self.call("laurel", "doctor", *access))
            self.assertIn("is a copy", self.call("laurel", "backup", "status", *access, code=6))
            self.assertNotEqual(*(each.administer("GET /tenants/default")["created_at"] for each in (copy, self.server)))
        by_command.administer("POST /tenants/default/invitations", {"email": "ann@example.com", "role": "owner"})
        by_command.restore()
        self.assertTrue(by_command.administer("GET /backup/status")["copy"])
        self.score(self.server, "bob")
        self.assertEqual(self.delivered("bob"), {"ann", "bob"})
        self.assertEqual(len([*(self.backup / "timelines").iterdir()]), 1)
        outside.settimeout(0)
        self.assertRaises(BlockingIOError, outside.accept)


class Clusters(ModeTest):
    kind = Pair
    server: Pair

    def cluster_file(self, **changes: str) -> str:
        (self.folder / "node.yaml").write_text("".join(f"{key}: {value}\n" for key, value in (self.server.settings(0) | changes).items()))
        return "--to-cluster=node.yaml"

    def test_an_empty_node_learns_the_shard_count_and_that_it_joins_a_copy(self) -> None:
        original = self.server.settings(0)
        self.server.stop(signal.SIGKILL)
        self.server.generation += 1
        self.server.create_databases()
        words = ["--as-copy", f"--to-directory={self.server.data(0)}"]
        for key in ("cluster", "control", "history"):
            self.assertRegex(self.restore(*words, self.cluster_file(**{key: original[key]}), code=1), f"{key}: .*a copy needs")
        self.restore(*words, self.cluster_file())
        self.server.start()
        self.score(self.server, "tester")
        self.expect_events(self.server, "ann", "tester")
        self.assertIn(NOTICE, (self.folder / "node-1.log").read_text())
        self.assertEqual(self.delivered("ann"), {"ann"})

    def test_a_running_cluster_gets_its_databases_back(self) -> None:
        self.server.administer("POST /tenants", {"id": "studio", "name": "Studio"})
        self.ask(self.server, "POST /v1/leaderboards", {"id": "late", **SUM})
        self.await_backup()
        self.assertIn("backup is from cluster", self.restore("--databases-only", self.cluster_file(cluster="other"), code=1))
        words = ["--databases-only", self.cluster_file()]
        self.assertIn("--replace-history", self.restore(*words, code=1))
        self.assertIn("nothing was restored", self.restore(*words, "--without-history", code=1))
        for name in ("control0", "history0"):
            run(self.server.tools / "dropdb", "--force", "-h", "127.0.0.1", "-p", str(self.server.database), "-U", "postgres", name)
        self.score(self.server, "bob")
        self.server.create_databases()
        self.score(self.server, "cid", "late")
        self.assertRegex(self.restore(*words), "(?s)Restored the control database.*Restored the history")
        self.score(self.server, "dan")
        self.expect_events(self.server, "ann", "bob", "cid", "dan")
        self.assertEqual(self.server.administer("GET /tenants/studio")["name"], "Studio")
        eventually(lambda: self.delivered("dan") >= {"bob", "cid"})
        self.await_backup()
        self.assertIn("stays unchanged", self.restore(*words, "--replace-history"))
        self.score(self.server, "eve", "late")
        self.expect_events(self.server, "ann", "bob", "cid", "dan", "eve")
        self.assertEqual(sum(day["scores"] or 0 for day in self.server.administer("GET /projects/default/activity?days=2")["items"]), 5)
        self.assertNotIn("has a gap", "".join(log.read_text() for log in self.folder.glob("node-*.log")))


class DefaultFiles(ModeTest):
    def test_a_stopped_node_gets_each_sqlite_file_back(self) -> None:
        data = self.server.data(0)
        for name, flags in (("control", ["--without-history"]), ("history", ["--without-control", "--replace-history"])):
            words = ["--databases-only", f"--set=data-dir={data}", *flags]
            self.assertIn("stop the node", self.restore(*words, code=1))
            self.server.stop(signal.SIGTERM)
            for file in data.glob(f"{name}.sqlite*"):
                file.unlink()
            self.assertIn(f"Restored the {name}", self.restore(*words))
            self.server.start()
            self.expect_events(self.server, "ann")
        self.assertEqual(self.server.administer("POST /databases/accept-loss")["accepted"], [])

    def test_another_installations_backup_is_refused(self) -> None:
        (folder := self.folder / "other").mkdir()
        self.server.stop(signal.SIGTERM)
        with contextlib.closing(Restorable(folder)) as other:
            other.more = {}
            other.open()
            other.stop(signal.SIGTERM)
            for file in other.data(0).glob("*.sqlite*"):
                file.unlink()
            self.assertIn("another installation", self.restore("--databases-only", f"--set=data-dir={other.data(0)}", code=1))
            self.assertEqual(list(other.data(0).glob("*.sqlite*")), [])

    def test_a_wrong_directory_and_a_damaged_file_are_named(self) -> None:
        self.assertIn("nowhere isn't a data directory", self.restore("--databases-only", "--set=data-dir=nowhere", code=1))
        self.server.stop(signal.SIGTERM)
        (file := self.server.data(0) / "control.sqlite").write_bytes(b"x" * 8192)
        self.assertIn(str(file), self.restore("--databases-only", f"--set=data-dir={file.parent}", code=1))
        self.assertIn(str(file), self.call("laureld", "--data-dir", file.parent, "--http", "127.0.0.1:0", code=1))


class StandaloneDatabases(ModeTest):
    kind = Single
    server: Single

    def test_the_log_supplies_the_events_after_the_restored_time(self) -> None:
        moment = passed_moment()
        self.score(self.server, "bob", "bob")
        self.expect_events(self.server, "ann", "bob")
        self.await_backup()
        url = self.server.settings(0)["control"]
        for tool in (["dropdb", "--force"], ["createdb"]):
            run(self.server.tools / tool[0], *tool[1:], "-h", "127.0.0.1", "-p", str(self.server.database), "-U", "postgres", "postgres")
        self.score(self.server, "cid")
        self.assertIn("name no database", self.restore("--databases-only", code=1))
        self.restore("--databases-only", f"--set=control={url}", f"--set=history={url}", f"--at={moment}")
        self.expect_events(self.server, "ann", "bob", "cid")
        self.await_backup()
