"""A local stand-in for the parts of Stripe that Laurel uses. `stripe_contract` checks its exchanges against Stripe's own types."""

import contextlib
import hmac
import http.client
import itertools
import json
import re
import threading
import time
from collections.abc import Callable
from datetime import UTC, datetime
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any, NamedTuple, Self
from urllib.parse import parse_qsl, urlsplit

from laureld import Document
from waiting import PATIENCE

SECRET_KEY, WEBHOOK_SECRET, DAY = "sk_test_example", "whsec_example", 86400


class Exchange(NamedTuple):
    method: str
    path: str
    version: str
    parameters: Document
    response: Document


class RefusalError(Exception):
    """Its arguments are the status and the code."""


def require(condition: object, code: str, status: int = 400) -> None:
    if not condition:
        raise RefusalError(status, code)


def nested(form: str) -> Document:
    """Parses `a[0][b]=c`. Lists stay dictionaries with numbered keys."""
    result: Document = {}
    for name, value in parse_qsl(form, keep_blank_values=True):
        *parents, last = re.findall(r"[^\[\]]+", name)
        place = result
        for parent in parents:
            place = place.setdefault(parent, {})
        place[last] = value
    return result


def listing(items: list[Document]) -> Document:
    return {"object": "list", "data": items, "has_more": False}


class StripeStandIn:
    def __init__(self, now: Callable[[], float] = time.time) -> None:
        self.now, self.numbers = now, itertools.count(1)
        self.webhook_url = ""  # While empty, events are only collected.
        self.secret_key = SECRET_KEY
        self.is_down = False
        self.declines = False
        self.summaries_lag = False
        self.duplicate_count = 0
        self.objects: dict[str, Document] = {}
        self.orders: dict[str, Document] = {}  # The parameters of each hosted page.
        self.events: list[bytes] = []
        self.usage: list[Document] = []
        self.exchanges: list[Exchange] = []
        self.server = ThreadingHTTPServer(("127.0.0.1", 0), lambda *arguments: Handler(self, *arguments))
        threading.Thread(target=self.server.serve_forever, args=[0.05], daemon=True).start()
        self.url = f"http://127.0.0.1:{self.server.server_port}"
        self.settings = {"stripe-url": self.url, "stripe-secret-key": SECRET_KEY, "stripe-webhook-secret": WEBHOOK_SECRET}
        self.assignments = [f"{name}={value}" for name, value in self.settings.items()]
        self.flags = [f"--set={each}" for each in self.assignments]

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.server.shutdown()
        self.server.server_close()

    def price(self, cents: int, meter: str = "", currency: str = "eur", interval: str = "month", formula: str = "sum") -> str:
        meter_id = self.add(
            "billing.meter", event_name=meter, default_aggregation={"formula": formula}, status="active", event_time_window=None,
            customer_mapping={"event_payload_key": "stripe_customer_id"}, value_settings={"event_payload_key": "value"},
        )["id"] if meter else None
        recurring = {"interval": interval, "interval_count": 1, "meter": meter_id, "usage_type": "metered" if meter else "licensed"}
        return str(self.add("price", active=True, currency=currency, unit_amount=cents, unit_amount_decimal=str(cents), tiers_mode=None,
                            transform_quantity=None, recurring=recurring, product="prod_1")["id"])

    def bill(self, customer: str, status: str = "open") -> Document:
        """An invoice whose payment has failed."""
        return self.add("invoice", customer=customer, status=status, attempted=True, amount_remaining=100,
                        hosted_invoice_url=f"{self.url}/invoice")

    def draft(self, given: Document) -> Document:
        if "default_payment_method" in given:
            self.find(given["default_payment_method"])
        return self.add("invoice", status="draft", attempted=False, amount_remaining=0, **given)

    def add_line(self, invoice: str, amount: int, price: str = "price_once", end: int = 0) -> Document:
        return self.add("line_item", invoice=invoice, amount=amount, period={"end": end}, pricing={"price_details": {"price": price}})

    def delete_customer(self, name: str) -> None:
        for subscription in self.select("subscription", customer=name):
            subscription["status"] = "canceled"
        self.objects[name] = {"id": name, "object": "customer", "deleted": True}
        self.emit("customer.deleted", {"id": name, "object": "customer"})

    def portal(self, cancel: str = "at_period_end", switches: bool = False, **fields: object) -> Document:
        features = {"subscription_cancel": {"enabled": True, "mode": cancel}, "subscription_update": {"enabled": switches}}
        return self.add("billing_portal.configuration", features=features, **fields)

    def pay(self, checkout_url: str, status: str = "active") -> Document:
        """Completes a checkout, and returns the subscription."""
        session = self.find(checkout_url.rpartition("/")[2])
        require(session["status"] == "open", "checkout_not_open")
        session["status"], order = "complete", self.orders[session["id"]]
        subscription = self.add(
            "subscription", customer=order["customer"], status=status, start_date=int(self.now()), cancel_at=None,
            cancel_at_period_end=False, metadata=order["subscription_data"]["metadata"],
            items=listing([self.item(line["price"]) for line in order["line_items"].values() if "price" in line]))
        self.emit("customer.subscription.created", subscription)
        return subscription

    def change(self, subscription: Document, **fields: object) -> None:
        if fields.get("status") == "canceled":
            subscription["ended_at"] = min(int(self.now()), subscription["cancel_at"] or 2**62)
        subscription.update(fields)
        self.emit(f"customer.subscription.{'deleted' if subscription['status'] == 'canceled' else 'updated'}", subscription)

    def emit(self, kind: str, subject: Document) -> None:
        event = self.add("event", type=kind, created=int(self.now()), livemode="_live_" in self.secret_key, data={"object": subject})
        body = json.dumps(event, indent=2).encode()
        self.events.append(body)
        if self.webhook_url:
            status = self.deliver(body, self.webhook_url)
            assert status == 204, f"the webhook got {status}"

    def sign(self, body: bytes, secret: str = WEBHOOK_SECRET, age: int = 0) -> str:
        seconds = int(self.now()) - age
        return f"t={seconds},v1={hmac.digest(secret.encode(), f'{seconds}.'.encode() + body, 'sha256').hex()}"

    def deliver(self, body: bytes, url: str, signature: str | None = None) -> int:
        headers = {"Content-Type": "application/json", "Stripe-Signature": self.sign(body) if signature is None else signature}
        with contextlib.closing(http.client.HTTPConnection(urlsplit(url).netloc, timeout=PATIENCE)) as connection:
            connection.request("POST", urlsplit(url).path, body, headers)
            return connection.getresponse().status

    def add(self, kind: str, **fields: object) -> Document:
        name = f"{kind.replace('.', '_')}_{next(self.numbers)}"
        return self.objects.setdefault(name, {"id": name, "object": kind, **fields})

    def find(self, name: str) -> Document:
        require(name in self.objects, "resource_missing", 404)
        return self.objects[name]

    def select(self, kind: str, **fields: object) -> list[Document]:
        """Newest first."""
        return [each for each in list(self.objects.values())[::-1]
                if each["object"] == kind and all(each.get(name) == value for name, value in fields.items())]

    def customer(self, given: Document) -> str:
        name: str = given["customer"]
        require(name in self.objects and "deleted" not in self.objects[name], "resource_missing")
        return name

    def item(self, price: str) -> Document:
        return self.add("subscription_item", price=self.find(price), created=int(self.now()), current_period_start=int(self.now()),
                        current_period_end=self.period_end())

    def period_end(self) -> int:
        today = datetime.fromtimestamp(self.now(), UTC)
        return int(datetime(today.year + today.month // 12, today.month % 12 + 1, 1, tzinfo=UTC).timestamp())

    def read(self, path: list[str], given: Document) -> Document:
        match path:
            case "prices", name:
                return {key: value for key, value in self.find(name).items() if key != "tiers" or key in given.get("expand", {}).values()}
            case ("customers", name) | ("billing", "meters", name) | ("checkout", "sessions", name):
                return self.find(name)
            case ["customers"]:
                return self.customers(given)
            case "billing", "meters", name, "event_summaries":
                return self.summarise(self.find(name), given)
        return listing(self.search(path, given))

    def search(self, path: list[str], given: Document) -> list[Document]:
        match path:
            case ["invoices"] if "subscription" in given:
                return self.select("invoice", parent={"subscription_details": {"subscription": given["subscription"]}})
            case ["subscriptions" | "invoices" as kind]:
                status = given.get("status")
                return [each for each in self.select(kind[:-1], customer=self.customer(given))
                        if status in ("all", each["status"]) or (not status and each["status"] != "canceled")]
            case "invoices", name, "lines":
                return self.select("line_item", invoice=name)
            case "billing_portal", "configurations":
                return self.select("billing_portal.configuration")
        raise RefusalError(404, "resource_missing")

    def write_invoice(self, path: list[str], given: Document) -> Document:
        match path:
            case ["invoices"]:
                return self.draft(given)
            case ["invoiceitems"]:
                require(self.find(given["invoice"])["status"] == "draft", "invoice_not_editable")
                self.add_line(given["invoice"], int(given["amount"]))
                return self.add("invoiceitem")
            case "invoices", name, "finalize":
                require(self.find(name)["status"] == "draft", "invoice_not_editable")
                due = sum(line["amount"] for line in self.select("line_item", invoice=name))
                self.objects[name].update(status="open", amount_remaining=due, auto_advance=given["auto_advance"] == "true")
                return self.objects[name]
        raise RefusalError(404, "resource_missing")

    def respond(self, method: str, path: str, given: Document) -> Document:
        match method, *path.split("/")[2:]:
            case "GET", *rest:
                return self.read(rest, given)
            case "POST", "customers":
                return self.add("customer", created=int(self.now()), **given)
            case "POST", "checkout", "sessions":
                require("expires_at" not in given or 1800 <= int(given["expires_at"]) - self.now() <= DAY, "parameter_invalid")
                for line in (each for each in given["line_items"].values() if "price" in each):
                    price = self.find(line["price"])
                    require(price["active"] and ("quantity" in line) != bool(price["recurring"]["meter"]), "parameter_invalid")
                    require(given.get("currency") in (None, price["currency"]), "parameter_invalid")
                return self.host("checkout.session", given, status="open")
            case "POST", "checkout", "sessions", name, "expire":
                require(self.find(name)["status"] == "open", "checkout_not_open")
                self.objects[name]["status"] = "expired"
                return self.objects[name]
            case "POST", "billing_portal", "sessions":
                return self.host("billing_portal.session", given)
            case "POST", "billing_portal", "configurations":
                cancel, switches = given["features"]["subscription_cancel"]["mode"], "subscription_update" in given["features"]
                return self.portal(cancel, switches, is_default=False, metadata=given["metadata"])
            case "POST", "subscriptions", name:
                return self.update(self.find(name), given)
            case "POST", "billing", "meter_events":
                require(self.select("billing.meter", event_name=given["event_name"], status="active"), "archived_meter")
                self.customer({"customer": given["payload"]["stripe_customer_id"]})
                return self.record(given)
        return self.write_invoice(path.split("/")[2:], given)

    def customers(self, given: Document) -> Document:
        found = [each for each in self.select("customer", deleted=None) if each["created"] < int(given["created"]["lt"])]
        start = found.index(self.find(given["starting_after"])) + 1 if "starting_after" in given else 0
        end = start + int(given["limit"])
        return listing(found[start:end]) | {"has_more": end < len(found)}

    def host(self, kind: str, given: Document, **fields: object) -> Document:
        session = self.add(kind, customer=self.customer(given), **fields)
        session["url"], self.orders[session["id"]] = f"{self.url}/hosted/{session['id']}", given
        return session

    def update(self, subscription: Document, given: Document) -> Document:
        require(subscription["status"] != "canceled", "subscription_canceled")
        require(subscription["status"] != "incomplete" or set(given) == {"metadata"}, "subscription_incomplete")
        month = datetime.fromtimestamp(self.now(), UTC).replace(day=1, hour=0, minute=0, second=0, microsecond=0)
        require(month.timestamp() <= int(given.get("proration_date", self.now())) < self.period_end(), "parameter_invalid")
        for price in (self.find(item["price"]) for item in given.get("items", {}).values() if "price" in item):
            require(price["active"] and price["currency"] == subscription["items"]["data"][0]["price"]["currency"], "parameter_invalid")
        if self.declines and given.get("proration_behavior") == "always_invoice":
            subscription["status"] = "past_due"
            self.bill(subscription["customer"])
        for item in given.get("items", {}).values():
            if "deleted" in item:
                subscription["items"]["data"].remove(self.find(item["id"]))
            else:
                subscription["items"]["data"].append(self.item(item["price"]))
        if ("cancel_at" if subscription["cancel_at"] and not subscription["cancel_at_period_end"] else "cancel_at_period_end") in given:
            ends = given.get("cancel_at_period_end") == "true"
            subscription.update(cancel_at_period_end=ends, cancel_at=self.period_end() if ends else None)
        metadata = subscription["metadata"] | given.get("metadata", {})
        self.change(subscription, metadata={key: value for key, value in metadata.items() if value})
        return subscription

    def record(self, event: Document) -> Document:
        seconds, now = datetime.fromisoformat(event["timestamp"]).timestamp(), self.now()
        require(now - 35 * DAY <= seconds <= now + 300, "timestamp_out_of_range")
        if any(old["identifier"] == event["identifier"] and old["received"] > now - DAY for old in self.usage):
            self.duplicate_count += 1
            raise RefusalError(400, "duplicate_meter_event")
        self.usage.append(event | {"seconds": seconds, "received": now})
        return event | {"object": "v2.billing.meter_event"}

    def summarise(self, meter: Document, given: Document) -> Document:
        start, end = int(given["start_time"]), int(given["end_time"])
        require(start % 60 == end % 60 == 0, "parameter_invalid")
        total = sum(int(event["payload"]["value"]) for event in self.usage if start <= event["seconds"] < end and not self.summaries_lag
                    and (event["event_name"], event["payload"]["stripe_customer_id"]) == (meter["event_name"], given["customer"]))
        return listing([self.add("billing.meter_event_summary", aggregated_value=float(total))])


class Handler(BaseHTTPRequestHandler):
    def __init__(self, stripe: StripeStandIn, *arguments: Any) -> None:
        self.stripe = stripe
        super().__init__(*arguments)

    def do_GET(self) -> None:
        path, _, query = self.path.partition("?")
        body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        try:
            if path.startswith("/hosted/"):
                self.hosted_page(path)
            else:
                self.api(path, body or query)
        except RefusalError as refusal:
            status, code = refusal.args
            self.send(status, json.dumps({"error": {"type": "invalid_request_error", "code": code, "message": code}}))

    def do_POST(self) -> None:
        self.do_GET()

    def api(self, path: str, text: str) -> None:
        require(not self.stripe.is_down, "unavailable", 503)
        require(self.headers["Authorization"] == f"Bearer {self.stripe.secret_key}", "api_key_invalid", 401)
        given = json.loads(text) if path.startswith("/v2/") else nested(text)
        response = json.dumps(self.stripe.respond(self.command, path, given))
        self.stripe.exchanges.append(Exchange(self.command, path, self.headers["Stripe-Version"], given, json.loads(response)))
        self.send(200, response)

    def hosted_page(self, path: str) -> None:
        order = self.stripe.orders[path.rpartition("/")[2]]
        is_checkout = "success_url" in order
        if self.command == "GET":
            self.send(200, '<!doctype html><title>Stripe stand-in</title><link rel="icon" href="data:,"><h1>Stripe stand-in</h1>'
                      f'<form method="post"><button>{"Pay" if is_checkout else "Return"}</button></form>', "text/html")
            return
        if is_checkout:
            self.stripe.pay(path)
        self.send(303, "", Location=order["success_url" if is_checkout else "return_url"])

    def send(self, status: int, body: str, kind: str = "application/json", **headers: str) -> None:
        self.send_response(status)
        for name, value in {"Content-Type": kind, "Content-Length": str(len(body)), "Connection": "close", **headers}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body.encode())

    def log_message(self, *_: Any, **__: Any) -> None:
        """Keeps the output of the tests clean."""
