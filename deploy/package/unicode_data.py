"""Writes the data of Foundation's Unicode library without other languages than English: unicode_data.py LIBRARY OBJECT.

Laurel takes only time zones, normalization and lookalike characters from it. The names of months, units and countries in all languages
would be a third of each program. Prints the symbol that OBJECT replaces, for the linker's --wrap.

The format is that of ICU's common data: a header, the number of items, for each the offsets of its name and its content, the
names, the contents. ICU's own tool, icupkg, refuses a table with this many names.
"""

import re
import struct
import subprocess
import sys
import tempfile
from pathlib import Path

MEMBER = "icu_packaged_data.cpp.o"
ALIGNMENT = 16
# A locale, a legacy encoding, the names of characters, languages, regions or units, or rules for processing text.
UNUSED = re.compile(
    rb"/(?!(en|en_001|en_US|en_US_POSIX|res_index)\.res)[a-z]{2,3}(_\w*)?\.res$|\.cnv$|/unames\.icu$|/(brkitr|coll|lang|region|translit|unit)/")


def items_of(table: bytes) -> dict[bytes, bytes]:
    (count,) = struct.unpack_from("=I", table)
    offsets = [struct.unpack_from("=II", table, 4 + 8 * index) for index in range(count)]
    ends = [start for _, start in offsets[1:]] + [len(table)]
    return {table[name : table.index(0, name)]: table[start:end] for (name, start), end in zip(offsets, ends, strict=True)}


def table_of(items: dict[bytes, bytes]) -> bytes:
    table = bytearray(struct.pack("=I", len(items)) + bytes(8 * len(items)))
    for index, name in enumerate(items):
        struct.pack_into("=I", table, 4 + 8 * index, len(table))
        table += name + b"\0"
    for index, content in enumerate(items.values()):
        table += bytes(-len(table) % ALIGNMENT)
        struct.pack_into("=I", table, 8 + 8 * index, len(table))
        table += content
    return bytes(table)


def reduced(data: bytes) -> bytes:
    if data[12:16] != b"CmnD":
        sys.exit(f"{MEMBER} of this toolchain doesn't have ICU's common data")
    (header,) = struct.unpack_from("=H", data)
    items = items_of(data[header:])
    return data[:header] + table_of({name: content for name, content in items.items() if not UNUSED.search(name)})


def main(library: Path, output: Path) -> None:
    with tempfile.TemporaryDirectory() as folder:

        def run(*command: str | Path) -> str:
            return subprocess.run(command, cwd=folder, check=True, stdout=subprocess.PIPE, text=True).stdout

        run("ar", "x", library, MEMBER)
        symbol = run("nm", "--format=just-symbols", MEMBER).strip()
        run("objcopy", "--output-target=binary", "--only-section=.rodata", MEMBER, "data")
        data = Path(folder, "data")
        data.write_bytes(reduced(data.read_bytes()))
        Path(folder, "data.s").write_text(
            f'.section .rodata\n.balign {ALIGNMENT}\n.globl __wrap_{symbol}\n__wrap_{symbol}:\n.incbin "data"\n')
        run("as", "--noexecstack", "-o", output, "data.s")
        print(symbol)


if __name__ == "__main__":
    main(Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve())
