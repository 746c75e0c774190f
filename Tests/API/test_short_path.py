"""The gateway's short path responds, counts and logs exactly as its general path does."""

import gzip
import hmac
import http.client
import json
import random
import re
import shutil
import socket
import time
from collections import Counter
from typing import Any, NamedTuple
from urllib.parse import quote, urlencode

from configured import ConfiguredTest
from player_tokens import SECRET, SIGNING_KEYS, token
from waiting import eventually

PLAYERS = ["ann", "0b9c7e52-6f1d-4a38-9c55-7d2e1f0a4b63", "zoë/+ :1", 'quo"te', "banned"]
BOARDS: dict[str, dict[str, Any]] = {
    "plain": {},
    "a-leaderboard:with-a-long-id": {
        "columns": [{"type": "integer", "operator": "sum"}], "dimensions": ["clan"], "windows": [{"name": "w", "every": "month"}]},
}
MARKUP = "<script>alert(1)</script>"
# Each is rare, and most are wrong.
HEADERS = [
    ("Origin", "https://a.games.example"), ("origin", "https://other.example"), ("Accept-Encoding", "gzip, br"),
    ("Accept-Encoding", "identity"), ("X-Forwarded-For", "203.0.113.9"), ("X-Forwarded-For", "203.0.113.9, 198.51.100.1"),
    ("Forwarded", "for=198.51.100.2"), ("Laurel-Project", "default"), ("Laurel-Project", "other"), ("Laurel-Names", "some"),
    ("Content-Type", "application/json; charset=utf-8"), ("Content-Type", "application/jsonl"), ("Idempotency-Key", "a b"),
    ("Idempotency-Key", MARKUP), ("idempotency-key", "twice"), ("Idempotency-Age", "1"), ("X-Api-Key", ""),
    ("Authorization", "Bearer a b"), ("USER-AGENT", "Game/1"),
]
PARAMETERS = [
    ("window", "w"), ("window", MARKUP), ("season", "current"), ("dimension", "clan:a b"), ("metadata", "true"), ("metadata", "1"),
    ("limit", "0"), ("radius", "1"), ("order", "asc"), ("user", "ann"), ("from_rank", "2"), ("relaxed", "true"), ("other", ""),
    ("cursor", "x"),
]
FIELDS: list[tuple[str, Any]] = [
    ("metadata", {"name": "Racer", "car": 7}), ("metadata", {"text": MARKUP}), ("dimensions", {"clan": "a b"}), ("score", 1.25),
    ("score", "x"), ("operator", "set"), ("if", {"exists": False}), ("age_ms", 0), ("updates", None), ("other", 1), ("user", MARKUP),
]
# No allowance grows back during the test.
RATE = {"requests": 1, "seconds": 3600, "burst": 5000}


class Call(NamedTuple):
    method: str
    target: str
    body: str | None
    headers: dict[str, str]


class ShortPathTests(ConfiguredTest):
    maxDiff = None

    def test_default_settings(self) -> None:
        self.compare(1)

    def test_limits_origins_and_a_blocking_filter(self) -> None:
        origins = ["https://*.games.example"]
        self.compare(2, user_rate=RATE, cors_origins=origins, denied_addresses=["203.0.113.0/24"], filter={"mode": "block"})

    def test_signatures_and_names_from_metadata(self) -> None:
        self.compare(3, submit_secret=SECRET, names={"from_metadata": True})

    def test_a_first_name_shows_at_once(self) -> None:
        self.start()
        self.ask("POST", "/v1/leaderboards", {"id": "plain"})
        self.ask("POST", "/v1/scores/update", {"leaderboard": "plain", "user": "ann", "score": 1})
        for name in (None, "Ann the Fast"):
            if name:
                self.ask("PUT", "/v1/players/ann", {"name": name})
            self.assertEqual({self.ask("GET", "/v1/leaderboards/plain/rank/ann").get("name") for _ in range(20)}, {name})

    def test_a_slow_reader_that_has_half_closed_gets_every_response(self) -> None:
        self.prepare({})
        request = f"GET /v1/leaderboards/plain/top?limit=40 HTTP/1.1\r\nHost: laurel\r\nX-Api-Key: {self.key}\r\n\r\n".encode()
        # For some of these counts, the kernel's buffers are full and the server's own isn't.
        clients = {count: self.enterContext(socket.socket()) for count in range(4, 100, 4)}
        for count, client in clients.items():
            client.settimeout(30)
            client.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1024)
            client.setsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG, 536)
            client.connect(("127.0.0.1", self.connect().port))
            client.sendall(request * count)
            client.shutdown(socket.SHUT_WR)
        for count, client in clients.items():
            with client.makefile("rb") as responses:
                self.assertEqual(responses.read().count(b'"bot-0"'), count)

    def compare(self, seed: int, **settings: object) -> None:
        short = self.play(seed, settings, {})
        # This header changes nothing, but only the general path knows that.
        general = self.play(seed, settings, {"Content-Encoding": "identity"})
        for found, expected in zip(short, general, strict=True):
            self.assertEqual(found, expected)

    def play(self, seed: int, settings: dict[str, object], extra: dict[str, str]) -> list[object]:
        self.prepare(settings)
        chance, client = random.Random(seed), self.connect()
        calls: list[Call] = []
        for _ in range(500):
            calls.append(chance.choice(calls) if calls and chance.random() < 0.1 else self.some_call(chance))
        responses = [self.send(client, call, number, extra) for number, call in enumerate(calls)]
        for call, response in list(zip(calls, responses, strict=True)):
            for cursor in re.findall(r'"(?:next|prev)":"([^"]+)"', response["body"]) if "/top?" in call.target else []:
                calls.append(call._replace(target=f"{call.target.replace('&from_rank=2', '')}&cursor={cursor}"))
                responses.append(self.send(client, calls[-1], len(responses), extra))
        self.assertGreater(sum(response["status"] == 200 for response in responses[500:]), 5)
        statuses = Counter((call.method, response["status"]) for call, response in zip(calls, responses, strict=True))
        self.assertGreater(min(statuses["GET", 200], statuses["POST", 200]), 50, statuses)
        counts = re.findall(r"(?m)^http_server_request_duration_seconds_count.*(?:update|top|rank|around).*$", self.metrics())
        self.assertGreater(len(counts), 4)
        eventually(lambda: len(self.logged()) == len(calls))
        return [*responses, *self.logged(), sorted(counts)]

    def prepare(self, settings: dict[str, object]) -> None:
        self.running.close()
        shutil.rmtree(self.folder / "laurel-data", ignore_errors=True)
        (self.folder / "access.log").unlink(missing_ok=True)
        self.start("access-log=access.log", "trusted-proxies=127.0.0.1")
        for board, definition in BOARDS.items():
            self.assertNotIn("code", self.ask("POST", "/v1/leaderboards", {"id": board, **definition}))
            self.ask("POST", "/v1/scores/update", {"updates": [{"leaderboard": board, "user": f"bot-{n}", "score": n} for n in range(40)]})
        self.assertNotIn("code", self.ask("PUT", "/v1/players/ann", {"name": "Ann the Fast"}))
        self.assertLess(self.status("PUT", "/v1/hidden/banned", self.key), 300)
        self.assertNotIn("code", self.ask("PATCH", "/admin/v1/projects/default/settings", {"player_tokens": SIGNING_KEYS, **settings}))
        self.assertEqual(self.status("GET", "/v1/leaderboards", token("probe")), 200)

    def status(self, method: str, path: str, credential: str) -> int:
        client = self.connect()
        client.request(method, path, headers={"Authorization": f"Bearer {credential}"})
        return client.getresponse().status

    def some_call(self, chance: random.Random) -> Call:
        def few(choices: list[tuple[str, Any]]) -> dict[str, Any]:
            return dict(chance.sample(choices, chance.choice([0, 0, 1, 2])))

        board, player = chance.choice([*BOARDS] * 9 + ["none"]), chance.choice(PLAYERS)
        user = chance.choice([player] * 20 + PLAYERS + ["", "caf\x1ae9"])
        headers = chance.choice([{"X-Api-Key": self.key}, {"Authorization": f"bearer {token(player)}"}])
        if chance.random() < 0.5:
            headers["Content-Type"] = "application/json"
            if chance.random() < 0.7:
                headers["Idempotency-Key"] = f"key-{chance.randrange(300)}"
            score: dict[str, Any] = {"leaderboard": board, "user": user, "score": chance.randrange(60)} | few(FIELDS)
            if chance.random() < 0.25:
                others = [score | few([*FIELDS, ("leaderboard", "plain"), ("user", "bot-1")]) for _ in range(3)]
                score = {"updates": others[:chance.randrange(4)]} | few([("user", None), ("score", None), ("other", 1)])
            return Call("POST", "/v1/scores/update", json.dumps(score), headers | few(HEADERS))
        path = chance.choice(["top", f"rank/{quote(user, safe='')}", f"around/{quote(user, safe='')}"])
        query = urlencode(({"limit": chance.choice([3, 50])} if path == "top" else {}) | few(PARAMETERS))
        return Call("GET", f"/v1/leaderboards/{quote(board)}/{path}?{query}".removesuffix("?"), None, headers | few(HEADERS))

    def send(self, client: http.client.HTTPConnection, call: Call, number: int, extra: dict[str, str]) -> dict[str, Any]:
        # A signature must be younger than the node. Every tenth is wrong.
        now, nonce = int(time.time()) + 1, f"nonce-{number:04}"
        digest = hmac.digest(SECRET.encode(), f"{now}.{nonce}.{call.body if number % 10 else ''}".encode(), "sha256").hex()
        body = (call.body or "").encode()
        own = {"X-Request-Id": f"call-{number}", "Laurel-Signature": f"t={now},n={nonce},v1={digest}", "Content-Length": str(len(body))}
        client.putrequest(call.method, call.target, skip_accept_encoding=True)
        for name, value in (call.headers | own | extra).items():
            client.putheader(name, value)
        client.endheaders(body)
        response = client.getresponse()
        content = gzip.decompress(response.read()) if response.headers["Content-Encoding"] else response.read()
        return {
            "call": call[:3],
            "status": response.status,
            "head": re.sub(r"(Date: |Content-Length: |;t=).*", r"\1", "\n".join(map(": ".join, response.getheaders()))),
            "body": re.sub(r'"(position|updated_at)":"[^"]+"', r"\1", content.decode()),
        }

    def logged(self) -> list[dict[str, Any]]:
        lines = [json.loads(line) for line in (self.folder / "access.log").read_text().split("\n")[:-1] if '"id":"call-' in line]
        return [line | {"time": 0, "us": 0, "out": line["out"] > 0, "key": bool(line["key"])} for line in lines]
