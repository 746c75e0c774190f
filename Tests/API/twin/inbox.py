"""Who has overtaken whom on one leaderboard. A verdict is True if the inbox must have an item, and None if it may."""

from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import datetime

from laureld import Document

from twin.board import Board
from twin.entries import Entries, Entry, Score, badness, dimension_of
from twin.seasons import Season
from twin.standings import Standings
from twin.tables import Table

Verdict = bool | None


@dataclass(frozen=True)
class Ranking:
    table: Table
    season: Season | None
    car: str | None
    is_standings: bool = False

    @property
    def entries(self) -> Entries:
        return self.table.runs.get(self.car, {}) if self.car else self.table.entries


@dataclass
class Mark:
    """What a player knew when they read."""

    at: datetime
    unchanged_since: datetime
    """The reads since then may have had nothing to record."""
    following: set[str]
    ahead: dict[str, float]
    """The friends who were, with their first column."""
    columns: list[Document]
    is_first: bool
    reported: int
    """The leads up to this tick are no longer news."""


@dataclass
class Reader:
    """A player in one ranking."""

    mark: Mark | None = None
    has_left: bool = False
    """They have been without an entry since the mark, which the server then needn't keep."""
    led: int = 0
    """The last tick at which they were seen in first place."""
    noted: int = 0
    """The last tick at which a score gave them the lead, or took it."""


@dataclass
class Inbox:
    board: Board
    is_exchanging: Callable[[], bool]
    """During a replay's exchange, a score may take the lead under the other rules."""
    readers: dict[Ranking, dict[str, Reader]] = field(default_factory=lambda: defaultdict(lambda: defaultdict(Reader)))
    unsent: dict[str, tuple[str, dict[Ranking, Mark]]] = field(default_factory=dict)
    """Each player's last receipt, and what it covers."""
    has_started: bool = False
    tick: int = 1
    former: dict[Ranking, set[str]] = field(default_factory=dict)
    """The leaders before the present score."""
    entered: dict[str, datetime] = field(default_factory=dict)
    """With runs, when each player's last score was entered. A verdict can come long after the score's date."""

    def rankings(self, now: datetime, cars: set[str]) -> list[Ranking]:
        running = [season for season in self.board.seasons() if season.start <= now < season.end]
        return [Ranking(season.table if season else self.board.all_time, season, car, is_standings) for season in [None, *running]
                for car, is_standings in [(None, False), *((car, False) for car in sorted(cars)), (None, True)]]

    def is_watched(self, ranking: Ranking) -> bool:
        if ranking.is_standings:
            return self.board.main_ranking(ranking.season) == "standings"
        return bool(ranking.car) or not self.board.is_decided_on_levels(ranking.season)

    def cohort(self, ranking: Ranking, user: str) -> str | None:
        """The player's, if only it counts."""
        is_main = not ranking.car and self.board.main_ranking(ranking.season) == "cohort"
        return ranking.table.values[user].get("cohort") if is_main else None

    def fields(self, ranking: Ranking, user: str) -> Document:
        """How an item names the ranking."""
        value = ranking.car or self.cohort(ranking, user)
        dimension = value and (dimension_of(value) if ranking.car else "cohort")
        name = f"{dimension}:{value}" if value else "standings" if ranking.is_standings else "scores"
        season = ranking.season.query if ranking.season else {"window": None, "season": None}
        return season | {"ranking": name, "dimension": dimension, "value": value}

    def rows(self, ranking: Ranking, viewer: str | None = None, cohort: str | None = None) -> list[Document]:
        table = ranking.table
        if ranking.is_standings:
            return Standings(self.board, ranking.season).seen_by(viewer)
        if ranking.car or cohort:
            table = Table(table.order, {user: entry for user, entry in ranking.entries.items()
                                        if not cohort or table.values[user].get("cohort") == cohort})
        return self.board.rows(table, viewer)

    def withheld(self, ranking: Ranking, viewer: str) -> set[str]:
        if ranking.is_standings:
            return self.board.withheld_totals(ranking.season, self.rows(ranking, viewer), viewer)
        return self.board.withheld(ranking.table, ranking.car) - {viewer}

    def notice_departures(self, ranking: Ranking) -> None:
        for user, reader in self.readers[ranking].items():
            if user not in ranking.entries:
                reader.has_left, reader.noted = True, 0
                if user in self.unsent and ranking in self.unsent[user][1]:
                    del self.unsent[user]

    def erase(self, user: str) -> None:
        self.unsent.pop(user, None)
        for readers in self.readers.values():
            readers.pop(user, None)

    # Scores

    def leaders(self, score: Score, now: datetime) -> dict[Ranking, set[str]]:
        """As the score's player sees them."""
        self.tick += 1
        found = {}
        for ranking in self.rankings(now, set(score.levels)):
            self.notice_departures(ranking)
            if self.is_watched(ranking) and not ranking.is_standings:
                found[ranking] = {row["user"] for row in self.rows(ranking, score.user) if row["rank"] == 1}
                for user in found[ranking]:
                    self.readers[ranking][user].led = self.tick
        return found

    def before_score(self, score: Score, now: datetime) -> None:
        self.former = self.leaders(score, now)

    def after_score(self, score: Score, now: datetime) -> None:
        if "runs" in self.board.definition:
            self.entered[score.user] = now
        for ranking, leaders in self.leaders(score, now).items():
            if self.is_exchanging():
                for user in ranking.table.scores:
                    self.readers[ranking][user].led = self.tick
            elif self.has_started and score.user in leaders - (former := self.former.get(ranking, set())):
                displaces = len(former) == 1 and score.user not in self.board.moderation.hidden()
                for user in [score.user, *(former - leaders if displaces else [])]:
                    self.readers[ranking][user].noted = self.tick

    # Reads

    def read(self, ranking: Ranking, user: str, following: set[str], now: datetime) -> tuple[dict[str, Verdict], Verdict, Mark]:
        """Returns the verdicts on the friends who are ahead and on a lost record, and the next mark. The player has an entry."""
        reader, entries, columns = self.readers[ranking][user], ranking.entries, ranking.table.order["columns"]
        cohort, old = self.cohort(ranking, user), reader.mark
        ranks = {row["user"]: row["rank"] for row in self.rows(ranking, user, cohort)}
        ahead = [other for other in ranks if ranks[other] < ranks[user]]
        friends = {other: entries[other].score[0] for other in ahead if other in following}
        withheld = self.withheld(ranking, user)
        friends = {other: old.ahead[other] if old and other in withheld else score for other, score in friends.items()
                   if other not in withheld or (old and other in old.ahead)}
        reported = old.reported if old else 0
        since = old.unchanged_since if old and (old.following, old.ahead.keys()) == (following, friends.keys()) else now
        self.tick += 1
        mark = Mark(now, since, following, friends, columns, not ahead, self.tick if ahead else reported)
        if not ahead:
            reader.led = self.tick
        may_be_presumed = (not old or reader.has_left) and all(entries[other].at >= entries[user].at for other in ahead)
        has_led = reader.noted > reported or bool(old and old.is_first and not reader.has_left)
        record = bool(ahead) and (has_led or (None if reader.led > reported or may_be_presumed else False))
        if cohort or ranking.is_standings:
            # Scores note no leaders here, so only the mark tells.
            record = bool(ahead and old and old.is_first) and (None if reader.has_left else True)

        def verdict(friend: str) -> Verdict:
            if old and reader.has_left:
                return None
            if ranking.is_standings:
                # A total has no time that could tell.
                return bool(old and old.following == following and friend not in old.ahead)
            found = has_passed(friend, entries[friend], entries[user], old, mark)
            may_be_accepted = old and friend in self.entered and self.entered[friend] >= old.unchanged_since
            return None if found is False and may_be_accepted else found

        return {friend: verdict(friend) for friend in friends if friend not in withheld}, record, mark

    def mark_read(self, user: str) -> str | None:
        """Returns the receipt to send, if there is one."""
        for ranking in list(self.readers):
            self.notice_departures(ranking)
        receipt, marks = self.unsent.pop(user, (None, {}))
        if user not in self.board.all_time.entries:
            # Clears have left them only an entry on a tyre, for which no mark is kept.
            marks = {}
        for ranking, mark in marks.items():
            reader = self.readers[ranking][user]
            reader.mark, reader.has_left = mark, False
        # A receipt without marks covers only verdicts.
        self.has_started |= bool(receipt and marks)
        return receipt


def has_passed(friend: str, theirs: Entry, own: Entry, old: Mark | None, new: Mark) -> Verdict:
    """For a friend who is ahead now."""
    if not old:
        return theirs.at > own.at
    if friend not in old.ahead:
        if old.following == new.following:
            return True
        return theirs.at > old.at or (None if theirs.at > old.unchanged_since else False)
    if theirs.at < own.at:
        return False
    # A mark has only the first column, in its order of that time.
    if old.columns != new.columns or (len(own.score) > 1 and own.score[0] == old.ahead[friend]):
        return None
    return badness(own.score[:1], new.columns) < badness([old.ahead[friend]], new.columns)
