"""The kinds of credentials for the public API and the Redis protocol."""

from dataclasses import dataclass

from player_tokens import token

from sweep.boards import KINDS, PLAYER
from sweep.projects import SCOPES, Project


@dataclass(frozen=True)
class Credential:
    name: str
    secret: str
    scopes: tuple[str, ...] = ()  # Empty if it isn't valid.
    player: str | None = None
    boards: tuple[str, ...] | None = None  # The only leaderboards that it is for.
    is_foreign: bool = False
    is_session: bool = False


def make_credentials(project: Project, outsider: Project) -> list[Credential]:
    """The first one allows everything."""
    revoked = project.make_key(*SCOPES)
    project.node.administer("POST", f"/keys/{revoked['id']}/revoke")
    publishable = project.make_key("publishable")["key"]
    guest = project.node.public.require(publishable, "POST", "/v1/sessions", {"device_secret": None})
    limits = {"these leaderboards": (*KINDS, "new-*", "value-*", "watched"), "another leaderboard": ("elsewhere",)}
    return [
        Credential("a key with all scopes", project.key, SCOPES),
        *(Credential(f"a key with {scope}", project.make_key(scope)["key"], (scope,)) for scope in SCOPES),
        *(Credential(f"a key for {name}", project.make_key(*SCOPES, leaderboards=boards)["key"], SCOPES, boards=boards)
          for name, boards in limits.items()),
        *(Credential(f"the token of {user}", token(user, project=project.id), ("read", "write"), user) for user in (PLAYER, "eve")),
        Credential("a publishable key", publishable, ("publishable",)),
        Credential("a guest's token", guest["token"], ("read", "write"), guest["user"], is_session=True),
        Credential("a device secret", guest["device_secret"]),
        Credential("another tenant's key", outsider.key, SCOPES, is_foreign=True),
        Credential("no credential", ""),
        Credential("a revoked key", revoked["key"]),
        Credential("an expired token", token(PLAYER, -3600, project.id)),
        Credential("the operator's token", project.node.operator)]
