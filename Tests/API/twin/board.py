"""What changes a leaderboard: scores, and their removal."""

from datetime import datetime

from laureld import Document

from twin.board_state import BoardState
from twin.entries import Entry, RefusedError, Score, dimension_of, rounded, row_of, written
from twin.levels import Clear
from twin.seasons import OFFLINE_AGE, Season
from twin.tables import Table
from twin.tournament import Seat
from twin.tyres import return_copies, take_copies

SMALL_OPEN_SEASONS, SMALL_RUN_VALUES = 10, 12
LATE: Document = {"accepted": False, "late": True, "rank": None}


def in_season(outcome: Document) -> Document:
    return {name: value for name, value in outcome.items() if "previous_score" not in name}


class Board(BoardState):
    # Scores

    def received(self) -> list[Score]:
        """Including those that may count later."""
        return self.scores

    def used_cars(self) -> set[str]:
        """The others have been freed. A struck score keeps its car, because it may be restored."""
        return {score.car for score in self.scores if score.car and not score.is_removed}

    def exceeds_limits(self, bodies: list[Document], seasons: list[Season], now: datetime) -> bool:
        """For scores that arrive together, and the seasons that they enter. Only backfills are refused for the number of seasons."""
        if not self.has_small_limits:
            return False
        counts = {name: window.open_count() for name, window in self.windows.items()}
        for season in dict.fromkeys(season for season in seasons if not season.seals_at):
            counts[season.window] += 1
            if counts[season.window] > SMALL_OPEN_SEASONS and self.windows[season.window].is_over(season, now):
                return True
        return len((self.used_cars() | {body.get("dimensions", {}).get("car") for body in bodies}) - {None}) > SMALL_RUN_VALUES

    def check_declared(self, car: str | None) -> None:
        """For a player's score, and for anybody's ticket."""
        if car and self.definition.get("only_declared_levels"):
            self.seen["declared level played" if car in self.levels.settings else "undeclared level refused"] += 1
            if car not in self.levels.settings:
                raise RefusedError("invalid_value")

    def check_bounds(self, body: Document, now: datetime, *, by_player: bool = False) -> None:
        """And whatever else a level requires. A ticket vouches that its level could be played, and has its own time."""
        column = self.definition["columns"][0]
        if (value := rounded(body["scores"][0], column)) > column.get("max", 1000):
            raise RefusedError("score_out_of_bounds")
        if car := body.get("dimensions", {}).get("car"):
            if by_player and "run" not in body:
                self.check_declared(car)
            at = datetime.fromisoformat(body["at"]) if "at" in body else now
            ended = [season for season in self.waiting_seasons(now) if season.start <= at < season.end]
            still_counts = "run" in body or any(car not in self.terms(season)[1] for season in ended)
            self.levels.admit(car, value, None if body.get("despite_clear") or "run" in body else at, still_counts=still_counts)
            self.seen["score despite a clear"] += at < self.levels.cleared_at.get(car, at)

    def check_terms(self, body: Document, seasons: dict[Season, bool], now: datetime, *, by_player: bool = False) -> None:
        self.check_bounds(body, now, by_player=by_player)
        builds, ticket = self.definition["builds"], self.tickets.get(body.get("run", ""))
        if not (ticket and ticket.build) and (body.get("build") in builds["refused"] or (builds["required"] and "build" not in body)):
            raise RefusedError("build_refused")
        if "if" in body:
            self.require(body["if"], body["user"], seasons)

    def admit(self, body: Document, now: datetime, *, by_player: bool = False) -> tuple[Score, dict[Season, bool]]:
        """Changes nothing. Returns the score and, for each of its seasons, whether it is late."""
        at = datetime.fromisoformat(body["at"]) if "at" in body else now
        granted = max(at, now - OFFLINE_AGE) if by_player else at
        if ticket := self.tickets.get(body.get("run", "")):
            granted = ticket.limit(granted)
        seasons = {season: season.is_sealed or (by_player and not (season.start <= at <= granted < season.end
                                                                   and window.takes_players(season, now)))
                   for window in self.windows.values() for season in [window.at(at)]
                   if season.start <= at < season.end or season.start <= granted < season.end}
        self.seen.update({"offline too long": granted > at, "late for a player": by_player and any(seasons.values())})
        self.check_terms(body, seasons, now, by_player=by_player)
        if self.exceeds_limits([body], [], now):
            raise RefusedError("limit_reached")
        if self.tournament:
            self.tournament.admit(body["user"], at, now, ticket)
        if self.exceeds_limits([], [season for season, is_late in seasons.items() if not is_late], now):
            raise RefusedError("limit_reached")
        score = Score(body, granted)
        score.is_level_only = bool(score.car) and body.get("operator") == "set"
        return score, seasons

    def submit(self, body: Document, now: datetime, *, by_player: bool = False) -> Document:
        score, seasons = self.admit(body, now, by_player=by_player)
        return self.apply(score, seasons, self.take_seat(score, now), now)

    def take_seat(self, score: Score, now: datetime) -> Seat | None:
        match = score.values.get("country", self.values[score.user].get("country"))
        ticket = self.tickets.get(score.body.get("run", ""))
        return self.tournament.play(score.user, match or None, now, ticket) if self.tournament else None

    def open(self, season: Season, now: datetime) -> None:
        if not season.seals_at:
            self.windows[season.window].open(season, now)
            self.journal.add("season.opened", **season.query, backfill=season.is_backfill or None)

    def apply(self, score: Score, seasons: dict[Season, bool], seat: Seat | None, now: datetime) -> Document:
        body, user, column = score.body, score.user, self.definition["columns"][0]
        self.before_score(score, now)
        for other in self.scores if body.get("operator") == "set" else []:
            if (other.user, other.car, other.body["scores"]) == (user, score.car, body["scores"]) and score.at < other.at:
                other.look_alikes.append(body["metadata"])
        self.scores.append(score)
        self.last_days[user] = now.date()
        self.played_levels.update(score.levels)
        self.stored_levels.update(score.levels)
        self.snapshots.note_score(now)
        self.seen["set on one of several levels"] += score.is_level_only and bool(self.all_time.levels_of(user).keys() - {score.car})

        tables = [self.all_time] + [season.table for season, is_late in seasons.items() if not is_late]
        rankings = [table.entries for table in tables] + [table.runs[level] for level in score.levels for table in tables]
        before = [entries[user].score[0] if user in entries else None for entries in rankings]
        answer = {"leaderboard": body["leaderboard"], "user": user, **self.enter(self.all_time, score), "windows": []}
        for season, is_late in seasons.items():
            window = self.windows[season.window]
            outcome = LATE
            if not is_late:
                self.open(season, now)
                outcome = in_season(self.enter(season.table, score))
                if seat and seat.cohort and seat.season is season:
                    season.table.values[user]["cohort"] = str(seat.cohort)
            self.seen.update({"late": season.is_sealed, "within grace": season.end <= now < season.end + window.grace})
            answer["windows"].append({**season.query, **outcome})
        if score.car:
            answer["levels"] = [self.enter_level(level, score, seasons) for level in score.levels]
            self.seen["score on two levels"] += bool(score.tyre)
        if is_accepted := any(outcome["accepted"] for outcome in [answer, *answer["windows"]]):
            self.set_values(user, score.values, now)
        entry = self.all_time.entries[user]
        self.journal.add("score.changed" if is_accepted else "score.kept", score, user=user, metadata=body["metadata"],
                         level_only=score.is_level_only or None, **written(entry.score, self.definition["columns"]))
        score.checked = (rounded(body["scores"][0], column), entry.score[0])
        self.journal.add_levels(answer, body)
        own = range(len(tables), len(rankings), len(tables)) or [0]
        on_levels = [(before[index], self.reviewed_value(score, rankings[index][user])) for index in own]
        self.moderation.judge(score, self.reviewed_value(score), on_levels, before, column)
        self.after_score(score, now)
        return answer

    def reviewed_value(self, score: Score, entry: Entry | None = None) -> float:
        """An increment is judged by its result, which is `entry` on a level."""
        submitted, result = score.checked[0], entry.score[0] if entry else score.checked[1]
        return result if score.body.get("operator") == "sum" != self.definition["columns"][0]["operator"] else submitted

    def require(self, condition: Document, user: str, seasons: dict[Season, bool]) -> None:
        season = next((season for season in seasons if season.window == condition.get("window")), None)
        if season and seasons[season]:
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

    def enter(self, table: Table, score: Score) -> Document:
        user, columns = score.user, table.order["columns"]
        table.scores.setdefault(user, []).append(score)
        old = table.entries.get(user)
        before = after = row_of(user, self.rows(table, user)) if old else None
        if new := table.after(old, table.levels_of(user), score):
            table.entries[user] = new
            after = row_of(user, self.rows(table, user))
        if not old:
            table.founders.add(score)
            table.struck_out.discard(user)
            table.values[user] = self.values[user] | score.values
        return {"accepted": bool(new), **written(table.entries[user].score, columns), "rank": after and after["rank"],
                **written(old.score if old else None, columns, "previous_"), "previous_rank": before and before["rank"]}

    def enter_level(self, car: str, score: Score, seasons: dict[Season, bool]) -> Document:
        def enter(table: Table) -> Document:
            return self.enter(Table(table.order, table.runs[car], is_level=True), score)

        windows = [season.query | (LATE if is_late else in_season(enter(season.table))) for season, is_late in seasons.items()]
        return {"dimension": dimension_of(car), "value": car, **enter(self.all_time), "windows": windows}

    def set_values(self, user: str, values: dict[str, str], now: datetime) -> None:
        """An empty value is none."""
        for name, value in values.items():
            if self.values[user].get(name, "") != value:
                self.values[user][name] = value
                self.move(user, name, [table for table in self.tables() if user in table.values and user not in table.struck_out], now)

    def move(self, user: str, name: str, tables: list[Table], now: datetime) -> None:
        """Gives the entries the player's value of a dimension, unless their season keeps its own."""
        groups = {rule["dimension"]: rule["switching"] for rule in self.definition["groups"]}
        locked = {season.table for season in self.seasons()
                  if season.is_sealed or (name in groups and not season.is_backfill and season.end <= now)}
        for table in set(tables) - locked:
            for values in [side[user] for side in (table.values, table.former_values) if user in side]:
                stays = table is not self.all_time and groups.get(name) == "next_season" and values.get(name)
                values[name] = stays or self.values[user][name]
                self.seen["stayed in group" if stays else "switched group"] += 1

    # Removals

    def remove(self, user: str) -> None:
        self.values.pop(user, None)
        self.levels.forget(user)
        for score in self.scores:
            score.is_removed |= score.user == user
        for table in self.tables() + [season.table for season in self.snapshots.taken]:
            table.remove(user)

    def clear_level(self, car: str, now: datetime) -> None:
        on_tyres = take_copies(self.open_tables(), car, self.all_time.scores)
        self.seen["clear reached a tyre"] += bool(on_tyres)
        scores = {table: table.take_out(car, table.scores) for table in self.open_tables()}
        self.levels.undoable[car], self.levels.cleared_at[car] = Clear(self.levels.cleared_at.get(car), scores, on_tyres), now
        if car in self.stored_levels:
            self.snapshots.note_score(now)

    def remove_from_level(self, user: str, car: str, now: datetime) -> None:
        self.levels.forget(user, car)
        self.snapshots.note_score(now)
        take_copies(self.open_tables(), car, [user])
        for table in self.open_tables():
            table.take_out(car, [user])

    def undo_level_clear(self, car: str, now: datetime) -> None:
        if not (clear := self.levels.undoable.get(car)):
            raise RefusedError("unknown_level")
        if self.all_time.runs[car]:
            raise RefusedError("version_conflict")
        del self.levels.undoable[car], self.levels.cleared_at[car]
        self.levels.cleared_at |= {car: clear.previous} if clear.previous else {}
        self.snapshots.note_score(now)
        tables = set(self.open_tables()) - {season.table for season in self.waiting_seasons(now) if self.has_prizes(season)}
        return_copies(clear.on_tyres, tables)
        for table in tables:
            for score in clear.scores.get(table, []):
                table.scores[score.user] = sorted([*table.scores[score.user], score], key=self.scores.index)
                table.recompute_cars(score.user)
        self.bring_back(now)

    def purge_level(self, car: str, now: datetime) -> None:
        self.before_change(now)
        self.clear_level(car, now)
        del self.levels.undoable[car]
        self.levels.settings.pop(car, None)
        self.stored_levels.discard(car)
        for season in [season for season in self.seasons() if season.is_sealed] + self.snapshots.taken:
            self.seen["purge in a closed season"] += bool(season.table.runs[car])
            season.table.purge(car)
            season.purged.add(car)

    def strike(self, score: Score, now: datetime) -> None:
        """Or restores it, if it is struck."""
        score.is_struck = not score.is_struck
        if (clear := self.levels.undoable.get(score.car or "")) and score in clear.scores[self.all_time]:
            clear.is_vague = True
        if score.is_struck:
            remaining = [other for other in self.scores if other.user == score.user and not (other.is_struck or other.is_removed)]
            self.moderation.strike(score, self.reviewed_value(score), [(self.reviewed_value(other), other.levels) for other in remaining],
                                   self.definition["columns"][0])
        if score.user not in self.all_time.entries:
            self.last_days[score.user] = now.date()
        self.recompute(score, now)
        self.journal.add("score.struck" if score.is_struck else "score.restored", user=score.user)

    def recompute(self, score: Score, now: datetime) -> None:
        """After the score has stopped counting, or counts again."""
        for table in self.tables():
            runs = table.runs[score.car] if score.car else {}
            old, old_run = table.entries.get(score.user), runs.get(score.user)
            table.recompute(score.user)
            if (run := runs.get(score.user)) and run.score != (old_run and old_run.score):
                table.pass_erased(score.user, score.car)
            if (new := table.entries.get(score.user)) and new.score != (old and old.score):
                table.pass_erased(score.user)
            elif old and not new:
                table.struck_out.add(score.user)
        for season in self.snapshots.taken:
            self.seen["strike in a snapshot"] += score in season.table.scores.get(score.user, [])
            season.table.recompute(score.user)
        self.bring_back(now)

    def bring_back(self, now: datetime) -> None:
        for table in self.tables():
            for user in table.struck_out & table.entries.keys():
                table.struck_out.remove(user)
                for name in self.values[user]:
                    self.move(user, name, [table], now)

    def leave_places(self, user: str) -> str | None:
        """Begins an erasure, which moves no place and ends no hold. Returns the stand-in that takes over the rows and open reviews."""
        moderation, sealed = self.moderation, [season for season in self.seasons() if season.is_sealed]
        count = max((season.review_count for season in sealed + self.snapshots.taken
                     if self.keeps_places(season)), default=0)
        reviews, is_banned = [review for review in moderation.undecided(count) if review.user == user], user in moderation.disqualified(0)
        if is_banned and not reviews:
            return None
        self.stand_ins.append(stand_in := f"{user}({self.definition['id']}{len(self.stand_ins)})")
        for review in reviews:
            review.user = stand_in
        for adjustment in self.listed_adjustments(user):
            adjustment.user = stand_in
            self.seen["adjustment kept with a place"] += sum(user in each.table.entries and adjustment.counts_in(each) for each in sealed)
        if is_banned:
            moderation.by_hand.add(stand_in)
        for season in sealed:
            if user in season.table.entries:
                runs = season.table.counted(user) if self.keeps_level_places() else []
                season.table.keep_place(stand_in, season.table.entries[user], season.table.values[user], runs)
                self.seen["place kept on a level"] += bool(runs)
                self.seen.update({"place kept": 1, "hold outlasted an erasure": season.hold == "reviews" and bool(reviews)})
        return stand_in

    def erase(self, user: str, now: datetime, *, keeps_seat: bool) -> None:
        for season in self.seasons():
            for claims in season.all_claims:
                claims.pop(user, None)
        self.remove(user)
        self.scores = [score for score in self.scores if score.user != user]
        self.moderation.reviews = [review for review in self.moderation.reviews if review.user != user]
        self.adjustments = [each for each in self.adjustments if each.user != user]
        self.journal.erase(user)
        if self.tournament and not (keeps_seat and self.tournament.seat(user, now)):
            self.tournament.forget(user)
