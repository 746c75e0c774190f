"""What a real node tells its operator about stalls: the slow log and the metrics."""

import contextlib
import json
import os
import tempfile
from pathlib import Path
from typing import Any

from configured import ConfiguredTest
from connections import RedisClient
from laureld import PROGRAMS, on_free_ports
from processes import run
from waiting import eventually


class Stalls(ConfiguredTest):
    def test_the_slow_log_and_the_metrics(self) -> None:
        # The kernel counts no writes to files in memory.
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-api-", dir="/var/tmp")))
        self.addCleanup(self.running.close)
        self.start("slow-log-milliseconds=1", "checkpoint-seconds=1", *on_free_ports("redis"))
        self.check_slow_log()
        self.check_requests()
        self.assertGreater(self.total("laurel_loop_longest_step_seconds"), 0)
        self.assertGreater(self.total("laurel_log_sync_duration_seconds_count"), 0)
        causes = ("log", "checkpoint", "history", "other")
        eventually(lambda: all(self.total("laurel_disk_written_bytes_total", f'cause="{cause}"') for cause in causes))
        self.check_scheduling()

    def check_scheduling(self) -> None:
        policies = {}
        for thread in Path(f"/proc/{self.node.process.pid}/task").iterdir():
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):
                policies[(thread / "comm").read_text().strip()] = os.sched_getscheduler(int(thread.name))
        self.assertEqual([policies[name] for name in ("history writer", "rocksdb:high", "rocksdb:low")], [os.SCHED_BATCH] * 3)

    def steps(self) -> Any:
        return self.ask("GET", "/admin/v1/slow-log?limit=1000")["items"]

    def total(self, *parts: str) -> float:
        lines = [line for line in self.metrics().splitlines() if line[0] != "#" and all(part in line for part in parts)]
        self.assertTrue(lines, parts)
        return sum(float(line.split()[-1]) for line in lines)

    def check_slow_log(self) -> None:
        redis = self.enterContext(contextlib.closing(RedisClient(self.node.port("redis"), self.key)))
        redis.ask("ZADD", "{secret}", *(word for number in range(20_000) for word in (str(number), f"secret-{number}")))

        def copy() -> Any:
            redis.ask("ZUNIONSTORE", "{secret}copy", "1", "{secret}")
            return next((step for step in self.steps() if step["operation"] == "Redis ZUNIONSTORE"), None)

        step = eventually(copy, steady=True)
        self.assertEqual(step["project"], "default")
        self.assertLessEqual(max(step["cpu_ms"], step["operation_ms"]), step["duration_ms"])
        steps = self.steps()
        self.assertNotIn("secret", json.dumps(steps))
        self.assertEqual([step["id"] for step in steps], [steps[0]["id"] - age for age in range(len(steps))])
        self.assertEqual(len(self.ask("GET", "/admin/v1/slow-log?limit=1")["items"]), 1)

        token = self.folder / "laurel-data/operator.key"
        table = run(PROGRAMS / "laurel", "slow-log", "--limit=1000", f"--admin=127.0.0.1:{self.ports['admin']}", f"--token=@{token}")
        self.assertRegex(table, "default +Redis ZUNIONSTORE")
        admin = self.connect("admin")
        admin.request("POST", "/sign-in", f"token={token.read_text().strip()}", {"Content-Type": "application/x-www-form-urlencoded"})
        with admin.getresponse() as response:
            response.read()
        admin.request("GET", "/service", headers={"Cookie": response.headers["Set-Cookie"].split(";")[0]})
        self.assertRegex(admin.getresponse().read().decode(), r"(?s)Slow log</h2><table.*\d ms</td>")

    def check_requests(self) -> None:
        """Requests of one connection share their instruments, but count under their own route and status."""
        self.ask("POST", "/v1/leaderboards", {"id": "laps", "columns": [{"name": "points", "type": "integer"}]})
        client = self.connect()
        for path in ["laps/top", "laps/top", "none/top", "none/rank/ada"] * 3:
            client.request("GET", f"/v1/leaderboards/{path}", headers={"X-Api-Key": self.key})
            client.getresponse().read()
        series = [("/top", '"200"'), ("/top", '"404"'), ("/rank/", '"404"')]
        self.assertEqual([self.total("http_server_request_duration_seconds_count", *labels) for labels in series], [6, 3, 3])
        eventually(lambda: self.total("http_server_active_requests") == 0)
