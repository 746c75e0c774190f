"""The client that blocks. It has the calls of the one for asyncio, and runs them on one thread for each process."""

import asyncio
import os
import sys
import threading
from collections.abc import AsyncGenerator, Callable, Coroutine, Generator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import partial
from typing import Any, Self, TypeVar, Unpack

from ._account import AccountLogin, Device, Login, Player, ProfileChange, SourceGuest, TransferCode
from ._client import AsyncLaurel
from ._contests import Definition, Group, GroupQuery, Groups, Seasons, Tournament
from ._errors import LaurelError
from ._friends import ClaimableReward, FriendCode, InboxPage, Overtaking, PlayerCircle, PlayerPage
from ._leaderboard import AsyncLeaderboard, AsyncPage
from ._levels import LevelPage, LevelQuery, LevelSettings, ListedLevel
from ._queue import AsyncQueue, QueueOptions
from ._results import (
    ClaimedPrizes,
    ErasedPlaces,
    PlaceQuery,
    RewardScope,
    SeasonQuery,
    SeasonResult,
    SeasonWinners,
    Winner,
    WinnerQuery,
    Winners,
)
from ._runs import RecordedRun, ReopenedRuns, RunPage, RunQuery, RunSelection, RunTicket, RunVerdict
from ._session import OnWaiting, Options
from ._standings import Adjustment, AdjustmentPage, AdjustmentQuery
from ._statistics import Bounds, Bucket, Mark, RangeQuery, ScorePlace, ScoreRange, TierQuery, Tiers
from ._strikes import ScorePage, StrikeOptions, StrikeOutcome
from ._values import (
    Details,
    Document,
    Entry,
    EntryQuery,
    FriendsQuery,
    Paging,
    Place,
    Query,
    Ranking,
    RankingName,
    Ranks,
    Rows,
    Score,
    Scores,
    Selection,
    Update,
    call,
)

Result = TypeVar("Result")
# By process, since a thread doesn't survive a fork.
LOOPS: dict[int, asyncio.AbstractEventLoop] = {}


def wait(work: Coroutine[Any, Any, Result]) -> Result:
    if os.getpid() not in LOOPS:
        loop = asyncio.new_event_loop()
        if LOOPS.setdefault(os.getpid(), loop) is loop:
            threading.Thread(target=loop.run_forever, name="laurel", daemon=True).start()
        else:
            loop.close()
    future = asyncio.run_coroutine_threadsafe(work, LOOPS[os.getpid()])
    try:
        return future.result()
    finally:
        future.cancel()


def iterate(values: AsyncGenerator[Result, None]) -> Generator[Result, None, None]:
    while True:
        # An interrupted wait cancels the generator.
        value = wait(call(values.__anext__))
        try:
            yield value
        except GeneratorExit:
            if not sys.is_finalizing():
                asyncio.run_coroutine_threadsafe(call(values.aclose), LOOPS[os.getpid()])
            raise


def aside(function: Callable[..., Any]) -> Callable[..., Any]:
    """A function of the game may block, or call the client. So it gets another thread."""
    return partial(asyncio.to_thread, function)


class Laurel:
    """`url` is such as https://scores.example, without /v1. Threads can share a client."""

    def __init__(self, url: str, *, queue: QueueOptions | None = None, **options: Unpack[Options]) -> None:
        if "token" in options:
            options["token"] = aside(options["token"])
        if queue:
            queue = replace(
                queue, on_refused=aside(queue.on_refused), on_sent=aside(queue.on_sent), on_waiting=aside(queue.on_waiting),
                on_uncertain=aside(queue.on_uncertain) if queue.on_uncertain else None)
        self._client: AsyncLaurel = wait(call(lambda: AsyncLaurel(url, queue=queue, **options)))

    @property
    def queue(self) -> "Queue":
        return Queue(self._client.queue)

    def leaderboard(self, name: str, /) -> "Leaderboard":
        return Leaderboard(self._client.leaderboard(name))

    @property
    def user(self) -> str | None:
        """The signed-in player's ID, also offline. It is the default `user` of the calls below."""
        return self._client.user

    def sign_in(self, **login: Unpack[Login]) -> Player:
        """Without a login, resumes the stored player (also offline) or creates a guest. A login replaces the stored player."""
        return wait(self._client.sign_in(**login))

    def sign_out(self) -> None:
        """Forgets the player. A guest without a linked account or a second device is lost."""
        wait(self._client.sign_out())

    def link(self, **login: Unpack[AccountLogin]) -> None:
        """Lets the guest sign in with this account from now on."""
        wait(self._client.link(**login))

    def transfer_code(self, user: str | None = None) -> TransferCode:
        """A single-use code that signs the guest in on another device. Other users need the admin scope."""
        return wait(self._client.transfer_code(user))

    def devices(self, user: str) -> list[Device]:
        """A player's devices, oldest first. Needs the admin scope."""
        return wait(self._client.devices(user))

    def sign_out_device(self, user: str, device: str) -> None:
        """Ends the secret and tokens of a device, or of `all`. Needs the admin scope."""
        wait(self._client.sign_out_device(user, device))

    def block(self, user: str, seconds: int | None = None) -> None:
        """Refuses a player's requests and sign-ins, permanently by default. Needs the admin scope."""
        wait(self._client.block(user, seconds))

    def unblock(self, user: str) -> None:
        """Ends a player's block. Needs the admin scope."""
        wait(self._client.unblock(user))

    def source_guests(self, user: str) -> list[SourceGuest]:
        """The guests who recently signed in from the same address as this one, newest first. Needs the admin scope."""
        return wait(self._client.source_guests(user))

    def moderate_source(self, user: str, action: str, seconds: int | None = None) -> list[str]:
        """Applies hide, show, block or unblock to all of `source_guests`, and returns their IDs. Needs the admin scope."""
        return wait(self._client.moderate_source(user, action, seconds))

    def rotate_device_key(self) -> None:
        """Devices get a new secret when they renew their token. Needs the admin scope."""
        wait(self._client.rotate_device_key())

    def retire_device_keys(self) -> None:
        """Signs out the devices that haven't renewed since the last rotation. Needs the admin scope."""
        wait(self._client.retire_device_keys())

    def profile(self, user: str | None = None) -> Player:
        return wait(self._client.profile(user))

    def set_name(self, name: str | None, user: str | None = None) -> Player:
        return wait(self._client.set_name(name, user))

    def reset_name(self, user: str | None = None) -> None:
        """Clears the player's own name. For another user it needs the admin scope, and blocks that name for them."""
        wait(self._client.reset_name(user))

    def find_players(self, prefix: str, *, limit: int | None = None) -> list[Player]:
        """Players whose names start with `prefix`."""
        return wait(self._client.find_players(prefix, limit=limit))

    def set_profile(self, user: str | None = None, **change: Unpack[ProfileChange]) -> Player:
        """Changes the given fields, and keeps the others."""
        return wait(self._client.set_profile(user, **change))

    def follow(self, other: str, user: str | None = None) -> None:
        """Can fail with `follow_refused` or, beyond 500, `limit_reached`."""
        wait(self._client.follow(other, user))

    def unfollow(self, other: str, user: str | None = None) -> None:
        wait(self._client.unfollow(other, user))

    def remove_follower(self, other: str, user: str | None = None) -> None:
        """They may follow again."""
        wait(self._client.remove_follower(other, user))

    def block_follower(self, other: str, user: str | None = None) -> None:
        """Ends and prevents following in both directions."""
        wait(self._client.block_follower(other, user))

    def unblock_follower(self, other: str, user: str | None = None) -> None:
        wait(self._client.unblock_follower(other, user))

    def following(self, user: str | None = None, **paging: Unpack[Paging]) -> PlayerPage:
        return wait(self._client.following(user, **paging))

    def followers(self, user: str | None = None, **paging: Unpack[Paging]) -> PlayerPage:
        return wait(self._client.followers(user, **paging))

    def blocked_followers(self, user: str | None = None, **paging: Unpack[Paging]) -> PlayerPage:
        return wait(self._client.blocked_followers(user, **paging))

    def set_following(self, users: Sequence[str], user: str) -> list[str]:
        """Replaces the whole list, and returns the users that it skipped. Needs a secret key."""
        return wait(self._client.set_following(users, user))

    def friend_code(self, user: str | None = None) -> FriendCode:
        """The player's current code, or a new one."""
        return wait(self._client.friend_code(user))

    def revoke_friend_code(self, user: str | None = None) -> None:
        wait(self._client.revoke_friend_code(user))

    def add_friend(self, code: str, user: str | None = None) -> Player:
        """Makes the player and the code's owner follow each other. Can fail with `invalid_code`."""
        return wait(self._client.add_friend(code, user))

    def circles(self, user: str | None = None) -> list[PlayerCircle]:
        return wait(self._client.circles(user))

    def circle(self, circle: str) -> PlayerCircle:
        return wait(self._client.circle(circle))

    def create_circle(self, name: str, user: str | None = None) -> PlayerCircle:
        """If the player already owns a circle of this name, returns that."""
        return wait(self._client.create_circle(name, user))

    def join_circle(self, code: str, user: str | None = None) -> PlayerCircle:
        """Can fail with `invalid_code` or `limit_reached`."""
        return wait(self._client.join_circle(code, user))

    def rename_circle(self, circle: str, name: str) -> PlayerCircle:
        return wait(self._client.rename_circle(circle, name))

    def renew_circle_code(self, circle: str) -> PlayerCircle:
        """The old code stops working. Members stay."""
        return wait(self._client.renew_circle_code(circle))

    def delete_circle(self, circle: str) -> None:
        wait(self._client.delete_circle(circle))

    def add_circle_member(self, circle: str, user: str) -> None:
        """Needs a secret key."""
        wait(self._client.add_circle_member(circle, user))

    def remove_circle_member(self, circle: str, user: str) -> None:
        """For the circle's owner."""
        wait(self._client.remove_circle_member(circle, user))

    def leave_circle(self, circle: str, user: str | None = None) -> None:
        wait(self._client.leave_circle(circle, user))

    def inbox(self, user: str | None = None, *, leaderboard: str | None = None, cursor: str | None = None) -> InboxPage:
        """A page of who has overtaken the player, and what they can claim. Reading marks nothing."""
        return wait(self._client.inbox(user, leaderboard=leaderboard, cursor=cursor))

    def mark_inbox_read(self, receipt: str | None, user: str | None = None) -> None:
        """Call it with the receipt of each page that you have shown, even an empty one."""
        wait(self._client.mark_inbox_read(receipt, user))

    def ghost(self, item: Overtaking) -> bytes | None:
        """The rival's attachment, if there is one."""
        return wait(self._client.ghost(item))

    def claim_reward(self, item: ClaimableReward, user: str | None = None, *, key: str | None = None) -> Winner:
        """Claims a reward from the inbox. Store your own key first, to retry after a crash."""
        return wait(self._client.claim_reward(item, user, key=key))

    def export_user(self, user: str | None = None) -> Document:
        """Everything that the project stores about a user, as the server wrote it. Other users need the admin scope."""
        return wait(self._client.export_user(user))

    def erase_user(self, user: str | None = None) -> None:
        """Erases a user on the server, and their session and queued scores here. Other users need the admin scope."""
        wait(self._client.erase_user(user))

    def submit_batch(self, updates: Sequence[Update], *, key: str | None = None) -> list[Place | LaurelError]:
        """Up to 1000 scores, each of which succeeds or fails independently."""
        return wait(self._client.submit_batch(updates, key=key))

    def submit_atomic(self, updates: Sequence[Update], *, key: str | None = None) -> list[Place]:
        """Up to 100 scores, all or none."""
        return wait(self._client.submit_atomic(updates, key=key))

    def request(self, method: str, path: str, body: object = None, headers: Mapping[str, str] | None = None) -> Any:
        """Calls any route. A string is sent as it is. Returns JSON as the server wrote it, the text of an export, or None."""
        return wait(self._client.request(method, path, body, headers))

    def events(self, path: str, *, on_waiting: OnWaiting | None = None) -> Generator[tuple[str, Any], None, None]:
        """Follows any live route. Yields the name (page, me or overtaken) and the data of each event."""
        return iterate(self._client.events(path, on_waiting=aside(on_waiting) if on_waiting else None))

    def close(self) -> None:
        """Ends the queue's work and idle connections. Queued scores stay in their store."""
        wait(self._client.close())

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


@dataclass(frozen=True)
class Page(Rows):
    _page: AsyncPage = field(repr=False, compare=False)

    @classmethod
    def of(cls, page: AsyncPage) -> Self:
        return cls(page.entries, page.me, page.total, page.season, page.next_reset, page, ranking=page.ranking)

    def next(self) -> "Page | None":
        """None after the last page."""
        return Page.of(page) if (page := wait(self._page.next())) else None

    def prev(self) -> "Page | None":
        return Page.of(page) if (page := wait(self._page.prev())) else None


class Leaderboard:
    def __init__(self, board: AsyncLeaderboard) -> None:
        self._board, self.id = board, board.id

    def submit(self, user: str, score: Scores, *, key: str | None = None, **details: Unpack[Details]) -> Place:
        """Returns when the score is durable. `key` is the idempotency key, by default a random one."""
        return wait(self._board.submit(user, score, key=key, **details))

    def top(self, **query: Unpack[Query]) -> Page:
        return Page.of(wait(self._board.top(**query)))

    def around(self, user: str, *, radius: int = 5, **query: Unpack[EntryQuery]) -> Page:
        return Page.of(wait(self._board.around(user, radius=radius, **query)))

    def rank(self, user: str, **query: Unpack[EntryQuery]) -> Entry | None:
        """None if the user has no entry."""
        return wait(self._board.rank(user, **query))

    def ranks(self, users: Sequence[str], *, by_rank: bool = False, **query: Unpack[EntryQuery]) -> Ranks:
        """Up to 500 users, in the given order, or with `by_rank` in that of their ranks."""
        return wait(self._board.ranks(users, by_rank=by_rank, **query))

    def live(self, *, on_waiting: OnWaiting | None = None, **query: Unpack[Query]) -> Generator[Page, None, None]:
        """Yields the newest page at once and after changes. If stream and polling fail, `on_waiting` or else the log gets the reason."""
        return (Page.of(page) for page in iterate(self._board.live(on_waiting=aside(on_waiting) if on_waiting else None, **query)))

    def friends(self, user: str, **query: Unpack[FriendsQuery]) -> Page:
        """The user and those they follow, or a circle's members. Entries have `relative_rank`."""
        return Page.of(wait(self._board.friends(user, **query)))

    def live_friends(self, user: str, *, on_waiting: OnWaiting | None = None, **query: Unpack[FriendsQuery]) -> Generator[Page, None, None]:
        """Like `live`, for the page of `friends`."""
        pages = self._board.live_friends(user, on_waiting=aside(on_waiting) if on_waiting else None, **query)
        return (Page.of(page) for page in iterate(pages))

    def levels(self, **query: Unpack[LevelQuery]) -> LevelPage:
        """A page of levels with their record holders, for a level select screen."""
        return wait(self._board.levels(**query))

    def set_level(self, value: str, *, by: str | None = None, **settings: Unpack[LevelSettings]) -> ListedLevel:
        """Replaces all settings of a level. Needs the admin scope."""
        return wait(self._board.set_level(value, by=by, **settings))

    def unset_level(self, value: str, *, by: str | None = None) -> None:
        """Removes a level's settings, and keeps its scores. Needs the admin scope."""
        wait(self._board.unset_level(value, by=by))

    def clear_level(self, value: str, *, by: str | None = None, key: str | None = None) -> ListedLevel:
        """Removes a level's scores from all open rankings, once for each key. Needs the admin scope."""
        return wait(self._board.clear_level(value, by=by, key=key))

    def undo_level_clear(self, value: str, *, by: str | None = None) -> ListedLevel:
        """Brings back the scores of the last clear, for seven days and unless the level has new ones. Needs the admin scope."""
        return wait(self._board.undo_level_clear(value, by=by))

    def purge_level(self, value: str, *, by: str | None = None, force: bool = False) -> bool:
        """Deletes a level and all its scores for good. False if that continues in the background. Needs the admin scope."""
        return wait(self._board.purge_level(value, by=by, force=force))

    def remove_level_entry(self, user: str, ranking: str, *, force: bool = False) -> None:
        """Removes a user's result on one level, named like "track:alps". Needs the admin scope."""
        wait(self._board.remove_level_entry(user, ranking, force=force))

    def adjustments(self, **query: Unpack[AdjustmentQuery]) -> AdjustmentPage:
        """The bonus and penalty points of the standings, oldest first. Needs the admin scope."""
        return wait(self._board.adjustments(**query))

    def add_adjustment(
        self, user: str, points: Score, reason: str, *, at: datetime | None = None, force: bool = False, key: str | None = None,
    ) -> Adjustment:
        """Adds to a user's total, once for each key. `force` allows a season that has ended. Needs the admin scope."""
        return wait(self._board.add_adjustment(user, points, reason, at=at, force=force, key=key))

    def remove_adjustment(self, adjustment_id: str, *, force: bool = False) -> None:
        """`force` allows a season that has ended. Needs the admin scope."""
        wait(self._board.remove_adjustment(adjustment_id, force=force))

    def attachment(self, user: str, **query: Unpack[RankingName]) -> bytes | None:
        """None if the user has no entry, or the entry has no attachment. Raises `recording_withheld` while its seed is in play."""
        return wait(self._board.attachment(user, **query))

    def start_run(self, user: str, *, dimensions: Mapping[str, str] | None = None, build: str | None = None) -> RunTicket:
        """To finish the run, submit its score with the ticket as `run`, and with the same `dimensions` and `build`."""
        return wait(self._board.start_run(user, dimensions=dimensions, build=build))

    def runs(self, **query: Unpack[RunQuery]) -> RunPage:
        """Oldest first. By default those that wait for a verdict, or with `user` all of that player's."""
        return wait(self._board.runs(**query))

    def run(self, run_id: str) -> RecordedRun:
        """A player's token reads only that player's runs, and a key needs the admin scope."""
        return wait(self._board.run(run_id))

    def run_attachment(self, run_id: str) -> bytes | None:
        """None if the run has no attachment."""
        return wait(self._board.run_attachment(run_id))

    def decide_run(self, run_id: str, verdict: RunVerdict, reason: str | None = None) -> RecordedRun:
        """The player can read the reason. Needs the admin scope."""
        return wait(self._board.decide_run(run_id, verdict, reason))

    def reopen_runs(self, **selection: Unpack[RunSelection]) -> ReopenedRuns:
        """Lets rejected and expired runs wait for a verdict again, by default all. Needs the admin scope."""
        return wait(self._board.reopen_runs(**selection))

    def describe(self) -> Definition:
        return wait(self._board.describe())

    def place(self, score: Scores, *, radius: int | None = None, **query: Unpack[Ranking]) -> ScorePlace:
        """The rank that a new user would have with this score."""
        return wait(self._board.place(score, radius=radius, **query))

    def range(self, **query: Unpack[RangeQuery]) -> ScoreRange:
        return wait(self._board.range(**query))

    def histogram(self, *, buckets: int | None = None, **query: Unpack[Bounds]) -> list[Bucket]:
        return wait(self._board.histogram(buckets=buckets, **query))

    def tiers(self, **query: Unpack[TierQuery]) -> Tiers:
        return wait(self._board.tiers(**query))

    def distribution(self, **query: Unpack[Selection]) -> list[Mark]:
        """The scores that reach the top 1%, 5%, 10% and so on."""
        return wait(self._board.distribution(**query))

    def seasons(self, *, window: str | None = None, **query: Unpack[Paging]) -> Seasons:
        """Newest first."""
        return wait(self._board.seasons(window=window, **query))

    def resets(self, *, window: str | None = None, limit: int | None = None) -> Seasons:
        """Upcoming seasons, soonest first."""
        return wait(self._board.resets(window=window, limit=limit))

    def tournament(self, *, user: str | None = None) -> Tournament:
        """The current season. `me` is about `user`, by default the token's player."""
        return wait(self._board.tournament(user=user))

    def join(self, user: str, *, match: str | None = None) -> Tournament:
        return wait(self._board.join(user, match=match))

    def groups(self, **query: Unpack[GroupQuery]) -> Groups:
        return wait(self._board.groups(**query))

    def group(self, group: str, **query: Unpack[GroupQuery]) -> Group:
        """A group's rank and a page of its members."""
        return wait(self._board.group(group, **query))

    def join_group(self, user: str, group: str, *, by: str | None = None) -> None:
        wait(self._board.join_group(user, group, by=by))

    def leave_group(self, user: str, *, by: str | None = None) -> None:
        wait(self._board.leave_group(user, by=by))

    def result(self, window: str, **query: Unpack[SeasonQuery]) -> SeasonResult:
        """A season's state and a page of its places. Needs the admin scope."""
        return wait(self._board.result(window=window, **query))

    def erased_places(self, window: str, season: str = "previous", **paging: Unpack[PlaceQuery]) -> ErasedPlaces:
        """A page of the places of erased players. Hide a place's `user` to free it. Needs the admin scope."""
        return wait(self._board.erased_places(window=window, season=season, **paging))

    def confirm(self, window: str, season: str) -> SeasonResult:
        """Settles a held result, which allows claims. Needs the admin scope."""
        return wait(self._board.confirm(window=window, season=season))

    def winners(self, window: str, **query: Unpack[WinnerQuery]) -> SeasonWinners:
        """A page of a season's winners in all rankings."""
        return wait(self._board.winners(window=window, **query))

    def claim_all(self, user: str, window: str, season: str, *, key: str | None = None) -> ClaimedPrizes:
        """Claims all of the user's prizes of a season. A retry with the same key, by default a random one, returns them again."""
        return wait(self._board.claim_all(user, window=window, season=season, key=key))

    def rewards(self, window: str, **query: Unpack[SeasonQuery]) -> Winners:
        """A page of a season's winners in one ranking."""
        return wait(self._board.rewards(window=window, **query))

    def claim(self, user: str, window: str, season: str, *, key: str | None = None, **scope: Unpack[RewardScope]) -> Winner:
        """Succeeds for only one idempotency key, by default a random one. Store your own first, to retry after a crash."""
        return wait(self._board.claim(user, window=window, season=season, key=key, **scope))

    def upgrade(self, user: str, window: str, season: str, *, key: str | None = None, **scope: Unpack[RewardScope]) -> Winner:
        """Replaces a claim with the better reward that the user's place has earned since. Needs the admin scope."""
        return wait(self._board.upgrade(user, window=window, season=season, key=key, **scope))

    def scores(self, user: str, **query: Unpack[Paging]) -> ScorePage:
        """A user's submitted scores, newest first. Needs the admin scope."""
        return wait(self._board.scores(user, **query))

    def strikes(self, *, user: str | None = None, **query: Unpack[Paging]) -> ScorePage:
        """The struck scores. Needs the admin scope."""
        return wait(self._board.strikes(user=user, **query))

    def strike(self, score_id: str, **options: Unpack[StrikeOptions]) -> StrikeOutcome:
        """Takes a score out of every ranking. Needs the admin scope."""
        return wait(self._board.strike(score_id, **options))

    def restore(self, score_id: str, **options: Unpack[StrikeOptions]) -> StrikeOutcome:
        """Undoes a strike. Needs the admin scope."""
        return wait(self._board.restore(score_id, **options))


class Queue:
    def __init__(self, queue: AsyncQueue) -> None:
        self._queue = queue

    @property
    def count(self) -> int:
        return self._queue.count

    def submit(self, leaderboard: str, user: str | None, score: Scores, **details: Unpack[Details]) -> str:
        """Stores a score and returns its key. It is sent in the background. With no user, it is the signed-in player's or a new guest's."""
        return wait(self._queue.submit(leaderboard, user, score, **details))

    def flush(self) -> None:
        """Sends now. Returns when the queue is empty, or raises the reason why it isn't."""
        wait(self._queue.flush())
