#!/usr/bin/env python3
"""Injects a fault for each alert into a real cluster, waits for the alert to fire, follows its runbook, and waits for it to clear.

    drill.py FOLDER_OF_LAURELD_AND_LAUREL NATS_SERVER [FAULT...]

The rules are those of deploy/ with seconds in place of hours. Needs root, to run Postgres as its own user.
"""

import contextlib
import pathlib
import re
import resource
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable

from stage import BOARDS, Stage
from watching import FILES, Prometheus, until

WINDOWS = {"2m": 8, "5m": 8, "30m": 10, "1h": 15, "2h": 12, "6h": 20, "1d": 25, "3d": 30}


def shortened(rules: str) -> str:
    rules = re.sub(r"\[(\w+)\]", lambda window: f"[{WINDOWS[window[1]]}s]", rules)
    return re.sub(r"> (600|1800)\b", "> 15", re.sub(r"for: \w+", "for: 3s", rules))


class Drill:
    def __init__(self, stage: Stage, prometheus: Prometheus) -> None:
        self.stage, self.prometheus, self.played = stage, prometheus, set[str]()

    def firing(self) -> set[str]:
        return {series["metric"]["alertname"].removeprefix("Laurel") for series in self.prometheus.ask('ALERTS{alertstate="firing"}')}

    def expect(self, *alerts: str, meanwhile: Callable[[], None] = lambda: None) -> None:
        def have_fired() -> bool:
            meanwhile()
            return self.firing() >= set(alerts)

        until(f"{alerts} fire", have_fired)
        print("firing:", *sorted(self.firing()), flush=True)
        self.played |= set(alerts)

    def settle(self) -> None:
        until("no alert fires", lambda: self.prometheus.ask("sum(laurel_ready) == 3 unless on () ALERTS"))
        print("no alert fires", flush=True)

    def dead_node(self) -> None:
        self.stage.signal("node-3", signal.SIGKILL)
        self.expect("Down")
        self.stage.start("node-3")

    def quarantine(self) -> None:
        for shard in (1, 2, 3):
            self.stage.laurel(f"shards quarantine {shard} --reason drill")
        self.expect("ShardQuarantined", "RequestsFail", "RequestsKeepFailing", "FailsQuietly")
        for command in ("cluster status", "shards show 1", "shards release 1", "shards release 2", "shards release 3"):
            self.stage.laurel(command)

    def slow_log(self) -> None:
        def stall() -> None:
            for number, pause in ((signal.SIGSTOP, 0.4), (signal.SIGCONT, 0)):
                for server in ("nats-1", "nats-2"):
                    self.stage.signal(server, number)
                time.sleep(pause)

        self.expect("ScoresSlow", "ScoresOftenSlow", meanwhile=stall)
        assert self.prometheus.ask("histogram_quantile(0.99, rate(laurel_log_append_duration_seconds_bucket[10s])) > 0.1")

    def dead_log(self) -> None:
        self.stage.signal("nats-1", signal.SIGKILL)
        self.expect("LogServerDown")
        self.stage.signal("nats-2", signal.SIGKILL)
        self.expect("ShardsUnowned")
        self.stage.laurel("cluster status")
        for server in ("nats-1", "nats-2"):
            self.stage.start(server)

    def dead_history(self) -> None:
        self.stage.postgres("stop", "-m", "immediate")
        # Scores of about a kilobyte, until the stream is 82 % full. The history holds them.
        (room,) = self.prometheus.ask('min(0.82 * laurel_log_limit_bytes{log!="disk"} - laurel_log_bytes)')
        for score in range(int(float(room["value"][1])) // (1055 * 240)):
            updates = [{"leaderboard": board, "user": "bob", "score": score, "metadata": {"a": "a b " * 246}} for board in BOARDS]
            self.stage.post("scores/update", {"updates": updates * 10})
        self.expect("PostgresDown", "ReaderBehind", "HistoryNearLimit", "LogFull")
        self.stage.laurel("feed status")
        self.stage.start_database()

    def many_keys(self) -> None:
        for batch in range(40):
            updates = [{"leaderboard": BOARDS[0], "user": f"user-{number}", "score": batch} for number in range(1000)]
            self.stage.post("scores/update", {"updates": updates}, once=f"batch-{batch}")
        self.expect("IdempotencyKeysNearLimit")
        for node in ("node-1", "node-2", "node-3"):
            flags = self.stage.directory / f"{node}.flags"
            flags.write_text(re.sub(r"idempotency-bytes=\d+", f"idempotency-bytes={1 << 30}", flags.read_text()))
            self.stage.restart(node)

    def bad_disk(self) -> None:
        pid = self.stage.pid("node-2")
        # The node's log has room for the errors, and the files of its checkpoints are larger.
        (self.stage.directory / "logs/node-2.log").write_text("")
        resource.prlimit(pid, resource.RLIMIT_FSIZE, (20_000, resource.RLIM_INFINITY))
        self.expect("CheckpointOld")
        assert self.stage.has_logged("node-2", "checkpoint of shard")
        resource.prlimit(pid, resource.RLIMIT_FSIZE, (resource.RLIM_INFINITY, resource.RLIM_INFINITY))
        self.stage.restart("node-2")

    def old_certificate(self) -> None:
        self.stage.certify(days=3)
        self.expect("CertificateEnds")
        self.stage.certify(days=90)
        until("the node has read it", lambda: self.stage.has_logged("node-1", "use the certificate now in"))

    def lost_backup(self) -> None:
        backup = self.stage.directory / "backup"
        until("every node reports the backup", lambda: self.prometheus.ask('sum(laurel_backup_state{state="ok"}) == 3'))
        moved = backup.rename(backup.with_suffix(".moved"))
        backup.touch()
        self.expect("BackupOld", "BackupFailing")
        self.stage.laurel("backup status")
        backup.unlink()
        moved.rename(backup)

    def damaged_backup(self) -> None:
        def damage() -> None:
            for manifest in self.stage.directory.glob("backup/timelines/*/base/*/manifest.json"):
                manifest.unlink(missing_ok=True)

        self.expect("BackupDamaged", meanwhile=damage)
        self.stage.laurel("backup status")
        for node in ("node-1", "node-2", "node-3"):
            flags = self.stage.directory / f"{node}.flags"
            flags.write_text(flags.read_text().replace("/backup ", "/new-backup "))
            self.stage.restart(node)

    def half_upgrade(self) -> None:
        """The other version is this program with another number."""
        program, other = self.stage.programs / "laureld", self.stage.directory / "newer"
        version = subprocess.check_output([program, "--version"]).split()[0]
        other.write_bytes(program.read_bytes().replace(version + b"\0", b"9" + version[1:] + b"\0"))
        other.chmod(0o755)
        for node in ("node-3", "node-2", "node-1"):
            self.stage.install(node, other)
            self.stage.restart(node)
            if node == "node-3":
                self.expect("VersionsDiffer")
                self.stage.laurel("nodes list")


def main() -> None:
    programs, nats, *chosen = sys.argv[1:]
    faults = ["dead_node", "quarantine", "slow_log", "dead_log", "dead_history", "many_keys", "bad_disk", "old_certificate",
              "half_upgrade", "lost_backup", "damaged_backup"]
    with contextlib.ExitStack() as stack:
        directory = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="laurel-drill-")))
        stage = Stage(pathlib.Path(programs).resolve(), nats, directory, stack)
        drill = Drill(stage, stack.enter_context(contextlib.closing(Prometheus(directory, stage.targets, shortened))))
        drill.settle()
        for fault in chosen or faults:
            print(f"\n== {fault}", flush=True)
            getattr(drill, fault)()
            drill.settle()
    missing = set(re.findall(r"alert: Laurel(\w+)", (FILES / "alerts.yaml").read_text())) - drill.played
    assert chosen or not missing, f"no fault was played for {missing}"
    print(f"{len(drill.played)} alerts have fired and ended")


if __name__ == "__main__":
    main()
