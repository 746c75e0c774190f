"""A laureld that ends with this process, with a calendar of its own."""

import http.client
import os
import re
import subprocess
import tempfile
import threading
import time
from collections.abc import Sequence
from pathlib import Path
from types import TracebackType
from typing import Self

from golden.receiver import Receiver

PATIENCE = 180.0
"""Seconds after which something that should have happened never will, on a busy machine too."""

SHARDS = 8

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

    def environment(self, now: float) -> dict[str, str]:
        """For a program that is to believe that it is `now`, in seconds since 1970."""
        kept = {name: value for name, value in os.environ.items() if not name.startswith("LAUREL")}
        return kept | {"LD_PRELOAD": str(self.clock), "CLOCK_OFFSET_SECONDS": str(round(now - time.time()))}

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


class Node:
    """A running laureld. As a context manager it is killed at the end, unless it was stopped before."""

    def __init__(self, programs: Programs, data: Path, now: float, settings: Sequence[str] = ()) -> None:
        self.data = data
        self._receiver = Receiver()
        self._output = ""
        self._said = threading.Condition()
        addresses = ["http=127.0.0.1:0", "redis=127.0.0.1:0", "admin=127.0.0.1:0", "webhook-allow=127.0.0.1"]
        settings = [f"shards={SHARDS}", "log-segment-bytes=16777216", "shutdown-seconds=5", *addresses, *settings]
        self.process = subprocess.Popen(
            [*ENDING_WITH_PARENT, programs.laureld, "--data-dir", data, *(f"--set={setting}" for setting in settings)],
            env=programs.environment(now) | {"RECEIVER_PORT": str(self._receiver.server_port)},
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
        )
        self._reader = threading.Thread(target=self._read, daemon=True)
        self._reader.start()
        try:
            self.ports = {
                "receiver": self._receiver.server_port,
                "http": self._port(r"Laurel listens on http://\S*:(\d+)"),
                "redis": self._port(r"Laurel speaks Redis on \S*:(\d+)"),
                "admin": self._port(r"Laurel is administered on http://\S*:(\d+)"),
            }
            self._wait_for(r"Recovered: ")
            self._wait_until_ready()
        except BaseException:
            self.kill()
            raise

    def __enter__(self) -> Self:
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self.kill()

    def secret(self, name: str) -> str:
        """The content of a file of the data directory, such as `admin.key`."""
        return (self.data / name).read_text().strip()

    def kill(self) -> None:
        """As a crash ends it."""
        if self.process.returncode is None:
            self.process.kill()
            self.process.wait()
        self._receiver.close()
        self._reader.join()

    def stop(self) -> None:
        """Asks it to stop, which must go well."""
        self.process.terminate()
        status = self.process.wait(timeout=PATIENCE)
        self._reader.join()
        if status != 0:
            raise RuntimeError(f"laureld stopped with {status}:\n{self._output}")

    def _read(self) -> None:
        assert self.process.stdout is not None
        for line in self.process.stdout:
            with self._said:
                self._output += line.decode(errors="replace")
                self._said.notify_all()
        with self._said:
            self._output += "\n(end)"
            self._said.notify_all()

    def _wait_for(self, pattern: str) -> re.Match[str]:
        with self._said:
            self._said.wait_for(
                lambda: re.search(pattern, self._output) or self._output.endswith("(end)"), timeout=PATIENCE
            )
            found = re.search(pattern, self._output)
            if found is None:
                raise RuntimeError(f"laureld did not say '{pattern}':\n{self._output}")
            return found

    def _wait_until_ready(self) -> None:
        end = time.monotonic() + PATIENCE
        while time.monotonic() < end:
            connection = http.client.HTTPConnection("127.0.0.1", self.ports["http"], timeout=PATIENCE)
            connection.request("GET", "/readyz")
            if connection.getresponse().status == 200:
                return
            # The pause only leaves the processor to the node.
            time.sleep(0.02)
        raise TimeoutError(f"laureld never got ready:\n{self._output}")

    def _port(self, pattern: str) -> int:
        return int(self._wait_for(pattern + r"\D")[1])
