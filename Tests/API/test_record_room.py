"""Requests whose changes take more than one log record."""

import contextlib
import json
import subprocess
from typing import Any

from configured import ConfiguredTest
from laureld import PROGRAMS, Document
from waiting import PATIENCE

RUNS: Document = {
    "columns": [{"name": "points", "operator": "sum"}],
    "windows": [{"name": f"{every}-{number}".ljust(60, "w"), "every": every}
                for number, every in enumerate(["day", "week", "month", "year"] * 2)],
    "dimensions": [{"name": name, "of": "run"} for name in "abcd"],
}


def runs(count: int, *boards: str, values: int = 12) -> list[Document]:
    return [
        {"leaderboard": boards[number % len(boards)], "user": f"u{number}", "score": 1, "metadata": {"m": "x" * 850},
         "dimensions": dict.fromkeys("abcd", f"v{number % values}")}
        for number in range(count)]


class RoomTest(ConfiguredTest):
    def create(self, board: str, definition: Document) -> None:
        created = self.ask("POST", "/v1/leaderboards", {"id": board, **definition})
        self.assertEqual(created.get("id"), board, created)

    def post(self, path: str, body: str, kind: str = "json", **headers: str) -> Any:
        with contextlib.closing(self.connect()) as client:
            client.request("POST", path, body, {"Authorization": f"Bearer {self.key}", "Content-Type": f"application/{kind}", **headers})
            return json.load(client.getresponse())

    def submit(self, updates: list[Document], route: str = "update") -> Any:
        return self.post(f"/v1/scores/{route}", json.dumps({"updates": updates}, separators=(",", ":")))

    def scores(self, board: str) -> list[int]:
        return [entry["score"] for entry in self.ask("GET", f"/v1/leaderboards/{board}/top?limit=1000")["entries"]]

    def verify(self, *settings: str) -> None:
        self.node.stop()
        self.assertEqual([line for line in self.node.unread().splitlines() if "overflowed" in line], [])
        command = [str(PROGRAMS / "laureld"), "verify", *(f"--set={each}" for each in (*settings, "log-segment-bytes=16777216"))]
        verified = subprocess.run(command, cwd=self.folder, capture_output=True, text=True, timeout=PATIENCE, check=False)
        self.assertEqual(verified.returncode, 0, verified.stdout + verified.stderr)


class NormalLimits(RoomTest):
    def test_a_batch_that_is_longer_in_the_log_than_a_record_counts(self) -> None:
        self.start()
        self.create("a", RUNS)
        results = self.submit(runs(1000, "a", values=1000))["results"]
        self.assertEqual([result.get("rank") for result in results], list(range(1, 1001)))
        self.assertEqual(self.scores("a"), [1] * 1000)

    def test_a_batch_that_pauses_for_other_requests_counts_once_and_in_order(self) -> None:
        self.start()
        self.create("a", RUNS)
        self.create("b", {"windows": RUNS["windows"]})
        plain = [{"leaderboard": "b", "user": f"u{number}", "score": 1} for number in range(1000)]
        self.assertEqual([result["rank"] for result in self.submit(plain)["results"]], list(range(1, 1001)))
        short = [run | {"metadata": {}} for run in runs(200, "a", values=200)]
        for _ in ("new parts", "the same parts"):
            self.assertEqual([result["rank"] for result in self.submit(short)["results"]], list(range(1, 201)))
        self.assertEqual(self.scores("a"), [2] * 200)


class SmallLimits(RoomTest):
    def test_a_repeated_batch_with_a_key_counts_once(self) -> None:
        self.start("limits=small")
        self.create("a", {"columns": RUNS["columns"]})
        total = 0
        for count in (17, 100):
            body = json.dumps({"updates": [{"leaderboard": "a", "user": "ann", "score": 1}] * count})
            total += count
            for _ in range(2):
                self.post("/v1/scores/update", body, "json", **{"Idempotency-Key": f"batch-{count}"})
                self.assertEqual(self.scores("a"), [total])
        self.verify("limits=small")

    def test_batches_and_uploads_count_once_with_either_durability(self) -> None:
        for durability in ("durable", "relaxed"):
            self.start("limits=small", f"durability={durability}")
            one, other = boards = f"{durability}-1", f"{durability}-2"
            for board in boards:
                self.create(board, RUNS)
            for updates in (runs(80, one), runs(80, *boards)):
                self.assertEqual([result.get("accepted") for result in self.submit(updates)["results"]], [True] * 80)
            lines = "".join(json.dumps(run) + "\n" for run in runs(80, other))
            for accepted in (80, 0):
                self.assertEqual(self.post("/v1/scores/bulk", lines, "x-ndjson", **{"Idempotency-Key": durability})["accepted"], accepted)
            for board in boards:
                self.assertEqual(self.scores(board), [2] * 40 + [1] * 40)
            self.verify("limits=small")

    def test_an_atomic_submission_that_fits_no_record_changes_nothing(self) -> None:
        self.start("limits=small")
        for board in "ab":
            self.create(board, RUNS)
        for updates in (runs(80, "a"), runs(80, "a") + runs(1, "b"), runs(1, "a") + runs(80, "b")):
            self.assertEqual(self.submit(updates, "atomic").get("code"), "limit_reached")
        self.assertEqual(len(self.submit(runs(40, "a", "b"), "atomic")["results"]), 40)
        self.assertEqual(self.scores("a") + self.scores("b"), [1] * 40)
        self.verify("limits=small")

    def test_seasons_and_values_reach_their_limits(self) -> None:
        self.start("limits=small")
        self.create("a", {"windows": [{"name": "day", "every": "day"}], "dimensions": RUNS["dimensions"]})
        old = [{"leaderboard": "a", "user": "ann", "score": 1, "age_ms": 86_400_000 * days} for days in range(1, 12)]
        for updates in (old, runs(13, "a", values=13)):
            codes = [result.get("code") for result in self.submit(updates)["results"]]
            self.assertEqual(codes, [None] * (len(updates) - 1) + ["limit_reached"])
