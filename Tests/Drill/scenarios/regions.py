"""A region that is cut off from another."""

from drill import Drill, on_own_stage
from two_regions import TwoRegions


@on_own_stage
def partition(drill: Drill) -> None:
    regions = TwoRegions(drill.directory, drill.stack)
    us = regions.us
    drill.watch([str(us.cluster.telemetry(0))], f"127.0.0.1:{us.cluster.options.admin}", us.data / "operator.key")
    regions.wait_for_mirror()
    drill.settle()
    regions.toggle_partition()
    drill.expect("RegionUnreachable", doctor="^regions .*Region eu can't be reached")
    drill.expect("MirrorOld", doctor="^regions .*mirror of region eu hasn't been up to date")
    drill.laurel("regions show eu")
    regions.toggle_partition()
