"""The offline queue. Each score is a record of its own, so processes can share a store."""

import asyncio
import json
import logging
import re
import secrets
import time
from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import NamedTuple, Unpack

from ._errors import LaurelError, backoff, is_final, is_share
from ._session import Session
from ._store import Store
from ._values import Details, Document, Place, Scores, call, parse, segment, submission

COUNT_MAX = 1000
ATTACHMENT_BYTES_MAX = 1 << 20
AGE_MS_MAX = 315_000_000_000
FULL = ("queue_full", f"{COUNT_MAX} scores are waiting.")
RECORD_NAME = re.compile(r"\d{10}-\w+")


@dataclass(frozen=True)
class Queued:
    key: str
    submission: Document | None  # The body of the request; None if the record is damaged.


@dataclass(frozen=True)
class QueueOptions:
    """A score stays in the queue until its handler has returned, so a handler may see it again after a crash."""

    store: Store
    on_refused: Callable[[Queued, LaurelError], object]  # The score wasn't entered, and won't be.
    on_uncertain: Callable[[Queued], object]  # It was sent, and the server can no longer tell whether it arrived.
    on_sent: Callable[[Queued, Place], object] = lambda _item, _place: None
    on_waiting: Callable[[Exception], object] = lambda error: logging.getLogger("laurel").warning("Scores are waiting: %s", error)
    automatic: bool = True  # If false, only `flush` sends.


class Record(NamedTuple):
    name: str
    item: Queued
    sent_at: float
    body: str

    @property
    def fields(self) -> Document:
        return self.item.submission or {}

    @property
    def leaderboard(self) -> str:
        return str(self.fields.get("leaderboard", ""))


class AsyncQueue:
    def __init__(self, session: Session, options: QueueOptions) -> None:
        self._session, self._options, self._store = session, options, options.store
        self._flushing, self._writing = asyncio.Lock(), asyncio.Lock()
        self._dropping: set[str] = set()
        # Latency makes the server date a score late. These bound that date, in device time, for the scores sent and settled so far.
        self._sent_until = self._settled_until = 0.0
        # Scores that wait for a fair share, each with the time of its next attempt. Later ones pass them.
        self._held: dict[str, float] = {}
        self._share: LaurelError | None = None
        self._task: asyncio.Task[None] | None = None
        self._wake()

    @property
    def count(self) -> int:
        return len(self._names())

    async def submit(self, leaderboard: str, user: str | None, score: Scores, **details: Unpack[Details]) -> str:
        """Stores a score and returns its key. It is sent in the background. With no user, it is the signed-in player's or a new guest's."""
        if len(details.get("attachment") or b"") > ATTACHMENT_BYTES_MAX:
            raise LaurelError("too_long", "An attachment may have at most 1 MiB.")
        # `age_ms` marks `at` as the device's time.
        fields = {**details} if details.get("at") else {**details, "at": datetime.now(UTC), "age_ms": 0}
        body = submission(leaderboard, self._session.account.user if user is None else user, score, **fields)
        key = secrets.token_hex(16)
        async with self._writing:
            names = self._names()
            spare = self._spare(names) if len(names) >= COUNT_MAX else None
            await self._write(f"{int(names[-1][:10]) + 1 if names else 1:010}-{key}", f"0\n{body}")
        if spare:
            await self._drop(spare)
        self._wake()
        return key

    async def flush(self) -> None:
        """Sends now. Returns when the queue is empty, or raises the reason why it isn't."""
        async with self._flushing:
            reached: set[str] = set()
            while names := self._due():
                for name in names:
                    await self._settle(name, reached)
            if self._share and self._held.keys() & self._names():
                raise self._share.with_traceback(None)
            self._held.clear()

    async def discard(self, user: str) -> None:
        """Removes a user's scores without calling a handler."""
        async with self._writing:
            for record in filter(None, map(self._read, self._names())):
                if (record.fields.get("user") or self._session.account.user) == user:
                    self._store.remove(record.name)

    async def close(self) -> None:
        if self._task:
            self._task.cancel()
            await asyncio.wait([self._task])

    def _wake(self) -> None:
        if self._options.automatic and (self._task is None or self._task.done()):
            self._task = asyncio.get_running_loop().create_task(self._run())

    async def _run(self) -> None:
        count = 0
        while self.count:
            try:
                await self.flush()
            except Exception as error:
                await call(self._options.on_waiting, error)
                if error is self._share:
                    await self._await_due()
                    continue
                await asyncio.sleep(backoff(5 * self._session.delay, count, 30, error))
                count += 1

    async def _await_due(self) -> None:
        """Polls, since another process may add a score."""
        while True:
            await asyncio.sleep(1)
            if self._due() or not self.count:
                return

    async def _hold(self, name: str, error: LaurelError) -> None:
        self._held[name], self._share = time.time() + (error.retry_after or 0), error
        async with self._writing:
            # It hasn't counted, so its key can't be forgotten.
            if record := self._read(name):
                await self._write(name, f"0\n{record.body}")

    async def _settle(self, name: str, reached: set[str]) -> None:
        record, account = self._read(name), self._session.account
        if record and record.fields.get("user", "") is None and account.can_sign_in:
            await self._amend(name, record.fields | {"user": account.user or (await account.sign_in({})).user})
        if record and record.leaderboard and not record.sent_at and record.leaderboard not in reached:
            await self._describe(record.leaderboard)
            reached.add(record.leaderboard)
        async with self._writing:
            if (record := self._read(name)) is None:
                return
            if not record.sent_at:
                await self._write(name, f"{int(time.time() * 1000)}\n{record.body}")
        try:
            place = await self._send(record)
        except LaurelError as error:
            if is_share(error):
                await self._hold(name, error)
                return
            if not is_final(error):
                raise
            if error.code == "time_in_future":
                await self._write(name, "0\n" + json.dumps({**record.fields, "at": None}, ensure_ascii=False))
                await self._settle(name, reached)
            elif "age_ms" in record.fields and any(each.field.endswith("age_ms") for each in error.errors):
                # Older nodes know only `at`.
                await self._amend(name, {field: value for field, value in record.fields.items() if field != "age_ms"})
                await self._settle(name, reached)
            elif error.code == "limit_reached" and "attachment" in record.fields:
                await self._amend(name, {field: value for field, value in record.fields.items() if field != "attachment"})
                await self._settle(name, reached)
            elif error.code == "idempotency_key_forgotten":
                await call(self._options.on_uncertain, record.item)
            else:
                await call(self._options.on_refused, record.item, error)
        else:
            await call(self._options.on_sent, record.item, place)
        self._settled_until = self._sent_until
        self._store.remove(name)

    async def _send(self, record: Record) -> Place:
        fields = dict(record.fields)
        try:
            at = datetime.fromisoformat(str(fields.pop("at", ""))) if "age_ms" in fields else None
        except ValueError:
            at = None  # The server refuses the damaged record.
        if at is None:
            return await self._session.submit(record.body or "?", record.item.key, record.sent_at)
        floor = 0 if record.name in self._held else self._settled_until
        age = fields["age_ms"] = min(AGE_MS_MAX, max(0, int((time.time() - max(at.timestamp(), floor)) * 1000)))
        try:
            return await self._session.submit(json.dumps(fields, ensure_ascii=False), record.item.key, record.sent_at)
        finally:
            self._sent_until = max(self._sent_until, time.time() - (age - 1) / 1000)

    async def _amend(self, name: str, fields: Document) -> None:
        async with self._writing:
            if record := self._read(name):
                await self._write(name, f"{int(record.sent_at * 1000)}\n{json.dumps(fields, ensure_ascii=False)}")

    async def _describe(self, leaderboard: str) -> None:
        """Without a network this fails first, and the score stays unsent."""
        try:
            answer = await self._session.request("GET", f"/v1/leaderboards/{segment(leaderboard)}")
        except LaurelError as error:
            if not is_final(error) and error.code != "missing_scope":
                raise
            answer = {}
        best = self._best()
        if ({column["operator"] for column in answer.get("columns", [])} == {"best"}) != (leaderboard in best):
            await self._write("best", "\n".join(best ^ {leaderboard}))

    def _spare(self, names: list[str]) -> Record:
        best = self._best()
        for name in names:
            if (record := self._read(name)) and not record.sent_at and record.leaderboard in best:
                return record
        raise LaurelError(*FULL)

    async def _drop(self, record: Record) -> None:
        self._dropping.add(record.name)
        try:
            await call(self._options.on_refused, record.item, LaurelError(*FULL))
            self._store.remove(record.name)
        finally:
            self._dropping.remove(record.name)

    def _best(self) -> set[str]:
        return set((self._store.read("best") or "").splitlines())

    def _due(self) -> list[str]:
        return [name for name in self._names() if self._held.get(name, 0) <= time.time()]

    def _names(self) -> list[str]:
        return sorted(filter(RECORD_NAME.fullmatch, set(self._store.names()) - self._dropping))

    def _read(self, name: str) -> Record | None:
        if name in self._dropping or (text := self._store.read(name)) is None:
            return None
        sent_at, _, body = text.partition("\n")
        return Record(name, Queued(name[11:], parse(body)), int(sent_at) / 1000 if sent_at.isdecimal() else 0, body)

    async def _write(self, name: str, text: str) -> None:
        await asyncio.to_thread(self._store.write, name, text)
