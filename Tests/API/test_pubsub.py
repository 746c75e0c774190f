"""Redis Pub/Sub within a project."""

import contextlib
import signal

import redis
from fixtures.redis_databases import compare_databases
from fixtures.redis_sessions import SessionTest
from servers import Cluster
from waiting import PATIENCE, eventually

# The number of a connection, and its pipeline.
CONVERSATION = [
    (0, "UNSUBSCRIBE;PUNSUBSCRIBE x;SUBSCRIBE;ZADD z 1 a;SUBSCRIBE a b a '';PSUBSCRIBE [ab]*;PING;PING 1 2"),
    (0, "ZCARD z;GET;GET k;PUBSUB NUMPAT;NOTHING;SELECT 0"),
    (1, "SELECT 5;SUBSCRIBE a;PSUBSCRIBE [ab]*"),
    (2, r'PUBLISH a 1;PUBLISH "b\xff" "\x00\r\n";PUBLISH "" "";PUBLISH nobody 1;PUBLISH a'),
    (2, "PUBSUB NUMSUB a b c a;PUBSUB NUMSUB;PUBSUB NUMPAT;PUBSUB CHANNELS a*;PUBSUB what;PUBSUB NUMPAT 1"),
    (2, "MULTI;ZADD z 2 b;PUBLISH a 2;PUBSUB NUMPAT;EXEC;MULTI;PUBLISH a discarded;DISCARD;MULTI;PUBLISH a aborted;GET;EXEC"),
    (2, "WATCH k;SET k 1;MULTI;PUBLISH a watched;EXEC"),
    (0, "UNSUBSCRIBE a c '';PUNSUBSCRIBE;PUNSUBSCRIBE"),
    (1, "PUNSUBSCRIBE;UNSUBSCRIBE;ZCARD z"),
    (2, "PUBLISH a 3;PUBLISH b 4;PUBSUB CHANNELS"),
    (0, "UNSUBSCRIBE;ZCARD z;FLUSHALL"),
]


def compare_conversation(test: SessionTest) -> None:
    for version in (2, 3):
        pairs = [(test.connect(node=node), test.connect_to_redis()) for node in range(3)]
        for pair in pairs:
            for session in pair:
                session.run(f"HELLO {version};FLUSHALL")
        for index, lines in CONVERSATION:
            ours, theirs = (session.transcript(lines) for session in pairs[index])
            test.assertEqual(ours, theirs, (version, lines))


class PubSub(SessionTest):
    def test_replies_and_messages_match_redis(self) -> None:
        compare_conversation(self)

    def test_a_client_library_gets_a_message_after_its_write(self) -> None:
        client = self.enterContext(redis.Redis("127.0.0.1", self.ports[0], password=self.key, socket_timeout=PATIENCE))
        messages = self.enterContext(client.pubsub())
        messages.subscribe("scores")
        self.assertEqual(next(messages.listen())["type"], "subscribe")
        self.connect().socket.sendall(b"MULTI\r\nPUBLISH scores ann\r\nZADD race 7 ann\r\nEXEC\r\n")
        self.assertEqual(client.zscore("race", next(messages.listen())["data"]), 7)

    def test_a_resp3_client_gets_messages_while_blocked(self) -> None:
        listener, publisher = self.connect(), self.connect()
        listener.run("HELLO 3;SUBSCRIBE a")
        listener.socket.sendall(b"BZPOPMIN queue 0\r\n")
        eventually(lambda: "blocked_clients:1" in publisher("INFO clients"))
        self.assertEqual((publisher("PUBLISH a 1"), listener.read()), (1, ["message", "a", "1"]))

    def test_subscriptions_end_with_reset_or_the_connection(self) -> None:
        first, second, publisher = (self.connect() for _ in range(3))
        self.assertEqual(first.run("SUBSCRIBE a;RESET")[-1], "RESET")
        second("PSUBSCRIBE *")
        self.assertEqual(publisher("PUBLISH a 1"), 1)
        second.close()
        eventually(lambda: publisher.run("PUBSUB NUMPAT;PUBSUB CHANNELS") == [0, []])

    def test_projects_share_no_channels(self) -> None:
        listener = self.connect()
        listener.run("HELLO 3;SUBSCRIBE a;PSUBSCRIBE *")
        self.enter_project()
        self.assertEqual(self.connect().run("PUBLISH a 1;PUBSUB CHANNELS;PUBSUB NUMPAT"), [0, [], 0])
        listener.socket.sendall(f"AUTH {self.key}\r\n".encode())
        self.assertEqual(listener.replies.read(), b"")

    def test_a_restricted_key_uses_its_own_channels_until_it_is_revoked(self) -> None:
        key = self.make_key("read", "write", leaderboards=["race"])
        listener = self.connect(key=key["key"])
        for line in ("SUBSCRIBE race other", "PSUBSCRIBE race*", "PUBLISH other 1", "PUBSUB CHANNELS"):
            self.assertIn("NOPERM", listener(line).text)
        self.assertEqual(listener.run("PUBLISH race 1;SUBSCRIBE race"), [0, ["subscribe", "race", 1]])
        self.servers.administer(f"POST /keys/{key['id']}/revoke")
        self.assertEqual((listener.replies.read(), self.connect()("PUBLISH race 1")), (b"", 0))

    def test_a_slow_subscriber_is_disconnected_and_others_miss_nothing(self) -> None:
        slow, late, fast, publisher = (self.connect() for _ in range(4))
        for session in (slow, late, fast):
            session("SUBSCRIBE a")
        payloads = [f"{number:04}" * (1 << 18) for number in range(60)]
        for number, payload in enumerate(payloads):
            if number == 16:
                late.socket.sendall(b"UNSUBSCRIBE\r\n")
                self.assertTrue([late.read()[2] for _ in range(17)] == [*payloads[:16], 0])
                self.assertEqual(late("PING"), "PONG")
            publisher.ask("PUBLISH", "a", payload)
            self.assertTrue(fast.read()[2] == payload, number)
        self.assertEqual(publisher("PUBLISH a 1"), 1)
        with contextlib.suppress(ConnectionResetError):
            self.assertLess(len(slow.replies.read()), 32 << 20)

    def test_commands_beyond_a_limit_subscribe_to_nothing(self) -> None:
        client = self.connect()
        for command, count in (("PSUBSCRIBE", 1000), ("SUBSCRIBE", 100_000)):
            self.assertIn("at most", client.ask(command, *map(str, range(count + 1))).text)
        self.assertIn("at most 512", client(f"SUBSCRIBE a {'a' * 513}").text)
        self.assertIn("not allowed", client.run("MULTI;SUBSCRIBE a;EXEC")[1].text)
        self.assertEqual(client.run("PUBSUB CHANNELS;PUBSUB NUMPAT"), [[], 0])


class InCluster(SessionTest):
    kind = Cluster

    def test_databases_match_redis(self) -> None:
        compare_databases(self, 2, 12)

    def test_messages_cross_nodes_in_order_also_after_one_fails(self) -> None:
        listener, publisher = self.connect(node=1), self.connect(node=2)
        eventually(lambda: publisher("CLUSTER NODES").count("\n") == 3)
        compare_conversation(self)
        listener("SUBSCRIBE a")
        self.assertEqual(publisher.run(";".join(f"PUBLISH a {number}" for number in range(100))), [1] * 100)
        self.servers.stop(signal.SIGKILL, 1)
        self.assertEqual(publisher("PUBLISH a 100"), 1)
        self.assertEqual([int(listener.read()[2]) for _ in range(101)], list(range(101)))
