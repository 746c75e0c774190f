"""What a tyre's entry falls back to after a rejection. Once a car was cleared, the scores that count no longer tell."""

from collections import defaultdict
from datetime import datetime
from functools import cached_property

from laureld import Document

from twin.entries import TYRES, Entry, Score, badness, combine, rounded
from twin.run import WAITING, Run
from twin.run_clans import RunClans
from twin.seasons import Season
from twin.tables import Table
from twin.tournament import Seat

OnTyres = dict[tuple[Table, str], Entry | None]


class RunTyres(RunClans):
    has_cleared = False

    @cached_property
    def behind(self) -> dict[tuple[Table, str, str], list[Score]]:
        """By table, tyre and player: the trusted entry that an unverified one has replaced, and the trusted scores since."""
        return defaultdict(list)

    def undecided(self) -> list[Run]:
        return [run for run in self.listed("unverified", *WAITING) if run.is_ranked]

    def lacks_verdict(self, entry: Entry) -> bool:
        return any(run.holds(entry) for run in self.listed("unverified", *WAITING))

    def values_of(self, score: Score) -> list[float]:
        return list(map(rounded, score.body["scores"], self.definition["columns"]))

    def order(self, run: Run) -> tuple[list[float], datetime]:
        return badness(self.values_of(run.score), self.definition["columns"]), run.score.at

    def sources(self, entries: list[Entry | None]) -> list[Score]:
        metadata = [entry.metadata for entry in entries if entry]
        return [score for score in self.scores if score.body["metadata"] in metadata]

    def apply(self, score: Score, seasons: dict[Season, bool], seat: Seat | None, now: datetime) -> Document:
        if not (tyre := score.tyre):
            return super().apply(score, seasons, seat, now)
        tables = [self.all_time, *(season.table for season, is_late in seasons.items() if not is_late)]
        former = {table: table.runs[tyre].get(score.user) for table in tables}
        response = super().apply(score, seasons, seat, now)
        if not any(run.score is score for run in self.undecided()):
            self.trust_on_tyre(score, tables)
            return response
        for table, old in former.items():
            if table.runs[tyre][score.user] is not old and not (old and self.lacks_verdict(old)):
                self.behind[table, tyre, score.user] = self.sources([old])
        return response

    def trust_on_tyre(self, score: Score, tables: list[Table]) -> None:
        for table in tables:
            if score.tyre and (entry := table.runs[score.tyre].get(score.user)) and self.lacks_verdict(entry):
                self.behind[table, score.tyre, score.user].append(score)

    def recompute_without(self, run: Run, now: datetime) -> None:
        """After its score was withdrawn."""
        user, entries = run.score.user, OnTyres()
        # All-time comes last, because it can fall back to a season's entry.
        for season in [*self.seasons(), *self.snapshots.taken, None] if self.has_cleared else []:
            table = season.table if season else self.all_time
            for tyre in table.runs.keys() & TYRES:
                old = table.runs[tyre].get(user)
                entries[table, tyre] = self.fallback(run, season, tyre, entries) if run.holds(old) else old
        self.recompute(run.score, now)
        for (table, tyre), entry in entries.items():
            table.runs[tyre].pop(user, None)
            table.runs[tyre] |= {user: entry} if entry else {}

    def fallback(self, run: Run, season: Season | None, tyre: str, in_seasons: OnTyres) -> Entry | None:
        user, snapshot = run.score.user, season if season in self.snapshots.taken else None
        own = None if snapshot else season
        table = own.table if own else self.all_time
        scores = self.behind[table, tyre, user] + [
            other.score for other in self.undecided() if other is not run and (other.score.user, other.score.tyre) == (user, tyre)
            and self.order(other)[0] >= self.order(run)[0] and (not own or other.counts_in(own))]
        if not season:
            scores += self.sources([in_seasons.get((each.table, tyre)) for each in self.seasons() if not each.is_sealed])
        entry = None
        for score in scores:
            if not (score.is_struck or score.is_withdrawn or score in self.all_time.excluded or (snapshot and score.at >= snapshot.end)):
                entry = combine(entry, score, table.order["columns"]) or entry
        self.seen["rejected on a tyre after a clear"] += 1
        return entry
