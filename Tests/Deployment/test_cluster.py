"""A cluster's three commands with real systemd and SSH. One machine is the first host, and runs the other two as transient units."""

import shutil
from pathlib import Path

from machine import TARBALL, Machine
from support import REPOSITORY, retried, run

DEPLOY = "SSH='ssh -l admin' /cluster-config/deploy"
PACKAGES = ("openssh-server", "openssl", "sudo")


class Cluster(Machine):
    def install(self) -> None:
        run("tar", "-xf", TARBALL, "-C", self.root / "opt", "--strip-components=1")
        shutil.copy(REPOSITORY / ".build-nats/nats-server", self.root / "usr/local/bin")
        self.download(*PACKAGES)
        self.boot()
        self.shell("apt-get install --yes --no-install-recommends " + " ".join(PACKAGES))
        self.shell(self.shell("/opt/install").split("as root: ")[1])

    def add_administrator(self) -> None:
        self.shell("""
            useradd --create-home admin
            echo 'admin ALL=NOPASSWD: ALL' >/etc/sudoers.d/admin
            ssh-keygen -t ed25519 -N '' -f /root/.ssh/id_ed25519
            install -D -m 644 /root/.ssh/id_ed25519.pub /home/admin/.ssh/authorized_keys
            ssh-keyscan 127.0.0.1 >/root/.ssh/known_hosts
        """)

    def postgres(self) -> None:
        programs, data = max(Path("/usr/lib/postgresql").glob("*/bin")), self.folder / "postgres"
        run("install", "-d", "-o", "postgres", data)
        run(programs / "initdb", "--no-sync", "--username=laurel", "--encoding=UTF8", data, user="postgres", cwd=data)
        inside = ["nsenter", "--net", "--target", self.init, "setpriv", "--reuid=postgres"]
        self.start("postgres", *inside, programs / "postgres", "-D", data, "-k", data, cwd=data)
        retried(lambda: run(programs / "pg_isready", "--host", data))
        self.addCleanup(self.shell, "systemctl stop laurel 'node-*'")

    def others(self, unit: str, command: str) -> None:
        for number in (2, 3):
            paths = f"/cluster-config/hosts/127.0.0.{number}:/etc/laurel"
            self.shell(f"systemd-run --collect --unit {unit}-{number} -p BindPaths={paths} -p TemporaryFileSystem=/var/lib {command}")

    def test_a_cluster_is_created_changed_and_never_gets_a_second_log(self) -> None:
        self.install()
        self.add_administrator()
        self.postgres()
        self.shell("unshare --net laurel cluster init 127.0.0.{1,2,3} --postgres postgres://laurel@127.0.0.1/postgres?sslmode=disable"
                   f" --directory /cluster-config --set shards=6 --set cluster-log-bytes={64 << 20}")
        self.others("nats", "nats-server -c /etc/laurel/nats.conf")
        self.assertIn("standalone node was stopped", self.shell(f"{DEPLOY} --create-log 127.0.0.1"))
        self.others("node", "laureld --config /etc/laurel/laurel.yaml --admin off")
        retried(lambda: self.shell("ssh admin@127.0.0.1 sudo laurel doctor; laurel doctor | grep 'Live nodes: 3'"))
        self.quickstart("/usr/local")

        processes = "systemctl show --value --property MainPID laurel laurel-nats"
        before = self.shell(processes).split()
        self.shell(f"{DEPLOY} 127.0.0.1")
        self.assertEqual(self.shell(processes).split(), before)
        self.shell(f"laurel cluster init --directory /cluster-config --set http-idle-seconds=90; {DEPLOY} 127.0.0.1")
        self.assertEqual([process in before for process in self.shell(processes).split()], [False, True])
        self.assertIn("Reloaded server configuration", self.shell("journalctl --unit laurel-nats"))
        self.quickstart("/usr/local", only_last=True)

        self.shell("systemctl stop laurel 'node-*'; systemctl stop laurel-nats 'nats-*'; rm -r /var/lib/laurel{,-nats} /etc/laurel/*")
        self.others("nats", "nats-server -c /etc/laurel/nats.conf")
        self.assertIn("does not exist", self.shell(f"! {DEPLOY} 127.0.0.1 2>&1"))
        self.assertIn("The log is missing", self.shell("! laurel doctor"))
