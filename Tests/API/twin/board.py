"""A leaderboard, and what changes it."""

from collections import Counter, defaultdict
from datetime import datetime

from stage import Document

from twin.entries import Entries, RefusedError, combine, ranked, row_of, written
from twin.seasons import OFFLINE_AGE, Season, Table, Window
from twin.tournament import Tournament


class Board:
    def __init__(self, definition: Document, banned: set[str], seen: Counter[str]) -> None:
        self.definition, self.banned, self.seen = definition, banned, seen
        self.all_time = Table()
        self.windows = {rule["name"]: Window(rule) for rule in definition["windows"]}
        self.hidden: set[str] = set()
        self.values: dict[str, dict[str, str]] = defaultdict(dict)
        """For each user, by dimension."""
        rules = definition.get("tournament")
        self.tournament = Tournament(rules, self.windows[rules["window"]], self.rivals, banned, seen) if rules else None

    def rows(self, entries: Entries, viewer: str | None = None) -> list[Document]:
        """Hidden users see only themselves."""
        unseen = (self.hidden | self.banned) - {viewer}
        return ranked({user: entry for user, entry in entries.items() if user not in unseen}, self.definition)

    def rivals(self, season: Season, user: str) -> list[Document]:
        entries = season.table.entries
        cohort = entries[user].values.get("cohort") if user in entries else None
        return self.rows({other: entry for other, entry in entries.items() if entry.values.get("cohort") == cohort})

    def seasons(self) -> list[Season]:
        return [season for window in self.windows.values() for season in window.seasons]

    def submit(self, score: Document, now: datetime, *, by_player: bool = False) -> Document:
        user, given = score["user"], score.get("dimensions", {})
        at = datetime.fromisoformat(score["at"]) if "at" in score else now
        granted = max(at, now - OFFLINE_AGE) if by_player else at
        late = {name for name, window in self.windows.items()
                if window.at(at).is_sealed or (by_player and (window.is_over(window.at(at), now) or window.at(at).end <= granted))}
        self.seen.update({"offline too long": granted > at, "late for a player": by_player and bool(late)})
        builds = self.definition.get("builds", {})
        if score.get("build") in builds.get("refused", []) or (builds.get("required") and "build" not in score):
            raise RefusedError("build_refused")
        if "if" in score:
            self.require(score["if"], user, at, late)
        match = given.get("country", self.values[user].get("country"))
        seat = self.tournament.play(user, match or None, at, now) if self.tournament else None

        answer = {"leaderboard": score["leaderboard"], "user": user, **self.enter(self.all_time, score, granted), "windows": []}
        for name, window in self.windows.items():
            season = window.at(at)
            outcome: Document = {"accepted": False, "late": True, "rank": None}
            if name not in late:
                window.take_score(season, now)
                outcome = {key: value for key, value in self.enter(season.table, score, granted).items() if "previous_score" not in key}
                if seat and seat.cohort and seat.season is season:
                    season.table.entries[user].values["cohort"] = str(seat.cohort)
            self.seen.update({"late": season.is_sealed, "within grace": season.end <= now < season.end + window.grace})
            answer["windows"].append({"window": name, "season": season.id, **outcome})
        if any(outcome["accepted"] for outcome in [answer, *answer["windows"]]):
            self.set_values(user, {name: value for name, value in given.items() if name != "car"}, granted)
        return answer

    def require(self, condition: Document, user: str, at: datetime, late: set[str]) -> None:
        season = self.windows[condition["window"]].at(at) if "window" in condition else None
        if condition.get("window") in late:
            raise RefusedError("season_closed")
        entry = (season.table if season else self.all_time).entries.get(user)
        holds = {"window": True, "exists": condition.get("exists") == bool(entry)}
        if entry:
            first = entry.score[0]
            holds |= {"score": first == condition.get("score"), "min_score": first >= condition.get("min_score", first),
                      "max_score": first <= condition.get("max_score", first)}
        if not all(holds.get(name) for name in condition):
            raise RefusedError("condition_failed")
        self.seen["condition held"] += 1

    def enter(self, table: Table, score: Document, at: datetime) -> Document:
        user, columns = score["user"], self.definition["columns"]
        if car := score.get("dimensions", {}).get("car"):
            runs = table.runs[car]
            runs[user] = combine(runs.get(user), score["scores"], at, columns, score.get("operator")) or runs[user]
        old, before = table.entries.get(user), row_of(user, self.rows(table.entries, user))
        new = combine(old, score["scores"], at, columns, score.get("operator"))
        table.entries[user] = entry = new or table.entries[user]
        if not old:
            entry.values = self.values[user] | {name: value for name, value in score.get("dimensions", {}).items() if name != "car"}
        after = row_of(user, self.rows(table.entries, user))
        return {"accepted": bool(new), **written(entry.score, columns), **written(old.score if old else None, columns, "previous_"),
                "rank": after and after["rank"], "previous_rank": before and before["rank"]}

    def set_values(self, user: str, values: dict[str, str], at: datetime) -> None:
        """An empty value is none."""
        slow = [rule["dimension"] for rule in self.definition.get("groups", []) if rule["switching"] == "next_season"]
        for name, value in values.items():
            if self.values[user].get(name, "") == value:
                continue
            self.values[user][name] = value
            is_group = any(rule["dimension"] == name for rule in self.definition.get("groups", []))
            reached = [season for season in self.seasons() if not is_group or season.is_backfill or at < season.end]
            for table in [self.all_time] + [season.table for season in reached if not season.is_sealed]:
                if entry := table.entries.get(user):
                    stays = table is not self.all_time and name in slow and entry.values.get(name)
                    entry.values[name] = stays or value
                    self.seen["stayed in group" if stays else "switched group"] += 1

    def remove(self, user: str) -> None:
        self.values.pop(user, None)
        for table in [self.all_time] + [season.table for season in self.seasons()]:
            for entries in [table.entries, *table.runs.values()]:
                entries.pop(user, None)

    def erase(self, user: str) -> None:
        self.remove(user)
        self.hidden.discard(user)
        for season in self.seasons():
            season.claims.pop(user, None)
        if self.tournament:
            self.tournament.last_seats.pop(user, None)

    def seal(self, now: datetime) -> None:
        for name, window in self.windows.items():
            for season in window.seasons:
                if not season.is_sealed and season.seals_at and season.seals_at <= now:
                    season.is_sealed, season.rewards = True, self.rewards(name)

    def rewards(self, window: str) -> list[Document]:
        return [reward for reward in self.definition.get("rewards", []) if reward["window"] == window]
