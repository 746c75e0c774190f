"""Player tokens, which a game's server signs."""

import base64
import hmac
import json
import time
from collections.abc import Sequence


def player_token(
    user: str, *, project: str, secret: str, key_id: str | None = None, seconds: int = 3600,
    leaderboards: Sequence[str] | None = None, issuer: str | None = None, audience: str | None = None,
) -> str:
    """Signs an HS256 token. `secret` is the signing key's `material`, in base64. `leaderboards` restricts the token to those IDs."""
    key = base64.urlsafe_b64decode(secret + "==")
    if len(key) < 32:
        raise ValueError("secret must be at least 32 bytes, in base64")
    claims = part(sub=user, prj=project, exp=int(time.time() + seconds), lb=leaderboards, iss=issuer, aud=audience)
    signed = f"{part(alg='HS256', kid=key_id)}.{claims}"
    return f"{signed}.{encode(hmac.digest(key, signed.encode(), 'sha256'))}"


def part(**fields: object) -> str:
    return encode(json.dumps({name: value for name, value in fields.items() if value is not None}, ensure_ascii=False).encode())


def encode(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()
