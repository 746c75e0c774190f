"""Finds what the documents don't say about an answer.

The schemas of answers allow more members, so that old clients work with new servers. Today's server must have none.
"""

import re
from collections.abc import Iterator
from typing import Any

import jsonschema
from http_messages import Answer
from laureld import Document

from described.description import API, STATUSES, Operation, parts, properties

FORMATS = jsonschema.FormatChecker(["date"])
FORMATS.checks("date-time")(lambda value: not isinstance(value, str) or re.fullmatch(r"\d{4}(-\d\d){2}T\d\d(:\d\d){2}(\.\d{3})?Z", value))
KNOWN_TO_FIT: set[tuple[str, str]] = set()


def check_reference(validator: Any, reference: str, value: object, schema: Document) -> list[Any]:
    """Validation is slow, and many answers share their entries and definitions."""
    if (pair := (reference, repr(value))) in KNOWN_TO_FIT:
        return []
    errors = list(jsonschema.Draft202012Validator.VALIDATORS["$ref"](validator, reference, value, schema))
    if not errors:
        KNOWN_TO_FIT.add(pair)
    return errors


VALIDATOR = jsonschema.validators.extend(jsonschema.Draft202012Validator, {"$ref": check_reference})(API, format_checker=FORMATS)


def gaps(operation: Operation, answer: Answer) -> Iterator[str]:
    if answer.status == 500:
        yield "the server has failed"
    response = operation.responses.get(str(answer.status), operation.responses.get("default") if answer.status >= 400 else None)
    if response is None:
        yield f"status {answer.status} isn't described"
    elif "content" not in response:
        if answer.body:
            yield "a body isn't described"
    elif answer.kind not in response["content"]:
        yield f"content type '{answer.kind}' isn't described"
    else:
        yield from body_gaps(response["content"][answer.kind]["schema"], answer)


def body_gaps(schema: Document, answer: Answer) -> Iterator[str]:
    try:
        documents = answer.documents()
    except ValueError as error:
        yield f"the body isn't JSON: {error}"
        return
    for document in documents:
        if misfit := jsonschema.exceptions.best_match(VALIDATOR.evolve(schema=schema).iter_errors(document)):
            yield f"{misfit.json_path} doesn't fit: {misfit.message[:200]}"
            continue
        yield from (f"{path} isn't named" for path in unnamed(schema, document, "$"))
        if answer.status >= 400 and document["status"] != answer.status:
            yield f"the body has status {document['status']}"
        # A transfer code isn't an error code.
        if schema != {"$ref": "#/components/schemas/TransferCode"}:
            yield from code_gaps(document)


def unnamed(schema: Document, value: Any, path: str) -> Iterator[str]:
    """Paths of members that the schema doesn't name. An object for which it names none, such as metadata, is the client's."""
    if not isinstance(value, dict | list):
        return
    schemas = parts(schema)
    choices = [choice for part in schemas for choice in part.get("oneOf", [])]
    schemas += [part for choice in choices if VALIDATOR.evolve(schema=choice).is_valid(value) for part in parts(choice)]
    if isinstance(value, list):
        for items in (part["items"] for part in schemas if "items" in part):
            yield from (found for item in value for found in unnamed(items, item, f"{path}[]"))
    elif named := properties(schemas):
        for name, member in value.items():
            yield from unnamed(named[name], member, f"{path}.{name}") if name in named else [f"{path}.{name}"]


def code_gaps(document: Document) -> Iterator[str]:
    """Errors are whole answers, elements of a list of results, or lines and ends of uploads."""
    lines = document["errors"] if "errors_omitted" in document else []
    for error in [document, document.get("error", {}), *document.get("results", []), *lines]:
        if "code" not in error:
            continue
        status = STATUSES.get(error["code"])
        if status is None or error.get("status", status) != status:
            yield f"errors.md lacks {error['code']} with status {error.get('status')}"
        elif status == 500:
            yield "the server has failed"
