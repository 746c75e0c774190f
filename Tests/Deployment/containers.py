"""Starts the image without an engine: read-only, as its user, with nothing but its own files, its variables and its volumes.

All containers share the test's loopback interface. Each has an address on it, which stands for 0.0.0.0 in its variables. The tests'
NATS server stands in for the image of NATS, and Debian's Postgres for that of Postgres.
"""

import json
import shlex
import shutil
import subprocess
from dataclasses import dataclass, field
from pathlib import Path

from laureld import Laureld
from support import DIST, REPOSITORY, VERSION, Case, quickstart, retried, run


@dataclass
class Container:
    name: str
    address: str
    variables: dict[str, str] = field(default_factory=dict)
    # By their paths in the container.
    mounts: dict[str, Path] = field(default_factory=dict)
    arguments: list[str] = field(default_factory=list)
    is_nats: bool = False
    process: "subprocess.Popen[bytes] | None" = None


class ImageCase(Case):
    def setUp(self) -> None:
        super().setUp()
        self.isolate()
        archive, self.root = self.volume("archive"), self.volume("root")
        run("tar", "-xf", DIST / f"laurel-{VERSION}-image.tar", "-C", archive)
        (manifest,) = json.loads((archive / "manifest.json").read_text())
        for layer in manifest["Layers"]:
            run("tar", "--numeric-owner", "-xf", archive / layer, "-C", self.root)
        self.image = json.loads((archive / manifest["Config"]).read_text())["config"]

    def volume(self, name: str, files: dict[str, str] | None = None) -> Path:
        folder = self.folder / name
        folder.mkdir(exist_ok=True)
        shutil.chown(folder, 65532, 65532)
        for file, text in (files or {}).items():
            (folder / file).write_text(text)
        return folder

    def resolve(self, name: str, address: str) -> None:
        with (self.root / "etc/hosts").open("a") as hosts:
            print(address, name, file=hosts)

    def confined(self, container: Container, command: list[str]) -> list[str]:
        root = str(self.root)
        steps = [["mount", "--bind", "--read-only", root, root]]
        for path, source in {"/proc": Path("/proc"), "/dev": Path("/dev"), **container.mounts}.items():
            Path(root + path).mkdir(parents=True, exist_ok=True)
            steps.append(["mount", "--bind", str(source), root + path])
        variables = self.image["Env"] + [f"{name}={value}" for name, value in container.variables.items()]
        variables = [each.replace("0.0.0.0", container.address) for each in variables]
        steps.append(["exec", "env", "-i", *variables, "/usr/sbin/chroot", f"--userspec={self.image['User']}", root, *command])
        return ["unshare", "--mount", "sh", "-ec", "\n".join(map(shlex.join, steps))]

    def launch(self, container: Container) -> None:
        if container.is_nats and not (self.root / "nats-server").exists():
            shutil.copy(REPOSITORY / ".build-nats/nats-server", self.root)
        command = self.confined(container, (["/nats-server"] if container.is_nats else self.image["Entrypoint"]) + container.arguments)
        if container.is_nats:
            container.process = self.start(container.name, *command)
        else:
            container.process = Laureld(Path.cwd(), program=command, log=self.folder / f"{container.name}.log").process
            self.addCleanup(self.stop, container.process)

    def end(self, container: Container) -> int:
        assert container.process
        return self.stop(container.process)

    def inside(self, container: Container, *command: str) -> str:
        return run(*self.confined(container, list(command)))

    def up(self, *containers: Container) -> None:
        """Starts all at once, and those again that end, until the nodes pass the image's health check."""

        def check() -> str:
            for each in containers:
                if not each.process or each.process.poll() is not None:
                    self.launch(each)
            return "".join(self.inside(each, *self.image["Healthcheck"]["Test"][1:]) for each in containers if not each.is_nats)

        try:
            retried(check)
        except AssertionError as error:
            error.add_note("\n".join(self.log(each.name)[-600:] for each in containers))
            raise

    def postgres(self, *options: str) -> None:
        programs, data = max(Path("/usr/lib/postgresql").glob("*/bin")), self.volume("postgres")
        shutil.chown(data, "postgres")
        run(programs / "initdb", "--no-sync", "--username=laurel", "--encoding=UTF8", data, user="postgres", cwd=data)
        self.start("postgres", programs / "postgres", "-F", "-D", data, "-k", data, *options, user="postgres", cwd=data)
        retried(lambda: run(programs / "createdb", "--host=127.0.0.1", "--username=laurel", "laurel"))
        self.resolve("postgres", "127.0.0.1")

    def shell(self, node: Container, script: str) -> str:
        script = script.replace("laurel-data", str(node.mounts["/var/lib/laurel"])).replace("127.0.0.1", node.address)
        setup = f'export PATH="$PWD/.build-package/tree/bin:$PATH" LAUREL_HTTP=http://{node.address}:8080\n'
        return run("bash", "-ec", setup + script, cwd=REPOSITORY)

    def quickstart(self, node: Container, *, only_last: bool = False) -> None:
        quickstart(lambda script: self.shell(node, script), only_last=only_last)

    def owners(self, node: Container, count: int) -> None:
        """Waits until the cluster is well, and at rest with so many nodes that own shards."""

        def check() -> str:
            status = json.loads(self.inside(node, "laurel", "cluster", "status", "--json"))
            assert sum(bool(each["owned"]) for each in status["nodes"]) == count and not status["moves"], status
            return ""

        retried(check)
