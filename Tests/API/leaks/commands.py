"""Trials for the commands that the node lists in its reply to COMMAND."""

from collections.abc import Iterator
from functools import partial
from typing import Any

from sweep.redis_commands import SUCCESSES, error_of
from sweep.redis_syntax import SCRIPT, Command, commands

from leaks.judge import Trial
from leaks.tenants import RefusedError, Tenant, fresh

SAME, NEW, KEPT = " on a key", " on new keys", " on keys that stay"
# Commands that create a key of each type. ? is a fresh value.
SEEDS = ["ZADD @ 1 ? 2 ann", "SET @ 7", "HSET @ ? 1 1 1", "SADD @ ? 1"]
# Where the sweep's arguments have no fresh value. Other commands get one for each `1` or name, if they accept it.
FORMS = {"eval": "return--? 0", "eval_ro": "return--? 0", "script|load": "return--?", "rename": "@ @other", "renamenx": "@ @other",
         "zadd": "@ 1 ?", "zincrby": "@ 1 ?", "hincrby": "@ ? 1", "hincrbyfloat": "@ ? 1", "setex": "@ 900000 ?",
         "psetex": "@ 900000000 ?", "expire": "@ 900000", "pexpire": "@ 900000000"}
# Their fresh value is a comment, so the source is much larger than the allowance for compiled code.
NEW_SCRIPTS = ("eval", "eval_ro", "script|load")
CACHED_SCRIPTS_MAX = 500


def send(command: Command, lines: list[str], keys: str, tenant: Tenant) -> str:
    """Returns the first error."""
    # A kept value must exceed the allowance of a whole group.
    value, key = (fresh(4000), "key") if keys == SAME or command.name in NEW_SCRIPTS else (fresh(), fresh())
    names = {"@": key, "@other": f"{key}-other", "@secret": tenant.key}
    pipeline = [[names.get(word, word.replace("?", value)) for word in line.split()] for line in lines]
    if {"write", "readonly"} & set(command.flags):
        replies = tenant.node.connection(tenant.key).pipeline(pipeline)
    else:
        # Other commands may change the state of their connection.
        with tenant.node.redis(tenant.key) as client:
            replies = client.pipeline(pipeline)
    return next((error for error in map(error_of, replies) if error not in SUCCESSES), "")


def find_lines(command: Command, keys: str, tenant: Tenant) -> list[str]:
    """The freshest arguments that the command accepts, on a key of its type."""
    if command.name.startswith(("eval", "script")):
        tenant.once("scripts", lambda: tenant.node.administer("PUT", f"/tenants/{tenant.id}/scripts", {"allowed": True}))
    plain = command.forms[0]
    forms = [" ".join("?" if word in ("1", "ann", "sweep") else word for word in plain), " ".join(plain)]
    before = ["MULTI"] * (command.name in ("exec", "discard")) + [f"SCRIPT LOAD {SCRIPT}"] * command.name.startswith("evalsha")
    for form in [f"{command.name.replace('|', ' ')} {FORMS[command.name]}"] if command.name in FORMS else forms:
        is_seeded = keys and (keys != KEPT or "@other" in form)
        for seed in [[each] for each in SEEDS] if is_seeded else [[]]:
            tenant.node.tick(1)
            lines = [*seed, *before, form, *["DEL @ @other"] * (keys in (SAME, NEW))]
            if not (error := send(command, lines, keys, tenant)):
                return lines
    raise RefusedError(error)


def repeat(command: Command, keys: str, tenant: Tenant) -> None:
    if error := send(command, tenant.once((command.name, keys), partial(find_lines, command, keys, tenant)), keys, tenant):
        raise RefusedError(error, is_limit=error.startswith("LIMIT"))


def repeat_script(command: Command, tenant: Tenant) -> None:
    def fill_cache() -> None:
        for _ in range(CACHED_SCRIPTS_MAX // 20):
            tenant.node.tick(1)
            tenant.node.connection(tenant.key).pipeline([["SCRIPT", "LOAD", f"return--{fresh(4000)}"] for _ in range(20)])

    repeat(command, "", tenant)
    tenant.once("full cache", fill_cache)


def command_trials(table: list[Any]) -> Iterator[Trial]:
    """Each command runs on a key that is created before and deleted after it. One that can add data also runs on new keys that stay."""
    for command in commands(table):
        if command.name in NEW_SCRIPTS:
            yield Trial(f"redis {command.name}", partial(repeat_script, command), stores=True)
            continue
        kinds = [SAME if command.has_keys and not command.name.startswith("eval") else ""]
        kinds += [NEW] * (command.name in ("del", "watch", "expire", "bzpopmin")) + [KEPT] * ("denyoom" in command.flags)
        for keys in kinds:
            yield Trial(f"redis {command.name}{keys}", partial(repeat, command, keys), stores=keys in (NEW, KEPT))
