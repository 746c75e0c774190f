"""Player tokens, as a game's server signs them."""

import base64
import hmac
import json
import time

SECRET = "a-secret-of-at-least-32-characters"
SIGNING_KEYS = {"keys": [{"id": "k", "algorithm": "HS256", "material": base64.b64encode(SECRET.encode()).decode()}]}


def token(user: str, seconds: int = 3600, project: str | None = "default", secret: str = SECRET, **more: str) -> str:
    def part(data: bytes) -> bytes:
        return base64.urlsafe_b64encode(data).rstrip(b"=")

    claims = {"sub": user, "exp": int(time.time()) + seconds, **more} | ({"prj": project} if project else {})
    signed = part(b'{"alg":"HS256","kid":"k"}') + b"." + part(json.dumps(claims).encode())
    return (signed + b"." + part(hmac.digest(secret.encode(), signed, "sha256"))).decode()
