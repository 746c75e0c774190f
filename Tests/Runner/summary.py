"""The end of a run's output: the slowest suites and the totals, then skips and failures, then the counts."""

import textwrap
from collections.abc import Iterator

from outcome import Outcome

SLOWEST_COUNT = 30
FAILURE_CHARACTERS_MAX = 8000


def shortened(text: str) -> str:
    half = FAILURE_CHARACTERS_MAX // 2
    return text if len(text) <= FAILURE_CHARACTERS_MAX else f"{text[:half]}\n[…]\n{text[-half:]}"


def summary(outcomes: list[Outcome], earlier_steps: dict[str, float]) -> Iterator[str]:
    steps: list[tuple[float, str]] = []
    for outcome in outcomes:
        text = f"{outcome.name} ({outcome.processor_seconds:.0f} s of CPU)"
        if outcome.ended:
            seconds, test = max((seconds, test) for test, seconds in outcome.ended.items())
            text += f", slowest test {seconds:.0f} s: {test[len(outcome.name) + 1:]}"
        steps.append((outcome.seconds, text))
    yield "Slowest suites:"
    for seconds, name in sorted(steps, reverse=True)[:SLOWEST_COUNT]:
        yield f"{seconds:6.0f} s  {name}"
    yield "Totals:"
    for name, seconds in (earlier_steps | {"CPU time of all suites": sum(each.processor_seconds for each in outcomes)}).items():
        yield f"{seconds:6.0f} s  {name}"
    failed = {test: text for outcome in outcomes for test, text in outcome.failed.items()}
    skipped = {test: reason for outcome in outcomes for test, reason in outcome.skipped.items() if test not in failed}
    for test, reason in sorted(skipped.items()):
        yield f"SKIPPED {test}: {reason}"
    for test, text in sorted(failed.items()):
        yield f"FAILED {test}\n{textwrap.indent(shortened(text), '    ')}"
    passed = sum(len(outcome.passed) for outcome in outcomes)
    verdict = f"✘ Test run with {passed + len(failed)} tests failed" if failed else f"✔ Test run with {passed} tests passed"
    yield f"{verdict}: {passed} passed, {len(failed)} failed, {len(skipped)} skipped"
