"""Deleting data on a full disk, which is a small tmpfs."""

import contextlib
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from client import Client
from fixtures.filling import fill, submit
from laureld import PROGRAMS, SMALL_SEGMENTS, Document, Laureld, on_free_ports
from processes import run
from waiting import eventually


class FullDisk(unittest.TestCase):
    def setUp(self) -> None:
        self.disk = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.mount()
        self.addCleanup(run, "umount", "--lazy", self.disk)

    def mount(self) -> None:
        if subprocess.call(["mount", "-t", "tmpfs", "-o", "size=200m", "laurel", self.disk], stderr=subprocess.DEVNULL):
            self.skipTest("needs root")

    def start(self, *settings: str) -> None:
        self.node = self.enterContext(Laureld(
            self.disk, "shards=4", SMALL_SEGMENTS, f"checkpoint-bytes={4 << 20}", "http-idle-seconds=3600",
            *on_free_ports("http", "admin"), *settings))
        self.client = self.connect(self.node.secret("admin.key"))

    def connect(self, key: str) -> Client:
        return self.enterContext(contextlib.closing(Client(self.node.port(), key)))

    def populate(self, client: Client, *, needs_checkpoint: bool = False) -> None:
        """Puts a little into every shard, and much into one leaderboard. Another file takes the remaining space."""
        for number in range(8):
            self.client.ask("POST /v1/leaderboards", {"id": f"kept-{number}"})
            self.assertTrue(submit(self.client, f"kept-{number}", 0, 10))
        client.ask("POST /v1/leaderboards", {"id": "big"})
        for seed in range(5000, 5016):
            self.assertTrue(submit(client, "big", seed))
        eventually(lambda: self.checkpoint_bytes() > 3 << 20)
        # The pieces come before the manifest, so the disk may otherwise fill up during the first checkpoint.
        if needs_checkpoint:
            eventually(self.verified_checkpoints)
        self.take_the_rest()
        fill(client, "big")

    def checkpoint_bytes(self) -> int:
        """The size of the blob files. RocksDB may delete one meanwhile."""
        total = 0
        for file in self.node.data.glob("checkpoints/*.blob"):
            with contextlib.suppress(FileNotFoundError):
                total += file.stat().st_size
        return total

    def verified_checkpoints(self) -> list[Document]:
        return [item for shard in range(4) for item in self.node.administer("POST", f"/shards/{shard}/checkpoints/verify")["items"]]

    def report(self) -> str:
        """What takes the space, and the end of the node's output."""
        lines = [f"{shutil.disk_usage(self.disk).free} bytes are free, checkpoints have {self.checkpoint_bytes()}"]
        for file in sorted(self.disk.rglob("*")):
            with contextlib.suppress(FileNotFoundError):
                lines.append(f"{file.stat().st_size:>11} {file.relative_to(self.disk)}")
        return "\n".join([*lines, self.node.output()[-6000:]])

    def take_the_rest(self) -> None:
        with contextlib.suppress(OSError), (self.disk / "other").open("ab", buffering=0) as file:
            while True:
                file.write(bytes(1 << 16))

    def expect_recovery(self) -> None:
        try:
            eventually(lambda: self.checkpoint_bytes() < 1 << 20 and submit(self.client, "kept-0", 1))
        except AssertionError:
            self.fail(self.report())
        for seed in range(2, 5):
            self.assertTrue(submit(self.client, "kept-0", seed), self.report())
        self.assertGreater((self.node.data / "reserve").stat().st_size, 32 << 20)
        self.node.kill()
        self.start()
        counts = [self.client.ask(f"GET /v1/leaderboards/kept-{number}")["entry_count"] for number in range(8)]
        self.assertEqual(counts, [2010] + [10] * 7)
        self.node.stop()
        run(PROGRAMS / "laureld", "verify", "--data-dir", self.node.data)

    def test_writes_resume_after_a_leaderboard_is_purged(self) -> None:
        self.start()
        self.populate(self.client)
        self.assertIn("accepts only deletions", str(self.node.administer("GET", "/diagnostics")))
        self.assertEqual(self.client.ask("DELETE /v1/leaderboards/big"), {})
        self.assertFalse(submit(self.client, "kept-0", 1, 900))
        self.assertEqual(self.client.ask("POST /v1/leaderboards/big/purge"), {})
        self.expect_recovery()

    def test_reclaiming_is_retried_after_a_failed_checkpoint(self) -> None:
        self.start("purge-after-seconds=0")
        self.populate(self.client, needs_checkpoint=True)
        checkpoints = self.node.data / "checkpoints"
        if subprocess.call(["chattr", "+i", checkpoints], stderr=subprocess.DEVNULL):
            self.skipTest("needs immutable directories")
        self.assertEqual(self.client.ask("DELETE /v1/leaderboards/big"), {})
        eventually(lambda: "can't compact" in self.node.output())
        eventually(lambda: "opening ./laurel-data/checkpoints" in self.node.output())
        self.assertEqual({item.get("problem") for item in self.verified_checkpoints()}, {None})
        run("chattr", "-i", checkpoints)
        self.expect_recovery()

    def test_a_node_that_restarts_on_a_full_disk_can_delete(self) -> None:
        self.start()
        self.populate(self.client)
        self.node.kill()
        self.take_the_rest()
        self.start("purge-after-seconds=0")
        self.assertEqual(self.client.ask("DELETE /v1/leaderboards/big"), {})
        self.expect_recovery()

    def test_a_project_is_purged_without_one_free_byte(self) -> None:
        self.start("purge-after-seconds=1")
        self.node.administer("POST", "/tenants/default/projects", {"id": "old", "name": "Old"})
        key = self.node.administer("POST", "/projects/old/keys", {"name": "all", "scopes": ["read", "write", "admin"]})
        self.populate(self.connect(key["key"]))
        self.take_the_rest()
        with contextlib.closing(Client(self.node.port("admin"), self.node.secret("operator.key"))) as admin:
            eventually(lambda: "code" not in admin.ask("DELETE /admin/v1/projects/old"))
        self.expect_recovery()
