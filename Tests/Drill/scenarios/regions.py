"""A region that stops responding."""

import signal

from drill import Drill, on_own_stage
from two_regions import TwoRegions


@on_own_stage
def frozen_region(drill: Drill) -> None:
    regions = TwoRegions(drill.directory, drill.stack)
    us = regions.us
    drill.watch([str(us.cluster.telemetry(0))], f"127.0.0.1:{us.cluster.options.admin}", us.data / "operator.key")
    regions.wait_for_mirror()
    drill.settle()
    regions.eu.send(signal.SIGSTOP, "node", "nats")
    drill.expect("RegionUnreachable", doctor="^regions .*Region eu can't be reached")
    drill.expect("MirrorOld", doctor="^regions .*mirror of region eu hasn't been up to date")
    drill.laurel("regions show eu")
    regions.eu.send(signal.SIGCONT, "node", "nats")
