"""Clocks that jump, and data that is ahead of the clock."""

import json
import subprocess
from datetime import UTC, datetime

from drill import Drill, on_own_stage, on_shared_cluster
from laureld import PROGRAMS
from movable_clock import DAY, MovableClock
from shared_cluster import post


@on_shared_cluster
def jump(drill: Drill) -> None:
    cluster, clock = drill.cluster, MovableClock(drill.directory)
    cluster.variables["node-2"] = clock.environment | {"LAUREL_CLOCK_CONFIRM_SECONDS": "3"}
    cluster.restart("node-2")
    drill.settle()
    clock.set(10 * DAY)
    drill.expect("ClockWrong", doctor="^clocks node-2: The clock is 10 days ahead of the last trusted time")
    # The others outvote it, however long it waits, and also after a restart.
    cluster.restart("node-2")
    drill.expect("ClockWrong", doctor="^clocks node-2: The clock is 10 days ahead of the last trusted time")
    assert not cluster.has_logged("node-2", "confirmed by")

    # It returns with the right time after a month without power.
    cluster.kill("node-2")
    cluster.variables["node-2"] = {}
    file = cluster.folder / "node-2/clock.json"
    saved = json.loads(file.read_text())
    file.write_text(json.dumps(saved | {"boot": "earlier", "time": saved["time"] - 30 * DAY * 1000}))
    cluster.restart("node-2")


@on_own_stage
def data_ahead(drill: Drill) -> None:
    backup, clock = drill.directory / "backup", MovableClock(drill.directory)
    node = drill.start_node(f"backup={backup}")
    drill.wait(lambda: node.administer("GET", "/backup/status").get("complete_until"), "the backup has begun")
    before = datetime.now(UTC).isoformat(timespec="milliseconds").replace("+00:00", "Z")
    post(drill.listeners["http"], node.secret("admin.key"), "leaderboards", {"id": "race"})
    node.stop()
    clock.set(10 * DAY)
    node = drill.start_node(f"backup={backup}", "clock-confirm-seconds=0", environment=clock.environment)
    post(drill.listeners["http"], node.secret("admin.key"), "scores/update", {"leaderboard": "race", "user": "ann", "score": 1})
    clock.set(0)
    drill.expect("ClockWrong", doctor="^clocks .*The data is 10 days ahead of the clock")

    node.stop()
    spoiled = node.data.rename(drill.directory / "spoiled")
    subprocess.run([PROGRAMS / "laurel", "restore", backup, "--at", before, "--to-directory", node.data], check=True)
    (spoiled / "pepper").replace(node.data / "pepper")
    drill.start_node(f"backup={backup}")
