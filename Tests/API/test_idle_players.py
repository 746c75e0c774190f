"""The expiry of idle players, where it meets the end of a season and run dimensions."""

from restartable import NodeTest


class IdlePlayers(NodeTest):
    def test_a_winner_who_becomes_idle_during_the_grace_period_keeps_the_prize(self) -> None:
        self.create("race", now="2031-03-08T12:00:00Z", windows=[{"name": "week", "every": "week", "grace": 5 * 86400}],
                    expire={"idle_days": 1}, rewards=[{"name": "gold", "rank": 1}])
        self.submit("race", "ann", 50)
        self.node.on("race", "POST /clock", to="2031-03-10T12:00:00Z")
        self.submit("race", "bob", 40)
        self.node.on("race", "POST /clock", to="2031-03-12T12:00:00Z")
        self.assertEqual(self.scores("race"), {"ann": 50})
        self.node.restart(orderly=True)
        self.node.on("race", "POST /clock", to="2031-03-15T12:00:00Z")
        self.assertEqual(self.scores("race"), {})
        self.assertEqual(self.node.on("race", "POST /rewards/ann/claim", window="week", season="2031-W10")["reward"], "gold")

    def test_a_score_with_any_value_of_a_run_dimension_counts(self) -> None:
        self.create("cars", now="2031-03-01T12:00:00Z", dimensions=[{"name": "car", "of": "run"}], expire={"idle_days": 2})
        for user in ("ann", "bob"):
            self.submit("cars", user, 50, dimensions={"car": "red"})
        for day in (3, 5, 7):
            self.node.on("cars", "POST /clock", to=f"2031-03-0{day}T12:00:00Z")
            self.submit("cars", "bob", 40, dimensions={"car": "blue"})
            self.node.restart(orderly=day == 3)
        self.assertEqual(self.scores("cars", dimension="car:red"), {"bob": 50})
        self.node.on("cars", "POST /clock", to="2031-03-10T12:00:00Z")
        self.assertEqual(self.scores("cars", dimension="car:red"), {})
