"""Nodes that die, hang, run another version, or have an old certificate."""

import subprocess

from drill import Drill, on_own_stage, on_shared_cluster
from laureld import PROGRAMS, REPOSITORY


@on_shared_cluster
def dead_node(drill: Drill) -> None:
    drill.cluster.kill("node-3")
    drill.expect("Down", doctor="^cluster .*node-3")
    drill.cluster.restart("node-3")


@on_shared_cluster
def quarantine(drill: Drill) -> None:
    for shard in (1, 2, 3):
        drill.laurel(f"shards quarantine {shard} --reason drill", check=True)
    drill.expect("ShardQuarantined", "RequestsFail", "RequestsKeepFailing", "FailsQuietly",
                 doctor=["^cluster 3 shards are quarantined", "^requests node-1: .*failed"])
    for command in ("cluster status", "shards show 1", "shards release 1", "shards release 2", "shards release 3"):
        drill.laurel(command)


@on_shared_cluster
def old_certificate(drill: Drill) -> None:
    drill.cluster.certify(days=3)
    drill.expect("CertificateEnds", doctor="^certificates .*cluster-certificate expires in [23] days")
    drill.cluster.certify(days=90)
    drill.wait(lambda: drill.cluster.has_logged("node-1", "use the certificate now in"), "the node has read it")


@on_shared_cluster
def half_upgrade(drill: Drill) -> None:
    """The other version is this program with another number."""
    program, other = PROGRAMS / "laureld", drill.directory / "newer"
    version = subprocess.check_output([program, "--version"]).split()[0]
    other.write_bytes(program.read_bytes().replace(version + b"\0", b"9" + version[1:] + b"\0"))
    other.chmod(0o755)
    drill.cluster.programs = dict.fromkeys(drill.cluster.programs, other)
    drill.cluster.restart("node-3")
    drill.expect("VersionsDiffer", doctor=r"^versions .*9\.\S+ on node-3")
    drill.laurel("nodes list")
    drill.cluster.restart("node-2", "node-1")


@on_own_stage
def stuck_node(drill: Drill) -> None:
    library = drill.directory / "hold.so"
    subprocess.run(["gcc", "-shared", "-fPIC", "-o", library, REPOSITORY / "Tests/API/hold.c"], check=True)
    node = drill.start_node("stuck-seconds=2", environment={"LD_PRELOAD": str(library)})
    (drill.directory / "block-task").touch()
    node.line("has been stuck")
    drill.wait(lambda: drill.prometheus.ask("laurel_stuck_threads > 0"), "Prometheus sees it")
    drill.expect("Down", doctor="^node .*is stuck")
    node.kill()
    drill.start_node()
