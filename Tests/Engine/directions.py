"""Who may name what in ShardEngine (docs/internals/shards.md#three-folders)."""

import re
from collections import defaultdict
from collections.abc import Iterator
from graphlib import CycleError, TopologicalSorter
from pathlib import Path

from swift_index import Declaration, Index

KERNEL, FLOWS, LIST = "Kernel", "Flows", "the list of components"
# The kernel's objects that outlast a command.
HOLDERS = ("Shard", "UsageAccount", "Leaderboard", "Members", "Board", "Ranking")
NOTE_KEYS = ("Note", "SeasonNote")


def home(file: Path) -> str:
    """The name of a component, or one of the three above."""
    return LIST if len(file.parts) == 1 else file.parts[1] if file.parts[0] == "Components" else file.parts[0]


def is_component(name: str) -> bool:
    return name not in (KERNEL, FLOWS, LIST)


def is_state(declared: Declaration) -> bool:
    return declared.file.name == "ComponentStates.swift" and not declared.is_type and not declared.name.startswith("init(")


def may_name(file: Path, declared: Declaration) -> bool:
    user, owner = home(file), home(declared.file)
    if owner in (user, KERNEL):
        return True
    if is_state(declared):
        return is_component(user)
    if owner == LIST:
        # The kernel creates the states, and calls its hooks. A component that called one would reach others unseen.
        return not is_component(user) and (declared.is_witness or declared.is_type or declared.name.startswith("init("))
    if owner == FLOWS:
        return file.name == "ComponentList.swift"
    return user != KERNEL


def misplaced_state(index: Index, folder: Path) -> Iterator[str]:
    users: dict[Declaration, set[str]] = defaultdict(set)
    for file, _, declared in index.uses():
        users[declared].add(home(file))
    for declared, homes in users.items():
        owner, components = home(declared.file), {name for name in homes if is_component(name)}
        line = (folder / declared.file).read_text().splitlines()[declared.line - 1] if declared.parent in HOLDERS else ""
        is_stored = re.match(r" {4}(\S+ )*?(var|let) [^{]*(=|$|\{ didSet)", line) is not None and declared.name != "states"
        is_key = declared.parent in NOTE_KEYS and not declared.name.startswith("player(")
        if is_state(declared) and len(components) > 1:
            yield f"{declared} is shared by {' and '.join(sorted(components))}"
        elif is_key and is_component(owner) and components - {owner}:
            yield f"{declared} of {owner} is used by {' and '.join(sorted(components - {owner}))}"
        elif is_key and owner == FLOWS:
            yield f"{declared} is declared in a flow"
        elif owner == KERNEL and components and (KERNEL not in homes if is_key else is_stored and homes == components):
            yield f"{declared} is kept in the kernel for {' and '.join(sorted(components))}"


def problems(index: Index, folder: Path) -> list[str]:
    found = {f"{file}:{line} names {declared} of {home(declared.file)}"
             for file, line, declared in index.uses() if not may_name(file, declared)}
    needs: dict[str, set[str]] = defaultdict(set)
    for file, _, declared in index.uses():
        user, owner = home(file), home(declared.file)
        if is_component(user) and is_component(owner) and user != owner:
            needs[user].add(owner)
    try:
        TopologicalSorter(needs).prepare()
    except CycleError as error:
        found.add(f"a cycle: {', '.join(sorted(set(error.args[1])))}")
    return sorted(found.union(misplaced_state(index, folder)))
