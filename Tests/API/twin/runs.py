"""A leaderboard with runs. Invariant: a run that isn't ranked is in no table and no event, unless it is accepted."""

import math
from collections import Counter
from collections.abc import Callable
from datetime import datetime, timedelta

from laureld import Document

from twin.board import LATE, in_season
from twin.entries import Entries, Entry, RefusedError, Score, dimension_of, text, written
from twin.levels import Clear
from twin.run import FINAL, WAITING, Run
from twin.run_tyres import RunTyres
from twin.seasons import Season
from twin.tables import Table
from twin.tickets import Ticket
from twin.tournament import Seat

VERDICTS = {"accept": "accepted", "reject": "rejected", "review": "review"}
# Of one player's waiting runs: in all, and for the same entries.
LIMITS, HIDDEN_LIMITS = (50, 8), (4, 2)
DECIDED_MAX, RETENTION = 50, timedelta(days=7)


def ranks_of(response: Document) -> Document:
    return {"windows": response["windows"], "levels": response.get("levels")}


class RunBoard(RunTyres):
    def __init__(self, definition: Document, banned: set[str], history: str, seen: Counter[str], *, has_snapshots: bool) -> None:
        super().__init__(definition, banned, history, seen, has_snapshots=has_snapshots)
        self.fallbacks: list[Score] = []
        """The scores that were entered behind an unverified entry."""
        if self.tournament:
            self.tournament.is_awaited = lambda seat: any(run.seat is seat and not run.clears for run in self.listed(*WAITING))

    @property
    def verification(self) -> Document:
        return self.definition["runs"].get("verify") or {}

    def received(self) -> list[Score]:
        return [*self.scores, *(run.score for run in self.runs)]

    def submitted(self, score: Score) -> Document:
        """The value for a column that counts has no meaning."""
        columns = self.definition["columns"]
        return {} if columns[-1]["operator"] == "count" else written(self.values_of(score), columns)

    def document(self, run: Run) -> Document:
        score, ticket = run.score, run.ticket
        times = {"at": score.at, "started_at": ticket.started_at if ticket else None, "expires_at": run.expires_at,
                 "decided_at": run.decided_at}
        return {"user": score.user, "metadata": score.body["metadata"], "state": run.state, "ranked": run.is_ranked, **run.outcome,
                "seed": ticket and ticket.response["seed"], **self.submitted(score), **({"id": run.id} if run.id else {}),
                **{name: score.body[name] for name in ("dimensions", "build") if name in score.body},
                **{name: time and text(time) for name, time in times.items()}, **({} if run.has_own_reason else {"reason": run.reason})}

    def keeps_best(self) -> bool:
        return all(column["operator"] == "best" for column in self.definition["columns"])

    def depth(self, season: Season | None, car: str | None) -> float:
        """The last rank that needs a verdict."""
        made = self.rules(season) if season and not season.is_sealed else self.definition
        top = made["runs"]["verify"]["top"]
        if (top == "all" or not self.keeps_best() or made["groups"] or made.get("standings") or self.tournament
                or any(reward.keys() & {"percent", "min_score"} for reward in made["rewards"])):
            return math.inf
        return int(max([top] + [reward["rank"] for reward in (self.rewards(season) if season else [])
                                if reward.get("dimension") == (car and dimension_of(car)) and reward.get("value", car) == car]))

    def entries(self, season: Season | None, car: str | None) -> Entries:
        table = season.table if season else self.all_time
        return table.runs[car] if car else table.entries

    def copy(self, season: Season | None, car: str | None) -> Table:
        runs = (season.table if season else self.all_time).runs
        return Table(self.all_time.order, dict(self.entries(season, car)), runs, is_level=bool(car))

    def played_season(self, at: datetime) -> Season | None:
        """That of the seed."""
        return self.windows["day"].at(at) if self.definition["runs"]["seed"] == "season" else None

    def withholds(self, entry: Entry, now: datetime) -> bool:
        """Its recording and its seed."""
        season = self.played_season(entry.at) if self.definition["runs"].get("recordings") == "after_season" else None
        return bool(season and not season.is_sealed and now < max(season.end + self.windows["day"].grace, season.kept_until or now))

    # Start

    def start(self, user: str, levels: list[str], build: str | None, now: datetime) -> Ticket:
        car = next(iter(levels), None)
        rule, day, tournament = self.definition["runs"], self.windows["day"], self.tournament
        self.check_declared(car)
        if build in self.definition["builds"]["refused"]:
            raise RefusedError("build_refused")
        if (season := self.played_season(now)) and season.is_sealed:
            raise RefusedError("unknown_season")
        if car in self.levels.retired():
            raise RefusedError("level_retired")
        uses_attempt, ends = rule.get("attempt") == "start", [now + timedelta(seconds=rule["ticket_seconds"])]
        ticket = Ticket(user, levels, build, now, ends[0], day.at(now) if uses_attempt else season, uses_attempt)
        if tournament and uses_attempt:
            tournament.admit(user, now, now)
            tournament.play(user, self.values[user].get("country") or None, now).ticket = ticket
            self.seen["attempt used at the start"] += 1
        if tournament and (deadline := tournament.deadline(user, now, needs_attempt=not uses_attempt)):
            ends.append(deadline)
        if not ticket.season:
            ticket.expires_at = min(ends)
            return ticket
        closing, last = day.closing(ticket.season), self.seasons_at(ticket.season.last_instant)
        # A season that has yet to begin can't be kept open.
        ticket.expires_at = min([*ends, closing, *(self.windows[each.window].closing(each) for each in last if now < each.start)])
        for each in last if ticket.season.end <= ticket.expires_at else []:
            if each.start <= now and self.windows[each.window].closing(each) < closing:
                self.open(each, now)
                each.seals_at = each.kept_until = max(closing, each.kept_until or closing)
                self.seen["season kept open for a ticket"] += 1
        return ticket

    def honour_tickets(self, season: Season, former_closing: datetime) -> None:
        """After an early end."""
        ends = [each.expires_at for each in self.tickets.values() if each.season and not each.is_revoked]
        end = min(former_closing, max(ends, default=season.end))
        if season.window == "day" and not self.windows["day"].duration and season.seals_at and season.seals_at < end:
            season.seals_at = season.kept_until = end
            self.seen["early end waited for a ticket"] += 1

    def seasons_at(self, at: datetime) -> list[Season]:
        return [season for window in self.windows.values() if (season := window.at(at)).start <= at < season.end]

    # Arrival

    def apply(self, score: Score, seasons: dict[Season, bool], seat: Seat | None, now: datetime) -> Document:
        response = super().apply(score, seasons, seat, now)
        if any(run.score is not score and run.holds(self.all_time.entries.get(score.user)) for run in self.undecided()):
            self.fallbacks.append(score)
        return response

    def submit(self, body: Document, now: datetime, *, by_player: bool = False) -> Document:
        self.check_bounds(body, now, by_player=by_player)
        if ticket := self.tickets.get(body.get("run", "")):
            body = body | {"at": ticket.date(body, self.windows["day"], now).isoformat()}
            if ticket.started_at < self.levels.cleared_at.get(ticket.car or "", ticket.started_at):
                raise RefusedError("level_cleared")
        elif "run" in body or (by_player and self.definition["runs"]["required"]):
            raise RefusedError("run_invalid" if "run" in body else "run_required")
        if self.verification and (ticket or by_player):
            response = self.receive(*self.admit(body, now, by_player=by_player), ticket, now)
        else:
            response = super().submit(body, now, by_player=by_player)
        if ticket:
            ticket.is_used = True
            self.seen.update({"ticket for a retired level": ticket.car in self.levels.retired(),
                              "ticket for a refused build": ticket.build in self.definition["builds"]["refused"]})
        return {"pending": None} | response

    def receive(self, score: Score, seasons: dict[Season, bool], ticket: Ticket | None, now: datetime) -> Document:
        timely = [season for season, is_late in seasons.items() if not is_late]
        rankings = [None, *score.levels]
        outcomes = {(season, car): self.enter(self.copy(season, car), score) for season in [None, *timely] for car in rankings}
        whole, *levels = (outcomes[None, car] | {"accepted": False, "windows": [
            season.query | (LATE if is_late else in_season(outcomes[season, car]) | {"accepted": False})
            for season, is_late in seasons.items()]} for car in rankings)
        forecast = {"leaderboard": self.definition["id"], "user": score.user} | whole
        if levels:
            forecast["levels"] = [each | {"dimension": dimension_of(level), "value": level} for each, level in zip(levels, score.levels)]
        if not (changed := [ranking for ranking, outcome in outcomes.items() if outcome["accepted"]]):
            self.take_seat(score, now)
            self.last_days[score.user] = now.date()
            self.seen["run changed nothing"] += 1
            return forecast
        waits = "operator" in score.body or any(self.best_rank(score, *ranking) <= self.depth(*ranking) for ranking in changed)
        run = Run(score, {season.window: season for season in seasons if seasons[season]}, ticket, is_ranked=not waits,
                  former_values=dict(self.values[score.user]), outcome=ranks_of(forecast),
                  review_rules=self.moderation.rules if waits else None)
        if waits:
            self.make_room(run, now)
        self.runs.append(run)
        run.seat = self.take_seat(score, now)
        if not waits:
            self.seen["run unverified"] += 1
            run.outcome = ranks_of(response := self.apply(score, seasons, run.seat, now))
            return response
        for season in timely:
            self.open(season, now)
        self.fix_clans(run, now, {}, is_arriving=True)
        self.enqueue(run, now)
        if score.user in self.all_time.entries:
            self.last_days[score.user] = now.date()
        return {name: value for name, value in forecast.items() if name not in ("score", "scores")} | self.submitted(score) | {
            "pending": True}

    def best_rank(self, score: Score, season: Season | None, car: str | None) -> int:
        """Ahead of all equal scores."""
        table = self.copy(season, car)
        table.order = table.order | {"tie": "shared_dense" if table.order["tie"] == "shared_dense" else "shared_with_gap"}
        return int(self.enter(table, score)["rank"])

    def make_room(self, new: Run, now: datetime) -> None:
        def entries(run: Run) -> object:
            """Equal for runs of which only the best will count."""
            body, at = run.score.body, run.score.at
            if run.is_ranked or body.keys() & {"if", "operator"} or ("at" in body and datetime.fromisoformat(body["at"]) != at):
                return run
            return body.get("dimensions"), run.late_windows, self.seasons_at(at)

        own = self.listed(*WAITING, user=new.score.user)
        total, alike = HIDDEN_LIMITS if new.score.user in self.moderation.hidden() else LIMITS
        rivals = sorted((run for run in own if self.keeps_best() and entries(run) == entries(new)), key=self.order)
        if (len(own) >= total or len(rivals) >= alike) and rivals and (rivals[1:] or self.order(new) < self.order(rivals[0])):
            rivals[-1].has_own_reason, rivals[-1].has_recording = True, False
            self.finish(rivals[-1], "expired", None, now)
        elif len(own) >= total:
            raise RefusedError("plan_limit")

    def enqueue(self, run: Run, now: datetime, by: str | None = None) -> None:
        run.state = "pending" if (by or self.verification["by"]) == "server" else "review"
        run.expires_at = now + timedelta(seconds=self.verification["wait_seconds"])
        self.seen["run moved up" if run.is_ranked else "run waited"] += 1

    def restart_waits(self, now: datetime) -> None:
        """After `wait_seconds` was raised. No wait gets shorter."""
        end = now + timedelta(seconds=self.verification["wait_seconds"])
        for run in self.runs:
            self.seen["wait restarted"] += bool(run.expires_at)
            run.expires_at = run.expires_at and max(run.expires_at, end)
        for season in self.seasons():
            season.overtime = season.overtime and max(season.overtime, end)

    # Verdicts

    def decide(self, run: Run, verdict: str, reason: str | None, now: datetime) -> Document:
        state = VERDICTS[verdict]
        if run.state in FINAL:
            if run.state != state:
                raise RefusedError("run_decided")
        elif verdict == "review":
            run.state, run.reason = state, reason or run.reason
        else:
            run.is_decided_by_moderator = run.state == "review"
            keeps_seat = verdict == "accept" and bool(run.clears or self.excludes(run) or run.is_struck)
            if verdict == "reject" and run.is_ranked:
                self.withdraw(run, now)
                self.seen["ranked run rejected"] += 1
            elif verdict == "accept" and not run.is_ranked and run.clears:
                state, run.has_own_reason = "expired", True
                self.seen["run of a cleared level"] += 1
            elif verdict == "accept" and not run.is_ranked and not self.accept(run, now):
                state, run.has_own_reason = "rejected", True
                self.seen["run ruled out meanwhile"] += 1
            self.finish(run, state, reason, now, keeps_seat=keeps_seat and state != "accepted")
            if run.is_ranked and state == "accepted":
                self.trust_on_tyre(run.score, [self.all_time, *(season.table for season in self.seasons() if run.counts_in(season))])
        return self.document(run)

    def accept(self, run: Run, now: datetime) -> bool:
        """As of its arrival, so bounds, builds and levels aren't checked again."""
        score, user = run.score, run.score.user
        named = {season.window: season for season in self.seasons_at(score.at) if not self.has_expired(season)} | run.late_windows
        seasons = {named[name]: named[name].is_sealed or name in run.late_windows for name in self.windows if name in named}
        try:
            if "if" in score.body:
                self.require(score.body["if"], user, seasons)
        except RefusedError:
            return False
        if self.excludes(run) or run.is_struck:
            return False
        self.seen["run accepted on a retired level"] += score.car in self.levels.retired()
        self.fix_clans(run, now, {})
        joined = [season for season, is_late in seasons.items() if not is_late and user not in season.table.entries]
        score.values = {name: value for name, value in score.values.items() if not self.is_outdated(run, name)}
        present = self.moderation.rules
        if run.review_rules is not None:
            self.moderation.rules = ([rule for rule in run.review_rules if rule["rule"] != "pace"]
                                     + [rule for rule in present if rule["rule"] == "pace"])
            self.seen["run screened by former rules"] += run.review_rules != present
        # An event that it has missed may have been moved since, and renamed.
        missed = {each["window"]: each["season"] for each in run.outcome["windows"] if each["window"] in run.late_windows}
        run.outcome = ranks_of(self.apply(score, seasons, run.seat, now))
        for each in (window for ranking in [run.outcome, *(run.outcome["levels"] or [])] for window in ranking["windows"]):
            each["season"] = missed.get(each["window"], each["season"])
        self.moderation.rules = present
        self.apply_clans(run, joined)
        return True

    def finish(self, run: Run, state: str, reason: str | None, now: datetime, *, keeps_seat: bool = False) -> None:
        if len(decided := self.listed(*FINAL, user=run.score.user)) >= DECIDED_MAX:
            ranked = sorted(decided, key=self.order)
            places = [(each.score.levels, [window["season"] for window in each.outcome.get("windows", [])]) for each in ranked]
            beaten = [each for index, each in enumerate(ranked) if places[index] in places[:index]]
            least_worth = (beaten or ranked)[-1] if self.keeps_best() else decided[0]
            self.retire(next((each for each in decided if each.state == "accepted"), least_worth))
        run.state, run.reason, run.expires_at, run.decided_at = state, reason, None, now
        if self.tournament and run.has_recording and not keeps_seat:
            self.tournament.update_seat(run.score.user, run.score.at)
        self.seen[f"run {state}"] += 1

    def reopen(self, selection: Document, now: datetime) -> Document:
        by, runs = selection.get("by", self.verification["by"]), []
        for run in self.runs:
            is_selected = (selection.get("build") in (None, run.score.body.get("build"))
                           and selection.get("from", "0") <= text(run.score.at) < selection.get("until", "9"))
            is_selected &= run.state in ("rejected", "expired")
            refusal = "level_cleared" if run.clears else "score_struck" if self.excludes(run) else None
            if "run" not in selection:
                is_skipped = (run.state == "expired" and run.has_own_reason) or (run.is_decided_by_moderator and by == "server")
                runs += [run] * (is_selected and not (refusal or is_skipped))
                self.seen["reopening skipped a run"] += is_selected and is_skipped
            elif run.id == selection["run"]:
                if run.state == "accepted" or (is_selected and refusal):
                    raise RefusedError("run_decided" if run.state == "accepted" else refusal)
                runs += [run] * is_selected
        for run in runs:
            if run.is_ranked:
                # The former one stays withdrawn.
                run.former_scores.append(run.score)
                run.score = Score(run.score.body, run.score.at)
                self.seen["ranked run reopened"] += 1
            run.is_ranked = run.has_own_reason = run.is_decided_by_moderator = False
            run.reason = run.decided_at = None
            self.enqueue(run, now, by)
        late = sum(any(season.is_sealed and season.seals_at for season in self.seasons_at(run.score.at)) for run in runs)
        self.seen.update({"run reopened": len(runs), "run reopened too late": late})
        return {"reopened": len(runs), "late": late}

    def excludes(self, run: Run) -> bool:
        """Whether a replay would have taken it out."""
        return run.score in self.all_time.excluded

    def withdraw(self, run: Run, now: datetime) -> None:
        own = run.score
        later = [score for score in self.scores[self.scores.index(own):] if (score.user, score.car) == (own.user, own.car)]
        own.is_withdrawn, own.heir = True, next((score for score in later if score.is_level_only and score.at < own.at), None)
        if clear := self.undoable_clear(run):
            # The clear has kept only the entries, so the player's other scores may stay out too.
            clear.is_vague |= any(score.user == run.score.user and not score.is_withdrawn for score in clear.scores[self.all_time])
        for season in [season for season in self.snapshots.taken if run.holds(season.table.entries.get(own.user))]:
            # The fallback may have been accepted after the snapshot was taken.
            taken = season.table.scores[own.user]
            taken += [score for score in self.fallbacks if score.user == own.user and score not in taken and score.at < season.end
                      and score in self.all_time.scores[own.user]]
        self.recompute_without(run, now)

    def withdraw_undecided_ranks(self, user: str, now: datetime) -> None:
        """Before an erasure, which would leave them without a verdict for ever."""
        for run in self.listed(*WAITING, user=user):
            if run.is_ranked and any(season.is_sealed for season in self.seasons_at(run.score.at)):
                self.withdraw(run, now)
                self.seen["undecided rank erased"] += 1

    def remove(self, user: str) -> None:
        super().remove(user)
        self.runs[:] = [run for run in self.runs if run.score.user != user]

    def clear_level(self, car: str, now: datetime) -> None:
        held = [run for run in self.runs for table in self.open_tables() if run.holds(table.runs[car].get(run.score.user))]
        super().clear_level(car, now)
        self.has_cleared = True
        for run in [run for run in self.runs if run.score.car == car]:
            run.clears.append(clear := self.levels.undoable[car])
            run.kept_by = clear if run in held else None

    def undoable_clear(self, run: Run) -> Clear | None:
        clear = self.levels.undoable.get(run.score.car or "")
        return clear if clear and clear is run.kept_by and run.score in clear.scores[self.all_time] else None

    def remove_from_level(self, user: str, car: str, now: datetime) -> None:
        super().remove_from_level(user, car, now)
        self.has_cleared = True
        for run in [run for run in self.listed(user=user) if run.score.car == car]:
            run.clears.append("removal")

    def undo_level_clear(self, car: str, now: datetime) -> None:
        clear = self.levels.undoable.get(car)
        super().undo_level_clear(car, now)
        for run in self.runs:
            run.clears = [each for each in run.clears if each is not clear]

    # What the server does by itself

    def check_unverified(self, now: datetime) -> list[Run]:
        """Queues those that have moved up. Deletes those that hold no entry, and returns them."""
        superseded = []
        for run in [run for run in self.listed("unverified", *WAITING) if run.is_ranked and not run.score.is_struck]:
            user = run.score.user
            held = [(season, car) for season in [None, *self.seasons(), *self.snapshots.taken] for car in [None, *run.score.levels]
                    if run.holds(self.entries(season, car).get(user))]
            # A verdict that is under way can still make it the player's fallback.
            if (run.state in WAITING and (held or user in self.all_time.entries)) or (not held and self.undoable_clear(run)):
                continue
            if not held:
                superseded.append(run)
                self.runs.remove(run)
                self.withdraw(run, now)
                self.seen["run superseded"] += 1
            elif any(row["user"] == user and row["rank"] <= self.depth(season, car) for season, car in held
                     if not (season and season.is_sealed) for row in self.rows(self.copy(season, car))):
                self.enqueue(run, now)
        return superseded

    def expire_runs(self, now: datetime) -> None:
        for run in self.listed("pending") if self.verification.get("by") == "moderator" else []:
            run.state = "review"
        for run in [run for run in self.runs if run.expires_at and run.expires_at <= now]:
            if run.is_ranked:
                run.state, run.expires_at = "review", None
            else:
                self.finish(run, "expired", None, now)

    def postpones(self, season: Season, now: datetime) -> bool:
        runs, banned = [run for run in self.listed(*WAITING) if run.counts_in(season)], self.moderation.disqualified(0)
        if season.is_backfill or all(run.clears or run.score.user in banned for run in runs):
            self.seen["void run held no season"] += bool(runs) and not season.is_backfill
            return False
        self.seen["season waited for a run"] += not season.overtime
        seconds = max(self.rules(season)["runs"]["verify"]["wait_seconds"], self.verification.get("wait_seconds", 0))
        season.overtime = season.overtime or now + timedelta(seconds=seconds)
        return now < season.overtime

    def checked_top(self, season: Season | None, is_won: Callable[[Document], bool]) -> float:
        """The last rank at which an unverified entry is withheld."""
        rewards = self.rewards(season) if season and not season.is_backfill else []
        top = (self.rules(season)["runs"]["verify"] if season else self.verification)["top"]
        return max([math.inf if top == "all" else int(top)] + [int(reward.get("rank", 0)) for reward in rewards if is_won(reward)])

    def withheld(self, table: Table, car: str | None = None, viewer: str | None = None) -> set[str]:
        if not self.has_undecided_entries():
            return set()
        season = next((each for each in [*self.seasons(), *self.snapshots.taken] if each.table is table), None)
        last = self.checked_top(season, lambda reward: reward.get("dimension") == (car and dimension_of(car))
                                and reward.get("value", car) == car and not reward.keys() & {"standings", "ranking"})
        entries = table.runs[car] if car else table.entries
        return {row["user"] for row in self.rows(Table(table.order, entries), viewer)
                if row["rank"] <= last and row["user"] != viewer and self.lacks_verdict(entries[row["user"]])}

    def withheld_totals(self, season: Season | None, rows: list[Document], viewer: str | None = None) -> set[str]:
        if not (users := {run.score.user for run in self.undecided() if not season or season.start <= run.score.at < season.end}):
            return set()
        last = self.checked_top(season, lambda reward: bool(reward.get("standings")))
        return {row["user"] for row in rows if row["rank"] <= last} & users - {viewer}

    def has_undecided_entries(self) -> bool:
        return bool(self.undecided())
