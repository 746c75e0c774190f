"""A request handler that decides verified runs.

Only the game's check can reject a run. Every failure gets a status after which Laurel retries that one run:
never an empty 2xx, which promises a verdict later, and never 429, which stops all runs.
"""

import base64
import hmac
import json
import logging
import re
import time
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from http import HTTPStatus
from typing import Any, Literal, Protocol, cast, overload

from ._runs import RecordedRun, RunVerdict
from ._values import Document

# The largest attachment takes 1.4 MB in Base64.
BODY_BYTES_MAX = 2_000_000
REASON_BYTES_MAX = 500
AGE_SECONDS_MAX = 300
HEADERS = {"Content-Type": "application/json"}


@dataclass(frozen=True)
class PendingRun(RecordedRun):
    attachment: bytes  # The recording. Empty if the score had no attachment.


# "retry" keeps the run pending, for example while its build is unknown. The player can read a verdict's reason, which is cut to 500 bytes.
CheckResult = RunVerdict | Literal["retry"] | tuple[RunVerdict | Literal["retry"], str]
Check = Callable[[PendingRun], CheckResult]


class FlaskRequest(Protocol):
    @property
    def headers(self) -> Any: ...
    @property
    def content_length(self) -> int | None: ...
    def get_data(self) -> bytes: ...


class Verifier(Protocol):
    @overload
    def __call__(self, environ: Document, start_response: Callable[..., object], /) -> Iterable[bytes]:  # type: ignore[overload-overlap]
        """A WSGI application. Lambda's context isn't callable, so the two don't overlap."""

    @overload
    def __call__(self, event: Mapping[str, Any], context: object = None, /) -> Document:
        """An AWS Lambda handler, behind a function URL or API Gateway."""

    @overload
    def __call__(self, request: FlaskRequest, /) -> tuple[str, int, dict[str, str]]:
        """A view of Flask, Firebase or Cloud Run functions."""


class RefusalError(Exception):
    def __init__(self, status: int, detail: str) -> None:
        super().__init__(detail)
        self.status = status


def verifier(secret: str | None, check: Check) -> Verifier:
    """Returns a request handler for a webhook that subscribes to `run.pending`.

    It authenticates each request with the webhook's `secret`, and responds with the verdict of `check`. If `check` raises or
    returns anything else, the error is logged and Laurel sends the run again.

    A missing secret fails only requests: a webhook needs its URL first, and Firebase loads the code without secrets to deploy it.
    """
    if not callable(check):
        raise TypeError("A verifier needs a secret and a function")

    def reply(headers: Mapping[str, str], read: Callable[[], bytes]) -> tuple[int, str]:
        try:
            body = read()
            limit(len(body))
            # API Gateway's REST APIs keep the case of header names.
            authenticate(secret, {name.lower(): value for name, value in headers.items()}, body)
            return 200, json.dumps(decide(body, check))
        except RefusalError as refusal:
            return refusal.status, json.dumps({"detail": str(refusal)})
        except Exception:
            logging.getLogger("laurel").exception("The verifier failed, so Laurel will send the run again.")
            return 500, json.dumps({"detail": "The verifier failed. See its log."})

    # Not an object with `__call__`, which Cloud Run functions refuse.
    def verify(request: Any, context: Any = None, /) -> Any:
        if not isinstance(request, Mapping):
            status, body = reply(request.headers, lambda: read_flask(request))
            return body, status, dict(HEADERS)
        if "wsgi.input" in request:
            headers = {name[5:].replace("_", "-"): value for name, value in request.items() if name.startswith("HTTP_")}
            status, body = reply(headers, lambda: read_wsgi(request))
            context(f"{status} {HTTPStatus(status).phrase}", [*HEADERS.items()])
            return [body.encode()]
        status, body = reply(request.get("headers") or {}, lambda: read_lambda(request))
        return {"statusCode": status, "headers": dict(HEADERS), "body": body}

    return cast("Verifier", verify)


def authenticate(secret: str | None, headers: Mapping[str, str], body: bytes) -> None:
    if not (material := re.fullmatch(r"whsec_([A-Za-z0-9+/]{32,}=*)", (secret or "").strip())):
        raise ValueError("The secret must be the webhook's, which begins with whsec_.")
    sent_at = headers.get("webhook-timestamp", "")
    code = hmac.digest(base64.b64decode(material[1]), utf8(f"{headers.get('webhook-id')}.{sent_at}.") + body, "sha256")
    expected = b"v1," + base64.b64encode(code)
    # For a day after a rotation, there is a signature for each secret.
    if not any(hmac.compare_digest(each, expected) for each in utf8(headers.get("webhook-signature", "")).split()):
        raise RefusalError(401, "The signature doesn't match the secret.")
    if not sent_at.isdecimal() or abs(time.time() - float(sent_at)) > AGE_SECONDS_MAX:
        raise RefusalError(400, "The timestamp is more than five minutes from the verifier's clock.")


def decide(body: bytes, check: Check) -> Document:
    try:
        event = json.loads(body)
        if event["type"] != "run.pending":
            return {}
        data = event["data"]
        # The made-up run of `laurel webhooks test` has no build or recording to check, and its verdict has no effect.
        if data.get("test"):
            return {"verdict": "review"}
        attachment = base64.b64decode(data.get("attachment", ""), validate=True)
        run = PendingRun(**vars(RecordedRun.of(data)), attachment=attachment)
    except (AttributeError, KeyError, TypeError, ValueError):
        raise RefusalError(400, "The body isn't an event with a run.") from None
    result = check(run)
    verdict, reason = result if isinstance(result, tuple) else (result, "")
    # Laurel ignores a verdict whose reason is too long.
    reason = utf8(str(reason or ""))[:REASON_BYTES_MAX].decode(errors="ignore")
    if verdict == "retry":
        raise RefusalError(503, reason or "The verifier can't check this run yet.")
    if verdict not in ("accept", "reject", "review"):
        raise TypeError(f"The check must return accept, reject, review or retry, not {verdict!r}.")
    return {"verdict": verdict, "reason": reason} if reason else {"verdict": verdict}


def read_flask(request: FlaskRequest) -> bytes:
    limit(request.content_length or 0)
    return request.get_data()


def read_wsgi(environ: Mapping[str, Any]) -> bytes:
    # Reading beyond the length blocks, unless the server says that it ends the stream, as for a chunked body.
    if not (length := str(environ.get("CONTENT_LENGTH") or "")):
        return bytes(environ["wsgi.input"].read(BODY_BYTES_MAX + 1)) if environ.get("wsgi.input_terminated") else b""
    if not re.fullmatch("[0-9]{1,18}", length):
        raise RefusalError(400, "The body's length isn't a number.")
    limit(int(length))
    return bytes(environ["wsgi.input"].read(int(length)))


def read_lambda(event: Mapping[str, Any]) -> bytes:
    body: str | bytes = event.get("body") or b""
    if event.get("isBase64Encoded"):
        return base64.b64decode(body)
    return utf8(body) if isinstance(body, str) else body


def limit(byte_count: int) -> None:
    if byte_count > BODY_BYTES_MAX:
        raise RefusalError(413, "The body is larger than any run.")


def utf8(text: str) -> bytes:
    return text.encode(errors="replace")
