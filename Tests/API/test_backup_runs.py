"""A run that adds to a backup never harms what the backup already has."""

import json
import os
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

from laureld import PROGRAMS
from processes import Child, run
from restartable import NodeTest
from waiting import PATIENCE, eventually


def listed(backup: Path) -> list[Path]:
    manifest = json.loads((backup / "manifest.json").read_text())
    files = [part["file"] for shard in manifest["shards"] for part in shard["checkpoints"] + shard["logs"]]
    files += [earlier["file"] for earlier in manifest.get("earlierControls", [])]
    return [backup / file["path"] for file in [manifest["control"], *files]]


class BackupRuns(NodeTest):
    def setUp(self) -> None:
        """Takes a backup with a checkpoint and records, and then changes scores and the control database."""
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-backups-")))
        self.backup, self.board = self.folder / "backup", self._testMethodName[:30]
        self.create(self.board)
        self.node.restart(orderly=True)
        self.change(1)
        self.laurel(*self.taking(self.backup))
        self.change(2)

    def change(self, score: int) -> None:
        self.assertIn("rank", self.submit(self.board, "ann", score))
        self.node.make_key("play", "read")

    def taking(self, backup: Path) -> list[str | Path]:
        return ["backup", backup, "--admin", self.node.admin, "--token", f"@{self.node.folder}/laurel-data/operator.key"]

    def laurel(self, *words: str | Path, code: int = 0) -> str:
        done = subprocess.run([PROGRAMS / "laurel", *words], capture_output=True, text=True, check=False, timeout=PATIENCE)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stderr

    def restore(self, backup: Path, *words: str, code: int = 0) -> str:
        with tempfile.TemporaryDirectory(dir=self.folder) as target:
            return self.laurel("restore", backup, "--to-directory", target, "--set", "log-segment-bytes=16777216", *words, code=code)

    def moments(self, *words: str) -> Iterator[None]:
        """Adds to the backup, and yields whenever that run is stopped at a change to the directory."""
        library = self.folder / "pause.so"
        run("gcc", "-shared", "-fPIC", "-o", library, Path(__file__).with_name("pause.c"))
        environment = os.environ | {"LD_PRELOAD": str(library)}
        child = Child(PROGRAMS / "laurel", *self.taking(self.backup), *words, env=environment, stderr=subprocess.STDOUT)
        process = self.enterContext(child).process
        flags = os.WSTOPPED | os.WEXITED | os.WNOWAIT | os.WNOHANG
        while eventually(lambda: os.waitid(os.P_PID, process.pid, flags)).si_code == os.CLD_STOPPED:
            yield
            process.send_signal(signal.SIGCONT)
        self.assertEqual(process.wait(), 0)

    def test_at_every_moment_the_backup_verifies_restores_and_can_be_continued(self) -> None:
        # For newer checkpoints, so that the run writes every kind of file.
        self.node.restart(orderly=True)
        self.change(3)
        copies = [shutil.copytree(self.backup, self.folder / str(number)) for number, _ in enumerate(self.moments("--full"))]
        self.assertGreaterEqual(len(copies), 8)
        self.change(4)
        for copy in copies:
            with self.subTest(copy.name):
                self.laurel("backup", "verify", copy)
                self.restore(copy)
                self.laurel(*self.taking(copy))
                self.assertCountEqual(filter(Path.is_file, copy.rglob("*")),
                                      [copy / "manifest.json", *listed(copy), next(copy.glob("history-*"))])

    def test_a_checkpoint_that_comes_again_replaces_only_a_damaged_one(self) -> None:
        inodes = {file: file.stat().st_ino for file in listed(self.backup)[1:]}
        self.laurel(*self.taking(self.backup), "--full")
        self.assertEqual({file: file.stat().st_ino for file in inodes}, inodes)
        shard = next(file for file in listed(self.backup)[1:] if file not in inodes).parent
        next(shard.glob("checkpoint-*")).write_text("damaged")
        self.laurel("backup", "verify", self.backup, code=1)
        self.laurel(*self.taking(self.backup), "--full")

    def test_a_second_run_is_refused_while_the_first_is_writing(self) -> None:
        complaints = {self.laurel(*self.taking(self.backup), code=5) for _ in self.moments()}
        self.assertEqual(["another backup" in complaint for complaint in complaints], [True])
        self.laurel("backup", "verify", self.backup)

    def test_a_run_without_the_control_database_keeps_the_earlier_dump(self) -> None:
        dump = listed(self.backup)[0]
        self.laurel(*self.taking(self.backup), "--without-control")
        self.assertEqual(list(self.backup.glob("control*")), [dump])

    def test_a_dry_run_names_a_damaged_or_missing_file(self) -> None:
        self.restore(self.backup, "--dry-run")
        kinds = {file.stem.split("-")[0]: file for file in listed(self.backup)}
        self.assertCountEqual(kinds, ["control", "checkpoint", "log"])
        for file in kinds.values():
            content = file.read_bytes()
            file.write_bytes(content[:-1] + bytes([content[-1] ^ 1]))
            self.assertIn(str(file), self.restore(self.backup, "--dry-run", code=1))
            file.unlink()
            self.assertIn(str(file), self.restore(self.backup, "--dry-run", code=1))
            file.write_bytes(content)
        kinds["control"].unlink()
        self.restore(self.backup, "--dry-run", "--without-control")
