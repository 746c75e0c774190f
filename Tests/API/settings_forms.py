"""The fields that the admin API accepts, and forms as a browser submits them."""

from collections.abc import Iterator
from typing import Any

from html_forms import Form, Page, link
from sweep.admin_routes import API
from visitors import Visitor


def fields_of(name: str) -> set[str]:
    """The paths in a schema, such as `issuers.keys.id`. A rate is one field."""
    def walk(schema: dict[str, Any], path: str) -> Iterator[str]:
        if (target := schema.get("$ref", "Rate").rpartition("/")[2]) != "Rate":
            yield from walk(API["components"]["schemas"][target], path)
        elif parts := [schema["items"]] if "items" in schema else schema.get("allOf") or schema.get("oneOf") or schema.get("anyOf"):
            for part in parts:
                yield from walk(part, path)
        elif "properties" in schema:
            for member, part in schema["properties"].items():
                yield from walk(part, f"{path}.{member}".lstrip("."))
        else:
            yield path

    return set(walk({"$ref": name}, ""))


def values_of(document: Any, path: str = "") -> dict[str, Any]:
    """By the paths of `fields_of`. Below a list of objects, each path has a list of values."""
    if isinstance(document, dict) and "burst" not in document:
        return {inner: value for name, part in document.items() for inner, value in values_of(part, f"{path}.{name}".lstrip(".")).items()}
    if isinstance(document, list) and all(isinstance(part, dict) for part in document):
        rows = [values_of(part, path) for part in document]
        return {name: [row[name] for row in rows if name in row] for name in set().union(*rows)}
    return {path: document}


def changes(before: Any, after: Any) -> dict[str, Any]:
    old, new = values_of(before), values_of(after)
    return {path: new.get(path) for path in {*old, *new} - {"version"} if old.get(path) != new.get(path)}


class UntouchedPage(Page):
    """Leaves unchecked boxes empty, which `Page` checks."""

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        is_unchecked = ("type", "checkbox") in attrs and "checked" not in dict(attrs)
        super().handle_starttag(tag, [*attrs, ("value", "")] if is_unchecked else attrs)


def filled(visitor: Visitor, address: str, typed: dict[str, str]) -> Form:
    """The page's first form that has these fields."""
    for form in UntouchedPage(link(address).path, visitor.get(address).text).targets():
        is_meant = all(form.fields.get(name) == typed[name] for name in {"do", "key", "login"} & set(typed))
        if form.method == "POST" and is_meant and set(typed) <= set(form.fields):
            return form.having(typed)
    raise AssertionError(f"{address} has no form for {typed}")
