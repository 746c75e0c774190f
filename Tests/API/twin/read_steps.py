"""Steps that read rankings."""

from collections.abc import Callable

from laureld import Document

from twin.definitions import VALUES
from twin.reads import View
from twin.session import Session


class ReadSteps(Session):
    def some_view(self) -> tuple[View, Document, Document]:
        """A ranking, the parameters that select it, and what answers say about it."""
        if self.chance.random() < 0.25:
            return View(self.board, self.board.all_time), {}, {"season": None}
        season, name = self.some_season()
        self.seen["sealed season read"] += season.is_sealed
        return View(self.board, season.table, season), {"window": season.window, "season": name}, {"season": season.id}

    def read_ranking(self) -> None:
        chance, user, made = self.chance, self.user, self.board.definition
        view, query, frame = self.some_view()
        dimensions = [f"{name}:{chance.choice(values)}" for name, values in list(VALUES.items())[:len(made["dimensions"])]]
        if query.get("window") == "day" and "cohort_size" in made.get("tournament", {}):
            dimensions += ["cohort:1", "cohort:2"]
        query["dimension"] = view.dimension = chance.choice([None, None, *dimensions])
        viewer, users = chance.choice([None, user]), chance.sample(self.users, 4)
        measure, bounds = chance.choice([("ranks", [1, 3, 5]), ("percents", [10, 50, 80])])
        self.check("GET /top", lambda: view.top(10, viewer) | frame, limit=10, user=viewer, **query)
        reads: list[Callable[[], object]] = [
            lambda: self.check(f"GET /rank/{user}", lambda: view.rank(user) | frame, **query),
            lambda: self.check(f"GET /around/{user}", lambda: view.around(user, 2) | frame, radius=2, **query),
            lambda: self.check("POST /ranks", lambda: view.ranks(users, self.client.aliases) | frame, {"users": users}, **query),
            lambda: self.check("GET /tiers", lambda: view.tiers(measure, bounds) | frame, **query, **{measure: ",".join(map(str, bounds))}),
        ]
        chance.choice(reads)()

    def read_groups(self) -> None:
        view, query, frame = self.some_view()
        if view.table.has_vague_places:
            return
        rule = self.chance.choice((self.board.rules(view.season) if view.season else self.board.definition)["groups"])
        by, groups = rule["dimension"], view.groups(rule)
        name = self.chance.choice(VALUES[by])
        self.check("GET /groups", lambda: {"groups": groups, "total": len(groups), "by": by} | frame, by=by, **query)
        self.check(f"GET /groups/{name}", lambda: view.group(rule, name) | frame, by=by, **query)
