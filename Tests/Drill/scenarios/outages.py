"""NATS, a log consumer, Postgres and the backup's location stop working, and return as they were."""

import json
import signal
import socket
import threading
import time

from drill import Drill, on_own_stage, on_shared_cluster
from shared_cluster import BOARDS


@on_shared_cluster
def slow_log(drill: Drill) -> None:
    is_over = threading.Event()

    def stall() -> None:
        while not is_over.is_set():
            for number, pause in ((signal.SIGSTOP, 0.4), (signal.SIGCONT, 0.25)):
                for server in ("nats-1", "nats-2"):
                    drill.cluster.processes[server].send_signal(number)
                time.sleep(pause)

    threading.Thread(target=stall).start()
    try:
        drill.expect("ScoresSlow", "ScoresOftenSlow", doctor="^latency .*The log is slow")
        assert drill.prometheus.ask("histogram_quantile(0.99, rate(laurel_log_append_duration_seconds_bucket[10s])) > 0.1")
    finally:
        is_over.set()


@on_shared_cluster
def dead_log(drill: Drill) -> None:
    drill.cluster.kill("nats-1")
    drill.expect("LogServerDown", doctor="^cluster log .*unreachable: log-1")
    drill.cluster.kill("nats-2")
    drill.expect("ShardsUnowned", doctor=["^cluster log ", "waiting for the log|without an owner"])
    drill.cluster.restart("nats-1", "nats-2")


def fill_log(drill: Drill) -> None:
    """Submits scores of about a kilobyte until the log is 82% full."""
    def free_bytes() -> float:
        (log,) = json.loads(drill.run("cluster", "status", "--json").stdout)["logs"]
        return float(0.82 * log["bytes_max"] - log["bytes"])

    def submit() -> None:
        score = time.monotonic_ns() // 1000
        updates = [{"leaderboard": board, "user": "bob", "score": score, "metadata": {"a": "a b " * 246}} for board in BOARDS]
        drill.cluster.post("scores/update", {"updates": updates * 10})

    while (room := free_bytes()) > 0:
        for _ in range(1 + int(room) // 300_000):
            submit()


@on_shared_cluster
def abandoned_consumer(drill: Drill) -> None:
    login = json.dumps({"user": "laurel", "pass": drill.cluster.state["password"], "verbose": False})
    body = json.dumps({"stream_name": "LRL-local-0", "config": {"durable_name": "rows", "ack_policy": "explicit", "deliver_policy": "all"}})
    with socket.create_connection(("127.0.0.1", drill.cluster.state["nats"][0])) as nats:
        nats.sendall(f"CONNECT {login}\r\nPUB $JS.API.CONSUMER.CREATE.LRL-local-0.rows _INBOX.drill {len(body)}\r\n{body}\r\n".encode())
        drill.wait(lambda: "rows" in drill.run("log", "consumers").stdout, "the consumer exists")
    fill_log(drill)
    drill.expect("LogFull", doctor="^cluster log .*consumer rows")
    drill.laurel("log consumers remove rows --yes", check=True)


@on_shared_cluster
def dead_postgres(drill: Drill) -> None:
    drill.cluster.postgres("stop", "-m", "immediate")
    fill_log(drill)
    drill.expect("PostgresDown", "ReaderBehind", "HistoryNearLimit", "LogFull", doctor=[
        "^postgres node-1, node-2, node-3: The control database", "^feed .*behind the log: .*(refused|connect)", "^feed .*about to drop",
        "^cluster log .*full"])
    drill.laurel("feed status")
    drill.cluster.start_database()


@on_shared_cluster
def lost_backup(drill: Drill) -> None:
    backup = drill.directory / "backup"
    drill.wait(lambda: drill.prometheus.ask('sum(laurel_backup_state{state="ok"}) == 3'), "every node reports the backup")
    moved = backup.rename(backup.with_suffix(".moved"))
    backup.touch()
    drill.expect("BackupOld", "BackupFailing", doctor="(?i)^backup .*not a directory")
    drill.laurel("backup status")
    backup.unlink()
    moved.rename(backup)


@on_own_stage
def damaged_backup(drill: Drill) -> None:
    def damage() -> None:
        for manifest in drill.directory.glob("backup/timelines/*/base/*/manifest.json"):
            manifest.unlink(missing_ok=True)

    node = drill.start_node(f"backup={drill.directory}/backup", "backup-verify-interval=5s")
    drill.settle()
    drill.expect("BackupDamaged", doctor="^backup .*failed verification", meanwhile=damage)
    drill.laurel("backup status")
    node.stop()
    drill.start_node(f"backup={drill.directory}/new-backup")
