"""A calendar for a whole node that can be moved ahead. loadtest/tenfold/clock.c is the node's half."""

import datetime
import mmap
import pathlib
import subprocess
import time

from laureld import REPOSITORY

HOUR = datetime.timedelta(hours=1)
DAY = datetime.timedelta(days=1)


class Clock:
    """Begins at the real time, or at `start`, and goes on running from each time that is set."""

    def __init__(self, directory: pathlib.Path, start: datetime.datetime | None) -> None:
        library, seconds = directory / "clock.so", directory / "clock"
        subprocess.run(["cc", "-O2", "-shared", "-fPIC", "-o", library, REPOSITORY / "loadtest/tenfold/clock.c"], check=True)
        seconds.write_bytes(bytes(8))
        with seconds.open("r+b") as file:
            self.seconds_ahead = memoryview(mmap.mmap(file.fileno(), 8)).cast("q")
        self.environment = {"LD_PRELOAD": str(library), "TENFOLD_CLOCK": str(seconds), "LAUREL_CLOCK_CONFIRM_SECONDS": "0"}
        if start:
            self.advance(start)

    def advance(self, to: datetime.datetime) -> None:
        """Does nothing if it is later already."""
        self.seconds_ahead[0] = max(self.seconds_ahead[0], int(to.timestamp() - time.time()) + 1)

    def real_time(self, moment: datetime.datetime) -> float:
        """The value of `time.time()` at which the node's calendar shows `moment`."""
        return moment.timestamp() - self.seconds_ahead[0]


def next_new_year() -> datetime.datetime:
    return datetime.datetime(datetime.datetime.now(datetime.UTC).year + 1, 1, 1, tzinfo=datetime.UTC)
