"""Steps that send scores."""

import copy
from datetime import timedelta

from players import player
from stage import Document

from twin.definitions import BUILDS, VALUES, some
from twin.entries import RefusedError, text
from twin.seasons import MOMENT
from twin.session import Session


class ScoreSteps(Session):
    def score(self, name: str, user: str, *, is_dated: bool = False) -> Document:
        self.now += MOMENT
        chance, made = self.chance, self.boards[name].definition
        dimensions = {key: chance.choice(values) for key, values in list(VALUES.items())[:len(made["dimensions"])]}
        earlier = self.now - timedelta(hours=chance.choice([0, 1, 3, 8, 30]), minutes=5, seconds=chance.randrange(200))
        conditions: list[Document] = [{"exists": True}, {"exists": False}, {"score": 1}, {"min_score": 2}, {"max_score": 3}]
        return {
            "leaderboard": name, "user": user,
            "scores": [chance.randrange(-1, 5) / 2 if column["type"] == "decimal" else chance.randrange(-1, 5)
                       for column in made["columns"]],
            "dimensions": {key: value for key, value in dimensions.items() if chance.random() < (0.8 if key == "car" else 0.3)},
            **some(chance, 0.95 if made["builds"]["required"] else 0.3, build=chance.choice(BUILDS)),
            **some(chance, 1 if is_dated else 0.25, at=text(earlier)),
            **some(chance, 0.1, operator=chance.choice(["set", "best", "sum", "min", "max"])),
            **some(chance, 0.12, **{"if": chance.choice(conditions) | some(chance, 0.4, window="day")})}

    def send(self, path: str, body: Document, expected: Document, other_codes: set[str], token: str | None = None) -> None:
        key = f"{self.seed}-{self.count}" if self.chance.random() < 0.5 else None
        answer = self.node.ask("POST", path, body, key=token, once=key)
        self.compare((path, key, body), answer, {"code": answer["code"]} if answer.get("code") in other_codes else expected)
        if key and "code" not in expected:
            self.sent.append((path, key, body, expected))
        elif key and "leaderboard" in body:
            self.check(f"GET /receipts/{key}", lambda: {"code": "unknown_receipt"})

    def submit(self) -> None:
        score = self.score(self.name, self.user)
        by_player = "operator" not in score and self.count % 2 == 0
        try:
            expected = self.board.submit(score, self.now, by_player=by_player) | {"replayed": None}
        except RefusedError as refusal:
            expected = {"code": str(refusal)}
        self.send("/v1/scores/update", score, expected, set(), player(self.user) if by_player else None)

    def submit_atomically(self) -> None:
        """If several scores are refused, the answer may name any of them."""
        pairs = self.chance.sample([(name, user) for name in self.boards for user in self.users], self.chance.randint(2, 4))
        # The node would give two scores for one leaderboard the same time, and the twin orders by time alone.
        scores = [self.score(name, user, is_dated=name in dict(pairs[:index])) for index, (name, user) in enumerate(pairs)]
        trial = copy.deepcopy(self.boards, {id(self.banned): self.banned, id(self.seen): self.seen})
        results, codes = [], set()
        for score in scores:
            try:
                results.append(trial[score["leaderboard"]].submit(score, self.now))
            except RefusedError as refusal:
                codes.add(str(refusal))
        if len({name for name, _ in pairs if trial[name].tournament}) > 1:
            codes.add("too_many")
        for name, board in self.boards.items():
            if not codes and board.tournament and not board.tournament.has_room([user for to, user in pairs if to == name], self.now):
                codes.add("tournament_full")
        self.seen["atomic undone" if codes else "atomic done"] += bool(results)
        self.boards = self.boards if codes else trial
        self.send("/v1/scores/atomic", {"updates": scores}, {"code": min(codes)} if codes else {"results": results}, codes)

    def repeat(self) -> None:
        if not self.sent:
            return
        path, key, body, first = self.chance.choice(self.sent)
        results = [result | {"replayed": True} for result in first.get("results", [first])]
        expected = {"results": results} if "results" in first else results[0]
        self.compare((path, key, body), self.node.ask("POST", path, body, once=key), expected)
        self.name = results[-1]["leaderboard"]
        receipt = {name: value for name, value in results[-1].items() if name not in ("user", "replayed")}
        self.check(f"GET /receipts/{key}" + (f"%2F{len(results) - 1}" if "results" in first else ""), lambda: receipt)
        if "user" in body:
            self.compare((path, key), self.node.ask("POST", path, body | {"user": "other"}, once=key), {"code": "idempotency_key_reused"})
