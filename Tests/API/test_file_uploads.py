"""Importing files in the dashboard."""

import gzip
import io
import json
import zipfile

from fixtures.display import HOME, LAP
from fixtures.import_files import CLEAN, RECORDS, REFUSED, ROWS, SHEET, workbook
from fixtures.uploads import UploadTest
from html_forms import link

FOREIGN = "Spieler;Punkte;Datum\nZoë;1.234;01/02/2024 12:00".encode("cp1252")


def repacked(parts: dict[str, str]) -> bytes:
    """A workbook with some of its files replaced."""
    result = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(workbook())) as source, zipfile.ZipFile(result, "w", zipfile.ZIP_DEFLATED) as target:
        for name, content in ({name: source.read(name).decode() for name in source.namelist()} | parts).items():
            target.writestr(name, content)
    return result.getvalue()


class Uploads(UploadTest):
    def test_every_format_is_previewed_and_then_imported(self) -> None:
        files: list[str | bytes] = [CLEAN, CLEAN.encode("utf-16"), gzip.compress(CLEAN.encode()), json.dumps(RECORDS), workbook(SHEET)]
        for number, file in enumerate(files):
            self.create(f"race{number}")
            self.assertRegex(self.send({"file": file}), "(?s)3 scores can be imported.*Zoë & Co2024-02-01 19:30")
            self.assertEqual(self.top(), [])
            self.assertIn("3 scores imported", self.confirm())
            self.assertEqual(self.top(), [(user, score) for user, score, _ in ROWS])
        self.assertEqual(json.dumps(self.do("GET", "/admin/v1/audit")).count("leaderboard.import"), 5)

    def test_the_preview_asks_about_each_doubt_and_keeps_the_answers(self) -> None:
        self.create()
        self.assertIn("Choose its encoding", self.send({"file": FOREIGN}))
        for options, words in (
            ({"encoding": "windows-1252"}, "Choose the player column"), ({"player": "Spieler"}, "Choose the score column"),
            ({"score-0": "Punkte", "time": "Datum"}, "Choose the decimal mark"), ({"decimal": "point"}, "Choose the date order"),
            ({"dates": "day-first", "zone": "Oslo"}, "Enter a time zone"), ({"zone": "Europe/Oslo"}, "2024-02-01 11:00"),
        ):
            self.assertIn(words, self.adjust(options))
        self.assertIn("The preview has changed", self.confirm(decimal="comma"))
        self.assertEqual(self.top(), [])
        self.confirm()
        self.assertEqual(self.top(), [("Zoë", 1234)])

    def test_no_message_names_a_flag_of_the_command(self) -> None:
        self.create()
        for file, _ in REFUSED:
            self.assertNotIn("--", self.send({"file": file}))
            self.assertIn(self.response.status, (200, 422))
        self.assertIn("several leaderboards", self.send({"file": "leaderboard,user,score\nother,a,1\nrace,b,2"}))
        self.assertIn("takes plain numbers", self.send({"file": "user,score\na,1:23.456"}))
        self.assertIn("no dimension 'car'", self.send({"file": "user,score,dimensions.car\na,1,red"}))

    def test_every_row_is_accounted_for(self) -> None:
        self.create(columns=[{"type": "integer", "max": 100}], dimensions=["car"])
        words = self.load(f"user,score,at,Car\n<b>,9,,red\n<b>,5\nc,<i>\nd,101\ne,1.5\nf,1,2099-01-01\ng,1,,{'x' * 300}")
        for expected in ("7 rows", "Imported 1", "all-time score 1", "Left out 5", "row 4: '<i>'",
                         "row 5: The score is outside", "row 6: The leaderboard takes whole", "row 7: Its time", "row 8: The car"):
            self.assertIn(expected, words)
        self.assertEqual(self.top("dimension=car:red"), [("<b>", 9)])

    def test_a_tournament_takes_old_rows_only_without_their_times(self) -> None:
        self.create(windows=[{"name": "weekly", "every": "week"}], tournament={"capacity": 2})
        self.assertRegex(self.send({"file": CLEAN}), "3 rows will be left out.*outside the running tournament")
        self.adjust({"time": "none"})
        self.assertRegex(self.confirm(), "(?s)Imported 2Refused 1.*row 4: The tournament is full")

    def test_a_file_counts_once_where_scores_add_up(self) -> None:
        self.create(columns=[{"operator": "sum"}])
        file = "user,score\n" + "ann,1\n" * 5001
        self.assertIn("5,001 scores imported", self.load(file))
        self.assertIn("are added to the players", self.send({"file": file}))
        self.assertIn("already imported) 5,001", self.confirm())
        self.assertEqual(self.top(), [("ann", 5001)])

    def test_the_projects_settings_and_standing_apply(self) -> None:
        self.create(columns=[{"name": "lap", "format": "duration_s"}])
        self.do("PATCH", "/admin/v1/projects/default/settings", {"filter": {"mode": "block"}, "names": {"from_metadata": True}})
        self.assertIn("request filter blocks it", self.load("user,lap,name\n7,1:23.5,Ann\n<script>x</script>,1:00"))
        self.assertEqual((self.top(), self.do("GET", "/v1/players/7")["name"]), ([("7", 83.5)], "Ann"))
        self.do("POST", "/admin/v1/tenants/default/suspend")
        self.assertIn("suspended, so it takes no scores", self.load("user,lap\n8,1"))

    def test_limits(self) -> None:
        self.create()
        sheet = "xl/worksheets/sheet1.xml"
        for file, words in (
            ("x" * (2**21 + 1), "larger than 2 MiB"), ("x" * 2**22, "larger than 2 MiB"),
            ("user,score\n" + "a,1\n" * 50_001, "50,000 rows"),
            ("user,score" + ",x" * 199, "200 columns"), ("user,score\na," + "1" * 4097, "4 KiB"),
            (gzip.compress(b"x" * 2**22), "once unpacked"), (repacked({sheet: " " * 2**25}), "once unpacked"),
            (json.dumps({"x" * 100_000: dict.fromkeys(range(1000), 1)}), "once unpacked"),
            (repacked({"xl/sharedStrings.xml": f"<si><t>{'x' * 100_000}</t></si>", sheet: "<row>" + '<c t="s"><v>0</v></c>' * 1000}),
             "once unpacked"),
        ):
            self.assertIn(words, self.send({"file": file}))
        self.assertIn("incomplete", self.send({"file": CLEAN}, end=b""))

    def test_a_downloaded_ranking_returns_by_all_three_routes(self) -> None:
        for board in ("harbour", "bulk", "command", "form"):
            self.create(board, columns=[LAP])
        self.submit("=ann", 83456, at="2024-02-02T00:00:00Z")
        self.submit("bob", 83456, at="2024-02-01T00:00:00Z")
        file = self.browse(link(f"{HOME}/leaderboards/harbour/table.csv"))
        self.load(file)
        self.laurel("import", "-", "--leaderboard", "command", text=file)
        client = self.connect()
        client.request("POST", "/v1/scores/bulk?leaderboard=bulk", file.encode(), {"X-Api-Key": self.key, "Content-Type": "text/csv"})
        self.assertEqual(json.load(client.getresponse())["accepted"], 2)
        for board in ("bulk", "command", "form"):
            self.assertEqual(self.browse(link(f"{HOME}/leaderboards/{board}/table.csv")), file, board)
