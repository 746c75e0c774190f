"""Steps that send many scores: batches, uploads, and enough to reach a limit."""

import json
from collections import Counter
from datetime import timedelta
from functools import partial

from client import RETRIED, Lines
from laureld import Document

from twin.board import SMALL_OPEN_SEASONS, SMALL_RUN_VALUES
from twin.entries import text
from twin.reviews import REVIEWS_PER_RULE_MAX
from twin.score_steps import UPDATE, ScoreSteps
from twin.session import outcome

UPLOAD = "POST /v1/scores/bulk"


class BulkSteps(ScoreSteps):
    def some_scores(self) -> tuple[list[Document], str | None]:
        """With the token of their player, if they come from a device. They are dated, because they arrive in one millisecond."""
        player = self.credential(self.user) if self.chance.random() < 0.3 else None
        scores = [self.score(self.chance.choice([self.name, *self.boards]), self.user if player else self.chance.choice(self.users),
                             is_dated=True) for _ in range(self.chance.randint(2, 5))]
        return [{name: value for name, value in score.items() if not player or name != "operator"} for score in scores], player

    def result(self, score: Document, player: str | None) -> Document:
        return outcome(partial(self.boards[score["leaderboard"]].submit, score, self.now, by_player=bool(player)))

    def send_batch(self, scores: list[Document], player: str | None = None) -> None:
        results: list[Document] = [{"code": "unavailable"}] * len(scores)

        def send_rest() -> str | None:
            rest = [index for index, result in enumerate(results) if result.get("code") in RETRIED]
            for index, result in zip(rest, self.check(UPDATE, dict, {"updates": [scores[each] for each in rest]}, key=player)["results"]):
                results[index] = result
            return next((result["code"] for result in results if result.get("code") in RETRIED), None)

        self.wait_until(send_rest)
        self.compare(UPDATE, {"results": results}, {"results": [self.result(score, player) for score in scores]}, scores)

    def submit_batch(self) -> None:
        self.send_batch(*self.some_scores())

    def upload(self) -> None:
        """Sends the first lines and then all: those that counted are skipped, and refused ones are tried again."""
        scores, player = self.some_scores()
        key = f"upload-{self.count}"
        counted: set[int] = set()
        for end in [self.chance.randint(1, len(scores)), len(scores)]:
            first = self.chance.randint(1, len(counted) + 1)
            if first > end:
                continue
            tally, errors = Counter(accepted=0, unchanged=0, rejected=0, skipped=0), []
            for line in range(first, end + 1):
                if line in counted:
                    tally["skipped"] += 1
                elif "code" in (result := self.result(scores[line - 1], player)):
                    tally["rejected"] += 1
                    errors.append({"line": line, "code": result["code"]})
                else:
                    tally["pending" if result.get("pending") else "accepted" if result["accepted"] else "unchanged"] += 1
                    tally["late"] += any("late" in window for window in result["windows"])
                    tally["levels_accepted"] += any(level["accepted"] for level in result.get("levels", []))
                    counted.add(line)
            self.seen.update({f"line {name}": count for name, count in tally.items()})
            body = Lines("".join(json.dumps(score) + "\n" for score in scores[first - 1:end]))
            retries, answer = self.client.retries, self.ask(UPLOAD, body, key=player, once=key, from_line=first)
            # A retry skips what had counted before the interruption.
            counts = {**tally, **{name: tally[name] or None for name in ("late", "levels_accepted", "pending")}}
            self.compare(UPLOAD, answer, (counts if self.client.retries == retries else {}) | {"errors": errors, "error": None}, body)

    # Limits

    def plain_score(self, user: str, **fields: object) -> Document:
        score = self.score(self.name, user, is_dated=True)
        plain = {name: score[name] for name in ("leaderboard", "user", "scores", "metadata")}
        return self.on_level(plain) | {"build": "2.0", "at": text(self.now - timedelta(minutes=5))} | fields

    def escalate(self) -> None:
        """One player breaks the rules with ever better scores, until new reviews must replace older ones."""
        moderation, sign = self.board.moderation, -1 if self.board.definition["columns"][0]["order"] == "asc" else 1
        if not any(rule["rule"] == "beyond" for rule in moderation.rules):
            return
        own = {user: [each.score for each in moderation.reviews if (each.user, each.rule) == (user, "beyond")] for user in self.users}
        self.user = max(own, key=lambda user: (len(own[user]), user == self.user))
        scores = [self.plain_score(self.user) for _ in range(max(1, REVIEWS_PER_RULE_MAX - len(own[self.user])))]
        for value, score in enumerate(scores, 5 + int(max(map(abs, own[self.user]), default=0))):
            score["scores"][0] = sign * value
        self.send_batch(scores)

    def fill_to_limit(self) -> None:
        """Leaves room for one backfill or car. An atomic submission that needs two then fails, and a batch gets only one."""
        board, day = self.board, self.board.windows["day"]
        fields: list[Document]
        if board.has_cars and self.chance.random() < 0.5:
            names = [name for number in range(SMALL_RUN_VALUES + 2) if (name := f"car{number}") not in board.used_cars()]
            room, fields = SMALL_RUN_VALUES - len(board.used_cars()), [{"dimensions": {"car": name}} for name in names]
        else:
            times = (self.now - timedelta(days, minutes=5) for days in range(3, 40))
            room, fields = SMALL_OPEN_SEASONS - day.open_count(), [
                {"at": text(at)} for at in times
                if not day.at(at).seals_at and not any(board.has_expired(window.at(at)) for window in board.windows.values())]
        scores = [self.plain_score(self.users[index % len(self.users)], **each) for index, each in enumerate(fields[:max(2, room + 1)])]
        if scores[:-2]:
            self.send_batch(scores[:-2])
        if scores:
            self.send_atomically(scores[-2:])
        if scores and not any(score.body is scores[-1] for score in board.scores):
            self.send_batch(scores[-2:])
