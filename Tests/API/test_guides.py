"""The commands of the guides to contests print what the guides say."""

import os
import re
import subprocess

from laureld import PROGRAMS, REPOSITORY
from processes import run
from restartable import NodeTest

END = "-- end of a step --"


class Guides(NodeTest):
    def follow(self, guide: str, count: int, folder: str = "build") -> None:
        """All steps run in one shell, as a reader's do."""
        self.node.ask("DELETE", "/v1/leaderboards/harbour", key=self.node.live_key)  # Several guides create it.
        text = (REPOSITORY / f"docs/{folder}/{guide}.md").read_text().replace("127.0.0.1:8080", f"127.0.0.1:{self.node.port}")
        steps = re.findall(r"```sh\n(.*?)```\n+(?:```(?:text|json)\n(.*?)```)?", text, re.DOTALL)
        self.assertEqual(len(steps), count)
        script = "".join(f"{commands}echo '{END}'\n" for commands, _ in steps).replace("curl ", "curl --silent --show-error ")
        environment = {**os.environ, "PATH": f"{PROGRAMS}:{os.environ['PATH']}", "LAUREL_ADMIN": f"http://{self.node.admin}"}
        environment["LAUREL_HTTP"] = f"http://127.0.0.1:{self.node.port}"
        printed = run("bash", "-c", script, cwd=self.node.folder, env=environment, stdin=subprocess.DEVNULL).split(END)
        for (commands, expected), output in zip(steps, printed[:-1], strict=True):
            self.assertRegex(output.strip(), "^" + re.escape(expected.strip()).replace("…", '[^"]*') + "$", commands)

    def test_tournaments(self) -> None:
        self.follow("tournaments", 9)

    def test_logins(self) -> None:
        self.follow("logins", 2)

    def test_formats(self) -> None:
        self.follow("formats", 1)

    def test_names(self) -> None:
        self.follow("names", 4)

    def test_profiles(self) -> None:
        self.follow("profiles", 2)

    def test_friend_rankings(self) -> None:
        self.follow("friend-rankings", 1)

    def test_friends(self) -> None:
        self.follow("friends", 3)

    def test_circles(self) -> None:
        self.follow("circles", 1)

    def test_inbox(self) -> None:
        self.follow("inbox", 2)

    def test_run_tickets(self) -> None:
        self.follow("run-tickets", 2)

    def test_attachments(self) -> None:
        self.follow("attachments", 2)

    def test_guests(self) -> None:
        self.follow("guests", 5)

    def test_devices(self) -> None:
        self.follow("devices", 3, "run")

    def test_blocks(self) -> None:
        self.follow("blocks", 1, "run")

    def test_strikes(self) -> None:
        self.follow("strikes", 4, "run")

    def test_clear(self) -> None:
        self.follow("clear", 2, "run")

    def test_undelete(self) -> None:
        self.follow("undelete", 3, "run")

    def test_partial_restore(self) -> None:
        self.follow("partial-restore", 1, "operate")

    def test_clans(self) -> None:
        self.follow("clans", 6)

    def test_standings(self) -> None:
        self.follow("standings", 5)
