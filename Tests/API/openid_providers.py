"""OpenID providers on the loopback address: Django OAuth Toolkit, and a stand-in whose responses a test can spoil.

Neither shows a login page. The authorization request's `login_hint` says who signs in.
"""

import http.server
import json
import secrets
import ssl
import sys
import threading
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, urlencode
from wsgiref.simple_server import make_server

from identity_providers import SigningKey
from laureld import Document
from waiting import PATIENCE

CLIENT_ID = "laurel-dashboard"
CLIENT_SECRET = "needs:form+encoding %41~"


class Handler(http.server.BaseHTTPRequestHandler):
    server: "StandIn"

    def do_GET(self) -> None:
        path, _, query = self.path.partition("?")
        fields = dict(parse_qsl(query or self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()))
        if path == "/authorize":
            self.send_response_only(302)
            self.send_header("Location", self.server.authorize(fields))
            self.end_headers()
            return
        self.server.is_awake.wait(PATIENCE)
        status, body = self.server.responses.get(path) or self.server.respond(path, fields)
        content = json.dumps(body).encode()
        self.send_response_only(status)
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    def do_POST(self) -> None:
        self.do_GET()


class StandIn(http.server.ThreadingHTTPServer):
    request_queue_size = 64

    def __init__(self, key: SigningKey) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.key, self.published = key, key
        self.grants: dict[str, dict[str, str]] = {}
        self.is_awake = threading.Event()
        self.is_awake.set()
        # What a test overrides.
        self.claims: Document = {}
        self.header: dict[str, str] = {}
        self.metadata: Document = {}
        self.responses: dict[str, tuple[int, object]] = {}
        threading.Thread(target=self.serve_forever, args=[0.05], daemon=True).start()

    def __exit__(self, *_: object) -> None:
        self.is_awake.set()
        self.shutdown()
        self.server_close()

    def authorize(self, request: dict[str, str]) -> str:
        self.grants[code := secrets.token_hex()] = request
        return f"{request['redirect_uri']}?{urlencode({'code': code, 'state': request['state']})}"

    def respond(self, path: str, fields: dict[str, str]) -> tuple[int, object]:
        if path == "/.well-known/openid-configuration":
            return 200, {"issuer": self.url, "authorization_endpoint": f"{self.url}/authorize?realm=staff", "jwks_uri": f"{self.url}/keys",
                         "token_endpoint": f"{self.url}/token", "token_endpoint_auth_methods_supported": ["client_secret_post"],
                         } | self.metadata
        if path == "/keys":
            return 200, {"keys": [self.published.jwk]}
        if (fields.get("client_id"), fields.get("client_secret")) != (CLIENT_ID, CLIENT_SECRET):
            return 401, {"error": "invalid_client"}
        grant = self.grants.pop(fields["code"])
        claims = {"iss": self.url, "aud": CLIENT_ID, "nonce": grant["nonce"], "sub": grant["login_hint"], "email": grant["login_hint"],
                  "email_verified": True}
        return 200, {"access_token": "opaque", "id_token": self.key.sign(claims | self.claims, **self.header)}


def serve_toolkit(key: Path, certificate: Path, redirect_uri: str) -> None:
    """Prints the issuer's URL, and serves with TLS. Django's modules can only be imported once it is configured."""
    from django.conf import settings
    from django.core.wsgi import get_wsgi_application

    settings.configure(
        SECRET_KEY=secrets.token_hex(), ALLOWED_HOSTS=["localhost"], USE_TZ=True, USE_I18N=False, DEBUG_PROPAGATE_EXCEPTIONS=True,
        DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}},
        INSTALLED_APPS=["django.contrib.auth", "django.contrib.contenttypes", "oauth2_provider"],
        MIDDLEWARE=["django.middleware.common.CommonMiddleware"],
        MIGRATION_MODULES=dict.fromkeys(["auth", "contenttypes", "oauth2_provider"]),
        OAUTH2_PROVIDER={"OIDC_ENABLED": True, "OIDC_RSA_PRIVATE_KEY": key.read_text(), "PKCE_REQUIRED": True,
                         "SCOPES": dict.fromkeys(["openid", "email"], "")})
    server = make_server("127.0.0.1", 0, get_wsgi_application())
    settings.ROOT_URLCONF = set_up_toolkit(redirect_uri)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate, key)
    server.socket = context.wrap_socket(server.socket, server_side=True)
    server.base_environ["HTTPS"] = "on"
    print(f"https://localhost:{server.server_port}/o", flush=True)
    server.serve_forever()


def set_up_toolkit(redirect_uri: str) -> tuple[object, ...]:
    """Registers the client, and returns the routes."""
    from django.contrib.auth.models import User
    from django.core.management import call_command
    from django.urls import include, path
    from django.utils import timezone
    from oauth2_provider import models, oauth2_validators, views

    def authorize(request: Any) -> Any:
        request.user, _ = User.objects.get_or_create(username=request.GET["login_hint"], defaults={"last_login": timezone.now()})
        return views.AuthorizationView.as_view()(request)

    call_command("migrate", run_syncdb=True, verbosity=0)
    models.Application.objects.create(
        client_id=CLIENT_ID, client_secret=CLIENT_SECRET, client_type="confidential", authorization_grant_type="authorization-code",
        algorithm="RS256", redirect_uris=redirect_uri, skip_authorization=True)
    oauth2_validators.OAuth2Validator.get_additional_claims = lambda _, request: {"email": request.user.username, "email_verified": True}
    # Version 1 of the toolkit has its discovery document only with a trailing slash.
    return (path("o/.well-known/openid-configuration", views.ConnectDiscoveryInfoView.as_view()), path("o/authorize/", authorize),
            path("o/", include("oauth2_provider.urls")))


if __name__ == "__main__":
    serve_toolkit(Path(sys.argv[1]), Path(sys.argv[2]), sys.argv[3])
