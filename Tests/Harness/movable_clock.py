"""A machine's clock that a test sets, while its node runs or between two starts."""

import struct
from pathlib import Path

from laureld import REPOSITORY
from processes import run

DAY = 86_400


class MovableClock:
    """Nodes that start with `environment` read it. Their uptime stays real."""

    def __init__(self, folder: Path) -> None:
        library, self.file = folder / "clock.so", folder / "clock"
        run("cc", "-shared", "-fPIC", "-o", library, REPOSITORY / "loadtest/tenfold/clock.c")
        self.file.write_bytes(bytes(8))
        self.environment = {"LD_PRELOAD": str(library), "TENFOLD_CLOCK": str(self.file)}

    def set(self, seconds_ahead: int) -> None:
        with self.file.open("r+b") as file:
            file.write(struct.pack("q", seconds_ahead))
