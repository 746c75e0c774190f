"""Sign-up policies, new games with their snippets, and the operator's customer pages."""

import re
import sys
from concurrent.futures import ThreadPoolExecutor

from connections import Response
from described.values import ODD_TEXTS
from fixtures.account_pages import OWNER, VIEWER, AccountPagesTest, find, shown
from fixtures.mailboxes import MailServer
from fixtures.new_games import KEY, PICKY
from fixtures.pasting import snippets
from laureld import Document
from processes import run

STUDIO = 'Fish & <b>"Games"'
RUNNERS = {"curl": ["sh", "-c"], "JavaScript": ["node", "--input-type=module", "-e"], "Python": [sys.executable, "-c"]}


def paste_all(page: Response) -> None:
    for language, command in RUNNERS.items():
        output = run(*command, snippets(page.text)[language])
        assert "rank" in output or output == "1\n", (language, output)


class SignUp(AccountPagesTest):
    def open(self, policy: str) -> None:
        self.mail = self.enterContext(MailServer())
        self.start(f"sign-up={policy}", *self.mail.assignments)

    def customers(self) -> list[tuple[str, str]]:
        return [(each["name"], each["plan"]) for each in self.ask("GET", "/admin/v1/tenants")["items"] if each["id"] != "default"]

    def test_it_is_closed_by_default(self) -> None:
        self.start()
        self.assertEqual(self.visitor().get("/sign-up").status, 404)
        self.assertEqual(self.visitor().post("/sign-up", email=OWNER, studio=STUDIO).status, 403)
        self.assertNotIn("/sign-up", self.visitor().get("/sign-in").text)

    def test_a_studio_exists_once_its_address_is_verified(self) -> None:
        self.open("open")
        refused = self.visitor().submit("/sign-up", email="owner", studio=STUDIO)
        self.assert_refused(refused, 422, "email")
        self.assertEqual(find(r'name="studio"[^>]+value="(.*?)"', refused), STUDIO)
        self.assert_refused(self.visitor().submit("/sign-up", email=OWNER, studio=" "), 422, "studio")
        first = self.visitor().post("/sign-up", email=OWNER, studio=STUDIO, plan="unlimited")
        self.assertEqual(self.customers(), [])
        owner = self.join(self.mail.take(OWNER).link)
        self.assertEqual(self.customers(), [(STUDIO, "free")])
        self.assertEqual(owner.get("/").headers["location"], "/new-game")
        self.assertEqual(self.visitor().post("/sign-up", email=OWNER, studio=STUDIO).headers["location"], first.headers["location"])

    def test_only_an_invited_address_gets_a_link(self) -> None:
        self.open("invited")
        self.operator.submit("/customers", email=OWNER, studio=STUDIO, plan="studio")
        self.mail.take(OWNER, "invitation")
        self.assertEqual([each["plan"] for each in self.ask("GET", "/admin/v1/invitations")["items"]], ["studio"])
        self.assertEqual({self.visitor().submit("/sign-up", email=each).headers["location"] for each in (VIEWER, OWNER)}, {"/sign-up?sent"})
        self.join(self.mail.take(OWNER).link)
        self.assertEqual((self.customers(), self.mail.messages), ([(STUDIO, "studio")], []))


class Customer(AccountPagesTest):
    def setUp(self) -> None:
        super().setUp()
        self.start()
        self.owner = self.join(shown(self.operator.submit("/customers", email=OWNER, studio=STUDIO)))
        self.tenant = find(r'name="tenant" value="(.*?)"', self.owner.get("/new-game"))
        self.page = f"/customers/{self.tenant}"

    def projects(self) -> list[Document]:
        return list(self.ask("GET", f"/admin/v1/projects?tenant={self.tenant}")["items"])

    def create_game(self, definition: Document) -> str:
        home = self.owner.submit("/new-game", name="Race").headers["location"]
        self.project = f"/admin/v1/projects/{home.removeprefix('/p/')}"
        self.key = self.ask("POST", f"{self.project}/keys", {"name": "test", "scopes": ["read", "admin"]})["key"]
        self.assertNotIn("code", self.ask("POST", "/v1/leaderboards", {"id": "race", **definition}))
        return home

    def test_a_repeated_form_creates_one_game_with_its_twin(self) -> None:
        self.operator.submit(self.page, plan="unlimited")
        with ThreadPoolExecutor(4) as pool:
            statuses = pool.map(lambda _: self.owner.post("/new-game", name="Race", twin="on").status, range(4))
        self.assertEqual(sorted(statuses), [303, 409, 409, 409])
        self.assertEqual([each["environment"] for each in self.projects()], ["live", "test"])
        for project in self.projects():
            self.assertEqual([key["scopes"] for key in self.ask("GET", f"/admin/v1/projects/{project['id']}/keys")["items"]],
                             [["publishable"]])

    def test_a_game_over_the_plans_limit_creates_nothing(self) -> None:
        self.owner.post("/new-game", name="First")
        refused = self.owner.submit("/new-game", name="Second")
        self.assert_refused(refused, 403, "name")
        self.assertIn('value="Second"', refused.text)
        self.assertEqual(len(self.projects()), 1)
        self.operator.submit(self.page, plan="studio")
        self.operator.submit(f"/new-game?tenant={self.tenant}", name="Second")
        self.assertEqual(len(self.projects()), 3)

    def test_server_snippets_fit_the_definition(self) -> None:
        self.ask("POST", "/v1/leaderboards", {"id": "race", **PICKY})
        paste_all(self.operator.get("/p/default"))

    def test_the_snippet_shows_a_key_only_while_it_works(self) -> None:
        home = self.create_game({})
        page = f"{home}/start"
        first = find(KEY, self.owner.get(page))
        self.start()
        self.owner.port = self.ports["admin"]
        self.assertEqual(find(KEY, self.owner.get(page)), first)
        self.assertEqual(find(KEY, self.join(self.invite(VIEWER, "viewer", f"{home}/members")).get(page)), "your key")
        [key] = [each["id"] for each in self.ask("GET", f"{self.project}/keys")["items"] if each["name"] == "game"]
        successor = self.ask("POST", f"/admin/v1/keys/{key}/rotate", {})
        self.assertNotEqual(successor["key"], first)
        for boards, expected in ((["ra*"], "your key"), ([], successor["key"])):
            self.ask("PATCH", f"{self.project}/settings", {"authoritative_leaderboards": boards})
            self.assertEqual(find(KEY, self.owner.get(page)), expected)
        self.owner.post(f"{home}/connections", do="revoke", key=successor["id"])
        self.assertEqual(find(KEY, self.owner.get(page)), "your key")

    def test_the_operator_suspends_and_resumes(self) -> None:
        home = self.create_game({})
        self.operator.submit(self.page, do="confirm")
        self.assertEqual((self.owner.get(home).status, self.ask("GET", "/v1/leaderboards").get("code")), (403, "tenant_suspended"))
        self.operator.submit(self.page, status="active")
        self.assertEqual((self.owner.get(home).status, self.ask("GET", "/v1/leaderboards").get("code")), (200, None))

    def test_the_operator_finds_customers_and_withdraws_invitations(self) -> None:
        self.assertEqual(re.findall(r"/customers/\w+", self.operator.get("/customers?find=GAMES").text), [self.page])
        link = shown(self.operator.submit("/customers", email=VIEWER, studio=STUDIO))
        for path in ("/customers", self.page, f"/new-game?tenant={self.tenant}"):
            self.assertNotIn("<b>", self.operator.get(path).text)
        self.operator.post("/customers", invitation=find(r'name="invitation" value="(.*?)"', self.operator.get("/customers")))
        self.assertEqual(self.visitor().get(link).status, 404)

    def test_forms_check_rights_and_survive_odd_input(self) -> None:
        home = self.owner.post("/new-game", name="First").headers["location"]
        developer = self.join(self.invite(VIEWER, "developer", f"{home}/members"))
        self.assertEqual(developer.post("/new-game", name="Race").status, 403)
        self.assertEqual(self.owner.post("/new-game", name="Race", tenant="default").status, 404)
        forms = [("/customers", {"email": VIEWER, "studio": "Other", "plan": "free"}), ("/customers", {"invitation": "x"}),
                 (self.page, {"plan": "unlimited"}), (self.page, {"status": "active"})]
        for path, fields in forms:
            self.assertEqual([self.owner.get(path).status, self.owner.post(path, **fields).status], [403, 403])
        for path, fields in [*forms, ("/new-game", {"name": "Race", "tenant": "default"})]:
            for odd in ({name: text} for name in fields for text in ODD_TEXTS):
                self.assertLess(self.operator.post(path, **fields | odd).status, 500, (path, odd))
