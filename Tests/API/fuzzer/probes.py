"""Block coverage of the optimised program, by the breakpoints of probes.c. x86-64 only."""

import bisect
import collections
import mmap
import re
import struct
import subprocess
from array import array
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from laureld import REPOSITORY
from processes import run

MODULES = frozenset(path.name for path in REPOSITORY.glob("Sources/*/*"))
HEADER = struct.Struct("II")
# Prints the address of each instruction that follows a branch. Compilers pad with the instructions of the first line.
BLOCK_STARTS = r"""
$2 ~ /^(nop|int3|cs nop|data16|xchg +%ax,%ax)/ { next }
follows && NF > 1 { print $1 }
NF > 1 { follows = $2 ~ /^(j|ret|ud2)/ }"""
# Functions that are closer than this are disassembled together.
GAP_BYTES = 1 << 18


class Function(NamedTuple):
    start: int
    end: int
    module: str


def functions(program: Path, modules: frozenset[str]) -> list[Function]:
    """Those of Swift modules, in ascending order. A mangled name starts with the length and name of its module."""
    symbols = re.findall(r"^(\w+) (\w+) [tT] \$s(\d+)(\w+)", run("nm", "--print-size", "--defined-only", program), re.MULTILINE)
    found = {int(start, 16): (int(size, 16), name[:int(length)]) for start, size, length, name in symbols}
    return sorted(Function(start, start + size, module) for start, (size, module) in found.items() if module in modules)


def branch_ends(program: Path, start: int, end: int) -> Iterator[int]:
    command = ["objdump", "--disassemble", "--no-show-raw-insn", f"--start-address={start}", f"--stop-address={end}", str(program)]
    with subprocess.Popen(command, stdout=subprocess.PIPE) as listing:
        addresses = run("awk", "-F", ":\t", BLOCK_STARTS, stdin=listing.stdout)
    return (int(address, 16) for address in addresses.split())


class Probes:
    def __init__(self, program: Path, folder: Path, modules: frozenset[str] = MODULES) -> None:
        self.functions = functions(program, modules)
        self.starts = [function.start for function in self.functions]
        # Without symbols, objdump needn't look up the target of each branch.
        run("objcopy", "--strip-all", program, folder / "bare")
        found = (address for start, end in self.stretches() for address in branch_ends(folder / "bare", start, end))
        self.blocks = array("I", sorted({*self.starts, *(address for address in found if address < self.function_at(address).end)}))
        (folder / "bare").unlink()

        table, library = folder / "probes", folder / "probes.so"
        table.write_bytes(HEADER.pack(len(self.blocks), 0) + self.blocks.tobytes() + bytes(len(self.blocks)))
        with table.open("r+b") as file:
            self.table = mmap.mmap(file.fileno(), 0)
        run("clang", "-O2", "-shared", "-fPIC", "-o", library, Path(__file__).with_name("probes.c"))
        self.environment = {"LD_PRELOAD": str(library), "PROBES_FILE": str(table)}

    def stretches(self) -> Iterator[tuple[int, int]]:
        start, end, _ = self.functions[0]
        for function in self.functions:
            if function.start > end + GAP_BYTES:
                yield start, end
                start = function.start
            end = function.end
        yield start, end

    def function_at(self, address: int) -> Function:
        return self.functions[bisect.bisect(self.starts, address) - 1]

    def reached_count(self) -> int:
        return int(HEADER.unpack_from(self.table)[1])

    def by_module(self) -> dict[str, tuple[int, int]]:
        """How many blocks have run, and how many there are."""
        marks = self.table[-len(self.blocks):]
        counts = collections.Counter((self.function_at(block).module, mark) for block, mark in zip(self.blocks, marks))
        return {module: (counts[module, 1], counts[module, 0] + counts[module, 1]) for module, _ in sorted(counts)}
