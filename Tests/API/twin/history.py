"""Random steps, each taken on a real node and on the twin."""

from collections import Counter
from collections.abc import Callable
from datetime import timedelta

from restartable import Node
from stage import Document

from twin.definitions import VALUES, changeable_rules
from twin.entries import RefusedError, text
from twin.read_steps import ReadSteps
from twin.rewards import Payout
from twin.score_steps import ScoreSteps
from twin.seasons import MOMENT


class History(ScoreSteps, ReadSteps):
    def __init__(self, node: Node, seed: int, seen: Counter[str]) -> None:
        super().__init__(node, seed, seen)
        self.move_clocks(0)

    def play(self, count: int) -> None:
        weights: dict[Callable[[], None], float] = {
            self.submit: 36, self.submit_atomically: 6, self.repeat: 3, self.join: 9, self.grant_attempts: 1, self.set_group: 4,
            self.hide: 2, self.ban: 1, self.remove: 0.6, self.erase: 0.3, self.claim: 7, self.change_rules: 0.6, self.wait: 2.5,
            self.end_season: 0.4, self.read_ranking: 16, self.read_groups: 7, self.read_rewards: 5, self.read_standing: 6}
        for step in self.chance.choices(list(weights), list(weights.values()), k=count):
            self.name, self.user = self.chance.choice(list(self.boards)), self.chance.choice(self.users)
            tournaments = [name for name, board in self.boards.items() if board.tournament]
            if step in (self.join, self.grant_attempts, self.read_standing) and self.chance.random() < 0.95:
                self.name = self.chance.choice(tournaments)
            self.now += MOMENT
            step()

    # Tournaments and groups

    def standing(self, *, joins: bool = False, match: str | None = None, extra: int | None = None) -> Document:
        if not (tournament := self.board.tournament):
            raise RefusedError("no_tournament")
        if joins:
            tournament.join(self.user, match or self.board.values[self.user].get("country") or None, self.now)
        if extra is not None:
            if not (seat := tournament.seat(self.user, self.now)):
                raise RefusedError("not_joined")
            seat.extra = extra
        return tournament.standing(self.user, self.now)

    def join(self) -> None:
        match = self.chance.choice([None, *VALUES["country"]])
        self.check(f"PUT /tournament/players/{self.user}", lambda: self.standing(joins=True, match=match), match=match)

    def grant_attempts(self) -> None:
        extra = self.chance.randrange(3)
        self.check(f"PUT /tournament/players/{self.user}/attempts", lambda: self.standing(extra=extra), extra=extra)

    def read_standing(self) -> None:
        self.check("GET /tournament", self.standing, user=self.user)

    def set_group(self) -> None:
        by = self.chance.choice(self.board.definition["groups"])["dimension"]
        group = self.chance.choice([*VALUES[by], None])
        self.check(f"{'PUT' if group else 'DELETE'} /memberships/{self.user}",
                   lambda: self.board.set_values(self.user, {by: group or ""}, self.now), by=by, group=group)

    # Administration

    def hide(self) -> None:
        hidden = self.board.hidden
        user = min(hidden) if hidden and self.chance.random() < 0.6 else self.user
        if user in hidden or user in self.board.all_time.entries:
            self.check(f"{'DELETE' if user in hidden else 'PUT'} /hidden/{user}", lambda: hidden.symmetric_difference_update({user}))

    def ban(self) -> None:
        user = min(self.banned, default=self.user)
        self.compare(("ban", user), self.node.ask("DELETE" if self.banned else "PUT", f"/v1/hidden/{user}"), {})
        self.banned ^= {user}

    def remove(self) -> None:
        if self.user in self.board.all_time.entries:
            self.check(f"DELETE /entries/{self.user}", lambda: self.board.remove(self.user))
            self.seen["removed"] += 1

    def erase(self) -> None:
        self.compare(("erase", self.user), self.node.ask("DELETE", f"/v1/users/{self.user}"), {"next": None})
        self.banned.discard(self.user)
        for board in self.boards.values():
            board.erase(self.user)
        self.seen["erased"] += 1

    def change_rules(self) -> None:
        patch = changeable_rules(self.chance, self.board.definition)
        self.check("PATCH", lambda: self.board.definition.update(patch), patch)
        if (tournament := self.board.tournament) and "leagues" in tournament.rules:
            leagues = {"names": ["wood", "tin", "iron", "silver", "gold"], "promote": 1 + self.count % 2, "demote": self.count % 3}
            self.check("PATCH", lambda: tournament.change_leagues(leagues, self.now), {"tournament": {"leagues": leagues}})

    # Time

    def move_clocks(self, hours: int) -> None:
        """Skips an hour in which a season is sealed at about this minute."""
        self.now += timedelta(hours=hours)
        sealings = [season.seals_at for board in self.boards.values() for season in board.seasons() if season.seals_at]
        while any(abs(time - self.now) < timedelta(minutes=5) for time in sealings):
            self.now += timedelta(hours=1)
        for name in self.boards:
            self.name = name
            self.board.seal(self.now)
            self.check("POST /clock", lambda: {"now": text(self.now)}, to=text(self.now))

    def wait(self) -> None:
        self.move_clocks(self.chance.choice([1, 2, 5, 7, 11, 20, 24, 24, 50]))

    def end_season(self) -> None:
        """The clocks move afterwards, because the node seals the season a moment after its answer."""
        name, window = self.chance.choice(list(self.board.windows.items()))
        season = window.at(self.now)
        if season.seals_at:
            self.check("POST /seasons/end", lambda: window.end_early(season, self.now), window=name)
            self.seen["ended early"] += 1
            self.move_clocks(1)

    # Rewards

    def claim(self) -> None:
        window, season, _ = self.some_season()
        sealed = [other for other in self.board.windows[window].seasons if other.is_sealed]
        season = self.chance.choice([season, *sealed[-2:], *(other for other in sealed if other.claims)])
        payout = Payout(self.board, window, season, self.now)
        user = self.chance.choice([self.user, *season.claims, *(row["user"] for row in self.board.rows(season.table.entries)[:2])])
        key = self.chance.choice([None, "other", "usual", "usual", "usual"])
        self.check(f"POST /rewards/{user}/claim", lambda: payout.claim(user, key), once=key, window=window, season=season.id)

    def read_rewards(self) -> None:
        window, season, name = self.some_season()
        user = self.chance.choice([None, None, self.user])
        payout = Payout(self.board, window, season, self.now)
        self.check("GET /rewards", lambda: payout.winners(user), window=window, season=name, user=user)
