"""What the compiler knows about the names in some Swift files: where each is declared, and where it is used."""

import ctypes
import json
import subprocess
import tempfile
from collections.abc import Sequence
from ctypes import CFUNCTYPE, c_bool, c_char_p, c_size_t, c_uint, c_uint64, c_void_p
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Any

# Roles and kinds of indexstore.h.
DEFINITION, REFERENCE, CHILD_OF, OVERRIDE_OF = 1 << 1, 1 << 2, 1 << 9, 1 << 11
ENUM, STRUCT, CLASS, PARAMETER = 5, 6, 7, 25


@dataclass(frozen=True)
class Declaration:
    name: str
    # The type that it is a member of, or an empty string.
    parent: str
    file: Path
    line: int
    is_type: bool
    # Whether it meets a protocol's requirement.
    is_witness: bool

    def __str__(self) -> str:
        return f"{self.parent}.{self.name}" if self.parent else self.name


@dataclass
class Index:
    declarations: dict[str, Declaration] = field(default_factory=dict)
    references: list[tuple[Path, int, str]] = field(default_factory=list)

    def uses(self) -> list[tuple[Path, int, Declaration]]:
        """Only of what these files declare."""
        return [(file, line, self.declarations[symbol]) for file, line, symbol in self.references if symbol in self.declarations]


class Text(ctypes.Structure):
    _fields_ = (("data", c_void_p), ("length", c_size_t))

    def __str__(self) -> str:
        return ctypes.string_at(self.data, self.length).decode()


Visitor = CFUNCTYPE(c_bool, c_void_p, c_void_p)
SIGNATURES: dict[str, tuple[Any, ...]] = {
    "store_create": (c_void_p, c_char_p, c_void_p),
    "record_reader_create": (c_void_p, c_void_p, c_char_p, c_void_p),
    "record_reader_occurrences_apply_f": (c_bool, c_void_p, c_void_p, Visitor),
    "occurrence_get_symbol": (c_void_p, c_void_p),
    "occurrence_get_roles": (c_uint64, c_void_p),
    "occurrence_get_line_col": (None, c_void_p, c_void_p, c_void_p),
    "occurrence_relations_apply_f": (c_bool, c_void_p, c_void_p, Visitor),
    "symbol_relation_get_roles": (c_uint64, c_void_p),
    "symbol_relation_get_symbol": (c_void_p, c_void_p),
    "symbol_get_name": (Text, c_void_p),
    "symbol_get_usr": (Text, c_void_p),
    "symbol_get_kind": (c_uint, c_void_p),
}


@cache
def library() -> ctypes.CDLL:
    paths = json.loads(subprocess.check_output(["swiftc", "-print-target-info"]))["paths"]
    loaded = ctypes.CDLL(str(Path(paths["runtimeResourcePath"]).parent / "libIndexStore.so"))
    for name, (result, *arguments) in SIGNATURES.items():
        function = getattr(loaded, f"indexstore_{name}")
        function.restype, function.argtypes = result, arguments
    return loaded


def read(index: Index, occurrence: int, file: Path) -> None:
    store = library()
    symbol, roles = store.indexstore_occurrence_get_symbol(occurrence), store.indexstore_occurrence_get_roles(occurrence)
    name, kind = str(store.indexstore_symbol_get_name(symbol)), store.indexstore_symbol_get_kind(symbol)
    if kind == PARAMETER or name.startswith(("getter:", "setter:")):
        return
    line, column = c_uint(), c_uint()
    store.indexstore_occurrence_get_line_col(occurrence, ctypes.byref(line), ctypes.byref(column))
    identity = str(store.indexstore_symbol_get_usr(symbol))
    if roles & REFERENCE:
        index.references.append((file, line.value, identity))
    elif roles & DEFINITION:
        parents: list[str] = []

        def add_parent(_: int, relation: int) -> bool:
            if store.indexstore_symbol_relation_get_roles(relation) & CHILD_OF:
                parents.append(str(store.indexstore_symbol_get_name(store.indexstore_symbol_relation_get_symbol(relation))))
            return True

        store.indexstore_occurrence_relations_apply_f(occurrence, None, Visitor(add_parent))
        index.declarations[identity] = Declaration(
            name, "".join(parents[:1]), file, line.value, kind in (ENUM, STRUCT, CLASS), bool(roles & OVERRIDE_OF))


def index_of(folder: Path, options: Sequence[str] = ()) -> Index:
    """Type-checks the files below a folder as one module. Paths are relative to the folder."""
    files = {file.name: file.relative_to(folder) for file in folder.rglob("*.swift")}
    index, store = Index(), library()
    with tempfile.TemporaryDirectory() as scratch:
        command = ["swiftc", "-typecheck", "-wmo", "-parse-as-library", "-module-name", folder.name, "-suppress-warnings"]
        command += ["-index-store-path", scratch, "-index-ignore-system-modules", *options, *map(str, files.values())]
        subprocess.run(command, cwd=folder, check=True)
        opened = store.indexstore_store_create(scratch.encode(), None)
        # A record is named after its file.
        for record in Path(scratch).glob("*/records/*/*.swift-*"):
            source = files[record.name.rpartition("-")[0]]

            def visit(_: int, occurrence: int, file: Path = source) -> bool:
                read(index, occurrence, file)
                return True

            reader = store.indexstore_record_reader_create(opened, record.name.encode(), None)
            store.indexstore_record_reader_occurrences_apply_f(reader, None, Visitor(visit))
    return index
