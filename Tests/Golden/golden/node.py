"""A laureld that ends with this process, with a calendar of its own."""

import os
import subprocess
import tempfile
import time
from collections.abc import Sequence
from pathlib import Path
from typing import Self

from laureld import SMALL_SEGMENTS, Laureld, on_free_ports

from golden.receiver import Receiver

PATIENCE = 180.0
"""Seconds after which something that should have happened never will, on a busy machine too."""

SHARDS = 8
LISTENERS = ("http", "redis", "admin")

ENDING_WITH_PARENT = ("setpriv", "--pdeathsig", "KILL")
"""The kernel kills the program when its parent is gone, however that went."""


class Programs:
    """`laureld` and `laurel` of one version, and what moves the calendar of those that are started."""

    def __init__(self, laureld: Path, laurel: Path) -> None:
        self.laureld = laureld.resolve()
        self.laurel = laurel.resolve()
        self._folder = tempfile.TemporaryDirectory(prefix="laurel-clock-")
        self.clock = Path(self._folder.name) / "clock.so"
        sources = [str(Path(__file__).parent.parent / name) for name in ("clock.c", "redirect.c")]
        command = ["gcc", "-O1", "-shared", "-fPIC", "-o", str(self.clock), *sources, "-ldl"]
        subprocess.run(command, check=True)
        # The calendar jumps on purpose. Earlier releases would refuse the setting that says so.
        known = subprocess.run([self.laureld, "settings"], env={}, capture_output=True, text=True, check=False).stdout
        self._settings = {"LAUREL_CLOCK_CONFIRM_SECONDS": "0"} if "clock-confirm-seconds" in known else {}

    def environment(self, now: float) -> dict[str, str]:
        """For a program that is to believe that it is `now`, in seconds since 1970."""
        kept = {name: value for name, value in os.environ.items() if not name.startswith("LAUREL")}
        return kept | self._settings | {"LD_PRELOAD": str(self.clock), "CLOCK_OFFSET_SECONDS": str(round(now - time.time()))}

    def run(self, command: Sequence[str | Path], now: float, **more: str) -> str:
        """Runs one of the programs to its end, which must be a good one."""
        done = subprocess.run(
            [*ENDING_WITH_PARENT, *command], env=self.environment(now) | more, stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT, text=True, timeout=PATIENCE, check=False,
        )
        if done.returncode != 0:
            raise RuntimeError(f"{command}: exit {done.returncode}\n{done.stdout}")
        return done.stdout

    def verify(self, data: Path, now: float) -> str:
        """Has every record and every checkpoint of a stopped node read."""
        return self.run([self.laureld, "verify", "--data-dir", data, "--set", f"shards={SHARDS}"], now)


class DatedNode(Laureld):
    """A node that believes that it is `now`, with a receiver for its webhooks."""

    def __init__(self, programs: Programs, data: Path, now: float, settings: Sequence[str] = ()) -> None:
        self._receiver = Receiver()
        super().__init__(
            Path.cwd(), f"shards={SHARDS}", SMALL_SEGMENTS, "shutdown-seconds=5", *on_free_ports(*LISTENERS), "webhook-allow=127.0.0.1",
            *settings, data=data, program=[*ENDING_WITH_PARENT, programs.laureld],
            environment=programs.environment(now) | {"RECEIVER_PORT": str(self._receiver.server_port)})

    def __enter__(self) -> Self:
        super().__enter__()
        self.ports = {"receiver": self._receiver.server_port} | {name: self.port(name) for name in LISTENERS}
        return self

    def kill(self) -> None:
        super().kill()
        self._receiver.close()
