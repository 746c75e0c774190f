#!/usr/bin/env python3
"""Checks the files of deploy/ with promtool and Grafana's models, and each panel with a node under load.

    panels.py LAURELD LAUREL_LOAD DIRECTORY
"""

import contextlib
import functools
import http.client
import json
import pathlib
import re
import subprocess
import sys
from typing import Any

import dashboards
import yaml
from grafana_foundation_sdk.cog.encoder import JSONEncoder
from grafana_foundation_sdk.cog.plugins import register_default_plugins
from grafana_foundation_sdk.models.dashboard import Dashboard
from laureld import REPOSITORY, Laureld, on_free_ports
from waiting import PATIENCE, eventually
from watching import FILES, Prometheus, fetch


def lost(ours: Any, theirs: Any, path: str = "") -> list[str]:
    """What a model has dropped or changed."""
    if isinstance(ours, dict) and isinstance(theirs, dict):
        return [found for name, value in ours.items() for found in lost(value, theirs.get(name), f"{path}/{name}")]
    if isinstance(ours, list) and isinstance(theirs, list) and len(ours) == len(theirs):
        return [found for one, other in zip(ours, theirs) for found in lost(one, other, path)]
    return [] if ours == theirs else [path]


def checked_queries() -> list[str]:
    register_default_plugins()
    queries = []
    for path, text in dashboards.files().items():
        assert path.read_text() == text, f"{path.name} is outdated: run deploy/grafana/dashboards.py"
        board = json.loads(text) | {"canary": 1}
        assert (found := lost(board, json.loads(JSONEncoder().encode(Dashboard.from_json(board))))) == ["/canary"], found
        queries += [panel["targets"][0]["expr"] for panel in board["panels"]]
    return [query.replace("$__rate_interval", "5m").replace("$cluster", "local") for query in queries]


def as_clusters(tests: dict[str, Any]) -> dict[str, Any]:
    """Joins promtool's cases into one, in which each is a cluster: evaluating a rule costs far more than its series do."""
    files = [FILES / name for name in tests["rule_files"]]
    # One cluster's series would hide that another's are absent.
    absences = re.findall(r"absent\w*\((.*?)\)", "".join(file.read_text() for file in files))
    series, checks = [], []
    for case in tests["tests"]:
        assert set(case) == {"name", "interval", "input_series", "promql_expr_test"} and case["interval"] == "1m", case
        assert set(absences) <= {given["series"] for given in case["input_series"] if not re.search("_|stale", given["values"])}, case
        series += [given | {"series": given["series"].replace("{", f'{{cluster="{case["name"]}", ')} for given in case["input_series"]]
        # An alert without a cluster counts in every case.
        own = f"ALERTS{{cluster=~`{re.escape(case['name'])}|`, "
        for check in case["promql_expr_test"]:
            samples = [sample | {"value": float(sample["value"])} for sample in check["exp_samples"]]
            checks.append(check | {"expr": check["expr"].replace("ALERTS{", own), "exp_samples": samples})
    joined = {"interval": "1m", "input_series": series, "promql_expr_test": checks}
    return tests | {"rule_files": [str(file) for file in files], "tests": [joined]}


def check_rules(directory: str) -> None:
    for command in ("check config prometheus.yaml", "check rules rules.yaml alerts.yaml"):
        subprocess.run(["promtool", *command.split()], cwd=FILES, check=True)
    joined = pathlib.Path(directory, "tests.json")
    # Other loaders take the series 0x200 for a number.
    joined.write_text(json.dumps(as_clusters(yaml.load((FILES / "tests.yaml").read_text(), yaml.BaseLoader))))
    subprocess.run(["promtool", "test", "rules", joined], check=True)
    alerts = (FILES / "alerts.yaml").read_text()
    names = re.findall(r"alert: (\w+)", alerts)
    assert names == re.findall(r"(?m)^## (\w+)", (REPOSITORY / "docs/operate/runbooks.md").read_text()), "an alert has no runbook"
    assert [name.lower() for name in names] == re.findall(r"/operate/runbooks#(\w+)", alerts), "an alert has another's runbook"
    assert set(names) == set(re.findall(r'alertname="(\w+)"', (FILES / "tests.yaml").read_text())), "an alert fires in no test"


def check_metrics(address: str) -> None:
    general, projects = fetch(f"http://{address}/metrics"), fetch(f"http://{address}/metrics/projects")
    subprocess.run(["promtool", "check", "metrics"], input=general + projects, text=True, check=True)
    assert 'project="default"' in projects and "default" not in general
    assert not re.search("secret|key_|lrl_|PURGE", general + projects), "something of a client is in a label"
    listed = set(re.findall(r"(?m)^\| `([a-z_]+)` \|", (REPOSITORY / "docs/reference/metrics.md").read_text()))
    # These need a webhook, a certificate, a cluster, a backlog and regions.
    absent = {"http_client_request_duration_seconds", "laurel_certificate_expiry_timestamp_seconds", "laurel_reader_lag_records"}
    absent |= {"laurel_log_replicas_missing", "laurel_project_history_lag_seconds", "laurel_region_reachable", "laurel_mirror_age_seconds"}
    assert (found := set(re.findall(r"# TYPE (\w+)", general + projects)) ^ listed) == absent, found
    assert sum(name.startswith("laurel_") for name in listed) <= 38


def main() -> None:
    laureld, harness, directory = sys.argv[1:]
    check_rules(directory)
    queries = checked_queries()
    with contextlib.ExitStack() as stack:
        settings = [*on_free_ports("http", "redis", "telemetry"), "shards=4", f"backup={directory}/backup"]
        node = stack.enter_context(Laureld(pathlib.Path.cwd(), *settings, data=pathlib.Path(directory, "data"), program=[laureld]))
        address, key = f"127.0.0.1:{node.port('telemetry')}", node.secret("admin.key")
        prometheus = stack.enter_context(contextlib.closing(Prometheus(pathlib.Path(directory), [address])))
        eventually(lambda: prometheus.ask("laurel_ready == 1"), "the node is scraped", seconds=180)
        for method, path in (("GET", "/v1/leaderboards/secret/rank/secret"), ("PURGE", "/secret")):
            with contextlib.closing(http.client.HTTPConnection("127.0.0.1", node.port(), timeout=PATIENCE)) as client:
                client.request(method, path, headers={"X-Api-Key": key})
                response = client.getresponse()
                assert response.status == json.load(response)["status"] == 404
        for series in ("http", "redis"):
            target = f"{series}://127.0.0.1:{node.port(series)}"
            load = ["steady-game", "--members=100", "--rate=200", "--duration=6", f"--target={target}", f"--key={key}"]
            subprocess.run([harness, "run", *load, f"--metrics=http://{address}", f"--report={directory}/run"], cwd=REPOSITORY, check=True)
            report = json.loads(pathlib.Path(f"{directory}/run.json").read_text())
            seen = {growth["series"]: growth["count"] for growth in report["server"]}
            assert seen[f'laurel_requests_total{{protocol="{series}"}}'] == report["all"]["count"], (seen, report["all"])
        for query in queries:
            eventually(functools.partial(prometheus.ask, query), f"series of {query}", seconds=60)
        assert prometheus.ask('laurel:objective_misses:ratio5m{objective="latency"}'), "the rules don't fit the metrics"
        check_metrics(address)
        node.stop()


if __name__ == "__main__":
    main()
