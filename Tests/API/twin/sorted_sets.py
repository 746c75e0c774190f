"""Random Redis commands, bans and decisions on adopted sets. A real Redis is the model of their contents."""

import contextlib
import json
import random
import tempfile
import unittest
from collections import Counter
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import redis
from client import Client
from laureld import Document
from ports import free_port, free_ports
from processes import Child
from servers import Standalone
from waiting import PATIENCE

ADOPTED = ["lb:{a}1", "lb:{a}2", "lb:b", "lb:c"]
KEYS = [*ADOPTED, "{a}tmp", "queue"]
USERS = [f"p{number}" for number in range(8)]
LIMIT = 95
SCRIPT = "for _, command in ipairs(cjson.decode(ARGV[1])) do redis.call(unpack(command)) end"


@dataclass(eq=False)
class Cause:
    """A ban or a review. The key is empty for the whole project."""

    key: str
    user: str
    score: float | None = None
    """The best flagged score of a review."""
    hides: bool = True


class SetHistory:
    """`lb:*` is adopted, with a rule that hides scores above `LIMIT`."""

    def __init__(self, test: unittest.TestCase, kind: type[Standalone], seed: int) -> None:
        self.test, self.chance = test, random.Random(seed)
        folder, port = Path(test.enterContext(tempfile.TemporaryDirectory(prefix="laurel-sets-"))), free_port()
        test.enterContext(Child("redis-server", "--bind", "127.0.0.1", "--port", str(port), "--save", "", cwd=folder)).line("Ready")
        self.model: Any = test.enterContext(redis.Redis("127.0.0.1", port, decode_responses=True))
        self.servers = test.enterContext(contextlib.closing(kind(folder)))
        self.ports = free_ports(kind.size)
        for settings, own in zip(self.servers.extra_settings, self.ports):
            settings["redis"] = f"127.0.0.1:{own}"
        self.servers.open()
        self.key = (self.servers.data(0) / "admin.key").read_text().strip()
        self.bans: dict[tuple[str, str], Cause] = {}
        self.reviews: dict[tuple[str, str], Cause] = {}
        self.inherited: dict[str, set[Cause]] = {key: set() for key in KEYS}
        self.concealing = set(ADOPTED)
        """The keys whose hidden members Redis commands leave out."""
        self.seen: Counter[str] = Counter()
        self.leaders: dict[str, str | None] = dict.fromkeys(ADOPTED)
        self.leads: dict[str, list[tuple[str, float]]] = {key: [] for key in KEYS}
        self.events: dict[str, list[tuple[str, float, int]]] = {key: [] for key in KEYS}
        self.connect()
        self.ask("PUT /v1/adoptions/lb:*", {"rules": [{"rule": "beyond", "score": LIMIT, "then": "hide"}]})

    def connect(self) -> None:
        self.http = self.test.enterContext(contextlib.closing(Client(self.chance.choice(self.servers.ports), self.key)))
        self.redis: Any = self.test.enterContext(
            redis.Redis("127.0.0.1", self.chance.choice(self.ports), password=self.key, socket_timeout=PATIENCE, decode_responses=True))

    def ask(self, request: str, body: object = None) -> Document:
        response = self.http.ask(request.replace("{", "%7B").replace("}", "%7D"), body)
        self.test.assertNotIn("code", response, request)
        return response

    def play(self, steps: int) -> None:
        self.connect()
        self.compare_all()
        for _ in range(steps):
            key, user = self.chance.choice(KEYS), self.chance.choice(USERS)
            kinds = [self.score, self.rearrange, self.roll_up, self.decay, self.rebuild, self.moderate, self.decide]
            self.chance.choices(kinds, [10, 3, 4, 2, 3, 4, 3])[0](key, user)
            self.note_leaders()
            self.compare(key)
        self.compare_all()

    # Steps

    def score(self, key: str, user: str) -> None:
        number = self.chance.randrange(0, 101, 10)
        if self.chance.random() < 0.3 and "{" not in key and self.model.exists(key):
            self.ask("POST /v1/scores/update", {"leaderboard": key, "user": user, "score": number})
            self.apply(["ZADD", key, str(number), user])
        else:
            self.send(self.chance.choice([f"ZADD {key} {number}", f"ZADD {key} GT {number}", f"ZINCRBY {key} {number // 10}"]) + f" {user}")

    def rearrange(self, key: str, user: str) -> None:
        other = self.other_than(key)
        self.send(self.chance.choice([
            f"ZREM {key} {user}", f"DEL {key}", f"PEXPIREAT {key} 1", f"RENAME {other} {key}", f"ZPOPMAX {key} 2",
            f"ZREMRANGEBYRANK {key} 0 -4", f"COPY {other} {key} REPLACE"]))

    def roll_up(self, key: str, _: str) -> None:
        source = self.other_than(key)
        store = self.chance.choice([
            f"ZUNIONSTORE {key} 2 {key} {source}", f"ZUNIONSTORE {key} 2 {source} {self.other_than(key)} AGGREGATE MAX",
            f"ZINTERSTORE {key} 2 {key} {source}", f"ZDIFFSTORE {key} 2 {source} {key}", f"ZRANGESTORE {key} {source} 0 3 REV"])
        self.send(store, *self.chance.choice([[], [f"DEL {source}"]]))

    def decay(self, key: str, _: str) -> None:
        temporary = self.other_than(key)
        self.send(f"ZUNIONSTORE {temporary} 1 {key} WEIGHTS 0.5", *self.moving(temporary, key))

    def rebuild(self, key: str, _: str) -> None:
        temporary = self.chance.choice([key, self.other_than(key)])
        entries = " ".join(f"{self.chance.randrange(0, 121, 10)} {user}" for user in self.chance.sample(USERS, 6))
        self.send(f"DEL {temporary}", f"ZADD {temporary} {entries}", *(self.moving(temporary, key) if temporary != key else []))

    def moderate(self, key: str, user: str) -> None:
        place = key if key in ADOPTED else ""
        if len(self.bans) > 3:
            place, user = self.chance.choice(sorted(self.bans))
        ban = self.bans.pop((place, user), None)
        self.ask(f"{'DELETE' if ban else 'PUT'} /v1{place and '/leaderboards/' + place}/hidden/{user}")
        if ban is None:
            self.bans[place, user] = Cause(place, user)
            return
        if place:
            self.inherited[place] -= {cause for cause in self.inherited[place] if cause.user == user and cause.score is None}
        self.change(ban, "lift")

    def decide(self, key: str, _: str) -> None:
        decision = self.chance.choice(["keep", "keep", "keep", "hide", "reopen"])
        if reviews := [review for review in self.reviews.values() if review.hides == (decision == "keep")]:
            review = self.chance.choice(reviews)
            self.ask(f"POST /v1/reviews/{self.review_ids()[review.key, review.user]}", {"decision": decision})
            self.change(review, decision)

    def change(self, cause: Cause, action: str) -> None:
        cause.hides = action not in ("keep", "lift")
        for key in KEYS:
            if cause in self.inherited[key]:
                self.seen[f"inherited {action}"] += 1
                self.compare(key)

    def other_than(self, key: str) -> str:
        """Often in the same shard."""
        return self.chance.choice([each for each in KEYS for _ in range(3 if "{a}" in each and "{a}" in key else 1) if each != key])

    def moving(self, source: str, target: str) -> list[str]:
        return self.chance.choice([[f"RENAME {source} {target}"], [f"COPY {source} {target} REPLACE", f"DEL {source}"]])

    def send(self, *lines: str) -> None:
        """Runs commands one by one, in a transaction or in a script."""
        keys = sorted({word for line in lines for word in line.split() if word in KEYS})
        is_together = len(keys) == 1 or all("{a}" in key for key in keys)
        way = self.chance.choice(["alone", "transaction", "script"] if is_together else ["alone", "transaction"])
        pipeline, commands, replies = self.redis.pipeline(transaction=way == "transaction"), [], []
        for command in map(str.split, lines):
            if command[0] not in ("RENAME", "COPY") or self.model.exists(command[1]):
                pipeline.execute_command(*command)
                commands.append(command)
                replies.append(self.apply(command))
            if way == "alone":
                self.note_leaders()
        if way == "script":
            # With all keys, it runs across shards.
            keys = self.chance.choice([keys, KEYS])
            self.redis.eval(SCRIPT, len(keys), *keys, json.dumps(commands))
        else:
            self.test.assertEqual(pipeline.execute(), replies, commands)

    # The model

    def apply(self, command: list[str]) -> Any:
        name, keys = command[0], [word for word in command if word in KEYS]
        if name == "ZADD" and len(command) > 5:
            return sum(self.apply([*command[:2], *entry]) for entry in zip(command[2::2], command[3::2]))
        if name in ("ZADD", "ZINCRBY"):
            return self.enter(command, keys[0], command[-1])
        target, *sources = reversed(keys) if name in ("RENAME", "COPY") else keys
        hidden = [(key, cause) for key in sources for cause in self.causes(key) if self.model.zscore(key, cause.user) is not None]
        reply = self.model.execute_command(*command)
        copied = [(key, cause) for key, cause in hidden if self.model.zscore(target, cause.user) is not None]
        conceals = any(key in self.concealing and (key not in ADOPTED or name.endswith("STORE")) for key, _ in copied)
        if target not in ADOPTED and (sources or not self.model.exists(target)):
            self.disinherit(target)
        if name == "RENAME":
            self.disinherit(sources[0])
        self.inherited[target] |= {cause for _, cause in copied if cause.key not in ("", target)}
        if conceals:
            self.concealing.add(target)
        if copied:
            self.seen[name] += 1
        return reply

    def enter(self, command: list[str], key: str, user: str) -> Any:
        old, reply = self.model.zscore(key, user), self.model.execute_command(*command)
        if key in ADOPTED and (new := self.model.zscore(key, user)) != old:
            review = self.reviews.get((key, user))
            if review and review.hides:
                review.score = max(review.score, new)
            elif new > (review.score if review else LIMIT):
                self.reviews[key, user] = Cause(key, user, new)
            self.events[key].append((user, new, self.visible(key, user).index((user, new)) + 1))
        return reply

    def disinherit(self, key: str) -> None:
        self.inherited[key] = set()
        if key not in ADOPTED:
            self.concealing.discard(key)

    def causes(self, key: str) -> list[Cause]:
        own = [cause for cause in (*self.bans.values(), *self.reviews.values()) if cause.key in ("", key)]
        return [cause for cause in (*own, *self.inherited[key]) if cause.hides]

    def visible(self, key: str, viewer: str = "") -> list[tuple[str, float]]:
        hidden = {cause.user for cause in self.causes(key)} - {viewer}
        return [(user, score) for user, score in self.model.zrevrange(key, 0, -1, withscores=True) if user not in hidden]

    def note_leaders(self) -> None:
        for key in ADOPTED:
            first = self.visible(key)[:1]
            self.leads[key] += [entry for entry in first if entry[0] != self.leaders[key]]
            self.leaders[key] = first[0][0] if first else None

    # Comparisons

    def compare(self, key: str) -> None:
        equal, stored = self.test.assertEqual, self.model.zrevrange(key, 0, -1, withscores=True)
        equal(dict(self.redis.zscan_iter(key)), dict(stored), key)
        shown = self.visible(key) if key in self.concealing else stored
        equal((self.redis.zrevrange(key, 0, 99, withscores=True), self.redis.zcard(key)), (shown, len(shown)), key)
        if stored:
            entry = self.chance.choice(stored)
            equal(self.redis.zrevrank(key, entry[0]), (self.visible(key, entry[0]) if key in self.concealing else stored).index(entry), key)
            top = self.ask(f"GET /v1/leaderboards/{key}/top?order=desc")["entries"]
            equal([(each["user"], each["score"]) for each in top], self.visible(key), key)

    def compare_all(self) -> None:
        self.test.assertEqual(sorted(self.review_ids()), sorted(self.reviews))
        for key in KEYS:
            self.compare(key)
        self.servers.catch_up("due_work", "feed")
        self.compare_events("score.changed", self.events, "user", "score", "rank")
        self.compare_events("leader.changed", self.leads, "user", "score")

    def compare_events(self, kind: str, expected: Document, *fields: str) -> None:
        found = [event["data"] for event in self.ask(f"GET /v1/events?type={kind}&limit=1000")["events"]]
        for key in KEYS:
            self.test.assertEqual([tuple(map(each.get, fields)) for each in found if each["leaderboard"] == key], expected[key], key)

    def review_ids(self) -> dict[tuple[str, str], str]:
        found = [each for state in ("open", "kept", "hidden") for each in self.ask(f"GET /v1/reviews?state={state}&limit=100")["reviews"]]
        ids = {(each["leaderboard"], each["user"]): each["id"] for each in found}
        self.test.assertEqual(len(ids), len(found))
        return ids
