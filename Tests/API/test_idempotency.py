"""Idempotency keys of a busy leaderboard."""

import contextlib
import json
import re
import subprocess
from typing import Any

from configured import ConfiguredTest
from laureld import PROGRAMS
from waiting import PATIENCE, eventually

WEEK, DAY = {"name": "weekly", "every": "week"}, {"name": "daily", "every": "day"}
RACE = {"id": "race", "columns": [{"name": "points", "type": "integer", "operator": "sum"}], "windows": [WEEK, DAY]}
ANN = {"leaderboard": "race", "user": "ann", "score": 7}
CROWD = {"updates": [ANN | {"user": "bob", "score": 1}] * 1000}


class Idempotency(ConfiguredTest):
    def send(self, key: str, body: object, age: int | None = None, route: str = "update") -> Any:
        kind = "application/x-ndjson" if route == "bulk" else "application/json"
        headers = {"Authorization": f"Bearer {self.key}", "Content-Type": kind, "Idempotency-Key": key}
        with contextlib.closing(self.connect()) as client:
            client.request("POST", f"/v1/scores/{route}", json.dumps(body), headers | ({"Idempotency-Age": str(age)} if age else {}))
            return json.load(client.getresponse())

    def begin(self, *settings: str) -> Any:
        """Returns the response to Ann's score, which isn't among the shard's first."""
        self.start(*settings)
        self.ask("POST", "/v1/leaderboards", RACE)
        self.send("early", CROWD)
        return self.send("ann", ANN)

    def flood(self, count: int) -> None:
        for number in range(count):
            self.send(f"crowd-{number}", CROWD)

    def stop(self) -> None:
        self.node.stop()

    def gauge(self, name: str) -> float:
        """Gauges are sampled every few seconds, and absent until then."""
        found = re.search(rf"(?m)^laurel_idempotency_{name}\S* (\S+)", self.metrics())
        return float(found[1] if found else "nan")

    def scores(self) -> dict[str, int]:
        return {entry["user"]: entry["score"] for entry in self.ask("GET", "/v1/leaderboards/race/top")["entries"]}

    def test_a_key_outlasts_a_flood_a_crash_and_a_restart(self) -> None:
        def check() -> None:
            self.assertEqual(self.send("ann", ANN) | {"position": None}, first | {"replayed": True, "position": None})
            self.assertEqual(self.send("ann", ANN | {"score": 8})["code"], "idempotency_key_reused")
            self.assertEqual(self.ask("GET", "/v1/leaderboards/race/receipts/crowd-3%2F41")["score"], 4042)
            self.assertEqual([result["score"] for result in self.send("crowd-1", CROWD, 600)["results"]], list(range(2001, 3001)))
            self.assertEqual(self.scores(), {"bob": 67_000, "ann": 7})

        first = self.begin("checkpoint-seconds=3600")
        self.flood(66)
        check()
        eventually(lambda: self.gauge("memory_bytes") < 4.5e6 < self.gauge("stored_bytes"))
        check()
        self.start()
        check()
        self.stop()
        subprocess.run(
            [PROGRAMS / "laureld", "verify", "--set=shards=2"], cwd=self.folder, check=True, capture_output=True, timeout=PATIENCE)
        self.start()
        check()
        eventually(lambda: self.gauge("memory_bytes") < 1e6 < self.gauge("stored_bytes"))

    def test_a_stored_response_follows_the_definition_and_ends_with_its_leaderboard(self) -> None:
        first = self.begin()
        self.ask("POST", "/v1/leaderboards", RACE | {"id": "cup"})
        both = {"updates": [ANN | {"user": "cat", "leaderboard": board} for board in ("race", "cup")]}
        self.send("both", both, route="atomic")
        self.flood(1)
        self.stop()
        self.start()
        self.assertEqual([result["replayed"] for result in self.send("both", both, route="atomic")["results"]], [True, True])
        self.ask("PATCH", "/v1/leaderboards/race", {"windows": [DAY]})
        self.assertEqual(self.send("ann", ANN)["windows"], first["windows"][1:])
        with contextlib.closing(self.connect()) as client:
            client.request("DELETE", "/v1/leaderboards/race", headers={"Authorization": f"Bearer {self.key}"})
            self.assertEqual(client.getresponse().status, 204)
        self.ask("POST", "/v1/leaderboards", RACE)
        self.assertEqual(self.ask("GET", "/v1/leaderboards/race/receipts/ann")["code"], "unknown_receipt")
        self.assertEqual([self.send("ann", ANN).get("replayed") for _ in range(2)], [None, True])
        self.assertEqual(self.scores(), {"ann": 7})

    def test_a_project_at_its_limit_refuses_a_score_whose_key_it_may_have_forgotten(self) -> None:
        self.begin("idempotency-bytes=1048576")
        self.ask("POST", "/v1/leaderboards", {"id": "best"})
        self.assertEqual([self.send("late", ANN, age).get("replayed") for age in (3600, 90000)], [None, True])
        self.assertEqual(self.send("ann", ANN, -1)["code"], "invalid_header")
        self.flood(16)
        eventually(lambda: 0.95 < self.gauge("limit_used") <= 1)
        # The log has the limit, so a replay under another one forgets the same keys.
        self.start()
        self.assertEqual(self.send("ann", ANN, 3600)["code"], "idempotency_key_forgotten")
        results = self.send("all", {"updates": [ANN | {"leaderboard": name} for name in ("best", "race", "none")]}, 3600)["results"]
        self.assertEqual([result.get("code") for result in results], [None, "idempotency_key_forgotten", "unknown_leaderboard"])
        self.assertEqual(self.scores(), {"bob": 17_000, "ann": 14})

    def test_so_does_an_upload_whose_lines_have_keys(self) -> None:
        def upload(key: str, board: str, age: int | None = None) -> Any:
            return self.send(key, ANN | {"leaderboard": board}, age, "bulk")

        self.begin("idempotency-bytes=1048576")
        # These use up the project's share of the table of uploads.
        self.assertEqual(sum(upload(str(number), "race")["accepted"] for number in range(260)), 260)
        self.assertEqual(upload("259", "race", 3600)["skipped"], 1)
        self.flood(16)
        self.assertEqual(upload("259", "race", 3600)["code"], "idempotency_key_forgotten")
        self.assertEqual(upload("new", "race")["accepted"], 1)
        self.assertEqual((upload("0", "race")["skipped"], self.scores()["ann"]), (1, 262 * 7))
        self.ask("POST", "/v1/leaderboards", {"id": "best"})
        self.assertEqual(upload("harmless", "best", 3600)["accepted"], 1)
