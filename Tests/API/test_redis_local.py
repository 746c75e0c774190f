"""The Redis listener without a password."""

import contextlib
import signal
import socket

from fixtures.restores import RestoreTest
from ports import free_port
from redis import AuthenticationError, Redis, ResponseError
from waiting import PATIENCE, eventually


class LocalListener(RestoreTest):
    def configure(self) -> None:
        super().configure()
        self.local = free_port()
        self.server.more |= {"redis-local": f"127.0.0.1:{self.local}", "redis-local-key": self.server.data(0) / "admin.key"}

    def client(self, port: int) -> Redis:
        return self.enterContext(Redis.from_url(f"redis://127.0.0.1:{port}", socket_timeout=PATIENCE))

    def exchange(self, *parts: bytes) -> bytes:
        with socket.create_connection(("127.0.0.1", self.local), PATIENCE) as client, contextlib.suppress(ConnectionError):
            client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            for part in parts:
                client.sendall(part)
            return b"".join(iter(lambda: client.recv(4096), b""))
        return b""

    def test_it_serves_redis_clients_and_no_browser(self) -> None:
        body = b"\r\nZADD week 9 page\r\nQUIT\r\n"
        lines = [b"POST / HTTP/1.1", b"GET / HTTP/1.1", b"*0 / HTTP/1.1", b"PUT /" + b"x" * 5000 + b" HTTP/1.1", b"\x16\x03\x01", b"\0\x03"]
        for line in lines:
            self.assertEqual(self.exchange(line + body), b"")
            self.assertEqual(self.exchange(*(bytes([byte]) for byte in line), body), b"")
        self.assertEqual(self.client(self.local).zadd("week", {"ann": 1}), 1)
        self.assertEqual(self.exchange(b"RES", b"ET\r\nZCARD week\r\nQUIT\r\n"), b"+RESET\r\n:1\r\n+OK\r\n")
        self.assertRaises(AuthenticationError, self.client(self.redis).ping)

    def test_clients_have_the_rights_of_the_key_until_it_is_revoked(self) -> None:
        made = self.server.administer("POST /projects/default/keys", {"name": "local", "scopes": ["read"]})
        (self.folder / "local.key").write_text(made["key"] + "\r\n")
        self.server.more |= {"redis-local-key": self.folder / "local.key", "redis": "off"}
        self.server.kill()
        redis = self.client(self.local)
        self.assertEqual(redis.zcard("week"), 0)
        self.assertRaises(ResponseError, redis.zadd, "week", {"ann": 1})
        self.server.administer(f"POST /keys/{made['id']}/revoke")
        eventually(lambda: b"PONG" not in self.exchange(b"PING\r\nQUIT\r\n"))
        self.assertRaises(AuthenticationError, redis.zcard, "week")

    def test_it_needs_a_loopback_address_and_a_key(self) -> None:
        self.server.stop(signal.SIGKILL)
        valid = self.server.more
        for setting, value, problem in [
            ("redis-local", f"0.0.0.0:{self.local}", "other machines"), ("redis-local-key", "none", "needs a redis-local-key"),
            ("redis-local-key", self.folder / "missing", "can't be read"), ("redis-local-key", __file__, "doesn't contain an API key"),
        ]:
            self.server.more = valid | {setting: value}
            self.assertIn(problem, self.refusal())
