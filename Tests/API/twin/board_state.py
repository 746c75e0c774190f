"""A leaderboard's state, and what follows from it."""

from collections import Counter, defaultdict
from collections.abc import Callable
from datetime import date, datetime, timedelta

from laureld import Document

from twin.adjustments import Adjustment
from twin.definitions import clans_name, has_cars
from twin.entries import Entry, Score, ranked, without
from twin.events import Journal
from twin.levels import Levels
from twin.reviews import Moderation
from twin.seasons import Season, Window
from twin.snapshots import Snapshots
from twin.tables import Table
from twin.tickets import Ticket
from twin.tournament import Tournament


class BoardState:
    has_small_limits = False

    def __init__(self, definition: Document, banned: set[str], history: str, seen: Counter[str], *, has_snapshots: bool) -> None:
        self.definition, self.seen = definition, seen
        self.all_time = Table({name: definition[name] for name in ("columns", "tie")})
        self.windows = {rule["name"]: Window(rule, self.all_time) for rule in definition["windows"]}
        self.moderation, self.journal = Moderation(banned, seen), Journal(history)
        self.snapshots = Snapshots(self.all_time, self.journal, is_on=has_snapshots)
        self.has_cars = has_cars(definition)
        self.played_levels: set[str] = set()
        self.stored_levels: set[str] = set()
        """Those that have had a score since their last purge."""
        self.levels = Levels()
        self.adjustments: list[Adjustment] = []
        self.former_terms: list[tuple[datetime, Document, set[str]]] = []
        self.is_announcing = False
        """A season has just settled, and its levels may have yet to."""
        self.stand_ins: list[str] = []
        """The model's names for the pseudonyms of erased players. Each sorts like the former ID, which may return as a new player."""
        self.scores: list[Score] = []
        self.tickets: dict[str, Ticket] = {}
        self.before_score: Callable[[Score, datetime], None] = lambda _score, _now: None
        self.after_score: Callable[[Score, datetime], None] = self.before_score
        self.half_restored: set[str] = set()
        """Players whom an undo brought back, except in a result that had closed meanwhile. Their history doesn't explain it."""
        self.last_days: dict[str, date] = {}
        self.values: dict[str, dict[str, str]] = defaultdict(dict)
        """For each user, by dimension."""
        rules = definition.get("tournament")
        self.tournament = Tournament(rules, self.windows[rules["window"]], self.rivals, self.is_banned, seen) if rules else None
        if rules and rules.get("close_after_duration"):
            self.windows[rules["window"]].duration = timedelta(seconds=rules["duration_seconds"])

    def rows(self, table: Table, viewer: str | None = None) -> list[Document]:
        """Hidden users see only themselves."""
        return table.rows(self.moderation.hidden() - {viewer})

    def withheld(self, _table: Table, _car: str | None = None, _viewer: str | None = None) -> set[str]:
        """The players whose entries wait for a verdict unseen, and leave their ranks vacant."""
        return set()

    def withheld_totals(self, _season: Season | None, _rows: list[Document], _viewer: str | None = None) -> set[str]:
        """The same for the rows of the standings."""
        return set()

    def shown_rows(self, table: Table, viewer: str | None = None) -> list[Document]:
        return without(self.withheld(table, None, viewer), self.rows(table, viewer))

    def places(self, season: Season) -> list[str]:
        """The players who take a place in the result, including invisible ones who keep theirs."""
        out = self.moderation.disqualified(season.review_count) if season.is_sealed else self.moderation.hidden()
        return [user for user in season.table.entries | season.table.erased if user not in out]

    def rivals(self, season: Season, cohort: str | None) -> list[Document]:
        table = season.table
        entries = table.entries | table.erased
        return ranked({user: entries[user] for user in self.places(season) if table.values[user].get("cohort") == cohort}, table.order)

    def seasons(self) -> list[Season]:
        """Those that a score has opened, unless they have expired."""
        return [season for window in self.windows.values() for season in window.seasons if season.seals_at]

    def has_expired(self, season: Season) -> bool:
        newer = sum(other.is_sealed and other.start > season.start for other in self.windows[season.window].seasons)
        return not season.seals_at and bool(newer >= self.definition.get("expire", {}).get("seasons_kept", 1000))

    def tables(self) -> list[Table]:
        return [self.all_time] + [season.table for season in self.seasons()]

    def open_tables(self) -> list[Table]:
        return [self.all_time] + [season.table for season in self.seasons() if not season.is_sealed]

    def is_banned(self, user: str) -> bool:
        return user in self.moderation.disqualified(0)

    def rules(self, season: Season) -> Document:
        """The definition that applies to a season."""
        return season.definition or self.terms(season)[0]

    def terms(self, season: Season) -> tuple[Document, set[str]]:
        """The definition and the retired levels at the end of a season."""
        duration = self.windows[season.window].duration if season.window in self.windows else None
        end = min(season.end, season.start + duration) if duration else season.end
        for replaced_at, definition, retired in [] if season.is_backfill else self.former_terms:
            if end <= replaced_at:
                return definition, retired
        return self.definition, self.levels.retired()

    def before_change(self, now: datetime) -> None:
        """Of the definition or of a level."""
        self.former_terms.append((now, dict(self.definition), self.levels.retired()))
        self.seen["terms changed while a season waited"] += bool(self.waiting_seasons(now))

    def waiting_seasons(self, now: datetime) -> list[Season]:
        """Those that have ended, and haven't closed."""
        return [season for season in self.seasons() if not (season.is_sealed or season.is_backfill)
                and min(season.end, self.windows[season.window].closing(season)) <= now]

    def ended_seasons(self, now: datetime) -> list[Season]:
        return self.waiting_seasons(now) + [season for season in self.seasons() if season.is_sealed] + self.snapshots.taken

    def listed_adjustments(self, user: str | None) -> list[Adjustment]:
        return [each for each in self.adjustments if each.user not in self.stand_ins and user in (None, each.user)]

    def main_ranking(self, season: Season | None, *, is_result: bool = False) -> str | None:
        """None if each level has its own leader. The model's first rule for groups is that of `clan`."""
        made = self.definition
        if season and is_result and self.rules(season).get("standings"):
            made = made | {"standings": self.rules(season)["standings"]}
        has_cohorts = bool(season and season.window == "day" and "cohort_size" in made.get("tournament", {}))
        if named := made.get("main_ranking"):
            return "scores" if named == "cohort" and not has_cohorts else str(named)
        present = {"standings": made.get("standings"), "clans": made["groups"], "cohort": has_cohorts, "scores": not self.has_cars}
        return next(filter(present.get, present), None)

    def is_decided_on_levels(self, season: Season | None) -> bool:
        return (main := self.main_ranking(season)) in (None, "standings") or ":" in str(main)

    def clan_rules(self, season: Season | None) -> dict[str, Document]:
        """By the names of their rankings."""
        return {clans_name(rule): rule for rule in (self.rules(season) if season else self.definition)["groups"]}

    def cohort(self, user: str, season: Season) -> str | None:
        """That of the player's entry, or else of their last seat."""
        if user in season.table.entries:
            return season.table.values[user].get("cohort")
        seat = self.tournament.last_seats.get(user) if self.tournament else None
        return str(seat.cohort) if seat and seat.cohort and seat.season is season else None

    def rewards(self, season: Season) -> list[Document]:
        """A season without scores has no terms of its own."""
        rules = self.rules(season) if season.seals_at or season.definition else self.definition
        return [reward for reward in rules["rewards"] if reward["window"] == season.window]

    def has_prizes(self, season: Season) -> bool:
        has_leagues = season.window == "day" and "leagues" in self.definition.get("tournament", {})
        return bool(self.rewards(season) or has_leagues or self.rules(season).get("hold_claims"))

    def has_result(self, season: Season) -> bool:
        return season.is_sealed and not season.is_backfill and self.has_prizes(season)

    def settles(self, season: Season) -> bool:
        """A tournament that closes after its duration does so even without prizes."""
        has_duration = season.window in self.windows and bool(self.windows[season.window].duration)
        return self.has_result(season) or (season.is_sealed and not season.is_backfill and has_duration)

    def keeps_places(self, season: Season) -> bool:
        return bool(self.definition["groups"] or self.settles(season) or self.definition.get("standings")
                    or (season not in self.snapshots.taken and self.rules(season).get("standings")))

    def keeps_level_places(self) -> bool:
        """Whether standings or rewards depend on the levels of a closed season."""
        return bool(self.definition.get("standings")) or any(
            self.rules(season).get("standings") or (self.has_result(season) and any("dimension" in each for each in self.rewards(season)))
            for season in self.seasons() if season.is_sealed)

    def has_played(self, user: str, now: datetime) -> bool:
        return (any(user in table.entries for table in self.tables())
                or any(user in claims for season in self.seasons() for claims in season.all_claims)
                or bool(self.tournament and self.tournament.seat(user, now)))

    def has_undecided_entries(self) -> bool:
        return False

    def withholds(self, _entry: Entry, _now: datetime) -> bool:
        return False

    def recording(self, entry: Entry, now: datetime, *, by_other: bool) -> Document:
        """The response to a download of its attachment, which another player may ask for."""
        return {"code": "recording_withheld"} if by_other and self.withholds(entry, now) else entry.metadata

    def explains_tyres(self, user: str) -> bool:
        return all(table.explains_tyres(user) for table in self.tables() + [season.table for season in self.snapshots.taken])

    def has_rows_of(self, stand_in: str) -> bool:
        return any(stand_in in table.erased for table in self.tables())
