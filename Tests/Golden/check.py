#!/usr/bin/env python3
"""Compares a version of Laurel with what an older one stored and answered.

    check.py kept LAURELD LAUREL RECORDING      opens the old data, asks, writes on, verifies; restores the old backup and adds to it
    check.py replay LAURELD LAUREL RECORDING    plays the old conversation to a new node

Prints every answer that differs, but for those that corrections.json has with a reason, and fails if there is one.
"""

import argparse
import shutil
import tempfile
from collections.abc import Iterable
from pathlib import Path

from golden.asked.requests import http, submit
from golden.compare import Corrections, Difference, Times, differences
from golden.node import SHARDS, Node, Programs
from golden.recording import BACKUP, FIRST_DAY, KILLED, LAST_DAY, NEXT_DAY, SPANS, STOPPED, Recording
from golden.steps import Player, Step

HOUR = 3600.0
CHANGED = ("tie-last", "all leaderboards", "projects/default/limits")
"""What titles of questions have whose answers another score changes."""
SECRETS = ("pepper", "admin.key", "operator.key")
WRITE = submit({"leaderboard": "tie-last", "user": "new", "score": 1000}, title="a new score")
READ = http("GET /v1/leaderboards/tie-last/rank/new", "its rank")


class Comparison:
    def __init__(self, programs: Programs, recording: Recording, folder: Path) -> None:
        self.programs = programs
        self.recording = recording
        self.folder = folder
        self.found: list[Difference] = []

    def play(self, node: Node, steps: list[Step], names: dict[str, str], spans: Times | None = None) -> dict[str, str]:
        """Asks a node, and keeps where it answers otherwise."""
        player = Player(node, names)
        for old, new in zip(steps, player.play(steps), strict=True):
            self.found += differences(old, new, spans)
        return player.names

    def kept(self) -> None:
        self.after_crash()
        self.after_stop()
        self.restored()
        self.continue_backup()
        if LAST_DAY in self.recording.chapters:
            self.continue_history()

    def after_crash(self) -> None:
        """Everything is made of the log, and the next day goes on as it did."""
        data = self.recording.unpack(KILLED, self.folder)
        names = self.recording.names
        with Node(self.programs, data, FIRST_DAY.begin + HOUR / 2) as node:
            self.play(node, self.recording.questions(FIRST_DAY), names)
            node.stop()
        with Node(self.programs, data, NEXT_DAY.begin) as node:
            self.play(node, self.recording.read(NEXT_DAY), names, SPANS)
        self.programs.verify(data, NEXT_DAY.begin + HOUR)

    def after_stop(self) -> None:
        """Everything is made of checkpoints. What is written now is there after a restart, beside what was there."""
        data = self.recording.unpack(STOPPED, self.folder)
        self.programs.verify(data, NEXT_DAY.begin + HOUR)
        self.ask_and_go_on(data, self.recording.questions(NEXT_DAY))

    def restored(self) -> None:
        backup, data = self.recording.unpack(BACKUP, self.folder), self.folder / "restored"
        now = NEXT_DAY.begin + HOUR
        self.programs.run([self.programs.laurel, "backup", "verify", backup], now)
        self.programs.run([self.programs.laurel, "restore", backup, "--to-directory", data], now)
        for name in SECRETS:
            shutil.copy(self.folder / STOPPED / name, data / name)
        self.ask_and_go_on(data, [step for step in self.recording.questions(NEXT_DAY) if not step.get("history")])

    def continue_backup(self) -> None:
        """The old backup takes what its node has written since, and then restores both."""
        backup, data, now = self.folder / BACKUP, self.folder / "continued", NEXT_DAY.begin + 2 * HOUR
        self.programs.run([self.programs.laurel, "backup", backup, "--data-dir", self.folder / STOPPED], now, LAUREL_SHARDS=str(SHARDS))
        self.programs.run([self.programs.laurel, "restore", backup, "--to-directory", data], now)
        for name in SECRETS:
            shutil.copy(self.folder / STOPPED / name, data / name)
        with Node(self.programs, data, now) as node:
            expect(Player(node).play([READ]), {"score": 1000, "rank": 1})

    def continue_history(self) -> None:
        """Waiting webhooks arrive with their old ids, and old cursors, rules, reviews and replays still work."""
        data, steps = self.recording.unpack(STOPPED, self.folder / LAST_DAY.name), self.recording.read(LAST_DAY)
        with Node(self.programs, data, LAST_DAY.begin) as node:
            for old, new in zip(steps, Player(node, self.recording.names).play(steps), strict=True):
                self.found += differences(old, new, None if old.get("state") else SPANS)

    def ask_and_go_on(self, data: Path, questions: list[Step]) -> None:
        names = self.recording.names
        with Node(self.programs, data, NEXT_DAY.begin + HOUR / 2) as node:
            self.play(node, questions, names)
            expect(Player(node).play([WRITE]), {"accepted": True, "rank": 1})
            node.stop()
        with Node(self.programs, data, NEXT_DAY.begin + HOUR) as node:
            expect(Player(node).play([READ]), {"score": 1000, "rank": 1})
            others = [step for step in questions if not any(part in step["title"] for part in CHANGED)]
            self.play(node, others, names)
            node.stop()
        self.programs.verify(data, NEXT_DAY.begin + 2 * HOUR)

    def replay(self) -> None:
        data = self.folder / "data"
        names: dict[str, str] = {}
        for chapter in self.recording.chapters:
            with Node(self.programs, data, chapter.begin) as node:
                names = self.play(node, self.recording.read(chapter), names, SPANS)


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
