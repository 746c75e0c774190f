"""Compares a response with the model's."""

from itertools import groupby
from typing import Any


def difference(value: Any, model: Any) -> str | None:
    """The first one, in the fields that the model has. Times are compared to the hour, because the server's clock keeps running."""
    if isinstance(model, dict) and isinstance(value, dict):
        for name, expected in model.items():
            if (found := value.get(name)) == expected or (name == "updated_at" and str(found)[:13] == expected[:13]):
                continue
            if problem := difference(found, expected):
                return f".{name}{problem}"
        return None
    if isinstance(model, list) and isinstance(value, list):
        if len(value) != len(model):
            return f" has {list(map(label, value))}, expected {list(map(label, model))}"
        for found, expected in zip(value, model):
            if problem := difference(found, expected):
                return f"[{label(expected)}]{problem}"
        return None
    if value == model or (isinstance(model, str) and model.endswith("Z") and str(value)[:13] == model[:13]):
        return None
    return f" is {value!r}, expected {model!r}"


def by_section(rows: list[Any]) -> list[Any]:
    """Sorts the cohorts and the levels in a list of prizes, because their order isn't specified. Misplaced rows stay misplaced."""
    parts = [(name, list(part)) for name, part in groupby(rows, lambda row: row["ranking"])]
    if len(dict(parts)) < len(parts):
        return rows
    kinds = groupby(parts, lambda part: part[0].split(":")[0])
    return [row for _, kind in kinds for _, part in sorted(kind) for row in part]


def by_player(rows: list[Any]) -> list[Any]:
    return sorted(rows, key=lambda row: (row["user"], row["ranking"]))


def label(item: Any) -> Any:
    return next((item[name] for name in ("user", "group", "season", "id") if name in item), "") if isinstance(item, dict) else item


def trimmed(value: Any, model: Any) -> Any:
    """Without the fields that the model lacks."""
    if isinstance(value, dict) and isinstance(model, dict) and "code" not in value:
        return {name: trimmed(value.get(name), model[name]) for name in model}
    if isinstance(value, list) and isinstance(model, list) and model:
        return [trimmed(item, model[min(index, len(model) - 1)]) for index, item in enumerate(value)]
    return value
