"""The rules of docs/reference/sdks.md. test_rules and Tests/Godot run these tests for each client."""

import base64
import itertools
import json
import os
import random
import ssl
import struct
import tempfile
import threading
import time
from concurrent.futures import Future
from contextlib import ExitStack, suppress
from functools import cache
from pathlib import Path
from string import Template

from credentials import ConcurrentSignIn, TokenMaking
from languages import DRIVERS, WORK
from laureld import REPOSITORY, Document
from levels_and_friends import Friends
from player_tokens import SECRET, SIGNING_KEYS, token
from processes import run
from proxy import Proxy, Seen
from results import Results
from sdk_driver import RENEWABLE, Driver
from stage import SUM
from waiting import PATIENCE, eventually

CASES = json.loads((REPOSITORY / "sdks/cases.json").read_text())["cases"]
LOGIN_SECRET = f"login-{SECRET}"
LOGIN_KEY = {"id": "k", "algorithm": "HS256", "material": base64.b64encode(LOGIN_SECRET.encode()).decode()}


@cache
def clock_library() -> Path:
    run("cc", "-shared", "-fPIC", "-o", WORK / "clock.so", DRIVERS / "clock.c")
    return WORK / "clock.so"


@cache
def certificate_and_key() -> tuple[Path, Path]:
    certificate, key = WORK / "certificate", WORK / "key"
    run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=test", "-out", certificate, "-keyout", key,
        "-addext", "subjectAltName=IP:127.0.0.1")
    return certificate, key


class Rules(Results):
    def options(self, **more: object) -> Document:
        self.store = Path(tempfile.mkdtemp(dir=self.folder))
        key = {} if more.keys() & {"tokens", "publishable_key"} else {"key": self.key}
        return {"url": self.proxy.url, "store": str(self.store), **key, **more}

    def test_cases(self) -> None:
        shared = self.enterContext(Driver(self.client, self.options()))
        for case in sorted(CASES, key=lambda case: "clock" in case):
            if "clock" in case and self.project == "default":
                self.enter_test_project()
                self.configure(player_tokens=SIGNING_KEYS)
            # A restart kills the process. A leaked stream must keep it from ending, before the next case deletes the leaderboard.
            is_alone = self.client not in RENEWABLE or any("restart" in step or step.get("call") == "live" for step in case["steps"])
            with self.subTest(case["title"]):
                self.play(case, None if is_alone else shared)
        shared.end()

    def test_the_queue_refuses_an_oversized_attachment_and_omits_one_without_room(self) -> None:
        step, start = {"call": "enqueue", "user": "ann", "score": "1"}, "AAAA" * (2**20 // 3)
        self.play({"steps": [step | {"attachment": start + "AAA=", "expect": {"error": "too_long"}},
                             step | {"attachment": start + "AA=="}, step | {"user": "bob", "attachment": "YQ=="},
                             {"call": "flush", "handled": ["sent ann", "sent bob"]},
                             {"call": "rank", "user": "bob", "expect": {"attachment_bytes": None}}], "scores": {"ann": 1, "bob": 1}})

    def test_starting_a_run_sends_the_build(self) -> None:
        step = {"call": "start_run", "user": "ann", "faults": ["422:build_refused"], "expect": {"error": "build_refused"}}
        self.play({"steps": [step | {"build": "1.0"}, step]})
        self.assertEqual([json.loads(seen.body).get("build", "absent") for seen in self.proxy.seen], ["1.0", "absent"])

    def test_without_its_own_handler_an_uncertain_score_is_reported_as_refused(self) -> None:
        if self.client == "godot":
            self.skipTest("The add-on has signals instead of handlers.")
        self.play({"options": {"omit_uncertain": True}, "steps": [
            {"call": "enqueue", "user": "a"},
            {"call": "flush", "faults": ["pass", "drop", "drop", "drop"], "expect": {"error": "network"}},
            {"call": "flush", "restart": {"hours": 25}, "handled": ["refused a idempotency_key_forgotten"], "expect": {"count": 0}}]})

    def test_live_boards_beyond_twenty_are_polled(self) -> None:
        self.play({"steps": [*({"call": "live", "limit": limit} for limit in range(2, 22)),
                             {"call": "live", "limit": 1, "others": {"ann": 2, "bob": 1}, "hear": {"entries": ["1 ann 2"], "total": 2}},
                             {"others": {"bob": 2}, "hear": {"entries": ["1 bob 3"]}, "subscriptions": [20]}]})

    def play(self, case: Document, shared: Driver | None = None) -> None:
        self.renew_proxy()
        self.create("race", case.get("race", SUM))
        self.create("best")
        if "clock" in case:
            self.ask("POST", f"/v1/leaderboards/race/clock?to={case['clock']}")
        self.kept = {"login": token("mona", project=None, secret=LOGIN_SECRET, iss="https://login.example", aud="game")}
        options = self.options(**case.get("options", {}))
        if "tokens" in options:
            project = None if "project" in options else self.project
            options["tokens"] = [seconds and token("ann", seconds, project) for seconds in options["tokens"]]
        if "publishable_key" in options:
            self.configure(issuers=[{"name": "login", "issuer": "https://login.example", "audiences": ["game"], "keys": [LOGIN_KEY]}])
            options |= {"publishable_key": self.make_key("publishable"), "project": self.project}
        environment = self.with_own_clock() if any("skew" in step for step in case["steps"]) else None
        with ExitStack() as stack:
            driver = shared.renew(options) if shared else stack.enter_context(Driver(self.client, options, env=environment))
            for step in map(self.with_kept, case["steps"]):
                if "restart" in step:
                    stack.close()
                if "skew" in step:
                    with (self.folder / "skew").open("r+b") as file:
                        file.write(struct.pack("q", step["skew"]))
                if "restart" in step:
                    self.proxy.otherwise = lambda _: "pass"
                    self.age_records(step["restart"].get("hours", 0))
                    store = Path(f"{self.store}{step['restart'].get('device', '')}")
                    store.mkdir(exist_ok=True)
                    driver = stack.enter_context(Driver(self.client, options | step["restart"] | {"store": str(store)}, env=environment))
                self.take(step, driver)
            if not shared:
                driver.end()
        if "scores" in case:
            eventually(lambda: not any(seen.is_open and seen.body for seen in self.proxy.seen))
            self.assertEqual(self.scores("race"), self.with_kept(case["scores"]))

    def with_own_clock(self) -> dict[str, str]:
        """The environment of a driver whose clock is ahead by the seconds in a file."""
        (self.folder / "skew").write_bytes(bytes(8))
        return os.environ | {"LD_PRELOAD": str(clock_library()), "TENFOLD_CLOCK": str(self.folder / "skew")}

    def with_kept(self, document: Document) -> Document:
        return dict(json.loads(Template(json.dumps(document)).substitute(self.kept)))

    def take(self, step: Document, driver: Driver) -> None:
        before = len(self.proxy.seen)
        self.proxy.faults += step.get("faults", [])
        if "network" in step:
            self.proxy.otherwise = lambda _: str(step["network"])
        if "polls" in step:
            self.proxy.otherwise = lambda seen: str(step["polls"]) if "/top" in seen.path else "pass"
        if "streams" in step:
            self.proxy.otherwise = lambda seen: str(step["streams"]) if "/live" in seen.path else "pass"
        for user, is_blocked in step.get("blocked", {}).items():
            self.block(user, is_blocked)
        if "delete" in step:
            self.ask("DELETE", f"/v1/leaderboards/{step['delete']}")
        if "admin" in step:
            self.assertNotIn("code", self.ask("POST", step["admin"], step.get("admin_body")))
        for user, score in step.get("others", {}).items():
            self.submit("race", user, score)
        for number in range(step.get("fill", 0)):
            (self.store / f"{number + 100:010}-k{number}").write_text('0\n{"leaderboard":"race","user":"many","score":1}')
        if "damage" in step:
            min(self.store.iterdir()).write_text(step["damage"])
        if "call" in step:
            answer, expected = driver.call(**step), {"error": None, **step.get("expect", {})}
            self.assertEqual({name: answer.get(name) and "…" if value == "…" else answer.get(name) for name, value in expected.items()},
                             expected, f"{step} returned {answer}")
            self.kept |= {name: answer[field] for name, field in step.get("keep", {}).items()}
            for name, field in step.get("keep_only", {}).items():
                (self.kept[name],) = answer[field]
        if "requests" in step:
            self.assertEqual(len(self.proxy.seen) - before, step["requests"], step)
        self.check_queue(step, self.proxy.seen[before:])
        if "handled" in step:
            self.assertEqual([event["event"] for event in driver.events], step["handled"])
            driver.events.clear()
        if "hear" in step:
            driver.hear(step["hear"])
        if "subscriptions" in step:
            eventually(lambda: self.subscriptions() == step["subscriptions"])
        if "quiet" in step:
            # Several polls long. A slow machine can only make this pass.
            before = len(self.proxy.seen)
            time.sleep(0.5)
            self.assertEqual([seen.path for seen in self.proxy.seen[before:] if step["quiet"] in seen.path], [])

    def check_queue(self, step: Document, requests: list[Seen]) -> None:
        if "queued" in step:
            bodies = [json.loads(record.read_text().split("\n")[1]) for record in sorted(self.store.glob("0*"))]
            self.assertEqual(" ".join(",".join(body["scores"]) for body in bodies if "scores" in body), step["queued"], step)
        if "days_old" in step:
            ages = [round(json.loads(seen.body)["age_ms"] / 86_400_000) for seen in requests if seen.body]
            self.assertEqual(ages, step["days_old"], step)

    def subscriptions(self) -> list[int]:
        """How many each open connection carries."""
        # The proxy notices that a client has left when it has something for it.
        self.submit("race", f"passer-by{time.monotonic_ns()}", 0)
        return [seen.path.count("subscription=") * (seen.status == 200) for seen in self.proxy.seen if seen.is_open]

    def block(self, user: str, is_blocked: bool) -> None:
        self.ask("PUT" if is_blocked else "DELETE", f"/v1/blocked/{user}")
        headers = {"Authorization": f"Bearer {token(user)}"}
        self.laureld.catch_up("access")
        self.assertEqual(self.ask("GET", "/v1/leaderboards", None, headers).get("code") == "player_blocked", is_blocked)

    def age_records(self, hours: int) -> None:
        for notes in self.store.glob("missing"):
            notes.write_text(json.dumps({board: since - hours * 3_600_000 for board, since in json.loads(notes.read_text()).items()}))
        for record in self.store.glob("0*"):
            sent_at, body = record.read_text().split("\n")
            if int(sent_at):
                record.write_text(f"{int(sent_at) - hours * 3_600_000}\n{body}")

    def test_the_queue_of_an_earlier_release_is_drained(self) -> None:
        recordings = sorted(REPOSITORY.glob("Tests/Golden/*/queues.json"))
        self.assertTrue(recordings)
        sdk = {"python_async": "python", "unity": "csharp"}.get(self.client, self.client)
        for recording in recordings:
            self.create("race", SUM)
            self.create("best")
            options = self.options()
            for name, text in json.loads(recording.read_text())[sdk].items():
                (self.store / name).write_bytes(text.encode())
            # Older than the server remembers, even on the day of the recording.
            self.age_records(24 * 365)
            # Queues of a418e0b5 had neither attachments nor the device's time.
            attached = {} if recording.parent.name == "a418e0b5" else {"cy": 1}
            runners = {} if recording.parent.name in ("a418e0b5", "0976356f") else {"dee": 9}
            self.create("laps", {"dimensions": [{"name": "track", "of": "run"}], "runs": {}})
            run_on_alps = {"user": "dee", "dimensions": {"track": "alps"}}
            self.proxy.names["TICKET"] = self.ask("POST", "/v1/leaderboards/laps/runs", run_on_alps)["ticket"]
            with Driver(self.client, options) as driver:
                self.assertEqual(driver.call("flush")["count"], 0)
                users = ["bob", "änn", "änn", *attached, *runners]
                self.assertEqual([event["event"] for event in driver.events], [f"sent {user}" for user in users])
                for user in attached:
                    self.assertEqual(driver.call("attachment", board="best", user=user)["attachment"], "Z2hvc3Q=")
            self.assertEqual([self.scores("best"), self.scores("race")], [{"bob": 1.5, **attached}, {"änn": 12}])
            entry = self.ask("GET", "/v1/leaderboards/race/top?metadata=true")["entries"][0]
            self.assertEqual((entry["metadata"], entry["updated_at"]), ({"car": "rød"}, "2023-11-14T22:13:20.123Z"))
            on_alps = self.ask("GET", "/v1/leaderboards/laps/top?dimension=track:alps")["entries"]
            self.assertEqual({entry["user"]: entry["score"] for entry in on_alps}, runners)

    def test_the_largest_attachment_gets_extra_time_and_comes_back(self) -> None:
        self.create("race")
        ghost = base64.b64encode(random.Random(3).randbytes(2**20)).decode()
        self.proxy.faults = ["slow"]
        with Driver(self.client, self.options(timeout=1, deadline=1, tries=1)) as driver:
            self.assertEqual(driver.call("submit", user="ann", attachment=ghost).get("error"), None)
        with Driver(self.client, self.options()) as driver:
            self.assertTrue(driver.call("attachment", user="ann")["attachment"] == ghost)

    def test_each_try_is_signed_anew(self) -> None:
        self.create("race", SUM)
        self.configure(submit_secret=SECRET)
        self.assertEqual(self.ask("POST", "/v1/scores/update", {"updates": []}).get("code"), "signature_invalid")
        # The node refuses signatures from the second of its start.
        second = int(time.time())
        eventually(lambda: int(time.time()) > second)
        self.proxy.faults = ["lose"]
        with Driver(self.client, self.options(secret=SECRET)) as driver:
            self.assertEqual(driver.call("submit", user="änn").get("replayed"), True)
            updates = [{"leaderboard": "race", "user": "bob", "score": 1}]
            self.assertIn("answer", driver.call("request", method="POST", path="/v1/scores/atomic", body={"updates": updates}))

    def test_an_unknown_certificate_gets_no_key(self) -> None:
        certificate, key = certificate_and_key()
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(certificate, key)
        self.proxy = Proxy(self.port, context)
        self.addCleanup(self.proxy.close)
        with Driver(self.client, self.options()) as driver:
            self.assertEqual((driver.call("top")["error"], self.proxy.seen), ("network", []))
        # The others take their authorities only from the system.
        if self.client.startswith(("javascript", "python")):
            trusting = self.environment | dict.fromkeys(["SSL_CERT_FILE", "NODE_EXTRA_CA_CERTS"], str(certificate))
            with Driver(self.client, self.options(), env=trusting) as driver:
                self.assertEqual(driver.call("top")["error"], "unknown_leaderboard")


class Endurance(Rules):
    def test_the_sum_is_exact_if_a_fifth_of_the_answers_is_lost(self) -> None:
        self.create("race", SUM)
        chance = random.Random(1)
        self.proxy.keeps_connections = True
        self.proxy.otherwise = lambda _: chance.choice(["lose", "cut"]) if chance.random() < 0.2 else "pass"
        with Driver(self.client, self.options()) as driver:
            for number in range(1, 1001):
                answer = driver.call("submit", user="ann", score=str(number))
                while answer.get("error") == "network":
                    answer = driver.call("submit", user="ann", score=str(number), key=answer["key"])
                self.assertEqual(answer.get("score"), str(number * (number + 1) // 2), answer)
        self.assertEqual(self.scores("race"), {"ann": 500_500})
        self.assertGreater(len(self.proxy.seen), 1200)

    def test_a_queue_that_is_killed_200_times_loses_and_doubles_nothing(self) -> None:
        self.create("race", SUM)
        chance, options, numbers = random.Random(2), self.options(automatic=True), itertools.count()
        stored: list[str] = []
        for _ in range(200):
            victim = self.doom(chance)
            with Driver(self.client, options) as driver, suppress(EOFError, BrokenPipeError):
                victim.set_result(driver)
                # Two scores make at least the six moments.
                for user in map(str, itertools.islice(numbers, 2)):
                    self.assertIn("count", driver.call("enqueue", user=user))
                    stored.append(user)
                driver.line("its end")
        self.proxy.otherwise, self.proxy.answered = lambda _: "pass", lambda: None
        with Driver(self.client, options) as driver:
            self.assertEqual(driver.call("flush")["count"], 0)
        found = self.scores("race")
        self.assertEqual((set(found.values()), set(stored) - found.keys()), ({1}, set()))
        sent = [int(json.loads(seen.body)["user"]) for seen in self.proxy.seen if seen.body]
        self.assertEqual(list(dict.fromkeys(sent)), sorted(map(int, found)))
        self.assertGreater(min(len(stored), len(sent) - len(found)), 50)

    def doom(self, chance: random.Random) -> Future[Driver]:
        """Kills a driver at one of the next six moments at which a request or an answer passes, or while it works on that."""
        victim: Future[Driver] = Future()
        moments, last, lag = itertools.count(), chance.randrange(6), chance.choice([0, chance.random() / 100])

        def tick() -> None:
            if next(moments) == last:
                threading.Timer(lag, victim.result(PATIENCE).process.kill).start()

        def arrive(_: Seen) -> str:
            tick()
            return "pass"

        self.proxy.otherwise, self.proxy.answered = arrive, tick
        return victim


class NativeRules(Endurance, ConcurrentSignIn, TokenMaking, Friends):
    """The tests that the C#, Swift and Godot clients share."""
