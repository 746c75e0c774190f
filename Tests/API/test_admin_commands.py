"""The commands of laurel that use the admin API: options that take lists, and formatted values."""

import os
import socket
import subprocess

from configured import ConfiguredTest
from laureld import PROGRAMS
from visitors import Visitor
from waiting import PATIENCE

PASSWORD = "gravel otter lantern plum"


class AdminCommands(ConfiguredTest):
    def setUp(self) -> None:
        super().setUp()
        self.start("webhook-allow=127.0.0.0/8")
        # The port is reserved but doesn't listen, so deliveries fail at once.
        receiver = self.enterContext(socket.socket())
        receiver.bind(("127.0.0.1", 0))
        self.create_webhook = f"webhooks create --project default --url http://127.0.0.1:{receiver.getsockname()[1]}"

    def lines(self, words: str) -> list[str]:
        done = subprocess.run(
            [PROGRAMS / "laurel", *words.split()], capture_output=True, text=True, check=False, timeout=PATIENCE, cwd=self.folder,
            env=os.environ | {"LAUREL_ADMIN": f"127.0.0.1:{self.ports['admin']}", "LAUREL_TOKEN": "@laurel-data/operator.key"})
        self.assertEqual(done.returncode, 0, done)
        return [" ".join(line.split()) for line in done.stdout.splitlines()]

    def record(self, words: str) -> dict[str, str]:
        return {name: value for name, _, value in (line.partition(": ") for line in self.lines(words))}

    def test_repeated_webhook_types_add_up(self) -> None:
        created = self.record(f"{self.create_webhook} --type season.closed,top.entered --type leader.changed")
        self.assertCountEqual(created["types"].split(), ["season.closed", "top.entered", "leader.changed"])
        change = f"webhooks change {created['id']} --project default"
        self.assertEqual(self.record(f"{change} --top 5")["types"], created["types"])
        changed = self.record(f"{change} --type season.closed --type top.entered")
        self.assertCountEqual(changed["types"].split(), ["season.closed", "top.entered"])
        self.assertEqual(self.record(f"{change} --type all")["types"], "all")

    def test_invitations_are_listed_until_revoked(self) -> None:
        visitor = Visitor(int(self.ports["admin"]))
        for invite, scope in (("member --role owner", "--tenant default"), ("customer --studio Harbour --plan studio", "")):
            invited = self.record(f"invitations {invite} {scope} --email owner@example.com")
            self.assertEqual([line.split()[0] for line in self.lines(f"invitations list {scope}")[1:]], [invited["id"]])
            self.assertEqual(visitor.get(invited["url"]).status, 200)
            self.lines(f"invitations revoke {invited['id']}")
            self.assertEqual((visitor.get(invited["url"]).status, self.lines(f"invitations list {scope}")[1:]), (404, []))

    def test_a_member_is_signed_out_and_recovered(self) -> None:
        laptop, phone = (Visitor(int(self.ports["admin"])) for _ in range(2))
        who = "--tenant default --email owner@example.com --role owner"
        member = self.record(f"members add {who}")["id"]
        self.assertEqual(self.record(f"members account {member}")["exists"], "no")
        laptop.submit(self.record(f"invitations member {who}")["url"], password=PASSWORD)
        self.assertEqual(self.record(f"members account {member}")["password"], "yes")
        session = self.lines(f"members sessions {member}")[1].split()[0]
        phone.post("/sign-in", email="owner@example.com", password=PASSWORD)
        self.lines(f"members sign-out {member} --session {session}")
        self.assertEqual((laptop.is_signed_in, phone.is_signed_in), (False, True))
        self.assertEqual((self.record(f"members sign-out {member}"), phone.is_signed_in), ({"ended": "1"}, False))
        phone.submit(self.record(f"members recover {member}")["url"], password=PASSWORD[::-1])
        phone.post("/sign-in", email="owner@example.com", password=PASSWORD[::-1])
        self.assertTrue(phone.is_signed_in)

    def test_repeated_scopes_add_up(self) -> None:
        created = self.record("keys create --project default --name game --scopes read --scopes write,admin")
        self.assertCountEqual(created["scopes"].split(), ["read", "write", "admin"])
        self.assertEqual(self.record(f"keys change {created['id']} --scopes read --scopes write")["scopes"], "read write")

    def test_repeated_event_filters_add_up(self) -> None:
        endpoint = self.record(self.create_webhook)["id"]
        self.ask("POST", "/v1/leaderboards", {"id": "race"})
        self.ask("POST", "/v1/scores/update", {"leaderboard": "race", "user": "ann", "score": 1})
        tail = "feed tail default --once --since 2020-01-01T00:00:00Z"
        self.node.catch_up("due_work", "feed")
        self.assertNotEqual(self.lines(f"{tail} --type leader.changed"), [])
        types = "--type leaderboard.created --type leader.changed"
        self.assertEqual([line.split()[1] for line in self.lines(f"{tail} {types}")], ["leaderboard.created", "leader.changed"])
        self.assertEqual(self.lines(f"webhooks replay {endpoint} --project default --dry-run {types}"), ["2 events would be sent."])

    def test_rates_limits_and_outcomes_are_formatted(self) -> None:
        key = self.record("keys create --project default --name game --rate 50/10s:200")
        self.assertEqual([key["rate"], key["leaderboards"], key["expires at"]], ["50/10s:200", "all", "-"])
        plan = self.record("plans create small --name Small --entries 5 --rate 9/s --soft true")
        self.assertEqual([plan["entries"], plan["keys"], plan["rate"], plan["soft"]], ["5", "unlimited", "9/1s:9", "yes"])
        self.assertIn("user_rate project 3/60s:3 -", self.lines("limits set default --user-rate 3/m"))
        self.assertEqual(self.record("settings get default")["user rate"], "3/60s:3")
        endpoint = self.record(self.create_webhook)
        self.assertEqual(endpoint["last week"], "0 delivered, 0 waiting, 0 failed")
        self.ask("POST", "/v1/leaderboards", {"id": "race"})
        deliveries = f"webhooks deliveries {endpoint['id']} --project default"
        self.node.catch_up("feed", "deliveries")
        self.assertIn(" - The connection was refused. ", self.lines(deliveries)[-1])
