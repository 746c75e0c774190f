"""A node runs short of memory, disk space or room for idempotency keys, or its disk fails."""

import os
import resource
import shutil
import subprocess

from drill import Drill, on_own_stage, on_shared_cluster
from shared_cluster import BOARDS, post


@on_shared_cluster
def bad_disk(drill: Drill) -> None:
    pid = drill.cluster.processes["node-2"].pid
    # The node's log has room for the errors, and the files of its checkpoints are larger.
    log = drill.directory / "logs/node-2.log"
    shutil.copy(log, log.with_suffix(".earlier.log"))
    log.write_text("")
    resource.prlimit(pid, resource.RLIMIT_FSIZE, (20_000, resource.RLIM_INFINITY))
    for board in BOARDS:
        updates = [{"leaderboard": board, "user": f"user-{number}", "score": 1, "metadata": {"a": os.urandom(490).hex()}}
                   for number in range(50)]
        drill.cluster.post("scores/update", {"updates": updates})
    drill.expect("CheckpointOld", doctor="^checkpoints node-2: .*File too large")
    assert drill.cluster.has_logged("node-2", "checkpoint of shard")
    resource.prlimit(pid, resource.RLIMIT_FSIZE, (resource.RLIM_INFINITY, resource.RLIM_INFINITY))
    drill.cluster.restart("node-2")


@on_own_stage
def filling_disk(drill: Drill) -> None:
    data = drill.directory / "laurel-data"
    data.mkdir()
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=512m,mode=700", "tmpfs", data], check=True)
    drill.stack.callback(subprocess.call, ["umount", str(data)])
    drill.start_node()
    with (data / "ballast").open("wb") as ballast:
        os.posix_fallocate(ballast.fileno(), 0, shutil.disk_usage(data).free - (45 << 20))
    drill.expect("LogFull", doctor=r"^disk .* is (9\d|100)% full")
    (data / "ballast").unlink()


@on_own_stage
def little_memory(drill: Drill) -> None:
    """Only the node sees this machine size, so that the kernel has no reason to kill it."""
    meminfo = drill.directory / "meminfo"
    meminfo.write_text("MemTotal: 4000000 kB\n")
    drill.start_node(wrapper=["unshare", "--mount", "sh", "-ec", 'mount --bind meminfo /proc/meminfo; exec "$@"', "sh"])
    meminfo.write_text("MemTotal: 20480 kB\n")
    drill.expect("MemoryHigh", doctor="^memory .*of the machine's 20 MiB")
    meminfo.write_text("MemTotal: 4000000 kB\n")


@on_own_stage
def many_keys(drill: Drill) -> None:
    node = drill.start_node(f"idempotency-bytes={1 << 20}", "history=off")
    address, key = drill.listeners["http"], node.secret("admin.key")
    post(address, key, "leaderboards", {"id": "race"})
    for batch in range(40):
        updates = [{"leaderboard": "race", "user": f"user-{number}", "score": batch} for number in range(1000)]
        post(address, key, "scores/update", {"updates": updates}, once=f"batch-{batch}")
    drill.expect("IdempotencyKeysNearLimit", doctor="^idempotency .*Project default uses")
    node.stop()
    drill.start_node(f"idempotency-bytes={1 << 30}", "history=off")
