"""Sweeps the commands that the node lists in its reply to COMMAND."""

from typing import Any

from connections import ErrorReply, RedisClient

from sweep.boards import KINDS, RESIDENT, make_boards
from sweep.checks import GRANTED, Checks
from sweep.credentials import Credential, make_credentials
from sweep.projects import Project
from sweep.redis_syntax import Command, commands
from sweep.sampling import Sampling

EDGES = ["0", "-1", "-9", "9", str(2**32), str(2**63 - 1), str(-(2**63)), "1e308", "inf", "-inf", "nan", "(1", "[b", "", "\0", "é" * 200]
OTHER = "value-other"
VALUES = {"value-string": ["SET", "7"], "value-hash": ["HSET", "1", "1", RESIDENT, "2"], "value-set": ["SADD", "1", RESIDENT]}
KEYS = [*KINDS, *VALUES]
SERVER_ERRORS = ("BUSY", "LOADING", "MISCONF", "CROSSSLOT", "ERR the log failed")
SUCCESSES = ("", "ERR This instance has cluster support disabled", "NOTBUSY No scripts in execution right now.")

# "Permissions" in docs/reference/redis.md. Any other command that writes needs `admin`.
ADDING = {"zadd", "zincrby", "hset", "hsetnx", "hmset", "hincrby", "hincrbyfloat", "sadd", "incr", "decr", "incrby", "decrby",
          "incrbyfloat", "append", "setrange", "setnx", "msetnx"}
TAKING = {"zpopmin", "zpopmax", "zmpop", "bzpopmin", "bzpopmax", "bzmpop", "spop", "smove", "getdel", "getset", "getex", "copy"}
OF_ALL_KEYS = {"scan", "keys", "randomkey", "dbsize", "flushall", "flushdb"}
OF_CHANNELS = {"subscribe": "read", "psubscribe": "read", "pubsub": "read", "publish": "write"}


def needed_scopes(command: Command) -> set[str]:
    if scope := OF_CHANNELS.get(command.name.partition("|")[0]):
        return {scope}
    if command.name in TAKING or command.name.endswith("store"):
        return {"read", "admin"}
    if "write" in command.flags or command.name == "script|flush":
        return {"write" if command.name in ADDING else "admin"}
    return {"read"} if command.has_keys or command.name.partition("|")[0] in {*OF_ALL_KEYS, "object", "memory"} else set()


def expected_access(command: Command, credential: Credential) -> str:
    if credential.player or credential.scopes in ((), ("publishable",)):
        return GRANTED if command.name in ("auth", "quit", "reset") else "NOAUTH"
    if credential.boards and (command.name in OF_ALL_KEYS or (command.has_keys and KINDS[0] not in credential.boards)):
        return "NOPERM"
    if credential.boards and command.name.partition("|")[0] in OF_CHANNELS:
        return "NOPERM"
    return GRANTED if needed_scopes(command) <= set(credential.scopes) else "NOPERM"


def error_of(reply: Any) -> str:
    return reply.text if isinstance(reply, ErrorReply) else ""


class RedisCommands:
    def __init__(self, project: Project, outsider: Project, checks: Checks, sampling: Sampling) -> None:
        self.project, self.node, self.checks, self.sampling = project, project.node, checks, sampling
        self.boards = {board.id: board for board in make_boards(project)}
        self.credentials = make_credentials(project, outsider)
        self.has_written = False
        self.clients = {each.secret: self.node.stage.enterContext(self.node.redis(each.secret)) for each in self.credentials}

    def run(self) -> list[str]:
        table = list(commands(self.project.redis.ask("COMMAND")))
        for key in KEYS:
            self.restore(key)
            for command in table:
                for form in command.forms if command.has_keys or key == "sorted-set" else []:
                    self.sweep(command, form, key)
        return [command.name for command in table]

    def sweep(self, command: Command, form: list[str], key: str) -> None:
        plain = [{"@": key, "@other": OTHER, "@secret": self.project.key}.get(word, word) for word in form]
        variants = [[*plain[:place], edge, *plain[place + 1:]]
                    for place, word in enumerate(form) if not word.isupper() and not word.startswith("@") for edge in EDGES]
        variants = self.sampling.share(variants, KEYS.index(key))
        self.sampling.chance.shuffle(variants)
        with self.checks.case(command.name, self.project, self.boards.get(key), may_change=False):
            credentials = self.sampling.share(self.credentials[1:], KEYS.index(key)) if command.has_keys else self.credentials[1:]
            self.has_written = False
            reply = self.send(command, plain, self.project.key)
            # Other arguments wouldn't get past a key of the wrong type either.
            for words in [] if error_of(reply).startswith("WRONGTYPE") else variants:
                # In a transaction no timeout blocks.
                self.send(command, words, self.project.key, in_transaction="blocking" in command.flags)
            self.send(command, plain, self.project.key, in_transaction=True)
            self.try_credentials(command, plain, credentials)
            if self.has_written and key in self.boards:
                self.checks.ranks(self.boards[key])
        if self.has_written:
            self.restore(key)

    def restore(self, key: str) -> None:
        self.project.redis.ask("DEL", OTHER)
        if key in VALUES:
            self.project.redis.pipeline([["DEL", key], [VALUES[key][0], key, *VALUES[key][1:]]])
        else:
            self.boards[key].restore()

    def try_credentials(self, command: Command, words: list[str], credentials: list[Credential]) -> None:
        for credential in credentials:
            reply = self.send(command, words, credential.secret)
            found = next((code for code in ("NOAUTH", "NOPERM") if code in error_of(reply)), GRANTED)
            self.checks.access(credential.name, expected_access(command, credential), found, (words, reply))
            if credential.is_foreign:
                self.checks.reveals_nothing(credential.name, str(reply))

    def send(self, command: Command, words: list[str], secret: str, in_transaction: bool = False) -> Any:
        def ask(client: RedisClient) -> Any:
            if command.name in ("exec", "discard"):
                return client.pipeline([["MULTI"], words])[1]
            if not in_transaction or command.name == "quit":
                return client.ask(*words)
            _, queued, results = client.pipeline([["MULTI"], words, ["EXEC"]])
            return queued if queued != "QUEUED" else results[0] if isinstance(results, list) else results

        if {"write", "readonly"} & set(command.flags):
            reply = ask(self.clients[secret])
        else:
            # Other commands may change the state of their connection.
            with self.node.redis(secret) as fresh:
                reply = ask(fresh)
        error = error_of(reply)
        self.has_written |= "write" in command.flags and not error and secret == self.project.key
        self.checks.outcome((words, reply), has_succeeded=error in SUCCESSES, is_server_error=error.startswith(SERVER_ERRORS))
        return reply
