#!/usr/bin/env python3
"""Writes Grafana's dashboards from one list of panels. Run it after a change.

Never opened in Grafana: tests load the files into Grafana's models, and ask a real Prometheus each query.
"""

import json
import pathlib
from typing import Any, NamedTuple


class Panel(NamedTuple):
    title: str
    unit: str
    query: str
    """With @ for the matchers of the chosen cluster."""
    legend: str = ""
    limit: float | None = None
    """Makes it one large figure, which is red from there on."""


def rate(counter: str, by: str = "", only: str = "") -> str:
    return f"sum by ({by}) (rate({counter}{{@{only}}}[$__rate_interval]))"


def p99(histogram: str, by: str = "cluster", only: str = "") -> str:
    return f"histogram_quantile(0.99, {rate(histogram + '_duration_seconds_bucket', f'le, {by}', only)})"


SCORES = p99("http_server_request", only=', http_route="/v1/scores/update"')
NODE = "{{instance}}"
BOARDS = {
    ("laurel-service", "Service"): [
        Panel(
            "Error rate",
            "percentunit",
            f"{rate('laurel_request_failures_total')} / clamp_min({rate('laurel_requests_total')}, 1e-9)",
            limit=0.001,
        ),
        Panel("Current submit latency, p99", "s", SCORES, limit=0.1),
        Panel("Nodes down", "none", "count(up{@}) - (sum(laurel_ready{@}) or vector(0))", limit=1),
        Panel("Event lag", "s", "max(laurel_reader_lag_seconds{@})", limit=600),
        Panel("Scores", "ops", rate("laurel_submissions_total", "outcome"), "{{outcome}}"),
        Panel("Submit latency, p99", "s", SCORES, "{{cluster}}"),
        Panel(
            "Responses by status",
            "reqps",
            rate("http_server_request_duration_seconds_count", "http_response_status_code"),
            "{{http_response_status_code}}",
        ),
        Panel("Failed requests", "reqps", rate("laurel_request_failures_total", "protocol"), "{{protocol}}"),
        Panel("Latency by route, p99", "s", p99("http_server_request", "http_route"), "{{http_route}}"),
        Panel(
            "Busiest projects",
            "reqps",
            'topk(10, sum by (project) (rate(laurel_project_requests_total{cluster="$cluster"}[5m])))',
            "{{project}}",
        ),
        Panel("Webhooks", "reqps", rate("laurel_webhook_attempts_total", "result"), "{{result}}"),
        Panel("Open reviews", "short", "max(laurel_reviews_open{@})", "reviews"),
    ],
    ("laurel-node", "Node"): [
        Panel("Requests", "reqps", rate("laurel_requests_total", "instance"), NODE),
        Panel("Requests in flight", "short", "sum by (instance) (http_server_active_requests{@})", NODE),
        Panel("CPU", "percentunit", rate("process_cpu_time_seconds_total", "instance"), NODE),
        Panel("Uptime", "s", "process_uptime_seconds{@}", NODE),
        Panel("Memory", "bytes", "process_memory_usage_bytes{@}", NODE),
        Panel("Leaderboard memory", "bytes", "laurel_leaderboard_memory_bytes{@}", NODE),
        Panel("Memory, share of the limit", "percentunit", "process_memory_usage_bytes{@} / laurel_memory_limit_bytes", NODE),
        Panel("Faults", "short", "sum by (instance) (laurel_faults{@})", NODE),
        Panel("Database latency, p99", "s", p99("db_client_operation", "instance, db_operation_name"), NODE + " {{db_operation_name}}"),
        Panel("Watchers", "short", "laurel_live_watchers{@}", NODE),
        Panel("Dropped telemetry", "ops", rate("laurel_telemetry_dropped_total", "signal"), "{{signal}}"),
        Panel("Versions", "none", "count by (version) (laurel_info{@})", "{{version}}"),
        Panel("Stuck threads", "none", "laurel_stuck_threads{@}", NODE),
        Panel("Time zone rules", "none", "count by (tzdata) (laurel_info{@})", "{{tzdata}}"),
        Panel("Longest step", "s", "max_over_time(laurel_loop_longest_step_seconds{@}[$__rate_interval])", NODE + " loop {{loop}}"),
    ],
    ("laurel-log", "Log and cluster"): [
        Panel("Append latency, p99", "s", p99("laurel_log_append", "instance"), NODE),
        Panel("Records", "ops", rate("laurel_log_append_duration_seconds_count", "instance"), NODE),
        Panel("Log usage", "percentunit", "max by (log) (laurel_log_bytes{@} / laurel_log_limit_bytes{@})", "{{log}}"),
        Panel("Oldest change without a checkpoint", "s", "laurel_checkpoint_age_seconds{@}", NODE),
        Panel("Owned shards", "none", 'laurel_shards{@, state="owned"}', NODE),
        Panel("Quarantined shards", "none", 'max(laurel_shards{@, state="quarantined"})', "shards"),
        Panel("History lag", "s", "laurel_reader_lag_seconds{@}", NODE),
        Panel("History near its limit", "none", "max(laurel_history_near_limit{@})", "near limit"),
        Panel("Backup age", "s", "min(laurel_backup_age_seconds{@})", "age"),
        Panel("Backup state", "none", "max by (state) (laurel_backup_state{@}) > 0", "{{state}}"),
        Panel("Idempotency limit used", "percentunit", "laurel_idempotency_limit_used{@}", NODE),
        Panel("Sync time, p99", "s", p99("laurel_log_sync", "instance"), NODE),
        Panel("Disk writes", "Bps", rate("laurel_disk_written_bytes_total", "instance, cause"), NODE + " {{cause}}"),
    ],
}
SOURCE = {"type": "prometheus", "uid": "${source}"}


def document(panel: Panel, number: int, place: dict[str, int]) -> dict[str, Any]:
    defaults: dict[str, Any] = {"unit": panel.unit, "min": 0}
    if panel.limit is not None:
        steps = [{"color": "green", "value": None}, {"color": "red", "value": panel.limit}]
        defaults["thresholds"] = {"mode": "absolute", "steps": steps}
    query = panel.query.replace("@", 'job="laurel", cluster="$cluster"')
    return {
        "id": number,
        "type": "timeseries" if panel.limit is None else "stat",
        "title": panel.title,
        "gridPos": place,
        "datasource": SOURCE,
        "fieldConfig": {"defaults": defaults, "overrides": []},
        "targets": [{"refId": "A", "expr": query, "legendFormat": panel.legend}],
    }


def dashboard(uid: str, title: str, panels: list[Panel]) -> dict[str, Any]:
    documents, x, y = [], 0, 0
    for number, panel in enumerate(panels, 1):
        width, height = (12, 8) if panel.limit is None else (6, 4)
        documents.append(document(panel, number, {"x": x, "y": y, "w": width, "h": height}))
        x, y = (x + width, y) if x + width < 24 else (0, y + height)
    # A variable, since provisioning doesn't fill in __inputs.
    variables = [
        {"name": "source", "type": "datasource", "query": "prometheus"},
        {"name": "cluster", "type": "query", "datasource": SOURCE, "query": 'label_values(up{job="laurel"}, cluster)', "refresh": 2},
    ]
    return {
        "description": "Made by dashboards.py. Checked with Grafana's models, never opened in Grafana.",
        "id": None,
        "uid": uid,
        "title": f"Laurel: {title}",
        "tags": ["laurel"],
        "schemaVersion": 36,
        "refresh": "30s",
        "time": {"from": "now-3h", "to": "now"},
        "links": [{"type": "dashboards", "tags": ["laurel"], "keepTime": True, "includeVars": True}],
        "templating": {"list": variables},
        "panels": documents,
    }


def files() -> dict[pathlib.Path, str]:
    folder = pathlib.Path(__file__).parent / "dashboards"
    return {folder / f"{uid}.json": json.dumps(dashboard(uid, title, panels), indent=1) + "\n" for (uid, title), panels in BOARDS.items()}


if __name__ == "__main__":
    for path, text in files().items():
        path.write_text(text)
