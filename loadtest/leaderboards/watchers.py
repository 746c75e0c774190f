"""Lets thousands of connections watch one leaderboard while scores come, and measures how soon everybody has seen a change.

    watchers.py LAURELD [--watchers 10000] [--scores 5000] [--seconds 20] [--directory /tmp/laurel-watchers]

A second process sends the scores, the time of day among them, which leads the ranking. So each page says how old it is. Prints how
long a change took until a watcher had it, what a watcher costs in memory, and what single scores take with and without watchers.
Server, players and watchers share the machine. The node listens on free ports of 127.0.0.1 only.
"""

import argparse
import json
import multiprocessing
import random
import re
import resource
import select
import socket
import time
from multiprocessing.connection import Connection

from benchmarks import BenchmarkNode, scratch, summary

CLOCK = re.compile(rb'"user":"clock","score":(\d+)')


def play(node: BenchmarkNode, rate: int, seconds: float, results: Connection) -> None:
    """Sends scores at a rate, and in between single ones whose times count."""
    busy, single = node.connect(), node.connect()
    times: list[float] = []
    begun = time.time()
    sent = 0
    while (now := time.time()) < begun + seconds:
        due = min(int((now - begun) * rate) - sent, 500)
        if due > 0:
            updates = [{"leaderboard": "race", "user": f"player-{random.randrange(100_000)}", "score": random.randrange(10**6)}] * due
            updates.append({"leaderboard": "race", "user": "clock", "score": int(time.time() * 1000)})
            status, answer = node.request(busy, "POST", "/v1/scores/update", json.dumps({"updates": updates}))
            assert status == 200, answer
            sent += due
        before = time.perf_counter()
        status, answer = node.request(single, "POST", "/v1/scores/update", '{"leaderboard":"race","user":"single","score":1}')
        assert status == 200, answer
        times.append(time.perf_counter() - before)
        time.sleep(0.005)
    results.send((sent / seconds, sorted(times)))


def players(node: BenchmarkNode, rate: int, seconds: float) -> tuple[multiprocessing.Process, Connection]:
    receiver, sender = multiprocessing.Pipe(duplex=False)
    process = multiprocessing.Process(target=play, args=(node, rate, seconds, sender))
    process.start()
    return process, receiver


def watch(node: BenchmarkNode, count: int) -> dict[int, socket.socket]:
    request = f"GET /v1/leaderboards/race/live HTTP/1.1\r\nHost: localhost\r\nX-Api-Key: {node.key}\r\n\r\n".encode()
    sockets = {}
    for _ in range(count):
        connection = socket.create_connection(("127.0.0.1", node.port()))
        connection.sendall(request)
        sockets[connection.fileno()] = connection
    return sockets


def follow(sockets: dict[int, socket.socket], seconds: float) -> list[float]:
    """How long each watcher waited for each change: the first that a page brings has waited longest."""
    poll = select.epoll()
    for number, connection in sockets.items():
        connection.setblocking(False)
        poll.register(number, select.EPOLLIN)
    seen = dict.fromkeys(sockets, 0)
    waits: list[float] = []
    begun = time.time()
    end = begun + seconds
    while time.time() < end:
        for number, _ in poll.poll(0.1, 1000):
            found = CLOCK.findall(sockets[number].recv(1 << 16))
            if not found:
                continue
            newest = int(found[-1])
            # Changes come every ten milliseconds or so. A first page may be as old as the last score.
            if seen[number] > begun * 1000:
                waits.append(time.time() - (seen[number] + 10) / 1000)
            seen[number] = newest
    missing = sum(time == 0 for time in seen.values())
    if missing:
        print(f"{missing} watchers saw nothing")
    return sorted(waits)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("laureld")
    parser.add_argument("--watchers", type=int, default=10_000)
    parser.add_argument("--scores", type=int, default=5000, help="a second")
    parser.add_argument("--seconds", type=float, default=20)
    parser.add_argument("--directory", default="/tmp/laurel-watchers")
    options = parser.parse_args()
    hard = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))
    limits = [f"{name}={options.watchers + 100}" for name in ("http-connections-max", "http-streams-per-address")]
    with scratch(options.directory), BenchmarkNode(options.laureld, options.directory, *limits) as node:
        definition = '{"id":"race","columns":[{"name":"points","type":"integer","operator":"latest"}]}'
        status, answer = node.request(node.connect(), "POST", "/v1/leaderboards", definition)
        assert status == 201, answer
        process, result = players(node, options.scores, options.seconds)
        rate, times = result.recv()
        process.join()
        print(f"nobody watches: {rate:.0f} scores/s, a single one {summary(times)}")
        before = node.resident()
        sockets = watch(node, options.watchers)
        time.sleep(2)
        print(f"a watcher takes {(node.resident() - before) / options.watchers / 1000:.1f} kB of memory")
        process, result = players(node, options.scores, options.seconds + 2)
        used = node.processor_time()
        waits = follow(sockets, options.seconds)
        used = (node.processor_time() - used) / options.seconds
        rate, times = result.recv()
        process.join()
        print(f"{options.watchers} watch: {rate:.0f} scores/s, a single one {summary(times)}")
        print(f"a change is seen after {summary(waits)}, {len(waits)} pages")
        print(f"meanwhile the server used {used:.2f} cores, and the watchers {time.process_time() / options.seconds:.2f}")


if __name__ == "__main__":
    main()
