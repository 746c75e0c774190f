"""A short seeded run of the Lua sandbox's fuzz target (Tests/Fuzzing/Lua), and its canaries."""

import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

SCRIPT = Path(__file__).resolve().parents[1] / "Fuzzing/Lua/fuzz.py"
RUNS = 8000


class LuaFuzzing(unittest.TestCase):
    folder: Path
    search: subprocess.CompletedProcess[str]

    @classmethod
    def setUpClass(cls) -> None:
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="laurel-fuzz-lua-")))
        command = [str(SCRIPT), "--runs", str(RUNS), "--seed", "1", "--folder", str(cls.folder)]
        cls.search = subprocess.run(command, capture_output=True, text=True, errors="replace", check=False)

    def test_no_input_breaks_a_property(self) -> None:
        self.assertEqual(self.search.returncode, 0, self.search.stderr[-8000:])
        self.assertIn(f"Done {RUNS} runs", self.search.stderr)

    def test_the_seeds_reach_every_function(self) -> None:
        """A deadline that is too early would stop the properties before they check anything."""
        command = [str(self.folder / "fuzz-lua"), "-runs=0", "-print_coverage=1", str(self.folder / "seeds")]
        lines = subprocess.run(command, capture_output=True, text=True, check=True).stderr.splitlines()
        self.assertTrue(any(line.startswith("COVERED_FUNC") and "twin_agrees" in line for line in lines))
        # Whether the timer of interrupt.c fires depends on the machine's speed.
        missed = [line for line in lines if re.match(r"UNCOVERED_FUNC.*/CLua/.*\.c:", line) and "interrupt.c" not in line]
        self.assertEqual(missed, [])

    def test_the_seeds_expose_each_planted_fault(self) -> None:
        command = [str(self.folder / "fuzz-lua"), "-runs=0", f"-artifact_prefix={self.folder}/", str(self.folder / "seeds")]
        for canary, report in [
            ("overread", "AddressSanitizer: "), ("undefined", "outside the range of representable values"),
            ("leak", "LeakSanitizer: detected memory leaks"), ("round-trip", "a library gave a wrong result"),
            ("time", "escaped its time limit"), ("memory", "escaped its memory limit"),
        ]:
            with self.subTest(canary):
                environment = {**os.environ, "LUA_FUZZ_CANARY": canary, "ASAN_OPTIONS": "symbolize=0"}
                result = subprocess.run(command, env=environment, capture_output=True, text=True, errors="replace", check=False)
                self.assertNotEqual(result.returncode, 0)
                self.assertIn(report, result.stderr)
