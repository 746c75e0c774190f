"""A score's result on its levels: in responses, events, webhooks and chat."""

import contextlib
import json
import sqlite3
import threading
from typing import Any

from client import Client
from configured import ConfiguredTest
from fixtures.chat_services import PATHS, Services, shown_by_slack
from fixtures.display import DisplayTest
from fixtures.event_stream import Publishing
from fixtures.webhooks import ENDPOINTS, Receiver
from laureld import Document
from processes import run
from waiting import PATIENCE, eventually

TRIAL = {"id": "trial", "columns": [{"name": "time", "type": "integer", "order": "asc"}], "dimensions": [{"name": "track", "of": "run"}]}
WINDOWS = [{"name": name, "from": "2020-01-01T00:00:00Z", "until": "2120-01-01T00:00:00Z"} for name in ("cup", "tour")]
BOARD = "/v1/leaderboards/trial"


def lap(user: str, track: str, score: int) -> Document:
    return {"leaderboard": "trial", "user": user, "score": score, "dimensions": {"track": track}}


def record(score: int, previous: int) -> list[Document]:
    return [{"dimension": "track", "value": "alps", "accepted": score < previous, "score": min(score, previous),
             "previous_score": previous, "rank": 1, "previous_rank": 1, "windows": []}]


class LevelOutcomes(DisplayTest):
    def send(self, method: str, path: str, body: object = None, key: str = "") -> Any:
        headers = {"X-Api-Key": self.key, "Content-Type": "application/x-ndjson" if path.endswith("bulk") else "application/json"}
        with contextlib.closing(self.connect()) as client:
            client.request(method, path, json.dumps(body) if body else None, headers | ({"Idempotency-Key": key} if key else {}))
            response = client.getresponse()
            text = response.read()
        self.assertLess(response.status, 300, text)
        return json.loads(text or "null")

    def drive(self, user: str, track: str, score: int, key: str = "") -> Any:
        return self.send("POST", "/v1/scores/update", lap(user, track, score), key)

    def crash(self) -> None:
        self.running.close()
        self.start()

    def events(self, kind: str, count: int) -> list[Document]:
        self.node.catch_up("due_work", "feed")
        found = [event["data"] for event in self.do("GET", f"/v1/events?type={kind}&limit=1000")["events"]]
        self.assertGreaterEqual(len(found), count)
        return found

    def leads(self, count: int, kind: str = "level.leader_changed") -> list[tuple[str, str | None]]:
        return [(data["user"], data.get("previous_leader", {}).get("user")) for data in self.events(kind, count)]

    def test_every_form_of_submission_reports_the_level(self) -> None:
        self.do("POST", "/v1/leaderboards", TRIAL)
        self.do("POST", "/v1/leaderboards", TRIAL | {"id": "other"})
        self.drive("ann", "oval", 1)
        self.drive("ann", "alps", 100)
        single = self.drive("ann", "alps", 99)
        self.assertEqual((single["accepted"], single["score"], single["levels"]), (False, 1, record(99, 100)))
        plain = {"leaderboard": "trial", "user": "ann", "score": 5}
        batch = self.do("POST", "/v1/scores/update", {"updates": [lap("ann", "alps", 98), plain, lap("ann", "alps", 200)]})
        self.assertEqual([each.get("levels") for each in batch["results"]], [record(98, 99), None, record(200, 98)])
        self.assertNotIn("levels", self.do("POST", "/v1/scores/update", plain))
        atomic = {"updates": [lap("ann", "alps", 97), lap("ann", "alps", 7) | {"leaderboard": "other"}]}
        for _ in range(2):
            first, second = self.send("POST", "/v1/scores/atomic", atomic, "atomic")["results"]
            self.assertEqual((first["levels"], second["levels"][0]["score"]), (record(97, 98), 7))
            ghost = self.send("POST", "/v1/scores/update", lap("ann", "alps", 96) | {"attachment": "AAAA"}, "ghost")
            self.assertEqual(ghost["levels"], record(96, 97))
        upload = self.send("POST", "/v1/scores/bulk", lap("ann", "alps", 95))
        self.assertEqual((upload["accepted"], upload["unchanged"], upload["levels_accepted"]), (0, 1, 1))
        (self.folder / "trial.csv").write_text("user,time,track\nann,94,alps\n")
        self.assertIn("1 entered", self.laurel("import", "trial.csv").stdout)
        self.assertRegex(self.laurel("submit", "-", text=json.dumps(lap("ann", "alps", 93))).stdout, r"ann +track +alps +\w+ +93")
        self.crash()
        self.drive("ann", "alps", 92)
        self.assertEqual([data["score"] for data in self.events("level.score_changed&leaderboard=trial", 10)], [1, *range(100, 91, -1)])
        self.assertEqual(len(self.events("score.changed&leaderboard=trial", 1)), 1)
        self.assertEqual(len(self.do("GET", f"{BOARD}/scores/ann")["scores"]), 13)

    def test_a_retry_gets_the_first_outcome_after_restarts_and_a_change_of_windows(self) -> None:
        def check() -> None:
            for key, levels in first.items():
                self.assertEqual(self.drive(key, "alps", 500, key)["levels"], levels)
                self.assertEqual(self.do("GET", f"{BOARD}/receipts/{key}")["levels"], levels)

        self.do("POST", "/v1/leaderboards", TRIAL | {"windows": WINDOWS})
        first = {}
        # A shard stores its first keys in another way.
        for key in ("early", "late"):
            first[key] = self.drive(key, "alps", 500, key)["levels"]
            self.send("POST", "/v1/scores/update", {"updates": [lap(f"{key}{n}", "alps", n) for n in range(70)]}, f"after-{key}")
        self.crash()
        check()
        self.do("PATCH", BOARD, {"windows": WINDOWS[1:]})
        for levels in first.values():
            del levels[0]["windows"][0]
        self.node.stop()
        self.start()
        check()

    def test_former_leaders_are_named_unless_hidden_or_erased(self) -> None:
        self.do("POST", "/v1/leaderboards", TRIAL)
        for user, score in (("a", 90), ("bob", 80), ("eve", 70)):
            self.drive(user, "alps", score)
        self.send("PUT", f"{BOARD}/hidden/eve")
        self.assertEqual(self.drive("eve", "oval", 75)["levels"][0]["rank"], 1)
        self.drive("cid", "alps", 78)
        self.send("DELETE", f"{BOARD}/entries/cid")
        expected = [("a", None), ("bob", "a"), ("eve", "bob"), ("bob", None), ("cid", "bob"), ("bob", "cid")]
        self.assertEqual((self.leads(6), self.leads(6, "leader.changed")), (expected, expected))
        self.assertTrue(self.events("level.score_changed&user=eve", 2)[1]["hidden"])
        # The level is on disk during the ban.
        self.node.stop()
        self.start()
        self.send("PUT", "/v1/hidden/bob")
        self.assertEqual(self.leads(7)[6:], [("a", None)])
        self.send("DELETE", "/v1/hidden/bob")
        self.assertEqual(self.leads(8)[7:], [("bob", "a")])
        for user in ("a", "bob"):
            self.send("DELETE", f"/v1/users/{user}")
            self.node.catch_up("feed", "retention")
            self.assertNotIn(f'"{user}"', json.dumps(self.do("GET", "/v1/events")))
        self.assertEqual(self.leads(2), [("eve", None), ("cid", None)])
        query = """SELECT details FROM history_events_1 WHERE project = ? AND type IN ('l', 'L') AND type NOT IN ('c', 'k')
                   AND substr(details, length(details) - 29) = ?"""
        with contextlib.closing(sqlite3.connect(self.folder / "laurel-data/history.sqlite", timeout=PATIENCE)) as history:
            self.assertIn("history_leads_1", history.execute(f"EXPLAIN QUERY PLAN {query}", ("default", "")).fetchone()[3])

    def test_a_worse_score_names_its_player_in_each_ranking(self) -> None:
        self.do("POST", "/v1/leaderboards", TRIAL | {"columns": [{"type": "integer", "operator": "latest"}], "windows": WINDOWS})
        for user, score in (("ann", 5), ("bob", 9), ("bob", 1)):
            self.drive(user, "alps", score)
        self.assertEqual(self.leads(9), [("ann", None)] * 3 + [("bob", "ann")] * 3 + [("ann", "bob")] * 3)

    def test_a_removal_announces_more_leaders_than_fit_in_a_record(self) -> None:
        ann, eve = "a" * 255, "e" * 255
        self.do("POST", "/v1/leaderboards", TRIAL | {"windows": WINDOWS})
        for user, score in ((eve, 1), (ann, 2)):
            self.do("POST", "/v1/scores/update", {"updates": [lap(user, f"t{n}", score) for n in range(330)]})
        self.send("DELETE", f"{BOARD}/entries/{eve}")
        self.assertEqual(self.leads(990, f"level.leader_changed&user={ann}"), [(ann, eve)] * 990)

    def test_only_subscribers_to_levels_get_their_messages(self) -> None:
        receiver, chat = self.enterContext(Receiver()), self.enterContext(Services())
        for server in (receiver, chat):
            threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
            self.addCleanup(server.shutdown)
        url, types = f"http://127.0.0.1:{receiver.server_port}", ["level.leader_changed", "level.top_entered"]
        self.do("POST", ENDPOINTS, {"url": f"{url}/all"})
        self.do("POST", ENDPOINTS, {"url": f"{url}/levels", "types": types})
        self.do("POST", ENDPOINTS, {
            "url": f"http://127.0.0.1:{chat.server_port}{PATHS['slack']}", "format": "slack", "types": types})
        self.assertEqual(self.ask("POST", ENDPOINTS, {"url": url, "types": ["level.score_changed"]})["status"], 422)
        self.do("POST", "/v1/leaderboards", TRIAL)
        self.do("PUT", f"{BOARD}/levels/alps", {"title": "Alpine Pass"})
        self.do("PUT", "/v1/players/ann", {"name": "Annie"})
        self.drive("ann", "oval", 10)
        self.drive("ann", "alps", 90)
        # Polls, to show that webhooks are sent by themselves.
        eventually(lambda: len(chat.posts["slack"]) == 2)
        self.drive("bob", "alps", 80)
        self.drive("ann", "oval", 9)
        eventually(lambda: len(chat.posts["slack"]) == 4)
        self.assertEqual([shown_by_slack(*post) for post in chat.posts["slack"]], [
            "Annie took the lead with 10 on trial, oval.", "Annie took the lead with 90 on trial, Alpine Pass.",
            "bob took the lead from Annie with 80 on trial, Alpine Pass.", "Annie set a new record with 9 on trial, oval."])
        *_, entered, led = receiver.wait("/levels", 6)
        data = {"leaderboard": "trial", "user": "bob", "score": 80, "dimension": "track", "value": "alps"}
        self.assertEqual(entered["data"], data | {"rank": 1, "previous_rank": None})
        self.assertEqual(led["data"], data | {"previous_leader": {"user": "ann", "name": "Annie"}})
        self.assertRegex(led["id"], "^evt_[0-9a-z_]+$")
        self.drive("cid", "oval", 1)
        self.assertEqual([each["type"] for each in receiver.wait("/all", 3)], ["leaderboard.created", "leader.changed", "leader.changed"])

    def test_a_live_board_follows_a_score_that_changes_only_its_level(self) -> None:
        self.do("POST", "/v1/leaderboards", TRIAL)
        self.drive("ann", "oval", 1)
        with contextlib.closing(self.connect()) as client:
            client.request("GET", f"{BOARD}/live?dimension=track:alps", headers={"X-Api-Key": self.key})
            stream = client.getresponse()
            for score in (9002, 9001):
                self.drive("ann", "alps", score)
                self.assertTrue(any(b'"score":%d' % score in stream.readline() for _ in range(20)))


class PublishingLevels(Publishing):
    levels = "off"

    def settings(self, index: int) -> Document:
        return super().settings(index) | {"cluster-events-levels": self.levels}

    def subjects(self) -> str:
        return str(self.stream("INFO.LRL-twin0-events", {"subjects_filter": ">"})["state"])


class InACluster(ConfiguredTest):
    def test_any_node_reports_levels_and_existing_consumers_see_nothing_new(self) -> None:
        def connect() -> list[Client]:
            return [self.enterContext(contextlib.closing(Client(port, key))) for port in cluster.ports]

        def submit(client: Client, user: str, score: int) -> Any:
            return eventually(lambda: client.ask("POST /v1/scores/update", lap(user, "alps", score), once=str(score)).get("levels"))

        cluster = self.enterContext(contextlib.closing(PublishingLevels(self.folder)))
        cluster.open()
        key = cluster.administer("POST /projects/default/keys", {"name": "test", "scopes": ["admin", "write", "read"]})["key"]
        clients = connect()
        cluster.catch_up("access", "placement")
        self.assertNotIn("code", clients[0].ask("POST /v1/leaderboards", TRIAL))
        submit(clients[0], "ann", 100)
        for score, client in zip((99, 98), clients, strict=True):
            self.assertEqual(submit(client, "ann", score), record(score, score + 1))
        submit(clients[0], "bob", 50)
        cluster.catch_up("feed")
        self.assertIn("previous_leader", str(clients[0].ask("GET /v1/events?type=level.leader_changed")))
        count = run(cluster.tools / "psql", "-XAtqc", "SELECT count(*) FROM history_scores('default')", cluster.settings(0)["history"])
        self.assertEqual(count.strip(), "4")
        clients[0].ask("DELETE /v1/users/ann")
        cluster.catch_up("feed", "retention", "deliveries")
        self.assertNotIn('"ann"', json.dumps(clients[0].ask("GET /v1/events")["events"]))
        self.assertIn("user.erased", cluster.subjects())
        self.assertNotIn("level.", cluster.subjects())
        submit(clients[0], "bob", 49)
        cluster.levels = "on"
        cluster.restart()
        for client in connect():
            self.assertEqual(submit(client, "bob", 49), record(49, 50))
            self.assertEqual(submit(client, "bob", 48), record(48, 49))
        cluster.catch_up("feed", "deliveries")
        self.assertIn("level.score_changed", cluster.subjects())
