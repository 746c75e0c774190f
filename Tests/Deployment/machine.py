"""A fresh Debian that has booted systemd and has neither Swift nor the repository."""

import shutil
from pathlib import Path

from support import DIST, REPOSITORY, VERSION, Case, quickstart, retried, run

TARBALL = DIST / f"laurel-{VERSION}-linux-x86_64.tar.gz"
DEBIAN = REPOSITORY / ".build-deploy/debian.tar"


class Machine(Case):
    def setUp(self) -> None:
        super().setUp()
        if not DEBIAN.exists():
            run("mmdebstrap", "--variant=minbase", "--include=systemd,dbus,curl,man-db", "bookworm", self.folder / "debian.tar")
            shutil.move(self.folder / "debian.tar", DEBIAN)
        self.root = self.folder / "root"
        self.root.mkdir()
        run("tar", "-xf", DEBIAN, "-C", self.root)

    def download(self, *packages: str) -> None:
        """Fills apt's cache, because the booted machine has no network."""
        for file in ("etc/hosts", "etc/resolv.conf"):
            shutil.copy(Path("/", file), self.root / file)
        run("chroot", self.root, "apt-get", "update")
        for package in packages:
            run("chroot", self.root, "apt-get", "install", "--yes", "--download-only", package)

    def boot(self) -> None:
        machine = self.start("machine", "systemd-nspawn", "--boot", "--register=no", "--keep-unit", "--private-network", "-D", self.root)
        self.init = retried(lambda: run("pgrep", "--parent", str(machine.pid), "--exact", "systemd")).strip()
        retried(lambda: self.shell("systemctl is-active multi-user.target"))

    def shell(self, script: str) -> str:
        environment = {"PATH": "/usr/local/bin:/usr/sbin:/usr/bin", "DEBIAN_FRONTEND": "noninteractive"}
        return run("nsenter", "--all", "--target", self.init, "bash", "-ec", script, env=environment)

    def quickstart(self, prefix: str, *, only_last: bool = False) -> None:
        self.shell("laurel health --wait 60")
        quickstart(
            lambda script: self.shell(f"cd {prefix}/share/laurel\n" + script.replace("laurel-data", "/var/lib/laurel")),
            only_last=only_last)
