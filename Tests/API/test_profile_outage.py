"""What players and the public see on a cold node while a project's profiles are unavailable."""

import contextlib
import tempfile
import unittest
from pathlib import Path

from client import Client
from fixtures.players import SIGNER
from laureld import Document
from player_tokens import token
from servers import Cluster
from waiting import eventually

DIRECTORY_SHARD = 3
BOARD = "cup"  # On another shard


class OneNode(Cluster):
    size = 1


class ProfileOutage(unittest.TestCase):
    def setUp(self) -> None:
        self.cluster = OneNode(Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-profiles-"))))
        self.addCleanup(self.cluster.close)
        self.cluster.open()

    def ask(self, request: str, body: object = None, *, player: str | None = None) -> Document:
        key = token(player, project="default") if player else (self.cluster.data(0) / "admin.key").read_text().strip()
        with contextlib.closing(Client(self.cluster.ports[0], key)) as client:
            client.send(request, body)
            return client.receive()

    def test_only_a_project_that_uses_anonymity_masks_unreadable_profiles(self) -> None:
        administer, board = self.cluster.administer, f"GET /v1/leaderboards/{BOARD}"

        def lose_profiles() -> None:
            # A change of settings must keep the record of anonymity.
            administer("PATCH /projects/default/settings", {"player_tokens": None})
            administer("PATCH /projects/default/settings", {"player_tokens": {"keys": [SIGNER]}})
            administer(f"POST /shards/{DIRECTORY_SHARD}/quarantine", {"reason": "test"})
            self.cluster.restart()
            eventually(lambda: "id" in self.ask(board))

        def leader() -> tuple[str, str | None]:
            entry = self.ask(f"{board}/top", player="bob")["entries"][0]
            return entry["user"], entry.get("name")

        eventually(lambda: "id" in self.ask("POST /v1/leaderboards", {"id": BOARD}))
        self.assertEqual(self.ask("POST /v1/scores/update", {"leaderboard": BOARD, "user": "ann", "score": 1})["rank"], 1)
        eventually(lambda: "name" in self.ask("PUT /v1/players/ann", {"name": "Ann", "tag": "OWL", "anonymous": False}))
        lose_profiles()
        with self.subTest("nobody was ever anonymous"):
            self.assertEqual([leader(), leader()], [("ann", None)] * 2)
            self.assertEqual(self.ask(f"{board}/rank/ann", player="bob").get("rank"), 1)
        administer(f"POST /shards/{DIRECTORY_SHARD}/release", {})
        eventually(lambda: self.ask("PUT /v1/players/ann", {"anonymous": True}).get("anonymous"))
        lose_profiles()
        self.assertEqual([leader(), leader()], [("_anonymous:1", "Anonymous")] * 2)
        self.assertEqual(self.ask(f"{board}/rank/ann", player="bob").get("status"), 503)
