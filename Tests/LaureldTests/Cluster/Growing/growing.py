#!/usr/bin/env python3
"""Follows docs/cluster on real nodes: host names, resharding, and moving leaderboards between regions.

    growing.py FOLDER_OF_LAURELD_AND_LAUREL NATS_SERVER DIRECTORY names|ipv6|division|hole|erasure|regions
"""

import json
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import sys

from launched import POINTS, Launched, ask, meanwhile
from laureld import Laureld
from waiting import eventually

BOARDS = [f"race-{number}" for number in range(12)]
RULES = {"columns": POINTS, "windows": [{"name": "weekly", "every": "week"}], "dimensions": [{"name": "car", "of": "run"}]}


def use_names(cluster: Launched, addresses: list[str], flags: str = "") -> None:
    """Nodes know each other and the log by names only, which a file of hosts resolves for them alone."""
    place = cluster.directory
    lines = [f"{address} node-{number}.test nodes.test node-{number}.{'long' * 15}.test\n" for number, address in enumerate(addresses, 1)]
    (place / "hosts").write_text("".join(lines) + "127.0.0.1 log.test\n")
    if not (place / "key.pem").exists():
        key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-keyout", "key.pem"]
        subprocess.run(["openssl", "req", "-x509", *key, "-subj", "/CN=nodes", "-out", "all.pem"], cwd=place, check=True)
    cluster.laureld = place / "named"
    cluster.laureld.write_text(f"""#!/bin/bash
me=$(basename $2)
set -- $(printf '%s\\n' "$@" | sed -E "/^cluster-(gossip|listen)=/s/127.0.0.1/$me.test/
    /^cluster-seeds=/s/127.0.0.1/nodes.test/g; /^cluster-log=/s/127.0.0.1/log.test/g")
LD_PRELOAD=libnss_wrapper.so NSS_WRAPPER_HOSTS={place}/hosts exec {cluster.programs}/laureld "$@" --set=cluster-cleartext=false \\
    --set=cluster-certificate={place}/all.pem --set=cluster-authority={place}/all.pem --set=cluster-certificate-key={place}/key.pem {flags}
""")
    cluster.laureld.chmod(0o755)


def use_both_nodes(cluster: Launched, board: str) -> None:
    eventually(lambda: len({each["owner"] for each in json.loads(cluster.laurel("shards", "list", "--json"))["items"]}) == 2,
               "both own shards")
    cluster.wait_until_well()
    cluster.ask(0, "POST", "leaderboards", {"id": board, "columns": POINTS})
    assert [cluster.add(node, board, "ann", f"{board}-{node}") for node in (0, 1)] == [1, 2]


def names(cluster: Launched) -> None:
    use_names(cluster, ["127.0.0.11", "127.0.0.12"])
    with cluster.running("--nodes=2", "--shards=2"):
        use_both_nodes(cluster, "before")
        os.kill(int(re.findall(r"pid (\d+)", cluster.said)[1]), signal.SIGKILL)
        eventually(lambda: "dead" in cluster.laurel("nodes", "list"), "it is missed")
        # It comes back elsewhere and knows nobody: the other one must resolve its seeds again.
        use_names(cluster, ["127.0.0.11", "127.0.0.22"], "--set=cluster-seeds=none")
        subprocess.run([*cluster.launch, "--start=node-2"], check=True)
        use_both_nodes(cluster, "after")


def ipv6(cluster: Launched) -> None:
    use_names(cluster, ["::1", "::1"], f"--set=cluster-announce=$me.{'long' * 15}.test")
    with cluster.running("--nodes=2", "--shards=2"):
        use_both_nodes(cluster, "race")
        assert cluster.laurel("nodes", "list").count("[::1]:") == 2


def pipeline(cluster: Launched, turn: int) -> None:
    """Commands of both kinds on the same keys must run once and in their order."""
    commands = "".join(f"ZINCRBY set-{number} 1 ann\r\nZMSCORE set-{number} ann\r\n" for number in range(16))
    commands += "".join(f"HINCRBY hash-{number} games 1\r\n" for number in range(16))
    replies = redis(cluster, turn % 3, commands)
    assert replies == [str(turn)] * 32 + [f":{turn}"] * 16 + [f":{32 + len(BOARDS)}"], replies


def redis(cluster: Launched, node: int, commands: str) -> list[str]:
    """The values in the replies, and then the number of keys."""
    with socket.create_connection(("127.0.0.1", cluster.redis + node)) as connection:
        connection.sendall(f"AUTH {cluster.key}\r\n{commands}DBSIZE\r\nQUIT\r\n".encode())
        return [line for line in connection.makefile().read().splitlines() if line[0] not in "$*+"]


def content(port: int, key: str) -> list[object]:
    queries = ["", "?window=weekly", "?dimension=car:blue"]
    return [ask(port, key, "GET", f"leaderboards/{board}/top{query}")["entries"] for board in BOARDS for query in queries]


def send_many_keys(cluster: Launched, node: int, board: str, *, is_retry: bool) -> None:
    """Enough idempotency keys to fill pages on disk."""
    batch = {"updates": [{"leaderboard": board, "user": "cheat", "score": 1}] * 500}
    results = cluster.ask(node, "POST", "scores/update", batch, f"many-{board}")["results"]
    assert all("score" in result and result.get("replayed", False) == is_retry for result in results), results[-1]


def division(cluster: Launched) -> None:
    def score(turn: int) -> None:
        for board in BOARDS:
            assert cluster.add(turn % 3, board, "ann", f"{board}-{turn}", dimensions={"car": "blue"}) == turn
            assert cluster.ask((turn + 1) % 3, "GET", f"leaderboards/{board}/top")["entries"][-1]["score"] == turn

    options = ("--shards=2", "--set=cluster-followers=1", "--set=cluster-hot-reads=2")
    with cluster.running(*options):
        cluster.wait_until_well()
        for board in BOARDS:
            cluster.ask(0, "POST", "leaderboards", {"id": board, **RULES})
            cluster.add(0, board, "cheat", board)
            send_many_keys(cluster, 0, board, is_retry=False)
        cluster.ask(1, "PUT", "hidden/cheat")
        assert "multiple" in cluster.try_laurel("shards", "divide", "--to=7", "--yes").stderr
        with meanwhile(score, lambda turn: pipeline(cluster, turn)):
            assert "has 8 shards" in cluster.laurel("shards", "divide", "--to=8", "--yes")
        eventually(lambda: cluster.try_laurel("shards", "verify").returncode == 0, "replicas are equal")
        expected = content(cluster.http, cluster.key)
    with cluster.running(*options):
        assert content(cluster.http + 2, cluster.key) == expected
        eventually(lambda: "has 8" in cluster.try_laurel("shards", "divide", "--to=8", "--dry-run").stdout, "all shards are known")
        cluster.laurel("backup", "backup")
    for count in (8, 3):
        restore(cluster, count, expected)


def restore(cluster: Launched, count: int, expected: list[object]) -> None:
    data = cluster.directory / f"restored-{count}"
    cluster.laurel("restore", "backup", f"--to-directory={data}", f"--shards={count}")
    environment = {"LAUREL_PEPPER": json.loads((cluster.directory / "cluster.json").read_text())["pepper"], "LAUREL_SHARDS": str(count)}
    subprocess.run([cluster.laureld, "verify", f"--data-dir={data}"], env=environment, check=True)
    (data / "admin.key").write_text(cluster.key)
    addresses = [f"http=127.0.0.1:{cluster.http}", f"redis=127.0.0.1:{cluster.redis}"]
    with Laureld(pathlib.Path.cwd(), *addresses, data=data, program=[cluster.laureld], environment=environment):
        games = redis(cluster, 0, "".join(f"HGET hash-{number} games\r\n" for number in range(16)))
        assert games == games[:1] * 16 + [f":{32 + len(BOARDS)}"], games
        for board in BOARDS:
            assert cluster.add(0, board, "ann", f"{board}-1", dimensions={"car": "blue"}) == 1
            send_many_keys(cluster, 0, board, is_retry=True)
        assert content(cluster.http, cluster.key) == expected


def hole(cluster: Launched) -> None:
    with cluster.running("--nodes=2", "--shards=1"):
        cluster.ask(0, "POST", "leaderboards", {"id": "race", "columns": POINTS})
        for user in ("before", "in-the-hole", "after"):
            cluster.add(0, "race", user, user)
        send_many_keys(cluster, 0, "race", is_retry=False)
        eventually(lambda: json.loads(cluster.laurel("shards", "show", "0", "--json"))["followers"], "both have it")
    blocks = [block for block in cluster.directory.glob("nats-*/**/LRL-*/msgs/*.blk") if b"in-the-hole" in block.read_bytes()]
    assert len(blocks) == 3
    for block in blocks:
        block.write_bytes(block.read_bytes().replace(b"in-the-hole", b"IN-THE-HOLE"))
    shutil.rmtree(cluster.directory / "node-2/checkpoints")
    with cluster.running("--nodes=2", "--shards=1"):
        eventually(lambda: cluster.try_laurel("shards", "move", "0", "--to=node-2", "--timeout=60").returncode == 0, "it has moved")
        assert cluster.add(1, "race", "in-the-hole", "again") == 2
        send_many_keys(cluster, 1, "race", is_retry=True)
        assert "fetched checkpoint" in (cluster.directory / "logs/node-2.log").read_text()


def erasure(cluster: Launched) -> None:
    """The erasure is before the region's checkpoint, and the player's metadata arrives after it in a closed season."""
    options = ("--regions=eu,us", "--nodes=1", "--shards=1", "--latency-ms=5", "--set=cluster-log-groups=1")

    def move(region: str) -> None:
        eventually(lambda: "at home" in cluster.try_laurel("regions", "move", "default", "cup", f"--to={region}").stdout, "it is moved")

    with cluster.running(*options):
        cluster.ask(0, "POST", "leaderboards", {"id": "cup", **RULES})
        move("us")
        for user in ("eve", "kim"):
            cluster.add(0, "cup", user, user, metadata={"home": f"street of {user}"})
        cluster.ask(0, "POST", "leaderboards/cup/seasons/end?window=weekly")
        eventually(lambda: any(each["final"] for each in cluster.ask(0, "GET", "leaderboards/cup/seasons")["seasons"]), "it is closed")
    # Each shutdown takes checkpoints.
    with cluster.running(*options):
        cluster.ask(0, "DELETE", "users/eve")
    with cluster.running(*options):
        # Like a backup during the move, a second run keeps the records of the move as they are.
        eventually(lambda: cluster.try_laurel("backup", "continued").returncode == 0, "it is backed up")
        move("eu")
        for name in ("erased", "continued"):
            cluster.laurel("backup", name)
            stored = b"".join(file.read_bytes() for file in cluster.directory.glob(f"{name}/shards/*/*"))
            assert set(re.findall(rb"street of (...)", stored)) == {b"kim"}, name


def regions(cluster: Launched) -> None:
    europe, america = 0, 100

    def score(turn: int) -> None:
        assert cluster.add((europe, america)[turn % 2], "cup", "ann", f"cup-{turn}", dimensions={"car": "blue"}) == turn

    def is_mirrored(node: int, user: str) -> bool:
        page = cluster.ask(node, "GET", "leaderboards/cup/top?max_age_ms=60000")
        return page["age_ms"] > 0 and user in [entry["user"] for entry in page["entries"]]

    log = ("--set=cluster-log-groups=1", f"--set=cluster-log-bytes={2 << 20}")
    with cluster.running("--regions=eu,us", "--nodes=1", "--shards=1", "--latency-ms=5", *log):
        cluster.ask(america, "POST", "leaderboards", {"id": "cup", **RULES})
        send_many_keys(cluster, europe, "cup", is_retry=False)
        with meanwhile(score):
            eventually(lambda: "at home" in cluster.try_laurel("regions", "move", "default", "cup", "--to=us").stdout, "it is moved")
            send_many_keys(cluster, america, "cup", is_retry=True)
            eventually(lambda: is_mirrored(europe, "ann"), "its old home mirrors it")
            assert re.search(r"default +cup +us", cluster.try_laurel("regions", "status").stdout)
            cluster.laurel("shards", "divide", "--to=2", "--yes")
            cluster.laurel("regions", "move", "default", "cup", "--to=eu")
        send_many_keys(cluster, europe, "cup", is_retry=True)
        # Half as much again as the mirror's stream has room for.
        batch = {"updates": [{"leaderboard": "cup", "user": "bob", "score": 1, "metadata": {"text": "x" * 900}}] * 50}
        for _ in range(70):
            cluster.ask(europe, "POST", "scores/update", batch)
        cluster.add(europe, "cup", "last", "last")
        eventually(lambda: is_mirrored(america, "last"), "the mirror has it all")


if __name__ == "__main__":
    stories = {story.__name__: story for story in (names, ipv6, division, hole, erasure, regions)}
    stories[sys.argv[4]](Launched(pathlib.Path(sys.argv[1]).resolve(), sys.argv[2], pathlib.Path(sys.argv[3])))
