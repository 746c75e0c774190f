"""Canaries: the checks of the fault launcher can fail. `Tests/Harness/python -m unittest discover -s cluster/faults`."""

import unittest
from collections import Counter

import accounts
import claims
import events
import pauses
import play

FATES = {("b", "a"): "acknowledged", ("b", "u"): "unknown", ("b", "r"): "refused"}


class Comparison(unittest.TestCase):
    def compare(self, found: dict[accounts.Entry, int]) -> dict[str, list[accounts.Entry]]:
        return {name: keys for name, keys in accounts.compare(FATES, found).items() if keys}

    def test_what_is_right(self) -> None:
        self.assertEqual(self.compare({("b", "a"): 1}), {})
        self.assertEqual(self.compare({("b", "a"): 1, ("b", "u"): 1}), {})

    def test_what_is_wrong(self) -> None:
        self.assertEqual(self.compare({}), {"lost": [("b", "a")]})
        self.assertEqual(self.compare({("b", "a"): 2}), {"twice": [("b", "a")]})
        self.assertEqual(self.compare({("b", "a"): 1, ("b", "r"): 1}), {"denied": [("b", "r")]})
        self.assertEqual(self.compare({("b", "a"): 1, ("b", "x"): 1}), {"strange": [("b", "x")]})

    def test_stale_reads(self) -> None:
        class Behind(accounts.Connection):
            def ask(self, method: str, path: str, body: object = None, once: str = "") -> tuple[int, accounts.Document]:
                return 404, {"code": "unknown_user"}

        class Silent(accounts.Connection):
            def ask(self, method: str, path: str, body: object = None, once: str = "") -> tuple[int, accounts.Document]:
                return 503, {"code": "unavailable"}

        load = accounts.Load([], "key", 1, 1)
        load.look(Silent("", "key"), "b", "a")
        self.assertEqual(load.stale, [])
        load.look(Behind("", "key"), "b", "a")
        self.assertEqual(load.stale, [("b", "a")])

    def test_events(self) -> None:
        once, never, twice, refused = (("b", user) for user in "1234")
        self.assertEqual(events.compare([once, never, twice], Counter([once, twice, twice, refused])),
                         {"missing": [never], "extra": [twice, refused]})

    def test_claims(self) -> None:
        once, never, twice = (("b", user) for user in "123")
        self.assertEqual(claims.compare({once: ["phone"], never: [], twice: ["phone", "console"]}),
                         {"unpaid": [never], "paid twice": [twice]})

    def test_a_pause_counts_from_the_last_write_before_the_fault(self) -> None:
        self.assertEqual(pauses.longest_gap([0, 10, 13, 14], 12), 3)

    def test_quantiles(self) -> None:
        self.assertEqual(play.quantile([3, 1, 2], 0.5), 2)
        self.assertEqual(play.quantile([3, 1, 2], 0.99), 3)


if __name__ == "__main__":
    unittest.main()
