"""An owner renames, deletes and restores a game and the studio."""

import re
import subprocess

from fixtures.account_pages import PASSWORD, AccountPagesTest
from fixtures.mailboxes import MailServer
from fixtures.payments import StripeTest
from fixtures.player_data import DataTest
from html_forms import Page
from laureld import PROGRAMS
from movable_clock import DAY, MovableClock
from waiting import PATIENCE, eventually

OWNER, STUDIO, GAME = "owner@zebra.example", "Zebra  Studio", "Zebra Kart"


class Leaving(DataTest, AccountPagesTest):
    def setUp(self) -> None:
        super().setUp()
        self.box = self.enterContext(MailServer())
        self.start("sign-up=open", *self.box.assignments)
        self.visitor().submit("/sign-up", email=OWNER, studio=STUDIO)
        self.owner = self.join(self.box.take(OWNER, "Verify").link)
        self.game = self.create()
        self.studio = self.ask("GET", f"/admin/v1/projects/{self.game}")["tenant"]
        self.tenant = f"/admin/v1/tenants/{self.studio}"

    def create(self) -> str:
        return self.owner.post("/new-game", name=GAME, twin="on").headers["location"].split("/")[2]

    def names(self) -> list[str]:
        return [each["name"] for each in self.ask("GET", f"/admin/v1/projects?tenant={self.studio}")["items"]]

    def token(self, role: str) -> str:
        member = self.ask("POST", f"{self.tenant}/members", {"email": f"zebra-{role}@example.com", "role": role})
        return str(self.ask("POST", f"/admin/v1/members/{member['id']}/tokens", {"name": "Zebra laptop"})["token"])

    def use(self, project: str) -> None:
        key = {"name": "Zebra server", "scopes": ["read", "write", "admin"], "leaderboards": ["zebra*"]}
        self.key = self.ask("POST", f"/admin/v1/projects/{project}/keys", key)["key"]

    def traces(self) -> list[str]:
        return re.findall("(?im)^.*zebra.*", self.dump("control") + self.dump("history"))

    def test_a_game_and_its_twin_are_renamed_deleted_and_restored_together(self) -> None:
        home, developer = f"/p/{self.game}", self.sign_in(token=self.token("developer"))
        self.assertEqual(self.owner.get(f"{home}/export").json()[-1]["type"], "end")
        self.assertEqual((developer.get(f"{home}/export").status, developer.post(f"{home}/delete", sure=GAME).status), (403, 403))
        self.assertEqual(self.owner.get("/p/default/export").status, 404)
        self.owner.submit(f"{home}/name", name="Golf")
        self.assert_refused(self.owner.submit(f"{home}/delete", sure=GAME), 422, "sure")
        self.owner.submit(f"{home}/delete", sure="Golf")
        self.assertEqual(self.names(), [])
        self.owner.submit("/deleted-projects", project=self.game)
        self.assertEqual(self.names(), ["Golf", "Golf"])
        self.owner.submit(f"{home}/delete", sure="Golf")
        self.create()
        self.assertIn("already 2", self.owner.submit("/deleted-projects", project=self.game).text)
        self.assert_refused(self.owner.submit(f"/deleted-projects?purge={self.game}", do="purge", sure="golf"), 422, "sure")
        self.owner.submit(f"/deleted-projects?purge={self.game}", do="purge", sure="Golf")
        self.assertEqual([each["id"] for each in self.ask("GET", "/admin/v1/deleted-projects")["items"]], [f"{self.game}-test"])

    def test_the_cli_mentions_the_twin_that_it_leaves_alone(self) -> None:
        for words in (("rename", self.game, "Golf"), ("delete", self.game, "--yes")):
            result = subprocess.run([PROGRAMS / "laurel", "projects", *words, "--admin", f"127.0.0.1:{self.ports['admin']}"],
                                    cwd=self.folder, capture_output=True, text=True, check=True, timeout=PATIENCE)
            self.assertIn(f"{self.game}-test", result.stderr)
        self.assertEqual(self.names(), [GAME])

    def test_a_form_in_an_old_tab_changes_no_other_studio(self) -> None:
        forms = [form for form in Page("/studio", self.owner.get("/studio").text).forms.values() if form.path == "/studio"]
        self.visitor().submit("/sign-up", email=OWNER, studio=STUDIO)
        switched = self.join(self.box.take(OWNER, "Verify").link)
        self.assertEqual([switched.send(form.having({"name": STUDIO, "sure": STUDIO})).status for form in forms], [404, 404])

    def test_a_new_game_does_not_renew_the_monthly_requests(self) -> None:
        self.ask("PATCH", "/admin/v1/plans/free", {"quota": {"requests_per_month": 20}})
        for project in (self.game, f"{self.game}-test"):
            self.use(project)
            eventually(lambda: self.request("POST", "/v1/leaderboards", {"id": "zebra"})[0] not in (201, 200, 409))
        refusal = self.request("POST", "/v1/leaderboards", {"id": "zebra"})[0]
        self.owner.submit(f"/p/{self.game}/delete", sure=GAME)
        self.use(self.create())
        self.node.catch_up("meters")
        self.assertIn(refusal, [self.request("POST", "/v1/leaderboards", {"id": "zebra"})[0] for _ in range(15)])

    def test_only_an_owner_deletes_and_restores_the_studio(self) -> None:
        tokens = {role: self.token(role) for role in ("owner", "admin")}
        admin = self.sign_in(token=tokens["admin"])

        def status(role: str, method: str = "POST", path: str = "/undelete") -> int:
            return self.request(method, self.tenant + path, headers={"Authorization": f"Bearer {tokens[role]}"})[0]

        self.assertEqual(admin.post("/studio", do="delete", sure=STUDIO).status, 403)
        self.owner.submit("/studio", do="rename", name="Okapi")
        self.assert_refused(self.owner.submit("/studio", do="delete", sure=STUDIO), 422, "sure")
        self.owner.submit("/studio", do="delete", sure="Okapi")
        self.box.take(OWNER, "was deleted")
        admin.post("/deleted-studios", tenant=self.studio)
        self.assertEqual((self.names(), status("admin"), status("owner", "GET", "")), ([], 401, 401))
        returned = self.sign_in(email=OWNER, password=PASSWORD)
        returned.submit("/deleted-studios", tenant=self.studio)
        self.assertEqual(returned.get(f"/p/{self.game}/settings").status, 200)
        self.assertEqual((status("owner", "DELETE", ""), status("owner"), self.names()), (200, 200, [GAME, GAME]))
        self.ask("DELETE", self.tenant)
        self.assertEqual((status("owner"), returned.post("/deleted-studios", tenant=self.studio).status), (403, 404))

    def test_nothing_names_a_purged_studio(self) -> None:
        self.token("viewer")
        self.use(self.game)
        self.ask("POST", "/v1/leaderboards", {"id": "zebra-laps"})
        self.submit("zebra-laps", "zebra-player", 1)
        self.ask("PUT", "/v1/leaderboards/zebra-laps/hidden/zebra-player")
        self.ask("POST", f"{self.tenant}/invitations", {"email": "guest@zebra.example", "role": "viewer"})
        self.visitor().submit("/forgot", email=OWNER)
        self.owner.submit("/studio", do="delete", sure="Zebra Studio")
        self.assertTrue(self.sign_in(email=OWNER, password=PASSWORD).is_signed_in)
        self.restart("purge-after-seconds=0")
        # The second round removes what the feed has stored after the first.
        for _ in range(2):
            self.node.catch_up("feed", "retention")
        self.assertEqual(self.audit("project.purge", "detail").count("finished"), 2)
        self.assertTrue(self.audit("tenant.purge"))
        self.assertNotIn("zebra", self.dump("history"))
        self.restart()
        self.assertEqual(self.traces(), [])
        self.assertNotIn(b"zebra", self.checkpoints().lower())

    def test_the_last_invoice_still_gets_the_name(self) -> None:
        self.ask("PUT", "/admin/v1/plans/free/prices", {"currency": "EUR", "base": "31"})
        self.node.catch_up("meters")
        self.ask("DELETE", self.tenant)
        self.restart("purge-after-seconds=0")
        self.node.catch_up("retention")
        self.assertTrue(self.audit("tenant.purge"))
        self.stop()
        clock = MovableClock(self.folder)
        clock.set(40 * DAY)
        self.start("clock-confirm-seconds=0", **clock.environment)
        self.node.catch_up("meters")
        self.assertTrue(any("billing_statements" in row for row in self.traces()))
        self.stop()
        self.start("clock-confirm-seconds=0", **clock.environment)
        eventually(lambda: all("billing_statements" in row for row in self.traces()))


class WithASubscription(StripeTest):
    def test_it_ends_with_the_month_and_the_studio_can_still_be_restored(self) -> None:
        subscription = self.subscribe()
        self.travel("03-30T12:00")
        self.admin.require(self.token, "DELETE", "/admin/v1/tenants/acme")
        self.node.catch_up("meters")
        self.assertEqual(self.state(), "studio active free 04-01 requested")
        self.travel("04-01T00:10")
        self.stripe.change(subscription, status="canceled")
        self.node.catch_up("meters")
        self.assertEqual(self.operate("GET", "/tenants/acme")["plan"], "free")
        self.admin.require(self.token, "POST", "/admin/v1/tenants/acme/undelete")
        self.assertEqual(self.operate("GET", "/projects/rally")["status"], "active")
