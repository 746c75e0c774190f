"""Measures transactions and commands with several keys, in one shard and across shards, beside a redis-server.

    transactions.py LAURELD [--members 1000000]

All servers listen on free ports of 127.0.0.1 only, and sync before they reply.
"""

import argparse
import contextlib
import itertools
import selectors
import socket
import statistics
import subprocess
import time

from values import PROJECTS, Server, laurel, redis

SECONDS = 2
# In this order, again and again.
LARGE = [
    "ZINTERSTORE near 2 monday friends",
    "ZUNIONSTORE both 2 monday tuesday",
    "RENAME both last",
    "ZREMRANGEBYRANK last 0 -101",
]


def ask(connection: socket.socket, command: str) -> None:
    connection.sendall(f"{command}\r\n".encode())
    reply = connection.recv(1024)
    assert reply[:1] in (b"+", b":"), reply


def connect(server: Server) -> socket.socket:
    connection = socket.create_connection(("127.0.0.1", server.port))
    if server.login:
        ask(connection, f"AUTH {server.login[-1]}")
    return connection


def score(number: int) -> bytes:
    """Enters a score into three rankings, and counts the player's games. The last reply is a number."""
    player = f"player-{number % 100_000}"
    lines = ["MULTI", *(f"ZINCRBY {board} 1 {player}" for board in ("day", "week", "all")), f"HINCRBY {player} games 1", "EXEC", ""]
    return "\r\n".join(lines).encode()


def rate(server: Server, connections: int) -> float:
    """Transactions a second, if each connection has one under way."""
    numbers, done = itertools.count(), 0
    with selectors.DefaultSelector() as selector:
        for _ in range(connections):
            connection = connect(server)
            selector.register(connection, selectors.EVENT_READ, (connection, bytearray()))
            connection.sendall(score(next(numbers)))
        begun = time.monotonic()
        while selector.get_map():
            for key, _ in selector.select():
                connection, replies = key.data
                replies += connection.recv(4096)
                assert replies and b"-" not in replies, replies
                if b":" not in replies or not replies.endswith(b"\n"):
                    continue
                replies.clear()
                done += 1
                if time.monotonic() - begun < SECONDS:
                    connection.sendall(score(next(numbers)))
                else:
                    selector.unregister(connection)
                    connection.close()
    return done / (time.monotonic() - begun)


def fill(server: Server, members: int) -> None:
    lines = [f"SADD friends {' '.join(f'player-{number}' for number in range(0, members, members // 200))}\r\n"]
    for day, start in itertools.product(("monday", "tuesday"), range(0, members, 500)):
        lines.append(f"ZADD {day} {' '.join(f'{number * 7919 % 100_003} player-{number}' for number in range(start, start + 500))}\r\n")
    command = ["redis-cli", "-p", str(server.port), *server.login, "--pipe"]
    subprocess.run(command, input="".join(lines).encode(), capture_output=True, check=True)


def milliseconds(server: Server, command: str) -> float:
    with connect(server) as connection:
        begun = time.monotonic()
        ask(connection, command)
        return (time.monotonic() - begun) * 1000


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("laureld")
    parser.add_argument("--members", type=int, default=1_000_000, help="of the large sets; 0 skips their commands")
    options = parser.parse_args()
    with contextlib.ExitStack() as stack:
        servers = [stack.enter_context(laurel(options.laureld, project, "durable")) for project in PROJECTS]
        servers.append(stack.enter_context(redis("--appendonly", "yes", "--appendfsync", "always", "--auto-aof-rewrite-percentage", "0")))
        print("medians of 3 turns", *PROJECTS, "Redis", sep="\t")
        for connections in (1, 32):
            turns = [[rate(server, connections) for server in servers] for _ in range(3)]
            print(f"transactions a second, {connections} connections", *(f"{statistics.median(c):.0f}" for c in zip(*turns)), sep="\t")
        if not options.members:
            return
        for server in servers:
            fill(server, options.members)
        times = [[[milliseconds(server, command) for command in LARGE] for _ in range(3)] for server in servers]
        for index, command in enumerate(LARGE):
            print(f"{command}, ms", *(f"{statistics.median(turn[index] for turn in own):.1f}" for own in times), sep="\t")


if __name__ == "__main__":
    main()
