"""The dashboard's pages, form targets, actions and query parameters, read from its sources."""

import re

from stage import REPOSITORY

SOURCES = REPOSITORY / "Sources/Services/Dashboard"
CODE = "\n".join(path.read_text() for path in sorted(SOURCES.rglob("*.swift")))


def routes(function: str) -> list[str]:
    """The cases of a routing function of Visit.swift, as paths below a project with * for a variable segment."""
    table = (SOURCES / "Visit.swift").read_text().split(f"func {function}(_ path: [String])")[1].split("default:")[0]
    found = [""] * table.count("case (nil, _)")
    for first, count, place, word in re.findall(r'case \("(.+?)", (\d)\)(?: where path\[(\d)\] == "(.+?)")?:', table):
        found.append("/".join(["", first, *(word if str(index) == place else "*" for index in range(1, int(count)))]))
    assert len(found) == table.count("case "), f"The sweep can't read all cases of Visit.{function}."
    return found


PAGES, TARGETS = routes("page"), routes("change")
# Values of the field `do`, by which forms with one target differ.
ACTIONS = sorted(set(re.findall(r'(?:name="do" value=|\("do", |form\["do"\] == )"([\w-]+)"', CODE)) | {
    action for table in re.findall(r'switch form\["do"\] {(.*?)default:', CODE, re.DOTALL)
    for case in re.findall(r'case (".*?"):', table) for action in re.findall(r"[\w-]+", case)})
PARAMETERS = sorted(set(re.findall(r'query(?:\[|\.\w+\()"(\w+)"', CODE)) | {"user"})


def route_of(path: str, table: list[str]) -> str:
    """The route that matches a path of a project, or else the path itself."""
    return next((f"/p/*{route}" for route in table if re.fullmatch(f"/p/*{route}".replace("*", "[^/]+"), path)), path)
