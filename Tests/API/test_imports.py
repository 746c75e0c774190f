"""laurel import and laurel export, with files as people and other services save them."""

import csv
import gzip
import io
import json
import os
import random
import re
import subprocess
from datetime import datetime
from typing import Any

from fixtures.import_files import CLEAN, RECORDS, REFUSED, ROWS, SHEET, workbook
from laureld import PROGRAMS, REPOSITORY
from ports import free_port
from processes import Child, run
from stage import SUM, Stage
from waiting import PATIENCE, eventually

SAME: list[tuple[str | bytes, str]] = [
    (CLEAN, ""), (CLEAN.replace("\n", "\r"), ""), (gzip.compress(CLEAN.encode()), ""),
    *((CLEAN.replace("\n", "\r\n").encode(name), "") for name in ("utf-8-sig", "utf-16", "utf-16-be", "utf-32")),
    ('user,score,at\nZoë & Co,1234.5,2024-02-01 20:30:00\n007,1000,2024-03-25T01:00:00\n"a,b",-0.125,2024-01-02 01:05:00',
     "--time-zone Europe/Berlin"),
    (CLEAN.encode("cp1252"), "--encoding windows-1252"),
    ("sep=;\nBestenliste, März\n\nSpieler;Punkte;Datum;\nZoë & Co;1.234,5;01.02.2024 20:30;\n;;\n007;1.000;25.03.2024 01:00\n"
     "Spieler;Punkte;Datum\na,b;-0,125;2.1.2024 01:05", "--user spieler --score Punkte --at Datum --time-zone Europe/Berlin"),
    ("Rank\tPlayer ID\tHigh Score\tDate\n1\tZoë & Co\t1,234.50\t2/1/2024 7:30 PM\n2\t007\t1,000\t3/25/2024\n"
     "3\ta,b\t-.125\t1/2/2024 12:05 AM\n\tTotal\t2,234.375", "--skip-bad-rows"),
    ("user|score|at\nZoë & Co|1 234.5|Thu, 1 Feb 2024 21:30:00 +0200\n007|1e3|March 25th, 2024\na,b|-0.125|1704153900000", ""),
    (json.dumps(RECORDS, indent=2), ""), ("\n".join(map(json.dumps, RECORDS)), ""), (json.dumps({"next": None, "entries": RECORDS}), ""),
    (workbook([["Read me"]], SHEET), ""), (workbook(SHEET, SHEET[:4], epoch=datetime(1904, 1, 1)), "--sheet Sheet1"),
]


class Imports(Stage):
    def setUp(self) -> None:
        super().setUp()
        self.environment |= {"LAUREL_HTTP": self.proxy.url, "PATH": f"{PROGRAMS}:{os.environ['PATH']}"}
        self.environment |= {"LAUREL_ADMIN": self.admin, "LAUREL_TOKEN": "@laurel-data/operator.key"}

    def laurel(self, words: str, file: str | bytes | None = None, *, code: int = 0, **options: Any) -> str:
        if file is not None:
            (self.folder / "race.txt").write_bytes(file.encode() if isinstance(file, str) else file)
        done = subprocess.run(
            [PROGRAMS / "laurel", *words.split()], capture_output=True, text=True, cwd=self.folder, env=self.environment, check=False,
            timeout=PATIENCE, stdin=options.get("stdin", subprocess.DEVNULL))
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stderr if code else done.stdout

    def top(self, board: str = "race") -> Any:
        return self.ask("GET", f"/v1/leaderboards/{board}/top?limit=1000&metadata=true").get("entries")

    def test_every_way_to_save_a_file_gives_the_same_leaderboard(self) -> None:
        for file, words in SAME:
            with self.subTest(file[:60]):
                self.ask("DELETE", "/v1/leaderboards/race")
                self.laurel(f"import race.txt {words}", file)
                self.assertEqual([(row["user"], row["score"], row["updated_at"]) for row in self.top()], ROWS)

    def test_a_doubtful_file_gets_a_message_and_nothing_is_sent(self) -> None:
        for file, message in REFUSED:
            with self.subTest(message):
                self.assertIn(message, self.laurel("import race.txt", file, code=1))
        os.truncate(self.folder / "race.txt", 2**31 + 1)
        self.assertIn("2 GiB", self.laurel("import race.txt", code=1))
        self.assertIn("3 for race", self.laurel("import race.txt --dry-run", CLEAN))
        self.assertEqual({request.method for request in self.proxy.seen}, {"GET"})

    def test_the_last_row_of_a_long_file_decides_how_the_first_is_read(self) -> None:
        others = "".join(f"u{number};1\n" for number in range(1500))
        for first, last, read in [
            ("a;1.234", "z;1,5", '"scores":[1234]'), ("a;1;01/02/2026", "z;1;13/02/2026", '"at":"2026-02-01T'),
            ("a;59", "z;1:02.5", "1 for race"), ("a;1;;mage", "z;1;;set", "1501 for race"), ("Total;1600", "z;100", "1501 for race"),
        ]:
            with self.subTest(first):
                file = f"user;score;at;operator\n{first}\n{others}{last}"
                self.assertRegex(self.laurel("import race.txt --dry-run --skip-bad-rows", file), r"\W" + re.escape(read))

    def test_damaged_files_never_crash_it(self) -> None:
        chance = random.Random(1)
        for file, _ in SAME * 4:
            content = bytearray(file.encode() if isinstance(file, str) else file)
            for _ in range(3):
                content[chance.randrange(len(content))] = chance.choice(b'"{[,.-9:\0\xff')
            done = subprocess.run([PROGRAMS / "laurel", "import", "-", "--leaderboard=a", "--dry-run"], input=content, check=False,
                                  capture_output=True, env=self.environment, timeout=PATIENCE)
            self.assertIn(done.returncode, (0, 1), content)

    def test_on_a_terminal_it_asks_for_columns(self) -> None:
        keyboard, terminal = os.openpty()
        for end in (keyboard, terminal):
            self.addCleanup(os.close, end)
        os.write(keyboard, b"who\nwer\nwas\n")
        self.laurel("import race.txt --dimension land", "wer,was,Land\nann,3,NO\nbob,4,SE", stdin=terminal)
        self.assertIn('"user":"ann","score":3', self.laurel("export race --dimension land:NO --format ndjson").splitlines()[0])

    def test_rows_count_once_through_a_kill_lost_answers_and_a_repetition(self) -> None:
        self.create("race", SUM)
        (self.folder / "race.txt").write_text("user,score\n" + "".join(f"u{number % 1200},1\n" for number in range(12_000)))
        self.proxy.faults = ["pass", "pass", "delay"]
        with Child(PROGRAMS / "laurel", "import", "race.txt", cwd=self.folder, env=self.environment):
            eventually(lambda: not self.proxy.faults)
        self.assertIn("--add", self.laurel("import race.txt", code=4))
        self.proxy.faults = ["pass", "503", "pass", "pass", "lose"]
        self.laurel("import race.txt --add")
        self.assertIn("12000 were imported before", self.laurel("import race.txt --add"))
        quiet = self.laurel("export race")
        exported = csv.DictReader(io.StringIO(quiet))
        self.assertCountEqual([(row["user"], row["score"]) for row in exported], [(f"u{number}", "10") for number in range(1200)])

        climbers = iter(range(1199, 0, -1))
        self.proxy.answered = lambda: self.submit("race", f"u{next(climbers)}", 5) if "/top" in self.proxy.seen[-1].path else None
        self.assertTrue(self.laurel("export race") == quiet, "The export shows scores that came after its first page.")
        self.assertEqual(self.top()[0]["user"], "u1199")

    def test_rows_that_the_leaderboard_does_not_take(self) -> None:
        self.create("race", {"columns": [{"type": "integer", "max": 9}]})
        self.assertIn("whole numbers", self.laurel("import race.txt", CLEAN, code=4))
        self.assertIn("row 4: ", self.laurel("import race.txt", "user,score\na,1\n\nb,10", code=6))
        self.assertEqual(self.scores("race"), {"a": 1})

    def test_an_export_has_no_formulas_and_is_imported_as_it_was(self) -> None:
        self.create("race", {"columns": [{"name": "a", "type": "integer"}, {"name": "b"}]})
        for user in ["=1+1", "'=x", "'tis", "@a", "-1", "a;=b", ' "q" ', '"\u0301,=1', "名😀", "é", "e\u0301"]:
            score = {"leaderboard": "race", "user": user, "scores": [2**63 - 1, 1.234], "metadata": {"a": user}}
            self.assertIn("rank", self.ask("POST", "/v1/scores/update", score))
        for form in ("ndjson", "csv"):
            file = self.laurel(f"export race --format {form}")
            self.laurel(f"import race.txt --leaderboard {form}", file)
            self.assertEqual(self.top(form), self.top())
        self.assertEqual([cell for row in csv.reader(io.StringIO(file)) for cell in row if cell[0] in "=+-@"], [])

    def follow(self, guide: str, redis: int = 0) -> None:
        text = (REPOSITORY / f"docs/migrate/{guide}.md").read_text().replace("http://127.0.0.1:8080", self.proxy.url)
        text = re.sub(r"\b6379\b", str(redis), re.sub(r"\b6380\b", str(self.redis), text))
        steps = re.findall(r"```sh\n(.*?)```\n+(?:```text\n(.*?)```)?", text, re.DOTALL)
        self.assertTrue(any(expected for _, expected in steps))
        for commands, expected in steps:
            printed = run("bash", "-eo", "pipefail", "-c", commands, cwd=self.folder, env=self.environment, stdin=subprocess.DEVNULL)
            if expected:
                self.assertRegex(printed.lstrip("\ufeff"), "^" + re.escape(expected).replace("…", "[^,]*") + "$")

    def test_the_guides(self) -> None:
        (self.folder / "docs").symlink_to(REPOSITORY / "docs")
        for guide in ("import-export", "nakama", "playfab"):
            with self.subTest(guide):
                self.follow(guide)

    def test_answers_of_nakama_and_lootlocker(self) -> None:
        ann = {"leaderboard_id": "cup", "owner_id": "1", "username": "ann", "score": "9007199254740993", "metadata": '{"car":"red"}'}
        self.laurel("import race.txt", json.dumps({"owner_records": [ann], "records": [ann, {"leaderboard_id": "cup", "owner_id": "2"}]}))
        self.assertEqual([(row["scores"], row["metadata"]) for row in self.top("cup")],
                         [([2**53 + 1, 0], {"car": "red", "name": "ann"}), ([0, 0], None)])
        item = {"member_id": "42", "rank": 1, "score": 7, "player": {"id": 9, "name": "bob"}, "metadata": "fast"}
        self.laurel("import race.txt", json.dumps({"pagination": {"total": 1}, "items": [item]}))
        self.assertEqual([(row["user"], row["score"], row["metadata"]) for row in self.top()], [("42", 7, {"text": "fast", "name": "bob"})])

    def in_plain_set(self, members: str, *words: str) -> subprocess.CompletedProcess[str]:
        """Adds members to the sorted set `small`, and runs laurel."""
        run("redis-cli", "-p", str(self.redis), input=f"AUTH {self.key}\nZADD small {members}\n")
        return subprocess.run(
            [PROGRAMS / "laurel", *words], capture_output=True, text=True, cwd=self.folder, env=self.environment, check=True,
            timeout=PATIENCE, stdin=subprocess.DEVNULL)

    def test_a_plain_set_is_exported_in_either_order(self) -> None:
        members = " ".join(f"{number} m{number}" for number in range(1100))
        usual = self.in_plain_set(members, "export", "small")
        self.assertEqual(usual.stdout.splitlines()[1], "1,m0,0,,")
        self.assertIn("--order desc", usual.stderr)
        highest = self.in_plain_set(members, "export", "small", "--order", "desc")
        self.assertEqual(highest.stdout.splitlines()[1:], [f"{1100 - number},m{number},{number},," for number in reversed(range(1100))])
        self.assertEqual(highest.stderr, "")
        self.create("race")
        self.assertIn("order", self.laurel("export race --order asc", code=1))

    def test_an_import_into_a_plain_set_says_that_it_creates_no_leaderboard(self) -> None:
        (self.folder / "small.csv").write_text("user,score\nbob,90\n")
        self.assertIn("No leaderboard is created for small", self.in_plain_set("120 ann", "import", "small.csv").stderr)
        self.assertEqual(self.scores("small"), {"ann": 120, "bob": 90})
        self.assertEqual(self.in_plain_set("120 ann", "import", "small.csv", "--leaderboard", "race").stderr, "")

    def test_a_running_redis(self) -> None:
        port = free_port()
        self.enterContext(Child("redis-server", "--port", str(port), "--bind", "127.0.0.1", "--save", "", cwd=self.folder)).line("Ready")
        self.follow("redis", port)
        members = " ".join(f"{number} m{number}" for number in range(3000))
        run("redis-cli", "-p", str(port), "-n", "2", input=f'ZADD big {members} 0.1 "caf\\xe9"\nSET text a\nCONFIG SET requirepass word\n')
        self.assertIn("REDISCLI_AUTH", self.laurel(f"import redis://127.0.0.1:{port}/2", code=1))
        self.environment["REDISCLI_AUTH"] = "word"
        self.laurel(f"import redis://127.0.0.1:{port}/2")
        self.assertEqual(self.scores("big"), {f"m{number}": number for number in range(3000)} | {"caf\x1ae9": 0.1})
