"""What the tests of `make test-deploy` share. They run as root, and start servers only in networks of their own."""

import ctypes
import re
import shutil
import subprocess
import tempfile
import unittest
from collections.abc import Callable
from pathlib import Path
from typing import Any

import yaml
from waiting import eventually

REPOSITORY = Path(__file__).resolve().parents[2]
DIST = REPOSITORY / "dist"
TOOLS = REPOSITORY / ".build-deploy/newest/bin"
CHART = REPOSITORY / "deploy/helm/laurel"
VERSION: str = yaml.safe_load((CHART / "Chart.yaml").read_text())["appVersion"]
CLONE_NEWNET = 0x40000000

Document = dict[str, Any]


def run(*command: str | Path, **options: Any) -> str:
    """The output of a command that must succeed."""
    done = subprocess.run(command, capture_output=True, text=True, timeout=1200, check=False, **options)
    assert done.returncode == 0, f"{command} ended with {done.returncode}:\n{done.stdout[-3000:]}{done.stderr[-3000:]}"
    return str(done.stdout)


def retried(attempt: Callable[[], str]) -> str:
    """The output of the first attempt in which no assertion fails."""
    failures: list[AssertionError] = []

    def outputs() -> list[str]:
        try:
            return [attempt()]
        except AssertionError as error:
            failures.append(error)
            return []

    return str(eventually(outputs, lambda: str(failures[-1]), seconds=180, steady=True, costly=True)[0])


def quickstart(shell: Callable[[str], str], *, only_last: bool = False) -> None:
    """Runs the commands of the quickstart as one script, and compares the output with the page. The last one only reads."""
    page = (REPOSITORY / "docs/start/server-quickstart.md").read_text()
    steps = re.findall(r"```sh\n(.*?)```\n+(?:```(?:json|text)\n(.*?)```)?", page, re.DOTALL)
    assert len(steps) == 3
    if only_last:
        steps = steps[-1:]
    printed = shell("".join(commands + "echo @@\n" for commands, _ in steps)).split("@@\n")[:-1]
    for (commands, expected), output in zip(steps, printed, strict=True):
        assert re.fullmatch(re.escape(expected.strip()).replace("…", ".*"), output.strip()), f"{commands}printed\n{output}"


class Case(unittest.TestCase):
    maxDiff = None

    def setUp(self) -> None:
        self.folder = Path(tempfile.mkdtemp(prefix="laurel-deploy-"))
        self.folder.chmod(0o755)
        self.addCleanup(shutil.rmtree, self.folder)

    def isolate(self) -> None:
        """From here on the test has only a loopback interface, on which all ports are free."""
        libc = ctypes.CDLL(None)
        outside = self.enterContext(Path("/proc/self/ns/net").open())
        assert libc.unshare(CLONE_NEWNET) == 0, "only root can make a network"
        self.addCleanup(libc.setns, outside.fileno(), CLONE_NEWNET)
        run("ip", "link", "set", "lo", "up")

    def start(self, name: str, *command: str | Path, **options: Any) -> "subprocess.Popen[bytes]":
        with (self.folder / f"{name}.log").open("ab") as log:
            process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, **options)
        self.addCleanup(self.stop, process)
        return process

    def stop(self, process: "subprocess.Popen[bytes]") -> int:
        process.terminate()
        try:
            return process.wait(90)
        finally:
            process.kill()

    def log(self, name: str) -> str:
        return (self.folder / f"{name}.log").read_text(errors="replace")

    def certificate(self, *names: str) -> tuple[Path, Path]:
        certificate, key = self.folder / "fullchain.pem", self.folder / "privkey.pem"
        run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=test", "-out", certificate, "-keyout", key,
            "-addext", "subjectAltName=" + ",".join(f"DNS:{name}" for name in names))
        return certificate, key
