"""Attachments follow metadata, so each holds its score's metadata and has a size that identifies the score."""

import base64
import json

from laureld import Document

from twin.entries import Entry, Score, level_name, row_of
from twin.session import Session


class Attachments(Session):
    attachment_sizes: dict[str, int]
    """By the run in a score's metadata."""
    rewritten_until = 0
    """A strike or a replay may have removed the attachments of scores up to this number."""

    def attach(self, score: Document) -> Document:
        if self.count % 3 == 0:
            return score
        content = json.dumps(score["metadata"], separators=(",", ":")).ljust(32 + self.count).encode()
        self.attachment_sizes[score["metadata"]["run"]] = len(content)
        return score | {"attachment": base64.b64encode(content).decode()}

    def check_inherited_attachment(self, struck: Score, former: Entry | None) -> None:
        """An all-time entry that falls back to a run with another car gets that run's attachment."""
        user, table = struck.user, self.board.all_time
        if not (entry := table.entries.get(user)) or not former or (entry.score, entry.at) == (former.score, former.at):
            return
        for car in [car for car, runs in table.runs.items() if car not in struck.levels and runs.get(user) == entry]:
            run, whole = (row_of(user, self.ask("GET /top", user=user, dimension=name)["entries"]) or {}
                          for name in (level_name(car), None))
            if "attachment_bytes" in run:
                self.compare(self.target("GET /top"), whole, {"user": user, "attachment_bytes": run["attachment_bytes"]})
                self.seen["attachment inherited"] += 1

    def has_borrowed(self, row: Document) -> bool:
        """A rewritten entry gets the attachment of an entry with the same score and time."""
        alike = [score.body["metadata"]["run"] for score in self.board.scores if row["metadata"] in score.look_alikes]
        return bool(self.rewritten_until) and row.get("attachment_bytes", 0) in map(self.attachment_sizes.get, alike)

    def check_attachments(self, request: str, entries: list[Document]) -> None:
        """`request` is the read of the top list that returned the entries."""
        for entry in entries:
            run = entry["metadata"]["run"]
            if self.has_borrowed(entry):
                continue
            is_derived = any(score.is_level_only and score.user == entry["user"] and score.body["metadata"]["run"] != run
                             for score in self.board.scores)
            if "attachment_bytes" in entry or (int(run.partition(".")[2]) > self.rewritten_until and not is_derived):
                self.compare(request, entry, {"user": entry["user"], "attachment_bytes": self.attachment_sizes.get(run)})
            if "attachment_bytes" in entry and entry["user"] == self.user and self.count % 8 == 0:
                path, _, query = request.partition("/top?metadata=true")
                download = f"{path}/entries/{self.user}/attachment{query.replace('&', '?', 1)}"
                self.compare(download, self.client.ask(download), entry["metadata"])
                self.seen["attachment read"] += 1
