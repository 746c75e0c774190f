"""The files that `laurel cluster init` writes, and its scripts. Each host is a DESTDIR, so nothing is installed or started."""

import itertools
import json
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from laureld import PROGRAMS, REPOSITORY
from processes import run

HOSTS = ["127.0.0.2", "127.0.0.3", "127.0.0.4"]
DATABASE = "--postgres=postgres://laurel@127.0.0.1/laurel"


class Init(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-init-")))
        self.output, tools = self.folder / "cluster-config", self.folder / "bin"
        tools.mkdir()
        for name, script in {"ssh": f'DESTDIR={self.folder}/$1 exec sh -c "$2"', "sudo": 'exec "$@"'}.items():
            (tools / name).write_text(f"#!/bin/sh\n{script}\n")
            (tools / name).chmod(0o755)
        self.environment = {"PATH": f"{tools}:{PROGRAMS}:{REPOSITORY}/.build-nats:{os.environ['PATH']}", "SSH": f"sh {tools}/ssh"}

    def command(self, *command: str | Path, code: int = 0) -> str:
        done = subprocess.run(command, cwd=self.folder, env=self.environment, capture_output=True, text=True, timeout=120, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def init(self, *arguments: str | Path, code: int = 0) -> str:
        return self.command("laurel", "cluster", "init", *arguments, code=code)

    def deploy(self, *arguments: str, code: int = 0) -> str:
        return self.command("cluster-config/deploy", *arguments, code=code)

    def files(self, folder: str | Path) -> dict[Path, str]:
        return {path: path.read_text() for path in (self.folder / folder).rglob("*") if path.is_file()}

    def test_bad_input_is_explained_and_writes_nothing(self) -> None:
        for arguments, message in [
                ([*HOSTS[:2], DATABASE], "three hosts"), (HOSTS, "--postgres"), ([*HOSTS, "--postgres=@none"], "can't be read"),
                (["fd00::1", "fd00:0::1", "fd00::2", DATABASE], "twice"), ([*HOSTS, DATABASE + "?tls=true"], "unknown option"),
                *(([*HOSTS, DATABASE, extra], message) for extra, message in {
                    HOSTS[0]: "twice", "root@one": "isn't a host", "one:22": "isn't a host", "../one": "isn't a host",
                    "127.0.0.256": "isn't a host", "::1": "IPv6", "--set=shard=4": "no such setting", "--set=shards": "key=value",
                    "--set=durability=relaxed": "must be durable", "--set=node-name=one": "each host", "--name=a b": "cluster:",
                    "--set=cluster-pool=gold": "--host-set", "--host-set=shards=4": "must agree",
                    "a.example": "can't reach 127.0.0.2", "--host-set=cluster-weight=0": "gateways", "--set=backup=here": "absolute",
                    "--set=http=0.0.0.0:4222": "NATS does", "--set=cluster-log-password=a\n# b": "more than one line",
                    "--set=cluster-log-create-once=true": "lost log"}.items())]:
            with self.subTest(arguments):
                self.assertIn(message, self.init(*arguments, code=2))
                self.assertFalse(self.output.exists())

    def test_a_directory_that_cannot_be_listed_is_left_alone(self) -> None:
        (self.output / "hosts").mkdir(parents=True)
        self.output.chmod(0o300)
        limited = ["setpriv", "--bounding-set=-dac_override,-dac_read_search"] if os.getuid() == 0 else []
        self.assertIn("can't be listed", self.command(*limited, "laurel", "cluster", "init", *HOSTS, DATABASE, code=1))
        self.output.chmod(0o700)
        self.assertEqual(self.files(self.output), {})

    def test_commands_run_other_programs_without_a_loopback_interface(self) -> None:
        if subprocess.call(["unshare", "--net", "true"]):
            self.skipTest("needs network namespaces")
        isolated = ["timeout", "60", "unshare", "--net", "laurel"]
        self.command(*isolated, "cluster", "init", *HOSTS, DATABASE)
        self.assertIn("laureld backup has failed", self.command(*isolated, "backup", "saved", "--data-dir=missing", code=1))

    def test_files_as_people_save_them(self) -> None:
        (self.folder / "url").write_text("\ufeffpostgres://laurel@localhost/laurel \r\n  \r\n")
        self.assertIn("Postgres on itself", self.init("\ufeffa.example=west\r", "b.example\r", "c.example", "--postgres=@url"))
        self.assertRegex((self.output / "hosts/a.example/laurel.yaml").read_text(), 'zone: "west"\ncontrol: ".*/laurel"')
        plan = self.output / "cluster.json"
        text = plan.read_text()
        for old, new, message in [('"laurel"', "8", ".settings.cluster must be text"), ('"zone"', '"x"', ".hosts[0].zone is missing"),
                                  ('"west"', "west", "line ")]:
            plan.write_text(text.replace(old, new))
            self.assertIn(message, self.init(code=2))

    def test_hosts_on_one_machine_get_their_own_admin_addresses(self) -> None:
        self.init(*HOSTS, DATABASE, "--in-place")
        for host in HOSTS:
            self.assertIn(f'admin: "{host}:8081"', (self.output / "hosts" / host / "laurel.yaml").read_text())

    def test_secrets_are_private_and_never_replaced(self) -> None:
        self.assertIn("needs openssl", self.command("env", f"PATH={PROGRAMS}", "laurel", "cluster", "init", *HOSTS, DATABASE, code=5))
        self.init(*HOSTS, DATABASE, "--set=shards=8")
        self.assertEqual([path for path in [self.output, *self.output.rglob("*")] if path.stat().st_mode & 0o077], [])
        before = self.files("cluster-config/hosts")
        self.assertRegex(self.init("127.0.0.5=west", "--host-set=cluster-pool=gold"), "127.0.0.5 .* west +gold")
        self.init("127.0.0.5", *reversed(HOSTS), DATABASE)
        self.assertRegex((self.output / "hosts/127.0.0.5/laurel.yaml").read_text(), '(?s)cluster-pool: "gold".*cluster-zone: "west"')
        self.assertFalse((self.output / "hosts/127.0.0.5/nats.conf").exists())
        for change in ("--set=shards=16", "--name=other", "--set=pepper=" + "0" * 64, "--in-place"):
            self.init(change, code=4)
        for name in ("cluster-ca.key", "cluster.json"):
            (self.output / name).unlink()
            self.assertIn(name, self.init(*HOSTS, DATABASE, code=4))
        self.assertLessEqual(before.items(), self.files("cluster-config/hosts").items())

    def test_a_new_database_url_keeps_a_separate_history(self) -> None:
        settings = self.output / "hosts" / HOSTS[0] / "laurel.yaml"
        self.init(*HOSTS, DATABASE)
        self.init("--postgres=postgres://localhost/second")
        self.assertIn('history: "postgres://localhost/second"', settings.read_text())
        for history in ("postgres://localhost/events", "off"):
            self.init(f"--set=history={history}")
            self.assertEqual("keeps its own URL" in self.init(DATABASE), history != "off")
            self.assertIn(f'history: "{history}"', settings.read_text())

    def test_harmful_changes_need_force(self) -> None:
        self.init(*HOSTS, DATABASE, "--set=backup=/backups", "--host-set=log-level=debug")
        self.assertIn(f"laurel cluster log resize {16 << 30}", self.init(f"--set=cluster-log-bytes={16 << 30}"))
        for change in ("--set=shards=4", "--set=pepper=" + "0" * 64, "--unset=cluster-log-bytes", "--set=backup-key=" + "k" * 32,
                       "--unset=shards"):
            before = self.files(self.output)
            self.assertIn("--force", self.init(change, code=4))
            self.assertEqual(self.files(self.output), before)
            self.init(change, "--force")
            self.assertNotEqual(self.files(self.output), before)
        for key in ("pepper", "control", "history", "misspelled"):
            self.init(f"--unset={key}", "--force", code=2)
        self.init(HOSTS[0], "--unset=log-level")
        self.assertEqual(["debug" in (self.output / "hosts" / host / "laurel.yaml").read_text() for host in HOSTS], [False, True, True])

    def test_names_and_ipv6_addresses_get_valid_files(self) -> None:
        for hosts, check in [(["a.example", "b.example", "c.example"], "-verify_hostname"), (["::2", "[::3]", "::4"], "-verify_ip")]:
            self.init(*hosts, DATABASE, "--in-place", f"--directory=a b{check}", '--set=cluster-log-password=$a "b" \\ #é')
            host = self.folder / f"a b{check}/hosts" / hosts[0]
            run("openssl", "verify", "-x509_strict", "-CAfile", "cluster-ca.pem", check, hosts[0], "node.pem", cwd=host)
            self.command("nats-server", "-t", "-c", host / "nats.conf")
            self.command("laureld", "settings", "--config", host / "laurel.yaml")
        for line in re.findall(r"(?m)^ *\w+: [^${\n]+$", (REPOSITORY / "cluster/jetstream/server.conf").read_text()):
            self.assertIn(line, (host / "nats.conf").read_text())

    def test_the_log_is_created_once_even_if_all_disks_are_lost(self) -> None:
        self.init(*HOSTS, DATABASE)
        output = self.deploy("--create-log")
        self.assertEqual(output.count("Creating the log"), 1)
        self.assertLess(output.rindex("laurel-nats"), output.index("Creating the log"))
        for host in HOSTS:
            permitting = [path.name for path, text in self.files(host).items() if re.search("(?i)cluster.log.create", text)]
            self.assertEqual(permitting, ["start"])
            shutil.rmtree(self.folder / host)
        self.init(*HOSTS, DATABASE)
        self.assertIn("restore a backup", self.deploy("--create-log", code=1))
        self.assertNotIn("Creating the log", self.deploy())

    def test_only_changed_nodes_restart_and_systemd_accepts_the_units(self) -> None:
        self.assertIn("must mount", self.init(*HOSTS, DATABASE, "--set=backup=/mnt/100% safe"))
        self.assertEqual(self.deploy("--create-log").count("systemctl restart laurel\n"), 3)
        self.init("127.0.0.5")
        self.assertEqual(self.deploy().count("systemctl restart laurel\n"), 1)
        (self.output / "files/environment").write_text("AWS_REGION=west\n")
        self.assertEqual(self.deploy().count("systemctl restart laurel\n"), 4)
        self.assertIn("unknown host", self.deploy("--create", code=1))
        units = self.folder / HOSTS[0] / "etc/systemd/system"
        self.assertIn('ReadWritePaths="-/mnt/100%% safe"', (units / "laurel.service.d/cluster.conf").read_text())
        service = (REPOSITORY / "deploy/systemd/laurel.service").read_text()
        (units / "laurel.service").write_text(service.replace("/usr/local/bin", str(PROGRAMS)))
        self.assertNotIn("laurel", self.command("systemd-analyze", "verify", "--man=no", *units.glob("*.service")))

    def test_each_step_of_a_rotation_works_beside_the_one_before(self) -> None:
        self.init(*HOSTS, DATABASE)
        self.deploy("--create-log")
        shutil.copytree(self.folder / HOSTS[0] / "etc/laurel", self.folder / "step-0")
        # Each step fails once, so that the command must resume.
        script = f"cluster-config/deploy && cp -r {HOSTS[0]}/etc/laurel step-$(ls -d step-* | wc -l)"
        rotate = ["laurel", "cluster", "rotate", "--overlap-seconds=0", f"--deploy-with=if [ -e ok ]; then rm ok; {script}; else false; fi"]
        for step in (1, 2, 3):
            self.assertIn(f"Step {step} of 3", self.command(*rotate, code=1))
            self.assertIn("unfinished", self.command("laurel", "cluster", "rotate", "gossip", code=4))
            (self.folder / "ok").touch()
            self.command(*rotate, code=int(step < 3))
        steps = [self.folder / f"step-{step}" for step in range(4)]

        def accepts(server: Path, client: Path) -> list[bool]:
            own, other = (dict(re.findall(r'(?m)^([\w-]+): "(.*)"', (each / "laurel.yaml").read_text())) for each in (server, client))
            verified = subprocess.run(["openssl", "verify", "-CAfile", server / "cluster-ca.pem", client / "node.pem"],
                                      capture_output=True, check=False)
            logins = [f'user: {other[f"{prefix}-user"]}, password: "{other[f"{prefix}-password"]}"'
                      for prefix in ("cluster-log", "cluster-log-system")]
            return [verified.returncode == 0, other["pepper"] in (own["pepper"], own.get("pepper-accepted")),
                    (client / "gossip.keys").read_text().splitlines()[0] in (server / "gossip.keys").read_text(),
                    *(login in (server / "nats.conf").read_text() for login in logins)]

        for earlier, later in itertools.pairwise(steps):
            self.assertEqual(accepts(earlier, later) + accepts(later, earlier), [True] * 10, later)
            self.command("laureld", "settings", "--config", later / "laurel.yaml")
        self.assertEqual(accepts(steps[3], steps[0]), [False] * 5)
        self.assertEqual(sorted(path.name for path in self.output.glob("*-ca.*")), ["cluster-ca.key", "cluster-ca.pem"])
        self.assertIn("Rotated: nats.", self.command("laurel", "cluster", "rotate", "nats"))

    def test_a_rotation_keeps_what_init_changes_meanwhile(self) -> None:
        spare, plan = "127.0.0.9", self.output / "cluster.json"
        self.init(*HOSTS, spare, DATABASE)
        document = json.loads(plan.read_text())
        plan.write_text(json.dumps(document | {"hosts": document["hosts"][:-1]}))
        once = "[ -e changed ] || { touch changed; laurel cluster init --set log-level=notice; }"
        self.command("laurel", "cluster", "rotate", "ca", f"--deploy-with={once}")
        self.init(spare)
        self.assertIn('log-level: "notice"', (self.output / "hosts" / spare / "laurel.yaml").read_text())
        subprocess.run(["openssl", "verify", "-CAfile", self.output / "cluster-ca.pem", self.output / "hosts" / spare / "node.pem"],
                       capture_output=True, check=True)

    def test_a_standalone_node_and_another_cluster_keep_their_data(self) -> None:
        data = self.folder / HOSTS[0] / "var/lib/laurel"
        (data / "log").mkdir(parents=True)
        (data / "log/segment").write_text("scores")
        self.init(*HOSTS, DATABASE)
        kept = re.findall(r"are now in (.*)\.", self.deploy("--create-log"))[0]
        self.assertEqual((Path(kept, "log/segment").read_text(), list(data.iterdir())), ("scores", []))
        before = self.files(HOSTS[0])
        shutil.rmtree(self.output)
        self.init(*HOSTS, DATABASE)
        self.assertIn("another cluster", self.deploy("--create-log", code=1))
        self.assertEqual(self.files(HOSTS[0]), before)
