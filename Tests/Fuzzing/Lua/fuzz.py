#!/usr/bin/python3
"""Builds the fuzz target for the Lua sandbox from its C files, and runs it until the first failure."""

import argparse
import codecs
import os
import re
import subprocess
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
SANDBOX = ROOT / "Sources/System/CLua"


def build(folder: Path) -> None:
    """Puts the program and its seeds into `folder`."""
    for name in ["corpus", "seeds"]:
        (folder / name).mkdir(parents=True, exist_ok=True)
    lines = [line for line in (HERE / "seeds.txt").read_text().splitlines() if line and not line.startswith("#")]
    for number, line in enumerate(lines):
        (folder / "seeds" / f"{number:03}").write_bytes(codecs.decode(line, "unicode_escape").encode("latin-1"))
    wrapped = re.findall(r"__wrap_(\w+)", (HERE / "canaries.c").read_text())
    command = ["clang", "-O1", "-fno-inline", "-gline-tables-only", "-Wall", "-Werror", "-Wno-c23-extensions", f"-I{SANDBOX}/include"]
    command += ["-fsanitize=fuzzer,address,undefined", "-fno-sanitize-recover=all", "-fuse-ld=lld"]
    command += [str(path) for path in sorted([*SANDBOX.rglob("*.c"), *HERE.glob("*.c")])]
    command += [*(f"-Wl,--wrap={name}" for name in wrapped), "-llua5.4", "-lcrypto", "-lm"]
    subprocess.run([*command, "-o", str(folder / "fuzz-lua")], check=True)


def command(folder: Path, *options: str) -> list[str]:
    """The target limits each script's CPU time itself, so a busy machine causes no timeouts."""
    fixed = ["-max_len=1024", "-len_control=20", "-timeout=0", f"-dict={HERE}/lua.dict", f"-artifact_prefix={folder}/"]
    return [str(folder / "fuzz-lua"), *fixed, "-print_final_stats=1", *options]


def search(folder: Path, *options: str) -> list[str]:
    """Starts from the seeds and from what earlier runs have learned."""
    return command(folder, *options, str(folder / "corpus"), str(folder / "seeds"))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    length = parser.add_mutually_exclusive_group(required=True)
    length.add_argument("--seconds", type=int, help="how long to run")
    length.add_argument("--runs", type=int, help="how many inputs to try")
    length.add_argument("--input", type=Path, help="a saved input to run again")
    parser.add_argument("--seed", type=int, default=0, help="for the mutations (default: a random one)")
    parser.add_argument("--folder", type=Path, default=ROOT / ".build-fuzz/lua", help="for the program, its corpus and failing inputs")
    options = parser.parse_args()
    folder = options.folder.resolve()
    build(folder)
    if options.input:
        arguments = command(folder, str(options.input))
    else:
        limit = f"-runs={options.runs}" if options.seconds is None else f"-max_total_time={options.seconds}"
        arguments = search(folder, limit, f"-seed={options.seed}")
    os.execv(arguments[0], arguments)


if __name__ == "__main__":
    main()
