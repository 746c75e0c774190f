"""Client of the Laurel leaderboard server: `Laurel` blocks, `AsyncLaurel` is for asyncio."""

from ._account import Device, Player, SourceGuest, TransferCode
from ._blocking import Laurel, Leaderboard, Page, Queue
from ._client import AsyncLaurel
from ._contests import Column, Definition, Group, Groups, Season, Seasons, Standing, Tournament
from ._errors import FieldError, LaurelError
from ._leaderboard import AsyncLeaderboard, AsyncPage
from ._queue import AsyncQueue, Queued, QueueOptions
from ._results import ErasedPlace, ErasedPlaces, Placing, SeasonResult, Winner, Winners
from ._statistics import Bucket, Distance, Mark, ScorePlace, ScoreRange, Tier, Tiers
from ._store import DirectoryStore, Store
from ._strikes import EntryChange, RecordedScore, ScorePage, StrikeOutcome
from ._tokens import player_token
from ._values import Entry, Place, Ranks, Score, Update, WindowPlace

__all__ = [
    "AsyncLaurel", "AsyncLeaderboard", "AsyncPage", "AsyncQueue", "Bucket", "Column", "Definition", "Device", "DirectoryStore", "Distance",
    "Entry", "EntryChange", "ErasedPlace", "ErasedPlaces", "FieldError", "Group", "Groups", "Laurel", "LaurelError", "Leaderboard", "Mark",
    "Page", "Place", "Placing", "Player", "Queue", "QueueOptions", "Queued", "Ranks", "RecordedScore", "Score", "ScorePage", "ScorePlace",
    "ScoreRange", "Season", "SeasonResult", "Seasons", "SourceGuest", "Standing", "Store", "StrikeOutcome", "Tier", "Tiers", "Tournament",
    "TransferCode", "Update", "WindowPlace", "Winner", "Winners", "player_token",
]
