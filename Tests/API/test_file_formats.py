"""From bytes to cells: layouts of JSON, workbooks, quotes, and the limits of docs/reference/file-formats.md."""

import csv
import gzip
import io
import json
import random
import struct
import subprocess
import zipfile
from datetime import datetime, timedelta
from typing import Any
from unittest import mock

import openpyxl
from laureld import PROGRAMS
from stage import Stage
from waiting import PATIENCE

ANN, BOB = {"name": "ann", "score": 9}, {"name": "bob", "score": 5}
BOTH = {"ann": 9, "bob": 5}
MIB = 2**20


def row(*texts: str) -> str:
    return "<row>" + "".join(f'<c t="inlineStr"><is><t>{text}</t></is></c>' for text in texts) + "</row>"


def archive(rows: str, prolog: str = "", method: int = zipfile.ZIP_DEFLATED) -> bytes:
    """A minimal workbook, with its parts outside xl/."""
    file = io.BytesIO()
    link = '<Relationships><Relationship Id="a" Type="types/{}" Target="{}"/></Relationships>'
    with zipfile.ZipFile(file, "w", method) as parts:
        parts.writestr("_rels/.rels", link.format("officeDocument", "/book/main.xml"))
        parts.writestr("book/_rels/main.xml.rels", link.format("worksheet", "../Sheet.xml"))
        parts.writestr("book/main.xml", '<x:workbook xmlns:x="x" xmlns:r="r"><x:sheet name="A" r:id="a"/></x:workbook>')
        parts.writestr("sheet.xml", f"{prolog}<sheetData>{row(' user ', 'score')}{rows}</sheetData>")
    return file.getvalue()


def declaring(size: int) -> bytes:
    """A workbook whose directory gives its sheet this size."""
    file = bytearray(archive(row("ann", "9")))
    struct.pack_into("<I", file, file.rindex(b"PK\1\2") + 24, size)
    return bytes(file)


def formatted(user: object, score: object, **formats: str) -> bytes:
    """A workbook with one score, and another on a hidden sheet."""
    book, file = openpyxl.Workbook(), io.BytesIO()
    book.create_sheet("Old").sheet_state = "hidden"
    for sheet, cells in zip(book.worksheets, ([user, score], ["old", 1])):
        sheet.append(["user", "score"])
        sheet.append(cells)
    for cell, code in formats.items():
        book.worksheets[0][cell].number_format = code
    book.save(file)
    return file.getvalue()


class FileFormats(Stage):
    def load(self, file: Any, *words: str, piped: bool = False) -> subprocess.CompletedProcess[bytes]:
        """Imports with 1 GB of address space, and leaves the peak of resident memory, in KiB, in the file `peak`."""
        content = file if isinstance(file, bytes) else (file if isinstance(file, str) else json.dumps(file)).encode()
        (self.folder / "file").write_bytes(content)
        return subprocess.run(
            ["time", "-qf%M", "-opeak", "prlimit", "--as=1000000000", PROGRAMS / "laurel", "import", "-" if piped else "file",
             "--leaderboard=race", *words],
            input=content if piped else b"", capture_output=True, cwd=self.folder, timeout=PATIENCE, check=False,
            env=self.environment | {"LAUREL_HTTP": self.proxy.url, "MALLOC_ARENA_MAX": "2"})

    def reads(self, file: Any, scores: dict[str, Any], *words: str, piped: bool = False) -> None:
        with self.subTest(repr(file)[:80], scores=list(scores.items())[:2]):
            self.ask("DELETE", "/v1/leaderboards/race")
            done = self.load(file, *words, piped=piped)
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertEqual(self.scores("race"), scores)

    def refuses(self, file: Any, message: str) -> None:
        with self.subTest(message):
            done = self.load(file)
            self.assertEqual(done.returncode, 1, done.stderr)
            self.assertIn(message, done.stderr.decode())

    def test_json_rows_are_found_wherever_they_are(self) -> None:
        self.reads([ANN | {"items": []}, BOB | {"members": [{"name": "cid", "score": 1}]}], BOTH)
        self.reads({"items": [{"id": 1}], "cup": {"standings": [ANN, BOB]}}, BOTH)
        self.reads({"version": 1, "players": {"ann": {"score": 9}, "bob": {"score": 5}}}, BOTH)
        self.reads({"u1": ANN, "u2": BOB}, {"u1": 9, "u2": 5})
        self.reads({"u1": {"user": "ann", "score": 9}}, {"u1": 9}, "--user=key")
        self.reads([{"data": ANN}, {"data": BOB}], BOTH)
        self.reads(ANN | {"metadata": {"rivals": [BOB]}}, {"ann": 9})
        self.reads([{"owner_id": "ann", "points": 50}], {"ann": 50})
        self.refuses({"entries": [ANN], "juniors": [BOB]}, "--sheet which has the scores: 'entries', 'juniors'")
        self.reads({"entries": [ANN], "juniors": [BOB]}, {"bob": 5}, "--sheet=juniors")
        self.refuses(ANN | {"members": [BOB]}, "'.', 'members'")
        self.refuses([{"entries": [ANN]}, {"error": "busy"}], "without entries")
        self.refuses([{"name": "ann", "stats": {"score": 5}}], "--score")
        self.refuses('{"user":"ann","score":1,"score":2}', "given twice")
        self.refuses(json.dumps([ANN, BOB])[:-1], "']' is missing")

    def test_a_cell_is_read_by_its_format(self) -> None:
        self.reads(formatted(42, 83.456 / 86400, A2="00000", B2="mm:ss.000"), {"00042": 83456})
        self.reads(formatted("ann", timedelta(hours=25)), {"ann": 90_000_000})
        self.reads(formatted("ann", 1.25, B2='[Red]0.0" days"'), {"ann": 1.25})
        self.reads(formatted("ann", 9), {"old": 1}, "--sheet=Old")
        self.refuses(formatted("ann", datetime(2024, 5, 12)), "2024-05-12")
        self.refuses(formatted("#N/A", 5), "#N/A")

    def test_unusual_and_damaged_workbooks(self) -> None:
        rows = row("<![CDATA[ann]]>", "9", "a note") + row("&#98;_x006F_b", "5")
        with mock.patch("zipfile.ZIP64_LIMIT", 1):
            self.reads(archive(rows), BOTH)
        self.reads(gzip.compress(archive(rows)), BOTH, piped=True)
        self.refuses(archive(rows, method=zipfile.ZIP_STORED).replace(b">9<", b">8<"), "damaged")
        self.refuses(archive(row("&a;", "9"), '<!DOCTYPE a [<!ENTITY a "ann">]>'), "damaged")
        self.refuses(declaring(20), "damaged")

    def test_quotes_and_titles(self) -> None:
        self.reads('[EU] Cup\nuser\tscore\n"Ace" de la Cruz\t9\na, "b\t5', {'"Ace" de la Cruz': 9, 'a, "b': 5})
        self.refuses('user\tscore\tclub\na\t1\tOwls\nb\t2\t"\nc\t3\tBats\nd\t4\t"', "Row 3 has a quote")

    def test_characters_and_rows_span_chunks(self) -> None:
        chance, table = random.Random(58), io.StringIO()
        scores = {f"名😀é{number}": number for number in range(200)}
        records = [{"user": user, "score": score, "note": '😀é"\n名' * chance.randrange(1200)} for user, score in scores.items()]
        csv.writer(table).writerows([records[0].keys(), *(record.values() for record in records)])
        self.reads(gzip.compress(table.getvalue().encode("utf-16"), 1), scores)
        self.reads(json.dumps({"page": {"rows": records}}, ensure_ascii=False), scores)
        self.refuses(table.getvalue().encode() + b"\xf0\x9f", f"Line {len(table.getvalue().splitlines()) + 1} isn't UTF-8")

    def test_memory_does_not_grow_with_the_file(self) -> None:
        peaks = []
        for count in (100, 400):
            self.reads({"rows": [ANN | {"note": "x" * 100_000}] * count}, {"ann": 9}, piped=True)
            peaks.append(int((self.folder / "peak").read_text()))
        self.assertLess(peaks[1] - peaks[0], 15_000)

    def test_limits(self) -> None:
        self.refuses(gzip.compress(b"user,score\n") + gzip.compress(b"a,1\n" * MIB) * 600, "200 times")
        member = gzip.compress(b"a,1\n" * 2 * MIB + random.Random(58).randbytes(45_000))
        self.refuses(member * 256, "2 GiB once unpacked")
        self.refuses(declaring(1200 * MIB), "200 times")
        self.refuses(declaring(2049 * MIB), "2048 MiB")
        self.refuses("a," * MIB, "Row 1 has more than 1 MiB")
        self.refuses("a," * 16_384, "16,384 cells")
        self.refuses([ANN, BOB | {"note": "x" * MIB}], "more than 1 MiB")
        self.refuses([ANN | {str(number): 1 for number in range(999)}], "1000 different members")
        self.refuses("[" * 100_000, "32 deep")
        self.refuses(archive(row("x" * (MIB + 1))), "more than 1 MiB")
        self.refuses(archive("<a>" * 64 + "</a>" * 64), "damaged")
        self.refuses(archive(f'<row a="{"x" * 3 * MIB}"/>'), "damaged")
