"""The inputs of the fuzzer. They are plain data, so that they can be stored, changed and played on another node.

Text such as «cursor» stands for a value that only the node knows. It is replaced by the latest one when the step is played.
"""

from dataclasses import dataclass, field
from typing import Any

from laureld import Document

JSON = "application/json"
# How a script that repeats its command starts.
LOOP_COUNT = 50
LOOP = f"for i = 1, {LOOP_COUNT} do"


@dataclass
class Call:
    """An operation of the public API or the admin API."""

    operation: str
    who: str
    parameters: Document = field(default_factory=dict)
    accept: str = "*/*"
    content_type: str = ""
    body: Any = None


@dataclass
class Pipeline:
    """Redis commands that are sent together. `operation` is the one that they are built around."""

    operation: str
    commands: list[list[str]]
    is_about_data: bool = True  # Otherwise it may change the state of its connection.

    def command_count(self) -> int:
        return sum(LOOP_COUNT if words[0] == "EVAL" and words[1].startswith(LOOP) else 1 for words in self.commands)


@dataclass
class Visit:
    """A link or form of the dashboard, or a public page."""

    operation: str
    method: str
    path: str
    fields: dict[str, str] = field(default_factory=dict)


Step = Call | Pipeline | Visit
KINDS = {kind.__name__: kind for kind in (Call, Pipeline, Visit)}


@dataclass
class Script:
    """The steps of one game, which has a tenant and a project of its own."""

    environment: str
    is_colocated: bool
    quota: Document
    steps: list[Step] = field(default_factory=list)

    def document(self) -> Document:
        return vars(self) | {"steps": [{type(step).__name__: vars(step)} for step in self.steps]}

    @staticmethod
    def read(document: Document) -> "Script":
        steps = [KINDS[kind](**fields) for step in document["steps"] for kind, fields in step.items()]
        return Script(document["environment"], document["is_colocated"], document["quota"], steps)
