"""Runs `laurel-load spoilsports` on a new node or cluster, with two games that the dashboard has made on the free plan.

    make spoilsports
    make spoilsports ARGS="--cluster --seconds 60"

Options that aren't listed here go to laurel-load. TEST_PROGRAMS is the folder of the programs, and TMPDIR that of the data.
"""

import argparse
import contextlib
import signal
import subprocess
import sys
import tempfile
from functools import partial
from pathlib import Path

from connections import HTTPClient
from html_forms import Page
from launch_day import OneNode, ThreeNodes
from laureld import PROGRAMS
from ports import free_ports
from visitors import Visitor
from waiting import eventually

# The harder case: players may make their own tracks.
OWN_TRACKS = {"only_declared_levels": "no"}


def is_known(key: str, port: int) -> bool:
    with contextlib.closing(HTTPClient(port)) as client:
        return client.ask(key, "GET", "/v1/leaderboards/time-trial/top").status == 200


def make_game(server: OneNode, studio: str, *scopes: str) -> str:
    """Returns a key with these scopes. The public page has the studio's name."""
    server.administer("POST /tenants", {"id": studio, "name": studio, "plan": "free"})
    operator = Visitor(server.admin)
    operator.post("/sign-in", token=(server.data(0) / "operator.key").read_text().strip())
    project = operator.post("/new-game", tenant=studio, name="Racer").headers["location"].split("/")[2]
    for template in ("time-trial", "clan-war"):
        path = f"/p/{project}/define"
        forms = Page(path, operator.get(f"{path}?template={template}").text).forms.values()
        response = operator.send(next(form for form in forms if form.path == path).having(OWN_TRACKS if template == "time-trial" else {}))
        assert response.status == 303, response.text
    server.administer(f"PATCH /projects/{project}/settings", {"public_boards": [{"slug": studio, "leaderboard": "time-trial"}]})
    key = str(server.administer(f"POST /projects/{project}/keys", {"name": "load", "scopes": scopes})["key"])
    for port in server.ports:
        eventually(partial(is_known, key, port))
    return key


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter, allow_abbrev=False)
    parser.add_argument("--cluster", action="store_true", help="three nodes with NATS and Postgres")
    parser.add_argument("--set", action="append", default=[], metavar="KEY=VALUE", help="a setting of the nodes")
    options, rest = parser.parse_known_args()
    overrides = {key: value for key, _, value in (setting.partition("=") for setting in options.set)}
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    with contextlib.ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="laurel-spoilsports-")))
        server = (ThreeNodes if options.cluster else OneNode)(folder, overrides)
        server.extra_settings = [{"telemetry": f"127.0.0.1:{port}"} for port in free_ports(server.size)]
        stack.callback(server.close)
        server.open()
        load = stack.enter_context(subprocess.Popen([
            PROGRAMS / "laurel-load", "spoilsports", *(f"--target=http://127.0.0.1:{port}" for port in server.ports),
            *(f"--metrics=http://{settings['telemetry']}" for settings in server.extra_settings), "--page=studio",
            f"--key={make_game(server, 'studio', 'publishable')}", f"--neighbour-key={make_game(server, 'neighbour', 'read', 'write')}",
            *rest]))
        stack.callback(load.kill)
        if load.wait() or server.crashes():
            print(server.crashes(), *server.complaints(), sep="\n", file=sys.stderr)
            return load.returncode or 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
