"""Serves a module as a host would, and prints the port:  python hosts.py HOST MODULE"""

import base64
import json
import runpy
import sys
import types
from collections.abc import Callable, Iterable
from typing import Any
from wsgiref.simple_server import WSGIRequestHandler, make_server

Document = dict[str, Any]
HOST, MODULE = sys.argv[1:]
EXPORTED = runpy.run_path(MODULE)


class Request:
    """What Flask's has of the body and the headers. Werkzeug capitalizes their names."""

    def __init__(self, environ: Document) -> None:
        self.headers = {name[5:].replace("_", "-").title(): value for name, value in environ.items() if name.startswith("HTTP_")}
        self.content_length = int(environ["CONTENT_LENGTH"] or 0)
        self.data = bytes(environ["wsgi.input"].read(self.content_length))

    def get_data(self) -> bytes:
        return self.data


def invoke(event: Document) -> tuple[str, int, dict[str, str]]:
    """See hosts.mjs for the sources."""
    result = json.loads(json.dumps(EXPORTED["lambda_handler"](event, types.SimpleNamespace(aws_request_id="1"))))
    return result["body"], result["statusCode"], result["headers"]


def call(request: Request) -> Any:
    match HOST:
        case "function_url":
            headers = {name.lower(): value for name, value in request.headers.items()}
            return invoke({"version": "2.0", "headers": headers, "isBase64Encoded": False}
                          | ({"body": request.data.decode()} if request.data else {}))
        case "api_gateway":
            return invoke({"headers": request.headers, "body": base64.b64encode(request.data).decode() or None, "isBase64Encoded": True})
        case _:
            # GoogleCloudPlatform/functions-framework-python, src/functions_framework/__init__.py. Firebase runs on it.
            assert isinstance(EXPORTED["runs"], types.FunctionType)
            return EXPORTED["runs"](request)


def gateway(environ: Document, start_response: Callable[..., object]) -> Iterable[bytes]:
    body, status, headers = call(Request(environ))
    start_response(f"{status} Status", list(headers.items()))
    return [body.encode()]


class Quiet(WSGIRequestHandler):
    def log_message(self, *_: Any, **__: Any) -> None:
        pass


with make_server("127.0.0.1", 0, EXPORTED["app"] if HOST == "wsgi" else gateway, handler_class=Quiet) as server:
    print(server.server_port)
    server.serve_forever()
