"""Counts a node's allocations with a preloaded library, and its system calls with strace."""

import re
import subprocess
import sys
from pathlib import Path

from processes import Child, run
from waiting import PATIENCE

from costs.node import BURSTS_PER_PASS, GameNode
from costs.workloads import Workload


class CountedNode(GameNode):
    def open(self) -> None:
        library, self.counter = self.folder / "counter.so", self.folder / "allocations"
        run("gcc", "-O2", "-shared", "-fPIC", "-o", library, Path(__file__).with_name("counter.c"))
        self.counter.write_bytes(bytes(8))
        self.environment |= {"LD_PRELOAD": str(library), "ALLOCATION_COUNT": str(self.counter)}
        super().open()

    def total(self) -> int:
        return int.from_bytes(self.counter.read_bytes(), sys.byteorder)

    def allocations(self, workload: Workload, bursts: int) -> list[float]:
        """Allocations of the whole process per request, for each burst after a warm-up."""
        self.send(workload, BURSTS_PER_PASS)
        counts, before = [], self.total()
        for _ in range(bursts):
            requests, after = self.send(workload), self.total()
            counts.append((after - before) / requests)
            before = after
        return counts

    def system_calls(self, workload: Workload, bursts: int) -> float:
        """Per request. Includes one call per thread and burst, because suspending the node interrupts each thread's wait."""
        summary = self.folder / "system-calls"
        with Child("strace", "-fc", "--summary-columns=calls", "-o", summary, "-p", str(self.pid), stderr=subprocess.STDOUT) as tracer:
            tracer.line("attached")
            requests = self.send(workload, bursts)
            tracer.process.terminate()
            tracer.process.wait(PATIENCE)
        return int(re.findall(r"(\d+) total", summary.read_text())[0]) / requests
