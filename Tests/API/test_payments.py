"""Owners change plans, with and without Stripe. Every exchange with the stand-in is checked against Stripe's published types."""

import contextlib
import random
import sqlite3
import unittest
from concurrent.futures import ThreadPoolExecutor

import stripe
from fixtures.mailboxes import MailServer
from fixtures.payments import StripeTest
from fixtures.stripe_contract import violations
from fixtures.stripe_stand_in import WEBHOOK_SECRET, Exchange, RefusalError, StripeStandIn
from fixtures.subscribers import OWNER, PAGE, SUBSCRIPTION, SubscriberTest
from fixtures.tampering import altered
from laureld import PROGRAMS, Document
from processes import run
from waiting import PATIENCE, eventually


class WithoutStripe(SubscriberTest):
    def test_an_upgrade_applies_at_once_and_a_downgrade_when_the_month_ends(self) -> None:
        self.assertEqual(self.choose("studio").code, "unknown_plan")
        self.laurel("offers", "set", "pro")
        self.laurel("offers", "set", "studio")
        self.assertRegex(self.laurel("offers", "list"), r"\nfree.*\nstudio +Studio +29 +EUR.*\npro")
        admin, owner = self.member("admin"), self.visitor()
        self.assertEqual([self.choose("unlimited").code, self.choose("pro", admin).code], ["unknown_plan", "forbidden"])
        self.assertEqual(self.visitor(admin).post(PAGE, plan="pro").status, 403)
        self.assertEqual(owner.post("/stripe/webhook").status, 404)
        owner.submit(PAGE, plan="pro")
        self.assertEqual(self.state(), "pro none")
        self.laurel("offers", "withdraw", "pro")
        self.choose("free")
        self.assertIn("On 1 April 2025, your plan changes to Free", owner.get(PAGE).text)
        self.choose("pro")
        self.assertEqual(self.state(), "pro none")
        self.laurel("subscriptions", "change", "acme", "studio")
        self.assertEqual(self.state(), "pro none studio 04-01 requested")
        self.travel("04-01T00:00")
        # Polls, to show that subscriptions are maintained by themselves.
        eventually(lambda: self.state() == "studio none")
        self.assertEqual(self.choose("pro").code, "unknown_plan")
        self.choose("free")
        self.operate("PUT", "/tenants/acme/plan", {"plan": "unlimited"})
        self.assertEqual(self.state(), "unlimited none")


class Subscriptions(StripeTest):
    def test_an_owner_subscribes_switches_and_cancels(self) -> None:
        owner = self.visitor()
        self.assertRegex(owner.get(PAGE).headers["content-security-policy"], "form-action [^;]*https://checkout.stripe.com")
        abandoned, checkout = (owner.submit(PAGE, plan=plan).headers["location"] for plan in ("pro", "studio"))
        self.assertRaises(RefusalError, self.stripe.pay, abandoned)
        self.assertEqual(self.state(), "free none")
        subscription = self.stripe.pay(checkout)
        self.assertEqual(self.state(), "studio active")
        self.assertEqual(self.stripe.find(subscription["customer"])["name"], "Acme & Sons <ü>")
        self.assertIn("/hosted/billing_portal", owner.submit(PAGE, do="portal").headers["location"])
        self.assertIn("/hosted/billing_portal", self.laurel("subscriptions", "portal", "acme"))
        self.stripe.change(subscription, cancel_at=self.stripe.period_end())
        self.assertEqual(self.state(), "studio active free 04-01 requested")
        for plan, expected in [("pro", ""), ("free", " free 04-01 requested"), ("pro", ""), ("free", " free 04-01 requested")]:
            self.assertIsNone(self.choose(plan).json()["checkout_url"])
            self.assertEqual(self.state(), "pro active" + expected)
        self.assertEqual([item["price"]["id"] for item in subscription["items"]["data"]], self.prices["pro"])
        self.travel("04-01T00:00")
        self.stripe.change(subscription, status="canceled")
        self.assertEqual(self.state(), "free none")

    def test_a_restored_copy_leaves_stripe_and_chat_alone(self) -> None:
        self.subscribe()
        self.settings += (f"backup={self.folder}/backup", "webhook-allow=127.0.0.1")
        self.boot()
        self.play(1)
        chat = self.operate("POST", "/projects/rally/endpoints", {"url": f"{self.webhook}/services/T/B/x", "format": "slack"})
        eventually(lambda: self.operate("GET", "/backup/status")["complete_until"])
        self.node.stop()
        original = self.node.data.rename(self.folder / "original")
        run(PROGRAMS / "laurel", "restore", "backup", "--as-copy", "--to-directory", self.node.data, cwd=self.folder)
        for name in ("pepper", "admin.key", "operator.key"):
            (original / name).replace(self.node.data / name)
        count = len(self.stripe.exchanges)
        self.boot()
        self.assertEqual(self.choose("pro").code, "payment_refused")
        self.assertEqual((self.state(), len(self.stripe.exchanges)), ("studio active", count))
        self.assertIn("is a copy", str(self.ask("POST", f"/admin/v1/projects/rally/endpoints/{chat['id']}/test")))
        self.assertNotIn("subscription maintenance failed", self.node.output())

    def test_repeated_and_reordered_webhooks_set_the_plan_once(self) -> None:
        self.stripe.webhook_url = ""
        subscription = self.subscribe("incomplete")
        self.assertEqual(self.stripe.deliver(self.stripe.events[0], self.webhook), 204)
        self.assertEqual(self.state(), "free incomplete")
        self.stripe.change(subscription, status="past_due")
        self.stripe.change(subscription, status="active", items=subscription["items"] | {"data": [self.stripe.item(*self.prices["pro"])]})
        events = random.Random(57).sample(self.stripe.events * 4, 12)
        with ThreadPoolExecutor(4) as pool:
            self.assertEqual(set(pool.map(lambda event: self.stripe.deliver(event, self.webhook), events)), {204})
        self.assertEqual(self.state(), "pro active")
        self.assertEqual([entry["action"] for entry in self.operate("GET", "/audit?tenant=acme")["items"]].count("tenant.set_plan"), 1)
        self.operate("PUT", "/tenants/acme/plan", {"plan": "unlimited"})
        self.stripe.deliver(events[0], self.webhook)
        self.assertEqual(self.state(), "unlimited active")

    def test_only_signed_webhooks_count_and_an_outage_asks_for_a_retry(self) -> None:
        self.subscribe()
        event, sign = self.stripe.events[0], self.stripe.sign
        for signature in ("", "t=1", "t=x,v1=zz", sign(event, "another"), sign(event + b" "), sign(event, age=400), sign(event)[:-2]):
            self.assertEqual(self.stripe.deliver(event, self.webhook, signature), 400, signature)
        self.assertEqual({self.stripe.deliver(event, self.webhook, each) for each in altered(sign(event))}, {400})
        self.assertEqual(self.stripe.deliver(event, self.webhook, sign(event).replace(",", f",v1={'0' * 64},")), 204)
        others = [b"{", b"{}", b'{"data":{"object":{"customer":"cus_other"}}}', b" " * (2**20 + 1)]
        self.assertEqual([self.stripe.deliver(body, self.webhook) for body in others], [400, 204, 204, 413])
        self.stripe.is_down = True
        self.assertEqual(self.stripe.deliver(event, self.webhook), 503)
        self.assertEqual(self.choose("pro").code, "payment_unavailable")
        self.assertRegex(self.visitor().submit(PAGE, plan="pro").text, r'(?s)value="pro"[^>]* checked.*Stripe returned status 503')
        self.assertEqual(self.state(), "studio active")

    def test_lost_webhooks_are_made_up_for_and_a_deleted_tenant_stops_paying(self) -> None:
        self.stripe.webhook_url = ""
        subscription = self.subscribe()
        self.assertIn("Your plan is <strong><bdi>Studio", self.visitor().get(f"{PAGE}?returned=1").text)
        self.stripe.change(subscription, status="past_due")
        self.travel("03-11T12:00")
        self.node.catch_up("meters")
        self.assertEqual(self.state(), "studio past_due free 03-25 payment_failed")
        self.operate("DELETE", "/tenants/acme")
        self.node.catch_up("meters")
        self.assertTrue(subscription["cancel_at_period_end"])

    def test_stripe_must_charge_what_the_dashboard_shows(self) -> None:
        price, (fee, usage) = self.stripe.price, self.prices["studio"]
        for prices in ([], [fee], [price(2800), usage], [price(2900, currency="usd"), usage], [price(2900, interval="year"), usage],
                       [fee, price(1, "laurel_requests")], [fee, price(1, "laurel_scores", formula="count")], ["price_unknown"]):
            response = self.admin.ask(self.operator, "PUT", "/admin/v1/plans/studio/offer", {"stripe_prices": prices})
            self.assertEqual(response.code, "payment_refused", prices)
        self.operate("PUT", "/plans/pro/prices", {"currency": "EUR", "base": "79"})
        self.assertEqual(self.choose("pro").code, "payment_refused")
        self.laurel("offers", "set", "pro", "--stripe-price", price(7900))
        self.assertIn("/hosted/checkout", self.laurel("subscriptions", "change", "acme", "pro"))

    def test_keeping_an_assigned_plan_needs_no_checkout(self) -> None:
        self.operate("PUT", "/tenants/acme/plan", {"plan": "studio"})
        self.assertEqual(self.choose("free").json()["next_plan"], "free")
        self.assertIsNone(self.choose("studio").json()["checkout_url"])
        self.assertEqual(self.state(), "studio none")


class FailedPayments(StripeTest):
    def setUp(self) -> None:
        self.mail = self.enterContext(MailServer(tls="none"))  # A new certificate isn't valid in the test's year.
        self.settings = (f"smtp={self.mail.settings['smtp']}", "smtp-insecure=true", "mail-from=laurel@example.com")
        super().setUp()

    def test_the_plan_stays_until_an_announced_day_and_returns_with_the_payment(self) -> None:
        subscription = self.subscribe()
        self.stripe.change(subscription, status="past_due")
        self.assertIn("2025-03-24", self.mail.take(OWNER, "payment failed").text)
        self.assertEqual(self.choose("pro").code, "payment_refused")
        self.assertIn("Your payment failed", self.visitor().get("/p/rally").text)
        self.travel("03-24T11:00")
        self.stripe.change(subscription, status="unpaid")
        self.assertEqual(self.state(), "studio past_due free 03-24 payment_failed")
        self.play(1)
        for page in ("/p/rally", "/p/rally/plan", PAGE):
            self.assertRegex(self.visitor().get(page).text, "Your payment failed.*On 24 March 2025")
        self.travel("03-24T13:00")
        self.node.catch_up("meters")
        self.assertEqual(self.state(), "free past_due")
        self.play(1)
        self.stripe.change(subscription, status="active")
        self.assertEqual(self.state(), "studio active")
        self.stripe.change(subscription, status="canceled")
        self.assertEqual(self.state(), "studio none free 04-07 subscription_ended")
        self.mail.take(OWNER, "subscription has ended")
        self.assertNotIn("Your payment failed", [each.subject for each in self.mail.messages])
        subscription = self.subscribe()
        self.assertEqual(self.state(), "studio active")
        self.choose("free")
        self.stripe.change(subscription, status="past_due")
        self.assertEqual(self.state(), "studio past_due free 04-01 payment_failed")


class Usage(StripeTest):
    def use(self, moment: str, count: int) -> None:
        self.travel(moment)
        self.play(count)
        self.node.catch_up("meters")

    def reported(self, moment: str, count: int) -> list[tuple[str, str]]:
        self.travel(moment)
        self.node.catch_up("meters")
        self.assertGreaterEqual(len(self.stripe.usage), count)
        return [(event["timestamp"][5:16], event["payload"]["value"]) for event in self.stripe.usage]

    def restore(self) -> None:
        self.running.close()
        (self.folder / "laurel-data").rename(self.folder / "lost")
        run(PROGRAMS / "laurel", "restore", "saved", "--to-directory=laurel-data", cwd=self.folder)
        self.boot()
        self.node.catch_up("meters")
        self.assertIsNotNone(self.operate("GET", "/projects/rally/meters?days=1")["items"][0]["scores"])

    def test_the_last_day_reaches_its_invoice_and_a_repeated_event_blocks_nothing(self) -> None:
        self.use("03-29T12:00", 7)
        self.travel("03-30T12:00")
        self.subscribe()
        self.use("03-30T13:00", 3)
        self.stripe.summaries_lag = True
        self.travel("03-31T00:00")
        self.stripe.record({"identifier": "acme/2025-03-30/scores", "timestamp": "2025-03-30T23:59:00Z", "payload": {"value": "3"}})
        self.travel("03-31T00:10")
        self.node.catch_up("meters")
        self.assertTrue(self.stripe.duplicate_count)
        self.use("03-31T23:00", 2)
        self.assertEqual(self.reported("04-01T00:10", 2), [("03-30T23:59", "3"), ("03-31T23:59", "2")])

    def test_late_usage_goes_on_the_next_invoice_and_a_restore_does_not_repeat_it(self) -> None:
        customer = self.subscribe()["customer"]
        self.use("03-31T12:00", 3)
        self.laurel("backup", "saved")
        self.assertEqual(self.reported("04-01T02:00", 1), [("04-01T00:01", "3")])
        self.travel("04-05T12:00")
        self.restore()
        self.assertEqual(self.operate("GET", SUBSCRIPTION)["stripe_customer"], customer)
        self.assertEqual(self.operate("GET", "/offers")["items"][1]["stripe_prices"], self.prices["studio"])
        self.use("04-05T13:00", 4)
        self.assertEqual(self.reported("04-06T00:10", 2), [("04-01T00:01", "3"), ("04-05T23:59", "4")])

    def test_a_cancelled_subscriptions_last_day_is_sent_before_it_ends_and_counts_once(self) -> None:
        subscription = self.subscribe()
        self.choose("free")
        self.use("03-31T12:00", 5)
        self.stripe.summaries_lag = True
        self.assertEqual(self.reported("03-31T23:45", 1), [("03-31T23:45", "5")])
        with contextlib.closing(sqlite3.connect(self.folder / "laurel-data/control.sqlite", PATIENCE)) as database:
            self.assertIn("sentEarly", str(database.execute("SELECT * FROM billing_subscriptions").fetchall()))
        self.use("03-31T23:55", 2)
        self.travel("04-01T00:00")
        self.stripe.change(subscription, status="canceled")
        self.assertEqual(self.reported("04-01T00:10", 2), [("03-31T23:45", "5"), ("03-31T23:59", "2")])

    def test_a_restore_does_not_repeat_what_was_sent_early(self) -> None:
        self.subscribe()
        self.use("03-31T12:00", 5)
        self.laurel("backup", "saved")
        self.reported("03-31T23:45", 1)
        self.travel("04-05T12:00")
        self.restore()
        self.use("04-05T13:00", 4)
        self.assertEqual(self.reported("04-06T00:10", 2), [("03-31T23:45", "5"), ("04-05T23:59", "4")])

    def test_a_restore_finds_a_customer_that_is_newer_than_the_backup(self) -> None:
        self.use("03-10T13:00", 3)
        self.laurel("backup", "saved")
        subscription = self.subscribe()
        customer = self.stripe.find(subscription["customer"])
        # Newer customers: of other products, of a failed checkout, and of a namesake in another installation.
        for metadata in [*[{}] * 100, customer["metadata"], customer["metadata"] | {"laurel_tenant_created": "1"}]:
            other = self.stripe.add("customer", created=customer["created"], metadata=metadata)["id"]
        self.stripe.objects["namesake"] = subscription | {"id": "namesake", "customer": other}
        self.reported("03-11T00:10", 1)
        self.travel("03-13T12:00")
        self.restore()
        self.node.catch_up("meters")
        self.assertEqual(self.state(), "studio active")
        self.assertEqual(self.operate("GET", SUBSCRIPTION)["stripe_customer"], customer["id"])
        self.assertIn(other, self.greeting if "has no tenant" in self.greeting else self.node.line("has no tenant"))
        self.use("03-13T13:00", 4)
        self.assertEqual(self.reported("03-14T00:10", 2), [("03-10T23:59", "3"), ("03-13T23:59", "4")])


class Contract(unittest.TestCase):
    def test_stripes_library_accepts_the_stand_ins_signature(self) -> None:
        with StripeStandIn() as stand_in:
            stand_in.emit("customer.subscription.updated", {"object": "subscription", "customer": "cus_1"})
            event = stripe.Webhook.construct_event(stand_in.events[0], stand_in.sign(stand_in.events[0]), WEBHOOK_SECRET)
        self.assertEqual(event.data.object.customer, "cus_1")

    def test_canary_a_wrong_exchange_is_found(self) -> None:
        right = Exchange("POST", "/v1/checkout/sessions", stripe.api_version, {"line_items": {"0": {"quantity": "1"}}},
                         {"object": "checkout.session", "status": "open"})
        self.assertEqual(list(violations(right)), [])
        parameters = [{"mode": "monthly"}, {"plan": "a"}, {"line_items": {"0": {"quantity": "one"}}},
                      {"subscription_data": {"billing_cycle_anchor_config": {"hour": "0"}}}]
        changes: list[Document] = [{"path": "/v1/checkouts"}, {"version": "2020-08-27"}, *({"parameters": each} for each in parameters),
                                   *({"response": right.response | each} for each in ({"status": "done"}, {"link": "a"}, {"url": 1}))]
        for change in changes:
            self.assertEqual(len(list(violations(right._replace(**change)))), 1, change)
