"""A real S3 server on the loopback interface, and a proxy that injects faults. `.ci/install-s3` installs the server."""

import atexit
import contextlib
import functools
import hashlib
import hmac
import http.client
import json
import os
import ssl
import subprocess
import tempfile
import threading
import time
import uuid
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Self
from urllib.parse import quote, urlencode
from xml.etree import ElementTree

from laureld import REPOSITORY
from ports import free_port
from waiting import PATIENCE, eventually

KEY_ID, SECRET = "laurel-test", "a/secret+of-the-tests"
Fault = str | float | tuple[int, str] | None


def environment_for(endpoint: str) -> dict[str, str]:
    """Blanks the developer's own AWS variables and files, so that a test never reaches a real account."""
    return {name: "" for name in os.environ if name.startswith("AWS_")} | {
        "AWS_ENDPOINT_URL": endpoint, "AWS_REGION": "us-east-1", "AWS_ACCESS_KEY_ID": KEY_ID, "AWS_SECRET_ACCESS_KEY": SECRET,
        "AWS_SHARED_CREDENTIALS_FILE": os.devnull, "AWS_CONFIG_FILE": os.devnull}


class S3Server:
    """SeaweedFS with the bucket `laurel`. It checks signatures."""

    def __init__(self) -> None:
        self.port = free_port()
        self.environment = environment_for(f"http://127.0.0.1:{self.port}")

    @staticmethod
    @functools.cache
    def shared() -> "S3Server":
        """One for all tests of this process."""
        stack = contextlib.ExitStack()
        atexit.register(stack.close)
        return stack.enter_context(S3Server())

    def __enter__(self) -> Self:
        with contextlib.ExitStack() as stack:
            folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="laurel-s3-")))
            identity = {"name": "test", "credentials": [{"accessKey": KEY_ID, "secretKey": SECRET}], "actions": ["Admin"]}
            (folder / "s3.json").write_text(json.dumps({"identities": [identity]}))
            ports = []
            for part in ("master", "volume", "filer", "s3"):
                ports += [f"-{part}.port={self.port if part == 's3' else free_port()}", f"-{part}.port.grpc={free_port()}"]
            process = stack.enter_context(subprocess.Popen([
                REPOSITORY / ".build-s3/weed", "-logtostderr", "server", f"-dir={folder}", "-ip=127.0.0.1", "-ip.bind=127.0.0.1", *ports,
                "-master.telemetry=false", "-master.peers=none", "-master.volumeSizeLimitMB=1024", "-volume.max=64",
                "-volume.minFreeSpace=0", "-filer.localSocket=filer.sock", "-s3", "-s3.config=s3.json", "-s3.localSocket=s3.sock",
                "-s3.port.iceberg=0",
            ], cwd=folder, env={"HOME": str(folder)}, stdout=stack.enter_context((folder / "log").open("w")), stderr=subprocess.STDOUT))
            stack.callback(process.kill)

            def is_ready() -> bool:
                assert process.poll() is None, (folder / "log").read_text()[-3000:]
                with contextlib.suppress(ConnectionError):
                    return self.request("PUT", "s3://laurel")[0] in (200, 409) and self.request("PUT", "s3://laurel/ready", b"1")[0] == 200
                return False

            eventually(is_ready)
            self.running = stack.pop_all()
        return self

    def __exit__(self, *_: object) -> None:
        self.running.close()

    def location(self) -> str:
        return f"s3://laurel/{uuid.uuid4().hex}"

    def request(self, method: str, url: str, body: bytes = b"", query: dict[str, str] | None = None) -> tuple[int, bytes]:
        path, parameters = quote(url.removeprefix("s3:/")), urlencode(sorted((query or {}).items()), quote_via=quote)
        now, digest = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime()), hashlib.sha256(body).hexdigest()
        headers = {"host": f"127.0.0.1:{self.port}", "x-amz-content-sha256": digest, "x-amz-date": now}
        names, scope = ";".join(headers), f"{now[:8]}/us-east-1/s3/aws4_request"
        canonical = "\n".join([method, path, parameters, *(f"{name}:{value}" for name, value in headers.items()), "", names, digest])
        code = f"AWS4{SECRET}".encode()
        for part in [*scope.split("/"), f"AWS4-HMAC-SHA256\n{now}\n{scope}\n{hashlib.sha256(canonical.encode()).hexdigest()}"]:
            code = hmac.digest(code, part.encode(), "sha256")
        headers["authorization"] = f"AWS4-HMAC-SHA256 Credential={KEY_ID}/{scope}, SignedHeaders={names}, Signature={code.hex()}"
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE)) as server:
            server.request(method, f"{path}?{parameters}", body, headers)
            response = server.getresponse()
            return response.status, response.read()

    def checked(self, method: str, url: str, body: bytes = b"", query: dict[str, str] | None = None) -> bytes:
        status, content = self.request(method, url, body, query)
        assert status < 300, (status, content)
        return content

    def get(self, location: str, key: str) -> bytes:
        return self.checked("GET", f"{location}/{key}")

    def put(self, location: str, key: str, data: bytes) -> None:
        self.checked("PUT", f"{location}/{key}", data)

    def delete(self, location: str, key: str) -> None:
        self.checked("DELETE", f"{location}/{key}")

    def keys(self, location: str) -> list[str]:
        return self.listing(location, {"list-type": "2"})

    def uploads(self, location: str) -> list[str]:
        """The keys of unfinished multipart uploads."""
        return self.listing(location, {"uploads": ""})

    def listing(self, location: str, query: dict[str, str]) -> list[str]:
        prefix = location.removeprefix("s3://laurel/") + "/"
        page = ElementTree.fromstring(self.checked("GET", "s3://laurel", query=query | {"prefix": prefix}))
        keys = [(key.text or "").removeprefix(prefix) for key in page.findall(".//{*}Key")]
        token = page.findtext("{*}NextContinuationToken")
        return keys + self.listing(location, query | {"continuation-token": token}) if token else keys


def error(status: int, code: str, more: str = "") -> tuple[int, str]:
    return status, f"<Error><Code>{code}</Code>{more}</Error>"


class FaultyProxy(ThreadingHTTPServer):
    """Forwards each request, unless `fault(method, path)` returns one of these:

    "503", "200-error" or a status and a body: that response. "reset": no response. "lost": forwarded, but no response.
    "cut": half of the response. "hang": held for as long as `fault` says so. A number: delayed by that many seconds.
    "disowned": forwarded, but reported as refused.
    """

    request_queue_size = 128

    def __init__(self, s3: S3Server, tls: ssl.SSLContext | None = None) -> None:
        super().__init__(("127.0.0.1", 0), Relay)
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_side=True)
        self.s3, self.url = s3, f"http{'s' if tls else ''}://127.0.0.1:{self.server_port}"
        self.environment = environment_for(self.url)
        self.fault: Callable[[str, str], Fault] = lambda _method, _path: None
        self.requests: list[tuple[str, str]] = []
        # The headers and the body of each request that the proxy has answered itself.
        self.intercepted: list[tuple[dict[str, str], bytes]] = []
        # The method, the path and the body of each PUT and DELETE that the server has carried out.
        self.writes: list[tuple[str, str, bytes]] = []

    def __enter__(self) -> Self:
        threading.Thread(target=self.serve_forever, args=[0.02], daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self.fault = lambda _method, _path: "reset"
        self.shutdown()
        self.server_close()


class Relay(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    server: FaultyProxy

    def handle(self) -> None:
        # Tests kill clients at any moment.
        with contextlib.suppress(OSError):
            super().handle()

    def relay(self) -> None:
        length = int(self.headers.get("content-length", 0))
        body = self.rfile.read(length)
        self.server.requests.append((self.command, self.path))
        while (fault := self.server.fault(self.command, self.path)) == "hang":
            time.sleep(0.05)
        if fault == "reset" or len(body) < length:
            raise ConnectionResetError
        if fault in ("503", "200-error"):
            fault = error(503, "SlowDown") if fault == "503" else error(200, "InternalError")
        if isinstance(fault, tuple):
            self.server.intercepted.append((dict(self.headers), body))
            self.respond(fault[0], {}, fault[1].encode(), None)
            return
        if isinstance(fault, int | float):
            time.sleep(fault)
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.server.s3.port, timeout=PATIENCE)) as s3:
            s3.request(self.command, self.path, body, dict(self.headers))
            response = s3.getresponse()
            if self.command in ("PUT", "DELETE") and response.status < 300:
                self.server.writes.append((self.command, self.path, body))
            if fault == "disowned":
                self.respond(403, {}, error(403, "AccessDenied")[1].encode(), None)
            else:
                self.respond(response.status, dict(response.headers), response.read(), fault)

    do_GET = do_HEAD = do_PUT = do_POST = do_DELETE = relay  # noqa: N815

    def respond(self, status: int, headers: dict[str, str], body: bytes, fault: Fault) -> None:
        self.close_connection = fault in ("lost", "cut")
        if fault == "lost":
            return
        self.send_response_only(status)
        for name, value in ({"Content-Length": str(len(body))} | headers).items():
            if name != "Transfer-Encoding":
                self.send_header(name, value)
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body[:len(body) // 2] if fault == "cut" else body)
