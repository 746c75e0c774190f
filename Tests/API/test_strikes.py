"""A struck score leaves every ranking as if it had never been sent."""

import random
import threading
from concurrent.futures import ThreadPoolExecutor

from fixtures.strikes import W10, WEEKS, StrikeTest
from html_forms import Form
from laureld import PROGRAMS, Document
from player_tokens import token
from processes import run
from stage import SUM, Stage
from sweep.listeners import Listeners


class WholeHistory(StrikeTest):
    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        cls.node.administer("PATCH", "/projects/play/settings", {"history": "all"})
        cls.node.make_key("play", "read")

    def test_a_backdated_score_is_not_in_a_snapshot_that_a_test_clock_took_earlier(self) -> None:
        self.play("backdated", 5, 7, now=WEEKS["now"], windows=[{"name": "week", "every": "week", "snapshots": 3}], **SUM)
        self.end_week("backdated")
        self.submit("backdated", "eve", 100, at="2031-03-06T12:00:00Z")
        early, _, late = self.ids("backdated", 3)
        for score, method, total, snapshot in (late, "PUT", 12, 12), (late, "DELETE", 112, 12), (early, "PUT", 107, 7):
            self.assertEqual(self.strike("backdated", score, method), [])
            self.assertEqual([self.scores("backdated"), self.scores("backdated", **W10)], [{"eve": total}, {"eve": snapshot}])

    def fill(self, board: str, operators: tuple[str, ...], runs: list[Document], without: set[int]) -> None:
        self.create(
            board, now=WEEKS["now"], windows=[*WEEKS["windows"], {"name": "past", "every": "week", "snapshots": 3}],
            columns=[{"name": f"c{index}", "type": "integer", "operator": each} for index, each in enumerate(operators)],
            dimensions=["clan", {"name": "car", "of": "run"}], groups=[{"dimension": "clan"}])
        for index, score in enumerate(runs):
            if index == 6:
                self.end_week(board)
            if index not in without:
                self.assertIn("rank", self.node.ask("POST", "/v1/scores/update", {"leaderboard": board, **score}))

    def rankings(self, board: str) -> Document:
        found = {}
        for season in ({}, W10, {"window": "week"}, {**W10, "window": "past"}):
            found[f"{season}"] = self.node.on(board, "GET /groups", **season)["groups"]
            for dimension in (None, "clan:owls", "car:red", "car:blue"):
                found[f"{season} {dimension}"] = self.node.on(board, "GET /top", metadata="true", dimension=dimension, **season)["entries"]
        return found

    def test_all_rankings_equal_those_of_a_leaderboard_that_never_got_the_scores(self) -> None:
        kinds = [("best",), ("sum",), ("latest",), ("min",), ("best", "best"), ("max", "count", "sum", "latest")]
        for seed, operators in enumerate(kinds):
            with self.subTest(operators=operators):
                dice, board = random.Random(seed), f"real{seed}"
                runs = [{
                    "user": "eve" if index % 6 else "ann", "scores": [dice.randrange(5) for _ in operators], "metadata": {"run": index},
                    "at": f"2031-03-{5 if index < 6 or index == 9 else 12:02}T10:{minute:02}:00Z",
                    "dimensions": {"clan": "owls", "car": dice.choice(["red", "blue"])},
                    **({"operator": "set"} if index == 3 and seed % 2 else {}),
                } for index, minute in enumerate(dice.sample(range(60), 10))]
                self.fill(board, operators, runs, set())
                original = self.rankings(board)
                ids = dict(zip((index for index in range(10) if index % 6), self.ids(board, 8), strict=True))
                struck = dice.sample(sorted(ids), 5)
                for index in struck:
                    self.assertEqual(self.strike(board, ids[index]), [])
                self.fill(f"twin{seed}", operators, runs, set(struck))
                self.assertEqual(self.rankings(board), self.rankings(f"twin{seed}"))
                for index in struck:
                    self.assertEqual(self.strike(board, ids[index], "DELETE"), [])
                self.assertEqual(self.rankings(board), original)

    def test_a_replay_and_its_undo_keep_strikes(self) -> None:
        ids = self.play("replayed", 30, 9999, 50, 70)
        self.strike("replayed", ids[1])
        path = self.replay("replayed", columns=[{"name": "score", "operator": "sum"}])
        self.assertEqual(self.scores("replayed"), {"eve": 150})
        self.submit("replayed", "eve", 1)
        self.assertEqual(self.strike("replayed", ids[3]), [])
        self.assertEqual(self.scores("replayed"), {"eve": 81})
        self.node.on("replayed", f"POST {path}/undo")
        self.node.catch_up("feed", "replays")
        self.assertEqual(self.node.on("replayed", f"GET {path}")["state"], "ready")
        self.assertEqual(self.scores("replayed"), {"eve": 50})

    def test_scores_that_a_replay_took_out_stay_out(self) -> None:
        self.play("cleaned", 500)
        self.replay("cleaned", without_users=["eve"])
        for score in (30, 9999):
            self.submit("cleaned", "eve", score)
        self.strike("cleaned", self.ids("cleaned", 3)[2])
        self.assertEqual(self.scores("cleaned"), {"eve": 30})

    def test_a_window_that_a_replay_adds_follows_strikes_and_their_undoing(self) -> None:
        ids = self.play("widened", 30, 50, 9999, now=WEEKS["now"])
        self.strike("widened", ids[2])
        self.replay("widened", windows=WEEKS["windows"])
        self.strike("widened", ids[1])
        self.assertEqual(self.scores("widened", **W10), {"eve": 30})
        self.strike("widened", ids[2], "DELETE")
        self.assertEqual(self.scores("widened", **W10), {"eve": 9999})

    def test_a_restored_score_opens_its_season_in_a_window_that_a_replay_added(self) -> None:
        (only,) = self.play("lonely", 30, now=WEEKS["now"])
        self.strike("lonely", only)
        self.replay("lonely", windows=WEEKS["windows"])
        self.strike("lonely", only, "DELETE")
        self.assertEqual(self.scores("lonely", **W10), {"eve": 30})

    def test_a_restored_entry_returns_to_the_group_of_its_season(self) -> None:
        self.create("clans", **WEEKS, dimensions=["clan"], groups=[{"dimension": "clan", "switching": "next_season"}])
        self.submit("clans", "eve", 30, dimensions={"clan": "owls"})
        (only,) = self.ids("clans", 1)
        self.strike("clans", only)
        self.node.on("clans", "PUT /memberships/eve", group="bees")
        self.strike("clans", only, "DELETE")
        self.assertEqual(self.scores("clans", dimension="clan:owls", **W10), {"eve": 30})
        self.assertEqual(self.scores("clans", dimension="clan:bees"), {"eve": 30})

    def test_a_sum_needs_no_earlier_events_and_undoing_needs_none_at_all(self) -> None:
        ids = self.play("total", 30, 9999, 50, **SUM, **WEEKS)
        self.expire(ids[0])
        self.assertEqual(self.strike("total", ids[1]), [])
        self.assertEqual([self.scores("total"), self.scores("total", **W10)], [{"eve": 80}] * 2)
        self.expire(*ids)
        self.submit("total", "eve", 1)
        self.assertEqual(self.strike("total", ids[1], "DELETE"), ["unrecorded_scores"])
        self.assertEqual([self.scores("total"), self.scores("total", **W10)], [{"eve": 10080}] * 2)

    def test_a_superseded_score_is_not_added_blindly(self) -> None:
        self.play("reset", 9999, **SUM)
        self.submit("reset", "eve", 10, operator="set")
        ids = self.ids("reset", 2)
        self.strike("reset", ids[0])
        self.expire(*ids)
        self.assertEqual(self.node.on("reset", f"DELETE /strikes/{ids[0]}")["code"], "history_incomplete")

    def test_a_lost_score_is_known_from_the_next_event(self) -> None:
        ids = self.play("gap", 30, 80, 9999)
        self.expire(ids[1])
        self.assertEqual(self.strike("gap", ids[2]), ["estimated_time"])
        self.assertEqual(self.scores("gap"), {"eve": 80})

    def test_an_expired_struck_score_is_no_fallback(self) -> None:
        ids = self.play("twice", 5000, 9999)
        self.strike("twice", ids[0])
        self.expire(ids[0])
        self.assertEqual(self.node.on("twice", f"PUT /strikes/{ids[1]}")["code"], "history_incomplete")

    def test_unknown_scores_need_force(self) -> None:
        ids = self.play("unknown", 30, 9999, **WEEKS)
        self.expire(ids[0])
        self.assertEqual(self.node.on("unknown", f"PUT /strikes/{ids[1]}")["code"], "history_incomplete")
        self.assertEqual(self.scores("unknown"), {"eve": 9999})
        self.assertIn("missing_scores", self.strike("unknown", ids[1], force="true"))
        self.assertEqual([self.scores("unknown"), self.scores("unknown", **W10)], [{"eve": 30}, {}])
        self.strike("unknown", ids[1], "DELETE")
        self.assertEqual(self.scores("unknown", **W10), {"eve": 9999})


class DefaultHistory(StrikeTest):
    def test_a_score_that_the_cheat_hid_counts_without_being_an_event(self) -> None:
        ids = self.play("race", 30, 9999, 50)
        self.strike("race", ids[1], dry_run="true")
        self.assertEqual(self.scores("race"), {"eve": 9999})
        self.assertEqual(self.strike("race", ids[1]), ["unrecorded_scores"])
        self.assertEqual(self.scores("race"), {"eve": 50})
        self.assertEqual(self.node.ask("GET", "/v1/events?type=score.kept")["events"], [])
        again = self.node.on("race", f"PUT /strikes/{ids[1]}")
        self.assertEqual((again["changed"], again["exact"]), (False, False))

    def test_concurrent_scores_count_once_after_a_restart(self) -> None:
        (cheat,), done = self.play("busy", 9999, **SUM), threading.Event()
        self.node.restart(orderly=False)

        def send() -> int:
            count = 0
            while count < 1000 and not done.wait(0.002):
                count += self.submit("busy", "eve", 1)["accepted"]
            return count

        with ThreadPoolExecutor() as pool:
            sent = pool.submit(send)
            warnings = [self.strike("busy", cheat, method) for method in ("PUT", "DELETE", "PUT")]
            done.set()
        self.assertEqual((self.scores("busy"), warnings), ({"eve": sent.result()}, [[], [], []]))

    def test_a_stored_season_stays_changed_after_restarts(self) -> None:
        ids = self.play("cup", 30, 9999, **WEEKS, rewards=[{"name": "gold", "rank": 1}])
        self.submit("cup", "ann", 40)
        self.end_week("cup")
        self.node.restart(orderly=True)
        self.strike("cup", ids[1])
        for orderly in (False, True):
            self.node.restart(orderly=orderly)
            self.assertEqual(self.scores("cup", **W10), {"ann": 40, "eve": 30})
        self.assertEqual(self.node.on("cup", "POST /rewards/ann/claim", **W10)["reward"], "gold")
        self.strike("cup", ids[0])
        self.node.running.close()
        run(PROGRAMS / "laureld", "verify", cwd=self.node.folder)
        self.node.start()
        self.assertEqual(self.scores("cup", **W10), {"ann": 40})

    def test_removed_scores_stay_removed(self) -> None:
        ids = self.play("removed", 500, 9999)
        self.strike("removed", ids[1])
        self.node.on("removed", "DELETE /entries/eve")
        self.submit("removed", "eve", 700)
        self.strike("removed", ids[1], "DELETE")
        self.strike("removed", self.ids("removed", 3)[2])
        self.assertEqual(self.scores("removed"), {})

    def test_expired_scores_stay_out_of_a_season_that_was_sealed_later(self) -> None:
        self.play("idle", 5, **SUM, **WEEKS, expire={"idle_days": 1})
        self.node.on("idle", "POST /clock", to="2031-03-09T12:00:00Z")
        self.node.catch_up("due_work")
        self.assertEqual(self.scores("idle"), {})
        self.submit("idle", "eve", 2)
        self.end_week("idle")
        for score, expected in zip(self.ids("idle", 2), ({"eve": 2}, {}), strict=True):
            self.strike("idle", score)
            self.assertEqual(self.scores("idle", **W10), expected)

    def test_an_erasure_removes_strikes_and_reserve_scores(self) -> None:
        self.strike("erased", self.play("erased", 9999, 50)[0])
        exported = self.node.ask("GET", "/v1/users/eve/export")
        (board,) = (each for each in exported["leaderboards"] if each["id"] == "erased")
        self.assertEqual([each["score"] for each in board["strikes"]], [9999])
        self.assertEqual([each["data"]["leaderboard"] for each in exported["unranked_scores"]].count("erased"), 1)
        self.node.ask("DELETE", "/v1/users/eve")
        self.assertEqual(self.node.on("erased", "GET /strikes")["strikes"], [])
        self.node.catch_up("feed", "retention")
        self.assertEqual(self.node.ask("GET", "/v1/events?user=eve")["events"], [])
        self.assertEqual(self.sql("SELECT id FROM history_events_1 WHERE member = 'eve'"), [])

    def test_lists_have_pages_and_ids_belong_to_one_leaderboard(self) -> None:
        ids = self.play("paged", 1, 3, 2)
        for each in ids:
            self.strike("paged", each)
        for path, name, expected in (("scores/eve", "scores", ids[::-1]), ("strikes", "strikes", sorted(ids))):
            first = self.node.on("paged", f"GET /{path}", limit=2)
            last = self.node.on("paged", f"GET /{path}", cursor=first["next"])
            self.assertEqual(([each["id"] for each in first[name] + last[name] if each["struck"]], last["next"]), (expected, None))
        self.node.on("paged", "DELETE ")
        for board in ("paged", "other"):
            self.create(board)
            self.assertEqual(self.node.on(board, f"PUT /strikes/{ids[0]}")["code"], "unknown_score")


class Moderators(Stage):
    RACE = "/v1/leaderboards/race"

    def test_retries_do_not_bring_a_score_back(self) -> None:
        self.create("race")
        cheat = {"leaderboard": "race", "user": "eve", "score": 9999}

        def send(key: str, age: int = 0, **more: object) -> object:
            return self.ask("POST", "/v1/scores/update", cheat | more, {"Idempotency-Key": key, "Idempotency-Age": str(age)}).get("code")

        send("first")
        self.laureld.catch_up("feed")
        (score,) = self.ask("GET", f"{self.RACE}/scores/eve")["scores"]
        self.ask("PUT", f"{self.RACE}/strikes/{score['id']}")
        self.assertEqual(
            [send("first"), send("import", at=score["reached_at"]), send("forgotten", 90_000), send("other", 90_000, user="ann")],
            [None, "score_struck", "idempotency_key_forgotten", None])
        self.assertEqual(self.scores("race"), {"ann": 9999})

    def test_the_dashboard_strikes_the_score_of_a_review(self) -> None:
        self.create("race")
        self.ask("PUT", f"{self.RACE}/rules", {"rules": [{"rule": "beyond", "score": 500, "then": "note"}]})
        for score in (30, 9999):
            self.submit("race", "eve", score)
        self.laureld.catch_up("feed")
        (review,) = self.ask("GET", "/v1/reviews")["reviews"]
        node = Listeners(self)
        cookie = node.admin.send(Form("POST", "/sign-in", {"token": node.operator}).request(), {}).headers["set-cookie"]
        for action, score in (("strike", 30), ("strike", 30), ("restore", 9999)):
            form = Form("POST", "/p/default/player", {"do": action, "user": "eve", "board": "race", "score": review["id"]})
            self.assertEqual(node.admin.send(form.request(), {"Cookie": cookie}).status, 303)
            self.assertEqual(self.scores("race"), {"eve": score})
        self.laureld.catch_up("access", "feed")
        event = self.ask("GET", "/v1/events?type=score.restored")["events"][0]["data"]
        audit = [(each["action"], each["target"], each["detail"]) for each in self.administer("GET", "/audit")["items"]]
        self.assertEqual([each for each in audit if each[0].startswith("score.")],
                         [(action, "default/race/eve", event["score_id"]) for action in ("score.restore", "score.strike")])
        own = self.ask("GET", "/v1/events", None, {"Authorization": f"Bearer {token('eve')}"})["events"]
        self.assertEqual({each["type"] for each in own}, {"score.changed"})
