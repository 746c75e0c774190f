"""Nodes that disagree on a cluster setting, and settings that lock somebody out."""

from drill import Drill, on_own_stage, on_shared_cluster
from ports import free_port


@on_shared_cluster
def differing(drill: Drill) -> None:
    drill.cluster.settings["node-3"]["purge-after-seconds"] = 0
    drill.cluster.restart("node-3")
    drill.expect("SettingsDiffer", doctor=r"^settings .*purge-after-seconds is 604800 .* 0 on node-3")
    del drill.cluster.settings["node-3"]["purge-after-seconds"]
    drill.cluster.restart("node-3")


@on_own_stage
def lost_pepper(drill: Drill) -> None:
    drill.start_node().stop()
    node = drill.start_node("pepper=" + "ab" * 32)
    drill.expect("NeedsAttention", doctor="^configuration .*The pepper has changed")
    node.stop()
    drill.start_node()


@on_shared_cluster
def unreachable_node(drill: Drill) -> None:
    """The others look for it at a port where nothing listens."""
    drill.cluster.settings["node-3"]["cluster-announce"] = f"127.0.0.1:{free_port()}"
    drill.cluster.restart("node-3")
    drill.expect("LinkBroken", "Down", doctor="^network .*node-1 can't call node-3")
    del drill.cluster.settings["node-3"]["cluster-announce"]
    drill.cluster.restart("node-3")
