"""Turns the score blocks of an SQLite history into rows, which tests can read and edit. ScoreEncoding.swift has the format."""

import gzip
import io
import sqlite3
import uuid
from collections.abc import Iterator
from typing import Any


def decode(last_turn: int, encoded: bytes, packed: bytes) -> Iterator[tuple[Any, ...]]:
    numbers, texts = io.BytesIO(encoded), io.BytesIO(gzip.decompress(packed[1:]) if packed[0] else packed[1:])

    def varint() -> int:
        (byte,) = numbers.read(1)
        return byte if byte < 128 else byte & 127 | varint() << 7

    def changes(count: int) -> Iterator[tuple[int, int]]:
        for start in range(0, count, 7):
            mask = varint()
            yield from ((start + bit, varint()) for bit in range(7) if mask >> bit & 1)

    header = [0] * 13
    dictionary: list[tuple[str, list[object]]] = []
    while numbers.tell() < len(encoded):
        for index, code in changes(len(header)):
            header[index] ^= code
        age, number, operation, at, record, chain, template, shard, identity, type_index, board, member_length, suffix_length = header
        while max(board, template) >= len(dictionary):
            text = texts.read(varint()).decode()
            dictionary.append((text, ["null"] * text.count("%")))
        text, values = dictionary[template]
        for index, code in changes(len(values)):
            values[index] = values[code] if code < 32 else {32: "null", 33: "true", 34: "false"}.get(code, code - 35)
        member, kind = texts.read(member_length), ("c", "k", "qc")[type_index]
        user = str(uuid.UUID(bytes=member[1:])) if member.startswith(b"\xff") else member.decode()
        details = text.replace("%", "%s") % tuple(values) + texts.read(suffix_length).decode()
        event = f"evt_{shard}_{record}_{operation}_{kind}0_{chain:08x}"
        if identity:
            event, details = f"evt_{kind}_{identity:016x}", f'"log":[{shard},{record},{operation}],{details}'
        yield last_turn - age, number, event, kind, at, dictionary[board][0], user, details


def rows(history: sqlite3.Connection) -> list[tuple[Any, ...]]:
    """The packed scores of the first volume, with the columns of history_events_1."""
    blocks = history.execute(
        "SELECT project, last_turn, numbers, texts FROM (SELECT * FROM history_blocks_1 UNION ALL SELECT * FROM history_tails_1)")
    return [(project, *score) for project, *block in blocks.fetchall() for score in decode(*block)]


def unpack(history: sqlite3.Connection) -> None:
    """Begins a transaction, which the caller commits."""
    history.execute("BEGIN IMMEDIATE")
    history.executemany("INSERT INTO history_events_1 VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)", rows(history))
    for table in ("blocks", "tails", "index"):
        history.execute(f"DELETE FROM history_{table}_1")
