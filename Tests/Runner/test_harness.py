"""Test files share code only through fixtures and the harness, which has the one `eventually`."""

import ast
import subprocess
import unittest
from collections.abc import Iterator
from functools import cache

from suites import ROOT

WAITING = "Tests/Harness/waiting.py"


@cache
def tracked_sources() -> dict[str, str]:
    # In a CI container, the checkout belongs to another user.
    paths = subprocess.check_output(["git", "-c", f"safe.directory={ROOT}", "ls-files", "-z", "*.py"], cwd=ROOT, text=True).split("\0")
    return {path: (ROOT / path).read_text() for path in paths if (ROOT / path).is_file()}


def nodes(sources: dict[str, str], containing: str) -> Iterator[tuple[str, ast.AST]]:
    """Parses only the files with this text, to save time."""
    return ((path, node) for path, source in sources.items() if containing in source for node in ast.walk(ast.parse(source, path)))


def imported_names(node: ast.AST) -> list[str]:
    if not isinstance(node, ast.Import | ast.ImportFrom):
        return []
    return [part for name in [getattr(node, "module", None) or "", *(each.name for each in node.names)] for part in name.split(".")]


def importers_of_tests(sources: dict[str, str]) -> set[str]:
    return {path for path, node in nodes(sources, "test_")
            if not path.startswith("sdks/") and any(name.startswith("test_") for name in imported_names(node))}


def definers_of_eventually(sources: dict[str, str]) -> set[str]:
    def defined_name(node: ast.AST) -> str | None:
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef):
            return node.name
        return node.id if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store) else None

    return {path for path, node in nodes(sources, "eventually") if defined_name(node) == "eventually"}


class Structure(unittest.TestCase):
    def test_nothing_imports_a_test_file(self) -> None:
        self.assertEqual(importers_of_tests(tracked_sources()), set(), "move what they share to Tests/API/fixtures or Tests/Harness")

    def test_eventually_is_defined_once(self) -> None:
        self.assertEqual(definers_of_eventually(tracked_sources()), {WAITING})

    def test_canary_each_form_of_import_is_found(self) -> None:
        for source in ["import test_a", "import os, test_a as a", "from test_a import B", "from . import test_a", "import API.test_a",
                       "def f():\n    from test_a import B"]:
            sources = {"a.py": source, "b.py": "import latest_a  # Not test_a.", "sdks/a.py": source}
            self.assertEqual(importers_of_tests(sources), {"a.py"}, source)

    def test_canary_each_form_of_definition_is_found(self) -> None:
        for source in ["def eventually(): ...", "class A:\n    async def eventually(self): ...", "eventually = print"]:
            sources = {"a.py": source, "b.py": "from waiting import eventually\neventually(print)"}
            self.assertEqual(definers_of_eventually(sources), {"a.py"}, source)
