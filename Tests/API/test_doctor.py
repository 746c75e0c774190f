"""`laurel doctor` on a standalone node, and on a cluster that runs from the files of `laurel cluster init`."""

import contextlib
import json
import os
import shutil
import signal
import socket
import subprocess
import tempfile
import unittest
from collections.abc import Callable
from pathlib import Path

from buckets import environment_for
from laureld import PROGRAMS, REPOSITORY
from ports import free_port, free_ports
from processes import run
from servers import Cluster, probe
from waiting import PATIENCE, eventually


class Doctor(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-doctor-")))
        self.servers = self.enterContext(contextlib.closing(Cluster(self.folder)))
        del self.servers.environment["LAUREL_PEPPER"]
        self.config = self.folder / "laurel.yaml"

    def doctor(self, *arguments: str, **variables: str) -> str:
        """Returns a line for each finding."""
        done = subprocess.run([PROGRAMS / "laurel", "doctor", "--json", *(arguments or ["--config", self.config])], cwd=self.folder,
                              env=os.environ | {"LAUREL_TOKEN": "none"} | variables, stdout=subprocess.PIPE, check=False, timeout=PATIENCE)
        items = json.loads(done.stdout)["items"]
        self.assertEqual(done.returncode, 6 if any(item["level"] == "problem" for item in items) else 0)
        self.assertEqual([item for item in items if (item["level"] == "ok") == bool(item["advice"])], [])
        return "\n".join("{level} {check} {message} {advice}".format(**item).replace("\n", " ") for item in items)

    def wait_for(self, condition: Callable[[str], object]) -> str:
        reports: list[str] = []

        def holds() -> bool:
            reports.append(self.doctor())
            if condition(reports[-1]):
                return True
            self.assertFalse(self.servers.crashes())
            return False

        eventually(holds, lambda: reports[-1], costly=True)
        return reports[-1]

    def expect(self, report: str, *patterns: str) -> None:
        for pattern in patterns:
            self.assertRegex(report, pattern)

    def kill(self, *names: str) -> None:
        for name in names:
            with self.servers.processes.pop(name) as process:
                process.send_signal(signal.SIGQUIT if name == "postgres" else signal.SIGKILL)

    def test_a_standalone_node(self) -> None:
        self.expect(self.doctor(), "problem settings .*can't be read")
        http, admin, redis = free_ports(3)
        self.config.write_text(f"http: 127.0.0.1:{http}\nadmin: 127.0.0.1:{admin}\nshards: 2\nlog-segment-bytes: {16 << 20}\n")
        self.expect(self.doctor(LAUREL_SHARD="2"), "problem settings .*no such setting")
        run("openssl req -x509 -newkey ed25519 -nodes -subj /CN=a -days 3 -keyout key.pem -out soon.pem", shell=True, cwd=self.folder)
        with socket.create_server(("127.0.0.1", redis)):
            self.expect(self.doctor(LAUREL_REDIS=f"127.0.0.1:{redis}", LAUREL_TLS_CERTIFICATE="soon.pem", LAUREL_TLS_KEY="key.pem"),
                        f"problem ports .*{redis} is in use", "problem node .*doesn't respond", "warning certificates .*in [23] days")
        self.assertFalse((self.folder / "laurel-data").exists())

        self.servers.launch("node", "--config", self.config)
        eventually(lambda: probe(http) == b"200" and probe(admin))
        self.assertNotIn("problem", report := self.doctor())
        self.expect(report, "ok ports Listening", "ok sync", "warning backup")
        self.expect(run(PROGRAMS / "laurel", "doctor", "--config=laurel.yaml", cwd=self.folder), r"warning +backup .*\n +-> Set backup")
        self.expect(self.doctor(f"--admin=127.0.0.1:{admin}", "--token=@laurel-data/operator.key"), "warning settings", "warning backup")
        (self.folder / "environment").write_text(f'# Changed\nLAUREL_DURABILITY="relaxed"\nLAUREL_REDIS=127.0.0.1:{redis}\n')
        self.expect(self.doctor(), "warning sync", "problem ports Nothing listens on redis")

    def test_a_backup_without_a_base(self) -> None:
        http, admin = free_ports(2)
        self.config.write_text(
            f"http: 127.0.0.1:{http}\nadmin: 127.0.0.1:{admin}\nshards: 2\nlog-segment-bytes: {16 << 20}\nbackup: s3://laurel/new\n")
        # The bucket doesn't respond, so the first upload has neither finished nor failed.
        with socket.create_server(("127.0.0.1", 0)) as bucket:
            variables = environment_for(f"http://127.0.0.1:{bucket.getsockname()[1]}")
            self.servers.launch("node", "--config", self.config, **variables)
            eventually(lambda: probe(http) == b"200" and probe(admin))
            self.expect(self.doctor(**variables), "problem backup The backup has no base yet.*again in a minute")

    def start_nats(self) -> None:
        for index, host in enumerate(self.hosts):
            self.servers.spawn(f"nats-{index}", REPOSITORY / ".build-nats/nats-server", "-c", host / "nats.conf")

    def test_a_cluster_from_init(self) -> None:
        port = self.servers.database = free_port()
        self.servers.start_postgres()
        # The cluster's ports are fixed, so the reserved port selects loopback addresses that no other test has.
        self.hosts = [self.folder / f"cluster-config/hosts/127.{port >> 8}.{port & 255}.{number}" for number in (1, 2, 3)]
        self.config = self.hosts[0] / "laurel.yaml"
        settings = ["shards=4", "cluster-log-groups=1", f"cluster-log-bytes={64 << 20}", f"admin=127.0.0.1:{self.servers.admin}",
                    f"backup={self.folder}/backup"]
        run(PROGRAMS / "laurel", "cluster", "init", *(host.name for host in self.hosts), *(f"--set={each}" for each in settings),
            "--in-place", f"--postgres=postgres://postgres@127.0.0.1:{port}/postgres?sslmode=disable", cwd=self.folder)
        self.expect(self.doctor(), "problem nats .*used: Connection refused .*open TCP port 4222",
                    "ok ports Free", "problem sync .*fsync = on")

        self.kill("postgres")
        self.expect(self.doctor(), "problem postgres .*refused")
        self.servers.spawn("postgres", self.servers.tools / "postgres", "-D", "postgres", "-k", "", "-h", "127.0.0.1", "-p", str(port),
                           user="postgres" if os.getuid() == 0 else None)
        self.start_nats()
        self.wait_for(lambda report: "The log is missing" in report and "ok postgres" in report)
        self.servers.launch("node-0", "--config", self.config, "--set=cluster-log-create-once=true")
        self.wait_for(lambda report: "sees only node-1" in report)
        for index in (1, 2):
            self.servers.launch(f"node-{index}", "--config", self.hosts[index] / "laurel.yaml", "--admin=off")
        report = self.wait_for(lambda report: "problem" not in report and report.count("ok clocks") == 2)
        self.expect(report, "ok node The health checks pass on node-1, node-2, node-3")
        self.expect(report, "ok backup", "ok versions .* on node-1, node-2, node-3", "(?s)(ok sync NATS.*){3}")

        run("gcc", "-shared", "-fPIC", "-o", self.folder / "clock.so", REPOSITORY / "Tests/Golden/clock.c")
        for offset, patterns in [("400000000", ["node-2 is .* behind", "has expired"]), ("-3600", ["node-3 is 3... s ahead", "valid yet"])]:
            self.expect(self.doctor(LD_PRELOAD=f"{self.folder}/clock.so", CLOCK_OFFSET_SECONDS=offset), *patterns)
        self.expect(self.doctor(LAUREL_PEPPER="7" * 64), "problem settings .*another pepper")
        self.expect(self.doctor(LAUREL_CLUSTER_LOG_PASSWORD="wrong"), "(?i)problem nats .*authorization")
        self.expect(self.doctor(LAUREL_CLUSTER_LOG_SYSTEM_PASSWORD="wrong"), "problem sync .*cluster-log-system-password")
        self.assertNotIn("ok nats", self.doctor(LAUREL_CLUSTER_LOG_CERTIFICATE="none", LAUREL_CLUSTER_LOG_CERTIFICATE_KEY="none"))
        self.expect(self.doctor(LAUREL_SHARDS="8", LAUREL_CLUSTER_KEYS="lost.keys"),
                    "problem nats .*created with shards 4, and this node has 8", "problem certificates .*lost.keys")
        self.expect(self.doctor(LAUREL_CLUSTER_LOG_BYTES=str(128 << 20)), "warning nats .*max_bytes")
        self.expect(self.doctor(LAUREL_CLUSTER_LOG_AUTHORITY="/etc/ssl/certs/ca-certificates.crt"), "problem nats .*trusted authority")
        unset = self.folder / "unset.yaml"
        unset.write_text(self.config.read_text().replace('shards: "4"', ""))
        self.assertNotIn("created with", self.doctor(f"--config={unset}"))
        # A new node takes the number of shards from the log.
        self.assertEqual(self.doctor(f"--config={unset}", LAUREL_DATA_DIR="empty").count("ok nats"), 3)
        self.assertNotIn("created with", self.doctor(f"--config={unset}", LAUREL_DATA_DIR="empty"))
        self.kill("node-2")
        self.expect(self.doctor(), "problem cluster .*node-3.*UDP port 7946")

        self.kill("node-0", "node-1", "nats-0", "nats-1", "nats-2")
        for host in self.hosts:
            shutil.rmtree(host / "nats")
            shutil.rmtree(host / "data")
        self.start_nats()
        self.wait_for(lambda report: "The log is missing" in report)
        done = subprocess.run([PROGRAMS / "laureld", "--config", self.config], capture_output=True, timeout=PATIENCE, check=False)
        self.assertIn(b"does not exist", done.stderr)

        self.kill("nats-2")
        nats = self.hosts[2] / "nats.conf"
        nats.write_text(nats.read_text().replace("sync_interval: always", ""))
        self.servers.spawn("nats-2", REPOSITORY / ".build-nats/nats-server", "-c", nats)
        self.wait_for(lambda report: f"problem sync NATS {self.hosts[2].name}" in report and report.count("ok sync NATS") == 2)
