"""The offline queue. Each score is a record of its own, so processes can share a store."""

import asyncio
import json
import logging
import re
import secrets
import time
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import NamedTuple, Unpack

from ._errors import LaurelError, backoff, is_about_size, is_final, is_hold
from ._session import Session
from ._spare import comparable, find_spare
from ._store import Store
from ._values import Details, Document, Place, Scores, call, parse, segment, submission

COUNT_MAX = 1000
ATTACHMENT_BYTES_MAX = 1 << 20
AGE_MS_MAX = 315_000_000_000  # Ten years. An older score was dated by a clock that had been reset.
UNDELETE_MS = 7 * 86_400_000
NOTES_MAX = 200
FAILURES_BEFORE_PASSING = 3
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
    # It was sent, and the server can no longer tell whether it arrived. Only for sums and counts. By default `on_refused` gets it.
    on_uncertain: Callable[[Queued], object] | None = None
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

    @property
    def device_time(self) -> float | None:
        """None if the game gave the time, or the record is damaged."""
        try:
            return datetime.fromisoformat(str(self.fields.get("at"))).timestamp() if "age_ms" in self.fields else None
        except ValueError:
            return None

    def is_run(self, verified: Document) -> bool:
        """A run is worthless without its recording, and the better one that would replace it may be rejected."""
        return bool(self.fields.get("run") or verified.get(self.leaderboard))


class Hold(NamedTuple):
    until: float
    reason: LaurelError


def steady() -> float:
    """Seconds of a clock that can't be set. Unlike `time.monotonic` on Linux and macOS, it runs while the device sleeps."""
    if hasattr(time, "clock_gettime"):
        return time.clock_gettime(getattr(time, "CLOCK_BOOTTIME", time.CLOCK_MONOTONIC))
    return time.monotonic()


class AsyncQueue:
    def __init__(self, session: Session, options: QueueOptions) -> None:
        self._session, self._options, self._store = session, options, options.store
        self._flushing, self._writing = asyncio.Lock(), asyncio.Lock()
        self._dropping: set[str] = set()
        # Latency makes the server date a score late. These bound that date, in device time, for the scores sent and settled so far.
        self._sent_until = self._settled_until = 0.0
        self._last_sent = ""
        self._last_reading = time.time(), steady()
        self._failed_flushes: Counter[str] = Counter()
        # Later scores pass these.
        self._held: dict[str, Hold] = {}
        self._task: asyncio.Task[None] | None = None
        self._wake()

    @property
    def count(self) -> int:
        return len(self._names())

    async def submit(self, leaderboard: str, user: str | None, score: Scores, **details: Unpack[Details]) -> str:
        """Stores a score and returns its key. It is sent in the background. With no user, it is the signed-in player's or a new guest's."""
        if len(details.get("attachment") or b"") > ATTACHMENT_BYTES_MAX:
            raise LaurelError("too_long", "An attachment may have at most 1 MiB.")
        await self._follow_clock()
        # `age_ms` marks `at` as the device's time.
        fields = {**details} if details.get("at") else {**details, "at": datetime.now(UTC), "age_ms": 0}
        body = submission(leaderboard, self._session.account.user if user is None else user, score, **fields)
        key = secrets.token_hex(16)
        async with self._writing:
            names = self._names()
            name = f"{int(names[-1][:10]) + 1 if names else 1:010}-{key}"
            spare = self._spare(names, Record(name, Queued(key, parse(body)), 0, body)) if len(names) >= COUNT_MAX else None
            await self._write(name, f"0\n{body}")
        if spare:
            await self._drop(spare)
        self._wake()
        return key

    async def flush(self) -> None:
        """Sends now. Returns when the queue is empty, or raises the reason why it isn't."""
        self._held = {name: hold for name, hold in self._held.items() if hold.reason.retry_after}
        await self._send_due()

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
                await self._send_due()
            except Exception as error:
                await call(self._options.on_waiting, error)
                if any(hold.reason is error for hold in self._held.values()):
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

    async def _send_due(self) -> None:
        async with self._flushing:
            await self._follow_clock()
            reached: dict[str, LaurelError | None] = {}
            while names := self._due():
                for name in names:
                    self._held.pop(name, None)
                    try:
                        await self._settle(name, reached)
                    except Exception as error:
                        self._count_failure(name, error)
                        raise
                    del self._failed_flushes[name]
            if waiting := self._held.keys() & self._names():
                raise self._held[min(waiting)].reason.with_traceback(None)
            self._held.clear()

    def _count_failure(self, name: str, error: Exception) -> None:
        """Counts only failures that may be the score's own, so that being offline doesn't change the order."""
        status, code = (error.status, error.code) if isinstance(error, LaurelError) else (0, "")
        if status not in (401, 429) and (record := self._read(name)) and (record.sent_at or code == "unavailable"):
            self._failed_flushes[name] += 1

    def _hold(self, name: str, error: LaurelError) -> None:
        pause = error.retry_after or self._session.delay * (3000 if error.code == "plan_limit" else 300)
        self._held[name] = Hold(steady() + max(pause, 1), error)

    async def _follow_clock(self) -> None:
        """If the device's clock has been set, moves the stored times with it."""
        async with self._writing:
            last_wall, last_steady = self._last_reading
            now, now_steady = self._last_reading = time.time(), steady()
            jump = now - last_wall - (now_steady - last_steady)
            if abs(jump) <= 2:
                return
            self._sent_until = self._settled_until = 0
            # Another process that shares the store may have moved them.
            moved = self._store.read("clock") or ""
            if moved.isdecimal() and last_wall + jump < int(moved) / 1000 <= now:
                return
            await self._write("clock", str(int(now * 1000)))
            await self._write("missing", "{}")
            for record in filter(None, map(self._read, self._names())):
                if (at := record.device_time) is not None and at + jump <= now + 2:
                    text = datetime.fromtimestamp(at + jump, UTC).isoformat(timespec="milliseconds")
                    await self._rewrite(record.name, record.fields | {"at": text}, record.sent_at)

    async def _settle(self, name: str, reached: dict[str, LaurelError | None], whole: Document | None = None) -> None:
        """`reached` has the leaderboards of this flush, each with the error that holds all its scores, if any.

        `whole` is the submission with its attachment, which is restored if omitting that doesn't help.
        """
        record, account = self._read(name), self._session.account
        if record and (outage := reached.get(record.leaderboard)):
            self._hold(name, outage)
            return
        if record and record.fields.get("user", "") is None and account.can_sign_in:
            await self._amend(name, record.fields | {"user": account.user or (await account.sign_in({})).user}, record.sent_at)
        if record and record.leaderboard and not record.sent_at and record.leaderboard not in reached:
            await self._describe(record.leaderboard)
            reached[record.leaderboard] = None
        await self._follow_clock()
        async with self._writing:
            if (record := self._read(name)) is None:
                return
            if not record.sent_at:
                await self._write(name, f"{int(time.time() * 1000)}\n{record.body}")
        try:
            place = await self._send(record)
        except LaurelError as error:
            if is_about_size(error) and record.fields.get("attachment") and not record.is_run(self._notes("verified")):
                await self._amend(name, {field: value for field, value in record.fields.items() if field != "attachment"}, record.sent_at)
                await self._settle(name, reached, record.fields)
            elif is_hold(error) and (error.code != "unknown_leaderboard" or await self._may_return(record.leaderboard)):
                self._hold(name, error)
                reached[record.leaderboard] = None if error.code == "plan_limit" else error
                # This attempt hasn't counted. Only a plan limit shows that no earlier one has.
                await self._amend(name, whole, 0 if error.code == "plan_limit" else record.sent_at)
            elif not is_final(error):
                raise
            elif await self._redate(record, error):
                await self._settle(name, reached)
            elif error.code == "idempotency_key_forgotten" and self._options.on_uncertain:
                await self._finish(record, self._options.on_uncertain)
            else:
                await self._finish(record, self._options.on_refused, error)
        else:
            await self._note("missing", record.leaderboard, None)
            await self._finish(record, self._options.on_sent, place)

    async def _redate(self, record: Record, error: LaurelError) -> bool:
        """Changes a time that the server has refused. False if the error is about something else."""
        if error.code == "time_in_future":
            await self._amend(record.name, record.fields | {"at": None}, 0)
        elif "age_ms" in record.fields and any(each.field.endswith("age_ms") for each in error.errors):
            # Older nodes know only `at`.
            await self._amend(record.name, {field: value for field, value in record.fields.items() if field != "age_ms"}, record.sent_at)
        else:
            return False
        return True

    async def _finish(self, record: Record, handler: Callable[..., object], *outcome: object) -> None:
        await call(handler, record.item, *outcome)
        self._settled_until = self._sent_until
        self._store.remove(record.name)

    async def _send(self, record: Record) -> Place:
        if record.name < self._last_sent:
            self._sent_until = self._settled_until = 0
        self._last_sent = record.name
        if (at := record.device_time) is None:
            return await self._session.submit(record.body or "?", record.item.key, record.sent_at)
        fields = {field: value for field, value in record.fields.items() if field != "at"}
        elapsed = int((time.time() - max(at, self._settled_until)) * 1000)
        age = fields["age_ms"] = elapsed if 0 <= elapsed <= AGE_MS_MAX else 0
        try:
            return await self._session.submit(json.dumps(fields, ensure_ascii=False), record.item.key, record.sent_at)
        finally:
            self._sent_until = max(self._sent_until, time.time() - (age - 1) / 1000)

    async def _amend(self, name: str, fields: Document | None, sent_at: float) -> None:
        async with self._writing:
            if record := self._read(name):
                await self._rewrite(name, fields or record.fields, sent_at)

    async def _rewrite(self, name: str, fields: Document, sent_at: float) -> None:
        await self._write(name, f"{int(sent_at * 1000)}\n{json.dumps(fields, ensure_ascii=False)}")

    async def _describe(self, leaderboard: str) -> None:
        """Without a network this fails first, and the score stays unsent."""
        try:
            answer = await self._session.request("GET", f"/v1/leaderboards/{segment(leaderboard)}")
        except LaurelError as error:
            if not is_final(error) and error.code not in ("missing_scope", "shard_corrupted"):
                raise
        else:
            await self._note("columns", leaderboard, answer.get("columns"))
            await self._note("verified", leaderboard, (answer.get("runs") or {}).get("verify"))

    async def _may_return(self, leaderboard: str) -> bool:
        """Whether a missing leaderboard may still be undeleted."""
        now = int(time.time() * 1000)
        since: int = self._notes("missing").get(leaderboard, now)
        await self._note("missing", leaderboard, since)
        return now - since < UNDELETE_MS

    def _spare(self, names: list[str], new: Record) -> Record:
        known, verified = self._notes("columns"), self._notes("verified")
        records = {record.name: record for record in [*map(self._read, names), new] if record and not record.is_run(verified)}
        scores = (comparable(name, record.fields, bool(record.sent_at), known) for name, record in records.items())
        if spare := find_spare([score for score in scores if score]):
            return records[spare]
        raise LaurelError(*FULL)

    async def _drop(self, record: Record) -> None:
        self._dropping.add(record.name)
        self._held.pop(record.name, None)
        try:
            await call(self._options.on_refused, record.item, LaurelError(*FULL))
            self._store.remove(record.name)
        finally:
            self._dropping.remove(record.name)

    def _notes(self, name: str) -> Document:
        """For each leaderboard, `columns` has its columns, `verified` its verifier, and `missing` the time when it went missing."""
        return parse(self._store.read(name) or "") or {}

    async def _note(self, name: str, leaderboard: str, value: object) -> None:
        notes = self._notes(name)
        if notes.pop(leaderboard, None) != value:
            await self._write(name, json.dumps((notes if len(notes) < NOTES_MAX else {}) | ({leaderboard: value} if value else {})))

    def _due(self) -> list[str]:
        names = (name for name in self._names() if name not in self._held or self._held[name].until <= steady())
        return sorted(names, key=lambda name: self._failed_flushes[name] // FAILURES_BEFORE_PASSING)

    def _names(self) -> list[str]:
        return sorted(filter(RECORD_NAME.fullmatch, set(self._store.names()) - self._dropping))

    def _read(self, name: str) -> Record | None:
        if name in self._dropping or (text := self._store.read(name)) is None:
            return None
        sent_at, _, body = text.partition("\n")
        return Record(name, Queued(name[11:], parse(body)), int(sent_at) / 1000 if sent_at.isdecimal() else 0, body)

    async def _write(self, name: str, text: str) -> None:
        await asyncio.to_thread(self._store.write, name, text)
