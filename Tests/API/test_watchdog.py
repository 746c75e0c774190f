"""A real node, one thread of which is held by hold.c. The test plays systemd."""

import contextlib
import os
import select
import signal
import socket
import threading
import time
from pathlib import Path

from configured import ConfiguredTest
from processes import run
from waiting import PATIENCE, eventually


class Watchdog(ConfiguredTest):
    def setUp(self) -> None:
        super().setUp()
        run("clang", "-shared", "-fPIC", "-o", self.folder / "hold.so", Path(__file__).with_name("hold.c"))
        self.manager = self.enterContext(socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM))
        self.manager.bind(str(self.folder / "notify"))
        self.manager.settimeout(PATIENCE)
        self.held = self.folder / "held"

    def start_watched(self) -> None:
        self.start("stuck-seconds=2", "http-body-rate-min=0", LD_PRELOAD=str(self.folder / "hold.so"),
                   NOTIFY_SOCKET=str(self.folder / "notify"), WATCHDOG_USEC="60000000")
        self.assertEqual(self.manager.recv(99), b"READY=1")
        self.expect_pings(1)

    def drop_pings(self) -> None:
        while select.select([self.manager], [], [], 0)[0]:
            self.manager.recv(99)

    def expect_pings(self, count: int) -> None:
        self.drop_pings()
        for _ in range(count):
            self.assertEqual(self.manager.recv(99), b"WATCHDOG=1")

    def expect_alarm(self, place: str, function: str) -> None:
        self.assertRegex(self.node.line("has been stuck"), place)
        self.assertRegex(self.node.line(function), r"#\d+ laureld\+0x\w+ ")
        self.drop_pings()
        self.assertEqual(select.select([self.manager], [], [], 1.2)[0], [])

    def expect_recovery(self) -> None:
        self.held.unlink()
        self.node.line("is no longer stuck")
        self.expect_pings(1)
        self.assertEqual(self.ask("GET", "/healthz"), {"status": "ok"})
        self.assertIn("laurel_stuck_threads 0", self.metrics())

    def expect_no_alarm(self) -> None:
        self.assertEqual(self.ask("GET", "/healthz"), {"status": "ok"})
        self.assertNotIn("stuck", self.greeting + self.node.unread())

    def test_a_blocked_event_loop(self) -> None:
        self.start_watched()
        upload = self.connect()
        upload.request("POST", "/v1/scores/bulk", None, {
            "X-Api-Key": self.key, "Content-Type": "application/x-ndjson", "Content-Length": "9", "Expect": "100-continue"})
        self.assertEqual(upload.sock.recv(12), b"HTTP/1.1 100")
        (self.folder / "block-loop").touch()
        self.expect_alarm(r"event loop \d+ \(shards: ", "NIOPosix.Select")
        self.assertIn('route="POST /v1/scores/bulk" project="default"', self.node.line("request route"))
        # A probe that needs the blocked loop gets no response.
        with contextlib.suppress(TimeoutError):
            probe = self.connect()
            probe.timeout = 1
            probe.request("GET", "/healthz")
            self.assertEqual(probe.getresponse().status, 503)
        self.expect_recovery()

    def test_a_task_that_spins_or_blocks(self) -> None:
        self.start_watched()
        for order in ("spin-task", "block-task"):
            (self.folder / order).touch()
            self.connect("telemetry").request("GET", "/metrics")
            self.expect_alarm("a task on the cooperative pool", "laureld.NodeTelemetry")
            # With one processor, a spinning task has the pool's only thread.
            if order == "block-task" or len(os.sched_getaffinity(0)) > 1:
                self.assertEqual([self.ask("GET", path)["status"] for path in ("/healthz", "/readyz")], [503, 503])
                self.assertIn("laurel_stuck_threads 1", self.metrics())
            self.expect_recovery()

    def test_a_pause_of_the_process_raises_no_alarm(self) -> None:
        self.start_watched()
        self.node.process.send_signal(signal.SIGSTOP)
        time.sleep(3)
        self.node.process.send_signal(signal.SIGCONT)
        self.expect_pings(3)
        self.expect_no_alarm()

    def test_a_slow_start_and_a_silent_database_raise_no_alarm(self) -> None:
        def release() -> None:
            eventually(self.held.exists)
            time.sleep(3)
            self.held.unlink()

        (self.folder / "block-disk").touch()
        releasing = threading.Thread(target=release)
        releasing.start()
        self.start_watched()
        releasing.join()
        (self.folder / "block-disk").touch()
        writing = threading.Thread(target=self.ask, args=("PATCH", "/admin/v1/projects/default/settings", {"time_zone": "Europe/Oslo"}))
        writing.start()
        eventually(self.held.exists)
        self.expect_pings(14)
        self.expect_no_alarm()
        self.held.unlink()
        writing.join()
