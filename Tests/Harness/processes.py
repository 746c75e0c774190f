"""Programs that tests run."""

import os
import queue
import subprocess
import threading
from pathlib import Path
from typing import Any, Self

from waiting import PATIENCE

# Mono takes the encoding of its console from it.
os.environ["LC_ALL"] = "C.UTF-8"
# Node parses that file at every start, which triples the cost of hundreds of short runs.
os.environ.pop("NODE_EXTRA_CA_CERTS", None)


def run(*command: str | Path, **options: Any) -> str:
    done = subprocess.run(command, capture_output=True, text=True, timeout=900, check=False, **options)
    assert done.returncode == 0, f"{command} ended with {done.returncode}:\n{done.stdout[-3000:]}{done.stderr[-3000:]}"
    return str(done.stdout)


class Child:
    """A process whose lines can be waited for."""

    def __init__(self, *command: str | Path, **options: Any) -> None:
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0, **options)
        self.lines: queue.Queue[str] = queue.Queue()
        self.reader = threading.Thread(target=self.read, daemon=True)
        self.reader.start()

    def read(self) -> None:
        assert self.process.stdout
        with open(self.process.stdout.fileno(), encoding="utf-8", errors="replace", closefd=False) as output:
            for line in output:
                self.lines.put(line)
        self.lines.put("")

    def line(self, containing: str = "") -> str:
        while (line := self.lines.get(timeout=PATIENCE)).endswith("\n"):
            if containing in line:
                return line
        raise EOFError(f"{self.process.args!r} has ended with {self.process.wait()}")

    def send(self, line: str) -> None:
        assert self.process.stdin
        self.process.stdin.write(f"{line}\n".encode())

    def end(self) -> None:
        """Without input, it must end by itself."""
        assert self.process.stdin
        self.process.stdin.close()
        assert self.process.wait(PATIENCE) == 0

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        with self.process:
            self.process.kill()
            self.reader.join()
