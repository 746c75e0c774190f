"""Who follows and blocks whom, friend codes and circles. No list comes near its limit."""

from collections import Counter
from dataclasses import dataclass, field

from twin.entries import RefusedError

CODE_USES = 50


@dataclass(eq=False)
class Circle:
    id: str
    name: str
    owner: str
    members: list[str]
    """In the order in which they joined. Empty once the circle is deleted."""
    codes: list[str]
    """Only the last one is valid."""

    def require_member(self, player: str | None) -> None:
        """None stands for an API key."""
        if not self.members or (player and player not in self.members):
            raise RefusedError("unknown_circle")

    def require_owner(self, player: str | None) -> None:
        self.require_member(player)
        if player and player != self.owner:
            raise RefusedError("not_circle_owner")

    def add(self, user: str) -> None:
        self.members = list(dict.fromkeys([*self.members, user]))


@dataclass
class FriendCode:
    text: str
    uses_left: int = CODE_USES


@dataclass
class Friends:
    banned: set[str]
    seen: Counter[str]
    follows: set[tuple[str, str]] = field(default_factory=set)
    blocks: set[tuple[str, str]] = field(default_factory=set)
    codes: dict[str, FriendCode] = field(default_factory=dict)
    """By owner."""
    circles: list[Circle] = field(default_factory=list)

    def listed(self, kind: str, user: str) -> list[str]:
        pairs = {"following": self.follows, "blocked": self.blocks, "followers": {(other, one) for one, other in self.follows}}[kind]
        return sorted(other for one, other in pairs if one == user)

    def visible(self, users: list[str], viewer: str | None) -> list[str]:
        return [user for user in users if viewer in (None, user) or user not in self.banned]

    def may_follow(self, user: str, other: str) -> bool:
        return user != other and not self.blocks & {(user, other), (other, user)}

    def follow(self, user: str, other: str) -> None:
        if not self.may_follow(user, other):
            raise RefusedError("follow_refused")
        self.follows.add((user, other))

    def replace(self, user: str, others: list[str]) -> list[str]:
        """Returns those who are skipped."""
        self.follows = {pair for pair in self.follows if pair[0] != user} | {(user, each) for each in others if self.may_follow(user, each)}
        return [other for other in others if not self.may_follow(user, other)]

    def block(self, user: str, other: str) -> None:
        if user == other:
            raise RefusedError("follow_refused")
        self.blocks.add((user, other))
        self.follows -= {(user, other), (other, user)}

    def remove(self, kind: str, user: str, other: str) -> None:
        (self.blocks if kind == "blocked" else self.follows).discard((other, user) if kind == "followers" else (user, other))

    def redeem(self, text: str, user: str) -> str:
        """Returns the code's owner."""
        for owner in self.visible([owner for owner, code in self.codes.items() if code.text == text], user):
            self.follow(user, owner)
            self.codes[owner].uses_left -= (owner, user) not in self.follows and user not in self.banned
            self.follow(owner, user)
            return owner
        raise RefusedError("invalid_code")

    def circles_of(self, user: str) -> list[Circle]:
        return [circle for circle in self.circles if user in circle.members]

    def join(self, circle: Circle, code: str, user: str) -> None:
        if not circle.members or code != circle.codes[-1] or (circle.owner, user) in self.blocks:
            raise RefusedError("invalid_code")
        circle.add(user)

    def leave(self, circle: Circle, user: str) -> None:
        circle.members = [member for member in circle.members if member != user]
        if circle.owner == user and circle.members:
            circle.owner = min(circle.members, key=lambda member: member in self.banned)
            self.seen["circle inherited"] += 1

    def merge(self, login: str, guest: str) -> None:
        def renamed(user: str) -> str:
            return guest if user == login else user

        self.seen["friends followed a link"] += any(login in pair for pair in self.follows)
        blocks, follows = ({(renamed(one), renamed(other)) for one, other in pairs} for pairs in (self.blocks, self.follows))
        self.blocks = blocks - {(guest, guest)}
        self.follows = {pair for pair in follows if self.may_follow(*pair)}
        self.codes.pop(login, None)
        for circle in self.circles_of(login):
            circle.members = [renamed(member) for member in circle.members if member != login or guest not in circle.members]
            circle.owner = renamed(circle.owner)

    def erase(self, user: str, *, stays_blocked: bool) -> None:
        self.seen["friend erased"] += bool(self.listed("followers", user))
        self.follows = {pair for pair in self.follows if user not in pair}
        self.blocks = {pair for pair in self.blocks if user not in pair or (stays_blocked and pair[1] == user)}
        self.codes.pop(user, None)
        for circle in self.circles_of(user):
            self.leave(circle, user)
