"""Display names. These steps have their own generator, so they don't affect a seed's other steps."""

from functools import partial
from random import Random

from laureld import Document

from twin.accounts import is_guest
from twin.entries import RefusedError
from twin.session import Session, outcome

# With the form by which they are compared.
NAMES = {"Mona": "mona", "MONA": "mona", "M0na": "mona", "Moss": "moss", "Anja": "anja", "Big Admin": "big admin"}


class ProfileSteps(Session):
    def begin_profiles(self) -> None:
        self.naming = Random(f"names {self.seed}")
        self.names: dict[str, str] = {}
        self.resets: dict[str, set[str]] = {}

    def use_profile(self) -> None:
        if self.naming.random() < 0.08:
            step = self.naming.choice([self.rename] * 4 + [self.reset_name, self.check_names])
            self.step = step.__name__
            with self.linked_ids():
                step()

    def rename(self) -> None:
        user, name, is_forced = self.user, self.naming.choice([*NAMES, None]), self.naming.random() < 0.1
        actor = None if is_forced or "tokens" not in self.features else self.naming.choice([None, user, user, "ann"])
        key = self.credential(actor) if actor else None
        model = partial(self.renamed, user, name, is_forced=is_forced)
        self.check(f"PUT /v1/players/{user}", (lambda: {"code": "foreign_user"}) if key and actor != user else model, {"name": name},
                   key=key, force="true" if is_forced else None)

    def rename_many(self) -> None:
        names = {user: self.naming.choice(list(NAMES)) for user in self.naming.sample(self.users, 2)}
        results = [outcome(partial(self.renamed, user, name)) for user, name in names.items()]
        self.check("POST /v1/players", lambda: {"results": results}, {"players": [{"user": user, "name": names[user]} for user in names]})

    def renamed(self, user: str, name: str | None, *, is_forced: bool = False) -> Document:
        if name and not is_forced and ("Admin" in name or NAMES[name] in self.resets.get(user, set())):
            raise RefusedError("name_blocked")
        if name and self.seed % 2 and any(NAMES[held] == NAMES[name] for other, held in self.names.items() if other != user):
            raise RefusedError("name_taken")
        if is_forced:
            self.resets.pop(user, None)
            self.audited["player.rename"] += 1
        self.names.pop(user, None)
        if name:
            self.names[user] = name
        return {"user": user, "name": name}

    def reset_name(self) -> None:
        self.check(f"DELETE /v1/players/{self.user}/name", dict)
        if name := self.names.pop(self.user, None):
            self.resets.setdefault(self.user, set()).add(NAMES[name])
            self.audited["player.reset-name"] += 1

    def check_names(self) -> None:
        def problem() -> str | None:
            shown = {entry["user"]: entry.get("name") for entry in self.check("GET /top", dict)["entries"]}
            return None if shown == {user: self.names.get(user) for user in shown} else f"names are {shown}, expected {self.names}"

        self.check(f"GET /v1/players/{self.user}", lambda: {"name": self.names.get(self.user)})
        prefix = self.naming.choice(["m", "mon", "an"])
        users = [user for name, user in sorted((name.lower(), user) for user, name in self.names.items()) if name.startswith(prefix)]
        users += sorted(user for user in self.names if user.startswith(prefix) and user not in users)
        # Guests with the same name are in no particular order.
        found = self.check("GET /v1/players", dict, prefix=prefix, limit=100)["players"]
        expected = [{"user": user, "name": self.names[user]} for user in users]
        if any(map(is_guest, users)):
            found, expected = (sorted(players, key=lambda player: player["user"]) for players in (found, expected))
        self.compare("GET /v1/players", {"players": found}, {"players": expected})
        self.wait_until(problem)
