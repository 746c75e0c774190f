#!/usr/bin/env python3
"""Shows the mirrors of another region's log, and promotes them when that region is lost or to be replaced.

    regions.py status  --server HOST:PORT --cluster NAME --domain DOMAIN
    regions.py promote --server HOST:PORT --cluster NAME --domain DOMAIN --report FILE [--old-region-is-down]

HOST:PORT is a NATS server of the region that has the mirrors, NAME the cluster whose log they mirror, and DOMAIN the JetStream domain of
this region's servers. The log's user is LAUREL_CLUSTER_LOG_USER, by default `laurel`, with the password LAUREL_CLUSTER_LOG_PASSWORD.

`promote` takes these steps, and stops with a reason if one fails. It can be run again.

 1. Check that every mirror exists and has a leader.
 2. Fence the old region: seal its streams, after which none of its servers acknowledges a record. If it can't be reached,
    --old-region-is-down is needed, with which you confirm that: whatever it acknowledges from then on is lost.
 3. Wait until the mirrors are complete. If the old region can't be reached, missing records are lost, and their number is unknown.
 4. Write FILE, with the number and the hash of each shard's last record, and the loss window.
 5. Wait until the connection to the old region's servers is cut (the leafnode remotes of these servers). Until then, records appended
    here would go there as well.
 6. Turn the mirrors into streams that accept appends.

Then start nodes of cluster NAME on these servers, and give the regions' files the next epoch: docs/cluster/regions.md. This tool
doesn't support TLS: run it on a machine of the servers.
"""

import argparse
import hashlib
import json
import os
import socket
import struct
import sys
import time


class Problem(Exception):
    pass


class Connection:
    """Requests to a NATS server, one at a time."""

    def __init__(self, address, user, password):
        host, _, port = address.rpartition(":")
        self.socket = socket.create_connection((host or "127.0.0.1", int(port)), timeout=10)
        self.file = self.socket.makefile("rb")
        info = json.loads(self.file.readline().split(b" ", 1)[1])
        if info.get("tls_required"):
            raise Problem("the server requires TLS")
        self.inbox = "_INBOX." + os.urandom(12).hex()
        self.count = 0
        options = {"user": user, "pass": password, "verbose": False, "headers": True, "no_responders": True}
        self.send(f"CONNECT {json.dumps(options)}\r\nSUB {self.inbox}.* 1\r\nPING\r\n".encode())
        while True:
            line = self.file.readline().strip()
            if line == b"PONG":
                break
            if line.startswith(b"-ERR") or not line:
                raise Problem(f"the server refuses the connection: {line.decode()}")

    def send(self, data):
        self.socket.sendall(data)

    def parts(self, subject, request, timeout=5.0):
        """Yields replies with their headers."""
        self.count += 1
        inbox = f"{self.inbox}.{self.count}"
        payload = json.dumps(request).encode() if request is not None else b""
        self.send(f"PUB {subject} {inbox} {len(payload)}\r\n".encode() + payload + b"\r\n")
        deadline = time.monotonic() + timeout
        while True:
            self.socket.settimeout(max(0.01, deadline - time.monotonic()))
            try:
                words = self.file.readline().split()
            except TimeoutError:
                # A part of a line may have been read, so the connection can't be used any more.
                raise Problem(f"{subject}: no answer")
            if not words:
                raise Problem("the server has closed the connection")
            kind = words[0].upper()
            if kind == b"PING":
                self.send(b"PONG\r\n")
            elif kind == b"-ERR":
                raise Problem(b" ".join(words).decode())
            elif kind in (b"MSG", b"HMSG"):
                data = self.file.read(int(words[-1]) + 2)[:-2]
                head = int(words[-2]) if kind == b"HMSG" else 0
                if words[1].decode() == inbox:
                    yield data[:head].decode(), data[head:]

    def ask(self, subject, request=None, timeout=5.0):
        """The reply as JSON. None if nobody listens to the subject."""
        for head, data in self.parts(subject, request, timeout):
            if head.startswith("NATS/1.0 503"):
                return None
            answer = json.loads(data)
            if "error" in answer:
                raise Problem(f"{subject}: {answer['error'].get('description')} ({answer['error'].get('err_code')})")
            return answer
        raise Problem(f"{subject}: no answer")


class Mirror:
    def __init__(self, connection, name):
        self.connection = connection
        self.name = name
        self.info()

    def info(self):
        found = self.connection.ask(f"$JS.API.STREAM.INFO.{self.name}")
        if found is None:
            raise Problem("this server has no JetStream")
        if not found.get("cluster", {}).get("leader"):
            raise Problem(f"{self.name} has no leader at the moment")
        self.config, self.last, self.state = found["config"], found["state"]["last_seq"], found.get("mirror")
        self.api = self.config.get("mirror", {}).get("external", {}).get("api")
        return self

    def origin(self):
        """The state of the origin. None if it can't be reached."""
        try:
            return self.connection.ask(f"{self.api}.STREAM.INFO.{self.name}", timeout=3)
        except Problem as problem:
            if "no answer" in str(problem):
                raise Unreachable() from None
            raise

    def shards(self, prefix):
        """The last record of each shard: its position, number and chain hash."""
        # A server tells at most 1024 subjects at once, and a cluster has at most 4096 shards.
        parts = [[f"{prefix}{shard}" for shard in range(first, first + 1024)] for first in range(0, 4096, 1024)]
        return {shard: last for subjects in parts for shard, last in self.last_records(subjects).items()}

    def last_records(self, subjects):
        found = {}
        for head, data in self.connection.parts(f"$JS.API.DIRECT.GET.{self.name}", {"multi_last": subjects}, 30):
            if head.startswith("NATS/1.0 204") or head.startswith("NATS/1.0 404"):
                return found
            if not head.startswith("NATS/1.0\r\n"):
                raise Problem(f"{self.name}: {head.strip()}")
            fields = dict(line.split(": ", 1) for line in head.split("\r\n")[1:] if ": " in line)
            if len(data) < 64:
                raise Problem(f"the last record of {fields['Nats-Subject']} can't be read: it has only {len(data)} bytes")
            epoch, number = struct.unpack_from("<Q", data, 16)[0], struct.unpack_from("<Q", data, 40)[0]
            hash = hashlib.sha256(data[48:64] + data).digest()
            found[int(fields["Nats-Subject"].rsplit(".", 1)[1])] = {
                "position": int(fields["Nats-Sequence"]), "number": number, "epoch": epoch,
                "hash": (hash[8:16] + hash[:8]).hex()}
        raise Problem(f"{self.name}: no answer")


class Unreachable(Exception):
    pass


def connect(options):
    return Connection(
        options.server, os.environ.get("LAUREL_CLUSTER_LOG_USER", "laurel"),
        os.environ.get("LAUREL_CLUSTER_LOG_PASSWORD", ""))


def mirrors(connection, options):
    names = (connection.ask("$JS.API.STREAM.NAMES") or {}).get("streams") or []
    names = sorted(name for name in names if name.startswith(f"LRL-{options.cluster}-"))
    if not names:
        raise Problem(f"there are no streams of cluster {options.cluster}")
    if names != sorted(f"LRL-{options.cluster}-{number}" for number in range(len(names))):
        raise Problem(f"streams are missing: there are {', '.join(names)}")
    return [Mirror(connection, name) for name in names]


def reach(mirror, options):
    """The state of the origin, on a separate connection, since a timeout makes a connection unusable."""
    probe = Mirror(connect(options), mirror.name)
    try:
        return probe.origin()
    except Unreachable:
        return None
    finally:
        probe.connection.socket.close()


def status(options):
    connection = connect(options)
    for mirror in mirrors(connection, options):
        if not mirror.api:
            print(f"{mirror.name}: not a mirror, accepts appends, ends at {mirror.last}")
            continue
        origin = reach(mirror, options)
        end = "can't be reached" if origin is None else f"ends at {origin['state']['last_seq']}"
        if origin and origin["config"].get("sealed"):
            end += ", sealed"
        heard = (mirror.state or {}).get("active", -1)
        ago = "never" if heard < 0 else f"{heard / 1e9:.1f} s ago"
        print(f"{mirror.name}: mirror of {mirror.api}, ends at {mirror.last}, last contact {ago}; the origin {end}")


def promote(options):
    connection = connect(options)
    all_mirrors = mirrors(connection, options)
    left = [mirror for mirror in all_mirrors if mirror.api]
    if not left:
        print("nothing to do: no stream is a mirror any more")
        return
    for mirror in left:
        if mirror.api.split(".")[1] == options.domain:
            raise Problem(f"{mirror.name} mirrors this very domain")
    say(1, f"{len(left)} of {len(all_mirrors)} streams are mirrors of cluster {options.cluster}")

    report = load(options.report)
    origins = {mirror.name: reach(mirror, options) for mirror in left}
    if any(origin is None for origin in origins.values()):
        if report is None:
            if not options.old_region_is_down:
                raise Problem("the old region can't be reached, so it can't be fenced. If you are sure that none of its NATS servers "
                              "is running or will be started again, use --old-region-is-down")
            say(2, "NOT FENCED: the old region can't be reached, and you confirm that it is down")
        else:
            say(2, "fenced earlier, according to the report" if report["fenced"] else "not fenced, according to the report")
    else:
        for mirror in left:
            config = dict(origins[mirror.name]["config"], sealed=True)
            if not origins[mirror.name]["config"].get("sealed"):
                connection.ask(f"{mirror.api}.STREAM.UPDATE.{mirror.name}", config, timeout=10)
            origins[mirror.name] = reach(mirror, options)
            if not (origins[mirror.name] or {}).get("config", {}).get("sealed"):
                raise Problem(f"{mirror.name} of the old region is not sealed: run the command again")
        say(2, "fenced: the old region's streams are sealed")
        for mirror in left:
            end = origins[mirror.name]["state"]["last_seq"]
            deadline = time.monotonic() + options.wait_seconds
            while mirror.info().last < end:
                if time.monotonic() > deadline:
                    raise Problem(f"{mirror.name} ends at {mirror.last}, and its origin at {end}: run the command again")
                time.sleep(0.1)
        say(3, "the mirrors are complete")

    if report is None:
        report = {"cluster": options.cluster, "at": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime()),
                  "fenced": all(origins.values()), "streams": {}}
        for mirror in left:
            origin = origins[mirror.name]
            heard, lag = (mirror.state or {}).get("active", -1), (mirror.state or {}).get("lag", 0)
            report["streams"][mirror.name] = {
                "last": mirror.info().last,
                "lost_records": origin["state"]["last_seq"] - mirror.last if origin else None,
                # Time since the last contact with the origin, when the mirror was complete. Later records are unknown here.
                "loss_window_seconds": 0 if origin else (None if heard < 0 or lag > 0 else round(heard / 1e9, 3)),
                "shards": mirror.shards(f"lrl.{options.cluster}.{mirror.name.rsplit('-', 1)[1]}.")}
        save(options.report, report)
    for name, stream in report["streams"].items():
        window = stream["loss_window_seconds"]
        loss = "nothing is lost" if window == 0 else f"records acknowledged in the last {window} s are lost"
        say(4, f"{name} ends at {stream['last']}: {loss if window is not None else 'the loss is unknown'}")

    say(5, "waiting for the connection to the old region's servers to be cut")
    deadline = time.monotonic() + options.wait_seconds
    while any(reach(mirror, options) is not None for mirror in left):
        if time.monotonic() > deadline:
            raise Problem("the old region can still be reached: remove the leafnode remotes from the configuration of these "
                          "servers, and run the command again")
        time.sleep(0.2)

    for mirror in left:
        config = {name: value for name, value in mirror.info().config.items() if name not in ("mirror", "metadata")}
        if mirror.last < report["streams"][mirror.name]["last"]:
            raise Problem(f"{mirror.name} ends earlier than in the report")
        config["subjects"] = [f"lrl.{options.cluster}.{mirror.name.rsplit('-', 1)[1]}.*"]
        config["duplicate_window"] = 120_000_000_000
        connection.ask(f"$JS.API.STREAM.UPDATE.{mirror.name}", config, timeout=10)
    say(6, f"promoted: start nodes of cluster {options.cluster} here, with the next epoch in the files of all regions")


def say(step, text):
    print(f"{step}. {text}", flush=True)


def load(path):
    if not os.path.exists(path):
        return None
    with open(path) as file:
        return json.load(file)


def save(path, report):
    with open(path + ".new", "w") as file:
        json.dump(report, file, indent=2)
        file.flush()
        os.fsync(file.fileno())
    os.replace(path + ".new", path)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("act", choices=["status", "promote"])
    parser.add_argument("--server", required=True)
    parser.add_argument("--cluster", required=True)
    parser.add_argument("--domain", required=True)
    parser.add_argument("--report")
    parser.add_argument("--old-region-is-down", action="store_true")
    parser.add_argument("--wait-seconds", type=float, default=300)
    options = parser.parse_args()
    if options.act == "promote" and not options.report:
        parser.error("promote: --report is needed")
    try:
        {"status": status, "promote": promote}[options.act](options)
    except (Problem, OSError) as problem:
        sys.exit(f"regions.py: {problem}")


if __name__ == "__main__":
    main()
