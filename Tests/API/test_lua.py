"""The language of scripts and its libraries, compared byte for byte with a real Redis. RedisProtocolTests covers each limit."""

import random
import socket
from collections.abc import Callable, Iterator
from pathlib import Path

from fixtures.redis_moves import PASSWORD, Move
from redis import ResponseError
from waiting import PATIENCE

END = b"$9\r\nthe end..\r\n"
PATTERN_ITEMS = [*"aab.()()*+-?^$[]%", "%a", "%D", "%z", "[a-c]", "[^%d]", "[]-]", "%1", "%b()", "%f[%w]", "(.-)", "(a*)"]
JSON_TOKENS = [*'[[]]{},: 1-"\\', '"a"', '{"a":', "[1,", "null", "true", "2.5e1", '"\\ud83d"', '"\\u00', '"\\t"']
SEARCHES = """
local text, pattern = ARGV[1], ARGV[2]
local function all() local t = {} for a, b in text:gmatch(pattern) do t[#t + 1] = {a, b} end return t end
return {{pcall(string.find, text, pattern, ARGV[3])}, {pcall(string.match, text, pattern)}, {pcall(all)},
    {pcall(string.gsub, text, pattern, "<%1%%%0>")}}
"""
DECODE = "local ok, value = pcall(_G[ARGV[1]][ARGV[2]], ARGV[3]) return {ok, ok and value}"

Case = tuple[str | bytes, ...]


def number(choice: random.Random, depth: int) -> str:
    forms = ["{} + {}", "{}*{}", "({})", "f({})", "({{{}}})[1]", "#({}  ..{})", "{} --..\n/ 2"]
    if depth == 0:
        return choice.choice(["2", "0x1e", "1.5", "1e3", "n", "t.n", "t:f()", "f'7'", "2^2", "'3'", "[[4]]"])
    return choice.choice(forms).format(number(choice, choice.randrange(depth)), number(choice, depth - 1))


def concatenations(choice: random.Random) -> str:
    forms = ["r[#r+1] = {}", "table.insert(r, n and {} or 1)", "if {} ~= '' then n = n + 1 end", "local s = {} r[#r+1]=s"]
    statements = [choice.choice(forms).format(" ..".join(number(choice, choice.randrange(4)) for _ in range(3))) for _ in range(5)]
    return f"local r, n, f, t = {{}}, 5, tonumber, {{n = 6, f = function() return 8, 9 end}} {' '.join(statements)} return r"


def random_cases(count: int) -> Iterator[Case]:
    choice = random.Random(58)
    for _ in range(count):
        text, pattern = choice.choices("aab1() \0", k=choice.randrange(9)), choice.choices(PATTERN_ITEMS, k=choice.randrange(5))
        yield SEARCHES, "".join(text), "".join(pattern), str(choice.randrange(-3, 4))
        yield DECODE, "cjson", "decode", "".join(choice.choices(JSON_TOKENS, k=choice.randrange(1, 5)))
        yield DECODE, "cmsgpack", "unpack", bytes(choice.choices(b"\0\1\x81\x92\xa1\xc0\xc1\xc3\xcd\xd1\xd9\xdc\xde\xff", k=4))
        yield (concatenations(choice),)


def listed_cases() -> list[Case]:
    lines = (Path(__file__).parent / "lua/replies.txt").read_text().splitlines()
    return [(line, "argument") for line in lines if line and not line.startswith("--")]


def encode(*words: str | bytes) -> bytes:
    parts = [word.encode() if isinstance(word, str) else word for word in words]
    return b"*%d\r\n" % len(parts) + b"".join(b"$%d\r\n%s\r\n" % (len(part), part) for part in parts)


class Lua(Move):
    def raw_client(self, port: int, password: str, version: str) -> Callable[..., bytes]:
        connection = self.enterContext(socket.create_connection(("127.0.0.1", port), PATIENCE))

        def ask(*words: str | bytes) -> bytes:
            connection.sendall(encode(*words) + encode("ECHO", "the end.."))
            reply = b""
            while not reply.endswith(END):
                received = connection.recv(1 << 16)
                self.assertTrue(received, words)
                reply += received
            return reply.removesuffix(END)

        self.assertIn(b"proto", ask("HELLO", version, "AUTH", "default", password))
        return ask

    def test_replies_are_those_of_redis(self) -> None:
        for version, cases in ("2", [*listed_cases(), *random_cases(250)]), ("3", listed_cases()):
            laurel, redis = self.raw_client(self.redis, self.key, version), self.raw_client(self.source_port, PASSWORD, version)
            for index, (script, *arguments) in enumerate(cases):
                command = "EVAL", script, "2", f"a{version}:{index}", f"b{version}:{index}", *arguments
                with self.subTest(version=version, script=script, arguments=arguments):
                    self.assertEqual(laurel(*command), redis(*command))

    def test_a_script_that_reaches_a_limit_changes_nothing(self) -> None:
        scripts = {
            "time": "pcall(function() local t = {} for i = 1, 2^19 + 1 do t[i * (2^20 - 1)] = 1 end end)",  # collides in one resize
            "memory": "pcall(string.rep, 'a', 2^26)",
            "nesting": "local function f() pcall(f) end f()",
            "reply size": "return ('a'):rep(2^12):rep(2^12)",
        }
        for limit, script in scripts.items():
            with self.subTest(limit):
                with self.assertRaisesRegex(ResponseError, f"{limit} limit"):
                    self.target.eval(f"redis.call('SET', KEYS[1], 1) {script}", 1, "key")
                self.assertEqual(self.target.eval("return redis.call('EXISTS', KEYS[1])", 1, "key"), 0)
