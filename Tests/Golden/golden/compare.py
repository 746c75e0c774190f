"""What may differ between two versions' answers, and what may not."""

import fnmatch
import json
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import datetime
from pathlib import Path
from typing import Any

from golden.steps import Step

VARYING = {
    "position": "a place in the log, which depends on what was written together",
    "next": "a cursor, which only its own server reads",
    "prev": "a cursor",
    "hint": "the beginning of a secret",
    "etag": "whatever it is, it is sent back as it came",
    "request_id": "made for each request",
    "requests": "reported each second",
    "reads": "reported each second",
    "scores_unchanged": "a recording asks again and again whether a season is closed",
    "now": "counters of this very moment",
    "title": "text for people; the code is what programs read",
    "detail": "text for people",
    "message": "text for people",
    "explanation": "text for people",
    "stored_bytes": "how much the same entries take is each version's own",
    "history_bytes": "so is how much the same events take",
    "milliseconds": "how long a webhook took",
    "doc_url": "a link to the documentation",
    "resume_from_line": "depends on how the upload was divided",
}
"""Fields of answers whose values are not compared, only whether they are null, and why."""

IGNORED = {
    "last_used_at": "written down a while after the use",
    "reported": "counted since the node's start",
    "refused": "counted since the node's start",
    "vary": "for caches: what else an answer depends on may be added",
}
"""Fields that are not compared at all, and why."""

GENERATED = [
    (re.compile(r"lrl_(live|test|member|operator)_\w+"), r"lrl_\1_…"),
    (re.compile(r"\b(key|mem|tok|ten|prj|end|tkt)_[a-z0-9]{8,}"), r"\1_…"),
    (re.compile(r"^http://[^/]+(/\w+\?code=)\w+"), r"\1…"),
    (re.compile(r"_guest:[\w-]+"), "_guest:…"),
    (re.compile(r"whsec_[\w+/=]+"), "whsec_…"),
    # Without the underscore, since the order of events matters.
    (re.compile(r"\bevt_\w+"), "evt…"),
    # The hash of a season covers the times of its scores.
    (re.compile(r"^[0-9a-f]{8,16}-[0-9a-f]{8,16}$"), "a hash"),
]
"""Secrets and ids that a server makes up."""

TIME = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z")


class Absent:
    """Stands for a field that is not there."""

    def __repr__(self) -> str:
        return "nothing"


@dataclass
class Difference:
    step: str
    path: str
    recorded: Any
    found: Any

    def __str__(self) -> str:
        return f"{self.step}\n    {self.path}: was {self.recorded!r}, is {self.found!r}"

    def only_adds(self, element: Any, index: int) -> bool:
        old = self.recorded
        return isinstance(old, list) and not any(unlike([*old[:index], element, *old[index:]], self.found, ""))


Times = dict[str, tuple[float, float]]
"""Names for spans of time, in seconds since 1970."""


def differences(recorded: Step, found: Step, spans: Times | None = None) -> list[Difference]:
    """Where the answers to a step differ. A new field is none: clients go on working.

    With `spans` both answers were made anew: times within the same span are alike then, and so is what the servers made up.
    """
    title, old, new = recorded["title"], recorded["answer"], found["answer"]
    if recorded.get("loose") or (recorded.get("varies") and spans is not None):
        old, new = shape(old), shape(new)
    elif spans is not None and "admin" in recorded and "/prices" not in recorded["admin"]:
        found_anew = unlike(plain(without_api_entries(old), spans), plain(without_api_entries(new), spans), "answer")
        return [Difference(title, *difference) for difference in found_anew if not is_later_revision(*difference)]
    return [Difference(title, *difference) for difference in unlike(plain(old, spans), plain(new, spans), "answer")]


def without_api_entries(answer: dict[str, Any]) -> dict[str, Any]:
    """Correction: releases up to a418e0b5 didn't audit changes made with API keys. All other entries must still match."""
    body = answer.get("json")
    if not isinstance(body, dict) or "items" not in body:
        return answer
    return {**answer, "json": {**body, "items": [item for item in body["items"] if not item.get("actor", "").startswith("key ")]}}


def is_later_revision(path: str, old: Any, new: Any) -> bool:
    """Each of those entries takes a revision, and a record's version is the revision of its last change."""
    return path.endswith((".version", ".revision")) and type(old) is type(new) is int and new > old


def shape(answer: Any) -> Any:
    """The kind of an answer, without what it says."""
    if isinstance(answer, dict) and "headers" in answer:
        return answer["status"]
    if isinstance(answer, dict) and "error" in answer:
        return answer["error"].split(" ")[0]
    return type(answer).__name__


def unlike(old: Any, new: Any, path: str) -> Iterator[tuple[str, Any, Any]]:
    if isinstance(old, dict) and isinstance(new, dict):
        for name, value in old.items():
            yield from unlike(value, new.get(name, Absent()), f"{path}.{name}")
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for index, (value, other) in enumerate(zip(old, new, strict=True)):
            yield from unlike(value, other, f"{path}.{index}")
    elif type(old) is not type(new) or old != new:
        yield path, old, new


def plain(value: Any, spans: Times | None) -> Any:
    """An answer without what is another one each time."""
    if isinstance(value, dict):
        # The type of an error is a link to the documentation, unlike that of an event or a column.
        varying = {*VARYING, "type"} if "code" in value else VARYING.keys()
        return {
            name: "…" if name in varying and part is not None else plain(part, spans)
            for name, part in value.items()
            if name not in IGNORED
        }
    if isinstance(value, list):
        parts = [plain(part, spans) for part in value]
        # Lists in the order of ids that were made up.
        is_shuffled = spans is not None and all(isinstance(part, dict) and "_…" in str(part.get("id")) for part in parts)
        return sorted(parts, key=lambda part: json.dumps(part, sort_keys=True)) if is_shuffled else parts
    if not isinstance(value, str) or spans is None:
        return value
    for pattern, replacement in GENERATED:
        value = pattern.sub(replacement, value)
    return TIME.sub(lambda time: span_of(time[0], spans), value)


def span_of(time: str, spans: Times) -> str:
    moment = datetime.fromisoformat(time).timestamp()
    return next((name for name, (begin, end) in spans.items() if begin <= moment <= end), time)


def matches(text: str, patterns: list[str]) -> bool:
    return any(fnmatch.fnmatchcase(text, pattern) for pattern in patterns)


@dataclass
class Corrections:
    """Answers that were wrong when they were recorded, and are right now.

    The file is a list of `{"reason", "steps"}` with patterns of titles, and `now`, which has for each path of an answer what stands
    there, or `paths`, patterns of those where anything may. One that no answer needs any more is named, so that it can go.
    `added` is one element that a list has gained at the index `at`, while the rest is as recorded.
    With `recordings` it applies only to those.
    """

    path: Path
    recording: str
    entries: list[dict[str, Any]] = field(init=False)
    used: set[int] = field(default_factory=set)

    def __post_init__(self) -> None:
        self.entries = [entry for entry in json.loads(self.path.read_text()) if matches(self.recording, entry.get("recordings", ["*"]))]

    def cover(self, difference: Difference) -> bool:
        for index, entry in enumerate(self.entries):
            now = entry.get("now", {})
            is_named = difference.path in now and now[difference.path] == difference.found
            is_named = is_named or ("added" in entry and difference.only_adds(entry["added"], entry["at"]))
            if matches(difference.step, entry["steps"]) and (is_named or matches(difference.path, entry.get("paths", []))):
                self.used.add(index)
                return True
        return False

    def unused(self) -> list[str]:
        return [entry["reason"] for index, entry in enumerate(self.entries) if index not in self.used]
