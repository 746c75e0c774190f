"""Runs one suite, and finds out what became of each of its tests."""

import json
import os
import re
import shutil
import subprocess
import tempfile
import time
from dataclasses import dataclass, field
from pathlib import Path

from suites import ROOT, SOURCE_LOCATION, Suite

# These test what reaches a disk. The others keep their files in memory, so that no suite waits for another's fsync.
ON_DISK = re.compile("CommitLogs|CheckpointStores|BackupStorage|Torture|PowerCut|FullDisk|DamagedFiles|Golden|Quickstart|StartUp|Container")
MEMORY = "/dev/shm"
MEMORY_BYTES_MIN = 8 << 30


@dataclass
class Outcome:
    name: str
    seconds: float = 0
    processor_seconds: float = 0
    # The seconds of each test that ran to its end.
    ended: dict[str, float] = field(default_factory=dict)
    # The reason for each test that was skipped, wholly or in part.
    skipped: dict[str, str] = field(default_factory=dict)
    failed: dict[str, str] = field(default_factory=dict)

    @property
    def passed(self) -> set[str]:
        return self.ended.keys() - self.skipped.keys() - self.failed.keys()


def scratch_parent(suite: Suite) -> str | None:
    if ON_DISK.search(suite.name) or not os.access(MEMORY, os.W_OK) or os.statvfs(MEMORY).f_flag & os.ST_NOEXEC:
        return None
    return MEMORY if shutil.disk_usage(MEMORY).free >= MEMORY_BYTES_MIN else None


def run(suite: Suite, logs: Path, seconds_max: float) -> Outcome:
    log = logs / f"{suite.name.replace('/', '.')}.log"
    start = time.monotonic()
    with tempfile.TemporaryDirectory(prefix="l", dir=scratch_parent(suite)) as scratch, log.open("w") as output:
        # Some servers run as other users.
        os.chmod(scratch, 0o1777)
        events = Path(scratch, "events")
        events.touch()
        process = subprocess.Popen(
            [str(ROOT / ".ci/contain"), str(seconds_max), *suite.command, str(events)],
            cwd=suite.folder, env=suite.environment | {"TMPDIR": scratch}, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        outcome = judge(suite, events.read_text(errors="replace"), log.read_text(errors="replace"), process.returncode)
    log.with_suffix(".seconds.json").write_text(json.dumps(outcome.ended, indent=2))
    outcome.seconds, outcome.processor_seconds = time.monotonic() - start, usage.ru_utime + usage.ru_stime
    return outcome


def judge(suite: Suite, events: str, output: str, status: int) -> Outcome:
    """A test that has neither ended nor been skipped fails its suite, whatever the exit status is."""
    outcome, tests = Outcome(suite.name), set(suite.tests)
    starts: dict[str, float] = {}
    printed_reasons = ", ".join(sorted(set(re.findall(r"Skipped: (.*)", output))))
    # A crash may leave the last line incomplete.
    for line in events.split("\n")[:-1]:
        event = json.loads(line)["payload"]
        test = SOURCE_LOCATION.sub("", event.get("testID", suite.name))
        text = "\n".join(message["text"] for message in event.get("messages", []))
        match event["kind"]:
            case "testStarted":
                starts[test] = event["instant"]["absolute"]
            case "testEnded" if test in tests:
                outcome.ended[test] = event["instant"]["absolute"] - starts[test]
            case "testSkipped" | "testCancelled" | "testCaseCancelled" if test in tests:
                outcome.skipped[test] = text.rpartition(" skipped: ")[2] or printed_reasons
            case "issueRecorded" if (issue := event.get("issue", {})).get("isFailure", True):
                place = "{fileID}:{line}: ".format_map(issue["sourceLocation"]) if "sourceLocation" in issue else ""
                outcome.failed[test] = outcome.failed.get(test, "") + place + text + "\n"
    missing = sorted(tests - outcome.ended.keys() - outcome.skipped.keys())
    if missing or (status != 0 and not outcome.failed):
        running = [test for test in missing if test in starts]
        outcome.failed[suite.name] = f"Exit status {status}, {len(missing)} tests without a result. Running: {running}\n{output[-6000:]}"
    return outcome
