"""Pipelined values across 256 shards get the same replies as in one shard, and survive a kill."""

import random
import signal
import socket

from fixtures.restores import RestoreTest
from redis import Redis
from waiting import PATIENCE

COMMANDS = ["SET {k} {n}", "SET {k} {n} NX EX 9000", "GET {k}", "INCR {k}", "HSET {k} a {n}", "HINCRBY {k} b {n}", "HGETALL {k}"]
RARE = ["DEL {k}", "PING", "ZINCRBY {k} {n} ann", "UNKNOWN"]
KEYS = [f"key{number}" for number in range(300)]


def replies(redis: Redis, commands: list[str]) -> list[str]:
    pipeline = redis.pipeline(transaction=False)
    for command in commands:
        pipeline.execute_command(*command.split())
    return [str(reply) for reply in pipeline.execute(raise_on_error=False)]


class Pipelines(RestoreTest):
    def configure(self) -> None:
        super().configure()
        self.server.more["shards"] = 256
        self.server.environment["NIO_SINGLETON_GROUP_LOOP_COUNT"] = "2"

    def client(self, key: str) -> Redis:
        return self.enterContext(Redis("127.0.0.1", self.redis, password=key, socket_timeout=PATIENCE, decode_responses=True))

    def test_replies_and_stored_values_are_those_of_one_shard(self) -> None:
        self.server.administer("POST /tenants/default/projects", {"id": "one~redis", "name": "Game"})
        key = self.server.administer("POST /projects/one~redis/keys", {"name": "game", "scopes": ["read", "write", "admin"]})["key"]
        spread, together, choice = self.client(self.key), self.client(key), random.Random(56)
        for _ in range(150):
            forms = [choice.choice(RARE if choice.random() < 0.01 else COMMANDS) for _ in range(choice.choice((4, 16, 16, 40, 128, 129)))]
            commands = [form.format(k=choice.choice(KEYS), n=choice.randrange(99)) for form in forms]
            self.assertEqual(replies(spread, commands), replies(together, commands))
        reads = [[f"{verb} {name}" for name in KEYS[start::15]] for verb in ("GET", "HGETALL") for start in range(15)]
        expected = [replies(together, commands) for commands in reads]
        for ending in (signal.SIGKILL, signal.SIGTERM):
            self.server.stop(ending)
            self.server.start()
            spread = self.client(self.key)
            self.assertEqual([replies(spread, commands) for commands in reads], expected)

    def send_and_close(self, *commands: str) -> list[bytes]:
        with socket.create_connection(("127.0.0.1", self.redis), PATIENCE) as client, client.makefile("rb") as received:
            client.sendall("".join(f"{command}\r\n" for command in (f"AUTH {self.key}", *commands)).encode())
            client.shutdown(socket.SHUT_WR)
            return received.read().split()[1:]

    def test_a_client_that_closes_its_side_gets_every_reply(self) -> None:
        for count in (0, 1, 5000):
            self.assertEqual(self.send_and_close(*(f"ZADD set{count} 1 {member}" for member in range(count))).count(b":1"), count)
        self.assertEqual(self.send_and_close("INCR visits", "BZPOPMIN empty 0", "INCR visits")[0], b":1")
        self.assertEqual(replies(self.client(self.key), ["GET visits", "ZADD empty 1 ann", "ZCARD empty"]), ["1", "1", "1"])

    def test_long_replies_arrive_in_order(self) -> None:
        redis = self.client(self.key)
        for name in KEYS[:24]:
            redis.set(name, name * 50_000)
        received = replies(redis, [f"GET {name}" for name in KEYS[:24]])
        self.assertEqual([reply.count(name) for name, reply in zip(KEYS, received)], [50_000] * 24)
