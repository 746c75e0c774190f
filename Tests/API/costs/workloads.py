"""The requests that are counted, and the game that they are sent to."""

import functools
import hashlib
import json
import uuid
from collections.abc import Callable
from dataclasses import dataclass

from player_tokens import token

PLAYERS = 1000
WINDOWS = [{"name": "weekly", "every": "week"}, {"name": "daily", "every": "day"}]
RULES = [{"rule": "beyond", "score": 1e12, "then": "hide"}, {"rule": "jump", "factor": 1e9}, {"rule": "pace", "scores": 9999}]
# The plan of the project whose players get fair shares.
QUOTA = {"rate": {"requests": 20_000, "seconds": 1, "burst": 40_000}, "requests_per_month": 10**8, "entries": 10**7, "stored_bytes": 10**10}
DEVICE_HEADERS = "User-Agent: UnityPlayer/6000.0.23f1 (UnityWebRequest/1.0)\r\nAccept: */*\r\nAccept-Encoding: deflate, gzip\r\n"


@dataclass(frozen=True)
class Workload:
    request: Callable[[int, str], bytes]
    """Takes a serial number and the API key."""
    reply: bytes
    """A pattern that every HTTP body contains, or that matches the whole Redis reply."""
    is_redis: bool = False


def unique(number: int) -> str:
    return str(uuid.UUID(bytes=hashlib.sha256(b"%d" % number).digest()[:16], version=4))


def player(number: int) -> str:
    return unique(number % PLAYERS)


def score(board: str, number: int) -> dict[str, object]:
    """Always the player's best so far, so that every ranking changes."""
    return {"leaderboard": board, "user": player(number), "score": 1 + 10 * number + number * 7919 % 9973}


def http(request: str, headers: str, body: object = None) -> bytes:
    if content := "" if body is None else json.dumps(body):
        headers += f"Content-Type: application/json\r\nContent-Length: {len(content)}\r\n"
    return f"{request} HTTP/1.1\r\nHost: 127.0.0.1\r\n{headers}\r\n{content}".encode()


def device(number: int, project: str = "default") -> str:
    """Headers with a token that the node has never seen."""
    return f"{DEVICE_HEADERS}Authorization: Bearer {token(player(number), project=project, jti=str(number))}\r\n"


def backend_score(number: int, key: str) -> bytes:
    return http("POST /v1/scores/update", f"X-Api-Key: {key}\r\n", score("plain", number))


def backend_rank(number: int, key: str) -> bytes:
    return http(f"GET /v1/leaderboards/plain/rank/{player(number)}", f"X-Api-Key: {key}\r\n")


def device_score(board: str, number: int, _: str, project: str = "default") -> bytes:
    return http("POST /v1/scores/update", f"{device(number, project)}Idempotency-Key: {unique(-number)}\r\n", score(board, number))


def device_read(path: str, number: int, _: str) -> bytes:
    return http(f"GET /v1/leaderboards/game/{path.format(user=player(number))}", device(number))


def resp(commands: str, number: int, _: str) -> bytes:
    lines = [line.split() for line in commands.format_map(score("", number)).split(";")]
    return "".join(f"*{len(words)}\r\n" + "".join(f"${len(word)}\r\n{word}\r\n" for word in words) for words in lines).encode()


def redis(commands: str, reply: bytes) -> Workload:
    return Workload(functools.partial(resp, commands), reply, is_redis=True)


def pipeline(command: str, reply: bytes) -> Workload:
    """One request has the command for 16 players."""
    return Workload(lambda number, key: b"".join(resp(command, 16 * number + each, key) for each in range(16)), reply * 16, is_redis=True)


def inline_transaction(number: int, _: str) -> bytes:
    """The hash tag keeps it in one shard."""
    scores = "".join(f"ZINCRBY {{game}}{board} 1 {player(number)}\r\n" for board in ("day", "week", "all"))
    return f"MULTI\r\n{scores}HINCRBY {{game}}{player(number)} games 1\r\nEXEC\r\n".encode()


INTEGER, BULK = rb":\d+\r\n", rb"\$\d+\r\n\S+\r\n"
EXECUTED = rb"\+OK\r\n(\+QUEUED\r\n){4}\*4\r\n" + BULK * 3 + INTEGER
WORKLOADS = {
    "score": Workload(backend_score, rb'"rank":\d'),
    "device-score": Workload(functools.partial(device_score, "game"), rb"daily"),
    "shared-score": Workload(functools.partial(device_score, "game", project="limited"), rb"daily"),
    "ruled-score": Workload(functools.partial(device_score, "ruled"), rb"daily"),
    "rank": Workload(backend_rank, rb'"rank":\d'),
    "device-top": Workload(functools.partial(device_read, "top?limit=10&window=weekly"), rb'"name":"Racer'),
    "device-around": Workload(functools.partial(device_read, "around/{user}"), rb'"name":"Racer'),
    "zadd": redis("ZADD all {score} {user}", INTEGER),
    "zrevrank": redis("ZREVRANK all {user}", INTEGER),
    "zrevrange": redis("ZREVRANGE all 0 9 WITHSCORES", rb"\*20\r\n" + BULK * 20),
    "set": redis("SET level:{user} {score}", rb"\+OK\r\n"),
    "get": redis("GET level:{user}", BULK),
    "hset": redis("HSET stats:{user} best {score} games 1", INTEGER),
    "hgetall": redis("HGETALL stats:{user}", rb"\*4\r\n" + BULK * 4),
    "multi": redis("MULTI; ZINCRBY day 1 {user}; ZINCRBY week 1 {user}; ZINCRBY all 1 {user}; HINCRBY stats:{user} games 1; EXEC",
                   EXECUTED),
    "tagged-multi": Workload(inline_transaction, EXECUTED, is_redis=True),
    "set-16": pipeline("SET level:{user} {score}", rb"\+OK\r\n"),
    "get-16": pipeline("GET level:{user}", BULK),
}
