"""Steps in which a run outlasts something: its day, its build, or its first verdict. And the inbox's news of verdicts."""

from datetime import timedelta

from laureld import Document

from twin.contest_steps import ContestSteps
from twin.definitions import BUILDS, some
from twin.entries import text
from twin.inbox_steps import InboxSteps
from twin.run import FINAL
from twin.run_steps import RunSteps
from twin.session import MismatchError
from twin.tickets import Ticket

HOUR = timedelta(hours=1)


class TicketSteps(InboxSteps, RunSteps, ContestSteps):
    kept: Ticket | None = None
    """For `finish_kept_run`."""

    def keep_ticket(self, score: Document) -> None:
        self.kept = self.board.tickets.get(self.issue(score) or "")

    def finish_kept_run(self) -> None:
        if self.kept and self.kept.season not in self.overrun_seasons:
            self.use_ticket(self.kept, mistakes=0.1)

    def refuse_build(self) -> None:
        """While a run of that build is being played."""
        self.keep_ticket(self.score(self.name, self.user) | {"build": (build := self.playing.choice(BUILDS))})
        if self.name not in self.replays or "builds" not in self.replays[self.name].body:
            patch = {"builds": self.board.definition["builds"] | {"refused": [build]}}
            self.board.before_change(self.now)
            self.check("PATCH", lambda: self.board.definition.update(patch), patch)

    # The end of a day

    def hours_left(self) -> int:
        return (self.board.windows["day"].at(self.now).end - self.now) // HOUR

    def wait_for_evening(self) -> None:
        if hours := self.hours_left():
            self.move_clocks(hours)

    def start_overnight(self) -> None:
        self.keep_ticket(self.score(self.name, self.user))

    def wait_for_morning(self) -> None:
        self.move_clocks(self.playing.choice([1, 1, 2, 4]))

    def read_recording(self) -> None:
        season = self.playing.choice([None, *self.board.seasons()[-3:]])
        table, query = (season.table, season.query) if season else (self.board.all_time, {})
        rows = self.check("GET /top", dict, metadata="true", **query)["entries"]
        if users := [row["user"] for row in rows if "attachment_bytes" in row and not self.has_borrowed(row)]:
            user, key = self.playing.choice(users), self.playing.choice([None, *[self.credential(self.user)] * 3])
            viewer = self.user if key else None
            expected = self.board.recording(table.entries[user], self.now, by_other=viewer not in (None, user))
            if not self.conceals(user, viewer):
                self.check(f"GET /entries/{user}/attachment", lambda: expected, key=key, **query)

    # The inbox

    def check_verdicts(self, request: str, found: list[Document], user: str) -> None:
        if "runs" not in self.features:
            super().check_verdicts(request, found, user)
            return
        # One that has only made room for a better run is no news, unless it was reopened.
        runs = [run for run in self.run_board.listed(*FINAL, user=user)
                if run.has_recording or not (run.state == "expired" and run.has_own_reason)]
        for run in runs:
            run.shown_verdict = run.decided_at
        if problem := self.run_difference(found, unread := [run for run in runs if run.read_verdict != run.decided_at]):
            raise MismatchError(f"{request} runs{problem}")
        self.seen.update({"verdict in the inbox": len(unread), "verdict already read": len(runs) - len(unread)})

    def send_receipt(self, user: str, viewer: str | None) -> bool:
        if (is_sent := super().send_receipt(user, viewer)) and "runs" in self.features:
            for run in self.run_board.listed(user=user):
                run.read_verdict = run.shown_verdict
        return is_sent

    # Reopening

    def reopen(self, selection: Document, action: str) -> None:
        selection |= some(self.playing, 0.4, by=self.playing.choice(["server", "moderator"]))
        response = self.check("POST /runs/reopen", lambda: self.run_board.reopen(selection, self.now), selection)
        self.audited[action] += bool(response.get("reopened"))

    def reopen_run(self) -> None:
        """Mostly one that can be."""
        board = self.run_board
        runs = (self.playing.random() < 0.8 and board.listed("rejected", "expired")) or board.runs
        if known := [run for run in runs if run.id]:
            self.reopen({"run": self.playing.choice(known[-6:]).id} | some(self.playing, 0.1, build=BUILDS[0]), "run.reopen")

    def reopen_runs(self) -> None:
        """No score has a time near 25 minutes after the hour. The period omits the runs that the server may or may not have."""
        if not self.run_board.verification:
            return
        chance, now = self.playing, self.now.replace(minute=25)
        start, end = now - HOUR * chance.choice([4, 30, 60]), now - HOUR * chance.choice([0, 1, 3])
        selection = some(chance, 0.3, build=chance.choice(BUILDS), until=text(end), **{"from": text(start)})
        if self.lingering:
            selection["from"] = max(selection.get("from", ""), text((max(self.lingering.values()) + HOUR).replace(minute=25)))
        if selection.get("from", "") < selection.get("until", "9"):
            self.reopen(selection, "runs.reopen")
