"""A real Prometheus with the files of deploy/, on a free port of 127.0.0.1."""

import json
import pathlib
import re
import subprocess
import urllib.parse
import urllib.request
from collections.abc import Callable
from typing import Any

from laureld import REPOSITORY
from ports import free_port

FILES = REPOSITORY / "deploy/prometheus"


def fetch(url: str | urllib.request.Request) -> str:
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url, timeout=30) as answer:
        return str(answer.read().decode())


class Prometheus:
    def __init__(self, directory: pathlib.Path, targets: list[str], change: Callable[[str], str] = str) -> None:
        """Looks each second. `change` gets the text of each file of rules."""
        settings = (FILES / "prometheus.yaml").read_text().replace('["127.0.0.1:9464"]', json.dumps(targets))
        (directory / "prometheus.yaml").write_text(re.sub(r"_interval: \w+", "_interval: 1s", settings))
        for name in ("rules.yaml", "alerts.yaml"):
            (directory / name).write_text(change((FILES / name).read_text()))
        self.address = f"127.0.0.1:{free_port()}"
        options = ["--config.file=prometheus.yaml", "--storage.tsdb.path=series", f"--web.listen-address={self.address}"]
        self.process = subprocess.Popen(["prometheus", "--log.level=error", *options], cwd=directory)

    def ask(self, query: str) -> list[dict[str, Any]]:
        """The series that have a number. None while it starts."""
        try:
            answer = json.loads(fetch(f"http://{self.address}/api/v1/query?query={urllib.parse.quote(query)}"))
        except OSError:
            return []
        return [series for series in answer["data"]["result"] if series["value"][1] != "NaN"]

    def close(self) -> None:
        self.process.kill()
        self.process.wait()
