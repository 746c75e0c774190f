"""Local stand-ins for identity providers and Steam. Nodes reach them with `login-allow=127.0.0.1`."""

import base64
import http.server
import json
import subprocess
import threading
import time
from pathlib import Path
from urllib.parse import parse_qsl

from laureld import Document

UNITY_PROJECT = "5f0c7a52-3d1e-4b8a-9c47-0e6d2b91a3f8"
# For each preset: what a tenant enters, and the claims of the provider's tokens.
PRESETS: dict[str, tuple[Document, Document]] = {
    "firebase": ({"audiences": ["harbour-gp"]},
                 {"iss": "https://securetoken.google.com/harbour-gp", "aud": "harbour-gp", "firebase": {"sign_in_provider": "anonymous"}}),
    "supabase": ({"audiences": ["authenticated"], "domain": "harbour.supabase.example"},
                 {"iss": "https://harbour.supabase.example/auth/v1", "aud": "authenticated", "role": "authenticated"}),
    "auth0": ({"audiences": ["https://api.example"], "domain": "harbour.auth0.example"},
              {"iss": "https://harbour.auth0.example/", "aud": ["https://api.example", "https://harbour.auth0.example/userinfo"]}),
    "google": ({"audiences": ["1-web.apps.googleusercontent.com", "1-ios.apps.googleusercontent.com"]},
               {"iss": "https://accounts.google.com", "aud": "1-ios.apps.googleusercontent.com", "email_verified": True}),
    "apple": ({"audiences": ["com.example.harbour"]},
              {"iss": "https://appleid.apple.com", "aud": "com.example.harbour", "nonce_supported": True}),
    "unity": ({"audiences": [UNITY_PROJECT]},
              {"iss": "https://player-auth.services.api.unity.com", "aud": ["envName:production", f"upid:{UNITY_PROJECT}"]}),
}
STEAM_KEY = "0123456789ABCDEF" * 2


def encode(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def openssl(*arguments: str | Path, data: bytes = b"") -> bytes:
    return subprocess.run(["openssl", *arguments], input=data, capture_output=True, check=True).stdout


class SigningKey:
    def __init__(self, path: Path, algorithm: str = "RS256", bits: int = 2048) -> None:
        self.path, self.algorithm = path, algorithm
        kind, option = ("RSA", f"rsa_keygen_bits:{bits}") if algorithm == "RS256" else ("EC", "ec_paramgen_curve:P-256")
        openssl("genpkey", "-algorithm", kind, "-pkeyopt", option, "-out", path)
        self.pem = openssl("pkey", "-in", path, "-pubout").decode()
        # The encoding ends with the modulus and five bytes for the exponent, or with both coordinates.
        der = base64.b64decode("".join(self.pem.splitlines()[1:-1]))
        self.jwk = {"kty": kind, "alg": algorithm, "use": "sig"} | (
            {"n": encode(der[-5 - bits // 8:-5]), "e": "AQAB"} if kind == "RSA"
            else {"crv": "P-256", "x": encode(der[-64:-32]), "y": encode(der[-32:])})

    def sign(self, claims: Document, **header: str) -> str:
        """Leaves out claims that are None."""
        claims = {"iat": int(time.time()), "exp": int(time.time()) + 3600} | claims
        parts = {"alg": self.algorithm, "typ": "JWT"} | header, {name: value for name, value in claims.items() if value is not None}
        signed = ".".join(encode(json.dumps(part).encode()) for part in parts)
        signature = openssl("dgst", "-sha256", "-sign", self.path, data=signed.encode())
        if self.algorithm == "ES256":
            end = 4 + signature[3]
            signature = b"".join(int.from_bytes(number).to_bytes(32) for number in (signature[4:end], signature[end + 2:]))
        return f"{signed}.{encode(signature)}"


class Handler(http.server.BaseHTTPRequestHandler):
    server: "Providers"

    def do_GET(self) -> None:
        name, _, query = self.path[1:].partition("?")
        self.server.requests.append(name)
        status, body = self.server.respond(name, dict(parse_qsl(query)))
        content = json.dumps(body).encode()
        self.send_response_only(status)
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)


class Providers(http.server.ThreadingHTTPServer):
    def __init__(self, folder: Path) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.rsa = SigningKey(folder / "rsa.pem")
        self.keys = dict.fromkeys(PRESETS, self.rsa) | {"supabase": SigningKey(folder / "ec.pem", "ES256")}
        self.steam = {"app_id": 480, "web_api_key": STEAM_KEY, "url": f"{self.url}/steam"}
        self.tickets: dict[str, Document] = {}
        self.requests: list[str] = []
        threading.Thread(target=self.serve_forever, args=[0.05], daemon=True).start()

    def __exit__(self, *_: object) -> None:
        self.shutdown()
        self.server_close()

    def issuer(self, preset: str) -> Document:
        return {"preset": preset, "key_set_url": f"{self.url}/{preset}"} | PRESETS[preset][0]

    def token(self, preset: str, subject: str | None = "7", **claims: object) -> str:
        return self.keys[preset].sign(PRESETS[preset][1] | {"sub": subject} | claims, kid=preset)

    def ticket(self, steam_id: int, *, banned: bool = False) -> str:
        """Of the greatest length that Steamworks allows, for a game borrowed from a relative."""
        ticket = f"{len(self.tickets):05120X}"
        self.tickets[ticket] = {"result": "OK", "steamid": str(steam_id), "ownersteamid": "1", "vacbanned": False,
                                "publisherbanned": banned}
        return ticket

    def respond(self, name: str, query: dict[str, str]) -> tuple[int, object]:
        if name in self.keys:
            return 200, {"keys": [self.keys[name].jwk | {"kid": name}]}
        if name != "steam":
            return 500, "Down"
        if query["key"] != STEAM_KEY:
            return 403, "Forbidden"
        if (query["appid"], query["identity"]) != ("480", "laurel") or query["ticket"] not in self.tickets:
            return 200, {"response": {"error": {"errorcode": 101, "errordesc": "Invalid ticket"}}}
        return 200, {"response": {"params": self.tickets[query["ticket"]]}}
