"""The settings and clears of levels. The model's run dimension is `car`, so each car is a level."""

from datetime import datetime

from laureld import Document

from twin.entries import RefusedError, text


class Levels:
    def __init__(self) -> None:
        self.settings: dict[str, Document] = {}
        self.cleared_at: dict[str, datetime] = {}

    def retired(self) -> set[str]:
        return {car for car, settings in self.settings.items() if settings.get("retired")}

    def admit(self, car: str, value: float, at: datetime) -> None:
        settings = self.settings.get(car, {})
        if settings.get("retired"):
            raise RefusedError("level_retired")
        if not settings.get("min", value) <= value <= settings.get("max", value):
            raise RefusedError("score_out_of_bounds")
        if at < self.cleared_at.get(car, at):
            raise RefusedError("level_cleared")

    def document(self, car: str) -> Document:
        return {"value": car, "declared": car in self.settings, "title": None, "min": None, "max": None, "retired": False,
                "cleared_at": text(self.cleared_at[car]) if car in self.cleared_at else None, **self.settings.get(car, {})}
