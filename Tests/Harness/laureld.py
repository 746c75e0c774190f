"""The fixture that starts a node. TEST_PROGRAMS is the folder with laureld and laurel."""

import json
import os
import re
import shutil
import subprocess
import tempfile
import time
import weakref
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any, Self

from http_messages import Answer, send_json
from waiting import PATIENCE

Document = dict[str, Any]
REPOSITORY = Path(__file__).resolve().parents[2]
PROGRAMS = Path(os.environ.get("TEST_PROGRAMS", REPOSITORY / ".build-release/bin"))
SMALL_SEGMENTS = f"log-segment-bytes={16 << 20}"
BACKTRACER = Path(shutil.which("swift") or "/usr/bin/swift").resolve().parents[1] / "libexec/swift/linux/swift-backtrace"
# The environment of a node that writes a backtrace when it crashes, which takes some seconds.
BACKTRACES = {"SWIFT_BACKTRACE": f"enable=yes,color=no,interactive=no,threads=crashed,symbolicate=fast,swift-backtrace={BACKTRACER}"}
# The words before each listener's address in a node's output.
LISTENERS = {"http": "Laurel listens on", "admin": "Laurel is administered on", "redis": "Laurel speaks Redis on",
             "telemetry": "Metrics are at"}


def on_free_ports(*listeners: str) -> list[str]:
    return [f"{name}=127.0.0.1:0" for name in listeners]


def catching_up(only: Sequence[str], patience: float = PATIENCE) -> Document:
    """The body of POST /admin/v1/catch-up. The node gives up before the client does, so that it can name the reason."""
    return {"only": list(only), "wait": min(int(patience * 0.9), 600)}


class Laureld:
    """A node that runs in `folder`. Entering its context waits until it serves, and leaving it kills the node.

    Settings are `name=value`, and the last of a name applies. `program` may include a wrapper or flags. The output is appended to `log`.
    A node that `is_detached` gets no signals from the terminal.
    """

    # Seconds that a start, a stop or a request may take.
    patience = PATIENCE

    def __init__(self, folder: Path, *settings: str, data: Path | None = None, program: Sequence[str | Path] = (PROGRAMS / "laureld",),
                 environment: Mapping[str, str] | None = None, log: Path | None = None, is_detached: bool = False) -> None:
        if log is None:
            # Outside the folder, whose files some tests search.
            descriptor, name = tempfile.mkstemp(prefix="laureld-")
            os.close(descriptor)
            weakref.finalize(self, os.unlink, log := Path(name))
        self.data, self.log = folder / (data or "laurel-data"), log
        command = [*program, *(["--data-dir", str(data)] if data else []), *(f"--set={each}" for each in settings)]
        with log.open("ab") as file:
            self._start = self._cursor = file.tell()
            self.process = subprocess.Popen(command, cwd=folder, env=environment, stdin=subprocess.DEVNULL, stdout=file, stderr=file,
                                            start_new_session=is_detached)
        self._ports: dict[str, int] = {}

    def __enter__(self) -> Self:
        try:
            self.line("Laurel is ready.")
        except BaseException:
            self.kill()
            raise
        self.greeting = self.log.read_bytes()[self._start:self._cursor].decode(errors="replace")
        return self

    def __exit__(self, *_: object) -> None:
        self.kill()

    def kill(self) -> None:
        self.process.kill()
        self.process.wait()

    def stop(self) -> None:
        """An orderly stop, which must succeed."""
        self.process.terminate()
        assert self.process.wait(self.patience) == 0, f"laureld stopped with {self.process.returncode}:\n{self.output()[-6000:]}"

    def output(self) -> str:
        return self.log.read_bytes()[self._start:].decode(errors="replace")

    def unread(self) -> str:
        """The output after the last result of `line`."""
        return self.log.read_bytes()[self._cursor:].decode(errors="replace")

    def line(self, containing: str = "") -> str:
        """Waits for the next line with these words. Raises EOFError if the node ends first."""
        line, self._cursor = self._find(containing, self._cursor)
        return line

    def port(self, listener: str = "http") -> int:
        if listener not in self._ports:
            line, _ = self._find(LISTENERS[listener], self._start)
            self._ports[listener] = int(re.findall(rf"{LISTENERS[listener]} \S*:(\d+)", line)[0])
        return self._ports[listener]

    def secret(self, name: str) -> str:
        """The content of a file in the data directory, such as `admin.key`."""
        return (self.data / name).read_text().strip()

    def administer(self, method: str, path: str, body: object = None) -> Any:
        """A request to the admin API as the operator, which must succeed."""
        response = self.ask_as_operator(method, path, body)
        document = json.loads(response.body)
        assert response.status < 300, document
        return document

    def catch_up(self, *only: str) -> None:
        """Runs the due background jobs, or only these kinds, and waits for them."""
        self.administer("POST", "/catch-up", catching_up(only, self.patience))

    def ask_as_operator(self, method: str, path: str, body: object = None) -> Answer:
        """A request to the admin API, which may fail. `path` follows /admin/v1."""
        return send_json(self.port("admin"), self.secret("operator.key"), method, f"/admin/v1{path}", body, seconds=self.patience)

    def _find(self, words: str, offset: int) -> tuple[str, int]:
        """Returns the line and the offset of its end."""
        deadline, line = time.monotonic() + self.patience, b""
        with self.log.open("rb") as file:
            file.seek(offset)
            while True:
                # Before reading, so that the node's last line isn't missed.
                status = self.process.poll()
                while (line := line + file.readline()).endswith(b"\n"):
                    if words.encode() in line:
                        return line.decode(errors="replace"), file.tell()
                    line = b""
                if status is not None:
                    raise EOFError(f"laureld ended with {status} before it printed {words!r}:\n{self.output()[-6000:]}")
                assert time.monotonic() < deadline, f"laureld never printed {words!r}:\n{self.output()[-6000:]}"
                time.sleep(0.01)
