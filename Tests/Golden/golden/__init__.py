"""Recordings of what a version of Laurel stored and answered, and comparisons with another one."""

import sys
from pathlib import Path

# For the fixture that starts nodes. These programs are also run by hand, without a PYTHONPATH.
sys.path.append(str(Path(__file__).resolve().parents[2] / "Harness"))
