"""Numbers at the ends of their types are refused or handled, and never stop the node."""

import contextlib
import http.client
import json

from laureld import Document
from restartable import NodeTest
from waiting import PATIENCE

NDJSON = "application/x-ndjson"


class Uploads(NodeTest):
    def upload(self, first_line: int, body: str, accept: str) -> Document:
        """Returns the last line of the response."""
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.node.port, timeout=PATIENCE)) as client:
            headers = {"X-Api-Key": self.node.key, "Content-Type": NDJSON, "Accept": accept}
            client.request("POST", f"/v1/scores/bulk?from_line={first_line}", body, headers)
            return dict(json.loads(client.getresponse().read().splitlines()[-1]))

    def test_the_first_line_leaves_room_for_the_lines_that_follow(self) -> None:
        self.create("lines")
        body, highest = '{"leaderboard":"lines","user":"ann","score":1}\nx\n', 9 * 10**18
        for accept in ("application/json", NDJSON):
            self.assertEqual([error["line"] for error in self.upload(highest, body, accept)["errors"]], [highest + 1])
            for line in (2**63 - 1, highest + 1):
                self.assertEqual(self.upload(line, body, accept)["code"], "invalid_parameter")


class Scores(NodeTest):
    def test_a_score_after_five_scores_is_refused(self) -> None:
        self.create("five", columns=[{"name": name} for name in "abcde"])
        score, both = {"leaderboard": "five", "user": "ann"}, {"scores": [1] * 5, "score": 1}
        for body in (score | both, {"updates": [score | both]}, score | {"scores": [1] * 5, "if": both}):
            response = self.node.ask("POST", "/v1/scores/update", body)
            self.assertEqual(response.get("results", [response])[0]["code"], "invalid_value")


class Cursors(NodeTest):
    def test_a_list_goes_on_after_the_longest_name(self) -> None:
        for escaped_byte in ("%1Ae8", "%1Ae9"):
            self.assertNotIn("code", self.node.ask("PUT", f"/v1/hidden/{escaped_byte * 255}"))
        first = self.node.ask("GET", "/v1/hidden?limit=1")
        second = self.node.ask("GET", f"/v1/hidden?limit=1&cursor={first['next']}")
        self.assertEqual([first.get("users"), second.get("users")], [["\x1ae8" * 255], ["\x1ae9" * 255]], second)
