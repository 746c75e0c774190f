"""The image by itself, behind nginx, and with the settings of the Compose files."""

import json
import re
import shutil
from pathlib import Path

from containers import Container, ImageCase
from support import DIST, REPOSITORY, TOOLS, VERSION, quickstart, retried, run


class Image(ImageCase):
    def node(self, **variables: str) -> Container:
        node = Container("node", "127.0.0.1", variables, {"/var/lib/laurel": self.volume("data")})
        self.up(node)
        return node

    def test_it_is_small_and_has_no_shell_and_no_root(self) -> None:
        self.assertLessEqual(sum(file.lstat().st_size for file in self.root.rglob("*")), 120_000_000)
        self.assertEqual(sorted(file.name for file in self.root.rglob("*bin/*")), ["laurel", "laureld"])
        self.assertEqual(self.image["User"], "65532:65532")
        self.assertEqual((self.root / "var/lib/laurel").stat().st_uid, 65532)

    def test_its_bill_of_materials_is_valid_spdx(self) -> None:
        file, python = DIST / f"laurel-{VERSION}-image.spdx.json", REPOSITORY / ".build-deploy/python"
        run(python / "bin/pyspdxtools", "--infile", file, env={"PYTHONPATH": str(python)})
        self.assertLess({"swift-nio", "libc6", "liblua5.4-0", "libpq5"},
                             {each["name"] for each in json.loads(file.read_text())["packages"]})

    def test_it_knows_time_zones(self) -> None:
        for name in ("tzdata.zi", "Europe/Oslo"):
            self.assertEqual((self.root / "usr/share/zoneinfo" / name).read_bytes(), Path("/usr/share/zoneinfo", name).read_bytes())
        node = self.node()
        post = 'curl -sH "X-Api-Key: $(cat laurel-data/admin.key)" 127.0.0.1:8080/v1/'
        self.shell(node, post + """leaderboards -f --json '{"id":"a","windows":[{"name":"d","every":"day","timezone":"Europe/Oslo"}]}'""")
        for time, day in (("2024-01-10T22:30:00Z", "2024-01-10"), ("2024-07-10T22:30:00Z", "2024-07-11")):
            score = json.dumps({"leaderboard": "a", "user": "ann", "score": 1, "at": time})
            self.assertIn(f'"season":"{day}"', self.shell(node, f"{post}scores/update --json '{score}'"))

    def test_nginx_serves_the_api_and_the_dashboard_over_tls(self) -> None:
        node = self.node(LAUREL_PUBLIC_URL="https://scores.example", LAUREL_TRUSTED_PROXIES="127.0.0.1",
                         LAUREL_DASHBOARD="127.0.0.1:8082", LAUREL_DASHBOARD_URL="https://dashboard.scores.example")
        certificate, _ = self.certificate("scores.example", "dashboard.scores.example")
        site = (REPOSITORY / "deploy/nginx/laurel.conf").read_text().replace("/etc/laurel/tls", str(self.folder))
        site = site.replace("/var/log/nginx", str(self.folder))
        settings = self.folder / "nginx.conf"
        settings.write_text(f"daemon off; pid {self.folder}/pid; error_log stderr; events {{}} http {{ access_log off;\n{site} }}")
        self.start("nginx", "nginx", "-c", settings)
        curl = ["curl", "-sf", "--cacert", str(certificate), "--connect-to", "::127.0.0.1:"]
        retried(lambda: run(*curl, "https://scores.example/readyz"))
        prelude = f'curl() {{ command {" ".join(curl)} "$@"; }}\n'
        quickstart(lambda script: self.shell(node, prelude + script.replace("http://127.0.0.1:8080", "https://scores.example")))
        # The import bypasses nginx. This upload exceeds its default body limit of 1 MiB.
        lines = "".join(json.dumps({"leaderboard": "race", "user": f"player-{n}", "score": n}) + "\n" for n in range(20_000))
        key = (node.mounts["/var/lib/laurel"] / "admin.key").read_text().strip()
        upload = ["-H", f"X-Api-Key: {key}", "-H", "Content-Type: application/x-ndjson", "--data-binary", "@-"]
        self.assertEqual(json.loads(run(*curl, *upload, "https://scores.example/v1/scores/bulk", input=lines))["accepted"], 20_000)
        operator = (node.mounts["/var/lib/laurel"] / "operator.key").read_text().strip()
        post, api = ["curl", "-sf", "-H", f"Authorization: Bearer {operator}", "--json"], "http://127.0.0.1:8081/admin/v1"
        member = json.loads(run(*post, '{"email": "owner@example.com", "role": "owner"}', f"{api}/tenants/default/members"))["id"]
        token = json.loads(run(*post, '{"name": "test"}', f"{api}/members/{member}/tokens"))["token"]
        form = ["--data", f"token={token}", "https://dashboard.scores.example/sign-in"]
        self.assertRegex(run(*curl, "--include", "--cookie-jar", self.folder / "jar", *form), re.compile("set-cookie:.*secure", re.I))
        self.assertIn("career", run(*curl, "--location", "--cookie", self.folder / "jar", "https://dashboard.scores.example/"))


class Compose(ImageCase):
    def services(self, file: str) -> dict[str, Container]:
        for folder in ("deploy", "cluster"):
            shutil.copytree(REPOSITORY / folder, self.folder / folder)
        run(self.folder / "deploy/compose/prepare")
        project = json.loads(run(TOOLS / "docker-compose", "--file", self.folder / "deploy/compose" / file, "config", "--format=json"))
        containers = {}
        for number, (name, service) in enumerate(project["services"].items(), 2):
            mounts = {
                each["target"]: Path(each["source"]) if each["type"] == "bind" else self.volume("volume-" + each["source"])
                for each in service["volumes"]
            }
            self.assertTrue(all(source.exists() for source in mounts.values()), mounts)
            self.assertTrue(all(port["host_ip"] == "127.0.0.1" for port in service.get("ports", [])))
            is_nats = service["image"].startswith("nats:")
            if is_nats or service["image"] == f"localhost/laurel:{VERSION}":
                containers[name] = Container(name, f"127.0.0.{number}", service["environment"], mounts, service["command"] or [], is_nats)
                self.resolve(name, containers[name].address)
        return containers

    def test_one_node_keeps_its_data(self) -> None:
        node = self.services("one.yaml")["laurel"]
        self.up(node)
        self.quickstart(node)
        self.assertEqual(self.end(node), 0)
        self.up(node)
        self.quickstart(node, only_last=True)

    def test_three_nodes_serve_and_do_not_hide_a_lost_log(self) -> None:
        services = self.services("cluster.yaml")
        run("promtool", "check", "config", REPOSITORY / "deploy/prometheus/cluster.yaml")
        self.postgres()
        self.up(*services.values())
        node = services["node-2"]
        self.owners(node, 3)
        self.quickstart(services["node-1"])
        self.assertEqual(self.end(services["node-1"]), 0)
        self.quickstart(node, only_last=True)

        for each in reversed(services.values()):
            self.end(each)
        for each in services.values():
            if each.is_nats:
                shutil.rmtree(each.mounts["/data"] / "jetstream")
                self.launch(each)

        def refusal() -> str:
            self.launch(node)
            assert node.process and node.process.wait(120) == 1
            assert "LRL-compose-0 does not exist" in self.log(node.name).splitlines()[-1], self.log(node.name)[-500:]
            return ""

        retried(refusal)
