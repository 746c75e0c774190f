"""A client's live boards. They share one stream, and each polls while that doesn't carry it."""

import asyncio
import time
from collections.abc import AsyncGenerator, Awaitable, Callable
from contextlib import aclosing

from ._errors import LaurelError, backoff, error_of, is_offline
from ._session import OnWaiting, Session, log_reconnection
from ._values import Document, call, search

SUBSCRIPTION_COUNT_MAX = 20
QUERY_LENGTH_MAX = 7000
Read = Callable[[], Awaitable[Document]]


class Subscription:
    def __init__(self, text: str) -> None:
        self.text = text
        self.page: Document = {}
        self.shown: list[object] | None = None
        self.error: Exception | None = None
        self.changed = asyncio.Event()
        self.is_streamed = self.is_refused = False
        self.idle_polls = 0

    def outlasts(self, error: LaurelError) -> bool:
        """A refusal before the first page is the caller's mistake. A later one, such as a deletion, may be undone."""
        if is_offline(error) or error.status >= 500:
            return True
        return bool(self.page) and error.status != 401 and error.code not in ("player_blocked", "invalid_parameter")

    def show(self, data: Document) -> None:
        self.page = self.page | data
        content: list[object] = [self.page.get(name) for name in ("entries", "me", "total", "ranking", "season", "season_over")]
        if "entries" in self.page and content != self.shown:
            self.shown, self.idle_polls = content, 0
            self.changed.set()

    def end(self, error: Exception) -> None:
        self.error = self.error or error
        self.changed.set()


class LiveBoards:
    def __init__(self, session: Session) -> None:
        self._session = session
        self._subscriptions: list[Subscription] = []
        self._connection: asyncio.Task[None] | None = None
        # The backoff outlasts a change of subscriptions.
        self._is_down, self._failures, self._retry_at = False, 0, 0.0

    async def pages(self, text: str, read: Read, on_waiting: OnWaiting | None) -> AsyncGenerator[Document, None]:
        # Tasks survive neither a fork nor their event loop.
        if self._connection and self._connection.get_loop() is not asyncio.get_running_loop():
            self._connection, self._subscriptions = None, []
        self._subscriptions.append(subscription := Subscription(text))
        self._reconnect()
        polling = asyncio.create_task(self._poll(subscription, read, on_waiting or log_reconnection))
        try:
            while await subscription.changed.wait():
                subscription.changed.clear()
                if subscription.error:
                    raise subscription.error
                yield subscription.page
        finally:
            polling.cancel()
            if subscription in self._subscriptions:
                self._subscriptions.remove(subscription)
                self._reconnect()

    async def _poll(self, subscription: Subscription, read: Read, on_waiting: OnWaiting) -> None:
        # A proxy that buffers never fails, so the stream gets two seconds.
        for _ in range(40):
            if not subscription.shown and not self._is_down:
                await asyncio.sleep(0.05)
        try:
            while not subscription.error:
                failure = None if subscription.is_streamed else await self._refresh(subscription, read, on_waiting)
                subscription.idle_polls = 1 if subscription.is_streamed else min(subscription.idle_polls + 1, 3)
                polled = sum(not each.is_streamed for each in self._subscriptions)
                seconds = self._session.poll * max(subscription.idle_polls, polled / 3)
                await asyncio.sleep(0.75 * seconds + backoff(seconds / 2, 0, seconds, failure))
        except Exception as error:
            subscription.end(error)

    async def _refresh(self, subscription: Subscription, read: Read, on_waiting: OnWaiting) -> LaurelError | None:
        try:
            page = await read()
        except LaurelError as error:
            if not subscription.outlasts(error):
                raise
            if not subscription.is_streamed:
                subscription.shown = None
                await call(on_waiting, error)
            return error
        if not subscription.is_streamed:
            subscription.show(page)
        # The leaderboard is back, and only a new stream will carry it.
        if subscription.is_refused:
            self._reconnect()
        return None

    def _reconnect(self) -> None:
        if self._connection:
            self._connection.cancel()
        self._connection = asyncio.create_task(self._connect()) if self._subscriptions else None

    async def _connect(self) -> None:
        pairs = list(dict.fromkeys(search({"subscription": each.text}) for each in self._subscriptions))[:SUBSCRIPTION_COUNT_MAX]
        while len(query := "&".join(pairs)) > QUERY_LENGTH_MAX:
            pairs.pop()
        while not all(each.error for each in self._subscriptions):
            for each in self._subscriptions:
                each.is_streamed = each.is_refused = False
            # Changes that come together cause one reconnection.
            await asyncio.sleep(max(0.05, self._retry_at - time.monotonic()))
            start, failure = time.monotonic(), None
            try:
                async with aclosing(self._session.stream(f"/v1/live?{query}")) as events:
                    async for name, data in events:
                        self._dispatch(name, data)
            except Exception as error:
                failure = error
            # Polling finds out whether any other error concerns a ranking.
            if isinstance(failure, LaurelError) and (failure.code == "player_blocked" or failure.status == 401) and not is_offline(failure):
                for each in self._subscriptions:
                    each.end(failure)
                return
            count = 0 if time.monotonic() - start > 60 else self._failures
            self._is_down, self._failures = True, count + 1
            self._retry_at = time.monotonic() + backoff(5 * self._session.delay, count, 120, failure)

    def _dispatch(self, name: str, data: Document) -> None:
        self._is_down = False
        for each in self._subscriptions:
            if each.text != data["subscription"]:
                continue
            if name == "refused":
                each.is_refused = True
                if not each.outlasts(error := error_of(data, data["status"])):
                    each.end(error)
            elif name in ("page", "me"):
                each.is_streamed |= name == "page"
                each.show(data)
