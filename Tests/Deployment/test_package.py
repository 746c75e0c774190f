"""The Debian package and the tarball, on a fresh Debian that has booted systemd and has neither Swift nor the repository."""

import os
import re
import shutil
from pathlib import Path

from machine import TARBALL, Machine
from support import DIST, REPOSITORY, VERSION, Case, run

PACKAGE = DIST / f"laureld_{VERSION}_amd64.deb"


class Lint(Case):
    def test_lintian_finds_no_error(self) -> None:
        run("lintian", "--allow-root", "--fail-on", "error", PACKAGE)


class Date(Case):
    def test_it_is_that_of_the_commit_and_never_that_of_the_clock(self) -> None:
        shutil.copytree(REPOSITORY / "deploy/package", self.folder / "deploy/package")
        script, environment = self.folder / "deploy/package/date", {"PATH": os.environ["PATH"], "GIT_CONFIG_NOSYSTEM": "1"}
        run("touch", "--date=@1600000000", self.folder / "Package.swift")
        self.assertEqual(run(script, env=environment), "1600000000\n")
        run("git", "init", self.folder, env=environment)
        self.assertRaisesRegex(AssertionError, "any commits", run, script, env=environment)
        run("git", "-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "--allow-empty", "--message=test",
            cwd=self.folder, env=environment | {"GIT_COMMITTER_DATE": "1700000000 +0000"})
        run("chown", "--recursive", "nobody", self.folder)
        self.assertEqual(run(script, env=environment), "1700000000\n")


class Installation(Machine):
    def previous(self, target: Path) -> None:
        """The package of an earlier version, or else this one under a lower number."""
        if os.environ.get("PREVIOUS"):
            shutil.copy(os.environ["PREVIOUS"], target)
            return
        run("dpkg-deb", "--raw-extract", PACKAGE, self.folder / "previous")
        run("sed", "-i", "/^Version/s/$/~before/", self.folder / "previous/DEBIAN/control")
        run("dpkg-deb", "-Znone", "--build", self.folder / "previous", target)

    def test_the_package_is_installed_upgraded_and_removed_and_the_data_stays(self) -> None:
        self.previous(self.root / "previous.deb")
        shutil.copy(PACKAGE, self.root / "new.deb")
        self.download("/previous.deb", "/new.deb")
        self.boot()

        self.shell("apt-get install --yes /previous.deb")
        self.quickstart("/usr")
        process = self.shell("systemctl show --value --property MainPID laurel")
        self.shell("echo 'telemetry: 127.0.0.1:9464' >>/etc/laurel/laurel.yaml; apt-get install --yes --reinstall /new.deb")
        self.quickstart("/usr", only_last=True)
        self.assertNotEqual(self.shell("systemctl show --value --property MainPID laurel"), process)
        self.assertIn("laurel_ready 1", self.shell("curl -s 127.0.0.1:9464/metrics"))
        self.assertIn("/enter?", self.shell("systemctl reload laurel; laurel dashboard"))
        self.assertIn("/enter?", self.shell("systemctl restart laurel; laurel dashboard"))
        self.assertIn("with sudo", self.shell("! runuser --user nobody laurel dashboard 2>&1"))
        self.assertIn("--key-file", self.shell("man laurel keys"))
        self.assertIn("laurel", self.shell("source /usr/share/bash-completion/completions/laurel; complete -p laurel"))
        self.assertEqual(self.shell("stat -c '%U %a' /var/lib/laurel/admin.key"), "laurel 600\n")
        self.assertNotIn("Failed to set thread priority", self.shell("journalctl --unit laurel"))
        self.shell("cd /usr/share/laurel; ls cluster/jetstream/server.conf deploy/prometheus/alerts.yaml deploy/grafana/dashboards/*.json")
        self.shell("systemd-analyze security --threshold=15 laurel")
        self.shell("laurel backup /root/backup; laurel backup verify /root/backup")
        self.shell("laurel restore /root/backup --to-directory /root/restored")

        self.shell("systemctl kill --signal KILL laurel")
        self.quickstart("/usr", only_last=True)

        self.shell("apt-get remove --yes laureld; test -e /etc/laurel/laurel.yaml; ! systemctl is-active laurel")
        self.shell("apt-get purge --yes laureld")
        self.assertEqual(self.shell("find /etc /usr -name '*laurel*'"), "")
        self.assertIn("/enter?", self.shell("apt-get install --yes /new.deb; laurel dashboard"))
        self.quickstart("/usr", only_last=True)

    def test_the_tarball_needs_only_glibc_and_installs_a_service(self) -> None:
        run("tar", "-xf", TARBALL, "-C", self.root / "opt", "--strip-components=1")
        self.boot()
        of_system = set(re.findall(r"(lib\w+)\S* => /(?:usr/)?lib", self.shell("ldd /opt/bin/laureld")))
        self.assertLessEqual(of_system, {"libc", "libm", "libpthread", "libresolv"})
        advice = self.shell("/opt/install; rm -r /opt/*")
        self.shell(advice.split("as root: ")[1])
        self.quickstart("/usr/local")
