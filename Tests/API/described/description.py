"""The operations of docs/openapi.yaml, and the codes of docs/reference/errors.md."""

import re
from dataclasses import dataclass

import yaml
from laureld import REPOSITORY, Document

API: Document = yaml.load((REPOSITORY / "docs/openapi.yaml").read_text(), yaml.CSafeLoader)
ERRORS = (REPOSITORY / "docs/reference/errors.md").read_text()
STATUSES = {code: int(status) for code, status in re.findall(r"### (\w+)\n\n\*\*(\d+)\*\*", ERRORS)}


def resolved(node: Document) -> Document:
    if "$ref" not in node:
        return node
    *_, kind, name = node["$ref"].split("/")
    return dict(API["components"][kind][name]) | {key: value for key, value in node.items() if key == "description"}


def parts(schema: Document) -> list[Document]:
    """A schema and all that it includes with allOf."""
    schema = resolved(schema)
    return [schema, *(part for each in schema.get("allOf", []) for part in parts(each))]


def properties(schemas: list[Document]) -> Document:
    return {name: member for schema in schemas for name, member in schema.get("properties", {}).items()}


@dataclass
class Operation:
    name: str
    method: str
    path: str
    parameters: list[Document]
    bodies: Document  # Schemas by content type.
    responses: Document


def operations(paths: Document) -> dict[str, Operation]:
    return {
        operation["operationId"]: Operation(
            operation["operationId"], method.upper(), path,
            [resolved(each) for each in methods.get("parameters", []) + operation.get("parameters", [])],
            {kind: medium["schema"] for kind, medium in operation.get("requestBody", {}).get("content", {}).items()},
            {status: resolved(response) for status, response in operation["responses"].items()})
        for path, methods in paths.items() for method, operation in methods.items() if method != "parameters"}


OPERATIONS = operations(API["paths"])
