"""Measures how many events a second a webhook delivers, and whether an endpoint that never answers delays another one.

    deliver.py LAURELD [--events 30000] [--seconds 20] [--handshakes] [--directory /tmp/laurel-webhooks]

The receivers are processes on the same machine. The node, and all that it sends to, are on free ports of 127.0.0.1 only.
"""

import argparse
import asyncio
import contextlib
import json
import multiprocessing
import re
import ssl
import subprocess
import time
from multiprocessing.connection import Connection
from typing import Any

from benchmarks import BenchmarkNode, scratch, summary

ENDPOINTS = "/projects/default/endpoints"
ID = re.compile(rb"webhook-id: (\S+)", re.IGNORECASE)
LENGTH = re.compile(rb"content-length: (\d+)", re.IGNORECASE)
SCORE = re.compile(rb'"score":(\d+)')


class Receiver(asyncio.Protocol):
    """Notes the id of each request, its score and the time, and answers. If it hangs, it only reads."""

    taken: list[tuple[bytes, int, float]]
    hangs = False

    def connection_made(self, transport: Any) -> None:
        self.transport = transport
        self.rest = b""

    def data_received(self, data: bytes) -> None:
        self.rest += data
        while not self.hangs and (end := self.rest.find(b"\r\n\r\n")) >= 0:
            length = LENGTH.search(self.rest, 0, end)
            whole = end + 4 + (int(length[1]) if length else 0)
            if len(self.rest) < whole:
                return
            name, score = ID.search(self.rest, 0, end), SCORE.search(self.rest, end, whole)
            assert name is not None
            self.taken.append((name[1], int(score[1]) if score else 0, time.time()))
            self.rest = self.rest[whole:]
            closing = b"Connection: close\r\n" if self.transport.get_extra_info("sslcontext") else b""
            self.transport.write(b"HTTP/1.1 204 No Content\r\n" + closing + b"\r\n")


def receive(hangs: bool, identity: str | None, parent: Connection) -> None:
    """Answers "take" with what came since the last time."""

    async def serve() -> None:
        Receiver.taken, Receiver.hangs = [], hangs
        tls = None
        if identity:
            tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            tls.load_cert_chain(f"{identity}.crt", f"{identity}.key")
        server = await asyncio.get_running_loop().create_server(Receiver, "127.0.0.1", 0, ssl=tls)
        parent.send(server.sockets[0].getsockname()[1])
        while await asyncio.to_thread(parent.recv) == "take":
            parent.send(Receiver.taken)
            Receiver.taken = []

    asyncio.run(serve())


def receiver(hangs: bool = False, identity: str | None = None) -> tuple[multiprocessing.Process, Connection, int]:
    ours, theirs = multiprocessing.Pipe()
    process = multiprocessing.Process(target=receive, args=(hangs, identity, theirs), daemon=True)
    process.start()
    return process, ours, ours.recv()


def lead(node: BenchmarkNode, scores: range, boards: int) -> None:
    """Each score brings another leader."""
    lines = "".join(f'{{"leaderboard":"board{score % boards}","user":"user{score % (2 * boards)}","score":{score}}}\n' for score in scores)
    status, answer = node.request(node.connect(), "POST", "/v1/scores/bulk", lines, "application/x-ndjson")
    assert status == 200 and answer["accepted"] == len(scores), answer


def delays(node: BenchmarkNode, taken: Connection, seconds: float, boards: int) -> list[float]:
    """From before a score is sent until its event came, with fifty a second."""
    taken.send("take")
    taken.recv()
    client = node.connect()
    sent: dict[int, float] = {}
    begun = time.time()
    while time.time() < begun + seconds:
        score = int(time.time() * 1000)
        sent[score] = time.time()
        number = len(sent)
        body = {"leaderboard": f"board{number % boards}", "user": f"user{score}", "score": score}
        status, answer = node.request(client, "POST", "/v1/scores/update", json.dumps(body))
        assert status == 200, answer
        time.sleep(0.02)
    time.sleep(3)
    taken.send("take")
    return sorted(at - sent[score] for _, score, at in taken.recv() if score in sent)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("laureld")
    parser.add_argument("--events", type=int, default=30_000)
    parser.add_argument("--seconds", type=float, default=20)
    parser.add_argument("--directory", default="/tmp/laurel-webhooks")
    parser.add_argument("--handshakes", action="store_true", help="use TLS, and a new connection for each event")
    options = parser.parse_args()
    with contextlib.ExitStack() as stack:
        directory = stack.enter_context(scratch(options.directory))
        identity = f"{directory}/receiver"
        certificate = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=receiver -addext subjectAltName=IP:127.0.0.1"
        subprocess.run([*certificate.split(), "-out", f"{identity}.crt", "-keyout", f"{identity}.key"], check=True, capture_output=True)
        settings = ["admin=127.0.0.1:0", "webhook-allow=127.0.0.1", f"outbound-authority={identity}.crt"]
        node = stack.enter_context(BenchmarkNode(options.laureld, directory / "data", *settings))
        boards = 100
        for board in range(boards):
            definition = {"id": f"board{board}", "columns": [{"name": "points", "type": "integer"}]}
            status, answer = node.request(node.connect(), "POST", "/v1/leaderboards", json.dumps(definition))
            assert status == 201, answer
        _, taken, port = receiver(identity=identity if options.handshakes else None)
        scheme = "https" if options.handshakes else "http"
        types = {"types": ["leader.changed"]}
        endpoint = node.administer("POST", ENDPOINTS, {"url": f"{scheme}://127.0.0.1:{port}/", **types})["id"]
        node.administer("POST", f"{ENDPOINTS}/{endpoint}/pause", {})
        lead(node, range(1, options.events + 1), boards)
        time.sleep(5)
        node.administer("POST", f"{ENDPOINTS}/{endpoint}/resume", {})
        came: list[tuple[bytes, int, float]] = []
        used = node.processor_time()
        while len(came) < options.events:
            time.sleep(0.5)
            taken.send("take")
            came += taken.recv()
        used = node.processor_time() - used
        assert len({name for name, _, _ in came}) == options.events
        rate = len(came) / (came[-1][2] - came[0][2])
        print(f"{len(came)} events, {rate:.0f} a second, {1e6 * used / len(came):.0f} µs of the server's processor time each")
        print(f"alone, an event comes after {summary(delays(node, taken, options.seconds, boards))}")
        _, _, hanging = receiver(hangs=True)
        node.administer("POST", ENDPOINTS, {"url": f"http://127.0.0.1:{hanging}/", **types})
        print(f"beside an endpoint that hangs, after {summary(delays(node, taken, options.seconds, boards))}")


if __name__ == "__main__":
    main()
