"""A recording: the folder that has what one version answered, and what it left behind."""

import json
import tarfile
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from golden import steps
from golden.asked.requests import BEGIN, DAY, score, submit
from golden.steps import Step


@dataclass(frozen=True)
class Chapter:
    """What is played to one running node: a conversation, then questions about everything."""

    name: str
    begin: float


FIRST_DAY = Chapter("first-day", BEGIN)
NEXT_DAY = Chapter("next-day", BEGIN + 25 / 24 * DAY)
LAST_DAY = Chapter("last-day", BEGIN + 50 / 24 * DAY)
CHAPTERS = (FIRST_DAY, NEXT_DAY, LAST_DAY)

SPANS = {f"on the {day.name}": (day.begin - 60, day.begin + 3600) for day in CHAPTERS} | {
    "when the old key ends": (BEGIN + 7200 - 60, BEGIN + 10_800),
    "when a webhook is retried": (BEGIN + 72_000 - 60, BEGIN + 82_800),
    "when it is retried again": (NEXT_DAY.begin + 72_000 - 60, NEXT_DAY.begin + 82_800),
    "when the old secret ends": (BEGIN + DAY - 60, BEGIN + DAY + 3500),
    "when an idle session ends": (BEGIN + 3 * DAY - 60, BEGIN + 3 * DAY + 3600),
    "when invitations and deleted data expire": (BEGIN + 7 * DAY - 60, BEGIN + 7 * DAY + 3600),
}
"""When a node may do what a recording asks of it. Clocks of nodes are set to the second."""

KILLED = "killed"
"""The data directory behind the first day, after a crash: nothing but the log has the scores."""
STOPPED = "stopped"
"""The data directory behind the next day, after a stop in order: with checkpoints."""
BACKUP = "backup"
"""A backup that was taken at the end of the next day."""
CONTINUOUS = "continuous"
"""The continuous backup of the first two days: one timeline across the crash, with a base at the beginning of each day."""
ENCRYPTED = "encrypted"
"""An encrypted continuous backup: a base of the stopped node, and a segment with the score `SHIPPED`."""
BACKUP_KEY = "the key of the golden recordings' encrypted backups"
SHIPPED = submit(score("laps", "shipped", 42), title="a score in a segment", key="game-key")


@dataclass
class Recording:
    folder: Path

    @property
    def chapters(self) -> tuple[Chapter, ...]:
        """The first release had no history, so it has no last day."""
        return CHAPTERS[:2] if self.folder.name == "35daabc" else CHAPTERS

    @property
    def has_continuous_backups(self) -> bool:
        return self.folder.name not in ("35daabc", "a418e0b5")

    def write(self, chapter: Chapter, played: list[Step]) -> None:
        steps.write(self.folder / f"{chapter.name}.jsonl", played)

    def read(self, chapter: Chapter) -> list[Step]:
        """Correction: releases up to a418e0b5 had one Redis database, so their first invalid number was 1. It is now 16."""
        return [step | {"redis": ["SELECT", "16"]} if step.get("redis") == ["SELECT", "1"] and "error" in step["answer"] else step
                for step in steps.read(self.folder / f"{chapter.name}.jsonl")]

    def questions(self, chapter: Chapter) -> list[Step]:
        """Those that change nothing, and say everything."""
        return [step for step in self.read(chapter) if step.get("state")]

    @property
    def names(self) -> dict[str, str]:
        """What later requests take from earlier answers, such as keys."""
        found: dict[str, str] = json.loads((self.folder / "names.json").read_text())
        return found

    @names.setter
    def names(self, names: dict[str, str]) -> None:
        (self.folder / "names.json").write_text(json.dumps(names, indent=4, sort_keys=True) + "\n")

    def pack(self, name: str, source: Path) -> None:
        """Zeros that a log has in store take next to nothing."""

        def plain(entry: tarfile.TarInfo) -> tarfile.TarInfo | None:
            entry.uid = entry.gid = 0
            entry.uname = entry.gname = ""
            # RocksDB's diary.
            return None if Path(entry.name).name.startswith("LOG") else entry

        with tarfile.open(self.folder / f"{name}.tar.xz", "w:xz", preset=9) as archive:
            archive.add(source, arcname=name, filter=plain)

    def unpack(self, name: str, target: Path) -> Path:
        """The path of what was packed under this name."""
        options: dict[str, Any] = {"filter": "data"} if hasattr(tarfile, "data_filter") else {}
        with tarfile.open(self.folder / f"{name}.tar.xz") as archive:
            archive.extractall(target, **options)
        return target / name
