"""Measures how soon a watcher sees a single score, directly and through nginx, and what watchers cost who read nothing.

    delays.py LAURELD [--nginx /usr/sbin/nginx] [--scores 100] [--stalled 1000] [--directory /tmp/laurel-delays]

A score comes every half second or so, after a pause in which nothing has changed. nginx runs with its defaults, as a plain proxy.
Those who read nothing stay until the node closes them, while the board goes on changing. All listen on free ports of 127.0.0.1 only.
"""

import argparse
import json
import pathlib
import random
import socket
import subprocess
import time

from benchmarks import BenchmarkNode, scratch, summary
from ports import free_port
from probes import listens
from waiting import eventually
from watchers import CLOCK

DEFINITION = '{"id":"race","columns":[{"name":"points","type":"integer","operator":"latest"}]}'


def proxy(nginx: str, directory: pathlib.Path, target: int) -> tuple[subprocess.Popen[bytes], int]:
    """nginx in front of a node, with nothing set but the node's address."""
    port = free_port()
    folder = directory / "nginx"
    folder.mkdir(parents=True)
    (folder / "nginx.conf").write_text(
        f"daemon off; pid {folder}/pid; error_log {folder}/error.log; events {{}}\n"
        f"http {{ access_log off; client_body_temp_path {folder}/body; proxy_temp_path {folder}/proxy;\n"
        f"fastcgi_temp_path {folder}/a; uwsgi_temp_path {folder}/b; scgi_temp_path {folder}/c;\n"
        f"server {{ listen 127.0.0.1:{port}; location / {{ proxy_pass http://127.0.0.1:{target}; }} }} }}\n"
    )
    process = subprocess.Popen([nginx, "-p", str(folder), "-c", str(folder / "nginx.conf")])
    eventually(lambda: listens(port), "nginx listens")
    return process, port


def score(node: BenchmarkNode, value: int) -> None:
    body = json.dumps({"leaderboard": "race", "user": "clock", "score": value})
    status, answer = node.request(node.connect(), "POST", "/v1/scores/update", body)
    assert status == 200, answer


def delays(node: BenchmarkNode, port: int, count: int) -> list[float]:
    """From before a score is sent until its page is there."""
    request = f"GET /v1/leaderboards/race/live HTTP/1.1\r\nHost: localhost\r\nX-Api-Key: {node.key}\r\n\r\n"
    times = []
    with socket.create_connection(("127.0.0.1", port), timeout=30) as watcher:
        watcher.sendall(request.encode())
        for _ in range(count):
            time.sleep(random.uniform(0.4, 0.6))
            begun = time.time()
            value = int(begun * 1000)
            score(node, value)
            seen = 0
            while seen != value:
                found = CLOCK.findall(watcher.recv(1 << 16))
                seen = int(found[-1]) if found else seen
            times.append(time.time() - begun)
    return sorted(times)


def stalled(node: BenchmarkNode, count: int) -> None:
    players = node.connect()
    node.request(players, "GET", "/readyz")
    before, files = node.resident(), node.file_count()
    request = f"GET /v1/leaderboards/race/live?limit=100 HTTP/1.1\r\nHost: localhost\r\nX-Api-Key: {node.key}\r\n\r\n"
    connections = []
    for _ in range(count):
        connection = socket.socket()
        # With a large one, the system takes pages for minutes.
        connection.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
        connection.connect(("127.0.0.1", node.port()))
        connection.sendall(request.encode())
        connections.append(connection)
    begun = time.monotonic()
    most = 0
    users = [f"player-{number}-{'x' * 200}" for number in range(100)]
    while node.file_count() > files and time.monotonic() < begun + 150:
        updates = [{"leaderboard": "race", "user": user, "score": random.randrange(10**6)} for user in users]
        status, answer = node.request(players, "POST", "/v1/scores/update", json.dumps({"updates": updates}))
        assert status == 200, answer
        most = max(most, node.resident() - before)
        time.sleep(0.2)
    left = node.file_count() - files
    print(f"{count} who read nothing: {most / count / 1000:.0f} kB each, {left} left after {time.monotonic() - begun:.0f} s")
    for connection in connections:
        connection.close()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("laureld")
    parser.add_argument("--nginx", default="/usr/sbin/nginx")
    parser.add_argument("--scores", type=int, default=100)
    parser.add_argument("--stalled", type=int, default=100)
    parser.add_argument("--directory", default="/tmp/laurel-delays")
    options = parser.parse_args()
    limit = f"http-streams-per-address={options.stalled + 10}"
    with scratch(options.directory) as directory, BenchmarkNode(options.laureld, directory / "data", limit) as node:
        status, answer = node.request(node.connect(), "POST", "/v1/leaderboards", DEFINITION)
        assert status == 201, answer
        nginx, port = proxy(options.nginx, directory, node.port())
        try:
            print(f"a score is seen after {summary(delays(node, node.port(), options.scores))}")
            print(f"through nginx after {summary(delays(node, port, options.scores))}")
            stalled(node, options.stalled)
        finally:
            nginx.terminate()


if __name__ == "__main__":
    main()
