"""The comparison can fail."""

import json
import tempfile
import unittest
from pathlib import Path
from typing import Any

from golden.compare import Corrections, Difference, Times, differences


def step(body: Any, **more: Any) -> dict[str, Any]:
    return {"title": "a question", "answer": {"status": 200, "headers": {}, "json": body}, **more}


class Comparing(unittest.TestCase):
    def paths(self, old: Any, new: Any, spans: Times | None = None, **more: Any) -> list[str]:
        return [found.path for found in differences(step(old, **more), step(new, **more), spans)]

    def test_allows_only_audit_entries_of_api_keys_and_their_revisions(self) -> None:
        entry, added = {"actor": "operator", "action": "key.create", "revision": 7}, {"actor": "key key_1", "revision": 7}
        cases: list[tuple[list[Any], Times | None, list[str]]] = [
            ([{**entry, "revision": 8}, added], {}, []),
            ([{**entry, "revision": 6}], {}, ["answer.json.items.0.revision"]),
            ([{**entry, "revision": 8}], None, ["answer.json.items.0.revision"]),
            ([{**entry, "action": "key.revoke"}, added], {}, ["answer.json.items.0.action"]),
            ([added], {}, ["answer.json.items"]),
        ]
        for items, spans, paths in cases:
            self.assertEqual(self.paths({"items": [entry]}, {"items": items}, spans, admin="GET /audit"), paths)
        self.assertEqual(self.paths({"version": 1}, {"version": 2}, {}), ["answer.json.version"])

    def test_finds_what_changed(self) -> None:
        for old, new, path in (
            ({"rank": 1}, {"rank": 2}, ".rank"),
            ({"score": 5}, {"score": 5.0}, ".score"),
            ({"rank": 1}, {}, ".rank"),
            ({"next": None}, {"next": "AQ"}, ".next"),
            ({"entries": [1, 2]}, {"entries": [1]}, ".entries"),
            ({"entries": [{"user": "ann"}]}, {"entries": [{"user": "bob"}]}, ".entries.0.user"),
            ({"at": "2026-12-18T12:00:01Z"}, {"at": "2026-12-18T12:00:02Z"}, ".at"),
        ):
            self.assertEqual(self.paths(old, new), ["answer.json" + path])

    def test_leaves_out_what_must_differ(self) -> None:
        self.assertEqual(self.paths({"position": "7"}, {"position": "8", "new": 1}), [])
        begin = 1_797_595_200.0
        times = {"at": "2026-12-18T12:00:01Z"}, {"at": "2026-12-18T12:00:02Z"}
        self.assertEqual(self.paths(*times, {"now": (begin, begin + 60)}), [])
        self.assertEqual(self.paths(*times, {"now": (begin + 60, begin + 120)}), ["answer.json.at"])
        self.assertEqual(self.paths({"id": "key_0123456789"}, {"id": "key_abcdefghij"}, {}), [])
        ids = [{"id": "key_0123456789", "name": "a"}, {"id": "key_abcdefghij", "name": "b"}]
        self.assertEqual(self.paths({"items": ids}, {"items": ids[::-1]}, {}), [])
        self.assertEqual(len(self.paths({"items": ids}, {"items": ids[::-1]})), 4)
        self.assertEqual(self.paths({"any": 1}, {"any": 2}, loose=True), [])

    def test_compares_events_by_type_order_and_stored_id(self) -> None:
        events = [{"id": "evt_1_2", "type": "entry.hidden"}, {"id": "evt_1_3", "type": "entry.shown"}]
        self.assertEqual(self.paths(events, events[::-1], {}), ["answer.json.0.type", "answer.json.1.type"])
        self.assertEqual(self.paths(events, events * 2, {}), ["answer.json"])
        self.assertEqual(self.paths({"id": "evt_1_2"}, {"id": "evt_1_3"}, varies=True), ["answer.json.id"])
        self.assertEqual(self.paths(events, events[::-1], {}, varies=True), [])

    def test_accepts_corrections_to_the_letter(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder) / "corrections.json"
            entry = {"reason": "it was wrong", "steps": ["a q*"], "now": {"answer.status": 409}, "paths": ["answer.json.*"]}
            file.write_text(json.dumps([entry | {"recordings": ["old"]}]))
            self.assertFalse(Corrections(file, "new").cover(Difference("a question", "answer.status", 200, 409)))
            corrections = Corrections(file, "old")
            self.assertEqual(corrections.unused(), ["it was wrong"])
            self.assertFalse(corrections.cover(Difference("a question", "answer.status", 200, 410)))
            self.assertFalse(corrections.cover(Difference("another", "answer.status", 200, 409)))
            self.assertTrue(corrections.cover(Difference("a question", "answer.status", 200, 409)))
            self.assertTrue(corrections.cover(Difference("a question", "answer.json.rank", 1, 2)))
            self.assertEqual(corrections.unused(), [])

    def test_an_added_element_excuses_no_other_change(self) -> None:
        for found in ([1, 2, 3], [1, 9, 3], [1, 2, 4], [2, 1, 3], [1, 2, 2, 3], None):
            self.assertEqual(Difference("a question", "answer.json", [1, 3], found).only_adds(2, 1), found == [1, 2, 3])


if __name__ == "__main__":
    unittest.main()
