"""Mail reaches a real SMTP server: over TLS only, once, and after failures."""

import contextlib
import http.server
import socket
import sqlite3
import subprocess
import threading
from concurrent.futures import ThreadPoolExecutor

from fixtures.mail import ADMIN, GUEST, OWNER, MailTest, invite
from fixtures.mailboxes import PASSWORD, MailServer
from laureld import PROGRAMS, Document
from ports import free_ports
from processes import run
from servers import Cluster
from visitors import Visitor
from waiting import PATIENCE, eventually


class Delivery(MailTest):
    def test_names_stay_text_and_links_ignore_the_host_header(self) -> None:
        self.start(*self.box.assignments, "mail-from=Laurel, Zürich <laurel@example.com>", "dashboard-url=https://dashboard.example/")
        for number, name in enumerate(("Plain", "=?utf-8?B?eA==?=", 'Ü "遊戯" ' + "🎮" * 15)):
            self.administer("PATCH", "/tenants/default", name=name)
            self.invite(address := f"guest+{number}@example.com")
            mail = self.box.take(address, name)
            self.assertIn(name, mail.text)
            self.assertRegex(mail.link, r"^https://dashboard\.example/join\?code=")
            self.assertEqual(mail.headers["From"].addresses[0].display_name, "Laurel, Zürich")
            self.assertIsNotNone(mail.headers["Date"].datetime)
            self.assertEqual([defect for value in mail.headers.values() for defect in value.defects], [])

    def test_implicit_tls_and_a_local_relay(self) -> None:
        for tls, more in (("implicit", []), ("none", ["smtp-insecure=true", "smtp-user=none", "smtp-password=none"])):
            with self.subTest(tls), MailServer(tls) as box:
                self.start(*box.assignments, *more)
                self.invite()
                self.assertIn(f"127.0.0.1:{self.ports['admin']}/join", box.take(GUEST).link)

    def test_an_unverified_server_gets_nothing(self) -> None:
        for box, more, reason in ((MailServer("none"), [], "STARTTLS"), (MailServer(certified="DNS:other.example"), [], "subject name"),
                                  (MailServer(), ["outbound-authority=none"], "certificate problem")):
            with self.subTest(reason), box:
                self.start(*box.assignments, *more)
                self.invite()
                self.assertIn(reason, self.node.line("will be retried"))
                self.assertEqual(box.messages, [])

    def test_waiting_mail_is_encrypted_and_survives_a_crash(self) -> None:
        self.start(*self.box.assignments, "smtp-password=wrong")
        self.invite()
        self.assertIn("535", self.node.line(f"mail to {GUEST}"))
        self.running.close()
        # The crash may have left a lease behind.
        with contextlib.closing(sqlite3.connect(self.folder / "laurel-data/control.sqlite")) as database, database:
            [(stored,)] = database.execute("UPDATE mail_outbox SET due_at = 0 RETURNING sealed")
        self.start(*self.box.assignments)
        self.assertNotIn(self.box.take(GUEST).link.encode(), stored)
        self.assert_no_more_mail()

    def test_a_temporary_refusal_is_retried_and_a_permanent_one_is_not(self) -> None:
        self.box.refusals = {OWNER: "550 No such user", GUEST: "451 Greylisted"}
        self.start(*self.box.assignments)
        self.invite(OWNER)
        self.node.line("is dropped: 550 No such user")
        self.invite(GUEST)
        self.node.line("will be retried: 451 Greylisted")
        self.assert_no_more_mail()
        self.box.refusals = {}
        self.box.take(GUEST)
        self.assert_no_more_mail()

    def test_a_refusal_that_is_not_about_the_message_is_retried(self) -> None:
        self.box.sender_refusal = "554 Not now"
        self.start(*self.box.assignments)
        self.invite()
        self.node.line("will be retried: 554 Not now")
        self.box.content_refusal, self.box.sender_refusal = "550 5.4.5 Daily limit exceeded", ""
        self.node.line("will be retried: 550 5.4.5")
        self.box.content_refusal = ""
        self.box.take(GUEST)
        self.box.content_refusal = "552 5.3.4 Too large"
        self.invite(OWNER)
        self.node.line("is dropped: 552")

    def test_a_tenant_with_a_full_share_is_refused_and_old_mail_is_dropped(self) -> None:
        self.box.refusals = {GUEST: "451 Greylisted"}
        self.start(*self.box.assignments)
        self.invite()
        with contextlib.closing(sqlite3.connect(self.folder / "laurel-data/control.sqlite", PATIENCE)) as database:
            with database:
                database.execute("UPDATE mail_outbox SET queued_at = queued_at - 86400000")
                database.executemany("INSERT INTO mail_outbox VALUES (?, x'00', 1 << 50, 1 << 50, 0, 'tenant default', 1)",
                                     ([n] for n in range(10_000)))
            self.node.line("couldn't be delivered within a day")
            self.assertRaisesRegex(AssertionError, "^503", self.invite, OWNER)
            self.assertEqual(database.execute("SELECT COUNT(*) FROM mail_outbox").fetchall(), [(10_001,)])

    def test_a_silent_server_delays_neither_requests_nor_shutdown(self) -> None:
        silent = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        silent.settimeout(PATIENCE)
        self.start(*self.box.assignments, f"smtp=smtp://127.0.0.1:{silent.getsockname()[1]}")
        self.invite()
        self.enterContext(silent.accept()[0])
        self.node.process.terminate()
        self.assertIn("aborted", self.node.line(f"mail to {GUEST}"))
        self.assertEqual(self.node.process.wait(PATIENCE), 0)

    def test_three_nodes_deliver_each_message_once(self) -> None:
        ports, mail = free_ports(3), self.box.settings

        class MailingCluster(Cluster):
            def settings(self, index: int) -> Document:
                return super().settings(index) | mail | {"dashboard": f"127.0.0.1:{ports[index]}"}

        cluster = MailingCluster(self.folder)
        self.addCleanup(cluster.close)
        cluster.open()
        member = cluster.administer("POST /tenants/default/members", {"email": OWNER, "role": "owner"})
        token = cluster.administer(f"POST /members/{member['id']}/tokens", {"name": "test"})["token"]
        guests = [f"guest-{number}@example.com" for number in range(9)]
        self.box.refusals = dict.fromkeys(guests[:3], "554 5.7.1 Relay access denied")
        with ThreadPoolExecutor(3) as pool:
            list(pool.map(invite, ports * 3, [token] * 9, guests))
        # Polls, to show that mail is sent by itself.
        eventually(lambda: len(self.box.messages) >= 6)
        self.box.refusals = {}
        waiting = (cluster.tools / "psql", cluster.settings(0)["control"], "-Atc", "SELECT COUNT(sealed) FROM mail_outbox")
        eventually(lambda: len(self.box.messages) >= 9 and run(*waiting) == "0\n")
        self.assertCountEqual([each.recipients[0] for each in self.box.messages], guests)

    def test_settings_that_cannot_work_are_refused_without_showing_secrets(self) -> None:
        for setting, reason in {
            "smtp=127.0.0.1:25": "URL like smtp://", f"smtp=smtp://user:{PASSWORD}@127.0.0.1": "use smtp-user",
            "mail-from=none": "needs mail-from", "mail-from=a@example.com, b@example.com": "isn't a sender", "smtp-user=none": "set both",
            "smtp-insecure=true": "clear text", "smtp=off": "open needs smtp", "dashboard=0.0.0.0:0": "passwords would travel",
            "dashboard-url=https://example.com/laurel": "without a path", "dashboard-tls=on": "needs a tls-certificate",
        }.items():
            done = subprocess.run([PROGRAMS / "laureld", "settings", *self.box.flags, "--set=sign-up=open", f"--set={setting}"],
                                  capture_output=True, text=True, check=False, timeout=PATIENCE)
            self.assertIn(reason, done.stderr)
            self.assertNotIn(PASSWORD, done.stdout + done.stderr)


class Studios(MailTest):
    def setUp(self) -> None:
        super().setUp()
        self.start(*self.box.assignments, "sign-up=open")
        self.assertEqual(self.sign_up(), 303)
        (self.tenant,) = (each["id"] for each in self.ask("GET", "/admin/v1/tenants")["items"] if each["name"] == "Studio")
        self.administer("POST", f"/tenants/{self.tenant}/projects", id="game", name="Game")

    def sign_up(self) -> int:
        self.visitor = Visitor(self.ports["admin"])
        self.visitor.post("/sign-up", studio="Studio", email=OWNER)
        return self.visitor.post("/join", code=self.box.take(OWNER).link.split("=")[1], password="marble otter lantern quiz").status

    def test_warnings_skip_unverified_addresses_and_are_limited(self) -> None:
        self.visitor.post("/p/game/members", do="add", email=GUEST, role="admin")
        self.assertEqual(self.sql(f"SELECT role FROM members WHERE email = '{GUEST}'"), [("admin",)])
        self.administer("POST", f"/tenants/{self.tenant}/members", email=ADMIN, role="admin")
        self.administer("PATCH", "/plans/free", quota={"history_bytes": 10})
        self.visitor.post("/p/game/leaderboards", id="first")
        for address in (OWNER, ADMIN):
            self.assertIn("oldest history is deleted", self.box.take(address, "plan limit").text)
        self.sql("UPDATE account_attempts SET attempts = 50 WHERE id LIKE 'mail %'")
        self.administer("PATCH", "/plans/free", quota={"history_bytes": 11})
        self.visitor.post("/p/game/leaderboards", id="second")
        self.node.line("has had 50 like it today")
        self.assert_no_more_mail()

    def test_a_full_outbox_blocks_nobody_else_and_reveals_no_account(self) -> None:
        self.sql("WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 10000)"
                 " INSERT INTO mail_outbox SELECT i, x'00', 1 << 50, 1 << 50, 0, 'tenant other', 1 FROM n")
        self.assertEqual(self.sign_up(), 303)
        stranger = Visitor(self.ports["admin"])
        stranger.post("/forgot", email=OWNER)
        self.box.take(OWNER, "Reset")
        self.sql("UPDATE mail_outbox SET payer = (SELECT payer FROM mail_outbox WHERE length(payer) = 32)")
        self.assertEqual([stranger.post("/forgot", email=address).status for address in (OWNER, GUEST)], [303, 303])
        self.node.line("a requested link isn't mailed")

    def test_links_go_first_and_tenants_take_turns(self) -> None:
        self.sql("CREATE TRIGGER hold AFTER INSERT ON mail_outbox BEGIN UPDATE mail_outbox SET due_at = 1 << 50 WHERE id = new.id; END")
        self.invite("other@example.com")
        self.sql("UPDATE mail_outbox SET link = 0")
        for number in range(3):
            self.invite(f"a{number}@example.com")
        for number in range(2):
            self.visitor.post("/p/game/members", do="invite", email=f"b{number}@example.com", role="viewer")
        self.sql("UPDATE mail_outbox SET due_at = rowid WHERE due_at = 1 << 50")
        self.node.catch_up("deliveries")
        self.assertEqual(len(self.box.messages), 6)
        self.assertEqual([each.recipients[0].split("@")[0] for each in self.box.messages], ["a0", "b0", "a1", "b1", "a2", "other"])

    def test_an_account_founds_five_free_studios(self) -> None:
        self.sql("DELETE FROM account_attempts")
        self.assertEqual([self.sign_up() for _ in range(5)], [303] * 4 + [403])


class Warnings(MailTest):
    def setUp(self) -> None:
        super().setUp()
        self.start(*self.box.assignments, "webhook-allow=127.0.0.0/8")
        for role in ("owner", "admin", "viewer"):
            self.administer("POST", "/tenants/default/members", email=f"{role}@example.com", role=role)

    def check_budgets(self) -> None:
        """A node does so when it starts, even without a history."""
        self.start(*self.box.assignments, "history=off")

    def test_owners_and_admins_hear_of_a_budget_once(self) -> None:
        self.administer("POST", "/tenants/default/projects", id="second", name="Second")
        self.administer("PUT", "/tenants/default/budgets", budgets=[{"meter": "entries", "quantity": 2}])
        self.ask("POST", "/v1/leaderboards", {"id": "race"})
        self.ask("POST", "/v1/scores/update", {"leaderboard": "race", "user": "a", "score": 1})
        self.check_budgets()
        for address in (OWNER, ADMIN):
            self.assertIn("1 of 2 entries", self.box.take(address, "50% of its monthly budget").text)
        self.assert_no_more_mail()
        # As if the node had crashed before it noted the warning.
        with contextlib.closing(sqlite3.connect(self.folder / "laurel-data/control.sqlite", PATIENCE, isolation_level=None)) as database:
            self.node.catch_up("meters")
            self.assertTrue(database.execute("DELETE FROM billing_warnings").rowcount)
            self.check_budgets()
            self.node.catch_up("meters")
            self.assertTrue(database.execute("SELECT id FROM billing_warnings").fetchall())
        self.assert_no_more_mail()

    def test_they_hear_of_a_plan_limit(self) -> None:
        self.administer("POST", "/plans", id="tiny", name="Tiny", quota={"entries": 1})
        self.administer("PUT", "/tenants/default/plan", plan="tiny")
        self.ask("POST", "/v1/leaderboards", {"id": "race"})
        self.ask("POST", "/v1/scores/update", {"leaderboard": "race", "user": "a", "score": 1})
        self.node.catch_up("meters")
        self.assertRegex(self.box.take(OWNER, "100% of a plan limit").text, "1 of 1 entries.*are rejected")

    def test_they_hear_where_devices_stop_and_what_to_do(self) -> None:
        self.administer("POST", "/plans", id="tiny", name="Tiny", quota={"entries": 10})
        self.administer("PUT", "/tenants/default/plan", plan="tiny")
        self.ask("POST", "/v1/leaderboards", {"id": "race"})
        self.ask("POST", "/v1/scores/update", {"updates": [{"leaderboard": "race", "user": user, "score": 1} for user in "abcdefghi"]})
        self.node.catch_up("meters")
        visitor = Visitor(self.ports["admin"])
        visitor.post("/sign-in", token=(self.folder / "laurel-data/operator.key").read_text().strip())
        self.assertRegex(visitor.get("/p/default/plan").text, "(?s)reserved for secret keys.*To make room.*ask the operator")
        self.assertRegex(self.box.take(OWNER, "90% of a plan limit").text, "new entries are rejected.*Delete some data")

    def test_they_hear_of_a_paused_webhook(self) -> None:
        class Gone(http.server.BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                self.rfile.read(int(self.headers["Content-Length"]))
                self.wfile.write(b"HTTP/1.0 410 Gone\r\nContent-Length: 0\r\n\r\n")

        server = self.enterContext(http.server.HTTPServer(("127.0.0.1", 0), Gone))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)
        endpoint = self.administer("POST", "/projects/default/endpoints", url=f"http://127.0.0.1:{server.server_port}/hook")
        self.ask("POST", "/v1/leaderboards", {"id": "race"})
        for address in (OWNER, ADMIN):
            mail = self.box.take(address, "is paused")
            self.assertIn("/hook because it returned 410", mail.text)
            self.assertEqual(mail.link, f"http://127.0.0.1:{self.ports['admin']}/p/default/connections/{endpoint['id']}")
        self.assert_no_more_mail()
