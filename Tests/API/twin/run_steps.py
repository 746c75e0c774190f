"""Steps with tickets and verdicts, and the comparison of the stored runs. The twin is the verifier, and pulls them."""

from collections.abc import Callable
from datetime import datetime, timedelta
from functools import cached_property, partial

from laureld import Document

from twin.closing import pass_time
from twin.comparison import difference
from twin.definitions import LEVELS, changeable_run_rules, has_tyres, some
from twin.entries import Entry, as_dimensions, dimension_of, levels_in, text
from twin.guest_steps import GuestSteps
from twin.rewards import Payout, conclude, payouts
from twin.run import FINAL, WAITING, Run
from twin.runs import RETENTION, VERDICTS, RunBoard
from twin.score_steps import UPDATE
from twin.seasons import MOMENT, Season
from twin.session import MismatchError, outcome
from twin.tickets import Ticket

REPEAT_SECONDS = 30
WAITS = {"wait", "wait_for_evening", "wait_for_morning"}


class RunSteps(GuestSteps):
    in_flight: tuple[str, Document, str | None]
    """The request to send just before a kill, with its body and credential."""

    @property
    def run_board(self) -> RunBoard:
        assert isinstance(self.board, RunBoard)
        return self.board

    @cached_property
    def lingering(self) -> dict[str, datetime]:
        """The times of runs that the model has deleted, and that the server may still have, by their metadata."""
        return {}

    @cached_property
    def confirmed_closings(self) -> set[Season]:
        return set()

    @cached_property
    def overrun_seasons(self) -> set[Season]:
        """Those whose last instant is taken by a run that ended later. The model orders by time alone."""
        return set()

    def score(self, name: str, user: str, *, is_dated: bool = False) -> Document:
        score = super().score(name, user, is_dated=is_dated)
        if "unverified" in self.features:
            score.pop("operator", None)
        return score

    def credential(self, user: str) -> str | None:
        """The model has no pace for scores that aren't entered."""
        return None if self.step == "burst" and "runs" in self.features else super().credential(user)

    def change_run_rules(self) -> None:
        self.board.before_change(self.now)
        former = self.run_board.verification.get("wait_seconds")
        rule = self.board.definition["runs"] = dict(self.board.definition["runs"])
        rule |= {name: value for name, value in changeable_run_rules(self.chance).items() if name in rule}
        rule["required"] |= "attempt" in rule
        if former and rule["verify"]["wait_seconds"] > former:
            self.run_board.restart_waits(self.now)
        self.check("PATCH", lambda: {"runs": rule}, {"runs": dict(rule)})

    # Tickets

    def issue(self, score: Document) -> str | None:
        board, levels = self.run_board, levels_in(score)
        build = score.get("build") if "builds-at-start" in self.features and self.playing.random() < 0.7 else None
        body = {"user": self.user, **({"dimensions": as_dimensions(levels)} if levels else {}), **({"build": build} if build else {})}
        key, started = self.chance.choice([None, self.credential(self.user)]), list[Ticket]()
        seat = board.tournament.seat(self.user, self.now) if board.tournament else None
        if seat and seat.ticket and not seat.ticket.is_used and self.now - seat.ticket.started_at < timedelta(minutes=1):
            # Otherwise the machine's speed would decide whether this is a repeat.
            self.check("POST /clock", dict, seconds=REPEAT_SECONDS)
            seat.ticket = None

        def start() -> Document:
            started.append(board.start(self.user, levels, build, self.now))
            return {"expires_at": text(started[0].expires_at)}

        if "code" in (found := self.check("POST /runs", start, body, key=key)):
            self.seen[f"start refused: {found['code']}"] += 1
            return None
        ticket, season = started[0], board.played_season(self.now)
        for other in board.tickets.values():
            has_same_seed = other.response["seed"] == found["seed"]
            if has_same_seed != bool(season and other.season is season) or other.response["ticket"] == found["ticket"]:
                raise MismatchError(f"the seed or ticket of {found} is wrong, given {other.response}")
        board.tickets[found["ticket"]], ticket.response = ticket, found
        if ticket.has_used_attempt and self.playing.random() < 0.3:
            self.check("POST /runs", lambda: found, body, key=key)
            self.seen["start repeated"] += 1
        self.now += MOMENT
        self.pause()
        return str(found["ticket"])

    def start_run(self) -> None:
        """It ends later or never."""
        self.issue(self.score(self.name, self.user))

    def with_ticket(self, score: Document, ticket: str | None) -> tuple[Document, str | None]:
        """Also returns the credential, which is sometimes the game's key."""
        player = self.credential(self.user) if self.chance.random() < 0.8 and "operator" not in score else None
        return self.attach(score) | {"run": ticket or "made-up"}, player

    def send_run(self, score: Document, player: str | None) -> None:
        expected = outcome(lambda: self.board.submit(score, self.now, by_player=bool(player)) | {"replayed": None})
        self.send(UPDATE, score, expected, set(), player)

    def play_run(self) -> None:
        score = self.score(self.name, self.user)
        self.send_run(*self.with_ticket(score, self.issue(score)))

    def finish_run(self) -> None:
        """With an earlier ticket, which may be used, expired, or for another player, level or leaderboard."""
        source = self.board if self.chance.random() < 0.9 else self.chance.choice(list(self.boards.values()))
        assert isinstance(source, RunBoard)
        tickets = [each for each in source.tickets.values() if each.user in self.users and each.season not in self.overrun_seasons]
        if tickets:
            self.use_ticket(self.chance.choice(tickets[-2:] + [each for each in tickets if not each.is_used][-3:]), mistakes=0.1)

    def use_ticket(self, ticket: Ticket, mistakes: float) -> None:
        self.user = self.user if self.chance.random() < mistakes else ticket.user
        score, car = self.score(self.name, self.user), self.chance.choice(LEVELS) if self.chance.random() < mistakes else ticket.car
        values = score.pop("dimensions", {}) | {"car": self.board.has_cars and car}
        values["tyre"] = has_tyres(self.board.definition) and as_dimensions(ticket.levels).get("tyre")
        if values := {name: value for name, value in values.items() if value}:
            score["dimensions"] = values
        if ticket.build and self.playing.random() >= mistakes:
            score["build"] = ticket.build
        if ticket.season and ticket.season.end <= self.now:
            self.overrun_seasons.add(ticket.season)
        self.send_run(*self.with_ticket(score, ticket.response["ticket"]))

    def reuse_ticket(self) -> None:
        if used := [each for each in self.run_board.tickets.values() if each.is_used and each.user in self.users]:
            self.use_ticket(used[-1], mistakes=0)

    def revoke_tickets(self, name: str) -> None:
        if isinstance(board := self.boards[name], RunBoard):
            for ticket in board.tickets.values():
                ticket.is_revoked = True

    # Verdicts

    def some_verdict(self) -> tuple[Run, Document] | None:
        board = self.run_board
        known = [run for run in board.runs if run.id]
        if not (runs := (self.chance.random() < 0.8 and board.listed(*WAITING)) or known[-8:]):
            return None
        run = self.chance.choice(runs)
        verdict = self.chance.choices(list(VERDICTS), [2 if run.is_ranked else 6, 2, 1])[0]
        return run, {"verdict": verdict, **some(self.chance, 0.5, reason=f"Reason {len(self.log)}")}

    def decided(self, run: Run, body: Document) -> Document:
        if run.is_ranked and body["verdict"] == "reject":
            self.rewritten_until = self.count
        return outcome(lambda: self.run_board.decide(run, body["verdict"], body.get("reason"), self.now))

    def decide_run(self) -> None:
        if chosen := self.some_verdict():
            (run, body), former = chosen, chosen[0].state
            self.check(f"POST /runs/{run.id}/verdict", lambda: self.decided(run, body), body)
            self.log.append((f"{run.id} is {run.state} on {self.name}:", run.score.body))
            self.audited[f"run.{body['verdict']}"] += run.state != former

    def ban_rival(self) -> None:
        """Bans a player who is ahead of an unverified entry, in an open or a closed season."""
        board = self.run_board
        rankings = [(run.score.user, [row["user"] for row in board.rows(season.table)]) for run in board.listed("unverified")
                    for season in board.seasons() if run.holds(season.table.entries.get(run.score.user))]
        if len(hidden := sorted(board.moderation.by_hand & {*self.users})) > 1:
            self.set_ban(self.chance.choice(hidden), self.name, is_banned=False)
        elif leaders := [users[0] for user, users in rankings if user in users[1:3]]:
            self.set_ban(self.chance.choice(leaders), self.name, is_banned=True)

    # Kills

    def prepare_run(self) -> Callable[[], None]:
        """Chooses the request in flight, and returns the step that retries it."""
        if (self.seed // 2 + self.seen["run interrupted"] + self.seen["verdict interrupted"]) % 2 and (chosen := self.some_verdict()):
            self.judged, body = chosen
            self.in_flight = self.target(f"POST /runs/{self.judged.id}/verdict"), body, None
            return self.retry_verdict
        score = self.score(self.name, self.user)
        self.in_flight = UPDATE, *self.with_ticket(score, self.issue(score))
        return self.retry_run

    def send_run_without_waiting(self) -> None:
        request, body, player = self.in_flight
        self.client.send(request, body, key=player, once=f"key-{self.count}" if request == UPDATE else None)
        self.log.append((f"{request} without waiting", body))

    def retry_run(self) -> None:
        request, score, player = self.in_flight
        self.check(request, lambda: self.board.submit(score, self.now, by_player=bool(player)), score, key=player, once=f"key-{self.count}")
        self.seen["run interrupted"] += 1

    def retry_verdict(self) -> None:
        request, body, _ = self.in_flight
        expected, response = self.decided(self.judged, body), self.ask(request, body)
        # If the first attempt has found that the run can't count, the retry contradicts that.
        if not (self.judged.has_own_reason and response.get("code") == "run_decided"):
            self.compare(request, response, expected, body)
        self.seen["verdict interrupted"] += 1

    # Players

    def forget(self, *, by_player: bool = False) -> Document:
        self.erased_runs |= {run.score.body["metadata"]["run"] for run in self.runs_of(self.user)}
        return super().forget(by_player=by_player)

    def runs_of(self, user: str) -> list[Run]:
        return [run for board in self.boards.values() if isinstance(board, RunBoard) for run in board.listed(user=user)]

    def is_in_use(self, login: str) -> bool | None:
        return bool(self.runs_of(self.accounts.player(login))) or super().is_in_use(login)

    def compare_export(self, request: str, export: Document, user: str) -> Document:
        found = super().compare_export(request, export, user)
        if "runs" in self.features and (problem := self.run_difference(found.get("runs", []), self.run_board.listed(user=user))):
            raise MismatchError(f"{request} runs{problem}")
        return found

    # Checks

    def compare(self, request: str, response: Document, expected: Document, body: object = None) -> None:
        """Also learns the ID of a pending run, which must not change afterwards."""
        super().compare(request, response, expected, body)
        if expected.get("pending") and isinstance(body, dict) and isinstance(board := self.boards[body["leaderboard"]], RunBoard):
            for run in board.runs:
                if run.score.body["metadata"] == body["metadata"]:
                    self.compare(request, response, {"run": run.id or response["run"]}, body)
                    run.id = response["run"]

    def run_difference(self, found: list[Document], runs: list[Run]) -> str | None:
        """Also learns the IDs, which must not change afterwards."""
        found = [each for each in found if each["metadata"]["run"] not in self.lingering]
        if problem := difference(found, [self.run_board.document(run) | {"attachment_bytes": self.evidence_size(run)} for run in runs]):
            return problem
        for run, each in zip(runs, found):
            run.id = each["id"]
        return None

    def evidence_size(self, run: Run) -> int | None:
        return self.attachment_sizes.get(run.score.body["metadata"]["run"]) if run.has_recording and run.state != "accepted" else None

    def wait_for_runs(self, state: str | None = None, user: str | None = None, key: str | None = None) -> None:
        runs = self.run_board.listed(*([state] if state else [] if user else WAITING), user=user)

        def problem() -> str | None:
            found = self.run_difference(self.pages("GET /runs", "runs", 5 if user else 100, state=state, user=user, key=key), runs)
            return found and self.target("GET /runs", state=state, user=user) + found

        self.wait_until(problem, "due_work")

    def read_runs(self) -> None:
        player = self.chance.choice([None, self.credential(self.user)])
        self.wait_for_runs(user=self.user, key=player)
        if not (runs := [run for run in self.run_board.runs if run.id]):
            return
        run = self.chance.choice(runs[-6:])
        refusal = {"code": "run_not_found"} if player and run.score.user != self.user else {}
        content = run.score.body["metadata"] if self.evidence_size(run) else {"code": "attachment_not_found"}
        self.check(f"GET /runs/{run.id}", lambda: refusal or self.run_board.document(run), key=player)
        self.seen["evidence read"] += "code" not in self.check(f"GET /runs/{run.id}/attachment", lambda: refusal or content, key=player)

    def check_attachments(self, request: str, entries: list[Document]) -> None:
        """An entry with a recording has what a game needs to replay it."""
        if "runs" not in self.features:
            super().check_attachments(request, entries)
            return
        board, bodies = self.run_board, {score.body["metadata"]["run"]: score.body for score in self.board.scores}
        season = next((each for each in board.seasons() if request == self.target("GET /top", metadata="true", **each.query)), None)
        table = season.table if season else board.all_time
        super().check_attachments(request, [row for row in entries if not self.has_expired(row, table.entries[row["user"]], season)])
        for row in [row for row in entries if not self.has_borrowed(row)]:
            body = bodies[row["metadata"]["run"]] if "attachment_bytes" in row else {}
            ticket, entry = board.tickets.get(body.get("run", "")), table.entries[row["user"]]
            seed = ticket.response["seed"] if ticket and not board.withholds(entry, self.now) else None
            self.compare(request, row, {"user": row["user"], "seed": seed, "build": body.get("build")})
            self.seen["seed of an entry"] += bool(seed)

    def has_expired(self, row: Document, entry: Entry, season: Season | None) -> bool:
        """The entry's attachment. The server looks for old ones at least once in their lifetime."""
        lifetime = timedelta(self.board.definition.get("expire", {}).get("attachment_days", 10_000))
        if "attachment_bytes" not in row:
            self.seen["attachment expired"] += (is_old := entry.at + lifetime <= self.now + timedelta(minutes=30))
            return is_old
        verdicts = [run.decided_at for run in self.run_board.runs if run.decided_at and run.holds(entry)]
        since = max([entry.at, *verdicts, season.end if season and season.is_sealed else entry.at])
        if since + 3 * lifetime < self.now and self.step in WAITS:
            raise MismatchError(f"the attachment of {row} hasn't expired in {season and season.query}")
        return False

    def check_settings(self) -> None:
        super().check_settings()
        if "runs" in self.features:
            self.check("GET", lambda: {"runs": self.board.definition["runs"]})
            for state in ("unverified", *WAITING, *FINAL):
                self.wait_for_runs(state)

    def check_settled(self) -> None:
        self.check_runs()
        super().check_settled()

    def check_runs(self) -> None:
        """The server queues runs and closes their seasons a moment after the step, and the next step must not come first."""
        if "runs" in self.features and (board := self.run_board).verification:
            self.delete_old_runs()
            pass_time(board, self.now)
            if closed := {season for season in board.seasons() if season.is_sealed} - self.confirmed_closings:
                self.wait_for_closings(closed)
                self.confirmed_closings.update(closed)
                board.is_announcing = True
            if "unverified" in self.features:
                self.queue_winners()
                self.queue_withheld()
                self.wait_for_runs("unverified")
            self.wait_for_runs()
            self.release_levels()

    def wait_for_closings(self, closed: set[Season]) -> None:
        self.wait_until(lambda: next((f"{season.query} is still open" for each in self.pages("GET /seasons", "seasons")
                                      for season in closed if not difference(each, season.query | {"final": False})), None), "due_work")

    def release_levels(self) -> None:
        for payout in [each for season in self.board.seasons() if season.unannounced for each in payouts(self.board, season, self.now)]:
            if payout.query in payout.season.unannounced and not payout.withheld:
                payout.season.unannounced.remove(payout.query)
                payout.announce_winners()
                conclude(self.board, payout.season, self.now)
                self.seen["level waited for a run"] += 1
                self.wait_until(partial(self.missing_event, payout), "due_work", "feed")

    def missing_event(self, payout: Payout) -> str | None:
        if self.history == "none" or not payout.player_count():
            return None
        fields = {"type": "level.settled", "data": payout.season.query | {"value": payout.query["dimension"].removeprefix("car:")}}
        events = self.pages("GET /v1/events", "events", leaderboard=self.name)
        return f"missing event {fields}" if all(difference(each, fields) for each in events) else None

    def delete_old_runs(self) -> None:
        board = self.run_board
        for run in board.check_unverified(self.now):
            # The server keeps it while such a season is on disk, or the other side of a re-ranking has its entry.
            # A rejection prevents that an entry falls back to it.
            if (self.name in self.replays
                    or any(season.is_sealed and season.start <= run.score.at < season.end for season in board.seasons())
                    or any(run.score.at < season.end for season in board.snapshots.taken)):
                self.lingering[run.score.body["metadata"]["run"]] = run.score.at
                if run.id:
                    self.ask(f"POST /runs/{run.id}/verdict", {"verdict": "reject"})
        for run in board.listed(*FINAL):
            # The server's clock keeps running, so the last hour is uncertain.
            if run.decided_at and (rest := run.decided_at + RETENTION - self.now) < timedelta(minutes=30):
                board.retire(run)
                if rest > timedelta(minutes=-30) or any(each.score.at == run.score.at for each in board.listed(*WAITING)):
                    self.lingering[run.score.body["metadata"]["run"]] = run.score.at

    def queue_withheld(self) -> None:
        """Reading a closed ranking queues the unverified runs at its top."""
        board = self.run_board
        closed = [(season, season.query) for season in board.seasons() if season.is_sealed]
        closed += [(season, {"at": text(season.end + MOMENT)}) for season in board.snapshots.taken]
        for run in board.listed("unverified"):
            for season, query, car in [(*each, car) for each in closed for car in [None, *run.score.levels]]:
                if run.holds(board.entries(season, car).get(run.score.user)) and run.score.user in board.withheld(season.table, car):
                    self.check("GET /top", dict, dimension=car and f"{dimension_of(car)}:{car}", **query)
                    board.enqueue(run, self.now)
                    self.seen["entry withheld in a closed season"] += 1
                    break

    def queue_winners(self) -> None:
        """Reading a closed season's result queues the unverified runs that would win a prize."""
        board = self.run_board
        for season in filter(board.has_result, board.seasons()):
            if any(run.counts_in(season) for run in board.listed("unverified")):
                for payout in payouts(board, season, self.now):
                    for run in [run for run in board.listed("unverified") if run.holds(payout.withheld.get(run.score.user))]:
                        self.check("GET /result", dict, **payout.query)
                        board.enqueue(run, self.now)
                        self.seen["prize withheld"] += 1
