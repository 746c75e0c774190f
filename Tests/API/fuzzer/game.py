"""A tenant and a project that play the steps of one script, and remember what the responses name."""

import json
import re
from dataclasses import dataclass, field
from typing import Any

from connections import ErrorReply, NoResponseError, RedisClient, Response, bearer
from guests import SIGN_IN, id_token
from html_forms import Form, Page
from laureld import Document
from player_tokens import SIGNING_KEYS, token

from fuzzer import calls
from fuzzer.steps import Call, Pipeline, Script, Step, Visit
from fuzzer.target import FindingError, Target

# Members of a response, and the reference that each becomes.
REFERENCES = {"next": "next", "position": "position", "season": "season", "ticket": "ticket", "transfer_code": "transfer_code",
              "friend_code": "friend_code", "invitation_code": "invitation_code", "event": "event", "deleted_at": "deleted_at",
              "run": "run_id"}
IDS = {source: name for name, source in calls.SOURCES.items()} | {"listSessions": "session", "listDeliveries": "event"}


@dataclass
class Outcome:
    has_succeeded: bool
    sent_bytes: int
    received_bytes: int
    problem: Document = field(default_factory=dict)
    fitting_share: float = 1  # Of a body that is too long.


class Game:
    def __init__(self, target: Target, number: int, script: Script, dead_end: str) -> None:
        """`dead_end` is the URL of every webhook and key set."""
        self.target, self.script = target, script
        self.boards: dict[str, Document] = {}
        self.offered: list[Form] = []
        self.redis: RedisClient | None = None
        name = f"game{number}"
        self.known = {"tenant": name, "plan": name, "project_slug": name, "project": name + "~redis" * script.is_colocated,
                      "dead_end": dead_end, "season": "current", "earlier_season": "previous"}
        try:
            self.open(name, self.known["project"])
        except NoResponseError as error:
            raise target.explain_silence(str(error)) from None

    def open(self, name: str, project: str) -> None:
        def administer(method: str, path: str, body: object) -> Any:
            return self.target.admin.require(self.target.operator, method, f"/admin/v1{path}", body)

        def make_key(*scopes: str) -> str:
            return str(administer("POST", f"/projects/{project}/keys", {"name": "game", "scopes": scopes})["key"])

        administer("POST", "/plans", {"id": name, "name": name, "quota": self.script.quota})
        administer("POST", "/tenants", {"id": name, "name": name, "plan": name})
        administer("POST", f"/tenants/{name}/projects", {"id": project, "name": name, "environment": self.script.environment})
        administer("PUT", f"/tenants/{name}/scripts", {"allowed": True})
        administer("PATCH", f"/projects/{project}/settings", {
            "player_tokens": SIGNING_KEYS, "history": "all", "public_boards": [{"slug": name, "leaderboard": "a"}], **SIGN_IN})
        owner = administer("POST", f"/tenants/{name}/members", {"email": f"{name}@example.com", "role": "owner"})["id"]
        self.secrets = {"key": make_key("read", "write", "admin"), "publishable": make_key("publishable"), "operator": self.target.operator,
                        "owner": administer("POST", f"/members/{owner}/tokens", {"name": "game"})["token"],
                        "player": token("ann", project=project)}
        guest = self.target.public.require(self.secrets["publishable"], "POST", "/v1/sessions", {"device_secret": None})
        self.secrets["guest"] = guest["token"]
        self.known |= {"guest": guest["user"], "device_secret": guest["device_secret"], "id_token": id_token("eve", project),
                       "key": self.secrets["key"]}
        signed_in = self.target.admin.send(Form("POST", "/sign-in", {"token": self.secrets["owner"]}).request(), {})
        self.cookie = signed_in.headers["set-cookie"].partition(";")[0]

    def disconnect(self) -> None:
        if self.redis:
            self.redis.close()
        self.redis = None

    def resolve(self, text: str) -> str:
        return re.sub(r"«(\w+)»", lambda found: self.known.get(found[1], "none"), text) if "«" in text else text

    def play(self, step: Step) -> Outcome:
        try:
            return self.call(step) if isinstance(step, Call) else self.visit(step) if isinstance(step, Visit) else self.send(step)
        except (NoResponseError, ConnectionError) as error:
            self.disconnect()
            if "Timeout" not in str(error)[:50] and self.target.is_serving() and self.may_be_cut_off(step):
                return Outcome(False, 0, 0)
            raise self.target.explain_silence(str(error)) from None

    def may_be_cut_off(self, step: Step) -> bool:
        """The node closes a connection if it refuses a long request before the end, or if a Redis client has lost its access."""
        if isinstance(step, Pipeline) and self.target.public.ask(self.secrets["key"], "GET", "/v1/leaderboards").status in (401, 403):
            return True
        return len(str(step)) > 1 << 16

    def call(self, call: Call) -> Outcome:
        request = calls.request(call, self.resolve)
        client = self.target.admin if call.operation in calls.ADMIN else self.target.public
        sent_bytes = len(request.target) + len(request.body or b"")
        # The node closes the connection without reading such a body.
        if request.body and len(request.body) > self.target.body_bytes_max and call.operation != "uploadScores":
            return Outcome(False, sent_bytes, 0, fitting_share=self.target.body_bytes_max / len(request.body))
        response = checked(call, client.send(request, bearer(self.secrets[call.who])))
        document = response.json() if response.text and len(response.text) < 200_000 else {}
        if response.status < 300 and isinstance(document, dict):
            self.learn(call, document)
        return Outcome(response.status < 400, sent_bytes, len(response.text), document if response.status >= 400 else {})

    def learn(self, call: Call, document: Document) -> None:
        if "columns" in document and "id" in document and not call.parameters.get("dry_run"):
            self.boards[document["id"]] = document
        if call.operation == "startRun" and "ticket" in document:
            self.known["run"] = document["ticket"]
            return
        if call.operation == "deleteLeaderboard":
            self.boards.pop(call.parameters["id"], None)
        first = next((items[0] for items in document.values() if isinstance(items, list) and items and isinstance(items[0], dict)), {})
        found = first | document
        if isinstance(found.get("season"), str) and found["season"] != self.known["season"]:
            self.known["earlier_season"] = self.known["season"]
        self.known |= {name: found[member] for member, name in REFERENCES.items() if isinstance(found.get(member), str)}
        if call.operation in IDS and "id" in found and call.operation != "testEndpoint":
            self.known[IDS[call.operation]] = str(found["id"])

    def visit(self, visit: Visit) -> Outcome:
        form = Form(visit.method, self.resolve(visit.path), {name: self.resolve(value) for name, value in visit.fields.items()})
        client = self.target.public if form.path.startswith("/b/") else self.target.admin
        response = checked(visit, client.send(form.request(), {"Cookie": self.cookie}))
        if response.status == 200 and response.headers.get("content-type", "").startswith("text/html"):
            home = f"/p/{self.known['project']}"
            targets = Page(form.path, response.text.partition("<main")[2][:100_000]).targets()
            self.offered = [Form(each.method, each.path.replace(home, "/p/«project»"), each.fields)
                            for each in targets if each.path.startswith(home)]
        return Outcome(response.status < 400, len(json.dumps(form.fields)), len(response.text))

    def send(self, pipeline: Pipeline) -> Outcome:
        commands = [[self.resolve(word) for word in words] for words in pipeline.commands]
        self.redis = self.redis or RedisClient(self.target.redis_port, self.secrets["key"])
        replies = self.redis.pipeline(commands)
        if not pipeline.is_about_data:
            self.disconnect()
        errors = [reply.text for reply in replies if isinstance(reply, ErrorReply)]
        if failure := next((error for error in errors if error.startswith("ERR the log failed")), None):
            raise FindingError(f"{pipeline.operation} fails", failure)
        return Outcome(len(errors) < len(replies), sum(len(word) + 6 for words in commands for word in words), len(str(replies)))


def checked(step: Step, response: Response) -> Response:
    if response.status == 500:
        raise FindingError(f"{step.operation} fails", str(response))
    return response
