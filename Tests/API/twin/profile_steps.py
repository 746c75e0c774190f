"""Display names. These steps have their own generator, so they don't affect a seed's other steps."""

from random import Random

from stage import Document, token

from twin.entries import RefusedError
from twin.session import Session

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
            step()

    def rename(self) -> None:
        user, name, is_forced = self.user, self.naming.choice([*NAMES, None]), self.naming.random() < 0.1
        actor = None if is_forced or "tokens" not in self.features else self.naming.choice([None, user, user, "ann"])

        def model() -> Document:
            if actor not in (None, user):
                raise RefusedError("foreign_user")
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

        key = actor and token(actor, project=self.project)
        self.check(f"PUT /v1/players/{user}", model, {"name": name}, key=key, force="true" if is_forced else None)

    def reset_name(self) -> None:
        self.check(f"DELETE /v1/players/{self.user}/name", dict)
        if name := self.names.pop(self.user, None):
            self.resets.setdefault(self.user, set()).add(NAMES[name])
            self.audited["player.reset-name"] += 1

    def erase_profile(self) -> None:
        self.names.pop(self.user, None)
        self.resets.pop(self.user, None)

    def check_names(self) -> None:
        def problem() -> str | None:
            shown = {entry["user"]: entry.get("name") for entry in self.check("GET /top", dict)["entries"]}
            return None if shown == {user: self.names.get(user) for user in shown} else f"names are {shown}, expected {self.names}"

        self.check(f"GET /v1/players/{self.user}", lambda: {"name": self.names.get(self.user)})
        prefix = self.naming.choice(["m", "mon", "an"])
        users = [user for name, user in sorted((name.lower(), user) for user, name in self.names.items()) if name.startswith(prefix)]
        users += sorted(user for user in self.names if user.startswith(prefix) and user not in users)
        self.check("GET /v1/players", lambda: {"players": [{"user": user, "name": self.names[user]} for user in users]}, prefix=prefix)
        self.wait_until(problem)
