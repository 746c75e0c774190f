"""The client for asyncio."""

import secrets
from collections.abc import AsyncGenerator, Awaitable, Callable, Mapping, Sequence
from contextlib import aclosing
from dataclasses import dataclass, field
from typing import Any, Self, Unpack
from urllib.parse import urlencode

from ._errors import LaurelError
from ._queue import AsyncQueue, QueueOptions
from ._results import SeasonQuery, SeasonResult, Winner, Winners
from ._session import Options, Session
from ._strikes import ScorePage, StrikeOptions, StrikeOutcome
from ._values import Details, Document, Entry, Paging, Place, Query, Ranking, Ranks, Rows, Scores, moment, segment, submission


class AsyncLaurel:
    """`url` is such as https://scores.example, without /v1. With a queue, create it inside the running event loop."""

    def __init__(self, url: str, *, queue: QueueOptions | None = None, **options: Unpack[Options]) -> None:
        self._session = Session(url, options)
        self._queue = AsyncQueue(self._session, queue) if queue else None

    @property
    def queue(self) -> AsyncQueue:
        if self._queue is None:
            raise AttributeError("The client has no queue: create it with queue=QueueOptions(…).")
        return self._queue

    def leaderboard(self, name: str, /) -> "AsyncLeaderboard":
        return AsyncLeaderboard(self._session, name)

    async def export_user(self, user: str) -> Document:
        """Everything that the project stores about a user, as the server wrote it. Needs the admin scope."""
        return dict(await self._session.request("GET", f"/v1/users/{segment(user)}/export"))

    async def request(self, method: str, path: str, body: object = None, headers: Mapping[str, str] | None = None) -> Any:
        """Calls any route. A string is sent as it is. Returns JSON as the server wrote it, the text of an export, or None."""
        return await self._session.request(method, path, body, headers)

    def events(self, path: str) -> AsyncGenerator[tuple[str, Any], None]:
        """Follows any live route. Yields the name (page, me or overtaken) and the data of each event."""
        return self._session.events(path)

    async def close(self) -> None:
        """Ends the queue's work and idle connections. Queued scores stay in their store."""
        if self._queue:
            await self._queue.close()
        self._session.pool.close()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.close()


@dataclass(frozen=True)
class AsyncPage(Rows):
    _turn: Callable[[str], Awaitable["AsyncPage | None"]] = field(repr=False, compare=False)

    async def next(self) -> "AsyncPage | None":
        """None after the last page."""
        return await self._turn("next")

    async def prev(self) -> "AsyncPage | None":
        return await self._turn("prev")


class AsyncLeaderboard:
    def __init__(self, session: Session, name: str) -> None:
        self._session, self.id = session, name

    async def submit(self, user: str, score: Scores, *, key: str | None = None, **details: Unpack[Details]) -> Place:
        """Returns when the score is durable. `key` is the idempotency key, by default a random one."""
        return await self._session.submit(submission(self.id, user, score, details), key)

    async def top(self, **query: Unpack[Query]) -> AsyncPage:
        return self._page(await self._read("top", query), query)

    async def around(self, user: str, *, radius: int = 5, **query: Unpack[Ranking]) -> AsyncPage:
        return self._page(await self._read(f"around/{segment(user)}", {**query, "radius": radius}), {**query, "user": user})

    async def rank(self, user: str, **query: Unpack[Ranking]) -> Entry | None:
        """None if the user has no entry."""
        try:
            return Entry.of(await self._read(f"rank/{segment(user)}", query))
        except LaurelError as error:
            if error.code == "unknown_user":
                return None
            raise

    async def ranks(self, users: Sequence[str], *, by_rank: bool = False, **query: Unpack[Ranking]) -> Ranks:
        """Up to 500 users, in the given order, or with `by_rank` in that of their ranks."""
        answer = await self._session.request("POST", self._path("ranks", {**query, "sorted": by_rank or None}), {"users": users})
        return Ranks([Entry.of(row) for row in answer["entries"]], answer["not_found"], answer["total"])

    async def live(self, **query: Unpack[Query]) -> AsyncGenerator[AsyncPage, None]:
        """Yields the page at once and after changes, and reconnects by itself."""
        board: Document = {}
        async with aclosing(self._session.events(self._path("live", query))) as events:
            async for name, data in events:
                if name in ("page", "me") and "entries" in (board := board | data):
                    yield self._page(board, query)

    async def result(self, *, window: str, **query: Unpack[SeasonQuery]) -> SeasonResult:
        """A season's state and a page of its places. Needs the admin scope."""
        return SeasonResult.of(await self._read("result", {**query, "window": window}))

    async def confirm(self, *, window: str, season: str) -> SeasonResult:
        """Settles a held result, which allows claims. Needs the admin scope."""
        return SeasonResult.of(await self._session.request("POST", self._path("result/confirm", {"window": window, "season": season})))

    async def rewards(self, *, window: str, **query: Unpack[SeasonQuery]) -> Winners:
        """A page of a season's winners."""
        return Winners.of(await self._read("rewards", {**query, "window": window}))

    async def claim(self, user: str, *, window: str, season: str, key: str | None = None) -> Winner:
        """Succeeds for only one idempotency key, by default a random one. Store your own first, to retry after a crash."""
        return await self._pay("claim", user, window, season, key)

    async def upgrade(self, user: str, *, window: str, season: str, key: str | None = None) -> Winner:
        """Replaces a claim with the better reward that the user's place has earned since. Needs the admin scope."""
        return await self._pay("upgrade", user, window, season, key)

    async def scores(self, user: str, **query: Unpack[Paging]) -> ScorePage:
        """A user's submitted scores, newest first. Needs the admin scope."""
        return ScorePage.of(await self._read(f"scores/{segment(user)}", query), "scores")

    async def strikes(self, *, user: str | None = None, **query: Unpack[Paging]) -> ScorePage:
        """The struck scores. Needs the admin scope."""
        return ScorePage.of(await self._read("strikes", {**query, "user": user}), "strikes")

    async def strike(self, score_id: str, **options: Unpack[StrikeOptions]) -> StrikeOutcome:
        """Takes a score out of every ranking. Needs the admin scope."""
        return StrikeOutcome.of(await self._session.request("PUT", self._path(f"strikes/{segment(score_id)}", options)))

    async def restore(self, score_id: str, **options: Unpack[StrikeOptions]) -> StrikeOutcome:
        """Undoes a strike. Needs the admin scope."""
        return StrikeOutcome.of(await self._session.request("DELETE", self._path(f"strikes/{segment(score_id)}", options)))

    async def _pay(self, action: str, user: str, window: str, season: str, key: str | None) -> Winner:
        path = self._path(f"rewards/{segment(user)}/{action}", {"window": window, "season": season})
        return Winner.of(await self._session.request("POST", path, key=key or secrets.token_hex(16)))

    def _page(self, page: Document, query: Mapping[str, object]) -> AsyncPage:
        async def turn(way: str) -> AsyncPage | None:
            return self._page(await self._read("top", {**query, "from_rank": None, "cursor": page[way]}), query) if page[way] else None

        me = Entry.of(page["me"]) if page.get("me") else None
        return AsyncPage([Entry.of(row) for row in page["entries"]], me, page["total"], page["season"], moment(page["next_reset"]), turn)

    async def _read(self, route: str, query: Mapping[str, object]) -> Any:
        return await self._session.request("GET", self._path(route, query))

    def _path(self, route: str, query: Mapping[str, object]) -> str:
        pairs = {name: str(value).lower() if isinstance(value, bool) else value for name, value in query.items() if value is not None}
        return f"/v1/leaderboards/{segment(self.id)}/{route}?{urlencode(pairs)}"
