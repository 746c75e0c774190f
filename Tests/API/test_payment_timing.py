"""The timing of a subscription, a plan change or a cancellation makes no usage free."""

import contextlib
import sqlite3

from fixtures.payments import StripeTest
from laureld import Document
from waiting import PATIENCE, eventually


class Timing(StripeTest):
    def setUp(self) -> None:
        """Studio costs 1 EUR a day in March and includes 10 scores, Pro 3 EUR and 100. Each further score costs 1 EUR."""
        super().setUp()
        metered = self.stripe.find(self.prices["studio"][1])
        for plan, base, included in (("studio", 31, 10), ("pro", 93, 100)):
            self.operate("PUT", f"/plans/{plan}/prices", {
                "currency": "EUR", "base": str(base), "meters": {"scores": {"included": included, "tiers": [{"per_million": "1000000"}]}}})
            self.prices[plan] = [self.stripe.price(base * 100), self.stripe.price(0)]
            self.stripe.find(self.prices[plan][1]).update(recurring=metered["recurring"], tiers_mode="graduated", tiers=[
                {"up_to": included, "unit_amount_decimal": "0"}, {"up_to": None, "unit_amount_decimal": "100"}])
            self.operate("PUT", f"/plans/{plan}/offer", {"stripe_prices": self.prices[plan]})

    def use(self, count: int) -> None:
        self.play(count)
        self.node.catch_up("meters")

    def last_charge(self, field: str) -> int:
        *_, line = [each.parameters[field] for each in self.stripe.exchanges if field in each.parameters][-1].values()
        return int(line["price_data"]["unit_amount"])

    def run_round(self, moment: str) -> None:
        self.travel(moment)
        self.node.catch_up("meters")

    def final_charges(self) -> list[int]:
        return [line["amount"] for invoice in self.stripe.select("invoice", status="open", auto_advance=False)
                for line in self.stripe.select("line_item", invoice=invoice["id"])]

    def cancel_after(self, count: int) -> Document:
        subscription = self.subscribe()
        self.use(count)
        self.stripe.change(subscription, status="canceled", default_payment_method="pm_removed")
        return subscription

    def test_included_usage_costs_the_whole_fee(self) -> None:
        self.travel("03-29T12:00")
        self.subscribe()
        self.assertAlmostEqual(self.last_charge("line_items"), 2850, delta=2)
        self.use(5)
        self.run_round("03-31T12:00")
        self.assertEqual(self.choose("pro").status, 200)
        self.assertAlmostEqual(self.last_charge("add_invoice_items"), 6100 + 3100 // 2, delta=2)

    def test_no_checkout_charges_for_two_months(self) -> None:
        self.travel("03-31T23:40")
        self.assertEqual(self.choose("studio").code, "payment_refused")
        self.travel("04-01T00:00")
        self.subscribe()

    def test_an_upgrade_waits_until_stripe_has_added_up_yesterday(self) -> None:
        self.subscribe()
        self.use(3)
        self.stripe.summaries_lag = True
        self.run_round("03-11T00:02")
        self.assertNotEqual(self.choose("pro").status, 409)
        self.assertEqual(self.state(), "studio active")
        self.stripe.summaries_lag = False
        self.assertEqual(self.choose("pro").status, 200)

    def test_the_last_minutes_before_a_downgrade_go_on_the_next_invoice(self) -> None:
        subscription = self.stripe.pay(self.choose("pro").json()["checkout_url"])
        self.choose("studio")
        self.run_round("03-31T23:45")
        with contextlib.closing(sqlite3.connect(self.folder / "laurel-data/control.sqlite", PATIENCE)) as database:
            self.assertIn("sentEarly", str(database.execute("SELECT * FROM billing_subscriptions").fetchall()))
        self.use(4)
        self.run_round("03-31T23:55")
        self.assertEqual([item["price"]["id"] for item in subscription["items"]["data"]], self.prices["studio"])
        self.run_round("04-01T00:10")
        self.assertEqual([(each["timestamp"][5:16], each["payload"]["value"]) for each in self.stripe.usage], [("04-01T00:01", "4")])

    def test_usage_that_a_cancellation_left_out_is_invoiced_once(self) -> None:
        subscription = self.cancel_after(15)
        invoice = self.stripe.draft({"parent": {"subscription_details": {"subscription": subscription["id"]}}})
        fee, metered = self.prices["studio"]
        start, end = subscription["start_date"], self.stripe.period_end()
        for line in ((200, metered, end), (900, metered, start), (3100, fee, end)):
            self.stripe.add_line(invoice["id"], *line)
        self.run_round("03-12T12:00")
        self.assertEqual(self.final_charges(), [])
        invoice["status"] = "paid"
        self.run_round("03-13T12:00")
        self.assertEqual(self.final_charges(), [300])
        # As if the node had stopped before the last step.
        self.stripe.select("invoice")[0].update(status="draft")
        for day in (14, 15):
            self.run_round(f"03-{day}T12:00")
            self.assertEqual(self.final_charges(), [300])
        self.assertEqual(self.choose("studio").code, "payment_refused")

    def test_a_day_that_the_next_subscription_charges_for_is_not_invoiced_again(self) -> None:
        self.cancel_after(15)
        self.travel("03-10T14:00")
        self.subscribe()
        self.run_round("03-12T12:00")
        self.assertEqual((len(self.stripe.usage), self.final_charges()), (1, []))

    def test_an_unsafe_portal_with_a_login_link_is_a_fault(self) -> None:
        portal = self.stripe.portal("immediately", is_default=True, login_page={"enabled": True})
        self.travel("03-10T13:00")
        eventually(lambda: portal["id"] in str(self.operate("GET", "/diagnostics")))
