"""Guests, logins and devices, and the bans that follow links."""

from dataclasses import dataclass, field

LOGINS = ["_club:a", "_club:b", "_club:c"]


def is_guest(user: str) -> bool:
    return user.startswith("_guest:")


@dataclass(eq=False)
class Device:
    user: str
    id: str
    tokens: list[str]
    secret: str
    login: str | None
    key: int
    """The number of rotations before its secret was signed."""
    is_listed: bool = True
    has_ended: bool = False

    @property
    def token(self) -> str:
        return self.tokens[-1]


class Bans(set[str]):
    """The IDs that are banned from the project, or from one leaderboard."""

    def __init__(self) -> None:
        self.passed_on: set[str] = set()
        """The guests among them who are banned only because a login of theirs is."""

    def discard(self, user: object) -> None:
        super().discard(user)
        self.passed_on -= {user}


@dataclass
class Accounts:
    devices: list[Device] = field(default_factory=list)
    players: dict[str, str] = field(default_factory=dict)
    """Of each login that has been used: its guest, or itself."""
    codes: dict[str, str | None] = field(default_factory=dict)
    """The guest of each transfer code, while it is valid."""
    support_codes: set[str] = field(default_factory=set)
    signed_out: set[str] = field(default_factory=set)
    """The players who have lost all their devices at some time, to support or to an erasure."""
    gone: set[str] = field(default_factory=set)
    """The erased players who have neither signed in nor been signed out since."""
    with_source: set[str] = field(default_factory=set)
    """The guests who have signed in since their last erasure. All have the same address."""
    outcasts: set[str] = field(default_factory=set)
    """The blocked players. They don't play, so their blocks can last through crashes and restores."""
    keys: range = range(1)
    """Those of device secrets that haven't been retired."""

    def player(self, name: str) -> str:
        return self.players.get(name, name)

    def logins(self, user: str) -> list[str]:
        return [login for login, player in self.players.items() if player == user]

    def accepts(self, device: Device) -> bool:
        """Whether its tokens are valid."""
        return not device.has_ended and self.player(device.login or device.user) == device.user

    def device(self, user: str) -> Device | None:
        return next((device for device in reversed(self.devices) if device.user == user and self.accepts(device)), None)

    def causes(self, user: str, bans: Bans) -> set[str]:
        return {user, *self.logins(user)} & (bans - bans.passed_on)

    def end_code(self, user: str, *, spares_support: bool = False) -> None:
        for code, guest in self.codes.items():
            if guest == user and not (spares_support and code in self.support_codes):
                self.codes[code] = None

    def sign_out(self, user: str) -> None:
        self.signed_out.add(user)
        self.end_code(user)
        for device in self.devices:
            if device.user == user:
                device.has_ended, device.is_listed = True, False

    def unlink(self, login: str, scopes: list[Bans]) -> None:
        """Its bans become the guest's own."""
        guest = self.players.pop(login, login)
        for bans in scopes:
            if login in bans:
                bans.passed_on.discard(guest)

    def erase(self, user: str, scopes: list[Bans], *, by_player: bool) -> None:
        self.sign_out(user)
        self.gone.add(user)
        self.with_source.discard(user)
        if not by_player:
            for login in [user, *self.logins(user)]:
                self.unlink(login, scopes)
