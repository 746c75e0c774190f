"""Sign-in, links, transfer codes and erasure of guests, who play on a leaderboard of their own."""

from dataclasses import dataclass
from random import Random

from guests import id_token
from stage import Document

from twin.session import Session


@dataclass
class Device:
    user: str
    token: str
    secret: str
    subject: str | None
    is_erased: bool = False


class GuestSteps:
    """It has its own random numbers, so a seed's other steps don't depend on it."""

    def __init__(self, session: Session) -> None:
        self.session, self.chance = session, Random(session.seed)
        self.devices: list[Device] = []
        self.players: dict[str, str] = {}
        """By the subject of an account."""
        self.codes: dict[str, str | None] = {}
        """The guest of each code, while it is valid."""
        self.scores: dict[str, int] = {}
        self.hidden: set[str] = set()
        self.scans: list[str] = []
        session.check("POST /v1/leaderboards", dict, {"id": "guests", "columns": [{"type": "integer", "operator": "sum"}]})
        self.create()

    def play(self, count: int) -> None:
        steps = {self.create: 1, self.log_in: 1, self.renew: 2, self.link: 3, self.offer: 2, self.redeem: 2, self.submit: 4,
                 self.hide: 1, self.erase: 1, self.export: 1}
        for step in self.chance.choices(list(steps), list(steps.values()), k=count):
            self.device, self.subject = self.chance.choice(self.devices), self.chance.choice("abc")
            step()
        request = "GET /v1/leaderboards/guests/top?limit=1000"
        entries = self.session.client.ask(request, key=self.session.publishable_key)["entries"]
        self.session.compare(request, {"scores": sorted([each["user"], each["score"]] for each in entries)},
                             {"scores": sorted([user, score] for user, score in self.scores.items() if user not in self.hidden)})

    def sign_in(self, proof: Document, expected: Document) -> Document:
        found = self.session.check("POST /v1/sessions", lambda: expected, proof, key=self.session.publishable_key)
        if "device_secret" in found:
            subject = self.subject if "id_token" in proof else None
            self.devices.append(Device(found["user"], found["token"], found["device_secret"], subject))
        return found

    def act(self, request: str, expected: Document, body: object = None, *, for_guests: bool = False) -> Document | None:
        """Sends a request with the device's token. None if it is rightly refused."""
        if self.device.is_erased:
            expected = {"code": "invalid_api_key"}
        elif for_guests and not self.device.user.startswith("_guest:"):
            expected = {"code": "not_a_guest"}
        found = self.session.check(request.format(self.device.user), lambda: expected, body, key=self.device.token)
        return None if "code" in expected else found

    def create(self) -> None:
        self.sign_in({}, {})

    def log_in(self) -> None:
        user = self.players.setdefault(self.subject, f"_club:{self.subject}")
        self.sign_in({"id_token": id_token(self.subject, self.session.project)}, {"user": user})

    def renew(self) -> None:
        expected = {"code": "invalid_device_secret"} if self.device.is_erased else {"user": self.device.user}
        if not self.device.is_erased and self.device.subject and self.players.get(self.device.subject) != self.device.user:
            expected = {"code": "login_refused"}
        self.device.token = self.sign_in({"device_secret": self.device.secret}, expected).get("token", self.device.token)

    def link(self) -> None:
        user = self.device.user
        expected = {"user": user} if self.players.get(self.subject, user) == user else {"code": "account_in_use"}
        if self.act("POST /v1/players/{}/links", expected, {"id_token": id_token(self.subject, self.session.project)}, for_guests=True):
            self.players[self.subject] = user

    def offer(self) -> None:
        request = f"POST /v1/players/{self.device.user}/transfer-codes"
        if self.device.is_erased or not self.device.user.startswith("_guest:"):
            self.act(request, {}, for_guests=True)
            return
        # Here `code` isn't an error.
        found = self.session.ask(request, key=self.device.token)
        self.session.compare(request, found | {"code": None}, {"expires_in": 600})
        self.end_codes()
        self.codes[found["code"]] = self.device.user

    def end_codes(self) -> None:
        self.codes = {code: None if user == self.device.user else user for code, user in self.codes.items()}

    def redeem(self) -> None:
        code = self.chance.choice(list(self.codes)[-2:] or ["0000-0000-0000"])
        user, self.codes[code] = self.codes.get(code), None
        self.sign_in({"transfer_code": code}, {"user": user} if user else {"code": "invalid_transfer_code"})
        self.session.seen["guest moved"] += bool(user)

    def submit(self) -> None:
        user = self.chance.choice([self.device, self.chance.choice(self.devices)]).user
        expected: Document = {"score": self.scores.get(user, 0) + 1} if user == self.device.user else {"code": "foreign_user"}
        if self.act("POST /v1/scores/update", expected, {"leaderboard": "guests", "user": user, "score": 1}):
            self.scores[user] = expected["score"]

    def hide(self) -> None:
        self.session.check(f"PUT /v1/leaderboards/guests/hidden/{self.device.user}", dict)
        self.hidden.add(self.device.user)

    def may_scan(self) -> bool:
        """Stays below the rate limits, which the model omits."""
        self.scans.append(self.device.user)
        return self.scans.count(self.device.user) <= 3 and len(self.scans) <= 20

    def export(self) -> None:
        score = self.scores.get(self.device.user)
        boards = [{"hidden": False, "entries": [{"score": score}]}] if score else []
        if self.may_scan():
            self.act("GET /v1/users/{}/export", {"leaderboards": boards})

    def erase(self) -> None:
        user = self.device.user
        if self.chance.random() < 0.3:
            self.session.check(f"DELETE /v1/users/{user}", dict)
            self.hidden.discard(user)
            self.players = {subject: other for subject, other in self.players.items() if user not in (other, f"_club:{subject}")}
        elif not (self.may_scan() and self.act("DELETE /v1/users/{}", {"leaderboards": int(user in self.scores)})):
            return
        self.scores.pop(user, None)
        self.end_codes()
        for device in self.devices:
            device.is_erased |= device.user == user
