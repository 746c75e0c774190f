"""Values that a schema allows, often at its bounds or at those of the integer types."""

import copy
import datetime
import json
import random
import re
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from described.description import parts, properties
from laureld import Document

# Most arithmetic is on 64 bits, so those bounds are listed more often.
INTEGERS = [0, 1, -1, *(sign * 2**bits + step for bits in (8, 16, 31, 32, 53, 62, 63) for sign in (1, -1) for step in (-2, -1, 0, 1)),
            *[2**63 - 1, 2**63 - 1, -(2**63), 2**64 - 1] * 6]
FRACTIONS = [0.5, -0.0, 0.1, 1e-9, 5e-324, 1e18, 1e19, 1e300, 1.7976931348623157e308, -1.7976931348623157e308]
TIMES = ["0001-01-01T00:00:00Z", "1969-12-31T23:59:59.999Z", "1970-01-01T00:00:00Z", "2038-01-19T03:14:08Z", "2106-02-07T06:28:16Z",
         "2262-04-11T23:47:17Z", "9999-12-31T23:59:59Z", "9999-12-31T23:59:59-23:59", "0001-01-01T00:00:00+23:59"]
FILLERS = ["x", "x", "x", "é", "名", "😀", "e\u0301", '"', "\\", "%", " ", "\u202e", "ﷺ"]
DAY = 86_400
BODY_BYTES_MAX = 1 << 20
# Ordinary numbers that a small one would not stand for.
USUAL: dict[str, list[int]] = {
    "seconds": [60, DAY, DAY, 7 * DAY, 40 * DAY], "age_ms": [0, 1000 * DAY, 9000 * DAY, 400_000 * DAY], "players": [3, 40, 300],
    "requests": [100_000], "burst": [100_000], "token_seconds": [3600], "score": [1, 2, 5, 40, 1000]}
# Fields that would make the node connect to a host on the internet. And `wait`, which stops all games for a second or more,
# during which background work would count as the request's.
FORBIDDEN = {"preset", "domain", "steam", "wait"}
# These make most requests fail or do nothing, so they are set less often.
RARE = {"if", "operator", "builds", "build", "min", "max", "dry_run", "If-Match", "If-None-Match", "Laurel-Signature", "Laurel-Export",
        "cursor", "at_least", "allowed_addresses", "denied_addresses", "submit_secret", "authoritative_leaderboards", "deleted_at",
        "ticket", "at", "user_column", "score_column", "at_column", "ignore", "literal_users", "leaderboard_column", "header",
        "clock", "login", "level_column", "literal_levels", "max_age_ms", "stale_if_error_ms",
        "attachment"}
# Many other fields and operations need these.
COMMON = {"windows", "window", "dimensions", "seconds"}
# Only one of each group may be set.
ALTERNATIVES = [("at", "age_ms"), ("to", "seconds"), ("rank", "percent"), ("ranks", "percents", "scores"), ("cursor", "from_rank"),
                ("grace", "snapshots"), ("device_secret", "transfer_code", "id_token", "steam_ticket")]


@dataclass
class Temper:
    oddness: float  # The share of extreme values.
    fullness: float  # The share of optional fields that are set.
    is_maximal: bool  # Arrays and texts tend to be as long as they may be.


# Returns a value that means something to the node, or None. It gets the names of the field and its parents.
Vocabulary = Callable[["Extremes", tuple[str, ...], Document], Any]


class Extremes:
    def __init__(self, chance: random.Random, temper: Temper, vocabulary: Vocabulary) -> None:
        self.chance, self.temper, self.vocabulary = chance, temper, vocabulary
        self.objects: list[Document] = []  # Those that are being made, from the outermost.

    def happens(self, probability: float) -> bool:
        return self.chance.random() < probability

    def is_odd(self) -> bool:
        return self.happens(self.temper.oddness)

    def is_long(self) -> bool:
        return self.happens(0.8 if self.temper.is_maximal else self.temper.oddness / 4)

    def is_given(self, name: str) -> bool:
        is_common = name in COMMON or (self.temper.is_maximal and len(self.objects) > 1)
        share = self.temper.fullness / 6 if name in RARE else 0.75 if is_common else self.temper.fullness
        return name not in FORBIDDEN and self.happens(share)

    def of(self, schema: Document, path: tuple[str, ...]) -> Any:
        schemas = parts(schema)
        schema = schemas[0]
        if "oneOf" in schema and "type" not in schema:
            # The richest form comes last.
            return self.of(schema["oneOf"][-1] if self.is_long() else self.chance.choice(schema["oneOf"]), path)
        if "enum" in schema:
            return self.chance.choice(schema["enum"])
        if (word := self.vocabulary(self, path, schema)) is not None:
            return word
        kinds = schema.get("type", "object")
        match kinds if isinstance(kinds, str) else "null" if "null" in kinds and self.happens(0.02) else kinds[0]:
            case "object":
                return self.members(schemas, path)
            case "array":
                return self.items(schema, path)
            case "integer" | "number" as kind:
                return self.number(schema, path[-1], is_whole=kind == "integer")
            case "string":
                return self.time()[:10 if schema["format"] == "date" else None] if "date" in schema.get("format", "") else self.text(schema)
            case "boolean":
                return self.happens(0.5)
        return None

    def members(self, schemas: list[Document], path: tuple[str, ...]) -> Document:
        choices = [choice["required"] for choice in schemas[0].get("oneOf", [])]
        required = {*(name for schema in schemas for name in schema.get("required", [])), *self.chance.choice(choices or [[]])}
        excluded = {name for choice in choices for name in choice}
        self.objects.append({})
        for name, member in properties(schemas).items():
            if name in required or (name not in excluded and self.is_given(name)):
                self.objects[-1][name] = self.of(member, (*path, name))
        return self.unambiguous(self.objects.pop())

    def unambiguous(self, members: Document) -> Document:
        for group in ALTERNATIVES:
            given = [name for name in group if name in members]
            for name in self.chance.sample(given, max(0, len(given) - 1)):
                del members[name]
        return members

    def items(self, schema: Document, path: tuple[str, ...]) -> list[Any]:
        least, most = schema.get("minItems", 1), schema.get("maxItems", 20)
        count = most if self.is_long() else min(most, least + self.chance.choice([0, 0, 1, 2, 2, 20, 130]))
        if count > 3 and (count > 8 or self.happens(0.6)):
            first = self.of(schema.get("items", {}), path)
            return self.series(first, min(count, 1 + BODY_BYTES_MAX // len(json.dumps(first))))
        return [self.of(schema.get("items", {}), path) for _ in range(count)]

    def series(self, first: Any, count: int) -> list[Any]:
        """Items that are alike, as in real batches. Each field is either the same in all of them, or different in each."""
        vary = self.variation(first, "name", self.chance.choice([0.5, 1]))
        return [first, *(vary(index) for index in range(1, count))]

    def variation(self, value: Any, name: str, share: float) -> Callable[[int], Any]:
        if isinstance(value, dict):
            members = {key: self.variation(member, "user" if name == "dimensions" else key, share) for key, member in value.items()}
            return lambda index: {key: member(index) for key, member in members.items()}
        if isinstance(value, list) and name == "scores":
            columns = [self.variation(each, "score", share) for each in value]
            return lambda index: [column(index) for column in columns]
        if isinstance(value, str) and (name == "name" or (name == "user" and self.happens(share))):
            return lambda index: f"{value[:-4]}{index}"
        if isinstance(value, int | float) and name in ("score", "rank", "age_ms") and self.happens(share):
            step = (1000 * DAY if name == "age_ms" else 1) * (-1 if value > 2**40 else 1)
            return lambda index: value + step * index
        return lambda _: copy.copy(value)

    def number(self, schema: Document, name: str, is_whole: bool) -> Any:
        least, most = schema.get("minimum"), schema.get("maximum")
        if not self.is_odd():
            usual = self.chance.choice(USUAL.get(name) or [1, 2, 3, 10])
            return min(max(usual, least or 0), most or usual)
        edges = [edge for edge in (INTEGERS if is_whole or self.happens(0.6) else FRACTIONS)
                 if (least is None or edge >= least) and (most is None or edge <= most)]
        # A bound that only the schema has would hide a fault.
        if self.happens(0.1):
            return self.chance.choice(INTEGERS)
        bounds = [bound for bound in (least, most, most) if bound is not None]
        return self.chance.choice(bounds if most is not None and (self.happens(0.7) or not edges) else edges)

    def text(self, schema: Document) -> str:
        pattern = schema.get("pattern", "")
        length = re.search(r",(\d+)}", pattern)
        return self.padded(self.chance.choice("abcde"), schema.get("maxLength", int(length[1]) if length else 64), is_plain=bool(pattern))

    def padded(self, text: str, byte_count: int, is_plain: bool = False) -> str:
        """Sometimes makes it as long as it may be."""
        if not self.is_long():
            return text
        filler = "x" if is_plain else self.chance.choice(FILLERS)
        return text + filler * ((byte_count - len(text.encode())) // len(filler.encode()))

    def time(self) -> str:
        if self.is_odd():
            return self.chance.choice(TIMES)
        days = self.chance.choice([0, 0, -1, -2, -8, -40, -400, -3600, 1, 8, 400])
        return f"{datetime.datetime.now(datetime.UTC).date() + datetime.timedelta(days)}T00:00:00Z"
