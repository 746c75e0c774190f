"""Steps of tournaments, groups, definitions, time and rewards."""

from dataclasses import replace
from datetime import timedelta

from laureld import Document

from twin.closing import pass_time
from twin.definitions import VALUES, changeable_rules, managing_rules, some, winner_rules
from twin.entries import RefusedError, text
from twin.moderation_steps import ModerationSteps
from twin.rewards import Payout, payouts
from twin.runs import RunBoard
from twin.seasons import Season


class ContestSteps(ModerationSteps):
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

    # Definitions

    def change_rules(self) -> None:
        patch = changeable_rules(self.chance, self.board.definition, self.features)
        patch |= winner_rules(self.naming, self.board.definition | patch, self.features, is_new=False)
        patch |= managing_rules(self.managing, self.board.definition | patch, self.features)
        if self.name in self.replays and "builds" in self.replays[self.name].body:
            del patch["builds"]
        self.board.before_change(self.now)
        self.check("PATCH", lambda: self.board.definition.update(patch), patch)
        if (tournament := self.board.tournament) and "leagues" in tournament.rules:
            leagues = {"names": ["wood", "tin", "iron", "silver", "gold"], "promote": 1 + self.count % 2, "demote": self.count % 3,
                       **some(self.chance, 0.3 * ("options" in self.features), min_score=1)}
            self.check("PATCH", lambda: tournament.change_leagues(leagues, self.now), {"tournament": {"leagues": leagues}})

    def move_event(self) -> None:
        window = self.board.windows.get("event")
        if not window or window.is_over(season := window.seasons[0], self.now) or text(season.end) != window.rule["until"]:
            return
        hour = self.now.replace(minute=0, second=0, microsecond=0)
        start = season.start if season.seals_at else hour + timedelta(hours=self.chance.choice([-2, 3]))
        window.move(start, max(start, hour) + timedelta(hours=self.chance.choice([1, 9, 40])))
        self.check("PATCH", dict, {"windows": [each.rule for each in self.board.windows.values()] + self.board.snapshots.rules})
        self.seen["event moved"] += 1

    # Time

    def move_clocks(self, hours: int) -> None:
        """Skips an hour in which a season is sealed at about this minute."""
        self.now += timedelta(hours=hours)
        sealings = [season.seals_at for board in self.boards.values() for season in board.seasons() if season.seals_at]
        while any(abs(time - self.now) < timedelta(minutes=5) for time in sealings):
            self.now += timedelta(hours=1)
        self.pause()
        for name, board in self.boards.items():
            pass_time(board, self.now)
            self.check(f"POST /v1/leaderboards/{name}/clock", lambda: {"now": text(self.now)}, to=text(self.now))

    def wait(self) -> None:
        self.move_clocks(self.chance.choice([1, 2, 5, 7, 11, 20, 24, 24, 50]))

    def end_season(self) -> None:
        """The clocks move afterwards, because the node seals the season a moment after its answer."""
        name, window = self.chance.choice(list(self.board.windows.items()))
        season = window.at(self.now)
        if (closing := season.seals_at) and not season.is_sealed and self.now < season.end:
            self.check("POST /seasons/end", lambda: window.end_early(season, self.now), window=name)
            if isinstance(self.board, RunBoard):
                self.board.honour_tickets(season, closing)
            self.audited["season.end"] += 1
            if "runs" in self.features:
                # Otherwise its wait for runs could begin on either side of that hour.
                self.check("POST /clock", lambda: pass_time(self.board, self.now), seconds=1)
            self.move_clocks(1)

    # Rewards

    def payout_of(self, season: Season) -> Payout:
        found = payouts(self.board, season, self.now)
        return self.chance.choice(found) if found[1:] else found[0]

    def some_payout(self) -> Payout:
        sealed = [season for season in self.board.seasons() if season.is_sealed]
        claimed = [season for season in sealed if any(season.all_claims)]
        return self.payout_of(self.chance.choice([self.some_season()[0], *sealed[-3:], *claimed]))

    def claim(self) -> None:
        payout = self.some_payout()
        user = self.chance.choice([self.user, *payout.claims, *list(payout.places)[:3]])
        key = self.chance.choice([None, "other", "usual", "usual", "usual"])
        token = device.token if (device := self.accounts.device(user)) else None
        answer = self.check(f"POST /rewards/{user}/claim", lambda: payout.claim(user, key), once=key, key=token, **payout.query)
        self.seen["claimed with a session"] += bool(device) and "code" not in answer

    def upgrade(self) -> None:
        found = [payout for season in self.board.seasons() for payout in payouts(self.board, season, self.now)]
        if claims := [(payout, user) for payout in found for user in payout.claims]:
            moved = [(payout, user) for payout, user in claims
                     if payout.places.get(user, {}).get("rank", 9) < payout.claims[user][-1][1]["rank"]]
            self.upgrade_claim(*self.chance.choice(moved or claims))

    def upgrade_claim(self, payout: Payout, user: str) -> None:
        answer = self.check(f"POST /rewards/{user}/upgrade", lambda: payout.upgrade(user), **payout.query)
        self.audited["player.upgrade-reward"] += "code" not in answer

    def unclaimed_prizes(self) -> list[tuple[Payout, str]]:
        found = [self.payout_of(each) for each in self.board.seasons() if self.board.has_result(each) and not each.hold]
        return [(payout, user) for payout in found for user in payout.places if user not in payout.claims and payout.prize(user)]

    def ban_winner(self) -> None:
        """The runner-up has claimed by then, and asks for the better prize."""
        if prizes := [(payout, user) for payout, user in self.unclaimed_prizes()
                      if payout.places[user]["reward"] != next(iter(payout.places.values()))["reward"]]:
            payout, user = self.chance.choice(prizes)
            if "code" not in self.check(f"POST /rewards/{user}/claim", lambda: payout.claim(user, None), **payout.query):
                self.set_ban(next(iter(payout.places)), self.name, is_banned=True)
                self.upgrade_claim(replace(payout), user)

    def confirm(self) -> None:
        payout = self.some_payout()
        self.audited["season.confirm"] += bool(payout.season.hold) and not payout.awaits_verdict()
        self.check("POST /result/confirm", payout.confirm, **payout.season.query)

    def read_rewards(self) -> None:
        season, name = self.some_season()
        user = self.chance.choice([None, None, self.user])
        payout = self.payout_of(season)
        self.check("GET /rewards", lambda: payout.winners(user), user=user, **payout.query | {"season": name})
