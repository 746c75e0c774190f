"""Results, claims, strikes and exports. test_rules runs these tests for each client, with the drivers that it has built."""

from urllib.parse import quote

from guests import LOST_GUEST
from laureld import Document
from sdk_driver import Driver
from stage import SUM, Stage

BOARD = "/v1/leaderboards/race"
ANN = "a/n n"
BIG = 2**53 + 1
# Clients convert such names in the server's own fields.
GOLD, SILVER = {"gold_coins": 5, "score": "x"}, {"gold_coins": 1}
LAST = {"window": "weekly"}
WEEK = LAST | {"season": "2031-W10"}
CONTEST = SUM | {
    "windows": [{"name": "weekly", "every": "week"}], "hold_claims": "confirmation",
    "tournament": {"cohort_size": 5, "leagues": {"names": ["tin", "iron"], "promote": 1}},
    "rewards": [{"name": "gold", "rank": 1, "prize": GOLD}, {"name": "silver", "rank": 2, "prize": SILVER}]}


class Results(Stage):
    client: str

    def start(self) -> None:
        self.driver = self.enterContext(Driver(self.client, {"url": self.proxy.url, "store": str(self.folder / "store"), "key": self.key}))

    def close_a_week(self) -> None:
        self.enter_test_project()
        self.create("race", CONTEST)
        self.ask("POST", f"{BOARD}/clock?to=2031-03-05T12:00:00Z")
        self.submit("race", ANN, BIG)
        self.submit("race", "bob", 7)
        self.ask("POST", f"{BOARD}/clock?seconds=604800")
        self.start()

    def check(self, call: str, arguments: Document, **expected: object) -> Document:
        response, expected = self.driver.call(call, **arguments), {"error": None, **expected}
        self.assertEqual({name: response.get(name) for name in expected}, expected, response)
        return response

    def test_a_held_result_is_read_and_then_claimed_once(self) -> None:
        self.close_a_week()
        first = self.check(
            "result", LAST | {"limit": 1}, summary=["2031-W10", "held", None, 2, 0, ["2031-W10"]], hold="confirmation",
            places=[[f"1 {ANN} {BIG}", 1, "tin", "iron", "gold", None, False]])
        self.check("result", LAST | {"cursor": first["cursor"]}, places=[["2 bob 7", 1, "tin", "tin", "silver", None, False]], cursor=None)
        first = self.check("rewards", LAST | {"limit": 1}, final=False, winners=[[ANN, "gold", 1, GOLD, False]])
        self.check("claim", WEEK | {"user": ANN}, error="claims_held")

        self.ask("POST", f"{BOARD}/result/confirm?window=weekly&season=2031-W10")
        self.proxy.faults = ["lose"]
        self.check("claim", WEEK | {"user": ANN}, winner=[ANN, "gold", 1, GOLD, True])
        self.check("claim", WEEK | {"user": ANN}, error="already_claimed")
        self.check(
            "result", WEEK | {"user": ANN}, summary=["2031-W10", "settled", "moderator", 2, 0, []],
            places=[[f"1 {ANN} {BIG}", 1, "tin", "iron", "gold", GOLD, False]])

        self.proxy.faults = ["lose"] * 3
        key = self.check("claim", WEEK | {"user": "bob"}, error="network")["key"]
        self.check("claim", WEEK | {"user": "bob", "key": key}, winner=["bob", "silver", 2, SILVER, True])
        path = f"{BOARD}/rewards/bob/claim?window=weekly&season=2031-W10"
        self.check("request", {"method": "POST", "path": path, "headers": {"Idempotency-Key": key}}, error=None)
        self.check("rewards", LAST | {"cursor": first["cursor"]}, final=True, winners=[["bob", "silver", 2, SILVER, True]])


class Moderation(Results):
    def test_a_result_is_confirmed_and_a_claim_upgraded(self) -> None:
        self.close_a_week()
        bob = WEEK | {"user": "bob"}
        self.check("confirm", WEEK, settled_by="moderator")
        self.check("claim", bob, winner=["bob", "silver", 2, SILVER, True])
        self.ask("PUT", f"{BOARD}/hidden/{quote(ANN, safe='')}")
        self.check("result", bob, places=[["1 bob 7", 1, "tin", "iron", "gold", SILVER, True]])
        self.proxy.faults = ["lose"]
        self.check("upgrade", bob, winner=["bob", "gold", 1, GOLD, True], replaces=SILVER)

    def test_a_guest_gets_a_code_and_their_lost_device_is_signed_out(self) -> None:
        self.start()
        guest = {"user": LOST_GUEST}
        code = self.check("transfer_code", guest)["code"]
        self.ask("POST", "/v1/sessions", {"transfer_code": code}, {"Authorization": f"Bearer {self.make_key('publishable')}"})
        self.check("sign_out_device", guest | {"device": "first"})
        self.check("devices", guest, devices=[["guest", False, True], ["transfer_code", True, False]])

    def test_a_score_is_struck_restored_and_exported(self) -> None:
        self.create("race", SUM)
        self.start()
        self.submit("race", ANN, 2)
        self.check("submit", {"user": ANN, "score": str(BIG), "metadata": GOLD})
        self.laureld.catch_up("feed")
        self.assertEqual(len(self.driver.call("scores", user=ANN)["scores"]), 2)
        honest, cheat = (event["id"] for event in self.ask("GET", "/v1/events?type=score.changed")["events"])
        first = self.check("scores", {"user": ANN, "limit": 1}, scores=[[cheat, ANN, str(BIG), GOLD, False]])
        self.check("scores", {"user": ANN, "cursor": first["cursor"]}, scores=[[honest, ANN, "2", None, False]], cursor=None)

        for is_dry_run, score in [(True, BIG + 2), (False, 2)]:
            self.check("strike", {"id": cheat, "dry_run": is_dry_run}, exact=True, rankings=[[None, str(BIG + 2), "2"]])
            self.assertEqual(self.scores("race"), {ANN: score})
        self.check("strikes", {}, scores=[[cheat, ANN, str(BIG), GOLD, True]])
        self.check("strikes", {"user": "bob"}, scores=[])
        self.check("restore", {"id": cheat, "user": ANN}, rankings=[[None, "2", str(BIG + 2)]])

        (board,) = self.check("export", {"user": ANN}, user=ANN)["leaderboards"]
        self.assertEqual([(entry["score_string"], entry["metadata"]) for entry in board["entries"]], [(str(BIG + 2), GOLD)])
