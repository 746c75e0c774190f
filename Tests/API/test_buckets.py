"""The S3 client against a real server, through faults and with each source of credentials, and how a node reports its backup."""

import base64
import collections
import json
import os
import random
import re
import ssl
import subprocess
from urllib.parse import parse_qsl, urlsplit

from buckets import KEY_ID, SECRET, Fault, FaultyProxy, S3Server, error
from configured import ConfiguredTest
from laureld import PROGRAMS
from processes import run
from waiting import PATIENCE, eventually

NO_KEYS = {"AWS_ACCESS_KEY_ID": "", "AWS_SECRET_ACCESS_KEY": ""}


class Buckets(ConfiguredTest):
    def setUp(self) -> None:
        super().setUp()
        self.s3 = S3Server.shared()
        self.location = self.s3.location()
        self.proxy = self.enterContext(FaultyProxy(self.s3))

    def laurel(self, *words: str, **variables: str) -> tuple[int, str]:
        done = subprocess.run([PROGRAMS / "laurel", "backup", *words], env=os.environ | self.proxy.environment | variables,
                              cwd=self.folder, capture_output=True, text=True, check=False, timeout=PATIENCE)
        return done.returncode, done.stdout + done.stderr

    def complaint(self, **variables: str) -> str:
        """The location is empty, so a command that can read it says "has no backup"."""
        code, text = self.laurel("verify", self.location, **variables)
        self.assertGreater(code, 0, text)
        self.assertNotIn(SECRET, text)
        return text

    def file(self, name: str, text: str) -> str:
        (self.folder / name).write_text(text)
        return str(self.folder / name)

    def await_state(self, state: str) -> None:
        eventually(lambda: self.ask("GET", "/admin/v1/backup/status")["state"] == state)

    def test_a_large_backup_survives_a_fault_in_every_kind_of_request(self) -> None:
        self.location += "/a b&c+é"
        self.start("history=off")
        self.ask("POST", "/v1/leaderboards", {"id": "race"})
        noise = random.Random(1)
        for batch in range(20):
            updates = [{"leaderboard": "race", "user": f"{batch}-{number}", "score": number,
                        "metadata": {"a": base64.b64encode(noise.randbytes(720)).decode()}} for number in range(500)]
            self.assertNotIn("code", self.ask("POST", "/v1/scores/update", {"updates": updates}))
        faults: dict[str, list[Fault]] = {
            r"POST .*\?uploads": ["lost"], r"PUT .*partNumber=2": ["reset", error(400, "RequestTimeout")],
            r"POST .*uploadId": ["200-error", (200, "  "), "lost", error(404, "NoSuchUpload")],
            r"PUT .*/log/": [error(409, "ConditionalRequestConflict"), "lost"], r"GET .*/shards/": ["cut"],
            r"GET .*list-type": ["503", (200, "<ListBucketResult>")]}

        def fault(method: str, path: str) -> Fault:
            for pattern, remaining in faults.items():
                if remaining and re.match(pattern, f"{method} {path}"):
                    return remaining.pop(0)
            return self.short_page(path) if "list-type" in path else None

        self.proxy.fault = fault
        key = {"LAUREL_BACKUP_KEY": "k" * 32}
        self.start("history=off", f"backup={self.location}", "backup-verify-interval=0", **self.proxy.environment, **key)
        self.await_state("ok")
        # The upload whose id was lost.
        eventually(lambda: any(method == "DELETE" and "uploadId" in path for method, path in self.proxy.requests))
        eventually(lambda: not self.s3.uploads(self.location))
        self.running.close()
        self.assertNotIn("failed", self.node.unread())
        code, text = self.laurel("verify", self.location, **key)
        self.assertEqual(code, 0, text)
        self.assertFalse(any(faults.values()), faults)
        self.assertIn("set backup-key", self.complaint())
        self.assertIn("backup-key is wrong", self.complaint(LAUREL_BACKUP_KEY="w" * 32))

    def short_page(self, path: str) -> Fault:
        """S3 may return fewer keys than it has: here none at first, and then one at a time."""
        query = dict(parse_qsl(urlsplit(path).query))
        if "continuation-token" not in query:
            more = "<IsTruncated>true</IsTruncated><NextContinuationToken>a+/=</NextContinuationToken>"
            return 200, f"<ListBucketResult>{more}</ListBucketResult>"
        if query["continuation-token"] == "a+/=":
            del query["continuation-token"]
        return 200, self.s3.checked("GET", "s3://laurel", query=query | {"max-keys": "1"}).decode()

    def test_errors_say_what_to_correct(self) -> None:
        for variables, advice in [
            ({"AWS_SECRET_ACCESS_KEY": "wrong"}, "check AWS_SECRET_ACCESS_KEY"),
            ({"AWS_ACCESS_KEY_ID": "wrong"}, "check AWS_ACCESS_KEY_ID"),
            ({"AWS_ACCESS_KEY_ID": ""}, "set both"), (NO_KEYS, "no credentials"), ({"AWS_SESSION_TOKEN": "a\n"}, "line break"),
            ({"AWS_ENDPOINT_URL": self.proxy.url.removeprefix("http://")}, "must be a URL"), ({"AWS_CA_BUNDLE": "absent"}, "AWS_CA_BUNDLE"),
        ]:
            self.assertIn(advice, self.complaint(**variables))
        self.assertEqual(len(self.proxy.requests), 2, "a refusal isn't retried")
        self.location = "s3://absent/path"
        self.assertIn("create the bucket", self.complaint())
        self.proxy.fault = lambda *_: error(400, "AuthorizationHeaderMalformed", "<Region>eu-west-1</Region>")
        self.assertIn("AWS_REGION=eu-west-1", self.complaint())

    def test_a_private_authority_must_be_named(self) -> None:
        run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=bucket",
            "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", "key.pem", "-out", "ca.pem", cwd=self.folder)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(self.folder / "ca.pem", self.folder / "key.pem")
        self.proxy = self.enterContext(FaultyProxy(self.s3, tls))
        self.assertIn("trusted authority", self.complaint())
        self.assertIn("has no backup", self.complaint(AWS_CA_BUNDLE="ca.pem"))

    def test_credentials_come_from_a_profile(self) -> None:
        text = f"[game]\r\naws_access_key_id = {KEY_ID}\r\naws_secret_access_key={SECRET}\n[default]\naws_access_key_id = other\n"
        variables = NO_KEYS | {"AWS_SHARED_CREDENTIALS_FILE": self.file("credentials", text)}
        self.assertIn("has no backup", self.complaint(**variables, AWS_PROFILE="game"))
        self.assertIn("the profile default", self.complaint(**variables))

    def test_temporary_credentials_are_cached_and_renewed(self) -> None:
        issuer, token = self.enterContext(FaultyProxy(self.s3)), self.file("token", "proof\n")
        web = {"AWS_WEB_IDENTITY_TOKEN_FILE": token, "AWS_ROLE_ARN": "arn:aws:iam::1:role/a", "AWS_ENDPOINT_URL_STS": issuer.url}
        container = {"AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE": token, "AWS_CONTAINER_CREDENTIALS_FULL_URI": issuer.url}
        years: collections.deque[int] = collections.deque()
        responses: collections.deque[Fault] = collections.deque()

        def issue(method: str, _: str) -> Fault:
            year = str(years.popleft())
            fields = {"AccessKeyId": "temporary", "SecretAccessKey": SECRET, "Expiration": f"{year}-01-01T00:00:00Z"}
            xml = "".join(f"<{name}>{value}</{name}>" for name, value in (fields | {"SessionToken": year}).items())
            return 200, f"<Credentials>{xml}</Credentials>" if method == "POST" else json.dumps(fields | {"Token": year})

        issuer.fault, self.proxy.fault = issue, lambda *_: responses.popleft()
        for variables in (web, container):
            years.extend([2998, 2000, 2999])
            responses.extend([error(400, "ExpiredToken"), "503", "503", error(403, "AccessDenied")])
            self.assertIn("AccessDenied", self.complaint(**NO_KEYS, **variables))
        self.assertEqual([headers["x-amz-security-token"] for headers, _ in self.proxy.intercepted], ["2998", "2000", "2999", "2999"] * 2)
        form = dict(parse_qsl(issuer.intercepted[0][1].decode()))
        self.assertEqual((form["WebIdentityToken"], form["RoleArn"]), ("proof", web["AWS_ROLE_ARN"]))
        self.assertEqual(issuer.intercepted[-1][0]["authorization"], "proof")
        issuer.fault = lambda *_: (200, "<html>")
        self.assertIn("aren't a JSON object", self.complaint(**NO_KEYS, **container))

    def assert_reported(self, state: str, line: str) -> None:
        self.await_state(state)
        code, text = self.laurel("status", f"--admin=127.0.0.1:{self.ports['admin']}", "--token=@laurel-data/operator.key")
        self.assertEqual((code, text.split()[:2]), (0 if state == "ok" else 6, ["state", state]), text)
        admin, token = self.connect("admin"), (self.folder / "laurel-data/operator.key").read_text().strip()
        admin.request("POST", "/sign-in", f"token={token}", {"Content-Type": "application/x-www-form-urlencoded"})
        with admin.getresponse() as response:
            response.read()
        admin.request("GET", "/service", headers={"Cookie": response.headers["Set-Cookie"].split(";")[0]})
        self.assertRegex(admin.getresponse().read().decode(), line)

    def test_the_command_the_dashboard_and_the_metrics_report_the_state(self) -> None:
        self.start()
        self.assert_reported("off", "Last backup</th><td[^>]*>none configured")
        self.proxy.fault = lambda *_: error(403, "AccessDenied")
        self.start(f"backup={self.location}", **self.proxy.environment)
        self.assert_reported("failing", "The backup is failing: .*AccessDenied")
        self.assertNotIn("laurel_backup_age_seconds", self.metrics())
        self.proxy.fault = lambda *_: None
        self.assert_reported("ok", r"Last backup</th><td[^>]*>[^<]+ ago")
        eventually(lambda: 'laurel_backup_state{state="ok"} 1' in self.metrics())
        self.assertRegex(self.metrics(), r"laurel_backup_age_seconds \d")
