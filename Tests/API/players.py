"""Tests that act with players' tokens."""

import base64

from laureld import Document
from player_tokens import SECRET, token
from restartable import NodeTest
from waiting import eventually

SIGNER = {"id": "k", "algorithm": "HS256", "material": base64.b64encode(SECRET.encode()).decode()}


def player(user: str) -> str:
    return token(user, project="play")


class PlayerTest(NodeTest):
    offline_seconds: int | None = None

    def setUp(self) -> None:
        age = {} if self.offline_seconds is None else {"offline_seconds_max": self.offline_seconds}
        self.configure(player_tokens={"keys": [SIGNER], **age})
        eventually(lambda: "leaderboards" in self.node.ask("GET", "/v1/leaderboards", key=player("ann")))

    def configure(self, **settings: object) -> None:
        self.node.administer("PATCH", "/projects/play/settings", settings)

    def events(self, query: str, key: str | None = None) -> list[Document]:
        return list(self.node.ask("GET", f"/v1/events?{query}", key=key)["events"])
