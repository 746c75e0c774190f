"""Deletions and clears by mistake. The model ignores them but for their events: the leaderboard returns as if it had never left."""

import contextlib
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from functools import cached_property
from random import Random

from twin.entries import text
from twin.score_steps import UPDATE
from twin.session import Session


class TrashSteps(Session):
    deleted: str | None = None
    is_cleared = False

    @cached_property
    def accidents(self) -> Random:
        """Separate from `chance`, so that a seed has the same steps with and without them."""
        return Random(f"accidents {self.seed}")

    def delete_by_mistake(self, name: str, probability: float) -> None:
        # A replay reports a failure until its job notices the undeletion.
        if (draw := self.accidents.random()) < probability and name not in self.replays and "undeletions" not in self.without:
            self.deleted, self.is_cleared = name, draw < probability / 2
            if self.is_cleared:
                self.replace_copy(name, "clear")
                self.check(f"GET /v1/leaderboards/{name}/top", lambda: {"entries": []})
                return
            self.check(f"DELETE /v1/leaderboards/{name}", lambda: self.boards[name].journal.add("leaderboard.deleted"))
            self.check(f"GET /v1/leaderboards/{name}/top", lambda: {"code": "unknown_leaderboard"})

    def replace_copy(self, name: str, action: str) -> None:
        self.check(f"POST /v1/leaderboards/{name}/{action}", lambda: {"id": name})
        self.boards[name].journal.add("leaderboard.deleted")
        self.audited[f"leaderboard.{action}"] += 1

    def undelete(self) -> None:
        if name := self.deleted:
            self.check("GET /v1/deleted-leaderboards", lambda: {"leaderboards": [{"id": name}]})
            if self.is_cleared:
                self.replace_copy(name, "undo-clear")
            else:
                self.check(f"POST /v1/leaderboards/{name}/undelete", lambda: {"id": name})
                self.audited["leaderboard.undelete"] += 1
            self.deleted = None

    def send_queue_after_clear(self) -> None:
        """On a leaderboard of its own, because the model ignores the clears of the others."""
        if not (player := self.credential("ivy")):
            return
        queued = {"leaderboard": "launch", "user": "ivy", "score": 1, "at": text(datetime.now(UTC) - timedelta(minutes=5))}
        self.check("POST /v1/leaderboards", dict, {"id": "launch"})
        self.check(UPDATE, lambda: {"accepted": True}, queued, key=player)
        if self.seed % 2:
            self.check("POST /v1/leaderboards/launch/clock", dict, seconds=10)
        self.check("POST /v1/leaderboards/launch/clear", dict)
        self.check(UPDATE, lambda: {"code": "level_cleared"}, queued, key=player)
        self.check(UPDATE, lambda: {"accepted": True}, queued)
        self.check("POST /v1/leaderboards/launch/undo-clear", dict, force="true")
        self.check(UPDATE, lambda: {"accepted": True}, queued | {"score": 2}, key=player)
        self.seen["queue older than a clear"] += 1

    def may_replace(self, name: str, probability: float) -> bool:
        return self.accidents.random() < probability and name not in (self.deleted, *self.replays) and "undeletions" not in self.without

    def replace_from_backup(self, name: str) -> None:
        self.log.append((f"restore-part {name}", None))
        self.server.restore_part(self.project, name)
        self.check(f"POST /v1/leaderboards/{name}/purge", lambda: self.boards[name].journal.add("leaderboard.deleted"))
        self.audited.update(["leaderboard.restore", "leaderboard.purge"])

    @contextlib.contextmanager
    def accident(self, probability: float) -> Iterator[str | None]:
        """Yields the leaderboard that is deleted meanwhile, if any."""
        self.delete_by_mistake(self.name, probability)
        yield self.deleted
        self.undelete()
