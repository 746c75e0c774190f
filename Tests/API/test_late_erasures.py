"""An erasure reaches the history late, and must not affect what came after it."""

from stage import eventually
from test_strikes import StrikeTest


class LateErasures(StrikeTest):
    def test_a_later_replay_still_leaves_out_the_returning_player(self) -> None:
        self.play("race", 5)
        self.sql("CREATE TRIGGER stall BEFORE UPDATE ON history_places BEGIN SELECT RAISE(ABORT, 'stalled'); END")
        self.node.ask("DELETE", "/v1/users/eve")
        for score in (1, 2, 3):
            self.submit("race", "eve", score)
        self.node.on("race", "POST /replays", {"without_users": ["eve"]})
        self.sql("DROP TRIGGER stall")
        self.ids("race", 3)
        eventually(lambda: self.node.ask("GET", "/v1/events?type=user.erased")["events"])
        self.assertIn('"eve"', self.sql("SELECT progress FROM history_replays")[0][0])
