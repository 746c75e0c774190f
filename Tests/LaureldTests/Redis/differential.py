#!/usr/bin/env python3
"""Sends the same random commands to a redis-server and to a Laurel, and compares every reply byte for byte.

    differential.py REDIS_PORT LAUREL_PORT KEY [--seed 1] [--commands 200000] [--protocol 2] [--tag {t}]

Ends with status 1 and the first commands that were answered differently. Commands whose replies are random or follow a
server's own order (ZRANDMEMBER, SCAN, HGETALL and others) are compared as what their replies stand for. Times that
follow from a server's clock may differ by some seconds; deadlines that a command named are the same to the millisecond.
"""

import argparse
import socket
import sys
import time
from collections.abc import Sequence
from typing import Any

from random_commands import NAMED_SECONDS, Generator, Word

Reply = list[Any]
TOLERANCE_SECONDS = 60
DRAWING = ("ZRANDMEMBER", "HRANDFIELD", "SRANDMEMBER")
UNORDERED = (*DRAWING, "KEYS", "HKEYS", "HVALS", "HGETALL", "SMEMBERS", "SPOP", "SINTER", "SUNION", "SDIFF")


class Client:
    def __init__(self, port: int) -> None:
        self.socket = socket.create_connection(("127.0.0.1", port))
        self.socket.settimeout(120)
        self.buffer = b""
        self.at = 0

    def send(self, commands: Sequence[Sequence[Word]]) -> None:
        self.socket.sendall(b"".join(encoded(command) for command in commands))

    def fill(self) -> None:
        received = self.socket.recv(1 << 20)
        if not received:
            raise SystemExit("the server closed the connection; left: %r" % self.buffer[self.at:][:200])
        self.buffer = self.buffer[self.at:] + received
        self.at = 0

    def line(self) -> bytes:
        while True:
            end = self.buffer.find(b"\r\n", self.at)
            if end >= 0:
                line = self.buffer[self.at:end]
                self.at = end + 2
                return line
            self.fill()

    def reply(self) -> Reply:
        """A reply as nested lists, with its marks."""
        line = self.line()
        mark, rest = line[:1], line[1:]
        if mark in b"$=" and rest != b"-1":
            count = int(rest)
            while len(self.buffer) - self.at < count + 2:
                self.fill()
            value = self.buffer[self.at:self.at + count]
            self.at += count + 2
            return [mark, b"0" if value == b"-0" else value]
        if mark in b"*~>" and rest != b"-1":
            return [mark] + [self.reply() for _ in range(int(rest))]
        if mark == b"%":
            return [mark] + [self.reply() for _ in range(2 * int(rest))]
        # Redis gives a zero's sign back from large sets and forgets it in small ones; Laurel forgets it.
        return [mark, b"0" if rest == b"-0" else rest]


def encoded(command: Sequence[Word]) -> bytes:
    parts = [argument if isinstance(argument, bytes) else argument.encode() for argument in command]
    return b"*%d\r\n" % len(parts) + b"".join(b"$%d\r\n%s\r\n" % (len(part), part) for part in parts)


def comparable(command: list[bytes], reply: Reply) -> object:
    """What of a reply must be equal."""
    name, mark, elements = command[0].decode().upper(), reply[0], reply[1:]
    if name in DRAWING and mark == b"$" and elements != [b"-1"]:
        return "a member"
    if name == "MEMORY" and mark == b":":
        return int(elements[0]) > 0
    if mark not in (b"*", b"~", b"%"):
        return reply
    if name.endswith("SCAN"):
        cursor, elements = elements[0], elements[1][1:]
        if name == "ZSCAN":
            # Redis writes whole scores of small sets in another way here than those of large ones.
            return cursor, sorted((member[1], float(score[1])) for member, score in zip(elements[::2], elements[1::2]))
    elif name not in UNORDERED:
        return reply
    has_values = name in ("HGETALL", "HSCAN") or (name in DRAWING and len(command) == 4)
    if has_values and elements and elements[0][0] != b"*":
        elements = list(zip(elements[::2], elements[1::2]))
    return mark, sorted(map(repr, elements))


def agree(command: list[bytes], expected: Reply, given: Reply) -> bool:
    """Whether two replies say the same."""
    if expected == given:
        return True
    name = command[0].decode().upper()
    if name in ("TTL", "PTTL", "EXPIRETIME", "PEXPIRETIME") and expected[:1] == given[:1] == [b":"]:
        second = 1000 if name.startswith("P") else 1
        left, right = int(expected[1]), int(given[1])
        if min(left, right) <= 0 or (name.endswith("TIME") and left >= NAMED_SECONDS * second):
            return False
        return abs(left - right) <= TOLERANCE_SECONDS * second
    return comparable(command, expected) == comparable(command, given)


def let_expire(key: bytes, redis: Client, laurel: Client) -> tuple[list[bytes], Reply, Reply] | None:
    """Gives a key a millisecond to live, and waits until neither server has it. Answers what differs."""
    # Outside of a transaction.
    for command in ([b"DISCARD"], [b"PEXPIRE", key, b"1"]):
        for client in (redis, laurel):
            client.send([command])
        expected, given = redis.reply(), laurel.reply()
        if expected != given:
            return command, expected, given
    for client in (redis, laurel):
        for _ in range(1000):
            client.send([["EXISTS", key]])
            reply = client.reply()
            if reply == [b":", b"0"]:
                break
            time.sleep(0.001)
        else:
            return [b"EXISTS", key], [b":", b"0"], reply
    return None


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("redis", type=int)
    parser.add_argument("laurel", type=int)
    parser.add_argument("key")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--commands", type=int, default=200_000)
    parser.add_argument("--protocol", type=int, default=2)
    parser.add_argument("--show", type=int, default=5)
    parser.add_argument("--tag", default="{t}", help="what all keys begin with; none for a project whose keys lie together")
    options = parser.parse_args()
    redis, laurel = Client(options.redis), Client(options.laurel)
    laurel.send([["AUTH", options.key]])
    assert laurel.reply() == [b"+", b"OK"]
    for client in (redis, laurel):
        client.send([["FLUSHDB"]] + ([["HELLO", "3"]] if options.protocol == 3 else []))
        client.reply()
        if options.protocol == 3:
            client.reply()
    generator = Generator(options.seed, options.tag)
    done = differences = replies_with_error = batches = 0
    in_transaction: list[list[bytes]] = []

    def report(command: list[bytes], expected: Reply, given: Reply) -> None:
        nonlocal differences
        differences += 1
        if differences > options.show:
            sys.exit(1)
        print("seed %d, command %d: %r\n  redis:  %r\n  laurel: %r" % (options.seed, done, command, expected, given))

    while done < options.commands:
        batches += 1
        if batches % 20 == 0:
            in_transaction = []
            difference = let_expire(generator.tagged(generator.any_key()), redis, laurel)
            if difference:
                report(*difference)
        batch = [generator.command() for _ in range(min(100, options.commands - done))]
        # A blocking pop of a transaction answers at once; outside its wait is short, and nobody else adds anything.
        redis.send(batch)
        laurel.send(batch)
        for command in batch:
            expected, given = redis.reply(), laurel.reply()
            name = command[0].decode().upper()
            answers = [(command, expected, given)]
            replies_with_error += expected[0] == b"-"
            if expected == [b"+", b"QUEUED"]:
                in_transaction.append(command)
            elif name in ("EXEC", "DISCARD") or (name == "MULTI" and expected[0] == b"+"):
                commands, in_transaction = in_transaction, []
                if name == "EXEC" and expected[0] == b"*" and len(expected) == len(given) == len(commands) + 1:
                    answers = list(zip(commands, expected[1:], given[1:]))
            for answer in answers:
                if not agree(*answer):
                    report(*answer)
            done += 1
    print("%d commands, %d of them answered with an error, %d differences" % (done, replies_with_error, differences))
    sys.exit(1 if differences else 0)


if __name__ == "__main__":
    main()
