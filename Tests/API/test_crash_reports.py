"""A real node that dies names the requests in flight, and no secret. crash.c holds them in flight."""

import datetime
import json
import platform
import re
import resource
import signal
import socket
import urllib.parse
from pathlib import Path

from configured import ConfiguredTest
from fixtures.secure import DATA, END_STREAM, Frame, SecureTest
from laureld import BACKTRACES
from player_tokens import SIGNING_KEYS, token
from processes import run
from stage import SUM
from waiting import PATIENCE, eventually

UPDATE = "/v1/scores/update"
FORM, LINES = "application/x-www-form-urlencoded", "application/x-ndjson"
TRAP = signal.SIGILL if platform.machine() == "x86_64" else signal.SIGTRAP
FATAL = (signal.SIGILL, signal.SIGTRAP, signal.SIGSEGV, signal.SIGBUS, signal.SIGABRT, signal.SIGFPE)


def score(user: str) -> str:
    return json.dumps({"leaderboard": "race", "user": user, "score": 1})


def command(*words: str) -> str:
    return f"*{len(words)}\r\n" + "".join(f"${len(word)}\r\n{word}\r\n" for word in words)


class CrashTest(ConfiguredTest):
    def setUp(self) -> None:
        super().setUp()
        run("clang", "-shared", "-fPIC", "-o", self.folder / "crash.so", Path(__file__).with_name("crash.c"))

    def start(self, *settings: str, **variables: str) -> None:
        variables = {"LD_PRELOAD": str(self.folder / "crash.so"), "SWIFT_BACKTRACE": "enable=no", **variables}
        super().start("redis=127.0.0.1:0", "log-write-method=plain", *settings, **variables)
        resource.prlimit(self.node.process.pid, resource.RLIMIT_CORE, (0, 0))
        self.ports["redis"] = self.node.port("redis")

    def send(self, listener: str, text: str) -> socket.socket:
        client = self.enterContext(socket.create_connection(("127.0.0.1", self.ports[listener]), PATIENCE))
        client.sendall(text.encode())
        return client

    def redis(self, *commands: str) -> None:
        client = self.send("redis", command("AUTH", self.key))
        self.assertEqual(client.recv(99), b"+OK\r\n")
        client.sendall("".join(commands).encode())

    def last_words(self, number: int) -> list[str]:
        """The report's messages. `output` gets all that the node has written."""
        self.assertEqual(self.node.process.wait(PATIENCE), -number)
        self.output = self.node.unread()
        self.assertNotIn("lrl_", self.output)
        messages = re.findall(r"(?m)^\S+ critical laurel: node=\S+ \[CrashReport\] (.*)$", self.output)
        self.assertRegex(messages[0], rf"^the node has crashed with {signal.Signals(number).name} in thread \d+$")
        return messages[1:]

    def requests_at_death(self) -> list[str]:
        self.node.process.send_signal(signal.SIGSEGV)
        # The test's last read may not have been crossed off yet.
        lines = [line for line in self.last_words(signal.SIGSEGV)[1:] if "/top" not in line]
        return [re.sub(r'^request | age_ms=\d+.*|(?<=key=)"[^"]+"', "", line) for line in lines]


class Reports(CrashTest):
    def post(self, listener: str, path: str, body: str, *headers: str, missing: int = 0, kind: str = "application/json") -> None:
        head = [f"POST {path} HTTP/1.1", "Host: x", f"Content-Type: {kind}", f"Content-Length: {len(body) + missing}", *headers]
        self.send(listener, "\r\n".join([*head, "", body]))

    def sign_in(self, operator: str) -> str:
        client = self.connect("admin")
        client.request("POST", "/sign-in", urllib.parse.urlencode({"token": operator}), {"Content-Type": FORM})
        return client.getresponse().headers["Set-Cookie"].split(";")[0]

    def test_every_kind_of_request_is_named(self) -> None:
        self.start()
        self.ask("POST", "/v1/leaderboards", {"id": "race", **SUM})
        self.ask("PATCH", "/admin/v1/projects/default/settings", {"player_tokens": SIGNING_KEYS})
        operator = (self.folder / "laurel-data/operator.key").read_text().strip()
        key, player = f"X-Api-Key: {self.key}", 'Zoë "\\'
        # These wait for the rest of their bodies.
        self.post("admin", "/admin/v1/projects/default/keys", "{", f"Authorization: Bearer {operator}", missing=9)
        self.post("admin", f"/admin/v1/projects/{self.key.lower()}/keys", "{", f"Authorization: Bearer {operator}", missing=9)
        self.post("admin", "/reset?code=lrl_secret", "a", missing=9, kind=FORM)
        self.post("admin", "/p/default/leaderboards/race/import?do=upload", "-", f"Cookie: {self.sign_in(operator)}",
                  missing=999, kind="multipart/form-data; boundary=x")
        # These wait for the disk.
        (self.folder / "hold-disk").touch()
        self.redis(command("EVAL", "return redis.call('set', KEYS[1], ARGV[1])", "1", "lrl_key", "lrl_argument"))
        self.post("http", UPDATE, score("short"), key)
        self.post("http", UPDATE, score(player), f"Authorization: Bearer {token(player)}", "Laurel-Project: default")
        self.post("http", UPDATE, f'{{"updates":[{score("general")}]}}', key)
        self.post("http", "/v1/scores/bulk", score("upload"), key, kind=LINES)
        self.post("http", "/v1/scores/bulk", score("streamed"), key, "Accept: application/x-ndjson", kind=LINES)
        self.redis(command("zincrby", "race", "1", "single"))
        self.redis(command("ZINCRBY", "race", "1", "piped"), command("lrl_password"), command("zcount", "race", "0", "1"),
                   command("zincrby", "race", "1", "piped"))
        self.redis()
        eventually(lambda: len(self.ask("GET", "/v1/leaderboards/race/top?relaxed=true")["entries"]) == 7)
        self.assertCountEqual(self.requests_at_death(), [
            'route="POST /admin/v1/projects/{project}/keys" project="default" administrator="operator"',
            'route="POST /admin/v1/projects/{project}/keys" administrator="operator"',
            'route="dashboard POST /reset"',
            'route="dashboard POST /p/{project}/leaderboards/*/import" project="default" administrator="operator"',
            r'route="POST /v1/scores/update" project="default" player="Zo\xc3\xab \x22\x5c"',
            *(f'route="{route}" project="default" key=' for route in (
                *[f"POST {UPDATE}", "POST /v1/scores/bulk"] * 2, "Redis ZINCRBY", "Redis ZINCRBY ZCOUNT", "Redis EVAL")),
        ])

    def test_each_fatal_signal_is_reported_in_local_time_and_ends_the_node(self) -> None:
        for number in FATAL:
            self.start(TZ="XYZ+3:30")
            before = datetime.datetime.now(datetime.UTC).replace(microsecond=0) - datetime.timedelta(seconds=1)
            self.node.process.send_signal(number)
            self.assertEqual(self.last_words(number), ["requests in flight: 0"])
            time = datetime.datetime.fromisoformat(self.output.splitlines()[-1].split()[0])
            self.assertEqual(time.utcoffset(), -datetime.timedelta(hours=3.5))
            self.assertTrue(before <= time <= datetime.datetime.now(datetime.UTC), time)

    def test_the_culprit_is_first_among_many_and_the_backtrace_follows(self) -> None:
        self.start(**BACKTRACES)
        for _ in range(30):
            self.post("admin", "/reset", "a", missing=9, kind=FORM)
        self.ask("GET", "/admin/v1/projects/default")
        self.redis(command("EVAL", "return math.acos(1)", "1", "race"))
        step, count, *lines = self.last_words(TRAP)
        self.assertEqual(step, 'this thread runs a step or script of project="default"')
        self.assertEqual(len(lines), 20)
        self.assertIn(int(count.removeprefix("requests in flight: ")), range(21, 32))
        self.assertRegex(lines[0], r'^request route="Redis EVAL" project="default" key="[^"]+" age_ms=\d+')
        self.assertRegex(self.output, r"(?s)\[CrashReport\].*Program crashed.*crash\.so")

    def test_a_crash_in_a_task_names_its_request(self) -> None:
        self.start()
        upload = self.connect()
        upload.request("POST", "/v1/scores/bulk", None, {
            "X-Api-Key": self.key, "Content-Type": LINES, "Content-Encoding": "gzip", "Content-Length": "99", "Expect": "100-continue"})
        self.assertEqual(upload.sock.recv(12), b"HTTP/1.1 100")
        self.post("admin", "/reset", "a", missing=9, kind=FORM)
        self.ask("GET", "/admin/v1/projects/default")
        upload.send(b"crash")
        _, first, *_ = self.last_words(TRAP)
        self.assertRegex(first, r'route="POST /v1/scores/bulk" project="default" key=.* \(this thread runs its task\)')

    def test_a_stack_overflow_on_a_scripts_thread_is_reported(self) -> None:
        self.start()
        self.redis(command("EVAL", "for i = 1, 5e6 do end return math.acos(2)", "1", "race"))
        step, _, line = self.last_words(signal.SIGSEGV)
        self.assertIn('project="default"', step)
        self.assertIn('route="Redis EVAL"', line)


class SecureReports(CrashTest, SecureTest):
    def test_http2_requests_are_named(self) -> None:
        self.serve()
        (self.folder / "hold-disk").touch()
        client = self.client()
        client.send(client.head(1, f"POST {UPDATE}"), Frame(DATA, END_STREAM, 1, score("whole").encode()),
                    client.head(3, "POST /v1/scores/bulk", content_type=LINES),
                    Frame(DATA, END_STREAM, 3, score("task").encode()))
        eventually(lambda: len(json.loads(self.curl("/v1/leaderboards/race/top?relaxed=true"))["entries"]) == 2)
        expected = [f'route="POST {path}" project="default" key=' for path in (UPDATE, "/v1/scores/bulk")]
        self.assertCountEqual(self.requests_at_death(), expected)
