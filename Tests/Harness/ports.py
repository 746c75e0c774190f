"""Ports of the loopback interface for servers that must be given one."""

import contextlib
import random
import socket
from collections.abc import Sequence

# A name in the abstract socket namespace reserves a port until this process ends, also while its server is down.
# Tests/TestSupport/FreePort.swift uses the same names.
_reservations: list[int] = []


def free_port(offsets: Sequence[int] = (0,)) -> int:
    """Reserves the ports at these offsets from the one that it returns.

    They are below those that the kernel uses for outgoing connections, which could be taken before the server starts.
    """
    for _ in range(4096):
        first = random.SystemRandom().randrange(10_240, 32_768 - max(offsets))
        with contextlib.suppress(OSError), contextlib.ExitStack() as stack:
            names = [stack.enter_context(socket.socket(socket.AF_UNIX)) for _ in offsets]
            for name, offset in zip(names, offsets):
                name.bind(f"\0laurel-port-{first + offset}")
                for kind in (socket.SOCK_STREAM, socket.SOCK_DGRAM):
                    stack.enter_context(socket.socket(type=kind)).bind(("127.0.0.1", first + offset))
            _reservations.extend(name.detach() for name in names)
            return first
    raise OSError("no port is free")


def free_ports(count: int) -> list[int]:
    return [free_port() for _ in range(count)]
