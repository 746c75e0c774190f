"""What the chart renders and refuses, and what real API servers say to it. LAUREL_RECORD=1 renews rendered.txt."""

import difflib
import json
import os
from pathlib import Path

import yaml
from chart import VALUES, rendered
from support import CHART, DIST, REPOSITORY, TOOLS, VERSION, Case, Document, eventually, run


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
            ({"backup": {"location": "/var/lib/laurel/backup"}}, "with backup.claim"),
            ({"backup": {"restoreAt": "2026-11-28T17:05:00Z"}}, "needs backup.restoreFrom"),
            ({"ingress": {"enabled": True}}, "ingress.host is missing"),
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


class Kubernetes(Case):
    """An API server without kubelets: it validates and stores, and nothing runs."""

    def serve(self, age: str) -> None:
        self.isolate()
        certificate, key = self.certificate("localhost")
        (self.folder / "tokens").write_text("test,admin,1,system:masters\n")
        self.start("etcd", TOOLS / "etcd", "--unsafe-no-fsync", "--data-dir", self.folder / "etcd")
        server = self.start(
            "api", REPOSITORY / f".build-deploy/{age}/bin/kube-apiserver", "--etcd-servers=http://127.0.0.1:2379",
            "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none", "--service-cluster-ip-range=10.0.0.0/24",
            f"--tls-cert-file={certificate}", f"--tls-private-key-file={key}", f"--token-auth-file={self.folder}/tokens",
            f"--service-account-key-file={key}", f"--service-account-signing-key-file={key}", "--service-account-issuer=test")
        self.addCleanup(server.kill)
        self.tool("kubectl", "config", "set-cluster", "test", "--server=https://localhost:6443", f"--certificate-authority={certificate}")
        self.tool("kubectl", "config", "set-credentials", "test", "--token=test")
        self.tool("kubectl", "config", "set-context", "test", "--cluster=test", "--user=test")
        self.tool("kubectl", "config", "use-context", "test")
        eventually(lambda: self.tool("kubectl", "get", "--raw=/readyz"))
        # The operator's own schemas aren't here, so these two kinds are stored unchecked.
        for kind in ("PodMonitor", "PrometheusRule"):
            plural, group = kind.lower() + "s", "monitoring.coreos.com"
            schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
            self.tool("kubectl", "create", "--filename=-", document={
                "apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": f"{plural}.{group}"},
                "spec": {
                    "group": group, "scope": "Namespaced", "names": {"kind": kind, "plural": plural},
                    "versions": [{"name": "v1", "served": True, "storage": True, "schema": schema}],
                },
            })

    def tool(self, name: str, *arguments: str | Path, document: Document | None = None) -> str:
        return run(TOOLS / name, *arguments, input=json.dumps(document), env={"HOME": str(self.folder)})

    def release(self, namespace: str, values: Document, chart: Path = CHART) -> None:
        self.tool("helm", "upgrade", "--install", "laurel", chart, "--create-namespace", "-n", namespace, "--values=-", document=values)

    def data(self, namespace: str, kind: str) -> str:
        return self.tool("kubectl", "get", kind, "laurel", "-n", namespace, "--ignore-not-found", "--output=jsonpath={.data}")

    def install_and_upgrade(self, age: str) -> None:
        self.serve(age)
        self.tool("helm", "package", CHART, "--version=99.0.0", "--app-version=99.0.0", "--destination", self.folder)
        previous = Path(os.environ.get("PREVIOUS_CHART") or DIST / f"laurel-{VERSION}.tgz")
        for name, values in VALUES.items():
            with self.subTest(name):
                self.release(name, values, previous)
                secret = self.data(name, "secret")
                self.release(name, values, self.folder / "laurel-99.0.0.tgz")
                self.assertEqual(self.data(name, "secret"), secret)
        self.assertIn('"create-log":"false"', self.data("cluster", "configmap"))

    def test_the_oldest_version_takes_every_set_and_its_upgrade(self) -> None:
        self.install_and_upgrade("oldest")

    def test_the_newest_version_takes_every_set_and_its_upgrade(self) -> None:
        self.install_and_upgrade("newest")

    def test_pods_are_restricted_volumes_grow_as_told_and_the_pepper_stays(self) -> None:
        self.serve("newest")
        self.release("games", {})
        self.tool("kubectl", "label", "namespace", "games", "pod-security.kubernetes.io/warn=restricted")
        for each in rendered(VALUES["cluster-gateways"]).values():
            each["metadata"]["name"] += "-2"
            if each["kind"] in ("StatefulSet", "Deployment", "Pod"):
                self.tool("kubectl", "create", "--dry-run=server", "--warnings-as-errors", "--filename=-", document=each)

        self.assertRaisesRegex(AssertionError, "laurel migrate", self.release, "games", VALUES["cluster"])
        self.assertRaisesRegex(AssertionError, "--cascade=orphan", self.release, "games", VALUES["storage"])
        # Nothing here would finish a deletion that leaves orphans.
        self.tool("kubectl", "delete", "statefulset", "laurel", "-n", "games")
        self.release("games", VALUES["storage"])

        secret = self.data("games", "secret")
        self.tool("helm", "uninstall", "laurel", "-n", "games")
        self.release("games", {})
        self.assertIn("pepper", secret)
        self.assertEqual(self.data("games", "secret"), secret)
