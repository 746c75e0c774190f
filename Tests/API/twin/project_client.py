"""A seed's connection, which translates between the model's names for players and those on the wire."""

import re
import socket
import struct
import time

from client import Client
from laureld import Document
from waiting import PATIENCE

PSEUDONYM = re.compile(r"erased-[0-9a-f]{16}")


class ProjectClient(Client):
    def __init__(self, port: int, key: str, stand_ins: dict[str, str], writes: set[str]) -> None:
        super().__init__(port, key)
        # Python's own timeout would double the system calls.
        self.socket.settimeout(None)
        self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack("ll", PATIENCE, 0))
        self.stand_ins, self.writes = stand_ins, writes
        self.aliases: dict[str, str] = {}
        """The logins by which requests name guests."""
        self.written_at = 0.0

    def ask(self, request: str, body: object = None, *, key: str | None = None, once: str | None = None) -> Document:
        response = super().ask(request, body, key=key, once=once)
        if not request.startswith("GET"):
            self.written_at = time.monotonic()
            if "status" not in response:
                self.writes.add(request.partition("?")[0])
        return response

    def translate(self, text: str) -> str:
        for guest, login in self.aliases.items():
            text = text.replace(guest, login)
        for pseudonym, stand_in in self.stand_ins.items():
            text = text.replace(stand_in, pseudonym)
        return text

    def parse(self, text: str) -> Document:
        if "erased-" not in text:
            return super().parse(text)
        document = super().parse(PSEUDONYM.sub(lambda found: self.stand_ins.get(found[0], found[0]), text))
        document.get("users", []).sort()
        return document
