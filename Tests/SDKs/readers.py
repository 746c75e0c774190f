"""Finds the examples on the manual's pages, and runs their commands."""

import os
import re

from laureld import PROGRAMS, REPOSITORY
from processes import run
from stage import Stage


class Reader(Stage):
    def blocks(self, page: str, language: str) -> list[str]:
        text = (REPOSITORY / page).read_text().replace("http://127.0.0.1:8080", self.proxy.url)
        return re.findall(f"```{language}\n(.*?)```", text, re.DOTALL)

    def example(self, language: str, containing: str) -> str:
        (block,) = (block for block in self.blocks("docs/reference/sdks.md", language) if containing in block)
        return block

    def shell(self, commands: str) -> str:
        environment = {**os.environ, "PATH": f"{PROGRAMS}:{os.environ['PATH']}", "LAUREL_ADMIN": self.admin}
        return run("bash", "-ec", commands, env=environment, cwd=self.folder)

    def set_secret(self) -> None:
        self.environment["PLAYERS_SECRET"] = self.shell(self.example("sh", "PLAYERS_SECRET") + "echo $PLAYERS_SECRET").split()[-1]
        former = {"Authorization": f"Bearer {self.environment['LAUREL_TOKEN']}"}
        self.assertEqual(self.ask("GET", "/v1/leaderboards", None, former).get("status"), 401)
