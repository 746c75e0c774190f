"""Sends one request to a NATS server, with as much of the protocol as that needs."""

import json
import socket
import ssl
from typing import Any


def connect(host: str, tls: ssl.SSLContext, seconds: float) -> ssl.SSLSocket:
    with socket.create_connection((host, 4222), timeout=seconds) as connection:
        # The server sends its INFO before the handshake.
        with connection.makefile("rb") as file:
            file.readline()
        return tls.wrap_socket(connection, server_hostname=host)


def request(host: str, tls: ssl.SSLContext, login: tuple[str, str], subject: str, body: bytes = b"",
            seconds: float = 3) -> dict[str, Any]:
    """The reply as JSON. Raises OSError or ValueError if there is none."""
    with connect(host, tls, seconds) as connection, connection.makefile("rb") as file:
        options = json.dumps({"user": login[0], "pass": login[1], "verbose": False, "headers": True, "no_responders": True})
        connection.sendall(
            f"CONNECT {options}\r\nSUB laurel.faults 1\r\nPUB {subject} laurel.faults {len(body)}\r\n".encode() + body + b"\r\n")
        while True:
            line = file.readline().decode().split()
            if not line:
                raise ConnectionError("the server closed the connection")
            if line[0] == "PING":
                connection.sendall(b"PONG\r\n")
            elif line[0] == "MSG":
                return dict(json.loads(file.read(int(line[-1]))))
            elif line[0] == "HMSG":
                raise ConnectionError("nobody answers")
            elif line[0] == "-ERR":
                raise ConnectionError(" ".join(line))
