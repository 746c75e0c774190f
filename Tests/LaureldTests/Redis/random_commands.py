"""Random commands of the Redis protocol, wrong ones among them."""

import random
from collections.abc import Callable, Sequence
from typing import TypeVar

Item = TypeVar("Item")
Word = str | bytes
Command = list[Word]

# Keys and members are any bytes.
KEYS: Command = ["{t}a", "{t}b", "{t}c", "{t}d", b"{t}\xff\x00\xc3", "{t}none"]
VALUE_KEYS: dict[str, Command] = {kind: [f"{{t}}{kind}{number}" for number in range(3)] for kind in ("string", "hash", "set")}
MEMBERS: Command = [*(f"m{number}" for number in range(30)), "a", "b", "aa", "ab", "\u00e9", "with space", "x" * 255, "x" * 256, "",
                    "y" * 3000, "nul\0byte", b"\xff", b"\xc3", b"\xc3\xa9\x80", "7", "-12", "007"]
INTEGERS = ["0", "1", "-1", "7", "100", "9223372036854775807", "-9223372036854775808"]
NUMBERS = ["0", "1", "-1", "2", "3", "5", "10", "1.5", "-2.25", "0.1", "3.3000000000000003", "1e300", "-1e300", "1e-300",
           "inf", "-inf", "+inf", "123456789012345678", "100", "7", "0x10", "1e3", "17179869184", "0.30000000000000004"]
WRONG = ["nan", "abc", "", " 1", "1 ", "1.0.0", "--1", "(", "[", "(1", "[a", "9223372036854775808", "NX", "WITHSCORES"]

# Deadlines that a command names lie beyond these, and those that are counted from now before them.
NAMED_SECONDS = 20_000_000_000
# Two deadlines counted from now are so far apart at least that it does not matter which server's clock is ahead.
WAIT_SECONDS = 10_000
WAIT_COUNT = 1_000_000


class Generator:
    def __init__(self, seed: int, tag: str) -> None:
        self.ended: Word | None = None
        self.random = random.Random(seed)
        self.waits: set[int] = set()
        self.tag = tag

    def pick(self, options: Sequence[Item]) -> Item:
        return self.random.choice(options)

    def key(self, kind: str = "") -> Word:
        """Mostly one for this type, sometimes one for another."""
        if self.random.random() < 0.1:
            kind = self.pick(["", *VALUE_KEYS])
        return self.pick(VALUE_KEYS.get(kind, KEYS))

    def any_key(self) -> Word:
        return self.key(self.pick(["", *VALUE_KEYS]))

    def several(self, make: Callable[[], Word], most: int = 3) -> Command:
        return [make() for _ in range(self.random.randint(1, most))]

    def text(self) -> Word:
        return self.pick([self.member(), self.number(), self.integer()])

    def integer(self) -> str:
        return self.pick(WRONG) if self.random.random() < 0.02 else self.pick(INTEGERS)

    def member(self) -> Word:
        return self.pick(MEMBERS)

    def number(self) -> str:
        return self.pick(WRONG) if self.random.random() < 0.01 else self.pick(NUMBERS)

    def index(self) -> str:
        return self.pick(WRONG) if self.random.random() < 0.01 else str(self.random.randint(-12, 12))

    def bound(self) -> str:
        return ("(" if self.random.random() < 0.3 else "") + self.number()

    def lexical(self) -> Word:
        if self.random.random() < 0.3:
            return self.pick(["-", "+", "a", "", "[", "("])
        mark, member = self.pick("[("), self.member()
        return mark.encode() + member if isinstance(member, bytes) else mark + member

    def some(self, *options: Word) -> Command:
        return [option for option in options if self.random.random() < 0.3]

    def cased(self, word: str) -> str:
        return self.pick([word, word.lower(), word.capitalize()])

    def limit(self) -> Command:
        return ["LIMIT", self.index(), self.index()] if self.random.random() < 0.3 else []

    def numbered(self, kind: str = "") -> Command:
        keys = self.several(lambda: self.key(kind))
        count = str(len(keys)) if self.random.random() > 0.03 else self.pick(["0", "-1", "9", "x"])
        return [count, *keys]

    def wait(self) -> int:
        """Seconds from now, never the same twice."""
        while True:
            wait = self.random.randint(1, WAIT_COUNT)
            if wait not in self.waits:
                self.waits.add(wait)
                return wait * WAIT_SECONDS

    def deadline(self, usual: int, *edges: str) -> Command:
        kind = self.random.random()
        if kind < 0.01:
            return [self.pick(WRONG)]
        return [self.pick(edges) if kind < 0.15 else str(usual), *self.some("NX", "XX", "GT", "LT")]

    def lifetime(self) -> Command:
        """Options of SET and GETEX."""
        return self.pick([
            [], [], [], ["KEEPTTL"], ["PERSIST"], ["EX", str(self.wait())], ["px", str(1000 * self.wait())], ["EX"],
            ["EXAT", self.pick(["1", str(NAMED_SECONDS)])], ["PXAT", str(1000 * NAMED_SECONDS + 499)],
            [self.pick(["EX", "PX", "EXAT"]), self.pick(["0", "-1", "x", "9223372036854775808"])], ["EX", "9223372036854776"]])

    def tagged(self, word: Word) -> bytes:
        return (word if isinstance(word, bytes) else word.encode()).replace(b"{t}", self.tag.encode())

    def command(self) -> list[bytes]:
        # Redis keeps a string that is set with a past time until it is looked at or swept. DBSIZE would show when that is.
        if self.ended is not None:
            key, self.ended = self.ended, None
            return [b"EXISTS", self.tagged(key)]
        name = self.pick(sorted(COMMANDS))
        arguments = COMMANDS[name](self)
        if "EXAT" in arguments:
            self.ended = arguments[0]
        # Whatever could become a key must have the tag that all keys have.
        is_many_keys = name.upper() in MANY_KEYS
        if self.random.random() < 0.01 and len(arguments) > 1 and not is_many_keys and name not in UNHARMED:
            arguments.pop(self.random.randrange(1, len(arguments)))
        if self.random.random() < 0.01 and name not in ("ZRANK", "ZREVRANK", *UNHARMED):
            wrong = "{t}wrong" if is_many_keys else self.pick(WRONG)
            arguments.insert(self.random.randint(min(1, len(arguments)), len(arguments)), wrong)
        return [self.tagged(word) for word in [self.cased(ALIASES.get(name, name)), *arguments]]


def combination(g: Generator) -> Command:
    result = g.numbered(g.pick(["", "", "set"]))
    if g.random.random() < 0.3:
        result += ["WEIGHTS", *(g.number() for _ in range(max(len(result) - 1, 1)))]
    if g.random.random() < 0.3:
        result += ["AGGREGATE", g.pick(["SUM", "MIN", "max", "avg"])]
    return result


def range_options(g: Generator) -> Command:
    return g.some("BYSCORE") + g.some("REV") + g.limit() + g.some("WITHSCORES")


def any_range(g: Generator) -> Command:
    kind = g.pick(["rank", "score", "lex"])
    options = g.some("REV")
    if kind == "rank":
        return [g.index(), g.index()] + options + (g.limit() if g.random.random() < 0.05 else [])
    if kind == "score":
        return [g.bound(), g.bound(), "BYSCORE", *options, *g.limit()]
    return [g.lexical(), g.lexical(), g.cased("BYLEX"), *options, *g.limit()]


def pairs(g: Generator, count: int) -> Command:
    return [text for _ in range(count) for text in (g.number(), g.member())]


# Seconds that are beyond a deadline's range.
TOO_FAR = ["9223372036854776", "-9223372036854776", "9223372036854775807"]

COMMANDS: dict[str, Callable[[Generator], Command]] = {
    "ZADD": lambda g: [g.key(), *g.some("NX", "XX", "GT", "LT", "CH"), *pairs(g, g.random.randint(1, 4))],
    "zadd": lambda g: [g.key(), *pairs(g, g.random.randint(1, 8))],
    "Zadd": lambda g: [g.key(), *g.some("NX", "XX", "GT", "LT"), "INCR", *pairs(g, 1)],
    "ZINCRBY": lambda g: [g.key(), g.number(), g.member()],
    "ZREM": lambda g: [g.key()] + [g.member() for _ in range(g.random.randint(1, 3))],
    "ZSCORE": lambda g: [g.key(), g.member()],
    "ZMSCORE": lambda g: [g.key()] + [g.member() for _ in range(g.random.randint(1, 3))],
    "ZCARD": lambda g: [g.key()],
    "ZCOUNT": lambda g: [g.key(), g.bound(), g.bound()],
    "ZLEXCOUNT": lambda g: ["{t}lex", g.lexical(), g.lexical()],
    "ZRANK": lambda g: [g.key(), g.member()],
    "ZREVRANK": lambda g: [g.key(), g.member()],
    "ZRANGE": lambda g: [g.key(), g.index(), g.index(), *g.some("WITHSCORES", "REV")],
    "zrange": lambda g: [g.key(), g.bound(), g.bound(), *range_options(g)],
    "Zrange": lambda g: ["{t}lex", g.lexical(), g.lexical(), "BYLEX", *g.some("REV"), *g.limit()],
    "ZRANGESTORE": lambda g: [g.key(), "{t}lex", *any_range(g)],
    "zrangestore": lambda g: [g.key(), g.key(), g.index(), g.index(), *g.some("REV")],
    "ZREVRANGE": lambda g: [g.key(), g.index(), g.index(), *g.some("WITHSCORES")],
    "ZRANGEBYSCORE": lambda g: [g.key(), g.bound(), g.bound(), *g.some("WITHSCORES"), *g.limit()],
    "ZREVRANGEBYSCORE": lambda g: [g.key(), g.bound(), g.bound(), *g.some("WITHSCORES"), *g.limit()],
    "ZRANGEBYLEX": lambda g: ["{t}lex", g.lexical(), g.lexical(), *g.limit()],
    "ZREVRANGEBYLEX": lambda g: ["{t}lex", g.lexical(), g.lexical(), *g.limit()],
    "ZREMRANGEBYRANK": lambda g: [g.key(), g.index(), g.pick(["-11", "2", g.index()])],
    "ZREMRANGEBYSCORE": lambda g: [g.key(), g.bound(), g.bound()],
    "ZREMRANGEBYLEX": lambda g: ["{t}lex", g.lexical(), g.lexical()],
    "ZPOPMIN": lambda g: [g.key()] + ([g.index()] if g.random.random() < 0.5 else []),
    "ZPOPMAX": lambda g: [g.key()] + ([g.index()] if g.random.random() < 0.5 else []),
    "ZMPOP": lambda g: [*g.numbered(), g.pick(["MIN", "MAX", "max", "mid"]), *g.pick([[], ["COUNT", g.index()]])],
    "ZUNION": lambda g: combination(g) + g.some("WITHSCORES"),
    "ZINTER": lambda g: combination(g) + g.some("WITHSCORES"),
    "ZDIFF": lambda g: g.numbered() + g.some("WITHSCORES"),
    "ZUNIONSTORE": lambda g: [g.key(), *combination(g)],
    "ZINTERSTORE": lambda g: [g.key(), *combination(g)],
    "ZDIFFSTORE": lambda g: [g.key(), *g.numbered()],
    "ZINTERCARD": lambda g: g.numbered() + g.pick([[], ["LIMIT", g.index()]]),
    # A set whose scores are all equal, as the commands on ranges of members want it.
    "lex": lambda g: ["{t}lex", *(text for member in g.several(g.member, 4) for text in ("0", member))],
    "DEL": lambda g: [g.any_key(), *g.some(g.any_key())],
    "UNLINK": lambda g: [g.any_key(), *g.some(g.any_key())],
    "EXISTS": lambda g: [g.any_key(), *g.some(g.any_key(), g.any_key())],
    "TOUCH": lambda g: [g.any_key(), *g.some(g.any_key())],
    "TYPE": lambda g: [g.any_key()],
    "RENAME": lambda g: [g.any_key(), g.any_key()],
    "RENAMENX": lambda g: [g.any_key(), g.any_key()],
    "COPY": lambda g: [g.any_key(), g.any_key(), *g.some("REPLACE")],
    "TTL": lambda g: [g.any_key()],
    "PTTL": lambda g: [g.any_key()],
    "PERSIST": lambda g: [g.any_key()],
    "EXPIRETIME": lambda g: [g.any_key()],
    "PEXPIRETIME": lambda g: [g.any_key()],
    "EXPIRE": lambda g: [g.any_key(), *g.deadline(g.wait(), "0", "-1", "-9223372036854775", *TOO_FAR)],
    "PEXPIRE": lambda g: [g.any_key(), *g.deadline(1000 * g.wait(), "0", "-1", "-9223372036854775808", "9223372036854775807")],
    "EXPIREAT": lambda g: [
        g.any_key(), *g.deadline(NAMED_SECONDS + g.random.randint(0, 5), "0", "1", "-1", "1700000000", "9223372036854775", *TOO_FAR)
    ],
    "PEXPIREAT": lambda g: [
        g.any_key(), *g.deadline(1000 * NAMED_SECONDS + g.pick([0, 499, 500, 1000, 1499, 1500]), "0", "1", "-1", "1700000000000", *TOO_FAR)
    ],
    "DBSIZE": lambda g: [],
    "PING": lambda g: g.some(g.member()),
    "ECHO": lambda g: [g.member()],
    "MULTI": lambda g: [],
    "EXEC": lambda g: [],
    "DISCARD": lambda g: [],
    "WATCH": lambda g: [g.any_key()],
    "UNWATCH": lambda g: [],
    "KEYS": lambda g: [g.pick(["*", "{t}?", "{t}[ab]", "nothing*"])],
    "ZRANDMEMBER": lambda g: [g.key(), *g.pick([[], ["1000"], ["1000", "WITHSCORES"], ["x"], ["0"]])],
    "ZSCAN": lambda g: [g.key(), "0", "COUNT", "1000", *g.pick([[], ["MATCH", "m*"], ["MATCH", "*1"], ["COUNT", "0"]])],
    "BZPOPMIN": lambda g: ["{t}lex2", g.key(), "0.001"],
    "OBJECT": lambda g: [g.pick(["REFCOUNT", "FREQ", "nothing"]), g.pick(["{t}lex", "{t}lex2"])],
    "NOSUCH": lambda g: [g.member(), g.key()],
    "MEMORY": lambda g: ["USAGE", g.any_key(), *g.pick([[], ["SAMPLES", g.index()]])],
    "SCAN": lambda g: ["0", "COUNT", "1000", "TYPE", g.pick(["zset", "string", "HASH", "set", "list"])],

    **{name: lambda g: [g.key("string")] for name in ("GET", "GETDEL", "STRLEN", "INCR", "DECR")},
    **{name: lambda g: [g.key("string"), g.text()] for name in ("SETNX", "GETSET", "APPEND")},
    **{name: lambda g: [g.key("string"), g.integer()] for name in ("INCRBY", "DECRBY")},
    **{name: lambda g: [g.key("string"), g.index(), g.index()] for name in ("GETRANGE", "SUBSTR")},
    **{name: lambda g: [word for key in g.several(lambda: g.key("string")) for word in (key, g.key())] for name in ("MSET", "MSETNX")},
    "SET": lambda g: [g.key("string"), g.text(), *g.some("NX", "XX", "GET"), *g.lifetime(), *g.pick([[], [], g.lifetime()])],
    "set": lambda g: [g.key("string"), g.pick([g.integer(), g.number()])],
    "SETEX": lambda g: [g.key("string"), g.pick([str(g.wait()), "0", "x"]), g.text()],
    "PSETEX": lambda g: [g.key("string"), g.pick([str(1000 * g.wait()), "-1"]), g.text()],
    "GETEX": lambda g: [g.key("string"), *g.lifetime()],
    "MGET": lambda g: g.several(g.any_key),
    "INCRBYFLOAT": lambda g: [g.key("string"), g.number()],
    "SETRANGE": lambda g: [g.key("string"), g.index(), g.text()],

    **{name: lambda g: [g.key("hash")] for name in ("HLEN", "HKEYS", "HVALS", "HGETALL")},
    **{name: lambda g: [g.key("hash"), g.member()] for name in ("HGET", "HEXISTS", "HSTRLEN")},
    **{name: lambda g: [g.key("hash"), *g.several(g.member)] for name in ("HMGET", "HDEL")},
    **{name: lambda g: [g.key("hash"), *(word for one in g.several(g.member) for word in (one, g.text()))] for name in ("HSET", "HMSET")},
    "large hash": lambda g: [g.key("hash"), *(f"m{number}" for number in range(g.pick([2, 2, 2, 256, 300])))],
    "HSETNX": lambda g: [g.key("hash"), g.member(), g.text()],
    "HINCRBY": lambda g: [g.key("hash"), g.member(), g.integer()],
    "HINCRBYFLOAT": lambda g: [g.key("hash"), g.member(), g.number()],
    "HRANDFIELD": lambda g: [g.key("hash"), *g.pick([[], ["1000"], ["1000", "WITHVALUES"], ["x"], ["0"]])],
    "HSCAN": lambda g: [g.key("hash"), "0", "COUNT", "1000", *g.pick([[], ["MATCH", "m*"], ["COUNT", "0"]])],

    **{name: lambda g: [g.key("set")] for name in ("SCARD", "SMEMBERS")},
    **{name: lambda g: [g.key("set"), *g.several(g.member, 6)] for name in ("SADD", "sadd", "SREM", "SMISMEMBER")},
    **{name: lambda g: g.several(lambda: g.key("set")) for stem in ("SINTER", "SUNION", "SDIFF") for name in (stem, stem + "STORE")},
    "large set": lambda g: [g.key("set"), *(f"m{number}" for number in range(g.pick([2, 2, 2, 128, 140])))],
    "SISMEMBER": lambda g: [g.key("set"), g.member()],
    "SMOVE": lambda g: [g.key("set"), g.key("set"), g.member()],
    "SINTERCARD": lambda g: [*g.numbered("set"), *g.pick([[], ["LIMIT", g.index()]])],
    "SPOP": lambda g: [g.key("set"), *g.pick([["0"], ["1000"], ["-1"], ["x"], ["1", "2"]])],
    "SRANDMEMBER": lambda g: [g.key("set"), *g.pick([[], ["1000"], ["x"], ["0"]])],
    "SSCAN": lambda g: [g.key("set"), "0", "COUNT", "1000", *g.pick([[], ["MATCH", "*1"]])],
}
MANY_KEYS = {"ZUNION", "ZINTER", "ZDIFF", "ZUNIONSTORE", "ZINTERSTORE", "ZDIFFSTORE", "ZINTERCARD", "ZMPOP", "BZPOPMIN",
             "COPY", "RENAME", "RENAMENX", "ZRANGESTORE", "DEL", "UNLINK", "EXISTS", "TOUCH", "WATCH", "MGET", "MSET", "MSETNX", "SMOVE",
             "SINTER", "SUNION", "SDIFF", "SINTERSTORE", "SUNIONSTORE", "SDIFFSTORE", "SINTERCARD"}
ALIASES = {"lex": "ZADD", "large hash": "HSET", "large set": "SADD"}
# With an argument more or less they would remove a random member, set a deadline that is near, or scan in their server's order.
UNHARMED = ("SPOP", "SETEX", "PSETEX", "SCAN", "HSCAN", "SSCAN")
