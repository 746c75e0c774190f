"""The add-on as users have it: unpacked from its zip file into a project, and run by headless Godot."""

import json
import os
import re
import shutil
import ssl
import unittest
from functools import partial
from pathlib import Path
from unittest import mock

import rules
import sdk_driver
from cups import CUP
from languages import WORK, package
from laureld import PROGRAMS, REPOSITORY, Document
from processes import Child, run
from proxy import Proxy
from sdk_driver import Driver
from stage import SUM, Stage
from waiting import eventually

GAME = WORK / "laurel-godot"
GUIDE = (REPOSITORY / "docs/build/godot.md").read_text()
GODOT = [os.environ.get("GODOT", str(REPOSITORY / ".build-godot/godot")), "--headless", "--no-header", "--path", str(GAME)]


def setUpModule() -> None:
    os.environ.update({f"XDG_{kind}_HOME": str(WORK / "home") for kind in ("CACHE", "CONFIG", "DATA")}, GODOT_SILENCE_ROOT_WARNING="1")
    shutil.unpack_archive(package("laurel-godot-*.zip"), WORK)
    shutil.copytree(Path(__file__).with_name("game"), GAME, dirs_exist_ok=True)
    # The editor registers the class names, and the project's own plugin enables Laurel's.
    run(*GODOT, "--import")
    unittest.enterModuleContext(mock.patch.object(sdk_driver, "driver_command", lambda _: [*GODOT, "--", "driver.gd"]))
    # Godot's TLS library prints its errors between the driver's JSON lines.
    unittest.enterModuleContext(mock.patch.object(Driver, "line", lambda driver, containing="{": Child.line(driver, containing)))


class Rules(rules.NativeRules):
    """Every test of the C# client, with Godot as the driver."""

    client = "godot"

    def test_the_queue_of_an_earlier_release_is_drained(self) -> None:
        # No earlier release had the add-on, but all clients share one format.
        self.client = "javascript"
        super().test_the_queue_of_an_earlier_release_is_drained()

    def test_metadata_survives_godots_json(self) -> None:
        self.create("race")
        metadata = {"text": '\x01\v\\v\\\v"12" 3\\', "12": [2**63 - 1, -5, 1e-7, 0.1, {"error": 1}]}
        with Driver(self.client, self.options()) as driver:
            driver.call("enqueue", user="{user}", metadata=metadata)
            driver.call("flush")
            self.assertEqual(driver.call("rank", user="{user}")["metadata"], metadata)

    def test_a_web_export_polls_and_opens_no_stream(self) -> None:
        self.create("race", SUM)
        with Driver(self.client, self.options(), env=os.environ | {"GODOT_EDITOR_CUSTOM_FEATURES": "web"}) as driver:
            for showing in range(7):
                driver.call("live")
                for score in (1, 2):
                    self.submit("race", "ann", 1)
                    driver.hear({"entries": [f"1 ann {2 * showing + score}"]})
                driver.call("stop")
        self.assertEqual([seen.path for seen in self.proxy.seen if "/live" in seen.path], [])

    def test_mistakes_are_reported_without_a_request(self) -> None:
        (self.folder / "file").touch()
        for options, call, code in [({"url": "nowhere"}, "top", "misuse"), ({"key": "a\nb"}, "top", "misuse"), ({}, "sign_in", "misuse"),
                                    ({"store": str(self.folder / "file")}, "enqueue", "device_storage")]:
            with Driver(self.client, self.options(**options)) as driver:
                self.assertEqual(driver.call(call, user="ann")["error"], code)
        self.assertEqual(self.proxy.seen, [])

    def test_a_full_size_attachment_and_a_stream_pass_through_tls(self) -> None:
        certificate, key = self.folder / "server.crt", self.folder / "key"
        run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=127.0.0.1", "-out", certificate, "-keyout", key)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(certificate, key)
        self.proxy = Proxy(self.port, context)
        self.addCleanup(self.proxy.close)
        self.create("race")
        attachment = "AP/+" * (2**20 // 3) + "AA=="
        with Driver(self.client, self.options(certificate=str(certificate), tries=1)) as driver:
            driver.call("live")
            driver.call("enqueue", user="ann", attachment=attachment)
            self.assertEqual(driver.call("flush"), {"count": 0})
            self.assertTrue(driver.call("attachment", user="ann") == {"attachment": attachment})
            driver.hear({"entries": ["1 ann 1"]})


class Guide(Stage):
    def setUp(self) -> None:
        super().setUp()
        self.url = f"http://127.0.0.1:{self.port}"
        (commands,) = re.findall(r"```sh\n(.*?)```", GUIDE.replace("http://127.0.0.1:8080", self.url), re.DOTALL)
        environment = {**os.environ, "PATH": f"{PROGRAMS}:{os.environ['PATH']}", "LAUREL_ADMIN": self.admin, "LAUREL_KEY": self.key}
        (self.publishable,) = re.findall(r"lrl_\S+", run("bash", "-ec", commands, env=environment, cwd=self.folder))
        eventually(lambda: "id" in self.ask("GET", "/v1/leaderboards/harbour", None, {"Authorization": f"Bearer {self.publishable}"}))
        self.addCleanup((GAME / "override.cfg").unlink, missing_ok=True)

    def play(self, script: str, url: str) -> Child:
        (GAME / "override.cfg").write_text(f'[laurel]\nserver/url="{url}"\nserver/publishable_key="{self.publishable}"\n')
        return Child(*GODOT, "--", script, env=os.environ | {"XDG_DATA_HOME": str(self.folder)})

    def test_the_plugin_has_the_version_of_the_server(self) -> None:
        version = re.findall(r"\d+\.\d+\.\d+", run(PROGRAMS / "laureld", "--version"))[0]
        self.assertIn(f'version="{version}"', (GAME / "addons/laurel/plugin.cfg").read_text())

    def test_the_examples_print_what_their_comments_say(self) -> None:
        source = "".join(re.findall(r"```gdscript\n(.*?)```", GUIDE, re.DOTALL))
        body = re.sub(r"(?m)^", "    ", source + "get_tree().quit()")
        (GAME / "guide.gd").write_text(f"extends Node\nfunc _ready() -> void:\n{body}\n")
        expected = re.findall(r"  # (.*)", source)
        with self.play("guide.gd", self.url) as game:
            self.assertEqual([game.line().strip() for _ in expected], expected)
            game.end()

    def test_a_missing_login_keeps_the_guest_and_an_attachment_must_be_bytes(self) -> None:
        calls = ['await Laurel.sign_in({"id_token": null})', 'await Laurel.sign_in({"id_token": ""})',
                 'await Laurel.leaderboard("harbour").submit(1, {"attachment": "left"})',
                 'Laurel.queue.submit("harbour", 1, {"attachment": PackedVector2Array([Vector2.ONE])})']
        lines = ["var guest: String = (await Laurel.sign_in()).user", *(f'print("error ", ({call}).error)' for call in calls),
                 'print("kept ", guest != "" and guest == Laurel.user)', "get_tree().quit()"]
        (GAME / "mistakes.gd").write_text("extends Node\nfunc _ready() -> void:\n" + "".join(f"    {line}\n" for line in lines))
        with self.play("mistakes.gd", self.url) as game:
            for call in calls:
                self.assertIn("misuse", game.line("error "), call)
            self.assertEqual(game.line("kept").strip(), "kept true")
            game.end()

    def test_the_sample_keeps_an_offline_lap_and_shows_it_live(self) -> None:
        def do(*action: object) -> None:
            assert game.process.stdin
            game.process.stdin.write(json.dumps(action).encode() + b"\n")

        def is_unwatched() -> bool:
            # The proxy notices that a client has left when it has something for it.
            self.submit("harbour", os.urandom(8).hex(), 1)
            return not any(seen.is_open for seen in self.proxy.seen)

        self.proxy.otherwise = lambda _: "drop"
        with self.play("player.gd", self.proxy.url) as game:
            game.line("Offline")
            do("run")
            game.line("kept for later")
            game.end()
        self.proxy.otherwise = lambda _: "pass"
        with self.play("player.gd", self.proxy.url) as game:
            game.line("Harbour GP | *1 Guest ")
            do("name", "[b]Møna")
            game.line("*1 [b]Møna 0:")
            do("activate")
            game.line("The time to beat is 0:")
            for number in range(12):
                self.submit("harbour", f"rival{number}", number + 1)
            game.line("10 rival9 0:00.010 | *13 [b]Møna")
            do("hide")
            eventually(is_unwatched)
            game.end()
        self.assertEqual([seen.path for seen in self.proxy.seen if "/runs" in seen.path], [])

    def test_the_scene_shows_a_pending_score_and_the_reason_for_its_rejection(self) -> None:
        self.create("harbour", {"runs": {"verify": {"by": "moderator"}}})
        with self.play("player.gd", self.proxy.url) as game:
            game.line("Click Run")
            game.send('["run"]')
            shown = game.line("is waiting for verification.")
            self.assertIn("No scores yet.", shown)
            self.assertIn("Rank 1, once verified.", shown)
            (waiting,) = self.ask("GET", "/v1/leaderboards/harbour/runs")["runs"]
            self.ask("POST", f"/v1/leaderboards/harbour/runs/{waiting['id']}/verdict", {"verdict": "reject", "reason": "[b]No video."})
            game.line("was rejected. [b]No video.")
            self.ask("POST", "/v1/leaderboards/harbour/runs/reopen", {"run": waiting["id"]})
            game.line("is being checked again.")
            self.ask("POST", f"/v1/leaderboards/harbour/runs/{waiting['id']}/verdict", {"verdict": "accept"})
            game.line("was accepted after all.")
            game.end()

    def test_the_sample_explains_a_withheld_ghost(self) -> None:
        self.create("harbour", {"windows": [{"name": "year", "every": "year"}], "runs": {"seed": "season", "recordings": "after_season"}})
        self.ask("POST", "/v1/scores/update", {"leaderboard": "harbour", "user": "ann", "score": 1, "attachment": "YQ=="})
        with self.play("player.gd", self.proxy.url) as game:
            game.line("1 ann 1")
            game.send('["activate"]')
            self.assertIn("1 ann 1", game.line("once the season is over."))
            game.end()

    def test_the_scene_shows_clans_with_the_player_s_own_and_players_among_friends(self) -> None:
        self.create("harbour", {"title": "War", "dimensions": ["clan"], "groups": [{"dimension": "clan"}]})
        with self.play("player.gd", self.proxy.url) as game:
            game.line("Click Run")
            game.send('["user"]')
            for user, clan, score in [("ann", "Owls", 5), ("bob", "Owls", 4), (game.line("user ").split()[1], "Foxes", 7)]:
                self.ask("PUT", f"/v1/leaderboards/harbour/memberships/{user}?group={clan}")
                self.submit("harbour", user, score)
            game.line("2 clans | War | 1 Owls 9 2 members | *2 Foxes 7 1 member")
            game.send('["ranking", "clan:Owls"]')
            game.line("2 players | War | 1 ann 5 | 2 bob 4")
            game.send('["ranking", ""]')
            game.send('["tab", 2]')
            game.line("War | *1 Guest")

    def test_the_scene_falls_back_without_a_main_ranking_and_on_an_older_server(self) -> None:
        def fill(definition: Document) -> None:
            self.create("harbour", definition)
            for seconds, track in enumerate(["alps", "bay", "coast"], 1):
                lap = {"leaderboard": "harbour", "user": "ann", "score": seconds * 1000, "dimensions": {"track": track}}
                self.assertIn("rank", self.ask("POST", "/v1/scores/update", lap))

        fill(CUP | {"standings": None})
        self.ask("PUT", "/v1/leaderboards/harbour/levels/alps", {"retired": True})
        with self.play("player.gd", self.proxy.url) as game:
            game.line("Click Run")
            game.send('["ranking", ""]')
            game.line("1 ann 0:02.000 | All levels, bay, coast")
            game.send('["picked"]')
            self.assertEqual(game.line("picked").strip(), "picked bay track:bay")
        fill(CUP)
        self.proxy.otherwise = lambda seen: "400:unknown_parameter" if "ranking" in seen.path else "pass"
        with self.play("player.gd", self.proxy.url) as game:
            game.line("1 ann 0:06.000 3 levels")

    def test_the_scene_has_levels_the_overall_table_and_tabs(self) -> None:
        def lap(user: str, track: str, seconds: int) -> None:
            body = {"leaderboard": "harbour", "user": user, "score": seconds * 1000, "dimensions": {"track": track}}
            self.assertIn("rank", self.ask("POST", "/v1/scores/update", body))

        def see(action: list[object], text: str) -> str:
            game.send(json.dumps(action))
            return game.line(text)

        self.create("harbour", {"title": "Cup", "columns": [{"type": "integer", "order": "asc", "format": "duration_ms"}],
                                "dimensions": [{"name": "track", "of": "run"}], "standings": {"by": "sum"}})
        self.ask("PUT", "/v1/leaderboards/harbour/levels/alps", {"title": "The Alps"})
        self.ask("PUT", "/v1/leaderboards/harbour/levels/old", {"retired": True})
        self.ask("PUT", "/v1/players/rival3", {"name": "Mona", "tag": "OWL"})
        for number in range(1, 13):
            lap(f"rival{number}", "alps", number)
        lap("rival3", "bay", 30)
        with self.play("player.gd", self.proxy.url) as game:
            game.line("Click Run")
            me = see(["user"], "user ").split()[1]
        lap(me, "alps", 20)
        self.ask("PUT", f"/v1/players/{me}/following/rival3")
        for broken in ("/(top|around|friends)", "/live"):
            self.proxy.otherwise = partial(lambda routes, seen: "drop" if re.search(routes, seen.path) else "pass", broken)
            with self.subTest(broken), self.play("player.gd", self.proxy.url) as game:
                self.assertIn("Cup | 1 [OWL] Mona 0:33.000 2 levels | 2 rival1", game.line("1 level | Overall, The Alps, bay\n"))
                see(["level", 1], "Cup | 1 rival1 0:01.000 | 2 rival2")
                self.assertIn("Cup | 9 rival9", see(["tab", 1], "12 rival12 0:12.000 | *13 Guest"))
                see(["level", 2], "You have no score here yet.")
                see(["tab", 2], "Cup | 1 [OWL] Mona 0:30.000 | Overall")
                see(["level", 0], "Cup | 1 [OWL] Mona 0:33.000 2 levels | *2 Guest")
