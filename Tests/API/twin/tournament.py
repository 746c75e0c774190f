"""Who plays in a tournament, with whom, and in which league."""

from collections import Counter, defaultdict
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime, timedelta

from laureld import Document

from twin.entries import RefusedError, reaches, row_of, text
from twin.seasons import Season, Window

Rivals = Callable[[Season, str | None], list[Document]]
"""Returns the places of a cohort."""


@dataclass
class Seat:
    season: Season
    joined_at: datetime
    league: str | None
    match: str | None
    cohort: int | None = None
    used: int = 0
    extra: int = 0
    is_counted: bool = True


class Tournament:
    def __init__(self, rules: Document, window: Window, rivals: Rivals, banned: set[str], seen: Counter[str]) -> None:
        self.rules, self.window, self.rivals, self.banned, self.seen = rules, window, rivals, banned, seen
        self.taken_leagues: dict[tuple[str, str], str] = {}
        """By season and player, once they have joined a later season."""
        self.last_seats: dict[str, Seat] = {}
        self.seats: dict[str, list[Seat]] = defaultdict(list)
        """By season. The seat of an erased player stays taken."""
        self.is_awaited: Callable[[Seat], bool] = lambda _seat: False
        """Whether a run that was played from the seat waits for a verdict."""

    def seat(self, user: str, now: datetime) -> Seat | None:
        seat = self.last_seats.get(user)
        return seat if seat and seat.season is self.window.at(now) else None

    def until(self, season: Season, **starts: datetime | None) -> datetime:
        limits = {"duration_seconds": season.start, **starts}
        return min([season.end] + [start + timedelta(seconds=self.rules[name]) for name, start in limits.items()
                                   if start and name in self.rules])

    def attempts_left(self, seat: Seat | None) -> int | None:
        return max(0, self.rules["attempts"] + (seat.extra - seat.used if seat else 0)) if "attempts" in self.rules else None

    def players(self, season: Season, own: Seat | None = None) -> int:
        count = sum(seat.is_counted or seat is own for seat in self.seats[season.id])
        return int(min(count, self.rules.get("capacity", count)))

    def has_room(self, users: list[str], now: datetime) -> bool:
        count = self.players(self.window.at(now)) + sum(not self.seat(user, now) for user in users)
        return bool(count <= self.rules.get("capacity", count))

    def require_room(self, user: str, now: datetime) -> None:
        season = self.window.at(now)
        if now >= self.until(season, join_seconds=season.start):
            raise RefusedError("joining_closed")
        if not self.has_room([user], now):
            raise RefusedError("tournament_full")
        if "leagues" in self.rules and (last := self.last_seats.get(user)) and not last.season.is_sealed and self.is_awaited(last):
            raise RefusedError("season_not_final")

    def join(self, user: str, match: str | None, now: datetime) -> Seat:
        if seat := self.seat(user, now):
            return seat
        season = self.window.at(now)
        others = self.seats[season.id]
        self.require_room(user, now)
        seat = Seat(season, now, self.next_league(user, season), match if "match" in self.rules else None)
        if "cohort_size" in self.rules:
            alike = Counter(other.cohort for other in others if (other.league, other.match) == (seat.league, seat.match))
            with_room = [cohort for cohort, count in alike.items() if count < self.rules["cohort_size"]]
            seat.cohort = with_room[0] if with_room else len({other.cohort for other in others}) + 1
            self.seen["cohort filled"] += bool(alike and not with_room)
        seat.is_counted = "capacity" not in self.rules or user not in self.banned
        if "leagues" in self.rules and (last := self.last_seats.get(user)):
            self.taken_leagues[last.season.id, user] = self.league_after(last.season, user, str(last.cohort))
        others.append(seat)
        self.last_seats[user] = seat
        return seat

    def admit(self, user: str, at: datetime, now: datetime) -> None:
        season, seat = self.window.at(now), self.seat(user, now)
        if now >= self.until(season, play_seconds=seat.joined_at if seat else None) or self.window.at(at) is not season:
            raise RefusedError("tournament_closed")
        if not seat and self.rules.get("join_required"):
            raise RefusedError("not_joined")
        if not seat:
            self.require_room(user, now)
        if self.attempts_left(seat) == 0:
            raise RefusedError("no_attempts_left")

    def play(self, user: str, match: str | None, now: datetime) -> Seat:
        seat = self.join(user, match, now)
        seat.used += 1
        return seat

    def next_league(self, user: str, season: Season) -> str | None:
        present, last = self.rules.get("leagues"), self.last_seats.get(user)
        if not present or not last:
            return present["names"][0] if present else None
        missed = 0
        while (season := self.window.before(season)) is not last.season:
            missed += 1
        rung = present["names"].index(self.league_after(last.season, user, str(last.cohort)))
        decay = min(rung, missed // present.get("idle_seasons", 10**6))
        self.seen["decayed"] += decay > 0
        return str(present["names"][rung - decay])

    def league_after(self, season: Season, user: str, cohort: str) -> str:
        leagues = season.leagues or self.rules["leagues"]
        league = before = leagues["names"].index(self.league_of(season, cohort))
        if season.seals_at:
            rows = self.rivals(season, cohort)
            own = row_of(user, rows)
            size = sum(str(seat.cohort) == cohort for seat in self.seats[season.id])
            ahead = sum(row["rank"] < own["rank"] for row in rows) if own else size
            if own and ahead < leagues["promote"] and reaches(season.table.entries[user], leagues, season.table.order):
                league = min(league + 1, len(leagues["names"]) - 1)
            elif leagues["demote"] and size - ahead <= leagues["demote"]:
                league = max(league - 1, 0)
        self.seen.update({"promoted": league > before, "demoted": league < before})
        return str(leagues["names"][league])

    def moves(self, season: Season, user: str) -> Document:
        if not (cohort := season.table.values[user].get("cohort")) or "leagues" not in self.rules:
            return {}
        league = self.taken_leagues.get((season.id, user)) or self.league_after(season, user, cohort)
        return {"cohort": int(cohort), "league": self.league_of(season, cohort), "next_league": league}

    def change_leagues(self, leagues: Document, now: datetime) -> None:
        for season in self.window.seasons:
            if season.end <= now or season.is_sealed:
                season.leagues = season.leagues or self.rules["leagues"]
        self.rules["leagues"] = self.rules["leagues"] | leagues

    def league_of(self, season: Season, cohort: str | None) -> str | None:
        return next((seat.league for seat in self.seats[season.id] if str(seat.cohort) == cohort), None)

    def standing(self, user: str, now: datetime) -> Document:
        season, seat = self.window.at(now), self.seat(user, now)
        return {
            "window": self.rules["window"], "season": season.id, "begin": text(season.start),
            "join_until": text(self.until(season, join_seconds=season.start)),
            "play_until": text(self.until(season, play_seconds=seat.joined_at if seat else None)),
            "players": self.players(season, seat), "cohorts": len({other.cohort for other in self.seats[season.id]} - {None}),
            "me": {
                "joined_at": text(seat.joined_at) if seat else None, "cohort": seat.cohort if seat else None,
                "league": seat.league if seat else self.next_league(user, season),
                "attempts_used": seat.used if seat else 0, "attempts_left": self.attempts_left(seat)}}
