"""Checks requests and responses against the types of Stripe's Python library, which Stripe generates from its OpenAPI description."""

import functools
import importlib
import inspect
import re
import types
import typing
from collections.abc import Iterator
from typing import Any, Literal, NotRequired, get_args, get_origin

import stripe
from stripe_stand_in import Exchange
from typing_extensions import is_typeddict

OPERATIONS = [
    "v1.prices.retrieve", "v1.customers.create", "v1.checkout.sessions.create", "v1.checkout.sessions.retrieve",
    "v1.checkout.sessions.expire", "v1.billing_portal.sessions.create", "v1.subscriptions.list", "v1.subscriptions.update",
    "v1.billing.meters.retrieve", "v1.billing.meters.event_summaries.list", "v2.billing.meter_events.create", "v1.customers.list",
    "v1.customers.retrieve", "v1.invoices.list", "v1.billing_portal.configurations.list", "v1.billing_portal.configurations.create",
    "v1.invoices.create", "v1.invoices.finalize_invoice", "v1.invoices.line_items.list", "v1.invoice_items.create"]


@functools.cache
def operation(name: str) -> tuple[str, type]:
    """The pattern of its method and path, and the type of its parameters. The client is only inspected."""
    function = functools.reduce(getattr, name.split("."), stripe.StripeClient("unused"))
    source = inspect.getsource(function)
    method, path = re.findall(r'"(get|post)",\s+"(/v\d/.*?)"', source)[0]
    module = importlib.import_module(".".join(["stripe.params", *function.__module__.split(".")[1:-1]]))
    parameters = getattr(module, re.findall(r'"(\w+Params)"', source)[0])
    return f"{method.upper()} {re.sub('{.*?}', '[^/]+', path)}", parameters


@functools.cache
def fields(kind: type) -> dict[str, Any]:
    """Without the options that the library sends as headers."""
    hints = typing.get_type_hints(kind, localns={"StripeContext": stripe.StripeContext, "Mapping": dict}, include_extras=True)
    return {name: hint for name, hint in hints.items() if name not in stripe.RequestOptions.__annotations__}


def fits(value: Any, kind: Any) -> bool:
    origin, options = get_origin(kind), get_args(kind)
    if origin in (typing.Union, types.UnionType, NotRequired):
        # Enumerations also allow any string, for the sake of later versions.
        is_enumeration = any(get_origin(option) is Literal and any(get_args(option)) for option in options)
        return any(fits(value, option) for option in options if not (is_enumeration and option is str))
    if not isinstance(value, dict):
        scalars = {str: ".*", int: r"\d+", bool: "true|false"}
        return value in options if origin is Literal else kind in scalars and bool(re.fullmatch(scalars[kind], value))
    if is_typeddict(kind):
        required = {name for name, each in fields(kind).items() if get_origin(each) is not NotRequired}
        return required <= set(value) <= set(fields(kind)) and all(fits(each, fields(kind)[name]) for name, each in value.items())
    is_list = origin is list and set(value) == set(map(str, range(len(value))))
    return (is_list or origin is dict) and all(fits(each, options[-1]) for each in value.values())


def wrong_fields(resource: Any) -> Iterator[str]:
    declared = {name: str(kind) for parent in type(resource).__mro__[::-1] for name, kind in inspect.get_annotations(parent).items()}
    for name in resource.to_dict().keys() - {"object", "metadata", "payload"}:
        value, kind = resource[name], declared.get(name, "").replace("NoneType", "Optional")
        if kind and isinstance(value, list | stripe.StripeObject):
            for part in value if isinstance(value, list) else [value]:
                yield from wrong_fields(part)
        elif ("Optional" if value is None else repr(value) if "Literal" in kind else type(value).__name__) not in kind:
            yield f"{type(resource).__name__}.{name} can't be {value!r}"


def violations(exchange: Exchange) -> Iterator[str]:
    request = f"{exchange.method} {exchange.path}"
    if exchange.version != stripe.api_version:
        yield f"{request} asks for version {exchange.version}"
    if not any(re.fullmatch(pattern, request) and fits(exchange.parameters, kind) for pattern, kind in map(operation, OPERATIONS)):
        yield f"Stripe has no {request} with {exchange.parameters}"
    yield from wrong_fields(stripe.convert_to_stripe_object(exchange.response, api_mode=exchange.path[1:3].upper()))
