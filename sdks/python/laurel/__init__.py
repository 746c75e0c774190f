"""Client of the Laurel leaderboard server: `Laurel` blocks, `AsyncLaurel` is for asyncio."""

from ._blocking import Laurel, Leaderboard, Page, Queue
from ._client import AsyncLaurel, AsyncLeaderboard, AsyncPage
from ._errors import FieldError, LaurelError
from ._queue import AsyncQueue, Queued, QueueOptions
from ._results import Placing, SeasonResult, Winner, Winners
from ._store import DirectoryStore, Store
from ._strikes import EntryChange, RecordedScore, ScorePage, StrikeOutcome
from ._values import Entry, Place, Ranks, Score, WindowPlace

__all__ = [
    "AsyncLaurel", "AsyncLeaderboard", "AsyncPage", "AsyncQueue", "DirectoryStore", "Entry", "EntryChange", "FieldError", "Laurel",
    "LaurelError", "Leaderboard", "Page", "Place", "Placing", "Queue", "QueueOptions", "Queued", "Ranks", "RecordedScore", "Score",
    "ScorePage", "SeasonResult", "Store", "StrikeOutcome", "WindowPlace", "Winner", "Winners",
]
