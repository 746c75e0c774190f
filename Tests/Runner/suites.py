"""The tests of all languages, grouped into suites that each run in a process of their own."""

import os
import re
import shutil
import subprocess
import sys
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
PYTHON_FOLDERS = {"APITests": "Tests/API", "SDKTests": "Tests/SDKs", "RunnerTests": "Tests/Runner", "EngineTests": "Tests/Engine"}
PYTHON_PATH = [".build-clients/python", "Tests/Harness", "Tests/SDKs", "Tests/LaureldTests/Dashboard", "cluster"]
# Swift Testing appends it to a test's name in events, and in the listing if another target has the same name.
SOURCE_LOCATION = re.compile(r"/[^/\n]+\.swift:\d+:\d+$", re.MULTILINE)

Choice = Callable[[str], bool]


@dataclass(frozen=True)
class Suite:
    """`command` takes one more argument: the file for its events, in the format of Swift Testing's event stream."""

    name: str
    tests: list[str]
    command: list[str]
    folder: Path = ROOT
    environment: dict[str, str] = field(default_factory=lambda: dict(os.environ))


def grouped(listing: str, is_chosen: Choice, pattern: str) -> Iterator[tuple[str, list[str], bool]]:
    """Groups tests by the prefix that `pattern` matches. Yields each prefix, its chosen tests, and whether those are all."""
    groups: dict[str, list[str]] = defaultdict(list)
    for test in listing.splitlines():
        prefix = re.match(pattern, test)
        if not prefix:
            raise ValueError(f"not the name of a test: {test}")
        groups[prefix[0]].append(test)
    for name, tests in groups.items():
        if chosen := [test for test in tests if is_chosen(test)]:
            yield name, chosen, chosen == tests


def swift_suites(build: Path, is_chosen: Choice) -> Iterator[Suite]:
    """One for each test target. LaureldTests starts real nodes one test at a time, so each of its suites is separate."""
    # Not through `swift test`, which locks the build folder.
    program = [str(build / "laurelPackageTests.xctest"), "--testing-library", "swift-testing"]
    listing = SOURCE_LOCATION.sub("", subprocess.check_output([*program, "--list-tests"], text=True))
    # A test's time limit begins when it starts. If more ran at once, they would use it up waiting for the processor.
    environment = {"SWT_EXPERIMENTAL_MAXIMUM_PARALLELIZATION_WIDTH": "8", **os.environ}
    # Swift Testing would unwind the stack at every throw, and the runner prints no backtrace.
    environment.setdefault("SWT_SWIFT_ERROR_BACKTRACING_ENABLED", "0")
    for name, tests, is_whole in grouped(listing, is_chosen, r"LaureldTests\.(Real(Process|Clusters)/)?\w+|\w+"):
        pattern = re.escape(name) + "[./(]" if is_whole else "|".join(map(re.escape, tests))
        events = ["--event-stream-version", "6.3", "--event-stream-output-path"]
        yield Suite(name, tests, [*program, "--filter", f"^(?:{pattern})", *events], environment=environment)


def python_suites(target: str, folder: Path, is_chosen: Choice, modules: Sequence[str] = ()) -> Iterator[Suite]:
    """One for each file, or for each of `modules`. The SDKs' files are one suite, which packs and compiles the SDKs once."""
    program = [sys.executable, str(HERE / "unittest_events.py"), target]
    # Nodes inherit the environment, and would take such variables for their settings.
    environment = {name: value for name, value in os.environ.items() if not name.startswith("LAUREL_")}
    environment["PYTHONPATH"] = ":".join(str(ROOT / path) for path in [str(folder), *PYTHON_PATH])
    # The listing imports every file. It keeps their bytecode, so that no suite compiles them again.
    compiling = environment | {"PYTHONDONTWRITEBYTECODE": ""}
    listing = subprocess.check_output([*program, "--list", *modules], text=True, cwd=folder, env=compiling)
    # SwiftPM warns of unknown files in a target's folder.
    shutil.rmtree(ROOT / "Tests/LaureldTests/Dashboard/__pycache__", ignore_errors=True)
    for name, tests, _ in grouped(listing, is_chosen, r"SDKTests|\w+\.\w+"):
        yield Suite(name, tests, [*program, *tests], folder, environment)
