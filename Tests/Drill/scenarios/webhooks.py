"""Webhooks that don't get out."""

from drill import Drill, on_own_stage
from fixtures.failing_webhooks import FailingWebhooks


@on_own_stage
def no_connections(drill: Drill) -> None:
    webhooks = FailingWebhooks(drill.start_node("webhook-allow=127.0.0.1"), drill.stack)
    webhooks.add("north")
    drill.wait(lambda: drill.prometheus.ask('laurel_webhook_attempts_total{result="failed"} > 1'), "the retry has failed too")
    assert not drill.problems() and not drill.prometheus.ask("laurel_faults > 0"), "one tenant's endpoint has alarmed the operator"
    for tenant in ("south", "west"):
        webhooks.add(tenant)
    drill.expect("WebhooksFailing", doctor="^webhooks .*3 of 3 tenants get no response.*refused")
    webhooks.repair()
