"""What a run measures, and the table that compares two runs."""

from dataclasses import dataclass

# Caches and a shared machine explain a ratio up to here. What grows with the size has 10.
RATIO_MAX = 2.5


@dataclass(frozen=True)
class Figure:
    """A cost for each unit of work, so it should be the same at any size."""

    value: float
    unit: str

    def __str__(self) -> str:
        return f"{self.value:,.0f} {self.unit}" if self.value >= 100 else f"{self.value:.3g} {self.unit}"


def table(title: str, tenth: dict[str, Figure], full: dict[str, Figure]) -> str:
    """Markdown, with ratios above `RATIO_MAX` in bold."""
    rows = [f"| {title} | a tenth | full | ratio |", "|---|---:|---:|---:|"]
    for what in filter(tenth.__contains__, full):
        ratio = full[what].value / tenth[what].value if tenth[what].value > 0 else float("nan")
        mark = "**" if ratio > RATIO_MAX else ""
        rows.append(f"| {what} | {tenth[what]} | {full[what]} | {mark}{ratio:.2f}{mark} |")
    return "\n".join(rows)
