"""Pipelines of the commands that the node lists in its reply to COMMAND: alone, in a transaction, or in a script."""

import random

from sweep.redis_syntax import Command

from fuzzer.extremes import FRACTIONS, INTEGERS, Temper
from fuzzer.steps import LOOP, Pipeline
from fuzzer.vocabulary import SETS, USERS

NUMBERS = [*map(str, INTEGERS + FRACTIONS), "inf", "-inf", "(1", "(inf", "4000000000", "4000000000000"]
TEXTS = ["", "\0", "\udcff\1\1\0\0", "x" * 255, "x" * 256, "x" * 65_536, "[b", "(", "*a" * 30 + "b", "[^", *NUMBERS[:9]]
# Keys by the first letter of the commands for their type. Other commands get any.
KEYS = {"z": SETS, "b": SETS, "h": ["hash", "hash{a}"], "s": ["members", "members{a}", "text", "text{a}"]}
ODD_KEYS = ["", "k" * 512, "set:" + "k" * 508, "set:\1\1\0\0", "{}"]
# What follows the key can be repeated.
VARIADIC = {"zadd": 2, "hset": 2, "hmset": 2, "mset": 2, "msetnx": 2, "zrem": 1, "zmscore": 1, "sadd": 1, "srem": 1, "hdel": 1, "hmget": 1,
            "del": 1, "mget": 1, "exists": 1, "smismember": 1}
FILLING = {"zadd": 12, "zincrby": 3, "hset": 3, "sadd": 3, "set": 3}
SCRIPTS = ["return redis.pcall(unpack(ARGV))", "redis.pcall(unpack(ARGV)) error('undone')",
           f"{LOOP} redis.pcall(unpack(ARGV)) end return 1",
           "for i = 2, #ARGV do ARGV[i] = tonumber(ARGV[i]) or ARGV[i] end return redis.call(unpack(ARGV))"]


def is_about_data(command: Command) -> bool:
    return bool({"write", "readonly"} & set(command.flags))


class Pipelines:
    def __init__(self, table: list[Command], chance: random.Random) -> None:
        self.table, self.chance = {command.name: command for command in table}, chance
        self.weights = [FILLING.get(name, 1 if is_about_data(command) else 0.2) for name, command in self.table.items()]

    def choose(self) -> str:
        return self.chance.choices(list(self.table), self.weights)[0]

    def make(self, name: str, temper: Temper, boards: list[str]) -> Pipeline:
        command = self.table[name]
        if not is_about_data(command):
            return Pipeline(name, [self.command(command, temper, boards)[0]], is_about_data=False)
        others = [self.table[self.choose()] for _ in range(self.chance.choice([0, 0, 0, 2, 8]))]
        chosen = [command, *(other for other in others if is_about_data(other) and "blocking" not in other.flags)]
        made = [self.command(each, temper, boards) for each in chosen]
        # In a transaction or script, no timeout blocks.
        match self.chance.choice(["transaction", "script", *["plain"] * 3 * ("blocking" not in command.flags)]):
            case "script":
                return Pipeline(name, [["EVAL", self.chance.choice(SCRIPTS), str(len(keys)), *keys, *words] for words, keys in made])
            case "transaction":
                return Pipeline(name, [["MULTI"], *self.repeated([words for words, _ in made], temper), ["EXEC"]])
        return Pipeline(name, self.repeated([words for words, _ in made], temper))

    def repeated(self, commands: list[list[str]], temper: Temper) -> list[list[str]]:
        """Long pipelines take other paths."""
        if not temper.is_maximal or sum(len(word) for words in commands for word in words) > 1000:
            return commands
        return [[f"{word}{index}" if word in USERS else word for word in words] for index in range(200) for words in commands]

    def command(self, command: Command, temper: Temper, boards: list[str]) -> tuple[list[str], list[str]]:
        """Its words, and the keys among them."""
        form = self.chance.choice(command.forms)
        words = [self.word(word, command.name, temper, boards) for word in form]
        keys = [word for word, sample in zip(words, form) if sample in ("@", "@other")]
        if (width := VARIADIC.get(command.name)) and self.chance.random() < (0.8 if temper.is_maximal else 0.2):
            tail = words[-width:]
            count = min(self.chance.choice([3, 40, 130, 3000]), 3_000_000 // (1 + sum(map(len, tail))))
            is_score = command.name == "zadd"
            words += [word if is_score and place == 0 else f"{index}{word}" for index in range(count) for place, word in enumerate(tail)]
        return words, keys

    def word(self, sample: str, name: str, temper: Temper, boards: list[str]) -> str:
        chance = self.chance
        is_odd = chance.random() < temper.oddness
        if sample == "@secret":
            return "«key»"
        if sample in ("@", "@other"):
            any_keys = [key for keys in KEYS.values() for key in keys] + boards
            usual = KEYS.get(name[0], any_keys) + boards[:1] * (name[0] == "z")
            return chance.choice(chance.choice([any_keys, ODD_KEYS]) if is_odd and chance.random() < 0.5 else usual)
        if sample.isupper() or not (is_odd or sample in USERS):
            return sample
        if sample.lstrip("-").replace(".", "").isdigit():
            return chance.choice(NUMBERS if chance.random() < 0.8 else TEXTS)
        return chance.choice(TEXTS if is_odd else USERS)
