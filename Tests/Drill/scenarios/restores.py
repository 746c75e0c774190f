"""Postgres loses its volume while players keep playing, and is restored beside the running nodes."""

import json
import shutil
import subprocess
import urllib.request

from drill import Drill, on_own_stage
from laureld import PROGRAMS
from shared_cluster import BOARDS
from watching import fetch


@on_own_stage
def lost_postgres(drill: Drill) -> None:
    drill.start_cluster()
    cluster = drill.cluster
    cluster.postgres("stop", "-m", "immediate")
    shutil.rmtree(cluster.folder / "postgres")
    cluster.postgres("init", "-o", "--auth=trust --encoding=UTF8 --no-sync")
    cluster.start_database()
    drill.expect("DatabaseChanged", doctor=["^control .*empty", "^history .*empty"])

    settings = {"cluster": "local", "cluster-log": f"127.0.0.1:{cluster.log_ports(0)[0]}", "cluster-keys": "gossip.keys",
                "cluster-gossip": f"127.0.0.1:{cluster.state['gossip'][0]}", "cluster-listen": f"127.0.0.1:{cluster.state['links'][0]}",
                **cluster.settings["node-1"]}
    (cluster.folder / "node.yaml").write_text("".join(f"{key}: {value}\n" for key, value in settings.items()))
    subprocess.run([PROGRAMS / "laurel", "restore", "backup", "--databases-only", "--to-cluster=node.yaml"], cwd=cluster.folder, check=True)
    cluster.is_over.set()

    def has_each_score_once(board: str) -> bool:
        def get(path: str) -> str | bytes:
            return fetch(urllib.request.Request(f"http://127.0.0.1:{cluster.http_port(0)}/v1/{path}", headers={"X-Api-Key": cluster.key}))

        events = json.loads(get(f"events?limit=1000&type=score.changed&leaderboard={board}"))["events"]
        return bool(len(events) == json.loads(get(f"leaderboards/{board}/top"))["entries"][0]["score"])

    drill.wait(lambda: all(map(has_each_score_once, BOARDS)), "each score has one event")
    drill.laurel("databases accept-loss", check=True)
