"""Support moves guests to new devices, signs devices out, and replaces the key of their secrets."""

import contextlib
import http.client
import re
import shutil
from concurrent.futures import ThreadPoolExecutor

from fixtures.players import PlayerTest
from guests import SIGN_IN, id_token
from html_forms import Form, Page, link
from laureld import PROGRAMS, Document
from processes import run
from waiting import PATIENCE

VALID, ENDED = (None, None), ("invalid_api_key", "invalid_device_secret")


class Support(PlayerTest):
    def setUp(self) -> None:
        self.configure(**SIGN_IN)
        self.key = self.node.make_key("play", "publishable")
        self.node.ask("POST", "/v1/leaderboards", {"id": "race"})
        self.keys("retire")

    def sign_in(self, **proof: object) -> Document:
        return self.node.ask("POST", "/v1/sessions", proof, key=self.key)

    def renew(self, device: Document) -> Document:
        return self.sign_in(device_secret=device["device_secret"])

    def offer(self, guest: Document, key: str | None = None) -> Document:
        return self.node.ask("POST", f"/v1/players/{guest['user']}/transfer-codes", key=key)

    def move(self, guest: Document) -> Document:
        return self.sign_in(transfer_code=self.offer(guest)["code"])

    def link(self, guest: Document, subject: str) -> Document:
        return self.node.ask("POST", f"/v1/players/{guest['user']}/links", {"id_token": id_token(subject, "play")}, key=guest["token"])

    def sign_out(self, session: Document, device: object = None) -> str | None:
        return self.node.ask("POST", f"/v1/players/{session['user']}/sign-out", {"device": device or session["device"]}).get("code")

    def devices(self, guest: Document, field: str = "id") -> list[object]:
        return [each[field] for each in self.node.ask("GET", f"/v1/players/{guest['user']}/devices")["devices"]]

    def keys(self, action: str) -> Document:
        return self.node.ask("POST", f"/v1/device-keys/{action}")

    def errors(self, *devices: Document) -> list[tuple[str | None, str | None]]:
        """Of each device's token and secret."""
        def play(device: Document) -> Document:
            return self.node.ask("POST", "/v1/scores/update", {"leaderboard": "race", "user": device["user"], "score": 1},
                                 key=device["token"])

        return [(play(each).get("code"), self.renew(each).get("code")) for each in devices]

    def audited(self, target: str) -> list[str]:
        return [item["action"] for item in self.node.laureld.administer("GET", "/audit?limit=1000")["items"][::-1]
                if item["target"] == target]

    def test_a_guest_returns_with_a_code_that_outlasts_the_lost_device(self) -> None:
        lost = self.sign_in()
        self.node.ask("PUT", f"/v1/players/{lost['user']}", {"name": "Mona"})
        offer = self.offer(lost, self.node.make_key("play", "admin"))
        self.assertEqual(offer.get("expires_in"), 86400, offer)
        self.assertEqual([self.sign_out(lost), self.sign_out(lost)], [None, None])
        new = self.sign_in(transfer_code=offer["code"])
        self.assertEqual((new["user"], new["name"]), (lost["user"], "Mona"))
        self.assertEqual(self.errors(lost, new), [ENDED, VALID])
        self.assertEqual(self.audited(f"play/{lost['user']}"), ["player.transfer-code", "player.sign-out"])

    def test_one_device_is_signed_out_and_the_others_stay(self) -> None:
        first = self.sign_in()
        self.link(first, "kim")
        devices = [first, self.move(first), self.move(first), *(self.sign_in(id_token=id_token("kim", "play")) for _ in range(2))]
        self.assertEqual(self.devices(first), [each["device"] for each in devices])
        self.assertEqual(self.devices(first, "method"), ["guest", "transfer_code", "transfer_code", "login", "login"])
        stolen = devices[1] | self.renew(devices[1])
        prepared = self.offer(stolen, stolen["token"])["code"]
        self.assertEqual([self.sign_out(stolen), self.sign_out(devices[3] | {"user": "_club:kim"})], [None, None])
        self.assertEqual(self.sign_in(transfer_code=prepared)["code"], "invalid_transfer_code")
        self.assertEqual(self.node.on("race", "GET /top", key=stolen["token"])["code"], "invalid_api_key")
        alone = self.sign_in()
        self.sign_out(alone)
        self.node.restart(orderly=False)
        self.assertEqual(self.errors(alone, stolen, *devices), [ENDED, ENDED, VALID, ENDED, VALID, ENDED, VALID])
        self.assertEqual({self.offer(stolen, stolen["token"])["code"], self.link(stolen, "thief")["code"]}, {"invalid_api_key"})

    def test_simultaneous_sign_ins_are_different_devices(self) -> None:
        with ThreadPoolExecutor(8) as pool:
            devices = set(pool.map(lambda login: self.sign_in(id_token=login)["device"], [id_token("max", "play")] * 8))
        self.assertEqual(len(devices), 8)

    def test_the_list_is_bounded_and_no_device_is_beyond_reach(self) -> None:
        first = self.sign_in()
        moved = [self.move(first) for _ in range(17)]
        self.assertEqual(self.devices(first), [each["device"] for each in (first, *moved[1:])])
        self.assertEqual(self.sign_out(moved[0]), "unknown_device")
        self.assertEqual(self.errors(moved[0]), [VALID])
        self.assertIn(moved[0]["device"], self.devices(first))
        self.assertEqual([self.sign_out(self.move(first)) for _ in range(65)], [None] * 64 + ["limit_reached"])
        code = self.offer(first)["code"]
        self.assertIsNone(self.sign_out(first, "all"))
        self.assertEqual((set(self.errors(first, *moved)), self.devices(first)), ({ENDED}, []))
        self.assertEqual(self.sign_in(transfer_code=code)["code"], "invalid_transfer_code")
        self.assertEqual(self.errors(self.move(first)), [VALID])

    def test_devices_are_exported_and_erased_and_no_code_undoes_that(self) -> None:
        guest = self.sign_in()
        self.renew(guest)
        export = f"/v1/users/{guest['user']}/export"
        self.assertNotIn("devices", self.node.ask("GET", export))
        self.sign_out(guest, "all")
        moved = self.move(guest)
        self.assertEqual([each["id"] for each in self.node.ask("GET", export)["devices"]], [moved["device"]])
        self.node.ask("DELETE", f"/v1/users/{guest['user']}")
        self.assertEqual((self.errors(moved), self.devices(guest)), ([ENDED], []))
        self.assertEqual([self.sign_out(guest, "all"), self.offer(guest)["code"]], ["unknown_user"] * 2)

    def test_the_devices_of_a_login_end_when_it_is_linked(self) -> None:
        login, guest = self.sign_in(id_token=id_token("pat", "play")), self.sign_in()
        self.assertNotIn("code", self.link(guest, "pat"))
        self.node.ask("DELETE", f"/v1/users/{guest['user']}")
        self.assertEqual((self.errors(login), self.devices(login)), ([ENDED], []))

    def test_a_guest_who_has_returned_from_their_erasure_stays_within_reach(self) -> None:
        guest = self.sign_in()
        self.link(guest, "sam")
        self.node.ask("DELETE", f"/v1/users/{guest['user']}", key=guest["token"])
        moved = self.move(self.sign_in(id_token=id_token("sam", "play")))
        self.node.ask("DELETE", "/v1/users/_club:sam")
        self.assertEqual([self.sign_out(moved), self.sign_out(moved, "all")], [None, None])
        self.assertEqual(self.errors(moved, self.move(guest)), [ENDED, VALID])

    def test_mistakes_are_refused(self) -> None:
        guest = self.sign_in()
        for user in ("ann", "_club:nobody", guest["user"][:-1]):
            self.assertEqual([self.offer({"user": user})["code"], self.sign_out({"user": user}, "all")], ["not_a_guest", "unknown_user"])
        self.assertEqual([self.sign_out(guest, device) for device in ("1", 1)], ["unknown_device", "wrong_type"])
        self.assertEqual(self.node.ask("POST", f"/v1/players/{guest['user']}/sign-out", {})["code"], "missing_field")
        others = [self.node.make_key("play", "read", "write"), self.key, self.sign_in()["token"]]
        self.assertEqual([self.offer(guest, key)["code"] for key in others], ["missing_scope", "missing_scope", "foreign_user"])

    def test_devices_that_renew_outlast_the_old_key(self) -> None:
        first, idle = self.sign_in(), self.sign_in()
        old = [first, self.move(first), self.sign_in(id_token=id_token("lee", "play"))]
        self.assertEqual([key["current"] for key in self.keys("rotate")["keys"]], [False, True])
        new = [self.renew(each) for each in old]
        self.assertEqual([(each["user"], each["device"]) for each in new], [(each["user"], each["device"]) for each in old])
        self.assertNotIn("device_secret", self.renew(new[0]))
        self.assertEqual(self.errors(*old), [VALID] * 3)
        self.assertEqual([len(self.keys("retire")["keys"]) for _ in range(2)], [1, 1])
        self.assertEqual(self.audited("play")[-2:], ["device-key.rotate", "device-key.retire"])
        self.assertEqual(self.errors(*new, idle, *old), [VALID] * 3 + [(None, "invalid_device_secret")] * 4)
        self.assertEqual([self.keys("rotate").get("code") for _ in range(8)], [None] * 7 + ["limit_reached"])

    def test_restores_revive_nothing_and_lose_no_active_guest(self) -> None:
        node, idle = self.node, self.sign_in()
        run(PROGRAMS / "laurel", "backup", "early", "--admin", node.admin, cwd=node.folder)
        self.keys("rotate")
        self.keys("retire")
        lost = self.sign_in()
        self.sign_out(lost)
        run(PROGRAMS / "laurel", "restore-part", "early", "--project=play", "--replace", "--admin", node.admin, cwd=node.folder)
        run(PROGRAMS / "laurel", "backup", "late", "--admin", node.admin, cwd=node.folder)
        self.keys("rotate")
        later = self.move(lost)
        node.running.close()
        (node.folder / "laurel-data").rename(node.folder / "lost")
        run(PROGRAMS / "laurel", "restore", "late", "--to-directory=laurel-data", cwd=node.folder)
        shutil.copy(node.folder / "lost/pepper", node.folder / "laurel-data")
        node.start()
        self.assertEqual(self.errors(idle, lost, later), [(None, "invalid_device_secret"), ENDED, VALID])
        self.assertNotIn("device_secret", self.renew(later))
        self.assertEqual(self.devices(lost), ["first", later["device"]])

    def test_the_dashboard_has_each_action(self) -> None:
        cookie: dict[str, str] = {}

        def send(form: Form) -> str:
            request = form.request()
            with contextlib.closing(http.client.HTTPConnection(self.node.admin, timeout=PATIENCE)) as client:
                client.request(request.method, request.target, request.body, request.headers | cookie)
                response = client.getresponse()
                self.assertLess(response.status, 400, form)
                cookie.setdefault("Cookie", response.headers["set-cookie"])
                return response.read().decode()

        def press(address: str, **fields: str) -> str:
            return send(next(form for form in Page(address, send(link(address))).targets() if fields.items() <= form.fields.items()))

        send(Form("POST", "/sign-in", {"token": self.node.laureld.secret("operator.key")}))
        lost = self.sign_in()
        page = f"/p/play/player?user={lost['user']}"
        new = self.sign_in(transfer_code=re.findall(r"<code>([\w-]{14})</code>", press(page, do="transfer-code"))[0])
        press(page, do="sign-out", device="first")
        self.assertEqual(self.errors(lost, new), [ENDED, VALID])
        for action in ("rotate", "retire"):
            press("/p/play/device-keys", do=action)
        self.assertEqual(self.renew(new)["code"], "invalid_device_secret")
