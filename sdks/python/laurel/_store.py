"""Where the queue keeps its scores, and the client its signed-in player."""

import os
import secrets
from pathlib import Path
from typing import Protocol


class Store(Protocol):
    """Named texts. `write` replaces one as a whole, and returns when it is stored."""

    def names(self) -> list[str]: ...
    def read(self, name: str) -> str | None: ...
    def write(self, name: str, text: str) -> None: ...
    def remove(self, name: str) -> None: ...


class DirectoryStore:
    """One player's records as files in a directory, which is created if need be."""

    def __init__(self, directory: str | os.PathLike[str]) -> None:
        self._directory = Path(directory).absolute()
        self._directory.mkdir(parents=True, exist_ok=True)

    def names(self) -> list[str]:
        return os.listdir(self._directory)

    def read(self, name: str) -> str | None:
        try:
            return (self._directory / name).read_bytes().decode(errors="replace")
        except FileNotFoundError:
            return None

    def write(self, name: str, text: str) -> None:
        draft = self._directory / f".{secrets.token_hex(16)}"
        if name == "session":
            # It holds a device secret.
            draft.touch(0o600)
        with draft.open("wb") as file:
            file.write(text.encode())
            file.flush()
            os.fsync(file)
        draft.replace(self._directory / name)
        if os.name == "posix":
            directory = os.open(self._directory, os.O_RDONLY)
            try:
                os.fsync(directory)
            finally:
                os.close(directory)

    def remove(self, name: str) -> None:
        (self._directory / name).unlink(missing_ok=True)
