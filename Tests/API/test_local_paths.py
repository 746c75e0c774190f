"""Commands and settings that take a path refuse a URL."""

import re
import subprocess

from laureld import PROGRAMS, REPOSITORY
from stage import Stage
from waiting import PATIENCE

URL = "unknown://bucket/game"


class LocalPaths(Stage):
    def call(self, command: str) -> subprocess.CompletedProcess[str]:
        program, *words = command.replace("URL", URL).split()
        addresses = {"LAUREL_ADMIN": self.admin, "LAUREL_HTTP": f"127.0.0.1:{self.port}", "LAUREL_TOKEN": ""}
        return subprocess.run(
            [PROGRAMS / program, *words], capture_output=True, text=True, check=False, cwd=self.folder, timeout=PATIENCE,
            env=self.environment | addresses)

    def test_commands_refuse_a_url_and_create_nothing(self) -> None:
        self.assertEqual(self.call("laurel backup good").returncode, 0)
        before = set(self.folder.iterdir())
        for command in (
            "laurel backup URL", "laurel backup verify URL", "laurel backup new --data-dir URL", "laureld backup URL",
            "laurel restore URL --to-directory new", "laurel restore good --to-directory URL",
            "laurel restore good --to-directory new --to-cluster URL", "laurel restore good --to-directory new --config URL",
            "laurel migrate --from-cluster --to-directory URL", "laurel migrate --from-cluster --to-directory new --through URL",
            "laurel migrate --data-dir URL --to-cluster a.yaml --to-directory new",
            "laurel migrate --data-dir old --to-cluster URL --to-directory new", "laurel feed refill --from URL",
            "laurel keys create --project default --name new --key-file URL", "laurel tenants list --token @URL",
            "laurel tenants list --ca-file URL", "laurel boards apply URL", "laureld verify --data-dir URL",
        ):  # fmt: skip
            with self.subTest(command):
                done = self.call(command)
                self.assertNotEqual(done.returncode, 0)
                self.assertIn("is a URL", done.stderr)
        self.assertEqual(set(self.folder.iterdir()), before)

    def test_every_setting_with_a_path_refuses_a_url(self) -> None:
        keys = re.findall(r"### `(.*)`\n\npath\b", (REPOSITORY / "docs/reference/configuration.md").read_text())
        self.assertIn("data-dir", keys)
        values = dict.fromkeys(keys, "URL") | {"control": "sqlite:URL", "history": "sqlite:URL"}
        done = self.call("laureld settings" + "".join(f" --set {key}={value}" for key, value in values.items()))
        self.assertNotEqual(done.returncode, 0)
        for key in values:
            self.assertRegex(done.stderr, f"{key}: .*is a URL")

    def test_paths_with_colons_are_accepted(self) -> None:
        for command in ("laurel backup ./URL", "laurel backup at-12:00/game", f"laureld settings --set control=sqlite://{self.folder}/a"):
            done = self.call(command)
            self.assertEqual(done.returncode, 0, done.stderr)
        self.assertTrue((self.folder / "unknown:/bucket/game/manifest.json").exists())
