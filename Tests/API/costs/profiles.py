"""Counts a node's instructions with callgrind, and finds the callers of malloc."""

import collections
import re
from pathlib import Path

from laureld import Document
from processes import run

from costs.node import BURSTS_PER_PASS, GameNode
from costs.workloads import Workload

CALLGRIND = ["valgrind", "--tool=callgrind", "--instr-atstart=no", "--compress-strings=no",
             "--separate-callers7=malloc", "--callgrind-out-file=profile"]


class Profile:
    """One dump of callgrind, divided by its number of requests."""

    def __init__(self, dump: Path, requests: int) -> None:
        self.requests = requests
        self.own: collections.Counter[str] = collections.Counter()
        self.with_callees: collections.Counter[str] = collections.Counter()
        self.allocations: collections.Counter[str] = collections.Counter()
        self.counted_references: collections.Counter[str] = collections.Counter()
        for block in dump.read_text().split("\nfn=")[1:]:
            self.add(block)

    def add(self, block: str) -> None:
        name, _, lines = block.partition("\n")
        function = name.partition("'")[0]
        for callee, calls, instructions in re.findall(r"(?m)^(?:cfn=(.*)\ncalls=(\d+).*\n)?[-+*\d]\S* (\d+)", lines):
            if name == function:
                self.with_callees[function] += int(instructions)
            if not callee:
                self.own[function] += int(instructions)
            elif callee.startswith("malloc'"):
                callers = [each for each in callee.split("'")[1:] if not re.match(r"_?swift_|\d", each)]
                self.allocations[" < ".join(callers)] += int(calls)
            elif re.match(r"swift_\w*([Rr]etain|[Rr]elease)", callee) and not function.startswith("swift_"):
                self.counted_references[function] += int(calls)

    @property
    def instructions(self) -> float:
        return self.own.total() / self.requests

    def report(self) -> str:
        lines = []
        for title, counts, length in (("Calls of malloc", self.allocations, 50), ("Retains and releases", self.counted_references, 30),
                                      ("Instructions", self.own, 60), ("Instructions with callees", self.with_callees, 100)):
            lines += [f"\n{title} per request"] + [f"{count / self.requests:10.2f}  {name}" for name, count in counts.most_common(length)]
        return run("swift", "demangle", "--simplified", input="\n".join(lines) + "\n")


class ProfiledNode(GameNode):
    def settings(self, index: int) -> Document:
        # Under Valgrind 3.19, a thread that waits in io_uring blocks all the others.
        return super().settings(index) | {"socket-method": "plain", "log-write-method": "plain"}

    def program(self, name: str) -> list[str | Path]:
        return [*CALLGRIND, *super().program(name)]

    def control(self, *command: str) -> None:
        run("vgdb", f"--pid={self.pid}", *command)

    def profile(self, workload: Workload, bursts: int) -> Profile:
        """The median of three dumps."""
        self.control("instrumentation", "on")
        self.send(workload, BURSTS_PER_PASS)
        # Periodic work adds up to 4% to a dump.
        return sorted((self.dump(workload, bursts) for _ in range(3)), key=lambda each: each.instructions)[1]

    def dump(self, workload: Workload, bursts: int) -> Profile:
        self.control("zero")
        requests = self.send(workload, bursts)
        self.control("dump")
        return Profile(max(self.folder.glob("profile.*"), key=lambda dump: int(dump.suffix[1:])), requests)
