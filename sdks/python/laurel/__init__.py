"""Client of the Laurel leaderboard server: `Laurel` blocks, `AsyncLaurel` is for asyncio."""

from ._blocking import Laurel, Leaderboard, Page, Queue
from ._client import AsyncLaurel, AsyncLeaderboard, AsyncPage
from ._errors import FieldError, LaurelError
from ._queue import AsyncQueue, Queued, QueueOptions
from ._store import DirectoryStore, Store
from ._values import Entry, Place, Ranks, Score, WindowPlace

__all__ = [
    "AsyncLaurel", "AsyncLeaderboard", "AsyncPage", "AsyncQueue", "DirectoryStore", "Entry", "FieldError", "Laurel", "LaurelError",
    "Leaderboard", "Page", "Place", "Queue", "QueueOptions", "Queued", "Ranks", "Score", "Store", "WindowPlace",
]
