"""A cluster whose nodes have different settings, and whose log is full and gets resized."""

import contextlib
import signal
import subprocess
import tempfile
import unittest
from pathlib import Path

from client import Client
from fixtures.filling import submit
from laureld import PROGRAMS, Document
from servers import Cluster
from waiting import PATIENCE, eventually


class VariedCluster(Cluster):
    def settings(self, index: int) -> Document:
        return super().settings(index) | self.extra_settings[index]


class Agreement(unittest.TestCase):
    def setUp(self) -> None:
        self.cluster = self.enterContext(contextlib.closing(VariedCluster(Path(self.enterContext(tempfile.TemporaryDirectory())))))
        for index, settings in enumerate(self.cluster.extra_settings):
            settings["node-name"] = f"node-{index}"

    def laurel(self, *words: str, code: int | None = 0) -> str:
        access = [f"--admin=127.0.0.1:{self.cluster.admin}", f"--token=@{self.cluster.data(0)}/operator.key"]
        done = subprocess.run([PROGRAMS / "laurel", *words, *access], capture_output=True, text=True, timeout=PATIENCE, check=False)
        self.assertIn(code, (None, done.returncode), done.stdout + done.stderr)
        return done.stdout + done.stderr

    def test_doctor_names_differences_but_not_spellings_or_secrets(self) -> None:
        first, *others = self.cluster.extra_settings
        for settings in others:
            settings |= {"backup-key": "hush" * 8, "webhook-allow": "127.0.0.1,127.0.0.2"}
        first |= {"cluster-followers": 1, "history": "off", "backup-key": "hush" * 9,
                  "cluster-log-keep": "1440m", "demo": "no", "webhook-allow": "127.0.0.2, 127.0.0.1", "checkpoint-seconds": 7}
        self.cluster.open()
        difference = "cluster-followers is 1 on this node, but 2 on node-1, node-2"
        eventually(lambda: difference in self.laurel("doctor", "--json", code=None), costly=True)
        report = self.laurel("doctor", "--json", code=6)
        self.assertIn("history is off on this node, but set on node-1", report)
        self.assertIn("backup-key is set on this node, but different on node-1", report)
        self.assertNotRegex(report, "The setting (?!cluster-followers|history|backup-key)")
        self.assertNotIn("hush", report + (self.cluster.folder / "node-0.log").read_text())
        self.assertRegex(self.laurel("nodes", "drain", "node-1", "--dry-run"), r"\n *\d+ +\d+ +\d+ +node-1 +node-[02]")

        eventually(lambda: "The setting " in (self.cluster.folder / "node-1.log").read_text())
        del first["cluster-followers"], first["history"]
        first["backup-key"] = "hush" * 8
        self.cluster.kill()
        eventually(lambda: "same cluster settings again" in (self.cluster.folder / "node-1.log").read_text())
        eventually(lambda: "The setting " not in self.laurel("doctor", "--json", code=None), costly=True)

    def test_a_full_log_accepts_deletions_and_can_be_resized(self) -> None:
        # Without followers, nodes don't truncate the log.
        for settings in self.cluster.extra_settings:
            settings |= {"cluster-log-bytes": 2 << 20, "cluster-followers": 0}
        self.cluster.open()
        key = (self.cluster.data(0) / "admin.key").read_text().strip()
        client = self.enterContext(contextlib.closing(Client(self.cluster.ports[1], key)))
        for board in ("big", "kept"):
            self.assertNotIn("code", client.ask("POST /v1/leaderboards", {"id": board}))

        def used() -> int:
            return int(self.cluster.administer("POST /log/resize", {"bytes": 2 << 20, "dry_run": True})["logs"][0]["used"])

        for seed in range(200):
            if used() > (2 << 20) * 15 / 16:
                break
            submit(client, "big", seed, 30)
        eventually(lambda: client.ask("POST /v1/leaderboards", {"id": "big"}).get("code") == "no_space")
        self.assertEqual(client.ask("DELETE /v1/leaderboards/big"), {})
        self.assertEqual(client.ask("POST /v1/leaderboards/big/purge"), {})

        self.assertIn("isn't a size", self.laurel("log", "resize", "8", code=2))
        self.assertIn("must be at least", self.laurel("log", "resize", "1MiB", code=4))
        self.assertIn("max_file_store", self.laurel("log", "resize", "1TiB", code=4))
        self.assertRegex(self.laurel("log", "resize", "256MiB"), f"{2 << 20} +{256 << 20}")
        eventually(lambda: submit(client, "kept", 0, 300))
        self.laurel("log", "resize", "128MiB")
        self.cluster.stop(signal.SIGTERM, 1)
        self.cluster.start()
        self.assertRegex(self.laurel("log", "resize", "1GiB", "--dry-run"), f"{128 << 20} +{1 << 30}")
        self.assertEqual(client.ask("GET /v1/leaderboards/kept")["entry_count"], 300)
