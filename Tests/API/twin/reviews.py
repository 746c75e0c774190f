"""Fraud rules, the reviews that they open, and why a player is hidden."""

from collections import Counter
from dataclasses import dataclass

from stage import Document

REVIEWS_PER_RULE_MAX = 8


@dataclass(eq=False)
class Review:
    number: int
    user: str
    rule: str
    score: float
    then: str
    state: str = "open"
    is_lifted: bool = False

    @property
    def hides(self) -> bool:
        return not self.is_lifted and (self.state == "hidden" or (self.state, self.then) == ("open", "hide"))

    def document(self) -> Document:
        return {"user": self.user, "rule": self.rule, "score": self.score, "state": self.state, "hidden": self.hides}


class Moderation:
    def __init__(self, banned: set[str], seen: Counter[str]) -> None:
        self.banned, self.seen = banned, seen
        self.by_hand: set[str] = set()
        self.rules: list[Document] = []
        self.reviews: list[Review] = []
        self.count = 0
        """Of all reviews that were ever opened."""
        self.paces: Counter[str] = Counter()

    def hidden_here(self) -> set[str]:
        return self.by_hand | {review.user for review in self.reviews if review.hides}

    def hidden(self) -> set[str]:
        return self.banned | self.hidden_here()

    def disqualified(self, count: int) -> set[str]:
        """The players without a place in a season that closed after `count` reviews. A later rule hides, but moves nobody up."""
        return self.banned | self.by_hand | {
            review.user for review in self.reviews if review.hides and (review.state == "hidden" or review.number <= count)}

    def undecided(self, count: int) -> list[Review]:
        return [review for review in self.reviews if review.state == "open" and review.number <= count]

    def judge(self, user: str, value: float, previous: float | None, column: Document) -> None:
        sign, is_sum = -1 if column["order"] == "asc" else 1, column["operator"] == "sum"
        self.paces[user] += 1
        for rule in self.rules:
            if rule["rule"] == "beyond":
                is_broken = sign * value > sign * rule["score"]
            elif rule["rule"] == "pace":
                is_broken = self.paces[user] > rule["scores"]
            elif previous and min(value, previous) > 0:
                is_broken = value / previous >= rule["factor"] if sign == 1 else not is_sum and previous / value >= rule["factor"]
            else:
                is_broken = False
            if is_broken:
                self.flag(Review(self.count + 1, user, rule["rule"], value, rule["then"]), sign, is_sum=is_sum)

    def flag(self, new: Review, sign: int, *, is_sum: bool) -> None:
        earlier = [review for review in self.reviews if (review.user, review.rule) == (new.user, new.rule)]
        for review in earlier:
            is_excused = (review.state == "kept" or review.is_lifted) and new.rule != "pace" and not is_sum
            is_pending = review.hides or (review.state, new.then) == ("open", "note")
            if (new.rule == "pace" or sign * review.score >= sign * new.score) and (is_pending or is_excused):
                return
        if any(review.hides and review.state == "hidden" for review in earlier):
            new.state = "hidden"
        if len(earlier) == REVIEWS_PER_RULE_MAX:
            self.reviews.remove(next((review for review in earlier if review.state == "kept"), earlier[-1]))
        self.reviews.append(new)
        self.count += 1
        self.seen[f"flagged by {new.rule}"] += 1

    def show(self, user: str) -> None:
        """Lifts the moderator's ban or, if there is none, the reviews' hiding."""
        for review in self.reviews:
            review.is_lifted |= review.user == user and review.hides and user not in self.by_hand
        self.by_hand.discard(user)

    def erase(self, user: str) -> None:
        self.by_hand.discard(user)
        self.reviews = [review for review in self.reviews if review.user != user]
