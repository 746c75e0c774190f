#!/usr/bin/env python3
"""Holds what COMMAND tells of each command against a redis-server, for every command and subcommand that both know.

    command_table.py REDIS_PORT LAUREL_PORT KEY PROTOCOL

Ends with status 1 and the differences. Sets are compared as sets; that something is a set, as a set.
"""

import sys

from differential import Client

# WITHSCORE came with Redis 7.2.
NEWER_ARITIES = {"zrank": -3, "zrevrank": -3}

# What is asked for keys, right and wrong.
KEYS = """
zadd k 1 a|zadd k|zincrby k 1 a|zrangestore d k 0 1|zunion 2 a b|zunion 3 a b|zunion x a|zunion 0 a|zunion -1 a|zunion 1
zunionstore d 2 a b weights 1 2|zunionstore d 0 a|zmpop 1 a min|bzmpop 0 2 a b max|bzpopmin a b c 0|del a b c|copy a b replace
rename a b|object encoding k|object help x|object nothing k|ping x|nothing x|expire k 5|scan 0 match|watch a b|exists a a|zscore k
zintercard 2 a b limit 1|zdiffstore d 1 a|keys x|multi x|info x|zscan k 0|touch a|type a|client setname x|config get x|command info x
""".replace("\n", "|").strip("|").split("|")


def plain(reply):
    """A reply as Python has it: its kind goes with it, and the order of a set does not."""
    kind, values = reply[0], reply[1:]
    if values == [b"-1"] and kind in (b"*", b"$"):
        return "nothing", None
    if kind == b"%":
        return "map", sorted((plain(key), plain(value)) for key, value in zip(values[::2], values[1::2]))
    if kind == b"~":
        return "set", sorted(map(plain, values), key=repr)
    if kind == b"*":
        return "array", [plain(value) for value in values]
    return kind.decode(), values[0].decode()


def elements(reply):
    """The ten elements of a command. Version 2 has arrays for sets, which may come in any order."""
    assert len(reply) == 11, "%d elements: %r" % (len(reply) - 1, reply)
    found = [plain(element) for element in reply[1:10]]
    for index in (2, 6, 7, 8):
        found[index] = found[index][0], sorted(found[index][1], key=repr)
    subcommands = {element[1][1]: elements(element) for element in reply[10][1:]}
    return found, reply[10][0], subcommands


def compare(name, redis, laurel, differences):
    redis, laurel = elements(redis) if isinstance(redis, list) else redis, elements(laurel) if isinstance(laurel, list) else laurel
    if name in NEWER_ARITIES:
        redis[0][1] = (":", str(NEWER_ARITIES[name]))
    if redis[:2] != laurel[:2]:
        differences.append("%s\n  redis:  %r\n  laurel: %r" % (name, redis[:2], laurel[:2]))
    for subcommand, description in laurel[2].items():
        if subcommand in redis[2]:
            compare(subcommand.decode(), redis[2][subcommand], description, differences)
    return len(set(laurel[2]) & set(redis[2]))


def main():
    redis, laurel = Client(int(sys.argv[1])), Client(int(sys.argv[2]))
    protocol = sys.argv[4]

    def ask(client, *words):
        client.send([list(words)])
        return client.reply()

    ask(laurel, "AUTH", sys.argv[3])
    for client in (redis, laurel):
        ask(client, "HELLO", protocol)
    differences = []
    all_of_laurel = ask(laurel, "COMMAND")
    names = [command[1][1].decode() for command in all_of_laurel[1:]]
    if int(ask(laurel, "COMMAND", "COUNT")[1]) != len(names) or len(set(names)) != len(names):
        differences.append("COMMAND COUNT is not the number of commands")
    theirs = ask(redis, "COMMAND", "INFO", *names)
    count = 0
    for name, expected, given in zip(names, theirs[1:], all_of_laurel[1:]):
        assert expected[1:] and expected[1] != b"-1", "redis-server does not know %s" % name
        count += 1 + compare(name, expected, given, differences)

    for line in KEYS:
        for subcommand in ("GETKEYS", "GETKEYSANDFLAGS"):
            expected, given = (plain(ask(client, "COMMAND", subcommand, *line.split())) for client in (redis, laurel))
            if expected != given:
                differences.append("%s %s\n  redis:  %r\n  laurel: %r" % (subcommand, line, expected, given))

    listed = [name[1] for name in ask(laurel, "COMMAND", "LIST")[1:]]
    for words in (["ACLCAT", "sortedset"], ["ACLCAT", "DANGEROUS"], ["ACLCAT", "none"], ["PATTERN", "z*"], ["MODULE", "m"]):
        expected, given = (
            {name[1] for name in ask(client, "COMMAND", "LIST", "FILTERBY", *words)[1:]} for client in (redis, laurel))
        known = {name for name in given if ask(redis, "COMMAND", "INFO", name.decode())[1][1:] != [b"-1"]}
        if expected & set(listed) != known:
            differences.append("LIST FILTERBY %s: %r" % (words, expected & set(listed) ^ known))
    for words in (["COMMAND", "NOTHING"], ["COMMAND", "COUNT", "1"], ["COMMAND", "LIST", "x"], ["COMMAND", "GETKEYS"],
                  ["COMMAND", "INFO", "nothing"], ["COMMAND", "DOCS", "nothing"], ["TIME", "1"], ["FLUSHALL", "x"],
                  ["FLUSHALL", "ASYNC", "SYNC"], ["CLIENT", "NOTHING"], ["CLIENT", "SETNAME"]):
        expected, given = (plain(ask(client, *words)) for client in (redis, laurel))
        if expected != given:
            differences.append("%s\n  redis:  %r\n  laurel: %r" % (words, expected, given))

    for name in names:
        facts = []
        for client in (redis, laurel):
            reply = ask(client, "COMMAND", "DOCS", name)
            # Version 3 has a map where version 2 has a list; both are flat here.
            pairs = dict(zip([key[1] for key in reply[2][1::2]], reply[2][2::2]))
            facts.append((pairs[b"since"], pairs[b"group"]))
        if facts[0] != facts[1]:
            differences.append("DOCS %s: %r" % (name, facts))

    print("%d commands, %d differences" % (count, len(differences)))
    print("\n".join(differences))
    sys.exit(1 if differences else 0)


if __name__ == "__main__":
    main()
