"""Live streams end with the right to read them, and betray no ban."""

import http.client
import json
import urllib.request
from collections.abc import Iterator
from urllib.parse import urlencode

from fixtures.live_streams import documents
from fixtures.players import SIGNER, PlayerTest, player
from laureld import Document
from waiting import PATIENCE, eventually


def subscribed(*queries: str) -> str:
    return "/v1/live?" + urlencode([("subscription", query) for query in queries])


class Streams(PlayerTest):
    def watch(self, path: str, key: str | None = None) -> Iterator[Document]:
        def connect() -> http.client.HTTPResponse | None:
            connection = http.client.HTTPConnection("127.0.0.1", self.node.port, timeout=PATIENCE)
            self.addCleanup(connection.close)
            connection.request("GET", path, headers={"Authorization": f"Bearer {key}"} if key else {})
            answer = self.enterContext(connection.getresponse())
            return answer if answer.status == 200 else None

        return documents(eventually(connect))

    def assert_ends(self, stream: Iterator[Document]) -> None:
        self.assertEqual([page["entries"] for page in stream if "entries" in page], [[]])

    def test_a_key_loses_a_leaderboard(self) -> None:
        self.create("keyed")
        key = self.node.administer("POST", "/projects/play/keys", {"name": "reader", "scopes": ["read"]})
        streams = [self.watch(path, key["key"]) for path in ("/v1/live?board=keyed", "/v1/leaderboards/keyed/live")]
        self.node.administer("PATCH", f"/keys/{key['id']}", {"leaderboards": ["other"]})
        for stream in streams:
            self.assert_ends(stream)

    def test_a_token_loses_its_signing_key_its_address_or_its_tenant(self) -> None:
        self.create("signed")
        settings, tenant = "/projects/play/settings", "/tenants/default"
        changes: list[tuple[str, str, Document, str, Document]] = [
            ("PATCH", settings, {"player_tokens": {"keys": [SIGNER | {"id": "new"}]}}, settings, {"player_tokens": {"keys": [SIGNER]}}),
            ("PATCH", settings, {"denied_addresses": ["127.0.0.1"]}, settings, {"denied_addresses": []}),
            ("POST", f"{tenant}/suspend", {}, f"{tenant}/resume", {})]
        for method, path, change, undo_path, undo in changes:
            direct = self.watch("/v1/leaderboards/signed/live", player("ann"))
            ticket = self.node.ask("POST", "/v1/live/tickets", key=player("ann"))["ticket"]
            by_ticket = self.watch(f"/v1/live?board=signed&ticket={ticket}")
            self.node.administer(method, path, change)
            with self.subTest(path=path, change=change):
                self.assert_ends(direct)
                self.assert_ends(by_ticket)
            self.node.administer(method, undo_path, undo)

    def test_a_slug_moves_and_other_streams_stay(self) -> None:
        for board in ("shown", "next"):
            self.create(board)
        bystander = self.watch("/v1/live?board=next", player("ann"))
        for successor in ("next", "missing"):
            self.configure(public_boards=[{"slug": "cup", "leaderboard": "shown"}])
            stream = self.watch("/b/cup/live")
            self.configure(public_boards=[{"slug": "cup", "leaderboard": successor}])
            self.assert_ends(stream)
        self.submit("next", "ann", 1)
        self.assertTrue(any(page.get("entries") for page in bystander))

    def test_only_a_hidden_player_stays_on_their_pages(self) -> None:
        def pages(stream: Iterator[Document]) -> list[list[str]]:
            seen: list[list[str]] = []
            while not seen or "cid" not in seen[-1]:
                if "entries" in (page := next(stream)):
                    seen.append([entry["user"] for entry in page["entries"]])
            return seen

        self.create("race")
        self.submit("race", "bob", 9)
        path = "/v1/live?board=race"
        early, other = self.watch(path, player("bob")), self.watch(path, player("ann"))
        self.node.on("race", "PUT /hidden/bob")
        late, curious = self.watch(path, player("bob")), self.watch(f"{path}&user=bob", player("ann"))
        self.submit("race", "cid", 1)
        self.assertEqual({page[0] for page in pages(early) + pages(late)}, {"bob"})
        self.assertEqual(pages(other)[-1], ["cid"])
        self.assertIsNone(next(event["me"] for event in curious if "me" in event))

    def test_a_public_page_and_its_stream_do_not_find_a_hidden_user(self) -> None:
        self.create("open")
        self.submit("open", "ann", 5)
        self.submit("open", "bob", 9)
        self.node.on("open", "PUT /hidden/bob")
        self.configure(public_boards=[{"slug": "open", "leaderboard": "open"}])
        ann, bob = (next(event["me"] for event in self.watch(f"/b/open/live?user={user}") if "me" in event) for user in ("ann", "bob"))
        self.assertEqual((ann["rank"], bob), (1, None))
        with urllib.request.urlopen(f"http://127.0.0.1:{self.node.port}/b/open?user=bob", timeout=PATIENCE) as page:
            self.assertRegex(page.read().decode(), "bob</bdi> isn.t on this leaderboard")

    def test_one_connection_carries_any_views_of_a_leaderboard(self) -> None:
        def wait_for(*pages: str) -> None:
            while ["".join(entry["user"] for entry in seen[view].get("entries", [{"user": "?"}])) for view in views] != list(pages):
                event = next(stream)
                seen[event["subscription"]] |= event

        self.create("mix", windows=[{"name": "day", "every": "day"}], dimensions=["clan"], now="2031-03-03T12:00:00Z")
        self.submit("mix", "a", 9)
        self.node.on("mix", "POST /clock", seconds=86400)
        self.submit("mix", "b", 7, dimensions={"clan": "é&"})
        self.submit("mix", "c", 5)
        views = [f"board=mix&{rest}" for rest in ("limit=1&user=c", "window=day", "dimension=clan:%C3%A9%26", "radius=1", "limit=10", "")]
        refused = {"board=none": "unknown_leaderboard", "board=mix&radius=1&limit=1": "invalid_parameter", "size=1": "unknown_parameter",
                   "board=" + "x" * 513: "invalid_parameter"}
        seen: dict[str, Document] = {view: {} for view in [*refused, *views]}
        stream = self.watch(subscribed(*seen), player("d"))
        wait_for("a", "bc", "b", "", "abc", "abc")
        self.assertEqual({view: event["code"] for view, event in seen.items() if "code" in event}, refused)
        self.assertEqual(seen[views[0]]["me"]["user"], "c")
        self.node.on("mix", "PUT /hidden/d")
        self.submit("mix", "d", 6)
        wait_for("a", "bdc", "b", "bdc", "abdc", "abdc")
        self.assertEqual(next(self.watch(subscribed("board=mix&radius=1&user=d"), player("a")))["entries"], [])
        self.assertEqual([event["status"] for event in self.watch(subscribed("board=none"), player("a"))], [404])
        for path in (subscribed(*views, *views), subscribed(*views) + "&limit=1", subscribed(*map(str, range(21)))):
            self.assertEqual(self.node.ask("GET", path)["code"], "invalid_parameter")

    def test_players_and_visitors_get_a_share_and_secret_keys_a_reserve(self) -> None:
        def hold(host: int, key: str = "") -> int:
            """Opens streams until one is refused."""
            for count in range(11):
                connection = http.client.HTTPConnection("127.0.0.1", self.node.port, PATIENCE, (f"127.0.0.{host}", 0))
                self.addCleanup(connection.close)
                connection.request("GET", "/v1/live?board=laps" if key else "/b/laps/live", headers={"X-Api-Key": key})
                if (answer := self.enterContext(connection.getresponse())).status != 200:
                    self.assertEqual(json.load(answer)["code"], "too_many_streams")
                    return count
            raise AssertionError("no stream was refused")

        self.node.administer("POST", "/tenants", {"id": "studio", "name": "Studio", "plan": "free"})
        self.node.administer("POST", "/tenants/studio/projects", {"id": "racer", "name": "Racer"})
        secret, publishable = self.node.make_key("racer", "read", "admin"), self.node.make_key("racer", "publishable")
        self.node.ask("POST", "/v1/leaderboards", {"id": "laps"}, key=secret)
        self.node.administer("PATCH", "/projects/racer/settings", {"public_boards": [{"slug": "laps", "leaderboard": "laps"}]})
        guest = self.node.ask("POST", "/v1/sessions", {}, key=publishable)["token"]
        self.assertEqual([hold(2, guest), hold(3, guest), hold(2), hold(3, publishable), hold(4), hold(5), hold(6)], [2, 0, 2, 2, 1, 1, 0])
        self.assertEqual(hold(2, secret), 2)
