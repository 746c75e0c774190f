"""The mix of a player's levels after `set` has replaced the entry on one of them."""

from dataclasses import replace

from laureld import Document

from twin.entries import Entry, Score, combine


def joined(first: Entry | None, second: Entry, columns: list[Document]) -> Entry:
    """Combines entries instead of scores, so it adds counts."""
    adding = [column | {"operator": column["operator"].replace("count", "sum")} for column in columns]
    return combine(first, Score({"user": "", "scores": second.score, "metadata": second.metadata}, second.at), adding) or first or second


def merged(entries: list[Entry], columns: list[Document]) -> Entry | None:
    result = None
    for entry in sorted(entries, key=lambda entry: entry.at):
        result = joined(result, entry, columns)
    return result


def without(mix: Entry, level: Entry, others: list[Entry], columns: list[Document]) -> Entry | None:
    """Sums and counts lose the level's share. Any other value that came from it gives way to the other levels'."""
    operators = [column["operator"] for column in columns]
    equal = [had == share for had, share in zip(mix.score, level.score)]
    is_best = (all(same for same, operator in zip(equal, operators) if operator == "best")
               and (mix.at >= level.at or set(operators) != {"best"}))
    owed = [{"best": is_best, "latest": same and mix.at == level.at, "min": same, "max": same}.get(operator, True)
            for same, operator in zip(equal, operators)]
    if not any(owed):
        return mix
    rest, score = merged(others, columns), list(mix.score)
    if not rest and all(equal):
        return None
    for index in [index for index, is_owed in enumerate(owed) if is_owed]:
        if operators[index] in ("sum", "count"):
            score[index] = round(score[index] - level.score[index], 9)
        elif rest:
            score[index] = rest.score[index]
        else:
            return None
    return replace(rest if rest and mix.at == level.at else mix, score=score)


def corrected(mix: Entry, levels: dict[str, Entry], score: Score, columns: list[Document]) -> Entry | None:
    """None if it stays as it is. `levels` are the player's entries before the score."""
    old, others = levels.get(score.car or ""), [entry for car, entry in levels.items() if car != score.car]
    new = combine(old, score, columns)
    assert new
    if all(column["operator"] == "sum" for column in columns) and any(new.score) and new.at >= mix.at:
        # It is the latest score to change the total. A later one on another level has added nothing.
        others = []
    entry = joined(without(mix, old, others, columns) if old else mix, new, columns)
    return entry if entry != mix else None
