"""What the chart renders and refuses. LAUREL_RECORD=1 renews rendered.txt."""

import difflib
import json
import os
from pathlib import Path

import yaml
from chart import VALUES, rendered
from support import CHART, REPOSITORY, TOOLS, VERSION, Case, Document, run


def lines(objects: dict[str, Document]) -> list[str]:
    """Without what is random or comes from other files."""
    for name, each in objects.items():
        if name in ("Secret/laurel", "ConfigMap/laurel-nats"):
            each["data"] = sorted(each["data"])
        if name == "PrometheusRule/laurel":
            each["spec"] = [group["name"] for group in each["spec"]["groups"]]
    text: str = yaml.safe_dump(objects, default_flow_style=None, width=200)
    return [line.replace(VERSION, "VERSION") for line in text.splitlines() if "checksum/" not in line]


class Rendering(Case):
    def test_each_set_of_values_gives_what_was_kept(self) -> None:
        self.assertGreaterEqual(len(VALUES), 20)
        results = {name: lines(rendered(values)) for name, values in VALUES.items()}
        text = ""
        for name, result in results.items():
            base = [] if name == "one" else results["cluster" if name.startswith("cluster-") else "one"]
            changes = [line for line in list(difflib.unified_diff(base, result, n=0))[2:] if not line.startswith("@@")]
            text += "\n".join([f"==== {name}", *changes, ""])
        kept = Path(__file__).with_name("rendered.txt")
        if os.environ.get("LAUREL_RECORD"):
            kept.write_text(text)
        self.assertEqual(text, kept.read_text())

    def test_every_object_can_be_changed(self) -> None:
        names = json.loads((CHART / "values.schema.json").read_text())["properties"]["objects"]["propertyNames"]["enum"]
        changes = {"objects": {name: {"merge": {"mark": name}} for name in names}}
        objects = rendered(VALUES["cluster-gateways"] | VALUES["ingress"] | VALUES["monitored"] | changes)
        self.assertCountEqual([each["mark"] for each in objects.values()], names)

    def test_values_that_cannot_work_are_refused_with_the_reason(self) -> None:
        cases: list[tuple[Document, str]] = [
            ({"replicas": 3}, "need cluster.enabled"),
            ({"replica": 3}, "'replica' not allowed"),
            ({"cluster": {"enabled": True}}, "needs postgres.secret"),
            (VALUES["cluster"] | {"nats": {}}, "either nats.url or nats.embedded"),
            (VALUES["cluster"] | {"nats": {"embedded": True, "storage": {"size": "20Gi"}}}, "at least 50Gi"),
            ({"config": {"http": "0.0.0.0:80"}}, "config.http is set by the chart"),
            ({"config": {"memory-byte-max": 1}}, "config.memory-byte-max isn't a setting"),
            ({"backup": {"location": "/var/lib/laurel/backup"}}, "with backup.claim"),
            ({"backup": {"restoreAt": "2026-11-28T17:05:00Z"}}, "needs backup.restoreFrom"),
            ({"ingress": {"enabled": True}}, "ingress.host is missing"),
            (VALUES["ingress"] | {"config": {}}, "An Ingress needs config.trusted-proxies"),
            (VALUES["dashboard"] | {"config": {}}, "needs config.trusted-proxies"),
            (VALUES["dashboard"] | {"dashboard": {"host": "scores.example"}}, "must differ from ingress.host"),
            ({"objects": {"service": {"patch": [{"op": "remove", "path": "/spec/ports/1"}]}}}, "there is no /spec/ports/1"),
        ]
        for values, reason in cases:
            self.assertRaisesRegex(AssertionError, reason, rendered, values)

    def test_prometheus_accepts_the_rules(self) -> None:
        file = self.folder / "rules.yaml"
        file.write_text(yaml.safe_dump(rendered(VALUES["monitored"])["PrometheusRule/laurel"]["spec"]))
        run("promtool", "check", "rules", file)

    def test_linters_accept_the_chart_the_workflows_and_the_scripts(self) -> None:
        run(TOOLS / "helm", "lint", "--strict", CHART)
        run(TOOLS / "actionlint", "-shellcheck", TOOLS / "shellcheck", *REPOSITORY.glob(".github/workflows/*"))
        scripts = run("grep", "-rlE", "^#!/bin/(ba)?sh", "deploy", cwd=REPOSITORY).split()
        run(TOOLS / "shellcheck", "--external-sources", *scripts, cwd=REPOSITORY)
