"""Keeps threads that only take turns on one core. Waking a thread on another core costs an interrupt, and finds its caches cold."""

import contextlib
import os
from collections.abc import Iterator
from pathlib import Path


def present_core() -> set[int]:
    """The scheduler has chosen it, so suites that run at the same time tend to get different ones."""
    return {int(Path("/proc/thread-self/stat").read_text().rpartition(")")[2].split()[36])}


@contextlib.contextmanager
def sharing_a_core(pid: int) -> Iterator[None]:
    """For a node that gets one request at a time. It has already started, so it keeps an event loop for each core."""
    cores, core = os.sched_getaffinity(0), present_core()
    for thread in Path(f"/proc/{pid}/task").iterdir():
        with contextlib.suppress(ProcessLookupError):
            os.sched_setaffinity(int(thread.name), core)
    os.sched_setaffinity(0, core)
    try:
        yield
    finally:
        os.sched_setaffinity(0, cores)
