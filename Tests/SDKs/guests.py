"""Settings and ID tokens for tests that sign players in."""

import base64
import hmac
import json
import time

from laureld import Document

ISSUER_SECRET = b"the secret of a stand-in identity provider"
# Guests aren't stored, so any ID of this form is one.
LOST_GUEST = "_guest:5d0c7a52-93be-4f0e-8c41-7be2a61f03d9"
GENEROUS = {"requests": 10000, "seconds": 1, "burst": 10000}
SIGN_IN: Document = {
    "issuers": [{"name": "club", "issuer": "club", "audiences": ["game"],
                 "keys": [{"algorithm": "HS256", "material": base64.b64encode(ISSUER_SECRET).decode()}]}],
    "sessions": {"guests": True, "token_seconds": 3600, "guest_rate": GENEROUS, "account_rate": GENEROUS}}


def id_token(subject: str, project: str, now: int | None = None) -> str:
    """Of the account `_club:SUBJECT`. It names its project, so it also works as a bearer."""
    def part(data: bytes) -> bytes:
        return base64.urlsafe_b64encode(data).rstrip(b"=")

    claims = {"sub": subject, "iss": "club", "aud": "game", "prj": project, "exp": int(now or time.time()) + 3600}
    signed = part(b'{"alg":"HS256"}') + b"." + part(json.dumps(claims).encode())
    return (signed + b"." + part(hmac.digest(ISSUER_SECRET, signed, "sha256"))).decode()
