"""The client for asyncio."""

from collections.abc import AsyncGenerator, Mapping, Sequence
from datetime import datetime
from typing import Any, Self, Unpack

from ._account import AccountLogin, Device, Login, Player, SourceGuest, TransferCode, proof_of
from ._errors import LaurelError, error_of
from ._leaderboard import AsyncLeaderboard
from ._live import LiveBoards
from ._queue import AsyncQueue, QueueOptions
from ._session import OnWaiting, Options, Session
from ._values import Document, Place, Update, moment, search, segment, submission


class AsyncLaurel:
    """`url` is such as https://scores.example, without /v1. With a queue, create it inside the running event loop."""

    def __init__(self, url: str, *, queue: QueueOptions | None = None, **options: Unpack[Options]) -> None:
        if queue:
            options.setdefault("store", queue.store)
        self._session = Session(url, options)
        self._live = LiveBoards(self._session)
        self._account = self._session.account
        self._queue = AsyncQueue(self._session, queue) if queue else None

    @property
    def queue(self) -> AsyncQueue:
        if self._queue is None:
            raise AttributeError("The client has no queue: create it with queue=QueueOptions(…).")
        return self._queue

    def leaderboard(self, name: str, /) -> AsyncLeaderboard:
        return AsyncLeaderboard(self._session, self._live, name)

    @property
    def user(self) -> str | None:
        """The signed-in player's ID, also offline. It is the default `user` of the calls below."""
        return self._account.user

    async def sign_in(self, **login: Unpack[Login]) -> Player:
        """Without a login, resumes the stored player (also offline) or creates a guest. A login replaces the stored player."""
        return await self._account.sign_in(login)

    async def sign_out(self) -> None:
        """Forgets the player. A guest without a linked account or a second device is lost."""
        await self._account.sign_out()

    async def link(self, **login: Unpack[AccountLogin]) -> None:
        """Lets the guest sign in with this account from now on."""
        await self.request("POST", f"{self._player()}/links", proof_of(login))

    async def transfer_code(self, user: str | None = None) -> TransferCode:
        """A single-use code that signs the guest in on another device. Other users need the admin scope."""
        answer = await self.request("POST", f"{self._player(user)}/transfer-codes")
        return TransferCode(answer["code"], answer["expires_in"])

    async def devices(self, user: str) -> list[Device]:
        """A player's devices, oldest first. Needs the admin scope."""
        answer = await self.request("GET", f"{self._player(user)}/devices")
        return [Device(row["id"], row["method"], moment(row["signed_in_at"]), row["signed_out"]) for row in answer["devices"]]

    async def sign_out_device(self, user: str, device: str) -> None:
        """Ends the secret and tokens of a device, or of `all`. Needs the admin scope."""
        await self.request("POST", f"{self._player(user)}/sign-out", {"device": device})

    async def block(self, user: str, seconds: int | None = None) -> None:
        """Refuses a player's requests and sign-ins, permanently by default. Needs the admin scope."""
        await self.request("PUT", f"/v1/blocked/{segment(user)}" + ("" if seconds is None else f"?seconds={seconds}"))

    async def unblock(self, user: str) -> None:
        """Ends a player's block. Needs the admin scope."""
        await self.request("DELETE", f"/v1/blocked/{segment(user)}")

    async def source_guests(self, user: str) -> list[SourceGuest]:
        """The guests who recently signed in from the same address as this one, newest first. Needs the admin scope."""
        answer = await self.request("GET", f"{self._player(user)}/source")
        return [SourceGuest(row["user"], datetime.fromisoformat(row["signed_in_at"]), row["blocked"]) for row in answer["guests"]]

    async def moderate_source(self, user: str, action: str, seconds: int | None = None) -> list[str]:
        """Applies hide, show, block or unblock to all of `source_guests`, and returns their IDs. Needs the admin scope."""
        body = {"action": action, **({} if seconds is None else {"seconds": seconds})}
        return list((await self.request("POST", f"{self._player(user)}/source", body))["users"])

    async def rotate_device_key(self) -> None:
        """Devices get a new secret when they renew their token. Needs the admin scope."""
        await self.request("POST", "/v1/device-keys/rotate")

    async def retire_device_keys(self) -> None:
        """Signs out the devices that haven't renewed since the last rotation. Needs the admin scope."""
        await self.request("POST", "/v1/device-keys/retire")

    async def profile(self, user: str | None = None) -> Player:
        return await self._account.remember(await self.request("GET", self._player(user)))

    async def set_name(self, name: str | None, user: str | None = None) -> Player:
        return await self._account.remember(await self.request("PUT", self._player(user), {"name": name}))

    async def reset_name(self, user: str | None = None) -> None:
        """Clears the player's own name. For another user it needs the admin scope, and blocks that name for them."""
        if user in (None, self.user):
            await self.set_name(None)
        else:
            await self.request("DELETE", f"{self._player(user)}/name")

    async def find_players(self, prefix: str, *, limit: int | None = None) -> list[Player]:
        """Players whose names start with `prefix`."""
        answer = await self.request("GET", "/v1/players?" + search({"prefix": prefix, "limit": limit}))
        return [Player(row["user"], row.get("name")) for row in answer["players"]]

    async def export_user(self, user: str | None = None) -> Document:
        """Everything that the project stores about a user, as the server wrote it. Other users need the admin scope."""
        return dict(await self.request("GET", f"/v1/users/{segment(self._account.user_or_own(user))}/export"))

    async def erase_user(self, user: str | None = None) -> None:
        """Erases a user on the server, and their session and queued scores here. Other users need the admin scope."""
        user, query = self._account.user_or_own(user), ""
        while cursor := (await self.request("DELETE", f"/v1/users/{segment(user)}?{query}"))["next"]:
            query = search({"cursor": cursor})
        if self._queue:
            await self._queue.discard(user)
        if user == self.user:
            await self.sign_out()

    async def submit_batch(self, updates: Sequence[Update], *, key: str | None = None) -> list[Place | LaurelError]:
        """Up to 1000 scores, each of which succeeds or fails independently."""
        return [error_of(row, row["status"]) if "code" in row else Place.of(row) for row in await self._submit_all("update", updates, key)]

    async def submit_atomic(self, updates: Sequence[Update], *, key: str | None = None) -> list[Place]:
        """Up to 100 scores, all or none."""
        return [Place.of(row) for row in await self._submit_all("atomic", updates, key)]

    async def request(self, method: str, path: str, body: object = None, headers: Mapping[str, str] | None = None) -> Any:
        """Calls any route. A string is sent as it is. Returns JSON as the server wrote it, the text of an export, or None."""
        return await self._session.request(method, path, body, headers)

    def events(self, path: str, *, on_waiting: OnWaiting | None = None) -> AsyncGenerator[tuple[str, Any], None]:
        """Follows any live route. Yields the name (page, me or overtaken) and the data of each event."""
        return self._session.events(path, on_waiting)

    async def close(self) -> None:
        """Ends the queue's work and idle connections. Queued scores stay in their store."""
        if self._queue:
            await self._queue.close()
        self._session.pool.close()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.close()

    def _player(self, user: str | None = None) -> str:
        return f"/v1/players/{segment(self._account.user_or_own(user))}"

    async def _submit_all(self, route: str, updates: Sequence[Update], key: str | None) -> Any:
        body = '{"updates":[%s]}' % ",".join(submission(**update) for update in updates)
        return (await self._session.request("POST", f"/v1/scores/{route}", body, key=key))["results"]
