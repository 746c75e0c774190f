#!/usr/bin/env python3
"""Compares a version of Laurel with what an older one stored and answered.

    check.py kept LAURELD LAUREL RECORDING      opens the old data, asks, writes on, verifies; restores the old backups and adds to them
    check.py replay LAURELD LAUREL RECORDING    plays the old conversation to a new node

Prints every answer that differs, but for those that corrections.json has with a reason, and fails if there is one.
"""

import argparse
import shutil
import tempfile
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from pathlib import Path

from golden.asked.requests import http, submit
from golden.compare import Corrections, Difference, Times, differences
from golden.node import PATIENCE, SHARDS, DatedNode, Programs
from golden.recording import BACKUP, BACKUP_KEY, CONTINUOUS, ENCRYPTED, FIRST_DAY, KILLED, LAST_DAY, NEXT_DAY, SPANS, STOPPED, Recording
from golden.steps import Player, Step
from waiting import eventually

HOUR = 3600.0
CHANGED = ("tie-last", "all leaderboards", "projects/default/limits")
"""What titles of questions have whose answers another score changes."""
CHANGED_BY_SHIPPED = ("what game-key opens", "what new-key opens", "projects/race/limits")
ORIGINAL = "original"
"""The folder with a copy of the old data that no node opens."""
SECRETS = ("pepper", "admin.key", "operator.key")
WRITE = submit({"leaderboard": "tie-last", "user": "new", "score": 1000}, title="a new score")
READ = http("GET /v1/leaderboards/tie-last/rank/new", "its rank")
READ_SHIPPED = http("GET /v1/leaderboards/laps/rank/shipped", "the score in a segment", key="game-key")


class Comparison:
    def __init__(self, programs: Programs, recording: Recording, folder: Path) -> None:
        self.programs = programs
        self.recording = recording
        self.folder = folder
        self.found: list[Difference] = []

    def play(self, node: DatedNode, steps: list[Step], names: dict[str, str], spans: Times | None = None) -> dict[str, str]:
        """Asks a node, and keeps where it answers otherwise."""
        player = Player(node, names)
        for old, new in zip(steps, player.play(steps), strict=True):
            self.found.extend(differences(old, new, spans))
        return player.names

    def kept(self) -> None:
        """In two threads, because a node that has just started mostly waits for its history."""
        self.recording.unpack(STOPPED, self.folder / ORIGINAL)
        with ThreadPoolExecutor(1) as pool:
            continuous = pool.submit(self.continuous_backups)
            self.after_crash()
            self.after_stop()
            self.restored()
            self.continue_backup()
            if LAST_DAY in self.recording.chapters:
                self.continue_history()
            continuous.result()

    def continuous_backups(self) -> None:
        if self.recording.has_continuous_backups:
            self.restore_continuous()
            self.continue_timeline()
            self.restore_encrypted()

    def restore(self, backup: Path, name: str, *options: str, secrets: Iterable[str] = SECRETS, **environment: str) -> Path:
        """Returns a new data directory, with these files of the old node."""
        data = self.folder / name
        command: list[str | Path] = [self.programs.laurel, "restore", backup, "--to-directory", data, *options]
        self.programs.run(command, NEXT_DAY.begin + 2 * HOUR, **environment)
        for secret in secrets:
            shutil.copy(self.folder / ORIGINAL / STOPPED / secret, data / secret)
        return data

    def after_crash(self) -> None:
        """Everything is made of the log, and the next day goes on as it did."""
        data = self.recording.unpack(KILLED, self.folder)
        names = self.recording.names
        with DatedNode(self.programs, data, FIRST_DAY.begin + HOUR / 2) as node:
            self.play(node, self.recording.questions(FIRST_DAY), names)
            node.stop()
        with DatedNode(self.programs, data, NEXT_DAY.begin) as node:
            self.play(node, self.recording.read(NEXT_DAY), names, SPANS)
        self.programs.verify(data, NEXT_DAY.begin + HOUR)

    def after_stop(self) -> None:
        """Everything is made of checkpoints. What is written now is there after a restart, beside what was there."""
        data = self.recording.unpack(STOPPED, self.folder)
        self.programs.verify(data, NEXT_DAY.begin + HOUR)
        self.ask_and_go_on(data, self.recording.questions(NEXT_DAY))

    def restored(self) -> None:
        backup = self.recording.unpack(BACKUP, self.folder)
        self.programs.run([self.programs.laurel, "backup", "verify", backup], NEXT_DAY.begin + HOUR)
        data = self.restore(backup, "restored")
        # The history joined manual backups in the same release.
        has_history = self.recording.has_continuous_backups
        self.ask_and_go_on(data, [step for step in self.recording.questions(NEXT_DAY) if has_history or not step.get("history")])

    def continue_backup(self) -> None:
        """The old backup takes what its node has written since, and then restores both."""
        backup, now = self.folder / BACKUP, NEXT_DAY.begin + 2 * HOUR
        self.programs.run([self.programs.laurel, "backup", backup, "--data-dir", self.folder / STOPPED], now, LAUREL_SHARDS=str(SHARDS))
        with DatedNode(self.programs, self.restore(backup, "continued"), now) as node:
            expect(Player(node).play([READ]), {"score": 1000, "rank": 1})

    def restore_continuous(self) -> None:
        """The end of the first day, which is in segments alone."""
        archive, now = self.recording.unpack(CONTINUOUS, self.folder), FIRST_DAY.begin + HOUR / 2
        data = self.restore(archive, "first-day", "--at", datetime.fromtimestamp(now, UTC).isoformat())
        with DatedNode(self.programs, data, now) as node:
            self.play(node, self.recording.questions(FIRST_DAY), self.recording.names)

    def continue_timeline(self) -> None:
        """The upgraded node adds a segment to the old timeline, which then restores what both versions have written."""
        archive, now = self.folder / CONTINUOUS, NEXT_DAY.begin + HOUR / 2
        data = self.recording.unpack(STOPPED, self.folder / "upgraded")
        recorded = set(archive.rglob("*"))
        with DatedNode(self.programs, data, now, [f"backup={archive}"]) as node:
            expect(Player(node).play([WRITE]), {"accepted": True, "rank": 1})
            # A node ships the rest when it stops, but only if it has opened the backup by then.
            eventually(lambda: set(archive.rglob("*")) - recorded, "the node ships", seconds=PATIENCE)
            node.stop()
        self.programs.run([self.programs.laurel, "backup", "verify", archive], now + 60)
        with DatedNode(self.programs, self.restore(archive, "latest", "--timeline", "1"), now + 60) as node:
            expect(Player(node).play([READ]), {"score": 1000, "rank": 1})
            self.play(node, unchanged(self.recording.questions(NEXT_DAY)), self.recording.names)

    def restore_encrypted(self) -> None:
        """The backup brings its own pepper."""
        archive, names = self.recording.unpack(ENCRYPTED, self.folder), self.recording.names
        data = self.restore(archive, "decrypted", secrets=["admin.key", "operator.key"], LAUREL_BACKUP_KEY=BACKUP_KEY)
        with DatedNode(self.programs, data, NEXT_DAY.begin + HOUR / 2) as node:
            expect(Player(node, names).play([READ_SHIPPED]), {"score": 42})
            self.play(node, unchanged(self.recording.questions(NEXT_DAY), CHANGED_BY_SHIPPED), names)

    def continue_history(self) -> None:
        """Waiting webhooks arrive with their old ids, and old cursors, rules, reviews and replays still work."""
        data, steps = self.recording.unpack(STOPPED, self.folder / LAST_DAY.name), self.recording.read(LAST_DAY)
        with DatedNode(self.programs, data, LAST_DAY.begin) as node:
            for old, new in zip(steps, Player(node, self.recording.names).play(steps), strict=True):
                self.found.extend(differences(old, new, None if old.get("state") else SPANS))

    def ask_and_go_on(self, data: Path, questions: list[Step]) -> None:
        names = self.recording.names
        with DatedNode(self.programs, data, NEXT_DAY.begin + HOUR / 2) as node:
            self.play(node, questions, names)
            expect(Player(node).play([WRITE]), {"accepted": True, "rank": 1})
            node.stop()
        with DatedNode(self.programs, data, NEXT_DAY.begin + HOUR) as node:
            expect(Player(node).play([READ]), {"score": 1000, "rank": 1})
            self.play(node, unchanged(questions), names)
            node.stop()
        self.programs.verify(data, NEXT_DAY.begin + 2 * HOUR)

    def replay(self) -> None:
        data = self.folder / "data"
        names: dict[str, str] = {}
        for chapter in self.recording.chapters:
            with DatedNode(self.programs, data, chapter.begin) as node:
                names = self.play(node, self.recording.read(chapter), names, SPANS)


def unchanged(questions: list[Step], changed: Iterable[str] = CHANGED) -> list[Step]:
    return [step for step in questions if not any(part in step["title"] for part in changed)]


def expect(played: Iterable[Step], fields: dict[str, object]) -> None:
    for step in played:
        body = step["answer"].get("json", {})
        if {name: body.get(name) for name in fields} != fields:
            raise RuntimeError(f"{step['title']}: {step['answer']}")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("what", choices=["kept", "replay"])
    parser.add_argument("laureld", type=Path)
    parser.add_argument("laurel", type=Path)
    parser.add_argument("recording", type=Path)
    options = parser.parse_args()
    corrections = Corrections(Path(__file__).parent / "corrections.json", options.recording.name)
    with tempfile.TemporaryDirectory(prefix="laurel-golden-") as folder:
        comparison = Comparison(Programs(options.laureld, options.laurel), Recording(options.recording), Path(folder))
        if options.what == "kept":
            comparison.kept()
        else:
            comparison.replay()
    wrong = [difference for difference in comparison.found if not corrections.cover(difference)]
    for difference in wrong:
        print(difference)
    print(f"{len(wrong)} answers differ.")
    # A replay asks everything, so it needs every correction.
    unused = corrections.unused() if options.what == "replay" else []
    for reason in unused:
        print(f"No answer needs the correction '{reason}'.")
    return 1 if wrong else 0


if __name__ == "__main__":
    raise SystemExit(main())
