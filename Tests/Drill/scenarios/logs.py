"""NATS servers that come back empty, older or with another cluster's streams, and a standalone node whose log is removed."""

import json
import shutil
import signal
from pathlib import Path

from drill import Drill, on_own_stage
from shared_cluster import BOARDS, NODES

SERVERS = ("nats-1", "nats-2", "nats-3")
NO_CHECKPOINTS = "checkpoint-seconds=3600"


def copy_stores(drill: Drill, target: Path) -> None:
    for name in SERVERS:
        drill.cluster.processes[name].send_signal(signal.SIGSTOP)
    for name in SERVERS:
        shutil.copytree(drill.directory / name, target / name)
    for name in SERVERS:
        drill.cluster.processes[name].send_signal(signal.SIGCONT)


def swap_stores(drill: Drill, use: str, keep_as: str) -> None:
    drill.cluster.kill(*SERVERS)
    (drill.directory / keep_as).mkdir()
    for name in SERVERS:
        (drill.directory / name).rename(drill.directory / keep_as / name)
        if (store := drill.directory / use / name).exists():
            store.rename(drill.directory / name)
    drill.cluster.restart(*SERVERS)


def timelines(drill: Drill) -> list[Path]:
    return sorted(drill.directory.glob("backup/timelines/*"))


def repair(drill: Drill) -> None:
    drill.cluster.kill(*NODES)
    swap_stores(drill, use="original", keep_as="wrong")
    drill.cluster.restart(*NODES)
    for shard in json.loads(drill.laurel("shards list --json"))["items"]:
        drill.laurel(f"shards release {shard['shard']}", check=True)


@on_own_stage
def empty_servers(drill: Drill) -> None:
    drill.start_cluster()
    swap_stores(drill, use="nothing", keep_as="original")
    drill.expect("LogChanged", doctor="^log .*no longer has the log's streams: LRL-local-0")
    swap_stores(drill, use="original", keep_as="wrong")


@on_own_stage
def older_streams(drill: Drill) -> None:
    drill.start_cluster(NO_CHECKPOINTS)
    copy_stores(drill, drill.directory / "older")
    for board in BOARDS:
        drill.cluster.post("scores/update", {"leaderboard": board, "user": "bob", "score": 1})
    before = timelines(drill)
    swap_stores(drill, use="older", keep_as="original")
    drill.expect("LogChanged", "ShardQuarantined", doctor="^log .*the log ends with record")
    assert timelines(drill) == before, "the older log was shipped"
    repair(drill)


@on_own_stage
def foreign_streams(drill: Drill) -> None:
    """A node with an empty directory fills new streams while the others are down."""
    drill.start_cluster(NO_CHECKPOINTS)
    cluster, before = drill.cluster, timelines(drill)
    cluster.kill(*NODES)
    swap_stores(drill, use="nothing", keep_as="original")
    data, settings = drill.directory / "node-3", cluster.settings["node-3"]
    kept = data.rename(drill.directory / "kept")
    cluster.settings["node-3"] = settings | {
        "cluster-log-create": "true", "control": f"sqlite:{drill.directory}/other.sqlite", "history": "off", "backup": "off"}
    cluster.restart("node-3")
    mark = data / "shards.mark"
    drill.wait(lambda: mark.exists() and len(mark.read_text().splitlines()) > cluster.options.shards, "it has claimed all shards")
    cluster.kill("node-3")
    shutil.rmtree(data)
    kept.rename(data)
    cluster.settings["node-3"] = settings
    cluster.restart(*NODES)
    drill.expect("LogChanged", "ShardQuarantined", doctor="^log .*another cluster's")
    assert timelines(drill) == before, "the foreign log was shipped"
    repair(drill)


@on_own_stage
def removed_folder(drill: Drill) -> None:
    log = drill.start_node().data / "log"
    drill.settle()
    moved = log.rename(drill.directory / "moved")
    drill.expect("LogChanged", doctor="^log .*removed or replaced")
    moved.rename(log)
