"""A failure or a kill at any step leaves a usable backup, and no kind of stored data is left out of it."""

import json
import re
import signal
import sqlite3
import struct
import subprocess
import threading
from collections.abc import Iterator
from contextlib import closing
from datetime import datetime
from itertools import count
from pathlib import Path
from unittest import mock

from buckets import Fault, FaultyProxy, S3Server, error
from fixtures.shipping import Shipping, header, stored_kinds
from laureld import PROGRAMS
from waiting import PATIENCE, eventually

DENIED = error(403, "AccessDenied")


class Saboteur:
    """Fails every step once. Each activity succeeds between two of its failures, which keeps its backoff short."""

    def __init__(self) -> None:
        self.lock = threading.Lock()
        # By the request that shows the activity's success.
        self.pending: dict[str, list[tuple[str, Fault]]] = {
            "PUT .*/log/": [("PUT .*/log/", DENIED), ("PUT .*/log/", "disowned")],
            "PUT .*/bases/": [("PUT .*/base/.*/shards/", DENIED), ("PUT .*/manifest", DENIED), ("PUT .*/bases/", DENIED),
                              ("PUT .*/bases/", "disowned")],
            "PUT .*/checks/": [("GET .*/base/", DENIED), ("PUT .*/checks/", DENIED)],
            "GET .*uploads": [(f"DELETE .*/{folder}/", DENIED) for folder in ("bases", "checks", "base", "log")]}
        self.failing: set[str] = set()

    def __call__(self, method: str, path: str) -> Fault:
        with self.lock:
            for success, faults in self.pending.items():
                if faults and success not in self.failing and re.match(faults[0][0], f"{method} {path}"):
                    self.failing.add(success)
                    return faults.pop(0)[1]
                if re.match(success, f"{method} {path}"):
                    self.failing.discard(success)
        return None


class Faults(Shipping):
    def test_every_step_of_shipping_expiry_and_a_restore_can_fail_or_be_the_last(self) -> None:
        proxy = self.enterContext(FaultyProxy(S3Server.shared()))
        location, saboteur = proxy.s3.location(), Saboteur()
        with mock.patch.dict("os.environ", proxy.environment):
            self.start(backup=location, backup_retention="1s")
        eventually(lambda: proxy.writes)
        proxy.fault = saboteur

        def ship_until_all_has_failed() -> bool:
            self.score(user := f"player-{len(self.expected):03}")
            eventually(lambda: any(user.encode() in body for _, path, body in proxy.writes if "/log/" in path))
            return not any(saboteur.pending.values())

        eventually(ship_until_all_has_failed)
        self.servers.stop(signal.SIGKILL)
        self.check_every_state(proxy.writes)
        self.servers.generation += 1
        restore = [str(word) for word in (PROGRAMS / "laurel", "restore", location, "--to-directory", self.servers.data(0))]
        for limit in count():
            calls = count()
            proxy.fault = lambda _method, _path: DENIED if next(calls) == limit else None  # noqa: B023
            done = subprocess.run(restore + self.servers.prepare_restore(), env=self.servers.environment, capture_output=True, text=True,
                                  check=False, timeout=PATIENCE)
            if next(calls) <= limit:
                break
            self.assertEqual((done.returncode, "AccessDenied" in done.stderr), (1, True), done)
        self.assertEqual(done.returncode, 0, done)
        proxy.fault = saboteur
        self.servers.start()
        top = self.ask("GET /v1/leaderboards/game/top?limit=1000")
        self.assertEqual({entry["user"]: entry["score"] for entry in top["entries"]}, self.expected)

    def check_every_state(self, writes: list[tuple[str, str, bytes]]) -> None:
        """A kill leaves the writes up to some point. From the first base on, those are sound up to their last segment."""
        has_base, until = False, 0
        for method, path, body in writes:
            file = self.archive / path.split("/", 3)[3]
            if method == "PUT":
                file.parent.mkdir(parents=True, exist_ok=True)
                file.write_bytes(body)
            elif file.exists():
                file.unlink()
            else:
                continue
            has_base = has_base or "/bases/" in path
            if method == "PUT" and "/log/" in path:
                until = header(file)["state"]["until"]
            if has_base:
                (end,) = re.findall(r"sound.* until (.*Z)", self.laurel("backup", "verify", self.archive))
                self.assertEqual(round(datetime.fromisoformat(end).timestamp() * 1000), until, path)
        self.assertTrue(has_base)


def piece_kinds(checkpoint: Path) -> Iterator[int]:
    content, offset = checkpoint.read_bytes(), 24
    while offset < len(content):
        length, kind = struct.unpack_from("<I4xB", content, offset)
        yield kind
        offset += 24 + length


class Contents(Shipping):
    def test_a_base_has_every_kind_of_checkpoint_piece_and_a_statement_follows_at_once(self) -> None:
        self.start(backup="off")
        self.score("ann")
        self.servers.environment["LAUREL_BACKUP"] = str(self.archive)
        self.servers.restart()
        eventually(lambda: self.files("checks/*"))
        found = {kind for file in self.files("checkpoint-*") for kind in piece_kinds(file)}
        self.assertEqual(found - {255}, set(stored_kinds("CheckpointKey.swift").values()))
        with closing(sqlite3.connect(self.servers.data(0) / "control.sqlite", timeout=PATIENCE)) as control, control:
            control.execute("INSERT INTO billing_statements VALUES ('default', 1, ?)", [json.dumps("a-statement")])
        for user in ("bob", "cid"):
            self.ship(user)
        self.assertTrue(self.holds("a-statement"))
