"""Starts Python's driver as a fork of a process that has imported the SDK. Importing takes longer than most cases."""

import atexit
import contextlib
import json
import os
import select
import signal
import socket
import subprocess
from functools import cache

from languages import DRIVERS, program


@cache
def forker() -> socket.socket:
    ours, theirs = socket.socketpair(type=socket.SOCK_SEQPACKET)
    with theirs:
        command = [*program("python", (DRIVERS / "forker.py").read_text()), DRIVERS / "driver.py", str(theirs.fileno())]
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, pass_fds=[theirs.fileno()])
    # In reverse order: it ends when its socket closes.
    atexit.register(process.wait)
    atexit.register(ours.close)
    return ours


def ask(request: object, *pipes: int) -> int:
    socket.send_fds(forker(), [json.dumps(request).encode()], pipes)
    return int(forker().recv(32))


class Fork(contextlib.ExitStack):
    """The part of `Popen` that `Child` uses."""

    def __init__(self, *arguments: str) -> None:
        super().__init__()
        (its_input, our_input), (our_output, its_output) = os.pipe(), os.pipe()
        self.args, self.pid = arguments, ask(arguments, its_input, its_output)
        os.close(its_input)
        os.close(its_output)
        self.returncode: int | None = None
        self.callback(self.wait)
        self.stdin, self.stdout = self.enter_context(os.fdopen(our_input, "wb", 0)), self.enter_context(os.fdopen(our_output, "rb", 0))

    def kill(self) -> None:
        if self.returncode is None:
            os.kill(self.pid, signal.SIGKILL)

    def wait(self, seconds: float | None = None) -> int:
        if self.returncode is None:
            if seconds is not None:
                # Its output hangs up when it ends.
                output = select.poll()
                output.register(self.stdout, select.POLLHUP)
                assert output.poll(seconds * 1000), f"{self.args} hasn't ended"
            self.returncode = ask(self.pid)
        return self.returncode
