"""Runs an SDK's client in a process of its own, with the programs in `drivers`."""

import json
import queue
import threading
from functools import cache
from typing import Any, Self, cast

from forks import Fork
from languages import DRIVERS, Command, program
from laureld import Document
from processes import Child
from waiting import PATIENCE

DRIVER_OPTIONS = {"delay": 2, "poll": 100, "timeout": PATIENCE * 1000, "deadline": PATIENCE * 1000, "automatic": False}
# Their runtimes take longer to start than most cases take to run, so their drivers support `renew`.
RENEWABLE = {"javascript", "python", "python_async", "csharp", "unity"}
PYTHON_MODES = {"python": ["blocking"], "python_async": ["async"]}


@cache
def driver_command(client: str) -> Command:
    language = client.removesuffix("_async")
    name = {"javascript": "driver.mjs", "python": "driver.py", "swift": "Driver.swift"}.get(language, "Driver.cs")
    return [*program(language, (DRIVERS / name).read_text()), *PYTHON_MODES.get(client, [])]


class Driver(Child):
    """A client in a process of its own. Its argument is its options, with times in milliseconds.

    It reads one call a line, and answers each with a line, all in JSON. Lines with an `event` come from its handlers.
    """

    def __init__(self, client: str, options: Document, env: dict[str, str] | None = None) -> None:
        argument = json.dumps(DRIVER_OPTIONS | options)
        # A fork can't get another environment.
        if client in PYTHON_MODES and env is None:
            self.process, self.lines = cast("Any", Fork(*PYTHON_MODES[client], argument)), queue.Queue()
            self.reader = threading.Thread(target=self.read, daemon=True)
            self.reader.start()
        else:
            super().__init__(*driver_command(client), argument, env=env)
        self.events: list[Document] = []

    def renew(self, options: Document) -> Self:
        """Closes the client, and continues with a new one."""
        self.call("renew", options=DRIVER_OPTIONS | options)
        self.events.clear()
        return self

    def call(self, call: str, **step: object) -> Document:
        self.send(json.dumps({"call": call, "board": "race", "score": "1", **step}))
        while "event" in (answer := json.loads(self.line())):
            self.events.append(answer)
        return dict(answer)

    def hear(self, wanted: Document) -> None:
        """Waits for an event with these members."""
        while not wanted.items() <= (self.events.pop(0) if self.events else json.loads(self.line())).items():
            pass
