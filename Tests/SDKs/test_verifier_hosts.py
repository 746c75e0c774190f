"""The verifiers of docs/build/verifiers.md, on stand-ins for its hosts."""

import base64
import contextlib
import hmac
import http.client
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

from configured import ConfiguredTest
from languages import DRIVERS, NODE, Command, project
from laureld import REPOSITORY, Document
from processes import Child, run
from waiting import PATIENCE, eventually

PAGE = (REPOSITORY / "docs/build/verifiers.md").read_text()
SECRET, OTHER_SECRET = ("whsec_" + base64.b64encode(bytes(range(start, start + 32))).decode() for start in (224, 0))
RUN = {"id": "run_1", "leaderboard": "race", "user": "änn", "state": "pending", "ranked": False, "score": 3, "seed": "5eed",
       "at": "2026-12-20T18:04:31Z", "build": "1.4.2", "attachment": "AP+A"}
ACCEPT = (200, {"verdict": "accept"})
# For each stand-in, its row in the page's table.
HOSTS = {
    "javascript": {"workers": "Cloudflare Workers", "vercel": "Vercel", "vercel_node": "Vercel, as a Node handler",
                   "function_url": "AWS Lambda", "api_gateway": "AWS Lambda", "firebase": "Firebase", "cloud_run": "Cloud Run functions",
                   "node": "Node", "express_raw": "Cloud Run functions"},
    "python": {"function_url": "AWS Lambda", "api_gateway": "AWS Lambda", "wsgi": "Vercel, Gunicorn or any WSGI server",
               "cloud_run": "Cloud Run functions"},
}
PLAIN = {"javascript": "node", "python": "wsgi"}
# A game whose score is the length of its recording. One seed makes it fail.
RULES = {
    "javascript": ("rules.js", "export const replay = (seed, bytes) => seed === 'bad' ? bytes.no.such : bytes.length"),
    "python": ("rules.py", "def replay(seed, data): return data.no.such if seed == 'bad' else len(data)"),
}
# Checks that return what the run's metadata says, or else describe the run.
PUPPETS = {
    "javascript": """import { verifier } from 'laurel-client/verifier'
const verify = verifier(process.env.LAUREL_WEBHOOK_SECRET, async ({ metadata, leaderboard, score, dimensions, attachment }) =>
  metadata ? metadata.result : { verdict: 'review', reason: `${leaderboard} ${score} ${dimensions.race_track} ${attachment.join('+')}` })
""",
    "python": """import os
from laurel import verifier
def check(run):
    if run.metadata is None:
        return "review", f"{run.leaderboard} {run.score} {run.dimensions['race_track']} {'+'.join(map(str, run.attachment))}"
    result = run.metadata.get("result")
    return (result["verdict"], result["reason"]) if isinstance(result, dict) else result
verify = verifier(os.environ.get("LAUREL_WEBHOOK_SECRET"), check)
""",
}


def example(language: str) -> str:
    (block,) = re.findall(f"(?s)```{language}\n(.*?)```", PAGE)
    return str(block)


def deployed(language: str, host: str, source: str) -> str:
    """Adds the page's line for the host."""
    table = PAGE.split("| Host | JavaScript |" if language == "javascript" else "| Host | Python |")[1]
    line = re.findall(rf"\| {HOSTS[language].get(host, 'Cloud Run functions')} \| `(.*?)`", table)[0]
    if host == "workers":
        # Its bundler doesn't choose the module for Node. Node 18 lacks the global.
        source = source.replace("laurel-client/verifier", (project(language) / "node_modules/laurel-client/verifier.js").as_uri())
        source += "globalThis.crypto ??= (await import('node:crypto')).webcrypto\n"
    if host == "firebase":
        source += "const onRequest = (options, handler) => handler\n"
    return source + re.sub(r"createServer\((\w+)\)\.listen\(9000\)", r"export default \1", line) + "\n"


def event(**changes: object) -> bytes:
    """Has spaces and characters that a parser wouldn't write back in the same way."""
    data = {name: value for name, value in (RUN | changes).items() if value is not None}
    return json.dumps({"id": "evt_1", "type": "run.pending", "data": data}, ensure_ascii=False, indent=1).encode()


def signed(body: bytes, *secrets: str, age: int = 0) -> dict[str, str]:
    at = int(time.time()) - age
    codes = (hmac.digest(base64.b64decode(each[6:]), b"evt_1.%d.%s" % (at, body), "sha256") for each in secrets or [SECRET])
    return {"Content-Type": "application/json", "webhook-id": "evt_1", "webhook-timestamp": str(at),
            "webhook-signature": " ".join(f"v1,{base64.b64encode(code).decode()}" for code in codes)}


class Host(Child):
    def __init__(self, language: str, host: str, source: str | None = None, secret: str | None = SECRET) -> None:
        self.folder = Path(tempfile.mkdtemp(dir=project(language)))
        (self.folder / "package.json").write_text('{"type": "module"}')
        (self.folder / RULES[language][0]).write_text(RULES[language][1])
        module = self.folder / ("main.js" if language == "javascript" else "main.py")
        module.write_text(deployed(language, host, source or example(language)))
        command: Command = [*NODE, DRIVERS / "hosts.mjs"] if language == "javascript" else [sys.executable, "-uSB", DRIVERS / "hosts.py"]
        variables = {"PYTHONPATH": f"{project(language)}:{self.folder}"} | ({} if secret is None else {"LAUREL_WEBHOOK_SECRET": secret})
        super().__init__(*command, host, module, env=os.environ | variables, stderr=subprocess.STDOUT)
        self.port = int(self.line())

    def post(self, body: bytes, headers: dict[str, str] | None = None, method: str = "POST") -> tuple[int, Document]:
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE)) as client:
            # A server may respond before it has read the body.
            with contextlib.suppress(ConnectionError):
                client.request(method, "/", body, signed(body) if headers is None else headers)
            response = client.getresponse()
            assert response.headers["Content-Type"] == "application/json"
            return response.status, json.loads(response.read())


class Hosts(unittest.TestCase):
    def test_each_host_decides_signed_runs_and_nothing_else(self) -> None:
        largest = event(score=1 << 20, attachment=base64.b64encode(os.urandom(1 << 20)).decode())
        for language, hosts in HOSTS.items():
            for name in hosts:
                with self.subTest(language=language, host=name), Host(language, name) as host:
                    self.assertEqual(host.post(event()), ACCEPT)
                    self.assertEqual(host.post(largest), ACCEPT)
                    self.assertEqual(host.post(event(score=4)), (200, {"verdict": "reject", "reason": "The replay differs."}))
                    self.assertEqual(host.post(event(build="1.5"))[0], 503)
                    self.assertEqual(host.post(event(seed="bad"))[0], 500)
                    host.line("Laurel will send the run again")
                    self.assertEqual(host.post(event(score=4), signed(event()))[0], 401)
                    self.assertEqual(host.post(b"", {}, "GET")[0], 401)
                    self.assertEqual(host.post(b"{")[0], 400)
                    self.assertEqual(host.post(b" " * 2_000_001)[0], 413)

    def test_either_secret_of_a_rotation_works_but_no_other_and_no_old_request(self) -> None:
        body = event()
        for language, name in PLAIN.items():
            with self.subTest(language), Host(language, name, secret=f"{SECRET}\n") as host:
                for headers in (signed(body, SECRET, OTHER_SECRET), signed(body, OTHER_SECRET, SECRET), signed(body, age=200)):
                    self.assertEqual(host.post(body, headers), ACCEPT)
                good = signed(body)
                signatures = ["", "v1,", "v1,é", good["webhook-signature"] + "A", good["webhook-signature"].replace("v1", "v2", 1)]
                changes = [{"webhook-id": "evt_2"}, {"webhook-timestamp": "soon"}, *({"webhook-signature": each} for each in signatures)]
                for headers in (signed(body, OTHER_SECRET), *(good | change for change in changes)):
                    self.assertEqual(host.post(body, headers)[0], 401, headers)
                self.assertEqual([host.post(body, signed(body, age=age))[0] for age in (400, -400)], [400, 400])

    def test_a_verifier_without_a_secret_starts_and_decides_nothing(self) -> None:
        for language, name in PLAIN.items():
            for secret in (None, "", "whsec_"):
                with self.subTest(language, secret=secret), Host(language, name, secret=secret) as host:
                    self.assertEqual(host.post(event(), signed(event(), "whsec_"))[0], 500)
                    host.line("begins with whsec_")

    def test_only_runs_reach_the_check(self) -> None:
        for language, name in PLAIN.items():
            with self.subTest(language), Host(language, name) as host:
                self.assertEqual(host.post(b'{"type":"result.settled","data":{}}'), (200, {}))
                self.assertEqual(host.post(event(test=True, build=None)), (200, {"verdict": "review"}))
                for body in (b"", b"null", b"[]", b"\xff", b'{"type":"run.pending"}', event(id=None), event(attachment="?")):
                    self.assertEqual(host.post(body)[0], 400, body)

    def test_the_check_gets_the_run_and_only_a_verdict_decides_it(self) -> None:
        for language, name in PLAIN.items():
            with self.subTest(language), Host(language, name, PUPPETS[language]) as host:
                exact = {"score": 2**53 + 1, "score_string": str(2**53 + 1), "dimensions": {"race_track": "alps"}}
                self.assertEqual(host.post(event(**exact))[1]["reason"], "race 9007199254740993 alps 0+255+128")
                self.assertEqual(host.post(event(**exact, attachment=None))[1]["reason"], "race 9007199254740993 alps ")
                for result in (None, False, True, "", "rejected", {"verdict": False, "reason": "No."}):
                    self.assertEqual(host.post(event(metadata={"result": result}))[0], 500, result)
                wordy = host.post(event(metadata={"result": {"verdict": "reject", "reason": "a" + "é" * 300}}))
                self.assertEqual(wordy, (200, {"verdict": "reject", "reason": "a" + "é" * 249}))
                later = host.post(event(metadata={"result": {"verdict": "retry", "reason": "Unknown build."}}))
                self.assertEqual(later, (503, {"detail": "Unknown build."}))

    def test_a_body_that_a_parser_has_consumed_fails_with_advice(self) -> None:
        with Host("javascript", "express_json") as host:
            self.assertEqual(host.post(event())[0], 500)
            host.line("Put the verifier before it")

    def test_the_sample_lets_runs_of_an_unknown_build_wait(self) -> None:
        sample = (REPOSITORY / "sdks/javascript/samples/verified/verifier.js").as_uri()
        source = f"import {{ verifier }} from '{sample}'\nconst verify = verifier(process.env.LAUREL_WEBHOOK_SECRET)\n"
        with Host("javascript", "vercel_node", source) as host:
            self.assertEqual(host.post(event(build="next"))[0], 503)
            self.assertEqual([host.post(event(build=build))[1]["verdict"] for build in ("1", None)], ["reject", "reject"])

    def test_typescript_finds_the_types(self) -> None:
        folder = Path(tempfile.mkdtemp(dir=project("javascript")))
        self.addCleanup(shutil.rmtree, folder)
        (folder / "typed.mts").write_text(
            "import { verifier } from 'laurel-client/verifier'\n"
            "export const POST: (request: Request) => Promise<Response> =\n"
            "  verifier('', async run => run.attachment.length === run.score ? 'accept' : { verdict: 'reject', reason: run.build })\n"
            "// @ts-expect-error\nverifier('', run => run.score === 1)\n")
        (folder / "tsconfig.json").write_text('{"compilerOptions": {"strict": true, "module": "node16", "target": "es2022", "types": []}}')
        run("tsc", "--noEmit", "--skipDefaultLibCheck", cwd=folder)


class Releases(ConfiguredTest):
    def test_a_game_that_ships_before_its_verifier_loses_no_run(self) -> None:
        self.start("webhook-allow=127.0.0.1")
        for language, name in PLAIN.items():
            with self.subTest(language):
                self.release(language, name)

    def release(self, language: str, name: str) -> None:
        board, endpoints = f"/v1/leaderboards/{language}", "/admin/v1/projects/default/endpoints"
        self.ask("POST", "/v1/leaderboards", {"id": language, "runs": {"verify": {"by": "server"}}})
        # The first deployment can't have the secret, which comes with the endpoint.
        unready = self.enterContext(Host(language, name, secret=None))
        subscription = {"url": f"http://127.0.0.1:{unready.port}/", "types": ["run.pending"], "leaderboards": [language]}
        endpoint = self.ask("POST", endpoints, subscription)
        path = f"{endpoints}/{endpoint['id']}"

        def deploy(source: str) -> None:
            host = self.enterContext(Host(language, name, source, endpoint["secret"]))
            self.assertNotIn("code", self.ask("PATCH", path, {"url": f"http://127.0.0.1:{host.port}/"}))

        def play(user: str, score: int, build: str) -> str:
            ticket = self.ask("POST", f"{board}/runs", {"user": user})["ticket"]
            update = {"leaderboard": language, "user": user, "score": score, "run": ticket, "build": build, "attachment": "AP+A"}
            return str(self.ask("POST", "/v1/scores/update", update)["run"])

        def states() -> list[str]:
            return [self.ask("GET", f"{board}/runs/{each}")["state"] for each in runs]

        deploy(example(language))
        runs = [play("ann", 3, "1.5"), play("bob", 3, "1.4.2"), play("eve", 9, "1.4.2")]
        eventually(lambda: states() == ["pending", "accepted", "rejected"])
        eventually(lambda: self.ask("GET", f"{path}/deliveries?state=failed")["items"])
        self.assertNotIn("code", self.ask("POST", f"{path}/test", {}))
        eventually(lambda: "evt_test_" in json.dumps(self.ask("GET", f"{path}/deliveries?state=delivered")))
        # The new verifier still has the old secret.
        self.assertNotEqual(self.ask("POST", f"{path}/rotate", {})["secret"], endpoint["secret"])
        self.assertEqual(states()[0], "pending")
        deploy(example(language).replace("1.4.2", "1.5"))
        eventually(lambda: states()[0] == "accepted")
