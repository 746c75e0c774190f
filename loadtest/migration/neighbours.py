"""Measures how long a project's reads wait while another project runs slow scripts and large Redis writes on the same node.

Prints the longest wait of a run, as the median and the maximum of several runs.
"""

import argparse
import contextlib
import multiprocessing
import statistics
import tempfile
import time
from pathlib import Path

from connections import ErrorReply, RedisClient
from ports import free_port
from servers import Standalone


def script(count: int, member: str) -> list[list[str]]:
    return [["EVAL", f"for i = 1, {count} do redis.call('ZADD', KEYS[1], i, {member}) end", "1", "board"]]


WORKLOADS = {
    "nothing": lambda: [["PING"]],
    "script of 10,000 ZADDs": lambda: script(10_000, "'player' .. i"),
    "script that adds members until its limit": lambda: script(10**9, "'player' .. i"),
    "script that changes one member until its limit": lambda: script(10**9, "'ann'"),
    "ZADD of 50,000 members": lambda: [["ZADD", "board", *(str(number // 2) for number in range(100_000))]],
    "MULTI of 50,000 new hashes": lambda: [["MULTI"], *(["HSET", f"player:{number}", "level", "1"] for number in range(50_000)), ["EXEC"]],
}
READS = [["ZCARD", f"key{number}"] for number in range(32)]
"""Enough keys to reach every shard."""


def connect(node: Standalone, port: int, project: str) -> RedisClient:
    node.administer("POST /tenants/default/projects", {"id": project, "name": project})
    key = node.administer(f"POST /projects/{project}/keys", {"name": "bench", "scopes": ["read", "write", "admin"]})["key"]
    client = RedisClient(port, "")
    reply = client.ask("AUTH", key)
    assert reply == "OK", reply
    return client


def work(client: RedisClient, name: str) -> None:
    reply = client.pipeline(WORKLOADS[name]())[-1]
    assert isinstance(reply, ErrorReply) == name.endswith("limit"), reply
    # The node tidies up after its reply.
    time.sleep(0.5)


def longest_wait(busy: RedisClient, neighbour: RedisClient, name: str) -> float:
    # A thread would delay the reads by holding Python's interpreter lock.
    worker, longest = multiprocessing.get_context("fork").Process(target=work, args=(busy, name)), 0.0
    worker.start()
    while worker.is_alive():
        start = time.monotonic()
        assert neighbour.pipeline(READS) == [0] * len(READS)
        longest = max(longest, time.monotonic() - start)
        time.sleep(0.002)
    assert worker.exitcode == 0
    return longest


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runs", type=int, default=5)
    parser.add_argument("--only", default="", help="part of a workload's name")
    parser.add_argument("--together", action="store_true", help="keep the busy project's keys in one shard")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="laurel-neighbours-") as folder, contextlib.closing(Standalone(Path(folder))) as node:
        port, suffix = free_port(), "~redis" if options.together else ""
        node.extra_settings = [{"redis": f"127.0.0.1:{port}"}]
        node.open()
        neighbour = connect(node, port, "neighbour")
        for index, name in enumerate(name for name in WORKLOADS if options.only in name):
            waits = [1000 * longest_wait(connect(node, port, f"busy{index}-{run}{suffix}"), neighbour, name) for run in range(options.runs)]
            print(f"{name}: median {statistics.median(waits):.0f} ms, maximum {max(waits):.0f} ms", flush=True)


if __name__ == "__main__":
    main()
