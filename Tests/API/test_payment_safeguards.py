"""Owners can't avoid paying for a plan, and operators learn of a Stripe setup that would charge wrongly."""

from unittest.mock import patch

from fixtures.payments import StripeTest
from fixtures.subscribers import PAGE, SUBSCRIPTION
from laureld import Document
from waiting import eventually


def prices(subscription: Document) -> list[str]:
    return [item["price"]["id"] for item in subscription["items"]["data"]]


class Switches(StripeTest):
    def downgrade(self) -> Document:
        subscription = self.subscribe()
        for plan in ("pro", "studio") * 2:
            self.choose(plan)
        self.assertEqual((self.state(), len(self.switches())), ("pro active studio 04-01 requested", 1))
        return subscription

    def switches(self) -> list[Document]:
        return [each.parameters for each in self.stripe.exchanges if "items" in each.parameters]

    def test_a_downgrade_changes_the_prices_before_the_renewal_and_the_limits_with_it(self) -> None:
        subscription = self.downgrade()
        self.travel("03-31T23:55")
        self.node.catch_up("meters")
        self.assertEqual(prices(subscription), self.prices["studio"])
        self.assertEqual((self.choose("pro").code, self.state()), ("payment_refused", "pro active studio 04-01 requested"))
        self.travel("04-01T00:00")
        self.node.catch_up("meters")
        self.assertEqual(self.state(), "studio active")
        self.assertEqual(subscription["metadata"], {"laurel_plan": "studio"})
        self.assertEqual([each["proration_behavior"] for each in self.switches()], ["always_invoice", "create_prorations"])

    def test_a_late_downgrade_is_backdated_and_applies_after_a_failed_renewal(self) -> None:
        subscription, end = self.downgrade(), self.stripe.period_end()
        subscription["status"] = "past_due"
        self.travel("04-01T03:00")
        self.node.catch_up("meters")
        self.assertEqual(len(self.switches()), 2)
        self.assertEqual((self.switches()[1]["proration_date"], self.state()), (str(end), "pro past_due free 04-15 payment_failed"))
        self.stripe.change(subscription, status="active")
        self.assertEqual(self.state(), "studio active")

    def test_no_paid_plan_outlasts_its_subscription(self) -> None:
        self.stripe.change(self.downgrade(), status="canceled")
        self.assertEqual(self.state(), "pro none free 03-24 subscription_ended")
        subscription = self.subscribe()
        self.choose("free")
        self.stripe.change(subscription, status="canceled")
        self.node.line("usage may not be invoiced")
        self.assertTrue(self.choose("studio").json()["checkout_url"])
        self.assertEqual(self.state(), "studio none free 04-01 subscription_ended")

    def test_an_upgrade_after_midnight_bills_yesterday_and_waits_for_its_payment(self) -> None:
        subscription = self.subscribe()
        self.play(3)
        self.node.catch_up("meters")
        self.travel("03-11T00:02")
        self.node.catch_up("meters")
        self.stripe.declines = True
        self.choose("pro")
        self.assertEqual([event["payload"]["value"] for event in self.stripe.usage], ["3"])
        self.assertEqual(self.state(), "studio past_due free 03-25 payment_failed")
        self.stripe.change(subscription, status="active")
        self.assertEqual(self.state(), "pro active")

    def test_cancelling_or_deleting_sheds_no_debt(self) -> None:
        subscription = self.subscribe()
        invoice = self.stripe.bill(subscription["customer"])
        self.stripe.change(subscription, status="canceled")
        for status in ("open", "uncollectible"):
            invoice["status"] = status
            self.assertIn(invoice["hosted_invoice_url"], self.choose("studio").json()["detail"])
        self.assertEqual(self.admin.ask(self.token, "DELETE", "/admin/v1/tenants/acme").code, "payment_refused")
        invoice["status"] = "paid"
        self.subscribe()
        self.admin.require(self.token, "DELETE", "/admin/v1/tenants/acme")

    def test_the_portal_offers_no_way_around_the_rules(self) -> None:
        def configuration() -> str:
            url = self.operate("POST", f"{SUBSCRIPTION}/portal")["url"]
            return str(self.stripe.orders[url.rpartition("/")[2]]["configuration"])

        self.subscribe()
        own, default = configuration(), self.stripe.portal(is_default=True)
        self.assertEqual(configuration(), default["id"])
        for feature, change in [("cancel", {"mode": "immediately"}), ("update", {}), ("pause", {})]:
            with patch.dict(default["features"], {f"subscription_{feature}": {"enabled": True, **change}}):
                self.assertEqual(configuration(), own)


class Setup(StripeTest):
    def offer(self, *prices: str) -> int:
        return self.admin.ask(self.operator, "PUT", "/admin/v1/plans/pro/offer", {"stripe_prices": prices}).status

    def faults(self) -> str:
        return str(self.operate("GET", "/diagnostics"))

    def use_key(self, key: str) -> None:
        self.stripe.secret_key = key
        self.settings = (*(each for each in self.settings if "secret-key" not in each), f"stripe-secret-key={key}")
        self.boot()

    def test_tiers_meters_and_currencies_must_match(self) -> None:
        self.operate("PUT", "/plans/pro/prices", {
            "currency": "EUR", "base": "99", "meters": {"stored_bytes": {"included": 2**30, "tiers": [{"per_million": "0.00025"}]}}})
        fee, price = self.prices["pro"][0], self.stripe.find(self.stripe.price(0, "laurel_stored_bytes"))
        free, paid = {"up_to": 2**30, "unit_amount_decimal": "0"}, {"up_to": None, "unit_amount_decimal": "0.000000025"}
        price.update(unit_amount=None, unit_amount_decimal=None, tiers_mode="graduated", tiers=[free, paid])
        meter = self.stripe.find(price["recurring"]["meter"])
        self.assertEqual(self.offer(fee, price["id"]), 200)
        self.assertIn("Storage: 1 GiB included, then 0.268435 EUR per GiB", self.visitor().get(PAGE).text)
        mistakes: list[tuple[Document, Document]] = [
            (meter, {"status": "inactive"}), (meter, {"event_time_window": "day"}), (meter["value_settings"], {"event_payload_key": "n"}),
            (meter["customer_mapping"], {"event_payload_key": "id"}), (price, {"tiers_mode": "volume"}), (price, {"active": False}),
            (price, {"transform_quantity": {"divide_by": 1000}}), (free, {"up_to": 10**9}), (free, {"flat_amount_decimal": "100"}),
            (paid, {"unit_amount_decimal": "0.025"})]
        for subject, change in mistakes:
            with self.subTest(change), patch.dict(subject, change):
                self.assertEqual((self.offer(fee, price["id"]), self.choose("pro").status), (409, 409))
        for currency, right in {"isk": 400000, "ugx": 400000, "huf": 400000, "mga": 4000, "jpy": 4000, "kwd": 4000000}.items():
            self.operate("PUT", "/plans/pro/prices", {"currency": currency.upper(), "base": "4000"})
            accepted = [each for each in (4000, 400000, 4000000) if self.offer(self.stripe.price(each, currency=currency)) == 200]
            self.assertEqual(accepted, [right], currency)
        self.subscribe()
        self.assertIn("another currency", self.choose("pro").json()["detail"])

    def test_a_deleted_customer_is_replaced(self) -> None:
        customer = self.subscribe()["customer"]
        self.stripe.delete_customer(customer)
        self.assertEqual(self.state(), "studio none free 03-24 subscription_ended")
        self.assertNotEqual(self.subscribe()["customer"], customer)
        self.assertEqual(self.state(), "studio active")

    def test_going_live_drops_test_customers_and_a_wrong_key_drops_nobody(self) -> None:
        self.assertIn("Test mode", self.visitor().get(PAGE).text)
        del self.stripe.objects[self.subscribe()["customer"]]
        self.use_key("sk_live_example")
        self.node.catch_up("meters")
        self.assertEqual(self.state(), "studio none free 03-24 subscription_ended")
        self.assertEqual(self.stripe.deliver(self.stripe.events[0], self.webhook), 400)
        self.subscribe()
        with patch.dict(self.stripe.objects, clear=True):
            self.use_key("sk_test_example")
            eventually(lambda: "stalled for tenant acme" in self.faults())
            self.assertIn("buy an offered plan", self.faults())
            self.assertEqual(self.state(), "studio active")
        self.travel("03-10T12:30")
        eventually(lambda: "Stripe" not in self.faults())
