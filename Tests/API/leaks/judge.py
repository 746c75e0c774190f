"""Decides whether an operation leaks.

A leak grows with the repetitions and noise doesn't. So the rounds double, and an operation passes with its first round whose growth
is paid for. A table that doubles its capacity grows in each of them. An operation that has reached a limit no longer grows.
"""

import contextlib
import os
import re
from collections import Counter
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from pathlib import Path

from leaks.node import DAY, Node
from leaks.reasons import ALLOWANCES, BOUNDED_TABLES, EXPIRING
from leaks.tenants import CHANCE, RefusedError, Tenant

FACTOR = 3
# A limit counts only if it stops an operation before the node holds this many times the plan's bytes unpaid.
OVERDRAFT = 10
WARM_UP = 2
ROUNDS = [24, 48, 96, 192, 384, 768]
# A group's first round often still meets code that runs for the first time.
GROUP_ROUNDS = [24, 24, 48, 96]
# Bytes that a round and each of its repetitions may leave unpaid. Sleeping tasks cause the noise.
NOISE_BYTES, TOLERANCE_BYTES = 2048, 16
# What a first round lets through in each repetition. If the last were stricter, noise in the first would decide the verdict.
SENSITIVITY_BYTES = TOLERANCE_BYTES + NOISE_BYTES // ROUNDS[0]
GROUP_SIZE = 10
# Jobs visit every tenant, so a node's measurements become slower.
TRIALS_PER_NODE = 12
ONLY = os.environ.get("LEAKS_ONLY")


@dataclass
class Trial:
    """`repeat` does the operation once with fresh values. If it `stores`, usage may grow, which could hide another's leak in a group."""

    name: str
    repeat: Callable[[Tenant], object]
    stores: bool

    def amount(self, reasons: dict[str, tuple[int, str]]) -> int:
        return sum(amount for names, (amount, _) in reasons.items() if re.fullmatch(names, self.name))


@dataclass
class Round:
    count: int
    growth: Counter[str]  # Of the places that grew.
    paid: Counter[str]  # The growth of the project's usage.

    @property
    def unpaid(self) -> int:
        """The history is trimmed in the end, so its charge pays for nothing else."""
        history = sum(size for place, size in self.growth.items() if place.startswith("history_"))
        return self.growth.total() - min(history, FACTOR * self.paid["history_bytes"]) - FACTOR * self.paid["stored_bytes"]

    def __str__(self) -> str:
        places = ", ".join(f"{place} {size // self.count}" for place, size in self.growth.most_common() if size >= self.count)
        return (f"keeps {self.growth.total() // self.count} bytes in each of {self.count} repetitions ({places}), and pays for "
                f"{self.paid['stored_bytes'] // self.count} stored and {self.paid['history_bytes'] // self.count} of history")


class Judge:
    def __init__(self, stack: contextlib.ExitStack, library: Path, *settings: str) -> None:
        self.stack, self.library, self.settings = stack, library, settings
        self.count = 0

    def new_tenant(self) -> Tenant:
        """Starts early on a new day, when earlier tenants' daily data has expired."""
        if self.count % TRIALS_PER_NODE == 0:
            self.stack.close()
            self.node = Node(self.stack, self.library, *self.settings)
        self.count += 1
        self.node.advance(3 * DAY - self.node.now % DAY)
        return Tenant(self.node)

    def faults(self, trials: Iterable[Trial]) -> list[str]:
        chosen = [trial for trial in trials if re.search(ONLY or "", trial.name)]
        groups = [[trial] for trial in chosen if trial.stores]
        for allowance in sorted({trial.amount(ALLOWANCES) for trial in chosen}):
            alike = [trial for trial in chosen if not trial.stores and trial.amount(ALLOWANCES) == allowance]
            groups += [alike[start:start + GROUP_SIZE] for start in range(0, len(alike), GROUP_SIZE)]
        return [fault for group in groups for fault in self.narrow(group)]

    def narrow(self, group: list[Trial]) -> list[str]:
        try:
            fault = self.judge(group)
        except RefusedError as error:
            fault = f"can't be repeated: {error}"
        if fault and len(group) > 1:
            return self.narrow(group[::2]) + self.narrow(group[1::2])
        return [f"{group[0].name} {fault}"] if fault else []

    def judge(self, group: list[Trial]) -> str | None:
        # The values don't depend on how many rounds earlier trials took.
        CHANCE.seed(str([trial.name for trial in group]))
        tenant = self.new_tenant()
        for trial in group:
            trial.repeat(tenant)
        self.repeat(group, tenant, WARM_UP)
        counts, is_at_limit = ROUNDS if len(group) == 1 else GROUP_ROUNDS, False
        before, used_before = self.measure(group, tenant), tenant.usage()
        while counts:
            count, *counts = counts
            self.repeat(group, tenant, count)
            after, used = self.measure(group, tenant), tenant.usage()
            result = Round(count, after - before, used - used_before if len(group) == 1 else Counter())
            if ONLY:
                print(f"{group[0].name} (of {len(group)}) {result}", flush=True)
            tolerance = SENSITIVITY_BYTES if count == ROUNDS[-1] else TOLERANCE_BYTES
            if result.unpaid <= NOISE_BYTES + count * (tolerance + sum(trial.amount(ALLOWANCES) for trial in group)):
                return self.neighbour_fault(group)
            if not is_at_limit and len(group) == 1 and (
                    tenant.has_met_limit or (count > ROUNDS[0] and self.skip_to_limit(tenant, result, used))):
                counts, is_at_limit = ROUNDS, True
            before, used_before = after, used
        return str(result) + " beyond its limit" * is_at_limit

    def repeat(self, group: list[Trial], tenant: Tenant, count: int) -> None:
        for trial in group:
            for _ in range(count):
                self.node.tick(1)
                try:
                    trial.repeat(tenant)
                except RefusedError as error:
                    if not error.is_limit and not tenant.has_met_limit:
                        raise
                    tenant.has_met_limit = True

    def measure(self, group: list[Trial], tenant: Tenant) -> Counter[str]:
        if days := max(trial.amount(EXPIRING) for trial in group):
            self.node.advance(61)
            self.node.advance(days * DAY)
            # Some tables are cleaned by their next write.
            self.repeat(group, tenant, 1)
        return Counter({place: size for place, size in self.node.measure().items() if place not in BOUNDED_TABLES})

    def skip_to_limit(self, tenant: Tenant, result: Round, used: Counter[str]) -> bool:
        """Lowers the limits that the operation would reach in time to the present usage. Returns whether there are any."""
        quota = self.node.administer("GET", "/plans/free")["quota"]
        reached = {name: used[name] for name in ("entries", "stored_bytes")
                   if result.unpaid * quota[name] <= OVERDRAFT * quota["stored_bytes"] * result.paid[name]}
        if reached:
            self.node.administer("POST", "/plans", {"id": tenant.id, "name": "Full", "quota": quota | reached})
            self.node.administer("PUT", f"/tenants/{tenant.id}/plan", {"plan": tenant.id})
            self.node.advance(5)
        return bool(reached)

    def neighbour_fault(self, group: list[Trial]) -> str | None:
        neighbour = Tenant(self.node)
        try:
            for trial in group:
                trial.repeat(neighbour)
        except RefusedError as error:
            return f"is then refused to another tenant: {error}"
        return None
