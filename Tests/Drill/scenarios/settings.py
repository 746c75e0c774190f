"""Nodes that disagree on a cluster setting."""

from drill import Drill, on_shared_cluster


@on_shared_cluster
def differing(drill: Drill) -> None:
    drill.cluster.settings["node-3"]["purge-after-seconds"] = 0
    drill.cluster.restart("node-3")
    drill.expect("SettingsDiffer", doctor=r"^settings .*purge-after-seconds is 604800 .* 0 on node-3")
    del drill.cluster.settings["node-3"]["purge-after-seconds"]
    drill.cluster.restart("node-3")
