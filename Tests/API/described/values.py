"""Random values for a schema: ordinary ones, those at its bounds, and wrong ones."""

import copy
import random
from collections.abc import Mapping, Sequence
from typing import Any

from laureld import Document

from described.description import parts, properties

ODD_TEXTS = ["", " ", "a/b+c%2F?#&=", "é名😀", "\x00", "\x1ae9", "..", "<script>", "a:b", ",", "-", "x" * 65, "x" * 256, "Infinity", "NaN"]
ODD_NUMBERS = [0, -1, 0.5, -0.0, 2**31, 2**32, 2**53 + 1, 2**63 - 1, -(2**63), 2**63, 2**64, 1.7976931348623157e308, -1e308, 5e-324]
ODD_TIMES = ["0001-01-01T00:00:00Z", "1969-12-31T23:59:59Z", "1970-01-01T00:00:00Z", "2099-12-31T23:59:59Z", "9999-12-31T23:59:59-23:59"]
WRONG: list[Any] = [None, True, [], {}, [[]], [None], {"a": None}, "2026-02-30T25:00:00Z", *ODD_TEXTS, *ODD_NUMBERS]
# A debug build takes minutes for the true maximum of players, and the longest wait would outlast the client.
MAXIMA = {"players": 300, "wait": 60}


class Values:
    """`words` has values that mean something to the node, by the name of a field or parameter. Earlier ones are chosen more often."""

    def __init__(self, chance: random.Random, words: Mapping[str, Sequence[Any]]) -> None:
        self.chance, self.words = chance, words
        self.oddness = 0.0  # The share of values that are at a bound.
        self.fullness = 0.0  # The share of optional things that are there.

    def happens(self, probability: float) -> bool:
        return self.chance.random() < probability

    def of(self, schema: Document, name: str) -> Any:
        schemas = parts(schema)
        schema = schemas[0]
        is_odd = self.happens(self.oddness)
        if "oneOf" in schema and "type" not in schema:
            return self.of(self.chance.choice(schema["oneOf"]), name)
        if "enum" in schema:
            return self.chance.choice(schema["enum"])
        kinds = schema.get("type", "object")
        kind = kinds if isinstance(kinds, str) else self.chance.choice(kinds) if is_odd else kinds[0]
        match kind:
            case "object":
                return self.members(schemas)
            case "array":
                least = schema.get("minItems", 0)
                count = self.chance.choice([least, min(schema.get("maxItems", 9), 101)] if is_odd else [max(least, 1)] * 3 + [least + 2])
                return [self.of(schema["items"], name) for _ in range(count)]
            case "integer" | "number":
                return self.odd_number(schema, name) if is_odd else self.number(schema)
            case "string":
                return self.odd_text(schema, "number" in kinds) if is_odd else self.word(schema.get("format", name))
            case "boolean":
                return self.happens(0.5)
        return None

    def members(self, schemas: list[Document]) -> Document:
        named, other = properties(schemas), schemas[0].get("additionalProperties", {})
        if not named:
            return {self.word("name"): self.of(other, "group") if other else self.chance.choice(WRONG)}
        required = {name for schema in schemas for name in schema.get("required", [])}
        choices = [choice["required"] for choice in schemas[0].get("oneOf", [])]
        excluded = {name for choice in choices for name in choice}
        required |= set(self.chance.choice(choices) if choices else [])
        return {name: self.of(member, name) for name, member in named.items()
                if name in required or (name not in excluded and self.happens(self.fullness))}

    def word(self, name: str) -> str:
        words = self.words.get(name) or ["word"]
        return str(words[min(self.chance.randrange(len(words)), self.chance.randrange(len(words)))])

    def number(self, schema: Document) -> Any:
        return min(schema.get("minimum", 2) + self.chance.randrange(6), schema.get("maximum", 100))

    def odd_number(self, schema: Document, name: str) -> Any:
        bounds = [schema.get("minimum"), MAXIMA.get(name, schema.get("maximum"))]
        near = [bound + step for bound in bounds if bound is not None for step in (0, 0, -1, 1)]
        return self.chance.choice(near if near and self.happens(0.7) else ODD_NUMBERS)

    def odd_text(self, schema: Document, is_number: bool) -> str:
        if is_number:
            return str(self.chance.choice([*ODD_NUMBERS, "Infinity", "-Infinity"]))
        if "format" in schema:
            return self.chance.choice(ODD_TIMES)[: 10 if schema["format"] == "date" else None]
        longest: list[str] = ["x" * schema["maxLength"]] * 3 if "maxLength" in schema else []
        return self.chance.choice([*ODD_TEXTS, *longest, *map(str, self.chance.sample(ODD_NUMBERS, 5))])

    def spoiled(self, value: Any) -> Any:
        """The value with one mistake somewhere in it."""
        if not isinstance(value, dict | list) or not value or self.happens(0.1):
            return self.chance.choice(WRONG)
        changed: Any = copy.copy(value)
        place = self.chance.choice(list(value) if isinstance(value, dict) else range(len(value)))
        if self.happens(0.15):
            del changed[place]
        elif self.happens(0.15):
            return value | {"misspelt": 1} if isinstance(value, dict) else value * 11
        else:
            changed[place] = self.spoiled(changed[place])
        return changed
