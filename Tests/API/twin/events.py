"""The events that a leaderboard owes, and their comparison with the history."""

from collections import defaultdict
from dataclasses import dataclass

from laureld import Document

from twin.comparison import by_section, difference
from twin.entries import Score

MODELLED = {"score.changed", "score.kept", "score.struck", "score.restored", "entry.removed", "entry.expired", "entry.hidden",
            "entry.shown", "season.opened", "season.closed", "season.settled", "season.removed", "reward.claimed", "reward.upgraded",
            "leaderboard.deleted", "level.score_changed", "level.settled", "level.reward_claimed", "level.reward_upgraded",
            "standings.settled", "standings.reward_claimed", "standings.reward_upgraded", "result.settled"}


@dataclass
class Event:
    type: str
    data: Document
    is_required: bool
    score: Score | None = None
    id: str | None = None


def subject(kind: str, data: Document) -> str:
    fields = ["user", "window", "season", "value", *["ranking"] * kind.startswith("reward.")]
    return " ".join(filter(None, [kind, *map(data.get, fields), data.get("metadata", {}).get("run")]))


class Journal:
    """`history` is the project's setting. An event that it doesn't keep may still appear after the setting changes, but only once."""

    def __init__(self, history: str) -> None:
        self.history = history
        self.events: list[Event] = []
        self.closed_again: list[Document] = []
        """The seasons without rewards that a partial restore has closed once more. Their events come twice, with the same IDs."""

    def add(self, kind: str, source: Score | None = None, **data: object) -> None:
        self.events.append(Event(kind, data, self.history == "all" or (self.history == "changes" and kind != "score.kept"), source))
        if source:
            source.is_recorded, source.is_lost = self.events[-1].is_required, self.history == "none"

    def add_levels(self, response: Document, body: Document) -> None:
        for level in response.get("levels") or []:
            if any(each["accepted"] for each in [level, *level["windows"]]):
                fields = {name: level[name] for name in ("dimension", "value", "score", "scores") if name in level}
                self.add("level.score_changed", user=body["user"], metadata=body["metadata"], **fields)

    def add_closing(self, query: Document, rows: list[Document], *, is_backfill: bool = False) -> None:
        first = [{name: row[name] for name in row if name != "updated_at"} for row in rows]
        self.add("season.closed", **query, first=first, backfill=is_backfill or None)

    def erase(self, user: str) -> None:
        self.events = [event for event in self.events if event.data.get("user") != user]
        for event in self.events:
            if event.data.get("previous_leader") == {"user": user}:
                event.data["previous_leader"] = None
            for name in event.data.keys() & {"first", "winners"}:
                event.data[name] = [row for row in event.data[name] if row.get("user") != user]

    def difference(self, listed: list[Document]) -> str | None:
        """Also learns the IDs, which must not change afterwards."""
        found = defaultdict(list)
        repeated = {subject(kind, query) for query in self.closed_again for kind in ("season.closed", "result.settled")}
        listed = [each for index, each in enumerate(listed)
                  if subject(each["type"], each["data"]) not in repeated or all(other["id"] != each["id"] for other in listed[:index])]
        for each in listed:
            if each["type"] == "result.settled":
                each["data"]["winners"] = by_section(each["data"]["winners"])
            found[subject(each["type"], each["data"])].append(each)
        pairs = []
        for event in sorted(self.events, key=lambda event: (event.is_required, "previous_leader" in event.data))[::-1]:
            name = subject(event.type, event.data)
            # The model has only some changes of leader, so their order doesn't pair them.
            if "previous_leader" in event.data:
                found[name].sort(key=lambda each: not difference(each["data"], event.data))
            if found[name]:
                pairs.append((event, found[name].pop()))
                if problem := difference(pairs[-1][1]["data"], event.data):
                    return f"wrong event {name}: {problem}"
            elif event.is_required:
                return f"missing event {name}"
        for name, others in found.items():
            if others and others[0]["type"] in MODELLED:
                return f"extra event {name}"
        ids = {each["id"] for each in listed}
        if len(ids) < len(listed):
            return "two events have the same ID"
        for event, each in pairs:
            if event.id and event.id not in ids:
                return f"event {subject(event.type, event.data)} had the ID {event.id}, and now has {each['id']}"
            event.id = each["id"]
            if event.score:
                event.score.id = event.id
        return None
