"""A leaderboard with runs. Invariant: a run that isn't ranked is in no table and no event, unless it is accepted."""

import math
from collections import Counter
from dataclasses import dataclass
from datetime import datetime, timedelta

from laureld import Document

from twin.board import LATE, Board, in_season
from twin.entries import Entries, Entry, RefusedError, Score, badness, rounded, text, written
from twin.seasons import Season
from twin.tables import Table
from twin.tickets import Ticket
from twin.tournament import Seat

WAITING, FINAL = ("pending", "review"), ("accepted", "rejected", "expired")
VERDICTS = {"accept": "accepted", "reject": "rejected", "review": "review"}
# Of one player's waiting runs: in all, and for the same entries.
LIMITS, HIDDEN_LIMITS = (50, 8), (4, 2)
DECIDED_MAX, RETENTION = 50, timedelta(days=7)


@dataclass(eq=False)
class Run:
    score: Score
    late_windows: set[str]
    ticket: Ticket | None
    is_ranked: bool
    former_values: dict[str, str]
    """The player's dimensions when it arrived."""
    id: str | None = None
    """Without a ticket, it is unknown until a list has shown it."""
    seat: Seat | None = None
    state: str = "unverified"
    reason: str | None = None
    has_own_reason: bool = False
    """The server has worded it."""
    expires_at: datetime | None = None
    decided_at: datetime | None = None

    def holds(self, entry: Entry | None) -> bool:
        return bool(entry and entry.metadata == self.score.body["metadata"])

    def counts_in(self, season: Season) -> bool:
        return season.start <= self.score.at < season.end and season.window not in self.late_windows


class RunBoard(Board):
    def __init__(self, definition: Document, banned: set[str], history: str, seen: Counter[str], *, has_snapshots: bool) -> None:
        super().__init__(definition, banned, history, seen, has_snapshots=has_snapshots)
        self.runs: list[Run] = []
        """In order of arrival."""
        self.tickets: dict[str, Ticket] = {}
        if self.tournament:
            self.tournament.is_awaited = lambda seat: any(run.seat is seat for run in self.listed(*WAITING))

    @property
    def verification(self) -> Document:
        return self.definition["runs"].get("verify") or {}

    def listed(self, *states: str, user: str | None = None) -> list[Run]:
        return [run for run in self.runs if run.state in (states or [run.state]) and user in (None, run.score.user)]

    def values_of(self, score: Score) -> list[float]:
        return list(map(rounded, score.body["scores"], self.definition["columns"]))

    def submitted(self, score: Score) -> Document:
        """The value for a column that counts has no meaning."""
        columns = self.definition["columns"]
        return {} if columns[-1]["operator"] == "count" else written(self.values_of(score), columns)

    def document(self, run: Run) -> Document:
        score, ticket = run.score, run.ticket
        times = {"at": score.at, "started_at": ticket.started_at if ticket else None, "expires_at": run.expires_at,
                 "decided_at": run.decided_at}
        return {"user": score.user, "metadata": score.body["metadata"], "state": run.state, "ranked": run.is_ranked,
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
                                if ("dimension" in reward) == bool(car) and reward.get("value", car) == car]))

    def entries(self, season: Season | None, car: str | None) -> Entries:
        table = season.table if season else self.all_time
        return table.runs[car] if car else table.entries

    def copy(self, season: Season | None, car: str | None) -> Table:
        runs = (season.table if season else self.all_time).runs
        return Table(self.all_time.order, dict(self.entries(season, car)), runs, is_level=bool(car))

    # Arrival

    def submit(self, body: Document, now: datetime, *, by_player: bool = False) -> Document:
        self.check_bounds(body, now, by_player=by_player)
        if ticket := self.tickets.get(body.get("run", "")):
            body = body | {"at": ticket.date(body, self.windows["day"], now).isoformat()}
        elif "run" in body or (by_player and self.definition["runs"]["required"]):
            raise RefusedError("run_invalid" if "run" in body else "run_required")
        if self.verification and (ticket or by_player):
            response = self.receive(*self.admit(body, now, by_player=by_player), ticket, now)
        else:
            response = super().submit(body, now, by_player=by_player)
        if ticket:
            ticket.is_used = True
        return {"pending": None} | response

    def receive(self, score: Score, seasons: dict[Season, bool], ticket: Ticket | None, now: datetime) -> Document:
        timely = [season for season, is_late in seasons.items() if not is_late]
        outcomes = {(season, car): self.enter(self.copy(season, car), score) for season in [None, *timely] for car in {None, score.car}}
        response: Document = {"leaderboard": self.definition["id"], "user": score.user}
        if not (changed := [ranking for ranking, outcome in outcomes.items() if outcome["accepted"]]):
            self.take_seat(score, now)
            self.seen["run changed nothing"] += 1
            whole, level = (outcomes[None, car] | {"windows": [season.query | (LATE if is_late else in_season(outcomes[season, car]))
                                                               for season, is_late in seasons.items()]} for car in (None, score.car))
            return response | whole | ({"levels": [level | {"value": score.car}]} if score.car else {})
        waits = "operator" in score.body or any(self.best_rank(score, *ranking) <= self.depth(*ranking) for ranking in changed)
        run = Run(score, {season.window for season in seasons if seasons[season]}, ticket, is_ranked=not waits,
                  former_values=dict(self.values[score.user]))
        if waits:
            self.make_room(run, now)
        self.runs.append(run)
        run.seat = self.take_seat(score, now)
        if not waits:
            self.seen["run unverified"] += 1
            return self.apply(score, seasons, run.seat, now)
        for season in timely:
            self.open(season, now)
        self.enqueue(run, now)
        return response | self.submitted(score) | {"accepted": False, "pending": True, "rank": outcomes[None, None]["rank"], "windows": []}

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
            seasons = [season for window in self.windows.values() if (season := window.at(at)).start <= at < season.end]
            return body.get("dimensions"), run.late_windows, seasons

        def order(run: Run) -> tuple[list[float], datetime]:
            return badness(self.values_of(run.score), self.definition["columns"]), run.score.at

        own = self.listed(*WAITING, user=new.score.user)
        total, alike = HIDDEN_LIMITS if new.score.user in self.moderation.hidden() else LIMITS
        rivals = sorted((run for run in own if self.keeps_best() and entries(run) == entries(new)), key=order)
        if (len(own) >= total or len(rivals) >= alike) and rivals and (rivals[1:] or order(new) < order(rivals[0])):
            rivals[-1].has_own_reason = True
            self.finish(rivals[-1], "expired", None, now)
        elif len(own) >= total:
            raise RefusedError("plan_limit")

    def enqueue(self, run: Run, now: datetime) -> None:
        run.state = "pending" if self.verification["by"] == "server" else "review"
        run.expires_at = now + timedelta(seconds=self.verification["wait_seconds"])
        self.seen["run moved up" if run.is_ranked else "run waited"] += 1

    # Verdicts

    def decide(self, run: Run, verdict: str, reason: str | None, now: datetime) -> Document:
        state = VERDICTS[verdict]
        if run.state in FINAL:
            if run.state != state:
                raise RefusedError("run_decided")
        elif verdict == "review":
            run.state, run.reason = state, reason or run.reason
        else:
            if verdict == "reject" and run.is_ranked:
                self.withdraw(run, now)
                self.seen["ranked run rejected"] += 1
            elif verdict == "accept" and not run.is_ranked and not self.accept(run, now):
                state, run.has_own_reason = "rejected", True
                self.seen["run ruled out meanwhile"] += 1
            self.finish(run, state, reason, now)
        return self.document(run)

    def accept(self, run: Run, now: datetime) -> bool:
        score = run.score
        seasons = {season: season.is_sealed or name in run.late_windows for name, window in self.windows.items()
                   if (season := window.at(score.at)).start <= score.at < season.end}
        try:
            self.check_terms(score.body, seasons, now)
        except RefusedError:
            return False
        score.values = {name: value for name, value in score.values.items() if not self.is_outdated(run, name)}
        self.apply(score, seasons, run.seat, now)
        return True

    def is_outdated(self, run: Run, dimension: str) -> bool:
        """Whether something newer has set the player's value while the run waited."""
        present = self.values[run.score.user].get(dimension, "")
        last = [each for each in self.listed("accepted", user=run.score.user) if dimension in each.score.body.get("dimensions", {})][-1:]
        older = [run.former_values.get(dimension, ""), *(each.score.body["dimensions"][dimension] for each in last)]
        return present not in older or any(self.runs.index(each) > self.runs.index(run) for each in last)

    def finish(self, run: Run, state: str, reason: str | None, now: datetime) -> None:
        if len(decided := self.listed(*FINAL, user=run.score.user)) >= DECIDED_MAX:
            self.runs.remove(decided[0])
        run.state, run.reason, run.expires_at, run.decided_at = state, reason, None, now
        self.seen[f"run {state}"] += 1

    def withdraw(self, run: Run, now: datetime) -> None:
        for table in self.tables():
            table.excluded.add(run.score)
        self.recompute(run.score, now)

    def remove(self, user: str) -> None:
        super().remove(user)
        self.runs[:] = [run for run in self.runs if run.score.user != user]

    # What the server does by itself

    def check_unverified(self, now: datetime) -> list[Run]:
        """Queues those that have moved up. Deletes those that hold no entry, and returns them."""
        superseded = []
        for run in self.listed("unverified"):
            user = run.score.user
            held = [(season, car) for season in [None, *self.seasons()] for car in {None, run.score.car}
                    if run.holds(self.entries(season, car).get(user))]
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
        if season.is_backfill or not any(run.counts_in(season) for run in self.listed(*WAITING)):
            return False
        self.seen["season waited for a run"] += not season.overtime
        season.overtime = season.overtime or now + timedelta(seconds=self.rules(season)["runs"]["verify"]["wait_seconds"])
        return now < season.overtime

    def lacks_verdict(self, entry: Entry) -> bool:
        return any(run.holds(entry) for run in self.listed("unverified", *WAITING))
