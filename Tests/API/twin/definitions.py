"""Random definitions. Their durations end half an hour from the times that the clock is set to, because it goes on running."""

from random import Random

from stage import Document

TIES = ["first", "last", "member", "shared_with_gap", "shared_dense"]
OPERATORS = ["best", "best", "latest", "sum", "sum", "min", "max"]
VALUES = {"country": ["no", "se"], "clan": ["owls", "bees", "cats"], "car": ["red", "blue"]}
BUILDS = ["1.0", "1.1", "1.2", "1.3", "1.4", "1.5"]


def some(chance: Random, share: float, **fields: object) -> Document:
    return {name: value for name, value in fields.items() if chance.random() < share}


def hours(chance: Random, *counts: int) -> int:
    return chance.choice(counts) * 3600 + 1800


def definition(chance: Random, name: str, tie: str, *, is_tournament: bool) -> Document:
    made: Document = {
        "id": name, "tie": tie, "dimensions": ["country", "clan", *[{"name": "car", "of": "run"}] * chance.randrange(2)],
        "columns": [
            {"name": f"c{index}", "type": chance.choice(["integer", "decimal"]), "order": chance.choice(["asc", "desc"]),
             "operator": chance.choice(OPERATORS + ["count"] * index)} for index in range(chance.choice([1, 1, 2]))],
        "windows": [
            {"name": every, "every": every, "timezone": chance.choice(["UTC", "Europe/Oslo", "Asia/Tokyo"]),
             "grace": chance.choice([0, hours(chance, 3, 9)])} for every in ["day", "week"][:chance.randint(1, 2)]],
        "groups": [
            {"dimension": dimension, "score": chance.choice(["sum", "average"]), "switching": chance.choice(["at_once", "next_season"]),
             **some(chance, 0.5, top=2)} for dimension in ["clan", "country"][:chance.randint(1, 2)]]}
    if is_tournament:
        made["tournament"] = tournament(chance)
    return made | changeable_rules(chance, made)


def tournament(chance: Random) -> Document:
    rules = {"window": "day", **some(chance, 0.5, attempts=2), **some(
        chance, 0.3, join_required=True, capacity=5, join_seconds=hours(chance, 12, 18), duration_seconds=hours(chance, 16, 20),
        play_seconds=hours(chance, 2, 6))}
    if chance.random() < 0.8:
        leagues = {"names": ["tin", "iron", "gold"], "promote": chance.randint(1, 2), "demote": chance.choice([0, 1, 1, 2]),
                   **some(chance, 0.7, idle_seasons=chance.randint(1, 2))}
        rules |= {"cohort_size": chance.randint(2, 4), **some(chance, 0.4, match="country"), **some(chance, 0.85, leagues=leagues)}
    return rules


def changeable_rules(chance: Random, made: Document) -> Document:
    rewards: list[Document] = []
    for window in made["windows"]:
        if window["name"] == "day" and "leagues" in made.get("tournament", {}):
            rewards.append({"name": "cup", "window": "day", "rank": 1, "league": chance.choice(["tin", "iron"])})
        rewards += [{"name": "medal", "window": window["name"], "rank": chance.randint(1, 2), "prize": {"coins": chance.randrange(99)}},
                    {"name": "ribbon", "window": window["name"], "percent": chance.choice([12.5, 40, 50, 75])}]
    return {"rewards": rewards, "builds": {"refused": chance.sample(BUILDS, chance.randrange(2)), "required": chance.random() < 0.2}}
