"""Imports the SDK once, and runs the program that its argument names in forks: see ../forks.py."""

import concurrent.futures.thread  # noqa: F401
import gc
import json
import os
import socket
import sys
from pathlib import Path

import laurel  # noqa: F401


def serve(requests: socket.socket) -> list[str]:
    """Returns in each fork, with its arguments. A request is a list of them with two pipes, or the id of a process to wait for."""
    while True:
        message, pipes, _, _ = socket.recv_fds(requests, 1 << 16, 2)
        if not message:
            sys.exit()
        if not pipes:
            requests.send(b"%d" % os.waitstatus_to_exitcode(os.waitpid(int(message), 0)[1]))
        elif pid := os.fork():
            requests.send(b"%d" % pid)
            for pipe in pipes:
                os.close(pipe)
        else:
            for number, pipe in enumerate(pipes):
                os.dup2(pipe, number)
                os.close(pipe)
            return list(json.loads(message))


program = compile(Path(sys.argv[1]).read_text(), sys.argv[1], "exec")
# A collection would copy every page of the modules.
gc.freeze()
with socket.socket(fileno=int(sys.argv[2])) as connection:
    sys.argv[1:] = serve(connection)
exec(program, {"__name__": "__main__"})
