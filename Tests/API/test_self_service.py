"""A studio signs up, runs a game and leaves, without the operator. It is given only the public dashboard's address."""

import contextlib
import json
import os
import sqlite3
import subprocess
import tempfile
import unittest
from collections.abc import Iterator
from pathlib import Path

from first_day.user import User
from fixtures.mailboxes import MailServer
from fixtures.pasting import paste
from laureld import PROGRAMS
from pages import launch
from playwright.sync_api import sync_playwright
from ports import free_port
from processes import run
from servers import Cluster, Standalone
from stage import SUM
from waiting import PATIENCE, eventually

STUDIO, GAME, SLUG = "Quillfeather Games", "Marzipan Rally", "quillfeather-cup"
OWNER, COLLEAGUE, INVITED = (f"{name}@example.com" for name in ("ottoline", "barnaby", "perpetua"))
NAMES = ("quillfeather", "marzipan", "ottoline", "barnaby", "perpetua")
PASSWORD = "lantern meadow kettle"


def tables(servers: Standalone) -> Iterator[tuple[str, str]]:
    """The name and rows of every table in every database."""
    for path in servers.folder.glob("data-*/**/*.sqlite"):
        with contextlib.closing(sqlite3.connect(f"file:{path}?mode=ro", uri=True, timeout=PATIENCE)) as database:
            database.text_factory = lambda data: data.decode(errors="replace")
            for (table,) in database.execute("SELECT name FROM sqlite_master WHERE type = 'table'").fetchall():
                yield f"{path.name} {table}", str(database.execute(f'SELECT * FROM "{table}"').fetchall())
    if isinstance(servers, Cluster):
        dump = run(servers.tools / "pg_dumpall", "--data-only", "-h", "127.0.0.1", "-p", str(servers.database), "-U", "postgres",
                   env=os.environ | {"PGOPTIONS": "-c bytea_output=escape"})
        yield from ((part.split()[0], part) for part in dump.split("\nCOPY "))


class SelfService(unittest.TestCase):
    def test_on_one_node(self) -> None:
        self.come_and_go(Standalone)

    def test_on_a_cluster(self) -> None:
        self.come_and_go(Cluster)

    def come_and_go(self, kind: type[Standalone]) -> None:
        self.open_service(kind)
        self.sign_up()
        self.play()
        self.make_authoritative()
        self.apply_definitions()
        self.download()
        self.assertEqual({name for _, name in self.traces()}, set(NAMES))
        self.delete_everything()
        self.end_undo_period()
        with contextlib.suppress(AssertionError):
            # Polls, to show that purging runs by itself.
            eventually(lambda: not self.traces(), costly=True)
        self.assertEqual(self.traces(), [])

    def end_undo_period(self) -> None:
        for settings in self.servers.extra_settings:
            settings["purge-after-seconds"] = 0
        self.servers.restart()

    def traces(self) -> list[tuple[str, str]]:
        return [(table, name) for table, rows in tables(self.servers) for name in NAMES if name in rows.lower()]

    def open_service(self, kind: type[Standalone]) -> None:
        folder, self.home = (Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-api-"))) for _ in range(2))
        self.mail, port = self.enterContext(MailServer()), free_port()
        self.url = f"http://127.0.0.1:{port}"
        self.servers = self.enterContext(contextlib.closing(kind(folder)))
        # In a cluster, the HTTP API is on a node without a dashboard.
        shared = {"sign-up": "open", "dashboard-url": self.url, "public-url": f"http://127.0.0.1:{self.servers.ports[-1]}"}
        self.servers.extra_settings = [self.mail.settings | shared for _ in range(kind.size)]
        self.servers.extra_settings[0]["dashboard"] = f"127.0.0.1:{port}"
        self.servers.open()
        browser = self.enterContext(launch(self.enterContext(sync_playwright())))
        self.page, self.game = browser.new_page(reduced_motion="reduce"), browser.new_page()
        self.user, self.colleague = User(self.page), User(browser.new_page(reduced_motion="reduce"))

    def laurel(self, *words: str, given: str = "", code: int = 0) -> str:
        result = subprocess.run([PROGRAMS / "laurel", *words], input=given, cwd=self.home, capture_output=True, text=True, check=False,
                                env={"HOME": str(self.home), "LAUREL_ADMIN": self.url}, timeout=PATIENCE)
        self.assertEqual(result.returncode, code, result.stderr)
        return result.stdout

    def join(self, user: User, email: str, subject: str) -> None:
        user.page.goto(self.mail.take(email, subject).link)
        user.fill("New password", PASSWORD)
        user.press("Create account")

    def sign_up(self) -> None:
        self.page.goto(self.url)
        self.user.follow("Create an account")
        self.user.fill("Studio name", STUDIO)
        self.user.fill("Email address", OWNER)
        self.user.press("Sign up")
        self.join(self.user, OWNER, "verify")
        self.user.fill("Game name", GAME)
        self.user.press("Create game")
        self.project = self.page.url.split("/")[4].split("?")[0]

    def play(self) -> None:
        self.user.follow("Weekly league")
        self.user.press("Create")
        self.first = paste(self.page, self.game)
        self.page.goto(f"{self.url}/p/{self.project}/start")
        with self.game.expect_request("**/v1/scores/update") as sent:
            self.second = paste(self.page, self.game)
        self.submission = sent.value
        self.assertEqual((self.second["rank"], self.second["score"]), (1, 2 * self.first["score"]))

    def make_authoritative(self) -> None:
        self.page.goto(f"{self.url}/p/{self.project}/protection")
        self.user.fill("Leaderboard IDs", "league")
        self.user.press("Save")
        self.user.read("Settings saved.")
        self.servers.catch_up("access")
        self.assertIn("Only the game's servers", self.game.request.fetch(self.submission).text())

    def apply_definitions(self) -> None:
        self.user.choose_from_menu("Members")
        self.page.get_by_role("link", name="New token").click()
        self.user.press("Create token")
        token, command = self.page.locator("pre.shown").all_inner_texts()
        self.assertIn(OWNER, self.laurel(*command.split()[1:], given=token))
        definitions = json.loads(self.laurel("boards", "export", "--project", self.project))
        definitions["leaderboards"].append({"id": "cup", **SUM})
        (self.home / "boards.json").write_text(json.dumps(definitions))
        self.laurel("boards", "apply", "boards.json", "--project", self.project)
        self.laurel("settings", "set", self.project, "public_boards=" + json.dumps([{"leaderboard": "cup", "slug": SLUG}]))
        for email in (COLLEAGUE, INVITED):
            self.user.fill("Email address", email)
            self.user.press("Invite")
        self.join(self.colleague, COLLEAGUE, "invit")
        self.colleague.read(GAME)

    def download(self) -> None:
        self.user.follow("Settings")
        with self.page.expect_download() as download:
            self.page.get_by_role("link", name="Download data").click()
        records = json.loads(download.value.path().read_text())
        entries = {(record["user"], record["score"]) for record in records if record["type"] == "entry"}
        self.assertEqual([score for _, score in entries], [self.second["score"]])
        self.assertEqual(([record["type"] for record in records].count("leaderboard"), records[-1]["type"]), (2, "end"))

    def delete_everything(self) -> None:
        self.user.follow("Delete game")
        self.user.fill("Type the game\u2019s name to confirm", GAME)
        self.user.press("Delete game")
        self.page.goto(f"{self.url}/account")
        self.user.follow("Studio settings")
        self.user.fill("Type the studio\u2019s name to confirm", STUDIO)
        self.user.press("Delete studio")
        self.laurel("projects", "list", code=1)
        # The owner deletes their account, and the colleague leaves theirs to the purge.
        self.user.follow("Your account")
        self.user.follow("Delete account")
        self.user.fill("Password", PASSWORD)
        self.user.press("Delete account")
        self.assertIn("/sign-in", self.page.url)
