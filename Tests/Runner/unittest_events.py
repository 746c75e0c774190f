"""Lists or runs the Python tests of the working directory, and reports them as Swift Testing does.

    unittest_events.py TARGET --list [MODULE…]   lists them, each as TARGET.file.Class.method
    unittest_events.py TARGET TEST… EVENT_FILE   runs those
"""

import json
import sys
import time
import unittest
from collections.abc import Iterator


def flattened(suite: unittest.TestSuite | unittest.TestCase) -> Iterator[unittest.TestCase]:
    if isinstance(suite, unittest.TestCase):
        yield suite
    else:
        for part in suite:
            yield from flattened(part)


def record(kind: str, test: unittest.TestCase, text: str = "") -> None:
    name = getattr(test, "test_case", test).id()
    event = {"kind": kind, "testID": f"{sys.argv[1]}.{name}", "instant": {"absolute": time.monotonic()}, "messages": [{"text": text}]}
    with open(sys.argv[-1], "a") as events:
        print(json.dumps({"kind": "event", "payload": event}), file=events)


class Result(unittest.TextTestResult):
    def startTest(self, test: unittest.TestCase) -> None:  # noqa: N802
        super().startTest(test)
        record("testStarted", test)

    def stopTest(self, test: unittest.TestCase) -> None:  # noqa: N802
        super().stopTest(test)
        record("testEnded", test)


def main() -> int:
    target, loader = sys.argv[1], unittest.TestLoader()
    if sys.argv[2] == "--list":
        for test in flattened(loader.loadTestsFromNames(sys.argv[3:]) if sys.argv[3:] else loader.discover(".")):
            print(f"{target}.{test.id()}")
        print(*loader.errors, sep="\n", end="", file=sys.stderr)
        return bool(loader.errors)
    tests = loader.loadTestsFromNames([name.removeprefix(f"{target}.") for name in sys.argv[2:-1]])
    # TextTestResult is generic in the stubs only, so Result can't name its stream.
    result = unittest.TextTestRunner(resultclass=Result, verbosity=2).run(tests)  # type: ignore[arg-type]
    for test, reason in result.skipped:
        record("testSkipped", test, reason)
    for test, trace in result.errors + result.failures:
        record("issueRecorded", test, f"{test}\n{trace}")
    return not result.wasSuccessful()


if __name__ == "__main__":
    sys.exit(main())
